/**
 * Depths of queues over time, noted at each change. A depth holds until the next change, so an idle queue keeps its
 * depth. There are at most 600 buckets, of one second each. When a run outgrows them, the buckets become twice as wide.
 * A wide bucket shows its greatest depth.
 */
import type { Journal } from '../../kernel/journal.ts';
import type { History } from '../../analysis/facts/cluster/history.ts';
import type { QueueHistory } from '../../analysis/facts/cluster/queue-history.ts';
import { queueDepth, queuePromoted, queueRecovered } from '../../world/records/cluster.ts';
import { getOrInsert } from '../../kernel/get-or-insert.ts';
import { type DepthPoint, type DepthSeries, SERIES_POINTS_MAX } from './format/run-report.ts';
import { SECOND_US } from '../../time.ts';

type DepthCounts = Pick<DepthPoint, 'ready' | 'unacknowledged'>;

/** A bucket in which something changed. */
interface DepthChange {
  place: number;
  /** The depth that is shown for the bucket. */
  depth: DepthCounts;
  /** The depth from the end of the bucket on; null if the queue is gone. */
  last: DepthCounts | null;
}

const UNREADABLE: DepthCounts = { ready: null, unacknowledged: null };

export class Depths {
  private bucketUs = SECOND_US;
  private readonly changes = new Map<string, DepthChange[]>();
  /** The depth at each leader of a queue, by queue and by node. */
  private readonly leaders = new Map<string, Map<string, DepthCounts>>();

  constructor(
    journal: Journal,
    private readonly history: History,
  ) {
    const text = (name: number): string => journal.text(name);
    history.queues.onChange((timeUs, queue) => this.queueChanged(timeUs, queue));
    journal.on(queueDepth, ({ timeUs, queue, node, ready, unacknowledged }) =>
      this.lead(timeUs, text(queue), text(node), { ready, unacknowledged }),
    );
    // A new leader writes no depth record if its number of messages does not change. Its first depth comes from the
    // record of its beginning.
    journal.on(queueRecovered, ({ timeUs, queue, node, messages }) =>
      this.lead(timeUs, text(queue), text(node), { ready: messages, unacknowledged: 0 }),
    );
    journal.on(queuePromoted, ({ timeUs, queue, node, messages }) => {
      if (this.getLeaders(text(queue)).has(text(node))) return;
      this.lead(timeUs, text(queue), text(node), { ready: messages, unacknowledged: 0 });
    });
  }

  /**
   * The points of each queue. There is a point at the end of a bucket in which the depth changed, or up to which the
   * depth stayed the same.
   */
  series(endUs: number): DepthSeries[] {
    const end = Math.max(0, Math.ceil(endUs / this.bucketUs) - 1);
    const point = (place: number, depth: DepthCounts): DepthPoint => ({
      timeUs: Math.min(endUs, (place + 1) * this.bucketUs),
      ...depth,
    });
    return [...this.changes].map(([queue, changes]) => ({
      queue,
      points: changes.flatMap(({ place, depth, last }, index) => {
        const untilPlace = changes[index + 1]?.place ?? end + 1;
        const points = [point(place, depth)];
        if (last === null || untilPlace <= place + 1) return points;
        // If a wide bucket ended with a lower depth than it shows, the line falls within the next bucket.
        if (last !== depth && untilPlace > place + 2) points.push(point(place + 1, last));
        return [...points, point(untilPlace - 1, last)];
      }),
    }));
  }

  private lead(timeUs: number, queue: string, node: string, depth: DepthCounts): void {
    if (!this.history.queue(queue).isLedBy(node)) return;
    const leaders = this.getLeaders(queue);
    leaders.set(node, depth);
    this.change(queue, timeUs, findDeepest(leaders) ?? depth);
  }

  private queueChanged(timeUs: number, { name, replicas }: QueueHistory): void {
    const leaders = this.getLeaders(name);
    for (const node of leaders.keys()) if (!replicas.leading().includes(node)) leaders.delete(node);
    if (replicas.state === null) {
      const latest = this.changes.get(name)?.at(-1);
      if (latest !== undefined) latest.last = null;
      return;
    }
    // The first depth of a new leader follows in a record.
    const isReadable = replicas.state === 'running' || replicas.state === 'syncing';
    const depth = isReadable ? findDeepest(leaders) : UNREADABLE;
    if (depth !== null) this.change(name, timeUs, depth);
  }

  private change(queue: string, timeUs: number, depth: DepthCounts): void {
    const place = this.place(timeUs);
    const changes = getOrInsert(this.changes, queue, () => []);
    const latest = changes.at(-1);
    if (latest?.place !== place) changes.push({ place, depth, last: depth });
    else {
      latest.depth = this.bucketUs === SECOND_US ? depth : pickDeeper(latest.depth, depth);
      latest.last = depth;
    }
  }

  private place(timeUs: number): number {
    while (Math.floor(timeUs / this.bucketUs) >= SERIES_POINTS_MAX) this.widen();
    return Math.floor(timeUs / this.bucketUs);
  }

  private widen(): void {
    this.bucketUs *= 2;
    for (const [queue, changes] of this.changes) {
      const wide: DepthChange[] = [];
      for (const { place, depth, last } of changes) {
        const half = place >> 1;
        const latest = wide.at(-1);
        if (latest?.place !== half) wide.push({ place: half, depth, last });
        else {
          latest.depth = pickDeeper(latest.depth, depth);
          latest.last = last;
        }
      }
      this.changes.set(queue, wide);
    }
  }

  private getLeaders(queue: string): Map<string, DepthCounts> {
    return getOrInsert(this.leaders, queue, () => new Map<string, DepthCounts>());
  }
}

/**
 * The greatest depth among the leaders; null without a leader. In a split brain both leaders have the common backlog,
 * so their depths are not added.
 */
function findDeepest(leaders: ReadonlyMap<string, DepthCounts>): DepthCounts | null {
  let most: DepthCounts | null = null;
  for (const depth of leaders.values()) most = most === null ? depth : pickDeeper(most, depth);
  return most;
}

function pickDeeper(a: DepthCounts, b: DepthCounts): DepthCounts {
  return (b.ready ?? -1) + (b.unacknowledged ?? 0) >= (a.ready ?? -1) + (a.unacknowledged ?? 0) ? b : a;
}
