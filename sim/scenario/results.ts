/** Names of the result format that a scenario may use, with descriptions for editors and for the reference. */

const ofMessages = {
  published: 'distinct messages published; a republished message counts once',
  publishes: 'publish attempts, including republishes',
  skipped_while_disconnected:
    'publishes skipped because the publisher had no open channel, also while it first connected',
  confirmed: 'messages confirmed by the broker (`basic.ack`)',
  nacked: 'messages nacked by the broker (`basic.nack`)',
  confirm_timeouts:
    'publishes that outlasted `confirm_timeout`. The application sees them fail, even if a confirm follows',
  returned: 'messages returned to the publisher as unroutable',
  rolled_back: 'messages published in a transaction that was rolled back',
  delivered: 'deliveries to consumers, including duplicates',
  delivered_unique:
    'distinct messages delivered to at least one consumer, less those that it acknowledged early and then lost',
  redelivered: 'deliveries with the `redelivered` flag',
  acked: 'acknowledgements sent by consumers',
  delivered_after_ack: 'deliveries of a message that a consumer of the queue had already acknowledged',
  duplicated: 'messages delivered more than once from the same queue or, for a stream, to the same consumer',
  drained: 'messages first delivered during the final drain',
  drained_deliveries: 'all deliveries during the final drain',
  waiting_twice:
    'republished messages that still had several copies in a queue at the final drain, so the next consumer would have received duplicates',
  confirmed_lost:
    'confirmed messages that a failure destroyed or made unreachable before any delivery, or that a consumer acknowledged early and then lost. Messages that a limit, a TTL or a consumer discarded are not included: they are `dropped`',
  unconfirmed_lost: 'the same for messages without a confirm, including nacked ones',
  unreachable:
    'the part of `confirmed_lost` and `unconfirmed_lost` that is in a queue that was unavailable at the end of the run',
  unroutable:
    'messages that no queue was meant to receive, because there was no subscriber or the only one had left',
  held_back:
    'messages that could not be delivered although their queue was running, because a dead consumer still holds them or the queue stopped serving consumers',
  lost_from_queue:
    'messages lost from one queue that were also routed to another. Messages in a deliberately deleted queue count as `purged`',
  expired: 'messages whose TTL expired',
  dead_lettered: 'messages republished to a dead-letter exchange',
  dropped_by_limit: 'messages dropped by a queue length limit',
  dropped_by_delivery_limit: 'messages dropped by the delivery limit of a quorum queue',
  dropped_in_circles:
    'delivered but unprocessed messages that the broker dropped to break a dead-letter cycle',
  dropped_after_return:
    'messages that consumers requeued and the queue then dropped, because it was full or they had expired',
  rejected: 'messages rejected by a consumer without requeueing',
  purged:
    'messages that were purged or deleted with their queue, including those left in an exclusive queue when its client closed the connection',
  delivered_out_of_order: 'messages first delivered after a later message from the same publisher',
  out_of_order:
    'messages first processed after a later message from the same publisher and queue, also because of a retry, a requeue, concurrent handlers or competing consumers',
  delivered_ahead_of_urgent: 'messages delivered while a higher-priority message was waiting',
  ahead_of_urgent:
    'messages whose handler started while a higher-priority message was waiting, in the queue or in a prefetch buffer',
  missed: 'stream messages that a consumer skipped: it received later messages from the same publisher',
};
export type MessageMetric = keyof typeof ofMessages;
export const messageMetrics = Object.keys(ofMessages) as readonly MessageMetric[];

const ofAvailability = {
  longest_without_confirm: 'the longest period without a confirm to any publisher, in seconds',
  longest_without_delivery: 'the longest period without a delivery to any consumer, in seconds',
  confirm_latency_p50: 'the median time from publish to confirm, in seconds',
  confirm_latency_p99: 'the 99th percentile of the time from publish to confirm, in seconds',
  end_to_end_latency_p50:
    'the median time from publish to the end of processing, in seconds, over all processed messages. With `ack: early`, it ends at the acknowledgement',
  end_to_end_latency_p99: 'the 99th percentile of the time from publish to the end of processing, in seconds',
  end_to_end_latency_max: 'the maximum time from publish to the end of processing, in seconds',
};
export type AvailabilityMetric = keyof typeof ofAvailability;
export const availabilityMetrics = Object.keys(ofAvailability) as readonly AvailabilityMetric[];

