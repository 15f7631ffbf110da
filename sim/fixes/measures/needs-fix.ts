/** Decides which runs are worth a search for a fix. */
import { measureLatency } from '../../analysis/result/work-done.ts';
import { measureScorecard } from '../../analysis/scorecard/scorecard.ts';
import { SECOND_US } from '../../time.ts';
import { listShortages } from '../trials/affected.ts';
import { LONG_DELAY_US } from '../../analysis/result/ordering.ts';
import type { AnalysedResult } from '../../analysis/result/result.ts';
import { listFaults } from '../../runs/fault-lengths.ts';
import type { Scenario } from '../../scenario/model.ts';
import type { TriedRun } from '../trials/trials.ts';

/**
 * A run that is slow but has no problem is only searched up to this size, because optional advice must not take long.
 */
const SLOW_RUN_EVENTS_MAX = 100_000;

/** Up to this number of events, the budget allows enough trials of the whole scenario. */
const LARGE_RUN_EVENTS = 250_000;

/** Up to this size, lighter traffic saves little of what a run costs. */
const SMALL_RUN_EVENTS = 20_000;

export function isSmallRun({ events }: TriedRun): boolean {
  return events <= SMALL_RUN_EVENTS;
}

export function isLargeRun({ events }: TriedRun): boolean {
  return events > LARGE_RUN_EVENTS;
}

export function needsFix(result: AnalysedResult): boolean {
  const { headline, diagnosis, at_stake: atStake } = result;
  const isGreen = headline.gravity === 'good' && diagnosis.gravity === 'good';
  return !isGreen || atStake !== undefined || listShortages(result).length > 0;
}

/**
 * False if a limit ended the run, or if its headline reports no problem, no job waited long and no duplicate was
 * forbidden.
 */
export function isWorthSearching({ result, events }: TriedRun): boolean {
  if (result.verdict === 'unknown') return false;
  const hasForbiddenRepeats = result.failures.length > 0 && result.work.processed_repeatedly > 0;
  const isSlow =
    (measureScorecard(result).outage.seconds + measureLatency(result)) * SECOND_US >= 2 * LONG_DELAY_US;
  return needsFix(result) || hasForbiddenRepeats || (isSlow && events <= SLOW_RUN_EVENTS_MAX);
}

/** True if other runs will follow this one: variations of its fault, or trials of fixes. */
export function hasMoreToTry(scenario: Scenario, run: TriedRun): boolean {
  return isWorthSearching(run) || (run.result.verdict !== 'unknown' && listFaults(scenario).length > 0);
}
