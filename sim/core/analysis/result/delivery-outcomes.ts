import type { MessageOutcome } from '../../scenario/results.ts';
import { type ProblemKind, sortByProblem } from './problem-order.ts';

/** The adverse outcomes of the broker's deliveries, in the one order of problems. */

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
