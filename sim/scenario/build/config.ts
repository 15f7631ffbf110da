/** Reads a scenario's `config` and `advanced_config`. */
import { shortenBackend } from '../../catalog/versions/peer-listing.ts';
import { findPlugin } from '../../catalog/versions/plugins.ts';
import type { BrokerConfig } from '../model.ts';
import {
  advancedKeys,
  keysElsewhere,
  suggestOtherPlace,
  findUnmodelledKey,
  isLaterKey,
  listUnmodelledKeys,
} from '../settings/rabbitmq-conf.ts';
import { formatValue } from '../values/values.ts';
import { findMeantWord } from '../text/suggest.ts';
import { advancedRows, confRows } from '../../catalog/versions/settings/rows.ts';
import { describeAllowedValues } from '../settings/value-kind.ts';
import type { Checker } from '../checks/checker.ts';
import { readReconciliation } from './reconciliation-settings.ts';
import { readPlacementSetting } from '../settings/placement-keys.ts';
import { findBootRefusals } from '../../catalog/versions/boot-refusals.ts';

type ConfigValue = string | number | boolean;
type ConfigValues = { readonly [key: string]: ConfigValue };
type ConfigPatch = Partial<BrokerConfig>;

export const modelledSettings: readonly string[] = [...confRows.keys()];
export const advancedSettings: readonly string[] = [...advancedRows.keys(), ...advancedKeys];

export function applyAdvancedConfig(
  at: Checker,
  settings: ConfigValues,
  defaults: BrokerConfig,
): BrokerConfig {
  let config = defaults;
  for (const [key, value] of Object.entries(settings)) {
    const place = at.in(key);
    place.key.uses(`advanced_config ${key}`);
    const reader = advancedRows.get(key)?.read;
    if (reader !== undefined) config = applyPatch(config, read(place, key, value, reader(value, config)));
    else if (advancedKeys.includes(key)) config = keepUnmodelled(place, key, value, config);
    else if (confRows.has(key))
      place.key.problem(`"${key}" is a rabbitmq.conf setting`, 'move it under config');
    else
      place.unknownKey(
        `unknown advanced.config setting "${key.slice(0, 80)}"`,
        findMeantWord(key, advancedSettings),
      );
  }
  return config;
}

function applyPatch(config: BrokerConfig, patch: ConfigPatch): BrokerConfig {
  const writtenFields = [...new Set([...(config.writtenFields ?? []), ...Object.keys(patch)])];
  return { ...config, ...patch, writtenFields };
}

/** Returns what a reader has read. An invalid value is reported and changes nothing. */
function read(at: Checker, key: string, value: ConfigValue, found: ConfigPatch | string): ConfigPatch {
  if (typeof found !== 'string') return found;
  at.problem(`${key}: expected ${found}, not ${formatValue(value)}`);
  return {};
}

/** Keeps a setting without a model, with its value. It has no effect on the simulation. */
function keepUnmodelled(at: Checker, key: string, value: ConfigValue, config: BrokerConfig): BrokerConfig {
  const { version } = at.file;
  const isOnlyIn4 = version.configKeys === 3 && findUnmodelledKey(key)?.isIn3 === false;
  const describeUnmodelled = (setting: string): string =>
    // The table of keys does not say which 3.x release first had such a setting.
    isOnlyIn4 ? `${setting} is not modelled` : `${setting} is valid in RabbitMQ, but is not modelled`;
  const plugin = findPlugin('setting', key);
  const subject = plugin === undefined ? `"${key}"` : `"${key}" (plugin ${plugin.name})`;
  // `checkBootSettings` reports a setting that the version refuses.
  const isRefused = findBootRefusals(version.name, [{ key, value: String(value) }], false).length > 0;
  if (!at.file.allowUnmodelled && !isRefused)
    at.key.unmodelled(describeUnmodelled(subject), 'pass --allow-unmodelled to ignore it', {
      kind: 'unmodelled_setting',
      ofAny: describeUnmodelled('this setting'),
      isNewer: isOnlyIn4 || isLaterKey(confRows.get(key) ?? {}, version),
    });
  return { ...config, unmodelled: { ...config.unmodelled, [key]: value } };
}

const CLASSIC_CONFIG = 'cluster_formation.classic_config.nodes.';
export const DISCOVERY_BACKEND = 'cluster_formation.peer_discovery_backend';

/** Whether a value of `cluster_formation.peer_discovery_backend` selects Kubernetes. */
export function isKubernetes(value: ConfigValue | undefined): boolean {
  return /^(?:rabbit_peer_discovery_)?(?:k8s|kubernetes)$/.test(String(value));
}

/** Whether a line of `rabbitmq.conf` makes the nodes find each other through Kubernetes. */
export function selectsKubernetesDiscovery(key: string, value: ConfigValue): boolean {
  return key === DISCOVERY_BACKEND && isKubernetes(value);
}

/** Whether a value names a peer discovery backend. */
export function isBackend(value: ConfigValue | undefined): boolean {
  return /^(?:rabbit_peer_discovery_)?(?:k8s|kubernetes|dns|classic_config|consul|etcd|aws)$/.test(
    String(value),
  );
}

