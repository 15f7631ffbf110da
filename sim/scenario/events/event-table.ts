/**
 * The events of the timeline. `after`, `expect.timeline`, the JSON Schema and the manual all derive from this table.
 */
import { AMQP_METHODS } from '../../rabbitmq/broker/amqp/amqp-call.ts';
import { REPLY_SUCCESS } from '../../rabbitmq/broker/amqp/methods.ts';
import { POD_STATES } from '../../world/records/pod-states.ts';

/** What a field holds. `via` is the node or proxy to which a client connects, and `message` an ID such as `shop-17`. */
export type EventFieldKind =
  | 'node'
  | 'nodes'
  | 'proxy'
  | 'via'
  | 'queue'
  | 'workload'
  | 'client'
  | 'client_host'
  | 'link'
  | 'message'
  | 'hazard'
  | 'rule'
  | 'number'
  | 'boolean'
  | 'text';

/** The kind of a field, or all values that it can have. */
export type EventField = EventFieldKind | readonly string[];

type EventFields = Readonly<Record<string, EventField>>;

interface EventDefinition {
  readonly fields: EventFields;
  readonly meaning: string;
  /** Why the event cannot start a step; absent if it can. */
  readonly whyNoTrigger: string | undefined;
}

type EventRow = readonly [fields: EventFields, meaning: string, whyNoTrigger?: string];

const KNOWN_AT_END = 'the fate of a message is only known when the run has ended';

/** The requests whose reply a consumer waits for. */
const CONSUMER_REQUESTS = [
  'exchange.declare',
  'queue.declare',
  'queue.bind',
  'basic.qos',
  'basic.consume',
  'confirm.select',
  'tx.select',
];

const nodeEvent = { node: 'node' } as const;
const peerEvent = { node: 'node', peer: 'node' } as const;
const queueEvent = { queue: 'queue' } as const;
const replicaEvent = { queue: 'queue', node: 'node' } as const;
const connectionEvent = { workload: 'workload', node: 'via', code: 'number', text: 'text' } as const;
const linkEvent = { link: 'link', type: ['shovel', 'federation'], node: 'node' } as const;
const alarmEvent = { node: 'node', resource: ['memory', 'disk'] } as const;
const messageEvent = { id: 'message', queue: 'queue', hazard: 'hazard', rule: 'rule' } as const;

