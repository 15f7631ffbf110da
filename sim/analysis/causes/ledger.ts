/**
 * The ledger finds the outcome of each message. It listens to the journal during the run, and keeps accounts: compact
 * state for every message. `close` then settles them: it decides each final outcome, using what the queues hold at the
 * end. The size of the accounts depends on the number of different histories, not on the number of messages.
 *
 * The ledger does not keep the path of each single message, because the interesting ones (`interestingIds`) are only
 * known at the end. `sim/output/report-data/steps/lives.ts` traces those.
 */
import { hasFlag } from '../facts/messages/flags.ts';
import type { MessagesAtStake } from '../result/measured-run.ts';
import { watchStakes } from '../facts/messages/at-stake.ts';
import type { Journal } from '../../kernel/journal.ts';
import { phase } from '../../world/records/cluster.ts';
import type { PendingWork } from '../../world/records/pending-change.ts';
import type { Observation } from '../../world/records/observation.ts';
import type { ApplicationMetric } from '../../scenario/results.ts';
import { isFinalConsumer } from '../../scenario/workload-roles.ts';
import { Accounts } from '../facts/messages/accounts.ts';
import { watchAges } from '../facts/messages/ages.ts';
import { Applications } from '../facts/messages/applications.ts';
import { Availability, listClientNames } from '../facts/messages/availability.ts';
import type { CauseIndex, IdRange } from './messages/cause-index.ts';
import { type CauseGroup, CauseTally, compareCauseGroups } from './messages/cause-tally.ts';
import { watchDelays } from '../facts/messages/delays.ts';
import { watchDeliveries } from '../facts/messages/deliveries.ts';
import { measureEndToEnd, type LatencyHistogram } from '../facts/messages/latency-histogram.ts';
import { Disorder } from './messages/disorder.ts';
import { type DistinctCounts, addCounts, type Counts, createZeroCounts } from '../result/counts.ts';
import { Outcomes } from './messages/outcomes.ts';
import { History } from '../facts/cluster/history.ts';
import { watchBulk } from '../facts/messages/bulk.ts';
import { watchKeptLetters } from '../facts/messages/kept-dead-letters.ts';
import { IdFlag } from '../facts/messages/message-flags.ts';
import { MessageSeries, type SeriesMetrics } from './messages/message-series.ts';
import {
  countConfirmedLostSoFar,
  listMessagesOnOneSide,
  type OneSidedMessages,
} from '../facts/messages/at-a-moment.ts';
import { watchPublishing } from '../facts/messages/publishing.ts';
import { type QueueEnd, readQueueEnd } from '../facts/messages/queue-end.ts';
import { type PriorityWait, Urgency } from '../facts/messages/urgency.ts';
import { StreamReaders } from '../facts/messages/stream-readers.ts';
import { Traffic } from '../facts/messages/traffic.ts';
import { Stays } from '../facts/messages/stays.ts';
import { watchReplicas } from '../facts/messages/replicas.ts';
import type { Shortage } from '../facts/cluster/fact.ts';
import { JobLedger, type WorkMetrics } from '../facts/jobs/job-ledger.ts';
import { closeServiceGraph, type ServiceMetrics } from '../facts/services/close-graph.ts';
import { settleServices } from '../facts/services/service-ledger.ts';
import { sampleEvenly } from '../facts/messages/sample-evenly.ts';
import type {
  AvailabilityMetrics,
  CauseSummary,
  MessageMetrics,
  UnroutableSummary,
} from '../result/result.ts';
import { resolveRuleId } from '../../catalog/rules/registry.ts';
import type { BrokerVersion } from '../../catalog/versions/versions.ts';
import type { OutcomeSeries } from '../result/job-outcomes.ts';
import { breakDownOutcomes, countOverTime, listOutcomeCells } from '../facts/jobs/outcome-series.ts';
import { ExplainedTable } from './messages/explained-table.ts';
import { type LedgerScenario, WaitLedger, type SettledWaits } from './wait-ledger.ts';
import type { OutcomeBreakdown } from '../result/outcome-breakdown.ts';
import { createTimetables } from '../facts/messages/timetables.ts';
import { RandomStreams } from '../../kernel/random.ts';
import { NO_ROUTE_FINDINGS, type RouteFindings } from '../facts/routes/judge-routes.ts';

