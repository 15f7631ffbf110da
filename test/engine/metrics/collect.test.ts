// Promise: scrapes give each node's samples at regular times, and change nothing about the run.
import { expect, test } from 'vitest';
import { collectMetrics, type Scrape } from '../../../sim/engine/metrics/collect.ts';
import { parse } from '../../../sim/inputs/load.ts';
import { OpenRun } from '../../../sim/engine/run-to-verdict.ts';
import { simulate } from '../../simulation.ts';
import { createNarrator } from '../../../sim/output/narrate-run.ts';
import { readPackageVersion } from '../../../sim/engine/package.ts';

const narrator = createNarrator(readPackageVersion());

const [killed] = parse(`
name: killed
rabbitmq: "4.3"
nodes: [rabbit1, rabbit2, rabbit3]
queues: [{ name: orders, declare_on: rabbit1, arguments: { x-queue-type: quorum } }]
workloads:
  - { name: shop, publish: { routing_key: orders, via: rabbit2, rate: 10/s, stop: 3m, confirms: true } }
chaos: [{ at: 61s, kill: rabbit3 }, { at: 2m, start: rabbit3 }]
settle: 10s
`);

function collected(intervalUs: number, phaseUs?: (node: string) => number) {
  const scrapes: Scrape[] = [];
  const run = new OpenRun(narrator, killed!, { countsMetrics: true });
  collectMetrics(run.experiment, {
    requests: [{ endpoint: 'per-object' }],
    intervalUs,
    ...(phaseUs && { phaseUs }),
    onScrape: (scrape) => scrapes.push(scrape),
  });
  return { scrapes, result: run.close().result };
}

test('scrapes do not change the run', () => {
  const alone = simulate(killed!).result;
  const { result } = collected(15_000_000);
  expect(result).toEqual(alone);
  expect(result.messages.confirmed).toBeGreaterThan(1_000);
  expect(collected(777_777, (node) => node.length * 1_001).result.trace_hash).toBe(alone.trace_hash);
});

test('a killed node does not answer scrapes, and each node has its own phase', () => {
  const phases = { rabbit1: 0, rabbit2: 5_000_000, rabbit3: 10_000_000 };
  const { scrapes } = collected(15_000_000, (node) => phases[node as keyof typeof phases]);
  const silent = scrapes.filter(({ samples }) => samples === null);
  expect(silent.map(({ node, timeUs }) => `${node} ${timeUs / 1_000_000}`)).toEqual([
    'rabbit3 70',
    'rabbit3 85',
    'rabbit3 100',
    'rabbit3 115',
  ]);
  expect(scrapes.slice(0, 4).map(({ node, timeUs }) => `${node} ${timeUs / 1_000_000}`)).toEqual([
    'rabbit1 0',
    'rabbit2 5',
    'rabbit3 10',
    'rabbit1 15',
  ]);
});

test('only the leader of a queue reports its messages', () => {
  const { scrapes, result } = collected(15_000_000);
  const last = scrapes.slice(-3);
  const reports = last.map(({ samples }) =>
    samples?.filter(({ name, labels }) => name === 'rabbitmq_queue_messages' && labels['queue'] === 'orders'),
  );
  expect(reports.map((found) => found?.map(({ value }) => value))).toEqual([
    [result.messages.confirmed],
    [],
    [],
  ]);
});

test('counters agree with the ledger, and do not change the run', () => {
  const [scenario] = parse(`
name: counted
rabbitmq: "4.3"
nodes: [rabbit1, rabbit2]
queues: [{ name: orders, declare_on: rabbit1, arguments: { x-queue-type: quorum } }]
workloads:
  - { name: shop, publish: { routing_key: orders, via: rabbit2, rate: 20/s, stop: 30s, confirms: true } }
  - { name: typo, publish: { routing_key: order, via: rabbit2, rate: 5/s, stop: 30s, confirms: true } }
  - { name: clerk, consume: { queue: orders, via: rabbit1, prefetch: 10 } }
settle: 10s
drain: false
`);
  const run = new OpenRun(narrator, scenario!, { countsMetrics: true });
  const sums = new Map<string, number>();
  collectMetrics(run.experiment, {
    requests: [{ endpoint: 'aggregated' }],
    intervalUs: 39_000_000,
    onScrape: ({ timeUs, samples }) => {
      if (timeUs > 0) for (const { name, value } of samples!) sums.set(name, (sums.get(name) ?? 0) + value);
    },
  });
  const { result } = run.close();
  expect(result).toEqual(simulate(scenario!).result);
  const { published, confirmed, delivered, acked, confirmed_lost: dropped } = result.messages;
  expect(dropped).toBeGreaterThan(100);
  expect({
    published: sums.get('rabbitmq_global_messages_received_total'),
    confirmed: sums.get('rabbitmq_channel_messages_confirmed_total'),
    delivered: sums.get('rabbitmq_queue_messages_delivered_ack_total'),
    acked: sums.get('rabbitmq_global_messages_acknowledged_total'),
    dropped: sums.get('rabbitmq_channel_messages_unroutable_dropped_total'),
  }).toEqual({ published, confirmed, delivered, acked, dropped });
});
