// Promise: scripts can tell by the headline's kind how a dead letter was discarded before anybody got it.
import { expect, test } from 'vitest';
import { nameHeadline } from '../../../sim/output/words/headline-kinds.ts';
import { loadText, simulate } from '../../simulation.ts';

test.each([
  ['to no queue', 'nowhere', true, 'dropped', 'unsure'],
  ['into a cycle', 'orders', true, 'dropped', 'unsure'],
  ['into a cycle', 'orders', false, 'unconfirmed_lost', 'unsure'],
])('messages expire %s (key %s, confirms: %s)', (_, key, confirms, name, gravity) => {
  const [scenario] = loadText(
    'shop.yaml',
    `name: shop
nodes: [mq1]
queues:
  - { name: orders, arguments: { x-message-ttl: 100, x-dead-letter-exchange: "", x-dead-letter-routing-key: ${key} } }
workloads:
  - { name: till, publish: { routing_key: orders, rate: 2/s, stop: 2s, confirms: ${confirms} } }
  - { name: clerk, consume: { queue: orders, start: 4s } }`,
  );
  const { headline } = simulate(scenario!).result;
  expect([nameHeadline(headline), headline.gravity]).toEqual([name, gravity]);
});
