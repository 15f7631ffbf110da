// Promise: during a failure, metrics do what those of real nodes were seen to do, at the next scrape.
import { expect, test } from 'vitest';
import { collectMetrics, type Scrape } from '../../../sim/engine/metrics/collect.ts';
import { parse } from '../../../sim/inputs/load.ts';
import { OpenRun } from '../../../sim/engine/run-to-verdict.ts';
import { readDataOnly } from '../../../sim/engine/run-reader.ts';

const S = 1_000_000;

/** The values of a metric on a node at each scrape, every 10 s. Null: the node did not answer, or had no such line. */
function scrape(chaos: string, node: string, wanted: string, rabbitmq = '4.3'): readonly (number | null)[] {
  const [scenario] = parse(`
name: failure
rabbitmq: "${rabbitmq}"
nodes: [rabbit1, rabbit2, rabbit3]
queues:
  - { name: orders, declare_on: rabbit1, arguments: { x-queue-type: quorum } }
  - { name: mails, declare_on: rabbit2 }
workloads:
  - { name: shop, publish: { routing_key: orders, via: rabbit1, rate: 1/s, stop: 2m, confirms: true } }
chaos: [${chaos}]
settle: 0s
`);
  const scrapes: Scrape[] = [];
  collectMetrics(new OpenRun(readDataOnly, scenario!, { countsMetrics: true }).experiment, {
    requests: [{ endpoint: 'aggregated' }, { endpoint: 'detailed' }],
    intervalUs: 10 * S,
    onScrape: (scrape) => void (scrape.node === node && scrapes.push(scrape)),
  });
  expect(scrapes).toHaveLength(13);
  return scrapes.map(({ samples }) => {
    const found = (samples ?? []).filter(({ name, labels }) =>
      `${name}{${Object.values(labels).join()}}`.startsWith(wanted),
    );
    return found.length === 0 ? null : found.reduce((sum, { value }) => sum + value, 0);
  });
}

const TWO_ARE_KILLED = '{ at: 25s, kill: rabbit2 }, { at: 25s, kill: rabbit3 }';

test('a queue without a majority keeps its last metrics, and only unconfirmed messages grow', () => {
  const ready = scrape(TWO_ARE_KILLED, 'rabbit1', 'rabbitmq_detailed_queue_messages{/,orders');
  expect(new Set(ready.slice(3)).size).toBe(1);
  expect(ready[3]).toBeGreaterThan(20);
  const open = scrape(TWO_ARE_KILLED, 'rabbit1', 'rabbitmq_channel_messages_unconfirmed');
  expect(open.slice(0, 3)).toEqual([0, 0, 0]);
  expect(open.at(-1)! - open[3]!).toBeGreaterThan(80);
});

test('the metrics of killed peers disappear at the next scrape', () => {
  const links = scrape(TWO_ARE_KILLED, 'rabbit1', 'erlang_vm_dist_node_state');
  expect(links).toEqual([6, 6, 6, ...Array.from({ length: 10 }, () => null)]);
  const lost = scrape(TWO_ARE_KILLED, 'rabbit1', 'rabbitmq_unreachable_cluster_peers_count');
  expect(lost).toEqual([0, 0, 0, ...Array.from({ length: 10 }, () => 2)]);
});

test('a frozen node answers no scrapes until it resumes', () => {
  const answers = scrape('{ at: 25s, freeze: rabbit2, for: 20s }', 'rabbit2', 'rabbitmq_build_info');
  // Each of the two requests of a scrape has this metric.
  expect(answers.slice(0, 7)).toEqual([2, 2, 2, null, null, 2, 2]);
});

test('the metrics of a frozen peer stay until the node notices its silence', () => {
  const links = scrape('{ at: 25s, freeze: rabbit2 }', 'rabbit1', 'erlang_vm_dist_node_state');
  // The time-out of 60 s is noticed after 45 to 75 s.
  expect(links.slice(0, 7)).toEqual([6, 6, 6, 6, 6, 6, 6]);
  expect(links.slice(-3)).toEqual([3, 3, 3]);
});

test('the metrics of 3.10 show that a node tries to reach a frozen peer', () => {
  const links = scrape(
    '{ at: 25s, freeze: rabbit2 }',
    'rabbit1',
    'erlang_vm_dist_node_state{rabbit@rabbit2',
    '3.10',
  );
  expect(links.slice(0, 7)).toEqual([3, 3, 3, 3, 3, 3, 3]);
  expect(links.slice(-4)).toContain(1);
});

test('the counters of channels for each queue begin again at a low value when another node goes down', () => {
  const chaos = '{ at: 65s, kill: rabbit3 }';
  const published = scrape(chaos, 'rabbit1', 'rabbitmq_queue_messages_published_total', '3.10');
  expect(published[6]).toBeGreaterThan(55);
  expect(published[7]).toBeLessThan(10);
  const routed = scrape(chaos, 'rabbit1', 'rabbitmq_global_messages_routed_total', '3.10');
  expect(routed[7]).toBeGreaterThan(65);
});

test('the queue of a dead node has no metrics on any node until its node is back', () => {
  const chaos = '{ at: 25s, kill: rabbit2 }, { at: 75s, start: rabbit2 }';
  const mails = 'rabbitmq_detailed_queue_messages{/,mails';
  for (const node of ['rabbit1', 'rabbit3'])
    expect(scrape(chaos, node, mails).every((value) => value === null)).toBe(true);
  const there = scrape(chaos, 'rabbit2', mails);
  expect([there[2], there[3], there[7], there.at(-1)]).toEqual([0, null, null, 0]);
});

test('the counters of a node begin again after stop_app and start_app', () => {
  const chaos =
    '{ at: 25s, rabbitmqctl: stop_app, on: rabbit1 }, { at: 45s, rabbitmqctl: start_app, on: rabbit1 }';
  const received = scrape(chaos, 'rabbit1', 'rabbitmq_global_messages_received_total');
  expect(received[2]).toBeGreaterThan(15);
  expect(received[3]).toBeNull();
  expect(received.at(-1)).toBeLessThan(80);
});

test('only the node with a memory alarm reports it', () => {
  const chaos = '{ at: 25s, fill_memory: rabbit2, for: 50s }';
  const alarm = 'rabbitmq_alarms_memory_used_watermark';
  expect(scrape(chaos, 'rabbit2', alarm)).toEqual([0, 0, 0, 1, 1, 1, 1, 1, 0, 0, 0, 0, 0]);
  expect(new Set(scrape(chaos, 'rabbit1', alarm))).toEqual(new Set([0]));
});

test('resident memory passes its limit while the memory is full', () => {
  const chaos = '{ at: 25s, fill_memory: rabbit1, for: 30s }';
  const [limit] = scrape(chaos, 'rabbit1', 'rabbitmq_resident_memory_limit_bytes');
  const used = scrape(chaos, 'rabbit1', 'rabbitmq_process_resident_memory_bytes');
  expect(used[0]).toBeGreaterThan(100e6);
  expect(used.flatMap((bytes, nth) => (bytes! > limit! ? nth : []))).toEqual([3, 4, 5]);
});
