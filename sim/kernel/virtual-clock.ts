/**
 * The simulation kernel: the virtual clock, the events, the random streams and the journal of one run.
 *
 * Events run in a total order: time, then priority (smaller first), then the order in which they were scheduled. The
 * order applies to the events that are pending at the moment. So an event scheduled for the current microsecond runs
 * within it: after the waiting events of its own priority, and before those of a larger one, even if they were
 * scheduled earlier. Nothing else influences the order. Times are whole microseconds.
 *
 * An event is an operation (a handler registered before) and two 32-bit integers. That is three times cheaper than a
 * closure, and describes a run in numbers. Closures (`after`) are for rare events.
 */
import { NO_RECORD, type RecordNumber } from './record-values.ts';
import { EventQueue, PRIORITIES } from './event-queue.ts';
import { fail, invariant } from './invariant.ts';
import { Journal } from './journal.ts';
import { RandomStreams } from './random.ts';
import { RingQueue } from './ring-queue.ts';

/** Names a pending event; 0 names none. The handle has no effect after the event has run or was cancelled. */
export type EventHandle = number;

/** Order of events within a microsecond: faults of the world, then the network, then timers, then processes. */
export const Priority = { world: 0, network: 1, timer: 2, process: 3 } as const;

/** Defined in this module because V8 compiles constants of the same module into the code, but not imported ones. */
const PRIORITY_MASK = PRIORITIES - 1;

type EventCallback = (a: number, b: number) => void;

/** A process that has something to do. */
interface Runnable {
  run(wakeNumber: number): void;
}

/** Why `run` returned: no event is pending, a limit on time or events was reached, or `stop` was called. */
export type SimulationEnd = 'drained' | 'time' | 'events' | 'stopped';

export class Simulation {
  /**
   * Virtual time in integer microseconds since the start. Only `run` changes it. The first value is a fraction, so that
   * V8 stores a double from the start. Otherwise V8 would change the shape of this object when the time needs more than
   * 31 bits. Without this, and the same in `ProcessExecution` and `IntMap`, the tour with its report takes 6 % more
   * processor time.
   */
  nowUs = 0.5;
  readonly random: RandomStreams;
  readonly journal: Journal;
  /**
   * The record of the step that acts now, for records that tell why something happens; `NO_RECORD` if there is none.
   */
  because = NO_RECORD;

  private readonly queue = new EventQueue();
  /** Tasks of `runSoon`, and the numbers of their wake-ups. */
  private readonly tasks = new RingQueue<Runnable>();
  private readonly wakeNumbers = new RingQueue<number>();
  private readonly handlers: EventCallback[] = [];
  private readonly callbacks: ((() => void) | undefined)[] = [];
  private readonly freeCallbacks: number[] = [];
  private readonly callbackOperation: number;
  eventsExecuted = 0;
  private stopping = false;
  private running = false;

  constructor(options: { seed: string }) {
    this.nowUs = 0;
    this.random = new RandomStreams(options.seed);
    this.journal = new Journal(this);
    this.callbackOperation = this.operation((index) => this.takeCallback(index)());
  }

  /** Registers a handler for one kind of event. Returns the number with which such events are scheduled. */
  operation(handler: EventCallback): number {
    this.handlers.push(handler);
    return this.handlers.length - 1;
  }

  /**
   * Schedules an operation in `delayUs`, an integer of at least 0. `a` and `b` are two 32-bit integers for its handler.
   * Throws `InvariantError` for any other arguments.
   */
  schedule(delayUs: number, priority: number, operation: number, a: number, b: number): EventHandle {
    return this.queue.handle(this.post(delayUs, priority, operation, a, b));
  }

  /**
   * Runs `task` within this microsecond, as the last event that waits now. Nearly half of all events are of this kind.
   * They do not go through the event queue, which saves 2.6 % of a run.
   */
  runSoon(task: Runnable, wakeNumber: number): void {
    if (!this.running) return void this.after(0, Priority.process, () => task.run(wakeNumber));
    this.tasks.push(task);
    this.wakeNumbers.push(wakeNumber);
  }

