/**
 * Changes of RabbitMQ that touch the files of users: settings, policies, arguments and habits of clients. `watership
 * upgrade` asks which changes lie on the way. A change is known by a feature of the versions, or by its first series if
 * the versions have no such feature. Settings and their series were read in the schemas of 3.10.8, 3.11.28, 3.12.14,
 * 3.13.7, 4.0.9, 4.1.8, 4.2.9 and 4.3.5.
 */
import { supportsStore } from './feature-flags.ts';
import type { DeprecatedFeature } from './version.ts';
import { toMinorNumber, getVersion, type Version } from './versions.ts';

/** The first series with a change, or a feature that a version has after the change. */
type Since = string | ((version: Version) => boolean);

const denies =
  (feature: DeprecatedFeature) =>
  ({ defaults }: Version): boolean =>
    defaults.deniedFeatures?.includes(feature) === true;
const hasNoMirrors = ({ mirrorsQueues }: Version): boolean => !mirrorsQueues;
const hasNoMnesia = (version: Version): boolean => !supportsStore(version, 'mnesia');
const hasNoFirstStorage = ({ classicStorage }: Version): boolean => classicStorage > 1;

const changes = {
  /** If there is an absolute and a relative limit, the absolute one counts. */
  absoluteLimitWins: ({ limits }: Version) => limits.preferred === 'absolute',
  lazyModeIsIdle: '3.12',
  /** A size such as `2G` counts in powers of 1,000. */
  bareUnitsAreDecimal: ({ limits }: Version) => limits.bareUnit === 1_000,
  /** Erlang 26 checks the certificates of servers to which links connect. */
  linksVerifyPeers: '3.13',
  /** Quorum queues serve messages with a priority first. */
  quorumQueuesHavePriorities: ({ quorumMachine }: Version) => quorumMachine >= 5,
  /** The broker no longer continues the counts in an `x-death` header that a client sends. */
  deathsOfClientsAreIgnored: ({ countsOwnDeaths }: Version) => countsOwnDeaths,
  /** A node does not start if MQTT allows larger packets than the broker allows messages. */
  mqttPacketsFitMessages: '4.1',
  firstStorageIsGone: hasNoFirstStorage,
  /** `enable_feature_flag all` moves the metadata to Khepri. */
  khepriIsStable: ({ metadataStore }: Version) => metadataStore === 'khepri',
  firstStorageIsRefused: (version: Version) => version.refusesFirstStorage,
  classicQueuesKeepSlowConsumers: (version: Version) => version.queuesTimeConsumers,
  /** The strategies against partitions and the tables of plugins are gone with Mnesia. */
  mnesiaIsGone: hasNoMnesia,
  /** Exchanges of type `x-modulus-hash` spread messages in another way. */
  modulusHashIsNew: '4.3',
  /** Clients of AMQP 1.0 need addresses of version 2. */
  oldAddressesAreRefused: '4.3',
  /** `basic.nack` does not count for the delivery limit, and a late consumer of a quorum queue is cancelled. */
  onlyFailuresCount: ({ hasTimedQuorumQueues }: Version) => hasTimedQuorumQueues,
  /** A message that a shovel's destination refuses counts towards the delivery limit of its source. */
  shovelRefusalsCount: (version: Version) => version.shovelsFailRefusedMessages,
  /** OAuth 2 discovery refuses plain HTTP, and an issuer that differs from the configured one. */
  oauthDiscoveryIsStrict: '4.4',
  /** The URI of a link is refused if its `auth_mechanism` or `verify` is unknown. */
  linkUrisAreStrict: '4.4',
  /** The shared message store of classic queues writes files that earlier series cannot read. */
  messageStoreIsNew: '4.4',
  /** Messages that 3.13 or an older series stored lose some of their properties. */
  oldMessagesLoseProperties: '4.4',
  stompIsRewritten: '4.4',
} as const;

type VersionChangeName = keyof typeof changes;

/** An upgrade, by its two series. */
interface VersionStep {
  readonly from: string;
  readonly to: string;
}

function isInFlight({ from, to }: VersionStep, since: Since): boolean {
  if (typeof since !== 'string') return !since(getVersion(from)) && since(getVersion(to));
  return toMinorNumber(from) < toMinorNumber(since) && toMinorNumber(since) <= toMinorNumber(to);
}

/** True if an upgrade from one series to another brings this change. */
export function brings(step: VersionStep, change: VersionChangeName): boolean {
  return isInFlight(step, changes[change]);
}

/** A setting of `rabbitmq.conf` that a series treats differently. */
export interface SettingChange {
  /** Matches the whole key. */
  readonly key: RegExp;
  /** Values that the change concerns; absent: all. */
  readonly value?: RegExp;
  readonly since: Since;
  /** The first patch numbers with the change, for series that got it after their first release. */
  readonly firstPatches?: Readonly<Record<string, number>>;
  /** `refused`: the node does not start. `idle`: the setting is accepted and does nothing. */
  readonly becomes: 'refused' | 'idle';
  /** What happens in earlier releases, as a clause. Absent: the setting works there. */
  readonly impactIfAccepted?: string;
  /** The line that replaces this one, or words if it takes more than a line; absent: the line is only removed. */
  readonly instead?: string | { readonly words: string };
  /** The key that takes over the value of an idle one. Earlier series do not start with it. */
  readonly rename?: (key: string) => string;
}

