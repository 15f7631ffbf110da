/**
 * Tracks when each queue and client had messages: queued, in flight or due. A fault tests something only if it meets
 * one of these periods.
 */
import { getOrInsert, groupBy } from '../../../kernel/get-or-insert.ts';
import type { Journal } from '../../../kernel/journal.ts';
import { getWorkloadClients } from '../../../scenario/workload-clients.ts';
import type { Workload } from '../../../scenario/model.ts';
import { isDeclarer, isOriginator } from '../../../scenario/workload-roles.ts';
import { SECOND_US } from '../../../time.ts';
import { bulkDelivered, bulkRouted } from '../../../world/records/bulk.ts';
import { faultBegan } from '../../../world/records/cluster.ts';
import { delayBegan, delayEnded } from '../../../world/records/delays.ts';
import { linkRouted } from '../../../world/records/links.ts';
import * as messages from '../../../world/records/messages.ts';
import type { HeardRecord } from '../../../world/records/record.ts';
import { extendSpans, type Span } from '../cluster/spans.ts';
import type { CopyAccount } from '../messages/accounts.ts';
import type { JobAccounts } from './job-accounts.ts';
import type { WorkMetrics } from './job-ledger.ts';
import { findBinEndUs } from './publish-clock.ts';
import type { SettleContext } from './settle-jobs.ts';

/** A period with messages, and everything that these are in or on their way to. */
export interface TrafficPeriod extends Readonly<Span> {
  readonly queues: readonly string[];
  readonly clients: readonly string[];
  /** The nodes through which the messages came in, or that hold them in a delayed exchange. */
  readonly nodes: readonly string[];
}

/** From the publish of message `sequence` to the last record about it, or about any message before the next stay. */
interface QueueStay extends Span {
  readonly sequence: number;
}

/** Beyond this many stays of one publisher's messages in one queue, the last one grows. */
const STAYS_MAX = 200;

export class TrafficPeriods {
  private readonly stays = new Map<CopyAccount, QueueStay[]>();
  private readonly delays = new Map<number, Span[]>();
  private lastStepUs = -1;

  constructor(private readonly jobs: JobAccounts) {}

  /** Call after the other watchers of the ledger have subscribed, because they create the accounts. */
  watch(journal: Journal): void {
    const { jobs } = this;
    const findCopies = (publisher: number, sequence: number, queue: number): CopyAccount | undefined =>
      jobs.accounts.publisher(publisher, sequence, 'a record').copies[queue];
    journal.on(faultBegan, ({ timeUs }) => void (this.lastStepUs = timeUs));
    for (const type of [messages.routed, messages.deadLetterRouted, linkRouted, bulkRouted, delayEnded])
      journal.on<HeardRecord<'message queue'>>(type, ({ timeUs, publisher, sequence, queue }) =>
        this.addArrival(findCopies(publisher, sequence, queue), sequence, timeUs),
      );
    for (const type of ENDS_OF_STAYS)
      journal.on<HeardRecord<'message queue'>>(type, ({ timeUs, publisher, sequence, queue }) =>
        this.extendStay(findCopies(publisher, sequence, queue), sequence, timeUs),
      );
    journal.on(delayBegan, ({ timeUs, node, delayUs }) =>
      extendSpans(
        getOrInsert(this.delays, node, () => []),
        { fromUs: timeUs, untilUs: timeUs + delayUs },
      ),
    );
  }

  list(
    context: SettleContext,
    workloads: readonly Workload[],
    { work: { groups }, workCells }: Pick<WorkMetrics, 'work' | 'workCells'>,
  ): readonly TrafficPeriod[] {
    const { accounts } = this.jobs;
    const follow = createFollower(context);
    const copyAccounts = new Map(accounts.publishers.map((each) => [each.name, each.copyAccounts]));
    const ofPublishers = listPublishing(context, workloads).map(([client, span]) => {
      // Messages that never reached their queue were due there all the same.
      const missed = groups.filter(({ publishers }) =>
        publishers.includes(context.roles.find(client).workload),
      );
      const reached = (copyAccounts.get(client) ?? []).map(({ queue }) => queue.name);
      const { queues, clients } = follow([...new Set([...reached, ...missed.map(({ queue }) => queue)])]);
      const deprived = missed.flatMap(({ queue, consumers }) => (queue === '' ? consumers : []));
      return { ...span, queues, clients: [client, ...clients, ...deprived], nodes: [] };
    });
    const ofQueues = [...this.stays].flatMap(([{ queue, publisher }, stays]) => {
      const { queues, clients } = follow([queue.name]);
      // A caller waits for the reply, which comes through a queue of its own.
      const callers = context.roles.find(publisher.name).spec?.kind === 'rpc' ? [publisher.name] : [];
      const all = [...callers, ...clients];
      const { entryNodes } = this.jobs.getPublisherJobs(publisher);
      return stays.map(({ fromUs, untilUs, sequence }) => {
        const entry = entryNodes.get(sequence);
        const nodes = entry === 0 ? [] : [accounts.journal.text(entry - 1)];
        return { fromUs, untilUs, queues, clients: all, nodes };
      });
    });
    // Parked dead letters have arrived where they belong, so they are not traffic.
    const leftOver = groups
      .filter(({ state, reason }) => state === 'waiting' || (state === 'parked' && reason !== 'set_aside'))
      .map(({ queue, from }) => ({
        fromUs: from * SECOND_US,
        untilUs: Infinity,
        ...follow([queue]),
        nodes: [],
      }));
    // A message on a node that is down has no record of its own when its queue is deleted.
    const lostCells = workCells.filter(({ group }) => group.reason === 'lost');
    const lost = [...groupBy(lostCells, ({ group }) => group)].map(([{ queue }, cells]) => {
      const timesUs = cells.map(({ atUs }) => atUs);
      return { fromUs: Math.min(...timesUs), untilUs: Math.max(...timesUs), ...follow([queue]), nodes: [] };
    });
    const delayed = [...this.delays].flatMap(([node, spans]) =>
      spans.map((span) => ({ ...span, queues: [], clients: [], nodes: [accounts.journal.text(node)] })),
    );
    return [...ofPublishers, ...ofQueues, ...leftOver, ...lost, ...delayed];
  }

