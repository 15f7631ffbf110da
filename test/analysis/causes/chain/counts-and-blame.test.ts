// Wrong counts, times and blame that the answer checker found in random experiments.
import { expect, test } from 'vitest';
import { simulateResult } from '../../../language/one-run.ts';
import { summariseWaitCauses } from '../../summarise-wait-causes.ts';

test('a message that two queues duplicate counts as one message', () => {
  const { messages, answer } = simulateResult(`
nodes: [rabbit1]
exchanges: [{ name: news, type: fanout }]
queues: [{ name: left }, { name: right }]
bindings: [{ source: news, destination: left }, { source: news, destination: right }]
workloads:
  - { name: desk, publish: { exchange: news, messages: 3, start: 1s, confirms: true } }
  - { name: reader, consume: { queue: [left, right], prefetch: 10, processing_time: 1s } }
chaos: [{ at: 1500ms, kill_client: reader }]
`);
  expect(messages.duplicated).toBe(6);
  expect(answer.sentence).not.toMatch(/\b6\b/);
});

test('a step is not blamed for messages that were lost in the same way without it', () => {
  const { causes } = simulateResult(`
nodes: [rabbit1]
queues: [{ name: orders }]
workloads:
  - { name: typo, publish: { routing_key: odrers, rate: 10/s, stop: 10s } }
  - { name: shop, publish: { routing_key: orders, rate: 1/s, stop: 10s } }
chaos: [{ at: 7500ms, rabbitmqctl: delete_queue orders }]
`);
  expect(causes[0]).toMatchObject({ outcome: 'lost', first: 'typo-1' });
  expect(causes[0]?.fault).toBeUndefined();
});

test('messages written to a dead node are lost to its outage, not to the step that closes the connection', () => {
  const { causes } = simulateResult(`
nodes: [rabbit1, rabbit2]
queues: [{ name: orders, declare_on: rabbit2 }]
workloads: [{ name: shop, publish: { routing_key: orders, via: rabbit1, rate: 2/s, stop: 10s } }]
chaos:
  - { at: 3s, power_off: rabbit1 }
  - { at: 7s, move_clients: { to: rabbit2 } }
`);
  expect(causes).toMatchObject([{ outcome: 'lost', fault: { time: 3 } }]);
});

test('a shovel that keeps failing to forward a message has moved nothing since that message came', () => {
  const waitCauses = summariseWaitCauses(
    simulateResult(`
rabbitmq: "3.13"
nodes: { edge: { cluster: field }, hub: { cluster: office, config: { max_message_size: 1024 } } }
queues: [{ name: samples, cluster: [field, office] }]
parameters:
  - { component: shovel, name: uplink, value: { src-uri: "amqp://", src-queue: samples, dest-uri: "amqp://hub", dest-queue: samples } }
workloads:
  - { name: probe, publish: { routing_key: samples, via: edge, rate: 1/s, stop: 60s } }
  - { name: imager, publish: { routing_key: samples, via: edge, messages: 1, body: 2kB, start: 10500ms } }
`),
  );
  expect(waitCauses[0]?.from).toBeCloseTo(10.5, 0);
});

test('a node that cannot boot is down because it was forgotten, not because it was started', () => {
  const waitCauses = summariseWaitCauses(
    simulateResult(`
nodes: [rabbit1, rabbit2]
chaos:
  - { at: 1s, kill: rabbit2 }
  - { at: 3s, rabbitmqctl: forget_cluster_node rabbit@rabbit2, on: rabbit1 }
  - { at: 6s, start: rabbit2 }
`),
  );
  expect(waitCauses).toMatchObject([{ kind: 'node_down', fault: { time: 3 } }]);
});

test('a consumer that was refused from the start is not blamed on a later outage', () => {
  const waitCauses = summariseWaitCauses(
    simulateResult(`
nodes: [rabbit1]
queues: [{ name: orders, type: quorum }]
workloads:
  - { name: worker, consume: { queue: orders, reconnect: never, arguments: { x-cancel-on-ha-failover: true } } }
chaos: [{ at: 5s, kill: rabbit1 }, { at: 6s, start: rabbit1 }]
rabbitmq: "3.12"
`),
  );
  expect(waitCauses).toMatchObject([{ kind: 'not_consumed', cause: expect.stringContaining('406') }]);
  expect(waitCauses[0]?.fault).toBeUndefined();
});
