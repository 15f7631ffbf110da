/**
 * The limits, time to live and dead letters of a queue, computed from its arguments and its policy (BRK-39 to BRK-41).
 * If both set a number, the smaller one applies. If both set a text, the argument applies. Each queue type decides how
 * it uses these settings.
 */
import { toResourceName, getVhost } from '../../../world/records/resource-name.ts';
import type { BasicMessage, FieldValue } from '../amqp/basic-message.ts';
import type { QueueRecord } from '../queue-record.ts';

export type Overflow = 'drop-head' | 'reject-publish' | 'reject-publish-dlx';

/** The destination of a queue's dead letters. `exchange` is the broker's full name. */
export interface DeadLetterTarget {
  readonly exchange: string;
  /** The routing key, or null to keep the keys of the original message. */
  readonly routingKey: string | null;
}

export interface QueueSettings {
  /** The time to live of messages. Null means no limit, here and in the fields below. */
  readonly messageTtlUs: number | null;
  /** The time after which an unused queue is deleted. */
  readonly expiresUs: number | null;
  readonly maxLength: number | null;
  readonly maxLengthBytes: number | null;
  readonly overflow: Overflow;
  readonly deadLetter: DeadLetterTarget | null;
}

/** The settings of a queue without such arguments and policies. */
export const NO_SETTINGS: QueueSettings = {
  messageTtlUs: null,
  expiresUs: null,
  maxLength: null,
  maxLengthBytes: null,
  overflow: 'drop-head',
  deadLetter: null,
};

/** Returns whether the settings are all defaults. */
export function saysNothing(settings: QueueSettings): boolean {
  const keys = Object.keys(NO_SETTINGS) as (keyof QueueSettings)[];
  return keys.every((key) => settings[key] === NO_SETTINGS[key]);
}

const US_PER_MS = 1_000;

export function readQueueSettings(record: QueueRecord): QueueSettings {
  const exchange = readTextSetting(record, 'dead-letter-exchange');
  return {
    messageTtlUs: readTimeSetting(record, 'message-ttl'),
    expiresUs: readTimeSetting(record, 'expires'),
    maxLength: readNumberSetting(record, 'max-length'),
    maxLengthBytes: readNumberSetting(record, 'max-length-bytes'),
    overflow: (readTextSetting(record, 'overflow') ?? 'drop-head') as Overflow,
    deadLetter:
      exchange === null
        ? null
        : {
            exchange: toResourceName(getVhost(record.name), exchange),
            routingKey: readTextSetting(record, 'dead-letter-routing-key'),
          },
  };
}

/** The smaller time to live of a queue and a message; Infinity if neither has one. */
export function computeTtlUs(queueTtlUs: number | null, { properties }: BasicMessage): number {
  return Math.min(queueTtlUs ?? Infinity, (properties.expirationMs ?? Infinity) * US_PER_MS);
}

export function haveSameSettings(a: QueueRecord, b: QueueRecord): boolean {
  return JSON.stringify(readQueueSettings(a)) === JSON.stringify(readQueueSettings(b));
}

function readArgumentAndPolicy(
  record: QueueRecord,
  key: string,
): readonly [FieldValue | undefined, FieldValue | undefined] {
  return [record.arguments[`x-${key}`], record.policy?.definition[key]];
}

/** A time setting in microseconds, or null if it is not set. Of argument and policy, the smaller one counts. */
export function readTimeSetting(record: QueueRecord, key: string): number | null {
  const ms = readNumberSetting(record, key);
  return ms === null ? null : ms * US_PER_MS;
}

/** The numbers that argument and policy set. */
export function collectNumbers(record: QueueRecord, key: string): readonly number[] {
  return readArgumentAndPolicy(record, key).filter((value) => typeof value === 'number');
}

/** A setting that is a number, or null if it is not set. Of argument and policy, the smaller one counts. */
export function readNumberSetting(record: QueueRecord, key: string): number | null {
  const numbers = collectNumbers(record, key);
  return numbers.length === 0 ? null : Math.min(...numbers);
}

/** A setting that is a text: from the arguments, otherwise from the policy, otherwise null. */
export function readTextSetting(record: QueueRecord, key: string): string | null {
  const [argument, policy] = readArgumentAndPolicy(record, key);
  if (typeof argument === 'string') return argument;
  return typeof policy === 'string' ? policy : null;
}
