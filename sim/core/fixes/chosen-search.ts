/**
 * The one seam between the two searches. The program uses the search by points, and so does not bundle the other. The
 * bench and the tests put the search with a goal here, for every caller in their process.
 */
import type { cureFailures } from './cure-failures.ts';
import type { cureRun } from './cure-run.ts';

export const chosenSearch: {
  withGoal: { cureRun: typeof cureRun; cureFailures: typeof cureFailures } | null;
} = { withGoal: null };
