/**
 * The part of the ledger that follows jobs: whether each message was processed by each of its subscribers, and how
 * often. `watch-jobs.ts` keeps the accounts during the run, and `settle-jobs.ts` reads them at its end.
 */
import { getOrInsert, groupBy } from '../../../kernel/get-or-insert.ts';
import { fail } from '../../../kernel/invariant.ts';
import type { Journal } from '../../../kernel/journal.ts';
import type { PendingWork } from '../../../world/records/pending-change.ts';
import { jobStates, type WorkMetric, workMetrics } from '../../../scenario/results.ts';
import { formatDisplayName } from '../../../world/records/resource-name.ts';
import type { LossClock } from './loss-clock.ts';
import type { History } from '../cluster/history.ts';
import type { Accounts, PublisherAccount } from '../messages/accounts.ts';
import type { QueueEnd } from '../messages/queue-end.ts';
import type { Stays } from '../messages/stays.ts';
import type { SeriesPoint } from '../../result/result.ts';
import { judgeBacklogs, judgeRetries, watchLongestTasks } from './backlogs.ts';
import { Demand } from './demand.ts';
import type { SkippedRange } from '../messages/stream-readers.ts';
import { NO_RECORD } from '../../../kernel/record-values.ts';
import { JobAccounts } from './job-accounts.ts';
import type { JobSources } from './job-sources.ts';
import {
  type JobObserver,
  JobTally,
  type MessageClass,
  type OpenGroup,
  type CellSubject,
} from './job-tally.ts';
import { compareGroups, isUnfinished } from '../../result/ordering.ts';
import { createBoundQueueFinder, watchChosenRoutes } from './message-routes.ts';
import { QueuePurposes, type WorkScenario } from './queue-purposes.ts';
import { Roles } from './roles.ts';
import { type SettleContext, settleJobs } from './settle-jobs.ts';
import { Subscribers } from './subscribers.ts';
import type { TracedJob } from './job-state.ts';
import { Unsent, type UnsentBatch } from './unsent.ts';
import { watchJobs, watchMoves } from './watch-jobs.ts';
import { watchDelayedJobs } from './watch-delayed-jobs.ts';
import type { JobGroup, Work, WorkSeriesKind } from '../../result/work.ts';
import { Inboxes } from './inboxes.ts';
import { ProcessedSeries } from './processed-series.ts';
import type { MissedJobs } from './missed-jobs.ts';
import { listUntracedTargets } from './missed-targets.ts';
import { OutcomeClock } from './outcome-clock.ts';
import { type TrafficPeriod, TrafficPeriods } from './traffic-periods.ts';
import { OutcomeTable } from './outcome-table.ts';
import type { Timetables } from '../messages/timetables.ts';

/** Jobs of one group within one bin of a series. */
export interface WorkCell extends Omit<CellSubject, 'group'> {
  readonly kind: WorkSeriesKind;
  readonly atUs: number;
  readonly count: number;
  readonly group: JobGroup;
}

export interface WorkMetrics {
  readonly table: OutcomeTable;
  readonly work: Work;
  readonly interruptions: JobAccounts['interruptions'];
  readonly workCells: readonly WorkCell[];
  readonly workSources: ReadonlyMap<JobGroup, JobSources>;
  readonly missedJobs: readonly MissedJobs[];
  /** True if another reader of the stream takes the place of this one when it stops. */
  readonly hasLaterReader: (reader: string, stream: string) => boolean;
  /** Queues whose consumers may have missed more than their jobs show. */
  readonly untracedQueues: readonly string[];
  /** Queues that redeliver messages repeatedly, but whose consumers are working them off. */
  readonly slowQueues: ReadonlySet<string>;
  /** When each queue and client had messages. */
  readonly listTraffic: () => readonly TrafficPeriod[];
  /** When a job was last processed, or moved on to another queue; -1 if none was. */
  readonly lastProgressUs: number;
  /** How many of the confirmed messages are copies for retries and error queues. */
  readonly confirmedCopies: number;
  /** The number of messages that a client should have sent, and did not, apart from those that its buffer lost. */
  readonly countUnsent: (client: string) => number;
  readonly unsentByWorkload: ReadonlyMap<string, readonly UnsentBatch[]>;
  /** The number of messages that have a job in any of these groups. */
  readonly countMessages: (groups: readonly JobGroup[]) => number;
  readonly measureFlow: JobAccounts['measureFlow'];
}

export interface WorkEnd {
  readonly endUs: number;
  readonly brokenOff: boolean;
  readonly stays: Stays;
  readonly getQueueEnd: (queue: string) => QueueEnd | null;
  readonly lossClock: LossClock;
  readonly pendingWork: PendingWork | undefined;
}

