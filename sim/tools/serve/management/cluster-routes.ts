/** The cluster: its nodes, connections, channels, feature flags and definitions. */
import { DELAYED_MESSAGE } from '../../../rabbitmq/broker/routing/exchange.ts';
import { findTicktimeUs } from '../../../scenario/ticktimes.ts';
import { getVersion, parseMinorVersion } from '../../../catalog/versions/versions.ts';
import { listDetectedFeatures } from '../../../catalog/versions/probe-effects.ts';
import { hasDelayPlugin } from '../../../catalog/versions/plugins.ts';
import { badRequest, noContent, notFound, ok } from './answers.ts';
import { toPermissionRow, toTopicPermissionRow, toUserRow } from './access-routes.ts';
import { buildChannelRows, listShownConnections } from './client-rows.ts';
import { respondWithList } from './listing.ts';
import { listGlobalParameters } from './policy-routes.ts';
import type { Asked } from './request.ts';
import type { RouteHandler, HttpRoute } from './routes.ts';
import {
  toBindingRow,
  formatConnectionName,
  toExchangeRow,
  toNodeRow,
  toPolicyRow,
  type ApiObject,
} from './rows.ts';

const getOverview: RouteHandler = async (asked) => {
  const { cluster, node, questions } = asked;
  const version = cluster.broker.node(node).release;
  const vhosts = await asked.visibleVhosts();
  const queues = await questions.list('queues', vhosts);
  const exchanges = await questions.list('exchanges', vhosts);
  const connections = listShownConnections(asked);
  const sum = (count: (queue: (typeof queues)[number]) => number | null): number =>
    queues.reduce((total, queue) => total + (count(queue) ?? 0), 0);
  const model = getVersion(parseMinorVersion(version));
  const exchangeTypes = ['direct', 'fanout', 'headers', 'topic', 'x-consistent-hash'];
  if (hasDelayPlugin(model) && cluster.scenario.omitsDelayPlugin !== true)
    exchangeTypes.push(DELAYED_MESSAGE);
  return ok({
    product_name: 'RabbitMQ',
    product_version: version,
    rabbitmq_version: version,
    management_version: version,
    erlang_version: model.release.erlang,
    cluster_name: cluster.clusterName,
    node: `rabbit@${node}`,
    rates_mode: 'detailed',
    ...asked.reading.messageStats('cluster'),
    churn_rates: asked.reading.counters('churn'),
    queue_totals: {
      messages: sum(({ messages }) => messages),
      messages_ready: sum(({ messagesReady }) => messagesReady),
      messages_unacknowledged: sum(({ messagesUnacknowledged }) => messagesUnacknowledged),
    },
    object_totals: {
      queues: queues.length,
      exchanges: exchanges.length,
      connections: connections.length,
      channels: connections.reduce((total, { channels }) => total + channels.length, 0),
      consumers: sum(({ consumers }) => consumers),
    },
    exchange_types: exchangeTypes.map((name) => ({ name, enabled: true })),
  });
};

const setClusterName: RouteHandler = (asked) => {
  asked.cluster.notes.globalParameters.set('cluster_name', asked.body('name').text('name'));
  return noContent;
};

const getNodes: RouteHandler = async (asked) => {
  const status = await asked.questions.status();
  const rows = [...status.discNodes, ...status.ramNodes].map((name): ApiObject => ({
    ...toNodeRow(name, status, asked.cluster.broker.node(name)),
    net_ticktime: Math.round(findTicktimeUs(asked.cluster.scenario, name) / 1_000_000),
  }));
  const { node } = asked.words;
  if (node === undefined) return respondWithList(rows, asked.query);
  const found = rows.find(({ name }) => name === node.replace(/^(?!rabbit@)/, 'rabbit@'));
  return found === undefined ? notFound : ok(found);
};

// --- connections --------------------------------------------------------------------------------------------------

const getConnections: RouteHandler = (asked) =>
  asked.rows(
    'connection',
    listShownConnections(asked).map(({ row }) => row),
  );

const closeConnection: RouteHandler = (asked) => {
  const found = asked.connections().find((each) => formatConnectionName(each) === asked.word('connection'));
  if (found === undefined) return notFound;
  const reason = asked.request.reason ?? 'Closed via management plugin';
  asked.cluster.take({ kind: 'close', connection: found.number, reason });
  return noContent;
};

const getChannels: RouteHandler = (asked) =>
  asked.rows(
    'channel',
    listShownConnections(asked).flatMap((connection) => buildChannelRows(connection, asked.reading)),
  );

// --- definitions --------------------------------------------------------------------------------------------------

/**
 * The definitions, in the form of `rabbitmqctl export_definitions`. A real broker can import them. Users without a
 * known password are left out with their permissions: an import would take their password away.
 */
const getDefinitions: RouteHandler = async (asked) => {
  const { questions, words } = asked;
  const version = asked.cluster.broker.node(asked.node).release;
  const all = await questions.vhosts();
  if (words['vhost'] !== undefined && !all.includes(words['vhost'])) return badRequest('vhost_not_found');
  const vhosts = await asked.vhosts();
  const objects = await listObjects(asked, vhosts);
  if (words['vhost'] !== undefined) {
    const omitVhost = ({ vhost: _vhost, ...row }: ApiObject): ApiObject => row;
    const lists = Object.entries(objects).map(([kind, rows]) => [kind, rows.map(omitVhost)] as const);
    return ok({ rabbit_version: version, ...Object.fromEntries(lists) });
  }
  const users = (await questions.ask('users', '/'))
    .map((user) => toUserRow(asked, user))
    .filter(({ password_hash: hash }) => hash !== '');
  const isExported = ({ user }: { readonly user: string }): boolean =>
    users.some(({ name }) => name === user);
  return ok({
    rabbit_version: version,
    rabbitmq_version: version,
    product_name: 'RabbitMQ',
    product_version: version,
    users,
    vhosts: vhosts.map((name) => ({ name })),
    permissions: (await questions.list('permissions', vhosts)).filter(isExported).map(toPermissionRow),
    topic_permissions: (await questions.list('topicPermissions', vhosts))
      .filter(isExported)
      .map(toTopicPermissionRow),
    global_parameters: listGlobalParameters(asked),
    ...objects,
  });
};

