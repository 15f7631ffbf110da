/** The obstacles behind a queue, as seen from one node: its leader, an election, other replicas, or metadata. */
import { getOrInsert, groupBy } from '../../../../kernel/get-or-insert.ts';
import type { SystemGroup } from '../../../../world/records/measured-waits.ts';
import { copyRequeued } from '../../../../world/records/messages.ts';
import type { Leadership } from '../../../facts/cluster/fact.ts';
import type { History } from '../../../facts/cluster/history.ts';
import type { MeasuredWait } from '../../../facts/cluster/measured-waits.ts';
import type { QueueOutage } from '../../../facts/cluster/queue-history.ts';
import { CLIENT_HOST_PREFIX } from '../../../facts/cluster/recipients.ts';
import type { LoggedRecord } from '../../../facts/cluster/record-log.ts';
import { measureOverlapUs, type Span } from '../../../facts/cluster/spans.ts';
import { listLeadership } from '../../../facts/cluster/states.ts';
import { SHORT_WAIT_US } from '../../../facts/messages/accounts.ts';
import type { QueueWithType } from '../../evidence/queue-with-type.ts';
import { createEnding, type WaitEnding } from '../../evidence/wait-ending.ts';
import { listNamesakeObstacles } from './namesakes.ts';
import { createReason, type WaitReason } from '../../evidence/wait-reason.ts';
import { state } from '../../evidence/reasons/reason-table.ts';
import type { AbsenceContext, AbsenceReasons } from './absence-reasons.ts';
import type { NetworkObstacles, PeerAbsence } from './network-obstacles.ts';
import { describeStrategyStop, listOutagePhases, listSlowSyncs } from './node-obstacles.ts';
import { during, follows, limitTo, subtractSpans, type WaitObstacle } from './obstacle.ts';
import type { QueueObstacles } from './queue-obstacles.ts';

export class ReplicaObstacles {
  private requeues: ReadonlyMap<string, readonly LoggedRecord[]> | undefined;
  private readonly splitBrains = new Map<
    string,
    readonly (Span & { readonly leaders: readonly string[] })[]
  >();

  constructor(
    private readonly history: History,
    private readonly network: NetworkObstacles,
    private readonly queues: QueueObstacles,
    private readonly reasons: AbsenceReasons,
  ) {}

  /** The periods without a leader. While the others have yet to notice a silent leader, its silence is the reason. */
  listOutages(context: AbsenceContext, within: Span, hasResumed = false): readonly WaitObstacle[] {
    return this.history
      .queue(context.queue)
      .outages.filter((outage) => measureOverlapUs(outage, within) > 0)
      .map((outage) => this.toOutageObstacle(outage, context, hasResumed ? within.untilUs : Infinity));
  }

  /** The outages that lasted as long as their fault, because no other replica could take over. */
  listUnreplacedOutages(context: AbsenceContext, within: Span): readonly WaitObstacle[] {
    const queue = this.history.queue(context.queue);
    return queue.outages
      .filter((outage) => measureOverlapUs(outage, within) > 0 && !this.queues.awaitsDetection(queue, outage))
      .map((outage) => this.toOutageObstacle(outage, context, Infinity));
  }

  /** `resumedUs` is when the work resumed, which it can do during the outage. */
  private toOutageObstacle(outage: QueueOutage, context: AbsenceContext, resumedUs: number): WaitObstacle {
    const { history, network, queues } = this;
    const queue = history.queue(context.queue);
    const promotion = queue.promotions.find(({ timeUs }) => follows(outage.untilUs, timeUs));
    const explain = (period: Span): WaitReason => {
      const [absence] = [context.server, promotion?.node ?? '']
        .flatMap((node) => network.listAbsences(node, outage.gone.node))
        .filter((each) => measureOverlapUs(each, period) > 0);
      return absence !== undefined && queues.awaitsDetection(queue, outage)
        ? this.reasons.explain(absence, context, period)
        : queues.explainOutage(queue, outage);
    };
    return {
      ...during([outage], () => this.describeReturn(queue.name, promotion)),
      explain,
      listBehind: (period) => {
        const isUnreplicated = queue.type === 'classic' && promotion === undefined;
        const endUs = Math.min(outage.untilUs, resumedUs);
        const detections = isUnreplicated ? this.listDetections(outage, endUs) : [];
        return detections.length > 0
          ? detections
          : this.listBehindOutage(queue.name, outage, promotion, period);
      },
    };
  }

