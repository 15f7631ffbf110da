/** Marks the lanes of a selected problem. */
import type { TimelineKind } from '../../sim/output/report-data/format/run-report.ts';
import { type Html, html } from '../page/markup.ts';
import type { ChartData } from './chart-data.ts';
import { nameMessageRow } from './message-rows.ts';
import type { ChartRow } from './time-row.ts';

export interface MarkedLanes {
  /** The workloads at which the problem begins. */
  readonly workloads: readonly string[];
  /** The workloads that inherit it. */
  readonly heirs: readonly string[];
  readonly queues: readonly string[];
  readonly nodes: readonly string[];
  readonly outcomes: readonly TimelineKind[];
}

/** Keeps the marked workloads among those that a summary has room for. */
export function favourLanes(data: ChartData, marked: MarkedLanes | null): ChartData {
  const { lanes } = data;
  if (marked === null || lanes === undefined) return data;
  const ranks = new Map([
    ...marked.heirs.map((name) => [name, -1] as const),
    ...marked.workloads.map((name) => [name, -2] as const),
  ]);
  const traffic = lanes.traffic.map((lane) => ({ ...lane, rank: ranks.get(lane.workload) ?? lane.rank }));
  return { ...data, lanes: { ...lanes, traffic } };
}

/** A band over each marked lane of a row. */
export function drawMarks({ name: row, names = [], heightPx }: ChartRow, marked: MarkedLanes): Html {
  if (marked.outcomes.some((kind) => nameMessageRow(kind) === row)) return drawMark(row, 0, heightPx, false);
  const own = { workloads: marked.workloads, leaders: marked.queues, nodes: marked.nodes }[row] ?? [];
  const heirs = row === 'workloads' ? marked.heirs : [];
  return html`${names.map(
    ({ text, topPx, heightPx: lanePx }) =>
      (own.includes(text) || heirs.includes(text)) && drawMark(text, topPx, lanePx, !own.includes(text)),
  )}`;
}

function drawMark(lane: string, topPx: number, heightPx: number, isHeir: boolean): Html {
  return html`<div
    class="lane-mark${isHeir && ' is-heir'}"
    data-lane="${lane}"
    style="top:${topPx}px;height:${heightPx}px"
  ></div>`;
}
