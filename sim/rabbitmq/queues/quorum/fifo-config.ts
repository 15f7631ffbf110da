/** The settings of a quorum queue, from its arguments and its policy. There is no overflow `reject-publish-dlx`. */
import type { BrokerConfig } from '../../broker/broker-config.ts';
import type { QueueRecord } from '../../broker/queue-record.ts';
import {
  collectNumbers,
  readQueueSettings,
  readNumberSetting,
  readTimeSetting,
  readTextSetting,
  type QueueSettings,
} from '../../broker/policies/queue-settings.ts';
import type { FifoVersion } from './quorum-parts.ts';
import type { DelayedRetry } from './waiting-messages.ts';

export interface FifoConfig extends Omit<QueueSettings, 'overflow'> {
  /** The version with which the queue's state machine begins, if nodes may differ. Absent: that of all nodes. */
  readonly born?: FifoVersion;
  readonly overflow: 'drop-head' | 'reject-publish';
  /** Number of returns after which a message is dropped (QQ-24); null: no limit. */
  readonly deliveryLimit: number | null;
  readonly singleActive: boolean;
  /** True if returned messages go to the front. False: to the back, as a new entry of the log (QQ-23, Q4-26). */
  readonly returnsGoFirst: boolean;
  /** Time that a consumer may hold a message (Q4-30); null: no limit. */
  readonly consumerTimeoutUs: number | null;
  /** Time that consumers on a lost node keep their messages (Q4-32); null: they lose them at once (QQ-20). */
  readonly keepsForLostNodesUs: number | null;
  /** Delay of returned messages (Q4-29); null: none. */
  readonly delayedRetry: DelayedRetry | null;
  /**
   * True if dead letters stay until their targets have confirmed them (`at-least-once`, QQ-25). This needs a
   * dead-letter exchange and `overflow: reject-publish`; otherwise dead letters are sent once. The feature flags for it
   * are assumed to be on.
   */
  readonly keepsDeadLetters: boolean;
}

const US_PER_MS = 1_000;

/** Settings before 4.0. Returned messages go to the front if the queue has a delivery limit (QQ-23, QQ-24). */
export function buildFifoConfig(
  record: QueueRecord,
  limit = readNumberSetting(record, 'delivery-limit'),
): FifoConfig {
  const returnsGoFirst = limit !== null || hasStringAsLimit(record);
  return { ...buildCommonConfig(record), deliveryLimit: limit, returnsGoFirst };
}

/** Settings of a queue of 4.0. It has a delivery limit unless that is switched off (V40-2). */
export function buildFifoConfigWithLimit(record: QueueRecord, takesStringAsLimit = false): FifoConfig {
  const fallback = takesStringAsLimit && hasStringAsLimit(record) ? null : DEFAULT_DELIVERY_LIMIT;
  return buildFifoConfig(record, readFailureLimit(record, fallback));
}

/** A string counts as a limit, but no number of deliveries exceeds it (QQ-43). */
function hasStringAsLimit(record: QueueRecord): boolean {
  return typeof record.arguments['x-delivery-limit'] === 'string';
}

/** Settings of 4.3: a limit for failures (Q4-28), deadlines for consumers (Q4-30), and configured delays (Q4-29). */
export function buildFifoConfigWithDeadlines(
  record: QueueRecord,
  {
    consumerTimeoutUs,
    consumerDisconnectedTimeoutUs = 0,
  }: Pick<BrokerConfig, 'consumerTimeoutUs' | 'consumerDisconnectedTimeoutUs'>,
): FifoConfig {
  return {
    ...buildCommonConfig(record),
    deliveryLimit: readFailureLimit(record, DEFAULT_DELIVERY_LIMIT),
    returnsGoFirst: true,
    consumerTimeoutUs: readTimeSetting(record, 'consumer-timeout') ?? consumerTimeoutUs,
    keepsForLostNodesUs:
      readTimeSetting(record, 'consumer-disconnected-timeout') ?? consumerDisconnectedTimeoutUs,
    delayedRetry: readDelayedRetry(record),
  };
}

function buildCommonConfig(record: QueueRecord): FifoConfig {
  const asked = record.policy?.definition['overflow'] ?? record.arguments['x-overflow'];
  const overflow = asked === 'reject-publish' ? 'reject-publish' : 'drop-head';
  const settings = readQueueSettings(record);
  const strategy = readTextSetting(record, 'dead-letter-strategy');
  return {
    deliveryLimit: null,
    singleActive: record.arguments['x-single-active-consumer'] === true,
    returnsGoFirst: false,
    consumerTimeoutUs: null,
    keepsForLostNodesUs: null,
    delayedRetry: null,
    keepsDeadLetters:
      strategy === 'at-least-once' && settings.deadLetter !== null && overflow === 'reject-publish',
    ...settings,
    overflow,
  };
}

const DEFAULT_DELIVERY_LIMIT = 20;

/** The delivery limit from argument and policy. A negative number means no limit, unless the other one sets a limit. */
function readFailureLimit(record: QueueRecord, fallback: number | null): number | null {
  const numbers = collectNumbers(record, 'delivery-limit');
  const limits = numbers.filter((limit) => limit >= 0);
  if (limits.length > 0) return Math.min(...limits);
  return numbers.length > 0 ? null : fallback;
}

function readDelayedRetry(record: QueueRecord): DelayedRetry | null {
  const type = readTextSetting(record, 'delayed-retry-type');
  const minMs = readNumberSetting(record, 'delayed-retry-min') ?? 0;
  if (minMs === 0 || (type !== 'all' && type !== 'failed' && type !== 'returned')) return null;
  const maxMs = readNumberSetting(record, 'delayed-retry-max') || minMs;
  return { type, minUs: minMs * US_PER_MS, maxUs: maxMs * US_PER_MS };
}
