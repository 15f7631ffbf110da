/** Decides which damage of a run exceeds what is allowed. Each caller passes its own limits. */
import type { ColumnExpectation } from '../../scenario/expect-model.ts';
import { rankedColumns } from '../result/scorecard-columns.ts';
import type { Scorecard, ScorecardColumn } from '../scorecard/scorecard.ts';
import { checkColumns } from './expect-columns.ts';

/** The most that each column may have, for `outage` in seconds. Only Infinity allows a bad ending. */
export type AllowedDamage = Readonly<Partial<Record<ScorecardColumn, number>>>;

/** No failover avoids these, so they are damage only beyond a stated limit. Any other column is damage above 0. */
export const failoverCosts: readonly ScorecardColumn[] = ['outage', 'refused', 'duplicates'];

/** The columns beyond what is allowed, worst first. It compares as `expect` does. */
export function judgeDamage(
  { scorecard }: { readonly scorecard: Scorecard },
  allowed: AllowedDamage = {},
): readonly ScorecardColumn[] {
  return rankedColumns.filter((column) => {
    const most = allowed[column] ?? (failoverCosts.includes(column) ? Infinity : 0);
    const limit: ColumnExpectation =
      column === 'ends'
        ? { line: 0, column, anyOf: ['healthy', 'degraded'] }
        : { line: 0, column, bounds: [{ comparison: '<=', than: most }] };
    return most !== Infinity && !checkColumns([limit], scorecard)[0]!.held;
  });
}