  /**
   * Work that resumed at `endUs` while the queue's only node was still away has waited until the cluster gave that node
   * up. Only then are messages unroutable, and can a transient queue be declared elsewhere.
   */
  private listDetections({ gone, fromUs }: QueueOutage, endUs: number): readonly WaitObstacle[] {
    const { history, network } = this;
    if (endUs === Infinity || history.node(gone.node).outages.at(endUs + SHORT_WAIT_US).length === 0)
      return [];
    return network
      .listTimeouts(gone.number, { fromUs, untilUs: endUs })
      .filter(({ on }) => on === gone.node)
      .map((silence) => network.toTimeoutPhase(silence));
  }

  private describeReturn(queue: string, promotion: Leadership | undefined): WaitEnding {
    const typed = this.queues.identify(queue);
    return promotion
      ? createEnding('leader_elected', [promotion.node, typed])
      : createEnding('queue_back', [typed]);
  }

  private listBehindOutage(
    queue: string,
    { gone }: QueueOutage,
    promotion: Leadership | undefined,
    period: Span,
  ): readonly WaitObstacle[] {
    const losses = this.queues.listLostQuorum({ ...period, queue });
    // After a lost quorum, even the former leader's return counts as a failover, because any member would have done.
    const hasFailedOver = promotion !== undefined && (promotion.node !== gone.node || losses.length > 0);
    if (losses.length > 0 && !hasFailedOver) return losses;
    const phases = hasFailedOver
      ? this.listFailoverPhases(queue, promotion, period)
      : listOutagePhases(this.history, gone.node, period);
    const hopeless = losses.flatMap(({ spans }) => spans);
    return [...losses, ...phases.map((phase) => ({ ...phase, spans: subtractSpans(phase.spans, hopeless) }))];
  }

  /** What the next leader waited for: its failure detector and its election timer, or else net tick timeouts. */
  private listFailoverPhases(
    queue: string,
    { node, former, timeUs }: Leadership,
    period: Span,
  ): readonly WaitObstacle[] {
    const { history, network } = this;
    const before = { fromUs: period.fromUs, untilUs: timeUs };
    const nodeWaits = history.measuredWaits.list({ queue }, before).filter(({ host }) => host === node);
    const hasSuspected = nodeWaits.some(({ kind }) => kind === 'suspicion');
    // The timeouts of all nodes on the new leader's side count, because a promotion changes metadata, which waits until
    // each of them has declared the others down.
    const timeouts = history.waits.timedOut
      .between(before.fromUs, timeUs)
      .filter(({ subject, on, untilUs }) => untilUs <= timeUs && !isClientHost(subject) && !isClientHost(on))
      .filter(({ subject }) => subject !== former && !network.isAbsent(node, subject, timeUs - 1));
    return [
      ...nodeWaits.flatMap((wait) => this.toElectionPhase(wait) ?? []),
      ...(hasSuspected ? [] : timeouts.map((silence) => network.toTimeoutPhase(silence))),
    ];
  }

  private toElectionPhase(wait: MeasuredWait): WaitObstacle | undefined {
    const { kind, host, on, ending } = wait;
    if (kind === 'suspicion') return during([wait], () => createEnding('leader_suspected', [host, on[0]!]));
    if (kind === 'election_timeout' && ending === 'done')
      return during([wait], () => createEnding('election_timeout', [host]));
    return kind === 'votes'
      ? during([wait], () =>
          ending === 'done' ? createEnding('election_ended', [this.getGroup(wait)]) : undefined,
        )
      : undefined;
  }

  private getGroup({ queue, group }: Pick<MeasuredWait, 'queue' | 'group'>): QueueWithType | SystemGroup {
    return group === '' ? this.queues.identify(queue) : group;
  }

