/** What the page of a suite needs to simulate the cells of a grid. */
import { toExperiment } from '../../../reports/page/experiment.ts';
import type { OpenableGrid } from '../../../reports/suite/openable-grid.ts';
import type { PlannedSet } from '../../runs/plan.ts';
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
  // A page runs no code of the user's.
  const isPlayable = Object.keys(listHandlerModules(plan.scenario)).length === 0;
  const cells = staged.map(({ added, scenario }, nth) => {
    const cell = survival.cells[nth]!;
    const { files: _files, ...source } = redactCell(scenario);
    const seed = cell.shown_run?.seed ?? plan.firstSeed;
    return {
      fault: formatFaultId(added),
      title: `When ${added.fault.words}`,
      verdict: formatCellVerdict(readCellOutcome(cell)),
      rerun: cell.replay,
      opened: isPlayable ? toExperiment(plan.file, source, seed) : null,
    };
  });
  return {
    cells,
    worst: findWorstFault(report),
    files: isPlayable ? redactCell(staged[0]!.scenario).files : undefined,
  };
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
