/** Arranges the found steps as the rows of "Do this". It is safe to stop after any row. */
import type { AdviceStep } from '../../analysis/result/advice-steps.ts';
import type { Plan } from '../candidates/complete.ts';
import { type Edits, identifyEdit } from '../edits/edit.ts';
import { type CureStep, listMoves } from '../search/choose-steps.ts';
import { compareSizes } from '../search/compare.ts';
import type { FixSearcher } from '../search/searcher.ts';
import type { Steps, Trial } from '../trials/trials.ts';
import { type CureContext, listPatchedMoves } from './context.ts';
import { isSameChange } from './step-parts.ts';

export interface CureRow {
  readonly role: NonNullable<AdviceStep['role']>;
  /** The steps that it joins. The first one says what it is for. */
  readonly steps: readonly CureStep[];
  /** What the row adds. */
  readonly edits: Edits;
  /** The edits of all rows so far. */
  readonly applied: Edits;
  /** The user's run with those; null if it was beyond the budget. */
  readonly trial: Trial | null;
}

export function* arrangeRows({ cure }: CureContext): Steps<readonly CureRow[]> {
  const { searcher, steps, hardening } = cure;
  const required = yield* arrangeRole(searcher, 'cure', [], steps);
  const optional = yield* arrangeRole(searcher, 'optional', listMoves(steps), hardening?.steps ?? []);
  // The runs of the evidence have the edits in this order.
  const patch = searcher.complete(listPatchedMoves(cure));
  return [...required, ...optional].map((row, nth, { length }) =>
    nth === length - 1 ? { ...row, applied: patch } : row,
  );
}

function* arrangeRole(
  searcher: FixSearcher,
  role: CureRow['role'],
  base: Plan,
  all: readonly CureStep[],
): Steps<readonly CureRow[]> {
  const groups = gatherAlike(searcher, base, all);
  const rows: CureRow[] = [];
  let unsafe: readonly CureStep[] = [];
  for (const [nth, group] of groups.entries()) {
    const isLast = nth === groups.length - 1;
    const applied = searcher.complete([
      ...base,
      ...listMoves(isLast ? all : groups.slice(0, nth + 1).flat()),
    ]);
    const known = new Set((rows.at(-1)?.applied ?? searcher.complete(base)).map(identifyEdit));
    const edits = applied.filter((edit) => !known.has(identifyEdit(edit)));
    if (edits.length === 0) continue;
    const trial = yield* searcher.own.run(applied);
    // A step that loses more messages than the scenario as written shares its number with the next one.
    if (!isLast && trial !== null && losesMore(searcher.trials.baseline, trial)) {
      unsafe = [...unsafe, ...group];
      continue;
    }
    rows.push({ role, steps: [...unsafe, ...group], edits, applied, trial });
    unsafe = [];
  }
  return rows;
}

/** The same change for another queue or client is no further step, so it joins the first group that has it. */
function gatherAlike(
  searcher: FixSearcher,
  base: Plan,
  steps: readonly CureStep[],
): readonly (readonly CureStep[])[] {
  const groups: CureStep[][] = [];
  const listEdits = (count: number): Edits =>
    searcher.complete([...base, ...listMoves(groups.slice(0, count).flat())]);
  const listAdded = (nth: number): Edits => {
    const known = listEdits(nth).map(identifyEdit);
    return listEdits(nth + 1).filter((edit) => !known.includes(identifyEdit(edit)));
  };
  for (const step of steps) {
    groups.push([step]);
    // What has joined an earlier group can bring companions that the new one has too.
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
  return compareSizes('lost', before.result.work.gone, after.result.work.gone) > 0;
}