/** A setting with which a node of the newer series does not start. */
function refused(
  since: Since,
  key: RegExp,
  instead?: SettingChange['instead'],
  value?: RegExp,
): SettingChange {
  return { key, value, since, becomes: 'refused', instead };
}

/** A whole number above 65535. */
const above16Bits = /^(?:6553[6-9]|655[4-9]\d|65[6-9]\d\d|6[6-9]\d{3}|[7-9]\d{4}|\d{6,})$/;

const settingChanges: readonly SettingChange[] = [
  {
    ...refused('3.11', /^raft\.segment_max_entries$/, 'raft.segment_max_entries = 65535', above16Bits),
    firstPatches: { '3.11': 25, '3.12': 8 },
    impactIfAccepted:
      'it overflows a field of the segment files, and quorum queues crash when they read them',
  },
  refused('3.12', /^management\.enable_uaa$/, 'management.oauth_enabled = true'),
  refused('3.12', /^management\.uaa_client_id$/, 'management.oauth_client_id = ID'),
  refused('3.12', /^management\.uaa_client_secret$/, 'management.oauth_client_secret = SECRET'),
  refused('3.12', /^management\.uaa_location$/, 'management.oauth_provider_url = URL'),
  refused('3.13', /^mqtt\.subscription_ttl$/, 'mqtt.max_session_expiry_interval_seconds = SECONDS'),
  refused(hasNoFirstStorage, /^classic_queue\.default_version$/, 'classic_queue.default_version = 2', /^1$/),
  refused('4.0', /^cluster_formation\.randomized_startup_delay_range\./),
  refused('4.0', /^(?:mqtt|amqp1_0)\.default_user$/, 'anonymous_login_user = NAME'),
  refused('4.0', /^mqtt\.default_pass$/, 'anonymous_login_pass = PASSWORD'),
  refused('4.0', /^amqp1_0\.default_vhost$/, 'default_vhost = NAME'),
  refused('4.0', /^amqp1_0\./),
  { key: /^mirroring_sync_/, since: hasNoMirrors, becomes: 'idle' },
  { key: /^vm_memory_high_watermark_paging_ratio$/, since: '4.0', becomes: 'idle' },
  refused('4.1', /^cluster_formation\.etcd\.ssl_options\.(?:dh|dhfile|fail_if_no_peer_cert)$/),
  refused('4.2', /^(?!amqp(?:10)?_client\.).*\.cacerts\./, {
    words: 'a cacertfile that contains all the certificates',
  }),
  refused('4.2', /^federation\.shutdown\./, {
    words: 'the same setting under both federation.queues.shutdown and federation.exchanges.shutdown',
  }),
  refused('4.3', /^cluster_formation\.node_type$/, 'cluster_formation.node_type = disc', /^ram$/),
  {
    key: /^queue_master_locator$/,
    since: denies('queue_master_locator'),
    becomes: 'idle',
    instead: 'queue_leader_locator = balanced',
  },
  { key: /^mnesia_table_loading_/, since: hasNoMnesia, becomes: 'idle' },
  {
    key: /^raft\.wal_max_/,
    since: ({ footprint }) => footprint.walKeys === 'quorum_queue',
    becomes: 'idle',
    rename: (key) => key.replace('raft', 'quorum_queue'),
  },
];

/** The change that a setting meets on an upgrade from one series to another; undefined if it meets none. */
export function findSettingChange(step: VersionStep, key: string, value: string): SettingChange | undefined {
  const change = settingChanges.find(
    (each) => isInFlight(step, each.since) && each.key.test(key) && (each.value?.test(value) ?? true),
  );
  return change?.rename === undefined ? change : { ...change, instead: `${change.rename(key)} = ${value}` };
}

/** Plugins in the packages of RabbitMQ, without `rabbitmq_`. Every other plugin needs a build for each series. */
const shippedPlugins = new Set(
  (
    'amqp1_0 auth_backend_cache auth_backend_http auth_backend_internal_loopback auth_backend_ldap auth_backend_oauth2 auth_mechanism_ssl aws ' +
    'consistent_hash_exchange event_exchange exchange_federation federation federation_management federation_prometheus jms_topic_exchange ' +
    'management management_agent mqtt peer_discovery_aws peer_discovery_common peer_discovery_consul peer_discovery_etcd peer_discovery_k8s ' +
    'prometheus queue_federation random_exchange recent_history_exchange sharding shovel shovel_management shovel_prometheus stomp stream ' +
    'stream_management top tracing trust_store web_dispatch web_mqtt web_mqtt_examples web_stomp web_stomp_examples'
  )
    .split(' ')
    .map((name) => `rabbitmq_${name}`),
);

/** True if the packages of RabbitMQ contain the plugin, such as `rabbitmq_shovel`. */
export function isShippedPlugin(plugin: string): boolean {
  return shippedPlugins.has(plugin);
}
