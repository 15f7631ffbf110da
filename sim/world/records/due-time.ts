/**
 * When a message should reach a handler. It travels with the message, and whatever plans a delay advances it. It only
 * serves to measure waits: nothing in the model decides by it. Times are those of the simulation.
 */
import type { QueueId } from './names.ts';

interface QueueTtl {
  readonly queue: QueueId;
  readonly ttlUs: number;
  readonly next: QueueTtl | null;
}

export class DueTime {
  /**
   * The TTL with which each queue took the message. A later policy does not change it. A list is cheaper than a map.
   */
  private ttls: QueueTtl | null = null;

  constructor(
    readonly atUs: number,
    /** When it was first due: before any retry, and if no service on its way had been late. */
    readonly firstUs = atUs,
    /** The countdown, TTLs and `x-delay` that `atUs` includes. Infinity after a failure, which nobody has planned. */
    readonly delayUs = 0,
  ) {}

  startTtl(queue: QueueId, ttlUs: number): void {
    this.ttls = { queue, ttlUs, next: this.ttls };
  }

  /** For the dead letter of a message that has expired in `queue`. */
  expire(queue: QueueId, nowUs: number): DueTime {
    let ttl = this.ttls;
    while (ttl !== null && ttl.queue !== queue) ttl = ttl.next;
    return this.addDelay(ttl?.ttlUs ?? nowUs - this.atUs);
  }

  /** For a message that has waited as planned. */
  addDelay(delayUs: number): DueTime {
    const firstUs = this.firstUs + (this.delayUs === Infinity ? 0 : delayUs);
    return new DueTime(this.atUs + delayUs, firstUs, this.delayUs + delayUs);
  }

  /** For a retry, and for any other dead letter. */
  postpone(untilUs: number): DueTime {
    return new DueTime(untilUs, this.firstUs, Infinity);
  }
}
