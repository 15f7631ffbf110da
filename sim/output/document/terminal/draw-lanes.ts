/** Draws the timeline of a run in characters. It needs no colour. */
import { toTimelineKind } from '../../report-data/format/result-lanes.ts';
import type {
  CountLane,
  FaultLane,
  RunLanes,
  LaneWait,
  TrafficLane,
} from '../../../analysis/result/lanes.ts';
import {
  describeOmittedLanes,
  formatLaneWait,
  LEADER_LANE,
  listWaitLengths,
  SHARED_WAIT_LANE,
} from '../../words/lane-names.ts';
import { chooseLengthFormat, formatNumber, type LengthFormat } from '../../../text/phrases.ts';
import { toPrintable } from '../../../text/printable.ts';
import { tint } from '../blocks.ts';
import type { Inline, LanesBlock, TextSpan } from '../document.ts';
import { chooseTimelineTone } from '../tone.ts';
import { measureText, USUAL_COLUMNS, wrapText } from './lines.ts';
import { buildServiceTree, isSystem, type ServiceTree } from '../../../analysis/result/service-tree.ts';
import type { ServiceGraph } from '../../../analysis/result/services.ts';
import { listTreeFootnotes } from '../../words/service-remarks.ts';
import { listServiceLanes } from './draw-service-tree.ts';
import { drawBars, type DrawnLane, drawTraffic, findUsualRate } from './draw-traffic.ts';
import { ColumnScale } from './column-scale.ts';
import { measureWidth } from './width.ts';
import { drawStates } from './draw-states.ts';
import { BLANK, joinCells } from './lane-cells.ts';
import { shortenName } from './shorten-name.ts';

const FAULT = tint('fault', '━');
/** A narrower terminal has to wrap the lines. */
const COLUMNS_MIN = 50;
const HEAD_SHARE_MAX = 0.38;
/** Beside a tree of services, whose remarks need room too. */
const TREE_HEAD_SHARE_MAX = 0.28;
const REMARK_SHARE_MAX = 0.36;

/** With several subscribers, the tree of `services` takes the place of the lanes of workloads. */
export function drawLanes(
  lanes: RunLanes,
  available = USUAL_COLUMNS,
  { beside = lanes, services, below = [] }: Pick<LanesBlock, 'beside' | 'services' | 'below'> = {},
): readonly Inline[] {
  const columns = Math.max(COLUMNS_MIN, Math.min(USUAL_COLUMNS, available));
  if (isSystem(services)) return drawSystem(lanes, services, columns);
  const runs = [{ heading: [], lanes }, ...below];
  const stacked = runs.map((run) => run.lanes);
  const rows = stacked.map((own) => listRows(own, [...stacked, beside], stacked));
  const allRows = rows.flat();
  const headColumns = measureHeads([...allRows, ...listRows(beside)], columns * HEAD_SHARE_MAX);
  const room = columns - headColumns - 2;
  // A remark beside a lane takes columns from all of them.
  for (let plotColumns = room; ; plotColumns -= 1) {
    const scale = new ColumnScale(lanes.until, lanes.bin_seconds, plotColumns);
    const plots = new Map(allRows.map((row) => [row, joinCells(row.draw(scale))]));
    if ([...plots.values()].some((plot) => measureWidth(plot.map(({ text }) => text).join('')) > room))
      continue;
    return [
      [' '.repeat(headColumns + 2), tint('muted', scale.drawAxis(room))],
      ...runs.flatMap(({ heading, lanes: own }, nth): readonly Inline[] => {
        const omitted = describeOmittedLanes(own.omitted);
        return [
          ...(nth > 0 && rows[nth - 1]!.length > 0 ? [''] : []),
          ...heading.flatMap((line) => wrapHeading(line, columns)),
          ...rows[nth]!.map((row) => [...drawHead(row, headColumns, allRows), '  ', ...plots.get(row)!]),
          ...(omitted === '' ? [] : [[tint('muted', omitted)]]),
        ];
      }),
    ];
  }
}

