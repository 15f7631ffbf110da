/** Delay queues have no consumer, and dead-letter each message after their TTL. */
import { createQueueInspector } from '../../scenario/predictions/effective-settings.ts';
import { formatDisplayName } from '../../world/records/resource-name.ts';
import type { RunResult } from '../../analysis/result/result.ts';
import type { Scenario } from '../../scenario/model.ts';
import { SECOND_US } from '../../time.ts';
import type { Setup } from './setup.ts';
import { listConsumedQueues } from './traffic.ts';

export interface DelayQueue {
  readonly queue: string;
  readonly delayS: number;
}

/** One with any other limit may not pass all its messages on, and is left out. */
export function findDelayQueues(
  { scenario, consumers }: Setup,
  observed: RunResult['queues'],
): readonly DelayQueue[] {
  const inspect = createQueueInspector(scenario);
  const consumed = new Set(consumers.flatMap(listConsumedQueues));
  return scenario.topology.queues.flatMap(({ vhost, name }) => {
    const queue = formatDisplayName(vhost, name);
    const type = observed[queue]?.type;
    if (type === undefined || type === 'stream' || consumed.has(queue)) return [];
    const { deadLetter, messageTtlUs, maxLength, maxLengthBytes, expiresUs } = inspect({ vhost, name, type });
    const hasOtherLimit = [maxLength, maxLengthBytes, expiresUs].some(Number.isFinite);
    if (deadLetter === null || typeof messageTtlUs !== 'number' || hasOtherLimit) return [];
    return [{ queue, delayS: messageTtlUs / SECOND_US }];
  });
}

const SAMPLE_TTL_MS = 100;

/** Lets messages pass these queues within a short run. */
export function shortenDelays(scenario: Scenario, delays: readonly DelayQueue[]): Scenario {
  const names = new Set(delays.map(({ queue }) => queue));
  const queues = scenario.topology.queues.map((queue) =>
    names.has(formatDisplayName(queue.vhost, queue.name))
      ? { ...queue, arguments: { ...queue.arguments, 'x-message-ttl': SAMPLE_TTL_MS } }
      : queue,
  );
  return { ...scenario, topology: { ...scenario.topology, queues } };
}
