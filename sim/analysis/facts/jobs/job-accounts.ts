/**
 * What the ledger keeps about jobs (one per message and subscriber), in addition to its accounts of messages and
 * copies. A message that is processed at its first delivery costs two bits.
 */
import { getOrInsert } from '../../../kernel/get-or-insert.ts';
import type { RecordNumber } from '../../../kernel/record-values.ts';
import type { Accounts, CopyAccount, PublisherAccount, QueueAccount } from '../messages/accounts.ts';
import { NO_DECISION } from '../messages/decisions.ts';
import { clearFlags, hasAllFlags, hasFlag } from '../messages/flags.ts';
import { countDeliveries } from '../messages/message-flags.ts';
import { type PagePool, StateTable } from '../messages/state-table.ts';
import type { LoggedRecord } from '../cluster/record-log.ts';
import { OpenOutputs, type ServiceInput } from './open-outputs.ts';
import { findBinEndUs, PublishClock } from './publish-clock.ts';
import type { JobReason, JobReasons } from '../../result/work.ts';
import { RepeatedOutputs } from './repeated-outputs.ts';
import { Ancestry } from './ancestry.ts';
import type { MessageKey } from './message-map.ts';
import { RedeliveryLog } from './redelivery-log.ts';

/** Bits of a copy, or of a stream message for one reader. */
export const JobFlag = {
  succeeded: 1 << 0,
  repeated: 1 << 1,
  /** An idempotent consumer has recognised the message. */
  recognised: 1 << 2,
  /** The next acknowledgement does not mean a success. */
  idleAck: 1 << 3,
  /** The copy has expired, or was dropped, rejected, purged or dead-lettered, and has not come back since. */
  departed: 1 << 4,
  /** The copy first came from another queue, rather than from its publisher. */
  movedIn: 1 << 5,
  poison: 1 << 6,
  /** The number of failed attempts since the last success: 0, 1, 2, and 3 for more. */
  failures: 3 << 7,
  /** The number of instances that only a consumer has, because they were acknowledged before the work. */
  inHand: 7 << 9,
  /** The queue has kept the copy as a dead letter, until a target confirms it. */
  kept: 1 << 12,
  /** A consumer has dropped an instance that the broker takes for done. */
  abandoned: 1 << 13,
  /** Every success so far has failed to publish its output, so the job is not finished. */
  owesOutput: 1 << 14,
  /** The job was finished before its latest success. */
  finishedBefore: 1 << 15,
  received: 1 << 16,
  /** A further delivery has come that makes the job a duplicate if it is processed too. */
  deliveredNeedlessly: 1 << 17,
  /** A running handler was interrupted, and the message has not been delivered since. */
  interrupted: 1 << 18,
} as const;

export function isFinished(jobFlags: number): boolean {
  return hasFlag(jobFlags, JobFlag.succeeded) && !hasFlag(jobFlags, JobFlag.owesOutput);
}

// `failures` and `inHand` are small counters among the flags. Each stops at the highest number that its bits can hold.
const ONE_FAILURE = 1 << 7;
const ONE_IN_HAND = 1 << 9;

export function countFailures(jobFlags: number): number {
  return (jobFlags & JobFlag.failures) / ONE_FAILURE;
}

export function addFailure(jobFlags: number): number {
  return hasAllFlags(jobFlags, JobFlag.failures) ? jobFlags : jobFlags + ONE_FAILURE;
}

export function countInHand(jobFlags: number): number {
  return (jobFlags & JobFlag.inHand) / ONE_IN_HAND;
}

export function addInHand(jobFlags: number): number {
  return hasAllFlags(jobFlags, JobFlag.inHand) ? jobFlags : jobFlags + ONE_IN_HAND;
}

export function removeInHand(jobFlags: number): number {
  return countInHand(jobFlags) === 0 ? jobFlags : jobFlags - ONE_IN_HAND;
}

/** Bits of a message. */
export const CallFlag = { made: 1, answered: 2, timedOut: 4, failed: 8 } as const;

