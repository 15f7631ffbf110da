/** Ranks the kinds of problems, worst first. Problems, runs, headlines and the goals of a fix all use this order. */

/**
 * The tiers, worst first. The entries of a tier often show the same trouble, such as an outage and the messages that it
 * refuses. `measure` is the total of a run that sums up these kinds of problem.
 */
const TIERS = [
  [{ kinds: ['incomplete'] }],
  [
    { measure: 'lost', kinds: ['lost'] },
    { measure: 'dropped', kinds: ['dropped'] },
  ],
  [
    { measure: 'down', kinds: ['cluster_down', 'queue_down'] },
    { measure: 'split', kinds: ['partitioned', 'node_down'] },
    { measure: 'stuck', kinds: ['stuck', 'circling'] },
    { measure: 'not_recovered', kinds: ['not_recovered'] },
  ],
  [
    { measure: 'unconfirmed', kinds: ['unconfirmed'] },
    { measure: 'parked', kinds: ['parked', 'diverted'] },
    { measure: 'shortages', kinds: ['shortage'] },
  ],
  [
    // A failed expectation ranks here if no problem explains it.
    { measure: 'expectations', kinds: [] },
    { measure: 'outage', kinds: ['wait'] },
    {
      measure: 'refused',
      kinds: ['timed out', 'failed calls', 'nacked', 'returned', 'blocked', 'never sent'],
    },
    { kinds: ['confirm_timeouts'] },
    { measure: 'latency', kinds: ['late'] },
  ],
  // Unroutable messages rank low: many are meant for nobody, and fewer refusals mean more of them.
  [{ measure: 'unroutable', kinds: ['unroutable'] }],
  [{ measure: 'duplicates', kinds: ['duplicates'] }, { kinds: ['queued_twice'] }],
  [{ kinds: ['interrupted'] }, { measure: 'redelivered', kinds: ['redelivered'] }],
] as const;

type TierEntry = (typeof TIERS)[number][number];
export type ProblemKind = TierEntry['kinds'][number];
export type Measure = Extract<TierEntry, { measure: string }>['measure'];

const ENTRIES = TIERS.flatMap(
  (entries: readonly { measure?: Measure; kinds: readonly ProblemKind[] }[], tier) =>
    entries.map((entry) => ({ ...entry, tier })),
);

/** Worst first. */
export const problemKinds: readonly ProblemKind[] = ENTRIES.flatMap(({ kinds }) => kinds);

/** Worst first. */
export const measures: readonly Measure[] = ENTRIES.flatMap(({ measure }) => measure ?? []);

/** Ranks a kind of problem, with 0 for the worst. Null, which means no problem, ranks last. */
export function rankKind(kind: ProblemKind | null): number {
  return kind === null ? problemKinds.length : problemKinds.indexOf(kind);
}

/** Sorts names, worst first, by the kind of problem that each stands for. Ties keep their order. */
export function sortByProblem<Name extends string>(
  names: readonly Name[],
  findKind: (name: Name) => ProblemKind | null,
): readonly Name[] {
  // This runs while a page's script loads, before it can tell a browser without `toSorted` that it is too old.
  // oxlint-disable-next-line unicorn/no-array-sort
  return [...names].sort((a, b) => rankKind(findKind(a)) - rankKind(findKind(b)));
}

/** Returns the total that counts this kind of problem. Undefined if none does, as for an interrupted handler. */
export function findProblemMeasure(kind: ProblemKind): Measure | undefined {
  return ENTRIES.find(({ kinds }) => kinds.includes(kind))!.measure;
}

export function listGraver(measure: Measure): readonly Measure[] {
  return measures.slice(0, measures.indexOf(measure));
}

/** Messages are not processed, or something stays broken. */
export const failureMeasures = listGraver('expectations');

/** A lower tier is worse. */
export function findMeasureTier(measure: Measure): number {
  return ENTRIES.find((entry) => entry.measure === measure)!.tier;
}
