/** The page and the picture of a matrix or of many seeds. Both repeat the runs that they draw. */
import { toExperiment } from '../../../reports/page/experiment.ts';
import { renderPage } from '../../../reports/page/render-page.ts';
import { describeSweepPicture, drawSweepPicture } from '../../../reports/sweep/sweep-picture.ts';
import { type DrawnExamples, pickExamples } from '../../../reports/sweep/examples.ts';
import type { ReportForm } from '../../../reports/write-report.ts';
import { findWorstColumn } from '../../analysis/sweep/map-outcomes.ts';
import { nameMapRun } from '../../output/sweep/map-outcomes.ts';
import { hasWinner } from '../../analysis/sweep/judge-choice.ts';
import { describeBeyondRun } from '../../output/sweep/other-seeds.ts';
import { summariseScorecards } from '../../output/scorecard/scorecard-words.ts';
import type { LengthMap } from '../../analysis/result/length-map.ts';
import type { SweepReport } from '../../analysis/sweep/sweep.ts';
import type { FeatureOptions } from '../../runner/runner.ts';
import { sketchRuns, viewRun } from '../../runner/sketch-runs.ts';
import { describeBelowMap } from './documents/matrix.ts';
import { describeSweep } from './documents/sweep.ts';
import type { SeedSet } from './seed-set.ts';
import { redactCell } from '../../scenario/redaction/scenario-text.ts';
import { selectDrawn, selectShownMap } from '../../../reports/sweep/answer.ts';
import { findTellingCell } from './documents/length-map.ts';
import { applyAdvice } from './apply-advice.ts';
import { listHandlerModules } from '../../scenario/files/handler-modules.ts';
import type { MapRuns } from '../../../reports/sweep/draw-sweep.ts';
import { concludeMatrix } from '../../output/comparison/answer-of-cases.ts';

/** An SVG whose colours are those of a page; null if no run ended. `sweep` has a cell for each of `sets`. */
export async function drawPictureOfSweep(
  sweep: SweepReport,
  sets: readonly SeedSet[],
  options?: FeatureOptions,
): Promise<string | null> {
  const examples = await sketchExamples(sweep, sets, options);
  return examples.length === 0 ? null : drawSweepPicture(sweep, examples, concludeMatrix(sweep));
}

async function sketchExamples(
  sweep: SweepReport,
  sets: readonly SeedSet[],
  options?: FeatureOptions,
): Promise<DrawnExamples> {
  const examples = pickExamples(sweep).toSorted((a, b) => a.cell - b.cell);
  const sketches = await sketchRuns(
    examples.map(({ cell, seed }) => ({ ...sets[cell]!.plan.scenario, seed })),
    options,
  );
  return examples.map((example, nth) => ({ ...example, sketch: sketches[nth]! }));
}

export async function renderSweepPage(
  sweep: SweepReport,
  sets: readonly SeedSet[],
  { form = 'scripted', ...options }: FeatureOptions & { readonly form: ReportForm | undefined },
): Promise<string> {
  // Vega takes half a second to load, and not every picture needs it.
  const { drawSweep } = await import('../../../reports/sweep/draw-sweep.ts');
  const runs = await collectMapRuns(sweep, sets, options);
  let shown: MapRuns | undefined;
  if (runs !== undefined) {
    const isStacked = sets.length > 1 && selectDrawn(sweep).length > 0;
    const examples =
      sets.length === 1
        ? [{ ...pickExamples(sweep)[0]!, sketch: runs.view.sketch }]
        : await sketchExamples(sweep, sets, options);
    const picture = form === 'scripted' ? describeSweepPicture(sweep, examples, concludeMatrix(sweep)) : null;
    shown = { ...runs, picture, examples, isStacked };
  }
  return renderPage(describeSweep(sweep), await drawSweep(sweep, describeBelowMap(sweep), shown));
}

/** The worst run of the configuration that the headline names. Null if it names none. */
function findNamedCell(
  { rows }: LengthMap,
  { recommendations: [choice], isOverruled }: SweepReport,
  places: readonly number[],
) {
  const row = choice && hasWinner(choice) && !isOverruled ? places.indexOf(choice.cell) : -1;
  const column = rows[row] && findWorstColumn(rows[row]);
  return column === undefined ? null : { row, column };
}

/**
 * Collects what a page needs to show the run of each cell of the map. Only the initially selected cell is simulated
 * here. Undefined if no run ended.
 */
async function collectMapRuns(
  sweep: SweepReport,
  sets: readonly SeedSet[],
  options: FeatureOptions,
): Promise<Pick<MapRuns, 'runs' | 'sources' | 'selected' | 'view'> | undefined> {
  const { map, places } = selectShownMap(sweep);
  const telling = findNamedCell(map, sweep, places) ?? findTellingCell(map, sweep, places);
  if (telling === null) return undefined;
  const staged = map.rows.flatMap(({ cells, isFix }, row) => {
    const { file, scenario } = sets[isFix ? sweep.recommendations[0]!.cell : places[row]!]!.plan;
    return cells.map(
      (cell, column) =>
        cell && {
          file,
          cell,
          title: nameMapRun(map, row, column),
          scenario: { ...applyAdvice(scenario, cell.run.set), seed: cell.run.seed },
        },
    );
  });
  const sources: string[] = [];
  const runs = staged.map((run) => {
    if (!run) return null;
    const { file, cell, title, scenario } = run;
    const { text, files, ...source } = redactCell(scenario);
    const shared = JSON.stringify({ text, files });
    if (!sources.includes(shared)) sources.push(shared);
    // A page runs no code of the user's.
    const isPlayable = Object.keys(listHandlerModules(scenario)).length === 0;
    return {
      title,
      verdict: `${summariseScorecards([cell.run.scorecard])}. ${isPlayable ? '' : cell.run.why}`.trimEnd(),
      note: describeBeyondRun(cell),
      rerun: cell.run.command,
      opened: isPlayable ? toExperiment(file, { ...source, text: '' }, cell.run.seed) : null,
      source: sources.indexOf(shared),
    };
  });
  const selected = telling.row * map.columns.length + telling.column;
  const view = await viewRun(staged[selected]!.scenario, options);
  return { runs, sources: sources.map((each) => JSON.parse(each) as object), selected, view };
}
