/** Creates the case that tests a fix at full size, with a small budget, if the search runs on a reduced scenario. */
import { type Edits, identifyEdits } from '../edits/edit.ts';
import type { Trials } from '../trials/trials.ts';
import type { FixCase } from './fix-case.ts';
import type { ProblemLimit } from './goals.ts';
import { makeCaseSubject } from '../trials/case-subject.ts';

export interface FullSize {
  readonly each: FixCase;
  readonly limits: readonly ProblemLimit[];
}

/** The budget: as many runs as fit into `events`, but at least `least`. */
const RUNS = { least: 3, events: 12_000_000 };

/** Limits `trials`, which has no budget of its own, to `RUNS`. `onSkipped` is called for each further run. */
export function createFullSizeCase(
  trials: Trials,
  extend: (edits: Edits) => Edits,
  onSkipped: () => void,
): FixCase {
  const most = Math.max(RUNS.least, RUNS.events / trials.baseline.run.events);
  const made = new Set<string>();
  return {
    subject: makeCaseSubject('fullSize'),
    traffic: 'own',
    baseline: trials.baseline,
    *run(edits) {
      if (edits.length === 0) return trials.baseline;
      if (made.size < most) made.add(identifyEdits(edits));
      if (made.has(identifyEdits(edits))) return yield* trials.test(extend(edits));
      onSkipped();
      return null;
    },
  };
}
