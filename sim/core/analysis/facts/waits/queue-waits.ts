/**
 * The waits of each consumed queue. One runs from the first overdue message until a consumer gets a new one. If none of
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
import { omitCluster } from '../../../../model/world/records/queue-key.ts';
import type { Scenario, Workload } from '../../../scenario/model.ts';
import { computeLongestWorkUs, describeRole } from '../../../scenario/workload-roles.ts';
import type { OutboxWait } from '../../result/outage.ts';
import { measureOverlapUs, type Span, extendSpans } from '../cluster/spans.ts';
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
import type { Stays } from '../messages/stays.ts';
import type { BusyPeriods } from './busy-periods.ts';
import { type DeliveryGap, DeliveryGaps } from './delivery-gaps.ts';
import { DueTimes } from './due-times.ts';
import { PublisherPace } from './publisher-pace.ts';
import { UnsentOutputs } from './unsent-outputs.ts';
import type { JobAccounts } from '../jobs/job-accounts.ts';
import { skipStaging } from './staging.ts';

export interface MeasuredQueueWait extends GapSpan {
  readonly queue: string;
  readonly consumers: readonly Workload[];
  /** No new message came after it. */
  readonly isLast: boolean;
}

interface WatchedQueue {
  readonly name: string;
  readonly consumers: readonly Workload[];
  readonly gaps: DeliveryGaps;
  /** When messages were due that the queue dropped or dead-lettered before any delivery. */
  readonly dropped: Span[];
  readonly unsentOutputs: UnsentOutputs;
  waits?: readonly MeasuredQueueWait[];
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

export class QueueWaits {
  /** By interned name; null for a queue without consumers. */
  private readonly queues = new Map<number, WatchedQueue | null>();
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
    private readonly scenario: WorkScenario & Partial<Pick<Scenario, 'chaos'>>,
  ) {
    const { accounts } = jobs;
    this.accounts = accounts;
    this.dueTimes = new DueTimes(journal, accounts, stays, roles, new QueuePurposes(scenario));
    this.pace = new PublisherPace(journal, roles);
    this.watchUnsentOutputs();
    const findGaps = (queue: number): DeliveryGaps | undefined =>
      accounts.isAfterEnd ? undefined : this.getQueue(queue)?.gaps;
    journal.on(delivered, ({ timeUs, workload, publisher, sequence, queue }) => {
      const copies = accounts.copies(publisher, sequence, queue, 'delivered');
      const word = copies.flags.get(sequence);
      if ((word & CopyFlag.deliveries) === 0 && !jobs.repeatsDelivery(copies, sequence))
        return findGaps(queue)?.deliverNew(timeUs, this.findFirstDueUs(copies, sequence, word));
      findGaps(queue)?.deliverAgain(timeUs);
      const { spec, repeatsOutputs } = roles.get(workload);
      if (repeatsOutputs)
        this.getQueue(queue)?.unsentOutputs.redeliver(copies, sequence, timeUs + computeLongestWorkUs(spec!));
    });
    journal.on(bulkDelivered, ({ timeUs, queue }) => findGaps(queue)?.serveUntil(timeUs));
    const finish =
      (hasSucceeded: boolean) =>
      ({ timeUs, queue }: { timeUs: number; queue: number }): void =>
        findGaps(queue)?.finish(timeUs, hasSucceeded);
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
      this.getQueue(queue)?.unsentOutputs.add(copies, sequence, readyUs ?? Math.max(timeUs, plannedUs));
    };
    journal.on(outputUnsent, (record) => add(record, record.timeUs - record.durationUs));
    journal.on(outputDelayed, ({ timeUs, queue, durationUs }) =>
      this.getQueue(queue)?.unsentOutputs.addDelay(timeUs - durationUs, timeUs),
    );
    journal.on(forgotten, (record) => add(record, record.timeUs));
    journal.on(handlerInterrupted, (record) => add(record));
  }

  /** An output that replaces a lost one was due when that one was. */
  private findFirstDueUs(copies: CopyAccount, sequence: number, word: number): number {
    const first = this.jobs.repeatedOutputs.findAll(copies.publisher, sequence)?.[0];
    if (first === undefined) return this.dueTimes.findDueUs(copies, sequence, word);
    return (
      this.jobs.getPublisherJobs(first.publisher).clock.estimateUs(first.sequence) +
      this.dueTimes.findDelayUs(copies)
    );
  }

  /** Call once. The longest waits come first. */
  close(
    endUs: number,
    missed: readonly MissedJobs[],
    linkStartsUs: Iterable<number>,
  ): { readonly queueWaits: readonly MeasuredQueueWait[]; readonly outboxWaits: readonly OutboxWait[] } {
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
    const queueWaits = queues.flatMap((queue) => this.listWaits(queue, sources)).toSorted(compareByLength);
    return { queueWaits, outboxWaits };
  }

  private listWaits(queue: WatchedQueue, sources: WaitSources): readonly MeasuredQueueWait[] {
    if (queue.waits !== undefined) return queue.waits;
    // Services can feed each other in a circle.
    queue.waits = [];
    const feeds = sources.feeds.get(queue.name) ?? [];
    // Losses are separate waits only if the traffic paused between them.
    const bridgeUs = LONG_WAIT_US + this.findIntervalUs(queue.name, sources, new Set());
    const neverCame = mergeWindows(
      [...queue.dropped, ...feeds.flatMap((copies) => this.listMissing(copies, queue, sources))],
      SHORT_WAIT_US,
    );
    const stuck = feeds
      .flatMap(({ publisher }) => sources.missed.get(publisher) ?? [])
      .filter(({ job }) => ['stalled', 'unreachable'].includes(job.reason) && isMeantFor(job, queue, sources))
      .flatMap(({ spans }) => spans);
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
        intersect(neverCame, justBefore).length > 0 ? gap.lastDueUs : Infinity,
      );
      // Unlike a lost message, one that is stuck stays overdue while no other is due.
      const isStuck = intersect(stuck, gap).length > 0;
      return mergeWindows(
        intersect([...neverCame, { fromUs, untilUs: gap.untilUs }], gap),
        isStuck ? Infinity : bridgeUs,
      );
    };
    let presence: readonly GapSpan[] | undefined;
    const gaps = queue.gaps
      .close(sources.endUs)
      .map((gap) => (gap.fromUs === 0 ? { ...gap, fromUs: sources.linksUpUs } : gap));
    const listPresent = (span: GapSpan): readonly Workload[] =>
      queue.consumers.filter((each) => measureOverlapUs(findLifetime(each), span) > 0);
    queue.waits = gaps.flatMap((gap) =>
      listOverdue(gap)
        .flatMap((span) => intersect((presence ??= this.listPresence(queue.name)), span))
        .map((span) => ({
          ...span,
          fromUs: skipStaging(this.scenario.chaos ?? [], queue.consumers, span.fromUs),
        }))
        .flatMap((span) => this.busy.listIdleParts(listPresent(span), span))
        .filter(({ fromUs, untilUs }) => untilUs - fromUs >= SHORT_WAIT_US + queue.gaps.pollUs)
        .map((span) => ({
          ...span,
          queue: queue.name,
          consumers: this.busy.sortByIdleness(listPresent(span), span),
          isLast: gap.untilUs === sources.endUs,
        })),
    );
    return queue.waits;
  }

  /** When messages of one publisher were due that were lost on their way, or that it could not publish. */
  private listMissing(copies: CopyAccount, queue: WatchedQueue, sources: WaitSources): readonly GapSpan[] {
    const { publisher } = copies;
    const { spec } = this.roles.get(publisher.workload.nameId);
    const lost = (sources.missed.get(publisher) ?? [])
      .filter(({ job }) => isMeantFor(job, queue, sources))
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

  /** The queues whose messages a service turns into these copies. Its copies for an error queue have none. */
  private listInputs({ publisher, queue }: CopyAccount, { queues }: WaitSources): readonly WatchedQueue[] {
    const { spec, repeatsOutputs } = this.roles.get(publisher.workload.nameId);
    if (!repeatsOutputs || (spec?.kind === 'service' && spec.errorTarget?.routingKey === queue.name))
      return [];
    return this.stays
      .of(publisher.name)
      .flatMap((stay) => stay.queues.flatMap((name) => queues.get(name) ?? []));
  }

  /** The longest planned time between two messages of any publisher that feeds the queue. */
  private findIntervalUs(queue: string, sources: WaitSources, seen: Set<string>): number {
    if (seen.has(queue)) return 0;
    seen.add(queue);
    return (sources.feeds.get(queue) ?? []).reduce((longestUs, copies) => {
      const { spec } = this.roles.get(copies.publisher.workload.nameId);
      if (spec === null) return longestUs;
      const upstreamUs = this.listInputs(copies, sources).map(({ name }) =>
        this.findIntervalUs(name, sources, seen),
      );
      const routes = describeRole(spec).publishes?.routingKeys.length ?? 1;
      return Math.max(longestUs, routes * Math.max(computeTurnUs(spec), ...upstreamUs));
    }, 0);
  }

  /** The periods in which the scenario gives the queue a consumer. */
  private listPresence(queue: string): readonly GapSpan[] {
    const spans = this.stays.possibleConsumers(queue).flatMap(({ client, workload }) => {
      const stays = this.stays.of(client);
      const here = stays.flatMap(({ queues, move }, index) =>
        queues.includes(queue)
          ? { fromUs: move?.timeUs ?? 0, untilUs: stays[index + 1]?.move?.timeUs ?? Infinity }
          : [],
      );
      return intersect(here, findLifetime(workload));
    });
    return mergeWindows(spans);
  }

  private getQueue(nameId: number): WatchedQueue | null {
    const known = this.queues.get(nameId);
    if (known !== undefined) return known;
    return getOrInsert(this.queues, nameId, () => {
      const name = this.journal.text(nameId);
      const consumers = [...new Set(this.stays.possibleConsumers(name).map(({ workload }) => workload))];
      return consumers.length === 0
        ? null
        : {
            name,
            consumers,
            gaps: new DeliveryGaps(consumers),
            dropped: [],
            unsentOutputs: new UnsentOutputs(),
          };
    });
  }
}

/** A message that was lost before it was routed may have been meant for any queue of its publisher. */
function isMeantFor(
  job: MissedJobs['job'],
  { name, consumers }: WatchedQueue,
  { queues }: WaitSources,
): boolean {
  if (job.queue === name) return true;
  if (job.consumers.length === 0)
    return job.queue === '' && (job.hadRoute === true || !['unroutable', 'returned'].includes(job.reason));
  const owesJob = (consumer: Workload): boolean => job.consumers.includes(consumer.name);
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
