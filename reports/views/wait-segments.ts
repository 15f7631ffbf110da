/** The parts of a wait, as segments of its bar in the lane of a workload. */
import type { LaneWait } from '../../sim/analysis/result/lanes.ts';
import { describeWaitParts } from '../../sim/output/words/wait-lines.ts';
import { colour } from '../page/palette.ts';
import { packBars } from './bars.ts';
import { drawRects } from './draw.ts';
import type { DividedService } from './page-lanes.ts';
import type { ChartScene } from './scene.ts';
import type { Spot } from './time-row.ts';

/**
 * How far the ends of a lane's wait may be from those of its service's wait, as a share of its length. They differ a
 * little, because a lane shows one client.
 */
const MISMATCH_SHARE_MAX = 0.05;
/** The gap above and below a segment, within its clickable spot, which is higher than the bar. */
const INSET_PX = 3;
const GAP_PX = 2;

/** The parts of the wait that a lane draws. Empty if its service's longest wait is another one. */
export function listSegments(
  scene: ChartScene,
  workload: string,
  wait: LaneWait,
  topPx: number,
): readonly Spot[] {
  const isSame = ({ workloads, parts }: DividedService): boolean => {
    const [from, until] = [parts[0]!.from, parts.at(-1)!.until];
    return (
      workloads.includes(workload) &&
      Math.abs(from - wait.from) + Math.abs(until - wait.until) <= (until - from) * MISMATCH_SHARE_MAX
    );
  };
  const divided = scene.lanes?.divided?.find(isSame);
  if (divided === undefined || divided.parts.every(({ kind }) => kind === 'unknown')) return [];
  const lines = describeWaitParts([divided]).parts;
  return divided.parts.flatMap((part, nth): readonly Spot[] => {
    const fromUs = Math.max(scene.fromUs, Math.max(part.from, wait.from) * 1_000_000);
    const toUs = Math.min(scene.endUs, Math.min(part.until, wait.until) * 1_000_000);
    if (toUs <= fromUs) return [];
    const [place] = packBars(scene, [{ fromUs, toUs, labels: [], tone: 'stalled' }]).places;
    const { leftPx, heightPx } = place!;
    const rightPx = leftPx + ((toUs - fromUs) / (scene.endUs - scene.fromUs)) * scene.plotPx;
    const title = `"${divided.service}" waited ${lines[nth]!.length} ${lines[nth]!.text}.`;
    const subject = { fromUs, toUs, labels: [], sentence: title, cause: '', queues: [], clients: [workload] };
    return [{ leftPx, rightPx, topPx: topPx + 1, heightPx, title, subject, isPart: true }];
  });
}

/** Draws the segments. Every second one is darker, and a line divides it from its neighbours. */
export function drawSegments(segments: readonly Spot[]): string {
  const boxes = segments.slice(1).flatMap(({ leftPx, rightPx, heightPx }, nth) => {
    const rows = { y: 1 + INSET_PX, y2: 1 + heightPx - INSET_PX };
    const line = { ...rows, x: leftPx - GAP_PX / 2, x2: leftPx + GAP_PX / 2, look: { 'fill-opacity': 0.6 } };
    return nth % 2 === 0 ? [{ ...rows, x: leftPx, x2: rightPx, look: { 'fill-opacity': 0.14 } }, line] : line;
  });
  return boxes.length === 0 ? '' : drawRects(boxes, { fill: colour('stalled') });
}
