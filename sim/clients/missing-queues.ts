/**
 * The missing queues of a listener container that consumes from its other queues. It checks for each of them every
 * minute. It uses a separate channel, because the broker closes a channel on a refusal (CLI-11).
 */
import type { EventHandle } from '../kernel/virtual-clock.ts';
import { SECOND_US } from '../time.ts';
import type { ChannelMethodFromServer, ClientMethod } from '../rabbitmq/broker/amqp/methods.ts';
import { PASSIVE } from './declarations.ts';

const CHECK_INTERVAL_US = 60 * SECOND_US;

export interface MissingQueuesOwner {
  nowUs(): number;
  after(delayUs: number, action: () => void): EventHandle;
  send(method: ClientMethod): void;
  /** A channel number that is not in use. */
  findFreeChannel(): number;
  /** Called when a queue exists again. */
  found(queue: string): void;
}

export class MissingQueues {
  readonly names = new Set<string>();
  /** When the latest complete check began. */
  checkedUs = 0;
  /** The planned or running check. A timer does nothing if its check is no longer this one. */
  private check: { channel: number; left: string[]; beganUs: number } | undefined;

  constructor(private readonly owner: MissingQueuesOwner) {}

  /** Plans the next check, if a queue is missing. */
  watch(checkedUs = this.owner.nowUs()): void {
    const check = { channel: 0, left: [...this.names], beganUs: 0 };
    this.checkedUs = checkedUs;
    this.check = check;
    if (this.names.size === 0) return;
    this.owner.after(CHECK_INTERVAL_US, () => {
      check.beganUs = this.owner.nowUs();
      if (this.check === check) this.askNext();
    });
  }

  clear(): void {
    this.names.clear();
    this.check = undefined;
  }

  /** Handles a method on the channel of a check. Returns false for any other method. */
  handle(method: ChannelMethodFromServer): boolean {
    const { check, owner } = this;
    const { channel } = method;
    if (check?.channel !== channel) return false;
    if (method.type === 'channel.open-ok')
      owner.send({ type: 'queue.declare', channel, queue: check.left[0]!, ...PASSIVE });
    else if (method.type === 'queue.declare-ok') {
      owner.send({ type: 'channel.close', channel, code: 200, text: 'OK' });
      this.names.delete(method.queue);
      owner.found(method.queue);
    } else {
      if (method.type === 'channel.close') owner.send({ type: 'channel.close-ok', channel });
      check.left.shift();
      this.askNext();
    }
    return true;
  }

  private askNext(): void {
    const check = this.check!;
    if (check.left.length === 0) return this.watch(check.beganUs);
    check.channel = this.owner.findFreeChannel();
    this.owner.send({ type: 'channel.open', channel: check.channel });
  }
}
