/** The lanes of workloads on a page, which has room for more than the terminal. */
import type { RunReport } from '../../sim/output/report-data/format/run-report.ts';
import type { RunLanes, TrafficLane } from '../../sim/analysis/result/lanes.ts';
import { buildServiceTree, compareServices, isSystem } from '../../sim/analysis/result/service-tree.ts';
import { listWorkloadNodes, type ServiceGraph } from '../../sim/analysis/result/services.ts';
import { isSubstantial } from '../../sim/analysis/result/substantial.ts';
import type { WaitPart } from '../../sim/analysis/result/wait-parts.ts';
import { sumBins } from './steady-rates.ts';

export interface PageTrafficLane extends TrafficLane {
  /** Present if it counts what the consumer processed, and not what it received. */
  readonly isProcessed?: true;
  /** With `isProcessed`: true if it also did much work again, which the lane does not count. */
  readonly hasRepeats?: boolean;
  /** Lanes with the lowest ranks are the last to be left out. */
  readonly rank?: number;
}

export interface DividedService {
  readonly service: string;
  readonly workloads: readonly string[];
  readonly parts: readonly WaitPart[];
}

export interface PageLanes extends RunLanes {
  readonly traffic: readonly PageTrafficLane[];
  /** The services whose longest waits are divided. */
  readonly divided?: readonly DividedService[];
}

/** The workloads of a summary, and of the Timeline tab. A filter shows any other. */
export const SUMMARY_LANES_MAX = 20;
export const TIMELINE_LANES_MAX = 100;
/** With more bins in the lanes of all workloads together, neighbours are joined. */
const TRAFFIC_BINS_MAX = 60_000;

export function buildPageLanes(report: RunReport): PageLanes | undefined {
  const lanes = chooseLanes(report);
  const { answer, services } = report.result;
  const divided = answer.problems.flatMap(({ service, parts }) =>
    parts
      ? { service, workloads: services!.nodes.find(({ name }) => name === service)!.workloads, parts }
      : [],
  );
  return lanes && divided.length > 0 ? { ...lanes, divided } : lanes;
}

/** The terminal's lanes, but with every workload. Those of a system have the order of its graph. */
function chooseLanes({ allLanes, result: { lanes, services } }: RunReport): PageLanes | undefined {
  if (lanes === undefined || allLanes === undefined) return lanes;
  if (!isSystem(services) && lanes.omitted.workloads === 0) return lanes;
  const chosen = new Set(lanes.traffic.map(({ workload }) => workload));
  const traffic: readonly PageTrafficLane[] = isSystem(services)
    ? listServiceLanes(allLanes, services)
    : allLanes.traffic.map((lane) => ({ ...lane, rank: Number(!chosen.has(lane.workload)) }));
  const joined =
    1 + Math.floor(traffic.reduce((sum, { counts }) => sum + counts.length, 0) / TRAFFIC_BINS_MAX);
  const join = <Lane extends Pick<TrafficLane, 'counts'>>(lane: Lane): Lane => ({
    ...lane,
    counts: sumBins(lane.counts, joined),
  });
  return {
    ...lanes,
    bin_seconds: allLanes.bin_seconds * joined,
    traffic: traffic.map(join),
    damage: allLanes.damage.map(join),
    omitted: { ...lanes.omitted, workloads: 0 },
  };
}

function listServiceLanes(
  { traffic, bin_seconds: binS }: RunLanes,
  graph: ServiceGraph,
): readonly PageTrafficLane[] {
  const findRank = indexNames(graph.nodes.toSorted(compareServices).flatMap(({ workloads }) => workloads));
  const lanes = traffic.map((lane): PageTrafficLane => {
    const rank = findRank(lane.workload);
    const [node, ...others] = listWorkloadNodes(graph, lane.workload);
    // The graph does not tell competing workloads apart.
    if (lane.measure !== 'received' || node?.workloads.length !== 1 || others.length > 0)
      return { ...lane, rank };
    const counts = sumBins(node.processed_counts, Math.round(binS / graph.bin_seconds));
    const hasRepeats = isSubstantial('duplicates', node.completions - node.processed);
    return { ...lane, rank, isProcessed: true, hasRepeats, total: node.processed, counts };
  });
  const order = buildServiceTree(graph, { includesAll: true }).rows.flatMap(({ node }) => node.workloads);
  return sortByName(lanes, order, ({ workload }) => workload);
}

export function limitLanes(lanes: PageLanes, most: number): PageLanes {
  const { traffic, omitted } = lanes;
  const kept = new Set(traffic.toSorted((a, b) => (a.rank ?? 0) - (b.rank ?? 0)).slice(0, most));
  return {
    ...lanes,
    traffic: traffic.filter((lane) => kept.has(lane)),
    omitted: { ...omitted, workloads: omitted.workloads + traffic.length - kept.size },
  };
}

/** `lanes` with the order and the ranks of those of another run. */
export function matchLanes(lanes: PageLanes, first: PageLanes): PageLanes {
  const ranks = new Map(first.traffic.map(({ workload, rank }) => [workload, rank]));
  const traffic = lanes.traffic.map((lane) => ({ ...lane, rank: ranks.get(lane.workload) ?? 0 }));
  return {
    ...lanes,
    leaders: sortByName(
      lanes.leaders,
      first.leaders.map(({ subject }) => subject),
      ({ subject }) => subject,
    ),
    traffic: sortByName(traffic, [...ranks.keys()], ({ workload }) => workload),
  };
}

function sortByName<Lane>(
  lanes: readonly Lane[],
  order: readonly string[],
  getName: (lane: Lane) => string,
): readonly Lane[] {
  const findPlace = indexNames(order);
  return lanes.toSorted((a, b) => findPlace(getName(a)) - findPlace(getName(b)));
}

/** Other names come last. */
function indexNames(names: readonly string[]): (name: string) => number {
  const places = new Map([...new Set(names)].map((name, nth) => [name, nth]));
  return (name) => places.get(name) ?? places.size;
}
