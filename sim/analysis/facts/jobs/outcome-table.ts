/**
 * Provides the table of outcomes, with a row for each message and subscriber. It stores no rows: each read derives them
 * from the accounts of jobs again. `result.work` has the totals of the same walk.
 */
import { classifyGroup, type JobOutcome, type RoutingCounts } from '../../result/job-outcomes.ts';
import type { JobGroup } from '../../result/work.ts';
import type { PublisherAccount } from '../messages/accounts.ts';
import { hasFlag } from '../messages/flags.ts';
import { IdFlag } from '../messages/message-flags.ts';
import type { MessageKey } from './job-accounts.ts';
import type { JobCounter, JobOrigin, JobSink, RangeCounter } from './job-sink.ts';
import type { TracedJob } from './job-state.ts';
import type { OutcomeClock } from './outcome-clock.ts';
import { type SettleContext, settleJobs } from './settle-jobs.ts';
import { getOrInsert } from '../../../kernel/get-or-insert.ts';
import type { Ancestry } from './ancestry.ts';

/** `queued` jobs would be processed in a longer run. An `unroutable` message had no subscriber. */
export type TableOutcome = JobOutcome | 'processed once' | 'queued' | 'intended' | 'surplus' | 'unroutable';

/** The columns that messages with the same history share. */
export interface RowFate {
  readonly outcome: TableOutcome;
  /** The job that the rows describe. Absent for a message without a subscriber. */
  readonly job?: TracedJob | undefined;
  /** The group under which `result.work` lists the job, if it does. */
  readonly group?: JobGroup | undefined;
  readonly origin: JobOrigin;
  /** Another subscriber's row has the same message and outcome, and counts in its place. */
  readonly isFurther: boolean;
  /** All jobs of the message with this outcome, in order. Absent if it has only one. */
  readonly peers?: readonly TracedJob[] | undefined;
}

/** The rows of the messages [from, to) of one client, for one subscriber. */
export interface SettledRange {
  readonly fate: RowFate;
  readonly client: string;
  /** The account of the publisher. Absent for messages that were never sent, which are counted from 1. */
  readonly publisher?: PublisherAccount | undefined;
  readonly from: number;
  readonly to: number;
  /** When the first was published or due, and when it came to its outcome. */
  readonly publishedUs: number;
  readonly atUs: number;
}

export interface TableSource {
  readonly context: SettleContext;
  readonly clock: OutcomeClock;
  readonly routing: RoutingCounts;
  /** Finds the group of a job. Undefined for a job that ended as the scenario intends. */
  readonly findGroup: (job: TracedJob, origin: JobOrigin) => JobGroup | undefined;
}

export class OutcomeTable {
  constructor(private readonly source: TableSource) {}

  get ancestry(): Ancestry {
    return this.source.context.jobs.ancestry;
  }

  /** The queues from which the consumers of a job would take it. A delay queue or a shovel may come before them. */
  listHomes({ home }: TracedJob): readonly string[] {
    const consumed = this.source.context.subscribers.listDestinations(home);
    return consumed.length > 0 ? consumed : [home].filter((queue) => queue !== '');
  }

  /** Yields the wanted rows by publisher, and mostly in the order of its messages. */
  *select(isWanted: (fate: RowFate) => boolean = () => true): Generator<SettledRange, void> {
    const collector = new RangeCollector(this.source, isWanted);
    const walk = settleJobs(this.source.context, collector);
    while (walk.next().done !== true) yield* collector.ranges.splice(0);
  }
}

class RangeCollector implements JobSink {
  readonly ranges: SettledRange[] = [];

  constructor(
    private readonly source: TableSource,
    private readonly isWanted: (fate: RowFate) => boolean,
  ) {}

  createCounters(jobs: readonly TracedJob[], origin: JobOrigin): readonly JobCounter[] {
    if (jobs.length === 0) return [];
    const groups = jobs.map((job) => this.source.findGroup(job, origin));
    const outcomes = groups.map((group) => this.classify(group));
    const peers = jobs.length > 1 ? new Map<TableOutcome, TracedJob[]>() : undefined;
    if (peers)
      for (const [nth, job] of jobs.entries()) getOrInsert(peers, outcomes[nth]!, () => []).push(job);
    const fates = outcomes
      .map((outcome, nth) => ({
        outcome,
        job: jobs[nth],
        group: groups[nth],
        origin,
        isFurther: outcomes.indexOf(outcome) < nth,
        peers: peers?.get(outcome),
      }))
      .filter(this.isWanted);
    return [
      {
        add: (publisher, from, to) => this.add(fates, publisher, from, to),
        addUnsent: ({ timeUs, messages, first, lostUs = timeUs }, client) => {
          const range = { client, from: first, to: first + messages, publishedUs: timeUs, atUs: lostUs };
          for (const fate of fates) this.ranges.push({ fate, ...range });
        },
      },
    ];
  }

  addForNobody(
    outcome: 'unroutable' | 'intended',
    publisher: PublisherAccount,
    from: number,
    to: number,
  ): void {
    const origin = this.findOrigin({ publisher, sequence: from });
    this.add([{ outcome, origin, isFurther: false }].filter(this.isWanted), publisher, from, to);
  }

  addUnwanted(
    jobs: readonly TracedJob[],
    _: boolean,
    publisher: PublisherAccount,
    from: number,
    to: number,
  ): void {
    this.addUncounted('intended', jobs, publisher, from, to);
  }

  addSurplus(jobs: readonly TracedJob[], ...range: Parameters<RangeCounter>): void {
    this.addUncounted('surplus', jobs, ...range);
  }

  private addUncounted(
    outcome: TableOutcome,
    jobs: readonly TracedJob[],
    ...[publisher, from, to]: Parameters<RangeCounter>
  ): void {
    const origin = this.findOrigin({ publisher, sequence: from });
    const fates = jobs.map((job, nth): RowFate => ({
      outcome,
      job,
      origin,
      isFurther: nth > 0,
      peers: jobs,
    }));
    this.add(fates.filter(this.isWanted), publisher, from, to);
  }

  private classify(group: JobGroup | undefined): TableOutcome {
    if (group === undefined) return 'intended';
    return (
      classifyGroup(group, this.source.routing) ??
      (group.reason === 'processed' ? 'processed once' : 'queued')
    );
  }

  private findOrigin({ publisher, sequence }: MessageKey): JobOrigin {
    return {
      publisher: this.source.context.roles.get(publisher.workload.nameId).workload,
      isConfirmed: hasFlag(publisher.ids.get(sequence), IdFlag.confirmed),
      decision: null,
    };
  }

  private add(fates: readonly RowFate[], publisher: PublisherAccount, first: number, end: number): void {
    if (fates.length === 0) return;
    const { context, clock } = this.source;
    context.jobs.getPublisherJobs(publisher).clock.split(first, end, (publishedUs, messages, from) => {
      for (const fate of fates) {
        const { job, origin } = fate;
        const atUs = job
          ? clock.findUs(job, origin, publishedUs, { publisher, sequence: from })
          : publishedUs;
        this.ranges.push({
          fate,
          client: publisher.name,
          publisher,
          from,
          to: from + messages,
          publishedUs,
          atUs,
        });
      }
    });
  }
}
