/**
 * The waits of each subscriber. One runs from the first overdue message until a consumer gets a new one. If none of
 * the overdue messages ever arrives, it ends when the last of them was due.
 *
 * For example, "shop" publishes every second to a node that loses power at 0:10. Its messages vanish until 0:40, and it
 * has no connection until 0:45. The consumer's gap is 0:09 to 0:45. Lost messages were due from 0:10 to 0:40, and
 * unsent ones from 0:41 to 0:44, so the wait is 0:10 to 0:44. If the consumer is a service, the next queue waits too.
 */
import { getOrInsert, groupBy } from '../../../../model/kernel/get-or-insert.ts';
import type { Journal } from '../../../../model/kernel/journal.ts';
import {
  handlerFailed,
  handlerInterrupted,
  outputDelayed,
  outputUnsent,
} from '../../../../model/world/records/applications.ts';
import { bulkDelivered } from '../../../../model/world/records/bulk.ts';
import { acked, copyEnded, delivered, forgotten, worked } from '../../../../model/world/records/messages.ts';
import { omitCluster, toQueueKey } from '../../../../model/world/records/queue-key.ts';
import type { Scenario, Workload } from '../../../scenario/model.ts';
import { computeLongestWorkUs, describeRole } from '../../../scenario/workload-roles.ts';
import type { JobReason } from '../../result/work.ts';
import type { OutboxWait } from '../../result/outage.ts';
import { measureOverlapUs, extendSpans } from '../cluster/spans.ts';
import type { MissedJobs } from '../jobs/missed-jobs.ts';
import { QueuePurposes, type WorkScenario } from '../jobs/queue-purposes.ts';
import type { Roles } from '../jobs/roles.ts';
import {
  type Accounts,
  type CopyAccount,
  type PublisherAccount,
  SHORT_WAIT_US,
  LONG_WAIT_US,
} from '../messages/accounts.ts';
import { computeTurnUs } from '../messages/availability.ts';
import { compareByLength, type GapSpan, mergeWindows } from '../messages/gap-meter.ts';
import { CopyFlag, IdFlag } from '../messages/message-flags.ts';
import type { PossibleConsumer, Stays } from '../messages/stays.ts';
import type { BusyPeriods } from './busy-periods.ts';
import type { DeliveryGap } from './delivery-gaps.ts';
import { DueTimes } from './due-times.ts';
import { MessageTtls } from './message-ttls.ts';
import { PublisherPace } from './publisher-pace.ts';
import { RetryDelays } from './retry-delays.ts';
import { WatchedQueue, type WatchedSubscriber } from './watched-subscribers.ts';
import type { StreamReaders } from '../messages/stream-readers.ts';
import type { JobAccounts } from '../jobs/job-accounts.ts';
import { skipStaging } from './staging.ts';

export interface MeasuredQueueWait extends GapSpan {
  readonly queue: string;
  readonly consumers: readonly Workload[];
  /** The client, if it is one of several readers of a stream. */
  readonly reader?: string | undefined;
  /** No new message came after it. */
  readonly isLast: boolean;
}

/** A reader of a stream that has not got all of its messages at the end. */
export interface StarvedReader extends PossibleConsumer {
  readonly queue: string;
  /** When it got its last new message, and since when another has been due. */
  readonly servedUs: number;
  readonly sinceUs: number;
}

interface MeasuredWaits {
  /** The longest come first. */
  readonly queueWaits: readonly MeasuredQueueWait[];
  readonly outboxWaits: readonly OutboxWait[];
  readonly starvedReaders: readonly StarvedReader[];
}

/** What only the end of a run shows. */
interface WaitSources {
  readonly endUs: number;
  /** Shovels and federation links can need a few seconds to start with their cluster, which is no outage. */
  readonly linksUpUs: number;
  readonly queues: ReadonlyMap<string, WatchedQueue>;
  /** By queue: the copies that it gets as planned, at once or after a delay. */
  readonly feeds: ReadonlyMap<string, readonly CopyAccount[]>;
  readonly missed: ReadonlyMap<PublisherAccount, readonly MissedJobs[]>;
  readonly pauses: ReadonlyMap<string, readonly GapSpan[]>;
}

