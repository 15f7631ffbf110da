/** Writes the report of a run, one HTML file that needs no network. Equal reports give equal bytes. */
import type { FixedRunReport, RunReport } from '../sim/output/report-data/format/run-report.ts';
import { packRows } from './data/rows.ts';
import { shortenNames } from './data/short-names.ts';
import { toExperiment } from './page/experiment.ts';
import { renderGlossary } from './page/glossary.ts';
import { type Html, html } from './page/markup.ts';
import { assemblePage } from './page/page.ts';
import { renderPatternDefinitions } from './page/patterns.ts';
import { renderBytesBlock, renderJsonBlock, loadPackedPlayPage, loadPageScript } from './page/script.ts';
import { buildPageData } from './page-data.ts';
import { describePicture } from './picture/picture-of-report.ts';
import { buildReplay } from './replay/build-replay.ts';
import { renderInline } from './page/render-html.ts';
import { renderOtherRuns, OTHER_RUNS_STYLE } from './risk/other-runs.ts';
import { OVERVIEW_STYLE, renderExplanation, renderMetricsFold, renderOverview } from './sections/answer.ts';
import { listSelectableProblems, PROBLEM_STYLE } from './sections/problems.ts';
import { renderReportBar } from './sections/bar.ts';
import { renderClusterSection } from './sections/cluster.ts';
import { renderMetrics } from './sections/metrics.ts';
import { buildQueueTableStyle, renderQueueTable } from './sections/queue-table.ts';
import { renderEventsSection } from './sections/timeline.ts';
import { chartFixedRun, renderRunTimelines, RUN_TIMELINES_STYLE } from './sections/run-timelines.ts';
import { renderMessagesSection } from './sections/messages.ts';
import { renderScenarioSection } from './sections/scenario.ts';
import { renderStackSection } from './sections/stack.ts';
import { renderRulesSection } from './sections/rules.ts';
import { renderKeyEvents } from './sections/key-events.ts';
import { buildChartData } from './views/chart-data.ts';
import { DEFAULT_VERSION } from '../sim/catalog/versions/versions.ts';
import { formatVersions } from './data/versions.ts';
import { type PageLinks, renderMomentLink } from './page/links.ts';
import { REPORT_STYLE } from './page/style.ts';
import { formatAnswer } from './sections/answer-as-text.ts';
import { renderReplaySection, REPLAY_STYLE } from './sections/replay.ts';
import { describeHeadline } from '../sim/output/document/run-answer.ts';
import type { SweepReport } from '../sim/analysis/sweep/sweep.ts';
import { SEED_TALLY_STYLE, renderSeedTally } from './sections/seed-tally.ts';
import { WITH_FIX } from '../sim/output/document/steps.ts';
import { listRunFigures } from './sections/run-metrics.ts';
import { renderServiceGraph } from './services/graph-section.ts';
import { trimGraph } from './services/service-data.ts';
import { isSystem } from '../sim/analysis/result/service-tree.ts';
import { SERVICE_GRAPH_STYLE } from './page/graph-style.ts';

/** The views that repeat the headline in a line above them. */
const OTHER_VIEWS = 'charts life explorer scenario';

const GRAPH_WIDTH = 1206;

/** The form of a report. `static` has no script, and no views that need one. */
export type ReportForm = 'scripted' | 'static';

