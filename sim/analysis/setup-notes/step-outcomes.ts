/**
 * Judges the outcome of each step of `chaos`: whether the answer must mention it, and whether the step tested nothing.
 */
import { groupBy } from '../../kernel/get-or-insert.ts';
import { SECOND_US } from '../../time.ts';
import type { PerformedStep } from '../../scenario/chaos/row-model.ts';
import { getVerb } from '../../scenario/chaos/verbs.ts';
import type { Scenario } from '../../scenario/model.ts';
import { listExpectBlocks } from '../../scenario/queries/expect-blocks.ts';
import { maskPasswords, maskSetting } from '../../scenario/redaction/passwords.ts';
import type { StepOutcome } from '../result/step-outcome.ts';
import { checkTimeline } from '../checks/expect-timeline.ts';
import type { Note } from '../notes/note.ts';
import { hasHit } from '../../world/records/step-report.ts';
import type { ChaosAction } from '../../scenario/chaos/actions.ts';

/** The outcome of a step, with its action in place of a text. */
export interface JudgedStep extends Omit<StepOutcome, 'step'> {
  readonly action: ChaosAction;
}

export function judgeStep(step: PerformedStep, scenario: Scenario): JudgedStep {
  const { row, action, timeUs } = step;
  const { outcome, reason, exitCode, output } = step.report;
  return {
    line: row.line,
    time: timeUs / SECOND_US,
    action,
    purpose: getVerb(action).purpose(action),
    outcome,
    ...(reason !== undefined && { reason: maskPasswords(reason) }),
    ...(isExpectedFailure(step, scenario) && { expected: true }),
    ...(exitCode !== undefined && { exit_code: exitCode }),
    ...(output !== undefined && { output: maskPasswords(output) }),
  };
}

function isExpectedFailure({ report, reportedUs }: PerformedStep, { expect }: Scenario): boolean {
  if (report.outcome !== 'failed' || report.events === undefined) return false;
  const events = report.events.map(({ event, fields }) => ({
    timeUs: reportedUs,
    event,
    fields: maskSetting('', fields),
  }));
  return listExpectBlocks(expect)
    .flatMap(({ timeline }) => timeline)
    .some((row) => !checkTimeline(row, []).held && checkTimeline(row, events).observed !== 0);
}

/** Notes on the rows of `chaos` that did not do what they say. In a run that was cut short, any may be unfinished. */
export function noteStepOutcomes(
  steps: readonly PerformedStep[],
  scenario: Scenario,
  isComplete: boolean,
): readonly Note[] {
  const decided = steps.filter(({ report }) => isComplete || report.outcome !== 'unfinished');
  // Steps that were taken by hand have line 0, and each is judged alone.
  const rows = groupBy(decided, ({ row, number }) => (row.line === 0 ? `by hand ${number}` : row.index));
  return [...rows.values()].flatMap((own) => noteOutcome(own, scenario));
}

/** `own` are the repetitions of one row, or the faults of one nemesis. */
function noteOutcome(own: readonly PerformedStep[], scenario: Scenario): readonly Note[] {
  const { action, line } = own[0]!.row;
  const purpose = getVerb(action).purpose(action);
  const missed = own.filter(
    (step) => step.report.outcome !== 'took_effect' && !isExpectedFailure(step, scenario),
  );
  const isIdle =
    (purpose === 'fault' || purpose === 'change') &&
    missed.length === own.length &&
    !missed.some(({ report }) => hasHit(report));
  // A nemesis draws blindly, so some of its faults are bound to miss.
  if (action.verb === 'nemesis' && !isIdle) return [];
  const shown =
    missed.find(({ report }) => report.outcome === 'failed') ??
    missed.find(({ report }) => isIdle || (report.outcome === 'unfinished' && purpose !== 'repair'));
  if (shown === undefined) return [];
  const { outcome, reason = '' } = judgeStep(shown, scenario);
  const step = { action: shown.action, forUs: null };
  return [{ kind: 'step_outcome', line, step, outcome, reason, timeUs: shown.timeUs, isIdle }];
}
