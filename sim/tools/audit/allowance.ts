/** Counts the runs of an audit against the session's budget. */
import type { Deadline } from '../../runner/deadline.ts';
import type { Rounds } from '../../runner/rounds.ts';
import type { Session } from '../../runner/runner.ts';
import { runInTime } from '../readers/read-context.ts';

/** The reason with which a budget of time aborts the runs in progress. */
export const OUT_OF_TIME = new Error('the budget ran out');

export class Allowance {
  runs = 0;
  /** True once planned work has been left out. */
  isCutShort = false;

  constructor(
    private readonly session: Session,
    private readonly deadline?: Deadline,
  ) {}

  readonly isSpent = (): boolean => {
    const { signal, budget } = this.session;
    return signal.aborted || this.runs >= budget.experiments || budget.isSpent(1);
  };

  /** Records that work is left out, and completes "…, because". */
  leaveOut(): string {
    this.isCutShort = true;
    const { signal } = this.session;
    return signal.aborted && signal.reason !== OUT_OF_TIME
      ? 'the audit was interrupted'
      : 'the budget ran out';
  }

  /** Does long synchronous work, which a time budget abandons at once. */
  withinBudget<Result>(work: () => Result): Result {
    return runInTime(this.deadline, work);
  }

  /** A limit for a step that must leave time for others. Throws OUT_OF_TIME if none is left. */
  shareTime(share: number): Deadline | undefined {
    return this.deadline?.share(share);
  }

  /** Counts the runs of another feature. */
  *counting<Result>(work: Rounds<Result, unknown>): Rounds<Result, unknown> {
    for (;;) {
      const step = this.withinBudget(() => work.next());
      if (step.done === true) return step.value;
      yield step.value;
      this.runs += step.value.scenarios.length;
    }
  }

  /** Ends quietly on an interruption, so that the caller can report what is missing. */
  *unlessInterrupted<Round>(work: Generator<Round, void, void>): Generator<Round, void, void> {
    try {
      if (!this.isSpent()) yield* work;
    } catch (error) {
      if (!this.session.signal.aborted) throw error;
    }
  }
}

export function formatError(error: unknown): string {
  return (error instanceof Error ? error.message : String(error)).split('\n')[0]!.replace(/\.$/, '');
}
