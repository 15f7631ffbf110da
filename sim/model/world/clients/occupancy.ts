/** Announces the periods in which a consumer could not start on another message, because its handlers are at work. */
import { handlersOccupied } from '../records/announcements.ts';
import type { ConsumerHost } from './consumer-host.ts';
import type { Lane } from './lane.ts';
import type { ConsumeOptions } from './workload-options.ts';

/** Quick handlers are announced in steps of this length, instead of once for each message. */
const STEP_US = 100_000;

export class HandlerOccupancy {
  /** The number of handlers that a lane can keep at work. */
  private readonly capacity: number;
  private untilUs = -1;
  private announcedUs = 0;

  constructor(
    private readonly owner: ConsumerHost,
    private readonly lanes: readonly Lane[],
    { prefetch, ack, acksEarly, otherQueues }: ConsumeOptions,
    concurrency: number,
  ) {
    const isLimited = prefetch > 0 && ack === 'manual' && acksEarly !== true && otherQueues === undefined;
    this.capacity = isLimited ? Math.min(concurrency, prefetch) : concurrency;
  }

  /** Call when a handler has begun. The back-off before a retry is no work. */
  update(): void {
    let untilUs = Infinity;
    for (const { running } of this.lanes) {
      if (running.length < this.capacity) return;
      for (const { endUs, isResting } of running) {
        if (isResting) return;
        untilUs = Math.min(untilUs, endUs);
      }
    }
    const { nowUs, journal } = this.owner.simulation;
    if (nowUs !== this.untilUs) this.announcedUs = nowUs;
    this.untilUs = untilUs;
    if (untilUs - this.announcedUs < STEP_US) return;
    journal.announce(handlersOccupied, {
      client: this.owner.nameId,
      elapsedUs: nowUs - this.announcedUs,
      durationUs: untilUs - nowUs,
    });
    this.announcedUs = untilUs;
  }
}
