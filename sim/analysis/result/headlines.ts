/** The kinds of headlines, with their order and their rating. */
import type { Headline, HeadlineKind, Rating } from './result.ts';
import { type ProblemKind, sortByProblem } from './problem-order.ts';

interface HeadlineTraits {
  /** The kind of problem whose place it takes in the one order; null if nothing went wrong. */
  readonly ranksAs: ProblemKind | null;
  readonly rating: Rating;
}

/**
 * An undecided run may still have lost messages, so it precedes delays. An ending that holds up no message ranks after
 * stuck messages.
 */
const headlines: Readonly<Record<HeadlineKind, HeadlineTraits>> = {
  confirmed_lost: { ranksAs: 'lost', rating: 'bad' },
  lost_from_queue: {
    ranksAs: 'lost',
    rating: 'unsure',
  },
  unconfirmed_lost: {
    ranksAs: 'lost',
    rating: 'unsure',
  },
  dropped: {
    ranksAs: 'dropped',
    rating: 'unsure',
  },
  missed: {
    ranksAs: 'dropped',
    rating: 'unsure',
  },
  unroutable: {
    ranksAs: 'unroutable',
    rating: 'unsure',
  },
  confirmed_unreachable: {
    ranksAs: 'cluster_down',
    rating: 'bad',
  },
  cluster_down: {
    ranksAs: 'cluster_down',
    rating: 'bad',
  },
  queue_down: { ranksAs: 'queue_down', rating: 'bad' },
  cluster_split: {
    ranksAs: 'partitioned',
    rating: 'unsure',
  },
  held_back: {
    ranksAs: 'stuck',
    rating: 'unsure',
  },
  not_consumed: {
    ranksAs: 'stuck',
    rating: 'unsure',
  },
  left_behind: {
    ranksAs: 'stuck',
    rating: 'unsure',
  },
  not_published: {
    ranksAs: 'not_recovered',
    rating: 'unsure',
  },
  parked: { ranksAs: 'parked', rating: 'unsure' },
  refused: {
    ranksAs: 'nacked',
    rating: 'unsure',
  },
  undecided: {
    ranksAs: 'unconfirmed',
    rating: 'unsure',
  },
  node_down: { ranksAs: 'not_recovered', rating: 'unsure' },
  partitioned: {
    ranksAs: 'not_recovered',
    rating: 'unsure',
  },
  long_wait: { ranksAs: 'wait', rating: 'unsure' },
  duplicated: {
    ranksAs: 'duplicates',
    rating: 'unsure',
  },
  out_of_order: { ranksAs: null, rating: 'good' },
  nothing_lost: { ranksAs: null, rating: 'good' },
  nothing_published: { ranksAs: null, rating: 'good' },
};

/** Worst first. */
export const headlineKinds = sortByProblem(
  Object.keys(headlines) as HeadlineKind[],
  (kind) => headlines[kind].ranksAs,
);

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

/** The kind under which a run is counted. `unconfirmed_lost` also covers messages that are not lost. */
export function classifyHeadline({ kind, level }: Pick<Headline, 'kind' | 'level'>): HeadlineKind {
  if (kind !== 'unconfirmed_lost' || level === undefined || level === 'gone') return kind;
  return level === 'unfinished' ? 'queue_down' : 'refused';
}
