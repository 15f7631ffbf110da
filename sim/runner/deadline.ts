/** A time limit that also holds for synchronous work, during which no timer fires. */
import { type Context, createContext, runInContext } from 'node:vm';

/** A longer timer would fire at once. */
const TIMER_MAX_MS = 2 ** 31 - 1;

let scope: Context | undefined;

/** Null if `work` was abandoned after `limitMs`. */
export type TimedCall = <Result>(limitMs: number, work: () => Result) => { readonly result: Result } | null;

const callInScript: TimedCall = <Result>(limitMs: number, work: () => Result) => {
  scope ??= createContext();
  try {
    const options = { timeout: limitMs, displayErrors: false };
    return { result: runInContext('work()', Object.assign(scope, { work }), options) as Result };
  } catch (error) {
    if ((error as NodeJS.ErrnoException | null)?.code === 'ERR_SCRIPT_EXECUTION_TIMEOUT') return null;
    throw error;
  } finally {
    // The closure may hold a whole cluster.
    scope['work'] = undefined;
  }
};

/** A wall-clock time limit, with a signal for asynchronous work and `enforce` for the rest. */
export class Deadline {
  private readonly controller = new AbortController();
  /** Aborts with `reason` when the time is up. */
  readonly signal: AbortSignal = this.controller.signal;
  /** True once a method has thrown `reason`. */
  hasExpired = false;
  private readonly endMs: number;

  /** Does not keep the process alive. */
  constructor(
    afterMs: number,
    private readonly reason: Error,
    private readonly nowMs: () => number,
    private readonly runFor = callInScript,
  ) {
    this.endMs = nowMs() + afterMs;
    if (afterMs <= TIMER_MAX_MS) setTimeout(() => this.controller.abort(reason), afterMs).unref();
  }

  /** Throws `reason` if there is none. */
  requireRemainingMs(): number {
    const remainingMs = Math.ceil(this.endMs - this.nowMs());
    return remainingMs > 0 && !this.hasExpired ? remainingMs : this.expire();
  }

  /** A deadline after this share of the remaining time. Throws `reason` if there is none. */
  share(share: number): Deadline {
    return new Deadline(share * this.requireRemainingMs(), this.reason, this.nowMs, this.runFor);
  }

  /** Abandons `work` and throws `reason` when the time is up. No `finally` block of `work` runs then. */
  enforce<Result>(work: () => Result): Result {
    const remainingMs = this.requireRemainingMs();
    if (remainingMs > TIMER_MAX_MS) return work();
    return (this.runFor(remainingMs, work) ?? this.expire()).result;
  }

  private expire(): never {
    this.hasExpired = true;
    this.controller.abort(this.reason);
    throw this.reason;
  }
}
