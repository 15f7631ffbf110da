// Races that real clusters decide within milliseconds. test/recordings/races/strategies has the real runs.
import { describe, expect, test } from 'vitest';
import { parseScenario } from '../../sim/inputs/load.ts';
import { simulate } from '../simulation.ts';

function runSeeds(count: number, fault: string, { rabbitmq = '3.13', via = 'mq1' } = {}) {
  const scenario = parseScenario(`
name: race
rabbitmq: "${rabbitmq}"
nodes: [mq1, mq2, mq3]
net_ticktime: 10s
queues: [{ name: jobs, declare_on: mq1, arguments: { x-queue-type: quorum } }]
workloads:
  - name: web
    publish: { routing_key: jobs, via: [${via}, mq2], rate: 5/s, stop: 14s, confirms: true, republish_unconfirmed: true, watchdog: 10s }
chaos: [{ at: 1050ms, ${fault} }]
settle: 3s
`);
  return Array.from({ length: count }, (_, index) => simulate(scenario, { seed: index + 1 }).result);
}

describe('NET-28: republished messages that waited in the socket of a thawed node', () => {
  const countWithDuplicates = (node: string, rabbitmq: string, seeds = 4): number =>
    runSeeds(seeds, `freeze: ${node}, for: 25s`, { rabbitmq, via: node }).filter(
      ({ messages }) => messages.drained_deliveries > messages.published,
    ).length;

  test('are rarely redirected by a deposed leader on 3.13', () => {
    expect(countWithDuplicates('mq1', '3.13')).toBeLessThanOrEqual(1);
  });

  test('are sometimes redirected on 4.2, as in three of eight real runs', () => {
    const redirected = countWithDuplicates('mq1', '4.2', 12);
    expect(redirected).toBeGreaterThan(0);
    // The 95% interval of the real share ends at three quarters.
    expect(redirected).toBeLessThanOrEqual(9);
  });

  test('reach a leader on another node', () => {
    expect(countWithDuplicates('mq3', '3.13')).toBe(4);
  });
});

test('CLU-10: a thawed node always reports the partition, and a peer in some seeds', () => {
  const ends = runSeeds(10, 'freeze: mq3, for: 25s').map(({ nodes }) => nodes);
  expect(new Set(ends.map((nodes) => nodes['mq3']!.partitions.join()))).toEqual(new Set(['mq1,mq2']));
  expect(new Set(ends.map((nodes) => nodes['mq1']!.partitions.join()))).toEqual(new Set(['', 'mq3']));
});

test('PAR-36: an idle witness hears of the disconnect in time, and blocks for a second', () => {
  for (const { timeline } of runSeeds(4, 'cut: [mq1, mq2], for: 30s')) {
    const left = timeline.find(({ event }) => event === 'intentional_disconnect')!;
    const noticed = timeline.find(({ event, node }) => event === 'rabbit_down' && node === 'mq3')!;
    expect(noticed.time - left.time).toBeCloseTo(1, 1);
  }
});
