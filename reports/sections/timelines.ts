/** The time axis of a first screen: the timelines of a run, or any other lanes. */
import { formatMoment } from '../../sim/text/phrases.ts';
import type { TimeRange } from '../outcomes/time-range.ts';
import { formatSpan, toSeconds } from '../page/format.ts';
import { renderLaneNames } from '../page/gutter.ts';
import { type Html, html } from '../page/markup.ts';
import { colour, chooseTextColour } from '../page/palette.ts';
import type { Tone } from '../../sim/output/document/document.ts';
import { packBars } from '../views/bars.ts';
import type { ChartData } from '../views/chart-data.ts';
import { buildFaultsView } from '../views/faults.ts';
import { buildNodesView } from '../views/nodes.ts';
import { drawRows, buildSummaryViews } from '../views/rows.ts';
import { frameEventfulPart, frameOpening, frameWholeRun, pinWhy } from '../views/scene.ts';
import { AXIS_HEIGHT, PLOT_WIDTH, type ChartRow, type TimeAxis, renderTimeRow } from '../views/time-row.ts';
import { chartUsage } from '../views/usage-data.ts';
import { buildUsageView } from '../views/usage.ts';
import { listClusterEntries, listNodeEntries, renderLegend, listPhaseEntries } from './legend.ts';
import type { NodeResources, ResourceSeries } from '../../sim/analysis/result/result.ts';

const SUMMARY_LABEL = 'Faults and their impact over time';
const USAGE_HEIGHT = 140;

/** Without a script, a page carries one drawing for each size of screen, and the style sheet shows one. */
const SIZES = [
  ['when-desktop', PLOT_WIDTH],
  ['when-tablet', 470],
  ['when-phone', 240],
] as const;

export function renderStack(rows: readonly ChartRow[], axis: TimeAxis, label: string, kind = ''): Html {
  return html`<div
    class="stack ${kind}"
    data-from="${axis.fromUs}"
    data-to="${axis.endUs}"
    tabindex="0"
    role="group"
    aria-label="${label}"
  >
    <div class="rows">${drawRows(rows)}</div>
  </div>`;
}

export function renderTimelinesFigure(data: ChartData): Html {
  return html`${renderSummaryStacks(data, false, SUMMARY_LABEL)}${renderSummaryLegend([data])}`;
}

/** `isScripted`: the page redraws the timelines to fit, with a `ChartStack`. */
export function renderSummaryStacks(data: ChartData, isScripted: boolean, label: string): Html {
  const scene = pinWhy(frameOpening(data));
  if (isScripted) return renderStack(buildSummaryViews(scene), scene, label, 'summary');
  return html`${SIZES.map(([size, plotPx]) =>
    renderStack(buildSummaryViews({ ...scene, plotPx }), scene, label, `summary ${size}`),
  )}`;
}

/** One legend for runs on the same axis. */
export function renderSummaryLegend(runs: readonly ChartData[]): Html {
  const scenes = runs.map(frameEventfulPart);
  const ends = runs.flatMap((run, nth) => {
    const { endUs } = frameWholeRun(run);
    return scenes[nth]!.endUs < endUs ? [run.drainFromUs ?? endUs] : [];
  });
  // Several runs end at different times.
  const until =
    runs.length === 1 ? `the run ends at ${formatMoment(toSeconds(ends[0] ?? 0))}` : 'the runs end';
  const note = ends.length === 0 ? '' : `no further change until ${until}`;
  return html`<div class="below-stack">
    ${renderLegend(listNodeEntries(scenes), listPhaseEntries(...scenes), note)}
  </div>`;
}

/** Spans and points in named lanes, below optional rows for faults and nodes. */
export interface TimelineLanes {
  /** For screen readers. */
  readonly label: string;
  readonly fromUs?: number;
  readonly endUs: number;
  /** Seconds since midnight at time 0, for an axis that shows the time of day. */
  readonly clockS?: number;
  /** If absent, the figure has no row for faults. */
  readonly faults?: readonly (TimeRange & { readonly label: string })[];
  readonly nodes?: ChartData['nodeLanes'];
  readonly lanes: readonly {
    readonly name: string;
    /** A span without a duration is a point. */
    readonly spans: readonly (TimeRange & { readonly label: string; readonly tone: Tone })[];
  }[];
  readonly legend?: readonly { readonly label: string; readonly tone: Tone }[];
}

/** Lanes that do not come from a run, such as log events or alerts, on the same axis. */
export function renderLanesFigure(figure: TimelineLanes): Html {
  const { label, fromUs = 0, endUs, clockS, nodes: nodeLanes = [], lanes } = figure;
  const faults = (figure.faults ?? []).map((fault) => ({ ...fault, line: null }));
  const stacks = SIZES.map(([size, plotPx]) => {
    const axis = {
      fromUs,
      endUs,
      plotPx,
      faults,
      settleFromUs: null,
      drainFromUs: null,
      ...(clockS !== undefined && { clockS }),
    };
    const rows = [
      figure.faults === undefined ? buildAxisRow(axis) : buildFaultsView(axis),
      buildNodesView({ ...axis, nodeLanes }),
      ...lanes.map((lane) => buildLaneRow(axis, lane)),
    ];
    return renderStack(
      rows.filter((row) => row !== null),
      axis,
      label,
      `summary ${size}`,
    );
  });
  const own = (figure.legend ?? []).map(
    (entry) => [colour(chooseTextColour(entry.tone)), entry.label] as const,
  );
  return html`${stacks}
    <div class="below-stack">${renderLegend([...listClusterEntries({ faults, nodeLanes }), ...own])}</div>`;
}

/** Memory and disk of the fullest nodes until `endUs`, on an axis of durations. `spans` are drawn like faults. */
export function renderUsageFigure(
  resources: Readonly<Record<string, NodeResources>>,
  series: ResourceSeries,
  endUs: number,
  spans: readonly (TimeRange & { readonly label: string })[],
): Html {
  const usage = chartUsage(resources, series);
  const faults = spans.map((span) => ({ ...span, line: null }));
  return html`${SIZES.map(([size, plotPx]) => {
    const axis = {
      fromUs: 0,
      endUs,
      plotPx,
      faults,
      settleFromUs: null,
      drainFromUs: null,
      showsDurations: true,
    };
    const rows = [buildFaultsView(axis), ...usage.map((each) => buildUsageView(axis, each, USAGE_HEIGHT))];
    return renderStack(rows, axis, 'Memory and disk over time', `summary ${size}`);
  })}`;
}

function buildAxisRow(axis: TimeAxis): ChartRow {
  const chart = renderTimeRow(axis, 2, [], { labels: 'top' });
  return {
    name: 'faults',
    chart,
    heightPx: 2 + AXIS_HEIGHT,
    gutter: renderLaneNames([]),
    description: 'Time axis.',
  };
}

function buildLaneRow(axis: TimeAxis, { name, spans }: TimelineLanes['lanes'][number]): ChartRow {
  const { marks, heightPx } = packBars(
    axis,
    spans.map((span) => ({ ...span, labels: span.label === '' ? [] : [span.label] })),
  );
  return {
    name: 'lane',
    chart: renderTimeRow(axis, heightPx, [marks]),
    heightPx,
    gutter: renderLaneNames([{ text: name, topPx: 1, heightPx: 24 }]),
    description: `${name}: ${spans.map((span) => `${span.label} ${formatSpan(span)}`).join('; ') || 'none'}.`,
  };
}
