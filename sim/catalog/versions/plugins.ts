/**
 * Well-known plugins that are not modelled, and the names by which a topology or a configuration shows their use. Also
 * the versions for which the delayed message plugin exists.
 */
import { supportsStore } from './feature-flags.ts';
import type { Version } from './version.ts';

export const DELAY_PLUGIN = 'rabbitmq_delayed_message_exchange';

/** The plugin keeps its messages in Mnesia, and has no release for the versions without it (DM-7). */
export function hasDelayPlugin(version: Version): boolean {
  return supportsStore(version, 'mnesia');
}

/** The header with which a quorum queue itself delays a message, and the first series that has it. */
export const NATIVE_DELAY = { header: 'x-opt-delivery-time', since: '4.4' } as const;

export type PluginPartKind =
  | 'queue argument'
  | 'exchange argument'
  | 'consume argument'
  | 'exchange type'
  | 'policy key'
  | 'setting';

export interface UnmodelledPlugin {
  /** As in `enabled_plugins`. */
  readonly name: string;
  /** A setting is named by its prefix. */
  readonly parts: Readonly<Partial<Record<PluginPartKind, readonly string[]>>>;
  /** What a run lacks without the plugin, as a clause. Absent if the plugin does not act on messages. */
  readonly lack?: string;
  /** The modelled type that routes most like its exchanges. */
  readonly routesLike?: 'direct' | 'fanout' | 'topic' | 'x-consistent-hash';
}

const ONE_OF_THE_QUEUES = 'the routing key chooses one of the bound queues';

const PLUGINS: readonly UnmodelledPlugin[] = [
  {
    name: 'rabbitmq_message_deduplication',
    parts: {
      'exchange type': ['x-message-deduplication'],
      'exchange argument': ['x-cache-size', 'x-cache-ttl', 'x-cache-persistence'],
      'queue argument': ['x-message-deduplication'],
      'policy key': ['x-message-deduplication', 'x-cache-size', 'x-cache-ttl', 'x-cache-persistence'],
    },
    lack: 'no duplicate is filtered out',
    routesLike: 'fanout',
  },
  {
    name: 'rabbitmq_sharding',
    parts: { 'exchange type': ['x-modulus-hash'], 'policy key': ['shards-per-node', 'routing-key'] },
    lack: `no shards are created, and ${ONE_OF_THE_QUEUES}`,
    routesLike: 'x-consistent-hash',
  },
  {
    name: 'rabbitmq_random_exchange',
    parts: { 'exchange type': ['x-random'] },
    lack: ONE_OF_THE_QUEUES,
    routesLike: 'x-consistent-hash',
  },
  {
    name: 'rabbitmq_recent_history_exchange',
    parts: { 'exchange type': ['x-recent-history'], 'exchange argument': ['x-recent-history-length'] },
    lack: 'a newly bound queue gets no earlier messages',
    routesLike: 'fanout',
  },
  {
    name: 'rabbitmq_lvc_exchange',
    parts: { 'exchange type': ['x-lvc'] },
    lack: 'a newly bound queue does not get the last value',
    routesLike: 'direct',
  },
  {
    name: 'rabbitmq_jms_topic_exchange',
    parts: { 'exchange type': ['x-jms-topic'] },
    lack: 'selectors filter nothing',
    routesLike: 'topic',
  },
  {
    name: 'rabbitmq_rtopic_exchange',
    parts: { 'exchange type': ['x-rtopic'] },
    lack: 'routing keys are not read as patterns',
    routesLike: 'direct',
  },
  { name: 'rabbitmq_management', parts: { setting: ['management', 'management_agent'] } },
  { name: 'rabbitmq_prometheus', parts: { setting: ['prometheus'] } },
  { name: 'rabbitmq_mqtt', parts: { setting: ['mqtt'] } },
  { name: 'rabbitmq_web_mqtt', parts: { setting: ['web_mqtt'] } },
  { name: 'rabbitmq_stomp', parts: { setting: ['stomp'] } },
  { name: 'rabbitmq_web_stomp', parts: { setting: ['web_stomp'] } },
  { name: 'rabbitmq_event_exchange', parts: { setting: ['event_exchange'] } },
  { name: 'rabbitmq_trust_store', parts: { setting: ['trust_store'] } },
  { name: 'rabbitmq_auth_backend_cache', parts: { setting: ['auth_cache'] } },
  { name: 'rabbitmq_auth_backend_http', parts: { setting: ['auth_http'] } },
  { name: 'rabbitmq_auth_backend_ldap', parts: { setting: ['auth_ldap'] } },
  { name: 'rabbitmq_auth_backend_oauth2', parts: { setting: ['auth_oauth2'] } },
  { name: 'rabbitmq_peer_discovery_aws', parts: { setting: ['cluster_formation.aws'] } },
  { name: 'rabbitmq_peer_discovery_consul', parts: { setting: ['cluster_formation.consul'] } },
  { name: 'rabbitmq_peer_discovery_etcd', parts: { setting: ['cluster_formation.etcd'] } },
  { name: 'rabbitmq_peer_discovery_k8s', parts: { setting: ['cluster_formation.k8s'] } },
];

export function findPlugin(kind: PluginPartKind, name: string): UnmodelledPlugin | undefined {
  const isMeant = (part: string): boolean =>
    kind === 'setting' ? name.startsWith(`${part}.`) : name === part;
  return PLUGINS.find(({ parts }) => parts[kind]?.some(isMeant));
}

/** The plugins that act on messages in ways that a cluster's files do not show, or that are not modelled. */
export const MESSAGE_PLUGINS = [
  DELAY_PLUGIN,
  ...PLUGINS.filter(({ lack }) => lack !== undefined).map(({ name }) => name),
];

/** Those of them that a name such as `rabbitmq-delayed:3.13` alludes to. */
export function findPluginsInName(text: string): readonly string[] {
  const words = new Set(text.toLowerCase().split(/[^a-z]+/));
  return MESSAGE_PLUGINS.filter((name) =>
    words.has(name.replace(/^rabbitmq_(?:message_)?/, '').split('_')[0]!),
  );
}
