/**
 * The process of an AMQP 1.0 client from 4.0 (`rabbit_amqp_reader` and `rabbit_amqp_session`). This file has the
 * connection, and attaches and detaches its link. Each direction of a link has a file of its own.
 */
import { rulesByName } from '../../../catalog/rules/registry.ts';
import { invariant } from '../../../kernel/invariant.ts';
import type { Task } from '../../../kernel/task.ts';
import { NO_RECORD, type RecordNumber } from '../../../kernel/record-values.ts';
import { requestRefused } from '../../../world/records/cluster.ts';
import { toResourceName } from '../../../world/records/resource-name.ts';
import {
  accessRefused,
  exchangeNotFound,
  formatExchange,
  queueNotFound,
  type ChannelError,
} from '../../broker/errors.ts';
import type { QueueEvents } from '../../broker/channels/queue-port.ts';
import { rabbitDurableQueue, rabbitQueue } from '../../broker/queue-record.ts';
import { checkExclusivity } from '../../broker/queue-facts.ts';
import { NativeConnection } from '../native-connection.ts';
import {
  computeChatterUs,
  formatCondition,
  type Amqp10Attach,
  type Amqp10Open,
  type FrameFromAmqp10Client,
  type FrameFromAmqp10Server,
} from './frames.ts';
import { IncomingLink } from './incoming-link.ts';
import { OutgoingLink } from './outgoing-link.ts';

const { A1_1, A1_6, A1_8, A1_13 } = rulesByName;

const INVALID_FIELD = 402;
const NOT_ALLOWED = 530;
const CONNECTION_FORCED = 320;
const RESOURCE_DELETED = 'amqp:resource-deleted';

export class Amqp10Session extends NativeConnection<FrameFromAmqp10Client, FrameFromAmqp10Server, never> {
  private incoming: IncomingLink | null = null;
  private outgoing: OutgoingLink | null = null;
  /**
   * Numbers for consumer tags and confirms. They go on from link to link, because queues may still answer an old one.
   */
  private lastNumber = 0;
  /** The record of why the last link was detached. */
  private detachment = NO_RECORD;

  protected readonly queueEvents: QueueEvents = {
    nextDeliveryTag: 0,
    isWriterStalled: false,
    confirmed: (queue, numbers) => this.incoming?.confirmed(queue, numbers),
    rejected: (queue, numbers, because) =>
      this.incoming?.rejected(queue, numbers, this.explainRejection(queue, because)),
    deliver: ({ client }, _noAck, deliveries) => {
      for (const delivery of deliveries) this.outgoing?.deliver(client, delivery);
    },
    consumersLost: (queue, because, isDeleted) => this.queueLost(queue, because, isDeleted),
    // The link stays attached, and the queue ignores the late outcome (Q4-31).
    consumerTimedOut: () => {},
    queueDeleted: (queue) => this.targetDeleted(queue),
    failed: (error) => this.detach(error),
    flowChanged: () => {},
  };

  takeNumber(): number {
    return ++this.lastNumber;
  }

  protected handlePacket(frame: FrameFromAmqp10Client): void {
    invariant(this.isAdmitted !== (frame.type === 'OPEN'), 'OPEN is the first frame, and only that');
    switch (frame.type) {
      case 'OPEN':
        return this.run(this.open(frame));
      case 'ATTACH':
        return this.run(this.attach(frame));
      case 'TRANSFER':
        if (this.incoming === null) this.drop(frame.message, A1_8, this.detachment);
        else this.incoming.transfer(frame);
        return;
      case 'FLOW':
        return this.outgoing?.flow(frame);
      case 'DISPOSITION':
        return this.outgoing?.settle(frame);
      case 'CLOSE':
        return this.stop();
    }
  }

  private *open({ user, vhost, idleTimeoutUs }: Amqp10Open): Task {
    const refusal = yield* this.logIn(user, vhost);
    if (refusal !== null) {
      this.write({
        type: 'CLOSE',
        code: NOT_ALLOWED,
        text: `amqp:not-allowed: ${refusal}`,
        because: NO_RECORD,
      });
      return this.stop();
    }
    const { heartbeatUs } = this.context.config;
    this.admit();
    this.watchAlarms();
    this.vm.markRule(A1_13);
    this.clientSocket.agreeOnChatter(computeChatterUs(idleTimeoutUs, heartbeatUs));
    this.watchClient(heartbeatUs, A1_13, {});
    this.write({ type: 'OPEN' });
  }

