/** The timers of a scenario that can move a message after a period in which nothing happens. */
import type { Scenario, Workload } from '../../../scenario/model.ts';
import { SETTLE_CAP_US } from '../../../scenario/queries/planned-size.ts';
import type { ScenarioQueueSettings } from '../../../scenario/queries/queue-settings.ts';
import { computeLongestWorkUs, isSubscriber } from '../../../scenario/workload-roles.ts';
import type { QueueSettings } from '../../../rabbitmq/broker/policies/queue-settings.ts';
import { DEAD_LETTER_CONFIRM_TIMEOUT_US } from '../../../rabbitmq/queues/quorum/dead-letter-worker.ts';
import type { RetryPolicy } from '../../../clients/workload-options.ts';

/** `channel_tick_interval`: a channel checks its consumers' timeouts this often. */
const CHANNEL_TICK_US = 60_000_000;
/** A `consumer_timeout` of days is meant never to strike. */
const AWAITED_TIMEOUT_MAX_US = 3_600_000_000;

/** The longest time for which a healthy client of this workload may hold a message or leave it waiting. */
export function findLongestStepUs(workload: Workload): number {
  const timersUs: (number | null | undefined)[] = [2 * computeLongestWorkUs(workload), workload.reconnectUs];
  if ('watchdogUs' in workload) timersUs.push(workload.watchdogUs);
  if ('confirmTimeoutUs' in workload) timersUs.push(workload.confirmTimeoutUs, workload.countdownUs);
  if ('timeoutUs' in workload) timersUs.push(workload.timeoutUs);
  if ('everyUs' in workload) timersUs.push(workload.everyUs);
  if (isSubscriber(workload)) {
    const { batch, pollUs, retry, redelivery, supervisor } = workload;
    timersUs.push(
      batch?.timeoutUs,
      pollUs,
      supervisor?.delayUs,
      sumRetriesUs(retry),
      sumRetriesUs(redelivery),
    );
  }
  return Math.max(...timersUs.map((us) => us ?? 0));
}

/** Without a limit on attempts, the listed delays stand for a loop that never ends. */
function sumRetriesUs(policy: RetryPolicy | undefined): number {
  if (policy === undefined) return 0;
  const { attempts, delaysUs, multiplier, maxDelayUs } = policy;
  let sumUs = 0;
  let delayUs = 0;
  for (let retry = 0; retry < (attempts === null ? delaysUs.length : attempts - 1); retry += 1) {
    delayUs = Math.min(delaysUs[retry] ?? delayUs * multiplier, maxDelayUs ?? Infinity);
    sumUs += delayUs;
    if (sumUs > SETTLE_CAP_US || (delayUs === 0 && retry >= delaysUs.length)) break;
  }
  return Math.ceil(sumUs);
}

/**
 * The longest time after which a message or its queue expires; 0 if neither does. An expiry beyond the cap counts only
 * if it passes messages on. Otherwise it merely discards what is stuck, as the expiry of an MQTT session does.
 */
export function findTtlUs(
  { workloads }: Scenario,
  { messageTtlUs, expiresUs, deadLetter }: QueueSettings,
): number {
  const ofMessagesUs = workloads.map((each) => ('expirationUs' in each ? (each.expirationUs ?? 0) : 0));
  const ttlsUs = [messageTtlUs ?? 0, ...ofMessagesUs];
  const nearUs = [...ttlsUs, expiresUs ?? 0].filter((us) => us <= SETTLE_CAP_US);
  return Math.max(0, ...nearUs, ...(deadLetter === null ? [] : ttlsUs));
}

export function readConsumerTimeoutUs(
  { nodes }: Scenario,
  settings: ScenarioQueueSettings,
  queue: string,
): number | null {
  const ofQueueMs = settings.smallest(queue, 'consumer-timeout')?.value;
  return ofQueueMs === undefined ? nodes[0]!.config.consumerTimeoutUs : ofQueueMs * 1_000;
}

/** 0 for a timeout beyond the cap, such as the default: it would be pending for every stuck delivery. */
export function findConsumerTimeoutUs(
  scenario: Scenario,
  settings: ScenarioQueueSettings,
  queue: string,
): number {
  const timeoutUs = readConsumerTimeoutUs(scenario, settings, queue);
  return timeoutUs === null || timeoutUs > SETTLE_CAP_US ? 0 : timeoutUs + CHANNEL_TICK_US;
}

/** The time within which a quorum queue resends an unconfirmed dead letter (QQ-25). Its timer can just miss one. */
export function findDeadLetterResendUs({ nodes }: Scenario): number {
  return 2 * (nodes[0]!.config.deadLetterConfirmTimeoutUs ?? DEAD_LETTER_CONFIRM_TIMEOUT_US);
}

/**
 * The time that handlers of several minutes need beyond the cap: for `consumer_timeout` to strike, and for the task
 * and its repetition to end. A run that stops earlier would show neither.
 */
export function findLongTaskUs({ nodes }: Scenario, workUs: number): number {
  return workUs < CHANNEL_TICK_US
    ? 0
    : Math.min(nodes[0]!.config.consumerTimeoutUs ?? 0, AWAITED_TIMEOUT_MAX_US) + 2 * workUs;
}
