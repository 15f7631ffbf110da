/**
 * Creates the cluster of a scenario. All members boot at the same time, with the usual protocol but without boot
 * durations. When all members run, the topology is declared through the usual AMQP calls and commands. The experiment
 * begins when the cluster has settled after that.
 */
import { pickBehaviours } from '../../catalog/versions/behaviours.ts';
import { findPatchBehaviours } from '../../catalog/versions/patches.ts';
import { DEFAULT_VHOST, toResourceName } from '../../world/records/resource-name.ts';
import { MessageSerials } from '../../rabbitmq/broker/message-serials.ts';
import { MissingTopology } from '../../rabbitmq/broker/routing/missing-topology.ts';
import type { UserSpec } from '../../rabbitmq/broker/access/users.ts';
import { inTurn } from '../../kernel/callbacks.ts';
import { invariant } from '../../kernel/invariant.ts';
import { isComponent } from '../../rabbitmq/node/links/parameters.ts';
import { Scheduler } from '../../kernel/process-execution.ts';
import { Priority } from '../../kernel/virtual-clock.ts';
import { perform, wait, type Task } from '../../kernel/task.ts';
import { RabbitNode } from '../../rabbitmq/node/rabbit-node.ts';
import type { NodeSettings } from '../../rabbitmq/node/settings.ts';
import { RaftSafety } from '../../world/raft/raft-safety.ts';
import {
  getClusterName,
  listClusters,
  type ScenarioCluster,
  chooseDeclaringNode,
} from '../../scenario/clusters.ts';
import { installsDelayPlugin } from '../../scenario/delayed-exchanges.ts';
import type { Duration, NodeSpec, Scenario, Topology } from '../../scenario/model.ts';
import { createProblem, ScenarioError } from '../../scenario/problem.ts';
import { toQueueKey } from '../../world/records/queue-key.ts';
import { listInitialFlags } from '../../catalog/versions/feature-flags.ts';
import { onStore, convertSettings, getVersion, type Version } from '../../catalog/versions/versions.ts';
import { chooseMetadataStore } from '../../scenario/predictions/metadata-store.ts';
import {
  getDiskFreeLimit,
  computeEntryLimits,
  computeNodeSizes,
  getPagingRatio,
} from '../../scenario/predictions/node-sizes.ts';
import { createProtocols, createQueueTypes, createStoreFactory } from '../../rabbitmq/node/parts.ts';
import { buildCleanupSettings } from './cleanup-settings.ts';
import { declareByClients, selectTopology } from './declarations.ts';
import { buildLinkSettings } from './link-settings.ts';
import { fillQueues, findPolicyBeforeBacklog } from './starting-state.ts';
import type { ClusterOptions, World, WorldNode } from './world.ts';
import { RabbitWorldNode } from './world-node.ts';
import { listProtocols } from '../../scenario/protocol-support.ts';
import { applyFormerDefaults } from '../../catalog/versions/old-releases/releases.ts';
import { findRelease } from '../../scenario/series.ts';

/** Interval between two checks whether all nodes run, and the time to settle after the set-up. */
const LOOK_INTERVAL_US = 10_000;
const SETTLING_US = 1_000_000;

