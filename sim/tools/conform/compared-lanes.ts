/** Turns the timelines of real runs and of seeds into the lanes of a run, all on one time axis. */
import type { CountLane, RunLanes } from '../../analysis/result/lanes.ts';
import { listRoles } from '../../scenario/chaos/action-nodes.ts';
import type { Scenario } from '../../scenario/model.ts';
import type { ConformanceRecording } from './conformance/recording.ts';
import {
  type ClientTimelines,
  COMPARED_TIMELINES,
  type CountsBySecond,
  sumCounts,
} from './conformance/timelines.ts';
import type { SeedTimelines, SimulatedSeed } from './simulate-seeds.ts';

export const LANE_OUTCOMES = { lost: 'lost', duplicated: 'duplicates', redelivered: 'redelivered' } as const;

/** Neither side is empty. The first of each is drawn, so that no run is chosen for its likeness. */
export interface ComparedTimelines extends Pick<ConformanceRecording, 'broker' | 'machine'> {
  readonly scenario: Scenario;
  readonly real: readonly ClientTimelines[];
  readonly seeds: readonly SeedTimelines[];
}

/** Null if the recording has no timelines. */
export function pairTimelines(
  scenario: Scenario,
  { broker, machine, timelines: real }: ConformanceRecording,
  simulated: readonly SimulatedSeed[],
): ComparedTimelines | null {
  if (real === undefined) return null;
  const seeds = simulated.flatMap(({ seen }) => seen ?? []);
  return { scenario, broker, machine, real, seeds };
}

export function buildComparedLanes({
  scenario,
  real,
  seeds,
}: ComparedTimelines): Record<'real' | 'simulated', readonly RunLanes[]> {
  const own = seeds[0]!.lanes;
  const simulated = seeds.map(({ timelines }) => timelines);
  const until = [...real, ...simulated]
    .flatMap((run) => [
      ...COMPARED_TIMELINES.map((kind) => run[kind]),
      ...run.traffic.map(({ series }) => series),
    ])
    .reduce((last, series) => Math.max(last, (series?.at(-1)?.[0] ?? 0) + 1), own.until);
  const shown = new Set(own.traffic.map(({ workload }) => workload));
  const toLanes = (run: ClientTimelines, faults: RunLanes['faults']): RunLanes => {
    const traffic = run.traffic.filter(({ workload }) => shown.has(workload));
    return {
      until,
      bin_seconds: 1,
      faults,
      nodes: [],
      leaders: [],
      traffic: traffic.map(({ series, ...lane }) => ({ ...lane, ...toCountLane(series), wait: null })),
      damage: COMPARED_TIMELINES.flatMap((kind) => {
        const outcome = LANE_OUTCOMES[kind];
        return run[kind] === undefined ? [] : { outcome, name: outcome, ...toCountLane(run[kind]) };
      }),
      omitted: { nodes: 0, queues: 0, workloads: scenario.workloads.length - traffic.length },
    };
  };
  return {
    real: real.map((run) => toLanes(run, hasFixedFaults(scenario) ? own.faults : [])),
    simulated: simulated.map((run) => toLanes(run, own.faults)),
  };
}

/** A nemesis or a role may have hit other nodes in a real run, and the recording does not say which. */
export function hasFixedFaults({ chaos }: Scenario): boolean {
  return chaos.every(({ action }) => action.verb !== 'nemesis' && listRoles(action).length === 0);
}

function toCountLane(series: CountsBySecond): CountLane {
  const counts = Array.from({ length: Math.floor(series.at(-1)?.[0] ?? -1) + 1 }, () => 0);
  for (const [second, count] of series) counts[Math.floor(second)]! += count;
  return { total: sumCounts(series), counts };
}
