/** Measures exactly simulated traffic, window by window. Everything is keyed by the journal's numbers for names. */
import { getOrInsert } from '../../../kernel/get-or-insert.ts';
import type { Journal } from '../../../kernel/journal.ts';
import { acked, confirmed, delivered, published, routed, worked } from '../../../world/records/messages.ts';
import { ConsumerLoad } from './consumer-load.ts';

export class PublisherTraffic {
  published = 0;
  readonly confirmLatenciesUs: number[] = [];
  /** The queues that each lane reached. A lane is the messages with the same routing key and headers. */
  readonly lanes = new Map<number, Set<number>>();
}

export class QueueTraffic {
  routed = 0;
  delivered = 0;
  /** Deliveries that came after a later message of the same publisher. */
  late = 0;
  /** The same two numbers for each publisher. */
  readonly publishers = new Map<number, { routed: number; delivered: number }>();
  /** Deliveries by consumer. */
  readonly consumers = new Map<number, number>();
  /** From publish to the end of processing, for messages that were published since the last disturbance. */
  readonly latenciesUs: number[] = [];

  publisher(name: number): { routed: number; delivered: number } {
    return getOrInsert(this.publishers, name, () => ({ routed: 0, delivered: 0 }));
  }
}

type MeteredConsumer = Pick<ConsumerLoad, 'client' | 'spec'>;

export class TrafficWindow {
  readonly publishers = new Map<number, PublisherTraffic>();
  readonly queues = new Map<number, QueueTraffic>();
  readonly consumers: ReadonlyMap<number, ConsumerLoad>;
  seconds = 0;

  constructor(
    readonly fromUs: number,
    consumers: readonly MeteredConsumer[],
  ) {
    this.consumers = new Map(
      consumers.map(({ client, spec }) => [client.id, new ConsumerLoad(client, spec)]),
    );
  }

  /** Brings the measurement up to date. */
  extend(untilUs: number): void {
    this.seconds = (untilUs - this.fromUs) / 1_000_000;
    for (const load of this.consumers.values()) load.update(this.seconds);
  }

  publisher(name: number): PublisherTraffic {
    return getOrInsert(this.publishers, name, () => new PublisherTraffic());
  }

  queue(name: number): QueueTraffic {
    return getOrInsert(this.queues, name, () => new QueueTraffic());
  }
}

/** Latencies that a window keeps for each publisher and queue. */
const SAMPLES_MAX = 20_000;
/** Publish times that are kept for each publisher; a power of two. */
const RECENT = 4_096;

class RecentPublishes {
  private readonly sequences = new Int32Array(RECENT);
  private readonly timesUs = new Float64Array(RECENT);

  note(sequence: number, timeUs: number): void {
    this.sequences[sequence & (RECENT - 1)] = sequence;
    this.timesUs[sequence & (RECENT - 1)] = timeUs;
  }

  sample(latenciesUs: number[], sequence: number, timeUs: number): void {
    const slot = sequence & (RECENT - 1);
    if (this.sequences[slot] === sequence && latenciesUs.length < SAMPLES_MAX)
      latenciesUs.push(timeUs - this.timesUs[slot]!);
  }
}

export class TrafficMeter {
  current: TrafficWindow;
  /** The window before `current`; null if there was none since the last disturbance. */
  previous: TrafficWindow | null = null;
  private readonly recent = new Map<number, RecentPublishes>();
  /** The highest sequence number delivered, by queue and publisher. */
  private readonly highest = new Map<number, Map<number, number>>();

  /** `countLanes` returns the number of lanes of a publisher. */
  constructor(
    journal: Journal,
    countLanes: (publisher: number) => number,
    private readonly consumers: readonly MeteredConsumer[],
  ) {
    this.current = new TrafficWindow(0, consumers);
    journal.on(published, ({ timeUs, publisher, sequence }) => {
      this.current.publisher(publisher).published += 1;
      getOrInsert(this.recent, publisher, () => new RecentPublishes()).note(sequence, timeUs);
    });
    journal.on(confirmed, ({ timeUs, publisher, sequence }) =>
      this.recent
        .get(publisher)
        ?.sample(this.current.publisher(publisher).confirmLatenciesUs, sequence, timeUs),
    );
    journal.on(routed, ({ publisher, sequence, queue }) => {
      const { lanes } = this.current.publisher(publisher);
      getOrInsert(lanes, sequence % countLanes(publisher), () => new Set<number>()).add(queue);
      const traffic = this.current.queue(queue);
      traffic.routed += 1;
      traffic.publisher(publisher).routed += 1;
    });
    journal.on(delivered, ({ workload, publisher, sequence, queue }) => {
      const traffic = this.current.queue(queue);
      const load = this.current.consumers.get(workload);
      if (load !== undefined) load.delivered += 1;
      traffic.delivered += 1;
      traffic.publisher(publisher).delivered += 1;
      traffic.consumers.set(workload, (traffic.consumers.get(workload) ?? 0) + 1);
      const highest = getOrInsert(this.highest, queue, () => new Map<number, number>());
      if (sequence < (highest.get(publisher) ?? 0)) traffic.late += 1;
      else highest.set(publisher, sequence);
    });
    for (const type of [acked, worked])
      journal.on(type, ({ timeUs, workload, publisher, sequence, queue }) => {
        // As in the ledger, the acknowledgement ends a message's latency if there is one.
        if (type === worked && this.current.consumers.get(workload)?.spec.ack === 'manual') return;
        this.recent.get(publisher)?.sample(this.current.queue(queue).latenciesUs, sequence, timeUs);
      });
  }

  /** Starts the next window, and keeps the current one for comparison. */
  next(nowUs: number): void {
    this.previous = this.current;
    this.current = new TrafficWindow(nowUs, this.consumers);
  }

  /** Forgets all measurements. */
  restart(nowUs: number): void {
    this.previous = null;
    this.current = new TrafficWindow(nowUs, this.consumers);
  }
}
