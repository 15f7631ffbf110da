/**
 * Classifies the errors with which RabbitMQ closes channels and connections. AMQP has few codes, so only RabbitMQ's own
 * text tells most of them apart. No other part of the analysis looks into that text.
 */

export interface BrokerReply {
  readonly code: number;
  readonly text: string;
}

export type ReplyKind =
  | 'exclusive_queue'
  | 'exclusive_consumer'
  | 'consumer_timeout'
  | 'no_local_replica'
  | 'metadata_timeout'
  | 'deprecated_feature'
  | 'other';

const ACCESS_REFUSED = 403;
const RESOURCE_LOCKED = 405;
const INTERNAL_ERROR = 541;

export function classifyReply({ code, text }: BrokerReply): ReplyKind {
  if (code === RESOURCE_LOCKED) return 'exclusive_queue';
  if (code === ACCESS_REFUSED && text.includes('in exclusive use')) return 'exclusive_consumer';
  if (code === INTERNAL_ERROR && text.includes('is deprecated')) return 'deprecated_feature';
  if (code === INTERNAL_ERROR && text.includes('due to timeout')) return 'metadata_timeout';
  if (text.includes('delivery acknowledgement on channel')) return 'consumer_timeout';
  if (text.includes('does not have a running replica')) return 'no_local_replica';
  return text.includes('metadata store') ? 'metadata_timeout' : 'other';
}

/** True if another client has the queue to itself. */
export function isLock(reply: BrokerReply): boolean {
  const kind = classifyReply(reply);
  return kind === 'exclusive_queue' || kind === 'exclusive_consumer';
}

/** The argument in which a declaration differs from the existing queue; undefined for other errors. */
export function findInequivalentArgument({ text }: BrokerReply): string | undefined {
  return /inequivalent arg '([^']+)'/.exec(text)?.[1];
}
