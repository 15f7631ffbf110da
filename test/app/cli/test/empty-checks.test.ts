// Promise: `test` passes no check that `verify` would call empty or undecided.
import { expect, test } from 'vitest';
import { verify } from '../../../../sim/app/api/index.ts';
import { fileWith, perform } from '../captured.ts';

const SETUP = 'name: empty\nrabbitmq: "4.2"\nnodes: [mq1]\nqueues: [{ name: orders }]';
const TRAFFIC = `workloads:
  - { name: shop, publish: { routing_key: orders, rate: 5/s, messages: 3, confirms: true } }
  - { name: packer, consume: { queue: orders } }`;
const SOMETIMES = `${TRAFFIC}\nexpect: { sometimes: { lost: 0 } }`;

test.each([
  [
    'a guarantee without clients',
    'workloads: []\nexpect: { guarantee: at_least_once }',
    'accepted no message',
  ],
  ['only "other_damage: any"', `${TRAFFIC}\nexpect: { other_damage: any }`, 'expects nothing'],
  ['"sometimes" with one seed', `seeds: 1\n${SOMETIMES}`, 'several seeds'],
])('%s passes neither test nor verify', async (_, rest, reason) => {
  const file = fileWith('empty.yaml', `${SETUP}\n${rest}`);
  const { code, out } = await perform(['test', file, '--no-remedies']);
  expect([code, out.replaceAll(/\s+/g, ' ')]).toEqual([1, expect.stringContaining(reason)]);
  expect(await verify(file, { fix: false })).toMatchObject({ passed: false, refuted: false });
});

test('an expectation across seeds gets several of them by default', async () => {
  const { code, out } = await perform(['test', fileWith('sometimes.yaml', `${SETUP}\n${SOMETIMES}`)]);
  expect([code, out]).toEqual([0, expect.stringContaining('5 seeds')]);
});
