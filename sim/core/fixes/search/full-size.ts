/** After a search on a reduced scenario: the damage that only the scenario as written still has. */
import type { Plan } from '../candidates/complete.ts';
import { type Edits, identifyEdits, sets } from '../edits/edit.ts';
import type { Steps, Trials } from '../trials/trials.ts';
import { type GoalMeasure, failureMeasures } from './compare.ts';
import type { CureStep, FixCase, FixGoal } from './fix-case.ts';
import type { DamageLimit } from './goals.ts';
import { LAST_RESORTS } from './offers.ts';
import type { FixSearcher } from './searcher.ts';

export interface FullSize {
  readonly each: FixCase;
  readonly limits: readonly DamageLimit[];
}

/** However large the scenario, it gets a few runs. */
const RUNS = { least: 3, events: 12_000_000 };

/** `trials` has no budget of its own. `onSkipped` is called for each run that is beyond this one. */
export function createFullSizeCase(
  trials: Trials,
  extend: (edits: Edits) => Edits,
  onSkipped: () => void,
): FixCase {
  const most = Math.max(RUNS.least, RUNS.events / trials.baseline.run.events);
  const made = new Set<string>();
  return {
    subject: 'the run at full size',
    traffic: 'own',
    *run(edits) {
      if (edits.length === 0) return trials.baseline;
      if (made.size < most) made.add(identifyEdits(edits));
      if (made.has(identifyEdits(edits))) return yield* trials.test(extend(edits));
      onSkipped();
      return null;
    },
  };
}

/** What the reduced run keeps has met every candidate. An outbox can add duplicates, so those come last. */
export function* buildFullSizeGoal(
  searcher: FixSearcher,
  plan: Plan,
  { each, limits }: FullSize,
): Steps<FixGoal> {
  const goal: FixGoal[number][] = [];
  for (const measure of [...failureMeasures, 'refused', 'duplicates'] as const) {
    const limit = limits.find((one) => one.measure === measure);
    // One run cannot tell how a race ends.
    if (limit === undefined || measure === 'split') continue;
    const damage = { ...limit, cases: [each] };
    if (!(yield* searcher.isLeft(plan, { damage, each: searcher.own }))) goal.push(damage);
  }
  return goal;
}

/** Only the patch is run at full size, where a smaller prefetch may not keep up. */
export function needsFullSize({ moves }: CureStep, fullSize: FullSize | undefined): boolean {
  return fullSize !== undefined && moves.flat().some((edit) => sets(edit, 'prefetch'));
}

/** Such runs are slow, so a damage that one change removes whatever its cause only meets that change. */
export function isWorthFullSize(edits: Edits, measure: GoalMeasure): boolean {
  const resort = LAST_RESORTS[measure];
  return resort === undefined || edits.every(({ prevention }) => prevention === resort);
}
