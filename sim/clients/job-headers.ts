/** The headers with which a republished copy carries its job along. Each framework has its own names for them. */
import type { BasicMessage, FieldTable, KeptId } from '../rabbitmq/broker/amqp/basic-message.ts';

/** The id of the first message of the job, as `publisher/sequence`. It stands for the unchanged body. */
export const ORIGIN = 'x-original-message';
/** The number of failed attempts so far. */
export const RETRIES = 'x-retry-count';
/** The simulation's time, in microseconds, before which the copy is not processed. */
export const DUE = 'x-due-at';

export type MessageId = Pick<BasicMessage, 'publisher' | 'sequence'>;

/** The message with which the job began: this one, unless it is a copy. */
export function findOrigin(message: BasicMessage): MessageId {
  const origin = message.properties.headers?.[ORIGIN];
  const parts = typeof origin === 'string' ? /^(\d{1,9})\/(\d{1,9})$/.exec(origin) : null;
  return parts === null ? message : { publisher: Number(parts[1]), sequence: Number(parts[2]) };
}

/** The ID that applications see. Retry copies keep it, and so do the outputs of a service with `keep_id`. */
export function findApplicationId(message: BasicMessage): MessageId {
  return message.properties.keptId ?? findOrigin(message);
}

/** That ID for an output, without a reference that would keep the input in memory. */
export function passIdOn(input: BasicMessage): KeptId {
  const { keptId, content } = input.properties;
  if (keptId !== undefined) return keptId;
  const { publisher, sequence } = findOrigin(input);
  return { publisher, sequence, text: content?.messageId };
}

export function formatId({ publisher, sequence }: MessageId): string {
  return `${publisher}/${sequence}`;
}

export function readNumber({ properties }: Pick<BasicMessage, 'properties'>, header: string): number {
  const value = properties.headers?.[header];
  return typeof value === 'number' ? value : 0;
}

export function removeJobHeaders(headers: FieldTable | undefined): FieldTable | undefined {
  if (headers?.[ORIGIN] === undefined) return headers;
  const { [ORIGIN]: _origin, [RETRIES]: _retries, [DUE]: _due, ...others } = headers;
  return others;
}
