/** The longest waits of real clients, as a result defines them (`analysis/facts/messages/availability.ts`). */
import { computeTurnUs, listUnattendedSpans } from '../../analysis/facts/messages/availability.ts';
import { GapMeter, type GapSpan } from '../../analysis/facts/messages/gap-meter.ts';
import { LONG_WAIT_US, SHORT_WAIT_US } from '../../analysis/facts/messages/accounts.ts';
import { computeLongestWorkUs, isPublisher, isSubscriber } from '../../scenario/workload-roles.ts';
import { getWorkloadClients, getWorkloadQueues } from '../../scenario/workload-clients.ts';
import type { Scenario, Workload } from '../../scenario/model.ts';
import type { ComparedMetrics } from './conformance/match.ts';
import type { MessageTally } from './tally.ts';

export function measureWaits({ workloads }: Scenario, tally: MessageTally, endUs: number): ComparedMetrics {
  const publishers = listPublishers(workloads, tally, endUs);
  const confirming = publishers.filter(({ confirms }) => confirms);
  const queues = listConsumedQueues(workloads, tally, endUs);
  const deliveriesUs = queues.flatMap(({ deliveries }) => deliveries.map(({ timeUs }) => timeUs));
  const firstPublishUs = Math.min(...publishers.map(({ publishing }) => publishing.fromUs));
  // An empty queue after the last publish is no gap.
  const deliveringUntilUs = queues.some(({ unservedUs }) => unservedUs >= SHORT_WAIT_US)
    ? endUs
    : findGreatest([...deliveriesUs, ...publishers.map(({ publishing }) => publishing.untilUs)]);
  const attended = workloads
    .filter(isSubscriber)
    .map(({ startUs, stopUs }) => ({ fromUs: Math.max(startUs, firstPublishUs), untilUs: stopUs ?? endUs }));
  const consuming = [...attended, ...listUnattendedSpans(attended, firstPublishUs)].map((span) => ({
    ...span,
    untilUs: Math.min(span.untilUs, deliveringUntilUs),
  }));
  const outagesUs = [
    ...publishers.map(({ confirms, confirmsUs, awaiting, publishesUs, publishing, turnUs }) => {
      const gapUs = confirms ? measureGapUs(confirmsUs, [awaiting]) : measureGapUs(publishesUs, [publishing]);
      if (gapUs < turnUs + (confirms ? SHORT_WAIT_US : LONG_WAIT_US)) return 0;
      // The gap of a slow publisher includes idle time, of which a tally does not show the length.
      return turnUs > SHORT_WAIT_US ? Infinity : gapUs;
    }),
    ...queues.flatMap(({ longestWaitUs, unservedUs }) => [longestWaitUs, unservedUs]),
  ];
  const withoutConfirmUs = measureGapUs(
    confirming.flatMap(({ confirmsUs }) => confirmsUs),
    confirming.map(({ awaiting }) => awaiting),
  );
  const outageUs = findGreatest(outagesUs);
  // The wait for a missing message, and a short wait for any, counts from its arrival in the queue. Only a confirm
  // would show that.
  const isUncertain =
    confirming.length < publishers.length &&
    ((outageUs > 0 && outageUs < LONG_WAIT_US) ||
      queues.some(({ possibleWaitUs }) => possibleWaitUs > outageUs + SHORT_WAIT_US));
  const isMeasured =
    outageUs !== Infinity && queues.every(({ fanOutWaitUs }) => fanOutWaitUs < outageUs + LONG_WAIT_US);
  return {
    ...(!isUncertain && isMeasured && { outage: toRoundedSeconds(outageUs) }),
    ...(confirming.length > 0 && { longest_without_confirm: toRoundedSeconds(withoutConfirmUs) }),
    ...(consuming.length > 0 && {
      longest_without_delivery: toRoundedSeconds(measureGapUs(deliveriesUs, consuming)),
    }),
  };
}

