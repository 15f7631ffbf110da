/** One queue or stream during a bulk period: where its computed messages wait, and which consumers get them. */
import type { Journal } from '../../../kernel/journal.ts';
import { findTraceRoot } from '../../../clients/trace.ts';
import type { BulkReplica } from '../../../world/erlang/resources.ts';
import { Backlog, type MessageRun, getNthMessage } from '../../../rabbitmq/queues/shared/backlog.ts';
import { traced } from '../../../world/records/applications.ts';
import {
  bulkDelivered,
  bulkRefilling,
  bulkRouted,
  bulkStored,
  bulkTraced,
} from '../../../world/records/bulk.ts';
import { queueDepth } from '../../../world/records/cluster.ts';
import { deduplicated } from '../../../world/records/messages.ts';
import {
  recordAcked,
  recordCopyFinished,
  recordCopyTaken,
  recordDelivered,
} from '../../../world/records/message-path.ts';
import type { QueueId } from '../../../world/records/names.ts';
import type { StartingBacklogs } from '../backlogs.ts';
import type { StreamHolder } from '../stream-holder.ts';
import type { ConsumerLoad } from './consumer-load.ts';
import { Latencies, Quota } from './sampling.ts';
import type { SteadyQueue } from './steady-flow.ts';
import { SECOND_US } from '../../../time.ts';

/** The messages with which the traces of a run's messages began, in the same order. */
export interface TraceRoots {
  readonly publisher: number;
  readonly sequence: number;
  readonly stride: number;
}

/** Every `step`th root, beginning with the `nth`. */
export function selectRoots(roots: TraceRoots, nth: number, step = 1): TraceRoots {
  const { publisher, sequence, stride } = roots;
  return { publisher, sequence: sequence + nth * stride, stride: stride * step };
}

export interface BulkQueueParts {
  readonly journal: Journal;
  readonly backlogs: StartingBacklogs;
  /** Called when a consumer has handled messages, so that a service can publish its outputs. */
  readonly handled: (
    consumer: ConsumerLoad,
    queue: QueueId,
    inputs: MessageRun,
    roots: TraceRoots | null,
  ) => void;
}

export class BulkQueue {
  /** The ready messages while they are out of the queue. */
  private waiting: Backlog | null = null;
  /** True once the simulated messages are out of the way. A publish that arrives then would overtake computed ones. */
  isTaken = false;
  private outPerSecond = 0;
  private servedUntilUs = 0;
  /** Out-of-order deliveries for each computed delivery. */
  private lateShare: number;
  private readonly latencies: Latencies;
  private readonly out = new Quota();
  private readonly late = new Quota();
  /** Consumers in the order of their shares, each with a quota of what the earlier ones leave. */
  private readonly consumers: readonly { load: ConsumerLoad; share: number; quota: Quota }[];

  constructor(
    private readonly parts: BulkQueueParts,
    private readonly steady: SteadyQueue,
    /** The queue's replicas, as the accounts of their nodes know them. */
    private readonly replicas: readonly BulkReplica[],
  ) {
    const { latenciesUs, late, delivered: all } = steady.traffic;
    this.latencies = new Latencies(latenciesUs);
    // Each consumer of a stream gets the messages in order, however far ahead the others are.
    this.lateShare = steady.stream === null ? late / all : 0;
    this.consumers = steady.consumers.map(({ load, perSecond }, nth, consumers) => {
      const left = consumers.slice(nth).reduce((sum, each) => sum + each.perSecond, 0);
      return { load, share: perSecond / left, quota: new Quota() };
    });
    for (const replica of replicas) replica.beginBulk();
  }

  get isReady(): boolean {
    return this.isTaken || (this.steady.backlog ?? this.steady.stream) === null;
  }

  /** The consumers' prefetched messages stay exact, and are replaced at the end. Computed deliveries follow them. */
  take(nowUs: () => number, untilUs: number): void {
    const { backlog, stream } = this.steady;
    if (stream !== null) this.isTaken = stream.holder.lag === 0;
    backlog?.leader.take((waiting) => {
      if (waiting === null) return;
      const { outPerSecond, unacknowledged } = backlog;
      this.isTaken = true;
      this.waiting = waiting;
      const due = (outPerSecond * (untilUs - nowUs())) / SECOND_US;
      if (due <= unacknowledged) return;
      this.outPerSecond = outPerSecond;
      this.servedUntilUs = nowUs() + (unacknowledged * SECOND_US) / outPerSecond;
      // The replacements arrive in batches, whose order means nothing. The computed deliveries take their share.
      this.lateShare *= due / (due - unacknowledged);
    });
  }

  end(): void {
    const { id, backlog } = this.steady;
    if (this.waiting !== null && backlog !== null) {
      if (this.outPerSecond > 0)
        this.parts.journal.record(bulkRefilling, { queue: id, messages: backlog.unacknowledged });
      backlog.leader.put(this.waiting);
    }
    for (const replica of this.replicas) replica.endBulk();
  }

