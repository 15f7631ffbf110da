// Promise: a publisher that was cut off together with the leader of a quorum queue gets its confirms as on real
// clusters.
import { expect, test } from 'vitest';
import { summariseWaitCauses } from '../../../analysis/summarise-wait-causes.ts';
import { simulateResult } from '../../../language/one-run.ts';

const cutOff = (version: string, seconds: number, publish = ''): string => `rabbitmq: "${version}"
nodes: [rabbit1, rabbit2, rabbit3]
net_ticktime: 4s
queues: [{ name: orders, type: quorum, declare_on: rabbit1 }]
workloads:
  - { name: shop, publish: { routing_key: orders, via: rabbit1, rate: 40/s, stop: 34s, confirms: true${publish} } }
chaos: [{ at: 4s, partition: [[rabbit1], [rabbit2, rabbit3]], for: ${seconds}s }]
settle: 20s
`;

test.each([
  ['3.10', 9],
  ['4.0', 9],
  ['4.1', 11],
  ['4.3', 9],
  ['4.3', 30],
])('RabbitMQ %s: after a cut of %i s all messages are confirmed', (version, seconds) => {
  const { messages } = simulateResult(cutOff(version, seconds));
  expect(messages).toMatchObject({ confirmed: 1359, duplicated: 0, confirmed_lost: 0 });
});

test.each(['3.10', '3.13', '4.0'])(
  'RabbitMQ %s: after a cut of 11 s no message is confirmed anymore (QQ-30)',
  (version) => {
    const result = simulateResult(cutOff(version, 11));
    const { messages, causes } = result;
    const waitCauses = summariseWaitCauses(result);
    expect(messages.confirmed).toBe(159);
    expect(new Set(causes.map(({ hazard }) => hazard))).toEqual(new Set(['HAZ-77']));
    expect(waitCauses).toContainEqual(expect.objectContaining({ hazard: 'HAZ-77', rule: 'QQ-30' }));
  },
);

test('a publisher that reconnects when confirms stay away gets all messages confirmed', () => {
  const { messages } = simulateResult(cutOff('4.0', 11, ', watchdog: 10s, republish_unconfirmed: true'));
  expect(messages).toMatchObject({ unconfirmed_lost: 0, confirmed_lost: 0 });
  expect(messages.confirmed).toBe(messages.published);
});
