/** Files for a real cluster. They cannot express links, disks, passwords, or where a queue is declared. */
import { classifySetting } from '../../../scenario/queries/classify-setting.ts';
import { formatAdvancedTerms, formatConfLines } from '../../../scenario/generators/format-conf.ts';
import type { BrokerConfig, FieldTable, FieldValue, NodeSpec, Scenario } from '../../../scenario/model.ts';
import { listClusters, type ScenarioCluster } from '../../../scenario/clusters.ts';
import { refuseDelayedExchanges } from '../../../scenario/delayed-exchanges.ts';
import { requireAmqp091 } from '../../../scenario/protocol-support.ts';
import { getVersion } from '../../../catalog/versions/versions.ts';
import { CONF_FILE, lacks, TICKTIME_IN_CONF } from '../../../catalog/versions/old-releases/additions.ts';
import { findRelease } from '../../../scenario/series.ts';
import { formatErlangTerms } from '../../../catalog/versions/old-releases/erlang-terms.ts';
import {
  isOldRelease,
  toLastRelease,
  applyFormerDefaults,
} from '../../../catalog/versions/old-releases/releases.ts';
import { chooseDialect, formatAdvancedConfig, toOperatorParameter, toVhostRow } from '../index.ts';

export interface ClusterFile {
  readonly name: string;
  readonly text: string;
}

/** Returns the files of all clusters. If there are several clusters, each one has a folder with its name. */
export function exportClusterFiles(scenario: Scenario): readonly ClusterFile[] {
  requireAmqp091(scenario, 'the export of a cluster');
  refuseDelayedExchanges(scenario, 'the export of a cluster');
  const clusters = listClusters(scenario.nodes);
  return clusters.flatMap((cluster) => {
    const folder = clusters.length > 1 ? `${cluster.name}/` : '';
    return buildFiles(scenario, cluster).map(({ name, text }) => ({ name: folder + name, text }));
  });
}

function buildFiles(scenario: Scenario, cluster: ScenarioCluster): readonly ClusterFile[] {
  const { nodes } = cluster;
  const members = nodes.filter(({ clustered }) => clustered);
  const [first = nodes[0]] = members;
  if (first === undefined) return [];
  const ending = lacks(findRelease(scenario), CONF_FILE) ? 'config' : 'conf';
  const conf = formatConf(scenario, cluster, members, first);
  const others = nodes.flatMap((node) => {
    const text = formatConf(scenario, cluster, members, node);
    return text === conf ? [] : [{ name: `rabbitmq.${node.name}.${ending}`, text }];
  });
  return [
    { name: `rabbitmq.${ending}`, text: conf },
    ...others,
    ...exportErlangFiles(scenario, cluster, first.config),
    { name: 'definitions.json', text: `${JSON.stringify(buildDefinitions(scenario, cluster), null, 1)}\n` },
  ];
}

/** Returns `advanced.config` and `enabled_plugins`, each only if it has content. */
function exportErlangFiles(
  scenario: Scenario,
  { key }: ScenarioCluster,
  config: BrokerConfig,
): readonly ClusterFile[] {
  const { topology } = scenario;
  const shovels = (topology.shovels ?? []).filter(({ cluster = '' }) => cluster === key);
  const components = topology.parameters
    .filter(({ cluster = '' }) => cluster === key)
    .map(({ component }) => component);
  const plugins = [
    ...(shovels.length > 0 || components.includes('shovel') ? ['rabbitmq_shovel'] : []),
    ...(components.some((component) => component.startsWith('federation')) ? ['rabbitmq_federation'] : []),
  ];
  const needsTerms =
    shovels.length > 0 ||
    lacks(findRelease(scenario), TICKTIME_IN_CONF) ||
    formatAdvancedTerms(config).join() !==
      formatAdvancedTerms(
        applyFormerDefaults(getVersion(scenario.rabbitmq), findRelease(scenario)).defaults,
      ).join() ||
    Object.keys(config.unmodelled).some((name) => classifySetting(name).kind === 'advanced');
  // All nodes share this file, and it overrides their own rabbitmq.conf.
  const kernel = scenario.nodes.some((node) => node.netTicktimeUs !== undefined) ? {} : scenario;
  return [
    ...(needsTerms && !lacks(findRelease(scenario), CONF_FILE)
      ? [{ name: 'advanced.config', text: formatAdvancedConfig(kernel, config, shovels) }]
      : []),
    ...(plugins.length > 0 ? [{ name: 'enabled_plugins', text: `[${plugins.join(', ')}].\n` }] : []),
  ];
}

