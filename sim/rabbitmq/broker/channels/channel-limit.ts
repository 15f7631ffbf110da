/**
 * The prefetch limit that all consumers of a channel share (BRK-29). The limiter is created when the first limit is
 * set. Queue types that support such limits are told when the limit starts or ends.
 */
import type { BasicQos } from '../amqp/methods.ts';
import type { Channel } from './channel.ts';
import { Limiter, type LimiterAck, type LimiterPid, type LimitPrefetch } from './limiter.ts';
import type { QueueClient } from '../queue-type.ts';

export class ChannelLimit {
  private limiter: Limiter | undefined;
  /** 0 means no limit. */
  prefetch = 0;

  constructor(private readonly channel: Channel) {}

  /** The limiter that queues must ask before they deliver, or null if no limit is set. */
  get pid(): LimiterPid | null {
    return this.isActive ? this.limiter!.pid : null;
  }

  private get isActive(): boolean {
    return this.prefetch > 0;
  }

  /** Handles `basic.qos`. A limit without `global` removes the shared one. `unacknowledged`: open deliveries. */
  set(method: BasicQos, unacknowledged: number, clients: readonly QueueClient[], done: () => void): void {
    const limit = method.global === true ? method.prefetchCount : 0;
    if (limit === 0 && !this.isActive) return done();
    const { channel } = this;
    const wasActive = this.isActive;
    this.limiter ??= new Limiter(channel.context, channel.pid);
    this.prefetch = limit;
    const request: LimitPrefetch = { type: 'limit_prefetch', limit, unacknowledged };
    const answered = (): void => {
      if (wasActive !== this.isActive) for (const client of clients) client.limitChanged?.(this.pid);
      done();
    };
    channel.call(this.limiter.pid, request, { reply: answered, failed: answered });
  }

  settled(count: number): void {
    if (!this.isActive || count === 0) return;
    const ack: LimiterAck = { type: 'limiter_ack', count };
    this.channel.send(this.limiter!.pid, ack);
  }

  end(): void {
    this.limiter?.shutdown();
  }
}
