/**
 * One fast-forwarded period. The publishers are held, backlogs are taken out of their queues, and the cluster idles
 * with all its timers running. Each step records the traffic of the time that has just passed.
 */
import { getOrInsert } from '../../../kernel/get-or-insert.ts';
import { Priority, type Simulation } from '../../../kernel/virtual-clock.ts';
import type { HostResources } from '../../../world/erlang/resources.ts';
import { BasicMessage } from '../../../rabbitmq/broker/amqp/basic-message.ts';
import { bulkConfirmed, bulkFollowed, bulkPublished } from '../../../world/records/bulk.ts';
import type { MessageRun } from '../../../rabbitmq/queues/shared/backlog.ts';
import type { ClientId, QueueId } from '../../../world/records/names.ts';
import type { StartingBacklogs } from '../backlogs.ts';
import { BulkQueue, type BulkQueueParts, selectRoots, type TraceRoots } from './bulk-queue.ts';
import type { ConsumerLoad } from './consumer-load.ts';
import { Latencies } from './sampling.ts';
import type { SteadyFlow, SteadyPublisher } from './steady-flow.ts';
import type { PublisherTraffic } from './traffic.ts';

/** Consecutive messages of a publisher or a service. */
interface BulkOutput {
  readonly publisher: ClientId;
  readonly sequence: number;
  readonly messages: number;
  readonly roots: TraceRoots | null;
  readonly createMessage: (sequence: number, serial: number) => BasicMessage;
}

export class BulkPeriod {
  /** Messages that were published in bulk. */
  published = 0;
  private readonly queues: ReadonlyMap<number, BulkQueue>;
  private readonly confirmLatencies = new Map<PublisherTraffic, Latencies>();
  private steppedUs: number;
  /** The length of the present step. */
  private elapsedUs = 0;

  /** Holds the publishers. Times count from the start of the scenario. */
  constructor(
    private readonly simulation: Simulation,
    private readonly backlogs: StartingBacklogs,
    private readonly flow: SteadyFlow,
    private readonly accounts: readonly HostResources[],
    readonly fromUs: number,
    /** The planned end. The period ends earlier if a node comes close to a limit. */
    public untilUs: number,
  ) {
    const { journal } = simulation;
    const parts: BulkQueueParts = { journal, backlogs, handled: (...handled) => this.forward(...handled) };
    this.steppedUs = fromUs;
    this.queues = new Map(
      flow.queues.map((queue) => {
        const replicas = accounts.flatMap((account) => account.findReplica(journal.text(queue.id)) ?? []);
        return [queue.id, new BulkQueue(parts, queue, replicas)];
      }),
    );
    for (const account of accounts) account.isInBulk = true;
    for (const { client } of flow.publishers) client.turns.hold();
  }

  /** True if every changing backlog is out of its queue, and every stream at rest, so that steps can begin. */
  get hasBacklogs(): boolean {
    for (const { isReady } of this.queues.values()) if (!isReady) return false;
    return true;
  }

  /** True if this queue's messages are computed, and a simulated one would be out of place among them. */
  holds(queue: number): boolean {
    return this.queues.get(queue)?.isTaken === true;
  }

  /** Call once the last exact publishes have reached their queues. */
  takeBacklogs(nowUs: () => number): void {
    for (const queue of this.queues.values()) queue.take(nowUs, this.untilUs);
  }

  step(nowUs: number): void {
    this.elapsedUs = nowUs - this.steppedUs;
    this.steppedUs = nowUs;
    for (const publisher of this.flow.publishers) this.takeTurns(publisher);
    for (const queue of this.queues.values()) queue.serve(nowUs);
    // Computed messages would have filled the last simulated batch.
    for (const { client, lane } of this.flow.batchCycles) client.closeBatch(lane);
  }

  /** Returns the backlogs to their queues, and lets the publishers continue. */
  end(): void {
    const { simulation, flow } = this;
    for (const queue of this.queues.values()) queue.end();
    for (const account of this.accounts) account.isInBulk = false;
    for (const { client } of flow.publishers) client.turns.resume();
    // The next batch began with computed messages. It closes on time, so that later faults meet the same batches.
    for (const { client, lane, lastUs, cycleUs } of flow.batchCycles) {
      const leftUs = cycleUs - ((simulation.nowUs - lastUs) % cycleUs);
      simulation.after(Math.ceil(leftUs), Priority.timer, () => client.closeBatch(lane));
    }
  }

  private takeTurns({ client, traffic }: SteadyPublisher): void {
    const { sequence, messages } = client.takeHeldTurns();
    if (messages === 0) return;
    const roots = client.spec.trace === true ? { publisher: client.id, sequence, stride: 1 } : null;
    const createMessage: BulkOutput['createMessage'] = (...numbers) => client.getMessage(...numbers);
    this.publish({ publisher: client.id, sequence, messages, roots, createMessage }, traffic);
  }

  /** A service publishes one message for each that it has handled, which continues its trace or begins one. */
  private forward(
    { client, spec }: ConsumerLoad,
    queue: QueueId,
    inputs: MessageRun,
    causes: TraceRoots | null,
  ): void {
    if (spec.publish === undefined) return;
    const { exchange, routingKeys, persistent, bodyBytes } = spec.publish;
    const publisher = client.id;
    const { first: cause, count: messages, stride } = inputs;
    const sequence = client.numberOutputs(messages);
    const message = { publisher, sequence };
    this.simulation.journal.announce(bulkFollowed, {
      workload: publisher,
      message,
      cause,
      messages,
      stride,
      queue,
    });
    const roots = causes ?? { publisher, sequence, stride: 1 };
    const createMessage: BulkOutput['createMessage'] = (own, serial) => {
      const routingKey = routingKeys[(own - 1) % routingKeys.length]!;
      return new BasicMessage(publisher, own, exchange, routingKey, { persistent }, bodyBytes, serial);
    };
    this.publish({ publisher, sequence, messages, roots, createMessage }, this.flow.services.get(publisher)!);
  }

  private publish(output: BulkOutput, traffic: PublisherTraffic): void {
    const { journal } = this.simulation;
    const { publisher, sequence, messages, roots } = output;
    const { confirmLatenciesUs } = traffic;
    const lanes = traffic.lanes.size;
    this.published += messages;
    journal.record(bulkPublished, {
      workload: publisher,
      message: output,
      messages,
      elapsedUs: this.elapsedUs,
    });
    if (confirmLatenciesUs.length > 0) {
      const latencies = getOrInsert(this.confirmLatencies, traffic, () => new Latencies(confirmLatenciesUs));
      journal.record(bulkConfirmed, { message: output, messages, latencyUs: latencies.next() });
    }
    for (let nth = 0; nth < Math.min(lanes, messages); nth += 1) {
      const count = Math.ceil((messages - nth) / lanes);
      const first = output.createMessage(sequence + nth, this.backlogs.serials(count));
      for (const queue of traffic.lanes.get((sequence + nth) % lanes)!)
        this.queues
          .get(queue)!
          .receive({ first, count, stride: lanes }, roots && selectRoots(roots, nth, lanes));
    }
  }
}
