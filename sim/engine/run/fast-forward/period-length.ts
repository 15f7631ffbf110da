/** The times of a steady flow that bound a bulk period. */
import type { SteadyFlow } from './steady-flow.ts';
import { SECOND_US } from '../../../time.ts';

/** Leaves exact traffic room below the 32 bits of a sequence number. */
const SEQUENCE_MAX = 2_000_000_000;

export function findLongestLatencyUs({ publishers, queues }: SteadyFlow): number {
  let longestUs = 0;
  for (const { traffic } of publishers)
    for (const us of traffic.confirmLatenciesUs) longestUs = Math.max(longestUs, us);
  for (const { traffic, backlog } of queues)
    if (backlog === null) for (const us of traffic.latenciesUs) longestUs = Math.max(longestUs, us);
  return longestUs;
}

/** The longest time that consumers of a backlog need for the messages that they hold. */
export function findPrefetchedUs({ queues }: SteadyFlow): number {
  let longestUs = 0;
  for (const { backlog } of queues)
    if (backlog !== null && backlog.outPerSecond > 0)
      longestUs = Math.max(longestUs, (backlog.unacknowledged / backlog.outPerSecond) * SECOND_US);
  return longestUs;
}

/**
 * The time until a backlog is empty or at its queue's length limit, a stream applies its retention, or a publisher runs
 * out of sequence numbers.
 */
export function findTimeToLimitUs({ publishers, queues }: SteadyFlow): number {
  let seconds = Infinity;
  for (const { client } of publishers)
    seconds = Math.min(seconds, (SEQUENCE_MAX - client.sequence) / client.spec.ratePerSecond!);
  for (const { backlog, stream } of queues) {
    if (stream !== null) {
      const { holder, wireBytes, inPerSecond } = stream;
      seconds = Math.min(seconds, holder.countRoom(wireBytes) / inPerSecond - 1);
    }
    if (backlog === null) continue;
    const { ready, inPerSecond, outPerSecond, bodyBytes, leader } = backlog;
    const { maxLength, maxLengthBytes } = leader.limits;
    // Consumers go on while the publishers' last messages arrive.
    if (ready < outPerSecond) return 0;
    const growth = inPerSecond - outPerSecond;
    if (growth < 0) seconds = Math.min(seconds, (ready - inPerSecond) / -growth);
    else if (maxLength !== null) seconds = Math.min(seconds, (maxLength - ready - inPerSecond) / growth);
    if (maxLengthBytes !== null && inPerSecond > 0)
      seconds = Math.min(seconds, (maxLengthBytes - leader.readyBytes) / (inPerSecond * bodyBytes));
  }
  return seconds > 0 ? seconds * SECOND_US : 0;
}
