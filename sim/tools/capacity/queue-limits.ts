/** The TTLs and length limits that end the growth of a queue, and when an outage reaches them. */
import { createQueueInspector } from '../../scenario/predictions/effective-settings.ts';
import { toResourceName } from '../../world/records/resource-name.ts';
import { BindingGraph } from '../../scenario/queries/binding-graph.ts';
import type { FieldTable, Policy, Scenario, Workload } from '../../scenario/model.ts';
import { isFinalConsumer, isPublisher } from '../../scenario/workload-roles.ts';
import { groupBy } from '../../kernel/get-or-insert.ts';
import type { StreamGrowth } from './streams.ts';
import type { Inflow } from './traffic.ts';

export interface QueueLimit {
  readonly inflow: Inflow;
  /** The policy key, or `expiration` for the TTL that publishers set. */
  readonly setting: (typeof SETTINGS)[number] | 'expiration' | 'max-age';
  /** In the setting's own unit: messages, bytes or milliseconds. */
  readonly value: number;
  /** What happens from `afterS` on. Dead letters only move to another queue, so they still take space. */
  readonly effect: 'drop' | 'reject' | 'dead_letter' | 'delete';
  readonly afterS: number;
  /** Set if only some publishers' messages expire, so that the queue goes on growing. */
  readonly isPartial?: true;
  /** Set if its dead letters go to several queues, or to one that may not keep them. */
  readonly hasUnknownFate?: true;
}

const SETTINGS = ['max-length', 'max-length-bytes', 'message-ttl', 'expires'] as const;

/** The limits that these queues reach, the earliest first. `scenario` must have the consumers. */
export function findQueueLimits(scenario: Scenario, inflows: readonly Inflow[]): readonly QueueLimit[] {
  const inspect = createQueueInspector(scenario);
  const discard = createDiscardFinder(scenario);
  return inflows
    .flatMap((inflow): readonly QueueLimit[] => {
      const { overflow, maxLength, maxLengthBytes, messageTtlUs, expiresUs } = inspect(inflow);
      const discards = discard(inflow);
      const overflows = overflow === 'drop-head' ? discards : ({ effect: 'reject' } as const);
      const limit = (setting: QueueLimit['setting'], fate: LimitFate, value: number): QueueLimit => ({
        inflow,
        setting,
        value,
        ...fate,
        afterS: computeSecondsUntil(inflow, setting, value),
      });
      // An expired message leaves only when it is at the head, so only the longest TTL ends the growth.
      const ttlsMs = inflow.publishers.map(({ expirationUs }) => (expirationUs ?? Infinity) / 1_000);
      const [shortestMs, longestMs] = [Math.min(...ttlsMs), Math.max(...ttlsMs)];
      const limits = [
        limit('max-length', overflows, maxLength ?? Infinity),
        limit('max-length-bytes', overflows, maxLengthBytes ?? Infinity),
        limit('message-ttl', discards, (messageTtlUs ?? Infinity) / 1_000),
        limit('expiration', discards, longestMs),
        ...(shortestMs < longestMs
          ? [{ ...limit('expiration', discards, shortestMs), isPartial: true as const }]
          : []),
        limit('expires', { effect: 'delete' }, (expiresUs ?? Infinity) / 1_000),
      ].filter(({ afterS }) => Number.isFinite(afterS));
      // A queue that dead-letters its oldest messages stays below its later limits, but it still expires.
      const heldS = Math.min(
        ...limits.flatMap((each) => (endsGrowth(each) || each.isPartial ? [] : each.afterS)),
      );
      return limits.filter(({ afterS, effect }) => afterS <= heldS || effect === 'delete');
    })
    .toSorted((a, b) => a.afterS - b.afterS);
}

type LimitFate = Pick<QueueLimit, 'effect' | 'hasUnknownFate'>;

