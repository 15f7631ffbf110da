import { preconditionFailed, formatQueue } from '../../broker/errors.ts';
import type { QueueRecord } from '../../broker/queue-record.ts';
import type { ChannelError } from '../../broker/errors.ts';

/** The error for a queue with properties that quorum queues and streams do not support (QQ-1), or null. */
export function checkReplicatedProperties(record: QueueRecord): ChannelError | null {
  const invalid = (property: string): ChannelError =>
    preconditionFailed(`invalid property '${property}' for ${formatQueue(record.name)}`);
  if (record.autoDelete) return invalid('auto-delete');
  if (record.exclusiveOwner !== null) return invalid('exclusive-owner');
  return record.durable ? null : invalid('non-durable');
}
