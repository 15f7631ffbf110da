import { describe, expect, test } from 'vitest';
import type { ErlangProcess } from '../../../../sim/world/erlang/erlang-process.ts';
import { Pid } from '../../../../sim/world/erlang/message.ts';
import { renderRecord, type RenderedRecord } from '../../../../sim/kernel/journal-text.ts';
import { Simulation } from '../../../../sim/kernel/virtual-clock.ts';
import type { ClusterStatus, Done, QueueInfo, Refusal } from '../../../../sim/rabbitmq/node/node-commands.ts';
import { runTool } from '../../../../sim/rabbitmq/node/operator/run-tool.ts';
import type { CommandResult } from '../../../../sim/rabbitmq/node/operator/results.ts';
import { getTools } from '../../../../sim/rabbitmq/node/operator/tools.ts';
import type { NodeCommands } from '../../../../sim/rabbitmq/node/rabbit-node-commands.ts';
import { getVersion } from '../../../../sim/catalog/versions/versions.ts';
import { healthyMaintenance } from './healthy-maintenance.ts';

/** A node that answers every command at once, with the refusal that a test has set, if any. */
class FakeNode implements NodeCommands {
  readonly config = {};
  readonly featureFlags = { list: () => [], enable: () => undefined };
  readonly closeConnections = (): void => undefined;
  readonly switchDelayPlugin = (): boolean => false;
  readonly removeMirroring = (): void => undefined;
  readonly name = 'rabbit1';
  readonly calls: unknown[][] = [];
  vm: 'running' | 'frozen' | 'down' = 'running';
  app = true;
  refusal: Refusal | null = null;
  queues: QueueInfo[] = [];
  status: ClusterStatus = {
    clusterName: 'rabbit@rabbit1',
    discNodes: ['rabbit2', 'rabbit1'],
    alarms: [],
    ramNodes: [],
    runningNodes: ['rabbit1'],
    partitions: [],
    underMaintenance: [],
  };
  readonly maintenance = healthyMaintenance();
  readonly streams: NodeCommands['streams'] = {
    changeReplica: (change, stream, node, done) => this.answer(done, change, stream, node),
    restart: (_stream, preferred, done) => done(this.refusal, preferred),
    status: (_stream, done) => done(this.refusal, []),
  };
  readonly virtualHosts: NodeCommands['virtualHosts'] = {
    add: (vhost, done) => this.answer(done, 'add_vhost', vhost),
    delete: (vhost, done) => this.answer(done, 'delete_vhost', vhost),
    list: (done) => done(this.refusal, ['/', 'shop']),
    setPermission: (vhost, user, permission, done) =>
      this.answer(done, 'setPermission', vhost, user, permission),
    listPermissions: (vhost, done) =>
      done(this.refusal, [{ user: 'guest', vhost, configure: '.*', write: '.*', read: '^a' }]),
    setTopicPermission: (permission, done) => this.answer(done, 'setTopicPermission', permission),
    clearTopicPermissions: (vhost, user, exchange, done) =>
      this.answer(done, 'clearTopicPermissions', vhost, user, exchange),
    listTopicPermissions: (_vhost, done) => done(this.refusal, []),
    setDefaultQueueType: (vhost, type, done) => this.answer(done, 'setDefaultQueueType', vhost, type),
    setLimits: (kind, subject, limits, done) => this.answer(done, 'setLimits', kind, subject, limits),
    listLimits: (kind, done) =>
      done(this.refusal, [[kind === 'vhost' ? 'shop' : 'guest', { 'max-connections': 5 }]]),
    listExchanges: (_vhost, done) => done(this.refusal, []),
    listBindings: (vhost, done) =>
      done(this.refusal, [
        {
          source: `${vhost}\u0001x`,
          destinationKind: 'queue',
          destination: 'q',
          routingKey: 'k',
          arguments: {},
        },
      ]),
    listPolicies: (_vhost, done) => done(this.refusal, []),
  };
  readonly users: NodeCommands['users'] = {
    add: (user, done) => this.answer(done, 'addUser', user),
    delete: (user, done) => this.answer(done, 'deleteUser', user),
    setTags: (user, tags, done) => this.answer(done, 'setTags', user, tags),
    changePassword: (user, _password, done) => this.answer(done, 'changePassword', user),
    list: (done) => done(this.refusal, [{ name: 'guest', tags: ['administrator'] }]),
    listPermissions: (_user, done) => done(this.refusal, []),
  };
  readonly declarations: NodeCommands['declarations'] = {
    exchange: (exchange, done) => this.answer(done, 'exchange', exchange),
    queue: (queue, done) => this.answer(done, 'queue', queue),
    binding: (binding, done) => this.answer(done, 'binding', binding),
    noteMissing: () => undefined,
    has: () => false,
    queuesIn: () => ({ count: 0, limit: null }),
  };
  readonly links: NodeCommands['links'] = {
    listParameters: (_vhost, done) => done(null, []),
    setParameter: (parameter, done) => this.answer(done, 'setParameter', parameter),
    clearParameter: (parameter, done) => this.answer(done, 'clearParameter', parameter),
    linkStatus: (kind, done) => this.answer((refusal) => done(refusal, []), 'linkStatus', kind),
  };
  stuck = false;

