/** Converts a queue of a scenario to a quorum queue: every declaration of it, and its policy. */
import { getVersion } from '../../catalog/versions/versions.ts';
import { groupBy } from '../../kernel/get-or-insert.ts';
import { formatDisplayName } from '../../world/records/resource-name.ts';
import { DECLARED_TYPE } from '../../scenario/frameworks/framework.ts';
import { describeRole, listOwnObjects } from '../../scenario/workload-roles.ts';
import type { Policy, Scenario } from '../../scenario/model.ts';
import { findQuorumObstacle, listRefusedArguments } from '../../scenario/predictions/quorum-conversion.ts';
import { findPolicy } from '../../scenario/queries/queue-policy.ts';
import { UNSET } from '../../scenario/settings/setting.ts';
import { toMap } from '../../scenario/text/document.ts';
import type { Change } from '../edits/change.ts';
import {
  groupDeclarations,
  type NamedQueue,
  findDeclarations,
  type WrittenDeclaration,
} from '../edits/declarations.ts';
import type { Edit, Edits } from '../edits/edit.ts';
import { changePolicy, listClassicKeys } from '../edits/policies.ts';
import type { SettingSite } from '../edits/sites.ts';
import { addReplicas, REPLICAS_MAX } from './replica-count.ts';
import { makeAction, makeLineSource } from '../edits/edit-kinds.ts';

export const QUEUE_TYPE_KEYS = ['type', 'x-queue-type'];
const TYPE_PATH = /\.(?:type|arguments\.x-queue-type)$/;

/** Finds all declarations of the queue whose type this setting holds. Empty for any other setting. */
function findGroup({ path, context }: SettingSite): readonly WrittenDeclaration[] {
  return TYPE_PATH.test(path)
    ? (groupDeclarations(context.scenario).get(path.replace(TYPE_PATH, '')) ?? [])
    : [];
}

function findObstacle({ fields }: WrittenDeclaration): string | null {
  const { auto_delete: autoDelete, exclusive, arguments: table } = fields;
  return findQuorumObstacle({
    autoDelete: autoDelete === true,
    exclusive: exclusive === true,
    arguments: toMap(table),
  });
}

export function mustStayClassic(scenario: Scenario, queue: NamedQueue): boolean {
  return findDeclarations(scenario, queue).some((each) => isClassic(each) && findObstacle(each) !== null);
}

function isClassic({ fields }: WrittenDeclaration): boolean {
  return (fields['type'] ?? toMap(fields['arguments'])['x-queue-type'] ?? 'classic') === 'classic';
}

/** True if no type edit is offered: the queue cannot be converted, or the edit of `queues` covers it. */
export function isTypeWithheld(site: SettingSite): boolean {
  if (site.setting.standsFor?.includes(DECLARED_TYPE)) return !mayFrameworkConvert(site);
  const isOfClient = site.path.startsWith('workloads.');
  return findGroup(site).some(
    (each) => findObstacle(each) !== null || (isOfClient && each.isListed && isClassic(each)),
  );
}

/** True if the client declares classic queues that `queues` lacks, and that can be converted as they are. */
function mayFrameworkConvert(site: SettingSite): boolean {
  const { scenario } = site.context;
  const workload = scenario.workloads.find(({ name }) => name === site.entryName);
  if (workload === undefined) return false;
  const { consumes, publishes } = describeRole(workload);
  const names = [...consumes, ...(publishes?.routingKeys ?? [])];
  const declared = listOwnObjects(workload).queues.filter(({ queue }) => names.includes(queue));
  return (
    declared.length > 0 &&
    declared.every(
      (each) =>
        each.durable &&
        (each.arguments['x-queue-type'] ?? 'classic') === 'classic' &&
        findQuorumObstacle(each) === null &&
        listRefusedArguments(each.arguments, getVersion(scenario.rabbitmq)).length === 0 &&
        !scenario.topology.queues.some(({ name }) => name === each.queue),
    )
  );
}