function listPublishers(workloads: readonly Workload[], tally: MessageTally, endUs: number) {
  const messages = tally.listMessages();
  return workloads.filter(isPublisher).flatMap((workload) =>
    getWorkloadClients(workload).map(({ name }) => {
      const { startUs: fromUs, stopUs, confirms } = workload;
      const own = messages.filter(({ publisher }) => publisher === name);
      const publishesUs = own.map(({ firstPublishedUs }) => firstPublishedUs);
      const confirmsUs = own.flatMap(({ confirmedUs }) => confirmedUs ?? []);
      const untilUs = own.length === workload.messages ? findGreatest(publishesUs) : (stopUs ?? endUs);
      // Nobody waits for the confirm of a message that was given up with its channel, or after its timeout.
      const stillWaits = own.some(
        ({ confirmedUs, isNacked, publishes, publishedUs }) =>
          confirmedUs === null &&
          !isNacked &&
          (publishes > 1 ||
            publishedUs >
              Math.max(tally.getLastDisconnectUs(name), endUs - (workload.confirmTimeoutUs ?? Infinity))),
      );
      return {
        confirms,
        turnUs: computeTurnUs(workload),
        publishesUs,
        confirmsUs,
        publishing: { fromUs, untilUs },
        awaiting: { fromUs, untilUs: stillWaits ? endUs : Math.max(untilUs, findGreatest(confirmsUs)) },
      };
    }),
  );
}

/** `unservedUs`: for how long messages and consumers have waited for each other at the end. */
export function listConsumedQueues(workloads: readonly Workload[], tally: MessageTally, endUs: number) {
  const subscribers = workloads.filter(isSubscriber);
  const messages = tally.listMessages();
  return [...new Set(subscribers.flatMap(getWorkloadQueues))].map((name) => {
    const consumers = subscribers.filter((workload) => getWorkloadQueues(workload).includes(name));
    const workUs = Math.min(...consumers.map(computeLongestWorkUs));
    const measureWaitUs = (fromUs: number, untilUs: number): number => {
      const present = consumers.filter(({ stopUs }) => (stopUs ?? untilUs) >= untilUs);
      const waitUs = untilUs - Math.max(fromUs, Math.min(...present.map(({ startUs }) => startUs)));
      return waitUs < SHORT_WAIT_US + workUs ? 0 : waitUs;
    };
    const deliveries = tally.listDeliveries(name);
    // Messages that never came kept the consumers waiting too, if they had reached the queue.
    const senders = new Set(
      messages.filter(({ copies }) => copies.has(name)).map(({ publisher }) => publisher),
    );
    const missed = messages.filter(
      ({ publisher, copies, isNacked, isReturned }) =>
        senders.has(publisher) && copies.size === 0 && !isNacked && !isReturned,
    );
    const measureLongestWaitUs = (waiting: typeof missed): number => {
      let next = 0;
      const waitsUs = deliveries.map(({ timeUs, sentUs }, index) => {
        const lastUs = deliveries[index - 1]?.timeUs ?? 0;
        while (next < waiting.length && waiting[next]!.firstPublishedUs < lastUs) next += 1;
        return measureWaitUs(
          Math.max(lastUs, Math.min(sentUs, waiting[next]?.firstPublishedUs ?? sentUs)),
          timeUs,
        );
      });
      return findGreatest(waitsUs);
    };
    // A message that only other queues delivered may or may not have been meant for this one.
    const elsewhere = messages.filter(
      ({ publisher, copies }) => senders.has(publisher) && copies.size > 0 && !copies.has(name),
    );
    const left = messages.filter(
      ({ drainedFrom, copies }) => drainedFrom.includes(name) && !copies.has(name),
    );
    const sinceUs = Math.max(left[0]?.firstPublishedUs ?? endUs, deliveries.at(-1)?.timeUs ?? 0);
    return {
      name,
      deliveries,
      left: left.length,
      longestWaitUs: measureLongestWaitUs(missed.filter(({ confirmedUs }) => confirmedUs !== null)),
      fanOutWaitUs: measureLongestWaitUs(elsewhere),
      possibleWaitUs: measureLongestWaitUs(missed),
      unservedUs: measureWaitUs(sinceUs, endUs),
    };
  });
}

function measureGapUs(timesUs: readonly number[], windows: readonly GapSpan[]): number {
  const meter = new GapMeter(windows);
  for (const timeUs of timesUs.toSorted((a, b) => a - b)) meter.event(timeUs);
  const gap = meter.longest(Infinity);
  return gap === null ? 0 : gap.untilUs - gap.fromUs;
}

/** These lists are too long to be the arguments of `Math.max`. */
function findGreatest(values: readonly number[]): number {
  return values.reduce((a, b) => Math.max(a, b), 0);
}

function toRoundedSeconds(us: number): number {
  return Math.round(us / 10_000) / 100;
}
