/**
 * Turns the meter's logs into the waits of each subscriber. A subscriber waits while a message is pending and it starts
 * none, unless it works at full capacity. The meter only knows the messages that arrived, so this adds the others. One
 * that is still held at the end stays pending. Lost and unsent ones are pending from when the first was due until the
 * last was. The outputs of a service are pending while the service waits, and while a fault makes its attempts fail.
 */
import type { StreamSubscriptions } from '../cluster/stream-subscriptions.ts';
import { getOrInsert, groupBy } from '../../../kernel/get-or-insert.ts';
import { omitCluster } from '../../../world/records/queue-key.ts';
import type { Scenario, Workload } from '../../../scenario/model.ts';
import { ScenarioQueueSettings } from '../../../scenario/queries/queue-settings.ts';
import {
  computeLongestWorkUs,
  describeRole,
  isCaller,
  isPoller,
  isSubscriber,
} from '../../../scenario/workload-roles.ts';
import type { ClientWait } from '../../result/wait.ts';
import type { JobGroup, JobReason } from '../../result/work.ts';
import { measureOverlapUs } from '../cluster/spans.ts';
import type { MissedJobs } from '../jobs/missed-jobs.ts';
import type { WorkScenario } from '../jobs/queue-purposes.ts';
import { LONG_WAIT_US, type PublisherAccount, SHORT_WAIT_US } from '../messages/accounts.ts';
import { computeLongestTurnUs } from '../messages/availability.ts';
import { hasFlag } from '../messages/flags.ts';
import { type GapSpan, mergeWindows } from '../messages/gap-meter.ts';
import { IdFlag } from '../messages/message-flags.ts';
import type { PossibleConsumer } from '../messages/stays.ts';
import type { BusyPeriods } from './busy-periods.ts';
import { findDesertionUs, findLifetime, type LeftMessages, listHandovers } from './handovers.ts';
import { skipStaging } from './staging.ts';
import type { PublisherLog, SubscriberLog } from './subscriber-log.ts';
import type { WaitMeter } from './wait-meter.ts';

/**
 * A period in which a message was pending for a subscriber, and it started none. It is cut short if it was still going
 * on when the consumers or a client before them stopped, or the run ended.
 */
export interface DeliveryWait extends ClientWait {
  readonly queue: string;
  /** The workloads that `clients` names. */
  readonly consumers: readonly Workload[];
  /** The workloads and queues through which its messages come. */
  readonly upstream: { readonly workloads: readonly string[]; readonly queues: readonly string[] };
  /** The subscriber started no message after it. */
  readonly isLast: boolean;
}

/** Since when messages wait in a queue whose last consumer has stopped. */
interface MeasuredDesertion {
  readonly queue: string;
  readonly fromUs: number;
}

export interface MeasuredSubscriber {
  readonly queue: string;
  readonly isStream: boolean;
  readonly clients: readonly PossibleConsumer[];
  /** Only one of its several clients gets messages at a time. */
  readonly hasSingleActive: boolean;
  readonly lastStartUs: number;
  /** In order of time. */
  readonly waits: readonly DeliveryWait[];
  /** For its own queue or one upstream. It is kept apart from `waits`, because it has no end and would hide them. */
  readonly desertion: MeasuredDesertion | null;
  /** From the first due time of its latest message to the start of the attempt that succeeded. Null below a second. */
  readonly lateness: GapSpan | null;
  /** The client that published that message. */
  readonly latestPublisher: string;
  readonly wasLatestRequeued: boolean;
  /** A fault has delayed its messages for long, here or upstream, beyond any backlog and planned retries. */
  readonly isDelayedByFault: boolean;
}

/** What only the end of a run shows. */
interface WaitSources {
  readonly scenario: WorkScenario;
  readonly endUs: number;
  readonly busy: BusyPeriods;
  readonly missed: readonly MissedJobs[];
  readonly groups: readonly JobGroup[];
  /** By client: when messages were due, and it sent none. */
  readonly pauses: ReadonlyMap<string, readonly GapSpan[]>;
  readonly linkStartsUs: readonly number[];
  readonly hasLaterReader: (reader: string, stream: string) => boolean;
  readonly streams: StreamSubscriptions;
}

