/** Draws a run for the played page: the answer and the charts during a drag, and the details after it. */
import type { RunReport } from '../sim/output/report-data/format/run-report.ts';
import { html } from './page/markup.ts';
import { chooseTextColour } from './page/palette.ts';
import { shortenNames } from './data/short-names.ts';
import type { Replay } from './replay/replay.ts';
import { buildReplay } from './replay/build-replay.ts';
import { renderMetricTiles } from './sections/metrics.ts';
import { renderRulesSection } from './sections/rules.ts';
import { renderLiveStack } from './sections/stack.ts';
import { renderKeyEvents } from './sections/key-events.ts';
import {
  type PlayedAnswer,
  type PlayedEdit,
  renderPlayedHeadline,
  renderPlayedReasons,
} from './sections/played-answer.ts';
import { type ChartData, buildChartData } from './views/chart-data.ts';
import { frameWholeRun } from './views/scene.ts';
import { describeHeadline } from '../sim/output/document/run-answer.ts';
import { renderServiceGraph } from './services/graph-section.ts';

const GRAPH_WIDTH = 900;

export interface LiveOutcome {
  /** The headline of the answer. */
  readonly headline: string;
  /** Why, what to do, and what was tried. */
  readonly reasons: string;
  readonly charts: string;
  readonly endUs: number;
  /** The data behind the charts, from which a range of the run can be drawn. */
  readonly data: ChartData;
}

export interface LiveDetails {
  readonly description: string;
  /** The picture of the cluster over time. It takes too long for a drag. */
  readonly replay: Replay;
  /** Empty unless the run has several subscribers. */
  readonly services: string;
  readonly figures: string;
  readonly story: string;
  readonly rules: string;
}

/** `before` is a run to compare with. */
export function drawLive(run: RunReport, before: RunReport | null, edit: PlayedEdit): LiveOutcome {
  const { report } = shortenNames(run);
  const data = buildChartData(report, before && shortenNames(before).report);
  const scene = frameWholeRun(data);
  const { label, tone } = describeHeadline(report.result);
  return {
    headline: html`<p class="severity" style="background:var(--${chooseTextColour(tone)})">${label}</p>
      ${renderPlayedHeadline(report)}`.text,
    reasons: renderPlayedReasons({ report, ...edit, isTried: false }).text,
    charts: renderLiveStack(scene).text,
    endUs: scene.endUs,
    data,
  };
}

export function drawDetails(run: RunReport, isChanged: boolean): LiveDetails {
  const { report } = shortenNames(run);
  const links = { scripted: false };
  return {
    description: report.description,
    replay: buildReplay(report),
    services:
      html`${renderServiceGraph(report.result.services, { roomPx: GRAPH_WIDTH, isInteractive: false })}`.text,
    figures: renderMetricTiles(isChanged ? { ...report, expectations: [] } : report).text,
    story: renderKeyEvents(report, links).text,
    rules: renderRulesSection(report, links).text,
  };
}

/** Draws the reasons again, after remedies have been tried. */
export function drawReasons(run: RunReport, edit: PlayedEdit): string {
  const answer: PlayedAnswer = { report: shortenNames(run).report, ...edit, isTried: true };
  return renderPlayedReasons(answer).text;
}