/** The last thing that happened to a copy, other than a success. All copies of a queue and bin share a mark. */
export interface JobMark {
  readonly reason:
    | JobReasons['gone']
    | 'dead_lettered'
    | 'republished'
    | 'failed'
    | 'repeated'
    | 'not_due'
    | 'unreachable';
  readonly timeUs: number;
  /** The number of the first such record in the journal. */
  readonly record: RecordNumber;
  /** What that record names as its cause. */
  readonly cause?: LoggedRecord | null;
  /** For `repeated`: the decision by which the queue handed the copy out again; `NO_DECISION` if there is none. */
  readonly decision?: number;
  /** It happened while the clients were closed or the queues drained, so it is not part of the experiment. */
  readonly isAfterEnd: boolean;
}

/** Counts jobs that leave a queue, and remembers the recent past. */
class JobProgress {
  count = 0;
  firstUs = -1;
  lastUs = -1;
  private readonly checkpoints: { readonly timeUs: number; readonly count: number }[] = [];
  private nextCheckpointUs = 0;

  add(timeUs: number, jobs: number): void {
    if (timeUs >= this.nextCheckpointUs) {
      if (this.checkpoints.push({ timeUs, count: this.count }) > CHECKPOINTS_MAX) this.checkpoints.shift();
      this.nextCheckpointUs = timeUs + CHECKPOINT_US;
    }
    if (this.count === 0) this.firstUs = timeUs;
    this.count += jobs;
    this.lastUs = timeUs;
  }

  /** Jobs per second, from about `fromUs` to `untilUs`. */
  measureRate(fromUs: number, untilUs: number): number {
    if (this.count === 0 || this.lastUs < fromUs) return 0;
    const start = this.checkpoints.find(({ timeUs }) => timeUs >= fromUs) ?? this.checkpoints.at(-1)!;
    return ((this.count - start.count) * 1_000_000) / Math.max(CHECKPOINT_US, untilUs - start.timeUs);
  }

  /**
   * Like `measureRate`, but over whole intervals between jobs if that is lower. A period can hold one job more than
   * its share, which matters for a slow consumer.
   */
  measureLowestRate(fromUs: number, untilUs: number): number {
    const rate = this.measureRate(fromUs, untilUs);
    const recent = this.checkpoints.filter(({ timeUs }) => timeUs >= fromUs);
    if (recent.length < 2) return rate;
    const [first, last] = [recent[0]!, recent.at(-1)!];
    return Math.min(rate, ((last.count - first.count) * 1_000_000) / (last.timeUs - first.timeUs));
  }
}

const CHECKPOINT_US = 1_000_000;
const CHECKPOINTS_MAX = 64;

/** Whoever takes the jobs of a queue: all its consumers together, or one reader of a stream. */
export class Subscription {
  readonly progress = new JobProgress();
  /** When a delivery was last acknowledged, automatically or not, and when one last came again; -1 if none did. */
  lastAckUs = -1;
  lastRedeliveryUs = -1;
  /** The last time at which a job first succeeded after several redeliveries; -1 if none did. */
  lastLateSuccessUs = -1;
  /** The clients that have subscribed or received a message, as interned names. */
  readonly clients = new Set<number>();
  /** When each workload first subscribed. */
  readonly subscribedUs = new Map<string, number>();
  /** By workload, if several compete: its unacknowledged deliveries. The counts freeze when the workloads end. */
  readonly heldCounts = new Map<string, number>();
}

/** What a book keeps about messages that came more than once. */
export class Repetitions {
  /** These three count the deliveries after the first, the redeliveries, and the successes after the second. */
  readonly furtherDeliveries: StateTable;
  readonly redeliveries: RedeliveryLog;
  readonly furtherSuccesses: StateTable;
  /** The number of the mark of the delivery that made the job a duplicate, or would have. */
  readonly duplicateMarks: StateTable;

  constructor(pool: PagePool) {
    this.furtherDeliveries = new StateTable(pool);
    this.redeliveries = new RedeliveryLog(pool);
    this.furtherSuccesses = new StateTable(pool);
    this.duplicateMarks = new StateTable(pool);
  }

  get tables(): readonly StateTable[] {
    return [
      this.furtherDeliveries,
      this.redeliveries.counts,
      this.redeliveries.lastEntries,
      this.furtherSuccesses,
      this.duplicateMarks,
    ];
  }
}

