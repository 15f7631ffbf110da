/** Reads everything that a snapshot shows of a cluster. */
import { type DataMap, readField, toMap } from '../../../scenario/text/document.ts';
import { groupBy } from '../../../kernel/get-or-insert.ts';
import { getVersion } from '../../../catalog/versions/versions.ts';
import { KHEPRI, supportsStore } from '../../../catalog/versions/feature-flags.ts';
import { type ChannelGroup, groupChannels } from './channel-groups.ts';
import { readVersion } from './coverage.ts';
import type { ClusterFacts, ClusterRates, ConnectionFacts, ExchangeFacts } from './facts.ts';
import { readNodes, type ShortName } from './node-facts.ts';
import { readQueueFacts } from './queue-facts.ts';
import { Routing } from './routing.ts';
import { chooseSimulatedSeries } from './settings-rows.ts';
import {
  computeAverageRate,
  sortDistinct,
  toResourceKey,
  toRowKey,
  readNumber,
  readRate,
  readRows,
  readSampledRows,
  type ManagementSnapshot,
  readTable,
  readText,
  readVhost,
} from './snapshot.ts';
import { type ObservedTraffic, inferTraffic } from './traffic.ts';
import { buildExchangeGraph } from './exchange-graph.ts';

export interface ReadFacts {
  /** Its clients have no workloads yet. They are in the order of `traffic`. */
  readonly facts: ClusterFacts;
  readonly traffic: readonly ObservedTraffic[];
}

export function readFacts(snapshot: ManagementSnapshot, partitionHandling: string | null): ReadFacts {
  const overview = toMap(snapshot.overview);
  const hasRates = overview['disable_stats'] !== true && overview['rates_mode'] !== 'none';
  const { nodes, shortName } = readNodes(snapshot);
  const queueRows = new Map((readSampledRows(snapshot, 'queues') ?? []).map((row) => [toRowKey(row), row]));
  const exchangeRows = readSampledRows(snapshot, 'exchanges');
  const bindings = readRows(snapshot.bindings);
  const policies = readRows(snapshot.policies) ?? [];
  const routing =
    exchangeRows?.length && bindings?.length
      ? new Routing(exchangeRows, bindings, policies, new Set(queueRows.keys()))
      : null;
  const graph =
    routing &&
    buildExchangeGraph(
      { exchanges: exchangeRows!, bindings: bindings!, queues: [...queueRows.values()] },
      (row) => policies.filter(({ name, vhost }) => name === row['policy'] && vhost === row['vhost']),
    );
  const queues = sortDistinct(queueRows.keys()).map((key) =>
    readQueueFacts(queueRows.get(key)!, { shortName, hasRates, graph }),
  );
  const exchanges = exchangeRows?.map(readExchangeFacts) ?? null;
  const groups = groupChannels(snapshot, {
    shortName,
    queues: new Map(queues.map((queue) => [toResourceKey(queue.vhost, queue.name), queue])),
  });

  const vhostRows = new Map(
    (readRows(snapshot.vhosts) ?? []).map((row) => [readText(row, 'name') ?? '', row]),
  );
  const byVhost = <Item extends { readonly vhost: string }>(items: readonly Item[]) =>
    groupBy(items, ({ vhost }) => vhost);
  const [queuesIn, exchangesIn, groupsIn] = [byVhost(queues), byVhost(exchanges ?? []), byVhost(groups)];
  const traffic = sortDistinct([...queuesIn.keys(), ...groupsIn.keys()]).map((vhost) =>
    inferTraffic(
      { vhost, queues: queuesIn.get(vhost) ?? [], exchanges: exchangesIn.get(vhost) ?? [], routing },
      groupsIn.get(vhost) ?? [],
      vhostRows.get(vhost) ?? {},
    ),
  );
  const version = readVersion(overview);
  const flags = readRows(snapshot['feature-flags']);
  const listNames = (rows: readonly DataMap[]) =>
    sortDistinct(rows.flatMap((row) => readText(row, 'name') ?? []));
  const deprecated = readRows(snapshot['deprecated-features/used']);
  const facts: ClusterFacts = {
    name: readText(overview, 'cluster_name') || 'cluster',
    version,
    metadataStore: detectMetadataStore(version, flags),
    partitionHandling,
    nodes,
    vhosts: [...vhostRows].map(([name, row]) => ({ name, stoppedOn: listStoppedNodes(row, shortName) })),
    queues,
    exchanges,
    policies: policies.map((row) => ({
      vhost: readVhost(row),
      name: readText(row, 'name') ?? '',
      definition: readTable(row, 'definition'),
    })),
    clients: traffic.flatMap(({ clients }) => clients.map((client) => ({ ...client.facts, workloads: [] }))),
    unseenPublishing: traffic.flatMap(({ vhost, unseen, unseenConfirms }) =>
      unseen.map(({ flow, rate }) => ({
        vhost,
        queues: flow.queues.map(({ name }) => name),
        rate,
        confirms: unseenConfirms,
      })),
    ),
    connections: collectConnections(groups),
    rates: overview['disable_stats'] === true ? null : readClusterRates(overview),
    disabledFeatureFlags:
      flags &&
      listNames(
        flags.filter(
          (row) =>
            row['state'] === 'disabled' && row['stability'] !== 'experimental' && row['name'] !== KHEPRI,
        ),
      ),
    deprecatedFeaturesInUse: deprecated && listNames(deprecated),
  };
  return { facts, traffic };
}

