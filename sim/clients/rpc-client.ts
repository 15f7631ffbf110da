/**
 * An application that makes calls through queues. It has an exclusive queue for replies, which the server names and
 * which is deleted with the connection. Each request contains `reply_to` and a correlation id, and each call has a time
 * limit. A late reply is recognised by its correlation id and dropped.
 *
 * With a rate, calls are made at their turns, independently of earlier calls. Without a rate, each call waits for the
 * end of the one before. Requests are transient, and replies are acknowledged automatically. With direct reply-to the
 * application has no reply queue: the broker hands the replies to its channel.
 */
import { DIRECT_REPLY_TO } from '../rabbitmq/broker/amqp/methods.ts';
import { BasicPublish } from '../rabbitmq/broker/amqp/message-methods.ts';
import type { EventHandle } from '../kernel/virtual-clock.ts';
import {
  callAnswered,
  callFailed,
  callMade,
  callTimedOut,
  lateReply,
} from '../world/records/applications.ts';
import { publishSkipped } from '../world/records/messages.ts';
import { recordPublished } from '../world/records/message-path.ts';
import type { ClientContext } from './connection.ts';
import type { ClientChannel } from './client.ts';
import type { ClientOptions } from './client-process.ts';
import { PLAIN_CONSUMER, type Received, Subscriber } from './subscriber.ts';
import { Turns } from './turns.ts';
import { DueTime } from '../world/records/due-time.ts';

export interface RpcClientOptions {
  readonly queue: string;
  /** The rate of calls. Null: each call follows the end of the one before. */
  readonly ratePerSecond: number | null;
  /** The total number of calls. Null: the application makes calls until `stop`. */
  readonly messages: number | null;
  /** The time that a call waits for its reply. Null: no limit. */
  readonly timeoutUs: number | null;
  readonly bodyBytes: number;
  readonly directReplyTo?: true;
}

interface PendingRpc {
  readonly sequence: number;
  readonly sentUs: number;
  readonly timer: EventHandle;
}

export class RpcClient extends Subscriber {
  private readonly turns: Turns;
  private readonly requests: RpcClientOptions;
  private replyTo: string | null = null;
  private calls = 0;
  private lastCallEndUs: number | undefined;
  /** Calls that wait for their reply, by correlation id. */
  private readonly open = new Map<string, PendingRpc>();

  constructor(context: ClientContext, options: ClientOptions, spec: RpcClientOptions) {
    const replyQueue = { durable: false, exclusive: true, autoDelete: false, arguments: {} };
    super(context, options, {
      ...PLAIN_CONSUMER,
      queue: spec.directReplyTo === true ? DIRECT_REPLY_TO : '',
      declare: spec.directReplyTo === true ? null : replyQueue,
      prefetch: 0,
      ack: 'auto',
    });
    this.requests = spec;
    this.turns = new Turns(this.simulation, options, spec, () => {
      if (!this.isFrozen) this.pump();
    });
  }

  protected override thawed(): void {
    this.pump();
  }

  override get messagesHeld(): number {
    const { owed } = this.turns;
    return this.isLive ? this.open.size + (owed === Infinity ? 0 : owed) : 0;
  }

  /** The turns of a rate end for good when the client gives up. */
  protected override get isReplaceable(): boolean {
    return this.requests.ratePerSecond === null;
  }

  override sendMore(messages: number): void {
    if (!this.isLive) return;
    this.turns.add(messages);
    if (!this.isFrozen) this.pump();
  }

  private pump(): void {
    const { ratePerSecond, messages } = this.requests;
    if (this.replyTo === null) {
      if (ratePerSecond === null || messages !== null) return;
      while (this.turns.owed > 0)
        this.journal.record(publishSkipped, { workload: this.nameId, durationUs: this.turns.skip() });
      return;
    }
    const atOnce = ratePerSecond === null ? Math.min(this.turns.owed, 1 - this.open.size) : this.turns.owed;
    for (let call = 0; call < atOnce; call += 1) this.request(this.replyTo);
  }

  /** Stops making calls and keeps the connection, so that late replies still arrive. */
  protected override stop(): void {
    this.turns.end();
  }

  override close(): void {
    this.stop();
    super.close();
  }

  private request(replyTo: string): void {
    this.calls += 1;
    const { calls: sequence, nameId, nodeId, journal } = this;
    const { queue, timeoutUs, bodyBytes, ratePerSecond } = this.requests;
    const turnUs = this.turns.take();
    const due = new DueTime(ratePerSecond === null ? (this.lastCallEndUs ?? turnUs) : turnUs);
    const correlationId = `${this.name}-${sequence}`;
    const timer = timeoutUs === null ? 0 : this.after(timeoutUs, () => this.timeOut(correlationId));
    this.open.set(correlationId, { sequence, sentUs: this.simulation.nowUs, timer });
    journal.record(callMade, { workload: nameId, message: { publisher: nameId, sequence } });
    recordPublished(journal, nameId, sequence, nodeId, 1);
    const properties = { persistent: false, correlationId, replyTo };
    this.send(new BasicPublish(this.channel, '', queue, false, nameId, sequence, properties, bodyBytes, due));
  }

  protected override received({ message }: Received): void {
    const call = this.settle(message.properties.correlationId ?? '');
    if (call === null) this.journal.record(lateReply, { workload: this.nameId });
    else {
      const latencyUs = this.simulation.nowUs - call.sentUs;
      this.journal.record(callAnswered, {
        workload: this.nameId,
        message: { publisher: this.nameId, sequence: call.sequence },
        latencyUs,
      });
      this.pump();
    }
  }

  private timeOut(correlationId: string): void {
    const call = this.settle(correlationId);
    if (call === null) return;
    this.journal.record(callTimedOut, {
      workload: this.nameId,
      message: { publisher: this.nameId, sequence: call.sequence },
    });
    this.pump();
  }

  private settle(correlationId: string): PendingRpc | null {
    const call = this.open.get(correlationId);
    if (call === undefined) return null;
    this.open.delete(correlationId);
    this.lastCallEndUs = this.simulation.nowUs;
    this.simulation.cancel(call.timer);
    return call;
  }

  protected override subscribed(queue: string): void {
    this.replyTo = queue;
    this.pump();
  }

  /** Fails all open calls with the channel. The reply queue is deleted with its connection and all replies. */
  protected override channelLost(channel: ClientChannel): void {
    this.replyTo = null;
    for (const call of this.open.values()) {
      this.simulation.cancel(call.timer);
      this.lastCallEndUs = this.simulation.nowUs;
      if (this.isLive)
        this.journal.record(callFailed, {
          workload: this.nameId,
          message: { publisher: this.nameId, sequence: call.sequence },
        });
    }
    this.open.clear();
    super.channelLost(channel);
  }
}
