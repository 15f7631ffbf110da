/**
 * Feature flags: the features that all nodes of a cluster must agree on while the nodes run different versions. A node
 * keeps its enabled flags on its disk. Real nodes of 3.13.7, 4.0.5, 4.2.9 and 4.3.6 printed the lists below. The flags
 * of 3.10 to 3.12 were read in the sources of 3.10.8, 3.11.28 and 3.12.14.
 */
import { names, type BrokerVersion, type Version } from './version.ts';

export interface FeatureFlag {
  readonly name: string;
  /** The first version that knows the flag. */
  readonly since: BrokerVersion;
  /**
   * The first version whose new clusters have the flag, and whose `enable_feature_flag all` includes it. Absent: the
   * first version that knows the flag.
   */
  readonly stableSince?: BrokerVersion;
  /** The first version that does not start on a disk without the flag (U-2). */
  readonly requiredSince?: BrokerVersion;
  /** The first version whose nodes enable the flag by themselves, on all nodes (U-3). */
  readonly enabledSince?: BrokerVersion;
}

const flags = (list: string, when: Omit<FeatureFlag, 'name'>): readonly FeatureFlag[] =>
  list.split(' ').map((name) => ({ name, ...when }));

/** The flag that moves the metadata to Khepri. */
export const KHEPRI = 'khepri_db';
/** The flag for the new message format between channels and quorum queues (U-24). */
export const NEW_QUORUM_COMMANDS = 'rabbitmq_4.0.0';

/** All feature flags. The order counts: if a disk lacks several required flags, the error names the first one. */
const every: readonly FeatureFlag[] = [
  ...flags(
    'quorum_queue implicit_default_bindings virtual_host_metadata maintenance_mode_status user_limits',
    {
      since: '3.10',
      requiredSince: '3.11',
    },
  ),
  ...flags('stream_queue classic_mirrored_queue_version', { since: '3.10', requiredSince: '3.12' }),
  ...flags(
    'feature_flags_v2 direct_exchange_routing_v2 listener_records_in_ets tracking_records_in_ets ' +
      'classic_queue_type_delivery_support stream_single_active_consumer',
    { since: '3.11', requiredSince: '3.12' },
  ),
  ...flags('restart_streams', { since: '3.12', requiredSince: '4.0' }),
  ...flags('message_containers stream_filtering', { since: '3.13', requiredSince: '4.0' }),
  ...flags('stream_sac_coordinator_unblock_group', { since: '3.11', requiredSince: '4.0' }),
  ...flags('stream_update_config_command', { since: '3.13', requiredSince: '4.0' }),
  ...flags('message_containers_deaths_v2 quorum_queue_non_voters', { since: '3.13', enabledSince: '4.3' }),
  ...flags(KHEPRI, { since: '3.13', stableSince: '4.2', enabledSince: '4.3' }),
  ...flags(`${NEW_QUORUM_COMMANDS} rabbit_exchange_type_local_random`, { since: '4.0', enabledSince: '4.3' }),
  ...flags('rabbitmq_4.1.0', { since: '4.1', enabledSince: '4.3' }),
  ...flags('rabbitmq_4.2.0', { since: '4.2', enabledSince: '4.3' }),
  ...flags(
    'rabbitmq_4.3.0 tie_binding_to_dest_with_keep_while_cond topic_binding_projection_v4 topic_binding_projection_v5 ' +
      'track_qq_members_uids',
    { since: '4.3' },
  ),
  // Read in the development branch before the release, which may have added others.
  ...flags('rabbitmq_4.4.0', { since: '4.4' }),
];

/**
 * The flags of plugins that a later version requires. Simulated nodes have no plugins, so they do not know these.
 * `plugins` matches the names in `enabled_plugins` that bring a flag. Read in the sources of 3.10.8 to 4.3.5.
 */
