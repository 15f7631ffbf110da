/**
 * What people write who know RabbitMQ but not the scenario language, and what they may mean. Nothing here is offered
 * unless it is valid in the user's scenario.
 *
 * A meaning lists forms, separated by ` | `, that replace the key. `$` is its value, and `$KEY` that of a sibling,
 * which is replaced too. `KEY` alone is short for `KEY: $`, and then for an example of that key. `../` leads to the
 * enclosing map. Capitals are names, as in `examples.ts`. A comment says what the form does,
 * where the description of its key does not. A comment after `~` instead of `#` says how a key differs that is only
 * related.
 */

/** The meanings of keys, which are separated by spaces. Case and word separators do not count. */
type Guesses = Readonly<Record<string, readonly string[]>>;

const TOP_LEVEL: Guesses = {
  'clients applications apps': ['workloads'],
  'faults failures events steps timeline': ['chaos'],
  'assert assertions expectations checks': ['expect'],
  'title scenario': ['name'],
  'version rabbitmq_version': ['rabbitmq'],
  khepri: ['metadata_store: khepri'],
  policy: ['policies | policies: [$]'],
  'partition_handling partition_strategy strategy': ['cluster_partition_handling'],
  network: ['links | links: [$]'],
  latency: ['links: [{ latency: $ }]'],
  'load_balancer load_balancers lb haproxy proxy': ['proxies | proxies: [$]'],
  'conf rabbitmq_conf settings configuration': ['config'],
  vm_memory_high_watermark: [
    'config: { vm_memory_high_watermark.relative: $ } | config: { vm_memory_high_watermark.absolute: $ }',
  ],
  disk_free_limit: ['config: { disk_free_limit.absolute: $ }'],
};

const CONFIG: Guesses = {
  vm_memory_high_watermark: ['vm_memory_high_watermark.relative: $ | vm_memory_high_watermark.absolute: $'],
  disk_free_limit: [
    'disk_free_limit.absolute: $ # a size',
    'disk_free_limit.relative: $ # a multiple of the memory',
  ],
};

const toArgument = (name: string, example: string): string =>
  `arguments: { ${name}: $ } | arguments: { ${name}: ${example} }`;

const QUEUE: Guesses = {
  'replicas replication_factor initial_group_size': [toArgument('x-quorum-initial-group-size', '3')],
  'ttl message_ttl': [`${toArgument('x-message-ttl', '30000')} # in milliseconds`],
  'dlx dead_letter_exchange': ['arguments: { x-dead-letter-exchange: $ }'],
  'dlq dead_letter_queue': ['arguments: { x-dead-letter-exchange: "", x-dead-letter-routing-key: $ }'],
  lazy: ['arguments: { x-queue-mode: lazy } # a lazy classic queue'],
  args: ['arguments'],
  queue_type: ['type'],
  'node leader master on': ['declare_on'],
  'messages depth initial_messages': ['backlog'],
};

const CLIENT: Guesses = {
  'node nodes host hosts connect connect_to proxy addresses': ['via'],
  'library framework': ['client'],
  virtual_host: ['vhost'],
  'username login': ['user'],
  'requested_heartbeat heartbeat_timeout': ['heartbeat'],
  'until end': ['stop'],
  'duration for': ['stop ~ counts from the start of the run, not of the client'],
  'reconnect_delay reconnect_interval recovery_interval network_recovery_interval': ['reconnect'],
  'instances replicas clients connections devices': ['../count'],
};

const PUBLISHER: Guesses = {
  ...CLIENT,
  count: ['messages', '../count # the number of publishers'],
  'total limit': ['messages'],
  'queue key': ['routing_key # with the default exchange, the name of the queue'],
  'size message_size payload payload_size body_size': ['body'],
  'ttl message_ttl': ['expiration'],
  durable: ['persistent'],
  'max_unconfirmed max_outstanding outstanding confirm_window window': [
    'max_in_flight | max_in_flight: $, confirms: true',
  ],
  'on_return returns': ['mandatory ~ returned messages are counted, but not sent again'],
  outbox: ['buffer: outbox | buffer: outbox, confirms: true'],
  'tx transactional transactions': ['transaction'],
  'retry retries max_retries resend republish retry_unconfirmed retry_on_nack on_nack': [
    'republish_unconfirmed | republish_unconfirmed: $, confirms: true | republish_unconfirmed: true, confirms: true',
  ],
  'interval every': ['rate'],
  timeout: ['confirm_timeout | confirm_timeout: $, confirms: true', 'connection_timeout'],
};