const STUCK: readonly JobReason[] = ['stalled', 'unreachable'];
const NOBODY: readonly WatchedSubscriber[] = [];

export class QueueWaits {
  /** By interned name; null for a queue without consumers. */
  private readonly queues = new Map<number, WatchedQueue | null>();
  private readonly waits = new Map<WatchedSubscriber, readonly MeasuredQueueWait[]>();
  private readonly accounts: Accounts;
  private readonly dueTimes: DueTimes;
  private readonly pace: PublisherPace;

  /** Subscribe before the other watchers of the ledger, which count each delivery. */
  constructor(
    private readonly journal: Journal,
    private readonly jobs: JobAccounts,
    private readonly stays: Stays,
    private readonly roles: Roles,
    private readonly busy: BusyPeriods,
    private readonly readers: StreamReaders,
    private readonly scenario: WorkScenario & Partial<Pick<Scenario, 'chaos'>>,
  ) {
    const { accounts } = jobs;
    this.accounts = accounts;
    const purposes = new QueuePurposes(scenario);
    const ttls = new MessageTtls(journal, accounts);
    this.dueTimes = new DueTimes(journal, accounts, stays, roles, purposes, ttls);
    const retryDelays = new RetryDelays(journal, jobs, stays, purposes, ttls);
    this.pace = new PublisherPace(journal, roles);
    this.watchUnsentOutputs();
    journal.on(delivered, ({ timeUs, workload, publisher, sequence, queue }) => {
      const copies = accounts.copies(publisher, sequence, queue, 'delivered');
      const retryDueUs = retryDelays.take(copies, sequence);
      for (const subscriber of this.selectWaiting(queue, workload)) {
        subscriber.lateRetries.deliver(timeUs, retryDueUs);
        this.deliver(subscriber, timeUs, workload, copies, sequence);
      }
    });
    journal.on(bulkDelivered, ({ timeUs, workload, queue }) => {
      for (const { gaps } of this.selectWaiting(queue, workload)) gaps.serveUntil(timeUs);
    });
    const finish =
      (hasSucceeded: boolean) =>
      ({ timeUs, workload, queue }: Readonly<Record<'timeUs' | 'workload' | 'queue', number>>): void => {
        for (const { gaps } of this.selectWaiting(queue, workload))
          gaps.finish(timeUs, hasSucceeded, busy.getLatestEndUs(journal.text(workload)));
      };
    journal.on(acked, finish(true));
    journal.on(worked, finish(true));
    journal.on(handlerFailed, finish(false));
    journal.on(handlerInterrupted, finish(false));
    journal.on(copyEnded, ({ publisher, sequence, queue }) => {
      const dropped = this.getQueue(queue)?.dropped;
      if (dropped === undefined) return;
      const copies = accounts.copies(publisher, sequence, queue, 'copy_ended');
      const word = copies.flags.get(sequence);
      const dueUs = this.dueTimes.findDueUs(copies, sequence, word);
      if ((word & CopyFlag.deliveries) === 0 && dueUs !== Infinity)
        extendSpans(dropped, { fromUs: dueUs, untilUs: dueUs }, SHORT_WAIT_US);
    });
  }