/** Metrics that only workloads have: those that send requests, or that receive messages of a trace. */
const ofApplications = {
  calls: 'calls made by an `rpc` client',
  calls_answered: 'calls that received a reply',
  calls_timed_out: 'calls that timed out',
  calls_failed: 'calls that failed because the connection closed',
  late_replies: 'replies that arrived after the caller had stopped waiting',
  call_latency_p50: 'the median time from call to reply, in seconds',
  call_latency_p99: 'the 99th percentile of the time from call to reply, in seconds',
  traces: 'distinct traces with at least one delivered message',
  highest_delivery_count:
    'the highest `x-delivery-count` header (failed deliveries) seen from a RabbitMQ 4.3 quorum queue',
  highest_acquired_count: 'the highest `x-acquired-count` header (previous deliveries) seen',
  declarations: 'requests of a `declare` client that received a reply',
  longest_declaration: 'the longest wait for such a reply, in seconds',
};
export type ApplicationMetric = keyof typeof ofApplications;
export const applicationMetrics = Object.keys(ofApplications) as readonly ApplicationMetric[];

const ofJobStates = {
  processed_once: 'messages whose handler succeeded once, however many attempts failed before',
  processed_repeatedly: 'messages whose handler succeeded more than once',
  parked: 'messages kept in a queue that nobody consumes, such as a dead-letter queue',
  waiting: 'messages still queued, unacknowledged or being retried when the run ends',
  refused:
    'messages that the publisher could not send or knows to have failed, including calls that timed out',
  gone: 'messages that were lost or dropped unprocessed, without their publisher being notified',
};
export type JobState = keyof typeof ofJobStates;
export const jobStates = Object.keys(ofJobStates) as readonly JobState[];

const ofWork = {
  total:
    'the sum of the six states. With fan-out, a message counts once for each subscriber that should process it',
  ...ofJobStates,
  unfinished:
    'the part of `waiting` that a longer run would not process, because its backlog is not draining',
  parked_healthy: 'the part of `parked` that is not poison. It is 0 in a scenario without any consumer',
  intended:
    'messages that ended as `intended_loss` allows, or that a subscriber left behind in its temporary queue. They are not part of `total`',
};
export type WorkMetric = keyof typeof ofWork;
export const workMetrics = Object.keys(ofWork) as readonly WorkMetric[];

/** The ways in which a scenario can allow the jobs of a queue to end. `unroutable` is for an exchange. */
export const intendedLosses = [
  'expired',
  'dropped_by_limit',
  'dropped_by_delivery_limit',
  'rejected',
  'purged',
  'parked',
  'unroutable',
  'misrouted',
] as const;
export type IntendedLoss = (typeof intendedLosses)[number];

/** The columns of the scorecard that count messages or clients, as `expect` takes them. */
export const countLabels = {
  lost: 'messages that a failure destroyed unprocessed, without their publisher being told',
  unconfirmed: 'messages that were sent, but neither confirmed nor processed',
  dropped: 'messages that a limit, a TTL, a purge, a consumer or a wrong route discarded unprocessed',
  unroutable: 'messages without a subscriber, unless they count as `dropped`',
  stuck: 'messages that still wait at the end, and that a longer run would not process',
  parked: 'messages left in a queue that nobody consumes, such as a dead-letter queue',
  refused: 'messages that were nacked, returned, blocked or never sent, and calls that failed',
  duplicates: 'messages that were processed more than once',
  not_recovered: 'clients that cannot work at the end, even if others have taken over their work',
};
export type ExpectedCount = keyof typeof countLabels;
export const expectedCounts = Object.keys(countLabels) as readonly ExpectedCount[];

/** The outcomes that a queue and a workload take. Their `unroutable` is a counter of the broker. */
export const scopedOutcomes = [
  'lost',
  'dropped',
  'stuck',
  'unconfirmed',
  'parked',
  'refused',
  'duplicates',
] as const;

/** The counts that outcomes are part of. A message counts once for each subscriber. */
export const totalLabels = {
  total:
    'messages that were due, whatever became of them. With fan-out, each counts once for each subscriber',
  processed: 'those of them that were processed, once or more often',
};

/**
 * What a limit on outcomes can add up. `queued` messages wait safely for their consumers, and `stored` ones are in a
 * scenario without any. `poison` is a part of `parked`, and `intended` is no part of `total`.
 */
export type OutcomeCount =
  | (typeof scopedOutcomes)[number]
  | keyof typeof totalLabels
  | 'queued'
  | 'stored'
  | 'poison'
  | 'intended';

/** The limits of the model that can hide damage. They leave a check inconclusive until `accept` names them. */
export const knownGapNames = [
  'messages_in_flight',
  'connection_retries',
  'framework_recovery',
  'extra_duplicates',
  'saturated_link',
  'late_rejoin',
  'federation_at_heal',
  'autoheal_dead_letters',
  'recovery_time',
  'feature_flag_pause',
  'broker_cpu',
  'memory_estimate',
  'disk_estimate',
  'untraced_losses',
  'unknown_probe',
] as const;
export type KnownGapName = (typeof knownGapNames)[number];