const ofPlugins: readonly (FeatureFlag & { readonly plugins: RegExp })[] = [
  ...flags('drop_unroutable_metric empty_basic_get_metric', { since: '3.10', requiredSince: '3.12' }).map(
    (flag) => ({ ...flag, plugins: /management|prometheus/ }),
  ),
  ...[
    ...flags('rabbit_mqtt_qos0_queue delete_ra_cluster_mqtt_node', { since: '3.12', requiredSince: '4.0' }),
    ...flags('mqtt_v5', { since: '3.13', requiredSince: '4.0' }),
  ].map((flag) => ({ ...flag, plugins: /mqtt/ })),
];

type NamedVersion = Pick<Version, 'name'>;

/** True if a version is `since` or newer. A version that is not in `names` counts as newer than all of them. */
function isSince({ name }: NamedVersion, since: BrokerVersion | undefined): boolean {
  if (since === undefined) return false;
  const at = names.indexOf(name);
  return at === -1 || at >= names.indexOf(since);
}

/** The flags that a version knows, sorted by name. */
export function listFeatureFlags(version: NamedVersion): readonly FeatureFlag[] {
  return every.filter(({ since }) => isSince(version, since)).toSorted((a, b) => (a.name < b.name ? -1 : 1));
}

/** True if a version knows a flag. */
export function knows(version: NamedVersion, name: string): boolean {
  return every.some((flag) => flag.name === name && isSince(version, flag.since));
}

export type Stability = 'required' | 'stable' | 'experimental';

export function getFlagStability(flag: FeatureFlag, version: NamedVersion): Stability {
  if (isSince(version, flag.requiredSince) || isSince(version, flag.enabledSince)) return 'required';
  return flag.stableSince === undefined || isSince(version, flag.stableSince) ? 'stable' : 'experimental';
}

/** The first series in which a flag is not experimental. */
export function findStableSeries(name: string): string {
  const { since, stableSince = since } = every.find((flag) => flag.name === name)!;
  return stableSince;
}

/** The flags that are enabled in a new cluster of this version, or in an upgraded one that has all but Khepri. */
export function listInitialFlags(version: NamedVersion & Pick<Version, 'metadataStore'>): readonly string[] {
  return listFeatureFlags(version)
    .filter((flag) =>
      flag.name === KHEPRI
        ? version.metadataStore === 'khepri'
        : getFlagStability(flag, version) !== 'experimental',
    )
    .map(({ name }) => name);
}

/** The first flag that the disk lacks and that a node of this version needs to start. Undefined: no flag is missing. */
export function findBlockingFlag(version: NamedVersion, enabled: ReadonlySet<string>): string | undefined {
  return every.find(({ name, requiredSince }) => isSince(version, requiredSince) && !enabled.has(name))?.name;
}

/** The flags that these plugins bring to a version, and that it can run without. */
export function listOptionalPluginFlags(version: NamedVersion, enabledPlugins: string): readonly string[] {
  return ofPlugins
    .filter((flag) => isSince(version, flag.since) && !isSince(version, flag.requiredSince))
    .flatMap(({ name, plugins }) => (plugins.test(enabledPlugins) ? name : []));
}

/** True if a node of this version does not start while the flag, of the broker or of a plugin, is disabled. */
export function requiresFlag(version: NamedVersion, name: string): boolean {
  return [...every, ...ofPlugins].some((flag) => flag.name === name && isSince(version, flag.requiredSince));
}

/** The flags that a node of this version enables by itself. */
export function listOwnFlags(version: NamedVersion): readonly string[] {
  return every.filter(({ enabledSince }) => isSince(version, enabledSince)).map(({ name }) => name);
}

/** True if nodes of this version can keep their metadata in this store. Nodes without Mnesia migrate to Khepri. */
export function supportsStore(version: NamedVersion, store: Version['metadataStore']): boolean {
  return store === 'khepri' ? knows(version, KHEPRI) : !listOwnFlags(version).includes(KHEPRI);
}
