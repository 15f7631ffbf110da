/**
 * The real clock of an experiment. Time 0 is the start of the scenario. Logs have timestamps of the same machine, so
 * events and logs fit on one time axis.
 */
import type { ExternalClock } from '../adapters/clients/paced-loop.ts';

export class LaboratoryClock implements ExternalClock {
  /** Time 0, in milliseconds since 1970. */
  readonly originMs = Date.now();
  private readonly beganMs = performance.now();
  private readonly timers: NodeJS.Timeout[] = [];

  /** `tickMs`: the interval at which the clients look for timers that are due. */
  constructor(private readonly tickMs = 1) {}

  get nowUs(): number {
    return Math.floor((performance.now() - this.beganMs) * 1_000);
  }

  onTick(listener: () => void): void {
    this.timers.push(setInterval(listener, this.tickMs));
  }

  stop(): void {
    for (const timer of this.timers) clearInterval(timer);
  }
}
