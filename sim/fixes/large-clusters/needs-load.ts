/** Decides whether a run can be repeated with less traffic. */
import { measureScorecard } from '../../analysis/scorecard/scorecard.ts';
import type { Scenario } from '../../scenario/model.ts';
import { isAboutFailover } from '../candidates/standard-setup.ts';
import { listShortages } from '../trials/affected.ts';
import type { TriedRun } from '../trials/trials.ts';

/** True if light traffic would not show the problem. */
export function needsLoad(scenario: Scenario, { result }: TriedRun): boolean {
  const { dropped, parked } = measureScorecard(result);
  return !isAboutFailover(scenario) || dropped + parked + listShortages(result).length > 0;
}
