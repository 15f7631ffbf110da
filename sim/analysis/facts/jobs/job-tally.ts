/** Adds up the jobs of a finished run: by consumer, over time, and in groups that ended alike in the same queue. */
import { getOrInsert } from '../../../kernel/get-or-insert.ts';
import { classifyGroup, type RoutingCounts } from '../../result/job-outcomes.ts';
import type { PublisherAccount } from '../messages/accounts.ts';
import { TimeBins } from '../messages/time-bins.ts';
import type { OutcomeClock } from './outcome-clock.ts';
import type { JobAccounts, MessageKey, Subscription } from './job-accounts.ts';
import { JobSources } from './job-sources.ts';
import type { TracedJob } from './job-state.ts';
import type { JobCounter, JobOrigin, JobSink, RangeCounter } from './job-sink.ts';
import type { JobGroup, WorkSeriesKind } from '../../result/work.ts';
import { addMissedJobs, type MissedJobs } from './missed-jobs.ts';
import { findLossPlace, type LossPlace } from './loss-place.ts';

/** Jobs that are draining at the end, and that are more than the traffic keeps in flight. */
export interface UnsettledBacklog {
  readonly queue: string;
  readonly jobs: number;
  /** The recent rate of processing; 0 if the run has not shown one. */
  readonly outPerSecond: number;
  /** `outPerSecond` without the rounding that can overstate it, to judge whether a limit is reached. */
  readonly lowestPerSecond: number;
  /** The time until it is gone, allowing for what still arrives; 0 if it is too young to tell. */
  readonly drainUs: number;
  readonly oldestUs: number;
}

/** A group while it is being counted. */
export interface OpenGroup extends Pick<JobGroup, 'state' | 'confirmed' | 'poison' | 'queue' | 'consumers'> {
  reason: JobGroup['reason'];
  readonly publishers: Set<string>;
  readonly repeatedBy: Set<string>;
  readonly subscription: Subscription | null;
  /** The scenario says that this is how these jobs may end. */
  readonly isIntended: boolean;
  readonly hadRoute: boolean;
  /** The run ended before the retries or the delay of these jobs did. */
  isCutOff: boolean;
  /** The jobs were redelivered repeatedly, but their consumers make progress, so this is not a redelivery loop. */
  isOnlySlow?: true;
  /** Shared by the groups that wait for the same consumers. */
  backlog?: UnsettledBacklog;
  jobs: number;
  /** How often the jobs were processed in all, and one of them at most. */
  successes: number;
  mostSuccesses: number;
  /** The messages that count here and that a consumer has received. */
  delivered: number;
  first: string;
  fromUs: number;
  readonly sources: JobSources;
  /** When the oldest of the messages was published. */
  oldestUs: number;
  /** When the newest of the messages was published. Only kept for backlogs. */
  newestUs: number;
}

export interface GroupedJob {
  readonly job: TracedJob;
  readonly group: OpenGroup;
}

/** Hears of each message as the tally counts it, which saves a second walk. */
export interface JobObserver {
  createCounter(jobs: readonly GroupedJob[], origin: JobOrigin): JobCounter;
  addWithoutJobs(...range: Parameters<RangeCounter>): void;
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

export class JobTally implements JobSink {
  readonly groups = new Map<string, OpenGroup>();
  /** A message may have jobs in several groups, so the sizes of groups do not add up to a number of messages. */
  readonly classes = new Map<string, MessageClass>();
  readonly bins: Readonly<Record<WorkSeriesKind, TimeBins<CellSubject>>>;
  /** By group and publishing client. */
  readonly missed = new Map<string, MissedJobs>();
  /** Jobs that were counted, apart from their groups. */
  counted = 0;
  readonly forNobody = { unroutable: 0, intended: 0 };
  confirmedCopies = 0;
  private readonly subscriptions = new Map<Subscription, number>();

  constructor(
    private readonly jobs: JobAccounts,
    private readonly clock: OutcomeClock,
    private readonly routing: RoutingCounts,
    private readonly observer: JobObserver,
    private readonly isIntended: (job: TracedJob) => boolean,
  ) {
    const create = (): TimeBins<CellSubject> => new TimeBins(jobs.edgesUs);
    this.bins = {
      gone: create(),
      gone_published: create(),
      parked: create(),
      circling: create(),
      refused: create(),
      repeated: create(),
    };
  }

  addForNobody(
    ending: 'unroutable' | 'intended',
    publisher: PublisherAccount,
    from: number,
    to: number,
  ): void {
    this.observer.addWithoutJobs(publisher, from, to);
    this.forNobody[ending] += to - from;
  }

