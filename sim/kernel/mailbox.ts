/**
 * A mailbox with priorities, like that of `gen_server2` (OVR-2): the highest priority first, and first in, first out
 * within one priority. Most processes only use priority 0, so the queues for other priorities are made when they are
 * needed. Selective receive is left out: messages that a waiting process may take out of turn go through a separate
 * queue (`urgent` in `ProcessExecution`).
 */
import { RingQueue } from './ring-queue.ts';

/** The highest priority. Priorities go from 0 (ordinary) to 9 (first). */
export const HIGHEST_PRIORITY = 9;

export class Mailbox<M> {
  private readonly ordinary = new RingQueue<M>();
  private raised: (RingQueue<M> | undefined)[] | undefined;
  private raisedLength = 0;

  get length(): number {
    return this.ordinary.length + this.raisedLength;
  }

  push(message: M, priority: number): void {
    if (priority === 0) return this.ordinary.push(message);
    this.raised ??= [];
    const lane = (this.raised[priority] ??= new RingQueue<M>());
    lane.push(message);
    this.raisedLength++;
  }

  /** The next message to handle, or undefined when the mailbox is empty. */
  shift(): M | undefined {
    if (this.raisedLength > 0) {
      for (let priority = HIGHEST_PRIORITY; priority > 0; priority--) {
        const lane = this.raised![priority];
        if (lane !== undefined && lane.length > 0) {
          this.raisedLength--;
          return lane.shift();
        }
      }
    }
    return this.ordinary.length > 0 ? this.ordinary.shift() : undefined;
  }

  clear(): void {
    this.ordinary.clear();
    this.raised = undefined;
    this.raisedLength = 0;
  }
}
