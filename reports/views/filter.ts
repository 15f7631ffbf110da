/** Narrows the charts to one queue or one client. */
import { toLaneWait } from '../../sim/analysis/result/waits.ts';
import { type ChartData, recountKeyEvents } from './chart-data.ts';
import type { RunLanes, LaneWait } from '../../sim/analysis/result/lanes.ts';
import { type ChartFilter, filterTimelines, isFiltering, passesFilter } from '../outcomes/select.ts';
import { formatLaneWait } from '../../sim/output/words/lane-names.ts';
import { hasLane } from '../../sim/output/report-data/format/result-lanes.ts';

/** The lanes of queues, and those of workloads, that a filter draws. */
const LANES_MAX = 6;

/** The queues and clients that have messages under the filter. */
function listInvolved({ timelines }: ChartData, filter: ChartFilter) {
  const { queue, client } = filter;
  const groups = timelines.groups.filter((group) => passesFilter(group, filter));
  // A stream's reader has the lane of its workload.
  const ofReader = groups
    .filter(({ consumers }) => consumers.join() === client)
    .flatMap(({ clients }) => clients);
  return {
    queues: new Set(queue === '' ? groups.flatMap((group) => [...group.homes, group.queue]) : [queue]),
    clients: new Set(client === '' ? groups.flatMap(({ clients }) => clients) : [client, ...ofReader]),
    publishers: new Set(client === '' ? groups.map(({ publisher }) => publisher) : []),
  };
}

/** The clients of a workload are `NAME.1` and so on. Only the readers of a stream have rows of their own. */
export function resolveFilter(
  { clients, timelines }: ChartData,
  { queue, client }: ChartFilter,
): ChartFilter {
  const isKnown =
    clients.includes(client) || timelines.groups.some((group) => passesFilter(group, { queue: '', client }));
  return { queue, client: isKnown ? client : client.replace(/\.\d+$/, '') };
}

/** A wait that is not tied to particular queues, such as one for an alarm, applies to each of them. */
export function filterChartData(data: ChartData, filter: ChartFilter): ChartData {
  if (!isFiltering(filter)) return data;
  const { queues, clients, publishers } = listInvolved(data, filter);
  const isQueue = (name: string): boolean => queues.size === 0 || queues.has(name);
  const isClient = (name: string): boolean => clients.has(name) || publishers.has(name);
  const timelines = filterTimelines(data.timelines, filter);
  return {
    ...data,
    timelines,
    omitsEmptyLanes: data.inheritors?.includes(filter.client || filter.queue) === true,
    timelinesBeside: (data.timelinesBeside ?? []).map((each) => filterTimelines(each, filter)),
    story: recountKeyEvents({ ...data, timelines }),
    waitBars: data.waitBars.filter(
      (waitBar) =>
        (waitBar.queues.length === 0 || waitBar.queues.some(isQueue)) &&
        (waitBar.clients.length === 0 || waitBar.clients.some(isClient)),
    ),
    queueLanes: data.queueLanes
      .map((lane) => ({ ...lane, alike: lane.alike.filter(isQueue) }))
      .filter(({ queue, alike }) => isQueue(queue) || alike.length > 0),
    lanes:
      data.lanes &&
      filterLanes({ ...data.lanes, leaders: data.allLeaders ?? data.lanes.leaders }, isQueue, isClient),
    queues: data.queues.filter(isQueue),
    depth: data.depth.filter((series) => isQueue(series.queue)),
  };
}

/** Traffic is counted by workload, whichever queues it uses. */
function filterLanes(
  lanes: RunLanes,
  isQueue: (name: string) => boolean,
  isClient: (name: string) => boolean,
): RunLanes {
  const leaders = lanes.leaders.filter(({ subject }) => isQueue(subject));
  const traffic = lanes.traffic.filter(({ workload }) => isClient(workload));
  const longest = new Set(
    traffic.toSorted((a, b) => rankWait(b.wait) - rankWait(a.wait)).slice(0, LANES_MAX),
  );
  return {
    ...lanes,
    leaders: leaders.slice(0, LANES_MAX),
    traffic: traffic.filter((lane) => longest.has(lane)),
    omitted: {
      nodes: 0,
      queues: Math.max(0, leaders.length - LANES_MAX),
      workloads: traffic.length - longest.size,
    },
  };
}

/** A wait without end outranks all others. */
export function rankWait(wait: LaneWait | null | undefined): number {
  if (!wait) return 0;
  return wait.end === 'never' ? Number.MAX_SAFE_INTEGER : wait.until - wait.from;
}

/** That of the client, or else of the queue's consumers. Null if nobody waited, and undefined if nobody could. */
export function findLongestWait(data: ChartData, filter: ChartFilter): LaneWait | null | undefined {
  const { clients } = listInvolved(data, filter);
  const lanes = data.lanes?.traffic.filter(({ workload }) => clients.has(workload)) ?? [];
  // The lane of a consumer covers all of its queues.
  const waits = lanes.flatMap(({ workload, measure, wait }): readonly (LaneWait | null)[] => {
    if (filter.queue === '' || measure !== 'received' || data.subscriberWaits === undefined) return [wait];
    const own = data.subscriberWaits.filter(
      ({ queue, clients: consumers, reader = filter.client }) =>
        queue === filter.queue &&
        consumers.includes(workload) &&
        ['', workload, reader].includes(filter.client),
    );
    return [
      null,
      ...own.map((each) => ({
        ...toLaneWait(each),
        ...(each.clients.length > 1 && { queue: filter.queue }),
      })),
    ];
  });
  return waits.toSorted((a, b) => rankWait(b) - rankWait(a))[0];
}

export function formatLongestWait(wait: LaneWait | null | undefined): string {
  if (wait === undefined) return '–';
  return wait === null ? 'none' : formatLaneWait(wait);
}

/** The queues or clients that something happened to, the most affected first. */
export function listAffectedNames(data: ChartData, facet: keyof ChartFilter): readonly string[] {
  const { timelines, waitBars, inheritors = [] } = data;
  const counts = new Map(
    inheritors.filter((name) => data[`${facet}s`].includes(name)).map((name) => [name, 0]),
  );
  for (const name of waitBars.flatMap((waitBar) => waitBar[`${facet}s`])) counts.set(name, 0);
  for (const { kind, redeliveries, messages, queue, homes, publisher, clients } of timelines.groups) {
    if (!hasLane(kind) && redeliveries === 0) continue;
    for (const name of new Set(facet === 'queue' ? [queue, ...homes] : [publisher, ...clients]))
      counts.set(name, (counts.get(name) ?? 0) + messages);
  }
  counts.delete('');
  return [...counts].toSorted(([, a], [, b]) => b - a).map(([name]) => name);
}