interface ClosedJobs<Observer> {
  readonly metrics: WorkMetrics;
  readonly observer: Observer;
  readonly groups: ReadonlyMap<OpenGroup, JobGroup>;
}

export class JobLedger {
  readonly jobs: JobAccounts;
  readonly roles: Roles;
  readonly processed: ProcessedSeries;
  private readonly unsent: Unsent;
  private readonly traffic: TrafficPeriods;

  /** Subscribe before the other watchers of the ledger, and call `watch` after them. */
  constructor(
    private readonly journal: Journal,
    accounts: Accounts,
    private readonly history: History,
    private readonly scenario: WorkScenario,
    readonly timetables: Timetables,
    edgesUs: readonly number[],
  ) {
    this.jobs = new JobAccounts(accounts, edgesUs);
    this.roles = new Roles(journal, scenario.workloads);
    this.processed = new ProcessedSeries(this.jobs, this.roles, scenario.workloads);
    this.unsent = new Unsent(journal, accounts, this.roles, timetables);
    this.traffic = new TrafficPeriods(this.jobs);
    watchMoves(journal, this.jobs, this.roles, history);
    watchDelayedJobs(journal, this.jobs, history);
    watchChosenRoutes(journal, this.jobs, scenario);
    watchLongestTasks(journal, this.jobs);
  }

  watch(): void {
    watchJobs(this.journal, this.jobs, this.roles, this.history, this.processed);
    this.traffic.watch(this.journal);
  }

  /** Whatever becomes of a job from now on is an artefact of closing the clients and draining the queues. */
  endWorkloads(): void {
    this.jobs.endWorkloads();
  }

  estimatePublishUs(publisher: PublisherAccount, sequence: number): number {
    const sentUs = publisher.sendTimes.of(sequence);
    return sentUs === -1 ? this.jobs.getPublisherJobs(publisher).clock.estimateUs(sequence) : sentUs;
  }

  /** True if the message was published so shortly before the end that it may still have been in flight. */
  isLastMoment(publisher: PublisherAccount, sequence: number, endUs: number): boolean {
    return this.jobs.getPublisherJobs(publisher).clock.isLastMoment(sequence, endUs);
  }

  /** The last messages of streams, which a reader skipped when it resumed at `next`. */
  listSkippedEnds(): readonly SkippedRange[] {
    const { jobs } = this;
    return jobs.accounts.publishers
      .flatMap(({ copyAccounts }) => copyAccounts)
      .flatMap((copies) =>
        [...jobs.getCopyJobs(copies).readers].flatMap(([client, { highestReceived, resumptions }]) => {
          const last = resumptions.at(-1);
          if (last === undefined || last.highestPassed <= highestReceived) return [];
          const decision = { timeUs: last.mark.timeUs, because: last.mark.cause?.number ?? NO_RECORD };
          return {
            copies,
            isRead: () => false,
            client,
            from: highestReceived + 1,
            to: last.highestPassed + 1,
            decision,
          };
        }),
      );
  }

