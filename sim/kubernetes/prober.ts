/** A probe of a container (KB-20): ticks at even intervals, and counts results in a row. */
import type { PodProbe } from './stateful-set.ts';
import type { Container, PageFacts } from './container.ts';
import { runCheck, type ScriptClock } from './script-runner.ts';

export interface Probed {
  readonly container: Container;
  readonly facts: PageFacts;
  /** Time at which the container has started; null while it does not run. */
  readonly runningSinceUs: number | null;
  /** Returns whether this probe has a say now: a startup probe before its success, the others after it. */
  readonly isDue: boolean;
  readonly nowUs: number;
}

export class Prober {
  private hasEnded = false;
  private isBusy = false;
  private lastResult: boolean | null = null;
  private inARow = 0;
  /** Number of the container's run. Results of an earlier run do not count. */
  private run = 0;

  constructor(
    private readonly clock: ScriptClock,
    private readonly probe: PodProbe,
    private readonly probed: () => Probed,
    /** Called with each result that has reached its threshold. */
    private readonly decided: (isGood: boolean) => void,
  ) {}

  /** Starts the ticks. `drawPhase` has the time until the first one. */
  start(drawPhase: (periodUs: number) => number): void {
    const { clock, probe } = this;
    const periodUs = probe.periodSeconds * 1_000_000;
    const tick = (): void => {
      if (this.hasEnded) return;
      clock.after(periodUs, tick);
      this.look();
    };
    clock.after(drawPhase(periodUs), tick);
  }

  end(): void {
    this.hasEnded = true;
  }

  /** Forgets all results, because the container starts anew. */
  reset(): void {
    this.run += 1;
    this.isBusy = false;
    this.lastResult = null;
    this.inARow = 0;
  }

  /** Makes a check now, unless one is under way. */
  look(): void {
    const { probe, clock } = this;
    const { container, facts, runningSinceUs, isDue, nowUs } = this.probed();
    if (this.isBusy || !isDue || runningSinceUs === null || this.hasEnded) return;
    if (nowUs - runningSinceUs < probe.initialDelaySeconds * 1_000_000) return;
    this.isBusy = true;
    const { run } = this;
    let isAnswered = false;
    const answer = (isGood: boolean): void => {
      if (isAnswered || run !== this.run || this.hasEnded) return;
      isAnswered = true;
      this.isBusy = false;
      this.count(isGood);
    };
    clock.after(probe.timeoutSeconds * 1_000_000, () => answer(false));
    runCheck(clock, container, probe.check, facts, answer);
  }

  private count(isGood: boolean): void {
    this.inARow = isGood === this.lastResult ? this.inARow + 1 : 1;
    this.lastResult = isGood;
    const { successThreshold, failureThreshold } = this.probe;
    if (this.inARow >= (isGood ? successThreshold : failureThreshold)) this.decided(isGood);
  }
}
