/** Repeats the advised run with a longer fault, on another node, at another moment and with longer traffic. */
import type { RunResult } from '../analysis/result/result.ts';
import { type Edit, isCorrection } from './edit.ts';
import { needsFix } from './needs-fix.ts';
import { failsWorse, measurePenalty, scalePenalty, sumPoints } from './penalty.ts';
import type { Steps, Trial, Trials } from './trials.ts';
import { listVariations, type Variation } from './variations.ts';

export interface FixCheck {
  readonly variation: Variation;
  /** Null if the variation was beyond the budget, or is no valid scenario. */
  readonly trial: Trial | null;
  readonly holds: boolean;
}

/** What the fix could not prevent may grow with a variation. Of what it did prevent, half must stay away. */
export function* checkFix(trials: Trials, fix: Trial): Steps<readonly FixCheck[]> {
  const { result, causes } = trials.baseline.run;
  const onChain = result.answer.chain?.links.findLast(({ fault }) => fault)?.fault;
  const line = (onChain ?? causes[0]?.fault ?? result.standstills[0]?.fault)?.line;
  const measure = ({ run }: Trial) => measurePenalty(run.result, run.result);
  const checks: FixCheck[] = [];
  for (const variation of listVariations(fix.scenario, line)) {
    const trial = yield* trials.test(fix.edits, { seed: trials.own.seed, changes: variation.changes });
    const expect = (own: Trial): number => sumPoints(scalePenalty(measure(own), variation.factor));
    const holds =
      trial !== null &&
      !failsWorse(measure(fix), measure(trial)) &&
      (!needsFix(trial.run.result) || 2 * sumPoints(measure(trial)) <= expect(fix) + expect(trials.baseline));
    checks.push({ variation, trial, holds });
  }
  return checks;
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
  const hasFault = before.answer.chain?.links.some(({ fault }) => fault !== undefined) === true;
  return (
    comesBack ||
    (hasFault && edits.every(isTuning)) ||
    (hasSameCause(before, run.result) && !edits.some(({ entersRange }) => entersRange))
  );
}

/** Another value of a sound number that no link cites, such as more consumers, only changes what the fault meets. */
function isTuning(edit: Edit): boolean {
  const { direction, suspicion = 'written', prevention } = edit;
  return (
    direction !== undefined && !isCorrection(edit) && suspicion === 'written' && prevention === undefined
  );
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
