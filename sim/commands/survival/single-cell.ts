/** One cell outside its grid, as `run --fault` and reports repeat it. Its verdict must agree with the grid's. */
import type { PlannedSet } from '../../runner/plan.ts';
import type { Scenario } from '../../scenario/model.ts';
import { SurvivalGrid } from './grid.ts';
import { judgeCellRun, type JudgedCellRun } from './judge-cell.ts';
import type { AddedFault } from '../../faults/selections/survives.ts';
import { findWorstFailure } from './failure-order.ts';
import type { ScenarioRun } from '../../output/scenario-run.ts';
import { describeRun, getStatedVerdict } from '../../output/describe-run.ts';
import { findCellFocus } from './cell-focus.ts';
import { decideVerdict } from '../../analysis/result/check-verdict.ts';
import { excuseChecks, type StatedVerdict } from '../../analysis/checks/stated-verdict.ts';

/** The scenario must expect `survives`. Throws UsageError if it has no such fault. */
export function planCell(scenario: Scenario, faultId: string): Pick<PlannedSet, 'scenario' | 'rejudge'> {
  const grid = new SurvivalGrid(scenario);
  const added = grid.findFault(faultId);
  const { line } = scenario.expect!.survival!;
  return {
    scenario: grid.stageFault(added),
    // Only the run as written could tell which gaps in the traffic are the cell's own.
    rejudge: (run) => restateVerdict(run, added, judgeCellRun(grid, added, run, []), line),
  };
}

function restateVerdict(run: ScenarioRun, added: AddedFault, cell: JudgedCellRun, line: number): ScenarioRun {
  if (run.result.verdict === 'unknown') return run;
  const excused = [...cell.waived, ...cell.exempt].flatMap(({ key }) => key ?? []);
  const own = excuseChecks(getStatedVerdict(run), excused);
  const beyond = cell.failures.filter(({ isBeyondExpect }) => isBeyondExpect);
  const further = beyond.map(({ expected, observed, cause = '' }) => ({ line, expected, observed, cause }));
  const keys = beyond.map(({ column, lacksFailover, gap }) => JSON.stringify({ column, lacksFailover, gap }));
  // The expectations of a cell are generated from `survives`, so they cite its line.
  const failures = [...own.failures.map((each) => ({ ...each, line })), ...further];
  const checked = [
    ...own.judgement.checked.map((each) => ({ ...each, line })),
    ...further.map((each, nth) => ({ ...each, key: keys[nth]!, path: [], held: false })),
  ];
  const rejudged: StatedVerdict = {
    verdict: decideVerdict(failures),
    failures,
    failure_keys: [...own.failure_keys, ...keys],
    expectations: { ...own.expectations, failed: failures.length },
    judgement: { ...own.judgement, checked, failures },
  };
  const failure = findCellFocus(added, findWorstFailure(cell.failures));
  const accepted = [...new Set(cell.waived.flatMap(({ hazards }) => hazards))];
  return describeRun(run, { rejudged, cell: { failure, accepted } });
}
