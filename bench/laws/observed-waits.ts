/** Observed: waits equal those that follow from what the clients themselves sent and received. */
import type { Workload } from '../../sim/scenario/model.ts';
import { computeLongestWorkUs, isPublisher } from '../../sim/scenario/workload-roles.ts';
import { groupBy } from '../../sim/kernel/get-or-insert.ts';
import { SECOND_US } from '../../sim/time.ts';
import { findOriginal } from '../checker/control/pair.ts';
import type { RunRecording, TrackedMessage } from '../checker/recording.ts';
import { type AllowedRange, contains, largest, nearestText, type Violation } from '../checker/violation.ts';
import { checkControlRun } from './control-run.ts';
import { type AnswerLaw, joinLaws } from './law.ts';
import { streamsOf } from '../checker/fates.ts';

const ROUNDING_SECONDS = 0.01;
/** A shorter delay is no wait. */
const LATENCY_SECONDS = 1;

type PublishingClient = Extract<Workload, { readonly kind: 'publish' }>;

const checkClientHistories: AnswerLaw = ({ recording }) => {
  const { result } = recording.run;
  const publishers = [...recording.clients].flatMap(([client, spec]) =>
    isPublisher(spec) ? { client, spec, silence: measurePublisherSilence(recording, client, spec) } : [],
  );
  if (publishers.length === 0) return null;
  const confirming = publishers.filter(({ spec }) => spec.confirms);
  const ofClients = confirming.flatMap(({ client, silence }) =>
    compare(
      'wait for a confirm',
      client,
      result.by_workload[client]!['longest_without_confirm'] ?? 0,
      silence,
    ),
  );
  // An outage that never ends counts from the failure of a queue or a cluster, which no client need have noticed.
  if (result.scorecard.outage.end === 'never') return ofClients;
  const silences = [
    ...publishers.map(({ spec, silence: { min, max } }) => ({
      // A slow publisher can be idle both before and after its wait.
      min: spec.confirms
        ? min - ((spec.ratePerSecond ?? 1) < 1 ? 2 : 1) / (spec.ratePerSecond ?? Infinity)
        : 0,
      max,
    })),
    ...listQueueSilences(recording),
  ];
  const outage = {
    min: largest(silences.map(({ min }) => min)) - LATENCY_SECONDS,
    max: largest([...silences.map(({ max }) => max), ...listBlockSeconds(recording)]) + LATENCY_SECONDS,
  };
  return [...ofClients, ...compare('outage', 'scorecard', result.scorecard.outage.seconds, outage)];
};

export const checkObservedWaits = joinLaws(checkClientHistories, checkControlRun);

function compare(what: string, where: string, seconds: number, seen: AllowedRange): readonly Violation[] {
  if (contains(seen, seconds, ROUNDING_SECONDS)) return [];
  return [
    {
      kind: `${what} too ${seconds < seen.min ? 'short' : 'long'}`,
      claim: `${where}: ${seconds.toFixed(2)} s`,
      problem: `the clients saw ${nearestText([seen], seconds)} s`,
    },
  ];
}

function measureLongestGapSeconds(fromUs: number, timesUs: readonly number[], untilUs: number): number {
  const sorted = [fromUs, ...timesUs, Math.max(untilUs, largest(timesUs))].toSorted((a, b) => a - b);
  return largest(sorted.slice(1).map((timeUs, nth) => timeUs - sorted[nth]!)) / SECOND_US;
}

