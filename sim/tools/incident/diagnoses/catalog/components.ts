/** The parts of a broker: how a crash report shows each, what its failure means, and what is safe to do next. */
import { METADATA_STORE } from '../entry-text.ts';
import type { DiagnosisFacts, BrokerComponent } from '../signature.ts';

const checkReplicas = (f: DiagnosisFacts): string =>
  `Check with "rabbitmq-queues quorum_status ${f.queueOperands}" that the queue has a leader and all its replicas.`;
const checkMetadata =
  'Check with "rabbitmq-diagnostics metadata_store_status" that Khepri has a leader and all its members.';
/** False if the log gives an error that has nothing to do with the network. */
const mayBeUnreachable = (f: DiagnosisFacts): boolean =>
  /^$|conn|time|unreach|nxdomain|nodedown|closed/.test(f.value('reason', ''));
const checkStreams = (f: DiagnosisFacts): string =>
  `Check with "rabbitmq-streams stream_status ${f.queueOperands}" that the stream has a writer and all its replicas.${mayBeUnreachable(f) ? ' If a replica cannot be reached, check that the replication ports (6000 to 6500) are open between the nodes.' : ''}`;

function checkRaftGroup(f: DiagnosisFacts): string {
  const group = f.value('group', '');
  if (group === '') return checkReplicas(f);
  return group === METADATA_STORE ? checkMetadata : checkStreams(f);
}

function nameApplication(f: DiagnosisFacts): string {
  const plugin = /^rabbit(?:mq)?_(?!prelaunch)(\w+?)(?:_app)?$/.exec(f.value('setting', ''))?.[1];
  return plugin
    ? `the ${plugin.replace('mgmt', 'management')} plugin`
    : `an application${f.aside('setting')}`;
}

