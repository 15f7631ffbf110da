/** The kinds of headlines, with their order and their words. */
import type { Rating, HeadlineKind } from './result.ts';

interface HeadlineTraits {
  readonly rating: Rating;
  /** One or two words for people. Several kinds can share a label. */
  readonly label: string;
  /** Ends a sentence about runs. */
  readonly predicate: string;
}

/** In the order of `ordering.ts`, worst first. An undecided run may still have lost messages, so it precedes delays. */
const headlines: Readonly<Record<HeadlineKind, HeadlineTraits>> = {
  confirmed_lost: { rating: 'bad', label: 'Lost', predicate: 'lost confirmed messages' },
  lost_from_queue: {
    rating: 'unsure',
    label: 'Lost',
    predicate: 'lost messages from one of several queues',
  },
  unconfirmed_lost: { rating: 'unsure', label: 'Lost', predicate: 'lost unconfirmed messages' },
  dropped: { rating: 'unsure', label: 'Dropped', predicate: 'dropped messages unprocessed' },
  missed: { rating: 'unsure', label: 'Dropped', predicate: 'had a stream consumer skip messages' },
  unroutable: { rating: 'unsure', label: 'Dropped', predicate: 'discarded unroutable messages' },
  confirmed_unreachable: {
    rating: 'bad',
    label: 'Outage',
    predicate: 'left confirmed messages unreachable',
  },
  cluster_down: { rating: 'bad', label: 'Outage', predicate: 'left the cluster down' },
  queue_down: { rating: 'bad', label: 'Outage', predicate: 'left a queue down' },
  cluster_split: {
    rating: 'unsure',
    label: 'Split-brain',
    predicate: 'stranded data on one side of a split-brain',
  },
  held_back: { rating: 'unsure', label: 'Stuck', predicate: 'left messages stuck in a running queue' },
  not_consumed: { rating: 'unsure', label: 'Stuck', predicate: 'left messages unprocessed' },
  left_behind: { rating: 'unsure', label: 'Stuck', predicate: 'left messages in the old cluster' },
  not_published: { rating: 'unsure', label: 'Stalled', predicate: 'left publishers unable to send' },
  parked: { rating: 'unsure', label: 'Parked', predicate: 'parked messages unprocessed' },
  refused: {
    rating: 'unsure',
    label: 'Undelivered',
    predicate: 'had messages or calls that did not get through',
  },
  undecided: { rating: 'unsure', label: 'Inconclusive', predicate: 'hit a limit before finishing' },
  node_down: { rating: 'unsure', label: 'Outage', predicate: 'left a node down' },
  partitioned: { rating: 'unsure', label: 'Partitioned', predicate: 'left the cluster partitioned' },
  long_wait: { rating: 'unsure', label: 'Stalled', predicate: 'stalled clients' },
  duplicated: { rating: 'unsure', label: 'Duplicates', predicate: 'lost nothing but processed duplicates' },
  out_of_order: { rating: 'good', label: 'Nothing lost', predicate: 'lost nothing' },
  nothing_lost: { rating: 'good', label: 'Nothing lost', predicate: 'lost nothing' },
  nothing_published: { rating: 'good', label: 'No messages', predicate: 'published nothing' },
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

export const headlineKinds = Object.keys(headlines) as HeadlineKind[];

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
