/**
 * The history of the cluster: who led each queue, which nodes ran, which faults were active, what disruptions clients
 * had. No other listener of the journal keeps such state. The timelines and the exports pass single records on, and ask
 * here for everything that lasts. Periods have a beginning and an end, and name the record that explains them
 * (`because`). `behind` in fact.ts follows such numbers back, for example to the step of the scenario.
 *
 * The history grows with the events of the cluster, not with traffic.
 */
import type { Journal } from '../../../kernel/journal.ts';
import { NO_RECORD, pickLaterRecord, type RecordNumber } from '../../../kernel/record-values.ts';
import { requestAbandoned } from '../../../world/records/applications.ts';
import { bulkRedelivered } from '../../../world/records/bulk.ts';
import type { HeardRecord } from '../../../world/records/record.ts';
import * as records from '../../../world/records/cluster.ts';
import type { LinkSaturation } from '../../../world/records/link-saturation.ts';
import { AlarmHistory } from './alarms.ts';
import { type ClientHistory, ClientHistories } from './client-history.ts';
import { DeadLetterRoutes } from './dead-letter-routes.ts';
import { DelayHistory } from './delay-history.ts';
import { FactLog, type DecisionMoment, type OtherFact, type StepFact } from './fact.ts';
import { linkFirstCauses } from './first-causes.ts';
import { LinkHistories } from './link-history.ts';
import { LostPeers } from './lost-peers.ts';
import { MeasuredWaits } from './measured-waits.ts';
import { type NodeHistory, NodeHistories } from './node-history.ts';
import { MissingRoutes } from './missing-routes.ts';
import { PartitionHistory } from './partition-history.ts';
import { PodHistories } from './pod-history.ts';
import { ProxySessions } from './proxy-sessions.ts';
import { QueueHistories } from './queue-histories.ts';
import type { QueueHistory } from './queue-history.ts';
import { ProtocolHistory } from './protocol-history.ts';
import { Recipients } from './recipients.ts';
import { Removals } from './removals.ts';
import { Separations } from './separations.ts';
import { ShortageHistory } from './shortages.ts';
import { type Span, Spans } from './spans.ts';
import { StoppedMembers } from './stopped-members.ts';
import { StreamSubscriptions } from './stream-subscriptions.ts';
import { Vacancies } from './vacancies.ts';
import { WaitHistory } from './wait-history.ts';

const STEPS_MAX = 10_000;
const GIVEN_UP_MAX = 1_000;

/** Dead letters that came back to a queue in which they had died before (BRK-40). */
export interface LetterCircle {
  readonly queue: string;
  /** The queue that keeps the dead letters; null if the broker dropped them. */
  readonly keptIn: string | null;
  readonly sinceUs: number;
  messages: number;
}

/** Called when a step begins, and when it ends. `text` says which. A step that is over at once has no end. */
export type OnStep = (timeUs: number, event: 'start' | 'stop', text: string) => void;

/** A part of the experiment: `workload`, `settle`, `drain` or `end`. */
export interface HistoryPhase extends Span {
  readonly name: string;
}

const INTERNAL_ERROR = 541;

export class History extends FactLog {
  readonly nodes: NodeHistories;
  readonly queues: QueueHistories;
  /** The redeliveries of requeue loops that were computed in bulk. */
  computedRedeliveries = 0;
  readonly clients: ClientHistories;
  readonly links: LinkHistories;
  readonly pods: PodHistories;
  /** Losses of connections between nodes. */
  readonly peers: LostPeers;
  readonly separations: Separations;
  /** The steps of the scenario, including the random ones that a nemesis drew. */
  readonly steps = new Spans<StepFact>(STEPS_MAX);
  readonly alarms: AlarmHistory;
  readonly waits: WaitHistory;
  readonly measuredWaits: MeasuredWaits;
  readonly shortages: ShortageHistory;
  readonly phases = new Spans<HistoryPhase>();
  /** In the order in which they began. */
  readonly letterCircles: LetterCircle[] = [];
  /** Connections and channels that a broker closed because their client was silent or slow. */
  readonly givenUp: OtherFact[] = [];
  readonly partitions: PartitionHistory;
  readonly protocols: ProtocolHistory;
  readonly recipients: Recipients;
  readonly deadLetterRoutes: DeadLetterRoutes;
  readonly delays: DelayHistory;
  readonly removals: Removals;
  readonly missingRoutes: MissingRoutes;
  readonly stoppedMembers: StoppedMembers;
  readonly vacancies: Vacancies;
  readonly streams: StreamSubscriptions;
  /** The periods in which a link had more to send than its bandwidth allows. Known when the run has ended. */
  saturations: readonly LinkSaturation[] = [];
  readonly sessions: ProxySessions;
  private readonly stepListeners: OnStep[] = [];

