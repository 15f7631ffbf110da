/** The part of the ledger that measures how long clients waited, and finds the stalls of a run with their reasons. */
import type { Journal } from '../../../model/kernel/journal.ts';
import type { Scenario } from '../../scenario/model.ts';
import { type Accounts, LONG_WAIT_US, SHORT_WAIT_US } from '../facts/messages/accounts.ts';
import { type Applications } from '../facts/messages/applications.ts';
import {
  type Availability,
  listClientNames,
  type AvailabilitySummary,
} from '../facts/messages/availability.ts';
import type { CauseGroup } from './message-fates/cause-tally.ts';
import { createZeroCounts } from '../result/counts.ts';
import { type History } from '../facts/cluster/history.ts';
import { BlockedPeriods } from '../facts/messages/blocked-periods.ts';
import { countBySide, type OneSidedMessages } from '../facts/messages/at-a-moment.ts';
import { type Stays } from '../facts/messages/stays.ts';
import type { StallScenario } from './evidence/stall-scenario.ts';
import { SECOND_US } from '../../../model/time.ts';
import { Reasons } from './stalls/reasons.ts';
import type { StallFacts } from './stalls/facts.ts';
import { findStalls, type FoundStall } from './stalls/stalls.ts';
import { accountForClients, outlastsClients } from './stalls/client-endings.ts';
import { listAbsences } from './stalls/starved-clients.ts';
import { Consumers, listDeclarationWaits, listPublisherWaits } from './stalls/waits.ts';
import { type JobLedger, type WorkMetrics } from '../facts/jobs/job-ledger.ts';
import type { AvailabilityMetrics, ClientOutage, RunResult } from '../result/result.ts';
import { getConfirmWaitSeconds, measureWait, toClientOutage } from '../result/waits.ts';
import { BusyPeriods, listInstances } from '../facts/waits/busy-periods.ts';
import { PublisherPace } from '../facts/waits/publisher-pace.ts';
import { type MeasuredSubscriber, settleWaits } from '../facts/waits/settle-waits.ts';
import { WaitMeter } from '../facts/waits/wait-meter.ts';
import { compareByLength } from '../facts/messages/gap-meter.ts';
import { groupBy } from '../../../model/kernel/get-or-insert.ts';
import { describeQueueWaits, findBacklogWait } from './stalls/overdue.ts';
import type { OutboxWait, QueueWait } from '../result/outage.ts';
import { addServiceWaits } from './stalls/service-waits.ts';
import { listWorkloadWaits } from './stalls/workload-waits.ts';
import type { ServiceGraph } from '../result/services.ts';
import { resolveReason } from './stalls/resolve-reason.ts';
import { finishStalls } from './stalls/finish-stalls.ts';

/** The parts of a scenario that the ledger needs. Without `nodes`, stalls are not reported. */
export type LedgerScenario = Pick<Scenario, 'workloads'> &
  Partial<StallScenario & Pick<Scenario, 'proxies' | 'chaos'>>;

export interface SettledWaits extends Omit<AvailabilitySummary, 'byClient' | 'waits'> {
  readonly stalls: readonly FoundStall[];
  /** Absent if the ledger does not know the whole scenario. */
  readonly clients?: RunResult['clients'];
  /** The waits for deliveries, and the absences of consumers at the end, even if too short for a stall. */
  readonly deliveryWaits?: readonly ClientOutage[];
  readonly queueWaits: readonly QueueWait[];
  readonly subscribers: readonly MeasuredSubscriber[];
  readonly busy: Pick<BusyPeriods, 'listBusyParts' | 'listIdleParts'>;
  readonly outboxWaits: readonly OutboxWait[];
}