async function listObjects(
  { questions }: Asked,
  vhosts: readonly string[],
): Promise<Readonly<Record<string, readonly ApiObject[]>>> {
  const parameters = await questions.list('parameters', vhosts);
  const operatorPolicies = await questions.list('operatorPolicies', vhosts);
  return {
    parameters: [
      ...parameters.map(({ value, vhost, component, name }) => ({ value, vhost, component, name })),
      ...operatorPolicies.map(toPolicyRow).map(({ vhost, name, ...value }) => ({
        value,
        vhost,
        component: 'operator_policy',
        name,
      })),
    ],
    policies: (await questions.list('policies', vhosts)).map(toPolicyRow),
    queues: (await questions.list('queues', vhosts))
      .filter(({ exclusive }) => !exclusive)
      .map(({ name, vhost, durable, autoDelete, arguments: args }) => ({
        name,
        vhost,
        durable,
        auto_delete: autoDelete,
        arguments: args,
      })),
    exchanges: (await questions.list('exchanges', vhosts))
      .map(toExchangeRow)
      .filter(({ name }) => name !== '' && !String(name).startsWith('amq.'))
      .map(({ policy: _policy, ...row }) => row),
    bindings: (await questions.list('bindings', vhosts))
      .map(toBindingRow)
      .filter(({ source }) => source !== '')
      .map(({ properties_key: _key, ...row }) => row),
  };
}

/** Lists whose rows name their virtual host, except in the export of a single one. */
const LISTS_BY_VHOST = ['parameters', 'policies', 'queues', 'exchanges', 'bindings'];

const importDefinitions: RouteHandler = async (asked) => {
  const given = { ...asked.body().values } as Record<string, unknown>;
  const { vhost } = asked.words;
  for (const list of LISTS_BY_VHOST)
    if (vhost !== undefined && Array.isArray(given[list]))
      given[list] = (given[list] as readonly object[]).map((row) => ({ ...row, vhost }));
  const users = (Array.isArray(given['users']) ? given['users'] : []) as readonly ApiObject[];
  if (users.length > 0)
    given['users'] = users.map(({ password: _password, password_hash: _hash, ...user }) => user);
  await asked.questions.importText(JSON.stringify(given));
  for (const { name, password, password_hash: hash } of users)
    if (typeof password === 'string') asked.cluster.passwords.set(String(name), password);
    else if (typeof hash === 'string') asked.cluster.passwords.setHash(String(name), hash);
  return noContent;
};

const getFeatureFlags: RouteHandler = async ({ questions, query }) =>
  respondWithList(
    (await questions.ask('featureFlags', '/')).map(({ name, state, stability }) => ({
      name,
      state,
      stability,
    })),
    query,
  );

const getUsedDeprecatedFeatures: RouteHandler = async ({ cluster, node, questions, query }) => {
  const vhosts = await questions.vhosts();
  const queues = await questions.list('queues', vhosts);
  const policies = [
    ...(await questions.list('policies', vhosts)),
    ...(await questions.list('operatorPolicies', vhosts)),
  ];
  const { release } = cluster.broker.node(node);
  const uses = {
    classic_queue_mirroring: policies.some(({ definition }) => 'ha-mode' in definition),
    transient_nonexcl_queues: queues.some(({ durable, exclusive }) => !durable && !exclusive),
  };
  const rows = listDetectedFeatures(release)
    .filter((name) => uses[name])
    .map((name) => {
      const isDenied =
        getVersion(parseMinorVersion(release)).defaults.deniedFeatures?.includes(name) === true;
      return {
        name,
        deprecation_phase: isDenied ? 'denied_by_default' : 'permitted_by_default',
        provided_by: 'rabbit',
      };
    });
  return respondWithList(rows, query);
};

export const clusterRoutes: readonly HttpRoute[] = [
  ['GET', 'overview', 'management', getOverview],
  ['GET', 'cluster-name', 'management', ({ cluster }) => ok({ name: cluster.clusterName })],
  ['PUT', 'cluster-name', 'administrator', setClusterName],
  ['GET', 'nodes/:node?', 'monitoring', getNodes],
  ['GET', 'connections/:connection?', 'management', getConnections],
  ['DELETE', 'connections/:connection', 'management', closeConnection],
  ['GET', 'vhosts/:vhost/connections', 'management', getConnections],
  ['GET', 'channels/:channel?', 'management', getChannels],
  ['GET', 'vhosts/:vhost/channels', 'management', getChannels],
  ['GET', 'definitions/:vhost?', 'administrator', getDefinitions],
  ['POST', 'definitions/:vhost?', 'administrator', importDefinitions],
  ['GET', 'deprecated-features/used', 'management', getUsedDeprecatedFeatures],
  ['GET', 'feature-flags', 'management', getFeatureFlags],
];
