/**
 * The real clock of an experiment. Time 0 is the start of the scenario. Logs have timestamps of the same machine, so
 * events and logs fit on one time axis.
 */
import type { ExternalClock } from '../../core/public/clients.ts';

/** Interval at which the clients look for timers that are due. */
const tickMs = 1;

export class LaboratoryClock implements ExternalClock {
  /** Time 0, in milliseconds since 1970. */
  readonly originMs = Date.now();
  private readonly beganMs = performance.now();
  private readonly timers: NodeJS.Timeout[] = [];

  get nowUs(): number {
    return Math.floor((performance.now() - this.beganMs) * 1_000);
  }

  onTick(listener: () => void): void {
    this.timers.push(setInterval(listener, tickMs));
  }

  stop(): void {
    for (const timer of this.timers) clearInterval(timer);
  }
}