  /** Schedules an operation that is never cancelled, so it needs no handle. Returns its place in the event queue. */
  post(delayUs: number, priority: number, operation: number, a: number, b: number): number {
    if (
      !(delayUs >= 0) ||
      Math.floor(delayUs) !== delayUs ||
      (priority & PRIORITY_MASK) !== priority ||
      operation >>> 0 >= this.handlers.length ||
      (a | 0) !== a ||
      (b | 0) !== b
    )
      refuse(delayUs, priority, operation, a, b);
    if (this.tasks.length > 0 && delayUs === 0 && priority === Priority.process) this.queueTasks();
    return this.queue.insert(this.nowUs + delayUs, priority, operation, a, b);
  }

  /** Moves the tasks of `runSoon` into the event queue, because an event that is inserted now must come after them. */
  private queueTasks(): void {
    const tasks = [...this.tasks];
    const wakeNumbers = [...this.wakeNumbers];
    this.tasks.clear();
    this.wakeNumbers.clear();
    for (const [i, task] of tasks.entries()) this.after(0, Priority.process, () => task.run(wakeNumbers[i]!));
  }

  /** Schedules an operation at an absolute time that has not passed. */
  scheduleAt(timeUs: number, priority: number, operation: number, a: number, b: number): EventHandle {
    return this.schedule(timeUs - this.nowUs, priority, operation, a, b);
  }

  /** Calls `callback` once, in `delayUs`. For rare events. */
  after(delayUs: number, priority: number, callback: () => void): EventHandle {
    const index = this.freeCallbacks.pop() ?? this.callbacks.length;
    this.callbacks[index] = callback;
    return this.schedule(delayUs, priority, this.callbackOperation, index, 0);
  }

  /** Cancels a pending event in constant time. Returns false if the event has already run or was cancelled before. */
  cancel(handle: EventHandle): boolean {
    const queue = this.queue;
    const event = queue.find(handle);
    if (event === 0) return false;
    queue.unlink(event);
    if (queue.operation(event) === this.callbackOperation) this.takeCallback(queue.a(event));
    queue.release(event);
    return true;
  }

  /**
   * Runs events until none is due by `untilUs`, `maxEvents` have run in this call, or a handler calls `stop`. In the
   * first case the clock then shows `untilUs` (unless that is infinite), otherwise the time of the last event. Errors
   * of a handler are passed to the caller; the event counts as run.
   */
  run(limits: { untilUs: number; maxEvents: number }): SimulationEnd {
    const { untilUs, maxEvents } = limits;
    invariant(
      untilUs >= this.nowUs && Math.floor(untilUs) === untilUs,
      'a run ends at an integer time, not before now',
    );
    invariant(!this.running, 'run was called from within an event');
    this.running = true;
    this.stopping = false;
    try {
      return this.loop(untilUs, this.eventsExecuted + maxEvents);
    } finally {
      this.running = false;
    }
  }

  /** Runs the action with this record as the current cause. */
  runCausedBy(because: RecordNumber, action: () => void): void {
    const before = this.because;
    this.because = because;
    try {
      action();
    } finally {
      this.because = before;
    }
  }

  /** Wraps the second part of a step. When the action runs later, it has the cause that is current now. */
  continued(action: () => void): () => void {
    const because = this.because;
    return () => this.runCausedBy(because, action);
  }

  /** Makes `run` return after the current handler. */
  stop(): void {
    this.stopping = true;
  }

  private loop(untilUs: number, lastEvent: number): SimulationEnd {
    const { queue, handlers, tasks, wakeNumbers } = this;
    queue.setLimit(untilUs);
    while (!this.stopping) {
      if (this.eventsExecuted >= lastEvent) return 'events';
      if (tasks.length > 0 && !queue.hasReady) {
        this.eventsExecuted += 1;
        tasks.shift()!.run(wakeNumbers.shift()!);
        continue;
      }
      const event = queue.take();
      if (event === 0) {
        if (untilUs < Infinity) this.nowUs = untilUs;
        return queue.isEmpty() ? 'drained' : 'time';
      }
      this.nowUs = queue.timeUs(event);
      this.eventsExecuted += 1;
      const handler = handlers[queue.operation(event)]!;
      const a = queue.a(event);
      const b = queue.b(event);
      queue.release(event);
      handler(a, b);
    }
    return 'stopped';
  }

  private takeCallback(index: number): () => void {
    const callback = this.callbacks[index] as () => void;
    this.callbacks[index] = undefined;
    this.freeCallbacks.push(index);
    return callback;
  }
}

function refuse(...numbers: readonly number[]): never {
  fail(`no event can have these numbers: ${numbers.join(', ')}`);
}
