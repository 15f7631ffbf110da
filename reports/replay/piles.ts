/** The number of messages on a node over time, as a leader has them, or as a copy of that leader. */
import type { Pile, QueueLane, RunReport } from '../../sim/output/report-data/format/run-report.ts';
import { findEntryAt } from './replay.ts';
import { type Affected, countHeld } from './affected.ts';
import { existsAt, listLeadersAt } from './roles.ts';

export class NodePiles {
  private readonly piles: ReadonlyMap<string, Pile>;
  private readonly kept = new Map<string, number>();

  constructor(
    private readonly lanes: readonly QueueLane[],
    { piles }: RunReport,
    private readonly affected: readonly Affected[],
  ) {
    this.piles = new Map(piles.map((pile) => [`${pile.queue} ${pile.node}`, pile]));
  }

  /** Messages in all queues on these nodes. Copies of the same messages on several of the nodes count once. */
  messages(nodes: readonly string[], us: number): number {
    return this.lanes.reduce((sum, lane) => {
      const leaders = nodes.filter((node) => leadsAt(lane, node, us));
      const counts = (leaders.length > 0 ? leaders : nodes).map((node) => this.on(lane, node, us));
      return (
        sum + (leaders.length > 0 ? counts.reduce((all, each) => all + each, 0) : Math.max(0, ...counts))
      );
    }, 0);
  }

  /** Messages among them that will meet this outcome on these nodes. */
  affectedMessages(outcome: Affected['outcome'], nodes: readonly string[], us: number): number {
    return this.affected
      .filter((each) => each.outcome === outcome && nodes.includes(each.node))
      .reduce((sum, each) => sum + countHeld(each, us), 0);
  }

  private on(lane: QueueLane, node: string, us: number): number {
    if (!existsAt(lane, us)) return 0;
    if (leadsAt(lane, node, us)) return this.atLeader(lane.queue, node, us);
    const mirror = lane.mirrors.find((span) => span.node === node && span.fromUs <= us && us < span.toUs);
    if (mirror === undefined) return this.leftOn(lane, node, us);
    if (!mirror.synchronised) return 0;
    const leaders = listLeadersAt(lane, us);
    const leader = mirror.leader ?? leaders.at(-1);
    if (mirror.isUnreachable !== true && leader !== undefined && leaders.includes(leader))
      return this.atLeader(lane.queue, leader, us);
    // A replica that hears no leader keeps what it had.
    const leaderGoneUs = lane.leaders.reduce(
      (last, { toUs }) => (toUs <= us ? Math.max(last, toUs) : last),
      0,
    );
    const sinceUs = mirror.isUnreachable === true ? mirror.fromUs : Math.max(mirror.fromUs, leaderGoneUs);
    return this.before(lane, node, sinceUs);
  }

  /** The messages of a replica just before this time. */
  private before(lane: QueueLane, node: string, us: number): number {
    if (us === 0) return 0;
    const key = `${lane.queue} ${node} ${us}`;
    const messages = this.kept.get(key) ?? this.on(lane, node, us - 1);
    this.kept.set(key, messages);
    return messages;
  }

  /** The messages that a replica left on the disk of its node when it ended, until something erases them. */
  private leftOn(lane: QueueLane, node: string, us: number): number {
    const endedUs = Math.max(
      0,
      ...[...lane.leaders, ...lane.mirrors]
        .filter((span) => span.node === node && span.toUs <= us)
        .map(({ toUs }) => toUs),
    );
    const isErased = this.affected.some(
      ({ outcome, queue, wentUs }) =>
        outcome === 'lost' && queue === lane.queue && wentUs.at(-1)! >= endedUs && wentUs[0]! <= us,
    );
    // A queue that was declared again under the same name has none of the old messages.
    const wasDeleted = lane.states.some(
      ({ toUs }, nth) => toUs >= endedUs && toUs <= us && lane.states[nth + 1]?.fromUs !== toUs,
    );
    return isErased || wasDeleted ? 0 : this.before(lane, node, endedUs);
  }

  private atLeader(queue: string, node: string, us: number): number {
    const points = this.piles.get(`${queue} ${node}`)?.points ?? [];
    const [fromUs, messages] = findEntryAt(points, us) ?? [0, 0];
    return fromUs <= us ? messages : 0;
  }
}

function leadsAt(lane: QueueLane, node: string, us: number): boolean {
  return lane.leaders.some((span) => span.node === node && span.fromUs <= us && us < span.toUs);
}
