/**
 * The tally counts the fate of each message as the real clients see it, the only source outside the brokers. It reads
 * the events of the clients. Metrics have the names of the result format. A message that no client sees again counts
 * as lost, even if an unreadable queue may still hold it. Clients cannot know whether a rule of the scenario (a length
 * limit, a time to live) removed a message; `never_seen` counts these messages without a cause.
 */
import type { WorkloadEvent, ClientMessage } from '../adapters/events/workload-events.ts';
import { getOrInsert } from '../../kernel/get-or-insert.ts';

/** Facts about one message. */
export interface TalliedMessage {
  /** Time of the latest attempt. Confirm latencies count from this time, as in the simulator. */
  publishedUs: number;
  readonly firstPublishedUs: number;
  readonly publisher: string;
  readonly sequence: number;
  publishes: number;
  confirmedUs: number | null;
  isNacked: boolean;
  isReturned: boolean;
  /** Copies of the message, by queue. */
  readonly copies: Map<string, CopyTally>;
  /** The queues in which the final drain found it. */
  readonly drainedFrom: string[];
}

export interface TalliedDelivery {
  readonly timeUs: number;
  /** The time at which its message was first published. */
  readonly sentUs: number;
  readonly client: string;
  readonly isRedelivered: boolean;
  /** Shared by all deliveries of one message from one queue. */
  readonly copy: Readonly<CopyTally>;
}

interface CopyTally {
  deliveries: number;
  /** Deliveries that an idempotent consumer dropped. */
  dropped: number;
  isAcked: boolean;
}

const noClientMetrics = { published: 0, confirmed: 0, nacked: 0, returned: 0, delivered: 0, acked: 0 };
export type ClientMetrics = typeof noClientMetrics;

export const noQueueMetrics = { delivered: 0, drained_deliveries: 0, duplicated: 0 };
export type QueueMetrics = typeof noQueueMetrics;

/** The metrics of a run, named as in the result format. */
export type TalliedCounts = Readonly<Record<string, number>>;

export class MessageTally {
  private readonly messages = new Map<string, TalliedMessage>();
  private readonly queues = new Map<string, QueueMetrics>();
  /** Deliveries and acknowledgements, by client. */
  private readonly taken = new Map<string, { delivered: number; acked: number }>();
  /** Greatest sequence number delivered from a queue, by queue and publisher. */
  private readonly highest = new Map<string, number>();
  private readonly deliveries = new Map<string, TalliedDelivery[]>();
  private readonly lastDisconnectsUs = new Map<string, number>();
  /** Publishers that have had a turn. The first comes before any connection can be open, so it is no refusal. */
  private readonly started = new Set<string>();
  private unsent = 0;
  private skipped = 0;
  private redelivered = 0;
  private delivered = 0;
  private acked = 0;
  private deliveredAfterAck = 0;
  private outOfOrder = 0;
  private drained = 0;

  add(event: WorkloadEvent): void {
    if (event.kind === 'publish_skipped') this.skipped += 1;
    if (event.kind === 'publish_skipped' && this.started.has(event.client)) this.unsent += 1;
    if (event.kind === 'publish_skipped' || event.kind === 'published') this.started.add(event.client);
    if (event.kind === 'connection_lost' || event.kind === 'channel_lost')
      this.lastDisconnectsUs.set(event.client, event.timeUs);
    if (!('message' in event)) return;
    if (event.kind === 'published') return this.publish(event.message, event.timeUs);
    const message = this.messages.get(event.message.id);
    if (message === undefined) return;
    switch (event.kind) {
      case 'confirmed':
        message.confirmedUs ??= event.timeUs;
        break;
      case 'nacked':
        message.isNacked = true;
        break;
      case 'returned':
        message.isReturned = true;
        break;
      case 'rolled_back':
        break;
      case 'delivered':
        this.takenBy(event.client).delivered += 1;
        if (event.isRedelivered) this.redelivered += 1;
        this.deliver(message, event.message.sequence, event.queue);
        getOrInsert(this.deliveries, event.queue, () => []).push({
          timeUs: event.timeUs,
          sentUs: message.firstPublishedUs,
          client: event.client,
          isRedelivered: event.isRedelivered,
          copy: message.copies.get(event.queue)!,
        });
        break;
      case 'acked':
        this.acknowledge(message.copies.get(event.queue), event.client);
        break;
      case 'dropped': {
        const copy = message.copies.get(event.queue);
        if (copy !== undefined) copy.dropped += 1;
        break;
      }
      case 'drained':
        this.drained += 1;
        this.getQueueMetrics(event.queue).drained_deliveries += 1;
        message.drainedFrom.push(event.queue);
        break;
    }
  }

  private publish({ id, publisher, sequence }: ClientMessage, timeUs: number): void {
    const message = this.messages.get(id);
    if (message === undefined) this.messages.set(id, createMessage(publisher, sequence, timeUs));
    else {
      message.publishes += 1;
      if (message.confirmedUs === null) message.publishedUs = timeUs;
    }
  }

