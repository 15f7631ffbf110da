/** Adds up settled jobs: by group, by consumer and over time. */
import { getOrInsert } from '../../../../model/kernel/get-or-insert.ts';
import type { Decision } from '../messages/decisions.ts';
import { TimeBins } from '../messages/time-bins.ts';
import type { LossClock } from './loss-clock.ts';
import type { JobAccounts, MessageKey, Subscription } from './job-accounts.ts';
import { JobSources } from './job-sources.ts';
import type { TracedJob } from './job-state.ts';
import type { UnsentBatch } from './unsent.ts';
import type { JobGroup, WorkSeriesKind } from '../../result/work.ts';
import type { RangeCounter, StageTally } from './stage-tally.ts';
import { addMissedJobs, type MissedJobs } from './missed-jobs.ts';
import { findLossPlace, type LossPlace } from './loss-place.ts';

/** What the jobs of one message have in common. */
export interface JobOrigin {
  /** The publishing workload. */
  readonly publisher: string;
  readonly isConfirmed: boolean;
  /** A consumer has received the message, from any queue. */
  readonly isDelivered?: boolean;
  /** The last decision about the message, which dates a job that has no mark. */
  readonly decision: Decision | null;
}

export interface JobCounter {
  /** Counts one job for each of the messages [from, to). */
  readonly add: RangeCounter;
  addUnsent(batch: UnsentBatch): void;
}

/** A group while it is being counted. */
export interface OpenGroup extends Pick<JobGroup, 'state' | 'confirmed' | 'poison' | 'queue' | 'consumers'> {
  reason: JobGroup['reason'];
  readonly publishers: Set<string>;
  readonly subscription: Subscription | null;
  /** The scenario says that this is how these jobs may end. */
  readonly isIntended: boolean;
  readonly hadRoute: boolean;
  /** The run ended before the retries or the delay of these jobs did. */
  isCutOff: boolean;
  jobs: number;
  /** The messages that count here and that a consumer has received. */
  delivered: number;
  first: string;
  fromUs: number;
  readonly sources: JobSources;
  /** When the oldest of the messages was published. */
  oldestUs: number;
  /** When the newest one was. Only kept for backlogs. */
  newestUs: number;
}

/** Messages whose jobs are in the same groups. */
export interface MessageClass {
  readonly groups: readonly OpenGroup[];
  messages: number;
}

export interface CellSubject {
  readonly group: OpenGroup;
  /** The publishing workload. */
  readonly publisher: string;
  /** The id of one of the messages; empty if they were never sent. */
  readonly example: string;
  /** The copy that carried the job of that message last. */
  readonly carrier: MessageKey | undefined;
  /** For lost jobs. */
  readonly place: LossPlace | undefined;
  /** The messages already count in another cell, for another subscriber. */
  readonly isFurther: boolean;
}

/** A message's time in the series of duplicates; undefined if the queue has not delivered it twice. */
export type DuplicateClock = (message: MessageKey, queue: string) => number | undefined;

export class JobTally {
  readonly groups = new Map<string, OpenGroup>();
  /** A message may have jobs in several groups, so the sizes of groups do not add up to a number of messages. */
  readonly classes = new Map<string, MessageClass>();
  readonly bins: Readonly<Record<WorkSeriesKind, TimeBins<CellSubject>>> = {
    gone: new TimeBins([]),
    gone_published: new TimeBins([]),
    parked: new TimeBins([]),
    circling: new TimeBins([]),
    refused: new TimeBins([]),
    repeated: new TimeBins([]),
  };
  /** By group and publishing client. */
  readonly missed = new Map<string, MissedJobs>();
  /** Jobs that were counted, apart from their groups. */
  counted = 0;
  /** Messages without a job, because nobody had subscribed. What a subscriber left behind is `intended`. */
  readonly forNobody = { unroutable: 0, intended: 0 };
  /** Confirmed copies for retries and error queues, which are no messages of their own. */
  confirmedCopies = 0;
  private readonly subscriptions = new Map<Subscription, number>();

