/**
 * Declares notes: remarks on a run or a scenario file that neither the verdict nor the causes cover, such as a policy
 * that matches no queue. Each kind of note has its data here, and its sentence in sim/output.
 */
import type { QueueTypeName } from '../../world/records/queue-types.ts';
import type { BrokerVersion } from '../../catalog/versions/versions.ts';
import type { CauseGroup } from '../causes/messages/cause-tally.ts';
import type { StepOutcome } from '../result/step-outcome.ts';
import type { ChaosTime, ChaosRow } from '../../scenario/chaos/row-model.ts';

/** Notes that need no run. `line` is the line of the scenario file that the note is about. */
interface FactsOfFile {
  /** The scenario asks for a version that is simulated as another one. */
  near_version: { line: number; asked: string; model: BrokerVersion };
  /** A policy asks for mirrors, which RabbitMQ 4 does not have. */
  policy_without_effect: { line: number; policy: string; keys: readonly string[] };
  /** A setting that the version accepts and ignores. */
  setting_without_effect: { line: number; key: string; model: BrokerVersion };
  /** The pattern of a policy matches no name in the scenario. `queues` are names that it could have matched. */
  policy_matches_nothing: {
    line: number;
    policy: string;
    pattern: string;
    queues: readonly string[];
    keys: readonly string[];
  };
  /** A policy is not in force for queues, because their type does not accept some of its keys. */
  policy_refused: {
    line: number;
    policy: string;
    queues: readonly string[];
    type: QueueTypeName;
    keys: readonly string[];
  };
  /** A policy is not in force for queues, because another policy is in force for them and lacks some of its keys. */
  policy_overridden: {
    line: number;
    policy: string;
    queues: readonly string[];
    by: string;
    byLine: number;
    keys: readonly string[];
  };
  /**
   * A routing key leads to no queue from its exchange (empty: the default exchange). `isBound` says whether the
   * exchange has any binding.
   */
  key_leads_nowhere: {
    line: number;
    workload: string;
    /** The part of the workload that publishes. */
    publisher: 'publish' | 'service';
    exchange: string;
    key: string;
    meant: string | null;
    isBound: boolean;
  };
  /**
   * Messages of `workload` with a short TTL wait behind messages of `behind` with a longer one, because a queue only
   * expires messages at its head.
   */
  expires_late: {
    line: number;
    queue: string;
    workload: string;
    lifeUs: number;
    behind: string;
    behindUs: number;
  };
  /** A consumer has a limit for its whole channel, which its queue does not support. */
  channel_limit_refused: { line: number; workload: string; queue: string; type: QueueTypeName };
  /** A fault came after all messages had been published and consumed. */
  load_over: { line: number; loadUntilUs: number; faultUs: number };
  /** A queue sends its dead letters to an exchange that does not exist, or that leads to no queue. */
  dead_letters_lead_nowhere: {
    line: number;
    queue: string;
    exchange: string;
    key: string;
    why: 'no_exchange' | 'no_binding' | 'no_queue';
  };
  /** A client starts after the end of the run. */
  never_starts: { line: number; workload: string; startUs: number; endUs: number };
  /** The disk of a node has less free space at the beginning than its limit asks for. */
  disk_alarm_from_start: { line: number; node: string; freeBytes: number; limitBytes: number };
  /** A node uses more memory at the beginning than its limit allows. */
  memory_alarm_from_start: { line: number; node: string; usedBytes: number; limitBytes: number };
  /** A publisher uses priorities, and its queue has none. */
  priority_without_effect: { line: number; workload: string; queue: string; type: QueueTypeName };
  /** A consumer takes more messages ahead than it can handle within the time limit for acknowledgements. */
  work_exceeds_timeout: {
    /** The queue takes overdue deliveries back itself (Q4-30), instead of the channel closing. */
    isTimedByQueue: boolean;
    line: number;
    workload: string;
    prefetch: number;
    workUs: number;
    timeoutUs: number;
  };
}

/** Messages of a client that had a life of their own and stayed longer in their queue. */
interface LateExpiry {
  line: number;
  queue: string;
  workload: string;
  messages: number;
  lifeUs: number;
  oldestUs: number;
}