const STUCK: ReadonlySet<JobReason> = new Set(['stalled', 'unreachable']);
/** Such messages have reached a handler, or are still on their way. */
const NOT_MISSING: ReadonlySet<JobReason> = new Set([
  'discarded',
  'rejected',
  'circling',
  'draining',
  'growing',
]);

export function settleWaits(meter: WaitMeter, sources: WaitSources): readonly MeasuredSubscriber[] {
  const logs = meter.listSubscribers().filter(({ clients }) => clients.length > 0);
  const settlement = new WaitSettlement(meter, logs, sources);
  return logs.map((log) => ({
    queue: log.queue.name,
    isStream: log.queue.isStream,
    clients: log.clients,
    hasSingleActive: settlement.hasSingleActive(log),
    lastStartUs: log.lastStartUs,
    waits: settlement.listWaits(log),
    desertion: settlement.findDesertion(log),
    lateness: findLateness(log),
    latestPublisher: log.latestPublisher,
    wasLatestRequeued: log.wasLatestRequeued,
    isDelayedByFault: log.greatestLateness !== null && settlement.isDelayedByFault(log, new Set()),
  }));
}

/** Returns the greatest lateness without the polling interval, because that delay is planned. */
function findLateness({ greatestLateness: span, consumers }: SubscriberLog): GapSpan | null {
  if (span === null) return null;
  const late = { ...span, fromUs: span.fromUs + findPollUs(consumers) };
  return isLong(late) ? late : null;
}

function findPollUs(consumers: readonly Workload[]): number {
  const findOwnUs = (each: Workload): number => (isSubscriber(each) ? (each.pollUs ?? 0) : 0);
  return Math.min(...consumers.map((each) => (isPoller(each) ? each.everyUs : findOwnUs(each))));
}

class WaitSettlement {
  private readonly waits = new Map<SubscriberLog, readonly DeliveryWait[]>();
  private readonly desertions = new Map<SubscriberLog, MeasuredDesertion | null>();
  private readonly byClient = new Map<string, SubscriberLog[]>();
  private readonly missed: ReadonlyMap<PublisherAccount, readonly MissedJobs[]>;
  private settings: ScenarioQueueSettings | undefined;

  constructor(
    private readonly meter: WaitMeter,
    logs: readonly SubscriberLog[],
    private readonly sources: WaitSources,
  ) {
    for (const log of logs)
      for (const { client } of log.clients) getOrInsert(this.byClient, client, () => []).push(log);
    // A draining job counts as stalled if its group is, because only the group shows whether a backlog moves.
    const nameBacklog = ({ queue, consumers }: MissedJobs['job']): string => [queue, ...consumers].join('\n');
    const stalled = new Set(sources.groups.filter(({ reason }) => reason === 'stalled').map(nameBacklog));
    const missed = sources.missed.map((each): MissedJobs =>
      each.job.reason === 'draining' && stalled.has(nameBacklog(each.job))
        ? { ...each, job: { ...each.job, reason: 'stalled' } }
        : each,
    );
    this.missed = groupBy(
      missed.filter(({ job }) => !NOT_MISSING.has(job.reason)),
      ({ publisher }) => publisher,
    );
  }

  listWaits(log: SubscriberLog): readonly DeliveryWait[] {
    return getOrInsert(this.waits, log, () => {
      // The empty entry ends the recursion if services publish to each other in a circle.
      this.waits.set(log, []);
      return this.measure(log);
    });
  }

  findDesertion(log: SubscriberLog): MeasuredDesertion | null {
    if (!this.desertions.has(log)) {
      // The empty entry ends the recursion if services publish to each other in a circle.
      this.desertions.set(log, null);
      this.desertions.set(log, this.findOwnDesertion(log) ?? this.findUpstreamDesertion(log));
    }
    return this.desertions.get(log) ?? null;
  }

  isDelayedByFault(log: SubscriberLog, seen: Set<SubscriberLog>): boolean {
    const { firstFaultUs } = this.meter;
    if (firstFaultUs === Infinity || seen.has(log)) return false;
    seen.add(log);
    const { beforeFault, sinceFault } = log.heldUs;
    return (
      log.hasLostWork ||
      log.clients.some(({ client }) => this.meter.nackedClients.has(client)) ||
      sinceFault - Math.max(beforeFault, findPollUs(log.consumers)) >= LONG_WAIT_US ||
      this.listWaits(log).some(
        ({ fromUs, untilUs }) => untilUs - Math.max(fromUs, firstFaultUs) >= LONG_WAIT_US,
      ) ||
      this.listPublisherLogs(log).some((publisherLog) =>
        this.listInputs(publisherLog).some((input) => this.isDelayedByFault(input, seen)),
      )
    );
  }

