/** Holds a check against brute force. The oracle only moves faults and counts messages. */
import { verify } from '../../sim/app/api/verify.ts';
import { simulate } from '../../sim/runner/simulate.ts';
import { parse } from '../../sim/inputs/load.ts';
import type { InstantsCase } from './draw.ts';

const INSTANTS = 100;
const FIRST_OFFSET_US = 10;

export interface InstantsScore {
  readonly name: string;
  /** True if the guarantee breaks at one of the oracle's instants. */
  readonly isExposed: boolean;
  /** True if it already breaks as written, with the first seed. */
  readonly failsAsWritten: boolean;
  readonly passed: boolean;
  /** For a check that fails although the oracle found nothing: whether its own run has damage, by the same counts. */
  readonly isConfirmed?: boolean;
}

/** Half are evenly spread over one message interval. The others get denser towards its beginning. */
function listOffsetsUs(intervalUs: number): readonly number[] {
  const half = INSTANTS / 2;
  return Array.from({ length: half }, (_, nth) => [
    Math.round(FIRST_OFFSET_US * (intervalUs / FIRST_OFFSET_US) ** (nth / half)),
    Math.round((intervalUs * (nth + 0.5)) / half),
  ]).flat();
}

export async function scoreInstants(drawn: InstantsCase): Promise<InstantsScore> {
  const { name, mistake, intervalUs, write } = drawn;
  const isDamaged = (text: string, seed?: number, overrides: readonly [string, string][] = []): boolean => {
    const scenario = { ...parse(text, { set: overrides })[0]!, expect: null, stopsAt: 'scorecard' } as const;
    const { lost, unconfirmed, dropped, stuck, duplicates } = simulate(scenario, { seed }).result.scorecard;
    return lost + unconfirmed + dropped + stuck + (mistake === 'no_dedupe' ? duplicates : 0) > 0;
  };
  const failsAsWritten = isDamaged(write());
  const isExposed = failsAsWritten || listOffsetsUs(intervalUs).some((us) => isDamaged(write(us, us)));
  const { passed, seed, rerun } = await verify(parse(write()), { fix: false });
  const score = { name, isExposed, failsAsWritten, passed };
  if (passed || isExposed) return score;
  const moves = [...rerun.matchAll(/--set (chaos\.\d+\.at)=(\S+)/g)].map(([, path, at]): [string, string] => [
    path!,
    at!,
  ]);
  return { ...score, isConfirmed: isDamaged(write(), seed, moves) };
}