interface FactsOfRun {
  /** Consumers work, and take fewer messages than come to their queue. */
  slow_consumers: { queue: string; taken: number; waiting: number; isStream: boolean };
  /** Faults came before the traffic or in a pause, or hit only nodes, clients or queues that had no part in it. */
  fault_misses_traffic: {
    line: number;
    faultsUs: readonly number[];
    miss:
      | { readonly why: 'too_early'; readonly firstUs: number }
      | { readonly why: 'pause'; readonly lastUs: number; readonly firstUs: number }
      | { readonly why: 'empty_queue'; readonly queue: string }
      | { readonly why: 'elsewhere'; readonly used: readonly string[] }
      | { readonly why: 'not_connected' | 'no_messages'; readonly clients: readonly string[] };
  };
  /** Faults silenced nodes, but not for long enough that any node gave up on another. */
  strategy_not_triggered: { strategy: string; netTicktimeUs: number };
  /** A step that should have repaired something waited for an event that never came. */
  step_waits: {
    line: number;
    step: NotedStep;
    event: Extract<ChaosTime, { event: unknown }>['event'];
    /** The clients that did connect, if the step waits for one that never did. */
    connected: readonly string[];
  };
  /** A step failed, hit nothing or did not finish. */
  step_outcome: {
    line: number;
    step: NotedStep;
    outcome: StepOutcome['outcome'];
    reason: string;
    timeUs: number;
    isIdle: boolean;
  };
  /** A step names a role that no node had at its time, or that two had. */
  step_skipped: { line: number; step: NotedStep; needed: string; found: string; timeUs: number };
  /** A queue has lost messages that another queue has. */
  lost_from_queue: { lost: CauseGroup };
  /** The broker closed a consumer's channel with this reply code and text. The workload has not consumed since. */
  consumer_away: {
    line: number;
    workload: string;
    queue: string;
    code: number;
    text: string;
    sinceUs: number;
    /** True if the consumer has subscribed again without success. */
    retries: boolean;
    /** True if the workload has several clients, of which others may be consuming. */
    isOneOfMany: boolean;
    /** True if every node that it can connect to has a replica of its queue. */
    hasAllReplicas: boolean;
  };
  /** A publisher sends an x-death header that names `target`, so dead-lettering to it counts as a cycle. */
  death_header_kept: { line: number; workload: string; target: string };
  /** A consumer held deliveries for longer than `consumer_timeout`, and the broker did not notice. */
  timeout_not_enforced: { line: number; workload: string; heldUs: number; timeoutUs: number };
  /** A consumer stalled with its deliveries, on a connection without heartbeats. */
  silence_unnoticed: { line: number; workload: string; queue: string; longUs: number };
  /**
   * Dead letters would have come again to a queue in which they had died before. They were dropped, or the queue
   * `keptIn` keeps them until a target takes them.
   */
  dead_letters_in_circles: { queue: string; keptIn: string | null; messages: number };
  /** Queues behind a delay queue or link that failed while a handler module with unknown routes fed them. */
  losses_not_traced: { queues: readonly string[] };
  /** Queues that stay down until a node comes back. */
  queue_waits: { queues: readonly string[]; node: string };
  /** Quorum queues without a majority. `needed` is the number of members in `away` that have to come back. */
  majority_missing: { queues: readonly string[]; members: number; away: readonly string[]; needed: number };
  /** An operator policy sets other values for queues than the policy of a user. */
  policy_overruled: {
    line: number;
    policy: string;
    over: string;
    queues: readonly string[];
    /** Keys with the value that the user's policy asks for and the value that holds. */
    values: readonly { readonly key: string; readonly asked: string; readonly holds: string }[];
  };
  /** A step set the policy `by`, which has a higher priority and lacks these keys. */
  policy_displaced: {
    line: number;
    policy: string;
    queues: readonly string[];
    by: string;
    keys: readonly string[];
    timeUs: number;
  };
  /** A client lost its connection because a step changed links, and is not connected at the end. */
  client_cut_off: {
    line: number;
    workload: string;
    node: string;
    sinceUs: number;
    step: string;
    stepLine: number;
  };
  /** A queue has more messages than its limit, although it refuses publishes when it is full. */
  over_limit: {
    line: number;
    queue: string;
    type: QueueTypeName;
    messages: number;
    limit: number;
    /** Number of dead letters among the messages. */
    deadLetters: number;
  };
  /** Messages stayed in a queue for longer than their time to live. `before`: the messages that were ahead of them. */
  older_than_time_to_live: {
    line: number;
    queue: string;
    messages: number;
    lifeUs: number;
    oldestUs: number;
    before: 'older_than_policy' | 'more_urgent';
  };
  /** Messages with a per-message TTL left their queue late, because more urgent messages were ahead of them. */
  expired_behind_urgent: LateExpiry;
  /** Messages with a per-message TTL left their queue late, because messages with a longer TTL were ahead of them. */
  expired_late: LateExpiry & { behind: string; behindUs: number };
  /** A stream has not deleted anything, because its first segment is not full. */
  stream_keeps_messages: { line: number; queue: string; key: string; value: string; segmentBytes: number };
  /** Messages kill each consumer that gets them. `message` is the worst of them. */
  message_kills_consumers: {
    hasDeadLetterExchange: boolean;
    queue: string;
    type: QueueTypeName;
    workload: string;
    message: string;
    messages: number;
    times: number;
  };
  /** The messages of a service come back, because no queue takes them, and the service tries again without an end. */
  publishes_come_back: {
    line: number;
    workload: string;
    queue: string;
    to: string;
    returned: number;
    sinceUs: number;
    /** The time at which a step deleted the target queue; null if no step did. */
    deletedUs: number | null;
  };
  /** A shovel or federation link went on publishing in spite of an alarm. */
  link_passes_alarm: { link: string; resource: string; messages: number };
  /** An MQTT subscriber came after a retained message for its topic, and was not sent it. */
  retained_not_sent: { line: number; workload: string; publisher: string; why: 'wildcard' | 'other_node' };
  /** Callers gave up waiting for answers, because their requests queued. */
  calls_time_out: {
    line: number;
    workload: string;
    queue: string;
    calls: number;
    late: number;
    timeoutUs: number;
  };
  /** A quorum queue expired although clients declared it repeatedly. */
  declaration_is_no_use: { line: number; queue: string; expiresUs: number };
  /** Urgent messages waited as long as others. */
  urgent_waits: {
    queue: string;
    priority: number;
    waitedUs: number;
    /** The lowest priority, and how long its messages waited. */
    lowest: number;
    lowestUs: number;
    /** True if some of those messages were still queued at the end, so that they would have waited longer. */
    isLowerBound: boolean;
    /** `no_priorities`: the queue has none. `taken_ahead`: they waited in a consumer that takes messages ahead. */
    why: 'no_priorities' | 'taken_ahead';
    consumer: string;
    prefetch: number;
  };
  /** Consumers take several messages at a time, and most messages wait there for a long time. */
  waits_for_slow_work: {
    /** True if the queue belongs to one subscriber, like the queue of an MQTT session. */
    isPrivate: boolean;
    /** Some messages take longer than others. */
    isUneven: boolean;
    line: number;
    workload: string;
    queue: string;
    prefetch: number;
    workUs: number;
    medianUs: number;
  };
  /** A consumer has left `messages` deliveries unacknowledged. At the end, its queue still waits for `held` of them. */
  never_acknowledged: { line: number; workload: string; queue: string; messages: number; held: number };
  /** A consumer has acknowledged messages, and they wait in their queue again. `stopped`: the consumer has ended. */
  acknowledged_in_vain: {
    line: number;
    workload: string;
    queue: string;
    messages: number;
    stopped: boolean;
  };
  /** A consumer of a stream began at the end of the stream, after all messages. */
  began_at_end: { line: number; workload: string; queue: string; messages: number };
  /**
   * A successor binds `key`, which nobody publishes, instead of `formerKey`, so it is owed no messages with that key.
   */
  key_replaced: { line: number; workload: string; queue: string; key: string; formerKey: string };
  /** Consumers got nothing, while another one of the same queue worked. */
  idle_consumers: {
    queue: string;
    clients: readonly string[];
    busiest: string;
    prefetch: number;
    why: 'single_active_consumer' | 'lower_priority' | 'taken_by_others';
  };
  /** A consumer waited for the answer to its subscription for longer than other client libraries would. */
  subscribed_late: { line: number; workload: string; queue: string; waitedUs: number };
  /** Consumers moved to another cluster, and messages stayed in their queues. */
  moved_too_early: { line: number; clients: readonly string[]; queues: readonly string[] };
  /** Nodes booted with many queues in the time that a node with few queues takes. */
  boots_as_with_few_queues: { nodes: readonly string[]; queues: number };
  /** Many quorum queues were deleted. */
  quorum_churn: { queues: number };
  /** A node serves without a majority, although the partition strategy should pause it. */
  serves_alone: { node: string; sinceUs: number };
}

type NotesOf<Facts> = { [Kind in keyof Facts]: { readonly kind: Kind } & Readonly<Facts[Kind]> }[keyof Facts];

export type NoteOfFile = NotesOf<FactsOfFile>;
export type Note = NoteOfFile | NotesOf<FactsOfRun>;
export type NoteOf<Kind extends Note['kind']> = Extract<Note, { readonly kind: Kind }>;

type NotedStep = Pick<ChaosRow, 'action' | 'forUs'>;
