/** A channel of a program. It keeps the books that a client keeps, and reports what the broker sends. */
import type { FieldValue } from '../../sim/rabbitmq/broker/amqp/basic-message.ts';
import type { RawChannel, RawConnection, ReceivedMethod } from './client.ts';
import { isTable, type MethodStep } from './program.ts';

export type TraceWriter = (source: string, event: FieldValue) => void;

interface HeldDelivery {
  readonly stepIndex: number;
  /** Empty for `basic.get`. */
  readonly consumerTag: string;
  readonly deliveryTag: number;
}

type SettleStep = Extract<MethodStep, { do: 'basic.ack' | 'basic.nack' | 'basic.reject' }>;

export class ObservedChannel {
  raw!: RawChannel;
  /** The bodies that await a confirm, by sequence number. */
  readonly unconfirmed = new Map<number, string>();
  held: HeldDelivery[] = [];
  private settledInTransaction: HeldDelivery[] = [];
  private isTransactional = false;
  /** Undefined without confirms. */
  private published: number | undefined;
  /** The tags of consumers with automatic acknowledgement. */
  private readonly autoAcking = new Set<string>();

  constructor(
    private readonly name: string,
    private readonly run: { readonly note: TraceWriter; readonly stepIndex: number },
  ) {}

  async open(connection: RawConnection): Promise<void> {
    this.raw = await connection.openChannel((method) => this.receive(method));
  }

  /** Returns the reply, if the method has one. */
  async perform(step: MethodStep): Promise<ReceivedMethod | undefined> {
    if (step.do === 'basic.publish') {
      const { body = '?', properties = {} } = step;
      if (this.published !== undefined) this.unconfirmed.set((this.published += 1), body);
      this.raw.publish(step, { body, properties });
    } else if (step.do === 'basic.ack' || step.do === 'basic.nack' || step.do === 'basic.reject') {
      this.settle(step);
    } else {
      this.prepare(step);
      return this.raw.call(step.do, step);
    }
    // The reply proves that the channel has handled the method before it.
    await this.raw.call('exchange.declare', { exchange: 'amq.direct', passive: true });
    return undefined;
  }

  private prepare(step: MethodStep): void {
    if (step.do === 'basic.get' || step.do === 'basic.consume') {
      const consumerTag = step.do === 'basic.get' ? '' : (step.consumerTag ?? '');
      if (step.noAck === true) this.autoAcking.add(consumerTag);
      else this.autoAcking.delete(consumerTag);
    }
    if (step.do === 'basic.recover') this.held = [];
    if (step.do === 'confirm.select') this.published ??= 0;
    if (step.do === 'tx.select') this.isTransactional = true;
    if (step.do === 'tx.rollback') this.held.push(...this.settledInTransaction);
    if (step.do === 'tx.rollback' || step.do === 'tx.commit') this.settledInTransaction = [];
  }

  private settle(step: SettleStep): void {
    const isMultiple = 'multiple' in step && step.multiple === true;
    const deliveryTag =
      step.position === undefined ? step.deliveryTag : this.findTag(step.position, isMultiple);
    if (deliveryTag === undefined) return;
    const isSettled = (held: HeldDelivery): boolean =>
      held.deliveryTag === deliveryTag ||
      (isMultiple && (deliveryTag === 0 || held.deliveryTag < deliveryTag));
    if (this.isTransactional) this.settledInTransaction.push(...this.held.filter(isSettled));
    this.held = this.held.filter((held) => !isSettled(held));
    this.raw.send(step.do, { ...step, deliveryTag });
  }

  /**
   * Within a step, the consumers of a channel race for delivery tags. The choice must not depend on the winner, so
   * positions are ordered by consumer, and `multiple` covers all of a step that several consumers share.
   */
  private findTag(position: number, isMultiple: boolean): number | undefined {
    const ordered = this.held.toSorted(
      (a, b) =>
        a.stepIndex - b.stepIndex ||
        a.consumerTag.localeCompare(b.consumerTag, 'en') ||
        a.deliveryTag - b.deliveryTag,
    );
    const chosen = ordered[position % ordered.length];
    const sameStep = ordered.filter(({ stepIndex }) => stepIndex === chosen?.stepIndex);
    const isShared = sameStep.some(({ consumerTag }) => consumerTag !== chosen?.consumerTag);
    return isMultiple && isShared
      ? Math.max(...sameStep.map((held) => held.deliveryTag))
      : chosen?.deliveryTag;
  }

  private receive(method: ReceivedMethod): void {
    const { note, stepIndex } = this.run;
    switch (method.type) {
      case 'basic.deliver':
      case 'basic.get-ok': {
        const consumerTag = method.type === 'basic.deliver' ? method.consumerTag : '';
        if (!this.autoAcking.has(consumerTag))
          this.held.push({ stepIndex, consumerTag, deliveryTag: method.deliveryTag });
        return note(`deliver ${this.name} ${consumerTag}`.trim(), describeMessage(method));
      }
      case 'basic.return':
        return note(`return ${this.name}`, describeMessage(method));
      case 'basic.cancel':
        return note(`deliver ${this.name} ${method.consumerTag}`, 'cancelled');
      case 'basic.ack':
      case 'basic.nack':
        for (const [number, body] of this.unconfirmed) {
          if (number > method.deliveryTag || (number < method.deliveryTag && !method.multiple)) continue;
          this.unconfirmed.delete(number);
          note(`confirm ${body}`, method.type);
        }
        return;
      case 'channel.close':
        return note(`error ${this.name}`, describeError(method));
      default:
    }
  }
}

export function describeError(method: ReceivedMethod): FieldValue {
  if (!('classId' in method)) return null;
  // Erlang breaks long terms into lines, at places that depend on the length of names.
  const text = method.replyText
    .replaceAll(/\n */g, '')
    .replaceAll(/<\d+\.\d+\.\d+>/g, '<pid>')
    .replaceAll(/rabbit@\w+/g, 'NODE');
  return { code: method.replyCode, text, method: `${method.classId}.${method.methodId}` };
}

/** Everything about a message except its delivery tag and the times in its headers. */
function describeMessage(method: ReceivedMethod): FieldValue {
  const { headers, ...properties } = method.content!.properties;
  return {
    body: method.content!.body,
    ...('routingKey' in method &&
      'exchange' in method && { route: `${method.exchange}/${method.routingKey}` }),
    ...('redelivered' in method && method.redelivered && { redelivered: true }),
    ...('messageCount' in method && { left: method.messageCount }),
    ...('replyCode' in method && { returned: `${method.replyCode} ${method.replyText}` }),
    ...properties,
    ...(isTable(headers) && (JSON.parse(JSON.stringify(headers, omitTime)) as typeof headers)),
  };
}

function omitTime(key: string, value: unknown): unknown {
  return key === 'time' ? undefined : value;
}
