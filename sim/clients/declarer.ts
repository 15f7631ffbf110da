/**
 * An application that changes the metadata again and again: at each turn it declares a queue, binds it and deletes it.
 * The client sends one request at a time, and skips its turns while an answer is outstanding.
 */
import type { ChannelMethodFromServer, ClientMethod } from '../rabbitmq/broker/amqp/methods.ts';
import type { EventHandle } from '../kernel/virtual-clock.ts';
import { declarationAnswered } from '../world/records/applications.ts';
import type { ClientContext } from './connection.ts';
import { Client } from './client.ts';
import type { ClientOptions } from './client-process.ts';
import type { DeclareOptions } from './workload-options.ts';

const EXCHANGE = 'amq.direct';

export class Declarer extends Client {
  private readonly intervalUs: number;
  private turns = 0;
  /** Requests of this turn that were not sent yet. */
  private left: ClientMethod[] = [];
  /** The time of the request that waits for its answer. Null: none waits. */
  private askedUs: number | null = null;
  private nextTurn: EventHandle = 0;

  constructor(context: ClientContext, options: ClientOptions, { ratePerSecond }: DeclareOptions) {
    super(context, options);
    this.intervalUs = Math.round(1_000_000 / ratePerSecond);
  }

  protected override channelOpened(): void {
    this.askedUs = null;
    this.turn();
  }

  protected override channelLost(): void {
    this.simulation.cancel(this.nextTurn);
  }

  private turn(): void {
    this.nextTurn = this.after(this.intervalUs, () => this.turn());
    if (this.askedUs !== null) return;
    this.turns += 1;
    const { channel } = this;
    const queue = `${this.name}-${this.turns}`;
    const none = { passive: false, exclusive: false, autoDelete: false, arguments: {} };
    this.left = [
      { type: 'queue.declare', channel, queue, durable: true, ...none },
      { type: 'queue.bind', channel, queue, exchange: EXCHANGE, routingKey: queue, arguments: {} },
      { type: 'queue.delete', channel, queue, ifUnused: false, ifEmpty: false },
    ];
    this.ask();
  }

  private ask(): void {
    const request = this.left.shift();
    this.askedUs = request === undefined ? null : this.simulation.nowUs;
    if (request !== undefined) this.send(request);
  }

  protected override method({ type }: ChannelMethodFromServer): void {
    if (this.askedUs === null || !/^queue\.(?:declare|bind|delete)-ok$/.test(type)) return;
    this.journal.record(declarationAnswered, {
      workload: this.nameId,
      latencyUs: this.simulation.nowUs - this.askedUs,
    });
    this.ask();
  }
}
