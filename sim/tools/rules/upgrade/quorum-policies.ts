/** The policies that migrated queues need: a quorum queue ignores a whole policy for one key of classic queues. */
import type { DataMap } from '../../../scenario/text/document.ts';
import { findPolicy } from '../../../scenario/queries/queue-policy.ts';
import { listClassicKeys } from '../../../fixes/edits/policies.ts';
import type { Scenario } from '../../../scenario/model.ts';
import { groupBy } from '../../../kernel/get-or-insert.ts';
import type { QueueDefinition } from '../cluster/definitions.ts';
import { toExactPattern } from '../trials/queue-rows.ts';

/** More names than fit into a pattern of about this length get a further policy. */
const PATTERN_CHARACTERS = 1_000;

/** Rows of `policies`. They name their queues, so that the other queues of a policy keep their mirrors. */
export function planQuorumPolicies(
  queues: readonly QueueDefinition[],
  scenario: Scenario,
): readonly DataMap[] {
  const needy = queues.filter(({ name, vhost, policy }) => {
    if (policy === null || listClassicKeys(scenario, policy).length === 0) return false;
    const next = findPolicy(scenario, { name, vhost, arguments: { 'x-queue-type': 'quorum' } });
    return next === undefined || next.priority <= policy.priority;
  });
  const taken = new Set(scenario.topology.policies.map(({ name }) => name));
  return [...groupBy(needy, ({ vhost, policy }) => JSON.stringify([vhost, policy!.name])).values()].flatMap(
    (own) => {
      const { vhost } = own[0]!;
      const policy = own[0]!.policy!;
      const refused = listClassicKeys(scenario, policy);
      const kept = Object.entries(policy.definition).filter(([key]) => !refused.includes(key));
      if (kept.length === 0) return [];
      return splitNames(own).map((names) => ({
        name: claimName(`${policy.name}-quorum`, taken),
        ...(vhost !== '/' && { vhost }),
        pattern: toExactPattern(names),
        'apply-to': 'queues',
        priority: policy.priority + 1,
        definition: Object.fromEntries(kept),
      }));
    },
  );
}

function splitNames(queues: readonly QueueDefinition[]): readonly (readonly string[])[] {
  let characters = 0;
  const names = [...new Set(queues.map(({ name }) => name))];
  return [
    ...groupBy(names, (name) => Math.floor((characters += name.length + 1) / PATTERN_CHARACTERS)).values(),
  ];
}

function claimName(wanted: string, taken: Set<string>): string {
  let name = wanted;
  for (let nth = 2; taken.has(name); nth += 1) name = `${wanted}-${nth}`;
  taken.add(name);
  return name;
}
