/** The range with which the charts of a long run open: its damage, with the faults behind it. */
import { SECOND_US } from '../../sim/time.ts';
import type { TimeRange } from '../outcomes/time-range.ts';
import type { ChartData } from './chart-data.ts';

/** In a shorter run, a second is several pixels wide without zooming. */
const LONG_RUN_US = 300 * SECOND_US;
/** Healthy traffic on both sides gives the damage its scale. */
const MARGIN_MIN_US = 15 * SECOND_US;
const MARGIN_SHARE = 0.15;
const SHOWN_SHARE_MAX = 0.5;

/** One range for runs on an axis that ends at `endUs`. It leaves no damage out. Null if zooming gains little. */
export function findIncident(runs: readonly ChartData[], endUs: number): TimeRange | null {
  // A backlog or a shortage builds up long before it does damage.
  const buildsUp = runs.some(
    ({ hasBacklog, usage }) => hasBacklog === true || usage.some(({ isProminent }) => isProminent),
  );
  const timesUs = runs.flatMap(listIncidentTimes);
  if (endUs < LONG_RUN_US || buildsUp || timesUs.length === 0) return null;
  const firstUs = timesUs.reduce((a, b) => Math.min(a, b));
  const lastUs = timesUs.reduce((a, b) => Math.max(a, b));
  const marginUs = Math.max(MARGIN_MIN_US, (lastUs - firstUs) * MARGIN_SHARE);
  const fromUs = Math.max(0, Math.floor((firstUs - marginUs) / SECOND_US) * SECOND_US);
  const toUs = Math.min(endUs, Math.ceil((lastUs + marginUs) / SECOND_US) * SECOND_US);
  return fromUs < toUs && toUs - fromUs <= endUs * SHOWN_SHARE_MAX ? { fromUs, toUs } : null;
}

function listIncidentTimes({ timelines, waitBars, faults, why }: ChartData): readonly number[] {
  // Consumers that requeue cause redeliveries all the time.
  const damageUs = [
    ...[...timelines.cells, ...(timelines.further?.cells ?? [])]
      .filter(({ kind }) => kind !== 'redelivered')
      .map(({ atUs }) => atUs),
    ...waitBars.flatMap(({ fromUs, toUs }) => [fromUs, toUs]),
  ];
  // "Why" tells the faults that matter from the steps that set the scene.
  const causesUs = why.length > 0 ? why.map(({ timeUs }) => timeUs) : faults.map(({ fromUs }) => fromUs);
  return [...damageUs, ...causesUs.filter((us) => us > 0)];
}