/** The state of the jobs that one publisher's messages make for one subscription. */
export class JobBook {
  /** Bits of `JobFlag`. */
  readonly flags: StateTable;
  /** Numbers of marks. */
  readonly marks: StateTable;
  /** Tracks repeated deliveries. Created when a message is first delivered again, or with the `redelivered` flag. */
  repetitions: Repetitions | undefined;
  /** The lowest sequence number received, and the highest processed. A stream reader skipped the gaps between them. */
  lowest = Infinity;
  highestSucceeded = -1;
  highestReceived = -1;
  /**
   * The highest sequence number processed so far. Bulk records do not raise it, or the messages that were in flight
   * across one would count as out of order.
   */
  highestInOrder = -1;
  /** The times at which a stream's reader or link went on after all that it had received, processed or not. */
  readonly resumptions: {
    highestPassed: number;
    readonly highestReceived?: number;
    readonly mark: JobMark;
  }[] = [];

  constructor(
    readonly subscription: Subscription,
    pool: PagePool,
  ) {
    this.flags = new StateTable(pool);
    this.marks = new StateTable(pool);
  }
}

export class CopyJobs extends JobBook {
  /** The queues to which each copy has moved, as the number of a set. */
  readonly targets: StateTable;
  /**
   * The names of all queues in `targets`, by the place of a message in its publisher's rotation of keys and headers.
   */
  readonly targetsByRoute = new Map<number, Set<string>>();
  /** The first of these copies came from another queue, rather than from its publisher. */
  beganWithMove = false;
  /** For a stream, by the interned name of each reader. */
  readonly readers = new Map<number, JobBook>();

  constructor(subscription: Subscription, pool: PagePool) {
    super(subscription, pool);
    this.targets = new StateTable(pool);
  }
}

export type { MessageKey };

/** A message that a consumer published to carry on the job of another. */
export interface Continuation extends MessageKey {
  readonly cause: MessageKey;
  /** The copies among which the consumer found the cause. */
  readonly source: CopyAccount;
  readonly mark: JobMark;
  /** The consumer has reported a success for the cause, although it only passed the job on. */
  readonly followsSuccess: boolean;
}

export class PublisherJobs {
  readonly clock: PublishClock;
  /** Bits of `CallFlag`. */
  readonly calls: StateTable;
  /** The node to which each message was last sent, as its interned name plus 1. */
  readonly entryNodes: StateTable;
  /** For a handler module: the route of each output, numbered from 1, and the last output on each route. */
  readonly chosenRoutes: StateTable;
  readonly lastOnRoute: number[] = [];
  /** For how long a delayed exchange holds each message. */
  readonly delaysMs: StateTable;
  /** Messages that may carry on the job of another message, by sequence number. */
  readonly continuations = new Map<number, Continuation>();

  constructor(pool: PagePool, edgesUs: readonly number[]) {
    this.clock = new PublishClock(edgesUs);
    this.calls = new StateTable(pool);
    this.entryNodes = new StateTable(pool);
    this.chosenRoutes = new StateTable(pool);
    this.delaysMs = new StateTable(pool);
  }
}

export class JobAccounts {
  acknowledgedEarly = 0;
  /** By queue: the handlers that were interrupted and whose messages came again, and the workloads that ran them. */
  readonly interruptions = new Map<string, { handlers: number; readonly workloads: Set<string> }>();
  /** For each queue, the queues to which messages moved from it. The next map has only the moves by expiry. */
  readonly routes = new Map<string, Set<string>>();
  readonly expiryRoutes = new Map<string, Set<string>>();
  /** The workloads that have rejected, discarded or failed any message of a queue, by that reason and the queue. */
  private readonly actors = new Map<string, Set<string>>();
  /** By workload: the longest work on a message that its handler module has asked for. */
  readonly longestTasksUs = new Map<string, number>();
  /** The queues to which original messages were published, as opposed to copies for retries. */
  readonly entryQueues = new Set<number>();
  readonly openOutputs: OpenOutputs<JobBook>;
  readonly repeatedOutputs: RepeatedOutputs<Subscription>;
  readonly ancestry: Ancestry;
  private readonly byCopies = new Map<CopyAccount, CopyJobs>();
  private readonly byPublisher = new Map<PublisherAccount, PublisherJobs>();
  private readonly subscriptions = new Map<number, Subscription>();
  private readonly readerSubscriptions = new Map<string, Subscription>();
  private readonly marks: JobMark[] = [];
  private readonly currentMarks = new Map<string, number>();
  private markBinEndUs = -1;
  private readonly targetSets: (readonly CopyAccount[])[] = [[]];
  private readonly largerSets = new Map<CopyAccount, Map<number, number>>();

