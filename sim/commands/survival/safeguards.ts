/** Settings that matter only when something goes wrong, so that a run may pass as well without them. */
import { getVersion } from '../../catalog/versions/versions.ts';
import { getLibrary, getShutdownPolicy } from '../../clients/library.ts';
import type { StatefulSet } from '../../kubernetes/stateful-set.ts';
import { toDisplayName, toResourceName } from '../../world/records/resource-name.ts';
import { collectDeclarations } from '../../scenario/declared.ts';
import type { Scenario } from '../../scenario/model.ts';
import { ScenarioQueueSettings } from '../../scenario/queries/queue-settings.ts';
import type { ClientSpec, ConsumeSpec, PublishSpec, Workload } from '../../scenario/workload-model.ts';
import { isForwarder, isPublisher, isSubscriber, passesIdsOn } from '../../scenario/workload-roles.ts';

/** What a queue, a client or a StatefulSet no longer does without each. */
export const safeguardEffects = {
  durable: 'survives a restart',
  replicas: 'has replicas',
  dead_lettering: 'has a dead-letter exchange',
  at_least_once: 'dead-letters at least once',
  delivery_limit: 'has a delivery limit',
  single_active_consumer: 'has a single active consumer',
  reconnect: 'reconnects',
  heartbeat: 'has a heartbeat',
  confirms: 'waits for confirms',
  persistent: 'publishes persistent messages',
  mandatory: 'learns of unroutable messages',
  buffer: 'buffers the messages that it cannot send',
  outbox: 'keeps its messages in an outbox',
  republish: 'republishes unconfirmed messages',
  confirm_limit: 'limits its wait for a confirm',
  watchdog: 'has a watchdog',
  late_ack: 'acknowledges only after processing',
  graceful_shutdown: 'finishes its work before it stops',
  resubscribe: 'resubscribes when the broker cancels it',
  dedupe: 'guards against duplicates',
  shared_dedupe: 'deduplicates in a shared store',
  keep_id: 'passes the IDs of its messages on',
  readiness_probe: 'has a readiness probe',
  pre_stop_hook: 'has a preStop hook',
  disruption_budget: 'has a PodDisruptionBudget',
  anti_affinity: 'requires a worker node for each pod',
  one_at_a_time: 'updates one pod at a time',
  zones: 'spreads its pods over zones',
} as const;
export type Safeguard = keyof typeof safeguardEffects;

export interface Safeguards {
  readonly queues: Record<string, readonly Safeguard[]>;
  readonly publishers: Record<string, readonly Safeguard[]>;
  readonly consumers: Record<string, readonly Safeguard[]>;
}

export function listSafeguards(scenario: Scenario): Safeguards {
  const settings = new ScenarioQueueSettings(scenario);
  const { hasUnlimitedDeliveries: hasDefaultLimit, mirrorsQueues } = getVersion(scenario.rabbitmq);
  const transient = new Set(
    scenario.topology.queues.flatMap(({ name, vhost, durable }) =>
      durable ? [] : toResourceName(vhost, name),
    ),
  );
  const queues = collectDeclarations(scenario).queues.map(({ name, type }) => {
    const queue = toDisplayName(name);
    const read = (key: string) => settings.of(queue, key)[0]?.value;
    const limit = read('delivery-limit');
    const safeguards = select({
      durable: !transient.has(name),
      replicas: type !== 'classic' || (mirrorsQueues && read('ha-mode') !== undefined),
      dead_lettering: read('dead-letter-exchange') !== undefined,
      at_least_once: read('dead-letter-strategy') === 'at-least-once',
      delivery_limit: type === 'quorum' && (limit === undefined ? hasDefaultLimit : Number(limit) >= 0),
      single_active_consumer: read('single-active-consumer') === true,
    });
    return [queue, safeguards] as const;
  });
  const { workloads } = scenario;
  return {
    queues: Object.fromEntries(queues),
    publishers: Object.fromEntries(
      workloads.filter(isPublisher).map((each) => [each.name, listPublisherSafeguards(each)]),
    ),
    consumers: Object.fromEntries(
      workloads.filter(isSubscriber).map((each) => [each.name, listConsumerSafeguards(each)]),
    ),
  };
}

function listPublisherSafeguards(publisher: PublishSpec): readonly Safeguard[] {
  const { mandatory, buffer, republishUnconfirmed, confirmTimeoutUs, watchdogUs } = publisher;
  return select({
    ...findConnectionSafeguards(publisher),
    confirms: publisher.confirms || publisher.transaction !== undefined,
    persistent: publisher.persistent,
    mandatory,
    buffer: buffer !== undefined,
    outbox: buffer === 'outbox',
    republish: republishUnconfirmed,
    // A watchdog ends that wait as well.
    confirm_limit: confirmTimeoutUs !== null || watchdogUs !== undefined,
    watchdog: watchdogUs !== undefined,
  });
}

function listConsumerSafeguards(consumer: Extract<Workload, ConsumeSpec>): readonly Safeguard[] {
  const output = isForwarder(consumer) ? consumer.publish : null;
  return select({
    ...findConnectionSafeguards(consumer),
    confirms: output !== null && (output.confirms || output.transaction === true),
    persistent: output?.persistent === true,
    mandatory: output?.mandatory === true,
    watchdog: consumer.watchdogUs !== undefined,
    late_ack: consumer.ack === 'manual' && consumer.acksEarly !== true,
    graceful_shutdown: getShutdownPolicy(getLibrary(consumer), consumer.shutdown).mode !== 'immediate',
    resubscribe: consumer.resubscribe && consumer.consumerCancelNotify !== false,
    dedupe: consumer.dedupe || consumer.tracksOffset === true,
    shared_dedupe: consumer.sharesDedupeStore === true,
    keep_id: passesIdsOn(consumer),
  });
}

function findConnectionSafeguards({
  reconnectUs,
  heartbeatUs,
}: ClientSpec): Partial<Record<Safeguard, boolean>> {
  return { reconnect: reconnectUs !== null, heartbeat: heartbeatUs > 0 };
}

export function listPodSafeguards(set: StatefulSet): readonly Safeguard[] {
  return select({
    readiness_probe: set.template.readinessProbe !== null,
    pre_stop_hook: (set.template.preStop?.length ?? 0) > 0,
    disruption_budget: set.podDisruptionBudget !== null,
    anti_affinity: set.podAntiAffinity === 'required',
    one_at_a_time: set.updateStrategy.maxUnavailable === 1,
    zones: new Set(set.machines.map(({ zone }) => zone)).size > 1,
  });
}

function select(present: Partial<Record<Safeguard, boolean>>): readonly Safeguard[] {
  return (Object.keys(present) as Safeguard[]).filter((each) => present[each]);
}