/** The report as the text of an HTML file (UTF-8). `seeds` has the runs of which this is one. */
export async function renderReport(
  run: RunReport,
  form: ReportForm = 'scripted',
  fixed?: FixedRunReport,
  recovered?: FixedRunReport,
  seeds: SweepReport | null = null,
): Promise<string> {
  const { report, domain } = shortenNames(run);
  const links = { scripted: form === 'scripted' };
  const replay = buildReplay(report);
  const data = buildChartData(report);
  const fixedRuns = [
    { id: 'recovered-chart-data', title: 'Recovered', other: recovered },
    { id: 'fixed-chart-data', title: WITH_FIX, other: fixed },
  ].flatMap(({ other, ...names }) =>
    typeof other === 'object' ? { ...chartFixedRun(other, data), ...names } : [],
  );
  const omission = typeof fixed === 'string' ? fixed : null;
  const { scenario, seed, answer, services } = report.result;
  const changed = fixedRuns.find(({ title }) => title === WITH_FIX);
  const changedGraph = changed?.report.result.services;
  // The replay has room for one or two queues and a few clients.
  const hasReplay = !isSystem(services);
  const otherRuns = renderOtherRuns(answer.do_this?.other_runs, answer.variations);
  const hasEvidence = answer.do_this?.other_runs !== undefined;
  const figures = {
    services: renderServiceGraph(
      services,
      { roomPx: GRAPH_WIDTH, isInteractive: links.scripted },
      changedGraph && { title: WITH_FIX, graph: changedGraph },
      report.timelines.groups,
    ),
    timelines: renderRunTimelines(
      [{ report, data }, ...fixedRuns],
      omission,
      links.scripted,
      html`${renderExplanation(report)}${hasEvidence && otherRuns}`,
    ),
    risk: !hasEvidence && otherRuns,
    queues: renderQueueTable(report.result),
    cluster: renderClusterSection(report),
    commands: listCommandOutputs(report, links),
    events: !links.scripted && renderEventsSection(report, links),
  };
  return assemblePage(
    `${answer.label}: ${scenario}, seed ${seed}, Watership`,
    REPORT_STYLE +
      OVERVIEW_STYLE +
      (links.scripted ? PROBLEM_STYLE : '') +
      REPLAY_STYLE +
      RUN_TIMELINES_STYLE +
      (figures.services === false ? '' : SERVICE_GRAPH_STYLE) +
      (otherRuns === false && seeds === null ? '' : OTHER_RUNS_STYLE) +
      (seeds === null ? '' : SEED_TALLY_STYLE) +
      (figures.queues === false ? '' : buildQueueTableStyle()),
    html`${renderPatternDefinitions()} ${renderReportBar(report, links, domain)}
      <main>
        <h1 class="in-short" data-views="${OTHER_VIEWS}">
          ${renderInline(describeHeadline(report.result).headline ?? '')}
        </h1>
        <section data-views="overview">
          ${seeds && renderSeedTally(seeds, report.result)}${renderOverview(report, links.scripted, figures)}
        </section>
        ${hasReplay && renderReplaySection(replay, links.scripted)} ${renderStackSection(report, data)}
        ${renderKeyEvents(report, links, data.story)}
        ${links.scripted && renderEmptyView('cluster-views', 'charts')}
        ${renderMessagesSection(report, data, links)} ${links.scripted && renderEmptyView('life', 'life')}
        ${renderMetricsFold(report, renderMetrics(report))}
        ${links.scripted && renderEmptyView('explorer', 'explorer')} ${renderScenarioSection(report)}
        ${renderRulesSection(report, links)} ${renderGlossary()}
      </main>
      ${renderProvenanceSection(report)}
      ${
        links.scripted && [
          renderJsonBlock('run-data', buildPageData(report)),
          renderJsonBlock('problem-data', packRows(listSelectableProblems(report))),
          renderJsonBlock('listing-data', packRows(report.listings)),
          renderJsonBlock(
            'figure-data',
            [{ report }, ...fixedRuns].map((each) => listRunFigures(each.report, report)),
          ),
          renderJsonBlock(
            'other-graphs',
            fixedRuns.map(({ report: { result } }) =>
              isSystem(result.services) ? trimGraph(result.services) : null,
            ),
          ),
          hasReplay
            ? renderJsonBlock('replay-data', packRows(replay))
            : renderJsonBlock('worst-moment', replay.worstUs),
          renderJsonBlock('answer-text', formatAnswer(report)),
          renderJsonBlock('picture-data', describePicture(report, domain, changed?.report)),
          renderJsonBlock('chart-data', packRows(data)),
          fixedRuns.map((each) => renderJsonBlock(each.id, packRows(each.data))),
          renderBytesBlock('flow-data', report.flow.bytes),
        ]
      }
      ${links.scripted && report.source !== undefined && renderJsonBlock('experiment', toExperiment(report.scenarioPath, report.source, seed))}`,
    links.scripted
      ? { script: loadPageScript(), ...(report.source && { playPage: loadPackedPlayPage() }) }
      : null,
  );
}

function renderEmptyView(id: string, view: string): Html {
  return html`<section id="${id}" data-views="${view}">
    <noscript><p class="cut">This section needs JavaScript.</p></noscript>
  </section>`;
}

function renderProvenanceSection(report: RunReport): Html {
  const { trace_hash, rabbitmq = DEFAULT_VERSION } = report.result;
  const release = formatVersions(report) ?? report.result.release ?? rabbitmq;
  return html`<footer>
    <p>
      Watership ${report.version}, simulating RabbitMQ ${release}. Trace hash
      <code>${trace_hash}</code>. The same file, seed and version produce the same trace on every machine.
      Nothing on this page was measured on a real cluster.
    </p>
  </footer>`;
}

const COMMANDS_MAX = 200;

/** The output of the command lines of the scenario. */
function listCommandOutputs(report: RunReport, links: PageLinks): Html {
  const commands = report.result.timeline.filter(({ event }) => event === 'operator');
  return html`${commands.length > COMMANDS_MAX && html`<p class="cut">Showing the first ${COMMANDS_MAX}.</p>`}
  ${commands.slice(0, COMMANDS_MAX).map(({ time, command, on, exit, output }) => {
    const tool = report.commandLines.find((each) => each.command === command && each.on === on)?.tool;
    const line = `${tool === undefined ? '' : `${tool} `}${String(command)} on ${String(on)}`;
    return html`<h3>
        ${renderMomentLink(links, Math.round(time * 1_000_000))} <code>${line}</code>${
          exit !== 0 && html` <b class="bad">exit code ${String(exit)}</b>`
        }
      </h3>
      <pre tabindex="0">${String(output)}</pre>`;
  })}`;
}
