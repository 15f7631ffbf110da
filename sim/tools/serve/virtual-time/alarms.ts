/**
 * The moments of virtual time for which an application waits. Of alarms for the same moment, the one that was set first
 * rings first.
 */
export interface QueuedTimer {
  readonly dueUs: number;
  readonly ring: () => void;
  isOff: boolean;
}

export class VirtualTimerQueue {
  /** The alarms in the order in which they ring. Alarms that are off stay until their time. */
  private readonly alarms: QueuedTimer[] = [];

  set(dueUs: number, ring: () => void): QueuedTimer {
    const alarm = { dueUs, ring, isOff: false };
    const { alarms } = this;
    let from = 0;
    let to = alarms.length;
    while (from < to) {
      const middle = (from + to) >>> 1;
      if (alarms[middle]!.dueUs > dueUs) to = middle;
      else from = middle + 1;
    }
    alarms.splice(from, 0, alarm);
    return alarm;
  }

  /** The time of the next alarm; infinite without one. */
  get nextUs(): number {
    while (this.alarms[0]?.isOff === true) this.alarms.shift();
    return this.alarms[0]?.dueUs ?? Infinity;
  }

  /** Removes and returns the next alarm if it is due. */
  take(nowUs: number): QueuedTimer | undefined {
    return this.nextUs <= nowUs ? this.alarms.shift() : undefined;
  }
}