/** Adds the backend of peer discovery to the settings of a node whose cleanup removes members. */
export function addCleanupBackend(
  config: BrokerConfig,
  settings: ConfigValues,
  isPod: boolean,
): BrokerConfig {
  if (config.nodeCleanupOnlyWarns !== false) return config;
  const { [DISCOVERY_BACKEND]: written = isPod ? 'k8s' : 'classic_config' } = settings;
  const nodes = Object.entries(settings)
    .filter(([key]) => key.startsWith(CLASSIC_CONFIG))
    .map(([, node]) => String(node).replace(/^rabbit@/, ''));
  return { ...config, cleanupBackend: { name: shortenBackend(String(written)), nodes } };
}

/** Reads the defaults for new queues, in versions that have such settings. Returns null for other keys. */
function readQueueDefaults(
  at: Checker,
  key: string,
  value: ConfigValue,
  { defaultQueueType }: BrokerConfig,
): ConfigPatch | null {
  if (defaultQueueType === undefined) return null;
  if (key === 'classic_queue.default_version') {
    // Version 1 is among the settings with which a node does not start.
    if (value !== 2 && value !== 1 && at.file.version.classicStorage === 2)
      at.problem(`${key}: this version of RabbitMQ only supports version 2`);
    return value === 2 && at.file.version.classicStorage === 1 ? { classicQueueVersion: value } : {};
  }
  return key === 'default_queue_type' && (value === 'classic' || value === 'quorum')
    ? { defaultQueueType: value }
    : null;
}

/** Reads the settings of peer discovery, in versions that have a model of it. Returns null for other keys. */
function readDiscovery(
  at: Checker,
  key: string,
  value: ConfigValue,
  { discovery }: BrokerConfig,
): ConfigPatch | null {
  if (discovery === undefined) return null;
  const changed = (part: Partial<typeof discovery>): ConfigPatch => ({
    discovery: { ...discovery, ...part },
  });
  if (key.startsWith(CLASSIC_CONFIG)) {
    const node = String(value).replace(/^rabbit@/, '');
    at.known(node, 'node');
    return changed({ nodes: [...discovery.nodes, node] });
  }
  const isNumber = typeof value === 'number' && Number.isInteger(value) && value > 0;
  if (key === DISCOVERY_BACKEND)
    return /^(?:rabbit_peer_discovery_)?classic_config$/.test(String(value)) || isKubernetes(value)
      ? {}
      : null;
  if (key === 'cluster_formation.discovery_retry_limit' && (isNumber || value === 'unlimited'))
    return changed({ retries: isNumber ? value : Infinity });
  if (key === 'cluster_formation.discovery_retry_interval' && isNumber)
    return changed({ intervalUs: value * 1_000 });
  return null;
}

/** Adds one level of `config` (the scenario's, or a node's own) to the settings below it. */
export function buildBrokerConfig(at: Checker, settings: ConfigValues, below: BrokerConfig): BrokerConfig {
  const { version } = at.file;
  let config = below;
  // The version prefers either the absolute or the relative limit, whatever their order. The preferred keys are read
  // last, so that they win.
  const rank = ([key]: readonly [string, ConfigValue]): number =>
    key.endsWith(`.${version.limits.preferred}`) ? 1 : 0;
  for (const [key, value] of Object.entries(settings).toSorted((a, b) => rank(a) - rank(b))) {
    const place = at.in(key);
    const row = confRows.get(key);
    const reader = row === undefined || isLaterKey(row, version) ? undefined : row.read;
    const later =
      readDiscovery(place, key, value, config) ??
      readQueueDefaults(place, key, value, config) ??
      readReconciliation(key, value, config) ??
      (version.placesMembersByTag ? readPlacementSetting(key, String(value), config) : null);
    const unmodelled = later === null && !reader ? findUnmodelledKey(key) : undefined;
    if (later !== null) config = { ...config, ...later };
    else if (reader) {
      place.key.uses(`config ${key}`);
      config = applyPatch(config, read(place, key, value, reader(value, config, version.limits.bareUnit)));
    } else if (suggestOtherPlace(key) !== undefined)
      place.key.problem(`"${key}" does not belong under config`, suggestOtherPlace(key));
    else if (unmodelled !== undefined && isLaterKey(unmodelled, version))
      place.key.problem(`"${key}" requires RabbitMQ ${unmodelled.since} or later`);
    else if (unmodelled !== undefined) {
      const needed = describeAllowedValues(unmodelled.kind, String(value));
      if (needed === null) config = keepUnmodelled(place, key, value, config);
      else read(place, key, value, needed);
    } else if (row !== undefined) place.key.problem(`"${key}" requires RabbitMQ ${row.since} or later`);
    else if (advancedSettings.includes(key))
      place.key.problem(
        `"${key}" is not a rabbitmq.conf setting`,
        'it is an advanced.config setting: move it under advanced_config',
      );
    else {
      const known = [...modelledSettings, ...keysElsewhere.keys(), ...listUnmodelledKeys()];
      place.unknownKey(`unknown rabbitmq.conf setting "${key.slice(0, 80)}"`, findMeantWord(key, known));
    }
  }
  return config;
}
