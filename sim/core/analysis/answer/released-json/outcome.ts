/**
 * Counts the messages with each fate, and finds the worst fate, for the released `outcome` field. It reads only metrics
 * that every released result has, so that it also works on stored results.
 */
import { createZeroCounts, type DistinctCounts } from '../../result/counts.ts';
import type {
  CauseSummary,
  HeadlineKind,
  MessageMetrics,
  OutcomeKind,
  StoredResult,
  Verdict,
} from '../../result/result.ts';

/** The number of messages with each fate. No message counts under two fates. */
export interface Ends {
  /** True if `published` and `confirmed` add up the stages of a chain, so that no sentence should state them. */
  readonly hasStages?: boolean;
  readonly published: number;
  readonly confirmed: number;
  /** Confirmed messages that are gone. */
  readonly confirmedLost: number;
  /** Confirmed messages in an unavailable queue. */
  readonly confirmedUnreachable: number;
  /** Messages in a queue that works, but gives them to no consumer. */
  readonly heldBack: number;
  readonly unconfirmedLost: number;
  /** Messages that one queue lost and another queue had, too. */
  readonly lostFromQueue: number;
  /** Messages that a limit, a time to live, a rejection or a purge ended, and that no consumer has handled. */
  readonly dropped: number;
  /** Messages in `dropped` that the delivery limit of a quorum queue ended. From 4.0 on, each has a limit. */
  readonly droppedByDeliveryLimit: number;
  /** Deliveries that consumers rejected without requeueing, and that no dead-letter exchange took. */
  readonly rejected: number;
  readonly returned: number;
  /** Messages that no queue was meant to take. */
  readonly unroutable: number;
  /** Messages that were still in their queues when the workloads ended. */
  readonly waiting: number;
  /** Messages that a consumer of a stream skipped, and that others can still read. */
  readonly missed: number;
  readonly duplicated: number;
  /** Messages that wait in a queue in several copies. */
  readonly waitingTwice: number;
  readonly outOfOrder: number;
}

/** The worst fate in a run, and the number of messages with this fate. */
export interface WorstEnd {
  readonly kind: OutcomeKind;
  readonly messages: number;
  readonly of: number;
}

export function countEnds(
  messages: MessageMetrics,
  causes: readonly Pick<CauseSummary, 'outcome' | 'confirmed'>[],
  { duplicated = messages.duplicated, waiting }: DistinctCounts = {},
): Ends {
  const stuck = causes
    .filter(({ outcome }) => outcome === 'stuck')
    .reduce((sum, { confirmed }) => sum + confirmed, 0);
  // Messages that are held back count as stuck, too, but they are not unreachable.
  const unreachable = messages.held_back > 0 ? messages.unreachable : stuck;
  const confirmedUnreachable = Math.min(stuck, unreachable, messages.confirmed_lost);
  const { published, confirmed, drained, returned } = messages;
  const lost = messages.confirmed_lost + messages.unconfirmed_lost;
  const unseen = Math.max(
    0,
    published -
      messages.delivered_unique -
      drained -
      returned -
      messages.rolled_back -
      messages.unroutable -
      lost,
  );
  const ended = messages.expired + messages.dropped_by_limit + messages.rejected + messages.purged;
  const droppedUnseen = Math.min(ended - messages.dropped_after_return, unseen);
  return {
    published,
    confirmed,
    confirmedLost: messages.confirmed_lost - confirmedUnreachable,
    confirmedUnreachable,
    heldBack: messages.held_back,
    unconfirmedLost: messages.unconfirmed_lost,
    lostFromQueue: messages.lost_from_queue,
    // `droppedUnseen` never reached a consumer. A consumer got the other three, but could not handle them.
    dropped:
      droppedUnseen +
      messages.dropped_by_delivery_limit +
      messages.dropped_in_circles +
      messages.dropped_after_return,
    droppedByDeliveryLimit: messages.dropped_by_delivery_limit,
    rejected: messages.rejected,
    returned,
    unroutable: messages.unroutable,
    waiting: waiting ?? drained + Math.max(0, unseen - droppedUnseen - messages.dead_lettered),
    missed: messages.missed,
    duplicated,
    waitingTwice: messages.waiting_twice,
    outOfOrder: messages.out_of_order,
  };
}

export function findWorstEnd(ends: Ends, verdict: Verdict): WorstEnd {
  const { published, confirmed } = ends;
  if (verdict === 'unknown') return { kind: 'undecided', messages: 0, of: published };
  return (
    findWorstImpact(ends) ?? {
      kind: published === 0 ? 'nothing_published' : 'nothing_lost',
      messages: 0,
      of: confirmed,
    }
  );
}

export function findWorstImpact(ends: Ends): WorstEnd | null {
  return listAdverseFates(ends)[0] ?? null;
}

/** Each adverse fate that occurs, the worst first. */
function listAdverseFates(ends: Ends): readonly WorstEnd[] {
  const { published, confirmed, returned, unroutable } = ends;
  const hasReachedNobody = unroutable + returned >= published;
  const impacts: readonly WorstEnd[] = [
    { kind: 'confirmed_lost', messages: ends.confirmedLost, of: confirmed },
    { kind: 'confirmed_unreachable', messages: ends.confirmedUnreachable, of: confirmed },
    { kind: 'held_back', messages: ends.heldBack, of: published },
    { kind: 'unconfirmed_lost', messages: ends.unconfirmedLost, of: published },
    { kind: 'lost_from_queue', messages: ends.lostFromQueue, of: published },
    { kind: 'dropped', messages: ends.dropped, of: published },
    { kind: 'missed', messages: ends.missed, of: published },
    { kind: 'duplicated', messages: ends.duplicated || ends.waitingTwice, of: published },
    { kind: 'unroutable', messages: hasReachedNobody ? unroutable : 0, of: published },
    { kind: 'out_of_order', messages: ends.outOfOrder, of: published },
  ];
  return impacts.filter(({ messages }) => messages > 0);
}

/** The headline kind of a stored result, whichever version wrote it. */
export function readHeadlineKind({
  headline,
  outcome,
  messages,
  causes,
  verdict,
}: Pick<StoredResult, 'headline' | 'outcome' | 'messages' | 'causes' | 'verdict'>): HeadlineKind {
  return (
    headline?.kind ??
    outcome?.kind ??
    findWorstEnd(countEnds({ ...createZeroCounts(), ...messages }, causes), verdict).kind
  );
}