  private measure(log: SubscriberLog): readonly DeliveryWait[] {
    const { scenario, endUs, busy } = this.sources;
    const { queue, clients, consumers, reader } = log;
    const pending = mergeWindows([...log.pending, ...this.listHeld(log)]);
    const missing = mergeWindows(
      this.listPublisherLogs(log).flatMap((publisherLog) => this.listMissing(log, publisherLog)),
      SHORT_WAIT_US,
    );
    if (pending.length + missing.length === 0) return [];
    const { intervalUs, ...upstream } = this.traceUpstream(log, new Set());
    const callers = this.listPublisherLogs(log)
      .flatMap((publisherLog) => this.findSender(publisherLog) ?? [])
      .filter(isCaller);
    // For a reader of a stream, handovers include the other readers, because they take over from each other too.
    const peers = reader === undefined ? clients : this.meter.stays.possibleConsumers(queue.name);
    const handovers = listHandovers(peers.map(({ workload }) => workload));
    const presence = this.listPresence(log, handovers);
    // A consumer that starts at the end of a handover counts as present during it, since messages wait for it.
    const listPresent = (span: GapSpan) =>
      clients.filter(
        ({ workload }) =>
          measureOverlapUs(findLifetime(workload), span) > 0 ||
          handovers.some((gap) => gap.untilUs === workload.startUs && measureOverlapUs(gap, span) > 0),
      );
    const listOverdue = (gap: GapSpan): readonly GapSpan[] => {
      const lost = intersect(missing, gap);
      // Nearby losses are merged into one wait, unless the traffic paused between them.
      return mergeWindows(
        [...intersect(pending, gap), ...lost],
        lost.length > 0 ? LONG_WAIT_US + intervalUs : 0,
      );
    };
    return [...log.gaps, { fromUs: log.lastStartUs, untilUs: endUs }]
      .flatMap(listOverdue)
      .flatMap((span) => intersect(presence, span))
      .map((span) => ({ ...span, fromUs: skipStaging(scenario.chaos ?? [], consumers, span.fromUs) }))
      .filter(isLong)
      .flatMap((span) => busy.listIdleParts(listPresent(span), span, this.hasSingleActive(log), handovers))
      .map((span) => ({ ...span, fromUs: busy.findNextPollUs(listPresent(span), span.fromUs) }))
      .filter(isLong)
      .map((span): DeliveryWait => {
        const waiting = busy.sortByIdleness(listPresent(span), span);
        const isCutShort =
          span.untilUs === endUs ||
          consumers.every(({ stopUs }) => (stopUs ?? endUs) <= span.untilUs) ||
          this.endsWithTraffic(log, span) ||
          this.isCutShortUpstream(log, span);
        return {
          clients: waiting.map(({ name }) => name),
          awaited: 'delivery',
          fromUs: span.fromUs,
          untilUs: span.untilUs,
          end: isCutShort ? 'cut_short' : 'recovered',
          queue: queue.name,
          reader,
          // No caller waits for one reader of a stream, because any other reader can answer.
          callers:
            reader === undefined
              ? [...new Set(callers.filter(({ startUs }) => startUs < span.untilUs).map(({ name }) => name))]
              : [],
          consumers: waiting,
          upstream,
          isLast: span.fromUs >= log.lastStartUs,
        };
      });
  }

  private findOwnDesertion(log: SubscriberLog): MeasuredDesertion | null {
    const { queue, consumers, reader } = log;
    const { endUs, hasLaterReader } = this.sources;
    const stopUs = findLastStopUs(consumers);
    if (stopUs >= endUs || (reader !== undefined && hasLaterReader(reader, queue.name))) return null;
    const last = consumers.filter((each) => each.stopUs === stopUs);
    const fromUs = findDesertionUs(this.listLeft(log), stopUs, Math.max(...last.map(computeLongestWorkUs)));
    return fromUs !== null && isLong({ fromUs, untilUs: endUs }) ? { queue: queue.name, fromUs } : null;
  }