  /** No bin of time reaches across one of `edgesUs`, so counts between two edges are exact. */
  constructor(
    readonly accounts: Accounts,
    readonly edgesUs: readonly number[],
  ) {
    this.openOutputs = new OpenOutputs(accounts.pool);
    this.ancestry = new Ancestry(accounts.pool);
    this.repeatedOutputs = new RepeatedOutputs(accounts.pool);
  }

  get isAfterEnd(): boolean {
    return this.accounts.isAfterEnd;
  }

  endWorkloads(): void {
    this.accounts.isAfterEnd = true;
    this.currentMarks.clear();
  }

  get lastProgressUs(): number {
    const all = [...this.subscriptions.values(), ...this.readerSubscriptions.values()];
    return all.reduce((lastUs, { progress }) => Math.max(lastUs, progress.lastUs), -1);
  }

  /**
   * The mean rates per second at which the messages of a queue were published and processed, each from the first to
   * the last. Null for a burst, a stream, or a queue that exchanges messages with others: two rates do not describe it.
   */
  measureFlow(queue: string): readonly [published: number, processed: number] | null {
    const getClock = ({ publisher }: CopyAccount): PublishClock => this.getPublisherJobs(publisher).clock;
    // A starting backlog is there at time 0, and is not traffic.
    const queueCopies = [...this.byCopies.keys()].filter(
      (copies) => copies.queue.name === queue && getClock(copies).estimateUs(Infinity) > 0,
    );
    if (queueCopies.length === 0 || [...this.routes].some(([from, to]) => from === queue || to.has(queue)))
      return null;
    const messages = queueCopies.reduce((sum, { routedCopies }) => sum + routedCopies, 0);
    const inUs =
      Math.max(...queueCopies.map((copies) => getClock(copies).estimateUs(Infinity))) -
      Math.min(...queueCopies.map((copies) => getClock(copies).estimateUs(0)));
    const { count, firstUs, lastUs } = this.getSubscription(queueCopies[0]!.queue.nameId).progress;
    if (Math.min(inUs, lastUs - firstUs) < CHECKPOINT_US) return null;
    return [((messages - 1) * 1_000_000) / inUs, ((count - 1) * 1_000_000) / (lastUs - firstUs)];
  }

  getCopyJobs(copies: CopyAccount): CopyJobs {
    let jobs = this.byCopies.get(copies);
    if (jobs === undefined) {
      jobs = new CopyJobs(this.getSubscription(copies.queue.nameId), this.accounts.pool);
      this.byCopies.set(copies, jobs);
    }
    return jobs;
  }

  /** The book in which a client's work on these copies counts. Each reader of a stream has its own. */
  getBook(copies: CopyAccount, client: number): JobBook {
    const jobs = this.getCopyJobs(copies);
    if (!copies.queue.isStream) return jobs;
    return getOrInsert(
      jobs.readers,
      client,
      () => new JobBook(this.getReaderSubscription(copies.queue.nameId, client), this.accounts.pool),
    );
  }

  getPublisherJobs(publisher: PublisherAccount): PublisherJobs {
    let jobs = this.byPublisher.get(publisher);
    if (jobs === undefined)
      this.byPublisher.set(publisher, (jobs = new PublisherJobs(this.accounts.pool, this.edgesUs)));
    return jobs;
  }

