/**
 * Who has each metric, and what it takes to measure it. A precondition is listed if the metric is blind without it:
 * messages can be lost while `confirmed_lost` stays 0. A queue without a TTL rightly has no `expired`, so that is none.
 */
import type { Scenario, Workload } from '../model.ts';
import type { ApplicationMetric, AvailabilityMetric, MessageMetric } from '../results.ts';
import {
  describeRole,
  isCaller,
  isOriginator,
  isPublisher,
  isReceiver,
  isSubscriber,
} from '../workload-roles.ts';

export type TrafficMetric = MessageMetric | AvailabilityMetric | ApplicationMetric;

/** The roles in which a workload has metrics. A service, for example, is a sender and a receiver. */
export const WORKLOAD_SUBJECTS = {
  sender: { includes: sendsMessages, title: 'workloads that publish' },
  originator: { includes: isOriginator, title: 'publishers and RPC clients' },
  receiver: { includes: isReceiver, title: 'workloads that consume' },
  subscriber: {
    includes: (workload) => isSubscriber(workload) || describeRole(workload).requestQueue !== null,
    title: 'consumers that subscribe',
  },
  caller: { includes: isCaller, title: 'RPC clients' },
  declarer: { includes: (workload) => describeRole(workload).churnsQueues, title: '"declare" workloads' },
} as const satisfies Record<string, { includes: (workload: Workload) => boolean; title: string }>;

export type MetricSubject = 'run' | 'queue' | keyof typeof WORKLOAD_SUBJECTS;

/** What an expectation is about. */
export interface MeasuredScope {
  readonly scenario: Scenario;
  /** Absent for the run, a queue or a node. */
  readonly workload?: Workload;
  /** True if it names all clients of a workload that has several. */
  readonly isGroup?: boolean;
}

export interface MetricObstacle {
  readonly reason: string;
  readonly hint: string;
}

/** Returns false if it is met. */
export type MetricPrecondition = (scope: MeasuredScope) => MetricObstacle | false;

const needsConfirms: MetricPrecondition = (scope) =>
  hasTraffic(scope.scenario.workloads) &&
  !hasSender(scope, usesConfirms) && {
    reason: scope.workload ? `"${scope.workload.name}" does not use confirms` : 'no publisher uses confirms',
    hint: 'enable publisher confirms; "lost" directly under "expect" counts losses without them, too',
  };

const needsMandatory: MetricPrecondition = (scope) =>
  hasTraffic(scope.scenario.workloads) &&
  !hasSender(scope, mayGetReturns) && {
    reason: 'the broker only returns messages that are published as mandatory',
    hint: 'set mandatory: true on the publisher, or expect "unroutable" instead',
  };

const needsConfirmTimeout: MetricPrecondition = ({ scenario: { workloads }, workload }) =>
  hasTraffic(workloads) &&
  !(workload ? [workload] : workloads).some(
    (each) => isPublisher(each) && each.confirmTimeoutUs !== null,
  ) && {
    reason: workload ? `"${workload.name}" has no confirm timeout` : 'no publisher has a confirm timeout',
    hint: 'set confirm_timeout on the publisher, or limit "outage" instead',
  };

const needsConsumer: MetricPrecondition = ({ scenario: { workloads, chaos } }) =>
  hasTraffic(workloads) &&
  !workloads.some(isReceiver) &&
  !chaos.some(({ action }) => action.verb === 'amqp' && action.call.method === 'basic.get') && {
    reason: 'no workload consumes',
    hint: 'add a consumer',
  };

const needsDrain: MetricPrecondition = ({ scenario }) =>
  !scenario.drain && {
    reason: 'the final drain is turned off',
    hint: 'remove drain: false, or expect work.waiting instead',
  };

const needsOneClient: MetricPrecondition = ({ workload, isGroup = false }) =>
  isGroup && { reason: 'each client has its own', hint: `name one client, such as ${workload!.name}.1` };

const needsOomKill: MetricPrecondition = ({ scenario }) =>
  scenario.oomKill !== true && {
    reason: 'without oom_kill, a node that exceeds its memory limit keeps running',
    hint: 'add oom_kill: true, or limit peak_memory_bytes instead',
  };

interface MetricDefinition {
  readonly subjects: readonly MetricSubject[];
  readonly needs?: readonly MetricPrecondition[];
}

/** The fate of a message counts for its publisher, and a delivery for its consumer. */
const FATE: MetricDefinition = { subjects: ['run', 'queue', 'sender'] };
const DELIVERY: MetricDefinition = { subjects: ['run', 'queue', 'receiver'] };
const WRONG_DELIVERY: MetricDefinition = { ...DELIVERY, needs: [needsConsumer] };
const CONFIRM: MetricDefinition = { ...FATE, needs: [needsConfirms] };
const DRAIN: MetricDefinition = { ...FATE, needs: [needsDrain] };
const CONFIRM_TIME: MetricDefinition = {
  subjects: ['run', 'sender'],
  needs: [needsConfirms, needsOneClient],
};
const END_TO_END: MetricDefinition = {
  subjects: ['run', 'queue', 'sender', 'receiver'],
  needs: [needsConsumer, needsOneClient],
};
const CALL: MetricDefinition = { subjects: ['caller'] };

