/** Chooses combinations of features so that every valid pair of values occurs in one of them. */
import { RandomStream } from '../../sim/kernel/random.ts';
import { type FeatureName, type Features, featureValues, isAllowed } from './features.ts';

type Choice = Partial<Features>;

const NAMES = Object.keys(featureValues) as FeatureName[];
/** Each combination is the best of this many. */
const CANDIDATES = 10;

/** Such as `queue=stream rpc=true`. */
function listPairs(chosen: Choice): readonly string[] {
  const values = NAMES.filter((name) => name in chosen).map((name) => `${name}=${chosen[name]}`);
  return values.flatMap((first, index) => values.slice(index + 1).map((second) => `${first} ${second}`));
}

function listExtensions(chosen: Choice, name: FeatureName): Choice[] {
  return featureValues[name].map((value) => ({ ...chosen, [name]: value })).filter(isAllowed);
}

/** Adds the missing features, trying their values in the order of `rank`. Null if no valid combination has `chosen`. */
function complete(chosen: Choice, rank = (options: Choice[]) => options): Features | null {
  const name = NAMES.find((each) => !(each in chosen));
  if (name === undefined) return chosen as Features;
  for (const option of rank(listExtensions(chosen, name))) {
    const whole = complete(option, rank);
    if (whole !== null) return whole;
  }
  return null;
}

function findValidPairs(): Map<string, Choice> {
  const pairs = NAMES.flatMap((first, index) =>
    listExtensions({}, first).flatMap((one) =>
      NAMES.slice(index + 1).flatMap((second) => listExtensions(one, second)),
    ),
  );
  return new Map(pairs.filter((pair) => complete(pair) !== null).map((pair) => [listPairs(pair)[0]!, pair]));
}

/** A second cluster doubles the runs of a grid, and pods lengthen each. Of equal options, the cheaper one wins. */
function countCostly({ federation = 'none', shovel, kubernetes }: Choice): number {
  return [federation !== 'none', shovel, kubernetes].filter(Boolean).length;
}

/** At least `count` combinations, and as many more as all pairs need. */
export function coverPairs(seed: number, count: number): readonly Features[] {
  const random = new RandomStream(`pairs/${seed}`);
  const valid = findValidPairs();
  const open = new Map(valid);
  const rank = <Option extends Choice>(options: Option[]): Option[] =>
    random
      .shuffle(options)
      .map((option) => ({
        option,
        gain: listPairs(option).filter((pair) => open.has(pair)).length - countCostly(option) / 4,
      }))
      .toSorted((a, b) => b.gain - a.gain)
      .map(({ option }) => option);
  const combinations: Features[] = [];
  while (open.size > 0 || combinations.length < count) {
    const starts = random.shuffle([...(open.size > 0 ? open : valid).values()]).slice(0, CANDIDATES);
    const best = rank(starts.map((start) => complete(start, rank)!))[0]!;
    for (const pair of listPairs(best)) open.delete(pair);
    combinations.push(best);
  }
  return combinations;
}

export function measurePairCoverage(combinations: readonly Features[]): {
  valid: number;
  missing: readonly string[];
} {
  const covered = new Set(combinations.flatMap(listPairs));
  const valid = [...findValidPairs().keys()];
  return { valid: valid.length, missing: valid.filter((pair) => !covered.has(pair)) };
}
