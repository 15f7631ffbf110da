/** The HTML report of a test run. It repeats a few runs, to carry their reports too. */
import type { ReportForm } from '../../../reports/write-report.ts';
import { renderHtmlReport } from '../../runner/html-report.ts';
import { formatReplayCommand } from '../../engine/replay.ts';
import type { PlannedSet } from '../../runner/plan.ts';
import type { FeatureOptions } from '../../runner/runner.ts';
import { repeatForReport } from '../run/index.ts';
import { formatFaultId, planCell } from '../survival/index.ts';
import { describeVerdict } from './baseline-verdict.ts';
import type { LoadWords } from './case-tally.ts';
import { type CaseReport, type RunMetrics, type TestReport, listAddedRuns } from './report.ts';
import { findLeadingFinding } from './failure-opening.ts';
import { describeSuite } from './suite-document.ts';
import type { PlannedCase, PlannedFile } from './test-plan.ts';
import { rebuildVariation } from './varied-faults.ts';
import { isGood } from './wording.ts';
import { describeOpenableGrid, describeOpenableRun } from './openable-cells.ts';
import type { CarriedReport } from '../../../reports/suite/draw-suite.ts';

/** Each takes another run, and makes the file larger. */
const RUN_REPORTS_MAX = 5;

interface TellingRun {
  readonly plan: PlannedSet;
  readonly run: Pick<RunMetrics, 'seed' | 'trace_hash'>;
  readonly rerun: string;
  /** As for `--fault`; absent if the run is no cell of a grid. */
  readonly fault?: string;
}

/** Null if no run ended. A static page has commands in place of the reports of runs. */
export async function renderSuitePage(
  suite: TestReport,
  planned: readonly PlannedFile[],
  { load, form }: { readonly load: LoadWords; readonly form: ReportForm },
  options: FeatureOptions,
): Promise<string | null> {
  const cases = suite.files
    .flatMap(({ file, cases: reports }, nth) =>
      reports.map((report) => {
        const own = planned[nth]!.cases.find((each) => each.nth === report.nth)!;
        const grid = form === 'static' ? null : describeOpenableGrid(report, own.plan);
        const allowsOtherDamage = own.plan.scenario.expect?.otherDamage === 'any';
        const shown = findTellingRun(report, own, load);
        const isAlone = form !== 'static' && grid === null && shown !== null;
        const timeline = isAlone ? describeOpenableRun(shown) : null;
        return { file, report, allowsOtherDamage, grid, timeline, shown };
      }),
    )
    .toSorted((a, b) => Number(isGood(a.report)) - Number(isGood(b.report)));
  const ended = cases.filter(({ shown }) => shown !== null);
  if (ended.length === 0) return null;
  const failed = ended.filter(({ report }) => !isGood(report)).slice(0, RUN_REPORTS_MAX);
  const telling = failed.length > 0 ? failed : ended.slice(0, 1);
  const carried = form === 'static' ? [] : telling;
  const pages: CarriedReport[] = [];
  for (const { plan, run, rerun, fault } of carried.map(({ shown }) => shown!))
    pages.push({
      page: await renderHtmlReport(await repeatForReport(plan, run, { ...options, remedies: false }), rerun),
      which: fault === undefined ? `of the scenario's own steps, seed ${run.seed}` : `with ${fault}`,
    });
  const entries = cases.map((each) => ({
    ...each,
    opensCells: each.grid !== null,
    opensRun: each.timeline !== null,
    rerun: each.shown?.rerun ?? '',
    page: carried.includes(each) ? carried.indexOf(each) : null,
  }));
  // The renderers are loaded here, so that only callers who want a report wait for them.
  const { renderPage } = await import('../../../reports/page/render-page.ts');
  const { drawSuite } = await import('../../../reports/suite/draw-suite.ts');
  return renderPage(
    describeSuite(suite, entries),
    drawSuite(
      pages,
      cases.map(({ grid, timeline }) => grid ?? timeline),
    ),
  );
}

/** The run that the summary explains, the worst against the baseline, or else any. Of these, a loss comes first. */
function findTellingRun(report: CaseReport, { plan }: PlannedCase, load: LoadWords): TellingRun | null {
  const { runs } = report;
  const fault = report.story === null ? describeVerdict(report)?.cell?.fault : report.story.fault;
  const cell = report.survival?.cells.find(
    ({ fault: kind, node }) => formatFaultId({ kind, node }) === fault,
  );
  if (fault !== undefined && cell?.shown_run !== undefined)
    return {
      plan: { ...plan, ...planCell(plan.scenario, fault) },
      run: cell.shown_run,
      rerun: cell.replay,
      fault,
    };
  const lead = report.story === null ? undefined : findLeadingFinding(report);
  const added = lead?.seed === null && listAddedRuns(report).find(({ replay }) => replay === lead.replay);
  if (added)
    return {
      plan: { ...plan, scenario: rebuildVariation(plan.scenario, added) },
      run: added,
      rerun: added.replay,
    };
  const seed = report.story?.seed ?? describeVerdict(report)?.seed;
  const run =
    runs.find((each) => each.seed === seed) ??
    runs.find(({ scorecard }) => (scorecard?.messages.lost ?? 0) > 0) ??
    runs[0];
  if (run === undefined) return null;
  const rerun = formatReplayCommand({
    file: plan.file,
    seed: run.seed,
    matrix: plan.scenario.matrix,
    ...load,
  });
  return { plan, run, rerun };
}
