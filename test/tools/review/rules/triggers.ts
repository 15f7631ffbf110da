/** A sound cluster in each kind of input, and the changes to it that trigger each rule. */
import { stringify } from 'yaml';
import type { DataMap } from '../../../../sim/core/scenario/text/document.ts';
import type { ManagementSnapshot } from '../../../../sim/tools/review/readers/management/snapshot.ts';
import type { RiskRuleId } from '../../../../sim/tools/review/rules/catalog/index.ts';
import {
  buildSnapshot,
  exchange,
  node,
  NODES,
  queue,
  type SnapshotClient,
  type SnapshotParts,
  stats,
} from '../readers/management/snapshots.ts';
import { compose, type Files } from '../readers/project/repository.ts';

export interface RuleInputs {
  readonly scenario?: DataMap;
  readonly files?: Files;
  readonly running?: ManagementSnapshot;
}

type QueueRow = DataMap & { readonly name: string; readonly arguments: DataMap };
type TopologyRows = { readonly queues?: readonly QueueRow[] } & Partial<
  Record<'exchanges' | 'bindings' | 'policies' | 'parameters', readonly DataMap[]>
>;

const HOSTS = ['mq1', 'mq2', 'mq3'];
const QUORUM = { 'x-queue-type': 'quorum' };
const declare = (name: string, table: DataMap = {}, fields: DataMap = {}): QueueRow => ({
  name,
  vhost: '/',
  durable: true,
  arguments: table,
  ...fields,
});
const JOBS = declare('jobs', { ...QUORUM, 'x-delivery-limit': -1 });
const setPolicy = (name: string, pattern: string, definition: DataMap, priority = 0) => ({
  name,
  vhost: '/',
  pattern,
  definition,
  priority,
  'apply-to': 'queues',
});

const publish = (name: string, keys: DataMap = {}) => ({
  name,
  publish: { routing_key: 'jobs', rate: '1/s', stop: '2s', confirms: true, ...keys },
});
const consume = (name: string, keys: DataMap = {}) => ({
  name,
  consume: { queue: 'jobs', prefetch: 5, ...keys },
});

function inScenario(keys: DataMap = {}): RuleInputs {
  return {
    scenario: {
      name: 'mill',
      rabbitmq: '4.3',
      nodes: HOSTS,
      queues: [JOBS],
      expect: { survives: 'any_node' },
      ...keys,
    },
  };
}

const MOUNTS = [
  'data:/var/lib/rabbitmq',
  './rabbitmq.conf:/etc/rabbitmq/rabbitmq.conf',
  './definitions.json:/etc/rabbitmq/definitions.json',
];

function inCompose({ rows = {}, conf = '', service = {}, hosts = HOSTS, others = {} } = {}): RuleInputs {
  const peers = hosts.map(
    (host, nth) => `cluster_formation.classic_config.nodes.${nth + 1} = rabbit@${host}\n`,
  );
  return {
    files: {
      'compose.yaml': compose({ volumes: MOUNTS, ...service }, hosts),
      'rabbitmq.conf': `cluster_formation.peer_discovery_backend = classic_config\n${peers.join('')}load_definitions = /etc/rabbitmq/definitions.json\n${conf}\n`,
      'definitions.json': { queues: [JOBS], ...rows },
      ...others,
    },
  };
}

function inSnapshot(
  parts: Partial<SnapshotParts> = {},
  replies: Partial<ManagementSnapshot> = {},
): RuleInputs {
  return { running: { ...buildSnapshot({ queues: [queue('jobs', 5, JOBS)], ...parts }), ...replies } };
}

function inDefinitions(rows: TopologyRows, rabbitmq = '4.3'): RuleInputs {
  return {
    ...inScenario({ ...rows, rabbitmq }),
    ...inCompose({ rows, service: { image: `rabbitmq:${rabbitmq}` } }),
  };
}

function inEveryInput(rows: TopologyRows): RuleInputs {
  const queues = (rows.queues ?? [JOBS]).map((row) => {
    const { 'x-queue-type': type = 'classic', 'x-quorum-initial-group-size': size = 3 } = row.arguments;
    return queue(row.name, 0, {
      ...row,
      type,
      members: NODES.slice(0, type === 'classic' ? 1 : Number(size)),
    });
  });
  return { ...inDefinitions(rows), ...inSnapshot({ ...rows, queues }) };
}