/** The spans of a heading share a line if they fit. */
function wrapHeading(spans: readonly TextSpan[], columns: number): readonly Inline[] {
  const printable = spans.map((span) => ({ ...span, text: toPrintable(span.text) }));
  const joined = printable.flatMap((span, nth) => (nth === 0 ? [span] : [' ', span]));
  return measureText(joined) <= columns ? [joined] : printable.flatMap((span) => wrapSpan(span, columns));
}

function drawSystem(lanes: RunLanes, services: ServiceGraph, columns: number): readonly Inline[] {
  const tree = buildServiceTree(services);
  const others = listRows({ ...lanes, traffic: [] });
  const damage = others.slice(others.length - lanes.damage.length);
  const above = [
    ...others.filter((row) => !damage.includes(row)),
    ...listServiceLanes(tree, services.bin_seconds),
  ];
  const rows = [...above, ...damage];
  const headColumns = measureHeads(rows, columns * TREE_HEAD_SHARE_MAX);
  const room = columns - headColumns - 2;
  const createScale = (remarkColumns: number) =>
    new ColumnScale(lanes.until, lanes.bin_seconds, room - remarkColumns - 1);
  const remarksMax = Math.floor(columns * REMARK_SHARE_MAX);
  const remarks = rows.flatMap(({ remark }) => remark?.(createScale(remarksMax), remarksMax) ?? []);
  let reserved = Math.min(remarksMax, Math.max(0, ...remarks.map(measureText)));
  // A lane of states may have a legend after its last column.
  while (others.some(({ draw }) => measureText(joinCells(draw(createScale(reserved)))) > room)) reserved += 1;
  const scale = createScale(reserved);
  const drawRow = (row: DrawnLane): readonly Inline[] => {
    const remarkColumns = room - scale.columns - 1;
    const [first, ...rest] = (row.remark?.(scale, remarkColumns) ?? []).flatMap((line) =>
      measureText(line) > remarkColumns ? wrapRemark(line[0]!, remarkColumns) : [line],
    );
    // The branches of the next row pass the further lines of this one.
    const branches = (rows[rows.indexOf(row) + 1]?.indent ?? '').replace(/[├└].$/, '│');
    return [
      [
        ...drawHead(row, headColumns, rows),
        '  ',
        ...joinCells(row.draw(scale)),
        ...(first ? [' ', ...first] : []),
      ],
      ...rest.map((line) => [tint('muted', branches.padEnd(columns - remarkColumns)), ...line]),
    ];
  };
  const omitted = describeOmittedLanes({ ...lanes.omitted, queues: 0, workloads: 0 });
  return [
    [' '.repeat(headColumns + 2), tint('muted', scale.drawAxis(room))],
    ...above.flatMap(drawRow),
    ...drawFootnotes(tree, columns),
    ...damage.flatMap(drawRow),
    ...(omitted === '' ? [] : [[tint('muted', omitted)]]),
  ];
}

function drawFootnotes(tree: ServiceTree, columns: number): readonly Inline[] {
  return listTreeFootnotes(tree).flatMap(({ label, text, isAffected }) => {
    const span: TextSpan = { text: toPrintable(`${label} ${text}`), tone: isAffected ? undefined : 'muted' };
    return wrapSpan(span, columns - 2).map((line, nth) => (nth === 0 ? line : ['  ', ...line]));
  });
}

/** Breaks before the last figure, such as `1 h 31 min`, where that is enough. */
function wrapRemark(span: TextSpan, columns: number): readonly (readonly TextSpan[])[] {
  const parts = span.text
    .split(/(?<=\p{L}{4}) (?=[≥\d])/u)
    .map((text, nth) => (nth === 0 ? text : `  ${text}`));
  return parts.flatMap((text) =>
    text.length > columns ? wrapSpan({ ...span, text }, columns) : [[{ ...span, text }]],
  );
}

