/** Describes tested values that are left for the user to choose, because they change what the application does. */
import type { Advice } from '../../analysis/result/answer.ts';
import { compareScorecards } from '../../analysis/scorecard/compare-scorecards.ts';
import { list, capitalise } from '../../text/phrases.ts';
import type { Plan } from '../candidates/complete.ts';
import { findIntent, identifyEdit } from '../edits/edit.ts';
import { type CureStep, listMoves } from '../search/choose-steps.ts';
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
): Steps<Required<Pick<Advice, 'choice' | 'choice_steps'>> | undefined> {
  let base = listPatchedMoves(context.cure);
  const described = [];
  for (const choices of groupByIntent(context.cure.choices)) {
    described.push(yield* describeStep(context, base, choices));
    base = [...base, ...listMoves(choices)];
  }
  const shown = described.filter((each) => each !== undefined);
  if (shown.length === 0) return undefined;
  const { command, step } = shown.at(-1)!;
  return {
    choice: { sentence: shown.map(({ sentence }) => sentence).join(' '), set: step.set, command },
    choice_steps: shown.map((each) => each.step),
  };
}

/**
 * Neighbouring steps that change the same intent, such as two TTLs, are one decision. The order is kept, so that the
 * search has already made the runs before and after each group.
 */
function groupByIntent(choices: readonly CureStep[]): readonly (readonly CureStep[])[] {
  const groups: CureStep[][] = [];
  for (const step of choices) {
    const last = groups.at(-1);
    if (last !== undefined && nameIntents(last) === nameIntents([step])) last.push(step);
    else groups.push([step]);
  }
  return groups;
}

function nameIntents(choices: readonly CureStep[]): string {
  return list([...new Set(listMoves(choices).flatMap((move) => findIntent(move) ?? []))]);
}

/** Describes one decision, with what it gains over `base`. */
function* describeStep(context: CureContext, base: Plan, choices: readonly CureStep[]) {
  const { searcher } = context.cure;
  const { each, kind } = choices[0]!.need!;
  const plan = [...base, ...listMoves(choices)];
  const [before, after] = [yield* searcher.run(base, each), yield* searcher.run(plan, each)];
  const baseEditIds = searcher.complete(base).map(identifyEdit);
  const edits = searcher.complete(plan).filter((edit) => !baseEditIds.includes(identifyEdit(edit)));
  if (before === null || after === null || edits.length === 0) return undefined;
  const { worse } = compareScorecards([before.run.result.scorecard], [after.run.result.scorecard]);
  const contrasts = [...new Set([toStepMeasure(kind, before), ...worse])]
    .map((one) => contrastRuns({ before, after }, one))
    .filter(Boolean);
  const isOwn = each.check === 'same_fault' && !each.judge;
  const place = isOwn ? (context.reduced?.words ?? 'in this run') : `with ${each.subject}`;
  // The chosen values come before their companions, because the sentence opens with what they replace.
  const chosen = new Set(listMoves(choices).flatMap((move) => move.map(({ target }) => target)));
  const ordered = edits.toSorted((a, b) => Number(chosen.has(b.target)) - Number(chosen.has(a.target)));
  const instruction = `Unless you need the current ${nameIntents(choices)}, ${toClause(instruct(context, ordered))}`;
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
    sentence: `${instruction} (${figures}).`,
    command: recordRun(context, after).command,
    step: {
      instruction: `${instruction}.`,
      note: effects.length === 0 ? `${capitalise(figures)}.` : '',
      effects,
      set: formatEdits(context, after.edits).set,
    },
  };
}
