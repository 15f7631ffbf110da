/**
 * Part of Subscribed: a subscriber's longest wait equals the one in its own clients' histories. It must also lie within
 * two bounds that need no definition of when a message is due.
 */
import type { SubscriberWait } from '../../../sim/core/analysis/why/index.ts';
import type { Workload } from '../../../sim/core/scenario/model.ts';
import {
  computeLongestWorkUs,
  isSubscriber,
  isOriginator,
} from '../../../sim/core/scenario/workload-roles.ts';
import { groupBy } from '../../../sim/model/kernel/get-or-insert.ts';
import { SECOND_US } from '../../../sim/model/time.ts';
import { findOriginal } from '../../checker/control/pair.ts';
import type { RunRecording } from '../../checker/recording.ts';
import { type AllowedRange, largest, type Violation } from '../../checker/violation.ts';
import { listHistories, type SubscriberHistory } from './histories.ts';
import { findLastTurnUs } from '../../../sim/core/scenario/queries/planned-size.ts';
import {
  findTurnUs,
  LATENCY_US,
  listBacklogWaits,
  listExactWaits,
  listLockouts,
  PAUSE_US,
} from './exact-waits.ts';
import { listStays } from './presence.ts';
import { listGaps } from './time-slices.ts';

const TRANSIT_US = 100_000;

export function checkOwnWaits(
  recording: RunRecording,
  waits: readonly SubscriberWait[],
): readonly Violation[] {
  return listSeenWaits(recording).flatMap(({ queue, reader, min, max, longestUs, lastUs }) => {
    const wait = waits.find(
      (each) => each.queue === queue && (reader === null || each.consumers.includes(reader)),
    );
    const statedUs = wait === undefined ? 0 : (wait.until - wait.from) * SECOND_US;
    // A wait without an end outranks any that ended, however recent it is.
    const isEndless = wait?.end === 'never';
    const seenUs = isEndless ? lastUs : longestUs;
    const excessUs = Math.max(statedUs, LATENCY_US) - Math.max(seenUs, LATENCY_US);
    const isShort = excessUs < -findResolutionUs(recording) || (statedUs < min - LATENCY_US && !isEndless);
    const isLong = excessUs > findResolutionUs(recording) || statedUs > max + LATENCY_US;
    if (!isShort && !isLong) return [];
    const [stated, seen, least, most] = [statedUs, seenUs, min, max].map((us) => (us / SECOND_US).toFixed(2));
    return {
      kind: `wait too ${isShort ? 'short' : 'long'}`,
      claim: `${reader ?? 'the consumers'} of ${queue}: ${stated} s`,
      problem: `the clients saw ${seen} s, within bounds of ${least} and ${most} s`,
    };
  });
}

interface SeenWait extends AllowedRange {
  readonly queue: string;
  /** The workload that reads a stream, with the longest wait of its instances. */
  readonly reader: string | null;
  readonly longestUs: number;
  readonly lastUs: number;
}

export function listSeenWaits(recording: RunRecording): readonly SeenWait[] {
  const findReader = ({ isReader, clients }: SubscriberHistory): Workload | null =>
    isReader ? [...clients.values()][0]! : null;
  const groups = groupBy(listHistories(recording), (each) => `${each.queue}\n${findReader(each)?.name}`);
  return [...groups.values()].map((own) => {
    const reader = findReader(own[0]!);
    const hasIdleInstance = own.length < (reader?.count ?? 1);
    return {
      queue: own[0]!.queue,
      reader: reader?.name ?? null,
      longestUs: largest(
        own
          .flatMap((each) => [
            ...listExactWaits(each, recording),
            ...listBacklogWaits(each, recording),
            ...listLockouts(each, recording),
          ])
          .map(([fromUs, untilUs]) => untilUs - fromUs),
      ),
      lastUs: largest(own.map((each) => measureLastWaitUs(each, recording))),
      min: largest(own.map((each) => measureCertainWaitUs(each, recording))),
      max: hasIdleInstance ? recording.endUs : largest(own.map((each) => measureSilenceUs(each, recording))),
    };
  });
}

/**
 * A wait without an end begins with the first message that is due after the last new one. If none is, it begins when the
 * last consumer lost its subscription, or else with that last message.
 */
function measureLastWaitUs(history: SubscriberHistory, recording: RunRecording): number {
  const lastUs = largest([...history.received.values()].map(({ timeUs }) => timeUs));
  const first = listExactWaits(history, recording).find(([fromUs]) => fromUs >= lastUs);
  const own = recording
    .events('consumer_started', 'consumer_cancelled', 'connection_lost', 'channel_closed')
    .filter(
      ({ fields, timeUs }) => history.clients.has(String(fields['workload'])) && timeUs < recording.endUs,
    );
  const [loss] = [...groupBy(own, ({ fields }) => fields['workload']).values()]
    .flatMap(
      (events) =>
        events[events.findLastIndex(({ fields }) => fields['record'] === 'consumer_started') + 1] ?? [],
    )
    .toSorted((a, b) => b.timeUs - a.timeUs);
  const isLooping = recording.deliveries.some(
    ({ client, timeUs }) => history.clients.has(client) && timeUs > lastUs,
  );
  return recording.endUs - (first?.[0] ?? (isLooping ? undefined : loss?.timeUs) ?? lastUs);
}

