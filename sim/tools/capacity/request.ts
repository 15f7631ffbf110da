/** What a user asks about capacity, and the values with which they replace what the files do not say. */
import type { ClusterRequest } from '../readers/read-cluster.ts';
import { capacity, parseQuantity, type Quantity, rate, time } from '../../scenario/units.ts';
import { suggestQuantity } from '../../scenario/values/quantity-spellings.ts';
import { UsageError } from '../../inputs/usage-error.ts';

/** Quantities are written as in a scenario: `6h`, `500/s`, `2kB`, `4GiB`. */
export interface CapacityOptions {
  /** The outage to survive. Without it, the answer is how long consumers can be away. */
  readonly consumersAway?: string | undefined;
  /** The time in which consumers must catch up after they return. */
  readonly drainWithin?: string | undefined;
  /** The rate of all publishers together. They keep their shares. */
  readonly rate?: string | undefined;
  readonly body?: string | undefined;
  /** The memory and disk of each node. */
  readonly memory?: string | undefined;
  readonly disk?: string | undefined;
  /** The number of consumers of each queue, and the time that each needs for a message. */
  readonly consumers?: number | undefined;
  readonly processingTime?: string | undefined;
}

export interface CapacityRequest extends ClusterRequest, CapacityOptions {}

/** The options as numbers; null where none was given. */
export interface CapacityQuestion {
  readonly awayS: number | null;
  readonly drainWithinS: number | null;
  readonly ratePerSecond: number | null;
  readonly bodyBytes: number | null;
  readonly memoryBytes: number | null;
  readonly diskBytes: number | null;
  readonly consumers: number | null;
  readonly processingUs: number | null;
}

export const HOUR_S = 3_600;
export const DAY_S = 24 * HOUR_S;
export const OUTAGE_MAX_S = 30 * DAY_S;
/** The most consumers that a run tests. */
export const CONSUMERS_MAX = 1_000;

/** Outages can last for days, which scenarios have no unit for. */
const longTime: Quantity = {
  ...time,
  examples: '90s, 30m, 6h or 2d',
  pattern: /^(\d{1,9}(?:\.\d{1,9})?)(s|m|h|d)$/,
  units: { s: 1, m: 60, h: HOUR_S, d: DAY_S },
};

/** Throws UsageError. */
export function readQuestion(options: CapacityOptions): CapacityQuestion {
  const { consumers = null } = options;
  if (consumers !== null && !(Number.isInteger(consumers) && consumers >= 1 && consumers <= CONSUMERS_MAX))
    throw new UsageError(`--consumers must be a whole number from 1 to ${CONSUMERS_MAX}, not ${consumers}`);
  const whole = (value: number | null): number | null => value && Math.round(value);
  return {
    awayS: read('consumers-away', options.consumersAway, longTime, '1s', '30d'),
    drainWithinS: read('drain-within', options.drainWithin, longTime, '1s', '30d'),
    ratePerSecond: read('rate', options.rate, rate, '0.01/s', '100000/s'),
    bodyBytes: whole(read('body', options.body, capacity, '1B', '512MiB')),
    memoryBytes: whole(read('memory', options.memory, capacity, '64MiB', '16TiB')),
    diskBytes: whole(read('disk', options.disk, capacity, '1MiB', '999TiB')),
    consumers,
    processingUs: whole(read('processing-time', options.processingTime, time, '1us', '1h')),
  };
}

function read(
  flag: string,
  written: string | undefined,
  quantity: Quantity,
  least: string,
  most: string,
): number | null {
  if (written === undefined) return null;
  const value = parseQuantity(quantity, written);
  if (value === undefined) {
    const meant = suggestQuantity(quantity === longTime ? time : quantity, written);
    throw new UsageError(
      `--${flag} expects ${quantity.what} such as ${quantity.examples}, not "${written}"`,
      meant === undefined || meant === written ? undefined : `did you mean ${meant}?`,
    );
  }
  if (value < parseQuantity(quantity, least)! || value > parseQuantity(quantity, most)!)
    throw new UsageError(`--${flag} must be between ${least} and ${most}, not ${written}`);
  return value;
}
