/**
 * Definitions of a scenario that no AMQP client can declare, in the format for `rabbitmqctl import_definitions`:
 * virtual hosts with their limits, users, permissions, policies, and the parameters of shovels and federation.
 */
import { DEFAULT_VHOST } from '../../world/records/resource-name.ts';
import type { FieldTable, FieldValue, Policy, Scenario } from '../../scenario/model.ts';
import { findClusterKey } from '../../scenario/clusters.ts';
import { derivePassword } from './real-connection.ts';

type DefinitionsJson = Readonly<Record<string, readonly unknown[]>>;

/** Component of the parameters that hold the limits of a virtual host. */
const limitsComponent = 'vhost-limits';

/**
 * The user that declares the topology and drains the queues. In the default virtual host `guest` may do everything. If
 * the scenario has its own permissions, a separate user is added that the scenario does not know.
 */
export function setUpUser({ topology: { vhosts, permissions } }: Pick<Scenario, 'topology'>): string {
  return vhosts.length + permissions.length === 0 ? 'guest' : 'real-cluster';
}

/** Virtual hosts, users, permissions and policies of one cluster. They must exist before queues are declared. */
export function buildHostingDefinitions(
  { topology }: Pick<Scenario, 'topology'>,
  cluster: string,
): DefinitionsJson {
  const { vhosts, permissions, topicPermissions = [], policies, operatorPolicies = [] } = topology;
  const own = setUpUser({ topology });
  const isOurs = own !== 'guest';
  const everything = { configure: '.*', write: '.*', read: '.*' };
  const users = [...topology.users, ...(isOurs ? [{ name: own, tags: ['administrator'], limits: {} }] : [])];
  const everywhere = isOurs ? [...new Set([DEFAULT_VHOST, ...vhosts.map(({ name }) => name)])] : [];
  const limited = vhosts.flatMap(({ name, limits }) =>
    limits === undefined ? [] : [{ vhost: name, component: limitsComponent, name: 'limits', value: limits }],
  );
  return dropEmptySections({
    vhosts: vhosts.map(toVhostRow),
    users: users.map(({ name, tags, limits = {} }) => {
      return { name, password: derivePassword(name), tags: tags.join(), limits };
    }),
    permissions: [
      ...everywhere.map((vhost) => ({ user: own, vhost, ...everything })),
      ...permissions.map(({ line: _line, ...permission }) => permission),
    ],
    topic_permissions: topicPermissions.map(({ line: _line, ...permission }) => permission),
    policies: policies
      .filter((policy) => (policy.cluster ?? '') === cluster)
      .map(({ vhost, name, pattern, applyTo, definition, priority }) => {
        return { vhost, name, pattern, 'apply-to': applyTo, definition: omitNulls(definition), priority };
      }),
    parameters: [
      ...limited,
      ...operatorPolicies.filter((policy) => (policy.cluster ?? '') === cluster).map(toOperatorParameter),
    ],
  });
}

/**
 * The definition of a virtual host. RabbitMQ exports the default queue type in two places, and imports it from
 * `metadata`.
 */
export function toVhostRow({
  name,
  defaultQueueType: type,
}: Omit<Scenario['topology']['vhosts'][number], 'line'>): object {
  return {
    name,
    ...(type !== undefined && { default_queue_type: type, metadata: { default_queue_type: type } }),
  };
}

/** An operator policy in the form of a parameter, as RabbitMQ exports and imports it. */
export function toOperatorParameter({ vhost, name, pattern, applyTo, priority, definition }: Policy): object {
  const value = { pattern, definition, priority, 'apply-to': applyTo };
  return { vhost, component: 'operator_policy', name, value };
}

/** Parameters for shovels and federation of one cluster. Shovels and links start as soon as their parameters exist. */
export function buildLinkDefinitions({ topology }: Scenario, cluster: string): DefinitionsJson {
  return dropEmptySections({
    parameters: topology.parameters
      .filter((parameter) => (parameter.cluster ?? '') === cluster)
      .map(({ cluster: _cluster, line: _line, ...parameter }) => parameter),
  });
}

/** Whether the scenario needs the plugins for shovels and federation. */
export function needsLinks({ topology, nodes, chaos }: Scenario): boolean {
  const sets = chaos.some(
    ({ action }) => 'words' in action && /^set_parameter|^shovel_|^federation_/.test(action.words[0] ?? ''),
  );
  return (
    sets || topology.parameters.length > 0 || nodes.some(({ name }) => findClusterKey(nodes, name) !== '')
  );
}

function dropEmptySections(definitions: DefinitionsJson): DefinitionsJson {
  return Object.fromEntries(Object.entries(definitions).filter(([, rows]) => rows.length > 0));
}

/** Text of a definitions file that a step imports, with the passwords that the laboratory's clients use. */
export function prepareImport(text: string): string {
  const { users = [], ...others } = JSON.parse(text) as {
    readonly users?: readonly { readonly name: string; readonly tags?: unknown; readonly limits?: unknown }[];
  };
  const known = users.map(({ name, tags = '', limits = {} }) => {
    return { name, tags, limits, password: derivePassword(name) };
  });
  return JSON.stringify({ ...others, users: known });
}

/** Converts a definition for RabbitMQ, which accepts no `null` there and needs full node names. */
function omitNulls(table: FieldTable): Readonly<Record<string, FieldValue>> {
  const given = Object.entries(table).filter(([, value]) => value !== null);
  return Object.fromEntries(
    given.map(([key, value]) => [
      key,
      key === 'ha-params' && Array.isArray(value) ? value.map((name) => `rabbit@${String(name)}`) : value,
    ]),
  );
}
