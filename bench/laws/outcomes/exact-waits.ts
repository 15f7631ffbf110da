/**
 * Computes a subscriber's waits as the manual defines them, message by message. It uses only what clients sent, skipped,
 * got and worked on, and shares nothing with `facts/waits/`.
 */
import type { Workload } from '../../../sim/core/scenario/model.ts';
import {
  computeLongestWorkUs,
  isOriginator,
  isPublisher,
  isSubscriber,
} from '../../../sim/core/scenario/workload-roles.ts';
import { groupBy } from '../../../sim/model/kernel/get-or-insert.ts';
import { SECOND_US } from '../../../sim/model/time.ts';
import { findOriginal } from '../../checker/control/pair.ts';
import { streamsOf } from '../../checker/fates.ts';
import type { RunRecording, TrackedCopy, TrackedMessage } from '../../checker/recording.ts';
import { listHistories, type SubscriberHistory } from './histories.ts';
import { listPresence, listMembers } from './presence.ts';
import { clip, join, listGaps, shift, type TimeSlice } from './time-slices.ts';
import { listFlows } from '../missed-messages.ts';

/** The manual counts a shorter delay as latency. */
export const LATENCY_US = SECOND_US;
/** A longer pause between two missing messages divides a wait, and so does longer work on duplicates. */
export const PAUSE_US = 10 * SECOND_US;
const ROUND_TRIP_US = 10_000;
/** Clients announce no shorter stretch of work. */
const ANNOUNCED_MIN_US = 100_000;
/** These choose one of their queues for each message, which is then due only there. */
const SHARING_EXCHANGES: ReadonlySet<string> = new Set([
  'x-consistent-hash',
  'x-modulus-hash',
  'x-random',
  'x-local-random',
]);

/** In order of time. A single missing message is a moment. `upstreamOf` ends the search in a circle of services. */
export function listExactWaits(
  history: SubscriberHistory,
  recording: RunRecording,
  upstreamOf: readonly SubscriberHistory[] = [],
): readonly TimeSlice[] {
  const firsts = [
    ...groupBy(history.received.values(), ({ copy }) => findOriginal(recording, copy.message)).values(),
  ].map(([first]) => first!);
  const findDueUs = createDueClock(history, recording);
  const arrivals = firsts.map(({ copy, timeUs }): TimeSlice => [findDueUs(copy), timeUs]);
  const missing = listMissing(history, recording, upstreamOf);
  const bridgeUs = PAUSE_US + Math.max(0, ...[...recording.clients.values()].map(findTurnUs));
  const presence = listPresence(history, recording);
  const busy = listBusy(history, recording);
  return listGaps(
    firsts.map(({ timeUs }) => timeUs),
    recording.endUs,
  )
    .filter(isLong)
    .flatMap((gap) => {
      const late = arrivals.filter(
        ([dueUs, cameUs]) => cameUs >= gap[1] && cameUs - dueUs >= LATENCY_US / 10,
      );
      return join(clip([...late, ...missing], gap), bridgeUs);
    })
    .flatMap((wait) => clip(presence, wait))
    .flatMap((wait) => omitWork(wait, busy));
}

/** The pauses between deliveries in which the queue held a message that nobody had got yet, or a retry was due. */
export function listBacklogWaits(history: SubscriberHistory, recording: RunRecording): readonly TimeSlice[] {
  const { copies, deliveries, endUs } = recording;
  if (history.isReader) return [];
  const held = copies
    .filter((copy) => copy.queue === history.queue && copy.drains + copy.deliveries.length > 0)
    .map((copy): TimeSlice => [copy.routedUs, copy.deliveries[0]?.timeUs ?? endUs]);
  held.push(...listDelayedRetries(history, recording));
  const timesUs = deliveries.flatMap(({ copy, timeUs }) => (copy.queue === history.queue ? timeUs : []));
  const presence = listPresence(history, recording);
  const busy = listBusy(history, recording);
  return listGaps(timesUs, endUs)
    .slice(0, -1)
    .filter(isLong)
    .flatMap((gap) => join(clip(held, gap), 0))
    .flatMap((wait) => clip(presence, wait))
    .flatMap((wait) => omitWork(wait, busy));
}

/** From when each retry was due until its delivery. */
function listDelayedRetries({ queue }: SubscriberHistory, recording: RunRecording): readonly TimeSlice[] {
  const { causes, moves } = recording.attempts;
  return [...moves].flatMap(([delayed, targets]) => {
    const copy = [...targets].find((target) => target.queue === queue);
    if (copy === undefined || delayed.deliveries.length > 0 || delayed.isForwarded) return [];
    const entriesUs =
      causes.get(copy.message)?.isRetry && delayed.deaths.length === 0
        ? [copy.message.publishedUs]
        : delayed.deaths.map(({ timeUs }) => timeUs);
    return copy.deaths.flatMap(({ timeUs: backUs, ttlUs }): TimeSlice[] => {
      const enteredUs = entriesUs.findLast((us) => us < backUs);
      const cameUs = copy.deliveries.find(({ timeUs }) => timeUs >= backUs)?.timeUs;
      if (enteredUs === undefined || cameUs === undefined) return [];
      return [[Math.min(backUs, enteredUs + ttlUs), cameUs]];
    });
  });
}

