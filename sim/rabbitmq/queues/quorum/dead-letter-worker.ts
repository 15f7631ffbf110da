/**
 * The worker of a quorum queue that keeps its dead letters (`rabbit_fifo_dlx_worker`, QQ-25): one process beside the
 * leader. It takes up to 32 dead letters at a time and publishes each to the queues that the dead-letter exchange
 * routes to, like a channel with confirms. When all of them have confirmed, the worker settles the dead letter. If
 * there is no exchange, no route, a refusal or no confirm, it tries again when a timer fires, after three minutes
 * unless configured.
 */
import type { BasicMessage } from '../../broker/amqp/basic-message.ts';
import { rabbitExchange } from '../../broker/routing/exchange.ts';
import {
  createDeadLetter,
  noteCycles,
  noteUnrouted,
  routeDeadLetter,
  readdressDeadLetter,
  sendDeadLetter,
  dropCycles,
} from '../../broker/policies/dead-letter.ts';
import type { NodeContext } from '../../broker/node-context.ts';
import { rabbitQueue, type QueueRecord } from '../../broker/queue-record.ts';
import { readQueueSettings, type DeadLetterTarget } from '../../broker/policies/queue-settings.ts';
import { getQueueType } from '../../broker/queue-facts.ts';
import type { ChannelPort, FromQueue, QueueClient } from '../../broker/queue-type.ts';
import { ErlangProcess } from '../../../world/erlang/erlang-process.ts';
import type { Incoming, Message, MonitorRef, Pid } from '../../../world/erlang/message.ts';
import type { Vm } from '../../../world/erlang/vm.ts';
import { getOrInsert } from '../../../kernel/get-or-insert.ts';
import type { EventHandle } from '../../../kernel/virtual-clock.ts';
import type { DeathReason } from '../../../world/records/messages.ts';
import { rulesByName } from '../../../catalog/rules/registry.ts';
import type { DeadLetterItem } from './dead-letters.ts';
import { processCommand } from '../../../world/raft/leader-calls.ts';
import type { RaftCommand } from '../../../world/raft/raft-messages.ts';
import type { FifoCommand } from './commands.ts';
import type { QuorumMachine } from './quorum-machine.ts';
import { toGroupName, toMemberName } from './queue-group.ts';

const { QQ_25, QQ_51 } = rulesByName;

/** `dead_letter_worker_consumer_prefetch`, and the default of `dead_letter_worker_publisher_confirm_timeout`. */
const PREFETCH = 32;
export const DEAD_LETTER_CONFIRM_TIMEOUT_US = 180_000_000;
/** Number of times that the worker asks the leader for dead letters, and the time to wait for each answer. */
const CHECKOUT_TRIES = 5;
const CHECKOUT_TIMEOUT_US = 60_000_000;
/** Processor time to publish one dead letter, the same as for a publish in a channel. */
const FORWARD_COST_US = 80;

/** Kept dead letters, from the leader to the worker on the same node. */
export interface DeadLetterDelivery extends Message {
  readonly type: 'dead_letter_delivery';
  /** The node of the member that sends the message. */
  readonly from: string;
  readonly items: readonly DeadLetterItem[];
}

/** Notifies the worker that the queue's settings have changed. */
export const LOOK_UP_TOPOLOGY: Message<'look_up_topology'> = { type: 'look_up_topology' };

const BEGIN: Message<'begin'> = { type: 'begin' };
const CONFIRM_TIMEOUT: Message<'confirm_timeout'> = { type: 'confirm_timeout' };

type DeadLetterMailbox =
  | DeadLetterDelivery
  | FromQueue
  | Message<'begin' | 'look_up_topology' | 'confirm_timeout'>;

export type DeadLetterWorkerPid = Pid<DeadLetterMailbox>;

/** A dead letter that is not confirmed by all its queues, or that could not be published. */
interface PendingDeadLetter {
  /** The number with which the dead letter is settled. */
  readonly id: number;
  readonly reason: DeathReason;
  letter: BasicMessage;
  /** Queues that have received the dead letter and have not answered. */
  unsettled: Set<string>;
  readonly rejected: Set<string>;
  readonly settled: Set<string>;
  /** Time of the last publish; null if the dead letter was never published. */
  publishedAtUs: number | null;
}

export class DeadLetterWorker extends ErlangProcess<DeadLetterMailbox> {
  private readonly leader: MonitorRef;
  /** The clients for the target queues: one for each queue type, as in a channel. */
  private readonly clients = new Map<string, QueueClient>();
  private readonly port: ChannelPort;
  private readonly confirmTimeoutUs: number;
  private target: DeadLetterTarget | null = null;
  private readonly pending = new Map<number, PendingDeadLetter>();
  private nextNumber = 1;
  private timer: EventHandle = 0;
  /** Numbers of dead letters that are settled at the end of the turn. */
  private done: number[] = [];

