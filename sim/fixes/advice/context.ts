/** Defines the context in which a fix is measured, and records its edits and runs so that users can repeat them. */
import type { RunWithScorecard } from '../../analysis/result/claim.ts';
import type { Scenario } from '../../scenario/model.ts';
import type { AdviceOptions } from './advice-options.ts';
import type { Plan } from '../candidates/complete.ts';
import { formatChange, toRereadOptions } from '../edits/change.ts';
import type { Edits } from '../edits/edit.ts';
import type { ChosenFix } from '../search/choose-fix.ts';
import { listMoves } from '../search/choose-steps.ts';
import type { ScenarioReduction } from '../search/reduction.ts';
import type { ChangeWriter, Trial, TriedRun } from '../trials/trials.ts';
import type { TestedPatch } from '../found-fix.ts';
import { listScopedChanges, scopeEdits } from '../edits/scoped-edits.ts';

export interface FixContext {
  readonly fix: ChosenFix;
  /** The scenario as the user wrote it. */
  readonly scenario: Scenario;
  readonly run: TriedRun;
  readonly runner: ChangeWriter;
  readonly options: AdviceOptions;
  /** How the scenario was made smaller, if the search ran on a reduced one. */
  readonly reduced?: Pick<ScenarioReduction, 'runner' | 'savings' | 'changes'> & {
    /** Extends edits of the reduced scenario to all queues. */
    readonly extend: (edits: Edits) => Edits;
    /** The trial of the whole fix on the user's scenario at full size. */
    readonly confirmed?: Trial;
  };
}

/** Lists the moves of the required and the optional steps. */
export function listPatchedMoves({ steps, hardening }: ChosenFix): Plan {
  return listMoves([...steps, ...(hardening?.steps ?? [])]);
}

/** Formats edits as the `--set` arguments and the command that repeat them on the user's scenario. */
export function formatEdits(
  { scenario, runner, reduced }: FixContext,
  edits: Edits,
): Pick<TestedPatch, 'set' | 'command'> {
  const changes = listScopedChanges(scopeEdits(edits, reduced?.extend), runner.representatives);
  return { set: changes.map(formatChange), command: runner.command(toRereadOptions(scenario, changes)) };
}

export function recordRun(
  { runner, reduced }: FixContext,
  { scenario, run }: Pick<Trial, 'scenario' | 'run'>,
): RunWithScorecard {
  const { seed, scorecard } = run.result;
  const { command, representatives } = reduced?.runner ?? runner;
  // Overrides of matrix axes are dropped, because `matrix` already gives the command those values.
  const { overrides, matrix } = toRereadOptions(scenario, []);
  const plainOverrides = overrides.filter(
    ([path]) => !Object.keys(matrix).some((axis) => path === `matrix.${axis}`),
  );
  return {
    seed,
    scorecard,
    command: representatives ? '' : command({ overrides: plainOverrides, matrix }, seed),
  };
}
