/**
 * Turns any scenario into the steady state that capacity is about: publishers that never stop, their consumers, and
 * no faults. It also lists what had to be guessed or left out for that.
 */
import { assessMemoryLimit } from '../../scenario/predictions/container-limit.ts';
import { toList, toMap } from '../../scenario/text/document.ts';
import { UsageError } from '../../inputs/usage-error.ts';
import { DELAY_HEADER } from '../../rabbitmq/broker/routing/delayed-exchange.ts';
import { computeNodeSizes } from '../../scenario/predictions/node-sizes.ts';
import { getWorkloadQueues, listDeclaredTargets } from '../../scenario/workload-clients.ts';
import {
  isFinalConsumer,
  isForwarder,
  isSubscriber,
  isOriginator,
  isPublisher,
} from '../../scenario/workload-roles.ts';
import { listClusters } from '../../scenario/clusters.ts';
import type { Scenario, Workload } from '../../scenario/model.ts';
import { refuseDelayedMessages, listDelayedExchanges } from '../../scenario/delayed-exchanges.ts';
import { requireAmqp091 } from '../../scenario/protocol-support.ts';
import { groupBy } from '../../kernel/get-or-insert.ts';
import { SECOND_US } from '../../time.ts';
import { capitalise, chooseVerb, formatNounWithNames } from '../../text/phrases.ts';
import { type ClusterModel, isRunning, type ModelledCluster } from '../rules/index.ts';
import {
  splitByLane,
  type ConsumeWorkload,
  createHelperConsumer,
  toPlainConsumer,
  toPlainPublisher,
  type PublishWorkload,
} from './clients.ts';
import type { CapacityQuestion } from './request.ts';
import { hasOperator, onLargeHosts, applySizes } from './sizes.ts';

/** `host`: the memory of the machine, for a node that is unaware of its container's limit. */
export type CapacityGuess = 'rate' | 'body' | 'memory' | 'disk' | 'host';

export interface Setup {
  /** The cluster and its topology, without clients, steps or expectations. */
  readonly scenario: Scenario;
  readonly publishers: readonly PublishWorkload[];
  readonly consumers: readonly ConsumeWorkload[];
  /** What the services among them publish, by their names. */
  readonly outputs: ReadonlyMap<string, Extract<Workload, { kind: 'service' }>['publish']>;
  /** Consumers that only declare the queues which publishers declare in the scenario. */
  readonly declarers: readonly ConsumeWorkload[];
  /** The inputs that neither the files nor the options give. */
  readonly guesses: readonly CapacityGuess[];
  /** What was left out or assumed, in a sentence each. */
  readonly caveats: readonly string[];
}

