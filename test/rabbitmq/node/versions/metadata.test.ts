// Changes of the metadata need a majority in 4.3 (K). Whole runs show the effects on clients and operators.
import { describe, expect, test } from 'vitest';
import { complaintsAbout, selectEvents, simulateResult } from '../../../language/one-run.ts';

const three = 'rabbitmq: "4.3"\nnodes: [rabbit1, rabbit2, rabbit3]\ndrain: false\n';

/** The reply code and the time of each answer to an AMQP step, by method and node. */
function answers(text: string): Record<string, readonly [unknown, number]> {
  const replies = selectEvents(simulateResult(text), 'amqp_reply');
  return Object.fromEntries(
    replies.map(({ method, node, code, time }) => [
      `${String(method)} ${String(node)}`,
      [code, Math.round(time)],
    ]),
  );
}

test('K-4, K-30: a minority serves its queues but cannot declare anything, the majority can', () => {
  const result = answers(`${three}cluster_partition_handling: pause_minority
queues: [{ name: q, declare_on: rabbit1 }]
chaos:
  - { at: 2s, partition: [[rabbit1], [rabbit2, rabbit3]], for: 60s }
  - { at: 20s, amqp: { queue.declare: { queue: new, durable: true } }, via: rabbit1 }
  - { at: 20s, amqp: { exchange.declare: { exchange: x, type: fanout } }, via: rabbit1 }
  - { at: 20s, amqp: { queue.bind: { queue: q, exchange: amq.topic, routing_key: a } }, via: rabbit1 }
  - { at: 20s, amqp: { queue.delete: { queue: q } }, via: rabbit2 }
  - { at: 22s, amqp: { basic.get: { queue: q } }, via: rabbit1 }
  - { at: 21s, amqp: { exchange.declare: { exchange: y, type: fanout } }, via: rabbit2 }
settle: 5s
`);
  expect(result).toMatchObject({
    'queue.declare rabbit1': [541, 50],
    'exchange.declare rabbit1': [541, 50],
    'queue.bind rabbit1': [541, 50],
    'basic.get rabbit1': [200, 22],
    'exchange.declare rabbit2': [200, 21],
  });
});

test('K-17: after a full stop, two of three nodes start the cluster, and one alone waits', () => {
  const result = simulateResult(`${three}queues: [{ name: q, declare_on: rabbit1 }]
workloads: [{ name: p, publish: { routing_key: q, via: rabbit1, rate: 50/s, messages: 50, confirms: true } }]
chaos:
  - { at: 3s, rabbitmqctl: stop, on: rabbit1 }
  - { at: 5s, rabbitmqctl: stop, on: rabbit2 }
  - { at: 7s, rabbitmqctl: stop, on: rabbit3 }
  - { at: 12s, start: rabbit1 }
  - { at: 40s, start: rabbit3 }
settle: 20s
expect:
  at:
    - { time: 39s, nodes: { rabbit1: booting } }
    - { time: end, nodes: { rabbit1: running, rabbit3: running, rabbit2: down }, queues: { q: { messages_ready: 50 } } }
`);
  expect(result.failures).toEqual([]);
});

test('K-16: a node that finds no leader ends after five minutes', () => {
  const result = simulateResult(`${three}chaos:
  - { at: 1s, kill: [rabbit1, rabbit2, rabbit3] }
  - { at: 2s, start: rabbit1 }
settle: 320s
expect:
  at:
    - { time: 300s, nodes: { rabbit1: booting } }
    - { time: end, nodes: { rabbit1: down } }
`);
  expect(result.failures).toEqual([]);
});

test('K-13: with two of three applications stopped, the metadata cannot change until one is back', () => {
  const result = answers(`${three}chaos:
  - { at: 1s, rabbitmqctl: stop_app, on: rabbit1 }
  - { at: 2s, rabbitmqctl: stop_app, on: rabbit2 }
  - { at: 4s, amqp: { exchange.declare: { exchange: x, type: fanout } }, via: rabbit3 }
  - { at: 40s, rabbitmqctl: start_app, on: rabbit2 }
  - { at: 45s, amqp: { queue.declare: { queue: q, durable: true } }, via: rabbit3 }
settle: 5s
`);
  expect(result).toEqual({ 'exchange.declare rabbit3': [541, 34], 'queue.declare rabbit3': [200, 45] });
});

