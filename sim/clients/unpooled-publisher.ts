/** A publisher that keeps no idle connection. It connects for a message, and closes once the broker has taken it. */
import type { ChannelMethodFromServer } from '../rabbitmq/broker/amqp/methods.ts';
import { Publisher } from './publisher.ts';

export class UnpooledPublisher extends Publisher {
  /** True from closing an idle connection until the next attempt to connect. */
  private isReleased = false;

  protected override pump(): void {
    if (this.isReleased && this.messagesHeld > 0 && this.isWorking) {
      this.isReleased = false;
      this.ensureChannel();
    }
    super.pump();
    this.releaseIfIdle();
  }

  protected override method(method: ChannelMethodFromServer): void {
    super.method(method);
    this.releaseIfIdle();
  }

  private releaseIfIdle(): void {
    if (this.hasChannel && this.messagesHeld === 0) this.release();
  }

  protected override released(): void {
    this.isReleased = true;
    this.pump();
  }
}
