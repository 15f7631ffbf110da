// A run cites the broker setting that takes effect, so that "Why" can give its line.
import { assert, expect, test } from 'vitest';
import { createCluster } from '../../sim/engine/run/create-cluster.ts';
import { runExperiment } from '../../sim/engine/run/experiment.ts';
import { notModelledYet } from '../../sim/scenario/checks/not-modelled.ts';
import { type BROKER_SETTINGS, settingRows } from '../../sim/catalog/versions/settings/rows.ts';
import { settingRead } from '../../sim/world/records/reasons.ts';
import { loadText } from '../simulation.ts';

type SettingKey = keyof typeof BROKER_SETTINGS;

/** A scenario in which the setting takes effect. Each list is YAML without its brackets. */
interface Witness {
  readonly value: number | string;
  readonly rabbitmq?: string;
  readonly nodes?: string;
  readonly queues?: string;
  readonly workloads?: string;
  readonly chaos?: string;
}

const publish = (keys: string): string => `{ name: shop, publish: { start: 1s, messages: 20, ${keys} } }`;
const consume = (keys: string): string => `{ name: till, consume: { ${keys} } }`;
const MQTT = 'protocol: mqtt, topic: t';
const SMALL_NODE = '{ name: a, memory: 1GB, disk: 1GB }';

const witnesses: Partial<Record<SettingKey, Witness>> = {
  heartbeat: { value: 2, workloads: consume('queue: q'), chaos: '{ at: 1s, freeze_client: till }' },
  consumer_timeout: {
    value: 1_000,
    workloads: `${publish('routing_key: q')}, ${consume('queue: q, ack: never')}`,
  },
  consumer_disconnected_timeout: {
    value: 1_000,
    rabbitmq: '4.3',
    nodes: 'a, b, c',
    queues: '{ name: q, type: quorum, arguments: { x-single-active-consumer: true } }',
    workloads: `${publish('routing_key: q')}, ${consume('queue: q, via: c, ack: never')}`,
    chaos: '{ at: 3s, kill: c }',
  },
  'vm_memory_high_watermark.relative': { value: 0.5, nodes: SMALL_NODE, chaos: '{ at: 1s, fill_memory: a }' },
  'vm_memory_high_watermark.absolute': {
    value: '500MB',
    nodes: SMALL_NODE,
    chaos: '{ at: 1s, fill_memory: a }',
  },
  'disk_free_limit.relative': { value: 0.5, nodes: SMALL_NODE, chaos: '{ at: 1s, fill_disk: a }' },
  'disk_free_limit.absolute': { value: '500MB', nodes: SMALL_NODE, chaos: '{ at: 1s, fill_disk: a }' },
  mirroring_sync_max_throughput: {
    value: 1_000,
    rabbitmq: '3.13',
    nodes: 'a, b',
    workloads: '{ name: shop, publish: { routing_key: q, rate: 1000/s, messages: 1200 } }',
    chaos: `{ at: 3s, on: a, rabbitmqctl: 'set_policy ha q ''{"ha-mode":"all","ha-sync-mode":"automatic"}''' }`,
  },
  'cluster_formation.node_cleanup.only_log_warning': {
    value: 'false',
    nodes: 'a, b, c',
    chaos: '{ at: 1s, kill: c }',
  },
  cluster_queue_limit: {
    value: 1,
    chaos: '{ at: 1s, amqp: { queue.declare: { queue: r, durable: true } } }',
  },
  cluster_exchange_limit: { value: 1, chaos: '{ at: 1s, amqp: { exchange.declare: { exchange: x } } }' },
  'stomp.max_frame_size': {
    value: 1_000,
    workloads: publish('protocol: stomp, destination: /amq/queue/q, body: 2kB'),
  },
  'mqtt.durable_queue_type': {
    value: 'classic',
    nodes: 'a, b, c',
    workloads: consume(`${MQTT}, clean_session: false, via: [a, b]`),
    chaos: '{ at: 2s, kill: a }',
  },
  'mqtt.max_packet_size_authenticated': { value: 1_000, workloads: publish(`${MQTT}, body: 2kB`) },
  'mqtt.mailbox_soft_limit': {
    value: 1,
    workloads: `${publish(`${MQTT}, body: 2MB`)}, ${consume(`${MQTT}, qos: 0`)}`,
    chaos: '{ at: 500ms, freeze_client: till }',
  },
};

/** No record cites these, and a citation would change trace hashes. A new setting needs a witness instead. */
const UNCITED: ReadonlySet<string> = new Set<SettingKey>([
  'channel_max',
  'channel_operation_timeout',
  // It only says when the cleanup looks, and the key beside it is cited.
  'cluster_formation.node_cleanup.interval',
  'cluster_name',
  'dead_letter_worker_publisher_confirm_timeout',
  'deprecated_features.permit.amqp_address_v1',
  'deprecated_features.permit.global_qos',
  'deprecated_features.permit.queue_master_locator',
  'deprecated_features.permit.transient_nonexcl_queues',
  'max_channels_per_connection',
  'max_message_size',
  'mirroring_sync_batch_size',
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

function listCitedKeys(section: string, key: string, witness: Witness): readonly string[] {
  const {
    value,
    rabbitmq = '4.2',
    nodes = 'a',
    queues = '{ name: q }',
    workloads = '',
    chaos = '',
  } = witness;
  const text = `name: witness
rabbitmq: "${rabbitmq}"
nodes: [${nodes}]
${section}: { ${key}: ${value} }
queues: [${queues}]
workloads: [${workloads}]
chaos: [${chaos}]
settle: 70s
drain: false`;
  const cited = new Set<string>();
  runExperiment(loadText('witness.yaml', text)[0]!, {
    seed: 1,
    createCluster,
    prepare: ({ journal }) => journal.on(settingRead, (read) => cited.add(journal.text(read.key))),
  });
  return [...cited];
}

const rows = settingRows.filter(([key]) => !UNCITED.has(key) && !notModelledYet.has(`config ${key}`));

test.each(rows)('a run cites %s', (key, { file }) => {
  const witness = witnesses[key as SettingKey];
  assert(witness, `add a scenario in which ${key} takes effect to the witnesses of this file`);
  const cited = listCitedKeys(file === undefined ? 'config' : 'advanced_config', key, witness);
  expect(cited, 'cite the key where it takes effect').toContain(key);
});
