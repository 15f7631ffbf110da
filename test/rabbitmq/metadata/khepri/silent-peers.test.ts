// Promise: a node of 4.3 neither starts nor stops while another node is silent (K-38). A killed node delays no other
// node.
import { expect, test } from 'vitest';
import { parse } from '../../../../sim/inputs/load.ts';
import { simulate } from '../../../simulation.ts';

/** The time of rabbit2's first event with this name. */
function first(event: string, chaos: string): number {
  const [scenario] = parse(`name: beside-a-silent-node
rabbitmq: "4.3"
nodes: [rabbit1, rabbit2, rabbit3]
net_ticktime: 20s
chaos:
${chaos}
settle: 30s
`);
  const { timeline } = simulate(scenario!).result;
  return timeline.find((one) => one.event === event && one['node'] === 'rabbit2')!.time;
}

const restart = `  - { at: 6s, kill: rabbit2 }
  - { at: 7s, start: rabbit2 }`;

test('a starting node waits until a silent node is declared down', () => {
  const start = first('node_started', `  - { at: 5s, power_off: rabbit1 }\n${restart}`);
  expect(start).toBeGreaterThan(19);
  expect(start).toBeLessThan(31);
});

test('a starting node does not wait for a killed node', () => {
  expect(first('node_started', `  - { at: 5s, kill: rabbit1 }\n${restart}`)).toBeLessThan(18);
});

test('a stop waits until a frozen node wakes up', () => {
  const stop = first(
    'node_stopped',
    `  - { at: 5s, freeze: rabbit1, for: 12s }
  - { at: 6s, rabbitmqctl: stop_app, on: rabbit2 }`,
  );
  expect(stop).toBeGreaterThan(17);
  expect(stop).toBeLessThan(18);
});

test('a node whose stop waits for a frozen node serves clients until then', () => {
  const [scenario] = parse(`name: served-meanwhile
rabbitmq: "4.3"
nodes: [rabbit1, rabbit2, rabbit3]
queues: [{ name: orders, declare_on: rabbit2 }]
workloads: [{ name: shop, publish: { routing_key: orders, via: rabbit2, rate: 10/s, stop: 60s, confirms: true } }]
chaos:
  - { at: 3s, freeze: rabbit1, for: 30s }
  - { at: 4s, rabbitmqctl: stop_app, on: rabbit2 }
settle: 10s
`);
  const { timeline, messages } = simulate(scenario!).result;
  const when = (event: string): number => timeline.find((one) => one.event === event)!.time;
  expect(when('queue_down')).toBeGreaterThan(33);
  expect(when('node_stopped')).toBeLessThan(36);
  expect(messages.confirmed).toBeGreaterThan(290);
});
