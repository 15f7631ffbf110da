/** Defines the context from which the advice is written, and the helpers that format its edits and runs. */
import type { BeforeAndAfter, ClaimedMeasure, RunWithScorecard } from '../../analysis/result/claim.ts';
import { capitalise, formatNumber } from '../../text/phrases.ts';
import type { SummedKind } from '../../analysis/result/problem-order.ts';
import type { Scenario } from '../../scenario/model.ts';
import type { AdviceOptions } from './advice-options.ts';
import { expandChanges } from '../edits/representatives.ts';
import type { Plan } from '../candidates/complete.ts';
import { formatChange, toRereadOptions } from '../edits/change.ts';
import { type Edits, listChanges } from '../edits/edit.ts';
import type { FoundCure } from '../search/cure.ts';
import { listMoves } from '../search/choose-steps.ts';
import type { ScenarioReduction } from '../search/reduction.ts';
import { findOtherMetric } from '../measures/beyond-scorecard.ts';
import type { ChangeWriter, Trial, TriedRun } from '../trials/trials.ts';
import { contrastScorecards } from '../../output/scorecard/scorecard-words.ts';
import { findProblemColumn } from '../../analysis/result/problem-column.ts';
import type { AnalysedResult, RunResult } from '../../analysis/result/result.ts';

/** A change as the arguments of `--set`, and as the command that runs it. */
interface FormattedEdits {
  readonly set: readonly string[];
  readonly command: string;
}

/** `expectations` counts the failed ones. `other_metric` is a figure without a column, such as latency. */
type StepMeasure = ClaimedMeasure | 'expectations' | 'other_metric';

export interface CureContext {
  readonly cure: FoundCure;
  /** The scenario as the user wrote it. */
  readonly scenario: Scenario;
  readonly run: TriedRun;
  readonly runner: ChangeWriter;
  readonly options: AdviceOptions;
  /** How the scenario was made smaller, if the search ran on a reduced one. */
  readonly reduced?: Pick<ScenarioReduction, 'runner' | 'words' | 'changes'> & {
    /** Extends edits of the reduced scenario to all queues. */
    readonly extend: (edits: Edits) => Edits;
    /** The trial of the whole fix on the user's scenario at full size. */
    readonly confirmed?: Trial;
  };
}

/** Lists the moves of the required and the optional steps. */
export function listPatchedMoves({ steps, hardening }: FoundCure): Plan {
  return listMoves([...steps, ...(hardening?.steps ?? [])]);
}

export function extendEdits({ reduced }: CureContext, edits: Edits): Edits {
  return reduced?.extend(edits) ?? edits;
}

/** Formats edits as overrides and a command for the user's full scenario. */
export function formatEdits(context: CureContext, edits: Edits): FormattedEdits {
  return formatChanges(context.scenario, context.runner, extendEdits(context, edits));
}

export function recordRun(
  { runner, reduced }: CureContext,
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

/** Adds to a title how the scenario was reduced, if it was. */
export function qualifyTitle({ reduced }: CureContext, title: string): string {
  return capitalise([title, reduced?.words].filter(Boolean).join(', '));
}

/** Formats a damage before and after a change: `lost 70 → 0`. */
export function contrastRuns({ before, after }: BeforeAndAfter<Trial>, measure: StepMeasure): string {
  const [from, to] = [before.run.result, after.run.result];
  if (measure === 'expectations')
    return `failed expectations ${from.failures.length} → ${to.failures.length}`;
  if (measure === 'at_stake')
    return `at stake in a split-brain ${formatNumber(from.scorecard.atStake ?? 0)} → ${formatNumber(to.scorecard.atStake ?? 0)}`;
  if (measure !== 'other_metric') return contrastScorecards([from.scorecard], [to.scorecard], [measure]);
  const [had, has] = findOtherMetric(from, to, true).remarks;
  return has.other_metric === undefined
    ? `redelivered ${formatNumber(from.messages.redelivered)} → ${formatNumber(to.messages.redelivered)}`
    : `${had.remark} → ${has.other_metric.text}`;
}

/** The figure of a result that shows a total of the search. */
export function toStepMeasure(kind: SummedKind, { run }: Trial): StepMeasure {
  if (kind === 'lost' && run.result.scorecard.lost === 0) return 'at_stake';
  return kind === 'expectations' ? kind : (findProblemColumn(kind) ?? 'other_metric');
}

export function joinSentences(...sentences: readonly (string | false | undefined)[]): string {
  return sentences.filter(Boolean).join(' ');
}

/** Formats edits as the `--set` arguments and the command that repeat them on the user's scenario. */
function formatChanges(
  scenario: Scenario,
  { representatives, whole, command }: ChangeWriter,
  edits: Edits,
): FormattedEdits {
  const tested = listChanges(whole?.extend(edits) ?? edits);
  const changes = representatives === undefined ? tested : expandChanges(representatives, tested);
  return {
    set: changes.map(formatChange),
    command: command(toRereadOptions(whole?.scenario ?? scenario, changes)),
  };
}

/** The result with its sentences. */
export function toWorded(result: AnalysedResult): RunResult {
  return result as RunResult;
}