/** Metrics of a workload; null if a metric was not measured. */
type WorkloadMetrics = MessageMetrics &
  Partial<AvailabilityMetrics> &
  Partial<Record<ApplicationMetric, number | null>>;

export interface LedgerMetrics extends SettledWaits, SeriesMetrics, WorkMetrics, ServiceMetrics {
  readonly messages: MessageMetrics;
  readonly outcomes: ExplainedTable;
  readonly outcomeSeries: OutcomeSeries;
  readonly breakdown: OutcomeBreakdown;
  readonly atStake?: readonly MessagesAtStake[];
  /** The alarms and crashes that the workload caused. */
  readonly shortages?: readonly Shortage[];
  /** Metrics by client. If a workload has several clients, their sum is listed under the workload's own name, too. */
  readonly byWorkload: ReadonlyMap<string, WorkloadMetrics>;
  readonly byQueue: ReadonlyMap<string, MessageMetrics & Partial<AvailabilityMetrics>>;
  /** The queues that the messages of each client reached, directly or not. */
  readonly queuesByPublisher: ReadonlyMap<string, readonly string[]>;
  readonly causes: readonly CauseSummary[];
  readonly groups: readonly CauseGroup[];
  readonly causeIndex: CauseIndex;
  readonly unroutable: readonly UnroutableSummary[];
  /** Causes of the unroutable messages. */
  readonly unroutableCauses: CauseTally;
  readonly distinct: DistinctCounts;
  /** Causes of messages that one queue lost and another queue has. */
  readonly lostFromQueues: readonly CauseGroup[];
  /** How long messages of each priority waited, for queues with messages of several priorities. */
  readonly priorityWaits: readonly PriorityWait[];
  readonly ages: ReadonlyMap<string, QueueAges>;
  readonly callLatencies: ReadonlyMap<string, LatencyHistogram>;
  /** For each stream, the number of messages that no consumer has reached. The drain does not read streams. */
  readonly unread: ReadonlyMap<string, number>;
}

/** The ages of a queue's messages. */
export interface QueueAges {
  /** Ages at which messages were processed. */
  readonly processed: LatencyHistogram;
  /** Ages of the messages that still waited when the workloads had ended. */
  readonly waiting: LatencyHistogram;
  /** Ages at which messages left without a consumer, by publishing client. */
  readonly leaving: ReadonlyMap<string, LatencyHistogram>;
  /** Number of dead letters that came to the queue. */
  readonly deadLetters: number;
  /** Number of messages that a client has acknowledged, and that waited again when the workloads had ended. */
  readonly ackedYetWaiting: number;
}

/** An example of the messages that share an outcome and a cause. The report shows its path. */
export interface InterestingId {
  readonly publisher: number;
  readonly sequence: number;
  readonly id: string;
  readonly confirmed: boolean;
  readonly group: CauseGroup;
}

export interface Closing {
  /** The time at which the workloads ended. Availability is measured up to this time. */
  readonly endUs: number;
  /** The state at the end, as the nodes report it. If null (in tests), every queue counts as readable. */
  readonly observation: Observation | null;
  readonly saturations?: History['saturations'];
  /** A limit ended the run early. Messages that were under way then are neither lost nor stuck. */
  readonly brokenOff?: boolean;
  readonly pendingWork?: PendingWork | undefined;
  /** Absent: no route is known to be broken. */
  readonly routes?: RouteFindings;
  /** The version of RabbitMQ whose rules the causes cite; the oldest one if absent. */
  readonly version?: BrokerVersion;
}

export class Ledger {
  private readonly accounts: Accounts;
  /** The cluster over time. */
  readonly history: History;
  readonly traffic: Traffic;
  private readonly availability: Availability;
  private readonly disorder: Disorder;
  private readonly readers: StreamReaders;
  private readonly applications: Applications;
  readonly waits: WaitLedger;
  private readonly stays: Stays;
  private readonly urgency: Urgency;
  private readonly series: MessageSeries;
  private readonly jobs: JobLedger;
  private onOneSide: readonly OneSidedMessages[] = [];
  private readonly atStake: readonly MessagesAtStake[];
  private metrics: LedgerMetrics | null = null;
  private hasDrained = false;

