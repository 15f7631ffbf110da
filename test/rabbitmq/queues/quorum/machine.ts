/**
 * The state machine of a quorum queue without a member around it. Tests pass commands to it and read the logged
 * effects.
 */
import { BasicMessage } from '../../../../sim/rabbitmq/broker/amqp/basic-message.ts';
import type { ErlangProcess } from '../../../../sim/world/erlang/erlang-process.ts';
import { Pid, type Message } from '../../../../sim/world/erlang/message.ts';
import type { ChannelPid } from '../../../../sim/rabbitmq/broker/queue-type.ts';
import {
  ConsumerId,
  type DeliveryItem,
  type FifoCommand,
  type FifoReply,
} from '../../../../sim/rabbitmq/queues/quorum/commands.ts';
import { applyCommand } from '../../../../sim/rabbitmq/queues/quorum/fifo-apply.ts';
import type { FifoConfig } from '../../../../sim/rabbitmq/queues/quorum/fifo-config.ts';
import { FifoState } from '../../../../sim/rabbitmq/queues/quorum/fifo-state.ts';
import type { MachineEffects } from '../../../../sim/rabbitmq/queues/quorum/machine-effects.ts';
import { getQuorumParts, type FifoVersion } from '../../../../sim/rabbitmq/queues/quorum/quorum-parts.ts';
import { getVersion } from '../../../../sim/catalog/versions/versions.ts';
import type { QuorumRecords } from '../../../../sim/rabbitmq/queues/quorum/quorum-records.ts';

/** The settings of a queue without any arguments. */
export const NOTHING: FifoConfig = {
  messageTtlUs: null,
  expiresUs: null,
  maxLength: null,
  maxLengthBytes: null,
  overflow: 'drop-head',
  deadLetter: null,
  deliveryLimit: null,
  singleActive: false,
  returnsGoFirst: false,
  consumerTimeoutUs: null,
  keepsForLostNodesUs: null,
  delayedRetry: null,
  keepsDeadLetters: false,
};

let processes = 0;

/** A new process id on a node. */
export function pid(node: string): Pid<Message> {
  processes += 1;
  return new Pid(node, 1, { id: processes } as ErlangProcess);
}

export class TestMachine {
  readonly state: FifoState;
  readonly notifications: string[] = [];
  readonly retryDelaysUs: number[] = [];
  readonly delivered: { readonly tag: string; readonly item: DeliveryItem }[] = [];
  /** The dead letters sent to the worker, each as `id: sequence`. */
  readonly toWorker: string[] = [];
  released: number[] = [];
  private index = 0;

  constructor(
    config: Partial<FifoConfig> = {},
    version: FifoVersion = getQuorumParts(getVersion('3.10')).fifo,
  ) {
    this.state = new FifoState({ ...NOTHING, ...config }, version);
  }

  do(command: FifoCommand, timeUs = 0): FifoReply {
    this.index += 1;
    const note = (what: string) => (message: BasicMessage) =>
      void this.notifications.push(`${what} ${message.sequence}`);
    const effects = {
      monitor: () => {},
      monitorNode: () => {},
      deliver: ({ tag }, items) => void this.delivered.push(...items.map((item) => ({ tag, item }))),
      tell: (_pid, news) => void this.notifications.push(news),
      notifyLeaderChange: (channel) => void this.notifications.push(`leader to ${channel.node}`),
      consumerTimedOut: ({ tag }) => void this.notifications.push(`${tag} timed out`),
      deadLetter: (message, reason) => void this.notifications.push(`${reason} ${message.sequence}`),
      deliverDeadLetters: (_worker, items) =>
        void this.toWorker.push(...items.map(({ id, letter }) => `${id}: ${letter.queued.message.sequence}`)),
      startDeadLetterWorker: () => void this.notifications.push('start worker'),
      notifyDeadLetterWorker: (_worker, news) => void this.notifications.push(`worker: ${news}`),
      release: (index) => void this.released.push(index),
    } satisfies Partial<MachineEffects>;
    const records = {
      prioritised: () => {},
      ignored: () => {},
      overtaken: () => {},
      stored: () => {},
      taken: () => {},
      finished: note('finished'),
      requeued: () => {},
      leftOut: ({ node }) => void this.notifications.push(`${node} left out`),
      lockedUp: (message) => void this.notifications.push(`${message.sequence} locked up`),
      purgedOne: note('purged'),
      died: () => {},
      kept: (message, reason) => void this.notifications.push(`kept ${reason} ${message.sequence}`),
      passedOn: note('passed on'),
      keptActive: () => {},
      markRule: () => {},
      ttlBegan: () => {},
      retryDelayed: (_message, durationUs) => void this.retryDelaysUs.push(durationUs),
    } satisfies Partial<QuorumRecords>;
    return applyCommand(this.state, command, {
      index: this.index,
      timeUs,
      effects: effects as unknown as MachineEffects,
      records: records as unknown as QuorumRecords,
    });
  }

  publish(
    channel: ChannelPid,
    sequence: number,
    expirationMs?: number,
    priority?: number,
    timeUs?: number,
  ): FifoReply {
    const properties = {
      persistent: true,
      ...(expirationMs !== undefined && { expirationMs }),
      ...(priority !== undefined && { priority }),
    };
    const message = new BasicMessage(1, sequence, '', 'q', properties, 10, sequence);
    return this.do({ kind: 'enqueue', pid: channel, enqueueNumber: sequence, message }, timeUs);
  }

  consume(channel: ChannelPid, tag: string, credit: number, priority = 0): void {
    const consumer = new ConsumerId(tag, channel);
    this.do({ kind: 'checkout', consumer, credit, noAck: false, priority, timeoutUs: null });
  }

  /** The sequence numbers that the consumer got, in order. */
  got(tag: string): number[] {
    return this.delivered.filter((one) => one.tag === tag).map(({ item }) => item.queued.message.sequence);
  }
}
