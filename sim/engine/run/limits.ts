/** The limits that end a run early, and how often a run looks at them. */
import type { LimitName } from '../../scenario/results.ts';

/** The share of each limit after which a run no longer waits for quiet. */
export const LIMIT_SHARE = 0.75;
/** Number of events between two checks of the limits and of Ctrl-C. An event of a large cluster can take 20 µs. */
export const SLICE_EVENTS = 20_000;

export class LimitReached extends Error {
  constructor(readonly limit: LimitName) {
    super(`the limit on ${limit} was reached`);
  }
}