export function createCluster(options: ClusterOptions): World {
  const { simulation, internet, scenario, markRule } = options;
  const scheduler = new Scheduler(simulation);
  const formation = { over: false };
  const serials = new MessageSerials();
  const safety = new RaftSafety();
  const store = chooseMetadataStore(scenario);
  const createStore = createStoreFactory(store, safety);
  // The order of nodes in Mnesia's schema is drawn, because it depends on the order in which nodes met when the cluster
  // was formed: recorded clusters show every order. The order decides which mirror is the oldest (MIR-9) and which node
  // speaks for a winning partition (PAR-20).
  const clusters = listClusters(scenario.nodes);
  const homes = clusters.map((cluster) => {
    const joined = cluster.nodes.filter((node) => node.clustered);
    simulation.random.stream(toQueueKey(cluster.key, 'schema_order')).shuffle(joined);
    return { cluster, joined, missingTopology: new MissingTopology() };
  });
  const rabbits: RabbitNode[] = [];
  const peers = new Map<string, RabbitNode>();
  const nodes = new Map<string, WorldNode>();
  for (const spec of scenario.nodes) {
    const home = homes.find(({ cluster }) => cluster.nodes.includes(spec))!;
    const rabbit = new RabbitNode(
      scheduler,
      internet,
      buildNodeSettings(
        { formation, serials, safety, ...home, ...options },
        spec,
        onStore(getVersion(spec.rabbitmq ?? scenario.rabbitmq), store),
      ),
      createStore,
      () => rabbits,
      markRule,
    );
    rabbits.push(rabbit);
    peers.set(spec.name, rabbit);
    const drawFsync = (fsync: Duration | null): (() => number) =>
      options.timings.fsync(spec.name, fsync ?? spec.disk.fsync);
    nodes.set(spec.name, new RabbitWorldNode(rabbit, peers, markRule, drawFsync));
  }
  const running = rabbits.filter((_rabbit, index) => scenario.nodes[index]!.running);
  for (const rabbit of running) rabbit.start();
  const world: World = { version: getVersion(scenario.rabbitmq).name, nodes };
  perform(setUp(options, world, clusters, running), () => {
    formation.over = true;
    options.formed();
  });
  return world;
}

/** Waits until the nodes run, declares the topology, and lets the clusters settle. */
function* setUp(
  options: ClusterOptions,
  world: World,
  clusters: readonly ScenarioCluster[],
  rabbits: readonly RabbitNode[],
): Task {
  const { simulation } = options;
  const pause = (durationUs: number): Task =>
    wait((over) => simulation.after(durationUs, Priority.world, over));
  while (!rabbits.every((rabbit) => rabbit.state === 'running')) yield* pause(LOOK_INTERVAL_US);
  // Queues of all clusters come before the parameters: a shovel declares its queue in another cluster only if that
  // queue is missing.
  for (const cluster of clusters)
    yield* wait((declared) => declareTopology(options, world, cluster, declared));
  yield* fillQueues(options, world);
  for (const rabbit of rabbits) rabbit.application?.links?.startStaticShovels();
  for (const cluster of clusters) yield* wait((set) => setParameters(options, world, cluster, set));
  yield* pause(SETTLING_US);
}

function mayUpgrade({ nodes, chaos }: Scenario): boolean {
  return (
    nodes.some(({ rabbitmq }) => rabbitmq !== undefined) ||
    chaos.some(
      ({ action }) => action.verb === 'upgrade' || (action.verb === 'start' && action.to !== undefined),
    )
  );
}

interface ClusterAssembly extends ClusterOptions {
  readonly cluster: ScenarioCluster;
  readonly joined: readonly NodeSpec[];
  readonly missingTopology: MissingTopology;
  readonly formation: { over: boolean };
  readonly serials: MessageSerials;
  readonly safety: RaftSafety;
}

