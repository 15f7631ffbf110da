// How a robust connection of aio-pika recovers, seen from a scenario.
import { describe, expect, test } from 'vitest';
import type { RunResult } from '../../sim/analysis/result/result.ts';
import { simulateResult } from './one-run.ts';

const consume = (chaos: string, keys = ''): RunResult =>
  simulateResult(`
rabbitmq: "3.13"
nodes: [mq1]
queues: [{ name: jobs }]
workloads:
  - { name: shop, publish: { routing_key: jobs, confirms: true, rate: 1/s, messages: 30 } }
  - { name: worker, consume: { queue: jobs, client: aio-pika, ${keys} } }
chaos: [${chaos}]`);

/** The times at which the consumer had this event, rounded to seconds. */
const listSeconds = ({ timeline }: RunResult, wanted: string): readonly number[] =>
  timeline
    .filter(({ event, workload }) => event === wanted && workload === 'worker')
    .map(({ time }) => Math.round(time));

describe('CLI-33: aio-pika', () => {
  test('reconnects at once, and consumes again', () => {
    const result = consume('{ at: 2s, reset_client: worker }');
    expect(listSeconds(result, 'connection_opened')).toEqual([0, 2]);
    expect(result.work.processed_once).toBe(30);
  });

  test('then tries every 5 s', () => {
    // The node needs about 2.5 s to start, so it is back at 5.5, 8.5 and 13.5 s.
    const openings = ['1s', '4s', '9s'].map((downtime) =>
      listSeconds(consume(`{ at: 2s, kill: mq1, for: ${downtime} }`), 'connection_opened'),
    );
    expect(openings.map(([, second]) => second)).toEqual([7, 12, 17]);
  });

  test('gives up if its first attempt fails', () => {
    const result = consume('{ at: 2s, kill: mq1, for: 7s }', 'start: 3s');
    expect(listSeconds(result, 'client_stopped')).toEqual([3]);
    expect(listSeconds(result, 'connection_opened')).toEqual([]);
  });
});