test('K-21, K-25: a node joins while its application runs, and leaves by a reset', () => {
  const result = simulateResult(`rabbitmq: "4.3"
nodes: { rabbit1: {}, rabbit2: {}, rabbit3: { clustered: false } }
chaos:
  - { at: 2s, rabbitmqctl: "join_cluster rabbit@rabbit1", on: rabbit3 }
  - { at: 20s, rabbitmqctl: stop_app, on: rabbit3 }
  - { at: 22s, rabbitmqctl: reset, on: rabbit3 }
  - { at: 24s, rabbitmqctl: start_app, on: rabbit3 }
settle: 10s
expect:
  at:
    - { time: 15s, members: { rabbit1: [rabbit1, rabbit2, rabbit3], rabbit3: [rabbit1, rabbit2, rabbit3] } }
    - { time: end, members: { rabbit1: [rabbit1, rabbit2], rabbit3: [rabbit3] } }
`);
  expect(result.failures).toEqual([]);
  expect(selectEvents(result, 'operator').map(({ exit }) => exit)).toEqual([0, 0, 0, 0]);
  // The VM of rabbit3 keeps its connections to the nodes of the cluster that it has left.
  expect(selectEvents(result, 'nodedown')).toEqual([]);
});

test('K-22: a forgotten node loses its classic queues', () => {
  const result = simulateResult(`${three}queues: [{ name: q, declare_on: rabbit3 }]
chaos:
  - { at: 2s, kill: rabbit3 }
  - { at: 4s, rabbitmqctl: "forget_cluster_node rabbit@rabbit3", on: rabbit1 }
  - { at: 6s, amqp: { queue.declare: { queue: q, passive: true } }, via: rabbit2 }
settle: 3s
`);
  expect(selectEvents(result, 'operator')).toMatchObject([{ exit: 0 }]);
  expect(selectEvents(result, 'amqp_reply')).toMatchObject([
    { code: 404, text: expect.stringContaining('no queue') },
  ]);
});

test('K-19: force_standalone_khepri_boot makes a waiting node a cluster of its own', () => {
  const result = simulateResult(`${three}chaos:
  - { at: 1s, kill: [rabbit1, rabbit2, rabbit3] }
  - { at: 2s, start: rabbit2 }
  - { at: 30s, rabbitmqctl: force_standalone_khepri_boot, on: rabbit2 }
settle: 5s
expect: { at: [{ time: end, nodes: { rabbit2: running }, members: { rabbit2: [rabbit2] } }] }
`);
  expect(result.failures).toEqual([]);
});

test('K-9: a cut delays declarations on the majority side only if it isolates the leader of the metadata', () => {
  const declared = (leader: string): unknown =>
    answers(`${three}metadata_leader: ${leader}
chaos:
  - { at: 2s, partition: [[rabbit1], [rabbit2, rabbit3]], for: 40s }
  - { at: 3s, amqp: { exchange.declare: { exchange: x, type: fanout } }, via: rabbit2 }
settle: 5s
`)['exchange.declare rabbit2'];
  expect(declared('rabbit1')).toEqual([541, 33]);
  expect(declared('rabbit3')).toEqual([200, 3]);
});

test('a scenario is refused if the cluster cannot boot or the metadata leader does not run', () => {
  const nodes = 'nodes: { rabbit1: {}, rabbit2: { running: false }, rabbit3: { running: false } }\n';
  expect(complaintsAbout(`rabbitmq: "4.3"\n${nodes}`)).toEqual([
    expect.stringContaining('1 of 3 members are running at the start'),
  ]);
  expect(complaintsAbout(nodes)).toEqual([]);
  const leader = 'metadata_leader: rabbit3\n';
  expect(complaintsAbout(`${nodes}${leader}`)).toEqual([
    expect.stringContaining('is not running at the start'),
  ]);
  // The same scenario also runs on 3.10, which has no leader of the metadata. So the setting is accepted there.
  expect(complaintsAbout(`nodes: [rabbit1, rabbit3]\n${leader}`)).toEqual([]);
});

test('K-34: the last node with a classic queue takes half a minute longer to stop', () => {
  const result = simulateResult(`${three}queues: [{ name: q, declare_on: rabbit3 }]
chaos:
  - { at: 2s, rabbitmqctl: stop, on: rabbit1 }
  - { at: 5s, rabbitmqctl: stop, on: rabbit2 }
  - { at: 10s, rabbitmqctl: stop, on: rabbit3 }
settle: 40s
`);
  const [first, second, last] = selectEvents(result, 'operator').map(({ time }) => time);
  expect(Math.max(first! - 2, second! - 5)).toBeLessThan(5);
  expect(last! - 10).toBeGreaterThan(30);
});

