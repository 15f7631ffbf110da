/** Describes tested values that are left for the user to choose, because they change what the application does. */
import type { Advice } from '../../analysis/result/answer.ts';
import { compareScorecards } from '../../analysis/scorecard/compare-scorecards.ts';
import { list, capitalise } from '../../output/words/phrases.ts';
import { findIntent, identifyEdit } from '../edits/edit.ts';
import { listMoves } from '../search/choose-steps.ts';
import type { Steps } from '../trials/trials.ts';
import {
  type CureContext,
  contrastRuns,
  formatEdits,
  listPatchedMoves,
  recordRun,
  toStepMeasure,
} from './context.ts';
import { compareRuns } from './step-effects.ts';
import { toClause } from './step-reasons.ts';
import { instruct } from './tables.ts';
import { hasLightTraffic } from './worse-run.ts';

export function* describeChoice(
  context: CureContext,
): Steps<Required<Pick<Advice, 'choice' | 'choice_step'>> | undefined> {
  const { searcher, choices } = context.cure;
  if (choices.length === 0) return undefined;
  const { each, measure } = choices[0]!.need!;
  const base = listPatchedMoves(context.cure);
  const plan = [...base, ...listMoves(choices)];
  const [before, after] = [yield* searcher.run(base, each), yield* searcher.run(plan, each)];
  const baseEditIds = searcher.complete(base).map(identifyEdit);
  const edits = searcher.complete(plan).filter((edit) => !baseEditIds.includes(identifyEdit(edit)));
  if (before === null || after === null || edits.length === 0) return undefined;
  const { worse } = compareScorecards([before.run.result.scorecard], [after.run.result.scorecard]);
  const contrasts = [...new Set([toStepMeasure(measure, before), ...worse])]
    .map((one) => contrastRuns({ before, after }, one))
    .filter(Boolean);
  const isOwn = each.check === 'same_fault' && !each.judge;
  const place = isOwn ? (context.reduced?.words ?? 'in this run') : `with ${each.subject}`;
  const intents = list([...new Set(listMoves(choices).flatMap((move) => findIntent(move) ?? []))]);
  // The chosen values come before their companions, because the sentence opens with what they replace.
  const chosen = new Set(listMoves(choices).flatMap((move) => move.map(({ target }) => target)));
  const ordered = edits.toSorted((a, b) => Number(chosen.has(b.target)) - Number(chosen.has(a.target)));
  const instruction = `Unless you need the current ${intents}, ${toClause(instruct(context, ordered))}`;
  const figures = `${place}: ${contrasts.join(', ')}`;
  const effect = each.judge ? undefined : compareRuns(context, before, after, true);
  const effects = effect?.gains.length
    ? [
        {
          ...effect,
          ...(!isOwn && { fault: each.subject }),
          ...(hasLightTraffic(context, each) &&
            each !== context.cure.fullSize?.each && { is_light: true as const }),
        },
      ]
    : [];
  return {
    choice: {
      sentence: `${instruction} (${figures}).`,
      set: formatEdits(context, after.edits).set,
      command: recordRun(context, after).command,
    },
    choice_step: {
      instruction: `${instruction}.`,
      note: effects.length === 0 ? `${capitalise(figures)}.` : '',
      effects,
    },
  };
}
