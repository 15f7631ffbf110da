/** Arranges the found steps as the rows of "Do this". */
import type { AdviceStep, StepMeasure } from '../../analysis/result/advice-steps.ts';
import type { BeforeAndAfter } from '../../analysis/result/claim.ts';
import type { Plan } from '../candidates/complete.ts';
import { type Edits, identifyEdit, identifyEdits, listChanges } from '../edits/edit.ts';
import { type GoalMeasure, isSmaller } from '../search/compare.ts';
import type { FoundCure } from '../search/cure.ts';
import { type CureStep, type FixCase, listNeededMoves } from '../search/fix-case.ts';
import { findFirst } from '../search/minimise.ts';
import { rateDisruption } from '../search/offers.ts';
import { disruptions, type DamageInCase } from '../search/search-terms.ts';
import { measureSizes } from '../search/sizes.ts';
import type { Steps, Trial } from '../trials/trials.ts';
import { listPatchedMoves, toStepMeasure, type CureContext } from './context.ts';
import { describeLocalGain } from './local-gain.ts';
import { isSameChange } from './step-parts.ts';

export interface CureRow {
  readonly role: NonNullable<AdviceStep['role']>;
  readonly measure: GoalMeasure;
  /** What the row adds. */
  readonly edits: Edits;
  /** The user's run with the rows so far; null if it was beyond the budget. */
  readonly trial: Trial | null;
  readonly applied: Edits;
  /** What the row is for, if the figures of no run show that. */
  readonly purpose?: string;
  /** The run for which it was added, without and with it. Null if that run no longer needs it. */
  readonly need: (BeforeAndAfter<Trial> & { readonly each: FixCase; readonly measure: StepMeasure }) | null;
}

interface StepGroup extends Pick<CureRow, 'role'> {
  readonly steps: readonly CureStep[];
}

export function* arrangeRows({ cure, options }: CureContext): Steps<readonly CureRow[]> {
  const { searcher } = cure;
  const patch = searcher.complete(listPatchedMoves(cure));
  const groups = gatherAlike(cure, yield* joinLuckyGroups(cure, joinOutbox(groupSteps(cure))));
  const rows: CureRow[] = [];
  for (const [nth, { role, steps }] of groups.entries()) {
    const soFar = nth === groups.length - 1 ? patch : searcher.complete(listMovesUpTo(groups, nth));
    const applied = identifyEdits(soFar) === identifyEdits(patch) ? patch : soFar;
    // Whoever skips an interim step still needs what the patch shares with it.
    const previous = rows.findLast((row) => role === 'interim' || row.role !== 'interim');
    const known = new Set(previous?.applied.map(identifyEdit));
    const edits = applied.filter((edit) => !known.has(identifyEdit(edit)));
    if (edits.length === 0) continue;
    const { damage, places } = steps[0]!;
    const before = rows.at(-1)?.trial ?? searcher.trials.baseline;
    const trial = yield* searcher.own.run(applied);
    const helpsOwnRun = lessens(before, trial, damage.measure);
    const each = helpsOwnRun ? searcher.own : steps[0]!.each;
    const localGain =
      places && trial && !helpsOwnRun && each === searcher.own
        ? describeLocalGain(places, damage.measure, { before, after: trial })
        : undefined;
    // The table itself shows what a step gains in the user's run.
    const isShown = options.omitsDetails === true && each === searcher.own;
    const need =
      role === 'interim' || isShown || each.isStatic ? null : yield* findNeed(patch, edits, { each, damage });
    rows.push({
      role,
      measure: damage.measure,
      edits,
      applied,
      need,
      ...(each.isStatic && { purpose: each.subject }),
      ...(localGain !== undefined && { purpose: localGain }),
      trial,
    });
  }
  return rows;
}

function rankSteps(steps: readonly CureStep[]): number {
  return disruptions.indexOf(rateDisruption(steps.flatMap(({ moves }) => moves.flat())));
}

/** A needless step is still worth making while a more disruptive one is being prepared. */
function groupSteps({ searcher, steps, hardening }: FoundCure): readonly StepGroup[] {
  // A later step may bring an earlier one along, as its companion.
  const isPatched = ({ moves }: CureStep, all: readonly CureStep[]): boolean => {
    const patch = searcher.complete(listNeededMoves(all));
    const [patched, paths] = [patch.map(identifyEdit), listChanges(patch).map(({ path }) => path)];
    return (
      moves.flat().some((edit) => patched.includes(identifyEdit(edit))) ||
      // More nodes extend a list of addresses, and do not make it needless.
      moves.flat().every(({ target }) => paths.includes(target))
    );
  };
  const ofCure = steps.flatMap((step, nth): StepGroup | [] => {
    if (step.isNeeded || isPatched(step, steps)) return { role: 'cure', steps: [step] };
    const later = rankSteps(steps.slice(nth + 1).filter(({ isNeeded }) => isNeeded));
    return step.each === searcher.own && later > rankSteps([step]) ? { role: 'interim', steps: [step] } : [];
  });
  const optional =
    hardening?.filter((step) => step.isNeeded || isPatched(step, [...steps, ...hardening])) ?? [];
  return [...ofCure, ...optional.map((step): StepGroup => ({ role: 'optional', steps: [step] }))];
}

