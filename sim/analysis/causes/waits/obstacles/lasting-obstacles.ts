/** Obstacles that never end: a channel can stay stuck after a partition, although its queue works again. */
import { getWorkloadClients } from '../../../../scenario/workload-clients.ts';
import { CLIENT_HOST_PREFIX } from '../../../facts/cluster/recipients.ts';
import type { LostPeer } from '../../../facts/cluster/fact.ts';
import type { History } from '../../../facts/cluster/history.ts';
import { type HeldPeriod, since, type WaitObstacle } from './obstacle.ts';
import { listStreamObstacles } from './stream-obstacles.ts';
import { createReason, type WaitReason } from '../../evidence/wait-reason.ts';
import { state } from '../../evidence/reasons/reason-table.ts';

/** Nodes that are connected again need this long to resume their work. */
const REJOINING_US = 2_000_000;

export class LastingObstacles {
  constructor(private readonly history: History) {}

  /** `servers` are the nodes to which the client was connected. */
  list(period: HeldPeriod, servers: readonly string[]): readonly WaitObstacle[] {
    const { claimants } = this.history.queue(period.queue).replicas;
    const leaders = claimants.between(period.fromUs, period.untilUs).map(({ node }) => node);
    // The search starts a little earlier, because messages may only begin to wait once the nodes have reconnected.
    const around = { fromUs: period.fromUs - REJOINING_US, untilUs: period.untilUs };
    const losses = [...new Set([...servers, ...leaders])].flatMap((node) =>
      this.history.peers.between(node, around),
    );
    return [
      ...this.listRenumberedResends(period, servers),
      ...this.listDeletedWriters(period, servers),
      ...listStreamObstacles(this.history, period),
      ...this.listLostDeliveries(period, servers, leaders, losses),
      ...this.listUnansweringMirrors(period, servers),
      ...this.listForgottenHomes(period, servers),
    ];
  }

  /**
   * A node that was forgotten while it was partitioned keeps its queue, and nobody who declares it again gets there.
   */
  private listForgottenHomes(
    { queue, wants }: HeldPeriod,
    servers: readonly string[],
  ): readonly WaitObstacle[] {
    const { history } = this;
    const { type, replicas } = history.queue(queue);
    const leaders = replicas.leading();
    if (type !== 'classic' || leaders.length < 2 || (wants !== 'delivery' && wants !== 'relief')) return [];
    return leaders.flatMap((node) => {
      const { forgotten } = history.node(node);
      if (forgotten === null || servers.includes(node)) return [];
      const loss = history.peers.findLast(node);
      const statement = state('onForgottenNode', { queue, node });
      return since(forgotten, () => createReason(history, statement, forgotten, loss ? [loss.number] : []));
    });
  }

  /** After a partition that nothing heals, a channel may wait for a mirror that has dropped out of its group. */
  private listUnansweringMirrors(period: HeldPeriod, servers: readonly string[]): readonly WaitObstacle[] {
    const { history } = this;
    const { queue, wants, workloads, untilUs } = period;
    const { mirrored, type, replicas } = history.queue(queue);
    if (wants !== 'confirm' || type !== 'classic' || !mirrored || replicas.leading().length === 0) return [];
    const unanswered = workloads
      .flatMap(getWorkloadClients)
      .flatMap(({ name }) => history.measuredWaits.list({ client: CLIENT_HOST_PREFIX + name }, period))
      .filter((wait) => wait.kind === 'answer' && wait.queue === queue && wait.untilUs >= untilUs);
    return servers.flatMap((name) => {
      if (!unanswered.some(({ host }) => host === name)) return [];
      const { startedUs } = history.node(name);
      // A partition that any node reported counts, because after a freeze only the frozen node reports one.
      const [partition = null] = [history.node(name), ...history.nodes.all].flatMap(
        (node) => node.partition ?? [],
      );
      const isPartitioned = history.partitions.listings.lasting().length > 0;
      if (partition === null || !isPartitioned || startedUs > partition.timeUs) return [];
      const explain = (): WaitReason =>
        createReason(history, state('mirrorNeverConfirms', { node: name, queue }), partition);
      return since(history.behind(partition.number, 'step') ?? partition, explain);
    });
  }

  /**
   * A channel only notices missing deliveries of a quorum queue when a later one arrives (QQ-17). If it has lost many
   * acknowledgements, it withholds the acknowledgements for the deliveries that follow the reconnect (Q4-16).
   */
  private listLostDeliveries(
    period: HeldPeriod,
    servers: readonly string[],
    leaders: readonly string[],
    losses: readonly LostPeer[],
  ): readonly WaitObstacle[] {
    const { history } = this;
    const { type, held } = history.queue(period.queue);
    if (type !== 'quorum' || period.wants !== 'delivery' || held === null) return [];
    const isBetween = (server: string, leader: string): boolean =>
      servers.includes(server) && leaders.includes(leader);
    // Both directions count, because deliveries are lost with the connection whichever node gives it up.
    const lost = losses.findLast(
      ({ node, peer, untilUs }) =>
        (isBetween(peer, node) || isBetween(node, peer)) &&
        untilUs < period.untilUs &&
        held.fromUs <= untilUs + REJOINING_US,
    );
    if (lost === undefined || held.untilUs < period.untilUs) return [];
    const [server, leader] = isBetween(lost.peer, lost.node)
      ? [lost.peer, lost.node]
      : [lost.node, lost.peer];
    const statement = state('deliveriesLost', { queue: period.queue, node: server, leader });
    return [since(history.behind(lost.number, 'step') ?? lost, () => createReason(history, statement, lost))];
  }

  /** A stream never confirms what a channel has resent under the wrong numbers (S4-26). */
  private listRenumberedResends(
    { queue, wants }: HeldPeriod,
    servers: readonly string[],
  ): readonly WaitObstacle[] {
    const { history } = this;
    const resend = history.queue(queue).renumberings.find(({ node }) => servers.includes(node));
    if (wants !== 'confirm' || resend === undefined) return [];
    const explain = (): WaitReason => createReason(history, state('resendNeverConfirmed', { queue }), resend);
    return [since(history.behind(resend.number, 'step') ?? resend, explain)];
  }

  /** The writer of a deleted stream confirms nothing (S4-38). */
  private listDeletedWriters(period: HeldPeriod, servers: readonly string[]): readonly WaitObstacle[] {
    const { history } = this;
    const use = history
      .queue(period.queue)
      .deletedWriterUses.find(
        ({ node, timeUs }) => servers.includes(node) && timeUs >= period.fromUs - REJOINING_US,
      );
    if (period.wants !== 'confirm' || use === undefined) return [];
    return [since(use, () => createReason(history, state('deletedWriter', { queue: period.queue }), use))];
  }
}