  private constructor(
    private readonly context: NodeContext,
    private readonly queue: string,
    private readonly node: string,
  ) {
    super(context.vm, `dead letters of ${queue}`);
    this.confirmTimeoutUs = context.config.deadLetterConfirmTimeoutUs ?? DEAD_LETTER_CONFIRM_TIMEOUT_US;
    this.leader = this.monitor(toMemberName(queue, node));
    this.port = {
      context,
      process: this,
      keepsPublishes: true,
      confirmed: (name, numbers) => numbers.forEach((number) => this.settled(name, number)),
      rejected: (name, numbers) => numbers.forEach((number) => this.rejected(name, number)),
      deleted: (name) => this.deleted(name),
      deliver: () => {},
      consumersLost: () => {},
      consumerTimedOut: () => {},
      flow: () => {},
      isWriterStalled: false,
    };
  }

  /** Starts or ends the worker after the member has changed its role. Only a leader has a worker. */
  static roleEntered(replica: QuorumMachine): void {
    const { state, member } = replica;
    const { workerPid } = state.deadLetters;
    if (!state.config.keepsDeadLetters) return;
    if (member.state.role === 'leader') DeadLetterWorker.ensure(replica);
    else if (workerPid !== null) DeadLetterWorker.end(member.vm, workerPid);
  }

  /** Starts a worker beside the leader, unless the queue's worker is alive on this node. */
  static ensure({ member, state, context, queue }: QuorumMachine): void {
    const { workerPid } = state.deadLetters;
    if (workerPid !== null && member.vm.isProcessAlive(workerPid)) return;
    member.vm.markRule(QQ_25);
    new DeadLetterWorker(context, queue, member.node).deliver(BEGIN);
  }

  /** Ends the worker if it runs on this node. Workers on other nodes have ended with their node, or are ended there. */
  static end(vm: Vm, worker: Pid): void {
    if (vm.isProcessAlive(worker)) worker.process.shutdown();
  }

  protected override costUs(message: Incoming<DeadLetterMailbox>): number {
    if (message.type !== 'dead_letter_delivery') return 0;
    return FORWARD_COST_US * message.items.length;
  }

  protected handleMessage(message: DeadLetterMailbox): void {
    switch (message.type) {
      case 'begin':
        return this.checkout(CHECKOUT_TRIES);
      case 'dead_letter_delivery': {
        const { from, items } = message;
        // Messages of a former leader on another node are ignored.
        if (from !== this.node) return;
        for (const item of items) this.whenFree(() => this.forward(item));
        break;
      }
      case 'look_up_topology':
        this.lookUpTopology();
        this.redeliver();
        break;
      case 'confirm_timeout':
        this.timer = 0;
        this.redeliver();
        break;
      default:
        if (message.type === 'DOWN' && message.ref === this.leader) return this.exit('normal');
        for (const client of this.clients.values()) if (client.handleMessage(message)) break;
    }
    this.whenFree(() => {
      this.settleDone();
      this.watch();
    });
  }

  /** Asks the member on this node for dead letters. If that member no longer leads, the worker crashes. */
  private checkout(triesLeft: number): void {
    const { queue, node } = this;
    const group = toGroupName(queue);
    const call = { caller: this, group, members: [node], timeoutUs: CHECKOUT_TIMEOUT_US };
    const command: FifoCommand = { kind: 'dead_letter_checkout', pid: this.pid, prefetch: PREFETCH };
    processCommand(call, command, (answer) => {
      if ('leader' in answer && answer.leader === node) this.lookUpTopology();
      else if ('leader' in answer || answer.nobody) this.crash();
      else if (triesLeft > 1) this.checkout(triesLeft - 1);
      else this.restart();
    });
  }

  private restart(): void {
    this.vm.markRule(QQ_51);
    new DeadLetterWorker(this.context, this.queue, this.node).deliver(BEGIN);
    this.crash();
  }

  private lookUpTopology(): void {
    const record = this.context.database.read(rabbitQueue, this.queue);
    if (record !== undefined) this.target = readQueueSettings(record).deadLetter;
  }

  // --- publishing --------------------------------------------------------------------------------------------

