/** For each setting that a record can cite: a small scenario in which a bad value of it does damage. */
import type { CitableSetting, repairs } from '../../sim/catalog/rules/repairs.ts';

export interface PlantedValue {
  /** The scenario without its name. */
  readonly text: string;
  /** Part of the override that repairs it. By default: the key, followed by `=`. */
  readonly change?: string;
}

/** The settings that advice may change. The others describe the workload. */
export type ChangeableSetting = {
  [Key in CitableSetting]: (typeof repairs)[Key] extends 'given' ? never : Key;
}[CitableSetting];

interface Parts {
  readonly rabbitmq?: string;
  readonly nodes?: string;
  /** Further keys of the queue `q`. */
  readonly queue?: string;
  /** Replaces the list of queues. */
  readonly queues?: string;
  readonly publish?: string;
  /** Null: nobody consumes. */
  readonly consume?: string | null;
  /** Replaces both clients. */
  readonly workloads?: string;
  readonly chaos?: string;
  /** Further lines of the file. */
  readonly more?: string;
  readonly change?: string;
}

const STEADY = 'rate: 1/s, stop: 30s, confirms: true';
const RESENDING = `${STEADY}, republish_unconfirmed: true`;
const FEW = 'messages: 5, confirms: true';
const MQTT = 'protocol: mqtt, topic: t, qos: 1';
const THREE = 'a, b, c';
const SMALL_NODE = '{ name: a, memory: 1GB, disk: 1GB }';

function plant(parts: Parts): PlantedValue {
  const { rabbitmq = '4.2', nodes = 'a', queue = '', publish = STEADY, consume = 'prefetch: 10' } = parts;
  const consumer = consume === null ? '' : `{ name: till, consume: { queue: q, ${consume} } }`;
  const clients = `{ name: shop, publish: { routing_key: q, ${publish} } }, ${consumer}`;
  const text = `rabbitmq: "${rabbitmq}"
nodes: [${nodes}]
queues: [${parts.queues ?? `{ name: q, ${queue} }`}]
workloads: [${parts.workloads ?? clients}]
chaos: [${parts.chaos ?? ''}]
${parts.more ?? ''}`;
  return { text, ...(parts.change !== undefined && { change: parts.change }) };
}

const mirror = (keys: string): string =>
  `policies: [{ name: ha, pattern: ^q$, definition: { ha-mode: all, ${keys} } }]`;
const limitQueue = (limits: string): PlantedValue =>
  plant({ queue: `arguments: { ${limits} }`, consume: 'prefetch: 10, start: 20s' });
const mqtt = (publish: string, consume: string): string =>
  `{ name: shop, publish: { ${MQTT}, start: 2s, ${publish} } }, { name: till, consume: { ${MQTT}, ${consume} } }`;
const proxy = (keys: string): string => `proxies: [{ name: lb, ${keys} }]`;

/** The mirror on `b` restarts, and lacks the backlog when the leader goes. */
const staleMirror = (keys: string, ending: string): Parts => ({
  rabbitmq: '3.13',
  nodes: 'a, b',
  publish: FEW,
  consume: 'via: b, prefetch: 10, start: 40s',
  chaos: `{ at: 5s, kill: b, for: 5s }, { at: 30s, ${ending} }`,
  more: mirror(keys),
});

const shovel = (keys: string, chaos: string): PlantedValue =>
  plant({
    nodes: '{ name: a, cluster: east }, { name: b, cluster: west }',
    queues: '{ name: q, cluster: east }, { name: r, cluster: west }',
    workloads: `{ name: shop, publish: { routing_key: q, via: a, rate: 5/s, stop: 30s, confirms: true } }, { name: till, consume: { queue: r, via: b } }`,
    chaos,
    more: `parameters:
  - { component: shovel, name: s, cluster: east, value: { src-uri: "amqp://a", src-queue: q, dest-uri: "amqp://b", dest-queue: r, ${keys} } }`,
  });

const smallBatches = plant({
  consume: 'prefetch: 2, batch: { size: 10, timeout: 5m }',
  change: 'prefetch=20',
});

