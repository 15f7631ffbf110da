/** Builds the expectations on the columns of the scorecard: `lost: 0`, `outage: "< 30s"`, `ends: healthy`. */
import type { Checker } from '../checks/checker.ts';
import type { Bound, ColumnExpectation } from '../expect-model.ts';
import { expectedCounts } from '../results.ts';
import type { WrittenBound, WrittenLimits } from '../schema/expect.ts';
import { buildBounds, buildTimeBounds, COUNT_FORMS, OUTAGE_FORMS } from './bounds.ts';

export function buildColumns(block: Checker, written: WrittenLimits): readonly ColumnExpectation[] {
  const { outage, ends } = written;
  const getLine = (key: string): number => block.in(key).line;
  return [
    ...expectedCounts.flatMap((column) => {
      const bound = written[column];
      return bound === undefined || bound === 'any'
        ? []
        : { column, bounds: buildCount(block.in(column), bound), line: getLine(column) };
    }),
    ...(outage === undefined || outage === 'any'
      ? []
      : [
          {
            column: 'outage',
            bounds: buildOutage(block.in('outage'), outage),
            line: getLine('outage'),
          } as const,
        ]),
    ...(ends === undefined || !ends.every((ending) => ending !== 'any')
      ? []
      : [{ column: 'ends', anyOf: ends, line: getLine('ends') } as const]),
  ];
}

/** The columns that may have `any` value. They have no expectation. */
export function listOpenColumns(written: WrittenLimits): readonly ColumnExpectation['column'][] {
  return [...expectedCounts, 'outage' as const, 'ends' as const].filter((column) =>
    [written[column]].flat().includes('any'),
  );
}

export function buildCount(at: Checker, written: WrittenBound): readonly Bound[] {
  const bounds = buildBounds(at, written, [], COUNT_FORMS);
  if (bounds.some(({ than }) => !Number.isInteger(than) || Number(than) < 0))
    at.problem('expected a whole number, 0 or more', COUNT_FORMS);
  else checkSatisfiable(at, bounds, COUNT_FORMS);
  return bounds;
}

export function buildOutage(at: Checker, written: WrittenBound): readonly Bound[] {
  // The scorecard shows no outage as "none".
  const bounds = buildTimeBounds(at, written === 'none' ? 0 : written, [], OUTAGE_FORMS);
  const texts = typeof written === 'object' ? [written.min, written.max] : [written];
  const bare = texts.map(String).find((text) => /^[^a-z:]*[1-9][^a-z:]*$/i.test(text));
  const exact = bounds.find(({ comparison, than }) => comparison === '=' && than !== 0);
  if (bounds.length > 0 && bare !== undefined) at.problem('an outage needs a unit', OUTAGE_FORMS);
  else if (exact !== undefined)
    at.problem('no outage has an exact length', `write "<= ${Number(exact.than)}s"`);
  else checkSatisfiable(at, bounds, OUTAGE_FORMS);
  return bounds;
}

function checkSatisfiable(at: Checker, bounds: readonly Bound[], hint: string): void {
  if (bounds.some(({ comparison, than }) => Number(than) < 0 || (comparison === '<' && than === 0)))
    at.problem('no run is below zero', hint);
}
