/**
 * Holds the cause and the time of every damaged message against that message's own trace. Lanes, lists and exports
 * all come from these rows.
 *
 * - The trace must have an ending that the cause allows. For example, autoheal needs a destroyed copy.
 * - A loss or a drop is dated by that ending. A message that stayed on its replica, or never reached one, has no such
 *   record, and takes the time of its publish or of a later event in the cluster, such as a promotion.
 * - A duplicate is dated by a delivery other than the first.
 * - Stuck and refused messages count at their publish, and so do those in a queue that nobody consumes.
 */
import { groupBy } from '../../sim/kernel/get-or-insert.ts';
import type { OutcomeRow } from '../../sim/analysis/result/outcome-rows.ts';
import {
  type CopyEnding,
  endingsByCause,
  type Repetition,
  repetitionsByCause,
  WITHOUT_CLAIM,
} from './cause-endings.ts';
import { perRecording, type RunRecording, type TrackedCopy, type TrackedMessage } from './recording.ts';
import type { TracedRecord } from './traces.ts';
import type { Violation } from './violation.ts';

const SECOND_US = 1_000_000;
/** Rows are as exact as the bins of their series, which grow in a long run. */
const BINS_MIN = 1_000;

const UNDAMAGED: ReadonlySet<OutcomeRow['outcome']> = new Set([
  'processed once',
  'queued',
  'intended',
  'surplus',
  'unroutable',
]);
const DATED_BY_ENDING: ReadonlySet<OutcomeRow['outcome']> = new Set(['lost', 'dropped', 'parked']);

const ENDING_OF_RECORD: Readonly<Partial<Record<string, CopyEnding>>> = {
  copy_finished: 'taken',
  delivery_lost: 'taken',
  forgotten: 'taken',
  skipped: 'taken',
  link_dropped: 'taken',
  handler_interrupted: 'taken',
  copy_destroyed: 'destroyed',
  publish_dropped: 'discarded',
  publish_refused: 'refused',
  nacked: 'refused',
  unroutable: 'unroutable',
  returned: 'unroutable',
  dead_letter_unrouted: 'letter_dropped',
  dead_letter_cycle: 'letter_dropped',
  delay_lost: 'delay_lost',
  delay_stranded: 'delay_lost',
  dead_letter_routed: 'set_aside',
};

const PASSING_ON = /^(?:dead_letter_routed|delay_repeated|forwarded|retained_sent)$/;
const LEADER_CHANGES = ['queue_promoted', 'queue_recovered', 'queue_declared'];
/** Besides the events of its own queue, these can end a message without leaving a record in its trace. */
const NODE_EVENTS: ReadonlySet<string> = new Set([
  'member_forgotten',
  'outage_began',
  'nodedown',
  'connection_lost',
  'link_terminated',
]);

/** The copies and records through which a message went on its way to the subscriber of one row. */
interface Course {
  readonly messages: readonly TrackedMessage[];
  readonly copies: readonly TrackedCopy[];
  readonly steps: readonly TracedRecord[];
  /** True if only other queues got it. No record says that a message was routed without a queue. */
  readonly hasMissedQueue: boolean;
}

interface DatedEnding {
  readonly ending: CopyEnding;
  readonly timeUs: number;
  /** True if it has no record, so that it came at `timeUs` or with any later event in the cluster. */
  readonly isOpen?: boolean;
}

/** One violation for each kind, outcome and cause, with its first message. */
export function checkCauses(
  recording: RunRecording,
  rows: Iterable<OutcomeRow> = recording.run.outcomes,
): readonly Violation[] {
  const messages = new Map(recording.messages.map((each) => [`${each.client}-${each.sequence}`, each]));
  const found = new Map<string, Violation>();
  for (const row of rows) {
    // Messages that were never sent have no trace. The first message of a fast-forwarded range stands for it.
    const message = UNDAMAGED.has(row.outcome) ? undefined : messages.get(row.message.split('..')[0]!);
    const violation = message && checkRow(row, traceCourse(message, row, recording), recording);
    const key = `${violation?.kind} ${row.outcome} ${row.cause}`;
    if (violation && !found.has(key)) found.set(key, violation);
  }
  return [...found.values()];
}

