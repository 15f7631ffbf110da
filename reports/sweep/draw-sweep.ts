/** Draws the figures on the page of a matrix or of many seeds. */
import { countRunsWith } from '../../sim/analysis/sweep/measures.ts';
import type { SweepCell, SweepOutcome, SweepReport } from '../../sim/analysis/sweep/sweep.ts';
import { packRows } from '../data/rows.ts';
import { renderGlossary } from '../page/glossary.ts';
import { renderKeyFigures, type KeyFigure, listKeyFigures } from '../page/key-metrics.ts';
import { html, type Html } from '../page/markup.ts';
import type { Drawings } from '../page/render-page.ts';
import { loadPackedPlayPage, loadPageScript, renderJsonBlock } from '../page/script.ts';
import { renderOtherRuns, OTHER_RUNS_STYLE } from '../risk/other-runs.ts';
import { renderSketchPicture } from '../sketch/draw-sketch.ts';
import { findDrawnChoice } from '../../sim/analysis/sweep/contest.ts';
import { selectCompared, selectShownMap } from './answer.ts';
import { renderStackedRuns, STACKED_RUNS_STYLE } from '../sketch/stacked-runs.ts';
import type { DrawnExamples } from './examples.ts';
import { nameFaultKind } from '../../sim/output/words/fault-nouns.ts';
import { chartDowntime } from './downtime.ts';
import { EACH_RUN_STYLE, renderEachRun } from '../risk/each-run.ts';
import { type Figure, renderFigure } from './figure.ts';
import { chartSeedCloud } from './seed-cloud.ts';
import { chartHeatMap } from './heat-map.ts';
import { chartSpreads } from './spreads.ts';
import type { SweepPageData } from './sweep-data.ts';
import { formatCounted, formatNumber } from '../../sim/text/phrases.ts';
import { MAP_STYLE, renderMap, renderRunPanel } from './map-section.ts';
import type { RunView } from '../sketch/run-view.ts';
import { type Blocks, command, flatten } from '../../sim/output/document/blocks.ts';
import { renderHtml } from '../page/render-html.ts';
import { jobOutcomes } from '../../sim/analysis/result/job-outcomes.ts';
import { describeOtherSeeds, listSeeds } from '../../sim/output/sweep/other-seeds.ts';
import { describeSeedEndings, summariseDrawnRun } from '../../sim/output/sweep/endings.ts';
import { formatSomeRuns } from '../../sim/output/sweep/remarks.ts';

/** The style sheet of a sweep's page, beside the common one. */
const SWEEP_STYLE = `
${STACKED_RUNS_STYLE}${MAP_STYLE}${OTHER_RUNS_STYLE}${EACH_RUN_STYLE}
.sweep-chart{margin:0 0 1.6rem}
.sweep-chart .lead{margin:0 0 .5rem;font-size:.86rem}
.sweep-chart h3{font-size:1rem;margin:0 0 .15rem}
.sweep-chart .data{margin-top:.3rem;font-size:.86rem;color:var(--muted)}
.sweep-chart .data[open]{color:var(--ink)}
.sweep-chart [role=img]{max-width:960px;background:var(--surface);border:1px solid var(--hairline);border-radius:6px}
.sweep-chart .narrow{display:none;max-width:560px}.sweep-chart svg{display:block;width:100%;height:auto}
@media screen and (max-width:1023px){
.sweep-chart .wide{display:none}.sweep-chart .narrow{display:block}}
@media print{.sweep-chart{break-inside:avoid}.sweep-chart .wide{display:none}.sweep-chart .narrow{display:block}}
`.replaceAll('\n', '');

/** The runs behind the cells of `selectShownMap`. */
export interface MapRuns extends Pick<SweepPageData, 'runs' | 'sources' | 'selected'> {
  readonly view: RunView;
  /** The runs of the picture. */
  readonly examples: DrawnExamples;
  /** True if the page also draws them, one below the other. */
  readonly isStacked: boolean;
  /** Null if the page is to have no script. */
  readonly picture: SweepPageData['picture'] | null;
}

/** `advice` goes below the map. `shown` is absent if no run ended. */
export async function drawSweep(
  report: SweepReport,
  advice: Blocks = null,
  shown?: MapRuns,
): Promise<Drawings> {
  const { cells } = report;
  const { first, more, constant } = chartSpreads(report);
  const seeds = chartSeedCloud(report);
  const isScripted = shown !== undefined && shown.picture !== null;
  const panel = shown && renderRunPanel(shown.runs[shown.selected]!, shown.view);
  const examples = shown?.isStacked ? shown.examples : [];
  const figures = {
    timelines: examples.length > 0 && renderConfigurations(report, examples),
    map: cells.length > 1 && (await renderMapSection(report, advice, panel, examples.length, isScripted)),
    examples: panel,
    'worst run':
      shown && renderSketchPicture(shown.view.sketch, `Worst run (seed ${shown.view.sketch.seed})`),
    'each run': renderEachRun(cells, selectCompared(report).order),
    'key figures': cells.length === 1 && cells[0]!.runs > 0 && renderKeyFigures(listWorstFigures(cells[0]!)),
    risk: cells.length === 1 && renderOtherRuns(report.answer.do_this?.other_runs, report.variations),
    downtime: await renderFigure(chartDowntime(report)),
    outcomes: await drawAll([chartHeatMap(report), ...(seeds === null ? [] : [seeds])]),
    spreads: html`<p class="lead">
        Whiskers show the range, the box the interquartile range, the bar the median and the diamond the mean.
        With six seeds or more, the line below shows the 95% confidence interval of the median.
        ${constant.length > 0 && `Identical in every run: ${constant.join(', ')}.`}
      </p>
      ${await drawAll(first)}
      ${
        more.length > 0 &&
        html`<details class="block">
          <summary><h2>${formatCounted(more.length, 'more metric')}</h2></summary>
          ${await drawAll(more)}
        </details>`
      }`,
    glossary: renderGlossary(),
  };
  return { figures, style: SWEEP_STYLE, ...(isScripted && addScript(shown)) };
}