  /** Throws InvariantError if the states do not add up. */
  close<Observer extends JobObserver>(
    { endUs, brokenOff, stays, getQueueEnd, lossClock, pendingWork }: WorkEnd,
    createObserver: (context: SettleContext) => Observer,
  ): ClosedJobs<Observer> {
    const { jobs, roles, history, scenario } = this;
    const purposes = new QueuePurposes(scenario, pendingWork?.delayQueues);
    const subscribers = new Subscribers(jobs, history, stays, roles, purposes);
    const clock = new OutcomeClock(jobs, lossClock);
    const routing = jobs.accounts.totals();
    const unsent = this.unsent.list(scenario.workloads, endUs, history);
    const listRefused = (client: string) =>
      (unsent.get(client) ?? []).filter(({ lostUs }) => lostUs === undefined);
    const isBound = (exchange: string): boolean =>
      scenario.topology?.bindings.some(
        ({ source, vhost }) => formatDisplayName(vhost, source) === exchange,
      ) === true;
    const mayBeUnroutable = (exchange: string): boolean => intendsLoss(scenario, exchange, 'unroutable');
    const ends = new Map<string, QueueEnd | null>();
    const getKnownEnd = (queue: string) => getOrInsert(ends, queue, () => getQueueEnd(queue));
    const context = {
      jobs,
      subscribers,
      inboxes: new Inboxes({ jobs, subscribers, roles, history }),
      demand: new Demand(subscribers, roles, stays, history, scenario),
      roles,
      history,
      endUs,
      brokenOff,
      unsent,
      isBound,
      listBoundQueues: createBoundQueueFinder(scenario, history),
      mayBeUnroutable,
      getQueueEnd: getKnownEnd,
    };
    const observer = createObserver(context);
    const tally = new JobTally(jobs, clock, routing, observer, (job) => isIntended(job, scenario));
    // Runs the generator to its end, because the tally needs no pauses.
    Array.from(settleJobs(context, tally));

    const open = [...tally.groups.values()].filter((group) => group.jobs > 0);
    if (pendingWork !== undefined) judgeRetries(open, pendingWork, jobs.expiryRoutes);
    const drainUs = judgeBacklogs(open, scenario.workloads, endUs, jobs);
    const classes = [...tally.classes.values()].filter(({ messages }) => messages > 0);
    const shares = shareMessages(classes, tally);
    const closed = new Map(
      open.map((group) => [
        group,
        closeGroup(group, shares.get(group) ?? 0, subscribers.hasConsumers, listActors(group, open, jobs)),
      ]),
    );
    const overall = createCounts();
    const byConsumer = new Map<string, JobCounters>();
    for (const [{ isIntended: intended }, group] of closed)
      for (const counts of [
        overall,
        ...group.consumers.map((name) => getOrInsert(byConsumer, name, createCounts)),
      ])
        addGroup(counts, group, intended);
    const inStates = jobStates.reduce((sum, state) => sum + overall[state], 0);
    if (inStates !== overall.total || inStates + overall.intended !== tally.counted)
      fail(`conservation: ${tally.counted} jobs, of which ${inStates + overall.intended} have a state`);

    const workCells: WorkCell[] = [];
    const listPoints = (kind: WorkSeriesKind): readonly SeriesPoint[] =>
      tally.bins[kind].inOrder().flatMap((bin) => {
        const cells = bin.filter(({ about }) => kind !== 'circling' || about.group.reason === 'circling');
        for (const { atUs, count, about } of cells)
          workCells.push({ kind, atUs, count, ...about, group: closed.get(about.group)! });
        const count = cells.reduce((sum, cell) => sum + cell.count, 0);
        return count === 0 ? [] : [{ at: cells[0]!.atUs / 1_000_000, count }];
      });
    const listed = [...closed].filter(([group]) => group.state !== 'processed_once' && !group.isIntended);
    const metrics: WorkMetrics = {
      table: new OutcomeTable({
        context,
        clock,
        routing,
        findGroup: (job, origin) => {
          const group = tally.getGroup(job, origin);
          return group.isIntended ? undefined : closed.get(group);
        },
      }),
      interruptions: jobs.interruptions,
      listTraffic: () => this.traffic.list(context, scenario.workloads, metrics),
      lastProgressUs: jobs.lastProgressUs,
      confirmedCopies: tally.confirmedCopies,
      work: {
        ...overall,
        intended: overall.intended + tally.forNobody.intended,
        ...(tally.forNobody.unroutable > 0 && { unroutable: tally.forNobody.unroutable }),
        by_consumer: Object.fromEntries(byConsumer),
        groups: listed.map(([, group]) => group).toSorted(compareGroups),
        acknowledged_early: jobs.acknowledgedEarly,
        time_to_drain: drainUs / 1_000_000,
        series: {
          gone: listPoints('gone'),
          gone_published: listPoints('gone_published'),
          parked: listPoints('parked'),
          circling: listPoints('circling'),
          refused: listPoints('refused'),
          ...(overall.refused > 0 && { refused_by_reason: splitRefused(tally) }),
          repeated: listPoints('repeated'),
        },
      },
      workCells,
      slowQueues: new Set(
        open.flatMap(({ isOnlySlow, reason, queue }) => (isOnlySlow && reason !== 'stalled' ? queue : [])),
      ),
      missedJobs: [...tally.missed.values()],
      hasLaterReader: (reader, stream) => context.demand.listLaterReaders(reader, stream).length > 0,
      untracedQueues: listUntracedTargets(context),
      workSources: new Map(listed.map(([{ sources }, group]) => [group, sources])),
      measureFlow: (queue) => jobs.measureFlow(queue),
      countUnsent: (client) => listRefused(client).reduce((sum, { messages }) => sum + messages, 0),
      unsentByWorkload: new Map(
        [...groupBy([...unsent], ([client]) => roles.find(client).workload)].map(([workload, own]) => [
          workload,
          own.flatMap(([client]) => listRefused(client)),
        ]),
      ),
      countMessages: createMessageCounter(classes, closed),
    };
    return { metrics, observer, groups: closed };
  }
}

