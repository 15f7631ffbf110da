// A run that a known risk did not harm is no plain all-clear.
import { expect, test } from 'vitest';
import { fileWith, perform } from './captured.ts';
import { testOne } from './test/shop.ts';

const MILL = `name: mill
rabbitmq: "4.2"
nodes: [mq1]
net_ticktime: 8s
queues: [{ name: ticks }]
workloads:
  - { name: clock, publish: { routing_key: ticks, rate: 1/s, stop: 5s, confirms: true } }
  - { name: tally, count: 2, consume: { queue: ticks, prefetch: 0 } }
`;

test.each([
  [15_000, true],
  [600_000, false],
])('run names a consumer_timeout of %i: %s', async (timeout, isNamed) => {
  const { out } = await perform([
    'run',
    fileWith('mill.yaml', `${MILL}config: { consumer_timeout: ${timeout} }`),
  ]);
  expect(out.includes('consumer_timeout')).toBe(isNamed);
});

const SHOVEL = `name: relay
rabbitmq: "4.3"
nodes: [elm, oak, ash]
net_ticktime: 8s
queues: [{ name: outbox, type: quorum }, { name: parcels, type: quorum }]
parameters:
  - component: shovel
    name: move
    value: { src-uri: "amqp://", src-queue: outbox, dest-uri: "amqp://", dest-queue: parcels, ack-mode: no-ack }
workloads:
  - { name: depot, publish: { routing_key: outbox, via: [elm, oak, ash], rate: 0.2/s, stop: 20s, confirms: true } }
  - { name: courier, consume: { queue: parcels, via: [oak, ash, elm], prefetch: 10 } }
`;

test('a risk fails `survives` once, by name, until it is accepted', async () => {
  const write = (expected: string): string => fileWith('relay.yaml', `${SHOVEL}${expected}`);
  const { code, findings, accept, survival } = await testOne(write('expect: { survives: any_node }'));
  expect(code).toBe(1);
  const named = findings.filter(({ message }) => message.includes('unconfirmed_link'));
  expect(named).toHaveLength(1);
  expect(survival!.cells.some(({ state }) => state === 'passed')).toBe(true);
  expect(accept).toContain('unconfirmed_link:move');
  expect((await testOne(write(accept!))).code).toBe(0);
});
