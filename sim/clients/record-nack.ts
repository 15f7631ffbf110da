/** The record of a nack that has reached its publisher. */
import type { Journal } from '../kernel/journal.ts';
import type { RecordNumber } from '../kernel/record-values.ts';
import type { BasicNack } from '../rabbitmq/broker/amqp/message-methods.ts';
import { refusedByQueue } from '../world/records/announcements.ts';
import { nacked } from '../world/records/messages.ts';
import type { ClientId, NodeId } from '../world/records/names.ts';

export type NackCause = Pick<BasicNack, 'because' | 'queueId'>;

export function recordNack(
  journal: Journal,
  publisher: ClientId,
  sequence: number,
  node: NodeId,
  { because, queueId }: NackCause,
): RecordNumber {
  if (queueId !== undefined) journal.announce(refusedByQueue, { queue: queueId });
  return journal.record(nacked, { workload: publisher, message: { publisher, sequence }, node, because });
}