export const badValues: Readonly<Record<ChangeableSetting, PlantedValue>> = {
  cluster_partition_handling: plant({
    rabbitmq: '3.13',
    nodes: THREE,
    chaos: '{ at: 5s, partition: [c], for: 30s }',
    more: 'net_ticktime: 12s\ncluster_partition_handling: ignore',
  }),
  net_ticktime: plant({
    rabbitmq: '3.13',
    nodes: THREE,
    queue: 'type: quorum, declare_on: c',
    consume: 'via: [c, a], prefetch: 10, heartbeat: 10s, processing_time: 900ms',
    chaos: '{ at: 5s, power_off: c }',
    more: 'net_ticktime: 10m',
  }),
  consumer_timeout: plant({
    rabbitmq: '3.13',
    publish: 'messages: 2, confirms: true',
    consume: 'client: java, prefetch: 1, processing_time: 3m',
    more: 'config: { consumer_timeout: 10000 }',
  }),
  consumer_disconnected_timeout: plant({
    rabbitmq: '4.3',
    nodes: THREE,
    queue: 'type: quorum, arguments: { x-single-active-consumer: true }',
    consume: 'prefetch: 10, via: [c, a, b]',
    chaos: '{ at: 5s, kill: c }',
    more: 'config: { consumer_disconnected_timeout: 600000 }\nsettle: 15m',
  }),
  'vm_memory_high_watermark.relative': plant({
    nodes: SMALL_NODE,
    more: 'config: { vm_memory_high_watermark.relative: 0.01 }',
  }),
  'vm_memory_high_watermark.absolute': plant({
    nodes: SMALL_NODE,
    more: 'config: { vm_memory_high_watermark.absolute: 10MB }',
  }),
  'disk_free_limit.relative': plant({
    nodes: '{ name: a, memory: 8GB, disk: 10GB }',
    more: 'config: { disk_free_limit.relative: 2 }',
  }),
  'disk_free_limit.absolute': plant({ nodes: SMALL_NODE, more: 'config: { disk_free_limit.absolute: 2GB }' }),
  mirroring_sync_max_throughput: plant({
    rabbitmq: '3.13',
    nodes: 'a, b',
    publish: 'rate: 50/s, stop: 40s, confirms: true, body: 1kB',
    consume: 'start: 40s, prefetch: 100',
    chaos: '{ at: 25s, kill: b, for: 1s }',
    more: `config: { mirroring_sync_max_throughput: 10000 }\n${mirror('ha-sync-mode: automatic, ha-sync-batch-size: 100')}`,
  }),
  'cluster_formation.node_cleanup.only_log_warning': plant({
    nodes: THREE,
    publish: FEW,
    consume: 'start: 100s',
    chaos: '{ at: 10s, kill: a, for: 70s }',
    more: 'config: { cluster_formation.node_cleanup.only_log_warning: false }',
  }),
  cluster_queue_limit: plant({
    workloads: '{ name: till, consume: { queue: r, declare: { exclusive: true } } }',
    more: 'config: { cluster_queue_limit: 1 }',
  }),
  cluster_exchange_limit: plant({
    workloads: `{ name: shop, publish: { routing_key: q, ${FEW} } }, { name: till, consume: { client: nestjs, queue: q, settings: { exchange: y, wildcards: true } } }`,
    more: 'config: { cluster_exchange_limit: 1 }',
  }),
  default_queue_type: plant({
    rabbitmq: '3.13',
    queues: '',
    workloads: mqtt('messages: 5', 'clean_session: true'),
    more: 'config: { default_queue_type: quorum }',
    change: 'clean_session=false',
  }),
  'stomp.max_frame_size': plant({
    workloads: `{ name: shop, publish: { protocol: stomp, destination: /amq/queue/q, messages: 3, body: 2kB } }, { name: till, consume: { queue: q } }`,
    more: 'config: { stomp.max_frame_size: 1000 }',
  }),
  'mqtt.durable_queue_type': plant({
    nodes: THREE,
    queues: '',
    workloads: mqtt('via: b, rate: 1/s, stop: 30s', 'clean_session: false, via: [a, b]'),
    chaos: '{ at: 5s, kill: a }',
  }),
  'mqtt.mailbox_soft_limit': plant({
    queues: '',
    workloads: `{ name: shop, publish: { ${MQTT}, start: 1s, messages: 20, body: 2MB } }, { name: till, consume: { protocol: mqtt, topic: t, qos: 0 } }`,
    chaos: '{ at: 500ms, freeze_client: till, for: 10s }',
    more: 'config: { mqtt.mailbox_soft_limit: 1 }',
  }),
  'mqtt.max_packet_size_authenticated': plant({
    queues: '',
    workloads: mqtt('messages: 3, body: 2kB', 'clean_session: true'),
    more: 'config: { mqtt.max_packet_size_authenticated: 1000 }',
  }),

  type: plant({ nodes: THREE, queue: 'declare_on: c', chaos: '{ at: 5s, kill: c }' }),
  'x-queue-type': plant({
    rabbitmq: '3.13',
    nodes: THREE,
    queue: 'declare_on: c, arguments: { x-queue-type: classic }',
    workloads: `{ name: shop, publish: { routing_key: q, ${RESENDING} } }, { name: till, consume: { protocol: amqp10, address: /amq/queue/q, credit: 10 } }`,
    chaos: '{ at: 5s, kill: c, for: 10s }',
    more: mirror('ha-sync-mode: automatic'),
  }),
  durable: plant({
    queue: 'durable: false',
    publish: FEW,
    consume: 'start: 30s',
    chaos: '{ at: 5s, rolling_restart: [a] }',
  }),
  auto_delete: plant({ queue: 'auto_delete: true', chaos: '{ at: 5s, restart_client: till }' }),
  exclusive: plant({
    queues: '',
    workloads: mqtt('rate: 1/s, stop: 20s', 'clean_session: true'),
    chaos: '{ at: 5s, restart_client: till }',
    change: 'clean_session=false',
  }),
  'x-expires': plant({ queue: 'arguments: { x-expires: 5000 }', publish: FEW, consume: 'start: 20s' }),
  'x-message-ttl': limitQueue('x-message-ttl: 5000'),
  'x-max-length': limitQueue('x-max-length: 5'),
  'x-max-length-bytes': limitQueue('x-max-length-bytes: 500'),
  'x-overflow': { ...limitQueue('x-max-length: 5, x-overflow: drop-head'), change: 'x-max-length=' },
  'x-delivery-limit': plant({
    queue: 'type: quorum, arguments: { x-delivery-limit: 1 }',
    consume: 'prefetch: 10, processing_time: 3s',
    chaos: '{ at: 10s, crash: till, for: 1s }, { at: 12s, crash: till, for: 1s }',
    change: 'dead-letter-exchange',
  }),
  'x-dead-letter-exchange': plant({
    queues: '{ name: q, arguments: { x-dead-letter-exchange: faild } }, { name: dead }',
    consume: 'prefetch: 1, poison: 20%',
    more: 'exchanges: [{ name: failed, type: fanout }]\nbindings: [{ source: failed, destination: dead }]',
    change: 'x-dead-letter-exchange=failed',
  }),
  'x-consumer-timeout': plant({
    rabbitmq: '3.13',
    queue: 'arguments: { x-consumer-timeout: 10000 }',
    publish: 'messages: 2, confirms: true',
    consume: 'client: java, prefetch: 1, processing_time: 3m',
  }),
  'ha-sync-mode': plant(staleMirror('ha-sync-mode: manual', 'rabbitmqctl: stop_app, on: a')),
  'ha-promote-on-failure': plant(staleMirror('ha-promote-on-failure: always', 'kill: a, for: 5s')),
  'ha-promote-on-shutdown': plant({
    ...staleMirror('ha-promote-on-shutdown: when-synced', 'rabbitmqctl: stop_app, on: a'),
    change: 'ha-sync-mode=automatic',
  }),

  options: plant({
    publish: 'rate: 1/m, stop: 4m',
    consume: 'via: lb, heartbeat: 0s, client: pika, reconnect: never',
    more: proxy('options: [timeout client 40s, timeout server 40s]'),
  }),
  servers: plant({
    nodes: THREE,
    queue: 'type: quorum',
    consume: 'via: lb, prefetch: 10',
    chaos: '{ at: 5s, kill: c }',
    more: proxy('servers: [c]'),
  }),
  idle_timeout: plant({
    publish: 'rate: 0.01/s, stop: 6m, heartbeat: 0s',
    consume: 'prefetch: 10, heartbeat: 10s',
    more: 'links: [{ between: all, clients: { idle_timeout: 50s } }]',
    change: 'heartbeat=',
  }),
  'ack-mode': shovel('ack-mode: no-ack', '{ at: 5s, power_off: b, for: 10s }'),
  'reconnect-delay': shovel('reconnect-delay: 0', '{ at: 5s, kill: b, for: 5s }'),
  'resource-cleanup-mode': plant({
    nodes: '{ name: a, cluster: east }, { name: b, cluster: west }',
    queues: '{ name: q, cluster: west }',
    workloads: `{ name: shop, publish: { exchange: x, via: a, start: 2s, ${STEADY} } }, { name: till, consume: { queue: q, via: b } }`,
    chaos: '{ at: 10s, rabbitmqctl: stop_app, on: b }, { at: 17s, rabbitmqctl: start_app, on: b }',
    more: `exchanges: [{ name: x, type: fanout, cluster: [east, west] }]
bindings: [{ source: x, destination: q, cluster: west }]
policies: [{ name: f, pattern: ^x$, definition: { federation-upstream: east }, cluster: west }]
parameters: [{ component: federation-upstream, name: east, cluster: west, value: { uri: "amqp://a" } }]`,
  }),

  via: plant({ nodes: THREE, queue: 'type: quorum', consume: 'via: c', chaos: '{ at: 5s, kill: c }' }),
  heartbeat: plant({
    nodes: THREE,
    queue: 'type: quorum',
    consume: 'via: [c, a, b], heartbeat: 5m',
    chaos: '{ at: 5s, power_off: c }',
  }),
  keepalive: plant({
    queues: '',
    workloads: mqtt('messages: 20', 'clean_session: false, keepalive: 2s, processing_time: 3s'),
  }),
  connection_timeout: plant({
    nodes: THREE,
    queue: 'type: quorum',
    consume: 'via: [c, a, b], start: 10s, connection_timeout: never',
    chaos: '{ at: 5s, power_off: c }',
  }),
  reconnect: plant({ consume: 'reconnect: never', chaos: '{ at: 5s, kill_client: till }' }),
  reconnect_when_refused: plant({
    rabbitmq: '3.13',
    nodes: THREE,
    queues: '',
    workloads: mqtt(
      'via: b, rate: 1/s, stop: 30s',
      'clean_session: false, via: [a, c], reconnect_when_refused: false',
    ),
    chaos: '{ at: 10s, rabbitmqctl: stop, on: a }, { at: 15s, start: a }',
  }),
  reopen_channels: plant({
    consume: 'client: java, resubscribe: true, prefetch: 10',
    nodes: 'a, b',
    queue: 'declare_on: b',
    chaos: '{ at: 5s, rolling_restart: [b], downtime: 20s }',
  }),
  supervisor: plant({ consume: 'client: symfony', chaos: '{ at: 5s, kill: a, for: 5s }' }),
  'supervisor.delay': plant({
    consume: 'client: symfony, supervisor: { delay: 5m }',
    chaos: '{ at: 5s, kill_client: till }',
  }),
  'supervisor.max_restarts': plant({
    consume: 'client: symfony, supervisor: { delay: 1s, max_restarts: 2 }',
    chaos: '{ at: 5s, kill: a, for: 10s }',
  }),
  protocol: plant({
    queue: 'arguments: { x-max-length: 2, x-overflow: reject-publish }',
    workloads: `{ name: shop, publish: { ${MQTT}, rate: 1/s, stop: 30s, max_in_flight: 2 } }, { name: till, consume: { queue: q, start: 10s } }`,
    more: 'bindings: [{ source: amq.topic, destination: q, routing_key: t }]',
  }),
  clean_session: plant({
    nodes: THREE,
    queue: 'type: quorum, declare_on: c',
    workloads: `{ name: shop, publish: { protocol: mqtt5, topic: t, clean_session: false, session_expiry: 1h, keepalive: 5s, via: [a, b], rate: 2/s, start: 2s, stop: 40s } }, { name: till, consume: { queue: q, via: c } }`,
    chaos: '{ at: 10s, power_off: a }',
    more: 'bindings: [{ source: amq.topic, destination: q, routing_key: t }]',
  }),

  confirms: plant({ publish: 'rate: 5/s, stop: 30s', chaos: '{ at: 5s, power_off: a, for: 10s }' }),
  republish_unconfirmed: plant({
    publish: 'rate: 5/s, stop: 30s, confirms: true, republish_unconfirmed: true, confirm_timeout: 2s',
    chaos: '{ at: 5s, freeze: a, for: 15s }',
    change: 'dedupe=',
  }),
  republish_nacked: plant({
    queue: 'arguments: { x-max-length: 2, x-overflow: reject-publish }',
    publish: `${RESENDING}, republish_nacked: false`,
    consume: 'start: 15s',
  }),
  buffer: plant({
    publish: 'rate: 5/s, stop: 30s, confirms: true, buffer: outbox, confirm_timeout: 2s',
    chaos: '{ at: 5s, freeze: a, for: 15s }',
    change: 'dedupe=',
  }),
  persistent: plant({
    publish: `${FEW}, persistent: false`,
    consume: 'start: 30s',
    chaos: '{ at: 5s, rolling_restart: [a] }',
  }),
  expiration: plant({ publish: `${FEW}, expiration: 5s`, consume: 'start: 20s' }),
  max_in_flight: plant({
    publish: 'rate: 20/s, stop: 20s, confirms: true, max_in_flight: 1',
    more: 'links: [{ between: all, clients: { latency: 100ms } }]',
  }),
  'publish.own_connection': plant({
    queues: '{ name: q }, { name: r }',
    workloads: `{ name: shop, publish: { routing_key: q, messages: 20, confirms: true } }, { name: saw, service: { queue: q, prefetch: 10, processing_time: 1s, publish: { routing_key: r, own_connection: true } } }, { name: till, consume: { queue: r } }`,
    chaos: '{ at: 5s, fill_memory: a, for: 9s }, { at: 12s, kill: a, for: 5s }',
    change: 'saw.service.publish.confirms=true',
  }),

  ack: plant({ consume: 'ack: auto, processing_time: 2s', chaos: '{ at: 10s, restart_client: till }' }),
  frame_max: plant({ consume: 'prefetch: 10, frame_max: 4096B' }),
  acks_on_new_channel: plant({
    consume: 'prefetch: 1, processing_time: 4s, acks_on_new_channel: true',
    chaos: '{ at: 6s, kill_client: till }',
  }),
  prefetch: plant({
    rabbitmq: '3.13',
    publish: 'messages: 12, confirms: true',
    consume: 'client: java, processing_time: 4m',
    more: 'settle: 1h',
    change: 'prefetch=1 ',
  }),
  global_prefetch: plant({
    rabbitmq: '3.13',
    consume: 'global_prefetch: 2, poison: 20%, refuse_with: nothing',
    change: 'refuse_with=',
  }),
  'batch.size': smallBatches,
  'batch.timeout': smallBatches,
  blocks_heartbeats: plant({
    publish: 'messages: 2, confirms: true',
    consume: 'prefetch: 1, heartbeat: 10s, processing_time: 1m, blocks_heartbeats: true',
  }),
  resubscribe: plant({
    nodes: 'a, b',
    queue: 'declare_on: b',
    consume: 'resubscribe: false',
    chaos: '{ at: 5s, rolling_restart: [b] }',
  }),
  track_offset: plant({ queue: 'type: stream', chaos: '{ at: 5s, restart_client: till }' }),
  shutdown: plant({
    consume: 'prefetch: 10, processing_time: 900ms',
    chaos: '{ at: 10500ms, restart_client: till }',
    more: 'expect: { messages: { redelivered: 0 } }',
  }),
  time_limit: plant({
    publish: 'messages: 3',
    consume: 'client: celery, processing_time: 10s, settings: { task_time_limit: 5 }',
  }),

  requeue: plant({ publish: FEW, consume: 'prefetch: 1, poison: 40%, requeue: true, processing_time: 1s' }),
  refuse_with: plant({ consume: 'prefetch: 2, poison: 20%, refuse_with: nothing' }),
  error_queue_needs_dependency: plant({
    consume: 'prefetch: 10, error_queue: failed, error_queue_needs_dependency: true',
    chaos: '{ at: 5s, dependency_down: till, for: 5m }',
  }),
  retry: plant({ chaos: '{ at: 5s, dependency_down: till, for: 5s }' }),
  'retry.attempts': plant({
    consume: 'prefetch: 10, fail_first: 3, retry: { attempts: 2, delay: 100ms }',
    publish: FEW,
  }),
  'retry.delay': plant({
    consume: 'prefetch: 10, retry: { attempts: 20, delay: 10ms }',
    chaos: '{ at: 5s, dependency_down: till, for: 5s }',
    change: 'retry.multiplier=',
  }),
  'retry.counter': plant({
    queues: `{ name: q }, { name: later, arguments: { x-message-ttl: 2000, x-dead-letter-exchange: "", x-dead-letter-routing-key: q } }`,
    publish: FEW,
    consume:
      'prefetch: 1, poison: 40%, error_queue: failed, retry: { attempts: 3, queue: later, counter: x-death }',
  }),
};