  constructor(
    private readonly jobs: JobAccounts,
    private readonly lossClock: LossClock,
    private readonly findDuplicateUs: DuplicateClock,
    private readonly stages: StageTally,
    private readonly isIntended: (job: TracedJob) => boolean,
  ) {}

  /** Counters for the jobs of one message, which also serve all messages with the same history. */
  createCounters(jobs: readonly TracedJob[], origin: JobOrigin): readonly JobCounter[] {
    const keys = jobs.map((job) => this.createKey(job, origin));
    const groups = jobs.map((job, index) =>
      getOrInsert(this.groups, keys[index]!, () => this.createGroup(job, origin)),
    );
    const messageClass = getOrInsert(this.classes, keys.join('\0'), () => ({ groups, messages: 0 }));
    const endings = groups.map(nameEnding);
    const counters = jobs.map((job, index) =>
      this.createCounter(
        job,
        origin,
        keys[index]!,
        index === 0 ? messageClass : null,
        endings.indexOf(endings[index]!) < index,
      ),
    );
    const add = this.stages.createCounter(jobs, origin.publisher, origin.isConfirmed);
    // A message that was never sent has entered no stage.
    return add === null || jobs.length === 0 ? counters : [...counters, { add, addUnsent: () => {} }];
  }

  /**
   * A lost job has its message's time in the series. A message that was delivered but not processed has no cause of
   * its own. It shares that of the next lost message if one event destroyed both.
   */
  private findLossUs({ reason, queue, mark, carrier }: TracedJob, original: MessageKey): number | undefined {
    const { publisher, sequence } = carrier ?? original;
    // A job that never arrived in the next queue still has the name of the one that it left.
    const hasLeft = mark?.reason === 'dead_lettered' || mark?.reason === 'republished';
    if (reason !== 'lost') return undefined;
    const copies = publisher.copyAccounts.find((each) => each.queue.name === queue);
    const loss = this.lossClock.findFrom(publisher, copies, sequence);
    if (loss !== undefined && loss.from <= sequence && (hasLeft || loss.queue === queue || loss.queue === ''))
      return loss.timeUs;
    if (loss?.queue !== queue || copies === undefined) return undefined;
    const markOfLoss = this.jobs.getMark(this.jobs.getCopyJobs(copies).marks.get(loss.from));
    return mark !== null && mark === markOfLoss ? loss.timeUs : undefined;
  }

  /** A job that was repeated through a copy may have no second delivery, and then counts at its second success. */
  private findRepeatUs({ queue, repeatedUs }: TracedJob, message: MessageKey): number | undefined {
    return this.findDuplicateUs(message, queue) ?? repeatedUs;
  }

  private createKey(job: TracedJob, { isConfirmed }: JobOrigin): string {
    const { state, reason, queue, consumers, isPoison, hadRoute = false } = job;
    return [state, reason, queue, consumers.join(), isConfirmed, isPoison, hadRoute, this.identify(job)].join(
      '\n',
    );
  }

