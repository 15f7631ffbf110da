/** A queue's leader as the simulator uses it to remove and add many ready messages at once. */
import { assumePid } from '../../world/erlang/message.ts';
import { BasicMessage } from '../../rabbitmq/broker/amqp/basic-message.ts';
import { type QueueSettings, readQueueSettings } from '../../rabbitmq/broker/policies/queue-settings.ts';
import type { ChannelPid } from '../../rabbitmq/broker/queue-type.ts';
import type { BackingQueue } from '../../rabbitmq/queues/classic/backing-queue.ts';
import type { Leader } from '../../rabbitmq/queues/classic/leader.ts';
import { getMirrors } from '../../rabbitmq/queues/classic/mirror-lists.ts';
import { QueueProcess } from '../../rabbitmq/queues/classic/queue-process.ts';
import { LeaderQueue } from '../../rabbitmq/queues/mirrored/leader-queue.ts';
import { Mirror } from '../../rabbitmq/queues/mirrored/mirror.ts';
import { hasPlainBacklog } from '../../rabbitmq/queues/quorum/fifo-backlog.ts';
import type { FifoConfig } from '../../rabbitmq/queues/quorum/fifo-config.ts';
import type { QuorumMachine } from '../../rabbitmq/queues/quorum/quorum-machine.ts';
import { Backlog } from '../../rabbitmq/queues/shared/backlog.ts';
import { bulkStored } from '../../world/records/bulk.ts';

export interface BacklogHolder {
  readonly type: 'quorum' | 'classic';
  readonly node: string;
  readonly consumers: number;
  readonly ready: number;
  readonly readyBytes: number;
  readonly limits: QueueSettings & Partial<Pick<FifoConfig, 'deliveryLimit' | 'delayedRetry'>>;
  /** True if ready messages leave in the order of their arrival, and none expires. */
  isPlain(): boolean;
  /**
   * Removes ready messages until `put`. Those that stay are delivered before any that are put. `taken` gets null if
   * the queue is no longer plain.
   */
  take(taken: (backlog: Backlog | null) => void): void;
  /** Adds messages on all replicas. Only for an idle queue, after `take` or while it is empty. */
  put(backlog: Backlog): void;
  /** Removes the messages that would take the final drain long. Does nothing if there are none. */
  drain(taken: (backlog: Backlog | null) => void): void;
}

/** The final drain takes fewer messages of a classic queue one by one. */
const DRAINED_SINGLY_MAX = 10_000;
/** Makes replicas sync the messages, as they had done for the confirms. */
const TO_DISK = { needsConfirming: true, expiresAtUs: 0 };

/** Holds a backlog in run-length form, whatever its size. */
export class QuorumHolder implements BacklogHolder {
  readonly type = 'quorum';

  constructor(private readonly leader: QuorumMachine) {}

  get node(): string {
    return this.leader.context.node;
  }

  get consumers(): number {
    return this.leader.state.consumerCount;
  }

  get ready(): number {
    return this.leader.state.messagesReady;
  }

  get readyBytes(): number {
    return this.leader.state.readyBytes;
  }

  get limits(): BacklogHolder['limits'] {
    return this.leader.state.config;
  }

  isPlain(): boolean {
    return hasPlainBacklog(this.leader.state);
  }

  take(taken: (backlog: Backlog | null) => void): void {
    this.leader.depth.isMuted = true;
    this.leader.submit({ kind: 'take_backlog', what: 'ready', taken });
  }

  put(backlog: Backlog): void {
    this.leader.depth.isMuted = false;
    this.leader.submit({ kind: 'put_backlog', backlog });
  }

  drain(taken: (backlog: Backlog | null) => void): void {
    if (this.leader.state.backlog.length > 0)
      this.leader.submit({ kind: 'take_backlog', what: 'runs', taken });
  }
}

/** Stores each message, but skips its way through channels, the network and the ring of mirrors. */
export class ClassicHolder implements BacklogHolder {
  readonly type = 'classic';
  /** True after `take`: the nodes' accounts already have the messages that are put. */
  private isTaken = false;

  constructor(private readonly leader: Leader) {}

  get node(): string {
    return this.leader.context.node;
  }

  get consumers(): number {
    return this.leader.work.consumers.count;
  }

  get ready(): number {
    return this.leader.backingQueue.length;
  }

  get readyBytes(): number {
    return this.leader.backingQueue.readyBytes;
  }

  get limits(): ReturnType<typeof readQueueSettings> {
    return readQueueSettings(this.leader.record() ?? this.leader.declared);
  }

  isPlain(): boolean {
    const { backingQueue, declared } = this.leader;
    const hasPriorities = declared.arguments['x-max-priority'] !== undefined;
    return !hasPriorities && !backingQueue.mayExpire && this.limits.messageTtlUs === null;
  }

  /** Without consumers, the messages can stay where they are. */
  take(taken: (backlog: Backlog | null) => void): void {
    this.isTaken = true;
    this.leader.depth.isMuted = true;
    if (this.consumers === 0) taken(new Backlog());
    else this.purge(taken);
  }

  put(backlog: Backlog): void {
    const { leader } = this;
    const { serials } = leader.context;
    const messages = Array.from(backlog.messages(), (message) => {
      const { publisher, sequence, exchange, routingKey, properties, bodyBytes, flow } = message;
      return new BasicMessage(
        publisher,
        sequence,
        exchange,
        routingKey,
        properties,
        bodyBytes,
        serials.next(),
        flow,
      );
    });
    const toDisk = { ...TO_DISK, isCounted: this.isTaken };
    // The leader stands in for the channel, which gets no confirm for these messages.
    const channel = assumePid<ChannelPid>(leader.process.pid);
    const store = (content: BackingQueue, { records }: Leader['work'] | Mirror, isMirror: boolean): void => {
      for (const message of messages) content.publish(message, toDisk, isMirror, channel);
      for (const { first, count, stride } of backlog.runs())
        records.journal.record(bulkStored, {
          message: first,
          messages: count,
          stride,
          queue: records.queue,
          node: records.node,
        });
    };
    for (const { process } of getMirrors(leader.record() ?? leader.declared).slavePids) {
      const mirror = process instanceof QueueProcess ? process.behaviour : null;
      if (!(mirror instanceof Mirror)) continue;
      store(mirror.content, mirror, true);
      process.deliverUrgent(() => mirror.settle());
    }
    leader.process.deliverUrgent(() => {
      const { backingQueue, work } = leader;
      store(backingQueue instanceof LeaderQueue ? backingQueue.inner : backingQueue, work, false);
      leader.depth.isMuted = false;
      work.limits.afterPublish(0);
      work.run();
      leader.afterMessage();
    });
  }

  drain(taken: (backlog: Backlog | null) => void): void {
    if (this.ready > DRAINED_SINGLY_MAX) this.purge(taken);
  }

  private purge(taken: (backlog: Backlog) => void): void {
    const { leader } = this;
    leader.process.deliverUrgent(() => {
      const backlog = new Backlog();
      for (const { message, pending } of leader.backingQueue.all())
        if (!pending) backlog.push({ first: message, count: 1, stride: 1 });
      leader.backingQueue.purge();
      leader.afterMessage();
      taken(backlog);
    });
  }
}
