/** The cases of one seed: sound setups that cover every valid pair of features, each with a broken twin. */
import { stringify } from 'yaml';
import { SetupDice } from '../planted/dice.ts';
import { plantedBreaks } from './breaks.ts';
import { coverPairs } from './cover.ts';
import type { Features } from './features.ts';
import { buildSoundSetup } from './setups.ts';

export interface PairCase {
  readonly name: string;
  readonly features: Features;
  /** Two scenario files. */
  readonly sound: string;
  readonly broken: string;
  readonly mistake: string;
}

/** At least `count` cases. Each gets the mistake that has been planted least often, of those that apply to it. */
export function drawPairCases(seed: number, count: number): readonly PairCase[] {
  const uses = new Map(Object.keys(plantedBreaks).map((mistake) => [mistake, 0]));
  return coverPairs(seed, count).map((features, index) => {
    const name = `pairs-${seed}-${index}`;
    const mistake = new SetupDice(`${name}/mistake`)
      .shuffle([...uses.keys()].filter((each) => plantedBreaks[each]!.applies(features)))
      .toSorted((a, b) => uses.get(a)! - uses.get(b)!)[0]!;
    uses.set(mistake, uses.get(mistake)! + 1);
    return buildPairCase(name, features, mistake);
  });
}

export function buildPairCase(name: string, features: Features, mistake: string): PairCase {
  const setup = buildSoundSetup(name, features, new SetupDice(name));
  const format = (): string => stringify(setup, { aliasDuplicateObjects: false });
  const sound = format();
  plantedBreaks[mistake]!.plant(setup);
  return { name, features, sound, broken: format(), mistake };
}