/** The first component whose clue matches is taken, so specific ones come first. */
export const components = {
  management_statistics: {
    label: 'Statistics',
    check: 'Check that the management UI shows current figures for every node.',
    crash: {
      clue: /^rabbit_mgmt_(?:db|external_stats|metrics|gc|storage|event_collector|agent|channel_stats|queue_stats)|^rabbit_core_metrics|_metrics_collector$/,
      process: 'a process that collects management statistics',
      effect:
        'It restarts by itself. Figures in the management UI can be missing, but it handles no messages.',
      severity: 'warning',
      kind: 'management_overloaded',
    },
  },
  web_socket: {
    label: 'WebSocket',
    check: 'Check that the WebSocket client has reconnected, and read its log for that time.',
    talksTo: 'clients',
    crash: {
      clue: /^rabbit_web_(?:mqtt|stomp)|^cowboy_websocket/,
      process: 'a WebSocket connection',
      effect: 'Only this connection ends, and its client must reconnect.',
      severity: 'warning',
    },
  },
  http: {
    label: 'HTTP API',
    check:
      'Repeat the request. If it fails again, find its path and sender in the HTTP access log or the log of your proxy.',
    crash: {
      clue: /^cowboy|^rabbit_mgmt_(?:wm|util)|^rabbit_prometheus_handler|^prometheus|^webmachine|^mochiweb/,
      process: 'an HTTP request to the management API or another HTTP endpoint',
      effect:
        'Each request has its own process, so only that request or its connection failed. Queues and AMQP clients do not depend on it.',
      severity: 'warning',
    },
  },
  federation: {
    label: 'Federation',
    check: (f) =>
      `Check the state and the last error of the link with "rabbitmqctl federation_status"${f.needs('rabbitmqctl federation_status')}.`,
    talksTo: 'remote',
    crash: {
      clue: /^rabbit_(?:exchange_|queue_)?federation/,
      process: (f) =>
        `the federation link${f.quoted('upstream', '') && ` to upstream ${f.quoted('upstream', '')}`}`,
      effect:
        'A link restarts by itself after its reconnect delay. It forwards nothing meanwhile, and unacknowledged messages can arrive twice.',
      severity: 'warning',
      kind: 'federation_failed',
    },
  },
  shovel: {
    label: 'Shovel',
    check: (f) =>
      `Check the state and the last error of the shovel with "rabbitmqctl shovel_status"${f.needs('rabbitmqctl shovel_status')}.`,
    talksTo: 'remote',
    crash: {
      clue: /^rabbit_(?:\w+_)?shovel/,
      process: (f) => f.shovel,
      effect:
        'A shovel restarts by itself unless its reconnect delay is 0. It moves nothing meanwhile, and unacknowledged messages can arrive twice.',
      severity: 'warning',
      kind: 'shovel_failed',
    },
  },
  internal_client: {
    label: 'Erlang client',
    check: (f) =>
      `Shovels, federation and some plugins use this client. Check "rabbitmqctl shovel_status" and "rabbitmqctl federation_status"${f.needs('rabbitmqctl shovel_status', 'rabbitmqctl federation_status')}.`,
    talksTo: 'remote',
    crash: {
      clue: /^amqp_(?:gen_|channel|connection|main_reader|network|direct|selective)|^amqp10_client/,
      process: 'a connection or channel that a plugin opened with the Erlang client',
      effect: 'The shovel, federation link or plugin that owns it has to open a new one.',
      severity: 'warning',
    },
  },
  channel: {
    label: 'Channel',
    check:
      'Check that the client has opened a new connection and channel, and that it republishes what was not confirmed.',
    talksTo: 'clients',
    crash: {
      clue: /^rabbit_(?:channel(?!_tracking)|limiter)|^#ch$/,
      process: (f) => `a channel${f.value('queue', '') && ` that was using ${f.queue}`}`,
      effect:
        'A channel is not restarted, and its connection closes with it. Its unacknowledged deliveries are requeued, and its unconfirmed publishes may not have arrived.',
      severity: 'warning',
    },
  },
  mqtt: {
    label: 'MQTT',
    check:
      'Check with "rabbitmqctl list_mqtt_connections" whether the client is connected, and read its log for that time.',
    talksTo: 'clients',
    crash: {
      clue: /^rabbit_mqtt_(?:reader|processor|connection|frame|packet)/,
      process: 'an MQTT connection',
      effect:
        'Only this connection ends, and its client must reconnect. QoS 0 messages in flight can be lost.',
      severity: 'warning',
    },
  },
  stomp: {
    label: 'STOMP',
    check:
      'Check with "rabbitmqctl list_stomp_connections" whether the client is connected, and read its log for that time.',
    talksTo: 'clients',
    crash: {
      clue: /^rabbit_stomp_(?:reader|processor|client|frame)/,
      process: 'a STOMP connection',
      effect:
        'Only this connection ends, and its client must reconnect. Unacknowledged deliveries are requeued.',
      severity: 'warning',
    },
  },
  stream_client: {
    label: 'Stream client',
    check:
      'Check with "rabbitmq-streams list_stream_connections" whether the client is connected, and read its log for that time.',
    talksTo: 'clients',
    crash: {
      clue: /^rabbit_stream_(?:reader|connection)/,
      process: 'a stream protocol connection',
      effect: 'Only this connection ends, and its client must reconnect. The stream keeps its messages.',
      severity: 'warning',
    },
  },
  connection: {
    label: 'Connection',
    check:
      'Check with "rabbitmqctl list_connections peer_host user state" whether the client is connected, and read its log for that time.',
    talksTo: 'clients',
    crash: {
      clue: /^rabbit_(?:reader|writer|connection_(?:sup|helper)|heartbeat|amqp1_0|amqp_(?:reader|session|writer))/,
      process: 'a client connection',
      effect:
        'Only this connection ends, and its client must reconnect. Its unacknowledged deliveries are requeued, and its unconfirmed publishes may not have arrived.',
      severity: 'warning',
    },
  },
  listener: {
    label: 'Listener',
    check: (f) =>
      `Check with "rabbitmq-diagnostics listeners" and "check_port_connectivity" that the node accepts connections${f.needs('rabbitmq-diagnostics check_port_connectivity', 'rabbitmq-diagnostics listeners')}.`,
    crash: {
      clue: /^ranch_(?:acceptor|listener)|^tcp_(?:listener|acceptor)|^rabbit_web_dispatch_(?:registry|sup)/,
      process: 'a listener',
      effect: 'Its supervisor tries to restart it. Until then, its port accepts no new connections.',
      severity: 'warning',
    },
  },
  tls: {
    label: 'TLS',
    check:
      'Check the certificates and TLS versions of both sides, for example with "openssl s_client -connect HOST:PORT".',
    talksTo: 'remote',
    crash: {
      clue: /^(?:tls|ssl)_(?:connection|gen_statem|sender|dyn)/,
      process: 'a TLS connection',
      effect: 'Only this connection ends, and whoever opened it must reconnect.',
      severity: 'warning',
    },
  },
  mirroring: {
    label: 'Mirroring',
    check: (f) =>
      `Check with "rabbitmqctl list_queues ${f.vhostOption} name state synchronised_slave_pids" that the queue runs and has its mirrors.`,
    crash: {
      clue: /^gm$|^rabbit_mirror_queue_(?:slave|coordinator|sync)/,
      process: (f) => `the mirroring of ${f.queue}`,
      effect:
        'The queue can be left with fewer mirrors. A mirror that restarts is empty until it synchronises.',
      severity: 'warning',
      kind: 'mirror_crashed',
    },
  },
  classic_queue: {
    label: 'Classic queue',
    check: (f) =>
      `Check with "rabbitmqctl list_queues ${f.vhostOption} name state messages consumers" that the queue runs and has its consumers.`,
    crash: {
      clue: /^rabbit_(?:amqqueue_(?:process|sup)|prequeue|variable_queue|priority_queue|queue_index|classic_queue_(?:index|store)|mirror_queue_master)|^#q$/,
      process: (f) => `the process of ${f.queue}`,
      effect:
        'A classic queue restarts by itself unless it keeps crashing. It recovers only persistent messages, if it is durable, and its consumers must resubscribe.',
      severity: 'warning',
      kind: 'queue_crashed',
    },
  },
  message_store: {
    label: 'Message store',
    check: (f) =>
      `Check "rabbitmq-diagnostics check_virtual_hosts", and the free space and health of the data volume${f.needs('rabbitmq-diagnostics check_virtual_hosts')}.`,
    crash: {
      clue: /^rabbit_(?:msg_store|recovery_terms|vhost_msg_store)|^msg_store_|^#msstate$/,
      process: 'the message store of a vhost',
      effect:
        'The classic queues of that vhost on this node depend on it. RabbitMQ tries to restart the vhost, which recovers only persistent messages.',
      severity: 'critical',
    },
  },
  vhost: {
    label: 'Vhost',
    check: (f) =>
      `Check with "rabbitmq-diagnostics check_virtual_hosts" and "rabbitmqctl list_vhosts" that the vhost exists and runs${f.needs('rabbitmq-diagnostics check_virtual_hosts')}.`,
    crash: {
      clue: /^rabbit_vhost_(?:process|sup)/,
      process: 'the main process of a vhost',
      effect:
        'The vhost refuses clients on this node until it has restarted. After repeated crashes it stays down.',
      severity: 'critical',
    },
  },
  khepri: {
    label: 'Khepri',
    check: checkMetadata,
    crash: {
      clue: /^rabbitmq_metadata$|^khepri|^rabbit_khepri/,
      process: 'a process of the metadata store (Khepri)',
      effect:
        'It holds definitions, not messages. Its supervisor tries to restart it, and declarations on this node can fail meanwhile.',
      severity: 'critical',
    },
  },
  stream: {
    label: 'Stream',
    check: checkStreams,
    crash: {
      clue: /^osiris|^rabbit_stream_(?:sac_)?coordinator/,
      process: 'a stream replica or the stream coordinator',
      effect: 'It is normally restarted. A stream stays available while a majority of its replicas runs.',
      severity: 'warning',
    },
  },
  raft_storage: {
    label: 'Raft storage',
    check: (f) =>
      `Check the free space, ownership and health of the data volume, and "${f.term('rabbitmq-diagnostics check_running')}".`,
    crash: {
      clue: /^ra_(?:coordination_)?(?:log_(?:wal|sup|ets|meta|segment_writer|pre_init)|segment_writer|system)/,
      process: 'a process of the Raft storage',
      effect:
        'All quorum queue or Khepri replicas on this node write through it. It is restarted, but repeated crashes stop the node.',
      severity: 'critical',
      kind: 'ra_system_failed',
    },
  },
  failure_detector: {
    label: 'Failure detector',
    check: 'Check "rabbitmqctl cluster_status", and the CPU and disk latency of the host for that time.',
    crash: {
      clue: /^aten/,
      process: 'the failure detector of Raft',
      effect: 'It restarts by itself, and holds no messages.',
      severity: 'warning',
    },
  },
  quorum_queue: {
    label: 'Quorum queue',
    check: checkRaftGroup,
    crash: {
      clue: /^ra_(?:server|machine|log$|snapshot)|^rabbit_fifo(?:_v\d)?$|^%2F_/,
      process: (f) => (f.value('queue', '') === '' ? 'a Raft replica' : `the replica of ${f.queue}`),
      effect:
        'The replica restarts by itself, but stays down after repeated crashes. The queue keeps its messages and stays available while a majority of its replicas runs.',
      severity: 'critical',
      kind: 'quorum_replica_crashed',
    },
  },
  mnesia: {
    label: 'Mnesia',
    check: (f) => `Check "${f.term('rabbitmq-diagnostics check_running')}" and "rabbitmqctl cluster_status".`,
    crash: {
      clue: /^mnesia_(?:tm|monitor|recover|controller|locker|subscr|event|sup|kernel|late_loader|loader)/,
      process: 'a process of the metadata store (Mnesia)',
      effect: 'Mnesia does not restart its core processes, and RabbitMQ cannot run without it.',
      severity: 'critical',
    },
  },
  disk_monitor: {
    label: 'Disk monitor',
    check: (f) =>
      `Check that "rabbitmq-diagnostics status" shows the free disk space, and that "df -kP" answers for the data directory${f.needs('rabbitmq-diagnostics')}.`,
    crash: {
      clue: /^rabbit_disk_monitor/,
      process: 'the disk space monitor',
      effect:
        'It restarts by itself, and holds no messages. While it is down, no disk alarm protects the node.',
      severity: 'warning',
      kind: 'disk_monitor_failed',
    },
  },
  memory_monitor: {
    label: 'Memory monitor',
    check: (f) =>
      `Check the memory use and the high watermark in "rabbitmq-diagnostics status"${f.needs('rabbitmq-diagnostics')}.`,
    crash: {
      clue: /^vm_memory_monitor|^rabbit_memory_monitor/,
      process: 'the memory monitor',
      effect:
        'It restarts by itself, and holds no messages. While it is down, no memory alarm protects the node.',
      severity: 'warning',
    },
  },
  cluster: {
    label: 'Cluster',
    check: 'Check "rabbitmqctl cluster_status" on every node.',
    crash: {
      clue: /^rabbit_(?:node_monitor|autoheal|epmd_monitor)|^net_kernel$|^global/,
      process: 'a process that watches the other nodes',
      effect:
        'It holds no messages, but the node can miss the loss of a peer or a network partition meanwhile.',
      severity: 'warning',
    },
  },
  discovery: {
    label: 'Peer discovery',
    check:
      'Check with "rabbitmqctl cluster_status" that all nodes form one cluster, and review the "cluster_formation" settings.',
    talksTo: 'remote',
    crash: {
      clue: /^rabbit(?:mq)?_peer_discovery|^autocluster/,
      process: 'a peer discovery process',
      effect: 'It holds no messages. New nodes may not find the cluster while it is down.',
      severity: 'warning',
    },
  },
  authentication: {
    label: 'Authentication',
    check: 'Check the "auth_backends" settings, and test a login with "rabbitmqctl authenticate_user".',
    talksTo: 'remote',
    crash: {
      clue: /^rabbit_auth_|^eldap|^uaa_jwt|^oauth2/,
      process: 'an authentication backend',
      effect: 'The login or permission check that it was serving fails. It holds no messages.',
      severity: 'warning',
    },
  },
  delayed_messages: {
    label: 'Delayed messages',
    check:
      'Check that delayed messages still arrive, and that the plugin was built for this RabbitMQ version.',
    crash: {
      clue: /^rabbit_delayed_message/,
      process: 'the delayed message plugin',
      effect: 'Its supervisor tries to restart it. No delayed message is delivered from this node meanwhile.',
      severity: 'warning',
    },
  },
  users: {
    label: 'Users',
    check: 'Compare "rabbitmqctl list_users" and "list_user_permissions" with what you intended.',
  },
  definitions: {
    label: 'Definitions',
    check: (f) =>
      `Compare the output of "${f.term('rabbitmqctl export_definitions')}" with what you intended.`,
  },
  feature_flags: {
    label: 'Feature flags',
    check: (f) =>
      `Compare "rabbitmqctl list_feature_flags" on all nodes${f.needs('rabbitmqctl list_feature_flags')}. Enabling a flag cannot be undone.`,
  },
  plugins: {
    label: 'Plugin',
    check: 'Check "rabbitmq-plugins list", and that each plugin was built for this version.',
    crash: { process: nameApplication, effect: '', severity: 'critical' },
  },
  configuration: {
    label: 'Configuration',
    check: (f) =>
      `Read the setting in that line, and compare "rabbitmq-diagnostics environment" with what you intended${f.needs('rabbitmq-diagnostics')}.`,
  },
  node: {
    label: 'Node',
    check: (f) =>
      `Check "rabbitmq-diagnostics status", and read the entries just before that line${f.needs('rabbitmq-diagnostics')}.`,
    crash: {
      process: (f) => `an Erlang process${f.aside('process')}`,
      effect: 'Watership does not recognise this process, so the effect on messages is unknown.',
      severity: 'warning',
    },
  },
} as const satisfies Readonly<Record<string, BrokerComponent>>;

export type ComponentName = keyof typeof components;
