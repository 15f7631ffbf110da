/** The configurations of a matrix below each other on one time axis, each with its metrics and its worst run. */
import { formatSomeRuns, listRemarks } from '../../sim/core/analysis/sweep/damage-clauses.ts';
import { countRunsWith } from '../../sim/core/analysis/sweep/measures.ts';
import type { SweepCell, SweepReport } from '../../sim/core/analysis/sweep/sweep.ts';
import { quoteFew, formatCounted } from '../../sim/core/analysis/words/phrases.ts';
import { renderKeyMetrics } from '../page/key-metrics.ts';
import { type Html, html } from '../page/markup.ts';
import { markUpNames } from '../page/mark-up-names.ts';
import { joinSpans } from '../replay/periods.ts';
import { listClusterEntries, renderLegend } from '../sections/legend.ts';
import { renderStack, SIZES } from '../sections/timelines.ts';
import { buildSketchScene } from '../sketch/draw-sketch.ts';
import type { RunSketch, TimelineSketch } from '../sketch/sketch.ts';
import type { ChartedStall, TimeRange } from '../views/chart-data.ts';
import { buildFaultsView } from '../views/faults.ts';
import { buildSummaryViews } from '../views/rows.ts';
import type { ChartScene } from '../views/scene.ts';
import type { ChartRow } from '../views/time-row.ts';
import { selectCompared } from './answer.ts';
import type { DrawnExamples } from './examples.ts';

/** This is the picture that people share, so it also fills a window that is a little too narrow for a desktop's. */
const LAPTOP = ['when-laptop', 820] as const;

export const CONFIGURATION_ROWS_STYLE = `
.when-laptop{display:none}
@media screen and (min-width:1094px) and (max-width:1279px){.when-laptop{display:block}.configurations .when-tablet{display:none}}
.configurations .stack{border:0;border-radius:0;background:none}
.configuration{margin-top:8px;border:1px solid var(--hairline);border-radius:8px;overflow:hidden;background:var(--surface);break-inside:avoid}
.configuration.is-taken{border-color:var(--good);box-shadow:0 0 0 1px var(--good)}
.configuration .stack{border-top:1px solid var(--hairline)}
.configuration-head{display:grid;grid-template-columns:minmax(0,1fr) 540px;gap:4px 24px;align-items:center;padding:7px 8px 7px 12px}
.configuration-name{font-size:19px;margin:0;overflow-wrap:anywhere}.configuration-name small{margin-left:8px;font-size:14px;font-weight:650;letter-spacing:0;color:var(--good);white-space:nowrap}
.configuration-head p{margin:0;font-size:14px;line-height:1.35;color:var(--muted);overflow-wrap:anywhere}
.configuration .key-figures{grid-template-columns:repeat(3,minmax(max-content,3fr)) minmax(max-content,4fr);gap:6px;margin:0}.configuration .key-figures>div{border:0;border-radius:6px;padding:3px 10px 4px}
.configuration .key-figures dt{font-size:13px;line-height:1.3}.configuration .key-figures .value{font-size:24px}
.shared-axis{margin-top:10px;padding:0 1px}.shared-axis .gutter{background:var(--page);border-color:transparent}
@media (max-width:900px){.configuration-head{grid-template-columns:minmax(0,1fr)}}
@media (max-width:729px){.configuration .key-figures{gap:0;grid-template-columns:repeat(4,auto)}.configuration .key-figures>div{padding:3px 5px}.configuration .key-figures dt,.configuration .key-figures dd{font-size:12px}.configuration .key-figures .value{font-size:18px}}
`.replaceAll('\n', '');

export function renderConfigurationRows(report: SweepReport, examples: DrawnExamples): Html {
  const { cells } = report;
  const { taken } = selectCompared(report);
  const timelines = examples.map(({ sketch }) => sketch.timeline);
  const endUs = Math.max(0, ...timelines.map((timeline) => timeline.endUs));
  const scenes = examples.map(({ sketch }) => ({
    ...buildSketchScene(fitTimeline(sketch, endUs), timelines),
    isBrief: true,
  }));
  const [first] = scenes;
  const sharesFaults = new Set(scenes.map(identifyFaults)).size === 1;
  const rows = cells.map((cell, nth) => {
    const scene = scenes[examples.findIndex((example) => example.cell === nth)];
    return html`<div class="configuration${nth === taken && ' is-taken'}">
      ${renderHead(cell, cells, nth === taken)}
      ${scene && renderSizes(scene, `The worst run of ${cell.name}`, (sized) => listLanes(sized, sharesFaults))}
    </div>`;
  });
  const entries = listClusterEntries({
    faults: scenes.flatMap(({ faults }) => faults),
    nodeLanes: scenes.flatMap(({ nodeLanes }) => nodeLanes),
    fastForwarded: scenes.flatMap(({ fastForwarded }) => fastForwarded),
  });
  return html`<div class="configurations">
    ${
      sharesFaults &&
      html`<div class="shared-axis">
        ${renderSizes(first!, 'Faults', (sized) => [buildFaultsView(sized)])}
      </div>`
    }
    ${rows} ${renderLegend(entries, [], describeSample(cells, examples.length))}
  </div>`;
}

