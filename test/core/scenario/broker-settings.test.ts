// Each row of the table of broker settings works from the scenario to the file of a real broker.
import { readdirSync, readFileSync } from 'node:fs';
import { expect, expectTypeOf, test } from 'vitest';
import { parse } from '../../../sim/app/api/index.ts';
import { notModelledYet } from '../../../sim/core/scenario/checks/not-modelled.ts';
import type { SettingFields } from '../../../sim/model/catalog/versions/settings/row.ts';
import { type RowField, settingRows } from '../../../sim/model/catalog/versions/settings/rows.ts';
import { getVersion } from '../../../sim/model/catalog/versions/versions.ts';

const modelled = settingRows.filter(([key]) => !notModelledYet.has(`config ${key}`));

const sources = ['sim/model/world', 'sim/core/engine', 'sim/core/scenario/predictions']
  .flatMap((folder) =>
    readdirSync(folder, { recursive: true, encoding: 'utf8' }).map((file) => `${folder}/${file}`),
  )
  .filter((file) => file.endsWith('.ts'))
  .map((file) => readFileSync(file, 'utf8'));

test('every field has a row', () => {
  type NoKey = 'queueOptions' | 'ignoresPartitions' | 'queuesTimeConsumers' | 'frameMinBytes';
  type SharedByRows = 'wal' | 'mqtt' | 'deniedFeatures' | 'permits';
  type WithOwnReader =
    | 'discovery'
    | 'membershipReconciliation'
    | 'nodeTags'
    | 'memberPlacementTag'
    | 'defaultQueueType';
  type WithoutRow = Exclude<keyof SettingFields, RowField | NoKey | SharedByRows | WithOwnReader>;
  expectTypeOf<never>().toEqualTypeOf<WithoutRow>();
});

test('a run reads the field of every row', () => {
  const code = sources.join('');
  const unread = modelled.filter(([, { field }]) => field !== undefined && !code.includes(field));
  expect(unread.map(([key]) => key)).toEqual([]);
});

/** The alarms cite these under a computed key, which a search of the sources cannot find. */
const CITED_BY_ALARMS = /^(?:vm_memory_high_watermark|disk_free_limit)\.(?:absolute|relative)$/;

/** No record cites these, so `Why` cannot give their line. Cite a new setting instead of adding it here. */
const UNCITED = new Set([
  'channel_max',
  'channel_operation_timeout',
  'cluster_exchange_limit',
  'cluster_name',
  'cluster_queue_limit',
  'dead_letter_worker_publisher_confirm_timeout',
  'deprecated_features.permit.amqp_address_v1',
  'deprecated_features.permit.global_qos',
  'deprecated_features.permit.queue_master_locator',
  'deprecated_features.permit.transient_nonexcl_queues',
  'max_channels_per_connection',
  'max_message_size',
  'mirroring_sync_batch_size',
  'mirroring_sync_max_throughput',
  'mnesia_table_loading_retry_limit',
  'mnesia_table_loading_retry_timeout',
  'mqtt.exchange',
  'mqtt.max_session_expiry_interval_seconds',
  'mqtt.prefetch',
  'mqtt.retained_message_store_dets_sync_interval',
  'queue_leader_locator',
  'queue_master_locator',
  'quorum_cluster_size',
  'quorum_queue.initial_cluster_size',
  'quorum_queue.property_equivalence.relaxed_checks_on_redeclaration',
  'quorum_queue.segment_max_entries',
  'quorum_queue.wal_max_entries',
  'quorum_queue.wal_max_size_bytes',
  'raft.segment_max_entries',
  'raft.wal_max_entries',
  'raft.wal_max_size_bytes',
  'total_memory_available_override_value',
  'vm_memory_high_watermark_paging_ratio',
]);

test('a run cites every setting, apart from the known exceptions', () => {
  const citing = sources
    .map((source) => source.replaceAll(/\/\*[^]*?\*\/|\/\/.*/g, ''))
    .filter((code) => /\bcite\(|\bCitedSettings\b/.test(code))
    .join('');
  const properties = new Set([...citing.matchAll(/[{,]\s+'?([\w.]+)'?:/g)].map(([, key]) => key));
  const uncited = modelled
    .map(([key]) => key)
    .filter((key) => !properties.has(key) && !CITED_BY_ALARMS.test(key));
  expect(
    uncited.filter((key) => !UNCITED.has(key)),
    'call cite() with these keys',
  ).toEqual([]);
  expect(
    [...UNCITED].filter((key) => !uncited.includes(key)),
    'delete these from UNCITED',
  ).toEqual([]);
});

test.each(modelled)('%s is written as it was read', (key, { read, write, file, since = '4.2' }) => {
  const rabbitmq = since.startsWith('4') ? since : '4.2';
  const { defaults } = getVersion(rabbitmq);
  const expected = read('', defaults);
  if (typeof expected !== 'string') throw new Error('an empty value is accepted');
  // The error for a choice ends in one of its values.
  const samples = [0.5, 700, 7, 70_000, true, expected.split(' ').at(-1)!, write(defaults) ?? ''];
  const value = samples.find((each) => typeof read(each, defaults) !== 'string');
  const section = file === undefined ? 'config' : 'advanced_config';
  const [scenario] = parse(JSON.stringify({ name: 'a', rabbitmq, nodes: 1, [section]: { [key]: value } }));
  expect(String(write(scenario!.nodes[0]!.config))).toBe(String(value));
});
