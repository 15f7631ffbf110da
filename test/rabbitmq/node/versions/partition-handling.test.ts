// Promise: partition handling follows the version, and the seed decides the races that RabbitMQ leaves open.
import { expect, test } from 'vitest';
import { selectEvents, simulateResult } from '../../../language/one-run.ts';

interface Case {
  readonly version: string;
  readonly chaos: string;
  readonly strategy?: string;
  readonly more?: string;
  readonly seed?: number;
}

function run({ version, chaos, strategy = 'pause_minority', more = '', seed = 1 }: Case) {
  return simulateResult(`rabbitmq: "${version}"
seed: ${seed}
nodes: [rabbit1, rabbit2, rabbit3]
net_ticktime: 8s
cluster_partition_handling: ${strategy}
chaos: [${chaos}]
settle: 20s
${more}`);
}

function findTime(result: ReturnType<typeof run>, event: string): number {
  return selectEvents(result, event).find(({ node }) => node === 'rabbit1')!.time;
}

const ISOLATION = '{ at: 4s, partition: [rabbit1], for: 60s }';
const FIXED_STOP = 'timings: { app_stop: 100ms }';
const MIRRORED_QUEUE = `queues: [{ name: q, declare_on: rabbit1 }]
policies: [{ name: ha, pattern: q, definition: { ha-mode: all } }]`;

test('PAR-37: from 4.2 on, nodes announce themselves again when a connection is back', () => {
  const countAnnouncements = (version: string): number =>
    selectEvents(
      run({ version, strategy: 'ignore', chaos: ISOLATION, more: 'metadata_store: mnesia' }),
      'rabbit_up',
    ).length;
  expect(countAnnouncements('4.1')).toBe(0);
  expect(countAnnouncements('4.2')).toBeGreaterThan(0);
});

test('PAR-38: from 3.13 on, a stop waits until an unresponsive peer is declared down', () => {
  const chaos = '{ at: 4s, power_off: rabbit3 }, { at: 4s, rabbitmqctl: stop_app, on: rabbit1 }';
  const findStop = (version: string): number =>
    findTime(run({ version, strategy: 'ignore', chaos, more: FIXED_STOP }), 'node_stopped');
  expect(findStop('3.12')).toBeLessThan(7);
  expect(findStop('3.13')).toBeGreaterThan(10);
});

test('K-38: a stop that waits names the unresponsive peer', () => {
  for (const silent of ['rabbit2', 'rabbit3']) {
    const chaos = `{ at: 4s, power_off: ${silent} }, { at: 4s, rabbitmqctl: stop_app, on: rabbit1 }`;
    const result = run({ version: '3.13', strategy: 'ignore', chaos });
    expect(selectEvents(result, 'waiting_for_global')).toMatchObject([{ node: 'rabbit1', peer: silent }]);
  }
});

test('PAR-39: a pausing node has not stopped while its node monitor dials lost peers', () => {
  const measureStop = (version: string): number => {
    const result = run({ version, chaos: ISOLATION, more: FIXED_STOP });
    return findTime(result, 'node_stopped') - findTime(result, 'node_paused');
  };
  expect(measureStop('3.10')).toBeLessThan(1);
  expect(measureStop('3.13')).toBeGreaterThan(6);
});

test('V40-4: an isolated node pauses one or two failed connection attempts after it has lost its peers', () => {
  const attempts = [1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12].map((seed) => {
    const result = run({ version: '3.13', chaos: ISOLATION, seed, more: MIRRORED_QUEUE });
    return Math.round((findTime(result, 'node_paused') - findTime(result, 'rabbit_down')) / 7);
  });
  expect(new Set(attempts)).toEqual(new Set([1, 2]));
});
