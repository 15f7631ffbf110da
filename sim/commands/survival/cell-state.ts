/** The state of a cell, from which its mark, the counts and the verdict follow. */
import type { Verdict } from '../../analysis/result/result.ts';
import { formatCounted } from '../../text/phrases.ts';

/**
 * Worst first. `not_applied`: the fault did not happen as stated, met no traffic, or its run did not end or met a
 * known gap. `accepted`: it did damage that the file allows.
 */
export const cellStates = ['failed', 'not_applied', 'accepted', 'passed'] as const;
export type CellState = (typeof cellStates)[number];

export const cellVerdicts: Readonly<Record<CellState, Verdict>> = {
  failed: 'failed',
  not_applied: 'unknown',
  accepted: 'passed',
  passed: 'passed',
};

/** `survives 11 faults, 3 accepted`, or `does not survive 1 of 14 faults, 3 accepted`. */
export function formatSurvived(states: readonly CellState[]): string {
  const count = (state: CellState): number => states.filter((each) => each === state).length;
  const all = formatCounted(states.length, 'fault');
  const survived =
    count('not_applied') > 0 ? `only ${count('passed')} of ${all}` : formatCounted(count('passed'), 'fault');
  const others = (['accepted', 'not_applied'] as const)
    .filter((state) => count(state) > 0)
    .map((state) => `${count(state)} ${state === 'not_applied' ? 'inconclusive' : state}`);
  const outcome =
    count('failed') > 0 ? `does not survive ${count('failed')} of ${all}` : `survives ${survived}`;
  return [outcome, ...others].join(', ');
}