/** Throws UsageError. */
export function buildSetup(cluster: ModelledCluster, question: CapacityQuestion): Setup {
  const { source, model } = cluster;
  const isQueueAssumed = source === 'files' && assumes(model, 'queues');
  const loaded = isQueueAssumed ? renameAssumedQueue(model.load()) : model.load();
  const given = source === 'scenario' ? loaded : omitAssumedDelays(loaded);
  requireAmqp091(given, 'capacity');
  refuseDelayedMessages(given, 'capacity');
  if (listClusters(given.nodes).length > 1)
    throw new UsageError(
      'capacity examines one cluster, but this scenario has several',
      'pass a scenario without other_clusters',
    );
  const { parameters, shovels, ...topology } = given.topology;
  const { oomKill: _oomKill, ...kept } = given;
  const scenario: Scenario = {
    ...applySizes(kept, question),
    topology: { ...topology, parameters: [] },
    // Lost packets are sent again, so they do not change what a node stores.
    links: given.links.map((link) => ({ ...link, loss: 0 })),
    clientLinks: given.clientLinks.map((link) => ({ ...link, loss: 0 })),
    workloads: [],
    chaos: [],
    expect: null,
  };
  const all = given.workloads.filter(isPublisher);
  const steady = selectBusiest(all.filter(({ ratePerSecond }) => ratePerSecond !== null));
  const chosen = steady.length === 0 && question.ratePerSecond !== null ? all : steady;
  const ignored = given.workloads.filter((workload) =>
    isPublisher(workload) ? !chosen.includes(workload) : isOriginator(workload),
  );
  const names = ignored.map(({ name }) => name);
  const guesses = listGuesses(cluster, scenario, chosen, question);
  return {
    scenario: onLargeHosts(scenario),
    publishers: scalePublishers(chosen, question).flatMap(splitByLane),
    // The API does not show how fast a consumer that keeps up could be, so the derived scenario's processing times are
    // guesses.
    consumers: mergeConsumers(
      given.workloads,
      question.consumers,
      question.processingUs ?? (isRunning(cluster) ? 0 : null),
    ),
    outputs: new Map(
      given.workloads
        .filter(isForwarder)
        .map(({ name, publish }) => [
          name,
          { ...publish, bodyBytes: question.bodyBytes ?? publish.bodyBytes },
        ]),
    ),
    declarers: chosen.flatMap((publisher) =>
      listDeclaredTargets(publisher).map(({ name, declaration }) => ({
        ...createHelperConsumer(given, `${publisher.name} declaring ${name}`, publisher.vhost, name),
        ...(publisher.numbered && { numbered: true as const, count: publisher.count }),
        declare: declaration,
      })),
    ),
    guesses,
    caveats: [
      ...listAssumptions(cluster, question),
      ...listOperatorCaveats(scenario),
      ...(given.chaos.length > 0
        ? ["The scenario's faults and steps are left out: all nodes stay healthy."]
        : []),
      ...(names.length > 0 && chosen.length > 0
        ? [
            `${capitalise(formatNounWithNames('workload', names))} ${chooseVerb(names, 'is', 'are')} left out: only publishers with a steady rate count, at the scenario's busiest moment.`,
          ]
        : []),
      ...(given.workloads.some((each) => isSubscriber(each) && each.handlerModule !== undefined)
        ? ['Handler modules are left out, and so is whatever they publish.']
        : []),
      ...(source !== 'scenario' && listDelayedExchanges(given).length > 0
        ? [
            'The messages that wait in a delayed exchange are left out, so their memory and disk space are not counted.',
          ]
        : []),
      ...(parameters.length > 0 || (shovels?.length ?? 0) > 0
        ? ['Shovels and federation links are left out: they neither add nor remove messages.']
        : []),
    ],
  };
}

function assumes({ assumptions }: ClusterModel, kind: string): boolean {
  return assumptions.some((each) => each.kind === kind);
}

function omitAssumedDelays(scenario: Scenario): Scenario {
  const workloads = scenario.workloads.map((each) =>
    isPublisher(each)
      ? { ...each, headers: each.headers.map(({ [DELAY_HEADER]: _delay, ...others }) => others) }
      : each,
  );
  return { ...scenario, workloads };
}

const ASSUMED_QUEUE = 'assumed-queue';

/** Renames the queue that stands in for missing definitions, so that nobody looks for it in their files. */
function renameAssumedQueue(scenario: Scenario): Scenario {
  const { topology } = scenario;
  const [queue, ...others] = topology.queues;
  if (queue === undefined || others.length > 0 || topology.bindings.length > 0) return scenario;
  const renamed = (name: string): string => (name === queue.name ? ASSUMED_QUEUE : name);
  const workloads = scenario.workloads.map((each) => {
    if (isPublisher(each)) return { ...each, routingKeys: each.routingKeys.map(renamed) };
    return isFinalConsumer(each) ? { ...each, queue: renamed(each.queue) } : each;
  });
  return { ...scenario, workloads, topology: { ...topology, queues: [{ ...queue, name: ASSUMED_QUEUE }] } };
}

function scalePublishers(
  chosen: readonly PublishWorkload[],
  { ratePerSecond, bodyBytes }: CapacityQuestion,
): readonly PublishWorkload[] {
  const total = chosen.reduce((sum, each) => sum + each.count * (each.ratePerSecond ?? 1), 0);
  const factor = ratePerSecond === null ? 1 : ratePerSecond / total;
  return chosen.map((each) => ({
    ...toPlainPublisher(each),
    ratePerSecond: factor * (each.ratePerSecond ?? 1),
    bodyBytes: bodyBytes ?? each.bodyBytes,
  }));
}

/** Publishers that take turns must not be added up, so only those of the moment with the most bytes count. */
function selectBusiest(publishers: readonly PublishWorkload[]): readonly PublishWorkload[] {
  const findEndUs = ({ startUs, stopUs, messages, ratePerSecond }: PublishWorkload): number =>
    Math.min(stopUs ?? Infinity, startUs + ((messages ?? Infinity) / ratePerSecond!) * SECOND_US);
  return findMostAtOnce(
    publishers,
    findEndUs,
    (each) => each.count * each.ratePerSecond! * (each.bodyBytes + 1),
  );
}

