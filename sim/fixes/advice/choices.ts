/** Measures the tested values that are left for the user to choose, because they change what the application does. */
import type { Plan } from '../candidates/complete.ts';
import { findIntent, identifyEdit } from '../edits/edit.ts';
import { type FixStep, listMoves } from '../search/choose-steps.ts';
import type { Steps } from '../trials/trials.ts';
import { type FixContext, formatEdits, listPatchedMoves, recordRun } from './context.ts';
import { compareRuns } from './step-effects.ts';
import { hasLightTraffic } from './worse-run.ts';
import type { Intent } from '../../catalog/rules/setting-purposes.ts';
import type { TestedChoice } from '../found-fix.ts';
import { scopeEdits } from '../edits/scoped-edits.ts';

export function* testChoices(context: FixContext): Steps<readonly TestedChoice[]> {
  let base = listPatchedMoves(context.fix);
  const tested = [];
  for (const choices of groupByIntent(context.fix.choices)) {
    tested.push(yield* testChoice(context, base, choices));
    base = [...base, ...listMoves(choices)];
  }
  return tested.filter((each) => each !== undefined);
}

/**
 * Neighbouring steps that change the same intent, such as two TTLs, are one decision. The order is kept, so that the
 * search has already made the runs before and after each group.
 */
function groupByIntent(choices: readonly FixStep[]): readonly (readonly FixStep[])[] {
  const groups: FixStep[][] = [];
  for (const step of choices) {
    const last = groups.at(-1);
    if (last !== undefined && listIntents(last).join() === listIntents([step]).join()) last.push(step);
    else groups.push([step]);
  }
  return groups;
}

function listIntents(choices: readonly FixStep[]): readonly Intent[] {
  return [...new Set(listMoves(choices).flatMap((move) => findIntent(move) ?? []))];
}

/** Measures one decision, with what it gains over `base`. */
function* testChoice(
  context: FixContext,
  base: Plan,
  choices: readonly FixStep[],
): Steps<TestedChoice | undefined> {
  const { searcher } = context.fix;
  const { each, kind } = choices[0]!.need!;
  const plan = [...base, ...listMoves(choices)];
  const [before, after] = [yield* searcher.run(base, each), yield* searcher.run(plan, each)];
  const baseEditIds = searcher.complete(base).map(identifyEdit);
  const edits = searcher.complete(plan).filter((edit) => !baseEditIds.includes(identifyEdit(edit)));
  if (before === null || after === null || edits.length === 0) return undefined;
  const isOwn = each.check === 'same_fault' && !each.judge;
  // The chosen values come before their companions, because the sentence opens with what they replace.
  const chosen = new Set(listMoves(choices).flatMap((move) => move.map(({ target }) => target)));
  const ordered = edits.toSorted((a, b) => Number(chosen.has(b.target)) - Number(chosen.has(a.target)));
  const effect = each.judge ? undefined : compareRuns(context, before, after, true);
  const effects = effect?.gains.length
    ? [
        {
          ...effect,
          ...(!isOwn && { fault: each.subject }),
          ...(hasLightTraffic(context, each) &&
            each !== context.fix.fullSize?.each && { is_light: true as const }),
        },
      ]
    : [];
  return {
    intents: listIntents(choices),
    edits: scopeEdits(ordered, context.reduced?.extend),
    kind,
    before: before.run.result,
    after: after.run.result,
    neededBy: isOwn ? null : each.subject,
    effects,
    set: formatEdits(context, after.edits).set,
    command: recordRun(context, after).command,
  };
}
