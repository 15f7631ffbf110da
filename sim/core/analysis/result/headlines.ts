/** The kinds of headlines, with their order and their words. */
import { type ProblemKind, sortByProblem } from './problem-order.ts';
import type { Rating, HeadlineKind } from './result.ts';

interface HeadlineTraits {
  /** The kind of problem whose place it takes in the one order; null if nothing went wrong. */
  readonly ranksAs: ProblemKind | null;
  readonly rating: Rating;
  /** One or two words for people. Several kinds can share a label. */
  readonly label: string;
  /** Ends a sentence about runs. */
  readonly predicate: string;
}

/**
 * An undecided run may still have lost messages, so it precedes delays. An ending that holds up no message follows
 * those that are stuck.
 */
const headlines: Readonly<Record<HeadlineKind, HeadlineTraits>> = {
  confirmed_lost: { ranksAs: 'lost', rating: 'bad', label: 'Lost', predicate: 'lost confirmed messages' },
  lost_from_queue: {
    ranksAs: 'lost',
    rating: 'unsure',
    label: 'Lost',
    predicate: 'lost messages from one of several queues',
  },
  unconfirmed_lost: {
    ranksAs: 'lost',
    rating: 'unsure',
    label: 'Lost',
    predicate: 'lost unconfirmed messages',
  },
  dropped: {
    ranksAs: 'dropped',
    rating: 'unsure',
    label: 'Dropped',
    predicate: 'dropped messages unprocessed',
  },
  missed: {
    ranksAs: 'dropped',
    rating: 'unsure',
    label: 'Dropped',
    predicate: 'had a stream consumer skip messages',
  },
  unroutable: {
    ranksAs: 'unroutable',
    rating: 'unsure',
    label: 'Dropped',
    predicate: 'discarded unroutable messages',
  },
  confirmed_unreachable: {
    ranksAs: 'cluster_down',
    rating: 'bad',
    label: 'Outage',
    predicate: 'left confirmed messages unreachable',
  },
  cluster_down: {
    ranksAs: 'cluster_down',
    rating: 'bad',
    label: 'Outage',
    predicate: 'left the cluster down',
  },
  queue_down: { ranksAs: 'queue_down', rating: 'bad', label: 'Outage', predicate: 'left a queue down' },
  cluster_split: {
    ranksAs: 'partitioned',
    rating: 'unsure',
    label: 'Split-brain',
    predicate: 'stranded data on one side of a split-brain',
  },
  held_back: {
    ranksAs: 'stuck',
    rating: 'unsure',
    label: 'Stuck',
    predicate: 'left messages stuck in a running queue',
  },
  not_consumed: {
    ranksAs: 'stuck',
    rating: 'unsure',
    label: 'Stuck',
    predicate: 'left messages unprocessed',
  },
  left_behind: {
    ranksAs: 'stuck',
    rating: 'unsure',
    label: 'Stuck',
    predicate: 'left messages in the old cluster',
  },
  not_published: {
    ranksAs: 'not_recovered',
    rating: 'unsure',
    label: 'Stalled',
    predicate: 'left publishers unable to send',
  },
  parked: { ranksAs: 'parked', rating: 'unsure', label: 'Parked', predicate: 'parked messages unprocessed' },
  refused: {
    ranksAs: 'nacked',
    rating: 'unsure',
    label: 'Undelivered',
    predicate: 'had messages or calls that did not get through',
  },
  undecided: {
    ranksAs: 'unconfirmed',
    rating: 'unsure',
    label: 'Inconclusive',
    predicate: 'hit a limit before finishing',
  },
  node_down: { ranksAs: 'not_recovered', rating: 'unsure', label: 'Outage', predicate: 'left a node down' },
  partitioned: {
    ranksAs: 'not_recovered',
    rating: 'unsure',
    label: 'Partitioned',
    predicate: 'left the cluster partitioned',
  },
  long_wait: { ranksAs: 'wait', rating: 'unsure', label: 'Stalled', predicate: 'stalled clients' },
  duplicated: {
    ranksAs: 'duplicates',
    rating: 'unsure',
    label: 'Duplicates',
    predicate: 'lost nothing but processed duplicates',
  },
  out_of_order: { ranksAs: null, rating: 'good', label: 'Nothing lost', predicate: 'lost nothing' },
  nothing_lost: { ranksAs: null, rating: 'good', label: 'Nothing lost', predicate: 'lost nothing' },
  nothing_published: { ranksAs: null, rating: 'good', label: 'No messages', predicate: 'published nothing' },
};

/** Labels that replace that of the kind where a single run shows more. The manual lists both tables. */
export const SPECIFIC_LABELS = {
  outage: 'Outage',
  notRecovered: 'Not recovered',
  unfinished: 'Unfinished',
  blocked: 'Blocked',
  backlog: 'Backlog',
  unconfirmed: 'Unconfirmed',
  neverSent: 'Never sent',
  returned: 'Returned',
  timedOut: 'Timed out',
  callsFailed: 'Calls failed',
  unroutable: 'Unroutable',
  contained: 'Contained',
  recovered: 'Recovered',
  atRisk: 'At risk',
  inconclusive: 'Inconclusive',
};

/** Worst first. */
export const headlineKinds = sortByProblem(
  Object.keys(headlines) as HeadlineKind[],
  (kind) => headlines[kind].ranksAs,
);

/** The headline kind in one or two words, for people. */
export function getHeadlineLabel(kind: HeadlineKind): string {
  return headlines[kind].label;
}

/** What runs of this kind did, such as `lost confirmed messages`. */
export function getHeadlinePredicate(kind: HeadlineKind): string {
  return headlines[kind].predicate;
}

/** Compares two kinds. The result is below zero if `a` is worse. */
export function compareKinds(a: HeadlineKind, b: HeadlineKind): number {
  return headlineKinds.indexOf(a) - headlineKinds.indexOf(b);
}

/** The worst kind in a set of results; null for an empty set. */
export function findWorstKind(kinds: Iterable<HeadlineKind>): HeadlineKind | null {
  const all = new Set(kinds);
  return headlineKinds.find((kind) => all.has(kind)) ?? null;
}

export function getRating(kind: HeadlineKind): Rating {
  return headlines[kind].rating;
}

/** True if messages are gone, or unreachable. */
export function isLoss(kind: HeadlineKind): boolean {
  return ['confirmed_lost', 'confirmed_unreachable', 'unconfirmed_lost', 'lost_from_queue'].includes(kind);
}

/** The colour of a row: `good` if nothing was lost and all expectations held, `bad` if neither is so. */
export function rateRow(isLossy: boolean, hasHeld: boolean): Rating {
  if (isLossy) return hasHeld ? 'unsure' : 'bad';
  return hasHeld ? 'good' : 'unsure';
}
