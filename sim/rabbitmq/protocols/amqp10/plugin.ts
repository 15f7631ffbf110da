/** The process of an AMQP 1.0 client before 4.0 (`rabbit_amqp1_0_reader` and `rabbit_amqp1_0_session_process`). */
import { rulesByName } from '../../../catalog/rules/registry.ts';
import { NO_RECORD, type RecordNumber } from '../../../kernel/record-values.ts';
import type { ExitReason } from '../../../world/erlang/message.ts';
import { publishDropped } from '../../../world/records/messages.ts';
import { cite, Wait } from '../../../world/records/reasons.ts';
import { toPlainName, toResourceName } from '../../../world/records/resource-name.ts';
import type { BasicMessage } from '../../broker/amqp/basic-message.ts';
import { BasicAck, type BasicDeliver } from '../../broker/amqp/message-methods.ts';
import type { ChannelMethodFromServer, ConnectionMethodFromServer } from '../../broker/amqp/methods.ts';
import { computeCreditLeft } from '../../broker/queue-type.ts';
import { CHANNEL, ChannelPlugin, CONSUMER_TAG } from '../channel-plugin.ts';
import {
  computeChatterUs,
  formatCondition,
  type Amqp10Attach,
  type Amqp10Disposition,
  type Amqp10Flow,
  type FrameFromAmqp10Client,
  type FrameFromAmqp10Server,
} from './frames.ts';
import { SessionWindow } from './session-window.ts';

const { A1_4, A1_8, A1_10, A1_13, A1_14, A1_15, A1_16, A1_17 } = rulesByName;

const SENDER_CREDIT = 65_536;
const PASSIVE = { passive: true, durable: false, exclusive: false, autoDelete: false, arguments: {} };

export class Amqp10Plugin extends ChannelPlugin<FrameFromAmqp10Client, FrameFromAmqp10Server> {
  readonly outlastsDrain = true;
  /** Null while the client has no session. Frames of the last one may still arrive. */
  private attached: Amqp10Attach | null = null;
  private deliveryCount = 0;
  private sessionEnd = NO_RECORD;
  private window!: SessionWindow;
  /** The sequence numbers of returned messages whose confirm has yet to come. */
  private readonly returned = new Set<number>();
  private readonly withoutCredit = new Wait(
    this.vm.simulation.journal,
    'host',
    this.clientSocket.farEnd.host.name,
  );

  protected handleFrame(frame: FrameFromAmqp10Client): void {
    switch (frame.type) {
      case 'OPEN': {
        const { heartbeatUs } = this.node.context.config;
        this.vm.markRule(A1_10);
        this.vm.markRule(A1_13);
        this.clientSocket.agreeOnChatter(computeChatterUs(frame.idleTimeoutUs, 2 * heartbeatUs));
        return this.connect(frame, 2 * heartbeatUs);
      }
      case 'ATTACH':
        this.attached = frame;
        this.window = new SessionWindow(this.vm, (transfer) => this.writeFrame(transfer));
        this.deliveryCount = 0;
        this.returned.clear();
        return this.openPluginChannel();
      case 'TRANSFER':
        return this.transfer(frame.message);
      case 'FLOW':
        return this.flow(frame);
      case 'DISPOSITION':
        return this.settle(frame);
      case 'CLOSE':
        return this.request({ type: 'connection.close', code: 200, text: 'Goodbye' });
    }
  }

  /** The last request is the one whose answer completes the attach. */
  private attach({ role, exchange, queue, isSettled }: Amqp10Attach): void {
    const channel = CHANNEL;
    if (role === 'receiver') {
      const consumer = { consumerTag: CONSUMER_TAG, noAck: false, exclusive: false, arguments: {} };
      return this.request({ type: 'basic.consume', channel, queue, ...consumer, isCredited: true });
    }
    if (!isSettled) this.request({ type: 'confirm.select', channel });
    if (queue !== '') this.request({ type: 'queue.declare', channel, queue, ...PASSIVE });
    else
      this.request({
        type: 'exchange.declare',
        channel,
        exchange,
        exchangeType: 'direct',
        internal: false,
        ...PASSIVE,
      });
  }

  private transfer(message: BasicMessage): void {
    if (this.attached === null) {
      const dropped = { message, node: this.node.nodeId, rule: A1_8, because: this.sessionEnd };
      this.vm.markRule(A1_8);
      return void this.vm.simulation.journal.record(publishDropped, dropped);
    }
    this.publish(message, { confirm: !this.attached.isSettled, mandatory: true });
    this.deliveryCount += 1;
    if (this.deliveryCount % (SENDER_CREDIT / 2) === 0) this.grantSenderCredit();
  }