  private deliver(
    subscriber: WatchedSubscriber,
    timeUs: number,
    client: number,
    copies: CopyAccount,
    sequence: number,
  ): void {
    const { queue, gaps, unsentOutputs } = subscriber;
    const word = copies.flags.get(sequence);
    const isKnown =
      (word & CopyFlag.deliveries) !== 0 &&
      (!queue.hasSeveralReaders || this.readers.hasRead(client, copies, sequence));
    if (!isKnown && !this.jobs.repeatsDelivery(copies, sequence)) {
      const dueUs = this.findFirstDueUs(copies, sequence, word);
      if (timeUs - dueUs >= SHORT_WAIT_US)
        this.noteWaitBeforeMove(copies, { fromUs: dueUs, untilUs: timeUs });
      if (queue.hasSeveralReaders && this.roles.get(client).sendsReplies && dueUs !== Infinity)
        queue.shareCall(subscriber, dueUs, (word & CopyFlag.deliveries) === 0);
      return gaps.deliverNew(timeUs, dueUs);
    }
    gaps.deliverAgain(timeUs);
    const { spec, repeatsOutputs } = this.roles.get(client);
    if (repeatsOutputs) unsentOutputs.redeliver(copies, sequence, timeUs + computeLongestWorkUs(spec!));
  }

  /** A message that its publisher has brought along from another cluster was overdue there. */
  private noteWaitBeforeMove({ publisher, queue }: CopyAccount, overdue: GapSpan): void {
    const stays = this.stays.of(publisher.name);
    if ((stays.at(-1)?.move?.timeUs ?? -1) < overdue.fromUs) return;
    const name = toQueueKey(this.stays.at(publisher.name, overdue.fromUs)!.cluster, omitCluster(queue.name));
    const former = [...this.queues.values()].find((each) => each?.name === name);
    if (!former || name === queue.name) return;
    for (const { servedElsewhere } of former.subscribers) extendSpans(servedElsewhere, { ...overdue });
  }

  private watchUnsentOutputs(): void {
    const { journal, accounts, roles, dueTimes } = this;
    const add = (
      record: Readonly<Record<'timeUs' | 'workload' | 'publisher' | 'sequence' | 'queue', number>>,
      readyUs?: number,
    ): void => {
      const { timeUs, workload, publisher, sequence, queue } = record;
      const { spec, repeatsOutputs } = roles.get(workload);
      if (!repeatsOutputs) return;
      const copies = accounts.copies(publisher, sequence, queue, 'an unsent output');
      const sentUs = this.jobs.getPublisherJobs(copies.publisher).clock.estimateUs(sequence);
      const plannedUs = Math.min(timeUs, sentUs + dueTimes.findDelayUs(copies)) + computeLongestWorkUs(spec!);
      for (const { unsentOutputs } of this.select(queue, workload))
        unsentOutputs.add(copies, sequence, readyUs ?? Math.max(timeUs, plannedUs));
    };
    journal.on(outputUnsent, (record) => add(record, record.timeUs - record.durationUs));
    journal.on(outputDelayed, ({ timeUs, workload, queue, durationUs }) => {
      for (const { unsentOutputs } of this.select(queue, workload))
        unsentOutputs.addDelay(timeUs - durationUs, timeUs);
    });
    journal.on(forgotten, (record) => add(record, record.timeUs));
    journal.on(handlerInterrupted, (record) => add(record));
  }

  /** An output that replaces a lost one was due when that one was. A stream outlasts the exact times of publishes. */
  private findFirstDueUs(copies: CopyAccount, sequence: number, word: number): number {
    const { publisher, queue } = copies;
    const isForgotten = queue.isStream && publisher.sendTimes.of(sequence) === -1;
    const first =
      this.jobs.repeatedOutputs.findAll(publisher, sequence)?.[0] ??
      (isForgotten ? { publisher, sequence } : undefined);
    if (first === undefined) return this.dueTimes.findDueUs(copies, sequence, word);
    return (
      this.jobs.getPublisherJobs(first.publisher).clock.estimateUs(first.sequence) +
      this.dueTimes.findDelayUs(copies)
    );
  }

