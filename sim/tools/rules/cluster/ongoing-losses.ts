/** Recognises queues that are discarding messages right now. The API counts no drops, so they are inferred. */
import { formatCounted } from '../../../text/phrases.ts';
import type { QueueFacts } from '../../readers/management/facts.ts';
import { readNumber } from '../../readers/management/snapshot.ts';
import { isTemporaryName } from './scenario-data.ts';
import { rateText } from '../rate-text.ts';

export interface OngoingLoss {
  readonly limit: 'max-length' | 'message-ttl' | 'delivery-limit';
  /** A clause with the observed value: `about 2.6 messages/s are dropped`. */
  readonly text: string;
}

/** The limit of quorum queues that set none, in versions that have a default. */
export const DEFAULT_DELIVERY_LIMIT = 20;
const FULL_SHARE = 0.9;
/** Counters are not sampled at one instant, so smaller differences between them mean nothing. */
const VANISHING_SHARE_MIN = 0.15;
const DISCARDED_MIN = 5;
const DISCARDED_SHARE_MIN = 0.01;

export function isFull({ settings, backlog, bodyBytes, unacknowledged }: QueueFacts): boolean {
  const ready = (backlog ?? 0) - unacknowledged;
  const reaches = (amount: number, key: string): boolean =>
    amount >= FULL_SHARE * (readNumber(settings, key) ?? Infinity);
  return ready > 0 && (reaches(ready, 'max-length') || reaches(ready * (bodyBytes ?? 0), 'max-length-bytes'));
}

/** Messages per second that arrive, but are neither consumed nor added to the backlog; 0 if that may be noise. */
function computeVanishingRate({ rates }: QueueFacts): number {
  if (rates === null) return 0;
  const rate = rates.publish - rates.settle - Math.max(0, rates.growth);
  return rate > VANISHING_SHARE_MIN * rates.publish ? rate : 0;
}

/** The limit that keeps the backlog from growing, although consumers do not keep up; null if none does. */
export function findLimitInEffect(queue: QueueFacts): 'max-length' | 'message-ttl' | null {
  const { type, settings, backlog, unacknowledged, rates } = queue;
  if (type === 'stream' || computeVanishingRate(queue) === 0) return null;
  if (isFull(queue)) return 'max-length';
  // Messages expire only once the queue holds everything that arrives within one TTL.
  const ttlSeconds = (readNumber(settings, 'message-ttl') ?? Infinity) / 1_000;
  const arriving = Math.floor(0.7 * ttlSeconds * rates!.publish);
  // If consumers leave nothing waiting, the missing messages are those that they rejected.
  const isWaiting = (backlog ?? 0) > unacknowledged || rates!.deliver === 0;
  return isWaiting && (backlog ?? 0) >= arriving ? 'message-ttl' : null;
}

/** Messages that consumers gave up on for good; 0 if that may be noise. */
export function countDiscarded({ totals }: QueueFacts): number {
  if (totals === null) return 0;
  return totals.discarded >= Math.max(DISCARDED_MIN, DISCARDED_SHARE_MIN * totals.delivered)
    ? totals.discarded
    : 0;
}

/** Null unless the samples show that a limit is pushing messages out of the queue. */
export function describeEviction(queue: QueueFacts): string | null {
  const limit = findLimitInEffect(queue);
  const isRefusing = limit === 'max-length' && queue.settings['overflow'] === 'reject-publish';
  if (limit === null || isRefusing || !queue.isLosingInflow) return null;
  const why = queue.consumers === 0 ? 'nobody consumes them' : 'consumers do not keep up';
  return `about ${rateText(computeVanishingRate(queue), ' messages/s')} are dropped, because ${why}`;
}

/** Only for lasting queues without a dead-letter exchange. The checks of limits report these. */
export function findOngoingLoss(queue: QueueFacts, hasDefaultDeliveryLimit: boolean): OngoingLoss | null {
  const { name, type, settings, exclusive, autoDelete, totals } = queue;
  if (exclusive || autoDelete || isTemporaryName(name) || 'dead-letter-exchange' in settings) return null;
  const [limit, text] = [findLimitInEffect(queue), describeEviction(queue)];
  const isDropHead = limit !== 'max-length' || (settings['overflow'] ?? 'drop-head') === 'drop-head';
  if (limit !== null && text !== null && isDropHead) return { limit, text };
  const deliveries =
    readNumber(settings, 'delivery-limit') ?? (hasDefaultDeliveryLimit ? DEFAULT_DELIVERY_LIMIT : -1);
  const discarded = countDiscarded(queue);
  // A message that a consumer rejects at once is gone too, but without all those redeliveries.
  if (
    type !== 'quorum' ||
    deliveries <= 0 ||
    discarded === 0 ||
    totals!.redelivered < (discarded * deliveries) / 2
  )
    return null;
  return {
    limit: 'delivery-limit',
    text: `consumers keep requeueing messages, and about ${formatCounted(discarded, 'message')} have been dropped so far`,
  };
}