function splitRefused({ bins }: JobTally): Readonly<Record<string, readonly SeriesPoint[]>> {
  const series: Record<string, SeriesPoint[]> = {};
  for (const bin of bins.refused.inOrder())
    for (const [reason, cells] of groupBy(bin, ({ about }) => about.group.reason)) {
      const count = cells.reduce((sum, cell) => sum + cell.count, 0);
      (series[reason] ??= []).push({ at: cells[0]!.atUs / 1_000_000, count });
    }
  return series;
}

type JobCounters = Record<WorkMetric, number>;

export function createCounts(): JobCounters {
  return Object.fromEntries(workMetrics.map((metric) => [metric, 0])) as JobCounters;
}

function addGroup(counts: JobCounters, group: JobGroup, intended: boolean): void {
  const { state, jobs } = group;
  if (intended) {
    counts.intended += jobs;
    return;
  }
  counts.total += jobs;
  counts[state] += jobs;
  if (isUnfinished(group)) counts.unfinished += jobs;
  if (state === 'parked' && !group.poison && group.reason !== 'stored') counts.parked_healthy += jobs;
}

function createMessageCounter(
  classes: readonly MessageClass[],
  closed: ReadonlyMap<OpenGroup, JobGroup>,
): WorkMetrics['countMessages'] {
  const byGroup = new Map<JobGroup, MessageClass[]>();
  for (const each of classes)
    for (const group of each.groups) getOrInsert(byGroup, closed.get(group)!, () => []).push(each);
  return (groups) =>
    [...new Set(groups.flatMap((group) => byGroup.get(group) ?? []))].reduce(
      (sum, { messages }) => sum + messages,
      0,
    );
}

/** Counts each message in the first of its groups that ended in the same way. */
function shareMessages(classes: readonly MessageClass[], tally: JobTally): ReadonlyMap<OpenGroup, number> {
  const shares = new Map<OpenGroup, number>();
  for (const { groups, messages } of classes)
    for (const [first] of groupBy(groups, (group) => tally.nameEnding(group)).values())
      shares.set(first!, (shares.get(first!) ?? 0) + messages);
  return shares;
}

/** The consumers that are to blame for a group. Empty if the run does not single any out. */
function listActors(group: OpenGroup, all: readonly OpenGroup[], accounts: JobAccounts): readonly string[] {
  const { state, reason, queue, consumers, subscription } = group;
  if (state === 'processed_repeatedly') return [...group.repeatedBy];
  if (reason !== 'stalled') return consumers.filter((name) => accounts.hasActed(reason, queue, name));
  const countHeld = (name: string): number => subscription?.heldCounts.get(name) ?? 0;
  const held = consumers.reduce((sum, name) => sum + countHeld(name), 0);
  if (held === 0) return [];
  // Nobody is singled out if some messages are still ready, because those wait for all consumers.
  const waiting = all.reduce((sum, each) => sum + (each.subscription === subscription ? each.jobs : 0), 0);
  return held < waiting ? [] : consumers.filter((name) => countHeld(name) > 0);
}

function closeGroup(
  group: OpenGroup,
  messages: number,
  hasConsumers: boolean,
  by: readonly string[],
): JobGroup {
  const { state, reason, jobs, confirmed, poison, queue, consumers, first } = group;
  return {
    state,
    reason: reason === 'no_consumer' && !hasConsumers ? 'stored' : reason,
    jobs,
    messages,
    confirmed,
    poison,
    ...(state === 'gone' && group.delivered > 0 && { delivered: group.delivered }),
    ...(state === 'processed_repeatedly' && {
      processed: group.successes,
      processed_max: group.mostSuccesses,
    }),
    ...(group.isCutOff && { cut_off: true as const }),
    ...(group.hadRoute && { had_route: true as const }),
    queue,
    consumers,
    ...(by.length > 0 && by.join() !== consumers.join() && { by }),
    publishers: [...group.publishers],
    first,
    from: group.fromUs / 1_000_000,
  };
}

function isIntended({ state, reason, queue }: TracedJob, scenario: WorkScenario): boolean {
  if (state === 'parked') return intendsLoss(scenario, queue, state);
  // An unroutable job had a subscriber, whose queue may well have the name of an exchange.
  return state === 'gone' && reason !== 'unroutable' && intendsLoss(scenario, queue, reason);
}

export function intendsLoss({ intendedLoss = [] }: WorkScenario, name: string, ending: string): boolean {
  return intendedLoss.some(({ queue, endings }) => queue === name && endings.some((one) => one === ending));
}