  /** The job that a delivery belongs to: a retry copy leads back to the message with which it began in that queue. */
  findJob(delivery: ServiceInput): ServiceInput {
    for (let job = delivery; ;) {
      const copy = this.getPublisherJobs(job.copies.publisher).continuations.get(job.sequence);
      if (copy === undefined || copy.followsSuccess || copy.source.queue !== job.copies.queue) return job;
      job = { copies: copy.source, sequence: copy.cause.sequence };
    }
  }

  /**
   * True if the queue has delivered this message under another id: before it was republished for a retry, or as a
   * service's other output for the same input.
   */
  repeatsDelivery({ publisher, queue }: CopyAccount, sequence: number): boolean {
    const copy = this.getPublisherJobs(publisher).continuations.get(sequence);
    if (copy?.followsSuccess === false) return copy.source.queue === queue || wasDelivered(copy.cause, queue);
    const outputs = this.repeatedOutputs.findAll(publisher, sequence);
    if (outputs === undefined) return false;
    const outputIndex = outputs.findIndex(
      (each) => each.publisher === publisher && each.sequence === sequence,
    );
    // Another reader of a stream may already have got the later ones.
    return (queue.isStream ? outputs.slice(0, outputIndex) : outputs).some((each) =>
      wasDelivered(each, queue),
    );
  }

  getSubscription(queue: number): Subscription {
    return getOrInsert(this.subscriptions, queue, () => new Subscription());
  }

  private getReaderSubscription(queue: number, client: number): Subscription {
    this.getSubscription(queue).clients.add(client);
    return getOrInsert(this.readerSubscriptions, `${queue} ${client}`, () => new Subscription());
  }

  /** Returns the number of the mark for the record that is being written. */
  addMark(
    reason: JobMark['reason'],
    queue: number,
    timeUs: number,
    cause: LoggedRecord | null = null,
    decision = NO_DECISION,
  ): number {
    if (timeUs >= this.markBinEndUs) {
      this.currentMarks.clear();
      this.markBinEndUs = findBinEndUs(timeUs, this.edgesUs);
    }
    const { isAfterEnd } = this;
    const record = this.accounts.journal.recordsWritten;
    return getOrInsert(this.currentMarks, `${reason} ${queue} ${cause?.number} ${decision}`, () =>
      this.marks.push({ reason, timeUs, record, cause, decision, isAfterEnd }),
    );
  }

  addActor(reason: JobReason, queue: string, workload: string): void {
    getOrInsert(this.actors, `${reason} ${queue}`, () => new Set<string>()).add(workload);
  }

  hasActed(reason: JobReason, queue: string, workload: string): boolean {
    return this.actors.get(`${reason} ${queue}`)?.has(workload) === true;
  }

  getMark(number: number): JobMark | null {
    return this.marks[number - 1] ?? null;
  }

  /** Notes that a message moves from one queue to another. Call before the copy in the target is counted. */
  addMove(source: CopyAccount, target: CopyAccount, sequence: number): void {
    const { targets } = this.getCopyJobs(source);
    const targetSetIndex = targets.get(sequence);
    if (!this.targetSets[targetSetIndex]!.includes(target)) {
      const larger = getOrInsert(this.largerSets, target, () => new Map<number, number>());
      const add = (): number => this.targetSets.push([...this.targetSets[targetSetIndex]!, target]) - 1;
      targets.set(sequence, getOrInsert(larger, targetSetIndex, add));
      getOrInsert(this.routes, source.queue.name, () => new Set<string>()).add(target.queue.name);
    }
    const { flags } = this.getCopyJobs(target);
    if (target.flags.pageCount === 0) this.getCopyJobs(target).beganWithMove = true;
    const isNew = target.flags.get(sequence) === 0;
    flags.set(sequence, clearFlags(flags.get(sequence), JobFlag.departed) | (isNew ? JobFlag.movedIn : 0));
  }

  listTargets(copies: CopyAccount, sequence: number): readonly CopyAccount[] {
    return this.targetSets[this.getCopyJobs(copies).targets.get(sequence)]!;
  }
}

function wasDelivered({ publisher, sequence }: MessageKey, { nameId }: QueueAccount): boolean {
  return countDeliveries(publisher.copies[nameId]?.flags.get(sequence) ?? 0) > 0;
}
