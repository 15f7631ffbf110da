/**
 * Delays, TTLs, routing and limits are never patched. Where one costs messages, the advice shows what another would do.
 */
import type { Advice } from '../../analysis/result/answer.ts';
import { compareScorecards, contrastScorecards, measureScorecard } from '../../analysis/verdict/index.ts';
import { list } from '../../analysis/words/phrases.ts';
import { formatChanges } from './alternatives.ts';
import { findIntent, formatInstruction, type Edits } from '../edits/edit.ts';
import type { Judge } from '../acceptance/judge.ts';
import { measureSaving } from '../acceptance/penalty.ts';
import type { FoundFix } from '../search/search.ts';
import type { ScenarioRunner, Steps, Trial } from '../trials/trials.ts';
import { toClause } from './step-reasons.ts';

export interface TestedChoice {
  readonly choice: NonNullable<Advice['choice']>;
  /** The user's own run with the fix and the other values. */
  readonly trial: Trial | null;
}

/** The figures are those of the user's own run, unless only a variation shows the difference. */
export function* describeChoices(
  judge: Judge,
  { choices, completer }: FoundFix,
  fix: Edits,
  runner: ScenarioRunner,
): Steps<TestedChoice | null> {
  const { trials } = judge;
  const whole = completer.complete([fix, ...choices]);
  const intents = list([...new Set(choices.flatMap((move) => findIntent(move) ?? []))]);
  for (const each of choices.length === 0 ? [] : judge.cases) {
    const [before, after] = [yield* judge.measure(fix, each), yield* judge.measure(whole, each)];
    if (before === null || after === null || measureSaving(before.penalty, after.penalty) <= 0) continue;
    const [from, to] = [before, after].map(({ trial }) => [measureScorecard(trial.run.result)]);
    const { better, worse } = compareScorecards(from!, to!);
    if (better.length === 0 && each !== trials.own) continue;
    // The choice is about messages. The wait for a confirm of a refused one is no outage to a reader.
    const gains = better.includes('unconfirmed') ? better.filter((column) => column !== 'outage') : better;
    const contrast = contrastScorecards(from!, to!, [...gains, ...worse]);
    const place = each === trials.own ? 'this run' : `a variation with seed ${each.seed}`;
    const instruction = toClause(
      formatInstruction(whole.filter((edit) => !fix.some(({ target }) => target === edit.target))),
    );
    return {
      choice: {
        sentence: `Unless you need the current ${intents}, ${instruction} (in ${place}: ${contrast}).`,
        ...formatChanges(trials.scenario, runner, whole, after.trial.variation, each.seed),
      },
      trial: yield* trials.test(whole),
    };
  }
  return null;
}
