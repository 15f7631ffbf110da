/** Checks the columns of the scorecard: `lost: 0`, `outage: "< 30s"`, `ends: healthy`. */
import type { Bound, ColumnExpectation } from '../../scenario/expect-model.ts';
import type { ClusterEnding } from '../../scenario/results.ts';
import type { ServiceNode } from '../result/services.ts';
import type { Scorecard, AnyScorecard, ScorecardColumn } from '../scorecard/scorecard.ts';
import { isNoticeable } from '../result/key-metrics.ts';
import { satisfies } from './expect-metrics.ts';
import type { ExpectedProblem } from '../result/checked-expectation.ts';
import { type JudgedCheck, makeDemand, makeSighting } from './judged-check.ts';

const PROBLEMS: Partial<Record<ScorecardColumn, Pick<ExpectedProblem, 'outcomes' | 'confirmed'>>> = {
  lost: { outcomes: ['lost', 'missed'], confirmed: null },
  unconfirmed: { outcomes: ['lost'], confirmed: false },
  dropped: { outcomes: ['dropped'], confirmed: null },
  stuck: { outcomes: ['stuck'], confirmed: null },
  duplicates: { outcomes: ['duplicated'], confirmed: null },
};

export function checkColumns(
  expected: readonly ColumnExpectation[],
  scorecard: Scorecard,
  nodes: readonly ServiceNode[] = [],
): JudgedCheck[] {
  return expected.map((each) => {
    const { column, line } = each;
    const problem = PROBLEMS[column];
    return {
      line,
      path: [column],
      column,
      ...checkColumn(each, scorecard, nodes),
      ...(problem && { problems: [{ ...problem, hazard: null, queue: null, wanted: !isUpperLimit(each) }] }),
    };
  });
}

/** True if a run without any problem meets the expectation. */
export function isUpperLimit(expected: ColumnExpectation): boolean {
  return expected.column === 'ends'
    ? expected.anyOf.includes('healthy') || expected.anyOf.includes('degraded')
    : expected.bounds.every((bound) => satisfies(0, bound));
}

type ColumnCheck = Pick<JudgedCheck, 'expected' | 'observed' | 'held' | 'brokenMetrics'>;

function checkColumn(
  expected: ColumnExpectation,
  scorecard: Scorecard,
  nodes: readonly ServiceNode[],
): ColumnCheck {
  if (expected.column === 'ends') return checkEnding(expected.anyOf, scorecard);
  const { column, bounds } = expected;
  if (column === 'outage') {
    const measured = checkOutage(bounds, scorecard.outage);
    return { ...measured, ...(measured.held && checkDesertion(bounds, nodes)) };
  }
  const observed = scorecard[column];
  const held = bounds.every((bound) => satisfies(observed, bound));
  return { expected: makeDemand('column', column, bounds), observed, held };
}

export function getEnding({ ends, absentNodes }: AnyScorecard): ClusterEnding {
  return ends[0] ?? (absentNodes === undefined ? 'healthy' : 'degraded');
}

function checkEnding(anyOf: readonly ClusterEnding[], scorecard: Scorecard): ColumnCheck {
  const { absentNodes } = scorecard;
  const ending = getEnding(scorecard);
  const held = anyOf.includes(ending);
  // The check names the absent nodes itself, because the answer has no problem to explain it.
  const observed = held || absentNodes === undefined ? ending : makeSighting('degraded', absentNodes);
  return { expected: makeDemand('ending', anyOf), observed, held };
}

/** An outage whose end nobody saw may have any greater length, so it meets no upper limit. */
export function checkOutage(bounds: readonly Bound[], outage: Scorecard['outage']): ColumnCheck {
  const { seconds, end } = outage;
  const isSeen = isNoticeable(outage);
  const holds = (bound: Bound): boolean => {
    if (end === 'never') return satisfies(Infinity, bound);
    if (!isSeen) return satisfies(bound.than === 0 ? 0 : seconds, bound);
    return satisfies(seconds, bound) && (end === 'recovered' || satisfies(Infinity, bound));
  };
  const observed = makeSighting('outage', outage);
  return { expected: makeDemand('column', 'outage', bounds), observed, held: bounds.every(holds) };
}

/**
 * Fails an upper limit on the outage if the last consumer of a queue stops and leaves messages behind, because they
 * wait forever. The measured outage omits that wait, since scenarios also stop consumers on purpose. Null if the limit
 * holds.
 */
export function checkDesertion(
  bounds: readonly Bound[],
  nodes: readonly ServiceNode[],
): Omit<ColumnCheck, 'expected'> | null {
  const [first] = nodes.flatMap(({ deserted }) => deserted ?? []).toSorted((a, b) => a.from - b.from);
  if (first === undefined || bounds.every((bound) => satisfies(Infinity, bound))) return null;
  const observed = makeSighting('deserted', first.queue, first.from);
  return { observed, held: false, brokenMetrics: ['unattended'] };
}