/** The longest time without a confirm, or without a publish if the client asks for no confirms. */
function measurePublisherSilence(run: RunRecording, client: string, spec: PublishingClient): AllowedRange {
  const own = run.messages.filter((message) => message.client === client);
  const timesUs = own.flatMap(({ publishedUs, confirmedUs, reconfirmedUs }) =>
    spec.confirms ? [confirmedUs ?? spec.startUs, ...reconfirmedUs] : publishedUs,
  );
  const stopUs =
    own.length === spec.messages
      ? largest(own.map(({ lastAttemptUs }) => lastAttemptUs))
      : Math.min(spec.stopUs ?? run.endUs, run.endUs);
  const lostUs = findLastChannelLossUs(run, client);
  const isAwaited = ({ isNacked, lastAttemptUs }: TrackedMessage): boolean =>
    !isNacked && lastAttemptUs > lostUs && lastAttemptUs + (spec.confirmTimeoutUs ?? Infinity) > run.endUs;
  const unconfirmed = own.filter(({ confirmedUs }) => spec.confirms && confirmedUs === null);
  const isWaiting = unconfirmed.some(isAwaited);
  const measure = (waitsAtEnd: boolean): number =>
    measureLongestGapSeconds(spec.startUs, timesUs, waitsAtEnd ? run.endUs : stopUs);
  // No record says whether a publisher still holds a message that it meant to publish again.
  return {
    min: measure(isWaiting),
    max: measure(isWaiting || (spec.republishUnconfirmed && unconfirmed.length > 0)),
  };
}

/** Nobody waits for the confirms of a channel that is gone. */
function findLastChannelLossUs(run: RunRecording, client: string): number {
  const losses = [
    ...run.events('connection_lost').filter(({ fields }) => fields['client'] === client),
    ...run.events('channel_closed').filter(({ fields }) => fields['workload'] === client),
    ...listWaits(run, 'reopen', 'process_restart', 'stopped').filter(
      ({ fields }) => fields['subject'] === client,
    ),
  ];
  return largest(losses.flatMap(({ timeUs }) => (timeUs < run.endUs ? timeUs : [])));
}

function listWaits(run: RunRecording, ...kinds: readonly string[]) {
  return run.events('wait_began').filter(({ fields }) => kinds.includes(String(fields['kind'])));
}

function listBlockSeconds(run: RunRecording): readonly number[] {
  return run.events('connection_blocked').map(({ timeUs, fields }) => {
    const end = run
      .events('connection_unblocked')
      .find((each) => each.timeUs > timeUs && each.fields['workload'] === fields['workload']);
    return ((end?.timeUs ?? run.endUs) - timeUs) / SECOND_US;
  });
}

/**
 * Consumers waited no longer than they got no new message. They did wait while they got nothing at all, had finished
 * their work, and their next message was in the queue.
 */
function listQueueSilences(run: RunRecording): readonly AllowedRange[] {
  const streams = streamsOf(run);
  const bySubscriber = groupBy(run.deliveries, ({ client, copy: { queue } }) =>
    streams.has(queue) ? `${queue}\n${client}` : queue,
  );
  const hasIdleConsumer = [...run.clients].some(
    ([client, spec]) => !isPublisher(spec) && run.deliveries.every((each) => each.client !== client),
  );
  const silences = [...bySubscriber.values()].map((deliveries) => {
    const firsts = [...groupBy(deliveries, ({ copy }) => findOriginal(run, copy.message)).values()];
    const waitsUs = deliveries.slice(1).map(({ client, timeUs, copy }, nth) => {
      const spec = run.clients.get(client);
      const before = deliveries[nth]!;
      if (spec === undefined || 'pollUs' in spec || 'everyUs' in spec || copy.arrivals > 1) return 0;
      const freeUs = Math.max(before.timeUs, before.copy.handledUs ?? timeUs) + computeLongestWorkUs(spec);
      const isFirst = copy.deliveries[0]!.timeUs === timeUs;
      return isFirst ? timeUs - Math.max(freeUs, copy.storedUs ?? timeUs, spec.startUs) : 0;
    });
    const timesUs = firsts.map(([first]) => first!.timeUs);
    return { min: largest(waitsUs) / SECOND_US, max: measureLongestGapSeconds(0, timesUs, run.endUs) };
  });
  return hasIdleConsumer ? [...silences, { min: 0, max: run.endUs / SECOND_US }] : silences;
}
