/** The part of the ledger that measures how long clients waited, and finds the waits of a run with their reasons. */
import type { Journal } from '../../kernel/journal.ts';
import type { Scenario, Workload } from '../../scenario/model.ts';
import { isCaller, isDeclarer } from '../../scenario/workload-roles.ts';
import { type Accounts, LONG_WAIT_US, SHORT_WAIT_US } from '../facts/messages/accounts.ts';
import type { Applications, UnansweredCalls } from '../facts/messages/applications.ts';
import {
  type Availability,
  listClientNames,
  storesUnsent,
  type AvailabilitySummary,
} from '../facts/messages/availability.ts';
import { listWaitingWorkloads } from '../result/wait-cause.ts';
import type { ClientWait } from '../result/wait.ts';
import type { CauseGroup } from './messages/cause-tally.ts';
import { createZeroCounts } from '../result/counts.ts';
import { type History } from '../facts/cluster/history.ts';
import { BlockedPeriods } from '../facts/messages/blocked-periods.ts';
import { countBySide, type OneSidedMessages } from '../facts/messages/at-a-moment.ts';
import { type Stays } from '../facts/messages/stays.ts';
import type { TracedScenario } from './evidence/traced-scenario.ts';
import { SECOND_US } from '../../time.ts';
import { chooseLongWaits, omitRepeated, type PublisherFacts, assignToWorkloads } from './waits/long-waits.ts';
import { Reasons } from './waits/reasons.ts';
import type { CauseDraft, WaitFacts } from './waits/facts.ts';
import { findWaitCauses, type FoundWaitCause } from './waits/wait-causes.ts';
import { accountForClients, outlastsClients } from './waits/client-endings.ts';
import { listAbsences, listReplyWaits } from './waits/starved-clients.ts';
import { Consumers } from './waits/waits.ts';
import { type JobLedger, type WorkMetrics } from '../facts/jobs/job-ledger.ts';
import type { AvailabilityMetrics, AnalysedResult } from '../result/result.ts';
import { pickLongest } from '../result/waits.ts';
import { BusyPeriods } from '../facts/waits/busy-periods.ts';
import { PublisherPace } from '../facts/waits/publisher-pace.ts';
import { type MeasuredSubscriber, settleWaits } from '../facts/waits/settle-waits.ts';
import { WaitMeter } from '../facts/waits/wait-meter.ts';
import { compareByLength } from '../facts/messages/gap-meter.ts';
import { groupBy } from '../../kernel/get-or-insert.ts';
import { endDeliveryWaits, assignToConsumer } from './waits/overdue.ts';
import type { OutboxWait } from '../result/outage.ts';
import { addServiceWaits } from './waits/service-waits.ts';
import { groupWaitsByWorkload } from './waits/workload-waits.ts';
import type { ServiceGraph } from '../result/services.ts';
import { resolveReason } from './waits/resolve-reason.ts';
import { finishWaitCauses } from './waits/finish-wait-causes.ts';

/** The parts of a scenario that the ledger needs. Without `nodes`, waits are not reported. */
export type LedgerScenario = Pick<Scenario, 'workloads'> &
  Partial<TracedScenario & Pick<Scenario, 'proxies' | 'chaos'>>;

export interface SettledWaits extends Omit<AvailabilitySummary, 'byClient' | 'waits' | 'published'> {
  /** Every wait of every client. */
  readonly waits: readonly ClientWait[];
  /** The part that each workload has in `waits`. */
  readonly waitsByWorkload: ReadonlyMap<string, readonly ClientWait[]>;
  readonly deliveryPause: AnalysedResult['delivery_pause'];
  readonly waitCauses: readonly FoundWaitCause[];
  /** How each client ended the run. Absent if the ledger does not know the whole scenario. */
  readonly clients?: AnalysedResult['clients'];
  readonly subscribers: readonly MeasuredSubscriber[];
  readonly busy: Pick<BusyPeriods, 'listBusyParts' | 'listIdleParts'>;
  readonly outboxWaits: readonly OutboxWait[];
}

/** What the rest of the ledger has settled by the end of the run. */
interface SettledMessages extends Pick<WaitFacts, 'endUs' | 'observation' | 'unroutable' | 'routes'> {
  readonly work: WorkMetrics;
  readonly groups: readonly CauseGroup[];
  readonly onOneSide: readonly OneSidedMessages[];
}

export class WaitLedger {
  readonly reasons: Reasons | null;
  readonly meter: WaitMeter;
  private readonly blocks: BlockedPeriods;
  private readonly busy: BusyPeriods;
  private readonly consumers: Consumers;
  private readonly pace: PublisherPace;

