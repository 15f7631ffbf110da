/** What `strict: true` adds to a check: zero in every column that it does not name, and a run that proves something. */
import type { ColumnExpectation, Expectations } from '../../../scenario/expect-model.ts';
import { type ProofGapKind, proofGapKinds } from '../../../scenario/results.ts';
import type { CheckedExpectation } from '../../result/checked-expectation.ts';
import type { ProofGap } from '../../result/proof.ts';
import { type Scorecard, type ScorecardColumn, scorecardColumns } from '../scorecard/scorecard.ts';
import { checkColumns, isUpperLimit } from './expect-columns.ts';

/** What a run with each gap lacks. */
const DEMANDS: Readonly<Record<ProofGapKind, string>> = {
  nothing_published: 'published messages',
  nothing_consumed: 'processed messages',
  idle_consumer: 'messages for this consumer',
  idle_fault: 'an effect of this step on the traffic',
  idle_policy: 'a queue for this policy',
  refused_definition: 'an import that RabbitMQ accepts',
};

/** `named` are the checks that the file spells out. Paths are relative to `expect`. */
export function applyStrictness(
  expect: Expectations,
  named: readonly CheckedExpectation[],
  scorecard: Scorecard,
  gaps: readonly ProofGap[],
): CheckedExpectation[] {
  const ofGaps = listForbiddenGaps(expect, gaps).map(({ kind, line = expect.line, sentence }) => ({
    line,
    expected: DEMANDS[kind],
    observed: 'none',
    held: false,
    gap: kind,
    cause: sentence,
  }));
  const columns = checkUnnamedColumns(expect, scorecard);
  const implied = [...ofGaps, ...columns].map((check) => ({
    ...check,
    path: ['strict'],
    expected: `${check.expected} (strict)`,
  }));
  // Under `strict`, a guarantee also covers the messages that had no subscriber.
  const hasUnroutable = columns.some(({ column, held }) => column === 'unroutable' && !held);
  const tighten = (check: CheckedExpectation): CheckedExpectation =>
    hasUnroutable && check.held && check.path[0] === 'guarantee'
      ? { ...check, held: false, observed: `unroutable = ${scorecard.unroutable}`, column: 'unroutable' }
      : check;
  return [...named.map(tighten), ...implied];
}

/** Plain `strict` skips `not_recovered`, so that older checks still pass. With `survives`, it is checked. */
const STRICT_COLUMNS = scorecardColumns.filter((column) => column !== 'not_recovered');

export function checkUnnamedColumns(
  { line, scorecard: named = [], openColumns = [], survival }: Expectations,
  scorecard: Scorecard,
): readonly CheckedExpectation[] {
  const expectNone = (column: ScorecardColumn): ColumnExpectation =>
    column === 'ends'
      ? { line, column, anyOf: ['healthy'] }
      : { line, column, bounds: [{ comparison: '=', than: 0 }] };
  const unnamed = (survival === undefined ? STRICT_COLUMNS : scorecardColumns).filter(
    (column) => !openColumns.includes(column) && !named.some((each) => each.column === column),
  );
  return checkColumns(unnamed.map(expectNone), scorecard);
}

export function listForbiddenGaps(
  { allowedGaps = [] }: Expectations,
  gaps: readonly ProofGap[],
): readonly ProofGap[] {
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
