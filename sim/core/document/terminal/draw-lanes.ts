/** Draws the timeline of a run in characters. It needs no colour. */
import { toTimelineKind } from '../../analysis/answer/index.ts';
import type {
  CountLane,
  FaultLane,
  LanePeriod,
  RunLanes,
  LaneWait,
  TrafficLane,
} from '../../analysis/result/lanes.ts';
import {
  describeOmittedLanes,
  formatLaneWait,
  LEADER_LANE,
  describeLaneWait,
  SHARED_WAIT_LANE,
} from '../../analysis/words/lane-names.ts';
import { formatNumber } from '../../analysis/words/phrases.ts';
import { toPrintable } from '../../analysis/words/printable.ts';
import { tint } from '../blocks.ts';
import type { Inline, TextSpan, TextTone } from '../document.ts';
import { chooseTimelineTone } from '../tone.ts';
import { USUAL_COLUMNS } from './lines.ts';
import { ColumnScale } from './column-scale.ts';
import { measureWidth } from './width.ts';
import { drawStates } from './draw-states.ts';
import { BLANK, HEALTHY, joinCells, writeOver } from './lane-cells.ts';
import { shortenName } from './shorten-name.ts';

const BARS = '▁▂▃▄▅▆▇█';
const NOTHING = tint('muted', '·');
const FAULT = tint('fault', '━');
/** A narrower terminal has to wrap the lines. */
const COLUMNS_MIN = 50;
const HEAD_SHARE_MAX = 0.38;

interface DrawnLane {
  /** The user's name, which is shortened if need be. */
  readonly name: string;
  readonly detail?: string;
  readonly total?: TextSpan;
  /** A span for each column, and possibly a remark after them. */
  readonly draw: (scale: ColumnScale) => readonly TextSpan[];
}

export function drawLanes(lanes: RunLanes, available = USUAL_COLUMNS, beside = lanes): readonly Inline[] {
  const columns = Math.max(COLUMNS_MIN, Math.min(USUAL_COLUMNS, available));
  const rows = listRows(lanes, beside);
  const wanted = [...rows, ...listRows(beside, lanes)].map(
    (row) => measureWidth(toPrintable(row.name)) + measureFixedPart(row),
  );
  const headColumns = Math.min(Math.floor(columns * HEAD_SHARE_MAX), Math.max(...wanted));
  const room = columns - headColumns - 2;
  // A remark beside a lane takes columns from all of them.
  for (let plotColumns = room; ; plotColumns -= 1) {
    const scale = new ColumnScale(lanes.until, lanes.bin_seconds, plotColumns);
    const plots = rows.map(({ draw }) => joinCells(draw(scale)));
    if (plots.some((plot) => measureWidth(plot.map(({ text }) => text).join('')) > room)) continue;
    const omitted = describeOmittedLanes(lanes.omitted);
    return [
      [' '.repeat(headColumns + 2), tint('muted', scale.drawAxis(room))],
      ...rows.map((row, nth) => [...drawHead(row, headColumns, rows), '  ', ...plots[nth]!]),
      ...(omitted === '' ? [] : [[tint('muted', omitted)]]),
    ];
  }
}

function listRows(
  { faults, nodes, leaders, traffic, damage }: RunLanes,
  beside: RunLanes,
): readonly DrawnLane[] {
  const sharedWaits = new Map(
    traffic.flatMap(({ wait }) => (wait?.queue === undefined ? [] : [[wait.queue, wait]])),
  );
  return [
    ...faults.map((lane): DrawnLane => ({ name: lane.name, draw: (scale) => drawFault(lane, scale) })),
    ...nodes.map((lane): DrawnLane => ({
      name: lane.subject,
      draw: (scale) => drawStates(lane.periods, scale),
    })),
    ...leaders.map((lane): DrawnLane => ({
      name: lane.subject,
      detail: `: ${LEADER_LANE}`,
      draw: (scale) => drawStates(lane.periods, scale),
    })),
    ...traffic.map((lane): DrawnLane => ({
      name: lane.workload,
      detail: `: ${lane.measure}`,
      total: { text: formatNumber(lane.total) },
      draw: (scale) => drawTraffic(lane, scale),
    })),
    ...[...sharedWaits].map(([name, wait]): DrawnLane => ({
      name,
      detail: `: ${SHARED_WAIT_LANE}`,
      draw: (scale) => drawSharedWait(wait, scale),
    })),
    ...damage.map((lane): DrawnLane => {
      const tone = lane.total === 0 ? undefined : chooseTimelineTone(toTimelineKind(lane.outcome));
      return {
        name: lane.name,
        total: { text: formatNumber(lane.total), tone: tone === 'lost' ? tone : undefined },
        draw: (scale) =>
          drawBars(scale.sum(lane.counts), findPeak([...damage, ...beside.damage], scale), tone),
      };
    }),
  ];
}

