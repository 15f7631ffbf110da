/** Stacks runs below one row of faults. Both the program and the page's script do this. */
import { alignRuns } from './align-runs.ts';
import type { ChartData } from './chart-data.ts';
import { limitLanes, SUMMARY_LANES_MAX } from './page-lanes.ts';

/** The workloads of each of more than two runs, which would otherwise not fit one screen. */
const LANES_MAX = 4;

/** The parts from top to bottom: the faults if all runs have the same, and then each run. */
export function stackRuns(runs: readonly ChartData[]): readonly ChartData[] {
  const aligned = alignRuns(runs);
  const lanes = aligned.flatMap((run) => run.lanes ?? []);
  const isShared = runs.length > 1 && new Set(runs.map(identifyFaults)).size === 1;
  const parts = aligned.map((run): ChartData => ({
    ...run,
    why: [],
    lanes: run.lanes && limitLanes(run.lanes, runs.length > 2 ? LANES_MAX : SUMMARY_LANES_MAX),
    stacked: { rows: isShared ? 'effects' : 'all', lanes },
  }));
  // The longest run shows all of a fault that is never healed.
  const longest = parts.reduce((a, b) => (b.endUs > a.endUs ? b : a));
  return isShared ? [{ ...longest, stacked: { rows: 'faults', lanes } }, ...parts] : parts;
}

/** A fault that is never healed ends with its run, and the runs end at different times. */
function identifyFaults({ faults, endUs, drainFromUs }: ChartData): string {
  const lastUs = drainFromUs ?? endUs;
  return JSON.stringify(faults.map(({ label, fromUs, toUs }) => [label, fromUs, toUs >= lastUs || toUs]));
}
