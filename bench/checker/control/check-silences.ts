/** With steady traffic, a queue's wait equals its silence against the control run, within one interval plus 1 s. */
import type { RunResult } from '../../../sim/analysis/result/result.ts';
import { toLaneWait } from '../../../sim/analysis/result/waits.ts';
import { groupBy } from '../../../sim/kernel/get-or-insert.ts';
import { SECOND_US } from '../../../sim/time.ts';
import type { RunRecording, TrackedMessage } from '../recording.ts';
import { contains, largest, nearestText, type Violation } from '../violation.ts';
import { findOriginal, listOriginals, type ControlFindings, type ControlPair } from './pair.ts';
import { computeLongestWorkUs, isPublisher } from '../../../sim/scenario/workload-roles.ts';

/** Allows for the way from one client to the next. */
const LATENCY_S = 0.1;

/**
 * The seconds between two arrivals. The first gap begins when the control run has its first, and the last has no end.
 */
interface ArrivalGap {
  readonly from: number;
  readonly until: number;
}

export function checkSilences(pair: ControlPair, { waits, scorecard }: RunResult): ControlFindings {
  const { run, control } = pair;
  const published = listOriginals(control).map(({ publishedUs }) => publishedUs / SECOND_US);
  const trafficS = published.at(-1)! - published[0]!;
  const toleranceS = trafficS / (published.length - 1) + 1;
  const violations: Violation[] = [];
  const checked: string[] = [];
  for (const queue of new Set(control.deliveries.map(({ copy }) => copy.queue))) {
    // Nothing shows when messages were due in a queue that never got one. A stall states that outage.
    if (scorecard.outage.end === 'never' && run.copies.every((copy) => copy.queue !== queue)) continue;
    const all = listArrivals(control, queue, (message) => findOriginal(control, message));
    // Retries trickle in after the traffic has ended, and other messages fail in the run than in its control run.
    const due = all.filter((time) => time <= all[0]! + trafficS);
    const gaps = listGaps(
      due[0]!,
      listArrivals(run, queue, (message) => findOriginal(run, message)),
    );
    const certain = listCertainSilences(run, queue, due);
    const silence = { min: largest(certain.map(measure)), max: measureLongestGap(run, queue, due, gaps) };
    const own = waits.filter((wait) => wait.awaited === 'delivery' && wait.queue === queue).map(toLaneWait);
    const stated = largest(own.map(measure));
    if (!contains(silence, stated, toleranceS)) {
      const problem = `it is ${stated.toFixed(2)} s, but the silence was ${nearestText([silence], stated)} s`;
      violations.push({
        kind: stated < silence.min ? 'wait too short' : 'wait too long',
        claim: queue,
        problem,
      });
    }
    for (const { from, until } of own)
      if (!gaps.some((gap) => gap.from - toleranceS <= from && until <= gap.until + toleranceS))
        violations.push({
          kind: 'wait without silence',
          claim: queue,
          problem: `from ${from} s to ${until} s`,
        });
    // The longest wait says nothing about the other rounds of a repeated fault.
    for (const gap of certain) {
      const during = own.filter(({ from, until }) => from < gap.until && gap.from < until);
      if (largest(during.map(measure)) < measure(gap) - toleranceS)
        violations.push({
          kind: 'silence without wait',
          claim: queue,
          problem: `from ${gap.from} s to ${gap.until} s`,
        });
    }
    checked.push('waits');
    if (silence.min <= toleranceS) continue;
    checked.push('waits, with a silence');
    if (silence.max - silence.min <= toleranceS) checked.push('waits, with a silence of known length');
  }
  return { violations, checked };
}

function measure({ from, until }: ArrivalGap): number {
  return until - from;
}

/**
 * Each silence at its shortest. The records leave room: a retry, a redelivery or a repeated output may be pending, a
 * consumer may still have been busy, and the traffic may have ended.
 */
function listCertainSilences(
  run: RunRecording,
  queue: string,
  due: readonly number[],
): readonly ArrivalGap[] {
  const lastDue = due.at(-1)!;
  const busy = listBusyPeriods(run, queue);
  return listGaps(due[0]!, listPossibleStarts(run, queue)).map((gap) => {
    // The message that begins the gap may have come a moment later in the control run.
    const firstDue = due.find((time) => time > gap.from + LATENCY_S) ?? Infinity;
    const { from, until } = trimGap(gap, busy);
    return { from: Math.max(firstDue, from), until: Math.min(until, lastDue) };
  });
}

function measureLongestGap(
  run: RunRecording,
  queue: string,
  due: readonly number[],
  gaps: readonly ArrivalGap[],
): number {
  // If the overdue messages were all lost, the wait ends when the last of them was due.
  const isOpen = hasMessagesLeft(run) || awaitsConfirm(run) || endsDown(run, queue) || endsApart(run);
  // A service that works off a backlog publishes its outputs later than in the control run.
  const published = run.copies
    .filter((copy) => copy.queue === queue)
    .map(({ message }) => message.publishedUs / SECOND_US);
  const end = isOpen ? run.endUs / SECOND_US : Math.max(due.at(-1)!, largest(published));
  return largest(gaps.map(({ from, until }) => (until === Infinity ? end : until) - from));
}

