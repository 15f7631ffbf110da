/**
 * Why each change of a fix is made, and what it gives up. A reason follows its step after a comma, and should fit on
 * the same line. It has to hold for every scenario in which the change can win.
 */
import { BELOW_LIMIT, BROKER_SETTINGS, either, settingRows } from '../versions/settings/rows.ts';
import type { RecipeName } from './practice-row.ts';
import { endsInSetting } from './setting-purposes.ts';

export interface ChangeReason {
  readonly reason: string;
  /** A cost that no run shows, as a clause. Those that count against a change in the search are its `drawback`. */
  readonly givesUp?: string;
}

/** What decides the reason of a change. */
export interface ReasonedChange {
  /** The paths and names of its setting, the most specific first. */
  readonly names: readonly string[];
  /** The same for its value: the value itself, `removed`, `from_zero`, `higher` or `lower`. */
  readonly variants: readonly string[];
  readonly recipe?: RecipeName | undefined;
  /** False for the part of a recipe that is no single setting. */
  readonly isSetting: boolean;
}

type ReasonCell = string | ChangeReason;
/** `any` is for all that the row does not list. */
type ReasonRow = Readonly<Record<string, ReasonCell> & { any: ReasonCell }>;

const MAJORITY = 'so that a majority holds each message';
const MORE_REPLICAS = 'so that a majority survives';
const MORE_MEMORY = 'to stay below the memory limit';
const MORE_DISK = 'to stay above the free disk limit';
const MORE_HANDLERS = 'to keep up with the publishers';
const ROOM_FOR_BACKLOG = 'so that the backlog fits';
const OUTLIVE_WAIT = 'so that messages outlast the wait';
const SURVIVE_RESTART = 'to survive a restart';
const OUTLIVE_CLIENTS = 'so that it outlives its clients';
const REACH_QUEUE = 'so that messages reach a queue';
const POLICY_APPLIES = 'so that the policy takes effect';
const NOTICE_LOSS = 'to learn which messages arrived';
const RECOVER = 'to recover from a failure';
const FAIL_OVER = 'to fail over';
const RESUME_SOONER = 'to resume sooner';
const RESUME = 'to resume after a failure';
const OUTLAST_FAILURE = 'to outlast a temporary failure';
const RETRY_SOONER = 'so that retries come sooner';
const KEEP_FAILED = 'to keep failed messages';
const END_LOOP = 'to end the redelivery loop';
const ACK_LATE = 'so that unfinished work is redelivered';
const FINISH_WORK = 'so that running handlers can finish';
const SLOW_POD = 'to give a slow node more time';
const SPREAD_LEADERS = 'to spread leaders over the nodes';
const LINK_ACKS_LATE = 'to acknowledge only what has arrived';
const FETCH_SOONER = 'to fetch messages sooner';
const SAME_DECLARATION = 'so that the declaration succeeds';
const DEAD_LETTERS_WAIT: ChangeReason = {
  reason: 'so that dead letters wait for their target',
  givesUp: 'dead letters that no queue accepts hold up those behind them',
};

const heartbeat = BROKER_SETTINGS.heartbeat.fix.reason;
const prefetch = BROKER_SETTINGS['mqtt.prefetch'].fix.reason;
const retryDelay: ReasonRow = { lower: RETRY_SOONER, any: OUTLAST_FAILURE };
const promotion: ReasonRow = {
  always: 'to keep the queue available',
  any: 'so that no stale mirror takes over',
};