  addUnwanted(
    _: readonly TracedJob[],
    isWhole: boolean,
    publisher: PublisherAccount,
    from: number,
    to: number,
  ): void {
    if (isWhole) this.addForNobody('intended', publisher, from, to);
  }

  addConfirmedCopy(): void {
    this.confirmedCopies += 1;
  }

  /** The group in which the job has been counted. */
  getGroup(job: TracedJob, origin: JobOrigin): OpenGroup {
    return this.groups.get(this.createKey(job, origin))!;
  }

  /** A message counts once for each outcome of its jobs, and once for each other way in which they ended. */
  nameEnding({ state, reason, queue, hadRoute, isIntended }: OpenGroup): string {
    const outcome = classifyGroup({ state, reason, queue, had_route: hadRoute || undefined }, this.routing);
    return `${outcome ?? reason} ${isIntended}`;
  }

  createCounters(jobs: readonly TracedJob[], origin: JobOrigin): readonly JobCounter[] {
    if (jobs.length === 0) return [];
    const keys = jobs.map((job) => this.createKey(job, origin));
    const groups = jobs.map((job, index) =>
      getOrInsert(this.groups, keys[index]!, () => this.createGroup(job, origin)),
    );
    const messageClass = getOrInsert(this.classes, keys.join('\0'), () => ({ groups, messages: 0 }));
    const endings = groups.map((group) => this.nameEnding(group));
    const counters = jobs.map((job, index) =>
      this.createCounter(
        job,
        origin,
        keys[index]!,
        index === 0 ? messageClass : null,
        endings.indexOf(endings[index]!) < index,
      ),
    );
    const grouped = jobs.map((job, index) => ({ job, group: groups[index]! }));
    return [...counters, this.observer.createCounter(grouped, origin)];
  }

  private createKey(job: TracedJob, { isConfirmed }: JobOrigin): string {
    const { state, reason, queue, consumers, isPoison, hadRoute = false } = job;
    return [state, reason, queue, consumers.join(), isConfirmed, isPoison, hadRoute, this.identify(job)].join(
      '\n',
    );
  }

  /** Creates the counter for a job. Only one job of each message gets a `messageClass`, so the message counts once. */
  private createCounter(
    job: TracedJob,
    origin: JobOrigin,
    key: string,
    messageClass: MessageClass | null,
    isFurther: boolean,
  ): JobCounter {
    const { state, reason, successes } = job;
    const group = this.groups.get(key)!;
    group.publishers.add(origin.publisher);
    if (state === 'processed_repeatedly')
      for (const name of job.repeatedBy ?? job.consumers) group.repeatedBy.add(name);
    const cellKey = `${key}\n${origin.publisher}\n${isFurther}`;
    const count = (jobs: number): void => {
      this.counted += jobs;
      group.jobs += jobs;
      group.successes += jobs * successes;
      group.mostSuccesses = Math.max(group.mostSuccesses, successes);
      if (messageClass !== null) messageClass.messages += jobs;
      if (!isFurther && origin.isDelivered === true) group.delivered += jobs;
    };
    const plot = (publishedUs: number, jobs: number, message?: MessageKey, lostUs?: number): void => {
      const example = message?.publisher.formatName(message.sequence) ?? '';
      const outcomeUs = lostUs ?? this.clock.findUs(job, origin, publishedUs, message);
      const atUs = state === 'processed_repeatedly' ? publishedUs : outcomeUs;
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
      this.bins[kind].add(
        outcomeUs,
        place ? `${cellKey}\n${place.node} ${place.isInFlight}` : cellKey,
        jobs,
        describe,
      );
      if (kind === 'gone') this.bins.gone_published.add(publishedUs, cellKey, jobs, describe);
    };
    const isMissed =
      reason !== 'processed' && reason !== 'no_consumer' && reason !== 'delayed' && reason !== 'not_due';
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
      addUnsent: ({ timeUs, messages, lostUs }) => {
        count(messages);
        group.sources.unsent.push({ timeUs, messages });
        plot(timeUs, messages, undefined, lostUs);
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
      repeatedBy: new Set(),
      isIntended: this.isIntended(job),
      hadRoute: job.hadRoute === true,
      isCutOff: false,
      jobs: 0,
      successes: 0,
      mostSuccesses: 0,
      delivered: 0,
      first: '',
      fromUs: Infinity,
      sources: new JobSources(),
      oldestUs: Infinity,
      newestUs: 0,
    };
  }
}

const SERIES: Readonly<Record<string, WorkSeriesKind | undefined>> = {
  gone: 'gone',
  refused: 'refused',
  circling: 'circling',
  set_aside: 'parked',
  processed_repeatedly: 'repeated',
};
