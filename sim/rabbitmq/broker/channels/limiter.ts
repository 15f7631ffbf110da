/**
 * The limiter of one channel (`rabbit_limiter`). It limits the number of unacknowledged deliveries that all consumers
 * of the channel may have together (BRK-29). A queue asks the limiter before it delivers each message, and blocks until
 * the answer comes. If the link to the limiter is silent, this lasts until the broken link is noticed. When there is
 * room again, the limiter tells the refused queues in random order.
 *
 * Not modelled: the credit of AMQP 1.0. The credit of single consumers is kept by the queues.
 */
import { ErlangProcess } from '../../../world/erlang/erlang-process.ts';
import type {
  CallFrom,
  CallRequest,
  DownMessage,
  Message,
  MonitorRef,
  Pid,
} from '../../../world/erlang/message.ts';
import { rulesByName } from '../../../catalog/rules/registry.ts';
import type { Vm } from '../../../world/erlang/vm.ts';

const { BRK_29 } = rulesByName;

/** Call from the channel to set the limit; 0 means none. `unacknowledged`: deliveries that are not settled yet. */
export interface LimitPrefetch extends CallRequest<'limit_prefetch', 'ok'> {
  readonly limit: number;
  readonly unacknowledged: number;
}

/** Call from a queue for one message. The answer says whether the queue may deliver it. */
export interface CanSend extends CallRequest<'can_send', boolean> {
  readonly queue: Pid<ResumeChannel>;
  readonly needsAck: boolean;
}

/** Cast from the channel: `count` deliveries to consumers have been settled. */
export interface LimiterAck extends Message {
  readonly type: 'limiter_ack';
  readonly count: number;
}

/** Cast from a queue: the queue starts or stops asking the limiter. */
export interface LimiterRegister extends Message {
  readonly type: 'limiter_register' | 'limiter_unregister';
  readonly queue: Pid<ResumeChannel>;
}

/** Message from limiter to queue: there is room again. */
export interface ResumeChannel extends Message {
  readonly type: 'resume';
  readonly channel: Pid;
}

type LimiterMailbox = LimiterAck | LimiterRegister | DownMessage<Pid<ResumeChannel>>;
type LimiterCall = LimitPrefetch | CanSend;
export type LimiterPid = Pid<LimiterMailbox, LimiterCall>;

interface LimitedQueue {
  readonly monitor: MonitorRef;
  wantsToKnow: boolean;
}

export class Limiter extends ErlangProcess<LimiterMailbox, LimiterCall> {
  private readonly stream: string;
  private limit = 0;
  private volume = 0;
  private readonly queues = new Map<Pid<ResumeChannel>, LimitedQueue>();

  constructor(
    context: { readonly vm: Vm; readonly node: string },
    private readonly channel: Pid,
  ) {
    super(context.vm, `limiter of ${channel.process.name}`);
    this.stream = `limiter/${context.node}/${channel.process.name}`;
  }

  private get isFull(): boolean {
    return this.limit !== 0 && this.volume >= this.limit;
  }

  protected override handleCall(request: LimiterCall, from: CallFrom<LimiterCall>): void {
    if (request.type === 'can_send') this.reply(from, this.canSend(request));
    else {
      this.limitPrefetch(request);
      this.reply(from, 'ok');
    }
  }

  private canSend({ queue, needsAck }: CanSend): boolean {
    this.vm.markRule(BRK_29);
    if (this.isFull) {
      const asking = this.queues.get(queue);
      if (asking !== undefined) asking.wantsToKnow = true;
      return false;
    }
    if (needsAck) this.volume += 1;
    return true;
  }

  private limitPrefetch({ limit, unacknowledged }: LimitPrefetch): void {
    const wasFull = this.isFull;
    if (limit === 0) this.volume = 0;
    else if (this.limit === 0) this.volume = unacknowledged;
    this.limit = limit;
    this.tellIfRoom(wasFull);
  }

  protected handleMessage(message: LimiterMailbox): void {
    switch (message.type) {
      case 'limiter_ack': {
        const wasFull = this.isFull;
        if (this.volume !== 0) this.volume -= message.count;
        return this.tellIfRoom(wasFull);
      }
      case 'limiter_register': {
        const { queue } = message;
        if (!this.queues.has(queue))
          this.queues.set(queue, { monitor: this.monitor(queue), wantsToKnow: false });
        return;
      }
      case 'limiter_unregister':
        return this.forget(message.queue);
      case 'DOWN':
        return this.forget(message.target);
      default:
        return message satisfies never;
    }
  }

  private forget(queue: Pid<ResumeChannel>): void {
    const asking = this.queues.get(queue);
    if (asking === undefined) return;
    this.demonitor(asking.monitor);
    this.queues.delete(queue);
  }

  /** Notifies the refused queues in random order that there is room again. */
  private tellIfRoom(wasFull: boolean): void {
    if (!wasFull || this.isFull) return;
    const told = [...this.queues].filter(([, asking]) => asking.wantsToKnow);
    if (told.length > 1) this.vm.simulation.random.stream(this.stream).shuffle(told);
    for (const [queue, asking] of told) {
      asking.wantsToKnow = false;
      const resume: ResumeChannel = { type: 'resume', channel: this.channel };
      this.send(queue, resume);
    }
  }
}
