/**
 * The turns of a process: its mailbox, its urgent queue, and the times at which messages are taken from them.
 *
 * This class is separate from `Process`, and is not a base class, so that V8 sees the same object shape for all
 * processes of a simulation. Otherwise every message would need a look-up by class, which would take a fifth of a run's
 * time. For the same reason, the methods of the process are looked up once and stored as functions.
 */
import { RingQueue } from './ring-queue.ts';
import { Mailbox } from './mailbox.ts';
import { Priority, type Simulation } from './virtual-clock.ts';

/** A host on which processes run. `runnable` is false while the host is frozen. */
export interface ProcessHost {
  readonly runnable: boolean;
  /** Remembers a process that had something to do while the host was frozen. The host later calls its `thaw`. */
  defer(process: Thawable): void;
}

/** A process that waits for its host to run again. */
export interface Thawable {
  thaw(): void;
}

/** Wakes processes. Each simulation has one scheduler. */
export class Scheduler {
  private readonly table: (ProcessExecution | undefined)[] = [];
  private readonly wakeOperation: number;

  constructor(readonly simulation: Simulation) {
    this.wakeOperation = simulation.operation((id, wakeNumber) => this.table[id]?.run(wakeNumber));
  }

  /** Gives the process its number. Called once, by the constructor of `ProcessExecution`. */
  register(execution: ProcessExecution): number {
    this.table.push(execution);
    return this.table.length - 1;
  }

  forget(id: number): void {
    this.table[id] = undefined;
  }

  wake(execution: ProcessExecution, delayUs: number, wakeNumber: number): void {
    const { simulation } = this;
    if (delayUs === 0) simulation.runSoon(execution, wakeNumber);
    else simulation.post(delayUs, Priority.process, this.wakeOperation, execution.id, wakeNumber);
  }
}

/** Methods of `Process` with the same names, as they are when the process starts. */
export interface Behaviour {
  readonly handle: (message: object) => void;
  readonly getPriority?: (message: object) => number;
  readonly costUs?: (message: object) => number;
  readonly onIdle: () => void;
  /** Handles a message out of turn, if the process waits for that message. Returns false for all other messages. */
  readonly takeSelectively?: (message: object) => boolean;
}

export class ProcessExecution implements Thawable {
  readonly id: number;
  alive = true;
  suspended = false;
  halted = false;
  /** True while the process waits for messages that it takes out of turn. */
  receivesSelectively = false;
  readonly mailbox = new Mailbox<object>();
  private readonly simulation: Simulation;
  private readonly handle: Behaviour['handle'];
  private readonly getPriority: Behaviour['getPriority'];
  private readonly costUs: Behaviour['costUs'];
  private readonly onIdle: Behaviour['onIdle'];
  private readonly takeSelectively: Behaviour['takeSelectively'];
  private urgent: RingQueue<() => void> | undefined;
  private wakePending = false;
  /** True while the process handles messages. Messages that arrive meanwhile are scheduled at the end. */
  private running = false;
  /** Number of the wake-up scheduled last. Earlier wake-ups are ignored when they fire. */
  private wakeNumber = 0;
  /** Starts with a fraction, so that V8 stores a double from the start (see `Simulation`). */
  private busyUntilUs = 0.5;

  constructor(
    readonly scheduler: Scheduler,
    readonly host: ProcessHost,
    private readonly process: Behaviour,
  ) {
    this.simulation = scheduler.simulation;
    this.handle = process.handle;
    this.getPriority = process.getPriority;
    this.costUs = process.costUs;
    this.onIdle = process.onIdle;
    this.takeSelectively = process.takeSelectively;
    this.busyUntilUs = 0;
    this.id = scheduler.register(this);
  }

  /** Takes a message from outside: out of turn if the process waits for it, else into the mailbox. */
  receive(message: object): void {
    if (this.receivesSelectively && this.takeSelectively?.call(this.process, message) === true) return;
    this.deliver(message);
  }

  /** See `Process.deliver`. */
  deliver(message: object): void {
    if (!this.alive) return;
    this.mailbox.push(message, this.getPriority?.call(this.process, message) ?? 0);
    if (!this.wakePending && !this.suspended && !this.running) this.scheduleWake();
  }

  /** See `Process.deliverUrgent`. */
  deliverUrgent(action: () => void): void {
    if (!this.alive) return;
    (this.urgent ??= new RingQueue<() => void>()).push(action);
    if (this.running) return;
    if (!this.wakePending || this.busyUntilUs > this.simulation.nowUs) this.scheduleWake();
  }

  resume(): void {
    this.suspended = false;
    if (this.mailbox.length > 0 && !this.wakePending && !this.running) this.scheduleWake();
  }

  unhalt(): void {
    if (!this.halted) return;
    this.halted = false;
    this.scheduleWake();
  }

  spend(costUs: number): void {
    const { nowUs } = this.simulation;
    this.busyUntilUs = (this.busyUntilUs > nowUs ? this.busyUntilUs : nowUs) + costUs;
  }

  retire(): void {
    this.alive = false;
    this.mailbox.clear();
    this.urgent?.clear();
    this.scheduler.forget(this.id);
  }

  thaw(): void {
    if (this.alive) this.scheduleWake();
  }

  run(wakeNumber: number): void {
    if (wakeNumber !== this.wakeNumber || !this.alive) return;
    this.wakePending = false;
    if (this.halted) return;
    if (!this.host.runnable) {
      this.wakePending = true;
      return this.host.defer(this);
    }
    let handled = false;
    this.running = true;
    while (this.hasUrgent) {
      const action = this.urgent!.shift()!;
      action();
      if (!this.alive) return;
      handled = true;
    }
    // Messages that a handler sends to its own process wait for a later turn, so that other processes of the same
    // instant run first.
    let turns = this.mailbox.length;
    while (turns-- > 0 && !this.suspended && !this.halted && this.busyUntilUs <= this.simulation.nowUs) {
      const message = this.mailbox.shift();
      if (message === undefined) break;
      const costUs = this.costUs?.call(this.process, message) ?? 0;
      if (costUs > 0) this.spend(costUs);
      this.handle.call(this.process, message);
      if (!this.alive) return;
      handled = true;
    }
    this.running = false;
    if (this.hasUrgent || (this.mailbox.length > 0 && !this.suspended)) this.scheduleWake();
    else if (handled && !this.suspended) this.onIdle.call(this.process);
  }

  private scheduleWake(): void {
    const { nowUs } = this.simulation;
    this.wakePending = true;
    this.wakeNumber = (this.wakeNumber + 1) | 0;
    const delayUs = !this.hasUrgent && this.busyUntilUs > nowUs ? this.busyUntilUs - nowUs : 0;
    this.scheduler.wake(this, delayUs, this.wakeNumber);
  }

  private get hasUrgent(): boolean {
    return this.urgent !== undefined && this.urgent.length > 0;
  }
}
