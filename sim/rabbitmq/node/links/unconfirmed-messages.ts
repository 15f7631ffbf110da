/** What a link has published without a confirm yet: the source's delivery for each publish number, oldest first. */
import type { BasicDeliver } from '../../broker/amqp/message-methods.ts';

export class UnconfirmedMessages {
  private published = 0;
  private readonly deliveries = new Map<number, BasicDeliver>();

  add(delivery: BasicDeliver): void {
    this.published += 1;
    this.deliveries.set(this.published, delivery);
  }

  /** Removes one settled message, or with `multiple` all up to it. Returns their deliveries from the source. */
  settle(number: number, multiple: boolean): readonly BasicDeliver[] {
    if (!this.deliveries.has(number)) return [];
    const settled: BasicDeliver[] = [];
    for (const known of multiple ? this.deliveries.keys() : [number]) {
      if (known > number) break;
      settled.push(this.deliveries.get(known)!);
      this.deliveries.delete(known);
    }
    return settled;
  }
}
