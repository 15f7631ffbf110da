/** Decides which failures stand if a run was complete, but the trial of its routes reached a limit. */
import { listCheckedColumns } from '../result/checked-expectation.ts';
import type { ScorecardColumn } from '../result/scorecard-columns.ts';
import type { JudgedRun } from './expectations.ts';
import type { JudgedCheck } from './judged-check.ts';

/** The columns that do not depend on whether the routes are in service at the end. */
const SETTLED_COLUMNS: ReadonlySet<ScorecardColumn> = new Set([
  'lost',
  'unconfirmed',
  'dropped',
  'parked',
  'unroutable',
  'duplicates',
]);

/** Drops the failed checks that the rest of the trial might have satisfied. */
export function keepProvenFailures(run: JudgedRun): JudgedRun {
  return { ...run, checked: run.checked.filter((check) => check.held || isProven(check)) };
}

function isProven(check: JudgedCheck): boolean {
  if (check.isUndecided === true) return false;
  const columns = check.brokenColumns ?? listCheckedColumns(check);
  return (
    check.gap !== undefined ||
    check.path.includes('messages') ||
    columns.some((column) => SETTLED_COLUMNS.has(column))
  );
}
