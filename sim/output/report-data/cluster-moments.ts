/**
 * Views that the nodes had of the cluster, from moment to moment. A moment is an observation without the values that
 * change all the time (depths, clients). It is kept only if it differs from the previous one. The number of moments is
 * limited: beyond the limit, those that lasted shortest are dropped.
 */
import type { Observation, ObservedQueue } from '../../world/records/observation.ts';
import { getOrInsert } from '../../kernel/get-or-insert.ts';
import type { ClusterMoment, NodeLane, NodeSnapshot, QueueSnapshot } from './format/run-report.ts';

/** Limits on the number of moments. With many queues there are fewer, because each node's view has a row per queue. */
const MOMENTS_MAX = 400;
const MOMENTS_MIN = 40;
const ROWS_MAX = 60_000;

export class ClusterMoments {
  /** The version of each node from a moment on, in order of time. Null: all nodes have the scenario's version. */
  private readonly versions = new Map<
    string,
    { readonly sinceUs: number; readonly version: string | null }[]
  >();
  private moments: ClusterMoment[] = [];
  private latest: string | null = null;
  private seen = 0;
  private rowsMax = 1;

  /** Adds an observation. Observations must come in order of time. */
  add(timeUs: number, observation: Observation): void {
    const nodes = buildNodeViews(observation);
    const text = JSON.stringify(nodes);
    if (text === this.latest) return;
    this.latest = text;
    for (const [node, { version = null }] of Object.entries(nodes)) {
      const known = getOrInsert(this.versions, node, () => []);
      if (known.at(-1)?.version !== version) known.push({ sinceUs: timeUs, version });
    }
    this.seen += 1;
    this.moments.push({ timeUs, nodes });
    if (this.moments.length >= 2 * MOMENTS_MAX) this.moments = keepLongest(this.moments, MOMENTS_MAX);
    const rows = Object.values(nodes).reduce((sum, { queues }) => sum + 1 + Object.keys(queues).length, 0);
    this.rowsMax = Math.max(this.rowsMax, rows);
  }

  /** The lanes with the version that each node had, or as they are if all nodes always had the `usual` version. */
  addVersions(lanes: readonly NodeLane[], usual: string): readonly NodeLane[] {
    if ([...this.versions.values()].every((known) => known.every(({ version }) => version === null)))
      return lanes;
    return lanes.map(({ node, spans }) => {
      const known = this.versions.get(node) ?? [];
      const versionAt = (us: number): string =>
        known.findLast(({ sinceUs }) => sinceUs <= us)?.version ?? usual;
      return { node, spans: spans.map((span) => ({ ...span, version: versionAt(span.fromUs) })) };
    });
  }

  /** The kept moments in order of time, and the number of all moments. */
  take(): { readonly moments: readonly ClusterMoment[]; readonly total: number } {
    const max = Math.max(MOMENTS_MIN, Math.min(MOMENTS_MAX, Math.floor(ROWS_MAX / this.rowsMax)));
    return { moments: keepLongest(this.moments, max), total: this.seen };
  }
}

/** The `max` moments that lasted longest; the first and the last always stay. */
function keepLongest(moments: readonly ClusterMoment[], max: number): ClusterMoment[] {
  if (moments.length <= max) return [...moments];
  const lasted = moments.map(({ timeUs }, index) =>
    index === 0 ? Infinity : (moments[index + 1]?.timeUs ?? Infinity) - timeUs,
  );
  const places = moments.map((_, index) => index).toSorted((a, b) => lasted[b]! - lasted[a]! || a - b);
  const kept = new Set(places.slice(0, max));
  return moments.filter((_, index) => kept.has(index));
}

function buildNodeViews({ nodes, members, running, seenBy }: Observation): Record<string, NodeSnapshot> {
  return Object.fromEntries(
    Object.entries(nodes).map(([name, { state, partitions, version }]) => {
      const queues = Object.entries(seenBy[name] ?? {}).map(([queue, seen]) => [
        queue,
        toQueueSnapshot(seen),
      ]);
      const view = {
        state,
        partitions,
        members: members[name] ?? null,
        running: running[name] ?? null,
        ...(version !== undefined && { version }),
      };
      return [name, { ...view, queues: Object.fromEntries(queues) as NodeSnapshot['queues'] }];
    }),
  );
}

function toQueueSnapshot(queue: ObservedQueue): QueueSnapshot {
  return queue.type === 'classic'
    ? {
        type: queue.type,
        state: queue.state,
        leader: queue.master,
        replicas: [...queue.mirrors],
        inSync: [...queue.synchronised_mirrors],
      }
    : {
        type: queue.type,
        state: queue.state,
        leader: queue.leader,
        replicas: [...queue.members],
        inSync: [...queue.online],
      };
}