export const TRAFFIC_METRICS: Readonly<Record<TrafficMetric, MetricDefinition>> = {
  published: FATE,
  publishes: FATE,
  skipped_while_disconnected: { subjects: ['run', 'originator'] },
  confirmed: CONFIRM,
  nacked: CONFIRM,
  confirm_timeouts: { subjects: ['run', 'originator'], needs: [needsConfirmTimeout] },
  returned: { subjects: ['run', 'sender'], needs: [needsMandatory] },
  rolled_back: { subjects: ['run', 'originator'] },
  delivered: DELIVERY,
  delivered_unique: DELIVERY,
  redelivered: WRONG_DELIVERY,
  acked: DELIVERY,
  delivered_after_ack: WRONG_DELIVERY,
  duplicated: WRONG_DELIVERY,
  drained: DRAIN,
  drained_deliveries: DRAIN,
  waiting_twice: DRAIN,
  confirmed_lost: CONFIRM,
  unconfirmed_lost: FATE,
  unreachable: FATE,
  unroutable: { subjects: ['run', 'sender'] },
  held_back: FATE,
  lost_from_queue: FATE,
  expired: FATE,
  dead_lettered: FATE,
  dropped_by_limit: FATE,
  dropped_by_delivery_limit: FATE,
  dropped_in_circles: FATE,
  dropped_after_return: FATE,
  rejected: FATE,
  purged: FATE,
  delivered_out_of_order: WRONG_DELIVERY,
  out_of_order: WRONG_DELIVERY,
  delivered_ahead_of_urgent: FATE,
  ahead_of_urgent: { ...FATE, needs: [needsConsumer] },
  missed: WRONG_DELIVERY,
  longest_without_confirm: { ...CONFIRM_TIME, subjects: ['run', 'originator'] },
  longest_without_delivery: { subjects: ['run', 'receiver'], needs: [needsConsumer, needsOneClient] },
  confirm_latency_p50: CONFIRM_TIME,
  confirm_latency_p99: CONFIRM_TIME,
  end_to_end_latency_p50: END_TO_END,
  end_to_end_latency_p99: END_TO_END,
  end_to_end_latency_max: END_TO_END,
  calls: CALL,
  calls_answered: CALL,
  calls_timed_out: CALL,
  calls_failed: CALL,
  late_replies: CALL,
  call_latency_p50: { ...CALL, needs: [needsOneClient] },
  call_latency_p99: { ...CALL, needs: [needsOneClient] },
  traces: { subjects: ['subscriber'] },
  highest_delivery_count: { subjects: ['subscriber'] },
  highest_acquired_count: { subjects: ['subscriber'] },
  declarations: { subjects: ['declarer'] },
  longest_declaration: { subjects: ['declarer'] },
};

/** The other sections of `expect` have one kind of subject each. These are their metrics with a precondition. */
export const SECTION_PRECONDITIONS: Readonly<
  Record<'scorecard' | 'outcomes' | 'series' | 'resources', Readonly<Record<string, MetricPrecondition>>>
> = {
  scorecard: { duplicates: needsConsumer },
  outcomes: { duplicates: needsConsumer, processed_repeatedly: needsConsumer },
  series: { duplicates: needsConsumer, duplicated: needsConsumer, redelivered: needsConsumer },
  resources: { oom_kills: needsOomKill },
};

export function listSubjects(workload: Workload): readonly MetricSubject[] {
  return Object.entries(WORKLOAD_SUBJECTS).flatMap(([subject, { includes }]) =>
    includes(workload) ? (subject as MetricSubject) : [],
  );
}

/** Requests, replies and the copies that a consumer makes of failed messages count, too. */
function sendsMessages(workload: Workload): boolean {
  const { publishes, requestQueue } = describeRole(workload);
  if (publishes !== null || requestQueue !== null) return true;
  if (!isSubscriber(workload)) return false;
  const { retry, redelivery, errorTarget, handlerModule } = workload;
  return (
    (retry !== undefined && retry.mode !== 'in_process') ||
    (redelivery ?? errorTarget ?? handlerModule) !== undefined
  );
}

/**
 * A scenario without publishers hides nothing. It may be meant for `serve`, whose real clients it does not describe.
 */
function hasTraffic(workloads: readonly Workload[]): boolean {
  return workloads.some(sendsMessages);
}

/** A starting backlog and the publishes of steps belong to no workload, and may be confirmed or returned. */
function hasSender({ scenario, workload }: MeasuredScope, fits: (workload: Workload) => boolean): boolean {
  if (workload !== undefined) return fits(workload);
  return (
    scenario.workloads.filter(sendsMessages).some(fits) ||
    scenario.topology.queues.some(({ backlog }) => backlog !== undefined) ||
    scenario.chaos.some(({ action }) => action.verb === 'amqp' && action.call.method === 'basic.publish')
  );
}

/** A commit counts as a confirm. */
function usesConfirms(workload: Workload): boolean {
  const { confirms = false, transaction = false } = describeRole(workload).publishes ?? {};
  return confirms || transaction !== false || ('confirms' in workload && workload.confirms === true);
}

/** Other protocols report an unroutable message without being asked, and a handler chooses its own flags. */
function mayGetReturns(workload: Workload): boolean {
  const hasHandler = isSubscriber(workload) && workload.handlerModule !== undefined;
  return (
    describeRole(workload).publishes?.mandatory === true || workload.protocol !== undefined || hasHandler
  );
}
