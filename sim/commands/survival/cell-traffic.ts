/** Changes a scenario so that a fault meets traffic, unacknowledged deliveries, and waiting messages in every queue. */
import { groupBy } from '../../kernel/get-or-insert.ts';
import { SECOND_US } from '../../time.ts';
import { DELAY_HEADER, readDelayMs } from '../../rabbitmq/broker/routing/delayed-exchange.ts';
import { DEFAULT_VHOST, getVhost, toDisplayName, toPlainName } from '../../world/records/resource-name.ts';
import type { Change } from '../../fixes/edits/change.ts';
import { formatSeconds } from '../../fixes/edits/draft.ts';
import { findClusterKey } from '../../scenario/clusters.ts';
import { collectDeclarations, type DeclaredQueue } from '../../scenario/declared.ts';
import { listDelayedExchanges } from '../../scenario/delayed-exchanges.ts';
import type { Scenario, Workload } from '../../scenario/model.ts';
import { listFallbackQueues } from '../../scenario/queries/fallback-queues.ts';
import { ScenarioQueueSettings } from '../../scenario/queries/queue-settings.ts';
import { UNSET } from '../../scenario/settings/setting.ts';
import { getWorkloadQueues } from '../../scenario/workload-clients.ts';
import {
  DEAD_LETTER_PROBE,
  describeRole,
  isOriginator,
  isSubscriber,
  listOwnHeaders,
} from '../../scenario/workload-roles.ts';
import { MISSED_HEARTBEATS_MAX, RETRANSMISSION_US_MAX } from '../../scenario/queries/planned-size.ts';

/** Consumers hang for this long before a fault. Much longer, and the hang would trip heartbeats and TTLs by itself. */
const HANG_US = { min: 2 * SECOND_US, max: 5 * SECOND_US };
/** For publishers that have no rate. */
const RATE_PER_SECOND = { min: 1, max: 100 };

/** The time in which a publisher uses each of its routing keys once; 0 for other clients. */
function computeRotationUs(workload: Workload): number {
  if (!isOriginator(workload)) return 0;
  const keys = describeRole(workload).publishes?.routingKeys.length ?? 1;
  return (keys * SECOND_US) / (workload.ratePerSecond ?? RATE_PER_SECOND.min);
}

/** Long enough for a message with each routing key to arrive, within limits. */
export function chooseHangUs({ workloads }: Scenario): number {
  const rotationUs = Math.max(0, ...workloads.map(computeRotationUs));
  return Math.min(HANG_US.max, Math.max(HANG_US.min, Math.ceil(rotationUs / SECOND_US) * SECOND_US));
}

/** The publishers that cannot get a message with each of their routing keys into a queue while consumers hang. */
export function listSlowPublishers({ workloads }: Scenario): readonly string[] {
  return workloads
    .filter((each) => computeRotationUs(each) > HANG_US.max)
    .filter((each) => (describeRole(each).publishes?.routingKeys.length ?? 1) > 1)
    .map(({ name }) => name);
}

/**
 * Returns the changes that keep these workloads running through the fault: publishers until the stage stops them, and
 * consumers until the run ends.
 */
export function prolongTraffic(
  workloads: readonly Workload[],
  hangAtUs: number,
  faultUs: number,
): readonly Change[] {
  return workloads.flatMap((workload) => {
    const { name, kind, stopUs } = workload;
    const set = (key: string, value: string): Change => ({ path: `workloads.${name}.${kind}.${key}`, value });
    if (!isOriginator(workload))
      return describeRole(workload).intake !== null && stopUs !== null ? [set('stop', UNSET)] : [];
    const { messages, ratePerSecond } = workload;
    // A burst is spread over the fault.
    const spread = Math.ceil(((messages ?? 0) * SECOND_US) / faultUs);
    const rate = Math.min(RATE_PER_SECOND.max, Math.max(RATE_PER_SECOND.min, spread));
    return [
      ...(stopUs === null ? [] : [set('stop', UNSET)]),
      ...(messages === null ? [] : [set('messages', UNSET)]),
      ...(ratePerSecond === null ? [set('rate', `${rate}/s`)] : []),
      ...(ratePerSecond !== null && 1 / ratePerSecond > HANG_US.max / SECOND_US
        ? [set('start', formatSeconds(hangAtUs))]
        : []),
    ];
  });
}

/**
 * The time within which each publisher notices that its node has lost power, and reconnects. A missed heartbeat shows
 * that, or else the reset with which the node answers a retransmission once it is back after `downUs`.
 */
export function computeNoticeUs(workloads: readonly Workload[], downUs: number): number {
  const noticesUs = workloads
    .filter(isOriginator)
    .map(({ heartbeatUs, reconnectUs }) =>
      reconnectUs === null
        ? 0
        : reconnectUs +
          Math.min(MISSED_HEARTBEATS_MAX * (heartbeatUs || Infinity), downUs + RETRANSMISSION_US_MAX),
    );
  return Math.max(0, ...noticesUs);
}

/** The workloads that ask a delayed exchange for more than `maxUs`. */
export function listLongDelayers(scenario: Scenario, maxUs: number): readonly Workload[] {
  if (listDelayedExchanges(scenario).length === 0) return [];
  return scenario.workloads.filter((each) =>
    listOwnHeaders(each).some((headers) => readDelayMs(headers) * 1_000 > maxUs),
  );
}

/** Limits the delays of these workloads, so that messages are due from the beginning of a fault to its end. */
export function shortenDelays(workloads: readonly Workload[], maxUs: number): readonly Change[] {
  const maxMs = maxUs / 1_000;
  return workloads.map((workload) => ({
    path: `workloads.${workload.name}.${workload.kind === 'service' ? 'service.publish' : workload.kind}.headers`,
    value: listOwnHeaders(workload).map((headers) =>
      readDelayMs(headers) > maxMs ? { ...headers, [DELAY_HEADER]: maxMs } : headers,
    ),
  }));
}

