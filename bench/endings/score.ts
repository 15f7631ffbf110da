/** Holds the verdict on the end of a run against runs whose traffic goes on. The oracle only counts messages. */
import { simulate } from '../../sim/runner/simulate.ts';
import { parse } from '../../sim/inputs/load.ts';
import type { EndingsCase } from './draw.ts';

const MORE_SECONDS = 600;
const LAST_SECONDS = 60;

export interface EndingsScore {
  /** True if each subscriber processes messages of the tenth further minute. */
  readonly isInService: boolean;
  readonly passed: boolean;
}

export function scoreEnding({ write, subscribers }: EndingsCase): EndingsScore {
  const countProcessed = (moreSeconds: number): readonly number[] => {
    const scenario = { ...parse(write(moreSeconds))[0]!, expect: null, stopsAt: 'scorecard' } as const;
    const { by_workload: counts } = simulate(scenario).result;
    return subscribers.map((name) => counts[name]?.delivered_unique ?? 0);
  };
  const [before, after] = [MORE_SECONDS - LAST_SECONDS, MORE_SECONDS].map(countProcessed);
  return {
    isInService: after!.every((count, nth) => count > before![nth]!),
    passed: simulate(parse(write())[0]!).result.verdict === 'passed',
  };
}
