/** Announces what a consumer's handlers work on, and the periods in which they could not start on anything more. */
import { SECOND_US } from '../time.ts';
import { handlersOccupied, workStopped } from '../world/records/announcements.ts';
import { announceWorkStarted } from '../world/records/message-path.ts';
import type { ConsumerHost } from './consumer-host.ts';
import type { Job, Lane } from './lane.ts';
import type { ConsumeOptions } from './workload-options.ts';

/** Quick handlers are announced in steps of this length, instead of once for each message. */
const STEP_US = 100_000;
/** Allows for the way from an acknowledgement to the next delivery. */
const ROUND_TRIP_MAX_US = SECOND_US;

export class HandlerOccupancy {
  /** The messages whose handlers were interrupted while they waited for a failed dependency. */
  private suspended: Set<string> | undefined;
  /** The number of handlers that a lane can keep at work with the messages of one queue. */
  private readonly capacity: number;
  private untilUs = -1;
  private announcedUs = 0;

  constructor(
    private readonly owner: ConsumerHost,
    private readonly lanes: readonly Lane[],
    { prefetch, globalPrefetch, ack, acksEarly, batch }: ConsumeOptions,
    concurrency: number,
  ) {
    const isLimited = ack === 'manual' && acksEarly !== true;
    const deliveries = isLimited ? Math.min(prefetch || Infinity, globalPrefetch || Infinity) : Infinity;
    this.capacity = Math.min(concurrency, Math.ceil(deliveries / (batch?.size ?? 1)));
  }

  start(job: Job): void {
    const { simulation, nameId } = this.owner;
    const { nowUs } = simulation;
    const { lane, message } = job;
    const dueUs = message.due?.atUs ?? 0;
    const hasQueued = dueUs < lane.fullUntilUs && nowUs - lane.fullUntilUs < ROUND_TRIP_MAX_US;
    if (!hasQueued) lane.fullSinceUs = nowUs;
    job.backlogUs = Math.max(0, nowUs - Math.max(lane.fullSinceUs, dueUs));
    announceWorkStarted(simulation, nameId, message, job.queueId, nowUs - lane.fullSinceUs);
  }

  stop({ message, queueId: queue }: Job): void {
    const { simulation, nameId: client } = this.owner;
    simulation.journal.announce(workStopped, { client, message, queue });
  }

  /** Call when a handler is interrupted between two retries in process. */
  suspendWait(job: Job): void {
    if (job.outage !== 0) (this.suspended ??= new Set()).add(identifyCopy(job));
  }

  /** True once for the redelivery of such a message, which only continues its wait. */
  resumeWait(job: Job): boolean {
    return job.redelivered && this.suspended?.delete(identifyCopy(job)) === true;
  }

  /** Call when handlers end or freeze before their time. */
  interrupt(lane: Lane): void {
    const { simulation, nameId: client } = this.owner;
    lane.fullUntilUs = -Infinity;
    if (this.announcedUs > simulation.nowUs)
      simulation.journal.announce(handlersOccupied, { client, elapsedUs: 0, durationUs: 0 });
    this.announcedUs = 0;
    this.untilUs = -1;
  }

  /** Call when a handler has begun. A planned backoff counts as work, unless it waits for a failed dependency. */
  update(lane: Lane): void {
    if (lane.running.length < this.capacity) return;
    let untilUs = Infinity;
    for (const { endUs, jobs } of lane.running) {
      if (jobs[0]!.outage !== 0) return;
      untilUs = Math.min(untilUs, endUs);
    }
    const { nowUs, journal } = this.owner.simulation;
    if (nowUs - lane.fullUntilUs >= ROUND_TRIP_MAX_US) lane.fullSinceUs = nowUs;
    lane.fullUntilUs = untilUs;
    for (const { fullUntilUs } of this.lanes) untilUs = Math.min(untilUs, fullUntilUs);
    if (untilUs <= nowUs) return;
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

function identifyCopy({ message, queueId }: Job): string {
  return `${queueId} ${message.publisher} ${message.sequence}`;
}
