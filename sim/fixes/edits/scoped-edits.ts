/**
 * Carries the edits of a fix over to the user's scenario, if the search has run only some of its queues. An edit of
 * "orders-1" then stands for one of each of 200 similar queues.
 */
import { type Change, formatChange } from './change.ts';
import { type Edit, type Edits, listChanges, mergeEdits } from './edit.ts';
import { type Representatives, expandChanges } from './representatives.ts';

interface ScopedEdit extends Edit {
  /** What it becomes in the user's scenario. Absent if it stays as it is. */
  readonly extendedTo?: Edits;
}

export type ScopedEdits = readonly ScopedEdit[];

export function scopeEdits(edits: Edits, extend: ((edits: Edits) => Edits) | undefined): ScopedEdits {
  return edits.map((edit) => {
    const extendedTo = extend?.([edit]) ?? [edit];
    return extendedTo[0] === edit ? edit : { ...edit, extendedTo };
  });
}

export function extendEdits(edits: ScopedEdits): Edits {
  return mergeEdits(...edits.map((edit) => edit.extendedTo ?? [edit]));
}

/** The overrides that make the edits in the user's scenario. */
export function listScopedChanges(
  edits: ScopedEdits,
  representatives: Representatives | undefined,
): readonly Change[] {
  const tested = listChanges(extendEdits(edits));
  return representatives === undefined ? tested : expandChanges(representatives, tested);
}

/** The same as arguments of `--set`. */
export function formatSet(
  edits: ScopedEdits,
  representatives: Representatives | undefined,
): readonly string[] {
  return listScopedChanges(edits, representatives).map(formatChange);
}
