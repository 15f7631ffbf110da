import { expect, test } from 'vitest';
import { parse } from '../../../../sim/inputs/load.ts';
import { simulate } from '../../../simulation.ts';

test.each([
  ['', { value: '580', line: 3 }],
  [', heartbeat: 200s', { value: '200s', line: 8 }],
])('a heartbeat that a proxy outlasts is cited where it is set: "%s"', (own, cited) => {
  const [scenario] = parse(`name: idle
nodes: [oak]
config: { heartbeat: 580 }
proxies: [{ name: front, options: [timeout connect 5s, timeout client 50s, timeout server 50s] }]
queues: [{ name: mails }]
workloads:
  - { name: shop, publish: { via: oak, routing_key: mails, rate: 1/s, start: 70s, messages: 10, confirms: true } }
  - { name: mailer, consume: { client: amqplib, via: front, queue: mails, reconnect: never${own} } }`);
  const { factors = [] } = simulate(scenario!).result.answer.chain!;
  expect(factors.flatMap(({ settings }) => settings)).toMatchObject([{ key: 'heartbeat', ...cited }]);
});
