/** Words the tested values that are left for the user to choose, because they change what the application does. */
import { capitalise, formatNumber, list } from '../../text/phrases.ts';
import type { Advice } from '../../analysis/result/answer.ts';
import type { FixScope, FoundAdvice, TestedChoice } from '../../fixes/found-fix.ts';
import type { ClaimedMeasure } from '../../analysis/result/claim.ts';
import { compareScorecards } from '../../analysis/scorecard/compare-scorecards.ts';
import { findProblemColumn } from '../../analysis/result/problem-column.ts';
import { isOnlyAtStake } from '../../fixes/measures/scored-kinds.ts';
import { contrastScorecards } from '../scorecard/scorecard-words.ts';
import { describeEffect, instruct } from './step-table.ts';
import { describeReduction } from '../words/reduction.ts';
import { nameCase } from './case-names.ts';
import { findOtherMetric } from './beyond-scorecard.ts';
import { toLowerStart } from '../fix-text/step-reasons.ts';

export function describeChoices(
  advice: FoundAdvice,
): Required<Pick<Advice, 'choice' | 'choice_steps'>> | undefined {
  const last = advice.choices.at(-1);
  if (last === undefined) return undefined;
  const described = advice.choices.map((choice) => describeChoice(advice, choice));
  return {
    choice: {
      sentence: described.map(({ sentence }) => sentence).join(' '),
      set: last.set,
      command: last.command,
    },
    choice_steps: described.map(({ step }) => step),
  };
}

function describeChoice(scope: FixScope, choice: TestedChoice) {
  const { intents, edits, neededBy, effects, set } = choice;
  const contrasts = listFigures(choice)
    .map((figure) => contrastRuns(choice, figure))
    .filter(Boolean);
  const ownPlace = scope.reduction ? describeReduction(scope.reduction) : 'in this run';
  const figures = `${neededBy ? `with ${nameCase(neededBy)}` : ownPlace}: ${contrasts.join(', ')}`;
  const instruction = `Unless you need the current ${list(intents)}, ${toLowerStart(instruct(scope, edits))}`;
  return {
    sentence: `${instruction} (${figures}).`,
    step: {
      instruction: `${instruction}.`,
      note: effects.length === 0 ? `${capitalise(figures)}.` : '',
      effects: effects.map(describeEffect),
      set,
    },
  };
}

/** `expectations` counts the failed ones. `other_metric` is a figure without a column, such as latency. */
type StepFigure = ClaimedMeasure | 'expectations' | 'other_metric';

/** The figure that a choice is for, and those that it makes worse. */
function listFigures({ kind, before, after }: TestedChoice): readonly StepFigure[] {
  const { worse } = compareScorecards([before.scorecard], [after.scorecard]);
  const figure = kind === 'expectations' ? kind : (findProblemColumn(kind) ?? 'other_metric');
  return [...new Set<StepFigure>([isOnlyAtStake(before.scorecard, kind) ? 'at_stake' : figure, ...worse])];
}

/** Formats a figure before and after a change: `lost 70 → 0`. */
function contrastRuns({ before: from, after: to }: TestedChoice, figure: StepFigure): string {
  if (figure === 'expectations') return `failed expectations ${from.failures.length} → ${to.failures.length}`;
  if (figure === 'at_stake')
    return `at stake in a split-brain ${formatNumber(from.scorecard.atStake ?? 0)} → ${formatNumber(to.scorecard.atStake ?? 0)}`;
  if (figure !== 'other_metric') return contrastScorecards([from.scorecard], [to.scorecard], [figure]);
  const [had, has] = findOtherMetric(from, to, true).remarks;
  return has.other_metric === undefined
    ? `redelivered ${formatNumber(from.messages.redelivered)} → ${formatNumber(to.messages.redelivered)}`
    : `${had.remark} → ${has.other_metric.text}`;
}
