/** Declares the rows of the table of broker settings to the search for fixes, with the values that need a scenario. */
import { QUORUM_SIZE, RELAXED_CHECKS_KEY } from '../../catalog/versions/defaults.ts';
import type { BrokerSetting } from '../../catalog/versions/settings/row.ts';
import { advancedRows, confRows, type CustomFixKey } from '../../catalog/versions/settings/rows.ts';
import { type Data, toMap } from '../text/document.ts';
import { listDeniedFeatures } from './rabbitmq-conf.ts';
import { computeOverrideBytes, formatWholeMegabytes } from '../predictions/container-limit.ts';
import { getWalSizeKey } from '../predictions/node-sizes.ts';
import { fitSizeLimit, protocolLimitSettings } from './protocol-limits.ts';
import { findLongestConsumerTimeout, isWritten, lacksDisk, listWatermarks } from './alternatives.ts';
import {
  FACT,
  type SettingContext,
  IN_ADVANCED_CONFIG,
  IN_CONF,
  type Setting,
  type SettingsByKey,
  UNSET,
  TO_QUORUM,
} from './setting.ts';
import { usesMqtt } from '../protocol-support.ts';

/** Tried only where the scenario sets it: at RabbitMQ's default, and at other magnitudes. */
const tuned: Setting = { ...IN_CONF, values: [UNSET], scale: 'both' };
const limit: Setting = { ...IN_CONF, values: [UNSET], scale: 'up' };
const restored: Setting = { ...IN_CONF, values: [UNSET] };
const quorumSize: Setting = {
  ...IN_CONF,
  values: [3, 5],
  recommended: { min: 3 },
  applies: isWritten,
  drawback: 'existing queues keep their members until you grow them',
};

const LOWER_DISK_LIMIT = 'with a lower limit, the disk can fill up before the alarm blocks publishers';

const MIB = 1_048_576;

function isWalKeyOfVersion(context: SettingContext): boolean {
  const { scenario, key } = context;
  return isWritten(context) || scenario.nodes.some((node) => getWalSizeKey(scenario, node) === key);
}

/** The default, and room for the largest message if a node refuses it. */
function listMessageSizes({ scenario: { workloads, nodes } }: SettingContext): readonly Data[] {
  const largest = Math.max(0, ...workloads.map((each) => ('bodyBytes' in each ? each.bodyBytes : 0)));
  return [
    UNSET,
    ...(nodes.some(({ config }) => config.maxMessageSizeBytes < largest) ? [fitSizeLimit(largest)] : []),
  ];
}

/** True if a client declares a queue that needs the deprecated feature of this key. */
function isFeatureWanted({ scenario: { workloads, nodes }, key }: SettingContext): boolean {
  return workloads
    .flatMap((each) => ('declare' in each ? (each.declare ?? []) : []))
    .flatMap((queue) => listDeniedFeatures(queue, nodes[0]!.config))
    .some((feature) => key.endsWith(`.${feature}`));
}

const walSize: Setting = {
  ...IN_CONF,
  values: ({ shortages }) => [UNSET, ...(shortages.length > 0 ? [128 * MIB, 32 * MIB] : [])],
  applies: isWalKeyOfVersion,
};

const permit: Setting = {
  ...IN_CONF,
  values: [true],
  applies: (context) => context.value === false || isFeatureWanted(context),
  drawback: 'a later release will remove the feature, so clients still have to stop using it',
};