/** A message is not lost while its publisher still waits for the broker's answer. */
function awaitsConfirm(run: RunRecording): boolean {
  const { client, confirmedUs, isNacked, discardedUs } = listOriginals(run).at(-1)!;
  const spec = run.clients.get(client)!;
  const isUnanswered = confirmedUs === null && !isNacked && (discardedUs ?? Infinity) >= run.endUs;
  return spec.kind === 'publish' && spec.confirms && isUnanswered;
}

function endsDown(run: RunRecording, queue: string): boolean {
  const state = run.run.result.queues[queue];
  if (state?.type === 'quorum' && state.online.length * 2 <= state.members.length) return true;
  const last = run
    .events('queue_down', 'queue_up', 'queue_deleted', 'queue_declared')
    .findLast(({ fields, timeUs }) => fields['queue'] === queue && timeUs <= run.endUs);
  return ['queue_down', 'queue_deleted'].includes(String(last?.fields['record']));
}

/** A queue that runs can still be out of its consumers' reach. */
function endsApart({ run: { result } }: RunRecording): boolean {
  const running = Object.keys(result.nodes).filter((node) => result.nodes[node]!.state === 'running');
  return running.some((node) =>
    result.members[node]?.some((peer) => running.includes(peer) && !result.running[node]?.includes(peer)),
  );
}

function hasMessagesLeft({ copies }: RunRecording): boolean {
  return copies.some(({ drains, holders, isRemoved }) => drains > 0 || (holders.length > 0 && !isRemoved));
}

/** When a consumer of the queue first got each message, in seconds. */
function listArrivals(
  { deliveries }: RunRecording,
  queue: string,
  identify: (message: TrackedMessage) => TrackedMessage,
): readonly number[] {
  const own = deliveries.filter(({ copy }) => copy.queue === queue);
  return [...groupBy(own, ({ copy }) => identify(copy.message)).values()].map(
    ([first]) => first!.timeUs / SECOND_US,
  );
}

/** When a consumer of the queue got a message that none had acknowledged, in seconds. */
function listPossibleStarts({ deliveries, attempts }: RunRecording, queue: string): readonly number[] {
  return deliveries
    .filter(
      ({ copy, timeUs }) =>
        copy.queue === queue &&
        !attempts.steps.get(copy)!.some((each) => each.step === 'acked' && each.timeUs < timeUs),
    )
    .map(({ timeUs }) => timeUs / SECOND_US);
}

function listGaps(firstDue: number, arrivals: readonly number[]): readonly ArrivalGap[] {
  return [firstDue, ...arrivals].map((from, nth) => ({ from, until: arrivals[nth] ?? Infinity }));
}

/**
 * The periods in which the consumer of a queue had no free handler, and those in which nothing could arrive because an
 * earlier service had none, or had put a message off for a retry.
 */
function listBusyPeriods(run: RunRecording, queue: string): readonly ArrivalGap[] {
  const own = run.deliveries.filter(({ copy }) => copy.queue === queue);
  if (own.length === 0) return [];
  const { handlers, workS } = describeHandlers(run, own[0]!.client);
  const starts: number[] = [];
  for (const { timeUs } of own)
    starts.push(Math.max(timeUs / SECOND_US, (starts.at(-handlers) ?? -Infinity) + workS));
  const periods = starts.slice(handlers - 1).map((from, nth) => ({ from, until: starts[nth]! + workS }));
  const input = run.deliveries.find(({ client }) => client === own[0]!.copy.message.client);
  if (input !== undefined) {
    const lagS = describeHandlers(run, input.client).workS;
    for (const { from, until } of listBusyPeriods(run, input.copy.queue))
      periods.push({ from: from + lagS, until: until + lagS });
    periods.push(...listFailedTurns(run, input.client));
  }
  return periods.filter(({ from, until }) => from < until).toSorted((a, b) => a.from - b.from);
}

/** An attempt that fails by chance leaves a gap from the output before it to the next, with or without a fault. */
function listFailedTurns(run: RunRecording, service: string): readonly ArrivalGap[] {
  const turnS = largest(
    [...run.clients.values()].filter(isPublisher).map(({ ratePerSecond }) => 1 / ratePerSecond!),
  );
  return run
    .events('handler_failed')
    .filter(({ fields }) => fields['workload'] === service && fields['because'] === 0)
    .map(({ timeUs }) => ({ from: timeUs / SECOND_US - turnS, until: timeUs / SECOND_US + turnS }));
}

function describeHandlers({ clients }: RunRecording, client: string) {
  const spec = clients.get(client)!;
  return {
    handlers: ('concurrency' in spec ? spec.concurrency : undefined) ?? 1,
    workS: computeLongestWorkUs(spec) / SECOND_US,
  };
}

/** The gap without the busy periods at its two ends. */
function trimGap(gap: ArrivalGap, busy: readonly ArrivalGap[]): ArrivalGap {
  let { from, until } = gap;
  for (const period of busy) if (period.from <= from + LATENCY_S) from = Math.max(from, period.until);
  for (const period of busy.toReversed())
    if (period.until >= until - LATENCY_S) until = Math.min(until, period.from);
  return { from, until };
}