function wrapSpan(span: TextSpan, columns: number): readonly (readonly TextSpan[])[] {
  return wrapText(span.text, (_, plain) => plain, columns).map((text) => [{ ...span, text }]);
}

function measureHeads(rows: readonly DrawnLane[], columnsMax: number): number {
  const wanted = rows.map((row) => measureWidth(toPrintable(row.name)) + measureFixedPart(row));
  return Math.min(Math.floor(columnsMax), Math.max(0, ...wanted));
}

/**
 * Lists the rows of a timeline. The lanes of damage share their scale with the runs in `beside`, and those of traffic
 * with the runs in `stacked`.
 */
function listRows(
  { faults, nodes, leaders, traffic, damage }: RunLanes,
  beside: readonly RunLanes[] = [],
  stacked: readonly RunLanes[] = [],
): readonly DrawnLane[] {
  const allDamage = [...damage, ...beside.flatMap((run) => run.damage)];
  const sharedWaits = new Map(
    traffic.flatMap(({ wait }) => (wait?.queue === undefined ? [] : [[wait.queue, wait]])),
  );
  const formatLength = chooseLengthFormat(listWaitLengths(traffic.map(({ wait }) => wait)));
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
      draw: (scale) => drawTraffic(lane, scale, formatLength, findHighestRate(lane, stacked, scale)),
    })),
    ...[...sharedWaits].map(([name, wait]): DrawnLane => ({
      name,
      detail: `: ${SHARED_WAIT_LANE}`,
      draw: (scale) => drawSharedWait(wait, scale, formatLength),
    })),
    ...damage.map((lane): DrawnLane => {
      const tone = lane.total === 0 ? undefined : chooseTimelineTone(toTimelineKind(lane.outcome));
      return {
        name: lane.name,
        total: { text: formatNumber(lane.total), tone: tone === 'lost' ? tone : undefined },
        draw: (scale) => drawBars(scale.sum(lane.counts), findPeak(allDamage, scale), tone),
      };
    }),
  ];
}

function measureFixedPart({ indent = '', detail = '', total }: DrawnLane): number {
  return indent.length + detail.length + (total === undefined ? 0 : total.text.length + 1);
}

function drawHead(
  row: DrawnLane,
  columns: number,
  rows: readonly DrawnLane[],
): readonly (string | TextSpan)[] {
  const { indent = '', detail = '', total = { text: '' } } = row;
  const names = rows.filter((each) => each.detail === row.detail).map((each) => toPrintable(each.name));
  const name = indent + shortenName(toPrintable(row.name), columns - measureFixedPart(row), names) + detail;
  return [name, ' '.repeat(Math.max(0, columns - measureWidth(name) - total.text.length)), total];
}

function drawFault({ periods }: FaultLane, scale: ColumnScale): readonly TextSpan[] {
  const cells = Array.from({ length: scale.columns }, () => BLANK);
  for (const period of periods) cells.fill(FAULT, ...scale.cover(period));
  return cells;
}

function drawSharedWait(wait: LaneWait, scale: ColumnScale, formatLength: LengthFormat): readonly TextSpan[] {
  const periods = [
    { from: 0, until: Infinity, state: '', is_healthy: true },
    { from: wait.from, until: wait.until, state: formatLaneWait(wait, formatLength), is_healthy: false },
  ];
  return drawStates(periods, scale);
}

/** The highest usual rate that a workload has in any of the runs. */
function findHighestRate(
  { workload, measure }: TrafficLane,
  runs: readonly RunLanes[],
  scale: ColumnScale,
): number {
  const same = runs
    .flatMap(({ traffic }) => traffic)
    .filter((lane) => lane.workload === workload && lane.measure === measure);
  return Math.max(0, ...same.map(({ counts }) => findUsualRate(scale.sum(counts))));
}

/** The lanes of damage share one scale, so that six duplicates do not look like a thousand losses. */
function findPeak(lanes: readonly CountLane[], scale: ColumnScale): number {
  return Math.max(...lanes.flatMap(({ counts }) => scale.sum(counts)));
}
