/** What the page of a suite needs to simulate the cells of a grid, or one run of another scenario. */
import { toExperiment } from '../../../reports/page/experiment.ts';
import type { OpenableGrid } from '../../../reports/suite/openable-grid.ts';
import type { PlannedSet } from '../../runner/plan.ts';
import { listHandlerModules } from '../../scenario/files/handler-modules.ts';
import { redactCell } from '../../scenario/redaction/scenario-text.ts';
import { formatCellVerdict, formatFaultId, SurvivalCheck } from '../survival/index.ts';
import type { CaseReport } from './report.ts';
import { compareSeverity } from '../../analysis/scorecard/run-order.ts';
import { describeVerdict } from './baseline-verdict.ts';
import { readScorecard } from './stored-scorecard.ts';
import { readCellOutcome } from './survival-report.ts';

/** Null for a case without a grid. */
export function describeOpenableGrid(report: CaseReport, plan: PlannedSet): OpenableGrid | null {
  const { survival } = report;
  const staged = survival === undefined ? [] : new SurvivalCheck(plan).cells;
  if (survival === undefined || staged.length === 0) return null;
  const cells = staged.map(({ added, scenario }, nth) => {
    const cell = survival.cells[nth]!;
    const { files: _files, ...source } = redactCell(scenario);
    const seed = cell.shown_run?.seed ?? plan.firstSeed;
    const verdict = formatCellVerdict(readCellOutcome(cell));
    const { seeds_per_cell: seeds = report.seeds.count } = survival;
    return {
      fault: formatFaultId(added),
      title: `When ${added.fault.words}`,
      verdict,
      note:
        seeds > 1 ? `This run is seed ${seed}. The cell has the worst of ${seeds} seeds: ${verdict}.` : '',
      rerun: cell.replay,
      opened: isPlayable(plan) ? toExperiment(plan.file, source, seed) : null,
    };
  });
  return {
    cells,
    worst: findWorstFault(report),
    files: isPlayable(plan) ? redactCell(staged[0]!.scenario).files : undefined,
  };
}

/** A grid with this run as its only cell. Null if a page cannot simulate it. */
export function describeOpenableRun({
  plan,
  run: { seed },
  rerun,
}: {
  readonly plan: PlannedSet;
  readonly run: { readonly seed: number };
  readonly rerun: string;
}): OpenableGrid | null {
  if (!isPlayable(plan)) return null;
  const { files, ...source } = redactCell(plan.scenario);
  const opened = toExperiment(plan.file, source, seed);
  return {
    cells: [{ fault: '', title: `The run with seed ${seed}`, verdict: '', note: '', rerun, opened }],
    worst: '',
    files,
  };
}

/** A page runs no code of the user's. */
function isPlayable({ scenario }: PlannedSet): boolean {
  return Object.keys(listHandlerModules(scenario)).length === 0;
}

/** The cell that a failure is about, or else the one with the most damage. */
function findWorstFault(report: CaseReport): string {
  const { fault: kind, node } = report.survival!.cells.toSorted(
    (a, b) =>
      Number(b.verdict === 'failed') - Number(a.verdict === 'failed') ||
      compareSeverity(readScorecard(b), readScorecard(a)),
  )[0]!;
  return report.story?.fault ?? describeVerdict(report)?.cell?.fault ?? formatFaultId({ kind, node });
}
