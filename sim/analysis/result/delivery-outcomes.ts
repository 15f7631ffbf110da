/** Ranks the bad outcomes of the broker's deliveries, in the order of `problem-order.ts`. */
import type { MessageOutcome } from '../../scenario/results.ts';
import { type ProblemKind, sortByProblem, rankKind } from './problem-order.ts';

const KINDS: Readonly<Record<MessageOutcome, ProblemKind | null>> = {
  lost: 'lost',
  missed: 'dropped',
  stuck: 'stuck',
  duplicated: 'duplicates',
  reordered: null,
};

/** Worst first. */
export const deliveryOutcomes = sortByProblem(
  Object.keys(KINDS) as MessageOutcome[],
  (outcome) => KINDS[outcome],
);

/**
 * Ranks an outcome, with 0 for the worst. A missing message ranks as unconfirmed if the broker had not confirmed it.
 */
export function rankDelivery(outcome: MessageOutcome, isConfirmed: boolean): number {
  const isMissing = outcome === 'lost' || outcome === 'stuck';
  return rankKind(isMissing && !isConfirmed ? 'unconfirmed' : KINDS[outcome]);
}