/** By the end of their paths, without the names of entries. `max-length` also stands for `x-max-length`. */
const settingReasons: Readonly<Record<string, string | ReasonRow>> = {
  ...Object.fromEntries(
    settingRows.flatMap(([key, { fix }]) => (fix === 'never' ? [] : [[key, fix.reason]])),
  ),

  // The cluster
  nodes: MORE_REPLICAS,
  'nodes.type': 'so that the node keeps its metadata',
  rabbitmq: 'because that release behaves better here',
  chaos: 'to keep a majority running',
  cluster_partition_handling: {
    autoheal: {
      reason: 'to heal a split-brain without an operator',
      givesUp: 'autoheal discards one side, and can fail on a connection reset',
    },
    any: {
      reason: 'so that only a majority keeps running',
      givesUp: 'a minority stops serving, and a frozen node may never pause',
    },
  },
  net_ticktime: either('so that a pause is not taken for a failure', 'to detect a dead node sooner'),
  bandwidth: 'so that the link carries the traffic',

  // Resources and limits
  memory: MORE_MEMORY,
  memory_limit: MORE_MEMORY,
  disk: MORE_DISK,
  disks: MORE_DISK,
  'disk.size': MORE_DISK,
  'disk.free': MORE_DISK,
  'disks.size': MORE_DISK,
  'disks.free': MORE_DISK,
  'persistence.size': MORE_DISK,
  'persistence.storage': MORE_DISK,
  'max-connections': BELOW_LIMIT,
  'max-channels': BELOW_LIMIT,
  'max-queues': BELOW_LIMIT,
  frame_max: 'so that the broker accepts the connection',

  // Queues
  type: MAJORITY,
  'queue-type': MAJORITY,
  default_queue_type: MAJORITY,
  durable: SURVIVE_RESTART,
  auto_delete: OUTLIVE_CLIENTS,
  'declare.exclusive': OUTLIVE_CLIENTS,
  expires: 'so that the queue outlasts the fault',
  members: MORE_REPLICAS,
  'quorum-initial-group-size': MORE_REPLICAS,
  'quorum-target-group-size': MORE_REPLICAS,
  'target-group-size': MORE_REPLICAS,
  'initial-cluster-size': MORE_REPLICAS,
  'queue-leader-locator': SPREAD_LEADERS,
  'queue-master-locator': SPREAD_LEADERS,
  'queue-mode': 'to keep the backlog on disk',
  'message-ttl': OUTLIVE_WAIT,
  expiration: OUTLIVE_WAIT,
  'max-age': OUTLIVE_WAIT,
  'max-length': ROOM_FOR_BACKLOG,
  'max-length-bytes': {
    higher: ROOM_FOR_BACKLOG,
    removed: ROOM_FOR_BACKLOG,
    any: 'so that the backlog cannot fill the node',
  },
  'stream-max-segment-size-bytes': 'so that retention keeps more messages',
  overflow: 'to refuse new messages instead of dropping old ones',
  'single-active-consumer': 'so that every consumer gets messages',
  'delivery-limit': { lower: END_LOOP, any: OUTLAST_FAILURE },
  'delayed-retry-type': 'to pause before every redelivery',
  'delayed-retry-min': retryDelay,
  'delayed-retry-max': retryDelay,
  'consumer-timeout': BROKER_SETTINGS.consumer_timeout.fix.reason,
  'consumer-disconnected-timeout': BROKER_SETTINGS.consumer_disconnected_timeout.fix.reason,

  // Mirrors
  'ha-mode': 'so that a mirror survives',
  'ha-params': 'so that a mirror survives',
  'ha-sync-mode': { manual: 'so that no sync blocks the queue', any: 'so that new mirrors catch up' },
  'ha-sync-batch-size': BROKER_SETTINGS.mirroring_sync_batch_size.fix.reason,
  'ha-promote-on-shutdown': promotion,
  'ha-promote-on-failure': promotion,

  // Routing and policies
  routing_key: REACH_QUEUE,
  'alternate-exchange': 'to keep unroutable messages',
  'dead-letter-exchange': 'so that dead letters reach a queue',
  'dead-letter-routing-key': 'so that dead letters reach a queue',
  'dead-letter-strategy': { any: DEAD_LETTERS_WAIT },
  pattern: POLICY_APPLIES,
  'apply-to': POLICY_APPLIES,
  'policies.priority': 'because only one policy applies',
  'operator_policies.priority': 'because only one policy applies',

  // Shovels and federation
  'ack-mode': LINK_ACKS_LATE,
  ack_mode: LINK_ACKS_LATE,
  'reconnect-delay': { from_zero: RESUME, any: RESUME_SOONER },
  reconnect_delay: { from_zero: RESUME, any: RESUME_SOONER },
  'prefetch-count': prefetch,
  'src-prefetch-count': prefetch,
  uri: FAIL_OVER,
  'src-uri': FAIL_OVER,
  'dest-uri': FAIL_OVER,
  'delete-after': 'so that the shovel keeps running',
  'src-delete-after': 'so that the shovel keeps running',
  'publish-properties': 'so that messages keep their properties',
  'dest-publish-properties': 'so that messages keep their properties',
  'src-queue-args': SAME_DECLARATION,
  'dest-queue-args': SAME_DECLARATION,
  'max-hops': either('so that messages reach every cluster', 'so that each message takes one route'),
  'resource-cleanup-mode': 'to keep the upstream queue',

  // Proxies
  balance: 'to spread clients over the nodes',
  servers: FAIL_OVER,
  check: {
    any: {
      reason: 'so that clients leave a dead node',
      givesUp: 'the proxy discards undelivered data, so publishers must republish what is unconfirmed',
    },
  },
  options: 'so that the proxy keeps clients connected',

  // Kubernetes
  replicas: MORE_REPLICAS,
  machines: 'so that a majority survives the loss of one',
  podAntiAffinity: 'so that a worker node holds only one pod',
  podManagementPolicy: {
    OrderedReady: 'to start one pod at a time',
    any: {
      reason: 'so that no pod waits for an unready one',
      givesUp: 'the StatefulSet has to be deleted with --cascade=orphan, and created again',
    },
  },
  minReadySeconds: 'so that replicas catch up between restarts',
  updateStrategy: 'so that pods are replaced one by one',
  publishNotReadyAddresses: 'so that booting nodes find each other',
  terminationGracePeriodSeconds: 'so that a node can shut down gracefully',
  startupProbe: 'because this release lacks the newer endpoint',
  readinessProbe: 'so that readiness follows the listener',
  livenessProbe: 'so that a busy or booting node is not killed',
  initialDelaySeconds: either(SLOW_POD, 'to probe sooner'),
  periodSeconds: either(SLOW_POD, 'to notice a change sooner'),
  failureThreshold: either(SLOW_POD, 'to notice a failure sooner'),
  timeoutSeconds: SLOW_POD,
  preStop: { removed: 'so that the hook cannot hold up a shutdown', any: 'to keep a majority running' },
  postStart: 'so that the hook cannot disturb a booting node',
  delayStartSeconds: 'so that a node returns sooner',
  forceBoot: 'so that no node boots with stale data',
  podDisruptionBudget: 'so that evictions leave a majority',
  unhealthyPodEvictionPolicy: 'so that a broken pod cannot block a drain',
  volumes: 'so that the data survives its pod',
  tolerationSeconds: 'to replace them sooner',

  // Connections
  via: FAIL_OVER,
  keepalive: heartbeat,
  reconnect: { lower: RESUME_SOONER, higher: 'to reconnect less often', any: RESUME },
  max_reconnects: 'to outlast the fault',
  connection_timeout: 'to skip a silent node',
  connect_timeout: 'to skip a silent node',
  supervisor: RESUME,
  'supervisor.delay': RESUME_SOONER,
  'supervisor.max_restarts': 'to outlast the fault',
  exit_on_channel_error: RESUME,
  reopen_channels: 'because its library leaves the channel closed',

  // Publishers
  confirms: NOTICE_LOSS,
  receipts: NOTICE_LOSS,
  'publish.settled': NOTICE_LOSS,
  'service.publish.confirms': 'so that a failure loses no result',
  'rpc.confirms': 'so that a failure loses no reply',
  persistent: SURVIVE_RESTART,
  mandatory: 'to notice unroutable messages',
  republish_unconfirmed: 'to lose none in flight',
  republish_nacked: 'to retry what is refused',
  buffer: RECOVER,
  confirm_timeout: { higher: 'to outlast a failover', any: 'because a confirm may never come' },
  watchdog: { higher: 'to outlast a failover', any: RECOVER },
  max_in_flight: 'so that the round trip does not limit the rate',
  transaction: 'because each commit blocks the channel',
  'rpc.timeout': { higher: 'so that late replies still count', any: 'because a reply may never come' },
  direct_reply_to: 'so that replies wait in a queue',

  // Consumers
  ack: ACK_LATE,
  'consume.settled': ACK_LATE,
  lost_handler: ACK_LATE,
  prefetch,
  global_prefetch: { higher: prefetch.higher, any: 'because quorum queues do not support it' },
  credit: prefetch,
  receive_maximum: 'to keep more messages in flight',
  count: MORE_HANDLERS,
  concurrency: { lower: 'to run fewer handlers at once', any: MORE_HANDLERS },
  channels: MORE_HANDLERS,
  poll: FETCH_SOONER,
  every: FETCH_SOONER,
  'batch.size': either(MORE_HANDLERS, 'so that a batch fills up'),
  'batch.timeout': 'so that the last messages do not wait',
  dedupe: 'to skip duplicates',
  keep_id: 'so that its subscribers recognise duplicates',
  own_connection: 'so that it can acknowledge while its publishes are held up',
  resubscribe: 'to keep consuming',
  consumer_cancel_notify: 'to notice that deliveries have ended',
  'cancel-on-ha-failover': 'to keep consuming through a failover',
  'x-priority': 'so that every consumer gets messages',
  exclusive: 'so that another consumer can take over',
  'consume.durable': 'to keep messages while it is offline',
  track_offset: 'to skip and repeat nothing',
  'stream-offset': 'to miss no message',
  acks_on_new_channel: 'because delivery tags are per channel',
  blocks_heartbeats: 'to stay connected during long work',
  'consume.watchdog': {
    higher: 'to outlast a failover',
    any: {
      reason: 'to leave a stalled node',
      givesUp: 'consumers also reconnect whenever their queue is idle',
    },
  },
  time_limit: FINISH_WORK,
  shutdown: 'so that a deployment interrupts no work',
  shutdown_timeout: FINISH_WORK,

  // Failed messages
  requeue: { true: 'to try again', REQUEUE: 'to try again', any: END_LOOP },
  refuse_with: 'so that the broker sees each failure',
  outcome: { rejected: END_LOOP, any: 'to try again' },
  retry: OUTLAST_FAILURE,
  'retry.attempts': { higher: OUTLAST_FAILURE, lower: END_LOOP, any: 'to retry, but not forever' },
  'retry.delay': retryDelay,
  'retry.multiplier': retryDelay,
  'retry.max_delay': retryDelay,
  'retry.mode': 'so that a retry blocks no other message',
  'retry.counter': 'because the broker may not update x-death',
  error_queue: KEEP_FAILED,
  error_queue_needs_dependency: 'to keep them while it is down',
  confirm_copies: 'so that a failure loses no retry',

  // MQTT
  protocol: 'so that it can publish them again',
  qos: 'so that each message is acknowledged',
  client_id: 'so that none disconnects another',
  reconnect_when_refused: 'because a refusal can be temporary',
  clean_session: {
    true: 'so that it depends on no session queue',
    any: 'to keep messages while it is offline',
  },
  session_expiry: 'so that the session outlasts the fault',

  // Keys of frameworks that stand for no general key, or that mean more
  worker_detect_quorum_queues: 'because quorum queues refuse a global prefetch',
  worker_cancel_long_running_tasks_on_connection_loss: {
    false: 'so that running tasks can finish',
    any: 'so that a task does not run twice at once',
  },
  task_reject_on_worker_lost: { false: END_LOOP, any: ACK_LATE },
  retry_backoff_max: retryDelay,
  retry_jitter: 'so that each retry waits its full delay',
  task_default_exchange_type: 'because delayed delivery needs it',
  control_queue_exclusive: SAME_DECLARATION,
  event_queue_exclusive: SAME_DECLARATION,
  DiscardFaultedMessages: KEEP_FAILED,
  'options.confirm_timeout': NOTICE_LOSS,
  failure_transport: KEEP_FAILED,
  'retry_strategy.multiplier': retryDelay,
  'retry_strategy.max_delay': retryDelay,
  'address-shuffle-mode': FAIL_OVER,
  'template.retry.enabled': OUTLAST_FAILURE,
  'template.retry.max-attempts': OUTLAST_FAILURE,
  'retry.max-interval': retryDelay,
  'back-off-multiplier': retryDelay,
  'back-off-max-interval': retryDelay,
  'missing-queues-fatal': 'to wait for the queue to return',
  'auto-bind-dlq': KEEP_FAILED,
  'republish-to-dlq': { false: 'so that the broker dead-letters them', any: KEEP_FAILED },
  group: 'to keep messages while it is offline',
  'durable-subscription': 'to keep messages while it is offline',
};

