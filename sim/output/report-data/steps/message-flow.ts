/**
 * Packs the steps of a run's messages into the flow that a report embeds. `MessageFlow` describes the format. The more
 * steps there are, the coarser are their times.
 */
import type { Journal } from '../../../kernel/journal.ts';
import type { CauseGroup } from '../../../analysis/causes/messages/cause-tally.ts';
import { getOrInsert } from '../../../kernel/get-or-insert.ts';
import { formatCounted } from '../../../text/phrases.ts';
import type { JobOutcome } from '../../../analysis/result/job-outcomes.ts';
import type { JobGroup } from '../../../analysis/result/work.ts';
import type { WorkMetrics } from '../../../analysis/facts/jobs/job-ledger.ts';
import { Courses } from './courses.ts';
import { PackedBytes } from '../format/packed-bytes.ts';
import type { FlowFate, FlowStepKind, MessageFlow } from '../format/run-report.ts';
import type { IdRange } from '../../../analysis/causes/messages/cause-index.ts';
import type { History } from '../../../analysis/facts/cluster/history.ts';
import { IdSet, joinRanges } from './id-set.ts';
import type { StepKinds } from './step-kinds.ts';
import type { StepLog } from './step-log.ts';
import { describeStepRecord } from './step-words.ts';
import { type GroupBurst, listGroupBursts } from '../../../analysis/causes/messages/group-bursts.ts';
import { describeReason } from '../../clauses/describe-reason.ts';

/** Units of time, each with the highest number of steps for which it is used. */
const QUANTA = [
  { quantumUs: 1, steps: 250_000 },
  { quantumUs: 10, steps: 750_000 },
  { quantumUs: 100, steps: Infinity },
] as const;
/** Maximum number of steps for each message, in two halves. If a message has more, the middle is left out. */
const HALF_MAX = 200;

export interface FlowSources {
  readonly journal: Journal;
  readonly history?: History;
  readonly log: StepLog;
  readonly publisherName: (publisher: number) => string;
  readonly groups: readonly CauseGroup[];
  readonly workSources?: WorkMetrics['workSources'];
  readonly classifyGroup?: (group: JobGroup) => JobOutcome | null;
}

export function buildMessageFlow({
  journal,
  history,
  log,
  publisherName,
  groups,
  workSources,
  classifyGroup,
}: FlowSources): MessageFlow {
  const { steps, oneOf } = log;
  const { quantumUs } = QUANTA.find((quantum) => steps.count <= quantum.steps) ?? QUANTA[2];
  const kinds = Array.from({ length: log.kinds.count }, (_, kind) =>
    describeStepKind(log.kinds, kind, journal, history),
  );
  const publishers = [...steps.last.keys()];
  const indexes = new Map(publishers.map((number, index) => [number, index]));
  const internPublisher = (publisher: number): number =>
    getOrInsert(indexes, publisher, () => publishers.push(publisher) - 1);
  const courses = new Courses();
  const messageBytes = new PackedBytes(steps.count * 2);
  let messages = 0;

  /** Packs a message. Returns the time of its first step in units of `quantumUs`. */
  const pack = (own: number[], beginBefore: number): number => {
    const course = own.map((step) => steps.kinds[step]!);
    const leftOut = own.length - 2 * HALF_MAX;
    if (leftOut > 0) {
      // One step stands for those that are left out. It has the time of the step before.
      course.splice(HALF_MAX, leftOut, internGapKind(kinds, leftOut));
      own.splice(HALF_MAX, leftOut, own[HALF_MAX - 1]!);
    }
    messageBytes.push(courses.internCourse(course));
    const begin = Math.floor(steps.timesUs[own[0]!]! / quantumUs);
    messageBytes.pushSigned(begin - beginBefore);
    let before = begin;
    for (let nth = 0; nth < own.length; nth += 1) {
      const step = own[nth]!;
      const time = Math.floor(steps.timesUs[step]! / quantumUs);
      if (nth > 0) messageBytes.push(time - before);
      before = time;
      if (kinds[course[nth]!]!.refers !== true) continue;
      const [publisher, sequence] = steps.others.get(step)!;
      messageBytes.push(internPublisher(publisher));
      messageBytes.push(sequence);
    }
    return begin;
  };

  for (const publisher of steps.last.keys()) {
    let count = 0;
    steps.eachMessage(publisher, () => (count += 1));
    messages += count;
    messageBytes.push(count);
    let after = 0;
    let begin = 0;
    steps.eachMessage(publisher, (sequence, step) => {
      messageBytes.push(sequence - after);
      after = sequence + 1;
      begin = pack(steps.upTo(step), begin);
    });
  }
  const listTraced = (ranges: readonly IdRange[]): FlowFate['ranges'] =>
    ranges
      .filter((range) => isTraced(log, range))
      .map(({ publisher, from, to }) => [internPublisher(publisher.number), from, to] as const);
  const collectJobs = (isWanted: (group: JobGroup) => boolean): IdSet =>
    new IdSet([...(workSources ?? [])].flatMap(([group, { ranges }]) => (isWanted(group) ? ranges : [])));
  const lostIds = collectJobs((group) => classifyGroup?.(group) === 'lost');
  const fates = groups.flatMap((group) =>
    listGroupBursts(group).map((burst) => toFlowFate(group, burst, lostIds, listTraced)),
  );
  const repeated = listTraced(collectJobs(({ state }) => state === 'processed_repeatedly').ranges);
  const lost = listTraced(lostIds.ranges);
  const packedCourses = courses.bytes.take();
  const packedMessages = messageBytes.take();
  const bytes = new Uint8Array(packedCourses.length + packedMessages.length);
  bytes.set(packedCourses);
  bytes.set(packedMessages, packedCourses.length);
  return {
    publishers: publishers.map(publisherName),
    kinds,
    fates,
    ...(repeated.length > 0 && { repeated }),
    ...(lost.length > 0 && { lost }),
    ...(log.hasBulk && { hasBulk: true as const }),
    courses: courses.count,
    messages,
    steps: steps.count,
    oneOf,
    quantumUs,
    bytes,
  };
}