  /** A deserted queue upstream. It only counts if this subscriber was still running, and idle, afterwards. */
  private findUpstreamDesertion(log: SubscriberLog): MeasuredDesertion | null {
    const untilUs = Math.min(this.sources.endUs, findLastStopUs(log.consumers));
    return (
      this.listPublisherLogs(log)
        .flatMap((publisherLog) => this.listInputs(publisherLog))
        .flatMap((input) => this.findDesertion(input) ?? [])
        .find(({ fromUs }) => isLong({ fromUs: Math.max(fromUs, log.lastStartUs), untilUs })) ?? null
    );
  }

  /** When the messages were due that reached the subscriber's queue, and that it never processed. */
  private listLeft(log: SubscriberLog): readonly LeftMessages[] {
    const { groups, missed } = this.sources;
    const isDamage = ({ queue, reason, consumers }: MissedJobs['job']): boolean =>
      groups.some(
        (each) =>
          each.queue === queue &&
          each.consumers[0] === consumers[0] &&
          each.reason === (reason === 'draining' ? 'unattended' : reason),
      );
    return missed
      .filter(
        ({ job }) =>
          job.queue !== '' && job.consumers.length > 0 && this.isMeantFor(job, log) && isDamage(job),
      )
      .flatMap(({ publisher, job, spans }) => {
        const publisherLog = this.listPublisherLogs(log).find(({ copies }) => copies.publisher === publisher);
        const delayUs = publisherLog === undefined ? 0 : this.meter.estimateDelayUs(publisherLog);
        return spans.map((span) => ({ ...shift(span, delayUs), isQueued: job.reason === 'draining' }));
      });
  }

  /** True if the wait only ended because the publishers stopped, and no message has come since. */
  private endsWithTraffic(log: SubscriberLog, span: GapSpan): boolean {
    if (span.fromUs < log.lastStartUs) return false;
    return this.listPublisherLogs(log)
      .flatMap((publisherLog) => [
        ...this.listLostAndUnsent(log, publisherLog),
        ...this.listInputs(publisherLog)
          .flatMap(({ failing }) => failing)
          .map((each) => shift(each, this.meter.estimateDelayUs(publisherLog))),
      ])
      .some(({ untilUs }) => untilUs === span.untilUs);
  }

  /** True if the wait was passed on by a service whose own wait was cut short. */
  private isCutShortUpstream(log: SubscriberLog, span: GapSpan): boolean {
    if (span.fromUs < log.lastStartUs) return false;
    return this.listPublisherLogs(log)
      .flatMap((publisherLog) => this.listInputs(publisherLog))
      .flatMap((input) => this.listWaits(input))
      .some((wait) => wait.end === 'cut_short' && measureOverlapUs(wait, span) > 0);
  }

  /** The messages that are still pending at the end, and those that a reader of a stream has skipped. */
  private listHeld(log: SubscriberLog): readonly GapSpan[] {
    const { queue, lastStartUs, lastReleaseUs } = log;
    const untilUs = this.sources.endUs;
    const queuedUs =
      queue.left === 0 || queue.isStream
        ? []
        : [
            queue.waitingSinceUs,
            ...this.listPublisherLogs(log).map((publisherLog) => this.meter.findNextQueuedUs(publisherLog)),
          ];
    const queued = queuedUs.map((fromUs) => ({ fromUs, untilUs }));
    const held = this.listPublisherLogs(log).flatMap((publisherLog) =>
      this.listMissed(log, publisherLog).flatMap(({ job, spans }) => {
        if (job.reason === 'skipped')
          return [...log.gaps, this.findLastGap(log)].flatMap((gap) =>
            intersect(spans, gap)
              .slice(0, 1)
              .map(({ fromUs }) => ({ ...gap, fromUs })),
          );
        const isInHand =
          job.queue === queue.name && publisherLog.takenCount >= publisherLog.copies.routedCopies;
        if (!STUCK.has(job.reason) || isInHand) return [];
        return spans.map(({ fromUs }) => ({
          fromUs: fromUs > lastStartUs ? fromUs : Math.max(lastStartUs, lastReleaseUs),
          untilUs,
        }));
      }),
    );
    return [...queued, ...held].filter((span) => span.fromUs < span.untilUs);
  }