function buildNodeSettings(parts: ClusterAssembly, spec: NodeSpec, version: Version): NodeSettings {
  const { scenario, cluster, joined, missingTopology, formation, serials, safety } = parts;
  const timings = parts.timings.of(version);
  const schema = (spec.clustered ? joined : [spec]).map(({ name, type }) => ({ name, type }));
  // Boot durations are 0 until the cluster has formed: the experiment begins with a cluster that has run for a while.
  const once =
    (draw: () => number): (() => number) =>
    () =>
      formation.over ? draw() : 0;
  const { name } = spec;
  const drawn = timings.drawForNode(name);
  const placed = new Map(
    selectTopology(scenario.topology, cluster).queues.flatMap(({ vhost, name: queue, members }) =>
      members === undefined ? [] : [[toResourceName(vhost, queue), members] as const],
    ),
  );
  const patched = { ...version, ...findPatchBehaviours(version.name, scenario.statedRelease) };
  return {
    version,
    inVersion: (next, store) => {
      const to = onStore(getVersion(next), store);
      const config = convertSettings(
        to,
        spec.config,
        applyFormerDefaults(version, findRelease(scenario, spec)),
      );
      return buildNodeSettings(parts, { ...spec, config, rabbitmq: next }, to);
    },
    mayUpgrade: mayUpgrade(scenario),
    ...(installsDelayPlugin(scenario, version) && { installsDelayPlugin: true }),
    featureFlags: spec.featureFlags ?? scenario.featureFlags ?? listInitialFlags(version),
    name,
    cluster: cluster.key,
    clusterName: getClusterName(cluster, name),
    schema,
    downs: listDownMembers(joined, spec),
    ...(spec.config.discovery !== undefined && { discovery: spec.config.discovery }),
    isEmpty: !spec.clustered && !spec.running,
    cookie: spec.cookie,
    fsyncUs: timings.fsync(name, spec.disk.fsync),
    netTicktimeUs: spec.netTicktimeUs ?? scenario.netTicktimeUs,
    cleanup: buildCleanupSettings(parts, spec, patched),
    partitionHandling: scenario.partitionHandling,
    metadataLeader: joined.find((node) => node.name === scenario.metadataLeader)?.name ?? null,
    config: mergeLargeObjects(spec.config, pickBehaviours(patched), {
      readNodeTags: (node: string) => scenario.nodes.find((each) => each.name === node)?.config.nodeTags,
      ...(placed.size > 0 && {
        startingMembers: (queue: string) => (formation.over ? undefined : placed.get(queue)),
      }),
    }),
    resourceLimits: { memory: spec.config.vmMemoryHighWatermark, disk: getDiskFreeLimit(scenario, spec) },
    resources: {
      sizes: computeNodeSizes(scenario, { ...spec, rabbitmq: version.name }),
      footprint: version.footprint,
      ...computeEntryLimits(version.footprint, spec.config),
      pagingRatio: getPagingRatio(spec),
      isKilledOnOom: scenario.oomKill === true,
    },
    broker: {
      maxMessageBytes: spec.config.maxMessageSizeBytes,
      permissions: scenario.topology.permissions.filter(({ vhost }) => vhost === DEFAULT_VHOST),
      users: listUsers(scenario.topology),
    },
    links: buildLinkSettings(scenario, cluster, name, () => !formation.over),
    countsMetrics: parts.countsMetrics === true,
    tableLoading: {
      retryTimeoutUs: spec.config.mnesiaTableLoadingRetryTimeoutUs,
      retryLimit: spec.config.mnesiaTableLoadingRetryLimit,
    },
    timings: {
      vmBootUs: once(drawn.vmBootUs),
      firstAppBootUs: once(drawn.firstAppBootUs),
      appBootUs: once(drawn.appBootUs),
      bootStepsUs: drawn.bootStepsUs,
      listenersUs: once(drawn.listenersUs),
      appStopUs: once(drawn.appStopUs),
      strategyStopUs: once(drawn.strategyStopUs),
      strategyBoot: drawn.strategyBoot,
    },
    serials,
    missingTopology,
    queueTypes: () => createQueueTypes(patched, safety),
    protocols: () => createProtocols(listProtocols(scenario)),
  };
}

/**
 * Like `{ ...a, ...b, ...c }`. With well over a hundred keys, V8 gives each result of that a shape of its own, and
 * discards the optimised code that has read the last one. Nearly every part of a node reads its configuration.
 */
function mergeLargeObjects<A extends object, B extends object, C extends object>(
  a: A,
  b: B,
  c: C,
): A & B & C {
  return Object.fromEntries([a, b, c].flatMap(Object.entries)) as A & B & C;
}

/**
 * Users of the topology. The export of one virtual host has permissions but no users, so users are also taken from
 * permissions.
 */
