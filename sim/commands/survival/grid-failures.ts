/** The cells of a grid as the cases of a search, whose goal is that they pass. */
import { unavoidableHazards } from '../../analysis/problems/unavoidable-hazards.ts';
import type { StandardPractice } from '../../catalog/rules/practices.ts';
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
import { listFailingRisks } from './coverage.ts';
import type { CellFailure } from './judge-cell.ts';

export interface GridSearchOptions extends Pick<FailuresToFix<ScenarioRun>, 'undo' | 'effort'> {
  readonly findRisks: RiskFinder | undefined;
}

/** False if only hazards fail it. Another setting would only change their odds. */
export function isAvoidable({ failures }: GridCell): boolean {
  return failures.some(({ hazards }) => hazards.length === 0);
}

export function listLessening(failures: readonly CellFailure[]): readonly StandardPractice[] {
  return failures.flatMap(({ hazards }) =>
    hazards.flatMap((name) => unavoidableHazards[name].lessenedBy ?? []),
  );
}

/** The search begins with the cells of `first`. `onRun` gets each run of a cell, and the cell in that run's setup. */
export function listGridFailures(
  check: SurvivalCheck,
  first: readonly GridCell[],
  { findRisks, ...options }: GridSearchOptions,
  onRun: (cell: GridCell, run: ScenarioRun) => void,
): FailuresToFix<ScenarioRun> {
  const { plan, coverage, cells, failedCells } = check;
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
    const listFailures = (fixed: Scenario, run: ScenarioRun): readonly CellFailure[] => {
      onRun(findCell(fixed)!, run);
      return getCheck(fixed).judge(findCell(fixed)!, run).failures;
    };
    return {
      name: `the fault ${id}`,
      seed: findWorstFailure(failures)?.seed ?? firstSeed,
      stage: (fixed) => findCell(fixed)?.scenario ?? null,
      judge: (fixed, run) =>
        listFailures(fixed, run)
          .filter(({ hazards }) => hazards.length === 0)
          .map(({ column }) => column),
      listLessening: (fixed, run) => listLessening(listFailures(fixed, run)),
    };
  };
  // A cell that proves nothing cannot be made to pass.
  const others = cells.filter(
    (cell) => !first.includes(cell) && (cell.failures.length === 0 || failedCells.includes(cell)),
  );
  const failed = first.map(toFailure);
  const { allowUnmodelled = false } = scenario.source;
  return {
    ...options,
    scenario,
    failed,
    passed: others.map(toFailure),
    allowsChoices: true,
    listFindings: findRisks && ((changed) => selectCritical(findRisks(changed))),
    countRisks:
      findRisks && ((fixed) => listFailingRisks(fixed, findRisks(fixed)).flatMap(({ gaps }) => gaps).length),
    command: (reading, seed = failed[0]?.seed ?? firstSeed) =>
      formatReplayCommand({ file, seed, ...reading, allowUnmodelled }),
  };
}
