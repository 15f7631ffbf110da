/**
 * Questions of a queue to the limiters of channels that are limited as a whole (BRK-29). The queue asks before each
 * delivery and waits for the answer. So one limiter behind a silent link blocks all users of the queue.
 */
import type { CanSend, LimiterPid, LimiterRegister } from '../../broker/channels/limiter.ts';
import type { Pid } from '../../../world/erlang/message.ts';
import type { LeaderProcess } from './leader-process.ts';
import type { QueueConsumer, QueueConsumers } from './queue-consumers.ts';

export class LimitedChannels {
  isAsking = false;

  /** `run` delivers ready messages to consumers that can take them. */
  constructor(
    private readonly leader: LeaderProcess,
    private readonly consumers: QueueConsumers,
    private readonly run: () => void,
  ) {}

  /**
   * Asks the limiter whether the consumer's channel may get one more message. If not, the next ready consumer is asked,
   * if there is one. A limiter that has died with its channel counts as a yes.
   */
  ask(consumer: QueueConsumer, then: (consumer: QueueConsumer | undefined) => void): void {
    const { limiter } = consumer.channel;
    if (limiter === null) return this.leader.resumeWork(() => then(consumer));
    this.isAsking = true;
    const answered = (granted: boolean): void => {
      this.isAsking = false;
      if (!granted) this.consumers.suspend(consumer);
      const next = granted ? consumer : this.consumers.next();
      if (granted || next === undefined) this.leader.resumeWork(() => then(next));
      else this.ask(next, then);
    };
    const { process } = this.leader;
    const request: CanSend = { type: 'can_send', queue: process.pid, needsAck: !consumer.noAck };
    process.call(limiter, request, { reply: answered, failed: () => answered(true) });
  }

  /** Sets the limiter of a channel; null removes the limit. */
  set(channel: Pid, limiter: LimiterPid | null): void {
    const before = this.consumers.limit(channel, limiter);
    if (before === undefined) return;
    const type = limiter === null ? 'limiter_unregister' : 'limiter_register';
    const { process } = this.leader;
    const message: LimiterRegister = { type, queue: process.pid };
    process.send((limiter ?? before)!, message);
    if (limiter === null) this.resume(channel);
  }

  /** Delivers again to a channel whose limiter has room again. */
  resume(channel: Pid): void {
    if (this.consumers.resume(channel)) this.run();
  }
}
