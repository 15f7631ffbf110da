/** The link of an AMQP 1.0 sender from 4.0: routing, outcomes (A1-2) and credit (A1-3). */
import { rulesByName } from '../../../catalog/rules/registry.ts';
import { IntMap } from '../../../kernel/int-map.ts';
import { invariant } from '../../../kernel/invariant.ts';
import { NO_RECORD, type RecordNumber } from '../../../kernel/record-values.ts';
import type { QueueId } from '../../../world/records/names.ts';
import { toResourceName } from '../../../world/records/resource-name.ts';
import { Confirms } from '../../broker/channels/confirms.ts';
import { exchangeNotFound } from '../../broker/errors.ts';
import { UnroutableRecords } from '../../broker/routing/unroutable.ts';
import type { Amqp10Attach, Amqp10Outcome, Amqp10Transfer } from './frames.ts';
import type { Amqp10Session } from './session.ts';

const { A1_2, A1_3, A1_6 } = rulesByName;

const MESSAGE_SIZE_EXCEEDED = 311;
const MAX_LINK_CREDIT = 170;
/** An estimate of the sections around a body, which count towards `max_message_size`. */
const SECTION_BYTES = 40;

export class IncomingLink {
  private readonly confirms = new Confirms();
  /** Delivery IDs by the number of their confirm. Queues confirm settled messages too: credit depends on that. */
  private readonly unconfirmed = new IntMap<number>();
  private readonly unroutable: UnroutableRecords;
  private deliveryCount = 0;
  private credit = 0;

  constructor(
    private readonly session: Amqp10Session,
    readonly target: Amqp10Attach,
  ) {
    this.unroutable = new UnroutableRecords(session.node);
    this.renewCredit();
  }

  transfer(transfer: Amqp10Transfer): void {
    const { session } = this;
    const { context, vhost, node } = session;
    const { exchange, routingKey, properties, bodyBytes } = transfer.message;
    invariant(this.credit > 0, 'a sender keeps within its link credit');
    this.credit -= 1;
    this.deliveryCount += 1;
    const payloadBytes = bodyBytes + SECTION_BYTES;
    if (payloadBytes > node.maxMessageBytes) {
      const text = `message size (${payloadBytes} bytes) > maximum message size (${node.maxMessageBytes} bytes)`;
      return void session.drop(
        transfer.message,
        A1_6,
        session.detach({ code: MESSAGE_SIZE_EXCEEDED, text }, 'END'),
      );
    }
    const source = toResourceName(vhost, exchange);
    const route = context.router.route(source, routingKey, properties.headers);
    if (route === undefined) {
      this.answer(transfer.id, 'released');
      return void session.drop(transfer.message, A1_6, session.detach(exchangeNotFound(source)));
    }
    const refusal = session.topics?.findRefusal('write', source, routingKey) ?? null;
    if (refusal !== null) return void session.drop(transfer.message, A1_6, session.detach(refusal, 'END'));
    const message = transfer.message.copyForBroker(exchange, context.serials.next());
    const failure =
      route.delayedExchanges &&
      context.delayedMessages!.take(route.delayedExchanges, message, properties.headers, null);
    if (failure) return void session.drop(transfer.message, A1_6, session.detach(failure, 'END'));
    if (route.names.length === 0) {
      this.unroutable.record(vhost, route, message, A1_2);
      this.answer(transfer.id, 'released');
    } else {
      const confirmNumber = session.takeNumber();
      this.unconfirmed.set(confirmNumber, transfer.id);
      this.confirms.add(confirmNumber, route.names);
      session.dispatch(route, { message, confirmNumber, mandatory: false });
    }
    this.renewCredit();
  }

  confirmed(queue: string, numbers: readonly number[]): void {
    this.confirms.confirmed(queue, numbers);
    for (const number of this.confirms.takeConfirmed()) {
      this.answer(this.take(number), 'accepted');
    }
    this.renewCredit();
  }

  rejected(queue: string, numbers: readonly number[], because: RecordNumber): void {
    const queueId = this.session.context.queueId(queue);
    this.confirms.reject(numbers);
    for (const number of this.confirms.takeRejected())
      this.answer(this.take(number), 'rejected', because, queueId);
    this.renewCredit();
  }

  private take(number: number): number {
    const id = this.unconfirmed.get(number);
    invariant(id !== undefined, 'a transfer gets one outcome');
    this.unconfirmed.delete(number);
    return id;
  }

  private answer(id: number, outcome: Amqp10Outcome, because = NO_RECORD, queueId?: QueueId): void {
    const { session } = this;
    session.vm.markRule(A1_2);
    if (!this.target.isSettled && !session.isEnding)
      session.write({ type: 'DISPOSITION', id, outcome, because, queueId });
  }

  private renewCredit(): void {
    const { session, deliveryCount } = this;
    if (this.credit > MAX_LINK_CREDIT / 2 || this.unconfirmed.size >= MAX_LINK_CREDIT || session.isEnding)
      return;
    session.vm.markRule(A1_3);
    this.credit = MAX_LINK_CREDIT;
    session.write({ type: 'FLOW', deliveryCount, credit: MAX_LINK_CREDIT });
  }
}
