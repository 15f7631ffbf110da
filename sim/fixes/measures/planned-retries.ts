/** Measures how long a scenario plans to delay a message that its handler fails on. */
import { SECOND_US } from '../../time.ts';
import { computeRetryDelayUs } from '../../clients/retries.ts';
import type { Scenario, Workload } from '../../scenario/model.ts';
import { findPolicy } from '../../scenario/queries/queue-policy.ts';
import { listNamedQueues } from '../edits/declarations.ts';

/** Further attempts are not summed up, because a handler that fails by chance hardly needs so many. */
const ATTEMPTS_MAX = 10;

/** The longest sum of retry delays in seconds, among the consumers whose handlers fail without any fault. */
export function measurePlannedRetries(scenario: Scenario): number {
  return (
    scenario.workloads.reduce((most, each) => Math.max(most, sumDelaysUs(scenario, each)), 0) / SECOND_US
  );
}

function sumDelaysUs(scenario: Scenario, workload: Workload): number {
  if (!('retry' in workload) || workload.retry === undefined) return 0;
  const { retry, fail, failFirst = 0 } = workload;
  const retries = Math.min((retry.attempts ?? Infinity) - 1, fail > 0 ? ATTEMPTS_MAX : failFirst);
  if (retry.queue !== undefined) return retries * findTtlUs(scenario, retry.queue);
  return Array.from({ length: retries }, (_, nth) => computeRetryDelayUs(retry, nth + 1)).reduce(
    (sum, delayUs) => sum + delayUs,
    0,
  );
}

/** The message TTL of the queue in which retries wait; 0 if it has none. */
function findTtlUs(scenario: Scenario, name: string): number {
  const queue = listNamedQueues(scenario).find((each) => each.name === name);
  const ttlMs =
    queue && (queue.arguments['x-message-ttl'] ?? findPolicy(scenario, queue)?.definition['message-ttl']);
  return typeof ttlMs === 'number' ? ttlMs * 1_000 : 0;
}
