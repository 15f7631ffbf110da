/** Reports how far the phases of a run have come that virtual time does not measure. */
import type { Journal } from '../kernel/journal.ts';
import type { Scenario } from '../scenario/model.ts';
import { bulkDrained } from '../world/records/bulk.ts';
import { phase, queueDeclared } from '../world/records/cluster.ts';
import { drained } from '../world/records/messages.ts';
import type { Observation } from '../world/records/observation.ts';
import type { RunOptions } from './scenario-run.ts';

const QUEUES_PER_REPORT = 100;
const MESSAGES_PER_REPORT = 10_000;

export function watchPhases(
  journal: Journal,
  { topology }: Scenario,
  observe: () => Observation,
  onPhase: NonNullable<RunOptions['onPhase']>,
): void {
  let isFormed = false;
  let declared = 0;
  journal.on(queueDeclared, () => {
    if (!isFormed && declared++ % QUEUES_PER_REPORT === 0)
      onPhase('forming', declared, topology.queues.length);
  });
  let [done, total, reportAt] = [0, 0, 0];
  journal.on(phase, ({ phase: name }) => {
    isFormed = true;
    if (journal.text(name) !== 'drain') return;
    for (const queue of Object.values(observe().queues)) total += queue.messages_ready;
  });
  const count = (messages: number): void => {
    done += messages;
    if (done < reportAt) return;
    reportAt = done + MESSAGES_PER_REPORT;
    onPhase('draining', done, total);
  };
  journal.on(drained, () => count(1));
  journal.on(bulkDrained, ({ messages }) => count(messages));
}