/** Only ranges with a traced message go into a page, so that it does not grow with the run. */
function isTraced({ steps }: StepLog, { publisher, from, to }: IdRange): boolean {
  for (let sequence = from; sequence < to; sequence += 1)
    if (steps.has(publisher.number, sequence)) return true;
  return false;
}

function toFlowFate(
  group: CauseGroup,
  burst: GroupBurst,
  lostIds: IdSet,
  listTraced: (ranges: readonly IdRange[]) => FlowFate['ranges'],
): FlowFate {
  const { outcome, hazard, rule, ofAnyQueue } = group.cause;
  const sentence = describeReason(group.cause);
  const { fromUs, toUs, count: messages, confirmed, nacked } = burst;
  const ranges = burst.listRanges();
  const lost = outcome === 'lost' ? ranges.reduce((sum, range) => sum + lostIds.countWithin(range), 0) : 0;
  const cause = { hazard, rule, sentence, ofAnyQueue };
  return {
    outcome,
    ...cause,
    queue: group.queue,
    timeUs: fromUs,
    ...(toUs > fromUs && { untilUs: toUs }),
    messages,
    confirmed,
    ...(nacked > 0 && { nacked }),
    ...(lost > 0 && { lost }),
    ranges: listTraced(joinRanges(ranges)),
  };
}

/** A kind that stands for steps that are left out. */
function internGapKind(kinds: FlowStepKind[], steps: number): number {
  const what = `${formatCounted(steps, 'step')} omitted`;
  const known = kinds.findIndex((kind) => kind.record === 'left_out' && kind.what === what);
  return known === -1
    ? kinds.push({ record: 'left_out', node: '', process: '', what, queue: '' }) - 1
    : known;
}

function describeStepKind(kinds: StepKinds, kind: number, journal: Journal, history?: History): FlowStepKind {
  const type = kinds.type(kind);
  const {
    other: _,
    usual,
    rule = usual,
    peer,
    ...words
  } = describeStepRecord(type, kinds.slots(kind, 0, 0), journal, history);
  return {
    record: type.name,
    ...words,
    ...(rule !== '' && { rule }),
    ...(peer !== null && { peer }),
    ...(kinds.refers(kind) && { refers: true as const }),
  };
}
