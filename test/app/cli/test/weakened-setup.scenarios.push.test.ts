// Promise: an edit that takes away a safeguard or a fault fails a baseline, even if every run improves.
import { readFileSync } from 'node:fs';
import { beforeAll, describe, expect, test } from 'vitest';
import type { TestReport } from '../../../../sim/commands/test/report.ts';
import { fileWith, inFolder, perform } from '../captured.ts';

const RELEASED = 'test/app/cli/released/3.0.0';
const ORDERS = readFileSync(`${RELEASED}/orders.yaml`, 'utf8');

async function compare(text: string, baseline: string, ...words: string[]) {
  const files = [fileWith('orders.yaml', text), '--baseline', inFolder(baseline)];
  const { out } = await perform(['test', ...files, '--json', '--no-remedies', ...words]);
  return (JSON.parse(out) as TestReport).files[0]!.cases[0]!;
}

beforeAll(async () => {
  fileWith('of-3.0.0.json', readFileSync(`${RELEASED}/baseline.json`, 'utf8'));
  await compare(ORDERS, 'of-today.json', '--update');
});

describe.each(['of-3.0.0.json', 'of-today.json'])('with the baseline %s', (baseline) => {
  test.each([
    [', confirms: true, republish_unconfirmed: true', '', 'no longer waits for confirms'],
    ['confirms: true', 'confirms: true, persistent: false', 'no longer publishes persistent'],
    ['prefetch: 10', 'ack: auto', 'no longer acknowledges only after'],
    ['worker, consume: {', 'packer, consume: { ack: auto,', '"packer" no longer acknowledges'],
    ['type: quorum', 'declare_on: mq2', 'no longer has replicas'],
    ['kill: mq1', 'delay: { between: all, latency: 1ms }', 'The fault { kill: mq1 }'],
    ['kill: mq1', 'kill: mq3', 'The fault { kill: mq1 }'],
    ['seeds:', 'intended_loss: { jobs: expired }\nseeds:', '{ jobs: expired } under intended_loss'],
  ])('"%s" must not become "%s"', async (from, to, reason) => {
    const { status, comparison } = await compare(ORDERS.replace(from, to), baseline);
    expect([status, comparison?.verdict]).toEqual(['failed', 'worse']);
    expect(comparison!.shortfalls!.map(({ text }) => text).join()).toContain(reason);
  });

  test.each([
    ['no edit', ORDERS],
    [
      'new names and a higher prefetch',
      ORDERS.replaceAll(/\b(?:mq|jobs|shop|worker)/g, 'eu-$&').replace('prefetch: 10', 'prefetch: 12'),
    ],
    [
      'another spelling of the fault',
      ORDERS.replace('kill: mq1, for: 3s }', 'kill: [mq1] }\n  - { at: 7300ms, start: mq1 }'),
    ],
  ])('%s passes', async (_, text) => {
    expect(await compare(text, baseline)).toMatchObject({ status: 'passed', findings: [] });
  });
});

describe('with names that are gone and new ones', () => {
  const TWO_WORKERS = `${ORDERS.replace(/queues:.*\n/, '')
    .replace('prefetch: 10', 'prefetch: 10, dedupe: shared')
    .replace(
      'chaos:',
      '  - { name: helper, consume: { queue: jobs, via: [mq3, mq2], prefetch: 10, dedupe: shared } }\nchaos:',
    )}queues:
  - { name: jobs, type: quorum, arguments: { x-dead-letter-exchange: "", x-dead-letter-routing-key: failed } }
  - { name: failed, type: quorum }
  - { name: spare, type: quorum }
`;
  const RENAMED = TWO_WORKERS.replace('worker', 'packer').replace('helper', 'loader');
  beforeAll(async () => void (await compare(TWO_WORKERS, 'two-workers.json', '--update')));

  test.each([
    ['two renamed consumers', RENAMED, []],
    [
      'two renamed consumers, of which one has lost a safeguard',
      RENAMED.replace(', dedupe: shared', ', dedupe: true'),
      ['Consumer "packer" no longer deduplicates in a shared store'],
    ],
    [
      'a renamed dead-letter queue without replicas',
      TWO_WORKERS.replace('failed, type: quorum', 'failed').replaceAll('failed', 'parked'),
      ['Queue "parked" no longer has replicas', 'Queue "parked" no longer has a delivery limit'],
    ],
    [
      'a renamed queue without replicas',
      TWO_WORKERS.replace('jobs, type: quorum', 'jobs, declare_on: mq2').replaceAll('jobs', 'tasks'),
      ['Queue "tasks" no longer has replicas', 'Queue "tasks" no longer has a delivery limit'],
    ],
    [
      'a deleted quorum queue and an unrelated classic one',
      TWO_WORKERS.replace('spare, type: quorum', 'scratch'),
      [],
    ],
  ])('%s', async (_, text, losses) => {
    const { shortfalls = [] } = (await compare(text, 'two-workers.json')).comparison ?? {};
    expect(shortfalls.filter(({ kind }) => kind === 'resilience').map((each) => each.text)).toEqual(losses);
  });
});
