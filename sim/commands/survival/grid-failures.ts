/** The cells of a grid as the cases of a search, whose goal is that they pass. */
import { formatReplayCommand } from '../../engine/replay.ts';
import { type RiskFinder, selectCritical } from '../../runs/setup-risks.ts';
import type { GridCell } from './grid-cell.ts';
import { SurvivalCheck } from './survival-check.ts';
import { getOrInsert } from '../../kernel/get-or-insert.ts';
import { formatFaultId } from '../../faults/selections/survives.ts';
import type { FailuresToFix, JudgedFailure } from '../../fixes/fix-failures.ts';
import type { Scenario } from '../../scenario/model.ts';
import { findWorstFailure } from './failure-order.ts';
import type { ScenarioRun } from '../../output/scenario-run.ts';

export interface GridSearchOptions extends Pick<FailuresToFix<ScenarioRun>, 'undo' | 'effort'> {
  readonly findRisks: RiskFinder | undefined;
}

export function listGridFailures(
  check: SurvivalCheck,
  failed: readonly GridCell[],
  { findRisks, ...options }: GridSearchOptions,
): FailuresToFix<ScenarioRun> {
  const { plan, coverage } = check;
  const { file, scenario, firstSeed } = plan;
  const checks = new Map([[scenario, check]]);
  const getCheck = (fixed: Scenario): SurvivalCheck =>
    getOrInsert(checks, fixed, () =>
      Object.assign(new SurvivalCheck({ ...plan, scenario: fixed }), { coverage }),
    );
  const toFailure = ({ added, failures }: GridCell): JudgedFailure<ScenarioRun> => {
    const id = formatFaultId(added);
    const findCell = (fixed: Scenario) =>
      getCheck(fixed).cells.find((cell) => formatFaultId(cell.added) === id);
    return {
      name: `the fault ${id}`,
      seed: findWorstFailure(failures)?.seed ?? firstSeed,
      stage: (fixed) => findCell(fixed)?.scenario ?? null,
      // Another setting would only change the odds of a hazard.
      judge: (fixed, run) =>
        getCheck(fixed)
          .judge(findCell(fixed)!, run)
          .failures.filter(({ hazards }) => hazards.length === 0)
          .map(({ column }) => column),
    };
  };
  const { allowUnmodelled = false } = scenario.source;
  return {
    ...options,
    scenario,
    failed: failed.map(toFailure),
    passed: check.cells.filter(({ failures }) => failures.length === 0).map(toFailure),
    allowsChoices: true,
    listFindings: findRisks && ((changed) => selectCritical(findRisks(changed))),
    command: (reading, seed = toFailure(failed[0]!).seed) =>
      formatReplayCommand({ file, seed, ...reading, allowUnmodelled }),
  };
}