  /** Subscribe after the other watchers of the ledger, whose accounts the meter reads. */
  constructor(
    journal: Journal,
    private readonly scenario: LedgerScenario,
    private readonly history: History,
    private readonly accounts: Accounts,
    private readonly jobs: JobLedger,
    private readonly stays: Stays,
    private readonly availability: Availability,
    private readonly applications: Applications,
  ) {
    this.blocks = new BlockedPeriods(journal);
    this.busy = new BusyPeriods(journal);
    this.consumers = new Consumers(stays, scenario.chaos);
    this.reasons = isWhole(scenario)
      ? new Reasons(history, scenario, {
          listConsumers: (queue, timeUs) => this.consumers.of(queue, timeUs),
          listPossibleConsumers: (queue) => stays.possibleConsumers(queue).map(({ workload }) => workload),
          getMoves: () => jobs.jobs.routes,
          listPublishers: () => accounts.publishers,
        })
      : null;
    this.pace = new PublisherPace(journal, jobs.roles, jobs.timetables);
    this.meter = new WaitMeter(journal, jobs.jobs, stays, jobs.roles, scenario.workloads);
  }

  close(settled: SettledMessages): SettledWaits & Pick<AvailabilitySummary, 'byClient'> {
    const { endUs, work } = settled;
    const { scenario, reasons, busy } = this;
    const { waits: ofPublishers, published, ...availability } = this.closeAvailability(endUs);
    const { subscribers, deliveryWaits, outboxWaits } = this.settleWaits(endUs, work);
    const pauses = this.consumers.listDeliveryPauses(this.accounts.queues);
    const describePublisher = this.describePublishers(published, work);
    const ofSenders = assignToWorkloads(
      [...this.omitUnhurried(ofPublishers, describePublisher), ...this.listDeclarationWaits(endUs)],
      scenario.workloads,
      endUs,
    );
    const replyWaits = scenario.workloads.flatMap((each) =>
      listReplyWaits(each, this.findUnansweredCalls(each)),
    );
    const longWaits = chooseLongWaits(scenario.workloads, ofSenders, endUs, describePublisher);
    const deliveryPauses = groupBy(pauses, ({ queue }) => queue!);
    const drafts = this.findWaitCauses(
      settled,
      { longWaits, deliveryWaits, replyWaits, deliveryPauses },
      subscribers,
    );
    const ended = endDeliveryWaits(deliveryWaits, drafts, endUs, this.history.queues);
    const withEnds = drafts.map((draft) => ({
      ...draft,
      waits: draft.waits.map((wait) => ended.get(wait) ?? wait),
    }));
    const waitCauses = reasons === null ? [] : finishWaitCauses(withEnds, reasons);
    const waits = [
      ...omitRepeated(ofSenders, longWaits),
      ...this.blocks.list(endUs),
      ...[...new Set(ended.values())].toSorted(compareByLength),
      ...this.listAbsences(endUs),
      ...replyWaits,
      ...drafts.flatMap((draft) => draft.waits.filter(({ awaited }) => awaited === 'recovery')),
    ];
    return {
      ...availability,
      waits,
      waitsByWorkload: groupWaitsByWorkload(waits, scenario.workloads, busy, endUs),
      deliveryPause: pickLongest(pauses),
      subscribers,
      busy,
      outboxWaits,
      waitCauses,
      clients: this.accountForClients(settled, waitCauses, availability.byClient),
    };
  }

  addToServices(services: ServiceGraph, { subscribers, waitsByWorkload }: SettledWaits): ServiceGraph {
    return addServiceWaits(services, this.scenario.workloads, subscribers, waitsByWorkload);
  }

  private describePublishers(published: AvailabilitySummary['published'], work: WorkMetrics): PublisherFacts {
    const firstQueues = new Map(
      this.accounts.publishers.map(({ name, copyAccounts }) => [name, copyAccounts[0]?.queue.name]),
    );
    return (workload) => {
      const clients = listClientNames(workload);
      const unsent = clients.reduce((sum, name) => sum + work.countUnsent(name), 0);
      const planned = clients.reduce((sum, name) => sum + published.get(name)!, unsent);
      return { queue: firstQueues.get(clients[0]!), unsent, planned };
    };
  }

  /** A time without publishes is only a wait if messages stayed unsent, or were stored for later. */
  private omitUnhurried(
    waits: readonly ClientWait[],
    describePublisher: PublisherFacts,
  ): readonly ClientWait[] {
    const heldUp = new Set(
      this.scenario.workloads
        .filter((workload) => storesUnsent(workload) || describePublisher(workload).unsent > 0)
        .flatMap(listClientNames),
    );
    return waits.filter(({ awaited, clients }) => awaited !== 'publish' || heldUp.has(clients[0]!));
  }

  private listDeclarationWaits(endUs: number): readonly ClientWait[] {
    return this.scenario.workloads.filter(isDeclarer).flatMap((workload) => {
      const pace = {
        startUs: workload.startUs,
        endUs: Math.min(workload.stopUs ?? endUs, endUs),
        turnUs: Math.round(SECOND_US / workload.ratePerSecond),
      };
      return listClientNames(workload).flatMap((name) =>
        this.applications.listSlowDeclarations(name, pace).map((span): ClientWait => ({
          clients: [name],
          awaited: 'declaration',
          ...span,
          end: span.untilUs === pace.endUs ? 'cut_short' : 'recovered',
        })),
      );
    });
  }

  private findUnansweredCalls(workload: Workload): UnansweredCalls | null {
    return isCaller(workload) ? this.applications.unansweredCalls(listClientNames(workload)) : null;
  }