function checkRow(row: OutcomeRow, course: Course, recording: RunRecording): Violation | undefined {
  const { outcome, cause } = row;
  const report = (kind: string): Violation => ({
    kind: `${kind} differs from trace`,
    claim: `${outcome}: ${cause}`,
    problem: `${row.message} in "${row.queue}" at ${row.at_s} s; ${formatCourse(course)}`,
  });
  const slackUs = Math.max(SECOND_US, recording.endUs > BINS_MIN * SECOND_US ? recording.endUs / 100 : 0);
  const isAt = (timeUs: number): boolean => Math.abs(timeUs - (row.at_s ?? NaN) * SECOND_US) <= slackUs;
  const isClaim = !WITHOUT_CLAIM.has(cause);
  if (outcome === 'duplicate') {
    const shown = listRepetitions(course, recording);
    const allowed = repetitionsByCause.get(cause) ?? [];
    if (isClaim && cause !== 'processed' && !allowed.some((each) => shown.includes(each)))
      return report('cause');
    const timesUs = course.copies.flatMap(({ deliveries }) => deliveries.map(({ timeUs }) => timeUs));
    return timesUs
      .toSorted((a, b) => a - b)
      .slice(1)
      .some(isAt)
      ? undefined
      : report('time');
  }
  const allowed = endingsByCause.get(cause) ?? [];
  const endings = listEndings(course, recording.endUs).filter(
    ({ ending }) => !isClaim || allowed.includes(ending),
  );
  if (isClaim && endings.length === 0) return report('cause');
  if (!DATED_BY_ENDING.has(outcome) || cause === 'no_consumer')
    return isAt(course.messages[0]!.publishedUs) ? undefined : report('time');
  const isDated = endings.some(
    ({ timeUs, isOpen }) =>
      isAt(timeUs) ||
      (isOpen && listEventsUs(row.queue, recording).some((eventUs) => eventUs >= timeUs && isAt(eventUs))),
  );
  return isDated ? undefined : report('time');
}

const groupEvents = perRecording((recording) =>
  groupBy(recording.events(), ({ fields }) =>
    NODE_EVENTS.has(String(fields['record'])) ? '' : fields['queue'],
  ),
);

/** The events of nodes, connections and this queue, and the end of the run. */
function listEventsUs(queue: string, recording: RunRecording): readonly number[] {
  const events = ['', queue].flatMap((key) => groupEvents(recording).get(key) ?? []);
  return [...events.map(({ timeUs }) => timeUs), recording.endUs];
}

const groupRetries = perRecording(({ attempts }) =>
  groupBy(
    [...attempts.causes].filter(([, { isRetry }]) => isRetry),
    ([, { cause }]) => cause,
  ),
);

/**
 * A retry is another message for the same job. The copies of other subscribers only count for an unconfirmed message,
 * and only if they were not processed: any such queue can withhold the confirm.
 */
function traceCourse(
  message: TrackedMessage,
  { queue, outcome }: OutcomeRow,
  recording: RunRecording,
): Course {
  const messages = new Set([message]);
  for (const each of messages)
    for (const [retry] of groupRetries(recording).get(each) ?? []) messages.add(retry);
  const all = [...messages].flatMap(({ copies }) => copies);
  const own = new Set(all.filter((copy) => copy.queue === queue));
  for (const copy of own) for (const next of recording.attempts.moves.get(copy) ?? []) own.add(next);
  const mayWithhold = ({ handledUs }: TrackedCopy): boolean =>
    outcome === 'unconfirmed' && handledUs === null;
  const copies =
    own.size === 0 || messages.size > 1 ? all : all.filter((copy) => own.has(copy) || mayWithhold(copy));
  // The record of a dropped dead letter names the queue that it was meant for.
  const isOfOthers = ({ type, queue: name }: TracedRecord): boolean =>
    ENDING_OF_RECORD[type] !== 'letter_dropped' &&
    all.some((copy) => copy.queue === name && !copies.includes(copy));
  const isOfDrain = ({ type, queue: name, timeUs }: TracedRecord): boolean =>
    type === 'copy_finished' &&
    all.some((copy) => copy.queue === name && (copy.drainedUs ?? Infinity) <= timeUs);
  const steps = [...messages]
    .flatMap(({ trace }) => trace)
    .filter((step) => !isOfOthers(step) && !isOfDrain(step));
  return { messages: [...messages], copies, steps, hasMissedQueue: own.size === 0 && all.length > 0 };
}