function onNodes(count: number): RuleInputs {
  const [hosts, members] = [HOSTS.slice(0, count), NODES.slice(0, count)];
  return {
    ...inScenario({ nodes: hosts }),
    ...inCompose({ hosts }),
    ...inSnapshot({ nodes: members.map((name) => node(name)), queues: [queue('jobs', 0, { members })] }),
  };
}

const DISCOVERY = 'cluster_formation.peer_discovery_backend = k8s\n';

/** The keys of a set, its pod and its container, which a scenario has side by side. */
function inPods({
  set = {},
  pod = {},
  container = {},
  own = {},
  conf = DISCOVERY,
  more = {},
}): Required<Omit<RuleInputs, 'running'>> {
  const labels = { app: 'mq' };
  const volumeMounts = [
    { name: 'data', mountPath: '/var/lib/rabbitmq' },
    { name: 'conf', mountPath: '/etc/rabbitmq/rabbitmq.conf', subPath: 'rabbitmq.conf' },
  ];
  const spec = {
    replicas: 3,
    serviceName: 'mq',
    volumeClaimTemplates: [{ metadata: { name: 'data' } }],
    template: {
      metadata: { labels },
      spec: {
        containers: [{ name: 'mq', image: 'rabbitmq:4.3', volumeMounts, ...container }],
        volumes: [{ name: 'conf', configMap: { name: 'mq' } }],
        ...pod,
      },
    },
    ...set,
  };
  const { volumeClaimTemplates: _claims, ...shared } = set as DataMap;
  return {
    scenario: inScenario({
      nodes: { kind: 'StatefulSet', name: 'mq', replicas: 3, ...shared, ...pod, ...container, ...own },
    }).scenario!,
    files: writeManifests(
      { apiVersion: 'apps/v1', kind: 'StatefulSet', spec },
      { kind: 'Service', spec: { clusterIP: 'None', selector: labels } },
      { kind: 'ConfigMap', data: { 'rabbitmq.conf': conf, ...more } },
    ),
  };
}

function writeManifests(...objects: readonly object[]): Files {
  return {
    'mq.yaml': objects
      .map((each) => stringify({ apiVersion: 'v1', metadata: { name: 'mq' }, ...each }))
      .join('---\n'),
  };
}

function inOperator(spec: DataMap, conf = '', ...others: readonly object[]): RuleInputs {
  const cluster = { replicas: 3, image: 'rabbitmq:4.3.1', rabbitmq: { additionalConfig: conf }, ...spec };
  return {
    files: writeManifests(
      { apiVersion: 'rabbitmq.com/v1beta1', kind: 'RabbitmqCluster', spec: cluster },
      ...others,
    ),
  };
}

const NEW_OPERATOR = {
  apiVersion: 'apps/v1',
  kind: 'Deployment',
  spec: {
    template: {
      spec: { containers: [{ name: 'operator', image: 'rabbitmqoperator/cluster-operator:2.22.0' }] },
    },
  },
};
const WORKERS = ['east', 'west'].map((zone) => ({
  kind: 'Node',
  metadata: { name: zone, labels: { 'topology.kubernetes.io/zone': zone } },
}));
const ONE_PER_WORKER = {
  requiredDuringSchedulingIgnoredDuringExecution: [{ topologyKey: 'kubernetes.io/hostname' }],
};
const AMQP_PORT = { tcpSocket: { port: 5672 } };
const execute = (line: string) => ({ exec: { command: line.split(' ') } });
const deadLetterTo = (name: string, key = 'dead') => ({
  ...QUORUM,
  'x-dead-letter-exchange': name,
  'x-dead-letter-routing-key': key,
});
const MIRRORED = { queues: [declare('jobs')], policies: [setPolicy('ha', '^jobs$', { 'ha-mode': 'all' })] };

const varyNodes = (...fields: readonly DataMap[]) => ({
  nodes: fields.map((own, nth) => node(`rabbit@mq${nth + 1}`, own)),
});
const connect = (name: string, fields: Partial<SnapshotClient>): SnapshotClient => ({
  name,
  consumes: 'jobs',
  ...fields,
});
const CHURN = {
  connection_created: 3,
  connection_closed: 3,
  channel_created: 9,
  channel_closed: 9,
  queue_created: 3,
  queue_deleted: 3,
};
const ownQueue = (name: string, nth: number) =>
  queue(name, 5, {
    type: 'classic',
    exclusive: true,
    owner_pid_details: { name: `10.0.0.9:${nth} -> 10.0.0.1:5672` },
  });

