/**
 * A publisher that uses MQTT.js. The library takes messages while it is offline, and itself sends again what was not
 * acknowledged (MJ-3, MJ-4). Messages that it holds and has never sent are the turns that the publisher owes.
 */
import { rulesByName } from '../../catalog/rules/registry.ts';
import { NO_RECORD, type RecordNumber } from '../../kernel/record-values.ts';
import type { ChannelMethodFromServer } from '../../rabbitmq/broker/amqp/methods.ts';
import { measurePublish } from '../../rabbitmq/protocols/mqtt/packets.ts';
import type { BufferDropReason } from '../../world/records/messages.ts';
import { publishesDiscarded } from '../../world/records/protocols.ts';
import type { Wait } from '../../world/records/reasons.ts';
import type { ClientOptions } from '../client-process.ts';
import type { ClientContext } from '../connection.ts';
import { Publisher } from '../publisher.ts';
import type { PublishOptions } from '../workload-options.ts';
import type { MqttClient } from './mqtt-connection.ts';

const { MJ_3, MJ_4, MJ_6, MJ_8 } = rulesByName;

export class MqttPublisher extends Publisher {
  /** True while the library sends its stored messages one by one: `unanswered`, then `storedTurns`. */
  private isResending = false;
  private storedTurns = 0;
  /** Why the library refuses every publish on this connection (MJ-8); null if it does not. */
  private violation: BufferDropReason | null = null;
  /** The publishes of this connection that the broker will never answer. For records only. */
  private withheld = 0;
  private readonly stuck: Wait = this.createWait();

  constructor(
    context: ClientContext,
    options: ClientOptions,
    spec: PublishOptions,
    private readonly client: MqttClient,
  ) {
    super(context, options, spec);
    client.pubackWithheld = this.noteWithheld.bind(this);
  }

  protected override get resendsAfterReconnect(): boolean {
    return this.handling.unconfirmed.kind === 'republished';
  }

  /** Messages that wait for a PUBACK that never comes do not keep a run from ending. */
  override get messagesHeld(): number {
    return this.stuck.kind === null ? Math.max(0, super.messagesHeld - this.withheld) : 0;
  }

  /** False if unsent messages wait in the application instead of the library. */
  private get holdsTurns(): boolean {
    return this.spec.ratePerSecond !== null && this.spec.buffer === undefined;
  }

  private findViolation(): BufferDropReason | null {
    const { options, maxPacketBytes } = this.client;
    if (options.name !== 'mqtt5') return null;
    if (options.qos === 2) return 'qos_2';
    return measurePublish(this.getMessage(1, 0)) > maxPacketBytes ? 'too_large' : null;
  }

  protected override pump(): void {
    if (this.violation === null) super.pump();
    else this.dropNewest(this.turns.owed, this.violation, NO_RECORD, MJ_8);
  }

  protected override resend(): void {
    this.violation = this.findViolation();
    if (!this.spec.confirms || this.violation !== null) return;
    const { name, cleanSession } = this.client.options;
    if (name === 'mqtt5' && !cleanSession && !this.client.isSessionPresent) this.discardUnanswered();
    this.storedTurns = this.holdsTurns ? this.turns.owed : 0;
    this.isResending = true;
    this.resendNext();
  }

  private discardUnanswered(): void {
    // The application hears of each discarded message, and may publish it again.
    if (this.unanswered.length === 0 || this.spec.republishUnconfirmed) return;
    this.markRule(MJ_4);
    const { length: messages } = this.unanswered.splice(0);
    const fields = { client: this.nameId, messages, because: this.channelLoss.because };
    this.cite(this.journal.record(publishesDiscarded, fields), { clean_session: false });
  }

  private resendNext(): void {
    this.inFlightLimit = 0;
    if (this.window.size > 0) return;
    if (this.unanswered.length > 0) {
      this.markRule(MJ_3);
      this.publishAgain(this.unanswered.shift()!, this.channelLoss.because);
    } else if (this.storedTurns > 0 && this.turns.owed > 0) {
      this.storedTurns -= 1;
      this.takeTurn();
    } else {
      this.isResending = false;
      this.inFlightLimit = this.spec.maxInFlight;
      this.pump();
    }
  }

  protected override method(method: ChannelMethodFromServer): void {
    super.method(method);
    if (this.isResending && (method.type === 'basic.ack' || method.type === 'basic.nack')) this.resendNext();
  }

  private noteWithheld(because: RecordNumber): void {
    const { maxInFlight } = this.spec;
    this.withheld += 1;
    if (this.stuck.kind !== null || !(this.isResending || this.withheld === maxInFlight)) return;
    const limit = this.isResending ? undefined : (maxInFlight ?? undefined);
    this.cite(this.stuck.begin('puback', because), { protocol: 'mqtt', max_in_flight: limit });
  }

  /** The library fails the publishes that wait behind a resend (MJ-6). Beyond `max_in_flight`, it has none. */
  private dropBehindResend(): void {
    const { spec, turns, storedTurns, unanswered } = this;
    if (!this.holdsTurns || spec.republishUnconfirmed) return;
    const inLibrary = Math.min(turns.owed, (spec.maxInFlight ?? Infinity) - unanswered.length);
    this.dropNewest(inLibrary - storedTurns, 'resend_interrupted', this.channelLoss.because, MJ_6);
  }

  protected override channelLost(): void {
    super.channelLost();
    if (this.isResending) this.dropBehindResend();
    this.violation = null;
    this.isResending = false;
    this.withheld = 0;
    this.stuck.end();
  }
}
