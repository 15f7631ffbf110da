/**
 * Random experiments of every kind, for `npm run bench -- random`: every version, one to five nodes, queues of several
 * types in one cluster, faults, operators' command lines, and nodes that leave and join the cluster. They are small, so
 * that many can run. The only promise is that each run ends: nodes may stay down, and the cluster may be gone.
 */
import fc from 'fast-check';
import { versions, type Version } from '../../sim/catalog/versions/versions.ts';
import { queueArguments43, stepOf43 } from './random-scenario-4.3.ts';
import {
  links,
  generatePolicy,
  generateQueue,
  generateStep,
  tenths,
  generateWorkloads,
  type RandomScenario,
} from './random-scenario.ts';

const allNodes = ['rabbit1', 'rabbit2', 'rabbit3', 'rabbit4', 'rabbit5'];
const queues = ['ha.a', 'ha.b', 'plain'];

type Row = Readonly<Record<string, unknown>>;

/** The time that is `seconds` after a time such as `12.5s`. */
function later(time: string, seconds: number): string {
  return `${(Number.parseFloat(time) + seconds).toFixed(1)}s`;
}

/** Command lines that follow each other on one node, as from a runbook. */
function runbook(at: string, on: string, pauseS: number, commands: readonly string[]): readonly Row[] {
  return commands.map((rabbitmqctl, nth) => ({ at: later(at, nth * pauseS), rabbitmqctl, on }));
}

/** Steps that change the members of the cluster or of queues: nodes leave, are removed, or join again. */
function generateMembership(nodes: readonly string[]): fc.Arbitrary<readonly Row[]> {
  const drawn = {
    at: tenths(1, 20),
    pauseS: fc.constantFrom(0.5, 3),
    pair: fc.shuffledSubarray([...nodes], { minLength: 2, maxLength: 2 }),
    queue: fc.constantFrom(...queues),
  };
  return fc.oneof(
    fc
      .record(drawn)
      .map(({ at, pauseS, pair: [node = '', other = ''] }) =>
        runbook(at, node, pauseS, ['stop_app', 'reset', `join_cluster rabbit@${other}`, 'start_app']),
      ),
    fc.record(drawn).map(({ at, pauseS, pair: [node = '', other = ''] }) => [
      { at, kill: node },
      { at: later(at, pauseS), rabbitmqctl: `forget_cluster_node rabbit@${node}`, on: other },
      { at: later(at, 3 * pauseS), start: node },
    ]),
    fc
      .record(drawn)
      .map(({ at, pauseS, pair: [node = '', other = ''] }) => [
        ...runbook(at, node, pauseS, ['stop_app', 'force_reset', 'start_app']),
        { at: later(at, 4 * pauseS), rabbitmqctl: `forget_cluster_node rabbit@${node}`, on: other },
      ]),
    fc
      .record({ ...drawn, command: fc.constantFrom('add_member', 'delete_member') })
      .map(({ at, pair: [node = '', on = ''], queue, command }) => [
        { at, 'rabbitmq-queues': `${command} ${queue} rabbit@${node}`, on },
      ]),
    fc
      .record({ ...drawn, command: fc.constantFrom('rebalance all', 'quorum_status plain') })
      .map(({ at, pair: [on = ''], command }) => [{ at, 'rabbitmq-queues': command, on }]),
  );
}

/** Steps that only exist in clusters with Khepri. */
function generateKhepriStep(nodes: readonly string[]): fc.Arbitrary<Row> {
  const drawn = { at: tenths(1, 25), on: fc.constantFrom(...nodes) };
  const queue = fc.constantFrom(...queues);
  const shrunk = queue.map(
    (name) => `eval 'rabbit_quorum_queue:force_shrink_member_to_current_member(<<"/">>, <<"${name}">>).'`,
  );
  return fc.oneof(
    fc.record({
      ...drawn,
      'rabbitmq-streams': fc
        .tuple(fc.constantFrom('add_replica', 'delete_replica'), queue, fc.constantFrom(...nodes))
        .map(([command, name, node]) => `${command} ${name} rabbit@${node}`),
    }),
    fc.record({ ...drawn, 'rabbitmq-streams': queue.map((name) => `restart_stream ${name}`) }),
    fc.record({ ...drawn, rabbitmqctl: fc.oneof(shrunk, fc.constant('force_standalone_khepri_boot')) }),
  );
}