function readExchangeFacts(row: DataMap): ExchangeFacts {
  return {
    vhost: readVhost(row),
    name: readText(row, 'name') ?? '',
    type: readText(row, 'type') ?? 'direct',
    durable: row['durable'] !== false,
    rateIn: readRate(row, 'publish_in'),
    rateOut: readRate(row, 'publish_out'),
  };
}

function detectMetadataStore(
  version: string,
  flags: readonly DataMap[] | null,
): ClusterFacts['metadataStore'] {
  const state = flags?.find((row) => row['name'] === KHEPRI)?.['state'];
  if (state !== undefined) return state === 'enabled' ? 'khepri' : 'mnesia';
  return supportsStore(getVersion(chooseSimulatedSeries(version)), 'khepri') ? null : 'mnesia';
}

function listStoppedNodes(vhost: DataMap, shortName: ShortName): readonly string[] {
  const states = Object.entries(readTable(vhost, 'cluster_state'));
  return states.filter(([, state]) => state === 'stopped').map(([node]) => shortName(node));
}

function collectConnections(groups: readonly ChannelGroup[]): readonly ConnectionFacts[] {
  const connections = new Map<DataMap, ConnectionFacts>();
  for (const { name, vhost, user, members } of groups)
    for (const { connection, node } of members)
      connections.set(connection, {
        client: name,
        vhost,
        user,
        node,
        protocol: readText(connection, 'protocol'),
        state: readText(connection, 'state'),
        channels: readNumber(connection, 'channels') ?? 0,
        tls: typeof connection['ssl'] === 'boolean' ? connection['ssl'] : null,
      });
  return [...connections.values()];
}

function readClusterRates(overview: DataMap): ClusterRates {
  // Applications that are just starting create many objects too, but do not end them.
  const churn = (...counters: readonly string[]): number =>
    Math.min(
      ...counters.map((counter) =>
        computeAverageRate(readField(overview['churn_rates'], `${counter}_details`)),
      ),
    );
  return {
    publish: readRate(overview, 'publish'),
    droppedUnroutable: readRate(overview, 'drop_unroutable'),
    returnedUnroutable: readRate(overview, 'return_unroutable'),
    connectionsOpened: churn('connection_created', 'connection_closed'),
    channelsOpened: churn('channel_created', 'channel_closed'),
    queuesCreated: churn('queue_created', 'queue_deleted'),
  };
}