  /** Call once. */
  close(endUs: number, missed: readonly MissedJobs[], linkStartsUs: Iterable<number>): MeasuredWaits {
    const { pauses, outboxWaits } = this.pace.close(endUs);
    const queues = this.accounts.queues.flatMap(({ nameId }) => this.getQueue(nameId) ?? []);
    const feeds = this.accounts.publishers
      .flatMap(({ copyAccounts }) => copyAccounts)
      .filter((copies) => this.dueTimes.findDelayUs(copies) !== Infinity);
    const sources = {
      endUs,
      linksUpUs: Math.max(0, ...[...linkStartsUs].filter((timeUs) => timeUs < LONG_WAIT_US)),
      pauses,
      queues: new Map(queues.map((queue) => [queue.name, queue])),
      feeds: groupBy(feeds, ({ queue }) => queue.name),
      missed: groupBy(missed, ({ publisher }) => publisher),
    };
    const queueWaits = queues
      .flatMap(({ subscribers }) => subscribers)
      .flatMap((subscriber) => this.listWaits(subscriber, sources))
      .toSorted(compareByLength);
    const starvedReaders = queues.flatMap((queue) => this.listStarvedReaders(queue, sources));
    return { queueWaits, outboxWaits, starvedReaders };
  }

  private listStarvedReaders(
    { name, account, subscribers }: WatchedQueue,
    sources: WaitSources,
  ): readonly StarvedReader[] {
    if (!account.isStream) return [];
    // Jobs name only the workload, whose other instances may have read everything.
    const finished = account.left === 0 ? this.readers.listForemost(account) : new Set();
    return subscribers.flatMap((subscriber) => {
      const reader = subscriber.clients[0]!;
      const { servedUs } = subscriber.gaps;
      const [first] = mergeWindows(listUnprocessed(subscriber, sources, [...STUCK, 'draining']));
      if (first === undefined || finished.has(reader.client)) return [];
      return { ...reader, queue: name, servedUs, sinceUs: Math.max(servedUs, first.fromUs) };
    });
  }

  private listWaits(subscriber: WatchedSubscriber, sources: WaitSources): readonly MeasuredQueueWait[] {
    return getOrInsert(this.waits, subscriber, () => {
      // Services can feed each other in a circle.
      this.waits.set(subscriber, []);
      return this.measureWaits(subscriber, sources);
    });
  }

  private measureWaits(subscriber: WatchedSubscriber, sources: WaitSources): readonly MeasuredQueueWait[] {
    const { queue, consumers, reader } = subscriber;
    const feeds = sources.feeds.get(queue.name) ?? [];
    // Losses are separate waits only if the traffic paused between them.
    const bridgeUs = LONG_WAIT_US + this.findIntervalUs(queue.name, sources, new Set());
    const listPresent = (span: GapSpan): readonly Workload[] =>
      consumers.filter((each) => measureOverlapUs(findLifetime(each), span) > 0);
    const lateRetries = subscriber.lateRetries.spans
      .flatMap((span) => this.busy.listIdleParts(listPresent(span), span, reader))
      .filter(({ fromUs, untilUs }) => untilUs - fromUs >= SHORT_WAIT_US + subscriber.gaps.pollUs);
    const neverCame = mergeWindows(
      [
        ...queue.dropped,
        ...subscriber.servedElsewhere,
        ...lateRetries,
        ...feeds.flatMap((copies) => this.listMissing(copies, subscriber, sources)),
      ],
      SHORT_WAIT_US,
    );
    const stuck = listUnprocessed(subscriber, sources, STUCK);
    // The stream had these, so their reader waits until it gets another, as any consumer does behind a backlog.
    const skipped =
      reader === undefined ? [] : mergeWindows(listUnprocessed(subscriber, sources, ['skipped']));
    const turnUs = feeds.reduce((leastUs, { publisher }) => {
      const { spec } = this.roles.get(publisher.workload.nameId);
      return Math.min(leastUs, spec === null ? 0 : computeTurnUs(spec));
    }, Infinity);
    const listOverdue = (gap: DeliveryGap): readonly GapSpan[] => {
      // The times of missing messages are estimates. None was due between two successive turns.
      if (gap.untilUs < sources.endUs && Math.round((gap.untilUs - gap.fromUs) / turnUs) === 1)
        return intersect([{ fromUs: gap.dueUs, untilUs: gap.untilUs }], gap);
      // A message that is slightly late begins no wait, but prolongs one.
      const justBefore = { fromUs: gap.lastDueUs - bridgeUs, untilUs: gap.lastDueUs };
      const fromUs = Math.min(
        gap.dueUs,
        gap.untilUs < sources.endUs ? (intersect(skipped, gap)[0]?.fromUs ?? Infinity) : Infinity,
        intersect(neverCame, justBefore).length > 0 ? gap.lastDueUs : Infinity,
      );
      // Unlike a lost message, one that is stuck stays overdue while no other is due.
      const isStuck = intersect(stuck, gap).length > 0;
      // A message that went missing while the consumers were still busy is overdue as soon as they are free.
      const silence = { fromUs: gap.servedUs || gap.fromUs, untilUs: gap.untilUs };
      const overdue = intersect([...neverCame, { fromUs, untilUs: gap.untilUs }], silence);
      return intersect(mergeWindows(overdue, isStuck ? Infinity : bridgeUs), gap);
    };
    let presence: readonly GapSpan[] | undefined;
    const gaps = subscriber.gaps
      .close(sources.endUs)
      .map((gap) => (gap.fromUs === 0 ? { ...gap, fromUs: sources.linksUpUs } : gap));
    return gaps.flatMap((gap) =>
      listOverdue(gap)
        .flatMap((span) => intersect((presence ??= this.listPresence(subscriber)), span))
        .map((span) => ({
          ...span,
          fromUs: skipStaging(this.scenario.chaos ?? [], consumers, span.fromUs),
        }))
        .flatMap((span) => this.busy.listIdleParts(listPresent(span), span, reader))
        .filter(({ fromUs, untilUs }) => untilUs - fromUs >= SHORT_WAIT_US + subscriber.gaps.pollUs)
        .map((span) => ({
          ...span,
          queue: queue.name,
          consumers: this.busy.sortByIdleness(listPresent(span), span),
          reader,
          isLast: gap.untilUs === sources.endUs,
        })),
    );
  }

