/** Changes of the policy that governs a queue. Only one policy applies, so a second one would replace the first. */
import { getVersion } from '../../model/catalog/versions/versions.ts';
import { matches } from '../../model/world/rabbitmq/broker/amqp/pattern.ts';
import { type DataMap, toList, toMap } from '../scenario/text/document.ts';
import type { Policy, Queue, Scenario } from '../scenario/model.ts';
import { findPolicy } from '../scenario/queries/queue-policy.ts';
import type { Change } from './change.ts';
import type { NamedQueue } from './declarations.ts';
import { listPathSteps, toWrittenForm } from './sites.ts';

/** The keys of a policy that would keep it from applying to a quorum queue, such as those of mirroring. */
export function listClassicKeys({ rabbitmq }: Scenario, { definition }: Policy): readonly string[] {
  const { unsupportedPolicyKeys } = getVersion(rabbitmq).defaults.queueOptions.quorum;
  return Object.keys(definition).filter((key) => unsupportedPolicyKeys.includes(key) || isMirroringKey(key));
}

export function isMirroringKey(key: string): boolean {
  return key.startsWith('ha-');
}

/** Virtual hosts often have policies of the same name. */
export function toPolicyPath(scenario: Scenario, policy: Policy): string {
  const rows = toList(toWrittenForm(scenario)['policies']).map(toMap);
  const index = rows.findIndex(
    ({ name, vhost = '/', cluster }) =>
      name === policy.name &&
      vhost === policy.vhost &&
      (policy.cluster === undefined || [cluster].flat().includes(policy.cluster)),
  );
  return `policies.${listPathSteps(rows)[index] ?? policy.name}`;
}

export function changePolicy(scenario: Scenario, queue: NamedQueue, definition: DataMap): readonly Change[] {
  const policy = findPolicy(scenario, queue);
  return policy === undefined
    ? addPolicy(queue, 'queues', definition)
    : extendPolicy(scenario, policy, definition);
}

export function changeExchangePolicy(
  scenario: Scenario,
  exchange: Pick<Queue, 'name' | 'vhost'>,
  definition: DataMap,
): readonly Change[] {
  const [policy] = scenario.topology.policies
    .filter(
      ({ vhost, applyTo }) => vhost === exchange.vhost && (applyTo === 'all' || applyTo === 'exchanges'),
    )
    .filter(({ pattern }) => matches(pattern, exchange.name))
    .toSorted((a, b) => b.priority - a.priority);
  // Extending a shared policy would change other exchanges too, so a copy outranks it.
  return addPolicy(
    exchange,
    'exchanges',
    { ...policy?.definition, ...definition },
    policy && policy.priority + 1,
  );
}

function extendPolicy(scenario: Scenario, policy: Policy, definition: DataMap): readonly Change[] {
  const path = toPolicyPath(scenario, policy);
  return Object.entries(definition).map(([key, value]) => ({ path: `${path}.definition.${key}`, value }));
}

function addPolicy(
  target: Omit<NamedQueue, 'arguments'>,
  applyTo: string,
  definition: DataMap,
  priority?: number,
): readonly Change[] {
  const pattern = `^${escapePattern(target.name)}$`;
  const row = { name: `for-${target.name}`, ...locate(target), pattern, 'apply-to': applyTo };
  return [{ path: 'policies.+', value: { ...row, ...(priority !== undefined && { priority }), definition } }];
}

/** The keys that put a new entry beside an existing one. */
export function locate({ vhost, cluster }: Pick<Queue, 'vhost' | 'cluster'>): DataMap {
  return { ...(vhost !== '/' && { vhost }), ...(cluster !== undefined && { cluster }) };
}

export function escapePattern(name: string): string {
  return name.replaceAll(/[\\^$.|?*+()[\]{}]/g, String.raw`\$&`);
}