  /** What lies between the node of a channel and the queue's leader, and what that leader waited for. */
  listForLeader(context: AbsenceContext, period: Span): readonly WaitObstacle[] {
    const { server, queue } = context;
    const { replicas, type } = this.history.queue(queue);
    const claimants = replicas.claimants.between(period.fromUs, period.untilUs);
    const startsUs = claimants.map((claimant) => replicas.findTerm(claimant).fromUs);
    return claimants.map((claimant, nth) => {
      // A quorum queue's or stream's leader counts until the next one begins, because a stale leader stores nothing. A
      // classic queue's leader counts until a rival replaces it on this node's side of a split-brain.
      const replaces = (rival: (typeof claimants)[number]): boolean => {
        const timeUs = Math.max(rival.fromUs, claimant.fromUs);
        return (
          this.network.isAbsent(server, claimant.node, timeUs) &&
          !this.network.isAbsent(server, rival.node, timeUs)
        );
      };
      const spans = subtractSpans(
        [claimant],
        type === 'classic'
          ? claimants.filter(replaces)
          : claimants.filter((_, other) => startsUs[other]! > startsUs[nth]!),
      );
      return limitTo(spans, (held) => this.listForReplica(server, claimant.node, context, held));
    });
  }

  /** What kept the replica on `peer` from answering `node`. */
  listForReplica(node: string, peer: string, context: AbsenceContext, period: Span): readonly WaitObstacle[] {
    const { history, network } = this;
    const absences = network
      .listAbsences(node, peer)
      .filter((absence) => measureOverlapUs(absence, period) > 0);
    const peerWaits = history.measuredWaits
      .list({ queue: context.queue }, period)
      .filter(({ host }) => host === peer);
    return [
      ...absences.flatMap((absence) => this.splitAtFailover(absence, context)),
      ...network.listDelays(node, peer, period),
      ...peerWaits.flatMap((wait) => this.follow(wait, context)),
    ];
  }

  /** Splits the absence of a leader where a reachable replica took its place, since the queue works again from then. */
  private splitAtFailover(absence: PeerAbsence, context: AbsenceContext): readonly WaitObstacle[] {
    const { node, peer, fromUs, untilUs } = absence;
    const { promotions, type } = this.history.queue(context.queue);
    const whole = this.explainAbsence(absence, context, type === 'classic');
    const promotion = promotions.find(
      (each) =>
        each.former === peer &&
        each.timeUs > fromUs &&
        each.timeUs <= untilUs &&
        !this.network.isAbsent(node, each.node, each.timeUs),
    );
    if (promotion === undefined) return [whole];
    const failover: WaitObstacle = {
      ...during([{ fromUs, untilUs: promotion.timeUs }], () => this.describeReturn(context.queue, promotion)),
      explain: whole.explain!,
      listBehind: (period) =>
        // The channel's own timeout is the ending if it came first, as it can before the mirrors give up on the leader.
        whole.findEnding!(period.untilUs) && type === 'classic'
          ? [{ spans: [period], findEnding: whole.findEnding! }]
          : this.listFailoverPhases(context.queue, promotion, period),
    };
    return [failover, { ...whole, spans: [{ fromUs: promotion.timeUs, untilUs }] }];
  }

  private explainAbsence(
    absence: PeerAbsence,
    context: AbsenceContext,
    endsWithTimeout: boolean,
  ): WaitObstacle {
    const { claimants } = this.history.queue(context.queue).replicas;
    const isHost =
      !context.isOfMetadata && claimants.at(absence.fromUs).some(({ node }) => node === absence.peer);
    return {
      ...this.network.toObstacle(
        absence,
        endsWithTimeout,
        isHost ? this.queues.identify(context.queue) : null,
      ),
      explain: (period) => this.reasons.explain(absence, context, period),
    };
  }

