/**
 * The waits of a publisher that is idle between its messages. A wait begins when a message is due. It ends with a
 * success, or earlier if the publisher has nothing outstanding and its next message goes through at once.
 */
import type { Workload } from '../../../scenario/model.ts';
import { SHORT_WAIT_US } from './accounts.ts';
import type { GapSpan } from './gap-meter.ts';
import type { Timetable } from '../../../kernel/timetable.ts';

export class SlowPublisher {
  private publishDueUs: number;
  private confirmDueUs: number;
  private publishedUs = -1;
  private isCutOff = false;
  /** When it last reconnected or gave a message up, after and before its latest publish; else Infinity. */
  private idleFromUs = Infinity;
  private wasIdleFromUs = Infinity;
  private reconnectedUs = Infinity;

  constructor(
    private readonly workload: Workload,
    private readonly timetable: Timetable,
  ) {
    // The first publish is due before the connection is open, so it only counts if there is a buffer.
    this.publishDueUs = timetable.findDueUs(this.hasBuffer ? 0 : 1);
    this.confirmDueUs = this.publishDueUs;
  }

  disconnect(): void {
    this.isCutOff = true;
    this.reconnectedUs = Infinity;
  }

  connect(timeUs: number): void {
    if (!this.isCutOff && this.publishedUs !== -1) return;
    this.idleFromUs = timeUs;
    this.reconnectedUs = timeUs;
  }

  /** Notes that a message was nacked, or that its turn was skipped. */
  fail(timeUs: number): void {
    this.idleFromUs = timeUs;
    this.reconnectedUs = Infinity;
  }

  /** Returns the wait for this publish. */
  publish(timeUs: number, attempt: number): GapSpan {
    this.wasIdleFromUs = attempt === 1 && !this.hasBuffer ? this.idleFromUs : Infinity;
    const wait = toWait(this.publishDueUs, Math.min(timeUs, this.wasIdleFromUs));
    this.idleFromUs = Infinity;
    this.reconnectedUs = Infinity;
    this.isCutOff = false;
    this.publishedUs = timeUs;
    this.publishDueUs = this.findNextTurnUs(timeUs);
    this.confirmDueUs = Math.min(this.confirmDueUs, timeUs);
    return wait;
  }

  /** Returns the wait for this confirm. `latencyUs` is -1 if it is not known. */
  confirm(timeUs: number, latencyUs: number): GapSpan {
    const isOfLatest = latencyUs >= 0 && timeUs - latencyUs >= this.publishedUs;
    const isPrompt = isOfLatest && latencyUs < SHORT_WAIT_US;
    const wait = toWait(this.confirmDueUs, isPrompt ? Math.min(timeUs, this.wasIdleFromUs) : timeUs);
    this.confirmDueUs = isOfLatest ? this.findNextTurnUs(timeUs) : timeUs;
    return wait;
  }

  /** Notes that everything has gone through up to this time. */
  steadyUntil(timeUs: number): void {
    this.publishDueUs = this.findNextTurnUs(timeUs);
    this.confirmDueUs = this.publishDueUs;
  }

  /** The wait that no success ended. The publisher wanted one until `untilUs`. */
  findLastWait(wanted: 'publish' | 'confirm', untilUs: number): GapSpan {
    const dueUs = wanted === 'publish' ? this.publishDueUs : this.confirmDueUs;
    const hasRecovered = this.findNextTurnUs(this.reconnectedUs) >= untilUs;
    return toWait(dueUs, hasRecovered ? Math.min(untilUs, this.reconnectedUs) : untilUs);
  }

  private get hasBuffer(): boolean {
    return this.workload.kind === 'publish' && this.workload.buffer !== undefined;
  }

  private findNextTurnUs(timeUs: number): number {
    return timeUs === Infinity ? Infinity : this.timetable.findDueUs(this.timetable.countBefore(timeUs + 1));
  }
}

function toWait(dueUs: number, untilUs: number): GapSpan {
  return { fromUs: Math.min(dueUs, untilUs), untilUs };
}