  /** A reader that has skipped the last messages of a stream waited until it subscribed again. */
  private findLastGap({ queue, consumers, lastStartUs }: SubscriberLog): GapSpan {
    const { streams, endUs } = this.sources;
    const subscribedUs = Math.max(
      ...consumers.map(({ name }) => streams.findLatest(queue.name, name)?.timeUs ?? 0),
    );
    return { fromUs: lastStartUs, untilUs: subscribedUs > lastStartUs ? subscribedUs : endUs };
  }

  /** When the messages were due that a client has lost on their way, or could not publish. */
  private listMissing(log: SubscriberLog, publisherLog: PublisherLog): readonly GapSpan[] {
    const { publisher } = publisherLog.copies;
    const { spec, repeatsOutputs } = this.meter.roles.get(publisher.workload.nameId);
    const delayUs = this.meter.estimateDelayUs(publisherLog);
    // A lost output counts as missing here even if another output replaced it, and no job was lost.
    const replaced = this.meter.jobs.repeatedOutputs
      .listReplaced(publisher)
      .filter((sequence) => !hasFlag(publisher.ids.get(sequence), IdFlag.delivered))
      .map((sequence) => this.meter.estimatePublishUs(publisher, sequence) + delayUs);
    const inherited = this.listInputs(publisherLog)
      .flatMap((input) => [
        ...this.listWaits(input).map((wait) => shift(wait, computeLongestWorkUs(spec!) + delayUs)),
        ...input.failing.map((span) => shift(span, delayUs)),
      ])
      // For a handler module, a wait only counts while outputs were late. Nothing else shows what it would publish.
      .flatMap((wait) => (repeatsOutputs ? wait : intersect(log.late, wait)));
    return [
      ...this.listLostAndUnsent(log, publisherLog),
      ...replaced.map((dueUs) => ({ fromUs: dueUs, untilUs: dueUs })),
      ...inherited,
      ...this.listInputs(publisherLog).flatMap(({ owed }) => owed.map((span) => shift(span, delayUs))),
    ];
  }

  private listLostAndUnsent(log: SubscriberLog, publisherLog: PublisherLog): readonly GapSpan[] {
    const delayUs = this.meter.estimateDelayUs(publisherLog);
    return [
      ...this.listMissed(log, publisherLog).flatMap(({ spans }) => spans),
      ...(this.sources.pauses.get(publisherLog.copies.publisher.name) ?? []).map((span) =>
        shift(span, delayUs),
      ),
    ];
  }

  /** The jobs from one publisher that were not processed, with their due times. */
  private listMissed(log: SubscriberLog, publisherLog: PublisherLog): readonly MissedJobs[] {
    const delayUs = this.meter.estimateDelayUs(publisherLog);
    return (this.missed.get(publisherLog.copies.publisher) ?? [])
      .filter(({ job }) => this.isMeantFor(job, log))
      .map((each) => ({ ...each, spans: each.spans.map((span) => shift(span, delayUs)) }));
  }

  /**
   * True if the job was for this subscriber. One that was lost before routing counts for all its publisher's queues.
   */
  private isMeantFor(job: MissedJobs['job'], { queue: { name }, consumers, reader }: SubscriberLog): boolean {
    const owesJob = (consumer: Workload): boolean => job.consumers.includes(consumer.name);
    if (job.queue === name) return reader === undefined || consumers.some(owesJob);
    if (job.consumers.length === 0)
      return job.queue === '' && (job.hadRoute === true || !['unroutable', 'returned'].includes(job.reason));
    // A queue of the same name in another cluster counts as this one, because it can be the source of a shovel.
    const isOfOtherQueue =
      job.queue !== '' &&
      omitCluster(job.queue) !== omitCluster(name) &&
      this.meter.stays.possibleConsumers(job.queue).some(({ workload }) => owesJob(workload));
    return !isOfOtherQueue && consumers.some(owesJob);
  }

  /** Lists the publishers whose messages come as planned, and not only after failures. */
  private listPublisherLogs({ publisherLogs }: SubscriberLog): readonly PublisherLog[] {
    return [...publisherLogs.values()].filter(
      (publisherLog) => this.meter.estimateDelayUs(publisherLog) !== Infinity,
    );
  }

  /** Lists the subscribers that receive the inputs of the service which is this publisher. */
  private listInputs({ copies }: PublisherLog): readonly SubscriberLog[] {
    return this.byClient.get(copies.publisher.name) ?? [];
  }

  private findSender({ copies }: PublisherLog): Workload | null {
    return this.meter.roles.get(copies.publisher.workload.nameId).spec;
  }

