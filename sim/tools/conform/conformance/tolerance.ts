/**
 * Tolerances say how far a real value may lie outside the simulator's range before the two disagree, and why.
 * Tolerances cover effects of the laboratory's clients and machine that no rule of RabbitMQ decides. Each metric has
 * its tolerance. The notes of an experiment may widen a tolerance and give the reason.
 */
import { isPublisher } from '../../../scenario/workload-roles.ts';
import type { Workload } from '../../../scenario/model.ts';
import type { ConformanceRecording } from './recording.ts';

const clientTimers =
  "the laboratory's clients connect and publish by a JavaScript timer (up to 15 ms late), lose or gain a turn at each connection, and a fault takes the packet filter 20 to 30 ms, link by link";
const backlog =
  'what waits at a moment varies with the clients’ timers and with the 20 to 30 ms that the packet filter takes; a busy machine lets a process wait some hundred milliseconds';
const inFlight =
  'what is in flight at a moment: the client acknowledges as it handles, the fault reaches the links one after the other within 20 to 30 ms';

/**
 * Metrics that express promises of the broker. On a busy machine their tolerance stays as narrow as on a quiet machine.
 * The tolerance covers the messages in doubt at one fault: one burst of a publisher and one of a consumer.
 */
const promises = new Set([
  'confirmed_lost',
  'unconfirmed_lost',
  'never_seen',
  'duplicated',
  'delivered_after_ack',
  'delivered_out_of_order',
  'nacked',
]);

/** Metrics that depend on the messages that wait in queues at a moment. */
const waiting = new Set([
  'returned',
  'delivered',
  'delivered_unique',
  'redelivered',
  'acked',
  'drained_deliveries',
]);

const roundTrip =
  'a JavaScript client and the laboratory’s one processor take a few milliseconds for a round trip';
const silence =
  "a client is silent until its turn to connect again, and the laboratory's turns come up to some hundred milliseconds late";

/**
 * Tolerance of a recorded metric, and its reason. `metric` is a name such as `acked`, without a queue or workload.
 * `ratePerSecond` is the number of messages that the scenario publishes per second.
 */
export function chooseTolerance(
  metric: string,
  machine: ConformanceRecording['machine'],
  ratePerSecond: number,
): { readonly within: number; readonly reason: string } {
  const isBusy = machine === 'busy';
  if (metric.startsWith('confirm_latency'))
    return { within: 0.01 + computeLatencySlackS(metric, isBusy), reason: roundTrip };
  if (metric.startsWith('longest_without')) return { within: isBusy ? 1 : 0.3, reason: silence };
  const isPromise = promises.has(metric);
  const messages = isPromise && metric !== 'nacked' ? 2 : 3;
  const seconds = isBusy && !isPromise ? 0.5 : 0.05;
  return { within: messages + seconds * ratePerSecond, reason: explainCountTolerance(metric) };
}

/** The further tolerance of a latency on a busy machine, and of the slowest confirms. */
function computeLatencySlackS(metric: string, isBusy: boolean): number {
  if (isBusy) return 1;
  return metric.endsWith('p99') ? 0.25 : 0;
}

function explainCountTolerance(metric: string): string {
  if (promises.has(metric)) return inFlight;
  return waiting.has(metric) ? backlog : clientTimers;
}

/** Tolerance of a time in a node's log, in seconds. */
export function chooseTimeTolerance(machine: ConformanceRecording['machine']): {
  within: number;
  reason: string;
} {
  if (machine === 'quiet')
    return { within: 0.2, reason: 'faults take 20 to 30 ms, logs are stamped when they are written' };
  const reason =
    'a busy machine lets processes wait some hundred milliseconds, boots and command lines longer';
  return { within: 1, reason };
}

/** Number of messages that all workloads of a scenario together publish per second. */
export function sumPublishingRate(workloads: readonly Workload[]): number {
  let rate = 0;
  for (const workload of workloads)
    if (isPublisher(workload)) rate += (workload.ratePerSecond ?? 0) * workload.count;
  return rate;
}
