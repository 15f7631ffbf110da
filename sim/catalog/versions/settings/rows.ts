/** The modelled keys of `rabbitmq.conf` and `advanced.config`, one row each. `row.ts` explains the columns. */
import { settings } from '../behaviours/settings.ts';
import { type LeaderLocator, type Limit, QUORUM_SIZE, RELAXED_CHECKS_KEY, type WalKey } from '../defaults.ts';
import { optionsOf40 } from '../queue-options.ts';
import { NODE_CLEANUP } from '../peer-listing.ts';
import type { BrokerVersion, DeprecatedFeature, Version } from '../version.ts';
import {
  absoluteLimit,
  bytes,
  countOrInfinity,
  fraction,
  integer,
  milliseconds,
  allow,
  orNever,
  positiveInteger,
  relativeLimit,
  seconds,
  text,
  trueOrFalse,
  type ValueFormat,
  zeroForUnlimited,
} from './formats.ts';
import { type BrokerSetting, inField, inMqtt, type SettingFields, storeWith } from './row.ts';
import { parseByteSize } from './sizes.ts';

const TO_DEFAULT = 'because the current value causes this failure';
export const BELOW_LIMIT = 'so that clients stay below the limit';
const LARGEST_FITS = 'so that the largest message fits';
const STILL_USED = 'because clients still use the feature';
/** A reason for each direction of a change. */
export const either = (higher: string, lower: string) => ({ higher, lower, any: TO_DEFAULT });

/** `rabbitmq.conf` has no word for "never". A year is longer than any experiment. */
const YEAR_MS = 31_536_000_000;
const LOWEST_DEFAULT_WATERMARK = 0.4;
const DEFAULT_DISK_LIMIT: Limit = { kind: 'absolute', bytes: 50_000_000 };
const defaultWatermark = (series: BrokerVersion): Limit => settings.vmMemoryHighWatermark.in[series].value;

const isMajor3 = ({ configKeys }: Version): boolean => configKeys === 3;
const usesMnesia = ({ metadataStore }: Version): boolean => metadataStore === 'mnesia';

const batchSize = integer('a number of messages up to 1,000,000', { max: 1_000_000 });

const leaderLocator: ValueFormat<LeaderLocator> = {
  ...allow('client-local', 'balanced'),
  read: (written) => {
    if (written === 'client-local') return { value: written };
    // RabbitMQ treats its older locators as "balanced".
    return optionsOf40.leaderLocators.includes(String(written)) ? { value: 'balanced' } : null;
  },
};

const channelMax = (key: Version['channelMaxKey']) =>
  ({
    ...inField('channelMax', zeroForUnlimited, (series) => settings.channelMax.in[series].value),
    isWritten: ({ channelMaxKey }: Version) => channelMaxKey === key,
    formerDefaults: [
      { before: '3.6.16 3.7.5', value: 0 },
      { before: '4.4.1', value: 2_047 },
    ],
    fix: { tries: 'higher', reason: BELOW_LIMIT },
    preventsGrouping: false,
  }) as const;

const quorumSize = {
  ...inField('quorumClusterSize', positiveInteger),
  fix: { tries: 'custom', reason: 'so that a majority survives' },
  // Grouping compares all numbers of replicas, also those of arguments and policies, with the number of nodes.
  preventsGrouping: false,
} as const;

const logLimit = (key: WalKey, format = positiveInteger) =>
  ({
    ...storeWith(
      format,
      ({ wal }) => wal?.[key],
      (most, { wal }) => ({ wal: { ...wal, [key]: most } }),
    ),
    // A broker before 4.3 refuses to boot with the later names.
    isWritten: ({ footprint }: Version) => key.startsWith(footprint.walKeys),
    preventsGrouping: false,
  }) as const;

