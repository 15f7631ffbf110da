/** What all readers of a project's files share. */

/** A limit on the time that reading may take. Past it, each method throws. */
export interface ReadingLimit {
  /** Abandons synchronous work when the time is up. No `finally` block of `work` runs then. */
  enforce<Result>(work: () => Result): Result;
  /** For work that cannot be abandoned at any point: a parser in WebAssembly, or another program. */
  requireRemainingMs(): number;
}

export function runInTime<Result>(limit: ReadingLimit | undefined, work: () => Result): Result {
  return limit === undefined ? work() : limit.enforce(work);
}

export interface ReadContext {
  /** Files that the user passed as configuration, whatever they are called. */
  readonly conf?: readonly string[] | undefined;
  /** Guesses from `.env.example`. Only for a caller whose exit code does not rest on the guess. */
  readonly readsExample?: boolean;
  readonly timeLimit?: ReadingLimit | undefined;
  /** Texts that take the place of these files, to see what a change of them would do. */
  readonly replacedFiles?: ReadonlyMap<string, string> | undefined;
}