  private acknowledge(copy: CopyTally | undefined, client: string): void {
    if (copy === undefined) return;
    this.takenBy(client).acked += 1;
    this.acked += 1;
    copy.isAcked = true;
  }

  private deliver({ publisher, copies }: TalliedMessage, sequence: number, queue: string): void {
    const copy = getOrInsert(copies, queue, () => ({ deliveries: 0, dropped: 0, isAcked: false }));
    this.delivered += 1;
    this.getQueueMetrics(queue).delivered += 1;
    if (copy.isAcked) this.deliveredAfterAck += 1;
    copy.deliveries += 1;
    if (copy.deliveries > 1) return;
    const key = JSON.stringify([queue, publisher]);
    if (sequence < (this.highest.get(key) ?? 0)) this.outOfOrder += 1;
    else this.highest.set(key, sequence);
  }

  /** In the order of their first publishes. */
  listMessages(): readonly Readonly<TalliedMessage>[] {
    return [...this.messages.values()];
  }

  listDeliveries(queue: string): readonly TalliedDelivery[] {
    return this.deliveries.get(queue) ?? [];
  }

  /** -1 if the client never lost a connection. */
  getLastDisconnectUs(client: string): number {
    return this.lastDisconnectsUs.get(client) ?? -1;
  }

  countUnsent(): number {
    return this.unsent;
  }

  summarise(): TalliedCounts {
    const all = [...this.messages.values()];
    const count = (is: (message: TalliedMessage) => boolean): number => all.filter(is).length;
    return {
      published: all.length,
      publishes: all.reduce((sum, { publishes }) => sum + publishes, 0),
      skipped_while_disconnected: this.skipped,
      confirmed: count(({ confirmedUs }) => confirmedUs !== null),
      nacked: count(({ isNacked }) => isNacked),
      returned: count(({ isReturned }) => isReturned),
      delivered: this.delivered,
      delivered_unique: count(isDelivered),
      redelivered: this.redelivered,
      acked: this.acked,
      delivered_after_ack: this.deliveredAfterAck,
      duplicated: [...this.byQueue().values()].reduce((sum, { duplicated }) => sum + duplicated, 0),
      drained_deliveries: this.drained,
      confirmed_lost: count((one) => one.confirmedUs !== null && !one.isReturned && !isSeen(one)),
      unconfirmed_lost: count((one) => one.confirmedUs === null && !one.isReturned && !isSeen(one)),
      never_seen: count((one) => !isSeen(one)),
      delivered_out_of_order: this.outOfOrder,
    };
  }

  byClient(): ReadonlyMap<string, Readonly<ClientMetrics>> {
    const clients = new Map<string, ClientMetrics>();
    const of = (client: string): ClientMetrics =>
      getOrInsert(clients, client, () => ({ ...noClientMetrics }));
    for (const [client, { delivered, acked }] of this.taken) Object.assign(of(client), { delivered, acked });
    for (const { publisher, confirmedUs, isNacked, isReturned } of this.messages.values()) {
      const metrics = of(publisher);
      metrics.published += 1;
      if (confirmedUs !== null) metrics.confirmed += 1;
      if (isNacked) metrics.nacked += 1;
      if (isReturned) metrics.returned += 1;
    }
    return clients;
  }

  byQueue(): ReadonlyMap<string, Readonly<QueueMetrics>> {
    const queues = new Map([...this.queues].map(([name, metrics]) => [name, { ...metrics, duplicated: 0 }]));
    for (const { copies } of this.messages.values())
      for (const [queue, { deliveries, dropped }] of copies)
        if (deliveries - dropped > 1) queues.get(queue)!.duplicated += 1;
    return queues;
  }

  /** Times from publish to confirm in seconds, ascending. */
  confirmLatencies(): readonly number[] {
    return [...this.messages.values()]
      .flatMap(({ publishedUs, confirmedUs }) => (confirmedUs === null ? [] : [confirmedUs - publishedUs]))
      .toSorted((a, b) => a - b)
      .map((us) => us / 1_000_000);
  }

  private takenBy(client: string): { delivered: number; acked: number } {
    return getOrInsert(this.taken, client, () => ({ delivered: 0, acked: 0 }));
  }

  private getQueueMetrics(queue: string): QueueMetrics {
    return getOrInsert(this.queues, queue, () => ({ ...noQueueMetrics }));
  }
}

function createMessage(publisher: string, sequence: number, publishedUs: number): TalliedMessage {
  const fate = { confirmedUs: null, isNacked: false, isReturned: false, drainedFrom: [] };
  return {
    publisher,
    sequence,
    publishedUs,
    firstPublishedUs: publishedUs,
    publishes: 1,
    ...fate,
    copies: new Map(),
  };
}

export function isSeen(message: TalliedMessage): boolean {
  return message.drainedFrom.length > 0 || isDelivered(message);
}

function isDelivered({ copies }: TalliedMessage): boolean {
  return [...copies.values()].some(({ deliveries }) => deliveries > 0);
}
