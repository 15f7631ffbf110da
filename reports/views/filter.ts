/** Narrows the charts to one queue or one client. */
import type { ChartData } from './chart-data.ts';
import { CONSUMER_KINDS } from '../../sim/core/analysis/answer/index.ts';
import type { RunLanes } from '../../sim/core/analysis/result/lanes.ts';

/** An empty name stands for all. */
export interface ChartFilter {
  readonly queue: string;
  readonly client: string;
}

export const NO_FILTER: ChartFilter = { queue: '', client: '' };

/** A wait that is not tied to particular queues, such as one for an alarm, applies to each of them. */
export function filterChartData(data: ChartData, { queue, client }: ChartFilter): ChartData {
  const isQueue = (name: string): boolean => queue === '' || name === queue;
  const isClient = (name: string): boolean => client === '' || name === client;
  const isShown = (cell: ChartFilter): boolean => isQueue(cell.queue) && isClient(cell.client);
  // What several subscribers suffered shows for each of their queues and consumers, but once for its publisher.
  const select = (lanes: 'cells' | 'published') => {
    const further = data.timelines.further?.[lanes].filter(
      ({ kind }) => queue !== '' || (client !== '' && CONSUMER_KINDS.includes(kind)),
    );
    return [...data.timelines[lanes], ...(further ?? [])].filter(isShown);
  };
  const queueLanes =
    queue === ''
      ? data.queueLanes
      : data.queueLanes
          .filter((lane) => [lane.queue, ...lane.alike].includes(queue))
          .map((lane) => (lane.queue === queue ? { ...lane, alike: [] } : { ...lane, alike: [queue] }));
  return {
    ...data,
    timelines: {
      ...data.timelines,
      cells: select('cells'),
      published: select('published'),
    },
    stalls: data.stalls.filter(
      ({ queues, clients }) =>
        (queues.length === 0 || queues.some(isQueue)) && (clients.length === 0 || clients.some(isClient)),
    ),
    queueLanes,
    lanes: data.lanes && filterLanes(data.lanes, { queue, client }),
    queues: data.queues.filter(isQueue),
    depth: data.depth.filter((series) => isQueue(series.queue)),
  };
}

/** Traffic is counted by workload, whichever queues it uses. Its clients are `NAME`, or `NAME.1` and so on. */
function filterLanes(lanes: RunLanes, { queue, client }: ChartFilter): RunLanes {
  const workloads = [client, client.replace(/\.\d+$/, '')];
  return {
    ...lanes,
    leaders: lanes.leaders.filter(({ subject }) => queue === '' || subject === queue),
    traffic: lanes.traffic.filter(({ workload }) => client === '' || workloads.includes(workload)),
  };
}

/** The queues or clients that something happened to, the most affected first. */
export function listAffectedNames(
  { timelines, stalls }: ChartData,
  facet: keyof ChartFilter,
): readonly string[] {
  const counts = new Map<string, number>();
  for (const name of stalls.flatMap((stall) => stall[`${facet}s`])) counts.set(name, 0);
  for (const cell of [...timelines.cells, ...(timelines.further?.cells ?? [])])
    counts.set(cell[facet], (counts.get(cell[facet]) ?? 0) + cell.count);
  counts.delete('');
  return [...counts].toSorted(([, a], [, b]) => b - a).map(([name]) => name);
}
