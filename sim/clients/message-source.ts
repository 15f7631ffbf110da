/** The messages of one publisher. Their routing keys, headers and priorities take turns. */
import { BasicMessage, type BasicProperties } from '../rabbitmq/broker/amqp/basic-message.ts';
import type { ClientId } from '../world/records/names.ts';
import { DUE } from './job-headers.ts';
import { beginTrace } from './trace.ts';
import type { PublishOptions } from './workload-options.ts';

export class MessageSource {
  private readonly properties: (BasicProperties | undefined)[] = [];
  private readonly propertiesPeriod: number;

  constructor(
    private readonly publisher: ClientId,
    private readonly spec: PublishOptions,
  ) {
    this.propertiesPeriod = Math.max(1, spec.headers.length) * Math.max(1, spec.priorities.length);
  }

  /** The number of messages after which routing keys and properties repeat. */
  get period(): number {
    return this.spec.routingKeys.length * this.propertiesPeriod;
  }

  getRoutingKey(sequence: number): string {
    const { routingKeys } = this.spec;
    return routingKeys[(sequence - 1) % routingKeys.length]!;
  }

  /** A message without the headers that `stampProperties` adds. */
  createMessage(sequence: number, serial: number): BasicMessage {
    const { exchange, bodyBytes } = this.spec;
    const routingKey = this.getRoutingKey(sequence);
    const properties = this.buildProperties(sequence - 1);
    return new BasicMessage(this.publisher, sequence, exchange, routingKey, properties, bodyBytes, serial);
  }

  /** The properties of a message. The combinations repeat, so that messages can share their properties. */
  private buildProperties(turn: number): BasicProperties {
    const index = turn % this.propertiesPeriod;
    return (this.properties[index] ??= this.makeProperties(index));
  }

  /** Adds the headers that differ from message to message. */
  stampProperties(sequence: number, nowUs: number): BasicProperties {
    const { trace = false, countdownUs } = this.spec;
    const properties = this.buildProperties(sequence - 1);
    if (!trace && countdownUs === undefined) return properties;
    const headers = {
      ...properties.headers,
      ...(trace && beginTrace(this.publisher, sequence)),
      ...(countdownUs !== undefined && { [DUE]: nowUs + countdownUs }),
    };
    return { ...properties, headers };
  }

  private makeProperties(turn: number): BasicProperties {
    const { persistent, headers, priorities, expirationUs } = this.spec;
    return {
      persistent,
      ...(headers.length > 0 && { headers: headers[turn % headers.length]! }),
      ...(priorities.length > 0 && { priority: priorities[turn % priorities.length]! }),
      ...(expirationUs !== null && { expirationMs: Math.round(expirationUs / 1_000) }),
    };
  }
}