  /** When messages of one publisher were due that were lost on their way, or that it could not publish. */
  private listMissing(
    copies: CopyAccount,
    subscriber: WatchedSubscriber,
    sources: WaitSources,
  ): readonly GapSpan[] {
    const { publisher } = copies;
    const { spec } = this.roles.get(publisher.workload.nameId);
    const lost = (sources.missed.get(publisher) ?? [])
      .filter(({ job }) => isMeantFor(job, subscriber, sources))
      .flatMap(({ spans }) => spans);
    // A lost output that another one replaces is no lost job, but it was due.
    const { clock } = this.jobs.getPublisherJobs(publisher);
    const replaced = this.jobs.repeatedOutputs
      .listReplaced(publisher)
      .filter((sequence) => (publisher.ids.get(sequence) & IdFlag.delivered) === 0)
      .map((sequence) => ({ fromUs: clock.estimateUs(sequence), untilUs: clock.estimateUs(sequence) }));
    const inputs = this.listInputs(copies, sources);
    const unsent = inputs.flatMap(({ unsentOutputs }) => unsentOutputs.spans);
    const withoutInput = inputs
      .flatMap((input) => this.listWaits(input, sources))
      .map((wait) => shift(wait, computeLongestWorkUs(spec!)));
    return [
      ...lost,
      ...(inputs.length > 0 ? replaced : []),
      ...unsent,
      ...withoutInput,
      ...(sources.pauses.get(publisher.name) ?? []),
    ].map((span) => shift(span, this.dueTimes.findDelayUs(copies)));
  }

  /** The subscriptions whose messages a service turns into these copies. Its copies for an error queue have none. */
  private listInputs(
    { publisher, queue }: CopyAccount,
    { queues }: WaitSources,
  ): readonly WatchedSubscriber[] {
    const { spec, repeatsOutputs } = this.roles.get(publisher.workload.nameId);
    if (!repeatsOutputs || (spec?.kind === 'service' && spec.errorTarget?.routingKey === queue.name))
      return [];
    return this.stays
      .of(publisher.name)
      .flatMap((stay) => stay.queues.flatMap((name) => queues.get(name)?.select(publisher.name) ?? []));
  }

