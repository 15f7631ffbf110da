/** Repeats the advised run with a longer fault, on another node, at another moment and with longer traffic. */
import type { RunResult } from '../../analysis/result/result.ts';
import { isResized } from '../../experiments/fault-lengths.ts';
import { hasLeak } from '../candidates/causes.ts';
import { type Edits, isCorrection } from '../edits/edit.ts';
import type { Judge } from '../acceptance/judge.ts';
import { needsFix } from '../measures/needs-fix.ts';
import { failsWorse, measurePenalty, scalePenalty, sumPoints } from '../acceptance/penalty.ts';
import { joinSteps, type Steps, type Trial } from '../trials/trials.ts';
import { findBlamedLine, listVariations, type Variation } from '../trials/variations.ts';

export interface FixCheck {
  readonly variation: Variation;
  /** Null if the variation was beyond the budget, or is no valid scenario. */
  readonly trial: Trial | null;
  readonly holds: boolean;
}

/** A change of structure that has met other seeds and lengths can only still depend on the node. */
export function planChecks(
  { trials, variations }: Judge,
  fix: Trial,
  isStructural: boolean,
): readonly Variation[] {
  const isVaried = [...variations.values()].some(({ variation }) => isResized(variation));
  return listVariations(fix.scenario, findBlamedLine(trials.baseline.run)).filter(
    ({ kind }) => kind === 'other_node' || !isStructural || !isVaried,
  );
}

/** What the fix could not prevent may grow with a variation. Of what it did prevent, half must stay away. */
export function* checkFix(
  { trials }: Judge,
  fix: Trial,
  open: readonly Variation[],
): Steps<readonly FixCheck[]> {
  const measure = ({ run }: Trial) => measurePenalty(run.result, run.result);
  const made = yield* joinSteps(
    open.map(({ changes }) => trials.test(fix.edits, { seed: trials.own.seed, changes })),
  );
  return open.map((variation, nth) => {
    const trial = made[nth] ?? null;
    const expect = (own: Trial): number => sumPoints(scalePenalty(measure(own), variation.factor));
    const holds =
      trial !== null &&
      !failsWorse(measure(fix), measure(trial)) &&
      (!needsFix(trial.run.result) || 2 * sumPoints(measure(trial)) <= expect(fix) + expect(trials.baseline));
    return { variation, trial, holds };
  });
}

/** All planned checks in their order, of which some have been made. */
export function* completeChecks(
  judge: Judge,
  fix: Trial,
  planned: readonly Variation[],
  made: readonly FixCheck[],
): Steps<readonly FixCheck[]> {
  const open = planned.filter((each) => !made.some(({ variation }) => variation === each));
  const all = [...made, ...(yield* checkFix(judge, fix, open))];
  return all.toSorted((a, b) => planned.indexOf(a.variation) - planned.indexOf(b.variation));
}

/** True if the change leaves the cause in place: every link of "Why" is still there, or is back in a variation. */
export function isMitigation(before: RunResult, { edits, run }: Trial, checks: readonly FixCheck[]): boolean {
  const onlyRaises = edits.every(({ direction, entersRange }) => direction === 'higher' && !entersRange);
  const comesBack = checks.some(
    ({ variation, trial, holds }) =>
      variation.kind !== 'other_node' &&
      trial !== null &&
      !holds &&
      (onlyRaises || hasSameCause(before, trial.run.result)),
  );
  if (before.failures.length > 0 && run.result.failures.length === 0) return comesBack;
  return comesBack || (hasSameCause(before, run.result) && !edits.some(({ entersRange }) => entersRange));
}

/** True if the run has a leak that the change at best keeps from showing. */
export function sparesLeak(before: RunResult, edits: Edits): boolean {
  const settlesFailures = ({ prevention, key, standsFor = [key] }: Edits[number]): boolean =>
    prevention === 'counted_tries' || standsFor.includes('refuse_with');
  return hasLeak(before) && !edits.some((edit) => isCorrection(edit) || settlesFailures(edit));
}

function hasSameCause(before: RunResult, after: RunResult): boolean {
  const links = after.answer.chain?.links ?? [];
  const keyLinks = (before.answer.chain?.links ?? []).filter(({ key }) => key);
  return (
    needsFix(after) &&
    after.headline.kind === before.headline.kind &&
    keyLinks.every(({ kind }) => links.some((link) => link.kind === kind))
  );
}