export function isKnownGap(kind: string | undefined): kind is KnownGapName {
  return knownGapNames.some((name) => name === kind);
}

/** The ways in which a run can prove less than it seems to. */
export const proofGapKinds = [
  'nothing_published',
  'nothing_consumed',
  'idle_consumer',
  'idle_fault',
  'idle_policy',
  'refused_definition',
  'idle_expectation',
  'unsettled',
  'no_version',
  ...knownGapNames,
] as const;
export type ProofGapKind = (typeof proofGapKinds)[number];

/** The parts of a setup that do nothing, and its mistakes that a run need not show. Only `survives` fails on them. */
export const coverageGapKinds = ['idle_binding', 'ineffective_setting', 'shared_queue', 'risk'] as const;
export type CoverageGapKind = (typeof coverageGapKinds)[number];

/** The values of `survives`. */
export const survivalScopes = ['any_node', 'any_zone', 'any_proxy'] as const;
export type SurvivalScope = (typeof survivalScopes)[number];

/** The faults that `survives` adds. */
const faultsOfScopes = {
  any_node: ['kill', 'power_off', 'freeze', 'isolate', 'rolling_restart', 'consumer_crash'],
  any_zone: ['zone_power_off', 'zone_cut_off'],
  any_proxy: ['proxy_kill', 'proxy_power_off'],
} as const;
export const addedFaultKinds = [
  ...faultsOfScopes.any_node,
  ...faultsOfScopes.any_zone,
  ...faultsOfScopes.any_proxy,
] as const;
export type AddedFaultKind = (typeof addedFaultKinds)[number];

/** The value of `survives` that adds a kind of fault; `any_node` for an unknown kind. */
export function findFaultScope(kind: string): SurvivalScope {
  return survivalScopes.find((scope) => faultsOfScopes[scope].some((each) => each === kind)) ?? 'any_node';
}

/** The values of `accept`: what no setting of a cluster avoids. */
export const unavoidableHazardNames = [
  'mnesia_split_brain',
  'stalled_quorum_consumer',
  'stalled_stream_client',
  'too_few_nodes',
  'duplicate_federation_link',
  'mirror_confirms_before_pause',
] as const;
export type UnavoidableHazardName = (typeof unavoidableHazardNames)[number];

export const clusterEndings = [
  'healthy',
  'degraded',
  'node_down',
  'partitioned',
  'queue_down',
  'cluster_down',
] as const;
export type ClusterEnding = (typeof clusterEndings)[number];

/** True for a metric in seconds. */
export function isTimeMetric(metric: string): boolean {
  return /^longest_|_latency_/.test(metric);
}

/** The metrics of `work` that each guarantee requires to be 0. */
export const guarantees = {
  at_least_once: ['gone', 'unfinished', 'parked_healthy'],
  exactly_once: ['gone', 'unfinished', 'parked_healthy', 'processed_repeatedly'],
} as const satisfies Readonly<Record<string, readonly WorkMetric[]>>;
export type Guarantee = keyof typeof guarantees;

export const metricLabels = { ...ofMessages, ...ofAvailability, ...ofApplications, ...ofWork };

export const messageOutcomes = ['lost', 'duplicated', 'reordered', 'stuck', 'missed'] as const;
export type MessageOutcome = (typeof messageOutcomes)[number];

/** Limits that can end a run. `interrupt`: the user ended it. */
export type LimitName = 'events' | 'virtual_time' | 'messages' | 'memory' | 'interrupt';

export const nodeStates = ['running', 'paused', 'stopped', 'down', 'frozen', 'booting'] as const;
export const queueStates = ['running', 'syncing', 'down', 'stopped', 'crashed'] as const;
export const clientStates = ['connected', 'disconnected', 'blocked', 'cancelled'] as const;

/** What `fast_forward` did. Times and durations are in seconds. */
export interface FastForwardSummary {
  /** The periods whose traffic was computed in bulk, with the number of messages published in each. */
  readonly periods: readonly { readonly from: number; readonly until: number; readonly published: number }[];
  /** Why traffic was simulated message by message for 10 s or more in all, the longest first. */
  readonly exact: readonly { readonly reason: string; readonly duration: number }[];
  /** The messages that publishers never sent, because an alarm blocked them for more than 30 s. Absent if none. */
  readonly skipped_while_blocked?: number;
}

/** The keys of a workload's expectations that the service graph answers. */
export const serviceMeasures = ['unprocessed', 'duplicates', 'outage'] as const;
export type ServiceMeasure = (typeof serviceMeasures)[number];
