/**
 * Runs a simulation by the caller's clock. Only clients and the steps of `chaos` live in it; the brokers are outside.
 */
import { Priority, Simulation } from '../../../kernel/virtual-clock.ts';

/** The time by which a session runs. */
export interface ExternalClock {
  /** Counts from the start of the session, which is time 0 of the scenario. */
  readonly nowUs: number;
  /** Calls `listener` at short intervals. No timer of a client is more precise than these. */
  onTick(listener: () => void): void;
}

/** The event loop of a session's clients. */
export interface ClientLoop {
  /** Handles an event from outside, such as a method from a broker, now and after the timers that are due. */
  input(action: () => void): void;
  /** Runs `action` at this time of the session, or as soon as possible if that has passed. */
  at(timeUs: number, action: () => void): void;
  /** Rejects the present and all later operations of the session. An error in an action does the same. */
  readonly fail: (error: unknown) => void;
}

export class PacedLoop implements ClientLoop {
  readonly simulation: Simulation;
  fail: (error: unknown) => void = () => {};
  private readonly failed: Promise<never>;
  private isRunning = false;

  constructor(
    private readonly clock: ExternalClock,
    seed: string,
  ) {
    this.simulation = new Simulation({ seed });
    this.failed = new Promise((_, reject) => {
      this.fail = reject;
    });
    this.failed.catch(() => {});
    clock.onTick(() => this.catchUp());
  }

  input(action: () => void): void {
    this.catchUp();
    this.simulation.after(0, Priority.network, action);
    this.catchUp();
  }

  at(timeUs: number, action: () => void): void {
    this.simulation.after(Math.max(0, timeUs - this.simulation.nowUs), Priority.world, action);
  }

  /** Starts some work of the clients. Resolves when the work calls `done`. */
  until<Result = void>(work: (done: (result: Result) => void) => void): Promise<Result> {
    const done = new Promise<Result>((resolve) => this.input(() => work(resolve)));
    return Promise.race([done, this.failed]);
  }

  pause(delayUs: number): Promise<void> {
    return this.until((done) => this.simulation.after(delayUs, Priority.world, done));
  }

  private catchUp(): void {
    if (this.isRunning) return;
    this.isRunning = true;
    try {
      this.simulation.run({ untilUs: this.clock.nowUs, maxEvents: Infinity });
    } catch (error) {
      this.fail(error);
    } finally {
      this.isRunning = false;
    }
  }
}