const NEEDS_QUORUM = 'because classic queues cannot count deliveries';

/** `any` is for the recipe's own changes. A setting among them keeps its reason, unless it is listed here. */
const recipeReasons: Readonly<Record<RecipeName, ReasonRow>> = {
  alternate_exchange: { any: 'to keep unroutable messages' },
  at_least_once: { type: DEAD_LETTERS_WAIT, 'queue-type': DEAD_LETTERS_WAIT, any: DEAD_LETTERS_WAIT },
  back_pressure: {
    republish_unconfirmed: 'to retry what is refused',
    republish_nacked: 'to retry what is refused',
    any: 'to push back on publishers',
  },
  binding: { any: REACH_QUEUE },
  consumer: { any: 'so that it stops growing' },
  dead_letter_queue: { any: KEEP_FAILED },
  delay_queues: {
    any: {
      reason: 'so that waiting messages are replicated',
      givesUp: 'each length of delay needs a queue of its own',
    },
  },
  delivery_limit: {
    type: NEEDS_QUORUM,
    'queue-type': NEEDS_QUORUM,
    prefetch: 'so that a crash hits one message',
    'delivery-limit': END_LOOP,
    any: KEEP_FAILED,
  },
  failover: { any: FAIL_OVER },
  nearest_name: { any: 'because nothing declares the name that it has' },
  no_delivery_limit: { any: 'so that refused messages are kept' },
  patch_release: { any: 'which fixes the bug behind this failure' },
  pause_minority: { any: 'so that only a majority keeps running' },
  predeclared_queue: { any: 'so that early messages have a route' },
  quorum_queue: { any: MORE_REPLICAS },
  rolling_deployment: { any: 'so that the others keep consuming' },
  second_instance: {
    any: { reason: 'so that one keeps consuming', givesUp: 'two instances process messages out of order' },
  },
  shovel_source: { any: 'to keep messages while it is down' },
  replicas: { any: MORE_REPLICAS },
  subscription: { any: 'so that messages arrive without polling' },
  three_nodes: { any: MORE_REPLICAS },
  upgrade: { any: 'because that release does not have this hazard' },
  upstream_replicas: { any: 'so that its backlog survives a node failure' },
  zones: { any: MORE_REPLICAS },
};

/** Undefined for what is no change of the setup, such as an operator's step. */
export function findChangeReason({
  names,
  variants,
  recipe,
  isSetting,
}: ReasonedChange): ChangeReason | undefined {
  const ofRecipe = recipe && recipeReasons[recipe];
  const cell =
    findByName<ReasonCell>(ofRecipe ?? {}, names) ??
    (isSetting ? undefined : ofRecipe?.any) ??
    selectVariant(findByName(settingReasons, names), variants);
  return typeof cell === 'string' ? { reason: cell } : cell;
}

function selectVariant(
  row: string | ReasonRow | undefined,
  variants: readonly string[],
): ReasonCell | undefined {
  return typeof row === 'object' ? row[variants.find((each) => Object.hasOwn(row, each)) ?? 'any'] : row;
}

/** The row of the first name that has one. Of several rows, the one with the longest key is the most specific. */
function findByName<Row>(table: Readonly<Record<string, Row>>, names: readonly string[]): Row | undefined {
  const keys = Object.keys(table).toSorted((a, b) => b.length - a.length);
  const [key] = names.flatMap((name) => keys.filter((each) => endsInSetting(name, each)));
  return key === undefined ? undefined : table[key];
}