const events = {
  nodedown: [peerEvent, '`node` lost its Erlang distribution connection to `peer`'],
  nodeup: [peerEvent, '`node` connected to `peer`; a node that is paused or stopped does not record it'],
  busy_dist_port: [
    peerEvent,
    'the distribution buffer for `peer` is full, so `node` suspends processes that send to it',
  ],
  rabbit_down: [peerEvent, '`node` considers RabbitMQ on `peer` to be down'],
  rabbit_up: [peerEvent, '`node` considers RabbitMQ on `peer` to be up'],
  node_paused: [nodeEvent, 'a node paused itself because it can reach too few peers'],
  node_resumed: [nodeEvent, 'a paused node resumed'],
  node_stopped: [nodeEvent, 'RabbitMQ shut down gracefully'],
  node_started: [nodeEvent, 'RabbitMQ started'],
  node_killed: [nodeEvent, 'a node terminated unexpectedly'],
  partition_detected: [peerEvent, '`node` detected a split-brain with `peer` (`inconsistent_database`)'],
  partial_partition_detected: [
    peerEvent,
    '`node` detected a partial partition: it lost `peer`, which other nodes can still reach',
  ],
  intentional_disconnect: [
    peerEvent,
    '`node` disconnected from `peer` to turn a partial partition into a full one',
  ],
  autoheal_requested: [
    { node: 'node', of: 'node' },
    '`node` requested autoheal; `of` is the autoheal leader',
  ],
  autoheal_winner: [{ winner: 'node', losers: 'nodes' }, 'autoheal chose the winning partition'],
  autoheal_aborted: [nodeEvent, 'autoheal was aborted'],
  autoheal_finished: [nodeEvent, 'autoheal finished'],
  node_restarting: [{ node: 'node', by: 'node' }, '`node` is restarting because `by` won the autoheal'],
  pod_state: [{ node: 'node', state: POD_STATES, why: 'text' }, 'the state of a pod changed'],
  probe_failed: [
    { node: 'node', probe: ['startup', 'liveness'] },
    'a container is being stopped because its probe failed',
  ],
  eviction_refused: [nodeEvent, 'a PodDisruptionBudget blocked an eviction'],
  waiting_for_tables: [nodeEvent, 'a booting node is waiting for metadata from its peers'],
  waiting_for_global: [
    peerEvent,
    'a boot is stuck because the Erlang global name servers on `node` and `peer` are out of sync',
  ],
  queue_promoted: [
    { queue: 'queue', node: 'node', synchronised: 'boolean' },
    'the replica on `node` became the leader, by promotion or by election',
  ],
  queue_down: [queueEvent, 'a queue lost its leader'],
  queue_up: [queueEvent, 'a queue has a leader again'],
  mirror_added: [replicaEvent, 'a mirror was added on `node`'],
  mirror_removed: [replicaEvent, 'the mirror on `node` was removed'],
  mirror_synchronised: [replicaEvent, 'the mirror on `node` is synchronised'],
  member_added: [replicaEvent, 'a quorum queue automatically added a member on `node`'],
  member_removed: [replicaEvent, 'a quorum queue automatically removed its member on `node`'],
  sync_started: [
    queueEvent,
    'a queue started synchronising its mirrors, and is unavailable until that finishes',
  ],
  sync_finished: [queueEvent, 'mirror synchronisation finished'],
  sync_cancelled: [queueEvent, 'mirror synchronisation was cancelled'],
  leader_elected: [
    { queue: 'queue', node: 'node', term: 'number' },
    'a quorum queue or stream elected a new leader; the `term` of a stream is its epoch',
  ],
  connection_lost: [connectionEvent, 'a client lost its connection; `code` and `text` come from the broker'],
  // An opened connection has no reply code or text.
  connection_opened: [{ workload: 'workload', node: 'via' }, 'a client connected'],
  channel_closed: [connectionEvent, 'the broker closed a channel, with `code` and `text`'],
  request_abandoned: [
    { workload: 'workload', client: 'client', node: 'via', queue: 'queue', request: CONSUMER_REQUESTS },
    "a consumer's request timed out; the connection stays open",
  ],
  consumer_died: [
    { workload: 'workload', client: 'client', queue: 'queue' },
    'a consumer crashed while processing a message',
  ],
  client_stopped: [
    { workload: 'workload', client: 'client', reason: 'text' },
    'a client gave up permanently',
  ],
  client_refused: [
    { workload: 'workload', client: 'client', node: 'via', text: 'text' },
    'the broker refused a connection',
  ],
  consumer_cancelled: [{ workload: 'workload', queue: 'queue' }, 'the broker cancelled a consumer'],
  connection_blocked: [{ workload: 'workload', node: 'via' }, 'a resource alarm blocked a publisher'],
  connection_unblocked: [{ workload: 'workload', node: 'via' }, 'a publisher was unblocked'],
  proxy_server_down: [{ proxy: 'proxy', server: 'node', reason: 'text' }, 'a proxy marked a node down'],
  proxy_server_up: [{ proxy: 'proxy', server: 'node' }, 'a proxy marked a node up'],
  proxy_session: [
    { proxy: 'proxy', server: 'node', client: 'client_host' },
    'a proxy routed a client to `server`',
  ],
  proxy_refused: [
    { proxy: 'proxy', client: 'client_host', reason: 'text' },
    'a proxy had no server available for a client',
  ],
  proxy_killed: [{ proxy: 'proxy' }, 'a proxy stopped'],
  proxy_started: [{ proxy: 'proxy' }, 'a proxy started'],
  link_running: [linkEvent, 'a shovel or federation link is running'],
  link_terminated: [{ ...linkEvent, reason: 'text' }, 'a shovel or federation link terminated'],
  alarm_set: [alarmEvent, 'a node raised a resource alarm'],
  alarm_cleared: [alarmEvent, 'a node cleared a resource alarm'],
  message_lost: [messageEvent, 'a message was lost, with the cause', KNOWN_AT_END],
  message_duplicated: [messageEvent, 'a message was delivered more than once, with the cause', KNOWN_AT_END],
  operator: [
    { command: 'text', on: 'node', exit: 'number', output: 'text' },
    'a CLI command finished, with its exit code and output',
  ],
  amqp_reply: [
    { method: AMQP_METHODS, node: 'node', code: 'number', text: 'text' },
    'the reply to an `amqp` step',
  ],
} as const satisfies Record<string, EventRow>;

export type TimelineEventName = keyof typeof events;

export type EventFieldName<Name extends TimelineEventName> = keyof (typeof events)[Name][0];

/** The events that are known when they occur, and so can start a step. */
export type TriggerName = {
  [Name in TimelineEventName]: (typeof events)[Name]['length'] extends 2 ? Name : never;
}[TimelineEventName];

export const timelineEvents = Object.fromEntries(
  Object.entries<EventRow>(events).map(([event, [fields, meaning, whyNoTrigger]]) => [
    event,
    { fields, meaning, whyNoTrigger },
  ]),
) as Readonly<Record<TimelineEventName, EventDefinition>>;

export const eventNames = Object.keys(events) as [TimelineEventName, ...TimelineEventName[]];

export function isTrigger(event: TimelineEventName): event is TriggerName {
  return timelineEvents[event].whyNoTrigger === undefined;
}

/** Events with a result: the field that holds the code, and the code for success. */
export const answerCodes: ReadonlyMap<string, readonly [field: string, success: number]> = new Map([
  ['operator', ['exit', 0]],
  ['amqp_reply', ['code', REPLY_SUCCESS]],
]);

/** Fields with longer texts. An event has at most one of them. */
export const sayingFields: readonly string[] = ['output', 'text', 'reason'];