function findMostAtOnce<Client extends Workload>(
  clients: readonly Client[],
  getEnd: (client: Client) => number,
  weigh: (client: Client) => number,
): readonly Client[] {
  let best = { clients, weight: -1 };
  for (const atUs of new Set(clients.map(({ startUs }) => startUs))) {
    const active = clients.filter((client) => client.startUs <= atUs && atUs < getEnd(client));
    const weight = active.reduce((sum, client) => sum + weigh(client), 0);
    if (weight > best.weight) best = { clients: active, weight };
  }
  return best.clients;
}

function mergeConsumers(
  workloads: readonly Workload[],
  consumers: number | null,
  processingUs: number | null,
): readonly ConsumeWorkload[] {
  const all = workloads.flatMap((workload) => toPlainConsumer(workload) ?? []);
  return [...groupBy(all, (each) => JSON.stringify([each.vhost, getWorkloadQueues(each)])).values()]
    .flatMap((rivals) => {
      const active = findMostAtOnce(
        rivals,
        ({ stopUs }) => stopUs ?? Infinity,
        ({ count }) => count,
      );
      const [first] = active;
      // The count of a numbered or exclusive workload also decides which queues exist.
      const isFixed = first!.numbered === true || first!.exclusive || first!.declare?.exclusive === true;
      return consumers === null || isFixed ? active : [{ ...first!, count: consumers }];
    })
    .map((each) =>
      processingUs === null ? each : { ...each, processingTime: { kind: 'fixed', us: processingUs } },
    );
}

function listGuesses(
  { source, model }: ModelledCluster,
  scenario: Scenario,
  publishers: readonly PublishWorkload[],
  question: CapacityQuestion,
): readonly CapacityGuess[] {
  const hasAssumedLoad = assumes(model, 'load');
  const assumed = hasOperator(scenario) ? [] : listAssumedSizes(scenario);
  const guesses: Record<CapacityGuess, boolean> = {
    rate: question.ratePerSecond === null && (source === 'files' || hasAssumedLoad),
    body: question.bodyBytes === null && (hasAssumedLoad || hasDefaultBody(model, publishers)),
    memory: assumed.includes('memory') && !scenario.nodes.every(hasOwnWatermark),
    disk: assumed.includes('disk'),
    host: scenario.nodes.some((node) => assessMemoryLimit(scenario, node).hasUnknownHost),
  };
  return (Object.keys(guesses) as CapacityGuess[]).filter((guess) => guesses[guess]);
}

/** With these settings, the size of the machine does not decide when the alarm comes. */
function hasOwnWatermark({ config }: Scenario['nodes'][number]): boolean {
  return config.vmMemoryHighWatermark.kind === 'absolute' || config.totalMemoryOverrideBytes !== undefined;
}

function hasDefaultBody({ written }: ClusterModel, publishers: readonly PublishWorkload[]): boolean {
  const rows = toList(written['workloads']).map(toMap);
  const given = new Set(rows.filter((row) => 'body' in toMap(row['publish'])).map((row) => row['name']));
  return publishers.some(({ name }) => !given.has(name));
}

/** The remarks on a running cluster that concern its traffic or its version. */
const SNAPSHOT_REMARKS: ReadonlySet<string> = new Set([
  'version',
  'healthy_start',
  'publisher_targets',
  'unknown_targets',
  'idle_publishers',
  'missing_queues',
  'queue_types',
  'backlog',
]);

function listAssumptions(cluster: ModelledCluster, { ratePerSecond }: CapacityQuestion): readonly string[] {
  const matters = (kind: string): boolean =>
    isRunning(cluster) ? SNAPSHOT_REMARKS.has(kind) : kind !== 'clients' && kind !== 'declarations';
  return [
    ...(isRunning(cluster) && ratePerSecond === null
      ? ['The rates are those of the moment when the API was read. Pass --rate for your peak.']
      : []),
    ...cluster.model.assumptions.filter(({ kind }) => matters(kind)).map(({ message }) => message),
  ];
}

function listAssumedSizes(scenario: Scenario): readonly CapacityGuess[] {
  return scenario.nodes.flatMap((node) => computeNodeSizes(scenario, node).assumed);
}

function listOperatorCaveats(scenario: Scenario): readonly string[] {
  const assumed = hasOperator(scenario) ? [...new Set(listAssumedSizes(scenario))] : [];
  return assumed.length === 0 ? [] : [`The pods have the operator's default ${assumed.join(' and ')}.`];
}