  /**
   * Subscribes to the journal; nothing may have been written yet. No bin of the series reaches across one of
   * `seriesEdgesUs`, so counts between two of these times are exact. `random` are the streams of the run, which give
   * the times of random arrivals.
   */
  constructor(
    journal: Journal,
    private readonly scenario: LedgerScenario,
    private readonly seriesEdgesUs: readonly number[] = [],
    random = new RandomStreams(''),
  ) {
    const timetables = createTimetables(scenario.workloads, random);
    this.history = new History(journal);
    this.stays = new Stays(this.history, scenario);
    const owners = scenario.workloads.flatMap((each) =>
      listClientNames(each).map((name) => [name, each.name] as const),
    );
    this.traffic = new Traffic(journal, new Map(owners));
    this.accounts = new Accounts(journal, this.history, this.traffic);
    this.jobs = new JobLedger(journal, this.accounts, this.history, scenario, timetables, seriesEdgesUs);
    this.readers = new StreamReaders(journal, this.accounts);
    this.series = new MessageSeries(
      journal,
      this.accounts,
      this.history,
      seriesEdgesUs,
      (publisher, sequence) => this.jobs.estimatePublishUs(publisher, sequence),
    );
    this.availability = new Availability(journal, scenario.workloads, timetables);
    this.disorder = new Disorder(this.accounts, this.history);
    this.applications = new Applications(journal, this.accounts.pool);
    watchPublishing(journal, this.accounts, this.history, (timeUs, publisher, sequence, latencyUs) => {
      this.availability.confirm(timeUs, publisher, latencyUs);
      this.disorder.confirmed(publisher, sequence);
    });
    journal.on(phase, ({ phase }) => {
      if (journal.text(phase) !== 'drain') return;
      this.hasDrained = true;
      this.workloadsAreDone();
    });
    this.urgency = new Urgency(journal, this.accounts, scenario);
    watchAges(journal, this.accounts);
    watchReplicas(journal, this.accounts, this.history);
    this.atStake = watchStakes(journal, this.accounts, this.history);
    watchKeptLetters(journal, this.accounts, this.history);
    watchDelays(journal, this.accounts, this.history);
    watchBulk(journal, this.accounts, this.availability, this.disorder, this.readers);
    const autoAcked = new Set(
      scenario.workloads
        .filter((each) => isFinalConsumer(each) && each.ack === 'auto')
        .flatMap(listClientNames),
    );
    watchDeliveries(journal, this.accounts, this.readers, {
      series: this.series,
      onLate: (timeUs, copies, sequence, word) => this.disorder.late(timeUs, copies, sequence, word),
      onHandled: (client, copies, sequence, latencyUs) => {
        this.availability.handled(copies.publisher, client, latencyUs);
        this.urgency.handled(copies, sequence, latencyUs);
      },
      repeatsDelivery: (copies, sequence) => this.jobs.jobs.repeatsDelivery(copies, sequence),
      findFirstAttempt: (copies, sequence) => {
        if (!this.jobs.jobs.getPublisherJobs(copies.publisher).continuations.has(sequence)) return undefined;
        const first = this.jobs.jobs.findJob({ copies, sequence });
        return {
          ...first,
          sentUs: this.waits.meter.estimatePublishUs(first.copies.publisher, first.sequence),
        };
      },
      tellsEndOfWork: (client) => autoAcked.has(client),
    });
    this.jobs.watch();
    this.waits = new WaitLedger(
      journal,
      scenario,
      this.history,
      this.accounts,
      this.jobs,
      this.stays,
      this.availability,
      this.applications,
    );
  }

  /** Call when the clients are about to be closed. */
  endWorkloads(): void {
    this.jobs.endWorkloads();
    this.urgency.endWorkloads();
  }

  /** The size of the accounts, for tests: distinct pages, open pages, and all memory in 4-byte words. */
  get size(): { readonly distinctPages: number; readonly openPages: number; readonly words: number } {
    const { pool } = this.accounts;
    return { distinctPages: pool.distinctPages, openPages: pool.openPageCount, words: pool.heldWords };
  }

