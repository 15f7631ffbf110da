/** Reduces a large scenario to one queue of each class, so that the search for a fix needs few runs at full size. */
import { selectAdverse } from '../../analysis/problems/problem.ts';
import type { Scenario } from '../../scenario/model.ts';
import { keepOneOfEachClass } from './groups.ts';
import { isLargeRun } from '../measures/needs-fix.ts';
import type { TriedRun } from '../trials/trials.ts';
import { hasReachableLimit } from '../trials/lighter-load.ts';
import { needsLoad } from './needs-load.ts';

/** The publish rate of the reduced scenario, which is enough to show what a failover does. */
const RATE_PER_SECOND = 0.5;

/** Returns the smaller scenario. Null if the run is small or has no problem, or if its queues differ too much. */
export function reduceLargeRun(scenario: Scenario, run: TriedRun): Scenario | null {
  const { headline, verdict } = run.result;
  if (!isLargeRun(run) || headline.gravity === 'good' || verdict === 'unknown') return null;
  if (Object.keys(scenario.matrix).length > 0) return null;
  const damaged = selectAdverse(run.problems).flatMap(({ evidence }) => evidence.queues);
  return keepOneOfEachClass(
    scenario,
    new Set(damaged),
    needsLoad(scenario, run) || hasReachableLimit(scenario) ? Infinity : RATE_PER_SECOND,
  );
}
