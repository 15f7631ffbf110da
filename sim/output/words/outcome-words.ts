/**
 * Outcomes and expectations in a few words, as reports and the terminal show them beside metrics: of one run, and of
 * many.
 */
import type { CheckedExpectation } from '../../analysis/result/checked-expectation.ts';
import { getRating, headlineKinds, isLoss, findWorstKind } from '../../analysis/result/headlines.ts';
import type {
  ExpectationCounts,
  HeadlineKind,
  WaitCauseKind,
  Verdict,
} from '../../analysis/result/result.ts';
import { formatCounted } from '../../text/phrases.ts';
import { getHeadlineLabel, getHeadlinePredicate } from './headline-labels.ts';

type OfHeadlines = { readonly [kind in HeadlineKind]: string };

/** Outcomes in one to three words, for the beginning of a line. */
export const outcomeWords = Object.fromEntries(
  headlineKinds.map((kind) => [kind, getHeadlineLabel(kind)]),
) as OfHeadlines;

/** These share the label `Outage`, which says too little for a bar among other waits. */
const OUTAGE_NAMES: Readonly<Partial<Record<WaitCauseKind, string>>> = {
  cluster_down: 'cluster down',
  queue_down: 'queue down',
  node_down: 'node down',
};

export function formatWaitCauseKind(kind: WaitCauseKind): string {
  return OUTAGE_NAMES[kind] ?? getHeadlineLabel(kind).toLowerCase();
}

const marks = { bad: '✗', unsure: '!', good: '✓' } as const;

/** Outcomes as signs, for narrow places and for readers who see no colours. */
export const outcomeMarks = {
  ...Object.fromEntries(headlineKinds.map((kind) => [kind, marks[getRating(kind)]])),
  undecided: '?',
  duplicated: '2×',
  nothing_published: '–',
} as OfHeadlines;

/** The loss in words, such as `lost confirmed messages`, with the number of seeds. Empty if nothing was lost. */
export function describeLoss(kinds: readonly HeadlineKind[]): string {
  return describeWorst(kinds, isLoss);
}

/** The worst outcome of several seeds in words; empty unless it `isNotable`. */
export function describeWorst(
  kinds: readonly HeadlineKind[],
  isNotable: (kind: HeadlineKind) => boolean,
): string {
  const kind = findWorstKind(kinds);
  if (kind === null || !isNotable(kind)) return '';
  const count = kinds.filter((each) => each === kind).length;
  return kinds.length === 1
    ? getHeadlinePredicate(kind)
    : `${count} of ${kinds.length} seeds ${getHeadlinePredicate(kind)}`;
}

/**
 * The outcomes of many runs, such as `3 of 5 seeds lost confirmed messages, 2 lost nothing`. `what` is the word for one
 * run, such as `seed`. The kind `first` leads, and then come the worst.
 */
export function describeOutcomes(
  counts: ReadonlyMap<HeadlineKind, number>,
  what: string,
  first = headlineKinds[0]!,
): string {
  const byOutcome = new Map<string, number>();
  for (const kind of new Set([first, ...headlineKinds])) {
    const count = counts.get(kind) ?? 0;
    const outcome = getHeadlinePredicate(kind);
    if (count > 0) byOutcome.set(outcome, (byOutcome.get(outcome) ?? 0) + count);
  }
  const all = [...byOutcome.values()].reduce((sum, count) => sum + count, 0);
  return [...byOutcome]
    .map(([outcome, count], nth) =>
      nth === 0 ? `${count} of ${formatCounted(all, what)} ${outcome}` : `${count} ${outcome}`,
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