  /** Settles the accounts when the drain is over. Call once. Throws InvariantError if a sum does not match. */
  close({
    endUs,
    observation,
    saturations = [],
    brokenOff = false,
    pendingWork,
    routes = NO_ROUTE_FINDINGS,
    version,
  }: Closing): LedgerMetrics {
    this.history.saturations = saturations;
    if (!this.hasDrained) this.workloadsAreDone();
    const { accounts, history } = this;
    const { publishers, queues } = accounts;
    const getQueueEnd = this.queueEnds(observation);
    const outcomes = new Outcomes(accounts, history, this.series, {
      endUs,
      brokenOff,
      stays: this.stays,
      queue: getQueueEnd,
      estimatePublishUs: (publisher, sequence) => this.jobs.estimatePublishUs(publisher, sequence),
      isLastMoment: (publisher, sequence) => this.jobs.isLastMoment(publisher, sequence, endUs),
    });
    outcomes.settle([...this.readers.gaps, ...this.jobs.listSkippedEnds()]);
    const series = this.series.close(outcomes.groups.sorted());
    const { lossClock } = outcomes;
    const { work, settled } = settleServices(
      this.jobs,
      {
        endUs,
        brokenOff,
        stays: this.stays,
        getQueueEnd,
        lossClock,
        pendingWork,
      },
      this.scenario,
      this.traffic,
    );
    accounts.pool.putAllAway();
    const tally = new CauseTally();
    tally.include(outcomes.groups);
    tally.include(this.disorder.tally);
    if (version !== undefined)
      for (const each of [tally, outcomes.unroutable, outcomes.lostFromQueues, outcomes.index])
        each.cite((rule) => resolveRuleId(version, rule));
    const groups = tally.sorted();
    const { byClient, ...waits } = this.waits.close({
      endUs,
      observation: brokenOff ? null : observation,
      work,
      groups,
      unroutable: outcomes.unroutableSummaries,
      onOneSide: this.onOneSide,
      routes,
    });
    const graph = closeServiceGraph(settled, (jobs) => outcomes.index.listKinds(jobs, work.workSources));
    const messages = accounts.totals();
    const outcomeCells = listOutcomeCells(work, messages);
    const redeliveries = series.seriesCells.filter(({ kind }) => kind === 'redelivered');
    this.metrics = {
      ...waits,
      ...series,
      ...work,
      ...graph,
      services: this.waits.addToServices(graph.services, waits),
      messages,
      outcomes: new ExplainedTable(work.table, this.jobs, outcomes.index, history),
      outcomeSeries: countOverTime(outcomeCells, this.seriesEdgesUs),
      breakdown: breakDownOutcomes(outcomeCells, redeliveries),
      shortages: this.history.shortages.all,
      ...(this.atStake.length > 0 && { atStake: this.atStake }),
      byWorkload: this.byWorkload(byClient),
      byQueue: new Map(
        queues.map(({ name, counts, endToEnd }) => [
          name,
          Object.assign(createZeroCounts(), counts, measureEndToEnd(endToEnd)),
        ]),
      ),
      queuesByPublisher: new Map(
        publishers.map(({ name, copyAccounts }) => [name, copyAccounts.map(({ queue }) => queue.name)]),
      ),
      causes: tally.summarise(),
      groups,
      causeIndex: outcomes.index,
      unroutable: outcomes.unroutableSummaries,
      unroutableCauses: outcomes.unroutable,
      distinct: outcomes.distinct,
      lostFromQueues: outcomes.lostFromQueues.sorted(),
      priorityWaits: this.urgency.waits(endUs),
      unread: new Map(queues.filter(({ isStream }) => isStream).map(({ name, left }) => [name, left])),
      callLatencies: this.applications.callLatencies,
      ages: new Map(
        queues.map(({ name, endToEnd, waitingAges, leavingAges, deadLetters, ackedYetWaiting }) => [
          name,
          { processed: endToEnd, waiting: waitingAges, leaving: leavingAges, deadLetters, ackedYetWaiting },
        ]),
      ),
    };
    return this.metrics;
  }

  /** The messages of all clients, counted up to now. */
  countsSoFar(): Counts {
    return this.accounts.totals();
  }