  /** Only one job of a message counts it in its class. */
  private createCounter(
    job: TracedJob,
    origin: JobOrigin,
    key: string,
    messageClass: MessageClass | null,
    isFurther: boolean,
  ): JobCounter {
    const { state, reason, mark } = job;
    const group = this.groups.get(key)!;
    group.publishers.add(origin.publisher);
    const cellKey = `${key}\n${origin.publisher}\n${isFurther}`;
    const count = (jobs: number): void => {
      this.counted += jobs;
      group.jobs += jobs;
      if (messageClass !== null) messageClass.messages += jobs;
      if (!isFurther && origin.isDelivered === true) group.delivered += jobs;
    };
    const plot = (publishedUs: number, jobs: number, message?: MessageKey): void => {
      const example = message?.publisher.formatName(message.sequence) ?? '';
      const lostUs = message && this.findLossUs(job, message);
      const timeUs = Math.max(publishedUs, lostUs ?? mark?.timeUs ?? origin.decision?.timeUs ?? 0);
      const atUs = state === 'gone' || state === 'parked' ? timeUs : publishedUs;
      group.oldestUs = Math.min(group.oldestUs, publishedUs);
      if (atUs < group.fromUs) {
        group.fromUs = atUs;
        group.first = example;
      }
      const kind = SERIES[reason === 'circling' || reason === 'set_aside' ? reason : state];
      if (kind === undefined || group.isIntended) return;
      const carrier = job.carrier ?? message;
      const place =
        reason === 'lost' || reason === 'unroutable'
          ? findLossPlace(this.jobs, carrier!, job.queue)
          : undefined;
      const describe = (): CellSubject => ({
        group,
        publisher: origin.publisher,
        example,
        carrier,
        place,
        isFurther,
      });
      const binUs = kind === 'repeated' ? (this.findRepeatUs(job, message!) ?? timeUs) : atUs;
      this.bins[kind].add(
        binUs,
        place ? `${cellKey}\n${place.node} ${place.isInFlight}` : cellKey,
        jobs,
        describe,
      );
      if (kind === 'gone') this.bins.gone_published.add(publishedUs, cellKey, jobs, describe);
    };
    const isMissed = reason !== 'processed' && reason !== 'no_consumer' && reason !== 'delayed';
    let missed: MissedJobs | undefined;
    return {
      add: (publisher, from, to) => {
        count(to - from);
        if (state === 'processed_once') return;
        group.sources.add(job, publisher, from, to);
        const { clock } = this.jobs.getPublisherJobs(publisher);
        if (isMissed) {
          missed ??= getOrInsert(this.missed, `${key}\n${publisher.name}`, () => ({
            publisher,
            job,
            spans: [],
          }));
          addMissedJobs(missed, clock, from, to);
        }
        // A backlog can have millions of ranges, and only its ends are of interest.
        const isBacklog = reason === 'draining' || reason === 'delayed' || reason === 'no_consumer';
        if (isBacklog) group.newestUs = Math.max(group.newestUs, clock.estimateUs(to - 1));
        if (isBacklog && clock.estimateUs(from) >= group.oldestUs) return;
        clock.split(from, isBacklog ? from + 1 : to, (timeUs, jobs, first) =>
          plot(timeUs, jobs, { publisher, sequence: first }),
        );
      },
      addUnsent: ({ timeUs, messages }) => {
        count(messages);
        group.sources.unsent.push({ timeUs, messages });
        plot(timeUs, messages);
      },
    };
  }

  /** Keeps the backlogs of different readers of a stream apart. */
  private identify({ state, subscription }: TracedJob): number {
    if (state !== 'waiting' || subscription === null) return -1;
    return getOrInsert(this.subscriptions, subscription, () => this.subscriptions.size);
  }

  private createGroup(job: TracedJob, { isConfirmed }: JobOrigin): OpenGroup {
    const { state, reason, queue, consumers, isPoison, subscription } = job;
    return {
      state,
      reason,
      queue,
      consumers,
      subscription,
      confirmed: isConfirmed,
      poison: isPoison,
      publishers: new Set(),
      isIntended: this.isIntended(job),
      hadRoute: job.hadRoute === true,
      isCutOff: false,
      jobs: 0,
      delivered: 0,
      first: '',
      fromUs: Infinity,
      sources: new JobSources(),
      oldestUs: Infinity,
      newestUs: 0,
    };
  }
}

/** A message counts once for each way in which its jobs ended. To miss a queue that a failure took is to be lost. */
export function nameEnding({ state, reason, queue, isIntended }: OpenGroup): string {
  return `${state} ${reason === 'unroutable' && queue !== '' ? 'lost' : reason} ${isIntended}`;
}

const SERIES: Readonly<Record<string, WorkSeriesKind | undefined>> = {
  gone: 'gone',
  refused: 'refused',
  circling: 'circling',
  set_aside: 'parked',
  processed_repeatedly: 'repeated',
};
