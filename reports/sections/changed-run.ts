/** The name of the run with the advised change. */
import { readMeasure } from '../../sim/analysis/scorecard/claims.ts';
import type { RunReport } from '../../sim/output/report-data/format/run-report.ts';
import { isSubstantial } from '../../sim/analysis/result/substantial.ts';
import { measureKeyMetrics } from '../../sim/analysis/result/key-metrics.ts';
import { scorecardColumns } from '../../sim/analysis/result/scorecard-columns.ts';
import { CHANGED_RUN } from '../risk/other-runs.ts';

/** Expectations that held as written may demonstrate the damage, so only those that failed must hold now. */
export function nameChangedRun(changed: RunReport, written: RunReport): string {
  const { result } = changed;
  const { scorecard } = result;
  // A run only lists the default checks that it fails.
  const isStillFailing = written.expectations.some(({ held, key, impliedBy }) => {
    const again = changed.expectations.filter((each) => each.key === key);
    const holdsNow = again.some((each) => each.held) || (impliedBy === 'default' && again.length === 0);
    return !held && !holdsNow;
  });
  const hasDamage =
    scorecardColumns.some((column) => isSubstantial(column, readMeasure(scorecard, column))) ||
    isSubstantial('redelivered', measureKeyMetrics(result).redelivered);
  const isMitigation = written.result.answer.do_this?.kind === 'mitigation';
  return isStillFailing || hasDamage || isMitigation || scorecard.isIncomplete ? CHANGED_RUN : 'Fixed';
}
