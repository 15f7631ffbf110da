/**
 * Why a matrix recommends nothing, whichever configuration ranks first. For example, `autoheal` may lose the least in a
 * partition of 30 s, and the most in one of 90 s, so a matrix that has only run one length must not choose.
 */
import type { Scalar } from '../../analysis/result/result.ts';
import type { SweepCell } from '../../analysis/sweep/sweep.ts';
import { formatCounted, formatNumber, list } from '../../text/phrases.ts';
import { nameFaultKind } from '../words/fault-nouns.ts';

/** Runs that a choice depends on were not made. */
export type MissingRuns =
  /** `wasMapTried` is true if the scenario allowed no map. */
  | { readonly kind: 'one_length'; readonly wasMapTried: boolean }
  /** Ctrl-C came when `finished` of `total` configurations had run. */
  | { readonly kind: 'interrupted'; readonly finished: number; readonly total: number };

export type Objection =
  | MissingRuns
  /** The fix for the best configuration changes an axis of the matrix, which then has these values. */
  | { readonly kind: 'overruled'; readonly values: Readonly<Record<string, Scalar>> };

export function lacksRuns(objection: Objection | undefined): objection is MissingRuns {
  return objection?.kind === 'one_length' || objection?.kind === 'interrupted';
}

export function describeMissingRuns(missing: MissingRuns, cells: readonly SweepCell[]): string {
  if (missing.kind === 'interrupted') {
    const progress = `${formatNumber(missing.finished)} of ${formatCounted(missing.total, 'configuration')}`;
    return `The comparison was interrupted when ${progress} had run as written, so nothing is recommended.`;
  }
  const [noun, other] = new Set(cells.flatMap(({ fault }) => (fault ? nameFaultKind(fault.noun) : [])));
  return `Only the written ${other === undefined ? noun : 'faults'} ran, and another length can reverse the ranking, so nothing is recommended.`;
}

/** How to get the missing runs. Empty if the objection is about something else. */
export function listWaysOut(objection: Objection): readonly string[] {
  if (objection.kind !== 'one_length') return [];
  return [
    objection.wasMapTried
      ? 'Add its length to the matrix.'
      : 'A plain run of the file, without options, tries other lengths.',
  ];
}

export function describeOverruling(values: Readonly<Record<string, Scalar>>): string {
  const settings = Object.entries(values).map(([path, value]) => `${path} = ${String(value)}`);
  return `Use the fix below, with ${list(settings)}, instead of any configuration as it is.`;
}
