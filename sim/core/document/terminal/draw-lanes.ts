/** Draws the timeline of a run in characters. It needs no colour. */
import { toTimelineKind } from '../../analysis/answer/index.ts';
import type {
  CountLane,
  FaultLane,
  RunLanes,
  StateLane,
  StatePeriod,
  TrafficLane,
} from '../../analysis/result/lanes.ts';
import { describeOmittedLanes, formatLaneWait, LEADER_LANE } from '../../analysis/words/lane-names.ts';
import { formatNumber } from '../../analysis/words/phrases.ts';
import { toPrintable } from '../../analysis/words/printable.ts';
import { tint } from '../blocks.ts';
import type { Inline, TextSpan, TextTone } from '../document.ts';
import { chooseTimelineTone } from '../tone.ts';
import { USUAL_COLUMNS } from './lines.ts';
import { ColumnScale } from './column-scale.ts';
import { measureWidth } from './width.ts';

const BARS = '▁▂▃▄▅▆▇█';
const NOTHING = tint('muted', '·');
const HEALTHY = tint('muted', '─');
const DISRUPTED = tint('stalled', '░');
const FAULT = tint('fault', '━');
const BLANK = tint('fault', ' ');
/** A column into which a label reaches. */
const COVERED = tint('muted', '');
/** A narrower terminal has to wrap the lines. */
const COLUMNS_MIN = 50;
const HEAD_SHARE_MAX = 0.38;
/** The state between these says more about a node. */
const TRANSITIONS: ReadonlySet<string> = new Set(['stopping', 'pausing', 'booting']);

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
      ...rows.map((row, nth) => [...drawHead(row, headColumns), '  ', ...plots[nth]!]),
      ...(omitted === '' ? [] : [[tint('muted', omitted)]]),
    ];
  }
}

