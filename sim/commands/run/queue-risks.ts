/** Finds which queues of a run are at risk, as written and with the advice. It simulates nothing. */
import { countOutcomesByQueue } from '../../analysis/result/job-outcomes.ts';
import type { QueueRisks } from '../../analysis/result/queue-risks.ts';
import type { Scenario } from '../../scenario/model.ts';
import { applyAdvice } from './apply-advice.ts';
import { type RiskFinder, surveyQueues } from '../../runs/setup-risks.ts';
import type { ScenarioRun } from '../../output/scenario-run.ts';

export function findQueueRisks(run: ScenarioRun, scenario: Scenario, findRisks: RiskFinder): QueueRisks {
  const { answer, by_queue: byQueue } = run.result;
  const set = answer.do_this?.set ?? [];
  const written = surveyQueues(findRisks(scenario));
  const affected = countOutcomesByQueue(run.result);
  return {
    as_written: written,
    ...(set.length > 0 && { with_advice: surveyQueues(findRisks(applyAdvice(scenario, set))) }),
    untested: written.queues
      .map(({ name }) => name)
      .filter((name) => !affected.has(name) && (byQueue[name]?.['published'] ?? 0) === 0),
  };
}
