/**
 * Errors with which a broker refuses a request. The texts are RabbitMQ's, because applications compare them. The name
 * of the reply code is put in front when the error is sent.
 */
import type { RecordNumber } from '../../kernel/record-values.ts';
import type { CitedSettings } from '../../world/records/reasons.ts';
import { toPlainName, getVhost } from '../../world/records/resource-name.ts';
import type { QueueRecord } from './queue-record.ts';

/** A failure that closes the channel: AMQP reply code and RabbitMQ's text. */
export interface ChannelError {
  readonly code: number;
  readonly text: string;
  /** The reason why a queue was not deleted. Commands use it, because they have texts of their own. */
  readonly reason?: 'in_use' | 'not_empty';
  /** The queue that is missing or unavailable, for the journal. */
  readonly queue?: string;
  /** Likewise, the exchange that is missing. */
  readonly exchange?: string;
  /** The record of its cause, for the journal. */
  readonly because?: RecordNumber;
  /** The node's settings that led to it. The channel cites them. */
  readonly settings?: CitedSettings;
  /** The method that the client is told has failed. Absent: whatever the channel is handling. */
  readonly during?: string;
}

/** The error with which a connection ends after one of its channels has crashed. */
export const CHANNEL_CRASHED: ChannelError = { code: 541, text: '', during: 'crash' };

/** The upper limit for the setting `max_message_size`. */
export const LARGEST_MESSAGE_BYTES = 536_870_912;

/** RabbitMQ's text for a queue. Here and below, `name` is the broker's full name, with the virtual host. */
export function formatQueue(name: string): string {
  return `queue '${toPlainName(name)}' in vhost '${getVhost(name)}'`;
}

export function formatExchange(name: string): string {
  return `exchange '${toPlainName(name)}' in vhost '${getVhost(name)}'`;
}

/** The Erlang name of a node, as RabbitMQ shows it. The simulator names nodes by their hosts. */
function formatNode(node: string): string {
  return `rabbit@${node}`;
}

export function accessRefused(text: string): ChannelError {
  return { code: 403, text };
}

export function notFound(text: string): ChannelError {
  return { code: 404, text };
}

export function preconditionFailed(text: string): ChannelError {
  return { code: 406, text };
}

function unavailable(queue: string, text: string): ChannelError {
  return { code: 404, text, queue };
}

export function queueNotFound(name: string): ChannelError {
  return unavailable(name, `no ${formatQueue(name)}`);
}

export function exchangeNotFound(name: string): ChannelError {
  return { ...notFound(`no ${formatExchange(name)}`), exchange: name };
}

/** The error for a durable queue without a live record (BRK-14). */
export function homeNodeDown(record: QueueRecord): ChannelError {
  const home = record.pid === null ? 'undefined' : formatNode(record.pid.node);
  return unavailable(
    record.name,
    `home node '${home}' of durable ${formatQueue(record.name)} is down or inaccessible`,
  );
}

/** The error after the last retry of an operation on a queue without a leader (MIR-45). */
export function operationTimedOut(name: string): ChannelError {
  return unavailable(name, `failed to perform operation on ${formatQueue(name)} due to timeout`);
}

export function queueStopped(name: string): ChannelError {
  return unavailable(name, `${formatQueue(name)} process is stopped by supervisor`);
}

export function queueCrashed(name: string): ChannelError {
  return unavailable(name, `${formatQueue(name)} has crashed and failed to restart`);
}

/** The error for an exclusive queue of another connection (BRK-16). */
export function resourceLocked(name: string): ChannelError {
  return {
    code: 405,
    text:
      `cannot obtain exclusive access to locked ${formatQueue(name)}. It could be originally declared on ` +
      `another connection or the exclusive property value does not match that of the original declaration.`,
  };
}

/** The error for `queue.delete` with if-unused on a queue that has consumers. */
export function queueInUse(name: string): ChannelError {
  return { ...preconditionFailed(`${formatQueue(name)} in use`), reason: 'in_use' };
}