/** The ledger dates missing messages by ranges, so equal waits can be one message apart. */
function findResolutionUs({ clients }: RunRecording): number {
  const roundsUs = [...clients.values()].map(
    (spec) => findTurnUs(spec) * ('routingKeys' in spec ? spec.routingKeys.length : 1),
  );
  return Math.min(LATENCY_US, TRANSIT_US + largest(roundsUs));
}

/** The longest time without a new message. A subscriber that has got everything is idle after its last one. */
function measureSilenceUs(history: SubscriberHistory, recording: RunRecording): number {
  const byOriginal = groupBy(history.received.values(), ({ copy }) => findOriginal(recording, copy.message));
  const gaps = listGaps(
    [...byOriginal.values()].map(([first]) => first!.timeUs),
    recording.endUs,
  );
  const open = isServedToTheEnd(history, gaps.at(-1)![0], recording) ? gaps.slice(0, -1) : gaps;
  return largest(open.map(([fromUs, untilUs]) => untilUs - fromUs));
}

/** True if every publisher had finished by its last new message, none is left for it, and nothing hit it later. */
function isServedToTheEnd(
  { queue, finished, wanted }: SubscriberHistory,
  lastUs: number,
  recording: RunRecording,
): boolean {
  const { clients, copies, endUs } = recording;
  const lastTurnsUs = [...clients.values()]
    .filter(isOriginator)
    .map((spec) => spec.stopUs ?? findLastTurnUs(spec));
  return (
    wanted.length > 0 &&
    copies.every((copy) => copy.queue !== queue || copy.drains === 0) &&
    wanted.every((flow) => finished.has(flow.at(-1)!)) &&
    lastTurnsUs.every((turnUs) => turnUs <= lastUs + LATENCY_US) &&
    recording.events('fault_began', 'wait_began').every(({ timeUs }) => timeUs < lastUs || timeUs >= endUs)
  );
}

/** The longest time in which its clients had nothing to do, although a message for them had been published. */
function measureCertainWaitUs(
  { queue, clients, received, activeUs, wanted }: SubscriberHistory,
  recording: RunRecording,
): number {
  const specs = [...clients.values()];
  if (!specs.every(hasKnownPace)) return 0;
  const workUs = largest(specs.map(computeLongestWorkUs));
  const missing = wanted
    .flat()
    .filter(
      (message) =>
        !received.has(message) && message.copies.every((copy) => !copy.isForwarded || copy.queue !== queue),
    );
  const missingUs = missing.map(({ publishedUs }) => publishedUs).toSorted((a, b) => a - b);
  // A dead letter is not due before it arrives, and neither is a message that waits for its commit or for a link.
  const late = [...received.values()].filter(
    ({ copy }) => !copy.isDeadLetter && !recording.attempts.causes.get(copy.message)?.isRetry,
  );
  const findDueUs = ({ copy }: (typeof late)[number]): number => {
    const spec = recording.clients.get(copy.message.client);
    const isHeld = recording.attempts.movedIn.has(copy) || (spec !== undefined && 'transaction' in spec);
    return isHeld ? copy.routedUs : copy.message.publishedUs;
  };
  const stays = [...clients].flatMap(([client, spec]) => listStays(client, spec, queue, recording));
  const gaps = listGaps(activeUs, recording.endUs).filter(
    ([fromUs, untilUs]) => untilUs - fromUs > LATENCY_US,
  );
  return largest(
    gaps.flatMap(([lastUs, nextUs]) =>
      stays.map(([startUs, stopUs]) => {
        const fromUs = Math.max(lastUs + workUs, startUs);
        const untilUs = Math.min(nextUs, stopUs);
        const dueUs = Math.min(
          ...late.filter(({ timeUs }) => timeUs >= nextUs && timeUs < recording.endUs).map(findDueUs),
        );
        const ofMissing = measureLongestSeriesUs(missingUs.filter((us) => fromUs <= us && us <= untilUs));
        return Math.max(untilUs - Math.max(fromUs, dueUs), ofMissing);
      }),
    ),
  );
}

/** False for a consumer that may be busy, or not ask for messages, without a record of it. */
function hasKnownPace(spec: Workload): boolean {
  if (!isSubscriber(spec)) return spec.kind === 'rpc';
  const { batch, pollUs, handlerModule, retry, processingTime } = spec;
  return (
    !batch && !pollUs && !handlerModule && retry?.mode !== 'in_process' && processingTime.kind === 'fixed'
  );
}

function measureLongestSeriesUs(timesUs: readonly number[]): number {
  let firstUs = 0;
  return largest(
    timesUs.map((timeUs, nth) => {
      if (timeUs - (timesUs[nth - 1] ?? -Infinity) > PAUSE_US) firstUs = timeUs;
      return timeUs - firstUs;
    }),
  );
}