  /** The number of confirmed messages that are lost in the present state of the cluster. The accounts do not change. */
  confirmedLostSoFar(observation: Observation): number {
    return countConfirmedLostSoFar(this.accounts, this.queueEnds(observation));
  }

  /** Notes what the drain will change: messages on one side of a split, and queues that have stopped serving. */
  private workloadsAreDone(): void {
    this.onOneSide = listMessagesOnOneSide(this.accounts, this.history);
    for (const { name, lastTakenUs } of this.accounts.queues) {
      const history = this.history.queue(name);
      // The queue had stopped serving consumers, and has delivered nothing since.
      const { leftOut } = history;
      if (leftOut !== null && lastTakenUs <= leftOut.timeUs) history.starvedBy = leftOut;
    }
  }

  /**
   * Chooses the messages whose paths the report shows: up to `cap` of each group with equal outcome, cause and queue.
   * The first half are the first messages of the group. The others are spread evenly up to the last one. Call after
   * `close`.
   */
  interestingIds(cap: number): InterestingId[] {
    return (this.metrics === null ? [] : listShownGroups(this.metrics)).flatMap((group) =>
      spreadIds(group, cap).map(({ publisher, sequence }) => ({
        publisher: publisher.number,
        sequence,
        id: publisher.formatName(sequence),
        confirmed: hasFlag(publisher.ids.get(sequence), IdFlag.confirmed),
        group,
      })),
    );
  }

  publisherName(publisher: number): string {
    return this.accounts.publisherName(publisher);
  }

  private queueEnds(observation: Observation | null): (name: string) => QueueEnd | null {
    if (observation !== null)
      return (name) => readQueueEnd(name, observation, !this.history.queue(name).exists, this.hasDrained);
    const nodes = new Map(this.accounts.queues.map((queue) => [queue.name, queue.nodes]));
    return (name) => ({
      readable: true,
      heldUp: false,
      strandedOn: [],
      leaders: nodes.get(name) ?? [],
      empty: false,
    });
  }

  private byWorkload(availability: ReadonlyMap<string, AvailabilityMetrics>): Map<string, WorkloadMetrics> {
    const counted = new Map(this.accounts.workloads.map(({ name, counts }) => [name, counts]));
    const metrics = new Map<string, WorkloadMetrics>();
    for (const workload of this.scenario.workloads) {
      const names = listClientNames(workload);
      const sum: Counts = createZeroCounts();
      for (const name of names) {
        const counts = counted.get(name) ?? createZeroCounts();
        addCounts(sum, counts);
        const totals = Object.assign(createZeroCounts(), counts, availability.get(name));
        metrics.set(name, Object.assign(totals, this.applications.summarise([name])));
        counted.delete(name);
      }
      if (names.length > 1)
        metrics.set(workload.name, Object.assign(sum, this.applications.summarise(names)));
    }
    for (const [name, counts] of counted) metrics.set(name, counts);
    return metrics;
  }
}

/** The causes that key events and pages show. They include what a subscriber lost although another queue had it. */
export function listShownGroups({ groups, lostFromQueues, work }: LedgerMetrics): readonly CauseGroup[] {
  const partial = lostFromQueues.filter(({ queue, confirmed }) =>
    work.groups.some(
      (jobs) => jobs.reason === 'lost' && jobs.queue === queue && jobs.confirmed === confirmed > 0,
    ),
  );
  return partial.length === 0 ? groups : [...groups, ...partial].toSorted(compareCauseGroups);
}

/** The first messages of a group, and others spread evenly up to the last: `cap` in all, or all of a smaller group. */
function spreadIds(
  { ranges, laterRanges }: CauseGroup,
  cap: number,
): readonly { readonly publisher: IdRange['publisher']; readonly sequence: number }[] {
  const all = [...ranges, ...laterRanges];
  const count = all.reduce((sum, { from, to }) => sum + to - from, 0);
  let range = 0;
  let before = 0;
  return sampleEvenly(count, cap).map((place) => {
    while (place - before >= all[range]!.to - all[range]!.from) {
      before += all[range]!.to - all[range]!.from;
      range += 1;
    }
    return { publisher: all[range]!.publisher, sequence: all[range]!.from + place - before };
  });
}
