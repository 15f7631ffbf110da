/** Arranges the steps of a fix as the rows of "Do this". It is safe to stop after any row. */
import type { AdviceStep } from '../../analysis/result/advice-steps.ts';
import type { Plan } from '../candidates/complete.ts';
import { type Edits, identifyEdit } from '../edits/edit.ts';
import { type FixStep, listMoves } from '../search/choose-steps.ts';
import { compareStep } from '../search/compare.ts';
import type { FixSearcher } from '../search/searcher.ts';
import type { Steps, Trial } from '../trials/trials.ts';
import { type FixContext, listPatchedMoves } from './context.ts';
import { isSameChange } from '../edits/same-change.ts';

export interface FixRow {
  readonly role: NonNullable<AdviceStep['role']>;
  /** The steps that the row joins. The first one gives the row its purpose. */
  readonly steps: readonly FixStep[];
  /** What the row adds. */
  readonly edits: Edits;
  /** The edits of all rows so far. */
  readonly applied: Edits;
  /** The user's run with `applied`; null if it was beyond the budget. */
  readonly trial: Trial | null;
}

export function* arrangeRows({ fix }: FixContext): Steps<readonly FixRow[]> {
  const { searcher, steps, hardening } = fix;
  const required = yield* arrangeRole(searcher, 'cure', [], steps);
  const optional = yield* arrangeRole(searcher, 'optional', listMoves(steps), hardening?.steps ?? []);
  // The last row gets the edits in the order of the patch, because the other runs were made in that order.
  const patch = searcher.complete(listPatchedMoves(fix));
  return [...required, ...optional].map((row, nth, { length }) =>
    nth === length - 1 ? { ...row, applied: patch } : row,
  );
}

function* arrangeRole(
  searcher: FixSearcher,
  role: FixRow['role'],
  base: Plan,
  all: readonly FixStep[],
): Steps<readonly FixRow[]> {
  const groups = gatherAlike(searcher, base, all);
  const rows: FixRow[] = [];
  let unsafe: readonly FixStep[] = [];
  for (const [nth, group] of groups.entries()) {
    const isLast = nth === groups.length - 1;
    const applied = searcher.complete([
      ...base,
      ...listMoves(isLast ? all : groups.slice(0, nth + 1).flat()),
    ]);
    const appliedEditIds = new Set((rows.at(-1)?.applied ?? searcher.complete(base)).map(identifyEdit));
    const edits = applied.filter((edit) => !appliedEditIds.has(identifyEdit(edit)));
    if (edits.length === 0) continue;
    const trial = yield* searcher.own.run(applied);
    // A step that loses more messages than the run as written is merged into the next row, so nobody stops there.
    if (!isLast && trial !== null && losesMore(searcher.trials.baseline, trial)) {
      unsafe = [...unsafe, ...group];
      continue;
    }
    rows.push({ role, steps: [...unsafe, ...group], edits, applied, trial });
    unsafe = [];
  }
  return rows;
}

/** Makes a group for each step. An edit that repeats an earlier change for another entry joins that group. */
function gatherAlike(
  searcher: FixSearcher,
  base: Plan,
  steps: readonly FixStep[],
): readonly (readonly FixStep[])[] {
  const groups: FixStep[][] = [];
  const listEdits = (count: number): Edits =>
    searcher.complete([...base, ...listMoves(groups.slice(0, count).flat())]);
  const listAdded = (nth: number): Edits => {
    const earlierEditIds = listEdits(nth).map(identifyEdit);
    return listEdits(nth + 1).filter((edit) => !earlierEditIds.includes(identifyEdit(edit)));
  };
  for (const step of steps) {
    groups.push([step]);
    // Each edit joins only one earlier group, although its companions can make it match a later one too.
    const moved = new Set<string>();
    for (let nth = 0; nth < groups.length - 1; nth += 1) {
      const added = listAdded(nth);
      const alike = listAdded(groups.length - 1).filter(
        (edit) => added.some((own) => isSameChange(own, edit)) && !moved.has(identifyEdit(edit)),
      );
      for (const edit of alike) moved.add(identifyEdit(edit));
      if (alike.length > 0) groups[nth]!.push({ ...step, moves: [alike] });
    }
  }
  return groups;
}

function losesMore({ run: before }: Trial, { run: after }: Trial): boolean {
  return compareStep('lost', before.result.work.gone, after.result.work.gone) > 0;
}
