/** What `strict: true` adds to a check: zero in every column that it does not name, and a run that proves something. */
import type { ColumnExpectation, Expectations } from '../../../scenario/expect-model.ts';
import { proofGapKinds } from '../../../scenario/results.ts';
import type { ProofGap } from '../../result/proof.ts';
import { type Scorecard, type ScorecardColumn, scorecardColumns } from '../scorecard/scorecard.ts';
import { checkColumns, isUpperLimit } from './expect-columns.ts';
import { type JudgedCheck, stateDemand, stateRemark, stateSighting } from './judged-check.ts';
import type { FoundGap } from '../notes/found-gap.ts';

/** `named` are the checks that the file spells out. Paths are relative to `expect`. */
export function applyStrictness(
  expect: Expectations,
  named: readonly JudgedCheck[],
  scorecard: Scorecard,
  gaps: readonly FoundGap[],
): JudgedCheck[] {
  const ofGaps = listForbiddenGaps(expect, gaps).map((gap) => ({
    line: gap.line ?? expect.line,
    expected: stateDemand('noGap', gap.kind),
    observed: 'none',
    held: false,
    gap: gap.kind,
    remarks: [stateRemark('gap', gap)],
  }));
  const columns = checkUnnamedColumns(expect, scorecard);
  const implied = [...ofGaps, ...columns].map((check) => ({
    ...check,
    path: ['strict'],
    isImplied: true as const,
  }));
  // Under `strict`, a guarantee also covers the messages that had no subscriber.
  const hasUnroutable = columns.some(({ column, held }) => column === 'unroutable' && !held);
  const tighten = (check: JudgedCheck): JudgedCheck =>
    hasUnroutable && check.held && check.path[0] === 'guarantee'
      ? {
          ...check,
          held: false,
          observed: stateSighting('broken', [['unroutable', scorecard.unroutable]]),
          column: 'unroutable',
        }
      : check;
  return [...named.map(tighten), ...implied];
}

/** Plain `strict` skips `not_recovered`, so that older checks still pass. With `survives`, it is checked. */
const STRICT_COLUMNS = scorecardColumns.filter((column) => column !== 'not_recovered');

export function checkUnnamedColumns(
  { line, scorecard: named = [], openColumns = [], survival }: Expectations,
  scorecard: Scorecard,
): readonly JudgedCheck[] {
  const expectNone = (column: ScorecardColumn): ColumnExpectation =>
    column === 'ends'
      ? { line, column, anyOf: ['healthy'] }
      : { line, column, bounds: [{ comparison: '=', than: 0 }] };
  const unnamed = (survival === undefined ? STRICT_COLUMNS : scorecardColumns).filter(
    (column) => !openColumns.includes(column) && !named.some((each) => each.column === column),
  );
  return checkColumns(unnamed.map(expectNone), scorecard);
}

export function listForbiddenGaps<Gap extends Pick<ProofGap, 'kind'>>(
  { allowedGaps = [] }: Expectations,
  gaps: readonly Gap[],
): readonly Gap[] {
  return gaps.filter(({ kind }) => !allowedGaps.includes(kind));
}

/**
 * What remains of `strict` for a fault of another length. Exact counts were written for the fault as it is, and it is
 * not the author's mistake if the varied one misses the traffic.
 */
export function keepStrictLimits({
  strictness,
  scorecard = [],
  openColumns = [],
}: Expectations): Pick<Expectations, 'strictness' | 'openColumns' | 'allowedGaps'> {
  if (strictness === undefined) return {};
  const exact = scorecard.filter((each) => !isUpperLimit(each)).map(({ column }) => column);
  return { strictness, openColumns: [...openColumns, ...exact], allowedGaps: proofGapKinds };
}
