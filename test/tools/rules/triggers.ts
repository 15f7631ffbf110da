/** The changes to a sound cluster that trigger each rule. */
import { NODES, queue } from '../readers/management/snapshots.ts';
import { compose } from '../readers/project/repository.ts';
import {
  AMQP_PORT,
  connect,
  consume,
  deadLetterTo,
  declare,
  DISCOVERY,
  execute,
  HOSTS,
  inCompose,
  inDefinitions,
  inEveryInput,
  inOperator,
  inPods,
  inScenario,
  inSnapshot,
  JOBS,
  LATER,
  MIRRORED,
  NEW_OPERATOR,
  ONE_PER_WORKER,
  onNodes,
  PIKA,
  publish,
  QUORUM,
  setPolicy,
  WORKERS,
  type RuleTrigger,
} from './rule-inputs.ts';
import { RUNNING_TRIGGERS } from './running-triggers.ts';

export const TRIGGERS: readonly RuleTrigger[] = [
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
    ['delayed_exchange'],
    {
      ...inDefinitions({ exchanges: [LATER] }, '4.2'),
      ...inSnapshot({ exchanges: [LATER], overview: { rabbitmq_version: '4.2.5' } }),
    },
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

  ...RUNNING_TRIGGERS,
];