/** Renders the stacked timelines of the configurations, with the recommended one selected. */
function renderConfigurations(report: SweepReport, examples: DrawnExamples): Html {
  const runs = examples.map(({ cell, sketch }) => {
    const { name, drawn, scorecards, drawnCommand = '' } = report.cells[cell]!;
    const worse = describeOtherSeeds(drawn!.scorecard, scorecards, {
      omitted: 'ends',
      seeds: listSeeds(report.cells[cell]!),
    });
    return {
      title: name,
      result: summariseDrawnRun(drawn!),
      note: [describeSeedEndings(drawn!, scorecards), worse].filter(Boolean).join('. '),
      data: sketch.timeline,
      answer: sketch.answer,
      more: command('Rerun', drawnCommand),
    };
  });
  const hasCases = report.recommendations.length > 1;
  const taken = hasCases ? findDrawnChoice(report.recommendations)!.cell : selectCompared(report).taken;
  return renderStackedRuns(
    runs,
    Math.max(
      0,
      examples.findIndex(({ cell }) => cell === taken),
    ),
  );
}

/** Renders the advice and the map. A map of one length is collapsed if every configuration has a timeline above it. */
async function renderMapSection(
  report: SweepReport,
  advice: Blocks,
  panel: Html | undefined,
  drawn: number,
  isScripted: boolean,
): Promise<Html> {
  const shown = selectShownMap(report);
  const hasLengths = shown.map.columns.length > 1;
  const map = await renderMap(shown, isScripted);
  const say = html`<div class="say">${renderHtml(flatten(advice), { isNested: true })}</div>`;
  if (!hasLengths && drawn === report.cells.length)
    return html`${say}
      <details class="block">
        <summary><h2>The worst run of each configuration</h2></summary>
        <div class="map-and-run">${map} ${panel}</div>
      </details>`;
  const title = hasLengths ? `Other lengths of the ${nameFaultKind(shown.map.fault)}` : 'All configurations';
  return html`${drawn > 0 && html`<h2>${title}</h2>`}
    <div class="map-and-run">${map} ${say} ${panel}</div>`;
}

/** The worst of each figure over the seeds. No loss is no all-clear, so its note names the next outcome. */
function listWorstFigures(cell: SweepCell): readonly KeyFigure[] {
  const { messages, redelivered, outage, runs } = cell;
  const inRuns = (outcome: SweepOutcome): string => formatSomeRuns(countRunsWith(cell, outcome), cell);
  const other = jobOutcomes.find((outcome) => outcome !== 'duplicates' && messages[outcome].max > 0);
  const worst = `the worst of ${formatCounted(runs, 'run')}`;
  const lost =
    other === undefined || other === 'lost'
      ? inRuns('lost')
      : `but ${formatNumber(messages[other].max)} ${other} ${inRuns(other)}`.trimEnd();
  return listKeyFigures(
    { lost: messages.lost.max, duplicated: messages.duplicates.max, redelivered: redelivered.max, outage },
    {
      lost: lost || worst,
      duplicated: inRuns('duplicates') || worst,
      redelivered: worst,
      outage: (outage.end === 'never' && inRuns('stalled')) || worst,
    },
  );
}

function addScript({
  runs,
  sources,
  selected,
  view,
  picture,
  examples,
}: MapRuns): Pick<Drawings, 'scripts' | 'data'> {
  // The picture of one configuration has the run of the panel.
  const pictured = examples.flatMap(({ sketch }) => (sketch === view.sketch ? [] : sketch.timeline));
  const data: SweepPageData = {
    runs,
    sources,
    selected,
    pictured,
    timeline: view.sketch.timeline,
    picture: picture!,
  };
  return {
    scripts: { script: loadPageScript('several-runs'), playPage: loadPackedPlayPage() },
    data: [
      renderJsonBlock('run-data', packRows(data)),
      // An address with `#play=` replaces it.
      renderJsonBlock('experiment', { experiment: { text: '' } }),
    ],
  };
}

async function drawAll(figures: readonly Figure[]): Promise<readonly Html[]> {
  const drawn: Html[] = [];
  for (const figure of figures) drawn.push(await renderFigure(figure));
  return drawn;
}
