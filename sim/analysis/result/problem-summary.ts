/**
 * Sums up a run by its worst problem, so that many runs can be counted, rated and ordered without their details. A run
 * in which autoheal discards 260 confirmed messages is `{ kind: 'lost', reason: 'lost', confirmed: true }`. One that
 * ends with an unavailable queue is `{ kind: 'queue_down', waitCause: 'queue_down' }`.
 */
import { findSummedKind, type ProblemKind, rankKind } from './problem-order.ts';
import { waitCauseKinds } from './wait-cause.ts';
import type { Rating, WaitCauseKind } from './result.ts';
import type { JobReason } from './work.ts';

export interface ProblemSummary {
  /** `none`: nothing went wrong, or only slightly. */
  readonly kind: ProblemKind | 'none';
  /** For messages: why they ended so. */
  readonly reason?: JobReason;
  /** For messages: true if the broker had confirmed them. */
  readonly confirmed?: boolean;
  /** Present if a wait says more about the problem than its messages do. */
  readonly waitCause?: WaitCauseKind;
  /** True if lost messages were routed to several queues, and the others kept them. */
  readonly isInOneQueue?: true;
  /** True if stuck messages are in a running queue that has consumers. */
  readonly isHeldBack?: true;
  /** For `none`: true if messages arrived out of order, or if none was published. */
  readonly isOutOfOrder?: true;
  readonly isEmpty?: true;
}

/** A limit ended the run, so it may yet have lost messages. */
export const INCOMPLETE: ProblemSummary = { kind: 'incomplete' };

/** True if the messages are in a queue that is unavailable at the end. */
export function isStranded({ reason }: ProblemSummary): boolean {
  return reason === 'unreachable';
}

/** True if messages are gone, or confirmed ones are stranded. */
export function isLoss(problem: ProblemSummary): boolean {
  return problem.kind === 'lost' || (isStranded(problem) && problem.confirmed === true);
}

/** True if the publishers or callers know that their messages did not get through. */
export function isRefused({ kind, waitCause }: ProblemSummary): boolean {
  if (kind === 'none' || waitCause !== undefined) return false;
  return kind === 'unconfirmed' || findSummedKind(kind) === 'refused';
}

export function isUnroutable({ kind, reason }: ProblemSummary): boolean {
  return kind === 'unroutable' || (kind === 'dropped' && reason === 'unroutable');
}

export function isDuplicated({ kind }: ProblemSummary): boolean {
  return kind === 'duplicates' || kind === 'queued_twice';
}

/** Returns the wait that the problem amounts to. Stuck messages are not consumed, and a backlog is a long wait. */
export function findWaitKind(problem: ProblemSummary): WaitCauseKind | undefined {
  const { kind, waitCause, confirmed, isHeldBack } = problem;
  if (waitCause !== undefined) return waitCause;
  if (isStranded(problem)) return confirmed ? undefined : 'queue_down';
  if (kind === 'stuck' || kind === 'circling') return isHeldBack ? undefined : 'not_consumed';
  return kind === 'late' ? 'long_wait' : undefined;
}

/** `bad` if the broker has broken a promise, or if nobody can use the cluster or a queue any more. */
export function rateSummary(problem: ProblemSummary): Rating {
  const { kind, confirmed, isInOneQueue, waitCause } = problem;
  if (kind === 'none') return 'good';
  const breaksPromise = isLoss(problem) && confirmed === true && !isInOneQueue;
  return breaksPromise || waitCause === 'cluster_down' || waitCause === 'queue_down' ? 'bad' : 'unsure';
}

/** Negative if `a` is worse. */
export function compareSummaries(a: ProblemSummary, b: ProblemSummary): number {
  const [ofA, ofB] = [findPlace(a), findPlace(b)];
  return rankKind(ofA[0]) - rankKind(ofB[0]) || ofA[1] - ofB[1];
}

/** Undefined if there are none. */
export function findWorstSummary(problems: readonly ProblemSummary[]): ProblemSummary | undefined {
  return problems.toSorted(compareSummaries)[0];
}

/** A node that is down or a partition holds up no message by itself, so it ranks after stuck messages. */
const WAIT_PLACES: Readonly<Record<WaitCauseKind, ProblemKind>> = {
  cluster_down: 'cluster_down',
  queue_down: 'queue_down',
  cluster_split: 'partitioned',
  not_consumed: 'stuck',
  left_behind: 'stuck',
  not_published: 'not_recovered',
  node_down: 'not_recovered',
  partitioned: 'not_recovered',
  long_wait: 'wait',
};

/** The kind whose place it takes in the order of problems, and its rank among those that share that place. */
function findPlace(problem: ProblemSummary): readonly [ProblemKind | null, number] {
  const { kind, reason, confirmed, isInOneQueue, isOutOfOrder, isEmpty } = problem;
  const wait = findWaitKind(problem);
  if (wait !== undefined) return [WAIT_PLACES[wait], 1 + waitCauseKinds.indexOf(wait)];
  if (isStranded(problem)) return ['cluster_down', 0];
  if (isRefused(problem)) return ['nacked', 0];
  if (isUnroutable(problem)) return ['unroutable', 0];
  switch (kind) {
    case 'none':
      return [null, isOutOfOrder ? 0 : 1 + Number(isEmpty === true)];
    case 'lost':
      return [kind, isInOneQueue ? 1 : 2 * Number(!confirmed)];
    case 'dropped':
      return [kind, Number(reason === 'skipped')];
    case 'incomplete':
      return ['unconfirmed', 0];
    case 'circling':
      return ['stuck', 0];
    default:
      return [isDuplicated(problem) ? 'duplicates' : kind, 0];
  }
}
