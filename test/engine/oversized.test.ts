import { expect, test } from 'vitest';
import { verify } from '../../sim/app/api/verify.ts';
import { refuseOversized } from '../../sim/engine/oversized.ts';
import { loadText } from '../simulation.ts';
import { fileWith, perform } from '../app/cli/captured.ts';

const write = (publish: string, more = ''): string => `name: large
rabbitmq: "4.2"
nodes: [mq1]
queues: [{ name: orders, type: quorum }]
workloads:
  - { name: shop, publish: { routing_key: orders, ${publish} } }
  - { name: worker, consume: { queue: orders, fail: 1% } }
chaos: [{ at: 5s, kill: mq1, for: 2s }]
${more}`;
const FLOOD = 'rate: 10000/s, stop: 1h';

test.each([
  ['limits.virtual_time', write('rate: 1/min, stop: 7d')],
  ['limits.messages', write(FLOOD)],
])('run, test and verify refuse a scenario beyond %s', async (limit, text) => {
  const file = fileWith(`${limit}.yaml`, text);
  for (const command of ['run', 'test']) {
    const { code, out, err } = await perform([command, file]);
    expect({ code, text: out + err }).toEqual({ code: 2, text: expect.stringContaining(limit) });
  }
  await expect(verify(file)).rejects.toThrow(limit);
});

test.each([
  ['has its own limits', write(FLOOD, 'limits: { events: 1000 }')],
  ['may be held back by an alarm', write(FLOOD, 'memory: 1GB')],
  ['has a cell that can end', write(FLOOD, 'matrix: { workloads.shop.publish.stop: [1s, 1h] }')],
])('a scenario that %s is not refused', (_, text) => {
  expect(() => refuseOversized(loadText('large.yaml', text))).not.toThrow();
});