test('K-35, K-36: the quorum check fails if a node is already down, and drain moves the metadata leader', () => {
  const result = simulateResult(`${three}chaos:
  - { at: 1s, rabbitmq-queues: check_if_node_is_quorum_critical, on: rabbit1 }
  - { at: 3s, kill: rabbit3 }
  - { at: 5s, rabbitmq-queues: check_if_node_is_quorum_critical, on: rabbit1 }
  - { at: 6s, start: rabbit3 }
  - { at: 20s, rabbitmq-upgrade: drain, on: rabbit1 }
  - { at: 22s, partition: [[rabbit1], [rabbit2, rabbit3]], for: 40s }
  - { at: 23s, amqp: { exchange.declare: { exchange: x, type: fanout } }, via: rabbit2 }
settle: 5s
`);
  const exits = selectEvents(result, 'operator').map(({ exit }) => exit);
  expect(exits).toEqual([0, 69, 0]);
  expect(selectEvents(result, 'amqp_reply')).toMatchObject([{ code: 200, time: expect.closeTo(23, 1) }]);
});

test('K-4: an exclusive queue of a client that left in a minority is deleted when there is a majority again', () => {
  const result = simulateResult(`${three}workloads:
  - { name: c, consume: { queue: mine, via: rabbit1, declare: { exclusive: true, durable: false }, stop: 10s } }
chaos:
  - { at: 3s, partition: [[rabbit1], [rabbit2, rabbit3]], for: 60s }
  - { at: 50s, amqp: { queue.declare: { queue: mine, passive: true } }, via: rabbit1 }
  - { at: 100s, amqp: { queue.declare: { queue: mine, passive: true } }, via: rabbit2 }
settle: 5s
`);
  expect(selectEvents(result, 'amqp_reply', { node: 'rabbit2' })).toMatchObject([
    { code: 404, text: expect.stringContaining("no queue 'mine'"), time: expect.closeTo(100, 1) },
  ]);
});

test('K-6: a new binding is missing for a publish on a node that hears of it later', () => {
  const publish =
    'amqp: { basic.publish: { exchange: amq.direct, routing_key: k, mandatory: true } }, via: rabbit';
  const result = simulateResult(`${three}links: [{ between: [rabbit1, rabbit3], latency: 20ms }]
queues: [{ name: q, declare_on: rabbit2 }]
chaos:
  - { at: 5s, amqp: { queue.bind: { queue: q, exchange: amq.direct, routing_key: k } }, via: rabbit2 }
  - { at: 5010ms, ${publish}2 }
  - { at: 5011ms, ${publish}3 }
  - { at: 5100ms, ${publish}3 }
settle: 1s
`);
  expect(selectEvents(result, 'amqp_reply').map(({ code }) => code)).toEqual([200, 200, 312, 200]);
});

describe('K-20: a node with an empty disk', () => {
  const formation = (names: readonly string[]): string =>
    names.map((name, at) => `cluster_formation.classic_config.nodes.${at + 1}: rabbit@${name}`).join(', ');
  const third = (config: string): string => `rabbitmq: "4.3"
nodes: { rabbit1: {}, rabbit2: {}, rabbit3: { clustered: false, running: false } }
config: { ${config} }
`;
  const all = ['rabbit1', 'rabbit2', 'rabbit3'];

  test('an empty node joins its configured cluster at its first boot, and again after a reset', () => {
    const result = simulateResult(`${third(formation(all))}chaos:
  - { at: 2s, start: rabbit3 }
  - { at: 20s, rabbitmqctl: stop_app, on: rabbit3 }
  - { at: 22s, rabbitmqctl: reset, on: rabbit3 }
  - { at: 26s, rabbitmqctl: start_app, on: rabbit3 }
settle: 10s
expect:
  at:
    - { time: 15s, members: { rabbit1: [rabbit1, rabbit2, rabbit3], rabbit3: [rabbit1, rabbit2, rabbit3] } }
    - { time: 25s, members: { rabbit1: [rabbit1, rabbit2] } }
    - { time: end, members: { rabbit1: [rabbit1, rabbit2, rabbit3], rabbit3: [rabbit1, rabbit2, rabbit3] } }
`);
    expect(result.failures).toEqual([]);
  });

  test('an empty node begins its own cluster if no configured node answers', () => {
    const retries = 'cluster_formation.discovery_retry_limit: 2';
    const result = simulateResult(`${third(`${formation(all)}, ${retries}`)}chaos:
  - { at: 1s, kill: [rabbit1, rabbit2] }
  - { at: 2s, start: rabbit3 }
settle: 25s
expect:
  at:
    - { time: 17s, nodes: { rabbit3: booting } }
    - { time: end, nodes: { rabbit3: running }, members: { rabbit3: [rabbit3] } }
`);
    expect(result.failures).toEqual([]);
  });

  test('an empty node needs the names of other nodes in its configuration', () => {
    const refusal = [expect.stringContaining('an unclustered node must be running at the start')];
    expect(complaintsAbout(third(formation(['rabbit1'])))).toEqual(refusal);
    expect(complaintsAbout(third(formation(['rabbit1', 'rabbit9', 'rabbit3'])))).toEqual([
      expect.stringContaining('rabbit9'),
    ]);
    expect(complaintsAbout(third(formation(all)).replace('4.3', '3.10'))).toContainEqual(
      expect.stringContaining('is not modelled'),
    );
  });
});

