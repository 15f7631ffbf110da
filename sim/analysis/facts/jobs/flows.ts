/**
 * Finds which consumers get which routing keys. No record has the key of a message, but a publisher uses its keys in
 * rotation, so the sequence number gives it. Shares count routed messages, which neither faults nor timing change.
 */
import { getOrInsert, groupBy } from '../../../kernel/get-or-insert.ts';
import type { Journal } from '../../../kernel/journal.ts';
import { republished } from '../../../world/records/applications.ts';
import { linkRouted } from '../../../world/records/links.ts';
import { deadLetterRouted, delivered, routed, unroutable } from '../../../world/records/messages.ts';
import type { Observation } from '../../../world/records/observation.ts';
import { DEFAULT_VHOST, formatDisplayName } from '../../../world/records/resource-name.ts';
import type { Scenario, Workload } from '../../../scenario/model.ts';
import { listClientSpecs } from '../../../scenario/workload-clients.ts';
import { describeRole, isSubscriber } from '../../../scenario/workload-roles.ts';
import {
  type ConsumerFlows,
  type MessageFlowKey,
  type ReceivedFlow,
  type RunFlows,
  toFlowId,
} from '../../result/flows.ts';
import { Roles } from './roles.ts';

interface FlowTally {
  readonly flow: MessageFlowKey;
  publishes: number;
  /** Copies by the journal's number for their queue. */
  readonly copies: Map<number, number>;
  /** Deliveries by queue, without redeliveries. A queue that only made redeliveries has 0. */
  readonly deliveries: Map<number, number>;
}

interface PublisherFlows {
  /** In the order of the rotation; empty if the scenario does not show what the client publishes. */
  readonly tallies: readonly FlowTally[];
  /** The retries of a service are numbered along with its own messages. */
  readonly retries: Set<number>;
  /** The highest number among its messages that each queue has delivered. */
  readonly highestDelivered: Map<number, number>;
  /** The last routed message and its time. They mark the next message, as each queue writes a record. */
  lastSequence: number;
  lastUs: number;
}

export class FlowWatch {
  private readonly roles: Roles;
  private readonly tallies = new Map<string, FlowTally>();
  private readonly publishers = new Map<number, PublisherFlows>();
  /** The clients that got a message, by queue. */
  private readonly receivers = new Map<number, Set<number>>();
  /** The queues that the scenario lets each workload consume. */
  private readonly planned: ReadonlyMap<string, readonly string[]>;

  constructor(
    private readonly journal: Journal,
    { workloads }: Pick<Scenario, 'workloads'>,
  ) {
    this.roles = new Roles(journal, workloads);
    this.planned = new Map(workloads.map((workload) => [workload.name, listConsumedQueues(workload)]));
    const consumed = new Set([...this.planned.values()].flat());
    journal.on(routed, ({ timeUs, publisher, sequence, queue }) =>
      addCopy(this.countPublish(publisher, sequence, timeUs), queue),
    );
    journal.on(
      unroutable,
      ({ timeUs, publisher, sequence }) => void this.countPublish(publisher, sequence, timeUs),
    );
    journal.on(republished, ({ publisher, sequence }) => {
      const publisherFlows = this.getPublisher(publisher);
      if (publisherFlows.tallies.length > 0) publisherFlows.retries.add(sequence);
    });
    // A shovel or federation link passes a message on, which does not count as another publish.
    journal.on(linkRouted, ({ timeUs, publisher, sequence }) => {
      const publisherFlows = this.getPublisher(publisher);
      publisherFlows.lastSequence = sequence;
      publisherFlows.lastUs = timeUs;
    });
    // A delay queue is part of the route. Other dead letters are exceptions, and belong to no flow.
    journal.on(deadLetterRouted, ({ publisher, sequence, queue, from, reason }) => {
      const tally = findTally(this.getPublisher(publisher), sequence);
      const isDelayed = journal.text(reason) === 'expired' && !consumed.has(journal.text(from));
      if (isDelayed && tally?.copies.has(from) === true) addCopy(tally, queue);
    });
    journal.on(delivered, ({ workload, publisher, sequence, queue, redelivered }) => {
      const publisherFlows = this.getPublisher(publisher);
      // After a crash, a classic queue also flags messages that it has never delivered.
      const isNewest = sequence > (publisherFlows.highestDelivered.get(queue) ?? -1);
      if (isNewest) publisherFlows.highestDelivered.set(queue, sequence);
      const deliveries = findTally(publisherFlows, sequence)?.deliveries;
      deliveries?.set(queue, (deliveries.get(queue) ?? 0) + Number(isNewest || !redelivered));
      const clients = this.receivers.get(queue);
      if (clients === undefined) this.receivers.set(queue, new Set([workload]));
      else clients.add(workload);
    });
  }

