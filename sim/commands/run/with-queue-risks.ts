/** Adds to a run which of its queues are at risk, as written and with the advice. It simulates nothing. */
import { countOutcomesByQueue } from '../../analysis/result/job-outcomes.ts';
import type { QueueRisks } from '../../analysis/result/queue-risks.ts';
import type { ScenarioRun } from '../../runs/engine-types.ts';
import type { Scenario } from '../../scenario/model.ts';
import { applyAdvice } from './apply-advice.ts';
import { replaceResult } from './known-answers.ts';
import { type RiskFinder, surveyQueues } from '../../runs/setup-risks.ts';

export function addQueueRisks(run: ScenarioRun, scenario: Scenario, findRisks: RiskFinder): ScenarioRun {
  const { answer, by_queue: byQueue } = run.result;
  const set = answer.do_this?.set ?? [];
  const written = surveyQueues(findRisks(scenario));
  const affected = countOutcomesByQueue(run.result);
  const risks: QueueRisks = {
    as_written: written,
    ...(set.length > 0 && { with_advice: surveyQueues(findRisks(applyAdvice(scenario, set))) }),
    untested: written.queues
      .map(({ name }) => name)
      .filter((name) => !affected.has(name) && (byQueue[name]?.['published'] ?? 0) === 0),
  };
  return replaceResult(run, { ...run.result, queue_risks: risks });
}