test('K-26: the last of two nodes serves its queues, but cannot declare new ones', () => {
  const result = simulateResult(`rabbitmq: "4.3"
nodes: [rabbit1, rabbit2]
queues: [{ name: q, declare_on: rabbit2 }]
workloads: [{ name: shop, publish: { routing_key: q, via: rabbit2, rate: 10/s, messages: 100, start: 5s, confirms: true } }]
chaos:
  - { at: 2s, kill: rabbit1 }
  - { at: 3s, amqp: { queue.declare: { queue: new, durable: true } }, via: rabbit2 }
settle: 35s
`);
  expect(result.messages).toMatchObject({ published: 100, confirmed: 100 });
  expect(selectEvents(result, 'amqp_reply')).toMatchObject([{ code: 541 }]);
});

test.each([
  [8, 10],
  [40, 50],
])(
  'K-33: with a net_ticktime of %i s, a consumer of a silent node is cancelled within %i s',
  (ticktime, most) => {
    const result = simulateResult(`${three}net_ticktime: ${ticktime}s
queues: [{ name: q, declare_on: rabbit1 }]
workloads: [{ name: c, consume: { queue: q, via: rabbit2, resubscribe: false } }]
chaos: [{ at: 5s, power_off: rabbit1 }]
settle: 60s
`);
    const [cancelled] = selectEvents(result, 'consumer_cancelled');
    expect(cancelled!.time - 5).toBeGreaterThan(ticktime * 0.7);
    expect(cancelled!.time - 5).toBeLessThan(most);
  },
);

test('K-24: a node can join an old leader again before its removal is committed', () => {
  const { verdict } = simulateResult(`seed: 4
rabbitmq: "4.2"
nodes: [rabbit1, rabbit2, rabbit3]
net_ticktime: 1s
chaos:
  - { at: 1s, for: 12s, cut: [rabbit1, rabbit2] }
  - { at: 7s, rabbitmqctl: stop_app, on: rabbit3 }
  - { at: 7250ms, rabbitmqctl: reset, on: rabbit3 }
  - { at: 7500ms, rabbitmqctl: join_cluster rabbit@rabbit1, on: rabbit3 }
`);
  expect(verdict).toBe('passed');
});

test('K-22: forget_cluster_node wipes a node whose VM answers, with the only member of a quorum queue', () => {
  const { causes } = simulateResult(`seed: 2
rabbitmq: "4.3"
nodes: [rabbit1, rabbit2, rabbit3]
queues: [{ name: q, declare_on: rabbit2, arguments: { x-queue-type: quorum, x-quorum-initial-group-size: 1 } }]
workloads: [{ name: shop, publish: { routing_key: q, via: rabbit1, rate: 2/s, messages: 4, confirms: true } }]
chaos:
  - { at: 4s, rabbitmqctl: stop_app, on: rabbit2 }
  - { at: 5s, rabbitmqctl: forget_cluster_node rabbit@rabbit2, on: rabbit1 }
`);
  expect(causes).toMatchObject([
    { hazard: 'HAZ-18', rule: 'K-22', outcome: 'lost', messages: 4, fault: { time: 5 } },
  ]);
});
