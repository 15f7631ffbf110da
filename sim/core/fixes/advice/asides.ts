/** The changes that were tested and are not in the patch: the user's choices, options, and smaller cures meanwhile. */
import type { Advice } from '../../analysis/result/answer.ts';
import { compareScorecards, contrastScorecards } from '../../analysis/verdict/index.ts';
import { list } from '../../analysis/words/phrases.ts';
import { formatTradeOff, listCosts, toClause } from './step-reasons.ts';
import type { Plan } from '../candidates/complete.ts';
import { findIntent, identifyEdit } from '../edits/edit.ts';
import { type CureStep, listNeededMoves } from '../search/fix-case.ts';
import type { Steps, Trial } from '../trials/trials.ts';
import {
  type CureContext,
  contrastRuns,
  formatEdits,
  joinSentences,
  listPatchedMoves,
  recordRun,
  toStepMeasure,
} from './context.ts';
import { instruct } from './tables.ts';

interface TestedAside {
  readonly instruction: string;
  /** `in this run: dropped 12 → 0`. */
  readonly outcome: string;
  readonly trial: Trial;
}

function* testAside(context: CureContext, base: Plan, steps: readonly CureStep[]): Steps<TestedAside | null> {
  const { searcher } = context.cure;
  if (steps.length === 0) return null;
  const { each, damage } = steps[0]!;
  const plan = [...base, ...listNeededMoves(steps)];
  const [before, after] = [yield* searcher.run(base, each), yield* searcher.run(plan, each)];
  const known = searcher.complete(base).map(identifyEdit);
  const edits = searcher.complete(plan).filter((edit) => !known.includes(identifyEdit(edit)));
  if (before === null || after === null || edits.length === 0) return null;
  const measure = toStepMeasure(damage.measure, before);
  const { worse } = compareScorecards([before.run.result.scorecard], [after.run.result.scorecard]);
  const contrasts = [...new Set([measure, ...worse])].map((one) => contrastRuns({ before, after }, one));
  const place =
    each.check === 'same_fault' && !each.judge
      ? (context.reduced?.words ?? 'in this run')
      : `with ${each.subject}`;
  return {
    instruction: instruct(context, edits),
    outcome: `${place}: ${contrasts.filter(Boolean).join(', ')}`,
    trial: after,
  };
}

export function* describeChoice(context: CureContext): Steps<Advice['choice']> {
  const { cure } = context;
  const tested = yield* testAside(context, listPatchedMoves(cure), cure.choices);
  if (tested === null) return undefined;
  const intents = list([...new Set(listNeededMoves(cure.choices).flatMap((move) => findIntent(move) ?? []))]);
  return {
    sentence: `Unless you need the current ${intents}, ${toClause(tested.instruction)} (${tested.outcome}).`,
    set: formatEdits(context, tested.trial.edits).set,
    command: recordRun(context, tested.trial).command,
  };
}

export function* describeOptions(
  context: CureContext,
): Steps<Required<Pick<Advice, 'options'>> & Pick<Advice, 'second_choice'>> {
  const tested = yield* testAside(context, listPatchedMoves(context.cure), context.cure.options);
  if (tested === null) return { options: [] };
  const { instruction, outcome, trial } = tested;
  return {
    options: [
      joinSentences(
        `${instruction} (${outcome}).`,
        yield* describeRefutation(context),
        formatTradeOff(listCosts(listNeededMoves(context.cure.options).flat())),
      ),
    ],
    second_choice: {
      sentence: `${instruction}.`,
      set: formatEdits(context, trial.edits).set,
      option_index: 0,
    },
  };
}

/** What a cure of the user's run leaves in the worst of the other runs. Empty for other options. */
function* describeRefutation({ cure: { searcher, options } }: CureContext): Steps<string> {
  const each = options[0]?.failsIn;
  if (each === undefined) return '';
  const [before, after] = [yield* each.run([]), yield* searcher.run(listNeededMoves(options), each)];
  if (before === null || after === null) return '';
  const contrast = contrastScorecards([before.run.result.scorecard], [after.run.result.scorecard]);
  const traffic = each.traffic === 'light' ? ' in light traffic' : '';
  return `It is not in the patch, because it does not hold in other runs. With ${each.subject}${traffic}: ${contrast}.`;
}

export function* describeMeanwhile(context: CureContext): Steps<readonly string[]> {
  const sentences: string[] = [];
  for (const step of context.cure.meanwhile) {
    const tested = yield* testAside(context, [], [step]);
    if (tested === null) continue;
    const limit = step.failsIn === undefined ? '' : ` That is not enough for ${step.failsIn.subject}.`;
    sentences.push(`Until you migrate, ${toClause(tested.instruction)} (${tested.outcome}).${limit}`);
  }
  return sentences;
}