  awaitAnswer = () => () => {};
  vmState = () => this.vm;
  isAppStopped = (): boolean => !this.isAppRunning();
  isAppRunning = () => this.app;
  nodeType = () => 'disc' as const;
  startApp = (done: Done) => this.answer(done, 'startApp');
  stopApp = (done: Done) => this.answer(done, 'stopApp');
  stopAndHalt = (done: Done) => this.answer(done, 'stopAndHalt');
  joinCluster: NodeCommands['joinCluster'] = (target, type, done) =>
    this.answer((refusal) => done(refusal, false), 'joinCluster', target, type);
  readonly membership: NodeCommands['membership'] = {
    joinsWhileRunning: false,
    forgetsEarlyStarts: false,
    join: (target, type, done) => this.joinCluster(target, type, done),
    reset: (done) => this.answer(done, 'reset'),
    forceReset: (done) => this.answer(done, 'forceReset'),
    forceBoot: () => void this.calls.push(['forceBoot']),
    changeType: (type, done) => this.answer(done, 'changeType', type),
    updateFrom: (seed, done) => this.answer(done, 'updateFrom', seed),
    forget: (node, done) => this.answer(done, 'forget', node),
    forgetOffline: (node, done) => this.answer(done, 'forgetOffline', node),
  };
  setResourceLimit: NodeCommands['setResourceLimit'] = (resource, limit, done) =>
    this.answer(done, 'setResourceLimit', resource, JSON.stringify(limit));
  setPolicy: NodeCommands['setPolicy'] = (policy, done) => this.answer(done, 'setPolicy', policy);
  clearPolicy: NodeCommands['clearPolicy'] = (policy, done) => this.answer(done, 'clearPolicy', policy);
  syncQueue: NodeCommands['syncQueue'] = (vhost, queue, done) => this.answer(done, 'syncQueue', vhost, queue);
  cancelSyncQueue: NodeCommands['cancelSyncQueue'] = (vhost, queue, done) =>
    this.answer(done, 'cancelSyncQueue', vhost, queue);
  deleteQueue: NodeCommands['deleteQueue'] = (vhost, queue, options, done) =>
    this.answer((refusal) => done(refusal, 7), 'deleteQueue', vhost, queue, options);
  purgeQueue: NodeCommands['purgeQueue'] = (vhost, queue, done) =>
    this.answer(done, 'purgeQueue', vhost, queue);
  clusterStatus: NodeCommands['clusterStatus'] = (done) =>
    done(this.refusal, this.refusal === null ? this.status : null);
  listQueues: NodeCommands['listQueues'] = (_vhost, done) => {
    if (!this.stuck) done(this.refusal, this.queues);
  };

  private answer(done: Done, ...call: unknown[]): void {
    this.calls.push(call);
    done(this.refusal);
  }
}

function run(
  node: FakeNode,
  ...words: string[]
): { result: CommandResult; records: RenderedRecord[]; seconds: number } {
  const simulation = new Simulation({ seed: 'operator' });
  const { journal } = simulation;
  const records: RenderedRecord[] = [];
  journal.onAny((type, { timeUs, slots }) => records.push(renderRecord(type, timeUs, slots, journal)));
  const callsBefore = node.calls.length;
  const outcome: { result?: CommandResult; atUs: number } = { atUs: 0 };
  runTool(simulation, {
    tools: getTools(getVersion('3.10')),
    tool: 'rabbitmqctl',
    command: words.join(' '),
    words,
    node,
    startUpUs: 340_000,
    done: (result) => {
      outcome.result = result;
      outcome.atUs = simulation.nowUs;
    },
  });
  expect(node.calls).toHaveLength(callsBefore);
  simulation.run({ untilUs: 1e9, maxEvents: 1e6 });
  return { result: outcome.result!, records, seconds: outcome.atUs / 1e6 };
}

