/** Hazard ids as a union type, so that a misspelt id does not compile. The registry checks its hazards against them. */

/** The integers from 1 to `Last`. */
type UpTo<Last extends number, Seen extends readonly number[] = []> = Seen['length'] extends Last
  ? Exclude<Seen[number] | Last, 0>
  : UpTo<Last, [...Seen, Seen['length']]>;

/** The highest number of each family of hazards, and the numbers below it that are not assigned. */
const hazardFamilies = {
  HAZ: { last: 100, unused: [] },
  HAZ4: { last: 29, unused: [] },
  'HAZ4-Q': {
    last: 60,
    unused: [11, 12, 13, 14, 15, 16, 17, 18, 19, 27, 28, 29, 33, 34, 35, 36, 37, 38, 39],
  },
  'U-HAZ': { last: 39, unused: [8, 9, 11, 17, 18, 26, 33] },
  'KB-HAZ': { last: 25, unused: [] },
  'P-HAZ': { last: 10, unused: [] },
  'D-HAZ': { last: 4, unused: [] },
} as const;

type Families = typeof hazardFamilies;

export type HazardId = {
  [F in keyof Families]: `${F}-${Exclude<UpTo<Families[F]['last']>, Families[F]['unused'][number]>}`;
}[keyof Families];

/** What a cause cites: a hazard, nothing (empty), or `unexplained` if Watership cannot tell why it happened. */
export type CitedHazard = HazardId | '' | 'unexplained';

const hazardIds: ReadonlySet<string> = new Set(
  Object.entries<{ readonly last: number; readonly unused: readonly number[] }>(hazardFamilies).flatMap(
    ([family, { last, unused }]) =>
      Array.from({ length: last }, (_, index) => index + 1)
        .filter((number) => !unused.includes(number))
        .map((number) => `${family}-${number}`),
  ),
);

export function isHazardId(id: string): id is HazardId {
  return hazardIds.has(id);
}