  receive(run: MessageRun, roots: TraceRoots | null): void {
    const { id, backlog, stream } = this.steady;
    const { first, count, stride } = run;
    this.parts.journal.record(bulkRouted, { message: first, messages: count, stride, queue: id });
    if (stream !== null) return this.append(run, stream.holder);
    for (const replica of this.replicas) replica.add(first, count);
    if (backlog === null) return this.distribute(run, roots);
    this.recordStored(run, backlog.members);
    this.waiting!.push(run);
  }

  /** Lets the consumers work on the backlog up to now. */
  serve(nowUs: number): void {
    const { waiting } = this;
    if (waiting === null) return;
    const elapsedUs = Math.max(0, nowUs - this.servedUntilUs);
    this.servedUntilUs += elapsedUs;
    let due = this.out.take((this.outPerSecond * elapsedUs) / SECOND_US);
    while (due > 0 && waiting.length > 0) {
      const run = waiting.shiftRun(due);
      // A message with a trace was simulated, and is a run of its own.
      const root = run.count === 1 ? findTraceRoot(run.first.properties.headers) : null;
      due -= run.count;
      this.distribute(run, root && { ...root, stride: 1 });
    }
    const { leader, unacknowledged } = this.steady.backlog!;
    this.recordDepth(leader.node, leader.ready + waiting.length, unacknowledged);
  }

  /** Every consumer of a stream reads every message. */
  private append(run: MessageRun, stream: StreamHolder): void {
    const messages = new Backlog();
    messages.push(run);
    stream.append(messages.messages());
    this.recordStored(run, stream.nodes);
    this.recordDepth(stream.nodes[0]!, stream.length, 0);
    for (const { load } of this.consumers) this.deliver(run, load, null);
  }

  private distribute(run: MessageRun, roots: TraceRoots | null): void {
    for (const replica of this.replicas) replica.remove(run.first, run.count);
    let done = 0;
    for (const { load, share, quota } of this.consumers) {
      const count = Math.min(run.count - done, quota.take(share * (run.count - done)));
      if (count === 0) continue;
      const part = { first: getNthMessage(run, done), count, stride: run.stride };
      const rootsOfPart = roots && selectRoots(roots, done);
      if (this.waiting !== null && this.parts.backlogs.hasRepublished(part))
        this.deliverSingly(part, load, rootsOfPart);
      else this.deliver(part, load, rootsOfPart);
      done += count;
    }
  }

  private deliver(run: MessageRun, load: ConsumerLoad, roots: TraceRoots | null): void {
    const { journal, handled } = this.parts;
    const { id } = this.steady;
    const { first, count, stride } = run;
    const client = load.client.id;
    const latencyUs = this.waiting === null ? this.latencies.next() : -1;
    const late = this.late.take(count * this.lateShare);
    journal.record(bulkDelivered, {
      workload: client,
      message: first,
      messages: count,
      stride,
      queue: id,
      latencyUs,
      late,
    });
    if (roots !== null)
      journal.record(bulkTraced, { workload: client, message: roots, messages: count, stride: roots.stride });
    load.client.receiveInBulk(id, run);
    handled(load, id, run, roots);
  }

  /** A message that was published twice may be a duplicate, which only the ordinary records can express. */
  private deliverSingly(run: MessageRun, load: ConsumerLoad, roots: TraceRoots | null): void {
    const { journal, handled } = this.parts;
    const { id, backlog } = this.steady;
    const { client } = load;
    const node = journal.intern(backlog!.leader.node);
    for (let nth = 0; nth < run.count; nth += 1) {
      const message = getNthMessage(run, nth);
      const isRepeat = client.hasHandled(message, id);
      recordCopyTaken(journal, message, id, node, false, false);
      recordDelivered(journal, client.id, message, id, node, false);
      if (roots !== null) journal.record(traced, { workload: client.id, message: roots });
      if (isRepeat) journal.record(deduplicated, { workload: client.id, message, queue: id });
      recordAcked(journal, client.id, message, id);
      recordCopyFinished(journal, message, id, node);
      client.receiveInBulk(id, { first: message, count: 1, stride: 1 });
      if (!isRepeat) handled(load, id, { first: message, count: 1, stride: 1 }, roots);
    }
  }

  private recordStored({ first, count, stride }: MessageRun, nodes: readonly string[]): void {
    const { journal } = this.parts;
    const { id } = this.steady;
    for (const node of nodes)
      journal.record(bulkStored, { message: first, messages: count, stride, queue: id, node });
  }

  private recordDepth(node: string, ready: number, unacknowledged: number): void {
    const { journal } = this.parts;
    journal.record(queueDepth, { queue: this.steady.id, node, ready, unacknowledged });
  }
}