/** The error for `queue.delete` with if-empty on a queue that has messages. */
export function queueNotEmpty(name: string): ChannelError {
  return { ...preconditionFailed(`${formatQueue(name)} not empty`), reason: 'not_empty' };
}

/** The error for a queue that has an exclusive consumer (BRK-38). */
export function exclusivelyConsumed(name: string): ChannelError {
  return accessRefused(`${formatQueue(name)} in exclusive use`);
}

/** The error for a prefetch limit of the whole channel on a queue type that does not support such limits (QQ-1). */
export function noGlobalQos(name: string): ChannelError {
  return { code: 540, text: `${formatQueue(name)} does not support global qos` };
}

/** The error for `basic.get` on a queue with a single active consumer, which must get the messages (BRK-38). */
export function getFromSingleActive(name: string, isTypeBinary: boolean): ChannelError {
  const type = isTypeBinary ? '<<"quorum">>' : 'quorum';
  return {
    code: 405,
    text:
      `cannot obtain access to locked ${formatQueue(name)}. basic.get operations are not supported by ${type} ` +
      `queues with single active consumer`,
  };
}

/** The error for an argument that must be the name of an exchange. `resource` is the text for its owner. */
export function notAnExchangeName(resource: string, argument: string, type: string): ChannelError {
  return preconditionFailed(`invalid type '${type}' for arg '${argument}' in ${resource}`);
}

export function reservedName(kind: 'queue' | 'exchange', name: string): ChannelError {
  return accessRefused(`${kind} name '${toPlainName(name)}' contains reserved prefix 'amq.*'`);
}

/** The error for a publish that exceeds `max_message_size` (BRK-47). */
export function messageTooLarge(bytes: number, maxBytes: number): ChannelError {
  const limit = maxBytes === LARGEST_MESSAGE_BYTES ? 'max size' : 'configured max size';
  return preconditionFailed(`message size ${bytes} is larger than ${limit} ${maxBytes}`);
}

/** The error for a commit to a queue that has been deleted (BRK-66). It closes the connection. */
export function deliveryFailed(name: string): ChannelError {
  const resource = `{resource,<<"${getVhost(name)}">>,queue,<<"${toPlainName(name)}">>}`;
  return { code: 506, text: `failed to deliver message: {not_found,${resource}}` };
}

export function streamNotFound(name: string): ChannelError {
  return { code: 506, text: `Stream not found for ${formatQueue(name)}` };
}

export function unknownDeliveryTag(tag: number): ChannelError {
  return preconditionFailed(`unknown delivery tag ${tag}`);
}

/** The error for metadata that could not be changed in time. This error closes the connection. */
export function metadataTimedOut(text: string): ChannelError {
  return { code: 541, text };
}

/** The error for a late declaration. `queue`: the result of `formatQueue`, with "quorum" in front for quorum queues. */
export function declarationTimedOut(queue: string, node: string): ChannelError {
  return metadataTimedOut(
    `Could not declare ${queue} on node '${formatNode(node)}' because the metadata store operation timed out`,
  );
}

export const QUEUE_DELETION_TIMED_OUT = metadataTimedOut(
  'The operation to delete the queue from the metadata store timed out',
);

/** The error for a new declaration with another value (BRK-12). `received` and `current` are shown as they are. */
export function inequivalent(resource: string, key: string, received: string, current: string): ChannelError {
  return preconditionFailed(
    `inequivalent arg '${key}' for ${resource}: received ${received} but current is ${current}`,
  );
}

/** The error for a client that holds a delivery for too long (BRK-35, Q4-30). */
export function acknowledgementTimedOut(channel: number, timeoutMs: number): ChannelError {
  return preconditionFailed(
    `delivery acknowledgement on channel ${channel} timed out. Timeout value used: ${timeoutMs} ms. ` +
      `This timeout value can be configured, see consumers doc guide to learn more`,
  );
}
