// A publish to several quorum queues or streams. test/recordings/clauses/more has a real run.
import { expect, test } from 'vitest';
import { summariseWaitCauses } from '../../../analysis/summarise-wait-causes.ts';
import { simulateResult } from '../../../language/one-run.ts';

const runOn = (version: string, publish: string, chaos = '{ at: 1s, kill: b }, { at: 20s, start: b }') =>
  simulateResult(`rabbitmq: "${version}"
nodes: [a, b]
queues:
  - { name: bills, type: quorum, declare_on: a, arguments: { x-quorum-initial-group-size: 1 } }
  - { name: mails, type: quorum, declare_on: a }
bindings: [{ source: amq.fanout, destination: bills }, { source: amq.fanout, destination: mails }]
workloads:
  - { name: shop, publish: { exchange: amq.fanout, via: a, ${publish} } }
  - { name: biller, consume: { queue: bills, via: a, stop: 15s } }
chaos: [${chaos}]
settle: 15s
`);

test.for([
  { version: '3.12', delivered: 0 },
  { version: '3.13', delivered: 1 },
  { version: '4.2', delivered: 1 },
])('QQ-55: on $version, the healthy queue gets $delivered messages', ({ version, delivered }) => {
  const { messages } = runOn(version, 'start: 3s, rate: 2/s, messages: 10, confirms: true');
  expect(messages).toMatchObject({ delivered, confirmed: 10 });
});

test.for([
  { start: '3s', reason: 'register with queue "mails"' },
  { start: '0s', reason: '"mails" lost quorum' },
])(
  'the wait of a publisher that starts at $start is blamed on the unavailable queue',
  ({ start, reason }) => {
    const result = runOn('3.13', `start: ${start}, rate: 2/s, messages: 10, confirms: true`);
    expect(JSON.stringify(summariseWaitCauses(result)).replaceAll('\\', '')).toContain(reason);
  },
);

test('QQ-55: a channel that closes at once still registers with every queue', () => {
  const { messages } = runOn('3.13', 'start: 3s, messages: 1, stop: 3004ms', '');
  expect(messages).toMatchObject({ delivered: 1, drained_deliveries: 1 });
});

// Each registration first waits 7 s for the node whose name sorts first.
test.for([
  { stop: '20s', delivered: 0 },
  { stop: '26s', delivered: 1 },
])(
  'S4-33: a channel registers with all streams before any gets its publish ($stop)',
  ({ stop, delivered }) => {
    const { messages } = simulateResult(`rabbitmq: "4.2"
nodes: [a, b, c]
net_ticktime: 4s
queues: [{ name: bills, type: stream, declare_on: b }, { name: mails, type: stream, declare_on: b }]
bindings: [{ source: amq.fanout, destination: bills }, { source: amq.fanout, destination: mails }]
workloads:
  - { name: shop, publish: { exchange: amq.fanout, via: b, start: 10s, messages: 1, confirms: true } }
  - { name: biller, consume: { queue: bills, via: b, prefetch: 10, stop: ${stop} } }
chaos: [{ at: 2s, power_off: a }]
settle: 15s
`);
    expect(messages).toMatchObject({ delivered, confirmed: 1 });
  },
);