const walReason = either('to flush the log less often', 'to free memory and disk sooner');
const walEntriesFix = { tries: 'both', reason: walReason } as const;
const walSizeFix = {
  tries: 'custom',
  reason: { higher: walReason.higher, removed: TO_DEFAULT, any: walReason.lower },
} as const;
const segmentFix = {
  tries: 'both',
  reason: either('to write fewer segment files', 'to free disk space sooner'),
} as const;

const permit = (feature: DeprecatedFeature) =>
  ({
    ...storeWith(
      trueOrFalse,
      ({ deniedFeatures = [] }) => (deniedFeatures.includes(feature) ? undefined : true),
      (isPermitted, { deniedFeatures = [], permits }) => ({
        deniedFeatures: [
          ...deniedFeatures.filter((each) => each !== feature),
          ...(isPermitted ? [] : [feature]),
        ],
        permits: { ...permits, [feature]: isPermitted },
      }),
    ),
    isWritten: (version: Version) => !isMajor3(version),
    fix: { tries: 'custom', reason: STILL_USED },
    preventsGrouping: false,
  }) as const;

export const BROKER_SETTINGS = {
  queue_master_locator: {
    ...inField('queueMasterLocator', allow('client-local', 'min-masters', 'random'), 'client-local'),
    // A node of 4.x that configures a denied feature does not start.
    isWritten: (version, config) => isMajor3(version) || config.queueMasterLocator !== 'client-local',
    since: '3.6.0',
    fix: { tries: 'default', reason: TO_DEFAULT },
    preventsGrouping: {
      because: 'placedLeaders',
      when: (config) => config.queueMasterLocator !== 'client-local',
    },
  },
  queue_leader_locator: {
    ...inField('queueLeaderLocator', leaderLocator, 'client-local'),
    isWritten: (version, config) => isMajor3(version) || config.queueLeaderLocator !== 'client-local',
    since: '3.10.0',
    fix: { tries: 'default', reason: TO_DEFAULT },
    preventsGrouping: {
      because: 'placedLeaders',
      when: (config) => config.queueLeaderLocator !== 'client-local',
    },
  },
  heartbeat: {
    ...inField('heartbeatUs', seconds, 60_000_000),
    formerDefaults: [{ before: '3.5.5', value: 580_000_000 }],
    fix: {
      tries: 'custom',
      reason: {
        from_zero: 'to detect a dead peer',
        lower: 'to keep idle connections open and notice dead ones',
        higher: 'so that a pause is not taken for a failure',
        any: 'to detect a dead peer in time',
      },
    },
    preventsGrouping: false,
  },
  consumer_timeout: {
    ...inField('consumerTimeoutUs', orNever(milliseconds, [false, 'undefined'], YEAR_MS), 1_800_000_000),
    since: '3.8.2',
    formerDefaults: [
      { before: '3.8.15', value: null },
      { before: '3.8.17', value: 900_000_000 },
    ],
    fix: {
      tries: 'custom',
      reason: { lower: 'to requeue stuck deliveries sooner', any: 'so that slow handlers can finish' },
    },
    preventsGrouping: false,
  },
  consumer_disconnected_timeout: {
    ...inField(
      'consumerDisconnectedTimeoutUs',
      milliseconds,
      (series) => settings.consumerDisconnectedTimeoutUs.in[series].value ?? undefined,
    ),
    isWritten: (version) => !isMajor3(version),
    fix: {
      tries: 'both',
      reason: either('to wait for a partitioned consumer', 'to requeue its messages sooner'),
    },
    preventsGrouping: false,
  },
  [NODE_CLEANUP.onlyWarnsKey]: {
    ...inField('nodeCleanupOnlyWarns', trueOrFalse),
    since: '3.7.0',
    fix: { tries: 'default', reason: 'so that a node that is away stays a member' },
    preventsGrouping: false,
  },
  [NODE_CLEANUP.intervalKey]: {
    ...inField('nodeCleanupIntervalUs', integer('a positive number of seconds', { factor: 1_000_000 })),
    since: '3.7.0',
    // A longer interval only makes it less likely that a check meets an outage.
    fix: 'never',
    preventsGrouping: false,
  },
  channel_max: channelMax('channel_max'),
  max_channels_per_connection: channelMax('max_channels_per_connection'),
  max_message_size: {
    ...inField(
      'maxMessageSizeBytes',
      integer('a number of bytes up to 536,870,912', { max: 536_870_912 }),
      (series) => settings.maxMessageSizeBytes.in[series].value,
    ),
    since: '3.8.0',
    formerDefaults: [{ before: '3.8.0', value: 2_147_383_648 }],
    fix: { tries: 'custom', reason: LARGEST_FITS, purpose: 'limit' },
    preventsGrouping: false,
  },
  mirroring_sync_batch_size: {
    ...inField(
      'mirroringSyncBatchSize',
      { ...batchSize, read: (written) => batchSize.read(parseByteSize(String(written)) ?? written) },
      4_096,
    ),
    isWritten: isMajor3,
    since: '3.6.0',
    formerDefaults: [{ before: '3.6.0', value: 1 }],
    fix: {
      tries: 'both',
      reason: either('to synchronise faster', 'so that a batch does not delay net ticks'),
    },
    preventsGrouping: false,
  },
  mirroring_sync_max_throughput: {
    ...inField('mirroringSyncMaxThroughput', bytes, 0),
    isWritten: isMajor3,
    since: '3.10.0',
    fix: { tries: 'higher', reason: 'to synchronise faster' },
    preventsGrouping: false,
  },
  mnesia_table_loading_retry_timeout: {
    ...inField('mnesiaTableLoadingRetryTimeoutUs', milliseconds, 30_000_000),
    isWritten: usesMnesia,
    since: '3.6.7',
    fix: { tries: 'higher', reason: 'to wait longer for peers at boot' },
    preventsGrouping: false,
  },
  mnesia_table_loading_retry_limit: {
    ...inField('mnesiaTableLoadingRetryLimit', integer('an integer'), 10),
    isWritten: usesMnesia,
    since: '3.6.7',
    formerDefaults: [{ before: '3.6.7', value: 1 }],
    fix: { tries: 'higher', reason: 'to wait longer for peers at boot' },
    preventsGrouping: false,
  },
  cluster_keepalive_interval: {
    ...inField('clusterKeepaliveIntervalUs', milliseconds, 10_000_000),
    fix: { tries: 'both', reason: either('to send fewer keepalives', 'to notice a returning node sooner') },
    preventsGrouping: false,
  },
  'vm_memory_high_watermark.relative': {
    ...inField('vmMemoryHighWatermark', relativeLimit(1), defaultWatermark),
    fix: {
      tries: 'custom',
      reason: either('to block publishers later', 'so that an alarm precedes an OOM kill'),
      purpose: 'room',
    },
    preventsGrouping: {
      because: 'sharedResources',
      when: ({ vmMemoryHighWatermark: limit }) =>
        limit.kind === 'relative' && limit.share < LOWEST_DEFAULT_WATERMARK,
    },
  },
  'vm_memory_high_watermark.absolute': {
    ...inField('vmMemoryHighWatermark', absoluteLimit, defaultWatermark),
    since: '3.5.7',
    fix: {
      tries: 'custom',
      reason: { removed: 'so that the alarm fits the memory', any: 'so that an alarm precedes an OOM kill' },
      purpose: 'room',
    },
    preventsGrouping: {
      because: 'sharedResources',
      when: (config) => config.vmMemoryHighWatermark.kind === 'absolute',
    },
  },
  'disk_free_limit.relative': {
    ...inField('diskFreeLimit', relativeLimit(), DEFAULT_DISK_LIMIT),
    fix: { tries: 'custom', reason: 'to raise no alarm while there is room' },
    preventsGrouping: false,
  },
  'disk_free_limit.absolute': {
    ...inField('diskFreeLimit', absoluteLimit, DEFAULT_DISK_LIMIT),
    fix: { tries: 'custom', reason: 'to raise no alarm while there is room' },
    preventsGrouping: false,
  },
  total_memory_available_override_value: {
    ...inField('totalMemoryOverrideBytes', bytes),
    since: '3.6.11 3.7.1',
    fix: { tries: 'custom', reason: 'so that the alarm fits the memory' },
    preventsGrouping: false,
  },
  vm_memory_high_watermark_paging_ratio: {
    ...inField('pagingRatio', fraction),
    fix: { tries: 'default', reason: 'to page out before the alarm' },
    preventsGrouping: false,
  },
  'raft.wal_max_size_bytes': { ...logLimit('raft.wal_max_size_bytes'), since: '3.8.1', fix: walSizeFix },
  'raft.wal_max_entries': { ...logLimit('raft.wal_max_entries'), since: '3.8.9', fix: walEntriesFix },
  'quorum_queue.wal_max_size_bytes': { ...logLimit('quorum_queue.wal_max_size_bytes'), fix: walSizeFix },
  'quorum_queue.wal_max_entries': { ...logLimit('quorum_queue.wal_max_entries'), fix: walEntriesFix },
  'raft.segment_max_entries': {
    ...logLimit('raft.segment_max_entries'),
    isWritten: () => true,
    since: '3.8.1',
    fix: segmentFix,
  },
  'quorum_queue.segment_max_entries': {
    ...logLimit('quorum_queue.segment_max_entries', integer('an integer from 1 to 65535', { max: 65_535 })),
    fix: segmentFix,
  },
  'deprecated_features.permit.transient_nonexcl_queues': permit('transient_nonexcl_queues'),
  'deprecated_features.permit.queue_master_locator': permit('queue_master_locator'),
  'deprecated_features.permit.global_qos': permit('global_qos'),
  [RELAXED_CHECKS_KEY]: {
    ...inField('relaxesRedeclaration', trueOrFalse),
    since: '3.11',
    isWritten: (_, config) => config.relaxesRedeclaration === true,
    fix: { tries: 'custom', reason: 'so that the declaration succeeds' },
    preventsGrouping: false,
  },
  // Real brokers get the key of advanced.config, which more releases have.
  [QUORUM_SIZE.key]: { ...quorumSize, since: '4.1', isWritten: () => false },
  cluster_queue_limit: {
    ...inField('clusterQueueLimit', countOrInfinity),
    since: '3.13',
    fix: { tries: 'higher', reason: BELOW_LIMIT, purpose: 'limit' },
    preventsGrouping: { because: 'limitedCount', when: (config) => config.clusterQueueLimit !== undefined },
  },
  cluster_exchange_limit: {
    ...inField('clusterExchangeLimit', countOrInfinity),
    since: '4.2',
    fix: { tries: 'higher', reason: BELOW_LIMIT, purpose: 'limit' },
    preventsGrouping: false,
  },
  cluster_name: {
    ...inField('clusterName', text('a name'), null),
    // It is written with the lines that form the cluster.
    isWritten: () => false,
    since: '3.7.24',
    fix: { tries: 'custom', reason: 'so that a moved link finds its upstream queue' },
    preventsGrouping: false,
  },
  'stomp.max_frame_size': {
    ...inField('stompMaxFrameBytes', integer('a number of bytes', { min: 0 })),
    fix: { tries: 'custom', reason: LARGEST_FITS },
    preventsGrouping: false,
  },
  'deprecated_features.permit.amqp_address_v1': {
    ...inField('permitsAddressV1', trueOrFalse),
    fix: { tries: 'custom', reason: STILL_USED },
    preventsGrouping: false,
  },
  'mqtt.exchange': {
    ...inMqtt('exchange', text('the name of an exchange')),
    fix: 'never',
    preventsGrouping: false,
  },
  'mqtt.prefetch': {
    ...inMqtt('prefetch', positiveInteger),
    fix: {
      tries: 'higher',
      reason: {
        from_zero: 'to limit unacknowledged messages',
        lower: 'to hold fewer unacknowledged messages',
        higher: 'to keep more messages in flight',
        any: 'to balance throughput and redeliveries',
      },
      purpose: 'room',
    },
    preventsGrouping: false,
  },
  'mqtt.durable_queue_type': {
    ...inMqtt('durableQueueType', allow('classic', 'quorum')),
    fix: { tries: 'custom', reason: 'so that they survive a node failure' },
    preventsGrouping: false,
  },
  'mqtt.max_session_expiry_interval_seconds': {
    ...inMqtt(
      'maxSessionExpiryUs',
      orNever({ ...seconds, expected: 'a number of seconds or infinity' }, ['infinity'], 'infinity'),
    ),
    fix: { tries: 'higher', reason: 'so that sessions outlast the fault' },
    preventsGrouping: false,
  },
  'mqtt.max_packet_size_authenticated': {
    ...inMqtt('maxPacketBytes', integer('a number of bytes')),
    fix: { tries: 'custom', reason: LARGEST_FITS },
    preventsGrouping: false,
  },
  'mqtt.mailbox_soft_limit': {
    ...inMqtt('mailboxSoftLimit', zeroForUnlimited),
    fix: { tries: 'higher', reason: 'so that a burst drops no QoS 0 message' },
    preventsGrouping: false,
  },
  'mqtt.retained_message_store_dets_sync_interval': {
    ...inMqtt('retainedSyncUs', milliseconds),
    fix: { tries: 'default', reason: 'to write retained messages sooner' },
    preventsGrouping: false,
  },
  [QUORUM_SIZE.advancedKey]: {
    ...quorumSize,
    file: 'advanced.config',
    since: '3.8.0',
    formerDefaults: [{ before: '3.8.12', value: 5 }],
  },
  channel_operation_timeout: {
    ...inField('channelOperationTimeoutUs', milliseconds, 15_000_000),
    file: 'advanced.config',
    since: '3.6.1',
    formerDefaults: [
      { before: '3.6.1', value: YEAR_MS * 1_000 },
      { before: '3.6.2', value: 5_000_000 },
    ],
    fix: { tries: 'both', reason: either('to outlast a failover', 'to release a blocked channel sooner') },
    preventsGrouping: false,
  },
  dead_letter_worker_publisher_confirm_timeout: {
    ...inField('deadLetterConfirmTimeoutUs', milliseconds),
    file: 'advanced.config',
    fix: { tries: 'both', reason: either('to resend fewer dead letters', 'to resend dead letters sooner') },
    preventsGrouping: false,
  },
} as const satisfies Record<string, BrokerSetting>;

type SettingRows = typeof BROKER_SETTINGS;

/** The keys whose fixes depend on the scenario. */
export type CustomFixKey = {
  [Key in keyof SettingRows]: SettingRows[Key]['fix'] extends { tries: 'custom' } ? Key : never;
}[keyof SettingRows];

/** The fields that a row fills. */
export type RowField = Extract<SettingRows[keyof SettingRows], { field: string }>['field'];

export const settingRows: readonly (readonly [key: string, row: BrokerSetting])[] =
  Object.entries(BROKER_SETTINGS);
export const confRows = new Map(settingRows.filter(([, { file }]) => file === undefined));
export const advancedRows = new Map(settingRows.filter(([, { file }]) => file !== undefined));

export function readSettingDefaults(series: BrokerVersion): Pick<SettingFields, RowField> {
  const entries = settingRows.flatMap(([, { field, defaultIn }]) =>
    field === undefined ? [] : [[field, defaultIn?.(series)]],
  );
  return Object.fromEntries(entries) as Pick<SettingFields, RowField>;
}
