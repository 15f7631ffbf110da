/**
 * Paces the virtual clock by a real clock. Input from outside happens at the virtual moment of its arrival. After an
 * input the engine runs a little ahead of the real clock, so that quick answers are ready at once. If the engine is
 * too slow for the traffic, the virtual clock falls behind. A delay of more than `LAG_MAX_US` is not made up.
 */
import type { BrokerCluster } from '../adapters/broker/broker-cluster.ts';

/** The time that the engine runs ahead after an input. Most answers take less. */
const LEAD_US = 3_000;
/** The longest time that the engine runs before sockets are served again. */
const TURN_MS = 10;
const STEP_US = 1_000;
const LAG_MAX_US = 1_000_000;
/**
 * The time after the last input in which the engine looks at the clock every millisecond. Afterwards it looks every 5
 * ms, because clients need the processor, too.
 */
const BUSY_MS = 100;
const NAP_MS = 1;
const LONG_NAP_MS = 5;

export interface ClockOptions {
  /** Speed of the virtual clock, as a multiple of the real clock. */
  readonly speed: number;
  /** Reads a clock that never goes back, in milliseconds. */
  readonly nowMs: () => number;
  /** Called after each turn of the engine, to send its output. */
  readonly ran: () => void;
  /** Called when a limit of the scenario has ended the experiment, or with an error when the engine has failed. */
  readonly ended: (error?: Error) => void;
}

export class LiveClock {
  /** The real time at which the virtual clock stood at 0. */
  private zeroMs: number;
  private busyUntilMs = 0;
  private isRunning = true;
  /** The total delay of the virtual clock that was not made up. */
  lostUs = 0;

  constructor(
    private readonly broker: BrokerCluster,
    private readonly options: ClockOptions,
  ) {
    this.zeroMs = options.nowMs() - broker.nowUs / 1_000 / options.speed;
    this.tick();
  }

  /** Brings the virtual clock to the present moment, then does `action`, an input from outside. */
  input(action: () => void): void {
    if (!this.isRunning) return;
    const { options } = this;
    this.guarded(() => {
      this.catchUp(0);
      action();
      this.busyUntilMs = options.nowMs() + BUSY_MS;
      this.catchUp(LEAD_US * options.speed);
    });
  }

  stop(): void {
    this.isRunning = false;
  }

  private guarded(action: () => void): void {
    try {
      action();
      this.options.ran();
    } catch (error) {
      this.stop();
      this.options.ended(error as Error);
    }
  }

  private tick(): void {
    if (!this.isRunning) return;
    this.guarded(() => this.catchUp(0));
    const isBusy = this.options.nowMs() < this.busyUntilMs;
    setTimeout(() => this.tick(), isBusy ? NAP_MS : LONG_NAP_MS);
  }

  private catchUp(leadUs: number): void {
    const { broker, options } = this;
    const fromMs = options.nowMs();
    const dueUs = Math.floor((fromMs - this.zeroMs) * 1_000 * options.speed) + leadUs;
    const stepUs = STEP_US * Math.max(1, Math.floor(options.speed));
    while (broker.nowUs < dueUs) {
      if (!broker.advance(Math.min(dueUs, broker.nowUs + stepUs))) {
        this.stop();
        return options.ended();
      }
      if (options.nowMs() - fromMs > TURN_MS) break;
    }
    const lagUs = dueUs - broker.nowUs;
    if (lagUs < LAG_MAX_US * options.speed) return;
    this.lostUs += lagUs;
    this.zeroMs += lagUs / 1_000 / options.speed;
  }
}