function listRows(
  { faults, nodes, leaders, traffic, damage }: RunLanes,
  beside: RunLanes,
): readonly DrawnLane[] {
  return [
    ...faults.map((lane): DrawnLane => ({ name: lane.name, draw: (scale) => drawFault(lane, scale) })),
    ...nodes.map((lane): DrawnLane => ({ name: lane.subject, draw: (scale) => drawStates(lane, scale) })),
    ...leaders.map((lane): DrawnLane => ({
      name: lane.subject,
      detail: `: ${LEADER_LANE}`,
      draw: (scale) => drawStates(lane, scale),
    })),
    ...traffic.map((lane): DrawnLane => ({
      name: lane.workload,
      detail: `: ${lane.measure}`,
      total: { text: formatNumber(lane.total) },
      draw: (scale) => drawTraffic(lane, scale),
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

function drawHead(row: DrawnLane, columns: number): readonly (string | TextSpan)[] {
  const { detail = '', total = { text: '' } } = row;
  const name = shorten(toPrintable(row.name), columns - measureFixedPart(row)) + detail;
  return [name, ' '.repeat(Math.max(0, columns - measureWidth(name) - total.text.length)), total];
}

/** Similar names mostly differ at their ends, so the middle goes. */
function shorten(name: string, columns: number): string {
  if (measureWidth(name) <= columns) return name;
  const characters = [...name];
  for (let kept = Math.min(columns, characters.length) - 1; kept > 0; kept -= 1) {
    const tail = Math.ceil(kept / 3);
    const text = `${characters.slice(0, kept - tail).join('')}…${characters.slice(-tail).join('')}`;
    if (measureWidth(text) <= columns) return text;
  }
  return '…';
}

function drawFault({ periods }: FaultLane, scale: ColumnScale): readonly TextSpan[] {
  const cells = Array.from({ length: scale.columns }, () => BLANK);
  for (const period of periods) cells.fill(FAULT, ...scale.cover(period));
  return cells;
}

function drawStates({ periods }: StateLane, scale: ColumnScale): readonly TextSpan[] {
  // A disruption stays visible however short it is. Of two in a column, the longer one shows.
  const layered = periods.toSorted(
    (a, b) => Number(b.is_healthy) - Number(a.is_healthy) || a.until - a.from - (b.until - b.from),
  );
  const owners = Array.from<StatePeriod | undefined>({ length: scale.columns });
  for (const period of layered) owners.fill(period, ...scale.cover(period));
  const cells = owners.map((owner) => {
    if (owner === undefined) return BLANK;
    return owner.is_healthy ? HEALTHY : DISRUPTED;
  });
  const isNamed = new Set<string>();
  for (const period of new Set(owners)) {
    if (period === undefined || period.state === '') continue;
    const from = owners.indexOf(period);
    const room = owners.lastIndexOf(period) + 1 - from;
    const state = toPrintable(period.state);
    const forms = period.is_healthy ? [` ${state} `, state, `…${state.slice(-2)}`] : [`░ ${state} `, state];
    const label = forms
      .map((form) => (from === 0 ? form.trimStart() : form))
      .find((form) => measureWidth(form) <= room);
    if (label === undefined) continue;
    writeOver(cells, from, { text: label, tone: period.is_healthy ? undefined : 'stalled' });
    isNamed.add(period.state);
  }
  const disruptions = layered.filter((period) => !period.is_healthy);
  const main = disruptions.findLast(({ state }) => !TRANSITIONS.has(state)) ?? disruptions.at(-1);
  if (main !== undefined && !isNamed.has(main.state)) pointAtState(cells, scale.cover(main)[0], main.state);
  return cells;
}

/** Names a state that is too short for its name, beside its mark, if the line has room there. */
function pointAtState(cells: TextSpan[], column: number, state: string): void {
  const after = cells.findIndex((cell, nth) => nth > column && cell !== DISRUPTED);
  const before = cells.findLastIndex((cell, nth) => nth < column && cell !== DISRUPTED);
  const width = state.length + 2;
  const isFree = (from: number): boolean =>
    from >= 0 && cells.slice(from, from + width + 1).filter((cell) => cell === HEALTHY).length > width;
  if (isFree(after)) writeOver(cells, after, tint('stalled', `←${state} `));
  else if (isFree(before - width)) writeOver(cells, before - width + 1, tint('stalled', ` ${state}→`));
}

function drawTraffic({ counts, wait }: TrafficLane, scale: ColumnScale): readonly TextSpan[] {
  const sums = scale.sum(counts);
  const busy = sums.filter((sum) => sum > 0).toSorted((a, b) => a - b);
  // The usual rate has half the height, so that both a dip and a burst show.
  const cells = drawBars(sums, 2 * (busy[busy.length >> 1] ?? 0));
  if (wait === null) return cells;
  const length = formatLaneWait(wait);
  const text = wait.end === 'never' ? 'still waiting' : `waited ${length}`;
  const [from, until] = scale.cover(wait);
  const empty = sums.flatMap((sum, column) => (sum === 0 && column >= from && column < until ? column : []));
  const isGap = empty.length > 0 && empty.at(-1)! - empty[0]! + 1 === empty.length;
  const label = [` ${text} `, ` ${length} `, length].find((form) => isGap && form.length <= empty.length);
  if (label === undefined) return [...cells, tint('stalled', ` ${text}`)];
  writeOver(cells, empty[0]! + ((empty.length - label.length) >> 1), tint('stalled', label));
  return cells;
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

function writeOver(cells: TextSpan[], from: number, label: TextSpan): void {
  cells.fill(COVERED, from, from + measureWidth(label.text));
  cells[from] = label;
}

/** Joins neighbours of one colour, and drops the blanks at the end. */
function joinCells(cells: readonly TextSpan[]): readonly TextSpan[] {
  const spans: TextSpan[] = [];
  for (const cell of cells.slice(0, cells.findLastIndex(({ text }) => text.trim() !== '') + 1)) {
    const last = spans.at(-1);
    if (last !== undefined && (last.tone === cell.tone || cell.text === ''))
      spans[spans.length - 1] = { ...last, text: last.text + cell.text };
    else spans.push(cell);
  }
  return spans.map((span, nth) => (nth === spans.length - 1 ? { ...span, text: span.text.trimEnd() } : span));
}