const customFixes: Readonly<Record<CustomFixKey, Setting>> = {
  // The heartbeats guide: less than 5 s causes false positives, and 60 s is the default.
  heartbeat: {
    ...tuned,
    default: 60,
    recommended: { min: 5, max: 60 },
    drawbackIfRaised: 'a dead connection is detected later',
  },
  // A message that is never acknowledged keeps the log of its queue on disk until the timeout.
  consumer_timeout: {
    ...limit,
    default: 1_800_000,
    // The consumers guide advises against less than five minutes.
    recommended: { min: 300_000 },
    ceiling: findLongestConsumerTimeout,
    unit: 'ms',
    values: (context) => [UNSET, ...(lacksDisk(context) ? [300_000] : [])],
  },
  max_message_size: { ...IN_CONF, unit: 'bytes', values: listMessageSizes },
  'vm_memory_high_watermark.relative': {
    ...IN_CONF,
    // From the deployment guidelines.
    recommended: { min: 0.4, max: 0.7 },
    values: [UNSET, 0.6],
    applies: ({ value }) => value !== undefined,
  },
  'vm_memory_high_watermark.absolute': {
    ...IN_CONF,
    values: (context) => [UNSET, ...listWatermarks(context)],
  },
  // The default of 50 MB is too little to stop publishers in time.
  'disk_free_limit.relative': {
    ...restored,
    needs: { 'disk_free_limit.absolute': '2GB' },
    advice: { [UNSET]: 'replace {key} of {name}' },
    drawback: LOWER_DISK_LIMIT,
  },
  'disk_free_limit.absolute': { ...restored, scale: 'down', drawback: LOWER_DISK_LIMIT },
  total_memory_available_override_value: {
    ...IN_CONF,
    values: ({ scenario: { nodes } }) => [
      ...nodes
        .slice(0, 1)
        .flatMap((node) => node.containerLimitBytes ?? [])
        .map((limitBytes) => formatWholeMegabytes(computeOverrideBytes(limitBytes))),
      UNSET,
    ],
  },
  'raft.wal_max_size_bytes': walSize,
  'quorum_queue.wal_max_size_bytes': walSize,
  'deprecated_features.permit.transient_nonexcl_queues': permit,
  'deprecated_features.permit.queue_master_locator': permit,
  'deprecated_features.permit.global_qos': permit,
  [RELAXED_CHECKS_KEY]: { ...IN_CONF, values: [true], applies: ({ value }) => value === false },
  [QUORUM_SIZE.key]: quorumSize,
  [QUORUM_SIZE.advancedKey]: quorumSize,
  cluster_name: {
    ...IN_CONF,
    values: ['main'],
    // Federation names its upstream queues after the cluster, and an unnamed cluster after the node of the link.
    applies: ({ value, scenario: { topology, nodes } }) =>
      value === undefined &&
      nodes.every(({ cluster }) => cluster === nodes[0]!.cluster) &&
      topology.parameters.some(({ component }) => component === 'federation-upstream'),
    advice: 'set cluster_name to the same name on every node',
  },
  'mqtt.durable_queue_type': {
    ...IN_CONF,
    values: TO_QUORUM.values,
    applies: ({ scenario }) => usesMqtt(scenario),
    advice: 'keep persistent MQTT sessions in quorum queues',
    label: { quorum: 'quorum queues for MQTT sessions' },
    drawback: 'existing sessions keep their classic queues, and each session becomes a Raft cluster',
  },
  ...protocolLimitSettings,
};

const usualFixes = { default: restored, higher: limit, both: tuned };

function declareRows(rows: ReadonlyMap<string, BrokerSetting>): SettingsByKey {
  return Object.fromEntries(
    [...rows].map(([key, { fix, file }]) => {
      if (fix === 'never') return [key, FACT];
      const declared = fix.tries === 'custom' ? customFixes[key as CustomFixKey] : usualFixes[fix.tries];
      return [key, { ...declared, ...(file !== undefined && IN_ADVANCED_CONFIG) }];
    }),
  );
}

export const confSettings: SettingsByKey = {
  default_queue_type: {
    ...IN_CONF,
    ...TO_QUORUM,
    applies: ({ value }) => value === 'classic',
  },
  ...declareRows(confRows),
};

/** A node gets no new key of its own: that belongs into the configuration of all nodes. */
export function findNodeSettings({ value }: SettingContext): SettingsByKey {
  return Object.fromEntries(Object.entries(confSettings).filter(([key]) => key in toMap(value)));
}

export const advancedConfigSettings = declareRows(advancedRows);
