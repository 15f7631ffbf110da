/** Puts the timelines of several runs on one clock, with fewer lanes for each than a single run has. */
import { SECOND_US } from '../../time.ts';
import type { CountLane, FaultLane, RunLanes, TrafficLane } from '../../analysis/result/lanes.ts';
import { compareWaits } from '../../analysis/result/waits.ts';

/** The most lanes of each kind that one run gets. */
const ROWS_MAX = { nodes: 3, leaders: 2, workloads: 2 };

interface RunWithLanes {
  readonly lanes: RunLanes;
  readonly durationSeconds: number;
}

export interface StackedLanes {
  /** The lanes above all runs. They show the faults if all runs have the same, and are empty otherwise. */
  readonly shared: RunLanes;
  readonly runs: readonly RunLanes[];
}

export function stackLanes(runs: readonly RunWithLanes[]): StackedLanes {
  const until = Math.max(...runs.map(({ lanes }) => lanes.until));
  const binSeconds = Math.max(...runs.map(({ lanes }) => lanes.bin_seconds));
  const clock = { until, bin_seconds: binSeconds };
  const faults = runs.map((run) => extendOpenFaults(run, until));
  const areFaultsShared = new Set(faults.map((own) => identifyFaults(own, binSeconds))).size === 1;
  const workloads = chooseWorkloads(runs.flatMap(({ lanes }) => lanes.traffic));
  const omitted = { nodes: 0, queues: 0, workloads: 0 };
  const empty = { ...clock, faults: [], nodes: [], leaders: [], traffic: [], damage: [], omitted };
  return {
    shared: { ...empty, faults: areFaultsShared ? faults[0]! : [] },
    runs: runs.map(({ lanes }, nth) => {
      const widen = <Lane extends CountLane>(lane: Lane): Lane =>
        widenBins(lane, lanes.bin_seconds, binSeconds);
      const candidates = lanes.traffic.filter(workloads.isCandidate);
      const traffic = candidates.filter(({ workload }) => workloads.names.has(workload));
      const [nodes, leaders] = [
        lanes.nodes.slice(0, ROWS_MAX.nodes),
        lanes.leaders.slice(0, ROWS_MAX.leaders),
      ];
      return {
        ...clock,
        faults: areFaultsShared ? [] : faults[nth]!,
        nodes,
        leaders,
        traffic: traffic.map(widen),
        damage: lanes.damage.map(widen),
        omitted: {
          nodes: lanes.omitted.nodes + lanes.nodes.length - nodes.length,
          queues: lanes.omitted.queues + lanes.leaders.length - leaders.length,
          workloads:
            lanes.omitted.workloads === 0 && traffic.length === candidates.length
              ? 0
              : lanes.omitted.workloads + lanes.traffic.length - traffic.length,
        },
      };
    }),
  };
}

/** Extends faults that never heal to the common end, so that they are equal in runs that end at different times. */
function extendOpenFaults({ lanes, durationSeconds }: RunWithLanes, until: number): readonly FaultLane[] {
  return lanes.faults.map(({ name, periods }) => ({
    name,
    periods: periods.map((each) =>
      each.until >= durationSeconds && each.until > each.from ? { ...each, until } : each,
    ),
  }));
}

/** Returns a key that is equal for faults whose times round to the same bins, and so look the same. */
function identifyFaults(faults: readonly FaultLane[], binSeconds: number): string {
  return JSON.stringify(faults, (_, value: unknown) =>
    typeof value === 'number' ? Math.round(value / binSeconds) : value,
  );
}

/** The consumers that waited longest in any run, or the publishers if nobody consumes. */
function chooseWorkloads(all: readonly TrafficLane[]) {
  const isReceiving = ({ measure }: TrafficLane): boolean => measure === 'received';
  const isCandidate = all.some(isReceiving) ? isReceiving : () => true;
  const ranked = all.filter(isCandidate).toSorted((a, b) => compareWaits(a.wait, b.wait));
  const names = [...new Set(ranked.map(({ workload }) => workload))].slice(0, ROWS_MAX.workloads);
  return { isCandidate, names: new Set(names) };
}

/** Adds up neighbouring bins. No bin has to be split, because each possible width divides all greater ones. */
function widenBins<Lane extends CountLane>(lane: Lane, fromSeconds: number, toSeconds: number): Lane {
  const joined = Math.round(toSeconds * SECOND_US) / Math.round(fromSeconds * SECOND_US);
  const counts = Array.from({ length: Math.ceil(lane.counts.length / joined) }, () => 0);
  for (const [bin, count] of lane.counts.entries()) counts[Math.floor(bin / joined)]! += count;
  return { ...lane, counts };
}