/** Adds to the edit of a queue's type everything that has to change with it. Other edits stay as they are. */
export function completeConversion(site: SettingSite, edit: Edit): Edit {
  const { scenario } = site.context;
  const group = findGroup(site).filter(isClassic);
  if (group.length === 0) return edit;
  const listRefused = ({ fields }: WrittenDeclaration): readonly string[] =>
    listRefusedArguments(toMap(fields['arguments']), getVersion(scenario.rabbitmq));
  const isTransient = ({ fields, isListed }: WrittenDeclaration): boolean => !(fields['durable'] ?? isListed);
  const changes = group.flatMap((each): readonly Change[] => {
    const { path, fields } = each;
    const key = 'x-queue-type' in toMap(fields['arguments']) ? 'arguments.x-queue-type' : 'type';
    return [
      { path: `${path}.${key}`, value: 'quorum' },
      ...(isTransient(each) ? [{ path: `${path}.durable`, value: true }] : []),
      ...listRefused(each).map((name) => ({ path: `${path}.arguments.${name}`, value: UNSET })),
    ];
  });
  const refused = [...new Set(group.flatMap(listRefused))];
  const becomesDurable = group.some(isTransient);
  const queues = group.flatMap((each) => each.queues);
  const replicas = queues.slice(0, 1).flatMap((queue) => addReplicas(scenario, queue));
  const policies = [...groupBy(queues, (queue) => findPolicy(scenario, queue))].flatMap(
    ([policy, own]) => (policy && leavePolicy(scenario, policy, own)) ?? [],
  );
  return {
    ...edit,
    changes: [...changes, ...replicas, ...policies.flatMap((each) => each.changes)],
    action: makeAction('conversion', edit.action, {
      replicas: replicas.length > 0 ? REPLICAS_MAX : null,
      becomesDurable,
      refusedArguments: refused,
      isRepeated: group.length > 1,
      policies: policies.flatMap(({ kept }) => kept ?? []),
    }),
    lines: [
      ...edit.lines,
      makeLineSource('changes', replicas),
      ...(becomesDurable ? [makeLineSource('queueKey', 'durable', true)] : []),
      ...refused.map((name) => makeLineSource('queueKey', name, UNSET)),
    ],
  };
}

/**
 * Removes the classic keys from the queues' policy, because a quorum queue ignores a policy that has any. `kept` is
 * absent if the policy has no others.
 */
function leavePolicy(scenario: Scenario, policy: Policy, queues: readonly NamedQueue[]) {
  const keys = listClassicKeys(scenario, policy);
  if (keys.length === 0) return undefined;
  const removed = Object.fromEntries(keys.map((key) => [key, UNSET]));
  const changes = queues.flatMap((queue) => changePolicy(scenario, queue, removed));
  const kept = { name: policy.name, keys, isShared: changes[0]!.use!.userCount > 1 };
  return { changes, ...(keys.length < Object.keys(policy.definition).length && { kept }) };
}

export interface UnconvertibleQueues {
  /** The flag or the argument that a quorum queue cannot have. */
  readonly obstacle: string;
  readonly queues: readonly string[];
}

/** Lists the queues that have to stay classic queues, if the edits convert queues to quorum queues. */
export function listUnconvertible(fixed: Scenario, edits: Edits): readonly UnconvertibleQueues[] {
  const changes = edits.flatMap((edit) => edit.changes);
  if (!changes.some(({ path, value }) => value === 'quorum' && TYPE_PATH.test(path))) return [];
  // Exclusive queues are not reported, because nobody expects them to outlive their connection.
  const lasting = [...new Set(groupDeclarations(fixed).values())]
    .flat()
    .filter(({ fields }) => fields['exclusive'] !== true);
  return [...groupBy(lasting, findObstacle)].flatMap(([obstacle, own]) => {
    const names = own.flatMap(({ queues }) =>
      queues.map(({ vhost, name }) => formatDisplayName(vhost, name)),
    );
    return obstacle === null ? [] : { obstacle, queues: [...new Set(names)] };
  });
}