  /** What kept `peer` from answering `node`, whatever runs there. */
  listForPeer(
    node: string,
    peer: string,
    context: AbsenceContext,
    period: Span,
    endsWithTimeout: boolean,
  ): readonly WaitObstacle[] {
    const { network } = this;
    return [
      ...network
        .listAbsences(node, peer)
        .map((absence) => this.explainAbsence(absence, context, endsWithTimeout)),
      ...network.listDelays(node, peer, period),
    ];
  }

  /** The obstacles behind a wait of a replica, or of a member of another Raft group. */
  private follow(wait: MeasuredWait, context: AbsenceContext): readonly WaitObstacle[] {
    const { kind, host, on, queue } = wait;
    const listMembers = (period: Span): readonly WaitObstacle[] => [
      ...(queue === '' ? [] : this.queues.listLostQuorum({ ...period, queue })),
      // The member that left last comes first, because the work had gone on without those that left earlier.
      ...on
        .flatMap((peer) => this.listForPeer(host, peer, context, period, false))
        .toSorted((a, b) => findBeginningUs(b, period) - findBeginningUs(a, period)),
      ...(kind === 'commit' ? this.listSyncs(on, context, period) : []),
    ];
    if (kind === 'call') return [limitTo([wait], (period) => this.listForCall(wait, context, period))];
    if (kind === 'busy_port')
      return [
        // A synchronisation fills the buffer to its mirror, which suspends the leader until enough of it has gone.
        {
          ...during([wait], () => createEnding('sync_drained', [this.queues.identify(queue), on[0]!])),
          listBehind: () => this.queues.listSynchronisations(queue),
        },
        limitTo([wait], (period) => this.listForPeer(host, on[0]!, context, period, true)),
      ];
    if (kind === 'commit') return [limitTo([wait], listMembers)];
    return kind === 'votes' ? [{ ...this.toElectionPhase(wait)!, listBehind: listMembers }] : [];
  }

  listSyncs(
    nodes: readonly string[],
    { queue, isOfMetadata }: AbsenceContext,
    period: Span,
  ): readonly WaitObstacle[] {
    return listSlowSyncs(this.history, nodes, isOfMetadata ? null : this.queues.identify(queue), period);
  }

  /** A blocked process waits for its callee, or for a change of metadata that it or the callee has begun. */
  listForCall(
    { host, on, group }: MeasuredWait,
    context: AbsenceContext,
    period: Span,
  ): readonly WaitObstacle[] {
    const { history } = this;
    const ofMetadata = { ...context, isOfMetadata: true };
    const nodes = [...new Set([host, ...on])];
    const transactions = nodes
      .flatMap((node) => history.measuredWaits.list({ host: node }, period))
      .filter(({ kind }) => kind === 'transaction');
    const isOfSystem = group === 'metadata';
    return [
      ...on.flatMap((peer) => this.listForPeer(host, peer, isOfSystem ? ofMetadata : context, period, true)),
      ...transactions.map((transaction) =>
        limitTo([transaction], (held) =>
          transaction.on.flatMap((peer) => [
            ...this.listForPeer(transaction.host, peer, ofMetadata, held, true),
            ...this.listSyncs([peer], ofMetadata, held),
          ]),
        ),
      ),
      ...(group === '' ? [] : history.measuredWaits.list({ group }, period))
        .filter((wait) => nodes.includes(wait.host))
        .flatMap((wait) => this.follow(wait, isOfSystem ? ofMetadata : context)),
    ];
  }

  /** Mirrors pass each change around a ring, so a mirror confirms nothing while any two replicas cannot talk. */
  listRingWaits(context: AbsenceContext, period: Span): readonly WaitObstacle[] {
    const { replicas, mirrored } = this.history.queue(context.queue);
    if (!mirrored) return [];
    const members = [...replicas.claimants.at(period.fromUs), ...replicas.mirrors.at(period.fromUs)];
    const nodes = [...new Set(members.map(({ node }) => node))];
    return nodes.flatMap((node) =>
      nodes.flatMap((peer) => [
        // Only silences count, because the ring closes without a replica once that is declared down.
        limitTo(this.network.listSilences(node, peer), (held) =>
          this.listForPeer(node, peer, context, held, true),
        ),
        ...(node < peer ? this.network.listDelays(node, peer, period) : []),
      ]),
    );
  }

