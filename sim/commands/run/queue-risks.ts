/** Finds which queues of a run are at risk, as written and with the advice. It simulates nothing. */
import { countOutcomesByQueue } from '../../analysis/result/job-outcomes.ts';
import type { QueueRisks } from '../../analysis/result/queue-risks.ts';
import type { Scenario } from '../../scenario/model.ts';
import { applyAdvice } from './apply-advice.ts';
import { type RiskFinder, surveyQueues } from '../../runs/setup-risks.ts';
import type { NarratedRun } from '../../output/scenario-run.ts';

/** The advice is that of the run's search for a fix, if it has had one. */
export function findQueueRisks(run: NarratedRun, scenario: Scenario, findRisks: RiskFinder): QueueRisks {
  const { by_queue: byQueue } = run.result;
  const set = (run.basis?.findings.search?.do_this ?? run.narration.advice)?.set ?? [];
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