  /** `intervalUs` is the longest planned time between two messages of any publisher upstream. */
  private traceUpstream(
    log: SubscriberLog,
    seen: Set<SubscriberLog>,
  ): DeliveryWait['upstream'] & { readonly intervalUs: number } {
    const workloads = new Set<string>();
    const queues = new Set([log.queue.name]);
    let intervalUs = 0;
    seen.add(log);
    for (const queue of queues)
      for (const [from, targets] of this.meter.jobs.routes) if (targets.has(queue)) queues.add(from);
    for (const publisherLog of this.listPublisherLogs(log)) {
      const sender = this.findSender(publisherLog);
      if (sender === null) continue;
      const upstreamSubscribers = this.listInputs(publisherLog).flatMap((input) =>
        seen.has(input) ? [] : this.traceUpstream(input, seen),
      );
      for (const name of [sender.name, ...upstreamSubscribers.flatMap((each) => each.workloads)])
        workloads.add(name);
      for (const name of upstreamSubscribers.flatMap((each) => each.queues)) queues.add(name);
      const routes = describeRole(sender).publishes?.routingKeys.length ?? 1;
      intervalUs = Math.max(
        intervalUs,
        routes *
          Math.max(computeLongestTurnUs(sender), ...upstreamSubscribers.map((each) => each.intervalUs)),
      );
    }
    return { workloads: [...workloads], queues: [...queues], intervalUs };
  }

  /** The periods in which the scenario gives the subscriber a consumer, once that and the links have connected. */
  private listPresence({ queue, clients }: SubscriberLog, handovers: readonly GapSpan[]): readonly GapSpan[] {
    const { jobs, stays, firstFaultUs } = this.meter;
    const linksUpUs = Math.max(0, ...this.sources.linkStartsUs.filter((timeUs) => timeUs < LONG_WAIT_US));
    const isPrivate = stays.possibleConsumers(queue.name).length === 0;
    const spans = clients.flatMap(({ client, workload }) => {
      const { fromUs, untilUs } = findLifetime(workload);
      const subscribedUs = jobs.getSubscription(queue.nameId).subscribedUs.get(workload.name) ?? Infinity;
      const readyUs = subscribedUs < Math.min(fromUs + LONG_WAIT_US, firstFaultUs) ? subscribedUs : fromUs;
      const here = stays
        .of(client)
        .flatMap(({ queues, move }, index, all) =>
          isPrivate || queues.includes(queue.name)
            ? { fromUs: move?.timeUs ?? 0, untilUs: all[index + 1]?.move?.timeUs ?? Infinity }
            : [],
        );
      const sinceUs = handovers.find((gap) => gap.untilUs === fromUs)?.fromUs ?? readyUs;
      return intersect(here, { fromUs: Math.max(sinceUs, Math.min(linksUpUs, firstFaultUs)), untilUs });
    });
    return mergeWindows(spans);
  }

  hasSingleActive({ queue, clients, consumers }: SubscriberLog): boolean {
    const { scenario } = this.sources;
    if (clients.length === 1 || scenario.topology === undefined) return false;
    this.settings ??= new ScenarioQueueSettings(scenario as Scenario);
    return (
      consumers.some((each) => isSubscriber(each) && each.exclusive) ||
      this.settings.of(omitCluster(queue.name), 'single-active-consumer').some(({ value }) => value === true)
    );
  }
}

function findLastStopUs(consumers: readonly Workload[]): number {
  return consumers.reduce((lastUs, { stopUs }) => Math.max(lastUs, stopUs ?? Infinity), 0);
}

function isLong({ fromUs, untilUs }: GapSpan): boolean {
  return untilUs - fromUs >= SHORT_WAIT_US;
}

function shift({ fromUs, untilUs }: GapSpan, byUs: number): GapSpan {
  return { fromUs: fromUs + byUs, untilUs: untilUs + byUs };
}

/** The parts of the spans within the period, including single moments. */
function intersect(spans: readonly GapSpan[], period: GapSpan): readonly GapSpan[] {
  return spans
    .filter((span) => measureOverlapUs(span, period) >= 0)
    .map(({ fromUs, untilUs }) => ({
      fromUs: Math.max(fromUs, period.fromUs),
      untilUs: Math.min(untilUs, period.untilUs),
    }));
}