function measureFixedPart({ detail = '', total }: DrawnLane): number {
  return detail.length + (total === undefined ? 0 : total.text.length + 1);
}

function drawHead(
  row: DrawnLane,
  columns: number,
  rows: readonly DrawnLane[],
): readonly (string | TextSpan)[] {
  const { detail = '', total = { text: '' } } = row;
  const names = rows.filter((each) => each.detail === row.detail).map((each) => toPrintable(each.name));
  const name = shortenName(toPrintable(row.name), columns - measureFixedPart(row), names) + detail;
  return [name, ' '.repeat(Math.max(0, columns - measureWidth(name) - total.text.length)), total];
}

function drawFault({ periods }: FaultLane, scale: ColumnScale): readonly TextSpan[] {
  const cells = Array.from({ length: scale.columns }, () => BLANK);
  for (const period of periods) cells.fill(FAULT, ...scale.cover(period));
  return cells;
}

function drawSharedWait(wait: LaneWait, scale: ColumnScale): readonly TextSpan[] {
  const periods = [
    { from: 0, until: Infinity, state: '', is_healthy: true },
    { from: wait.from, until: wait.until, state: formatLaneWait(wait), is_healthy: false },
  ];
  return drawStates(periods, scale);
}

function drawTraffic({ counts, wait, busy = [] }: TrafficLane, scale: ColumnScale): readonly TextSpan[] {
  const sums = scale.sum(counts);
  const usual = sums.filter((sum) => sum > 0).toSorted((a, b) => a - b);
  // The usual rate has half the height, so that both a dip and a burst show.
  const cells = drawBars(sums, 2 * (usual[usual.length >> 1] ?? 0));
  markBusy(cells, busy, scale);
  if (wait === null || wait.queue !== undefined) return cells;
  const length = formatLaneWait(wait);
  const text = describeLaneWait(wait);
  const [from, until] = scale.cover(wait);
  const empty = cells.flatMap((cell, column) =>
    cell === NOTHING && column >= from && column < until ? column : [],
  );
  const isGap = empty.length > 0 && empty.at(-1)! - empty[0]! + 1 === empty.length;
  // A bare length reads as an ordinary wait.
  const forms = wait.is_blocked ? [` ${text} `, text] : [` ${text} `, ` ${length} `, length];
  const label = forms.find((form) => isGap && form.length <= empty.length);
  if (label === undefined) return [...cells, tint('stalled', ` ${text}`)];
  writeOver(cells, empty[0]! + ((empty.length - label.length) >> 1), tint('stalled', label));
  return cells;
}

/** A consumer that works through its prefetched messages receives nothing, which would look like an outage. */
function markBusy(cells: TextSpan[], busy: readonly LanePeriod[], scale: ColumnScale): void {
  const marked = [...cells];
  for (const [from, until] of busy.map((period) => scale.cover(period)))
    for (let column = from; column < until; column += 1)
      if (cells[column] === NOTHING) marked[column] = HEALTHY;
  const label = tint('muted', ' processing ');
  const start = marked
    .map(({ text }) => text)
    .join('')
    .indexOf(HEALTHY.text.repeat(label.text.length));
  // Without its label, the line would say nothing.
  if (start === -1) return;
  cells.splice(0, cells.length, ...marked);
  writeOver(cells, start, label);
}

/** The lanes of damage share one scale, so that six duplicates do not look like a thousand losses. */
function findPeak(lanes: readonly CountLane[], scale: ColumnScale): number {
  return Math.max(...lanes.flatMap(({ counts }) => scale.sum(counts)));
}

function drawBars(sums: readonly number[], full: number, tone?: TextTone): TextSpan[] {
  return sums.map((sum) => {
    const height = Math.max(1, Math.min(BARS.length, Math.round((sum / full) * BARS.length)));
    return sum === 0 ? NOTHING : { text: BARS[height - 1]!, tone };
  });
}
