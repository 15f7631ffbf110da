/** One cell outside its grid, as `run --fault` and reports repeat it. Its verdict must agree with the grid's. */
import type { PlannedSet } from '../../runner/plan.ts';
import type { Scenario } from '../../scenario/model.ts';
import { SurvivalGrid } from './grid.ts';
import { judgeCellRun, type JudgedCellRun } from './judge-cell.ts';
import type { AddedFault } from '../../faults/selections/survives.ts';
import { findWorstFailure } from './failure-order.ts';
import type { ScenarioRun } from '../../output/scenario-run.ts';
import { describeRun } from '../../output/describe-run.ts';
import { findCellFocus } from './cell-focus.ts';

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
  const { verdict, expectations } = run.result;
  if (verdict === 'unknown') return run;
  const failure = findCellFocus(added, findWorstFailure(cell.failures));
  const excused = new Set([...cell.waived, ...cell.exempt].map(({ key }) => key));
  const { failure_keys: keys } = run.result;
  const further = cell.failures
    .filter(({ isBeyondExpect }) => isBeyondExpect)
    .map(({ expected, observed, cause = '' }) => ({ line, expected, observed, cause }));
  // The expectations of a cell are generated from `survives`, so they cite its line.
  const failures = [
    ...run.result.failures.filter((_, nth) => !excused.has(keys[nth])).map((each) => ({ ...each, line })),
    ...further,
  ];
  const checked = [
    ...run.judgement.checked.filter(({ key }) => !excused.has(key)).map((each) => ({ ...each, line })),
    ...further.map((each) => ({ ...each, key: each.expected, path: [], held: false })),
  ];
  const accepted = [...new Set(cell.waived.flatMap(({ hazards }) => hazards))];
  const result: ScenarioRun['result'] = {
    ...run.result,
    verdict: failures.length === 0 ? 'passed' : 'failed',
    failures,
    failure_keys: [...keys.filter((key) => !excused.has(key)), ...further.map(({ expected }) => expected)],
    expectations: { ...expectations, failed: failures.length },
  };
  const judgement = { ...run.judgement, checked, failures };
  return describeRun({ ...run, result, judgement }, { cell: { failure, accepted } });
}