function formatConf(
  scenario: Scenario,
  cluster: ScenarioCluster,
  members: readonly NodeSpec[],
  { config, netTicktimeUs = scenario.netTicktimeUs }: NodeSpec,
): string {
  const { name, nodes, topology } = scenario;
  const release = findRelease(scenario);
  const hasConf = !lacks(release, CONF_FILE);
  const lines = formatConfLines(scenario, config, {
    clusterName: cluster.givenName ?? (nodes.length > cluster.nodes.length ? cluster.name : name),
    ...(!(hasConf && lacks(release, TICKTIME_IN_CONF)) && { netTicktimeUs }),
    peers: members.map((node) => node.name),
    toErlangName: toFullName,
  });
  if (hasConf) return `${lines.join('\n')}\n`;
  const { terms, comments } = formatErlangTerms(
    [
      ...lines,
      ...(topology.shovels?.length ? ['# static shovels are left out: this release has another syntax'] : []),
    ],
    formatAdvancedTerms(config, release),
  );
  return [...comments, `[${terms.join(',\n ')}].\n`].join('\n');
}

function toFullName(node: string): string {
  return `rabbit@${node}`;
}

/** Returns the definitions in the format of `rabbitmqctl export_definitions`. */
function buildDefinitions(scenario: Scenario, { key }: ScenarioCluster): unknown {
  const { topology, rabbitmq } = scenario;
  const release = isOldRelease(rabbitmq)
    ? toLastRelease(findRelease(scenario))
    : chooseDialect({ rabbitmq }).release;
  const { vhosts, users, permissions, topicPermissions } = topology;
  return {
    rabbit_version: release,
    rabbitmq_version: release,
    users: users.map(({ name, tags, limits }) => ({
      name,
      password_hash: '',
      hashing_algorithm: 'rabbit_password_hashing_sha256',
      // Every release reads the older form.
      tags: isOldRelease(rabbitmq) ? tags.join(',') : tags,
      limits: limits ?? {},
    })),
    vhosts: [
      vhosts.find(({ name }) => name === '/') ?? { name: '/' },
      ...vhosts.filter(({ name }) => name !== '/'),
    ].map(toVhostRow),
    permissions: permissions.map(({ line: _line, ...permission }) => permission),
    topic_permissions: (topicPermissions ?? []).map(({ line: _line, ...permission }) => permission),
    parameters: listParameters(topology, key),
    global_parameters: [],
    policies: selectClusterRows(topology.policies, key).map(
      ({ name, vhost, pattern, applyTo, priority, definition }) => ({
        vhost,
        name,
        pattern,
        'apply-to': applyTo,
        priority,
        definition: qualifyNodeNames(definition),
      }),
    ),
    queues: selectClusterRows(topology.queues, key).map(
      ({ name, vhost, durable, autoDelete, arguments: table }) => ({
        vhost,
        name,
        durable,
        auto_delete: autoDelete,
        arguments: table,
      }),
    ),
    exchanges: selectClusterRows(topology.exchanges, key)
      .filter(({ name }) => !name.startsWith('amq.'))
      .map(({ name, vhost, type, durable, autoDelete, internal, arguments: table }) => ({
        vhost,
        name,
        type,
        durable,
        auto_delete: autoDelete,
        ...(internal && { internal }),
        arguments: table,
      })),
    bindings: selectClusterRows(topology.bindings, key).map(
      ({ source, vhost, destination, destinationType, routingKey, arguments: table }) => ({
        source,
        vhost,
        destination,
        destination_type: destinationType,
        routing_key: routingKey,
        arguments: table,
      }),
    ),
  };
}

function listParameters(topology: Scenario['topology'], key: string): readonly unknown[] {
  return [
    ...selectClusterRows(topology.parameters, key).map(
      ({ line: _line, cluster: _cluster, ...parameter }) => parameter,
    ),
    // RabbitMQ imports the limits of a virtual host as one of its parameters.
    ...topology.vhosts.flatMap(({ name, limits }) =>
      limits === undefined ? [] : [{ component: 'vhost-limits', name: 'limits', vhost: name, value: limits }],
    ),
    // Operator policies are imported as parameters, too.
    ...selectClusterRows(topology.operatorPolicies ?? [], key).map(toOperatorParameter),
  ];
}

/** The rows that belong to the cluster with this key. */
function selectClusterRows<Row extends { readonly cluster?: string }>(
  rows: readonly Row[],
  key: string,
): readonly Row[] {
  return rows.filter(({ cluster = '' }) => cluster === key);
}

/** Writes the nodes of `ha-params` with their full names. RabbitMQ accepts no others. */
function qualifyNodeNames(definition: FieldTable): FieldTable {
  const params: FieldValue | undefined = definition['ha-params'];
  if (definition['ha-mode'] !== 'nodes' || !Array.isArray(params)) return definition;
  return {
    ...definition,
    'ha-params': params.map((node: FieldValue) => (typeof node === 'string' ? toFullName(node) : node)),
  };
}
