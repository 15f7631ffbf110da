/** The link of an AMQP 1.0 receiver from 4.0: its credit (A1-4) and its outcomes (A1-5). */
import { rulesByName } from '../../../catalog/rules/registry.ts';
import { IntMap } from '../../../kernel/int-map.ts';
import { invariant } from '../../../kernel/invariant.ts';
import type { ConsumeRequest, QueueClient, QueueDelivery, SettleOperation } from '../../broker/queue-type.ts';
import type { Amqp10Disposition, Amqp10Flow, Amqp10Outcome } from './frames.ts';
import type { Amqp10Session } from './session.ts';
import { SessionWindow } from './session-window.ts';

const { A1_4, A1_5 } = rulesByName;

const MAX_QUEUE_CREDIT = 256;

const OPERATIONS: Readonly<Record<Amqp10Outcome, SettleOperation>> = {
  accepted: 'complete',
  rejected: 'discard',
  released: 'release',
  modified: 'requeue',
};

export class OutgoingLink {
  readonly request: ConsumeRequest;
  private readonly unsettled = new IntMap<{ client: QueueClient; delivery: QueueDelivery }>();
  private readonly window: SessionWindow;
  private deliveryCount = 0;
  /** The delivery count up to which the receiver has granted credit. */
  private limit = 0;
  /** The delivery count up to which the session has passed that credit on to the queue. */
  private queueLimit = 0;

  constructor(
    private readonly session: Amqp10Session,
    readonly queue: string,
    isSettled: boolean,
  ) {
    this.window = new SessionWindow(session.vm, (transfer) => session.write(transfer));
    const consumerTag = `link-${session.takeNumber()}`;
    this.request = {
      consumerTag,
      noAck: isSettled,
      exclusive: false,
      prefetch: 0,
      arguments: {},
      isCredited: true,
    };
  }

  flow({ deliveryCount, credit, windowEnd }: Amqp10Flow): void {
    this.window.moveTo(windowEnd);
    this.limit = deliveryCount + credit;
    this.passCreditOn();
  }

  private passCreditOn(): void {
    if (this.window.isHoldingBack) return;
    const { session, queue, request, deliveryCount } = this;
    const credit = Math.min(this.limit - deliveryCount, MAX_QUEUE_CREDIT);
    session.vm.markRule(A1_4);
    this.queueLimit = deliveryCount + credit;
    session.findPort(queue)?.client.grantCredit?.(queue, request.consumerTag, { deliveryCount, credit });
  }

  deliver(client: QueueClient, delivery: QueueDelivery): void {
    const { session, request } = this;
    const { message, redelivered } = delivery;
    const id = ++this.deliveryCount;
    invariant(id <= this.limit, 'a receiver gets no more messages than its link credit allows');
    if (id === this.queueLimit && id < this.limit && !session.isEnding) this.passCreditOn();
    const transfer = { type: 'TRANSFER', id, message, redelivered } as const;
    if (request.noAck) return session.writeSettled(transfer, message, this.queue);
    if (session.isEnding) return;
    this.unsettled.set(id, { client, delivery });
    this.window.send(transfer);
  }

  settle({ id, outcome }: Amqp10Disposition): void {
    const open = this.unsettled.get(id);
    invariant(open !== undefined, 'a receiver settles each unsettled delivery once');
    this.unsettled.delete(id);
    if (outcome !== 'accepted') this.session.vm.markRule(A1_5);
    const { queue, queuePid, consumerTag, messageId } = open.delivery;
    open.client.settle(OPERATIONS[outcome], queue, queuePid, consumerTag, [messageId]);
  }
}
