/**
 * Publishers that an alarm has blocked for a long time. They cost no events while they are parked, and they do not keep
 * the rest of the traffic from being computed in bulk. A publisher without a fixed number of messages skips its turns
 * meanwhile: catching up on hours of messages at full speed could only be simulated one by one.
 */
import { Publisher } from '../../../clients/publisher.ts';
import type { Client } from '../../../clients/client.ts';

/** Shorter alarms are simulated exactly. */
const BLOCKED_SECONDS_MIN = 30;

export class ParkedPublishers {
  /** The messages that parked publishers have skipped. */
  skipped = 0;
  private readonly blockedSeconds = new Map<Publisher, number>();

  constructor(private readonly publishers: readonly Publisher[]) {}

  has(client: Client): boolean {
    return client instanceof Publisher && client.isParked;
  }

  /** Call once a second. `mayPark` is false while a fault lasts. Returns true if a publisher was parked or resumed. */
  tick(mayPark: boolean): boolean {
    let hasChanged = false;
    for (const publisher of this.publishers) {
      const isBlocked = mayPark && publisher.state() === 'blocked';
      if (publisher.isParked) {
        this.skipped += publisher.skipParkedTurns();
        if (isBlocked) continue;
        publisher.unpark();
        hasChanged = true;
      } else if (isBlocked) {
        const seconds = (this.blockedSeconds.get(publisher) ?? 0) + 1;
        this.blockedSeconds.set(publisher, seconds);
        if (seconds < BLOCKED_SECONDS_MIN) continue;
        publisher.park();
        hasChanged = true;
      }
      this.blockedSeconds.delete(publisher);
    }
    return hasChanged;
  }
}
