/** Windowed: if `lost: 0` or `duplicates: 0` fails, so does the same limit in a window over the whole run. */
import { isDeepStrictEqual } from 'node:util';
import type { CheckedExpectation } from '../../../sim/analysis/result/checked-expectation.ts';
import { simulate } from '../../../sim/runner/simulate.ts';
import { loadText } from '../../../sim/scenario/load.ts';
import type { Violation } from '../../checker/violation.ts';
import { formatIncident } from '../incidents/incident.ts';
import type { AnswerLaw } from '../law.ts';

const LIMITS = { lost: 0, duplicates: 0 };

/** A scenario that expects this needs no further run. */
export const WINDOWED_LIMITS = { ...LIMITS, series: [{ after: '0s', ...LIMITS }] };

export const checkWindowed: AnswerLaw = (trial) => {
  const { run } = trial.recording;
  if (run.result.scorecard.lost + run.result.scorecard.duplicates === 0) return null;
  const data = trial.readData();
  const { judgement } = isDeepStrictEqual(data['expect'], WINDOWED_LIMITS)
    ? run
    : simulate(loadText('incident.yaml', formatIncident({ ...data, expect: WINDOWED_LIMITS }))[0]!);
  return compareLimits(judgement.checked);
};

export function compareLimits(checked: readonly CheckedExpectation[]): readonly Violation[] {
  return Object.keys(LIMITS).flatMap((limit) => {
    const [whole, window] = [false, true].map((isWindow) =>
      checked.find(({ path }) => path.at(-1) === limit && path.includes('series') === isWindow),
    );
    if (whole!.held || !window!.held) return [];
    return {
      kind: `a window hides ${limit}`,
      claim: window!.expected,
      problem: `the run has ${whole!.observed}`,
    };
  });
}