describe('a command line', () => {
  test('a command takes time, acts once, and is recorded with its output and exit code', () => {
    const node = new FakeNode();
    const { result, records, seconds } = run(node, 'stop_app');
    expect(node.calls).toEqual([['stopApp']]);
    expect(seconds).toBe(0.34);
    expect(result).toEqual({ exit: 0, output: 'Stopping rabbit application on node rabbit@rabbit1 ...' });
    expect(records).toMatchObject([
      { record: 'operator', command: 'stop_app', on: 'rabbit1', exit: 0, output: result.output },
    ]);
  });

  test('join_cluster accepts short and full node names', () => {
    const node = new FakeNode();
    node.app = false;
    run(node, 'join_cluster', '--ram', 'rabbit@rabbit2');
    expect(node.calls).toEqual([['joinCluster', 'rabbit2', 'ram']]);
  });

  test('set_policy accepts its options anywhere', () => {
    const node = new FakeNode();
    const { result } = run(
      node,
      'set_policy',
      '--apply-to',
      'queues',
      'ha',
      '^q',
      '{"ha-mode":"nodes","ha-params":["rabbit@rabbit2"]}',
      '--priority=3',
      '-p',
      '/',
    );
    expect(result.exit).toBe(0);
    expect(node.calls).toEqual([
      [
        'setPolicy',
        {
          vhost: '/',
          name: 'ha',
          pattern: '^q',
          definition: { 'ha-mode': 'nodes', 'ha-params': ['rabbit2'] },
          priority: 3,
          applyTo: 'queues',
        },
      ],
    ]);
  });

  test.each([
    [['stop_app', 'now'], 64, 'too many arguments'],
    [['join_cluster'], 64, 'not enough arguments'],
    [['set_policy', 'a', 'b', '{}', '--colour', 'red'], 64, 'Invalid options'],
    [['frobnicate'], 64, "Command 'frobnicate' not found"],
    [['list_queues', 'name', 'colour'], 64, 'Info key(s) colour are not supported'],
    [['set_policy', 'a', 'b', '{'], 69, 'JSON decoding error'],
  ])('%j ends with exit code %i', (words, exit, text) => {
    const node = new FakeNode();
    const { result } = run(node, ...words);
    expect(result.exit).toBe(exit);
    expect(result.output).toContain(text);
    expect(node.calls).toEqual([]);
  });
});

describe('the state of the node', () => {
  test('a command fails with 69 if the VM is down', () => {
    const node = new FakeNode();
    node.vm = 'down';
    const { result } = run(node, 'cluster_status');
    expect(result.exit).toBe(69);
    expect(result.output).toContain("unable to perform an operation on node 'rabbit@rabbit1'");
  });

  test('a command waits seven seconds for a frozen VM', () => {
    const node = new FakeNode();
    node.vm = 'frozen';
    const { result, seconds } = run(node, 'stop_app');
    expect(result.exit).toBe(69);
    expect(seconds).toBeCloseTo(7.34, 1);
  });

  test('reset needs a stopped application, sync_queue a running one', () => {
    const node = new FakeNode();
    expect(run(node, 'reset').result.output).toContain("requires the 'rabbit' app to be stopped");
    node.app = false;
    const { result } = run(node, 'sync_queue', 'q');
    expect(result.exit).toBe(64);
    expect(result.output).toContain("requires the 'rabbit' app to be running");
    expect(node.calls).toEqual([]);
  });

  test('forget_cluster_node --offline needs a stopped VM, force_boot does not', () => {
    const node = new FakeNode();
    expect(run(node, 'forget_cluster_node', '--offline', 'rabbit2').result.exit).toBe(64);
    node.vm = 'down';
    expect(run(node, 'forget_cluster_node', '--offline', 'rabbit2').result.exit).toBe(0);
    node.calls.length = 0;
    expect(run(node, 'force_boot').result).toEqual({ exit: 0, output: '' });
    expect(node.calls).toEqual([['forceBoot']]);
  });
});

