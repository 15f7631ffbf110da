/** What a report and a baseline keep of one seed. */
import type { RunResult } from '../../analysis/result/result.ts';
import type { Scorecard } from '../../analysis/scorecard/scorecard.ts';
import type { Scenario } from '../../scenario/model.ts';
import { availabilityMetrics, messageMetrics } from '../../scenario/results.ts';
import { buildBurstsField } from './bursts.ts';
import type { RunMetrics } from './report.ts';
import { countFaults } from './shortfalls.ts';
import { storeScorecard } from './stored-scorecard.ts';
import { trackedWorkMetrics } from './tolerance.ts';
import { buildProblemsField } from './stored-problems.ts';
import { getCheckVerdict } from '../../analysis/result/check-verdict.ts';

export function toRunMetrics(scenario: Scenario, result: RunResult, scorecard: Scorecard): RunMetrics {
  const { seed, trace_hash } = result;
  return {
    seed,
    verdict: getCheckVerdict(result),
    problem: result.headline.problem,
    trace_hash,
    figures: pickMetrics(result),
    ...buildBurstsField(result.series),
    scorecard: storeScorecard(scorecard),
    faults: countFaults(scenario, result),
    ...buildProblemsField(result),
  };
}

function pickMetrics({ messages, availability, work }: RunResult): RunMetrics['figures'] {
  const counts = messageMetrics.filter((metric) => messages[metric] !== 0);
  return Object.fromEntries([
    ...trackedWorkMetrics
      .filter((metric) => metric === 'total' || work[metric] !== 0)
      .map((metric) => [`work.${metric}`, work[metric]]),
    ...counts.map((metric) => [metric, messages[metric]]),
    ...availabilityMetrics.map((metric) => [metric, availability[metric]]),
  ]);
}