/** Reorders the addresses of the clients, so that the consumers try this node first and the publishers last. */
export function connectConsumersTo({ workloads }: Scenario, node: string): readonly Change[] {
  return workloads.flatMap((workload) =>
    moveAddress(workload, node, isOriginator(workload) ? 'last' : 'first'),
  );
}

/** A standby proxy has all clients after the first failover. */
export function connectAllTo({ workloads }: Scenario, proxy: string): readonly Change[] {
  return workloads.flatMap((workload) => moveAddress(workload, proxy, 'first'));
}

function moveAddress({ name, kind, via }: Workload, host: string, to: 'first' | 'last'): readonly Change[] {
  const others = via.map((each) => each.name).filter((each) => each !== host);
  if (others.length === via.length || others.length === 0) return [];
  return [
    { path: `workloads.${name}.${kind}.via`, value: to === 'last' ? [...others, host] : [host, ...others] },
  ];
}

export interface DeadLetterProbes {
  readonly changes: readonly Change[];
  /** The queue of each probe. */
  readonly queues: readonly string[];
  /** Those that no consumer will take. */
  readonly parked: number;
  /** The queues that do not exist yet, or would discard a probe without any fault. */
  readonly unprobed: readonly string[];
}

/** Adds publishers that put one message into each dead-letter queue, which may get none from the scenario's traffic. */
export function probeDeadLetterQueues(scenario: Scenario, atUs: number, keepUs: number): DeadLetterProbes {
  const { nodes, workloads, statefulSet } = scenario;
  const consumed = new Set(workloads.flatMap(getWorkloadQueues));
  const settings = new ScenarioQueueSettings(scenario);
  const queues = listFinalQueues(
    { ...scenario, workloads: workloads.map(omitErrorDeclaration) },
    settings,
  ).filter(
    ({ name }) => consumed.has(toPlainName(name)) || keepsMessage(settings, toDisplayName(name), keepUs),
  );
  const unprobed = listFinalQueues(scenario, settings).filter(
    ({ name }) => !queues.some((each) => each.name === name),
  );
  const groups = [
    ...groupBy(queues, ({ cluster, name }) => JSON.stringify([cluster, getVhost(name)])).values(),
  ];
  const closed = [...new Set(queues.map(({ name }) => getVhost(name)))].filter(
    (vhost) => !mayGuestPublish(scenario, vhost),
  );
  const publishers = groups.map((own, nth): Change => {
    const { cluster, name: first } = own[0]!;
    const members = nodes.filter(({ name, running }) => running && findClusterKey(nodes, name) === cluster);
    const keys = [...new Set(own.map(({ name }) => toPlainName(name)))];
    const publish = {
      routing_key: keys,
      messages: keys.length,
      start: formatSeconds(atUs),
      confirms: true,
      ...(statefulSet === undefined && { via: members.map(({ name }) => name) }),
      ...(getVhost(first) !== DEFAULT_VHOST && { vhost: getVhost(first) }),
      ...(closed.includes(getVhost(first)) && { user: DEAD_LETTER_PROBE }),
    };
    return {
      path: 'workloads.+',
      value: { name: `${DEAD_LETTER_PROBE}${nth === 0 ? '' : `-${nth + 1}`}`, publish },
    };
  });
  const changes = [...addProbeUser(closed), ...publishers];
  const unconsumed = queues.filter(({ name }) => !consumed.has(toPlainName(name)));
  return {
    changes,
    queues: queues.map(({ name }) => toDisplayName(name)),
    unprobed: [...new Set(unprobed.map(({ name }) => toDisplayName(name)))],
    parked: new Set(unconsumed.map(({ cluster, name }) => `${cluster} ${name}`)).size,
  };
}

function mayGuestPublish({ topology }: Scenario, vhost: string): boolean {
  const permission = topology.permissions.find((each) => each.user === 'guest' && each.vhost === vhost);
  return permission === undefined ? vhost === DEFAULT_VHOST : permission.write === '.*';
}

/** The scenario's own users may all be barred from the default exchange. */
function addProbeUser(vhosts: readonly string[]): readonly Change[] {
  const permissions = vhosts.map((vhost) => ({
    path: 'permissions.+',
    value: { user: DEAD_LETTER_PROBE, vhost, configure: '.*', write: '.*', read: '.*' },
  }));
  return vhosts.length === 0 ? [] : [{ path: 'users.+', value: { name: DEAD_LETTER_PROBE } }, ...permissions];
}

/** A queue that dead-letters in turn would pass a probe on with a routing key that no real message has. */
function listFinalQueues(scenario: Scenario, settings: ScenarioQueueSettings): readonly DeclaredQueue[] {
  const fallbacks = listFallbackQueues(scenario);
  return collectDeclarations(scenario).queues.filter(
    ({ name }) =>
      fallbacks.has(toPlainName(name)) &&
      settings.of(toDisplayName(name), 'dead-letter-exchange').length === 0,
  );
}

/** A consumer declares its error queue only when a message fails, so a probe would not find it. */
function omitErrorDeclaration(workload: Workload): Workload {
  if (!isSubscriber(workload) || workload.errorTarget === undefined) return workload;
  const { exchange, routingKey } = workload.errorTarget;
  return { ...workload, errorTarget: { exchange, routingKey } };
}

function keepsMessage(settings: ScenarioQueueSettings, queue: string, forUs: number): boolean {
  const read = (key: string): number => settings.smallest(queue, key)?.value ?? Infinity;
  return read('max-length') > 0 && Math.min(read('message-ttl'), read('expires')) * 1_000 > forUs;
}
