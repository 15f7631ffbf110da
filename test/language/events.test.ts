import { expect, test } from 'vitest';
import { listWarnings, selectEvents, simulateResult } from './one-run.ts';
import { EVENTS_KEPT, Timeline } from '../../sim/analysis/checks/timeline.ts';
import { Journal } from '../../sim/kernel/journal.ts';
import { nodeKilled, nodeStarted } from '../../sim/world/records/cluster.ts';

const SHOVEL = `nodes: [a, b]
queues: [{ name: q }, { name: r }]
parameters: [{ component: shovel, name: mover, value: { src-uri: "amqp://", src-queue: q, dest-uri: "amqp://", dest-queue: r } }]
workloads: [{ name: shop, count: 2, publish: { routing_key: q, messages: 3 } }]
`;

test.each(['quorum', 'stream'])('the election of a %s leader is an event, with its term', (type) => {
  const result = simulateResult(`rabbitmq: "4.2"
nodes: [a, b, c]
queues: [{ name: q, type: ${type}, declare_on: a }]
chaos: [{ at: 1s, kill: a }]`);
  const { time, node } = selectEvents(result, 'queue_promoted')[0]!;
  expect(selectEvents(result, 'leader_elected')).toMatchObject([{ time, node, queue: 'q', term: 2 }]);
});

test('the end of the run terminates no link', () => {
  expect(selectEvents(simulateResult(SHOVEL), 'link_terminated')).toEqual([]);
});

test('the final drain synchronises no mirror', () => {
  const result = simulateResult(`nodes: [a, b]
queues: [{ name: q }]
workloads: [{ name: shop, publish: { routing_key: q, messages: 3 } }]
chaos: [{ at: 5s, rabbitmqctl: "set_policy ha q '{\\"ha-mode\\": \\"all\\"}'" }]`);
  expect(selectEvents(result, 'mirror_added')).toHaveLength(1);
  expect(selectEvents(result, 'mirror_synchronised')).toEqual([]);
});

test.each([
  ['alarm_set', 'resource', 'mem', 'memory'],
  ['pod_state', 'state', 'Running', 'ready'],
  ['probe_failed', 'probe', 'readiness', 'liveness'],
  ['link_running', 'type', 'dynamic', 'shovel'],
  ['link_terminated', 'link', 'movr', 'mover'],
  ['amqp_reply', 'method', 'queue_declare', 'queue.declare'],
  ['request_abandoned', 'request', 'consume', 'basic.consume'],
  ['client_stopped', 'client', 'shop', 'shop.2'],
  ['proxy_refused', 'client', 'shop.1', 'client-shop.1'],
  ['message_lost', 'hazard', 'HAZ3', 'HAZ-3'],
  ['message_lost', 'rule', 'MIR-999', 'MIR-18'],
  ['message_duplicated', 'id', 'shp-1', 'shop.1-1'],
])('%s never has the %s %s', (event, field, wrong, right) => {
  const warn = (value: string) =>
    listWarnings(`${SHOVEL}expect: { timeline: [{ event: ${event}, ${field}: ${value}, never: true }] }`);
  expect(warn(right)).toEqual([]);
  expect(warn(`[${right}, ${wrong}]`)).toEqual([expect.stringContaining(`6: no ${event} event can match`)]);
});

test('the values of a trigger are checked, too', () => {
  expect(listWarnings(`${SHOVEL}chaos: [{ after: { event: alarm_set, resource: ram }, kill: a }]`)).toEqual([
    '6: no alarm_set event can match: its resource is never "ram": write memory or disk',
  ]);
});

test('an event that is expected is kept beyond the limit of the timeline', () => {
  const journal = new Journal({ nowUs: 0 });
  const timeline = new Timeline(journal, [], ['node_killed']);
  for (let count = 0; count <= EVENTS_KEPT; count += 1) journal.record(nodeStarted, { node: 'a' });
  journal.record(nodeKilled, { node: 'a' });
  expect(timeline.events.slice(EVENTS_KEPT)).toMatchObject([{ event: 'node_killed' }]);
});