/** Returns a function that says what becomes of the messages that a queue discards. */
function createDiscardFinder(scenario: Scenario): (inflow: Inflow) => LimitFate {
  const inspect = createQueueInspector(scenario);
  const graph = new BindingGraph(scenario);
  const declared = new Map(
    scenario.topology.queues.map((each) => [toResourceName(each.vhost, each.name), each]),
  );
  const keepsAll = (target: string): boolean => {
    const queue = declared.get(target);
    if (queue === undefined || queue.autoDelete || queue.arguments['x-queue-type'] === 'stream') return false;
    const type = queue.arguments['x-queue-type'] === 'quorum' ? 'quorum' : 'classic';
    const { maxLength, maxLengthBytes, messageTtlUs, expiresUs } = inspect({ ...queue, type });
    return ![maxLength, maxLengthBytes, messageTtlUs, expiresUs].some(Number.isFinite);
  };
  return (inflow) => {
    const { deadLetter } = inspect(inflow);
    if (deadLetter === null) return { effect: 'drop' };
    const { exchange, routingKey } = deadLetter;
    const keys =
      routingKey === null ? inflow.publishers.flatMap(({ routingKeys }) => routingKeys) : [routingKey];
    const routes = (keys.length === 0 ? [null] : keys).map(
      (key) => graph.follow({ exchange, key, headers: null }).queues,
    );
    if (routes.every((queues) => queues.length === 0)) return { effect: 'drop' };
    const isKept = routes.every((queues) => queues.length === 1 && keepsAll(queues[0]!));
    return { effect: 'dead_letter', ...(!isKept && { hasUnknownFate: true }) };
  };
}

/** The limits at which the retention of these streams discards messages that nobody has read. */
export function findRetentionLimits(
  scenario: Scenario,
  streams: readonly StreamGrowth[],
): readonly QueueLimit[] {
  const inspect = createQueueInspector(scenario);
  return streams.flatMap(({ inflow, bytesPerSecond }) => {
    const { maxAgeUs, maxBytes } = inspect(inflow).retention;
    const [ageMs, bytes] = [(maxAgeUs ?? Infinity) / 1_000, maxBytes ?? Infinity];
    const limits: readonly QueueLimit[] = [
      { inflow, setting: 'max-age', value: ageMs, effect: 'drop', afterS: ageMs / 1_000 },
      { inflow, setting: 'max-length-bytes', value: bytes, effect: 'drop', afterS: bytes / bytesPerSecond },
    ];
    return limits.filter(({ afterS }) => Number.isFinite(afterS));
  });
}

/** Of sorted limits, the one at which each queue stops growing. */
export function selectFirstLimits(limits: readonly QueueLimit[]): readonly QueueLimit[] {
  const whole = limits.filter(({ isPartial }) => isPartial !== true);
  return [...groupBy(whole, ({ inflow }) => inflow).values()].map(([first]) => first!);
}

function computeSecondsUntil(inflow: Inflow, setting: QueueLimit['setting'], value: number): number {
  const { perSecond, bytesPerSecond, initial } = inflow;
  if (setting === 'max-length') return Math.max(0, value - initial.messages) / perSecond;
  if (setting === 'max-length-bytes') return Math.max(0, value - initial.bytes) / bytesPerSecond;
  return value / 1_000;
}

/** The messages in a queue after its consumers were away for this long. */
export function estimateBacklog(inflow: Inflow, limits: readonly QueueLimit[], awayS: number): number {
  const growsForS = Math.min(awayS, limits.find((limit) => limit.inflow === inflow)?.afterS ?? Infinity);
  return inflow.initial.messages + Math.round(inflow.perSecond * growsForS);
}

/** True if the queue stops growing at this limit, and its messages take no space elsewhere. */
export function endsGrowth({ effect }: QueueLimit): boolean {
  return effect !== 'dead_letter';
}

/** The same scenario with queues that keep every message. Fast-forward cannot compute drops or expiry in bulk. */
export function removeLimits(scenario: Scenario): Scenario {
  const { queues, policies, operatorPolicies } = scenario.topology;
  const unlimited = (policy: Policy): Policy => ({
    ...policy,
    definition: omitLimits(policy.definition, ''),
  });
  return {
    ...scenario,
    topology: {
      ...scenario.topology,
      queues: queues.map((queue) => ({ ...queue, arguments: omitLimits(queue.arguments, 'x-') })),
      policies: policies.map(unlimited),
      ...(operatorPolicies && { operatorPolicies: operatorPolicies.map(unlimited) }),
    },
    workloads: scenario.workloads.map(removeOwnLimits),
  };
}

function removeOwnLimits(workload: Workload): Workload {
  if (isPublisher(workload)) return { ...workload, expirationUs: null };
  if (!isFinalConsumer(workload) || workload.declare === null) return workload;
  const { declare } = workload;
  return { ...workload, declare: { ...declare, arguments: omitLimits(declare.arguments, 'x-') } };
}

function omitLimits(table: FieldTable, prefix: string): FieldTable {
  const keys = new Set([...SETTINGS, 'max-priority'].map((setting) => `${prefix}${setting}`));
  return Object.fromEntries(Object.entries(table).filter(([key]) => !keys.has(key)));
}
