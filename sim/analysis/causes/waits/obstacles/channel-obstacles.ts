/** The obstacles of a connected client: the waits of its channels, and delays on the way to its node. */
import type { History } from '../../../facts/cluster/history.ts';
import type { MeasuredWait } from '../../../facts/cluster/measured-waits.ts';
import { CLIENT_HOST_PREFIX } from '../../../facts/cluster/recipients.ts';
import { measureOverlapUs, type Span } from '../../../facts/cluster/spans.ts';
import { createEnding, type WaitEnding } from '../../evidence/wait-ending.ts';
import type { AbsenceContext } from './absence-reasons.ts';
import type { ClientPhases } from './client-phases.ts';
import type { NetworkObstacles } from './network-obstacles.ts';
import { during, type WaitObstacle } from './obstacle.ts';
import type { QueueObstacles } from './queue-obstacles.ts';
import type { ReplicaObstacles } from './replica-obstacles.ts';

/** A connection of a client. `node` serves it, behind `proxy` if there is one. */
export interface ClientStay extends Span {
  readonly node: string;
  readonly proxy?: string;
}

export class ChannelObstacles {
  constructor(
    private readonly history: History,
    private readonly network: NetworkObstacles,
    private readonly phases: ClientPhases,
    private readonly queues: QueueObstacles,
    private readonly replicas: ReplicaObstacles,
  ) {}

  listStays(client: string, period: Span): readonly ClientStay[] {
    const stays: ClientStay[] = [];
    for (const { state, ...stay } of this.history.clients.states.get(client)?.all ?? []) {
      const last = stays.at(-1);
      if (state === 'disconnected') continue;
      // Adjacent states on one node are joined, because an alarm blocks a connection without ending it.
      if (last?.untilUs === stay.fromUs && last.node === stay.node) last.untilUs = stay.untilUs;
      else stays.push(stay);
    }
    return stays.filter((stay) => measureOverlapUs(stay, period) > 0);
  }

  /** Limits the obstacles from `list` to each of the client's connections, because a channel's waits end with it. */
  whileConnected(
    client: string,
    period: Span,
    list: (stay: ClientStay, held: Span) => readonly WaitObstacle[],
  ): readonly WaitObstacle[] {
    return this.listStays(client, period).map((stay) => ({
      ...during([stay], () => this.phases.describeDisconnection(client, stay.node, stay.untilUs)),
      listBehind: (held) => list(stay, held),
    }));
  }

  /** The delays on the way from a client to its node. */
  listDelays(client: string, { node, proxy }: ClientStay, period: Span): readonly WaitObstacle[] {
    const { network } = this;
    return [
      ...network.listDelays(CLIENT_HOST_PREFIX + client, proxy ?? node, period),
      ...(proxy === undefined ? [] : network.listDelays(proxy, node, period)),
    ];
  }

  /** The recorded waits of the channels that `host` has on the context's server, for the queues that `isMeant`. */
  listWaits(
    host: string,
    context: AbsenceContext,
    period: Span,
    isMeant: (queue: string) => boolean,
  ): readonly WaitObstacle[] {
    return this.history.measuredWaits
      .list({ client: host }, period)
      .filter(
        (wait) =>
          wait.host === context.server && (wait.kind === 'call' || wait.queue === '' || isMeant(wait.queue)),
      )
      .map((wait) => ({
        ...during([wait], () => this.describeEnd(wait)),
        listBehind: (held) => this.follow(wait, { ...context, queue: wait.queue || context.queue }, held),
      }));
  }

  private describeEnd({ kind, host, ending }: MeasuredWait): WaitEnding | undefined {
    if (ending === 'timed_out') return createEnding('call_timeout', [host]);
    if (ending === 'failed') return createEnding('channel_gave_up', [host]);
    return ending === 'done' && kind !== 'confirm_guard'
      ? createEnding('channel_answered', [host])
      : undefined;
  }

  private follow(wait: MeasuredWait, context: AbsenceContext, period: Span): readonly WaitObstacle[] {
    const { history, replicas, queues } = this;
    const { kind, host, on, queue } = wait;
    if (kind === 'confirm_guard')
      return history.peers
        .between(host, period)
        .flatMap(({ peer }) => replicas.listForPeer(host, peer, context, period, false));
    if (kind === 'busy_port') return replicas.listForPeer(host, on[0]!, context, period, true);
    const ofCall = kind === 'call' ? replicas.listForCall(wait, context, period) : [];
    if (queue === '') return ofCall;
    const isClassic = history.queue(queue).type === 'classic';
    return [
      ...queues.listLostQuorum({ ...period, queue }),
      ...replicas.listOutages(context, period, wait.ending === 'failed' && wait.untilUs <= period.untilUs),
      ...queues.listSynchronisations(queue),
      ...on.flatMap((peer) => replicas.listForReplica(host, peer, context, period)),
      // For a quorum queue or stream, the leader's waits count too, because a follower passes commands on to it.
      ...(isClassic
        ? [...replicas.listSyncs(on, context, period), ...replicas.listRingWaits(context, period)]
        : replicas.listForLeader(context, period)),
      ...ofCall,
    ];
  }
}
