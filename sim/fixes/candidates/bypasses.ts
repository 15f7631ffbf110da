/** Detects edits that would work around a defect, such as a broken route, instead of repairing it. */
import { bypasses } from '../../catalog/rules/cause-traits.ts';
import type { Scenario } from '../../scenario/model.ts';
import { findPolicy } from '../../scenario/queries/queue-policy.ts';
import type { Edit } from '../edits/edit.ts';
import type { TriedRun } from '../trials/trials.ts';
import { listLinkKinds } from './causes.ts';

export function isBypass(scenario: Scenario, { result }: TriedRun, edit: Edit): boolean {
  const keys = returnsDeadLetters(scenario, edit) ? ['requeue'] : (edit.standsFor ?? [edit.key]);
  return listLinkKinds(result).some((kind) => bypasses[kind]?.some((key) => keys.includes(key)));
}

/** True if the new dead-letter exchange feeds the queue itself, so that dead letters come straight back. */
function returnsDeadLetters(scenario: Scenario, { key, entryName, changes }: Edit): boolean {
  if (!key.endsWith('dead-letter-exchange')) return false;
  const { queues, bindings } = scenario.topology;
  return queues.some((queue) => {
    const policy = findPolicy(scenario, queue);
    const routingKey =
      queue.arguments['x-dead-letter-routing-key'] ?? policy?.definition['dead-letter-routing-key'];
    return (
      [queue.name, policy?.name].includes(entryName) &&
      routingKey === undefined &&
      bindings.some(({ source, destination }) => source === changes[0]!.value && destination === queue.name)
    );
  });
}
