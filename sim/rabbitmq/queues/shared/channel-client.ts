/** The part of quorum queues, or of streams, that lives in a channel. It has a client for each queue. */
import type { QueueRecord } from '../../broker/queue-record.ts';
import type { ChannelPort, Delivery } from '../../broker/queue-type.ts';
import { rulesByName } from '../../../catalog/rules/registry.ts';

const { BRK_52, QQ_55 } = rulesByName;

/** The client of one queue in a channel. */
interface ClientOfQueue {
  readonly queue: string;
  /** True while so many publishes wait that the channel stops reading from its own client. */
  readonly isSlow: boolean;
  readonly hasConsumers: boolean;
  publish(delivery: Delivery): void;
  /** Drops all pending publishes. Returns the numbers of those that wait for a confirm. */
  abandon(): readonly number[];
}

export abstract class ChannelClient<One extends ClientOfQueue> {
  protected readonly clients = new Map<string, One>();

  constructor(protected readonly port: ChannelPort) {}

  /** The client of this queue. Creates one at the first use. */
  protected abstract client(record: QueueRecord): One;

  deliver(queues: readonly QueueRecord[], delivery: Delivery): void {
    if (queues.length === 1) return this.client(queues[0]!).publish(delivery);
    this.deliverInTurn(
      this.port.context.config.servesLastQueueFirst ? queues.toReversed() : queues,
      delivery,
    );
  }

  /** While the channel registers with one queue, the queues after it get nothing (QQ-55). */
  private deliverInTurn(queues: readonly QueueRecord[], delivery: Delivery): void {
    const { process, context } = this.port;
    for (let i = 0; i < queues.length; i += 1) {
      this.client(queues[i]!).publish(delivery);
      if (!process.isSuspended || i + 1 === queues.length) continue;
      context.vm.markRule(QQ_55);
      return process.whenFree(() => this.deliverInTurn(queues.slice(i + 1), delivery));
    }
  }

  hasState(queue: string): boolean {
    for (const client of this.clients.values()) if (client.queue === queue) return true;
    return false;
  }

  protected flowChanged(): void {
    this.port.flow([...this.clients.values()].find(({ isSlow }) => isSlow)?.queue);
  }

  /** Handles the deletion of a queue, whose client is removed. Pending publishes are not rejected (BRK-52). */
  protected deleted({ queue, isSlow, hasConsumers }: One, open: readonly number[]): void {
    this.port.context.vm.markRule(BRK_52);
    if (open.length > 0) this.port.deleted(queue, open);
    this.port.queueDeleted?.(queue);
    if (isSlow) this.flowChanged();
    if (hasConsumers) this.port.consumersLost(queue, 'eol');
  }

  /** Does nothing: the queues learn from the end of the channel that its publishers and consumers are gone. */
  close(done: () => void): void {
    done();
  }
}