describe('refusals', () => {
  test.each<[string[], Refusal, number, string]>([
    [
      ['join_cluster', 'rabbit2'],
      { reason: 'mnesia_unexpectedly_running' },
      70,
      'Mnesia is still running on node rabbit@rabbit1',
    ],
    [
      ['join_cluster', 'rabbit2'],
      { reason: 'cannot_reach_node', detail: 'rabbit2' },
      69,
      "operation on node 'rabbit@rabbit2'",
    ],
    [
      ['reset'],
      { reason: 'resetting_only_disc_node' },
      69,
      'You cannot reset a node when it is the only disc node',
    ],
    [
      ['join_cluster', 'rabbit1'],
      { reason: 'cannot_cluster_node_with_itself' },
      70,
      'cannot cluster node with itself',
    ],
  ])('%j is refused with the text of RabbitMQ for %j', (words, refusal, exit, text) => {
    const node = new FakeNode();
    node.app = false;
    node.refusal = refusal;
    const { result } = run(node, ...words);
    expect(result.exit).toBe(exit);
    expect(result.output).toContain(text);
  });

  test('delete_queue fails with 64 if there is no such queue', () => {
    const node = new FakeNode();
    node.refusal = { reason: 'not_found' };
    expect(run(node, 'delete_queue', 'q').result).toMatchObject({ exit: 64 });
    node.refusal = null;
    expect(run(node, 'delete_queue', 'q', '--if-empty').result.output).toBe(
      "Deleting queue 'q' on vhost '/' if queue is empty ...\nQueue was successfully deleted with 7 ready messages",
    );
  });
});

describe('cluster_status', () => {
  test('cluster_status shows sorted members, running nodes and partitions', () => {
    const node = new FakeNode();
    node.status = { ...node.status, partitions: [{ node: 'rabbit1', peers: ['rabbit2', 'rabbit3'] }] };
    const { result } = run(node, 'cluster_status');
    expect(result.output).toContain('Disk Nodes\n\nrabbit@rabbit1\nrabbit@rabbit2\n');
    expect(result.output).toContain('Running Nodes\n\nrabbit@rabbit1\n');
    expect(result.output).toContain(
      'Network Partitions\n\nNode rabbit@rabbit1 cannot communicate with rabbit@rabbit2, rabbit@rabbit3',
    );
  });
});

describe('list_queues', () => {
  const queue: QueueInfo = {
    name: 'q',
    vhost: '/',
    type: 'classic',
    durable: true,
    autoDelete: false,
    exclusive: false,
    arguments: {},
    policy: 'ha',
    pid: new Pid('rabbit1', 1, { id: 5 } as ErlangProcess),
    ownerPid: null,
    slavePids: [new Pid('rabbit2', 2, { id: 6 } as ErlangProcess)],
    synchronisedSlavePids: [],
    messages: 5,
    messagesReady: 3,
    messagesUnacknowledged: 2,
    consumers: 1,
    state: 'running',
  };

  test('list_queues prints a header, and tabs between the columns', () => {
    const node = new FakeNode();
    node.queues = [queue, { ...queue, name: 'down', messages: null, messagesReady: null, state: 'down' }];
    const banner = 'Timeout: 60.0 seconds ...\nListing queues for vhost / ...\n';
    expect(run(node, 'list_queues').result.output).toBe(`${banner}name\tmessages\nq\t5\ndown\t`);
    expect(run(node, 'list_queues', 'name', 'slave_pids', 'pid').result.output).toBe(
      `${banner}name\tslave_pids\tpid\nq\t[<rabbit@rabbit2.2.6.0>]\t<rabbit@rabbit1.1.5.0>\ndown\t[<rabbit@rabbit2.2.6.0>]\t<rabbit@rabbit1.1.5.0>`,
    );
    expect(run(node, 'list_queues', '--offline', '-q', '--no-table-headers', 'name').result.output).toBe(
      'down',
    );
  });

  test('list_queues gives up after a minute if queues do not answer', () => {
    const node = new FakeNode();
    node.stuck = true;
    const { result, seconds } = run(node, 'list_queues');
    expect(result.exit).toBe(75);
    expect(seconds).toBeCloseTo(60.34, 5);
  });
});