  /** A gap between two messages only matters if a step began in it, so no other gap is kept. */
  private addArrival(copies: CopyAccount | undefined, sequence: number, timeUs: number): void {
    if (copies === undefined) return;
    const stays = getOrInsert(this.stays, copies, () => []);
    const last = stays.at(-1);
    const isApart = last === undefined || (last.untilUs < this.lastStepUs && sequence > last.sequence);
    if (!isApart || stays.length >= STAYS_MAX) return this.extendStay(copies, sequence, timeUs);
    const publishedUs = this.jobs.getPublisherJobs(copies.publisher).clock.estimateUs(sequence);
    stays.push({ sequence, fromUs: Math.min(publishedUs, timeUs), untilUs: timeUs });
  }

  private extendStay(copies: CopyAccount | undefined, sequence: number, timeUs: number): void {
    const stays = copies && this.stays.get(copies);
    if (stays === undefined || this.jobs.isAfterEnd) return;
    let nth = stays.length - 1;
    while (nth > 0 && stays[nth]!.sequence > sequence) nth -= 1;
    stays[nth]!.untilUs = timeUs;
  }
}

/** The records that can be the last one about a copy. */
const ENDS_OF_STAYS = [
  messages.copyFinished,
  messages.copyEnded,
  messages.copyDestroyed,
  messages.deliveryLost,
  messages.acked,
  messages.worked,
  messages.forgotten,
  messages.deduplicated,
  bulkDelivered,
];

/**
 * Lists the period of each client that sends at its own pace, from its start to its last message. Its next message is
 * due during all that time, however low its rate.
 */
function listPublishing(
  { jobs, roles, unsent, endUs }: SettleContext,
  workloads: readonly Workload[],
): readonly (readonly [client: string, span: Span])[] {
  const lastPublishesUs = new Map(jobs.accounts.workloads.map((each) => [each.name, each.lastPublishUs]));
  const planned = workloads.flatMap(getWorkloadClients).flatMap(({ name, spec }) => {
    const { startUs: fromUs, stopUs } = spec;
    if (isDeclarer(spec)) return [[name, { fromUs, untilUs: stopUs ?? endUs }] as const];
    if (!isOriginator(spec)) return [];
    const missed = unsent.get(name) ?? [];
    // Messages without a rate stay due until they are sent.
    const missedUs = missed.reduce(
      (lastUs, { timeUs }) => Math.max(lastUs, spec.ratePerSecond === null ? endUs : findBinEndUs(timeUs)),
      -1,
    );
    const isEndless = stopUs === null && spec.messages === null;
    const untilUs = isEndless ? endUs : Math.max(lastPublishesUs.get(name) ?? -1, missedUs);
    return untilUs < fromUs ? [] : [[name, { fromUs, untilUs }] as const];
  });
  const real = jobs.accounts.publishers
    .filter(({ name }) => roles.find(name).spec === null)
    .map((publisher) => {
      const fromUs = jobs.getPublisherJobs(publisher).clock.estimateUs(0);
      return [
        publisher.name,
        { fromUs, untilUs: Math.max(fromUs, publisher.workload.lastPublishUs) },
      ] as const;
    });
  return [...planned, ...real];
}

type Reach = Pick<TrafficPeriod, 'queues' | 'clients'>;

/** Returns a function that follows messages from some queues to their consumers, and on through links and services. */
function createFollower({ jobs, subscribers }: SettleContext): (queues: readonly string[]) => Reach {
  const outputs = new Map(jobs.accounts.publishers.map(({ name, copyAccounts }) => [name, copyAccounts]));
  const known = new Map<string, Reach>();
  return (first) =>
    getOrInsert(known, first.join('\n'), () => {
      const queues = new Set(first.filter((queue) => queue !== ''));
      const clients = new Set<string>();
      // The set grows while it is read.
      for (const queue of queues) {
        for (const next of jobs.routes.get(queue) ?? []) queues.add(next);
        for (const client of subscribers.get(queue).clients) {
          if (clients.has(client)) continue;
          clients.add(client);
          for (const copies of outputs.get(client) ?? []) queues.add(copies.queue.name);
        }
      }
      return { queues: [...queues], clients: [...clients] };
    });
}
