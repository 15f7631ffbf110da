// Maintenance in whole runs: the effects of draining, reviving and rebalancing on clients, queues and messages.
import { describe, expect, test } from 'vitest';
import { complaintsAbout, selectEvents, simulateResult, runText, listTimes } from './one-run.ts';

const mirrored = `nodes: [rabbit1, rabbit2, rabbit3]
net_ticktime: 8s
policies: [{ name: ha, pattern: ".*", definition: { ha-mode: all } }]
queues: [{ name: a, declare_on: rabbit1 }, { name: b, declare_on: rabbit1 }, { name: c, declare_on: rabbit1 }]
`;

const listOutputs = (result: ReturnType<typeof simulateResult>, command: string): string[] =>
  selectEvents(result, 'operator', { command }).map(({ output }) => String(output));

/** The leaders of all queues, sorted. */
function listLeaders({ queues }: ReturnType<typeof simulateResult>): string[] {
  return Object.values(queues)
    .map((queue) => (queue.type === 'classic' ? (queue.master ?? 'nobody') : 'nobody'))
    .toSorted();
}

describe('drain', () => {
  test('BRK-56: drain closes the clients and the port of a node until revive, and leaves its leaders there', () => {
    const result = simulateResult(`${mirrored}workloads:
  - { name: stays, publish: { routing_key: a, via: rabbit1, rate: 20/s, stop: 40s, confirms: true } }
  - { name: other, publish: { routing_key: b, via: rabbit2, rate: 20/s, stop: 40s, confirms: true } }
chaos:
  - { at: 10s, rabbitmq-upgrade: drain, on: rabbit1 }
  - { at: 20s, rabbitmqctl: cluster_status, on: rabbit3 }
  - { at: 30s, rabbitmq-upgrade: revive, on: rabbit1 }
  - { at: 35s, rabbitmqctl: cluster_status, on: rabbit2 }
settle: 5s
expect:
  at:
    - { time: 29s, nodes: { rabbit1: running }, queues: { a: { master: rabbit1 }, b: { master: rabbit1 } }, clients: { stays: disconnected, other: connected } }
    - { time: end, clients: { stays: connected } }
  timeline: [{ event: connection_lost, count: 1, workload: stays, code: 320, text: CONNECTION_FORCED - Node was put into maintenance mode }]
`);
    expect(result.failures).toEqual([]);
    expect(result.messages.confirmed_lost).toBe(0);
    const [during, after] = listOutputs(result, 'cluster_status');
    expect(during).toContain('Node: rabbit@rabbit1, status: marked for maintenance');
    expect(during).toContain('Node: rabbit@rabbit2, status: not under maintenance');
    expect(after).toContain('Node: rabbit@rabbit1, status: not under maintenance');
    expect(result.rules).toContain('BRK-56');
  });

  test('a node under maintenance is out of maintenance after a restart', () => {
    const result = simulateResult(`${mirrored}chaos:
  - { at: 5s, rabbitmq-upgrade: drain, on: rabbit1 }
  - { at: 10s, kill: rabbit1 }
  - { at: 15s, start: rabbit1 }
  - { at: 30s, rabbitmqctl: cluster_status, on: rabbit2 }
  - { at: 32s, rabbitmq-diagnostics: check_port_connectivity, on: rabbit1 }
settle: 5s
`);
    expect(listOutputs(result, 'cluster_status')[0]).not.toContain('marked');
    expect(selectEvents(result, 'operator', { command: 'check_port_connectivity', exit: 0 })).toHaveLength(1);
  });

  test('a new queue gets no leader on a node under maintenance', () => {
    const result = simulateResult(`nodes: [rabbit1, rabbit2, rabbit3]
config: { queue_master_locator: min-masters }
queues: [{ name: x }, { name: y }]
chaos:
  - { at: 2s, rabbitmq-upgrade: drain, on: rabbit3 }
  - { at: 5s, amqp: { queue.declare: { queue: z, durable: true } }, via: rabbit1 }
settle: 5s
expect: { at: [{ time: end, queues: { x: { master: rabbit1 }, y: { master: rabbit2 }, z: { master: [rabbit1, rabbit2] } } }] }
`);
    expect(result.failures).toEqual([]);
  });
});

describe('listeners', () => {
  test('a node with suspended listeners accepts no new clients, and keeps its old ones', () => {
    const result = simulateResult(`${mirrored}workloads:
  - { name: early, publish: { routing_key: a, via: rabbit1, rate: 10/s, stop: 30s, confirms: true } }
  - { name: late, publish: { routing_key: a, via: rabbit1, rate: 10/s, start: 10s, stop: 30s, confirms: true } }
chaos:
  - { at: 5s, rabbitmqctl: suspend_listeners, on: rabbit1 }
  - { at: 20s, rabbitmqctl: resume_listeners, on: rabbit1 }
settle: 5s
expect: { at: [{ time: 19s, clients: { early: connected, late: disconnected } }, { time: end, clients: { late: connected } }] }
`);
    expect(result.failures).toEqual([]);
    expect(selectEvents(result, 'connection_lost')).toEqual([]);
  });
});

test('await_online_nodes waits until enough nodes run, or until its timeout', () => {
  const result = simulateResult(`${mirrored}chaos:
  - { at: 2s, kill: [rabbit2, rabbit3] }
  - { at: 5s, rabbitmqctl: await_online_nodes 2, on: rabbit1 }
  - { at: 5s, rabbitmqctl: await_online_nodes 3 --timeout 10, on: rabbit1 }
  - { at: 20s, start: rabbit2 }
settle: 20s
`);
  expect(selectEvents(result, 'operator', { command: 'await_online_nodes 2' })).toMatchObject([{ exit: 0 }]);
  expect(listTimes(result, 'operator', { command: 'await_online_nodes 2' })[0]).toBeGreaterThan(22);
  expect(selectEvents(result, 'operator', { exit: 70 })).toHaveLength(1);
});

