/** Changes the policy that governs a queue. Only one policy applies, so simply adding a second would replace it. */
import { getVersion } from '../../catalog/versions/versions.ts';
import { getOrInsert, groupBy } from '../../kernel/get-or-insert.ts';
import { matches } from '../../rabbitmq/broker/amqp/pattern.ts';
import { type DataMap, toList, toMap } from '../../scenario/text/document.ts';
import type { Policy, Queue, Scenario } from '../../scenario/model.ts';
import { findPolicy } from '../../scenario/queries/queue-policy.ts';
import type { Change } from './change.ts';
import { listNamedQueues, type NamedQueue, toQueueId } from './declarations.ts';
import { listPathSteps, toWrittenForm } from './sites.ts';

/** A queue and the policy that governs it. */
export interface PolicyUse {
  readonly queueId: string;
  readonly policy: Policy;
  readonly path: string;
  readonly index: number;
  readonly userCount: number;
  readonly isRemovable: boolean;
  /** The row of the queue's own policy, without a definition. */
  readonly copy: DataMap;
}

export interface EditChange extends Change {
  /** Marks a policy key that is changed for the sake of one queue. Only a conversion removes such keys. */
  readonly use?: PolicyUse;
}

/** Lists the keys of a policy that would keep it from applying to a quorum queue, such as `ha-mode`. */
export function listClassicKeys(
  { rabbitmq }: Scenario,
  { definition }: Pick<Policy, 'definition'>,
): readonly string[] {
  const { unsupportedPolicyKeys } = getVersion(rabbitmq).defaults.queueOptions.quorum;
  return Object.keys(definition).filter((key) => unsupportedPolicyKeys.includes(key) || isMirroringKey(key));
}

export function isMirroringKey(key: string): boolean {
  return key.startsWith('ha-');
}

/** Finds the policy's path by name and virtual host, because virtual hosts often share policy names. */
function toPolicyPath(scenario: Scenario, policy: Policy): string {
  const rows = toList(toWrittenForm(scenario)['policies']).map(toMap);
  const index = rows.findIndex(
    ({ name, vhost = '/', cluster }) =>
      name === policy.name &&
      vhost === policy.vhost &&
      (policy.cluster === undefined || [cluster].flat().includes(policy.cluster)),
  );
  return `policies.${listPathSteps(rows)[index] ?? policy.name}`;
}

/** Gives one queue these keys. `planPolicies` keeps them from the other queues of its policy. */
export function changePolicy(
  scenario: Scenario,
  queue: NamedQueue,
  definition: DataMap,
): readonly EditChange[] {
  const policy = findPolicy(scenario, queue);
  if (policy === undefined) return addPolicy(queue, 'queues', definition);
  const use = describeUse(scenario, policy, queue);
  return Object.entries(definition).map(([key, value]) => ({
    path: `${use.path}.definition.${key}`,
    value,
    use,
  }));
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
  // The exchange gets a copy with a higher priority, because changing a shared policy would affect others.
  return addPolicy(
    exchange,
    'exchanges',
    { ...policy?.definition, ...definition },
    policy && policy.priority + 1,
  );
}

const policyUsers = new WeakMap<Scenario, ReadonlyMap<Policy | undefined, readonly NamedQueue[]>>();

function describeUse(scenario: Scenario, policy: Policy, queue: NamedQueue): PolicyUse {
  const users = getOrInsert(policyUsers, scenario, () =>
    groupBy(listNamedQueues(scenario), (each) => findPolicy(scenario, each)),
  );
  return {
    queueId: toQueueId(queue),
    policy,
    path: toPolicyPath(scenario, policy),
    index: scenario.topology.policies.indexOf(policy),
    userCount: users.get(policy)?.length ?? 0,
    isRemovable: isRemovable(scenario, policy),
    copy: createPolicyRow(queue, 'queues', policy.priority + 1),
  };
}

/** True for a policy that only mirrors, unless imports, several clusters or a matrix prevent its removal. */
function isRemovable(scenario: Scenario, policy: Policy): boolean {
  const keys = listClassicKeys(scenario, policy);
  return (
    keys.some(isMirroringKey) &&
    keys.length === Object.keys(policy.definition).length &&
    !('definitions' in toWrittenForm(scenario)) &&
    new Set(scenario.nodes.map(({ cluster }) => cluster)).size === 1 &&
    !Object.keys(scenario.matrix).some((axis) => axis.startsWith('policies'))
  );
}

function addPolicy(
  target: Omit<NamedQueue, 'arguments'>,
  applyTo: string,
  definition: DataMap,
  priority?: number,
): readonly Change[] {
  return [{ path: 'policies.+', value: { ...createPolicyRow(target, applyTo, priority), definition } }];
}

function createPolicyRow(target: Omit<NamedQueue, 'arguments'>, applyTo: string, priority?: number): DataMap {
  const pattern = `^${escapePattern(target.name)}$`;
  const row = { name: `for-${target.name}`, ...locate(target), pattern, 'apply-to': applyTo };
  return { ...row, ...(priority !== undefined && { priority }) };
}

/** The keys that put a new entry beside an existing one. */
export function locate({ vhost, cluster }: Pick<Queue, 'vhost' | 'cluster'>): DataMap {
  return { ...(vhost !== '/' && { vhost }), ...(cluster !== undefined && { cluster }) };
}

export function escapePattern(name: string): string {
  return name.replaceAll(/[\\^$.|?*+()[\]{}]/g, String.raw`\$&`);
}