  /** Subscribes to the journal, before its first record. */
  constructor(journal: Journal) {
    super(journal);
    this.waits = new WaitHistory(journal, this.records);
    this.measuredWaits = new MeasuredWaits(journal);
    this.peers = new LostPeers(journal, this);
    this.separations = new Separations(journal);
    this.nodes = new NodeHistories(journal, this);
    this.queues = new QueueHistories(journal, this, this.peers, this.nodes, this.waits);
    this.partitions = new PartitionHistory(journal, this, this.nodes, this.peers, this.waits);
    this.shortages = new ShortageHistory(journal, this, this.nodes);
    this.alarms = new AlarmHistory(journal, this, this.peers);
    this.sessions = new ProxySessions(journal);
    this.clients = new ClientHistories(journal, this.sessions);
    this.links = new LinkHistories(journal, this, this.nodes, this.waits);
    this.pods = new PodHistories(journal);
    this.protocols = new ProtocolHistory(journal);
    this.recipients = new Recipients(journal, this.waits);
    this.deadLetterRoutes = new DeadLetterRoutes(journal);
    this.delays = new DelayHistory(journal);
    this.removals = new Removals(journal, this.records);
    this.missingRoutes = new MissingRoutes(journal, this.records, this.queues, this.removals);
    this.stoppedMembers = new StoppedMembers(journal, this);
    this.vacancies = new Vacancies(journal, this.records);
    this.streams = new StreamSubscriptions(journal, this.records, this.queues);
    this.watchSteps();
    this.linkToQueues();
    linkFirstCauses(journal, this, this.peers, this.queues);
    journal.on(records.phase, ({ timeUs, phase }) => {
      if (this.phases.latest !== undefined) this.phases.latest.untilUs = timeUs;
      this.phases.begin({ name: journal.text(phase), fromUs: timeUs, untilUs: Infinity });
    });
    journal.on(records.clientGivenUp, ({ timeUs, node, rule, because }) => {
      if (this.givenUp.length >= GIVEN_UP_MAX) this.givenUp.shift();
      this.givenUp.push(this.add('given_up', timeUs, node, because, rule));
    });
    journal.on(bulkRedelivered, ({ rounds }) => void (this.computedRedeliveries += rounds));
    journal.on(records.deadLetterCycle, ({ timeUs, queue, from, kept }) => {
      const names = { queue: journal.text(queue), keptIn: kept ? journal.text(from) : null };
      const existingCycle = this.letterCircles.find(
        (cycle) => cycle.queue === names.queue && cycle.keptIn === names.keptIn,
      );
      if (existingCycle === undefined) this.letterCircles.push({ ...names, sinceUs: timeUs, messages: 1 });
      else existingCycle.messages += 1;
    });
  }

  /** The time at which this part of the experiment began; null if the run did not come that far. */
  phaseFromUs(name: string): number | null {
    return this.phases.all.find((phase) => phase.name === name)?.fromUs ?? null;
  }

  node(name: string): NodeHistory {
    return this.nodes.get(name);
  }

  queue(name: string): QueueHistory {
    return this.queues.get(name);
  }

  client(name: string): ClientHistory {
    return this.clients.get(name);
  }

  /** The history of a client's workload. The clients of a workload `shop` are `shop.1`, `shop.2` and so on. */
  getWorkload(client: string): ClientHistory {
    const clientHistory = this.client(client);
    return clientHistory.connections.latest === undefined
      ? this.client(client.replace(/\.\d+$/, ''))
      : clientHistory;
  }

  /** The record by which the first of these nodes was removed from its cluster; null unless all were removed. */
  forgetting(nodes: readonly string[]): OtherFact | null {
    const removals = nodes.map((node) => this.node(node).forgotten);
    return removals.includes(null) ? null : (removals[0] ?? null);
  }

  onStep(listener: OnStep): void {
    this.stepListeners.push(listener);
  }