/** Starts the nodes that are down after the faults. Half of the experiments use this. */
function listStarts(nodes: readonly string[], rows: readonly Row[]): readonly Row[] {
  const text = JSON.stringify(rows);
  return nodes
    .filter((node) => text.includes(`"kill":"${node}"`) || text.includes(`"power_off":"${node}"`))
    .map((start) => ({ at: '40s', start }));
}

function generateChaos(
  nodes: readonly string[],
  { hasTimedQuorumQueues: isLike43 }: Version,
  maxLength: number,
): fc.Arbitrary<readonly Row[]> {
  const one = (rows: fc.Arbitrary<object>): fc.Arbitrary<readonly Row[]> => rows.map((row) => [row as Row]);
  const step = fc.oneof(
    { weight: 6, arbitrary: one(generateStep(nodes)) },
    ...(nodes.length > 1 ? [{ weight: 1, arbitrary: generateMembership(nodes) }] : []),
    ...(isLike43
      ? [{ weight: 2, arbitrary: one(fc.oneof(stepOf43(nodes), generateKhepriStep(nodes))) }]
      : []),
  );
  return fc.tuple(fc.array(step, { minLength: 1, maxLength }), fc.boolean()).map(([steps, isMended]) => {
    const rows = steps.flat();
    return isMended ? [...rows, ...listStarts(nodes, rows)] : rows;
  });
}

function generateQueues(
  nodes: readonly string[],
  { hasTimedQuorumQueues: isLike43 }: Version,
): fc.Arbitrary<readonly object[]> {
  const queue = isLike43
    ? fc.record({ declare_on: fc.constantFrom(...nodes), arguments: queueArguments43 })
    : generateQueue(nodes);
  return fc
    .array(queue, { minLength: queues.length, maxLength: queues.length })
    .map((rows) => rows.map((row, nth) => ({ name: queues[nth], ...row })));
}

/**
 * Halves all times in seconds. Nodes notice each other's silence after one to eight seconds, so ten seconds of a fault
 * show as much as twenty, and cost half.
 */
function halved<T>(value: T): T {
  const text = JSON.stringify(value).replaceAll(/"([\d.]+)s"/g, (_, time) => `"${Number(time) / 2}s"`);
  return JSON.parse(text) as T;
}

/**
 * Lowers the rate of publishers. Few messages are enough for most defects, and ten times as many experiments can run.
 */
function slowly([workloads, rate]: readonly [readonly object[], string]): readonly object[] {
  return workloads.map((each) =>
    'publish' in each ? { ...each, publish: { ...(each.publish as object), rate } } : each,
  );
}

/** The clients of a small experiment: the first publisher, the first consumer, and the client that polls. */
function pickFirstClients(workloads: readonly object[]): readonly object[] {
  return workloads.filter((each) => !('name' in each) || !/-[12]$/.test(String(each.name)));
}

/**
 * The random experiments, as data. Three of four are small: they have few clients and at most two faults, and cost half
 * as much.
 */
export const randomExperiment: fc.Arbitrary<RandomScenario> = fc
  .tuple(
    fc.constantFrom(...versions),
    fc.constantFrom(1, 2, 3, 3, 3, 4, 5),
    fc.constantFrom(true, true, true, false),
  )
  .chain(([version, size, isSmall]) => {
    const nodes = allNodes.slice(0, size);
    return fc.record({
      name: fc.constant('random'),
      rabbitmq: fc.constant(version.name),
      nodes: fc.constant(nodes),
      net_ticktime: fc.constantFrom('1s', '3s', '8s'),
      cluster_partition_handling: fc.constantFrom('ignore', 'pause_minority', 'autoheal'),
      links,
      exchanges: fc.constant([{ name: 'everywhere', type: 'fanout' }]),
      policies: version.hasTimedQuorumQueues
        ? fc.constant([])
        : generatePolicy(nodes).map((definition) => [{ name: 'mirrors', pattern: '^ha[.]', definition }]),
      queues: generateQueues(nodes, version),
      bindings: fc
        .subarray(queues)
        .map((bound) => bound.map((destination) => ({ source: 'everywhere', destination }))),
      workloads: fc
        .tuple(
          generateWorkloads(nodes)
            .map(isSmall ? pickFirstClients : (all) => all)
            .map(halved),
          fc.constantFrom('1/s', '1/s', '2/s', '8/s'),
        )
        .map(slowly),
      chaos: generateChaos(nodes, version, isSmall ? 2 : 5).map(halved),
      settle: fc.constantFrom('5s', '5s', '30s'),
      limits: fc.constant({ events: 100_000 }),
    });
  });