  /** One obstacle for the time in which a queue had several leaders, since a promotion or a second declaration. */
  listSplitBrains(name: string, period: Span, isLasting: boolean): readonly WaitObstacle[] {
    const { history } = this;
    const queue = history.queue(name);
    const namesakes = listNamesakeObstacles(history, queue, period);
    if (queue.type !== 'classic' || namesakes.length > 0) return namesakes;
    const spans = getOrInsert(this.splitBrains, name, () =>
      listLeadership(history, queue).filter(({ leaders }) => leaders.length > 1),
    ).filter((span) => measureOverlapUs(span, period) > 0);
    const promotion = queue.promotions.findLast(({ timeUs }) => timeUs <= (spans[0]?.fromUs ?? -1));
    if (promotion === undefined) return [];
    const { node, former, timeUs } = promotion;
    const untilUs = Math.max(...spans.map((span) => span.untilUs));
    const describeEnd = (): WaitEnding => {
      const stops = spans
        .at(-1)!
        .leaders.map((leader) => history.node(leader).outages.at(untilUs)[0] ?? null);
      const [ofStrategy] = stops.flatMap((outage) => describeStrategyStop(history, outage) ?? []);
      return ofStrategy ?? createEnding('split_brain_ended', []);
    };
    return [
      {
        ...during([{ fromUs: timeUs, untilUs }], describeEnd),
        explain: () => createReason(history, state('onOtherSide', { queue: name }), promotion),
        listBehind: () => (isLasting ? [] : [this.network.listPartitions(node, former)]),
      },
    ];
  }

  /** The periods in which a silent consumer, or its silent node, held messages that the queue then requeued. */
  listHeldDeliveries(queue: string, period: Span): readonly WaitObstacle[] {
    const { history, network } = this;
    const { records } = history;
    this.requeues ??= groupBy(
      records.listSeries(copyRequeued),
      (each) => records.read(each, copyRequeued).queue,
    );
    const requeues = this.requeues.get(queue) ?? [];
    return requeues.flatMap((requeue) => {
      const { timeUs, causes } = requeue;
      if (timeUs < period.fromUs || causes.length === 0) return [];
      const silences = network.listTimeouts(causes[0]!.number, { fromUs: period.fromUs, untilUs: timeUs });
      // One step can silence the consumers of several queues.
      const isOfOtherQueue = ({ on }: { readonly on: string }): boolean =>
        isClientHost(on) && !history.clients.hasSubscribed(on.slice(CLIENT_HOST_PREFIX.length), queue);
      const silence = silences.findLast((each) => !isOfOtherQueue(each)) ?? silences.at(-1);
      if (silence === undefined) return [];
      const { on, fromUs, record } = silence;
      const statement = state('heldDeliveries', { queue: this.queues.identify(queue), host: on });
      return {
        // If the requeue came much later, the span ends with the silence: a lost quorum explains the rest.
        spans: [{ fromUs, untilUs: follows(timeUs, silence.untilUs) ? timeUs : silence.untilUs }],
        explain: () => createReason(history, statement, { fromUs, because: record.causes[0]?.number }),
        findEnding: (endUs: number) => {
          const ending = follows(endUs, silence.untilUs) ? network.describeSilenceEnd(silence) : undefined;
          if (ending?.kind !== 'broker_timeout') return ending;
          const backlogs = history
            .queue(queue)
            .backlogs.between(period.fromUs + SHORT_WAIT_US, endUs - SHORT_WAIT_US);
          if (backlogs.length > 0) return ending;
          const held = requeues.filter((each) => follows(each.timeUs, timeUs));
          return { ...ending, heldMessages: held.reduce((sum, { count }) => sum + count, 0) };
        },
      };
    });
  }
}

function isClientHost(host: string): boolean {
  return host.startsWith(CLIENT_HOST_PREFIX);
}

function findBeginningUs({ spans }: WaitObstacle, period: Span): number {
  return spans.find((span) => measureOverlapUs(span, period) > 0)?.fromUs ?? 0;
}
