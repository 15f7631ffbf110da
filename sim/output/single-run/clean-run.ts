/** What the JSON answer of a run without a problem has in place of a cause, and what such a run does not prove. */
import type { PerformedChaos } from '../../scenario/run-ending.ts';
import { hasHit } from '../../world/records/step-report.ts';
import { isStaging } from '../../scenario/chaos/clients.ts';
import { computeDurationUs } from '../../scenario/chaos/endings.ts';
import type { PerformedStep } from '../../scenario/chaos/row-model.ts';
import { getVerb } from '../../scenario/chaos/verbs.ts';
import { formatCounted } from '../../text/phrases.ts';
import { describePerformed } from '../words/step-outcomes.ts';

const STEPS_NAMED_MAX = 3;

export function listPerformedFaults({ chaos, steps }: Pick<PerformedChaos, 'chaos' | 'steps'>): string {
  const hits = steps.filter((step) => isDisturbance(step) && !isStaging(step.action) && hasHit(step.report));
  const sentences = hits
    .slice(0, STEPS_NAMED_MAX)
    .map(
      (step) =>
        `${describePerformed(step, step.row.action.verb === 'nemesis' ? null : computeDurationUs({ ...step.row, action: step.action }, chaos))}.`,
    );
  const rest = hits.length - sentences.length;
  return [...sentences, ...(rest > 0 ? [`${formatCounted(rest, 'more step')} followed.`] : [])].join(' ');
}

export function describeNotCovered(steps: readonly PerformedStep[]): string {
  return steps.some((step) => isDisturbance(step) && hasHit(step.report))
    ? 'Other faults, and bugs in RabbitMQ itself, are not covered.'
    : `No fault ${steps.some(isDisturbance) ? 'ran as written' : 'was injected'}, and bugs in RabbitMQ itself are not covered.`;
}

function isDisturbance({ action }: PerformedStep): boolean {
  const verb = getVerb(action);
  return verb.kind !== 'harmless' && !['query', 'health_check'].includes(verb.purpose(action));
}