function listUsers({ users, permissions }: Topology): readonly UserSpec[] {
  return [...permissions.map(({ user }) => ({ name: user, tags: [] })), ...users];
}

/**
 * Members that went down before this node, as the node's disk remembers. If some members are down at time 0, the first
 * running member stopped last, so that the other members find the tables on that member (CLU-12).
 */
function listDownMembers(clustered: readonly NodeSpec[], spec: NodeSpec): readonly string[] {
  if (!spec.clustered || !spec.running) return [];
  const down = clustered.filter((node) => !node.running);
  const isFirst = clustered.find((node) => node.running) === spec;
  const before = down.length > 0 && isFirst ? clustered.filter((node) => node !== spec) : down;
  return before.map((node) => node.name);
}

/** Sets the parameters of shovels and federation. Their queues and exchanges exist already. */
function setParameters(
  { scenario }: ClusterOptions,
  world: World,
  cluster: ScenarioCluster,
  done: () => void,
): void {
  const { links } = world.nodes.get(chooseDeclaringNode(cluster.nodes))!.commands();
  inTurn(
    selectTopology(scenario.topology, cluster).parameters,
    ({ vhost, component, name, value }, next) => {
      invariant(isComponent(component), `the set-up has a parameter of ${component}`);
      links.setParameter({ vhost, component, name, value }, next);
    },
    done,
  );
}

/**
 * Declares the topology of one cluster, step by step: virtual hosts and policies first, so that queues are mirrored
 * from the beginning, then exchanges, queues and bindings.
 */
function declareTopology(
  options: ClusterOptions,
  world: World,
  cluster: ScenarioCluster,
  done: () => void,
): void {
  const { scenario, internet, markRule } = options;
  const topology = selectTopology(scenario.topology, cluster);
  const { answerTimeoutUs } = getVersion(scenario.rabbitmq);
  const node = world.nodes.get(chooseDeclaringNode(cluster.nodes))!.commands();
  const { virtualHosts: hosts } = node;
  // Virtual hosts, permissions and limits come before all that is declared inside the virtual hosts.
  const steps: ((next: () => void) => void)[] = [];
  for (const { name } of topology.vhosts)
    if (name !== DEFAULT_VHOST) steps.push((next) => hosts.add(name, next));
  for (const { vhost, user, configure, write, read } of topology.permissions) {
    const permission = { user, vhost, configure, write, read };
    if (vhost !== DEFAULT_VHOST) steps.push((next) => hosts.setPermission(vhost, user, permission, next));
  }
  for (const { user, vhost, exchange, write, read } of topology.topicPermissions ?? [])
    steps.push((next) => hosts.setTopicPermission({ user, vhost, exchange, write, read }, next));
  for (const { name, limits } of topology.vhosts)
    if (limits !== undefined) steps.push((next) => hosts.setLimits('vhost', name, limits, next));
  for (const { name, defaultQueueType: type } of topology.vhosts)
    if (type !== undefined) steps.push((next) => hosts.setDefaultQueueType(name, type, next));
  for (const { name, limits } of topology.users)
    if (limits !== undefined) steps.push((next) => hosts.setLimits('user', name, limits, next));
  const temporary = topology.queues.flatMap((queue) => findPolicyBeforeBacklog(queue, scenario) ?? []);
  for (const policy of [...topology.policies, ...temporary])
    steps.push((next) => node.setPolicy(policy, next));
  for (const policy of topology.operatorPolicies ?? [])
    steps.push((next) => node.setPolicy({ ...policy, operator: true }, next));
  const declare = (): void =>
    declareByClients({ internet, markRule, answerTimeoutUs }, scenario.topology, cluster, (refusal) => {
      // A quorum queue, for example, cannot be declared while most of its nodes are down.
      if (refusal !== null)
        throw new ScenarioError([
          createProblem(scenario.source, scenario.nodes[0]!.line, `the set-up was refused: ${refusal}`),
        ]);
      done();
    });
  inTurn(steps, (step, next) => step(next), declare);
}