  private forward({ id, letter: { queued, reason } }: DeadLetterItem): void {
    const { context, target } = this;
    if (target === null) return;
    context.vm.markRule(QQ_25);
    const number = this.nextNumber;
    this.nextNumber += 1;
    const letter = createDeadLetter(context, queued.message, reason, target, this.queue);
    const { found } = routeDeadLetter(context, letter, target, this.queue, reason);
    if (found.length === 0) noteUnrouted(context, letter, target, this.queue, 'kept');
    const queues = dropCycles(context, found, letter, reason);
    noteCycles(context, letter, this.queue, found, queues, 'kept');
    const pending: PendingDeadLetter = {
      id,
      reason,
      letter,
      unsettled: new Set(queues.map(({ name }) => name)),
      rejected: new Set(),
      settled: new Set(),
      publishedAtUs: queues.length === 0 ? null : this.nowUs,
    };
    this.pending.set(number, pending);
    this.publish(number, pending, queues);
  }

  private publish(
    number: number,
    { letter, reason }: PendingDeadLetter,
    queues: readonly QueueRecord[],
  ): void {
    const { context, port, clients } = this;
    sendDeadLetter(context, letter, reason, this.queue, queues, (group) => {
      const type = getQueueType(context, group[0]!);
      const client = getOrInsert(clients, type.name, () => type.client(port));
      this.whenFree(() =>
        client.deliver(group, { message: letter, confirmNumber: number, mandatory: false }),
      );
    });
  }

  /** Publishes dead letters that are unsent or not confirmed in time. Without the exchange, nothing happens. */
  private redeliver(): void {
    const { context, target, nowUs } = this;
    if (target === null || context.database.read(rabbitExchange, target.exchange) === undefined) return;
    for (const [number, pending] of [...this.pending]) {
      const { publishedAtUs } = pending;
      if (publishedAtUs === null || publishedAtUs + this.confirmTimeoutUs <= nowUs)
        this.whenFree(() => this.redeliverOne(number, pending, target));
    }
  }

  /**
   * Publishes a dead letter again, to the queues that the exchange routes to now. Two kinds of queues are left out:
   * queues that have confirmed it, and quorum queues that have not answered, because their clients repeat the publish
   * themselves.
   */
  private redeliverOne(number: number, pending: PendingDeadLetter, target: DeadLetterTarget): void {
    const { context } = this;
    context.vm.markRule(QQ_25);
    const letter = readdressDeadLetter(context, pending.letter, target);
    const { found: routed } = routeDeadLetter(context, letter, target, this.queue, pending.reason);
    const { unsettled, settled } = pending;
    if (routed.length === 0 && settled.size > 0) return this.finish(number, pending);
    const open = routed.filter(({ name }) => !settled.has(name));
    const quiet = open.filter(({ name, type }) => type !== 'quorum' || !unsettled.has(name));
    const queues = dropCycles(context, quiet, letter, pending.reason);
    if (queues.length === 0) return;
    pending.letter = letter;
    pending.unsettled = new Set(open.map(({ name }) => name));
    pending.rejected.clear();
    pending.publishedAtUs = this.nowUs;
    this.publish(number, pending, queues);
  }

  // --- answers of queues -------------------------------------------------------------------------------------

  private settled(queue: string, number: number): void {
    const pending = this.pending.get(number);
    if (pending === undefined) return;
    pending.unsettled.delete(queue);
    pending.rejected.delete(queue);
    pending.settled.add(queue);
    if (pending.unsettled.size + pending.rejected.size === 0) this.finish(number, pending);
  }

  private finish(number: number, { id }: PendingDeadLetter): void {
    this.pending.delete(number);
    this.done.push(id);
  }

  private rejected(queue: string, number: number): void {
    const pending = this.pending.get(number);
    pending?.unsettled.delete(queue);
    pending?.rejected.add(queue);
  }

  /** Forgets a deleted queue. A dead letter that waited only for this queue is routed again when the timer fires. */
  private deleted(queue: string): void {
    for (const { unsettled } of this.pending.values()) unsettled.delete(queue);
  }

  private settleDone(): void {
    if (this.done.length === 0) return;
    const ids = this.done;
    this.done = [];
    const command: FifoCommand = { kind: 'dead_letter_settle', ids };
    const settle: RaftCommand = { type: 'ra_command', priority: 'low', command, replyTo: null };
    this.send(toMemberName(this.queue, this.node), settle);
  }

  /** Keeps the timer running while dead letters are pending. */
  private watch(): void {
    if (this.pending.size === 0) {
      this.cancelTimer(this.timer);
      this.timer = 0;
    } else if (this.timer === 0) this.timer = this.startTimer(this.confirmTimeoutUs, CONFIRM_TIMEOUT);
  }

  protected override onExit(): void {
    this.cancelTimer(this.timer);
  }
}
