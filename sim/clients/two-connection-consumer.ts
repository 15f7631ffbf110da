/**
 * A consumer that publishes on a connection of its own. Whatever happens to its process happens to both connections.
 */
import type { RecordNumber } from '../kernel/record-values.ts';
import type { ClientOptions } from './client-process.ts';
import type { ClientContext } from './connection.ts';
import { Consumer, type ConsumerOptions } from './consumer.ts';
import { PublishingConnection } from './publishing-connection.ts';
import type { OwnConnection } from './workload-options.ts';

export class TwoConnectionConsumer extends Consumer {
  private readonly publishing: PublishingConnection;

  constructor(context: ClientContext, options: ClientOptions, spec: ConsumerOptions, own: OwnConnection) {
    const publishing = new PublishingConnection(context, options, own, spec.channels);
    super(context, options, spec, (sender, channel) => publishing.createOutbox(sender, channel));
    this.publishing = publishing;
  }

  override get isRecovering(): boolean {
    return super.isRecovering || this.publishing.isRecovering;
  }

  override mayReconnectAfter(timeUs: number): boolean {
    return super.mayReconnectAfter(timeUs) || this.publishing.mayReconnectAfter(timeUs);
  }

  override move(via: readonly string[]): void {
    super.move(via);
    this.publishing.move(via);
  }

  override reset(peers?: readonly string[]): boolean {
    const wasConsuming = super.reset(peers);
    return this.publishing.reset(peers) || wasConsuming;
  }

  override resetOwnEnd(): boolean {
    const wasConsuming = super.resetOwnEnd();
    return this.publishing.resetOwnEnd() || wasConsuming;
  }

  override freeze(frozen: boolean): void {
    this.publishing.freeze(frozen);
    super.freeze(frozen);
  }

  protected override setBusy(isBusy: boolean): void {
    this.publishing.setBusy(isBusy);
    super.setBusy(isBusy);
  }

  protected override crash(text: string, because: RecordNumber): void {
    super.crash(text, because);
    this.publishing.breakOff(text, because);
  }

  protected override dropConnection(how: 'close' | 'abort', text: string, because: RecordNumber): void {
    super.dropConnection(how, text, because);
    this.publishing.end(how, text, because);
  }

  protected override closeConnection(): void {
    super.closeConnection();
    this.publishing.close();
  }

  protected override processRestarted(): void {
    super.processRestarted();
    this.publishing.processRestarted();
  }
}