  get isRegistered(): boolean {
    return this.isAdmitted;
  }

  private *attach(asked: Amqp10Attach): Task {
    invariant(this.incoming === null && this.outgoing === null, 'a client has one link at a time');
    this.vm.markRule(A1_1);
    const error =
      this.checkAddress(asked) ??
      (asked.role === 'sender' ? this.checkTarget(asked) : yield* this.attachReceiver(asked));
    if (error !== null)
      return void this.detach(error, this.context.config.refusesLinksAlone ? 'DETACH' : 'END');
    this.write({ type: 'ATTACH' });
    if (asked.role === 'sender') this.incoming = new IncomingLink(this, asked);
  }

  private checkAddress({ hasAddressV1 }: Amqp10Attach): ChannelError | null {
    const { permitsAddressV1, permitsAmqp10PluginAddresses } = this.context.config;
    if (!hasAddressV1 || (permitsAddressV1 ?? permitsAmqp10PluginAddresses)) return null;
    return { code: INVALID_FIELD, text: 'Attach refused: amqp_address_v1_not_permitted' };
  }

  /** A sender may attach to a queue that is down. */
  private checkTarget({ exchange, queue }: Amqp10Attach): ChannelError | null {
    const { database, router } = this.context;
    const refusal = this.access?.onExchange('write', exchange) ?? null;
    if (refusal !== null) return refusal;
    const name = toResourceName(this.vhost, queue || exchange);
    if (queue === '') {
      const route = router.route(name, '');
      if (route === undefined) return exchangeNotFound(name);
      return route.internal
        ? accessRefused(`forbidden to publish to internal ${formatExchange(name)}`)
        : null;
    }
    const record = database.read(rabbitQueue, name) ?? database.read(rabbitDurableQueue, name);
    return record === undefined ? queueNotFound(name) : null;
  }

  private *attachReceiver({ queue, isSettled }: Amqp10Attach): Task<ChannelError | null> {
    const name = toResourceName(this.vhost, queue);
    const record = this.context.database.read(rabbitQueue, name);
    const link = new OutgoingLink(this, name, isSettled);
    const error =
      this.access?.onQueue('read', queue) ??
      (record && checkExclusivity(this.vm, record, this.pid)) ??
      (yield* this.consume(name, link.request));
    if (error === null) this.outgoing = link;
    return error;
  }

  /** Ends the link because of an error. */
  detach(
    { code, text, queue }: ChannelError,
    type: 'DETACH' | 'END' = 'DETACH',
    condition?: string,
  ): RecordNumber {
    const { context, node, vm } = this;
    vm.markRule(A1_6);
    const because = vm.simulation.journal.record(requestRefused, {
      node: node.nodeId,
      queue: queue === undefined ? '' : context.queueId(queue),
      code,
      because: NO_RECORD,
    });
    this.incoming = null;
    this.outgoing = null;
    this.detachment = because;
    this.write({ type, code, text: condition ?? formatCondition(code, text), because });
    return because;
  }

  /**
   * Detaches the sender if its target queue was deleted, even if it is idle. The session only learns of the deletion if
   * it has sent a message to that queue.
   */
  private targetDeleted(queue: string): void {
    const target = this.incoming?.target.queue;
    if (!target || toResourceName(this.vhost, target) !== queue || this.isEnding) return;
    this.detach(queueNotFound(queue), 'DETACH', RESOURCE_DELETED);
  }

  private queueLost(queue: string, because: RecordNumber, isDeleted: boolean): void {
    if (this.outgoing?.queue !== queue || this.isEnding) return;
    this.vm.markRule(A1_6);
    this.outgoing = null;
    this.write({
      type: 'DETACH',
      code: 0,
      text: isDeleted ? RESOURCE_DELETED : 'amqp:illegal-state',
      because,
    });
  }

  /** An alarm closes the session's window for transfers. A slow queue only withholds link credit (A1-3). */
  protected mustThrottle(): boolean {
    const isBlocked = this.isAlarmed && this.incoming !== null;
    this.noteBlocked(isBlocked);
    return isBlocked;
  }

  protected announceClose(explanation: string): void {
    const text = formatCondition(CONNECTION_FORCED, `Connection forced: ${explanation}`);
    this.write({ type: 'CLOSE', code: CONNECTION_FORCED, text, because: NO_RECORD });
  }

  protected handleOwn(): boolean {
    return false;
  }

  protected abandonOwn(): boolean {
    return false;
  }
}