const CONSUMER: Guesses = {
  ...CLIENT,
  'count consumers workers': ['../count # the number of consumers, each with a connection', 'concurrency'],
  'processing process_time processing_delay work work_time handler_time': ['processing_time'],
  'delay latency ack_delay ack_after rate': [
    'processing_time: $ | processing_time: 100ms ~ how long each message occupies the handler before it is acknowledged',
  ],
  'batch batch_size': ['batch: { size: $ } # the handler processes that many messages together'],
  'fail_rate failure_rate error_rate reject_rate nack_rate failures errors reject nack': [
    'fail # the share of deliveries that fail, so a retry may succeed',
    'poison # the share of messages that fail every time',
  ],
  'on_failure on_error on_fail': ['refuse_with # how a message is failed', 'requeue'],
  'retries max_retries': [
    'retry: { attempts: $ } | retry ~ attempts include the first, so add one; the handler retries without requeueing',
  ],
  'retry max_attempts attempts': [
    'retry: $ | retry: { attempts: $ } | retry: { attempts: 3, delay: 1s } # attempts include the first',
  ],
  'retry_delay backoff': ['retry: { delay: $ } | retry: { attempts: 3, delay: 1s }'],
  'threads parallelism dispatch_concurrency': ['concurrency'],
  on_cancel: ['resubscribe'],
  'timeout handler_timeout processing_timeout': [
    'time_limit ~ the client fails the attempt; the limit of the broker is consumer_timeout under "config"',
  ],
  'requeue_rejected default_requeue_rejected': ['requeue'],
  'qos basic_qos': ['prefetch: $'],
  'idempotent deduplicate dedup': ['dedupe'],
  'ack_mode acks manual_ack': ['ack | ack: manual'],
  'subscribe filter': ['topic'],
  'priority consumer_priority': ['arguments: { x-priority: $ }'],
  'offset stream_offset': ['arguments: { x-stream-offset: $ }'],
};

const onLink = (verb: string, key: string): string =>
  [
    `${verb}: { between: $between, ${key}: $ }`,
    `${verb}: { from: $from, to: $to, ${key}: $ }`,
    `${verb}: { between: $, ${key}: $${key} }`,
    verb,
  ].join(' | ');

const [DELAY, DROP, THROTTLE] = [
  onLink('delay', 'latency'),
  onLink('drop', 'loss'),
  onLink('throttle', 'bandwidth'),
];
const KILL = 'kill # the broker crashes';
const KILL_CLIENT =
  'kill_client ~ kills its process; the client comes back unless its workload has reconnect: never';
const CRASH_CLIENT =
  'restart_client: $, grace: 0s, downtime: $for # the client crashes, and stays down that long';
const CRASH_WITH_DOWNTIME =
  'restart_client: $kill_client, grace: 0s, downtime: $ # the client crashes, and stays down that long';
const RESTART_CLIENT =
  'restart_client | restart_client: $, downtime: $for # the client stops gracefully, and starts again after its downtime';
const STOP_CLIENT =
  'restart_client | restart_client: $, downtime: $for ~ the client starts again; to stop it for good, give its workload a "stop" time';
const RESTART_NODE =
  'rolling_restart: $ | rolling_restart: $, downtime: $for | rolling_restart # a graceful stop and start';

const STEP: Guesses = {
  'duration lasting': ['for', 'downtime'],
  for: ['downtime: $', CRASH_WITH_DOWNTIME],
  downtime: ['for: $', CRASH_WITH_DOWNTIME],
  rabbitmqctl: [
    'rabbitmq-upgrade: $',
    'rabbitmq-queues: $',
    'rabbitmq-streams: $',
    'rabbitmq-diagnostics: $',
  ],
  'time when': ['at'],
  'times count': ['repeat'],
  'period interval wait gap stagger': ['every', 'pause'],
  'version target_version to_version': ['to'],
  node: ['on'],
  'isolate split netsplit network_partition': ['partition | partition: [$]'],
  'link slow_link slow slow_network network degrade netem': [DELAY, DROP, THROTTLE],
  'latency delay lag': [DELAY],
  'loss packet_loss drop': [DROP],
  'bandwidth throttle': [THROTTLE],
  kill: [KILL_CLIENT, CRASH_CLIENT, 'kill: { node_of: $ } # the broker that it is connected to crashes'],
  'crash fail': [KILL, 'power_off # its host goes down', KILL_CLIENT, CRASH_CLIENT],
  'kill_node crash_node': [KILL],
  'crash_client client_crash crash_consumer consumer_crash kill_consumer kill_publisher kill_workload': [
    KILL_CLIENT,
    CRASH_CLIENT,
  ],
  'stop shutdown stop_node': [`rabbitmqctl: stop, on: $ # a graceful stop`, RESTART_NODE, STOP_CLIENT],
  'restart reboot restart_node': [RESTART_NODE, RESTART_CLIENT],
  'systemctl service rabbitmq_server': [
    'rolling_restart: [NODE]',
    'rabbitmqctl: stop, on: NODE',
    'start: NODE',
  ],
  'restart_consumer restart_publisher': [RESTART_CLIENT],
  'stop_client stop_consumer cancel_consumer': [STOP_CLIENT],
  'pause_consumer pause_client': [STOP_CLIENT, 'freeze_client'],
  'pause hang freeze': ['freeze', 'freeze_client'],
  disconnect: [
    'partition: [$] # from the other nodes',
    'cut_clients # from its clients',
    'reset_client # its process goes on',
    'half_open # the broker does not notice',
  ],
  'memory_alarm memory memory_pressure': ['fill_memory'],
  'disk_alarm disk_full disk': ['fill_disk'],
  alarm: ['fill_memory', 'fill_disk'].map((verb) => `${verb}: $node | ${verb}: $on | ${verb}`),
  'upgrade rolling_upgrade': ['upgrade: [NODES], to: $ | upgrade: $, to: $to'],
  'drain maintenance': ['rabbitmq-upgrade: drain, on: $ # maintenance mode'],
  'undrain end_maintenance': ['rabbitmq-upgrade: revive, on: $ # ends maintenance mode'],
  'kill_proxy kill_lb': ['kill'],
  purge: ['amqp: { queue.purge: { queue: $ } }'],
  delete_exchange: ['amqp: { exchange.delete: { exchange: $ } }'],
  'remove_policy delete_policy': ['rabbitmqctl: clear_policy $'],
  'delete_pod kill_pod': ['kubectl: delete pod $ | kubectl: delete pod NODE'],
  'drain_node evict evict_pod': ['kubectl: drain $ | kubectl: drain WORKER'],
  'rollout rollout_restart': ['kubectl: rollout restart statefulset/SERVICE'],
};