/** What the rest of the ledger has settled by the end of the run. */
interface SettledMessages extends Pick<StallFacts, 'endUs' | 'observation' | 'unroutable'> {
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
    this.pace = new PublisherPace(journal, jobs.roles);
    this.meter = new WaitMeter(journal, jobs.jobs, stays, jobs.roles, scenario.workloads);
  }

  close(settled: SettledMessages): SettledWaits & Pick<AvailabilitySummary, 'byClient'> {
    const { endUs, work } = settled;
    const { waits, ...outages } = this.closeAvailability(endUs);
    const blocked = this.blocks.longest(endUs);
    const { subscribers, measured, outboxWaits } = this.settleWaits(endUs, work);
    const pauses = this.consumers.listDeliveryPauses(this.accounts.queues);
    const deliveryPauses = groupBy(pauses, ({ queue }) => queue);
    const backlog = findBacklogWait(measured, deliveryPauses);
    const gap = pauses[0] && toClientOutage(pauses[0]);
    const stalls = this.findStalls(settled, { queueWaits: measured, deliveryPauses }, subscribers, waits);
    const queueWaits = describeQueueWaits(measured, stalls, endUs, this.history.queues);
    return {
      ...outages,
      queueWaits,
      subscribers,
      busy: this.busy,
      outboxWaits,
      deliveryWaits: [...queueWaits.flatMap((wait) => this.listOwnWaits(wait)), ...this.listAbsences(endUs)],
      worstClients: {
        ...outages.worstClients,
        ...(blocked && { blocked }),
        ...(backlog && { with_backlog: backlog }),
        ...(gap && measureWait(gap) > measureWait(backlog) && { backlog_gap: gap }),
      },
      stalls,
      clients: this.accountForClients(endUs, stalls, outages.byClient),
    };
  }

  addToServices(services: ServiceGraph, metrics: SettledWaits, endUs: number): ServiceGraph {
    const { workloads } = this.scenario;
    const waits = listWorkloadWaits(workloads, this.history, metrics, {
      worst_clients: metrics.worstClients,
      standstills: metrics.stalls,
      queue_waits: metrics.queueWaits,
      duration: endUs / SECOND_US,
    });
    return addServiceWaits(services, workloads, metrics.subscribers, waits);
  }

  private closeAvailability(endUs: number): AvailabilitySummary {
    const { consumers } = this;
    const { publishers, queues } = this.accounts;
    // A wait that is too short for a stall still lasts until the end.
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
    });
    return {
      subscribers,
      measured: subscribers.flatMap(({ waits }) => waits).toSorted(compareByLength),
      outboxWaits,
    };
  }

  /** Clusters, queues and clients that stalled. `waits` are those of publishers. */
  private findStalls(
    { endUs, observation, unroutable, work, groups, onOneSide }: SettledMessages,
    ofQueues: Pick<StallFacts, 'queueWaits' | 'deliveryPauses'>,
    subscribers: readonly MeasuredSubscriber[],
    waits: AvailabilitySummary['waits'],
  ): readonly FoundStall[] {
    const { history, consumers, scenario, reasons } = this;
    if (reasons === null || !isWhole(scenario)) return [];
    const { publishers, queues } = this.accounts;
    const countStuck = (queue: string, reader: string): number =>
      work.countMessages(
        work.work.groups.filter(
          (each) => each.reason === 'stalled' && each.queue === queue && each.consumers.includes(reader),
        ),
      );
    const byQueue = new Map(queues.map(({ name, counts }) => [name, counts]));
    const firstQueues = new Map(
      publishers.map(({ name, copyAccounts }) => [name, copyAccounts[0]?.queue.name]),
    );
    const findFirstQueue = (client: string): string | undefined => firstQueues.get(client);
    const drafts = findStalls({
      scenario,
      reasons,
      identify: (reason) => resolveReason(history, reason),
      endUs,
      observation,
      unserved: consumers.addStarvedReaders(
        consumers.unserved(queues, endUs),
        subscribers,
        endUs,
        countStuck,
      ),
      unroutable,
      ...ofQueues,
      hasRouted: queues.some(({ counts }) => counts.published > 0),
      unansweredCalls: (workload) => this.applications.unansweredCalls(listClientNames(workload)),
      onOneSide: countBySide(onOneSide, ({ publisher, firstSequence }) =>
        this.jobs.isLastMoment(publisher, firstSequence, endUs),
      ),
      isDeserted: (cluster) => this.stays.isDeserted(cluster),
      leftBehind: consumers.leftBehind(queues, endUs),
      idleLinks: consumers.idleLinks(queues, endUs, (queue) => history.queue(queue), history.links.startedUs),
      spinning: consumers.spinning(queues, groups).filter(({ queue }) => !work.slowQueues.has(queue)),
      getCounts: (queue) => byQueue.get(queue) ?? createZeroCounts(),
      waits: [
        ...listPublisherWaits(waits, endUs, findFirstQueue, work.countUnsent),
        ...listDeclarationWaits(scenario.workloads, endUs, (client, fromUs, untilUs) =>
          this.applications.longestDeclaration(client, fromUs, untilUs),
        ),
      ],
    });
    return finishStalls(drafts, reasons);
  }

  private accountForClients(
    endUs: number,
    stalls: readonly FoundStall[],
    byClient: ReadonlyMap<string, AvailabilityMetrics>,
  ): RunResult['clients'] {
    const { scenario, reasons } = this;
    if (reasons === null || !isWhole(scenario)) return undefined;
    const stalled = stalls.filter((stall) => outlastsClients(stall, stall.until === null));
    const hasWaited = (client: string): boolean =>
      getConfirmWaitSeconds(byClient.get(client)) * 1_000_000 >= LONG_WAIT_US;
    const workloads = new Set(stalled.flatMap(({ clients }) => clients));
    return accountForClients({ scenario, reasons, endUs }, workloads, hasWaited);
  }

  /** A workload that shares a queue can be busy while the others wait. */
  private listOwnWaits(shared: QueueWait): readonly ClientOutage[] {
    const { consumers, callers = [], from, until, ongoing } = shared;
    const names = [...consumers, ...callers];
    const whole = toClientOutage(shared);
    if (ongoing || consumers.length === 1) return names.map((client) => ({ ...whole, client }));
    const wait = { fromUs: Math.round(from * SECOND_US), untilUs: Math.round(until * SECOND_US) };
    return this.scenario.workloads
      .filter(({ name }) => names.includes(name))
      .flatMap((workload) =>
        this.busy.listIdleParts(listInstances(workload), wait).map(({ fromUs, untilUs }) => ({
          ...(untilUs === wait.untilUs && whole),
          client: workload.name,
          from: fromUs / SECOND_US,
          until: untilUs / SECOND_US,
        })),
      );
  }

  private listAbsences(endUs: number): readonly ClientOutage[] {
    const { scenario, reasons } = this;
    return reasons !== null && isWhole(scenario) ? listAbsences({ scenario, reasons, endUs }) : [];
  }
}

function isWhole(scenario: LedgerScenario): scenario is StallScenario {
  return scenario.nodes !== undefined;
}