/** A sole consumer that the broker refuses for most of a long absence waits, even if no message is due. */
export function listLockouts({ clients }: SubscriberHistory, recording: RunRecording): readonly TimeSlice[] {
  if (clients.size > 1) return [];
  const listTimesUs = (...types: readonly string[]): readonly number[] =>
    recording
      .events(...types)
      .flatMap(({ fields, timeUs }) => (clients.has(String(fields['workload'])) ? timeUs : []));
  const lossesUs = listTimesUs('consumer_cancelled', 'connection_lost', 'channel_closed');
  const refusalsUs = listTimesUs('channel_closed');
  return listGaps(listTimesUs('consumer_started'), recording.endUs)
    .slice(0, -1)
    .filter(([fromUs, untilUs]) => refusalsUs.some((us) => fromUs < us && us < untilUs))
    .map(([fromUs, untilUs]): TimeSlice => [lossesUs.find((us) => us > fromUs)!, untilUs])
    .filter(([fromUs, untilUs]) => untilUs - fromUs >= PAUSE_US)
    .filter(([fromUs, untilUs]) => refusalsUs.find((us) => us >= fromUs)! <= (fromUs + untilUs) / 2);
}

const isLong = ([fromUs, untilUs]: TimeSlice): boolean => untilUs - fromUs >= LATENCY_US;

export function findTurnUs(spec: Workload | undefined): number {
  return spec !== undefined && 'ratePerSecond' in spec && spec.ratePerSecond
    ? SECOND_US / spec.ratePerSecond
    : 0;
}

/** Nobody expects a dead letter from a queue that has consumers before it has arrived. */
function createDueClock(history: SubscriberHistory, recording: RunRecording): (copy: TrackedCopy) => number {
  const delaysUs = measureDelaysUs(history, recording);
  return ({ message, routedUs }) =>
    Math.min(routedUs, message.publishedUs + (delaysUs.get(message.client) ?? Infinity));
}

/** For each client whose messages are meant to come: the planned time from a publish to the queue. */
function measureDelaysUs(
  { received, queue }: SubscriberHistory,
  recording: RunRecording,
): ReadonlyMap<string, number> {
  const { attempts, clients } = recording;
  const consumed = new Set(listHistories(recording).map((each) => each.queue));
  const isLetter = (copy: TrackedCopy): boolean => copy.isDeadLetter && attempts.movedIn.has(copy);
  const isPlanned = (copy: TrackedCopy): boolean =>
    !attempts.causes.get(copy.message)?.isRetry &&
    !(
      isLetter(copy) &&
      copy.message.copies.some(
        (each) => each.queue !== queue && consumed.has(each.queue) && attempts.moves.has(each),
      )
    );
  const sumTtlsUs = (copy: TrackedCopy): number => {
    const { copies } = copy.message;
    const source = copies.slice(0, copies.indexOf(copy)).find((each) => attempts.moves.get(each)?.has(copy));
    return source === undefined ? 0 : sumTtlsUs(source) + (isLetter(copy) ? copy.deaths[0]!.ttlUs : 0);
  };
  const planned = [...received.values()].map(({ copy }) => copy).filter(isPlanned);
  return new Map(
    [...groupBy(planned, ({ message }) => message.client)].map(([client, copies]) => {
      const spec = clients.get(client);
      const commitUs =
        spec && isPublisher(spec) ? ((spec.transaction?.messages ?? 1) - 1) * findTurnUs(spec) : 0;
      const transitUs = copies.reduce(
        (leastUs, copy) => Math.min(leastUs, copy.routedUs - copy.message.publishedUs, sumTtlsUs(copy)),
        Infinity,
      );
      return [client, commitUs + transitUs];
    }),
  );
}

/** When messages were due that never came, or that their publisher or service did not send. */
function listMissing(
  history: SubscriberHistory,
  recording: RunRecording,
  upstreamOf: readonly SubscriberHistory[],
): readonly TimeSlice[] {
  const { received, queue } = history;
  const flows = listFlows(recording).filter((flow) => flow.some((message) => received.has(message)));
  const isSharded = recording.scenario.topology.exchanges.some(({ type }) => SHARING_EXCHANGES.has(type));
  const upstreams = listUpstreams(queue, recording);
  const boundUs = findFirstBindingUs(history, recording);
  const wentElsewhere = ({ copies, publishedUs }: TrackedMessage): boolean =>
    copies.some((copy) => copy.isForwarded && copy.queue === queue && !history.isReader) ||
    copies.some((copy) => upstreams.has(copy.queue) && copy.deliveries.length > 0 && !copy.isForwarded) ||
    ((isSharded || publishedUs < boundUs) &&
      copies.length > 0 &&
      copies.every((copy) => copy.queue !== queue));
  return [...measureDelaysUs(history, recording)].flatMap(([client, delayUs]) => {
    const spec = recording.clients.get(client);
    if (spec === undefined) return [];
    const own = recording.messages.filter((message) => message.client === client);
    const meant = isPublisher(spec) ? flows.filter(([first]) => first!.client === client).flat() : own;
    const lost = meant.filter((message) => !received.has(message) && !wentElsewhere(message));
    const inputs = listHistories(recording).filter(
      (each) => each.clients.has(client) && each !== history && !upstreamOf.includes(each),
    );
    return shift(
      [
        ...lost.map(({ publishedUs }): TimeSlice => [publishedUs, publishedUs]),
        ...listUnsent(client, spec, own, recording),
        ...shift(
          inputs.flatMap((each) => listExactWaits(each, recording, [...upstreamOf, history])),
          computeLongestWorkUs(spec),
        ),
      ],
      delayUs,
    );
  });
}

