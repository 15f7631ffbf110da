/** A cluster whose nodes log their orders and do nothing else, with a broker on each node that the test controls. */
import type { Experiment } from '../../../sim/engine/run/finished-experiment.ts';
import { getVersion } from '../../../sim/catalog/versions/versions.ts';
import type { ObservedNodeState, ObservedQueue } from '../../../sim/world/records/observation.ts';
import { AMQP_PORT } from '../../../sim/rabbitmq/broker/amqp/methods.ts';
import { renderRecord, type RenderedRecord } from '../../../sim/kernel/journal-text.ts';
import type { Simulation } from '../../../sim/kernel/virtual-clock.ts';
import { nodePaused } from '../../../sim/world/records/cluster.ts';
import { runExperiment } from '../../../sim/engine/run/experiment.ts';
import type { ClusterOptions, CreateCluster, World, WorldNode } from '../../../sim/engine/run/world.ts';
import type { TargetHost, SimulatedTargetNode } from '../../../sim/scenario/chaos/target.ts';
import type { NodeCommands } from '../../../sim/rabbitmq/node/rabbit-node-commands.ts';
import { loadText } from '../../simulation.ts';
import { FakeSession } from '../../clients/fake-broker.ts';
import { runningAccount } from '../../world/erlang/account.ts';
import { healthyMaintenance } from '../../rabbitmq/node/operator/healthy-maintenance.ts';

export interface LoggedOrder {
  readonly at: number;
  readonly node: string;
  readonly what: string;
}

/** Runs a scenario on this cluster. Times are seconds from the start of the scenario. */
export function runOn(
  text: string,
  options: {
    seed?: number;
    formedAfterUs?: number;
    host?: Partial<TargetHost>;
    prepare?: (simulation: Simulation) => void;
  } = {},
) {
  const scenario = loadText('test.yaml', text)[0]!;
  const told: LoggedOrder[] = [];
  const records: RenderedRecord[] = [];
  const createCluster: CreateCluster = (cluster) => {
    const world = fakeWorld(cluster, told, options.host ?? {});
    cluster.simulation.after(options.formedAfterUs ?? 0, 0, () => {
      cluster.formed();
    });
    return world;
  };
  const prepare = (simulation: Simulation): void => {
    options.prepare?.(simulation);
    const { journal } = simulation;
    journal.onAny((type, { timeUs, slots }) => {
      records.push(renderRecord(type, timeUs, slots, journal));
    });
  };
  const experiment: Experiment = runExperiment(scenario, { seed: options.seed ?? 1, createCluster, prepare });
  const seconds = (us: number): number => (us - experiment.originUs) / 1e6;
  return {
    experiment,
    told: told.map(({ at, node, what }) => `${seconds(at)} ${node} ${what}`),
    records,
    of: (type: string) => records.filter(({ record }) => record === type),
    at: (type: string) => records.filter(({ record }) => record === type).map(({ time }) => Number(time)),
  };
}

function fakeWorld(options: ClusterOptions, told: LoggedOrder[], overrides: Partial<TargetHost>): World {
  const nodes = new Map<string, WorldNode>();
  for (const { name } of options.scenario.nodes) nodes.set(name, fakeNode(options, name, told, overrides));
  return { version: getVersion().name, nodes };
}

