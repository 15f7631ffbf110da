/** Checks the columns of the scorecard: `lost: 0`, `outage: "< 30s"`, `ends: healthy`. */
import type { Bound, ColumnExpectation } from '../../../scenario/expect-model.ts';
import type { ClusterEnding } from '../../../scenario/results.ts';
import type { CheckedExpectation, ImpactExpected } from '../../result/checked-expectation.ts';
import type { ServiceNode } from '../../result/services.ts';
import type { Scorecard, ScorecardColumn } from '../scorecard/scorecard.ts';
import { isNoticeable } from '../../result/key-metrics.ts';
import { formatMoment, formatSeconds, list, quote } from '../../../output/words/phrases.ts';
import { satisfies } from './expect-metrics.ts';
import { formatOutage } from '../../../output/words/outages.ts';

const IMPACTS: Partial<Record<ScorecardColumn, Pick<ImpactExpected, 'outcomes' | 'confirmed'>>> = {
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
): CheckedExpectation[] {
  return expected.map((each) => {
    const { column, line } = each;
    const impact = IMPACTS[column];
    return {
      line,
      path: [column],
      column,
      ...checkColumn(each, scorecard, nodes),
      ...(impact && { harm: [{ ...impact, hazard: null, queue: null, wanted: !isUpperLimit(each) }] }),
    };
  });
}

/** True if a run without any impact meets the expectation. */
export function isUpperLimit(expected: ColumnExpectation): boolean {
  return expected.column === 'ends'
    ? expected.anyOf.includes('healthy') || expected.anyOf.includes('degraded')
    : expected.bounds.every((bound) => satisfies(0, bound));
}

type ColumnCheck = Pick<CheckedExpectation, 'expected' | 'observed' | 'held' | 'brokenMetrics'>;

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
  return { expected: `${column} ${formatBounds(bounds, '')}`, observed, held };
}

export function getEnding({ ends, absentNodes }: Scorecard): ClusterEnding {
  return ends[0] ?? (absentNodes === undefined ? 'healthy' : 'degraded');
}

function checkEnding(anyOf: readonly ClusterEnding[], scorecard: Scorecard): ColumnCheck {
  const { absentNodes } = scorecard;
  const ending = getEnding(scorecard);
  const held = anyOf.includes(ending);
  // The text explains a degraded ending itself, because the answer has no impact to explain it.
  const observed =
    held || absentNodes === undefined
      ? ending
      : `degraded: the scenario leaves ${list(absentNodes)} down or cut off. End the fault, or expect "ends: degraded"`;
  return { expected: `ends ${anyOf.join(' or ')}`, observed, held };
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
  const observed = {
    recovered: formatSeconds(seconds),
    cut_short: `${formatOutage(outage)}${isSeen ? ' (a wait had not ended when a client or the run stopped)' : ''}`,
    never: `${formatSeconds(seconds)} and still going on at the end`,
  }[end];
  return { expected: `outage ${formatBounds(bounds, ' s')}`, observed, held: bounds.every(holds) };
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
  const observed = `no consumer for the messages in queue ${quote(first.queue)} from ${formatMoment(first.from)} to the end`;
  return { observed, held: false, brokenMetrics: ['unattended'] };
}

export function formatBounds(bounds: readonly Bound[], unit: string): string {
  return bounds.map(({ comparison, than }) => `${comparison} ${Number(than)}${unit}`).join(' and ');
}