/**
 * The same change for another queue or client is no further step, so it joins the first group that has it. Groups only
 * take from their own role, which decides whether a change is patched.
 */
function gatherAlike({ searcher }: FoundCure, given: readonly StepGroup[]): readonly StepGroup[] {
  let groups = given;
  const listEdits = (last: number): Edits => searcher.complete(listMovesUpTo(groups, last));
  const listAdded = (nth: number): Edits => {
    const known = nth === 0 ? [] : listEdits(nth - 1).map(identifyEdit);
    return listEdits(nth).filter((edit) => !known.includes(identifyEdit(edit)));
  };
  for (const [nth, { role, steps }] of given.entries()) {
    const taken = new Set<string>();
    // What has joined can bring companions that later groups have too.
    for (;;) {
      const added = listAdded(nth);
      const alike = groups
        .flatMap((later, index) => (index > nth && later.role === role ? listAdded(index) : []))
        .filter((edit) => added.some((own) => isSameChange(own, edit)) && !taken.has(identifyEdit(edit)));
      if (alike.length === 0) break;
      for (const edit of alike) taken.add(identifyEdit(edit));
      groups = groups.with(nth, { role, steps: [...groups[nth]!.steps, { ...steps[0]!, moves: [alike] }] });
    }
  }
  return groups;
}

/** An outbox republishes by itself, so nobody would write one after the other. */
function joinOutbox(groups: readonly StepGroup[]): readonly StepGroup[] {
  const find = (key: string, ...roles: readonly CureRow['role'][]) =>
    groups.find(
      ({ steps, role }) => roles.includes(role) && steps[0]!.moves.flat().every((edit) => edit.key === key),
    );
  const [republishing, outbox] = [find('republish_unconfirmed', 'cure', 'interim'), find('buffer', 'cure')];
  if (republishing === undefined || outbox === undefined) return groups;
  return groups
    .filter((group) => group !== outbox)
    .map((group) =>
      group === republishing ? { ...outbox, steps: [...group.steps, ...outbox.steps] } : group,
    );
}

/** Interim steps end with the most disruptive step of the cure that follows them. */
function listMovesUpTo(groups: readonly StepGroup[], last: number): Plan {
  const rankCure = (some: readonly StepGroup[]): number =>
    rankSteps(some.flatMap(({ role, steps }) => (role === 'cure' ? steps : [])));
  return groups
    .slice(0, last + 1)
    .filter(
      ({ role }, nth) =>
        role !== 'interim' || rankCure(groups.slice(nth, last + 1)) < rankCure(groups.slice(nth)),
    )
    .flatMap(({ steps }) => steps.flatMap(({ moves }) => moves));
}

/** A row must not show a zero that only a later step makes true of other seeds and lengths, so the two share a row. */
function* joinLuckyGroups(
  { searcher, goal }: FoundCure,
  given: readonly StepGroup[],
): Steps<readonly StepGroup[]> {
  let groups = given;
  for (const late of given) {
    const { damage, each } = late.steps[0]!;
    const inOwnRun = { damage, each: searcher.own };
    if (
      !goal.includes(damage) ||
      each === searcher.own ||
      each.check === 'other_node' ||
      each.judge !== undefined
    )
      continue;
    const earlier = groups.slice(0, groups.indexOf(late));
    const lucky = yield* findFirst(earlier, function* (group) {
      return !(yield* searcher.isLeft(listMovesUpTo(groups, groups.indexOf(group)), inOwnRun));
    });
    if (lucky === undefined) continue;
    const joined = { ...late, steps: [...(lucky.role === 'cure' ? lucky.steps : []), ...late.steps] };
    groups = groups.with(groups.indexOf(lucky), joined).filter((group) => group !== late);
  }
  return groups;
}

function* findNeed(
  patch: Edits,
  edits: Edits,
  { each, damage }: DamageInCase<FixCase>,
): Steps<CureRow['need']> {
  const before = yield* each.run(patch.filter((edit) => !edits.some(({ target }) => target === edit.target)));
  const after = before && (yield* each.run(patch));
  if (before === null || after === null || !lessens(before, after, damage.measure)) return null;
  return { before, after, each, measure: toStepMeasure(damage.measure, before) };
}

function lessens({ run: { result } }: Trial, after: Trial | null, measure: GoalMeasure): boolean {
  return (
    after !== null &&
    isSmaller(measure, measureSizes(result)[measure], measureSizes(after.run.result, result)[measure])
  );
}