function listEndings(
  { messages, copies, steps, hasMissedQueue }: Course,
  endUs: number,
): readonly DatedEnding[] {
  const recorded = steps.flatMap(({ type, timeUs, detail }) => {
    const ending = type === 'copy_ended' ? (detail as CopyEnding) : ENDING_OF_RECORD[type];
    return ending === undefined ? [] : { ending, timeUs };
  });
  // What the drain removes after the end was still in its queue during the run.
  const stranded = copies
    .filter(({ isRemoved, holders, finishedUs }) => !isRemoved || holders.length > 0 || finishedUs >= endUs)
    .flatMap(({ storedUs }) =>
      storedUs === null ? [] : { ending: 'stranded' as const, timeUs: storedUs, isOpen: true },
    );
  const parked = copies.flatMap(({ isDeadLetter, storedUs }) =>
    isDeadLetter && storedUs !== null ? { ending: 'set_aside' as const, timeUs: storedUs } : [],
  );
  const republished = messages
    .slice(1)
    .map(({ publishedUs }) => ({ ending: 'set_aside' as const, timeUs: publishedUs }));
  const departuresUs = [
    ...copies.flatMap(({ storedUs, routedUs, isFinished }) =>
      storedUs === null && !isFinished ? routedUs : [],
    ),
    ...messages.flatMap(({ copies: own, attempts, publishedUs, lastAttemptUs }) =>
      own.length === 0 || attempts > 1 ? [publishedUs, lastAttemptUs] : [],
    ),
    ...steps.flatMap(({ type, timeUs }) => (type === 'forwarded' ? timeUs : [])),
  ];
  const vanished = departuresUs.map((timeUs) => ({ ending: 'vanished' as const, timeUs, isOpen: true }));
  const missed = (hasMissedQueue ? copies : [])
    .flatMap(({ message, routedUs }) => [message.publishedUs, routedUs])
    .map((timeUs) => ({ ending: 'unroutable' as const, timeUs }));
  return [...recorded, ...stranded, ...parked, ...republished, ...vanished, ...missed];
}

function listRepetitions(
  { messages, copies, steps }: Course,
  recording: RunRecording,
): readonly Repetition[] {
  const hasNewLeader = ({ queue }: TrackedCopy): boolean =>
    recording.events(...LEADER_CHANGES).filter(({ fields }) => fields['queue'] === queue).length > 1;
  const shown: Readonly<Record<Repetition, boolean>> = {
    requeued: steps.some(({ type }) => type === 'copy_requeued'),
    republished: messages.some(({ attempts }) => attempts > 1),
    passed_on: messages.some(({ trace }) => trace.some(({ type }) => PASSING_ON.test(type))),
    unacknowledged: copies.some(hasNewLeader),
  };
  return (Object.keys(shown) as Repetition[]).filter((each) => shown[each]);
}

function formatCourse({ messages, steps }: Course): string {
  const texts = steps
    .slice(-8)
    .map(({ type, detail, queue, timeUs }) =>
      [type, detail, queue && `in "${queue}"`, `at ${timeUs / SECOND_US} s`].filter(Boolean).join(' '),
    );
  return [`published at ${messages[0]!.publishedUs / SECOND_US} s`, ...texts].join(', ');
}
