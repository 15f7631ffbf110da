/**
 * Outcomes and expectations in a few words, as reports and the terminal show them beside metrics: of one run, and of
 * many.
 */
import type { CheckedExpectation } from '../../analysis/result/checked-expectation.ts';
import type { ExpectationCounts, WaitCauseKind, Verdict } from '../../analysis/result/result.ts';
import { formatCounted } from '../../text/phrases.ts';
import {
  compareSummaries,
  findWorstSummary,
  isLoss,
  type ProblemSummary,
  rateSummary,
} from '../../analysis/result/problem-summary.ts';
import { getHeadlineWords } from './headline-kinds.ts';
import { groupBy } from '../../kernel/get-or-insert.ts';

/** These share the label `Outage`, which says too little for a bar among other waits. */
const OUTAGE_NAMES: Readonly<Partial<Record<WaitCauseKind, string>>> = {
  cluster_down: 'cluster down',
  queue_down: 'queue down',
  node_down: 'node down',
};

export function formatWaitCauseKind(kind: WaitCauseKind): string {
  return OUTAGE_NAMES[kind] ?? getHeadlineWords({ kind: 'wait', waitCause: kind }).label.toLowerCase();
}

const marks = { bad: '✗', unsure: '!', good: '✓' } as const;

/** A problem as a sign, for narrow places and for readers who see no colours. */
export function getProblemMark(problem: ProblemSummary): string {
  return getHeadlineWords(problem).mark ?? marks[rateSummary(problem)];
}

/** The loss in words, such as `lost confirmed messages`, with the number of seeds. Empty if nothing was lost. */
export function describeLoss(problems: readonly ProblemSummary[]): string {
  return describeWorst(problems, isLoss);
}

/** The worst problem of several seeds in words; empty unless it `isNotable`. */
export function describeWorst(
  problems: readonly ProblemSummary[],
  isNotable: (problem: ProblemSummary) => boolean,
): string {
  const worst = findWorstSummary(problems);
  if (worst === undefined || !isNotable(worst)) return '';
  const count = problems.filter((each) => compareSummaries(each, worst) === 0).length;
  const { predicate } = getHeadlineWords(worst);
  return problems.length === 1 ? predicate : `${count} of ${problems.length} seeds ${predicate}`;
}

/**
 * The worst problems of many runs, such as `3 of 5 seeds lost confirmed messages, 2 lost nothing`. `what` is the word
 * for one run, such as `seed`.
 */
export function describeOutcomes(problems: readonly ProblemSummary[], what: string): string {
  const alike = groupBy(problems.toSorted(compareSummaries), (each) => getHeadlineWords(each).predicate);
  return [...alike]
    .map(([predicate, { length }], nth) =>
      nth === 0
        ? `${length} of ${formatCounted(problems.length, what)} ${predicate}`
        : `${length} ${predicate}`,
    )
    .join(', ');
}

/** The expectations of many runs in words. `what` is the word for one run, such as `seed`. */
export function describeHeld(
  { passed, failed, unknown }: { readonly [verdict in Verdict]: number },
  what: string,
): string {
  const all = formatCounted(passed + failed + unknown, what);
  if (failed === 1 && passed + unknown === 0) return '✗ expectations failed';
  const parts = [
    ...(failed > 0 ? [`✗ expectations failed in ${failed} of ${all}`] : []),
    ...(unknown > 0 ? [`? not decided in ${unknown}`] : []),
  ];
  return parts.length === 0 ? '✓ all expectations held' : parts.join(', ');
}

/** The expectations of one run, such as `✓ all 3 expectations held`. The sign makes them clear without colours. */
export function describeExpectations({ held, failed, undecided }: ExpectationCounts): string {
  const all = held + failed + undecided;
  if (all === 0) return 'expects nothing';
  if (failed > 0)
    return all === 1 ? '✗ the only expectation failed' : `✗ ${failed} of ${all} expectations failed`;
  const left = undecided === 0 ? '' : `, ${undecided} not decided`;
  if (held === 0) return `? ${formatCounted(undecided, 'expectation')} not decided`;
  return `✓ ${held === 1 ? '1 expectation' : `all ${held} expectations`} held${left}`;
}

/** A failed expectation as a sentence, such as `Line 7 expects delivered = 3; observed 2.` */
export function describeFailure({
  line,
  expected,
  observed,
}: Pick<CheckedExpectation, 'line' | 'expected' | 'observed'>): string {
  return `Line ${line} expects ${expected}; observed ${observed === null ? 'nothing' : String(observed)}.`;
}
