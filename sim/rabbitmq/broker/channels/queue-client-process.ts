/**
 * A process that publishes to queues and consumes from them for a client: a channel, or the process of another
 * protocol. It has one client for each queue type that it has used (the state of `rabbit_queue_type`), and translates
 * what these report into its protocol.
 *
 * Work that takes longer than a moment is an operation. During an operation the process takes nothing from its mailbox.
 */
import { rulesByName } from '../../../catalog/rules/registry.ts';
import { inTurn } from '../../../kernel/callbacks.ts';
import { RingQueue } from '../../../kernel/ring-queue.ts';
import { ErlangProcess } from '../../../world/erlang/erlang-process.ts';
import type { ExitReason, Message } from '../../../world/erlang/message.ts';
import { recordRouted } from '../../../world/records/message-path.ts';
import type { BrokerNode } from '../broker-node.ts';
import type { ChannelMailbox } from '../channel-messages.ts';
import type { NodeContext } from '../node-context.ts';
import { getQueueType } from '../queue-facts.ts';
import { QueuePort, type QueueEvents } from './queue-port.ts';
import type { QueueRecord } from '../queue-record.ts';
import type { Delivery, FromQueue, QueueClient } from '../queue-type.ts';
import type { Route } from '../routing/router.ts';
import { heldByQueue } from '../../../world/records/announcements.ts';

const { BRK_74 } = rulesByName;

export abstract class QueueClientProcess<Mailbox extends Message> extends ErlangProcess<Mailbox | FromQueue> {
  readonly context: NodeContext;
  readonly process: ErlangProcess<FromQueue> = this;
  /** Receives what the queues report. */
  protected abstract readonly queueEvents: QueueEvents;
  protected readonly ports: QueuePort[] = [];
  private operating = false;
  /** Operations that were requested while another one was running. */
  private readonly pending = new RingQueue<() => void>();
  private exitAfterOperation: ExitReason | undefined;

  constructor(
    readonly node: BrokerNode,
    name: string,
  ) {
    super(node.context.vm, name);
    this.context = node.context;
  }

  /** Returns whether a queue has run out of credit. */
  get slowedDown(): boolean {
    return this.ports.some((port) => port.hold !== null);
  }

  /** Names the queue that has been out of credit for longest, if there is one. */
  announceHold(): void {
    const [first] = this.ports.flatMap(({ hold }) => hold ?? []).toSorted((a, b) => a.sinceUs - b.sinceUs);
    if (first === undefined) return;
    const { journal, nowUs } = this.vm.simulation;
    journal.announce(heldByQueue, {
      queue: this.context.queueId(first.queue),
      elapsedUs: nowUs - first.sinceUs,
    });
  }

  get usesClassicQueue(): boolean {
    return this.ports.some(({ type }) => type.name === 'classic');
  }

  // --- operations ---------------------------------------------------------------------------------------------

  /** Runs an operation until `end`. */
  protected operate(start: () => void): void {
    if (this.operating) return this.pending.push(start);
    this.operating = true;
    this.suspend();
    start();
  }

  /**
   * Called after each call or sleep of this process. An operation consists of several calls and sleeps. The process
   * takes nothing from its mailbox until the whole operation has ended.
   */
  override resume(): void {
    if (this.operating) return;
    super.resume();
    if (this.exitAfterOperation !== undefined) this.shutdown(this.exitAfterOperation);
  }

  /** Ends the present operation. */
  end(): void {
    if (!this.alive) return;
    this.operating = false;
    const next = this.pending.shift();
    if (this.exitAfterOperation !== undefined) this.exit(this.exitAfterOperation);
    else if (next !== undefined) this.operate(next);
    else this.resume();
  }

  /** Exits now and returns true, or else after the running operation or call. */
  protected exitWhenFree(reason: ExitReason): boolean {
    const isFree = !this.operating && !this.isSuspended;
    if (isFree) this.exit(reason);
    else this.exitAfterOperation = reason;
    return isFree;
  }

  // --- queue clients ------------------------------------------------------------------------------------------

  /** Hands a message to the client of each queue type on its route, which sends it to the queues. */
  dispatch({ nameIds, groups }: Route, delivery: Delivery): void {
    const { journal } = this.vm.simulation;
    const { nodeId } = this.node;
    for (let i = 0; i < nameIds.length; i += 1) recordRouted(journal, delivery.message, nameIds[i]!, nodeId);
    if (groups.length === 1) return this.handOver(groups, 0, delivery);
    for (const { queues } of groups) {
      const client = this.getQueueClient(queues[0]!);
      if (client.prepare !== undefined)
        for (const queue of queues) this.whenFree(() => client.prepare!(queue));
    }
    this.whenFree(() => this.handOver(groups, 0, delivery));
  }

  /** A client may have to register with its queues first. The clients after it wait for that. */
  private handOver(groups: Route['groups'], index: number, delivery: Delivery): void {
    const { queues } = groups[index]!;
    this.getQueueClient(queues[0]!).deliver(queues, delivery);
    if (index + 1 < groups.length) this.whenFree(() => this.handOver(groups, index + 1, delivery));
  }

  /** Offers a message to the clients of the queue types. Returns false if it is for none of them. */
  protected passToQueueClients(message: ChannelMailbox): boolean {
    const { ports } = this;
    for (let i = 0; i < ports.length; i += 1) if (ports[i]!.client.handleMessage(message)) return true;
    return false;
  }

  /** Notifies the queues that the process closes, one queue type after the other. */
  protected closeQueueClients(done: () => void): void {
    inTurn(this.ports, ({ client }, next) => client.close(next), done);
  }

  getQueueClient(record: QueueRecord): QueueClient {
    const { ports } = this;
    for (let i = 0; i < ports.length; i += 1)
      if (ports[i]!.type.name === record.type) return ports[i]!.client;
    const port = new QueuePort(
      this.context,
      this.process,
      this.queueEvents,
      getQueueType(this.context, record),
    );
    ports.push(port);
    return port.client;
  }

  /** The port that has state for a queue of this name. The state may be that of a deleted queue (BRK-74). */
  findPort(queue: string): QueuePort | undefined {
    return this.ports.find(({ client }) => client.hasState?.(queue) === true);
  }

  /** True if there is state for a deleted queue of this name and of another type. Using it crashes (BRK-74). */
  hasForeignState({ name, type }: QueueRecord): boolean {
    const { ports } = this;
    for (let i = 0; i < ports.length; i += 1) {
      if (ports[i]!.type.name === type || ports[i]!.client.hasState?.(name) !== true) continue;
      this.vm.markRule(BRK_74);
      return true;
    }
    return false;
  }

  /** The client that gets the settlement of a delivery: its own, unless a queue of another type has taken the name. */
  findSettler(own: QueueClient, queue: string): QueueClient {
    return this.ports.length === 1 ? own : (this.findPort(queue)?.client ?? own);
  }

  /** Notifies the queues that the socket has room again and the writer has written its backlog. */
  writerGoesOn(): void {
    this.deliverUrgent(() => {
      for (const { client } of this.ports) client.writerGoesOn?.();
    });
  }
}