  private grantSenderCredit(): void {
    this.vm.markRule(A1_14);
    this.writeFrame({ type: 'FLOW', deliveryCount: this.deliveryCount, credit: SENDER_CREDIT });
  }

  private flow(granted: Amqp10Flow): void {
    if (this.attached === null) return;
    this.window.moveTo(granted.windowEnd);
    const { deliveryCount } = this;
    const link = { deliveryCount, credit: computeCreditLeft(granted, deliveryCount) };
    this.vm.markRule(A1_4);
    this.byNumber[CHANNEL]?.deliver({ type: 'grant_credit', consumerTag: CONSUMER_TAG, link });
  }

  private settle({ id, outcome }: Amqp10Disposition): void {
    if (this.attached === null) return;
    this.vm.markRule(A1_17);
    if (outcome === 'accepted') this.request(new BasicAck(CHANNEL, id, false));
    else
      this.request({
        type: 'basic.reject',
        channel: CHANNEL,
        deliveryTag: id,
        requeue: outcome !== 'rejected',
      });
  }

  private passOn({ deliveryTag: id, message, redelivered }: BasicDeliver): void {
    const { isSettled, queue } = this.attached!;
    this.withoutCredit.end();
    this.deliveryCount += 1;
    this.window.send({ type: 'TRANSFER', id, message, redelivered });
    if (!isSettled) return;
    this.noteAutoAcked(message, toResourceName(this.vhost, queue));
    this.settle({ type: 'DISPOSITION', id, outcome: 'accepted' });
  }

  protected translate(method: ChannelMethodFromServer | ConnectionMethodFromServer): void {
    switch (method.type) {
      case 'connection.open-ok':
        return this.writeFrame({ type: 'OPEN' });
      case 'channel.open-ok':
        return this.attach(this.attached!);
      case 'queue.declare-ok':
      case 'exchange.declare-ok':
        this.writeFrame({ type: 'ATTACH' });
        return this.grantSenderCredit();
      case 'basic.consume-ok':
        return this.writeFrame({ type: 'ATTACH' });
      case 'basic.deliver':
        return this.passOn(method);
      case 'basic.return':
        if (this.attached?.isSettled === false) this.returned.add(method.message.sequence);
        return;
      case 'basic.ack':
        for (const [id, { sequence }] of this.takeAnswered(method))
          this.writeFrame({
            type: 'DISPOSITION',
            id,
            outcome: this.returned.delete(sequence) ? 'released' : 'accepted',
          });
        return;
      case 'basic.nack':
        return this.closeWithError(this.recordRefusal(method, 'transfer_refused', A1_15));
      case 'basic.cancel': {
        const queue = toResourceName(this.vhost, this.attached!.queue);
        return this.closeWithError(this.recordDismissal('receiver_lost', queue, method.because ?? NO_RECORD));
      }
      case 'channel.close': {
        const { code, text, because = NO_RECORD } = method;
        this.attached = null;
        this.sessionEnd = because;
        this.withoutCredit.end();
        this.request({ type: 'channel.close-ok', channel: CHANNEL });
        return this.writeFrame({ type: 'END', code, text: formatCondition(code, text), because });
      }
      case 'connection.close': {
        const { code, text, because = NO_RECORD } = method;
        this.writeFrame({ type: 'CLOSE', code, text: formatCondition(code, text), because });
        return this.closeSocket(because);
      }
      default:
    }
  }

  private closeWithError(because: RecordNumber): void {
    this.writeFrame({ type: 'CLOSE', code: 0, text: 'amqp:internal-error', because });
    this.closeSocket(because);
  }

  override consumerRestarted(queue: string, because: RecordNumber): void {
    const { vm, node } = this;
    const { journal } = vm.simulation;
    vm.markRule(A1_16);
    const wait = this.withoutCredit.begin('credit', because, toPlainName(queue));
    cite(journal, wait, 'queue', journal.text(node.context.queueId(queue)), { 'x-queue-type': 'classic' });
  }

  protected override onExit(reason: ExitReason): void {
    this.withoutCredit.end();
    super.onExit(reason);
  }

  override abandon(): void {
    this.withoutCredit.end();
    super.abandon();
  }
}
