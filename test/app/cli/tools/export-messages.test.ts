// `watership export --format messages` writes the table of outcomes.
import { expect, test } from 'vitest';
import type { RunResult } from '../../../../sim/analysis/result/result.ts';
import { fileWith, perform } from '../captured.ts';

const SHOP = fileWith(
  'shop.yaml',
  `name: shop
rabbitmq: "4.2"
nodes: [oak, elm, ash]
queues: [{ name: orders, declare_on: oak }]
workloads:
  - { name: till, publish: { routing_key: orders, via: elm, rate: 1/s, stop: 20s } }
  - { name: clerk, consume: { queue: orders, via: elm } }
`,
);
const EXPORT = ['export', SHOP, '--format', 'messages'];

async function countLostRows(...flags: readonly string[]): Promise<number> {
  const { code, out } = await perform([...EXPORT, ...flags]);
  expect(code).toBe(0);
  return out.split('\n').filter((line) => line.includes(',clerk,lost,')).length;
}

test('--fault exports the same run as `run --fault`', async () => {
  const { out } = await perform(['run', SHOP, '--fault', 'kill:oak', '--json', '--no-remedies']);
  const { lost } = (JSON.parse(out) as RunResult).scorecard;
  expect(lost).toBeGreaterThan(0);
  expect([await countLostRows(), await countLostRows('--fault', 'kill:oak')]).toEqual([0, lost]);
});

test('an unknown fault is bad input', async () => {
  expect(await perform([...EXPORT, '--fault', 'kill:fir'])).toMatchObject({
    code: 2,
    out: '',
    err: expect.stringContaining('fir'),
  });
});
