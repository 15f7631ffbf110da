/** Ranks the kinds of problems, worst first. Problems, runs, headlines and the goals of a fix all use this order. */

/**
 * The tiers, worst first. The entries of a tier often show the same trouble, such as an outage and the messages that it
 * refuses. Runs are compared by a total for each entry that has `sumAs`: 3 stuck and 2 circling messages are 5 `stuck`.
 */
const TIERS = [
  [{ kinds: ['incomplete'] }],
  [
    { sumAs: 'lost', kinds: ['lost'] },
    { sumAs: 'dropped', kinds: ['dropped'] },
  ],
  [
    { sumAs: 'cluster_down', kinds: ['cluster_down', 'queue_down'] },
    { sumAs: 'partitioned', kinds: ['partitioned', 'node_down'] },
    { sumAs: 'stuck', kinds: ['stuck', 'circling'] },
    { sumAs: 'not_recovered', kinds: ['not_recovered'] },
  ],
  [
    { sumAs: 'unconfirmed', kinds: ['unconfirmed'] },
    { sumAs: 'parked', kinds: ['parked', 'diverted'] },
    { sumAs: 'shortage', kinds: ['shortage'] },
  ],
  [
    // A failed expectation ranks here if no problem explains it.
    { sumAs: 'expectations', kinds: [] },
    { sumAs: 'wait', kinds: ['wait'] },
    { sumAs: 'refused', kinds: ['timed out', 'failed calls', 'nacked', 'returned', 'blocked', 'never sent'] },
    { kinds: ['confirm_timeouts'] },
    { sumAs: 'late', kinds: ['late'] },
  ],
  // Unroutable messages rank low: many are meant for nobody, and fewer refusals mean more of them.
  [{ sumAs: 'unroutable', kinds: ['unroutable'] }],
  [{ sumAs: 'duplicates', kinds: ['duplicates'] }, { kinds: ['queued_twice'] }],
  [{ kinds: ['interrupted'] }, { sumAs: 'redelivered', kinds: ['redelivered'] }],
] as const;

type TierEntry = (typeof TIERS)[number][number];
export type ProblemKind = TierEntry['kinds'][number];
/** A kind of problem that has a total. `refused` is the outcome that all refusals share. */
export type SummedKind = Extract<TierEntry, { sumAs: ProblemKind | 'refused' | 'expectations' }>['sumAs'];

const ENTRIES = TIERS.flatMap(
  (entries: readonly { sumAs?: SummedKind; kinds: readonly ProblemKind[] }[], tier) =>
    entries.map((entry) => ({ ...entry, tier })),
);

/** Worst first. */
export const problemKinds: readonly ProblemKind[] = ENTRIES.flatMap(({ kinds }) => kinds);

/** Worst first. */
export const summedKinds: readonly SummedKind[] = ENTRIES.flatMap(({ sumAs }) => sumAs ?? []);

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

/** Returns the kind whose total includes this one. Undefined if there is none, as for an interrupted handler. */
export function findSummedKind(kind: ProblemKind): SummedKind | undefined {
  return ENTRIES.find(({ kinds }) => kinds.includes(kind))!.sumAs;
}

export function listGraver(kind: SummedKind): readonly SummedKind[] {
  return summedKinds.slice(0, summedKinds.indexOf(kind));
}

/** Messages are not processed, or something stays broken. */
export const failureKinds = listGraver('expectations');

/** A lower tier is worse. */
export function findTier(kind: ProblemKind): number {
  return ENTRIES.find(({ kinds }) => kinds.includes(kind))!.tier;
}