/** Consumers that bind their own queue have asked for nothing until then. A delay after a fault still counts. */
function findFirstBindingUs({ clients, queue }: SubscriberHistory, recording: RunRecording): number {
  if (![...clients.values()].every((spec) => isSubscriber(spec) && (spec.bind ?? []).length > 0)) return 0;
  return Math.min(
    recording.copies.find((copy) => copy.queue === queue)!.routedUs,
    recording.events('fault_began')[0]?.timeUs ?? Infinity,
  );
}

/** The queues from which a link brings messages. Their own consumers compete with it. */
function listUpstreams(queue: string, recording: RunRecording): ReadonlySet<string> {
  const streams = streamsOf(recording);
  const sources = [...recording.attempts.moves].flatMap(([source, targets]) =>
    source.isForwarded && [...targets].some((target) => target.queue === queue) ? source.queue : [],
  );
  return new Set(sources.filter((source) => !streams.has(source)));
}

/** A publisher or caller with a rate either skips its turns, or makes up for them when it can send again. */
function listUnsent(
  client: string,
  spec: Workload,
  sent: readonly TrackedMessage[],
  { attempts, endUs }: RunRecording,
): readonly TimeSlice[] {
  const turnUs = findTurnUs(spec);
  if (!isOriginator(spec) || turnUs === 0) return [];
  const skippedUs = attempts.skippedUs.get(client) ?? [];
  const stopUs = Math.min(endUs, spec.stopUs ?? endUs, spec.startUs + (spec.messages ?? Infinity) * turnUs);
  const timesUs = [spec.startUs, ...sent.map(({ publishedUs }) => publishedUs)];
  return timesUs.flatMap((lastUs, nth): readonly TimeSlice[] => {
    const nextUs = timesUs[nth + 1] ?? stopUs - turnUs;
    if (nextUs - lastUs < 1.5 * turnUs) return [];
    const lastSkippedUs =
      nth + 1 < timesUs.length ? skippedUs.findLast((us) => lastUs < us && us < nextUs) : undefined;
    return [[lastUs + turnUs, lastSkippedUs ?? nextUs]];
  });
}

/** When no client had a free handler. */
function listBusy(history: SubscriberHistory, recording: RunRecording): readonly TimeSlice[] {
  const { attempts, endUs } = recording;
  return [...listMembers(history, recording)].reduce<readonly TimeSlice[]>(
    (common, [client, { startUs, stopUs }]) => {
      const away: TimeSlice[] = [
        [0, startUs],
        [stopUs ?? endUs, endUs],
      ];
      const own = join(
        [...away, ...listQuickWork(client, recording), ...(attempts.occupied.get(client) ?? [])],
        ROUND_TRIP_US,
      );
      return common.flatMap((each) => clip(own, each));
    },
    [[0, endUs]],
  );
}

/** With a prefetch of 1, a round trip follows each message, so only the deliveries show a quick handler's work. */
function listQuickWork(client: string, { clients, deliveries }: RunRecording): readonly TimeSlice[] {
  const spec = clients.get(client);
  if (spec === undefined || !isSubscriber(spec) || spec.prefetch !== 1) return [];
  const workUs = computeLongestWorkUs(spec);
  if (workUs === 0 || workUs >= ANNOUNCED_MIN_US) return [];
  return deliveries.filter((each) => each.client === client).map(({ timeUs }) => [timeUs, timeUs + workUs]);
}

function omitWork(wait: TimeSlice, busy: readonly TimeSlice[]): readonly TimeSlice[] {
  const isInside = ([fromUs, untilUs]: TimeSlice): boolean =>
    fromUs > wait[0] && untilUs + ROUND_TRIP_US < wait[1];
  const work = clip(busy, wait).filter((each) => !isInside(each) || each[1] - each[0] >= PAUSE_US);
  if (work.length === 0) return [wait];
  return [wait[0], ...work.map(([, untilUs]) => untilUs)]
    .map((fromUs, nth): TimeSlice => [fromUs, work[nth]?.[0] ?? wait[1]])
    .filter(([fromUs, untilUs]) => untilUs > fromUs);
}
