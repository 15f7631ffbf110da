// After a partial partition, a stale leader can share a ring with its rival. The delays are those in real logs of
// 3.13.7.
import { expect, test } from 'vitest';
import { parseScenario } from '../../../../sim/inputs/load.ts';
import { simulate } from '../../../simulation.ts';

test.each(['ignore', 'pause_minority'])(
  'MIR-26, CLU-28, %s: a stale leader stops its rival at once, or after waiting 15 s for a new mirror',
  (handling) => {
    const scenario = parseScenario(`
name: stale-leader
rabbitmq: "3.13"
nodes: [mq1, mq2, mq3]
cluster_partition_handling: ${handling}
net_ticktime: 4s
policies: [{ name: ha, pattern: jobs, definition: { ha-mode: all, ha-sync-mode: automatic } }]
queues: [{ name: jobs, declare_on: mq1 }]
workloads: [{ name: web, publish: { routing_key: jobs, via: mq1, rate: 2/s, stop: 32s, confirms: true } }]
chaos: [{ at: 1100ms, cut: [mq1, mq2] }]
settle: 1s
`);
    // The order of the ring, the age of the mirrors and the ticks lead to each case in one of eight seeds.
    const delaysS = Array.from({ length: 64 }, (_, index) => {
      const { timeline } = simulate(scenario, { seed: index + 1 }).result;
      const added = timeline.find(({ event, node }) => event === 'mirror_added' && node === 'mq1');
      const down = timeline.findLast(({ event }) => event === 'queue_down');
      return added && down && down.time > added.time ? [Math.round(down.time - added.time)] : [];
    });
    expect(new Set(delaysS.flat())).toEqual(new Set([0, 15]));
  },
);

test.each(['ignore', 'pause_minority', 'autoheal'])(
  'MIR-28, %s: after a cut between two mirrors, their leader can wait for the removed one, but only to synchronise',
  (handling) => {
    const countBlocked = (syncMode: string): number => {
      const scenario = parseScenario(`
name: blocked-leader
rabbitmq: "3.13"
nodes: [mq1, mq2, mq3]
cluster_partition_handling: ${handling}
net_ticktime: 4s
policies: [{ name: ha, pattern: jobs, definition: { ha-mode: all, ha-sync-mode: ${syncMode} } }]
queues: [{ name: jobs, declare_on: mq3 }]
workloads:
  - { name: web, publish: { routing_key: jobs, via: mq3, rate: 2/s, stop: 11s, confirms: true } }
  - { name: worker, consume: { queue: jobs, via: mq3 } }
chaos: [{ at: 1100ms, cut: [mq1, mq2] }]
settle: 0s
drain: false
`);
      // The run ends before the node monitors turn the partial partition into a full one.
      return Array.from({ length: 12 }, (_, index) => simulate(scenario, { seed: index + 1 }).result).filter(
        ({ messages }) => messages.delivered < messages.published - 1,
      ).length;
    };
    expect(countBlocked('automatic')).toBeGreaterThan(0);
    expect(countBlocked('manual')).toBe(0);
  },
);
