/** Puts runs on one time axis. Both the program and the page's script do this. */
import { type ChartData, findPeakDepth } from './chart-data.ts';
import { frameEventfulPart, frameWholeRun } from './scene.ts';
import { findIncident } from './incident.ts';
import { matchLanes } from './page-lanes.ts';

/** The runs with the same range, rows and scales. The first is the run as written. */
export function alignRuns(runs: readonly ChartData[]): readonly ChartData[] {
  const backlog = findBacklog(runs);
  const frame = backlog === undefined ? frameEventfulPart : frameWholeRun;
  const sharedEndUs = Math.max(...runs.map((run) => frame(run).endUs));
  const incident = findIncident(runs, sharedEndUs);
  const firstLanes = runs.length > 1 ? runs[0]!.lanes : undefined;
  return runs.map((run) => {
    const others = runs.filter((other) => other !== run);
    const usage = run.usage.map((own) => {
      const beside = others
        .flatMap((other) => other.usage)
        .filter(({ resource }) => resource === own.resource);
      return { ...own, beside, isProminent: [own, ...beside].some(({ isProminent }) => isProminent) };
    });
    const timelinesBeside = others.map(({ timelines }) => timelines);
    const matched = run.lanes && firstLanes && { lanes: matchLanes(run.lanes, firstLanes), firstLanes };
    return { ...run, ...matched, sharedEndUs, incident, usage, timelinesBeside, ...(backlog && { backlog }) };
  });
}

/** No lane shows that consumers fell behind, so such runs also chart their longest queue. */
function findBacklog(runs: readonly ChartData[]): ChartData['backlog'] {
  const { hasBacklog, depth } = runs[0]!;
  const [longest] = depth.toSorted((a, b) => findPeakDepth(b) - findPeakDepth(a));
  if (hasBacklog !== true || longest === undefined) return undefined;
  const series = runs.flatMap((run) => run.depth).filter(({ queue }) => queue === longest.queue);
  return { queue: longest.queue, peakMessages: Math.max(...series.map(findPeakDepth)) };
}
