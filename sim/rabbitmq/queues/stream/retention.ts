/**
 * Limits for the size and the age of a stream (S4-15). Only whole segments are deleted, and the last segment always
 * stays.
 */
import { parseAgeUs } from '../../../catalog/versions/max-age.ts';
import type { FieldValue } from '../../broker/amqp/basic-message.ts';
import type { QueueRecord } from '../../broker/queue-record.ts';

export interface StreamRetention {
  /** Size limit, and age limit below; null: no limit. */
  readonly maxBytes: number | null;
  readonly maxAgeUs: number | null;
  /** Size at which a segment is full. */
  readonly segmentBytes: number;
}

const DEFAULT_SEGMENT_BYTES = 500_000_000;

/** The retention settings. If policy and argument both set a limit, the policy counts, even if it is less strict. */
export function readRetention(record: QueueRecord): StreamRetention {
  return {
    maxBytes: readNumber(record, 'max-length-bytes'),
    maxAgeUs: parseAgeUs(readSetting(record, 'max-age')),
    segmentBytes: readNumber(record, 'stream-max-segment-size-bytes') ?? DEFAULT_SEGMENT_BYTES,
  };
}

/** A setting from the policy, otherwise from the arguments. */
export function readSetting({ policy, arguments: table }: QueueRecord, key: string): FieldValue | undefined {
  return policy?.definition[key] ?? table[`x-${key}`];
}

function readNumber(record: QueueRecord, key: string): number | null {
  const value = readSetting(record, key);
  return typeof value === 'number' ? value : null;
}