  private closeAvailability(endUs: number): AvailabilitySummary {
    const { consumers } = this;
    const { publishers, queues } = this.accounts;
    // A wait that is too short to have a cause of its own still lasts until the end.
    const unserved = new Set(consumers.unserved(queues, endUs, SHORT_WAIT_US).map(({ queue }) => queue));
    const unanswered = new Map(publishers.map(({ name, unanswered: span }) => [name, span?.untilUs]));
    const openWaits = {
      findUnansweredUs: (client: string) => unanswered.get(client),
      awaitsDelivery: (client: string) => consumers.consumesAny(client, unserved),
    };
    const handled = queues.map(({ endToEnd }) => endToEnd);
    return this.availability.close(endUs, openWaits, handled);
  }

  private settleWaits(endUs: number, { missedJobs: missed, hasLaterReader, work: { groups } }: WorkMetrics) {
    const { scenario, busy } = this;
    const { pauses, outboxWaits } = this.pace.close(endUs);
    const linkStartsUs = [...this.history.links.startedUs.values()];
    const subscribers = settleWaits(this.meter, {
      scenario,
      endUs,
      busy,
      missed,
      groups,
      pauses,
      linkStartsUs,
      hasLaterReader,
      streams: this.history.streams,
    });
    return {
      subscribers,
      deliveryWaits: subscribers
        .flatMap(({ waits }) => waits.map((wait) => assignToConsumer(wait, this.history)))
        .toSorted(compareByLength),
      outboxWaits,
    };
  }

  /** Clusters, queues and clients that stalled. */
  private findWaitCauses(
    { endUs, observation, unroutable, routes, work, groups, onOneSide }: SettledMessages,
    waits: Pick<WaitFacts, 'longWaits' | 'deliveryWaits' | 'replyWaits' | 'deliveryPauses'>,
    subscribers: readonly MeasuredSubscriber[],
  ): readonly CauseDraft[] {
    const { history, consumers, scenario, reasons } = this;
    if (reasons === null || !isWhole(scenario)) return [];
    const { queues } = this.accounts;
    const countStuck = (queue: string, reader: string): number =>
      work.countMessages(
        work.work.groups.filter(
          (each) => each.reason === 'stalled' && each.queue === queue && each.consumers.includes(reader),
        ),
      );
    // A stream keeps the messages that its readers have skipped, but nobody waits for them.
    const awaited = new Set(
      work.work.groups.flatMap(({ state, queue }) => (state === 'waiting' ? queue : [])),
    );
    const served = queues.filter(({ name, isStream }) => !isStream || awaited.has(name));
    const byQueue = new Map(queues.map(({ name, counts }) => [name, counts]));
    return findWaitCauses({
      scenario,
      reasons,
      identify: (reason) => resolveReason(history, reason),
      endUs,
      observation,
      unserved: consumers.addStarvedReaders(
        consumers.unserved(served, endUs),
        subscribers,
        endUs,
        countStuck,
      ),
      unroutable,
      routes,
      ...waits,
      hasRouted: queues.some(({ counts }) => counts.published > 0),
      unansweredCalls: (workload) => this.findUnansweredCalls(workload),
      onOneSide: countBySide(onOneSide, ({ publisher, firstSequence }) =>
        this.jobs.isLastMoment(publisher, firstSequence, endUs),
      ),
      isDeserted: (cluster) => this.stays.isDeserted(cluster),
      leftBehind: consumers.leftBehind(queues, endUs),
      idleLinks: consumers.idleLinks(queues, endUs, (queue) => history.queue(queue), history.links.startedUs),
      spinning: consumers.spinning(queues, groups).filter(({ queue }) => !work.slowQueues.has(queue)),
      getCounts: (queue) => byQueue.get(queue) ?? createZeroCounts(),
    });
  }

  private accountForClients(
    { endUs, routes }: SettledMessages,
    waitCauses: readonly FoundWaitCause[],
    byClient: ReadonlyMap<string, AvailabilityMetrics>,
  ): AnalysedResult['clients'] {
    const { scenario, reasons } = this;
    if (reasons === null || !isWhole(scenario)) return undefined;
    const hasWaited = (client: string): boolean =>
      getConfirmWaitSeconds(byClient.get(client)) * SECOND_US >= LONG_WAIT_US;
    const workloads = new Set(waitCauses.filter(outlastsClients).flatMap(listWaitingWorkloads));
    return accountForClients({ scenario, reasons, endUs, routes }, workloads, hasWaited);
  }

  private listAbsences(endUs: number): readonly ClientWait[] {
    const { scenario, reasons } = this;
    return reasons !== null && isWhole(scenario) ? listAbsences({ scenario, reasons, endUs }) : [];
  }
}

function isWhole(scenario: LedgerScenario): scenario is TracedScenario {
  return scenario.nodes !== undefined;
}

/** The longest wait of one client for a confirm, from its metrics. */
function getConfirmWaitSeconds(metrics: Readonly<Record<string, number | null>> = {}): number {
  return metrics['longest_confirm_wait'] ?? metrics['longest_without_confirm'] ?? 0;
}