  /** The alarm that blocks this client now, and since when this alarm has blocked it; null if not blocked. */
  blockedSince(client: string): DecisionMoment | null {
    const block = this.getWorkload(client).blocks().find(isLasting);
    if (block === undefined) return null;
    // The alarm that began the block may have cleared while another one keeps it up.
    const first = this.behind(block.because, 'alarm');
    const alarm =
      first === null || isLasting(first) ? first : this.alarms.blocking(block.node, Number.MAX_VALUE);
    return { timeUs: Math.max(block.lastUs, alarm?.fromUs ?? 0), because: alarm?.number ?? NO_RECORD };
  }

  /**
   * The server behind a proxy to which this client is connected; `node` itself if it is not a proxy. Interned names.
   */
  behindProxy(node: number, client: string): number {
    return this.sessions.latest(node, client);
  }

  /** The node that served this client at this time, behind a proxy if need be; null if it was not connected. */
  findClientServer(workload: string, client: string, timeUs: number): string | null {
    const node = this.client(workload).nodeAt(timeUs);
    return node === null ? null : this.findServer(node, client, timeUs);
  }

  /** The node to which a proxy had passed this client at this time; `host` itself if it is not a proxy. */
  findServer(host: string, client: string, timeUs: number): string {
    return this.sessions.at(host, `client-${client}`, timeUs);
  }

  /** Links records about a missing queue to the record by which it is gone, which nodes do not know. */
  private linkToQueues(): void {
    for (const type of [records.requestRefused, records.consumerCancelled, requestAbandoned])
      this.journal.on<HeardRecord<'queue'>>(type, ({ number, queue }) =>
        this.records.inferCause(number, this.queues.findGoneRecord(queue)),
      );
    this.journal.on(records.exchangeLost, ({ timeUs, exchange, queue, node, because }) => {
      const cause =
        because ||
        pickLaterRecord(this.queues.findLastGoneRecord(queue), this.removals.findUnbinding(exchange, queue));
      this.removals.noteLostExchange(exchange, this.add('exchange_lost', timeUs, node, cause).number);
    });
    // A channel fails if it asks a former leader, even when the queue has a new one.
    const stopped = new Map<number, RecordNumber>();
    this.journal.on(records.memberStopped, ({ number, queue }) => stopped.set(queue, number));
    this.journal.on(records.requestRefused, ({ number, node, queue, code }) => {
      if (code !== INTERNAL_ERROR) return;
      this.records.inferCause(
        number,
        pickLaterRecord(this.queues.findLastGoneRecord(queue), stopped.get(queue) ?? NO_RECORD),
      );
      // A change of metadata times out while the node cannot reach its peers.
      if (this.records.get(number)?.causes.length === 0)
        this.records.inferCause(number, this.findSeparation(node));
    });
  }

  /** The record of what separates this node (an interned name) from a peer now; `NO_RECORD` if nothing does. */
  private findSeparation(node: number): RecordNumber {
    const silence = this.waits
      .list('host', this.journal.text(node))
      .findLast(({ kind, untilUs }) => kind === 'silence' && untilUs === Infinity);
    return silence?.record.number ?? this.peers.lasting(node);
  }

  private watchSteps(): void {
    const { journal } = this;
    const open = new Map<RecordNumber, StepFact>();
    let line = 0;
    journal.on(records.stepLocated, (located) => (line = located.line));
    journal.on(records.faultBegan, ({ timeUs, fault, label }) => {
      const step = this.keep({
        kind: 'step',
        line: Math.abs(line),
        label: journal.text(label),
        isDrawn: line < 0,
        fromUs: timeUs,
        untilUs: Infinity,
        ...this.named(timeUs, NO_RECORD),
      });
      this.steps.begin(step);
      open.set(fault, step);
      for (const listener of this.stepListeners) listener(timeUs, 'start', step.label);
    });
    journal.on(records.faultEnded, ({ timeUs, fault, label }) => {
      const step = open.get(fault);
      if (step !== undefined) step.untilUs = timeUs;
      open.delete(fault);
      const text = journal.text(label);
      if (text !== '') for (const listener of this.stepListeners) listener(timeUs, 'stop', text);
    });
  }
}

function isLasting({ untilUs }: Span): boolean {
  return untilUs === Infinity;
}