function fakeNode(
  { simulation, internet, scenario }: ClusterOptions,
  name: string,
  told: LoggedOrder[],
  overrides: Partial<TargetHost>,
): WorldNode {
  const machine = internet.host(name);
  const broker = { heartbeatUs: 0, confirms: true, silent: false, answer: () => false };
  const open = (): void => machine.listen(AMQP_PORT, (end) => void new FakeSession(broker, end).received);
  open();
  let state: ObservedNodeState = 'running';
  const tell = (what: string, becomes?: ObservedNodeState) => (): void => {
    told.push({ at: simulation.nowUs, node: name, what });
    if (becomes === undefined) return;
    state = becomes;
    if (becomes === 'running') open();
    else machine.stopListening(AMQP_PORT);
  };
  const hit = (what: string): boolean => {
    tell(what)();
    return true;
  };
  const answering =
    (what: string, becomes?: ObservedNodeState) =>
    (done: (refusal: null) => void): void => {
      tell(what, becomes)();
      done(null);
    };
  const unused = (): never => {
    throw new Error('not part of this test');
  };
  const queue: ObservedQueue = {
    type: 'classic',
    state: 'running',
    master: name,
    mirrors: [],
    synchronised_mirrors: [],
    messages_ready: 0,
    messages_unacknowledged: 0,
  };
  const commands: NodeCommands = {
    name,
    config: {},
    removeMirroring: unused,
    closeConnections: unused,
    switchDelayPlugin: unused,
    featureFlags: { list: unused, enable: unused },
    awaitAnswer: () => () => {},
    vmState: () => (state === 'down' ? 'down' : 'running'),
    isAppRunning: () => state === 'running',
    isAppStopped: () => state === 'stopped',
    nodeType: () => 'disc',
    // Maintenance tools and virtual hosts are not used in these tests.
    virtualHosts: {
      add: unused,
      delete: unused,
      list: unused,
      setPermission: unused,
      listPermissions: unused,
      setTopicPermission: unused,
      clearTopicPermissions: unused,
      listTopicPermissions: unused,
      setDefaultQueueType: unused,
      setLimits: unused,
      listLimits: unused,
      listExchanges: unused,
      listBindings: unused,
      listPolicies: unused,
    },
    maintenance: healthyMaintenance(),
    streams: { changeReplica: unused, restart: unused, status: unused },
    users: {
      add: unused,
      delete: unused,
      setTags: unused,
      changePassword: unused,
      list: unused,
      listPermissions: unused,
    },
    declarations: {
      exchange: unused,
      queue: unused,
      binding: unused,
      noteMissing: unused,
      has: () => false,
      queuesIn: () => ({ count: 0, limit: null }),
    },
    links: { listParameters: unused, setParameter: unused, clearParameter: unused, linkStatus: unused },
    startApp: answering('startApp', 'running'),
    stopApp: answering('stopApp', 'stopped'),
    stopAndHalt: answering('stop', 'down'),
    joinCluster: unused,
    membership: {
      joinsWhileRunning: false,
      forgetsEarlyStarts: false,
      join: unused,
      reset: unused,
      forceReset: unused,
      forceBoot: unused,
      changeType: unused,
      updateFrom: unused,
      forget: unused,
      forgetOffline: unused,
    },
    setResourceLimit: unused,
    setPolicy: unused,
    clearPolicy: unused,
    syncQueue: unused,
    cancelSyncQueue: unused,
    deleteQueue: unused,
    purgeQueue: unused,
    clusterStatus: unused,
    listQueues: unused,
  };
  const host: TargetHost = {
    kill: tell('kill', 'down'),
    powerOff: tell('powerOff', 'down'),
    freeze: () => {
      tell('freeze')();
      simulation.journal.record(nodePaused, { node: name });
    },
    unfreeze: tell('unfreeze'),
    start: tell('start', 'running'),
    ...overrides,
  };
  // Faults that no test uses are left out.
  const faults: Partial<SimulatedTargetNode> = {
    isDown: false,
    resetConnection: (peer) => hit(`reset ${peer}`),
    crashQueue: (crashed) => hit(`crash ${crashed}`),
    stopMember: (queue) => hit(`stop the member of ${queue}`),
    startMember: (queue) => tell(`start the member of ${queue}`)(),
    suspendProcess: (process) => hit(`suspend ${process}`),
    resumeProcess: (process) => tell(`resume ${process}`)(),
    fillMemory: (full) => tell(`memory ${full}`)(),
    fillDisk: (full) => tell(`disk ${full}`)(),
    setFsync: (fsync) => tell(`fsync ${fsync !== null && 'us' in fsync ? fsync.us : 'as usual'}`)(),
    wipeDisk: tell('wipeDisk', 'down'),
    shutDown: (done) => {
      tell('stop', 'down')();
      done();
    },
  };
  return {
    name,
    version: getVersion(),
    host,
    faults: faults as SimulatedTargetNode,
    commands: () => commands,
    endWaits: () => {},
    leadsMetadata: false,
    usesPageCache: false,
    hasMetadataMember: false,
    openHoldings: () => null,
    leaders: () => new Map(),
    streams: () => new Map(),
    isHeldUp: false,
    resources: runningAccount(simulation),
    resourceGuard: {
      arm() {},
      disarm() {},
      check() {},
      isNearLimit: () => false,
      lastCause: null,
      oomKills: 0,
    },
    stopLinks: () => {},
    endDelays: () => {},
    listDelays: () => [],
    get state() {
      return state;
    },
    partitions: () => [],
    getTags: () => [],
    members: () => (state === 'running' ? scenario.nodes.map((node) => node.name) : null),
    running: () => (state === 'running' ? [name] : null),
    queues: () => new Map(state === 'running' ? [['q', queue]] : []),
  };
}