describe('rebalance', () => {
  test('MIR-51: rebalance moves leaders from a node with more leaders than others', () => {
    const result =
      simulateResult(`${mirrored}workloads: [{ name: p, publish: { routing_key: [a, b, c], via: rabbit2, rate: 30/s, stop: 20s, confirms: true, republish_unconfirmed: true } }]
chaos:
  - { at: 5s, rabbitmqctl: sync_queue a, on: rabbit1 }
  - { at: 10s, rabbitmq-queues: rebalance all, on: rabbit2 }
settle: 10s
`);
    const leaders = listLeaders(result);
    expect(leaders).toEqual(['rabbit1', 'rabbit2', 'rabbit3']);
    expect(selectEvents(result, 'queue_promoted')).toHaveLength(2);
    expect(result.messages.confirmed_lost).toBe(0);
    expect(listOutputs(result, 'rebalance all')[0]).toContain(
      '│ rabbit@rabbit3 │ 0                       │ 1 ',
    );
  });

  test('HAZ-19: rebalance loses the messages of a queue whose new leader is not synchronised', () => {
    const result =
      simulateResult(`${mirrored.replace('ha-mode: all', 'ha-mode: all, ha-promote-on-shutdown: always')}workloads: [{ name: p, publish: { routing_key: [a, b, c], via: rabbit1, messages: 300, confirms: true } }]
chaos:
  - { at: 5s, kill: [rabbit2, rabbit3] }
  - { at: 10s, start: [rabbit2, rabbit3] }
  - { at: 30s, rabbitmq-queues: check_if_node_is_mirror_sync_critical, on: rabbit1 }
  - { at: 32s, rabbitmq-queues: rebalance all, on: rabbit1 }
settle: 15s
`);
    expect(
      selectEvents(result, 'operator', { command: 'check_if_node_is_mirror_sync_critical' }),
    ).toMatchObject([{ exit: 69 }]);
    expect(result.messages.confirmed_lost).toBe(200);
    expect(result.causes).toMatchObject([{ outcome: 'lost', confirmed: 200 }]);
  });

  test('rebalance moves no leader to a node under maintenance', () => {
    const result = simulateResult(`${mirrored}chaos:
  - { at: 2s, rabbitmq-upgrade: drain, on: rabbit3 }
  - { at: 5s, rabbitmq-queues: rebalance classic, on: rabbit1 }
settle: 10s
`);
    const leaders = listLeaders(result);
    expect(leaders).toEqual(['rabbit1', 'rabbit1', 'rabbit2']);
  });
});

describe('a listing', () => {
  test('list_queues prints a table, JSON or CSV', () => {
    const run = runText(`${mirrored}workloads: [{ name: p, publish: { routing_key: a, messages: 3 } }]
chaos:
  - { at: 3s, rabbitmqctl: list_queues name messages durable --formatter json, on: rabbit1 }
  - { at: 5s, rabbitmqctl: "list_queues name messages --formatter=csv", on: rabbit2 }
  - { at: 7s, rabbitmqctl: list_queues name messages --formatter pretty_table, on: rabbit2 }
settle: 2s
`);
    const [json, csv, pretty] = selectEvents(run.result, 'operator').map(({ output }) => String(output));
    expect(JSON.parse(json!)).toEqual([
      { name: 'a', messages: 3, durable: true },
      { name: 'b', messages: 0, durable: true },
      { name: 'c', messages: 0, durable: true },
    ]);
    expect(csv).toBe('"name","messages"\n"a","3"\n"b","0"\n"c","0"');
    expect(pretty).toContain('│ a    │ 3        │');
  });
});

test('mistakes in a command line get an error at their line', () => {
  expect(
    complaintsAbout(`${mirrored}chaos:
  - { at: 1s, rabbitmq-upgrade: drian, on: rabbit1 }
  - { at: 2s, rabbitmq-diagnostics: check_runing }
  - { at: 3s, rabbitmq-diagnostics: memory_breakdown }
  - { at: 4s, rabbitmq-queues: rebalance all -n rabbit@rabbit2, on: rabbit1 }
  - { at: 5s, rabbitmqctl: list_queues --formatter erlang }
  - { at: 6s, rabbitmq-upgrade: drain, on: rabbit7 }
  - { at: 7s, rabbitmq-queues: rebalance all, via: rabbit1 }
`),
  ).toMatchInlineSnapshot(`
    [
      "7: unknown rabbitmq-upgrade command "drian"",
      "8: unknown rabbitmq-diagnostics command "check_runing"",
      "9: "rabbitmq-diagnostics memory_breakdown" is a valid RabbitMQ command, but it is not modelled",
      "10: --node does not match the node that this step runs on, rabbit1",
      "11: the formatter "erlang" is not modelled",
      "12: unknown node "rabbit7"",
      "13: rabbitmq-queues does not accept "via"",
    ]
  `);
});

test('a command runs after the time that its tool needs to start', () => {
  const result = simulateResult(`${mirrored}timings: { cli: 500ms }
chaos: [{ at: 3s, rabbitmq-diagnostics: ping, on: rabbit2 }]
settle: 2s
`);
  expect(listTimes(result, 'operator')).toEqual([3.5]);
});