const LINK: Guesses = {
  'nodes link': ['between'],
  'delay by': ['latency'],
  'packet_loss drop percent': ['loss'],
  'speed rate limit': ['bandwidth', 'loss: $'],
};

export const GUESSES: Readonly<Record<string, Guesses>> = {
  '': TOP_LEVEL,
  config: CONFIG,
  'nodes.config': CONFIG,
  nodes: {
    'memory memory_limit': ['resources: { limits: { memory: $ } }'],
    'disk storage': ['persistence: { storage: $ } | volumes: $'],
    pdb: ['podDisruptionBudget'],
  },
  queues: QUEUE,
  exchanges: { args: ['arguments'], kind: ['type'] },
  bindings: {
    from: ['source'],
    to: ['destination'],
    'key pattern': ['routing_key'],
    'args headers': ['arguments'],
  },
  proxies: {
    'nodes backends backend targets upstreams': ['servers'],
    'algorithm strategy': ['balance'],
    'health_check healthcheck': ['check'],
    check_interval: ['check: { inter: $ }'],
    'timeout idle_timeout': ['options: [timeout client $, timeout server $] | options'],
    'timeout_client client_timeout': ['options: [timeout client $]'],
    'timeout_server server_timeout': ['options: [timeout server $]'],
  },
  'proxies.check': { interval: ['inter'] },
  workloads: {
    'subscribe consumer': ['consume'],
    'produce producer publisher': ['publish'],
    'instances replicas clients devices': ['count'],
  },
  'workloads.publish': PUBLISHER,
  'workloads.service.publish': PUBLISHER,
  'workloads.rpc': CLIENT,
  'workloads.get': CLIENT,
  ...Object.fromEntries(
    ['workloads.consume', 'workloads.service'].flatMap((section): [string, Guesses][] => [
      [section, CONSUMER],
      [
        `${section}.retry`,
        {
          'max max_attempts count times limit': ['attempts # including the first'],
          'max_retries retries': ['attempts ~ includes the first attempt, so add one'],
          'backoff interval wait': ['delay', 'multiplier'],
        },
      ],
    ]),
  ),
  chaos: STEP,
  'chaos.slow_disk': { 'latency delay fsync_latency': ['fsync'], on: ['node'] },
  ...Object.fromEntries(
    ['links', 'chaos.delay', 'chaos.drop', 'chaos.throttle'].map((section) => [section, LINK]),
  ),
  expect: {
    'downtime unavailable max_outage max_downtime longest_outage': ['outage: { max: $ } | outage'],
    'loss no_loss no_message_loss messages_lost lost_messages': ['lost'],
    blocked: [
      'outage ~ how long clients waited, for any reason',
      'refused ~ how many messages were not sent, for any reason',
    ],
    latency: [
      'availability: { end_to_end_latency_p99: $ } # from publish to delivery',
      'availability: { confirm_latency_p99: $ } # from publish to confirm',
    ],
    'processed consumed': [
      'processed: $ # messages that were processed',
      'messages: { acked: $ } # acknowledgements',
    ],
    'recovery_time failover_time': [
      'outage: { max: $ } | outage ~ the longest wait of a client, including its reconnect delay',
    ],
    redeliveries: ['messages: { redelivered: $ }'],
    'dlq dead_letters': ['parked', 'messages: { dead_lettered: $ } # messages that the broker dead-lettered'],
    max_lost: ['lost: { max: $ }'],
    max_duplicates: ['duplicates: { max: $ }'],
    'no_duplicates duplicated': ['duplicates'],
    'state healthy recovered recovers': ['ends'],
  },
};
