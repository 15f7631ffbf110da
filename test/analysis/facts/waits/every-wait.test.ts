import { expect, test } from 'vitest';
import { listWaitingWorkloads } from '../../../../sim/analysis/result/wait-cause.ts';
import { simulateResult } from '../../../language/one-run.ts';
import { listWaits } from '../../list-waits.ts';

const run = (workloads: readonly string[], chaos: string) =>
  simulateResult(`nodes: [oak]
queues: [{ name: jobs }]
workloads: [${workloads.join(', ')}]
chaos: [${chaos}]`);
const publisher = (name: string, keys: string): string =>
  `{ name: ${name}, publish: { routing_key: jobs, rate: 2/s, stop: 70s, ${keys} } }`;
const WORKER = '{ name: worker, consume: { queue: jobs } }';
const round = (waits: ReturnType<typeof listWaits>) =>
  waits.map(({ clients, from, until }) => [...clients, Math.round(from / 5) * 5, Math.round(until / 5) * 5]);

test('a publisher and a consumer have a wait for each fault', () => {
  const result = run(
    [publisher('shop', 'confirms: true'), WORKER],
    '{ at: 10s, freeze: oak, for: 20s }, { at: 45s, freeze: oak, for: 5s }',
  );
  expect(round(listWaits(result, 'confirm'))).toEqual([
    ['shop', 10, 30],
    ['shop', 45, 50],
  ]);
  expect(round(listWaits(result, 'delivery'))).toEqual([
    ['worker', 10, 30],
    ['worker', 45, 50],
  ]);
});

test('a publisher without confirms has a wait for each long time in which it could not send', () => {
  const result = run(
    [publisher('shop', 'confirms: false, reconnect: 500ms')],
    '{ at: 5s, restart_client: shop, grace: 0s, downtime: 25s }, { at: 40s, restart_client: shop, grace: 0s, downtime: 15s }',
  );
  expect(round(listWaits(result, 'publish'))).toEqual([
    ['shop', 5, 30],
    ['shop', 40, 55],
  ]);
});

test('each client that an alarm blocks has a wait for each alarm', () => {
  const result = run(
    [publisher('shop', 'confirms: false'), publisher('till', 'confirms: false'), WORKER],
    '{ at: 10s, fill_memory: oak, for: 5s }, { at: 40s, fill_memory: oak, for: 5s }',
  );
  expect(round(listWaits(result, 'unblock')).map(String).toSorted()).toEqual([
    'shop,10,15',
    'shop,40,45',
    'till,10,15',
    'till,40,45',
  ]);
});

test('clients that wait are no standstill, and their cause has the waits of the run', () => {
  const result = run([publisher('shop', 'confirms: true'), WORKER], '{ at: 10s, freeze: oak, for: 20s }');
  expect(result.disruptions).toEqual([]);
  expect(result.wait_causes.flatMap(listWaitingWorkloads).toSorted()).toEqual(['shop', 'worker']);
  for (const wait of result.wait_causes.flatMap(({ waits }) => waits)) expect(result.waits).toContain(wait);
});

test('a cluster that stays down is a standstill, for which everybody waits without end', () => {
  const result = run([publisher('shop', 'confirms: true')], '{ at: 10s, kill: oak }');
  expect(result.disruptions).toMatchObject([
    { kind: 'cluster_down', waits: [{ clients: [], end: 'never' }] },
  ]);
  expect(result.wait_causes).toMatchObject([{ kind: 'not_published' }]);
  expect(result.wait_causes[0]!.waits.at(-1)).toMatchObject({ clients: ['shop'], end: 'never' });
});
