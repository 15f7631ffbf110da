/** A virtual host, queue, shovel or federation link fails on a running node. */
import type { Signature } from '../signature.ts';
import { components } from './components.ts';
import { compileTemplate } from './patterns.ts';

export const queueSignatures: readonly Signature[] = [
  {
    kind: 'binding_recovery_failed',
    label: 'Vhost down',
    severity: 'critical',
    formats: [/rabbit_binding[:,] ?recover_semi_durable_route/],
    onlyIf: /not_found/,
    context: ['vhost'],
    summary: (f) => `${f.vhost} is down on ${f.node}, because one of its bindings could not be recovered`,
    bootFailure: 'a binding could not be recovered',
    cause:
      'A stored binding refers to an exchange or queue that no longer exists. The fault is in the metadata, not in the message files.',
    fix: (f) =>
      `Back up the data directory and export the definitions. Look for a binding whose source or destination is missing from them, remove it, and run "rabbitmqctl restart_vhost ${f.vhostOption}"${f.needs('rabbitmqctl restart_vhost')}. Deleting message files does not help.`,
    prevention: 'Bind durable queues to durable exchanges only, and run a current patch release.',
    refines: ['vhost_down'],
    endsWith: ['vhost_started'],
  },
  {
    kind: 'vhost_down',
    label: 'Vhost down',
    severity: 'critical',
    formats: [
      /vhost '(?<vhost>[^']*)' is down(?! or inaccessible)/,
      /Unable to recover vhost <<"(?<vhost>[^"]*)">>/,
      /Unable to initialize vhost data store for vhost '(?<vhost>[^']*)'/,
      /vhost_supervisor_not_running(?:, ?<<"(?<vhost>[^"]*)">>)?/,
      /Virtual host (?<vhost>\S+) experienced an error on node/,
    ],
    summary: (f) => `${f.vhost} is down on ${f.node}, which refuses its clients`,
    meaning:
      'A part of the vhost (its message store, queues or bindings) crashed or could not be recovered. The node keeps running without it.',
    fix: (f) =>
      `Check disk space and the first error for this vhost, then run "rabbitmqctl restart_vhost ${f.vhostOption}"${f.needs('rabbitmqctl restart_vhost')}. Deleting the vhost or its directory loses its messages.`,
    prevention: (f) =>
      `Monitor "rabbitmq-diagnostics check_virtual_hosts": port checks do not notice this${f.needs('rabbitmq-diagnostics check_virtual_hosts')}.`,
    endsWith: ['vhost_started'],
    followsOutage: true,
  },
  {
    kind: 'no_leader',
    label: 'Queue unavailable',
    severity: 'critical',
    formats: [
      /queue '(?<queue>[^']*)' in vhost '(?<vhost>[^']*)': (?:receive_snapshot )?leader (?:cast|call) - leader not known/,
      /(?<setting>timed out|failed) consuming from quorum queue(?:.{0,400}?': (?<reason>[a-z_]+)")?/,
      /no_more_servers_to_try/,
      /timeout, ?\{'%2F_(?<queue>[^']+)'/,
    ],
    minCount: 2,
    context: ['queue', 'vhost', 'peer'],
    summary: (f) =>
      f.value('setting', '') === ''
        ? `${f.node} could not reach a leader for ${f.queue}`
        : `consuming from ${f.queue} ${f.value('setting', '')} on ${f.node}${f.aside('reason')}${f.aside('peer', 'it called the replica on ')}`,
    meaning:
      'A quorum queue answers only while it has a leader, and a majority of its replicas is connected and keeps up.',
    fix: (f) =>
      `See which replicas are missing or behind with "rabbitmq-queues quorum_status ${f.queueOperands}", and check their nodes.`,
    prevention: (f) =>
      `Run "rabbitmq-queues check_if_node_is_quorum_critical" before you stop a node${f.needs('rabbitmq-queues check_if_node_is_quorum_critical')}.`,
    endsWith: ['leader_elected'],
    followsOutage: true,
  },
  {
    kind: 'replica_behind',
    label: 'Replica behind',
    severity: 'warning',
    formats: [/term mismatch - follower had entry/, /follower did not have entry at/],
    minCount: 100,
    isCommon: true,
    context: ['queue', 'vhost', 'group', 'peer'],
    summary: (f) =>
      `the replica of ${f.member} on ${f.node} asked its leader${f.aside('peer')}${f.times} to resend entries`,
    meaning:
      'Its log was behind that of the leader, or had diverged. After an election or a restart, this soon ends.',
    fix: components.quorum_queue.check,
    followsOutage: true,
  },
  {
    kind: 'replica_recreated',
    label: 'Replica lost',
    severity: 'warning',
    formats: [/Quorum queue recovery: configured member of/],
    context: ['queue', 'vhost'],
    summary: (f) => `${f.node} had no data for its replica of ${f.queue}, and started an empty one`,
    cause:
      'The queue was declared while this node was down, or the node lost its quorum queue data. The replica normally catches up from the leader.',
    fix: (f) =>
      `Check with "rabbitmq-queues quorum_status ${f.queueOperands}" that the queue has a leader and that this replica catches up.`,
    prevention: 'Keep the data directory on a persistent volume.',
    explains: ['no_leader'],
    followsOutage: true,
  },
  {
    kind: 'queue_crashed',
    label: 'Crashed',
    severity: 'warning',
    summary: (f) => `${f.queue} crashed on ${f.node} and was restarted${f.times}`,
    meaning:
      'The queue process hit an error, which the crash report before this line shows. Its transient messages are lost, and its consumers are cancelled.',
    fix: 'Check that the queue is running and has its consumers again. If it keeps crashing, check the disk and file descriptors.',
    prevention: 'Run the latest patch release, and let consumers resubscribe when they are cancelled.',
    explains: ['queue_unavailable', 'internal_error'],
    followsOutage: true,
    refines: ['unclean_shutdown'],
    supersedes: ['crashed'],
    events: ['queue_crashed'],
  },
  {
    kind: 'queue_unavailable',
    label: 'Queue down',
    severity: 'critical',
    formats: [
      compileTemplate(/home node PEER of durable queue/),
      /queue '.*?' process is stopped by supervisor/,
      /queue '.*?' has crashed and failed to restart/,
      /queue '.*?may be stopping or being demoted/,
      /Cannot get a message from (?:quorum )?queue/,
    ],
    context: ['queue', 'vhost'],
    summary: (f) =>
      `clients could not use ${f.queue}, because its process or its node was down${f.aside('peer')}`,
    meaning:
      'A classic queue lives on one node. While that node or the queue process is down, the queue can be neither used nor redeclared.',
    fix: (f) =>
      `Check "rabbitmqctl cluster_status" and "rabbitmqctl list_queues ${f.vhostOption} name state". If the node of the queue is down, start it. Deleting the queue frees its name, but loses its messages.`,
    prevention: (f) =>
      `Use quorum queues with three replicas for queues that must survive a node failure${f.needs('quorum queues')}.`,
    followsOutage: true,
  },
  {
    kind: 'queue_stuck',
    label: 'Queue stuck',
    severity: 'critical',
    formats: [
      /failed to perform operation on queue '(?<queue>[^']*)' in vhost '(?<vhost>[^']*)' due to timeout/,
    ],
    summary: (f) => `operations on ${f.queue} timed out${f.times}`,
    cause:
      'The queue is registered, but its process does not answer. Its node is down, or the queue is stuck, as mirrored and transient classic queues can be after a partition or a rolling restart.',
    fix: (f) =>
      `Check "rabbitmqctl cluster_status" and "rabbitmqctl list_unresponsive_queues ${f.vhostOption}"${f.needs('rabbitmqctl list_unresponsive_queues')}. If a node is down, start it. Only if all nodes run and the queue stays stuck, delete and redeclare it, which loses its messages.`,
    prevention: (f) =>
      `Use quorum queues instead of mirrored classic queues, and do not mirror transient queues${f.needs('quorum queues')}.`,
    followsOutage: true,
  },
  {
    kind: 'mirror_promoted',
    label: 'Failover',
    severity: 'warning',
    events: ['queue_promoted'],
    summary: (f) => `${f.node} promoted its mirror of ${f.queue} to leader`,
    meaning:
      'Unacknowledged messages are redelivered. If the mirror was not synchronised, the messages that it lacked are lost.',
    cause:
      'The node of the old leader stopped or became unreachable, or a policy or an operator moved the leader.',
    fix: 'Check "rabbitmqctl cluster_status", and run this command again on the complete logs of all nodes.',
    onlyWithoutOutage: true,
  },
  {
    kind: 'mirrors_stopped',
    label: 'Queue down',
    severity: 'critical',
    formats: [/Stopping all nodes on (?:master|leader) shutdown since no synchroni[sz]ed/],
    context: ['queue', 'vhost'],
    summary: (f) => `${f.queue} became unavailable: the leader shut down, and no mirror was synchronised`,
    meaning:
      'By default, a graceful shutdown does not promote an unsynchronised mirror, because that would lose messages.',
    fix: 'Start the node that led the queue, if it is not back yet.',
    prevention: (f) =>
      `Move to quorum queues${f.needs('quorum queues')}. Until then, set "ha-sync-mode" to automatic, and wait for synchronisation between restarts.`,
    explains: ['queue_unavailable', 'queue_stuck', 'old_incarnation'],
    reconstructed: true,
    followsOutage: true,
  },
  {
    kind: 'stream_unavailable',
    label: 'Stream down',
    severity: 'warning',
    formats: [
      /coordinator_unavailable/,
      /Failed to start stream client .{0,600}?coordinator unavailable/,
      /Coordinator timeout on server/,
      /Stream coordinator (?:server )?(?:could not be started|failed to start)/,
      /(?:stream )?queue '.*?' does not have a running replica on the local node/,
    ],
    minCount: 3,
    context: ['queue', 'vhost'],
    summary: (f) => `${f.node} could not reach or start the stream coordinator or a stream replica${f.times}`,
    meaning:
      'The coordinator needs a majority of the nodes, and replicas need ports 6000 to 6500 between nodes.',
    fix: 'Check "rabbitmq-streams stream_status --vhost VHOST STREAM", bring missing nodes back, and open the replication ports.',
    prevention:
      'Stop only one node at a time, and give each stream a replica on the nodes where its consumers connect.',
    followsOutage: true,
  },
  {
    kind: 'dead_letter_cycle',
    label: 'Messages dropped',
    severity: 'warning',
    formats: [
      /(?:Message dropped\. )?Dead-letter queues cycle detected(?:: \[ ?<<"(?<queue>[^"]*)">>)?/,
      /Message dropped because .{0,100}?contains a dead letter cycle(?:.{0,200}?\[ ?<<"(?<queue>[^"]*)">>)?/,
    ],
    context: ['queue', 'vhost'],
    summary: (f) => `messages were dead-lettered in a cycle through ${f.queue}`,
    meaning:
      'A message that returns to a queue without ever being rejected is dropped, or held if dead-lettering is at-least-once. RabbitMQ does not log every such message.',
    fix: 'Change the dead-letter exchange or routing key so that messages end up in a queue with a consumer.',
    prevention: 'End every retry chain in a parking queue without a TTL.',
  },
  {
    kind: 'dead_letter_unroutable',
    label: 'Dead letters stuck',
    severity: 'warning',
    formats: [/Cannot forward any dead-letter messages from source/],
    context: ['queue', 'vhost'],
    summary: (f) => `${f.queue} could not forward its dead letters`,
    meaning:
      'Its dead-letter exchange does not exist or routes to no queue, so at-least-once dead-lettering keeps the messages.',
    fix: 'Declare the dead-letter exchange, and bind a queue to it.',
    prevention: 'Declare dead-letter exchanges and their queues together with the source queue.',
  },
  {
    kind: 'shovel_failed',
    label: 'Shovel down',
    severity: 'warning',
    formats: [
      /Shovel (?:'(?<link>[^']*)')?.{0,300}?failed to connect \(URI/,
      /Shovel (?:'(?<link>[^']*)')?.{0,300}?(?:has no more URIs|could not connect to|detected .{0,60}?(?:heartbeats|failure)|is stopping(?: because|: one of its connections))/,
      /failed_to_connect_using_provided_uris/,
    ],
    summary: (f) => `${f.shovel} lost or could not open a connection${f.aside('reason')}`,
    cause: 'Its source or destination is unreachable, or refuses the credentials, vhost or certificate.',
    fix: components.shovel.check,
    prevention: 'Give shovels several URIs, and alert on their state and on the length of the source queue.',
    endsWith: ['link_connected'],
    followsOutage: true,
    component: components.shovel,
    context: ['reason'],
  },
  {
    kind: 'federation_failed',
    label: 'Federation down',
    severity: 'warning',
    formats: [/Federation (?:exchange|queue) '(?<link>[^']*)'.{0,600}? did not connect to /],
    summary: (f) =>
      `the federation link for ${f.quoted('link', 'an exchange or queue')} could not connect to its upstream${f.aside('reason')}`,
    cause: 'The upstream is unreachable, or refuses the credentials, vhost or certificate.',
    fix: components.federation.check,
    prevention: 'Give upstreams several URIs, and alert on the state of links.',
    endsWith: ['link_connected'],
    followsOutage: true,
    component: components.federation,
    context: ['reason'],
  },
];