/** Runs end when nothing changes any more, so what lasts to the end of a run lasts to the end of the axis. */
function fitTimeline({ timeline, runEndUs = Infinity }: RunSketch, endUs: number): TimelineSketch {
  const extend = <Span extends TimeRange>(span: Span): Span =>
    span.toUs >= runEndUs ? { ...span, toUs: endUs } : span;
  return {
    ...timeline,
    endUs,
    faults: timeline.faults.map(extend),
    nodeLanes: timeline.nodeLanes.map(({ node, spans }) => ({
      node,
      spans: spans.filter(({ fromUs }) => fromUs < runEndUs).map(extend),
    })),
    stalls: mergeStalls(timeline.stalls.map(extend)),
  };
}

/** One bar for each period in which any client or queue could not work. The node lanes show the other stalls. */
function mergeStalls(stalls: readonly ChartedStall[]): readonly ChartedStall[] {
  const ofService = stalls.filter(({ clients, queues }) => clients.length + queues.length > 0);
  return joinSpans(ofService).map(({ fromUs, toUs }) => {
    const parts = ofService.filter((stall) => stall.fromUs >= fromUs && stall.toUs <= toUs);
    const clients = [...new Set(parts.flatMap((stall) => stall.clients))];
    const labels = clients.length === 0 ? parts[0]!.labels : [quoteFew(clients, 'clients')];
    return { ...parts[0]!, fromUs, toUs, labels, sentence: parts.map(({ sentence }) => sentence).join(' ') };
  });
}

function identifyFaults({ faults }: ChartScene): string {
  return JSON.stringify(faults.map(({ label, fromUs, toUs }) => [label, fromUs, toUs]));
}

function listLanes(scene: ChartScene, sharesFaults: boolean): readonly ChartRow[] {
  return buildSummaryViews(scene).filter(
    ({ name }) => !(name === 'faults' && sharesFaults) && !(name === 'stalls' && scene.stalls.length === 0),
  );
}

function renderSizes(
  scene: ChartScene,
  label: string,
  build: (scene: ChartScene) => readonly ChartRow[],
): Html {
  return html`${[...SIZES, LAPTOP].map(([size, plotPx]) => renderStack(build({ ...scene, plotPx }), scene, label, `summary ${size}`))}`;
}

function renderHead(cell: SweepCell, cells: readonly SweepCell[], isTaken: boolean): Html {
  const { name, runs, messages, redelivered, outage } = cell;
  const values = {
    lost: messages.lost.max,
    duplicated: messages.duplicates.max,
    redelivered: redelivered.max,
    outage,
  };
  const notes = {
    lost: formatSomeRuns(countRunsWith(cell, 'lost'), cell),
    duplicated: formatSomeRuns(countRunsWith(cell, 'duplicates'), cell),
  };
  return html`<div class="configuration-head">
    <div>
      <h2 class="configuration-name">${name} ${isTaken && html`<small>✓ best choice</small>`}</h2>
      <p>${markUpNames(listRemarks(cell, cells, ['lost', 'duplicates']).join('; '))}</p>
    </div>
    ${runs > 0 && renderKeyMetrics(values, notes)}
  </div>`;
}

function describeSample(cells: readonly SweepCell[], drawn: number): string {
  const seeds = Math.max(...cells.map(({ runs }) => runs));
  const sample =
    seeds === 1
      ? 'One seed each.'
      : `Figures are the worst of ${formatCounted(seeds, 'seed')}, and lanes show the worst run.`;
  return drawn < cells.length
    ? `${sample} Lanes are drawn for ${formatCounted(drawn, 'configuration')}.`
    : sample;
}