  /** The longest planned time between two messages of any publisher that feeds the queue. */
  private findIntervalUs(queue: string, sources: WaitSources, seen: Set<string>): number {
    if (seen.has(queue)) return 0;
    seen.add(queue);
    return (sources.feeds.get(queue) ?? []).reduce((longestUs, copies) => {
      const { spec } = this.roles.get(copies.publisher.workload.nameId);
      if (spec === null) return longestUs;
      const upstreamUs = this.listInputs(copies, sources).map((input) =>
        this.findIntervalUs(input.queue.name, sources, seen),
      );
      const routes = describeRole(spec).publishes?.routingKeys.length ?? 1;
      return Math.max(longestUs, routes * Math.max(computeTurnUs(spec), ...upstreamUs));
    }, 0);
  }

  /** The periods in which the scenario gives the subscriber a consumer. */
  private listPresence({ queue, clients }: WatchedSubscriber): readonly GapSpan[] {
    const spans = clients.flatMap(({ client, workload }) => {
      const stays = this.stays.of(client);
      const here = stays.flatMap(({ queues, move }, index) =>
        queues.includes(queue.name)
          ? { fromUs: move?.timeUs ?? 0, untilUs: stays[index + 1]?.move?.timeUs ?? Infinity }
          : [],
      );
      return intersect(here, findLifetime(workload));
    });
    return mergeWindows(spans);
  }

  /** Both names are interned. */
  private select(queue: number, client: number): readonly WatchedSubscriber[] {
    return this.getQueue(queue)?.select(this.journal.text(client)) ?? NOBODY;
  }

  /** Nobody waits once the workloads have ended. */
  private selectWaiting(queue: number, client: number): readonly WatchedSubscriber[] {
    return this.accounts.isAfterEnd ? NOBODY : this.select(queue, client);
  }

  private getQueue(nameId: number): WatchedQueue | null {
    const known = this.queues.get(nameId);
    if (known !== undefined) return known;
    return getOrInsert(this.queues, nameId, () => {
      const clients = this.stays.possibleConsumers(this.journal.text(nameId));
      return clients.length === 0 ? null : new WatchedQueue(this.accounts.queue(nameId), clients);
    });
  }
}

/** When the messages were published that the subscriber has not processed, for one of these reasons. */
function listUnprocessed(
  subscriber: WatchedSubscriber,
  sources: WaitSources,
  reasons: readonly JobReason[],
): readonly GapSpan[] {
  return (sources.feeds.get(subscriber.queue.name) ?? [])
    .flatMap(({ publisher }) => sources.missed.get(publisher) ?? [])
    .filter(({ job }) => reasons.includes(job.reason) && isMeantFor(job, subscriber, sources))
    .flatMap(({ spans }) => spans);
}

/** A message that was lost before it was routed may have been meant for any queue of its publisher. */
function isMeantFor(
  job: MissedJobs['job'],
  { queue: { name }, consumers, reader }: WatchedSubscriber,
  { queues }: WaitSources,
): boolean {
  const owesJob = (consumer: Workload): boolean => job.consumers.includes(consumer.name);
  if (job.queue === name) return reader === undefined || consumers.some(owesJob);
  if (job.consumers.length === 0)
    return job.queue === '' && (job.hadRoute === true || !['unroutable', 'returned'].includes(job.reason));
  // The queue of the same name in another cluster can be the source of a shovel.
  const isOfOtherQueue =
    queues.get(job.queue)?.consumers.some(owesJob) && omitCluster(job.queue) !== omitCluster(name);
  return !isOfOtherQueue && consumers.some(owesJob);
}

function findLifetime({ startUs, stopUs }: Workload): GapSpan {
  return { fromUs: startUs, untilUs: stopUs ?? Infinity };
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
