/**
 * The pace of an application that begins jobs by itself. Each turn is due by its timetable, independently of the other
 * turns and also while the application is frozen. Without a rate, all turns are due at once.
 */
import { type EventHandle, Priority, type Simulation } from '../kernel/virtual-clock.ts';
import { createTimetable, type Timetable } from '../kernel/timetable.ts';
import { SECOND_US } from '../time.ts';

interface TurnPlan {
  readonly ratePerSecond: number | null;
  readonly arrivals?: 'random';
  /** The number of turns. Null: they go on until `end`. */
  readonly messages: number | null;
}

export class Turns {
  /** The number of turns that were due and have not been taken. */
  owed = 0;
  /** Null without a rate. */
  private timetable: Timetable | null = null;
  private readonly startUs: number;
  private readonly operation: number = 0;
  private count: number;
  /** The number of turns that have come. */
  private past = 0;
  private firstTakenUs: number | undefined;
  private lastTakenUs = 0;
  private event: EventHandle = 0;

  constructor(
    private readonly simulation: Simulation,
    { name, startUs }: { readonly name: string; readonly startUs: number },
    { ratePerSecond, arrivals, messages }: TurnPlan,
    onDue: () => void,
  ) {
    this.startUs = startUs;
    this.count = messages ?? Infinity;
    if (ratePerSecond === null) {
      this.owed = this.count;
      return;
    }
    this.timetable = createTimetable({ startUs, ratePerSecond, arrivals }, name, simulation.random);
    this.operation = simulation.operation(() => {
      this.past += 1;
      this.resume();
      this.owed += 1;
      onDue();
    });
    this.resume();
  }

  /** True from the first turn until the last has been taken. */
  get areUnderWay(): boolean {
    if (this.simulation.nowUs <= this.startUs) return false;
    return this.owed > 0 || this.hasMore;
  }

  /** True if further turns will become due. */
  get hasMore(): boolean {
    return this.timetable !== null && this.past < this.count;
  }

  /** The virtual time of the last turn; Infinity without a number of turns. */
  get lastUs(): number {
    return this.timetable !== null ? this.findDueUs(this.count - 1) : Infinity;
  }

  /** The virtual time at which the oldest owed turn was due. */
  get oldestUs(): number {
    return this.findDueUs(this.past - this.owed);
  }

  /**
   * Takes the oldest owed turn, and returns when it was due, or the turn `ahead` of it. Without a rate, each follows
   * the one before. None is due before the first, which waits for the application to connect.
   */
  take(ahead = 0): number {
    const { nowUs } = this.simulation;
    const plannedUs =
      this.timetable !== null
        ? this.findDueUs(Math.min(this.past - this.owed + ahead, this.count - 1))
        : this.lastTakenUs;
    this.owed -= 1;
    this.lastTakenUs = nowUs;
    return Math.max(plannedUs, (this.firstTakenUs ??= nowUs));
  }

  /** Gives up the oldest owed turn, and returns for how long it has been due. */
  skip(): number {
    const dueUs = this.timetable !== null ? this.oldestUs : this.simulation.nowUs;
    this.owed -= 1;
    return Math.max(0, this.simulation.nowUs - dueUs);
  }

  /** Stops the turns until `resume`. Call `pass` just before that. */
  hold(): void {
    this.simulation.cancel(this.event);
  }

  /** Plans the next turn. */
  resume(): void {
    if (this.past >= this.count) return;
    const timeUs = Math.max(this.findDueUs(this.past), this.simulation.nowUs);
    this.event = this.simulation.scheduleAt(timeUs, Priority.timer, this.operation, 0, 0);
  }

  /** Skips the held turns that were due before now, and returns their number. */
  pass(): number {
    const before = this.past;
    const due = this.timetable?.countBefore(this.simulation.nowUs) ?? 0;
    this.past = Math.min(Math.max(before, due), this.count);
    return this.past - before;
  }

  /** From now on, only so many more turns come, within one second. */
  add(turns: number): void {
    if (this.timetable === null) {
      this.owed = (this.owed === Infinity ? 0 : this.owed) + turns;
      return;
    }
    this.hold();
    const { nowUs, random } = this.simulation;
    const startUs = nowUs - Math.round((this.past * SECOND_US) / turns);
    this.timetable = createTimetable({ startUs, ratePerSecond: turns }, '', random);
    this.count = this.past + turns;
    this.resume();
  }

  /** No more turns come, and those that are owed are given up. */
  end(): void {
    this.owed = 0;
    this.stop();
  }

  /** No more turns come. */
  stop(): void {
    this.count = this.past;
    this.hold();
  }

  private findDueUs(turn: number): number {
    return this.timetable?.findDueUs(turn) ?? Infinity;
  }
}
