/** A run that ended before its work was done: at a limit, or with messages still to publish. */
import type { Workload } from '../../scenario/workload-model.ts';
import { isPublisher } from '../../scenario/workload-roles.ts';
import type { Failure, MessageMetrics } from '../../analysis/result/result.ts';
import { formatCounted, formatNumber, quote } from '../../text/phrases.ts';
import type { BrokenOff } from '../../analysis/result/broken-off.ts';

/** The reached limit as a failure of the result. */
export function toLimitFailure(brokenOff: BrokenOff, line: number): Failure {
  const { limit, timeUs } = brokenOff;
  if (limit === 'interrupt')
    return { line, expected: 'the run comes to its end', observed: interruptText(brokenOff), limit };
  const observed = `reached at ${timeUs / 1_000_000} s${formatLongestQueues(brokenOff)}`;
  return { line, expected: `the run ends within ${formatLimit(brokenOff)}`, observed, limit };
}

export function describeStop(brokenOff: BrokenOff): string {
  if (brokenOff.limit === 'interrupt') return `was ${interruptText(brokenOff)}`;
  return `hit ${formatLimit(brokenOff)} at ${brokenOff.timeUs / 1_000_000} s${formatLongestQueues(brokenOff)}`;
}

function formatLongestQueues({ longestQueues }: BrokenOff): string {
  const queues = longestQueues.map(({ name, messages }) => `${formatNumber(messages)} in ${quote(name)}`);
  return queues.length === 0 ? '' : ` (most waiting messages: ${queues.join(', ')})`;
}

function interruptText({ timeUs }: BrokenOff): string {
  return `interrupted at ${timeUs / 1_000_000} s of virtual time`;
}

function formatLimit({ limit, value }: BrokenOff): string {
  return limit === 'memory' ? "the limit of Node.js's heap" : `limits.${limit} = ${value}`;
}

/**
 * Sentences about publishers that had not sent all their messages when the run ended, one for each workload.
 */
export function describeUnsent(
  workloads: readonly Workload[],
  byWorkload: ReadonlyMap<string, Pick<MessageMetrics, 'published'>>,
): readonly string[] {
  return workloads.flatMap((workload) => {
    if (!isPublisher(workload) || workload.messages === null) return [];
    const wanted = workload.messages * workload.count;
    const published = byWorkload.get(workload.name)?.published ?? 0;
    if (published >= wanted) return [];
    return `Publisher "${workload.name}" had sent only ${formatNumber(published)} of its ${formatCounted(wanted, 'message')} when the run ended.`;
  });
}
