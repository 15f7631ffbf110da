/** Measures how many of the long waits the records explain. */
import type { RunResult } from '../../sim/analysis/result/result.ts';
import { formatPeriod, listLongWaits, measureSeconds, listDividedWaits } from './long-waits.ts';
import type { LawFindings } from './laws.ts';

const RECORDED_SHARE_MIN = 0.9;

/**
 * Reports each long wait that the records do not explain well enough, or that the answer does not divide. A run that
 * hit a limit is not judged.
 */
export function measureCoverage(result: RunResult): LawFindings {
  const waits = result.scorecard.isIncomplete ? [] : listLongWaits(result);
  const violations = waits.flatMap((wait) => {
    const divided = listDividedWaits(result).find(({ service }) => service === wait.service);
    if (divided && divided.recorded_seconds >= measureSeconds(wait) * RECORDED_SHARE_MIN) return [];
    const parts = divided?.parts.map((part) => `${part.kind} ${measureSeconds(part).toFixed(1)} s`);
    return {
      law: 'coverage',
      kind: 'wait not covered',
      claim: `${wait.service} waited ${formatPeriod(wait)}`,
      problem: divided
        ? `the records explain ${divided.recorded_seconds.toFixed(1)} s (${parts!.join(', ')})`
        : 'the answer does not divide it',
    };
  });
  return {
    applied: waits.length > 0 ? ['coverage'] : [],
    violations,
    tallies: [{ name: 'long waits covered by records', trials: waits.length, failures: violations.length }],
  };
}