  close(queuesAtEnd: Observation['queues']): RunFlows {
    const tallies = [...this.tallies.values()].filter(({ publishes }) => publishes > 0);
    const arrivals = groupBy(
      tallies.flatMap((tally) =>
        [...tally.copies].map(([id, copies]) => ({
          tally,
          queue: this.journal.text(id),
          copies,
          deliveries: tally.deliveries.get(id),
        })),
      ),
      ({ queue }) => queue,
    );
    const subscriptions = this.listSubscriptions();
    const byQueue = groupBy(subscriptions, ({ queue }) => queue);
    const consumers = [...groupBy(subscriptions, ({ name }) => name)].map(([name, own]): ConsumerFlows => {
      const queues = own.map(({ queue }) => queue);
      const byFlow = groupBy(
        queues.flatMap((queue) => arrivals.get(queue) ?? []),
        ({ tally }) => tally,
      );
      const flows = [...byFlow].map(([{ flow, publishes }, parts]): ReceivedFlow => {
        const copies = parts.reduce((sum, part) => sum + part.copies, 0);
        const deliveries = parts.reduce((sum, part) => sum + (part.deliveries ?? 0), 0);
        return {
          ...flow,
          share: roundShare(copies / publishes),
          queues: parts.map(({ queue }) => queue),
          ...(deliveries < copies && {
            delivered: parts.every((part) => part.deliveries === undefined) ? 'none' : 'some',
          }),
        };
      });
      // Every consumer of a stream reads all of it.
      const competitors = queues
        .filter((queue) => queuesAtEnd[queue]?.type !== 'stream')
        .flatMap((queue) => byQueue.get(queue)!.filter((other) => other.name !== name));
      return { name, queues, flows, competitors };
    });
    return { published: tallies.map(({ flow }) => flow), consumers };
  }

  /** Joins planned and observed queues: a standby gets no message, and no plan has server-named queues. */
  private listSubscriptions(): ConsumerFlows['competitors'] {
    const active = new Map<string, Set<string>>();
    for (const [queue, clients] of this.receivers)
      for (const client of clients)
        getOrInsert(active, this.roles.get(client).workload, () => new Set()).add(this.journal.text(queue));
    return [...this.planned].flatMap(([name, planned]) => {
      if (planned.length === 0) return [];
      const seen = active.get(name) ?? new Set<string>();
      return [...new Set([...planned, ...seen])]
        .filter((queue) => queue !== '')
        .map((queue) => ({ name, queue, active: seen.has(queue) }));
    });
  }

  private countPublish(publisher: number, sequence: number, timeUs: number): FlowTally | undefined {
    const publisherFlows = this.getPublisher(publisher);
    const tally = findTally(publisherFlows, sequence);
    if (tally !== undefined && (sequence !== publisherFlows.lastSequence || timeUs !== publisherFlows.lastUs))
      tally.publishes += 1;
    publisherFlows.lastSequence = sequence;
    publisherFlows.lastUs = timeUs;
    return tally;
  }

  private getPublisher(client: number): PublisherFlows {
    let publisherFlows = this.publishers.get(client);
    if (publisherFlows === undefined) {
      const { spec } = this.roles.get(client);
      const tallies = (spec === null ? [] : listPublishedFlows(spec)).map((flow) =>
        getOrInsert(this.tallies, toFlowId(flow), () => ({
          flow,
          publishes: 0,
          copies: new Map(),
          deliveries: new Map(),
        })),
      );
      publisherFlows = {
        tallies,
        retries: new Set(),
        highestDelivered: new Map(),
        lastSequence: 0,
        lastUs: 0,
      };
      this.publishers.set(client, publisherFlows);
    }
    return publisherFlows;
  }
}

/** The flows of one client, in the order of its rotation. A handler module may publish anything. */
export function listPublishedFlows(spec: Workload): readonly MessageFlowKey[] {
  const { publishes, originates, requestQueue } = describeRole(spec);
  const place = spec.vhost === undefined || spec.vhost === DEFAULT_VHOST ? {} : { vhost: spec.vhost };
  if (originates && requestQueue !== null) return [{ ...place, exchange: '', key: requestQueue }];
  if (publishes === null || (isSubscriber(spec) && spec.handlerModule !== undefined)) return [];
  return publishes.routingKeys.map((key) => ({ ...place, exchange: publishes.exchange, key }));
}

export function listConsumedQueues(workload: Workload): readonly string[] {
  return listClientSpecs(workload).flatMap((spec) =>
    describeRole(spec).consumes.map((queue) =>
      queue === '' ? '' : formatDisplayName(spec.vhost ?? DEFAULT_VHOST, queue),
    ),
  );
}

function findTally({ tallies, retries }: PublisherFlows, sequence: number): FlowTally | undefined {
  return tallies.length === 0 || retries.has(sequence) ? undefined : tallies[(sequence - 1) % tallies.length];
}

function addCopy(tally: FlowTally | undefined, queue: number): void {
  tally?.copies.set(queue, (tally.copies.get(queue) ?? 0) + 1);
}

/** To a percent, but never to 0, and to 1 only if nothing is missing. */
function roundShare(share: number): number {
  return share >= 1 ? 1 : Math.min(99, Math.max(1, Math.round(share * 100))) / 100;
}