const PIKA = `import pika
channel = pika.BlockingConnection().channel()
`;

export const SOUND: RuleInputs = {
  ...inScenario({ workloads: [publish('desk'), consume('press')] }),
  ...inCompose({
    others: {
      'press.py': `${PIKA}def work(channel, method, properties, body):
    channel.basic_ack(method.delivery_tag)
channel.basic_qos(prefetch_count=5)
channel.basic_consume("jobs", work)
`,
    },
  }),
  ...inSnapshot({ clients: [{ name: 'desk', publishes: 5 }, connect('press', {})] }),
};

export const TRIGGERS: readonly (readonly [readonly RiskRuleId[], RuleInputs])[] = [
  // Queues, policies and links
  [
    [
      'unreplicated_queue',
      'auto_delete_queue',
      'length_limit',
      'message_ttl',
      'queue_ttl',
      'stream_without_retention',
    ],
    inEveryInput({
      queues: [
        declare('jobs', { 'x-max-length': 9, 'x-message-ttl': 9_000, 'x-expires': 9_000 }),
        declare('brief', {}, { auto_delete: true }),
        declare('log', { 'x-queue-type': 'stream' }),
      ],
    }),
  ],
  [
    ['single_replica', 'two_replicas', 'delivery_limit', 'default_delivery_limit'],
    inEveryInput({
      queues: [
        declare('one', { ...QUORUM, 'x-quorum-initial-group-size': 1, 'x-delivery-limit': 3 }),
        declare('two', { ...QUORUM, 'x-quorum-initial-group-size': 2 }),
      ],
    }),
  ],
  [
    [
      'missing_dead_letter_exchange',
      'unbound_dead_letter_exchange',
      'at_most_once_dead_lettering',
      'no_dead_letter_exchange',
    ],
    inEveryInput({
      queues: [
        declare('jobs', deadLetterTo('gone')),
        declare('mails', deadLetterTo('grave', 'daed')),
        declare('dead', { ...QUORUM, 'x-dead-letter-strategy': 'at-least-once' }),
      ],
      exchanges: [{ name: 'grave', vhost: '/', type: 'direct' }],
      bindings: [
        { source: 'grave', vhost: '/', destination: 'dead', destination_type: 'queue', routing_key: 'dead' },
      ],
    }),
  ],
  [
    ['unused_policy', 'pattern_matches_nothing', 'queue_policy_on_exchanges'],
    inEveryInput({
      queues: [JOBS, declare('letters', QUORUM)],
      policies: [
        setPolicy('cap', '^leters$', { 'delivery-limit': 9 }),
        { ...setPolicy('astray', '^jobs$', { 'delivery-limit': 9 }), 'apply-to': 'exchanges' },
        setPolicy('both', '^(jobs|lettres)$', { 'delivery-limit': 9 }),
      ],
    }),
  ],
  [
    ['unconfirmed_link'],
    inDefinitions({
      parameters: [
        {
          component: 'shovel',
          vhost: '/',
          name: 'move',
          value: {
            'src-uri': 'amqp://',
            'src-queue': 'jobs',
            'dest-uri': 'amqp://',
            'dest-queue': 'letters',
            'ack-mode': 'no-ack',
          },
        },
      ],
    }),
  ],
  [
    ['policy_refused', 'policy_overridden', 'alternate_exchange_leads_nowhere', 'non_durable_queue'],
    inDefinitions(
      {
        queues: [declare('jobs', QUORUM), declare('mails', {}, { durable: false })],
        exchanges: [
          { name: 'in', vhost: '/', type: 'direct', arguments: { 'alternate-exchange': 'amq.fanout' } },
        ],
        policies: [
          setPolicy('ha', '.', { 'ha-mode': 'all', 'max-length': 9 }),
          setPolicy('ttl', '^mails$', { 'message-ttl': 9_000 }, 5),
        ],
      },
      '3.13',
    ),
  ],
  [['mirroring_policy'], inDefinitions(MIRRORED)],
  [['partition_handling', 'manual_synchronisation'], inDefinitions(MIRRORED, '3.13')],
  [
    ['unsynchronised_mirrors'],
    inScenario({
      ...MIRRORED,
      rabbitmq: '3.13',
      queues: [declare('jobs', {}, { backlog: { messages: 5, synchronised: false } })],
    }),
  ],
  [
    [
      'unsynchronised_mirrors',
      'manual_synchronisation',
      'non_durable_queue',
      'transient_messages',
      'end_of_life',
    ],
    inSnapshot(
      {
        overview: { rabbitmq_version: '3.12.14' },
        queues: [[], NODES.slice(1)].map((synchronised, nth) =>
          queue(`jobs-${nth}`, 0, {
            type: 'classic',
            durable: nth === 0,
            messages: 9,
            messages_persistent: 0,
            slave_nodes: NODES.slice(1),
            synchronised_slave_nodes: synchronised,
            effective_policy_definition: { 'ha-mode': 'all' },
          }),
        ),
      },
      { 'feature-flags': [] },
    ),
  ],
  [['single_node'], { ...onNodes(1), files: { 'compose.yaml': compose() } }],
  [['two_nodes'], onNodes(2)],

  // Clients
  [
    ['no_confirms', 'auto_ack', 'unlimited_prefetch', 'no_heartbeat', 'long_heartbeat'],
    {
      ...inScenario({
        config: { heartbeat: 900 },
        workloads: [
          publish('desk', { confirms: false }),
          consume('fast', { ack: 'auto', heartbeat: '0s' }),
          consume('greedy', { prefetch: 0, heartbeat: '900s' }),
        ],
      }),
      ...inSnapshot({
        clients: [
          { name: 'desk', publishes: 5, channel: { confirm: false } },
          connect('fast', { consumer: { ack_required: false }, connection: { timeout: 0 } }),
          connect('greedy', { consumer: { prefetch_count: 0 }, connection: { timeout: 900 } }),
        ],
      }),
    },
  ],
  [
    [
      'transient_messages',
      'priority_without_effect',
      'expiration',
      'expires_late',
      'queue_limit',
      'key_leads_nowhere',
    ],
    inScenario({
      queues: [declare('jobs', { 'x-max-length': 900, 'x-overflow': 'reject-publish' })],
      workloads: [
        publish('desk', { persistent: false, priority: 5, expiration: '9s' }),
        publish('till', { expiration: '90s' }),
        publish('typo', { routing_key: 'josb' }),
      ],
    }),
  ],
  [
    ['work_exceeds_timeout', 'channel_limit_refused', 'unconfirmed_copies'],
    inScenario({
      rabbitmq: '4.2',
      queues: [JOBS, declare('later', QUORUM)],
      workloads: [
        consume('slow', { processing_time: '900s', retry: { attempts: 3, queue: 'later' } }),
        consume('shared', { global_prefetch: 5 }),
      ],
    }),
  ],
  [
    [
      'no_confirms',
      'transient_messages',
      'auto_ack',
      'unlimited_prefetch',
      'failed_messages_dropped',
      'conflicting_declaration',
    ],
    inCompose({
      rows: { queues: [declare('jobs')] },
      others: {
        'desk.py': `${PIKA}channel.queue_declare("jobs")\nchannel.basic_publish("", "jobs", "hello")\n`,
        'fast.py': `${PIKA}channel.basic_consume("jobs", print, auto_ack=True)\n`,
        'press.py': `${PIKA}def work(channel, method, properties, body):
    if body:
        channel.basic_ack(method.delivery_tag)
    else:
        channel.basic_reject(method.delivery_tag, requeue=False)
channel.basic_consume("jobs", work)
`,
      },
    }),
  ],
  [
    ['consumer_never_acknowledges'],
    inCompose({
      others: {
        'press.py': `${PIKA}def work(channel, method, properties, body):\n    print(body)\nchannel.basic_consume("jobs", work)\n`,
      },
    }),
  ],
  [['early_ack'], inScenario({ workloads: [publish('desk', {}), consume('hasty', { ack: 'early' })] })],
  [
    ['early_ack', 'requeue_loop', 'no_retries'],
    inCompose({
      others: {
        'tasks.py':
          'from celery import Celery\napp = Celery("mill", broker="amqp://mq1")\n@app.task\ndef grind():\n    pass\n',
        'src/main/resources/application.properties': 'spring.rabbitmq.host=mq1\n',
        'src/main/java/Press.java':
          'import org.springframework.amqp.rabbit.annotation.RabbitListener;\nclass Press { @RabbitListener(queues = "jobs") void work(String body) { save(body); } }\n',
        'Program.cs':
          'using MassTransit;\nclass Press : IConsumer<Job> {}\nservices.AddMassTransit(x => { x.AddConsumer<Press>(); x.UsingRabbitMq((context, cfg) => { cfg.ConfigureEndpoints(context); }); });\n',
      },
    }),
  ],

  // Containers and settings
  [
    ['unread_conf'],
    {
      files: {
        'compose.yaml': compose(
          { image: 'rabbitmq:3.6.16', volumes: ['./rabbitmq.conf:/etc/rabbitmq/rabbitmq.conf'] },
          HOSTS,
        ),
        'rabbitmq.conf': 'heartbeat = 30\n',
      },
    },
  ],
  [
    [
      'no_data_volume',
      'unpinned_image',
      'default_user',
      'never_join',
      'refused_variable',
      'ignored_variable',
    ],
    {
      files: {
        'compose.yaml': compose(
          {
            image: 'rabbitmq:4',
            volumes: null,
            ports: ['5672:5672'],
            environment: ['RABBITMQ_VM_MEMORY_HIGH_WATERMARK=0.5', 'RABBITMQ_DISK_FREE_LIMIT=2GB'],
          },
          HOSTS,
        ),
      },
    },
  ],
  [
    ['unstable_node_name', 'end_of_life', 'memory', 'definitions_not_loaded'],
    inCompose({
      hosts: ['mq'],
      service: { image: 'rabbitmq:3.12', hostname: null, mem_limit: '2g' },
      others: { 'rabbitmq.conf': 'heartbeat = 30\n' },
    }),
  ],
  [
    ['no_users', 'dangling_binding', 'overridden_setting', 'lint', 'node_cleanup'],
    inCompose({
      service: { environment: ['RABBITMQ_DEFAULT_USER=mill'] },
      rows: { bindings: [{ source: 'gone', vhost: '/', destination: 'jobs', destination_type: 'queue' }] },
      conf: 'disk_free_limit.relative = 1.0\ndisk_free_limit.absolute = 2GB\nhartbeat = 30\ncluster_formation.node_cleanup.only_log_warning = false',
    }),
  ],
  [
    ['refused_setting', 'mqtt_packet_size'],
    inCompose({
      conf: 'classic_queue.default_version = 1\nmax_message_size = 1024\nmqtt.max_packet_size_authenticated = 4096\nmqtt.default_user = mill',
    }),
  ],
  [
    ['refused_definition'],
    inCompose({
      others: {
        'definitions.json':
          '{ "queues": [{ "name": "jobs", "durable": true, "arguments": { "x-queue-type": "qourum" } }] }',
      },
    }),
  ],
  [['invalid_definitions'], inCompose({ others: { 'definitions.json': '{ "queues": [], }' } })],
  [
    ['idle_setting', 'unrecommended_setting'],
    {
      ...inScenario({ cluster_partition_handling: 'autoheal', config: { consumer_timeout: 60_000 } }),
      ...inCompose({ conf: 'cluster_partition_handling = autoheal\nconsumer_timeout = 60000' }),
    },
  ],

  // Pods
  [
    [
      'parallel',
      'names',
      'budget',
      'grace',
      'startup_probe',
      'probe_timeout',
      'probe_fails_in_alarm',
      'impatient_probe',
    ],
    inPods({
      container: {
        readinessProbe: AMQP_PORT,
        livenessProbe: { ...execute('rabbitmq-diagnostics check_alarms'), failureThreshold: 1 },
      },
      own: { publishNotReadyAddresses: false },
    }),
  ],
  [
    ['readiness_probe', 'hook', 'probe_depends_on_peers'],
    inPods({
      set: { podManagementPolicy: 'Parallel' },
      container: { livenessProbe: execute('rabbitmq-queues check_if_node_is_quorum_critical') },
    }),
  ],
  [
    ['readiness_probe_and_parallel', 'volumes'],
    inPods({ set: { volumeClaimTemplates: [] }, own: { volumes: 'emptyDir' } }),
  ],
  [
    ['network_volumes'],
    inPods({
      set: {
        volumeClaimTemplates: [{ metadata: { name: 'data' }, spec: { storageClassName: 'local-path' } }],
      },
      own: { volumes: 'local' },
    }),
  ],
  [['discovery'], { files: inPods({ conf: 'heartbeat = 30\n' }).files }],
  [
    ['unknown_plugin'],
    { files: inPods({ more: { enabled_plugins: '[rabbit_peer_discovery_k8s].' } }).files },
  ],
  [
    ['host_names', 'clean_up', 'missing_plugin', 'zone_spread'],
    {
      files: inPods({
        conf: `${DISCOVERY}cluster_formation.node_cleanup.only_log_warning = false\n`,
        container: {
          env: [
            { name: 'POD_IP', valueFrom: { fieldRef: { fieldPath: 'status.podIP' } } },
            { name: 'RABBITMQ_NODENAME', value: 'rabbit@$(POD_IP)' },
          ],
        },
      }).files,
    },
  ],
  [
    ['probe_without_listener'],
    { scenario: inPods({ container: { readinessProbe: { tcpSocket: { port: 5671 } } } }).scenario },
  ],
  [
    ['old_startup_probe', 'hook_time'],
    {
      ...inScenario({
        rabbitmq: '4.1',
        nodes: { kind: 'StatefulSet', operator: '2.22', replicas: 3, terminationGracePeriodSeconds: 90 },
      }),
      ...inOperator({ image: 'rabbitmq:4.1.3', terminationGracePeriodSeconds: 90 }, '', NEW_OPERATOR),
    },
  ],
  [['size_hint'], inOperator({}, 'cluster_formation.target_cluster_size_hint = 5', NEW_OPERATOR)],
  [
    ['machines', 'zones'],
    inScenario({
      nodes: {
        kind: 'StatefulSet',
        operator: '2.22',
        replicas: 3,
        podAntiAffinity: 'required',
        machines: { w1: { zone: 'east' }, w2: { zone: 'west' } },
      },
    }),
  ],
  [
    ['machines', 'zones'],
    inOperator({ affinity: { podAntiAffinity: ONE_PER_WORKER } }, '', NEW_OPERATOR, ...WORKERS),
  ],

  // Zones, proxies and firewalls
  [
    ['idle_timeout'],
    inScenario({ links: [{ clients: { idle_timeout: '20s' } }], workloads: [publish('miller', {})] }),
  ],
  [
    ['replica_placement'],
    inScenario({ nodes: ['a', 'a', 'b', 'b', 'c'].map((zone, nth) => ({ name: `mq${nth + 1}`, zone })) }),
  ],
  [
    ['single_address', 'no_reconnect'],
    inCompose({ others: { 'watership-facts.yaml': 'addresses: one\nreconnect: false' } }),
  ],
  [
    ['proxy_single_server', 'proxy_without_health_check', 'proxy_timeout'],
    inScenario({
      proxies: [
        { name: 'one', servers: ['mq1'] },
        { name: 'two', check: 'none', options: ['timeout client 60'] },
      ],
      workloads: [publish('miller', { via: 'two' })],
    }),
  ],

  // Sizes
  [
    ['watermark_below_idle', 'free_limit_above_volume'],
    {
      ...inScenario({
        nodes: { kind: 'StatefulSet', operator: '2.21', replicas: 3, persistence: { storage: '1Gi' } },
        config: { 'vm_memory_high_watermark.absolute': '20MB' },
      }),
      ...inOperator({ persistence: { storage: '1Gi' } }, 'vm_memory_high_watermark.absolute = 20MB'),
    },
  ],
  [['node_size'], inScenario({ config: { 'vm_memory_high_watermark.absolute': '300MB' } })],
  [
    ['watermark_above_limit', 'wal_above_volume'],
    inOperator({ persistence: { storage: '2Gi' } }, 'vm_memory_high_watermark.absolute = 90GB'),
  ],
  [
    ['wal_above_watermark', 'wal_recovery'],
    inOperator({ resources: { limits: { memory: '600Mi' } } }, 'vm_memory_high_watermark.absolute = 550MB'),
  ],
  [
    ['memory_with_limit'],
    {
      files: {
        'values.yaml':
          'image: { repository: bitnami/rabbitmq, tag: 4.1.3 }\nreplicaCount: 3\nresourcesPreset: micro\nauth: { erlangCookie: biscuit }\n',
      },
    },
  ],

  // The state of a running cluster
  [
    [
      'node_down',
      'replicas_offline',
      'network_partition',
      'memory_alarm',
      'disk_alarm',
      'node_in_maintenance',
      'even_node_count',
      'ram_nodes',
    ],
    inSnapshot(
      varyNodes(
        { partitions: [NODES[1]!] },
        { mem_alarm: true, disk_free_alarm: true },
        { running: false },
        { being_drained: true, type: 'ram' },
      ),
    ),
  ],
  [
    [
      'memory_near_limit',
      'file_descriptors_near_limit',
      'sockets_near_limit',
      'processes_near_limit',
      'disk_near_limit',
      'low_disk_free_limit',
      'mixed_versions',
    ],
    inSnapshot(
      varyNodes(
        { mem_used: 3.9e9, fd_used: 9, fd_total: 10, rabbitmq_version: '4.3.0' },
        { sockets_used: 9, sockets_total: 10, proc_used: 9, proc_total: 10 },
        { disk_free: 6e7, disk_free_limit: 5e7, rabbitmq_version: '4.3.1' },
      ),
    ),
  ],
  [
    ['vhost_down', 'disabled_feature_flags', 'deprecated_features'],
    inSnapshot(
      {},
      {
        vhosts: [{ name: '/', cluster_state: { 'rabbit@mq2': 'stopped' } }],
        'feature-flags': [{ name: 'rabbitmq_4.3.0', state: 'disabled' }],
        'deprecated-features/used': [{ name: 'global_qos' }],
      },
    ),
  ],
  [
    [
      'queue_down',
      'queue_without_consumer',
      'unread_backlog',
      'slow_consumer',
      'standing_backlog',
      'queue_full',
      'high_redelivery_rate',
      'leaders_on_one_node',
    ],
    inSnapshot({
      queues: [
        queue('down', 0, { state: 'down' }),
        queue('growing', 5, { consumers: 0, messages: 90 }),
        queue('unread', 0, { consumers: 0, messages: 90 }),
        queue('slow', 5, { messages: 900, messages_details: { rate: 4 }, ...stats({ publish: 5, ack: 1 }) }),
        queue('full', 5, { messages: 900, arguments: { 'x-max-length': 900 } }),
        queue('looping', 5, stats({ publish: 5, ack: 5, deliver_get: 9, redeliver: 4 })),
      ],
    }),
  ],
  [
    [
      'connection_churn',
      'channel_churn',
      'queue_churn',
      'unroutable_dropped',
      'unroutable_returned',
      'transient_exchange',
      'unseen_publisher_without_confirms',
    ],
    inSnapshot(
      {
        exchanges: [exchange('brief', 'fanout', 5, { durable: false })],
        overview: {
          ...stats({ drop_unroutable: 2, return_unroutable: 2 }),
          churn_rates: Object.fromEntries(
            Object.entries(CHURN).map(([name, rate]) => [`${name}_details`, { rate }]),
          ),
        },
      },
      { vhosts: [{ name: '/', ...stats({ publish: 5, confirm: 0 }) }] },
    ),
  ],
  [
    [
      'consumer_never_acknowledges',
      'polling',
      'many_channels',
      'flow_control',
      'default_user',
      'idle_connections',
    ],
    inSnapshot({
      clients: [
        connect('stuck', { channel: { messages_unacknowledged: 10, message_stats: { deliver_get: 10 } } }),
        {
          name: 'cron',
          channel: stats({ get_empty: 4 }),
          connection: { channels: 300, state: 'flow', user: 'guest' },
        },
        ...Array.from({ length: 50 }, () => ({ name: 'leak' })),
      ],
    }),
  ],
  [
    ['exclusive_reply_queues', 'exclusive_queues'],
    inSnapshot({
      queues: [queue('jobs', 5), ownQueue('amq.gen-replies', 0), ownQueue('news', 1)],
      clients: [
        connect('caller', { consumes: 'amq.gen-replies', publishes: 5 }),
        connect('reader', { consumes: 'news' }),
        connect('server', { publishes: 5 }),
      ],
    }),
  ],
];
