// a and b are disconnected while both still reach c. The result of each strategy depends on which node notices first
// (PAR-13 to PAR-15).
import { describe, expect, test } from 'vitest';
import type { PartitionHandling } from '../../../sim/rabbitmq/partitions/port.ts';
import { partitionsListed } from '../../../sim/world/records/announcements.ts';
import { DETECTED_S, TestCluster } from './world.ts';

/** Phases of the tickers with which a notices the loss 1.5 s before b. */
const A_FIRST = [0.2, 1.7, 1] as const;

function cutWhere(handling: PartitionHandling, phasesS: readonly number[] = A_FIRST): TestCluster {
  const cluster = new TestCluster(handling, ['a', 'b', 'c'], phasesS);
  cluster.partition(['a'], ['b']);
  cluster.run(DETECTED_S + 2);
  return cluster;
}

/** Resets the connection, so that both ends notice the loss at the same time. */
function resetWhere(handling: PartitionHandling): TestCluster {
  const cluster = new TestCluster(handling);
  cluster.partition(['a'], ['b']);
  cluster.node('a').vm.netKernel.disconnect('b', 'connection_closed');
  cluster.node('b').vm.netKernel.disconnect('a', 'connection_closed');
  cluster.run(5);
  return cluster;
}

describe('a permanent cut between two of three nodes', () => {
  test('PAR-15, pause_minority: the node that notices the cut first pauses, the other two nodes run on', () => {
    const cluster = cutWhere({ kind: 'pause_minority' });
    expect(cluster.recorded('nodedown')).toEqual([
      'a: nodedown b net_tick_timeout',
      'b: nodedown a net_tick_timeout',
    ]);
    expect(cluster.recorded('partial_partition_detected')).toEqual(['a: partial_partition_detected b c']);
    expect(cluster.recorded('node_paused')).toEqual(['a: node_paused']);
    expect(cluster.atS('a: node_paused') - cluster.atS('a: nodedown b')).toBeLessThan(0.01);
    cluster.run(30);
    expect(cluster.states).toEqual(['stopped', 'running', 'running']);
    cluster.heal(['a'], ['b']);
    cluster.run(15);
    expect(cluster.isWhole).toBe(true);
  });

  test('PAR-15, pause_minority: two nodes that notice the cut together both pause, the third node runs on', () => {
    const cluster = resetWhere({ kind: 'pause_minority' });
    expect(cluster.states).toEqual(['stopped', 'stopped', 'running']);
    expect(cluster.recorded('nodedown').filter((text) => text.startsWith('c:'))).toEqual([]);
    cluster.heal(['a'], ['b']);
    cluster.run(15);
    expect(cluster.isWhole).toBe(true);
  });

  test.each(['ignore', 'autoheal'] as const)(
    'PAR-14, PAR-15, %s: the node that notices the cut first also leaves the third node (t07-partial-ignore)',
    (kind) => {
      const cluster = cutWhere({ kind });
      expect(cluster.recorded('intentional_disconnect')).toEqual(['a: intentional_disconnect c']);
      const leftAtS = cluster.atS('a: intentional_disconnect c');
      // Both node monitors sleep for a second. The messages about the lost nodes wait in their mailboxes.
      expect(cluster.atS('a: rabbit_down c') - leftAtS).toBeCloseTo(1, 1);
      expect(cluster.atS('c: rabbit_down a') - leftAtS).toBeCloseTo(1, 1);
      expect(cluster.recorded('partial_partition_detected')).toEqual(['a: partial_partition_detected b c']);
      expect(cluster.recorded('partition_detected').toSorted()).toEqual([
        'a: partition_detected c',
        'c: partition_detected a',
      ]);
      expect(cluster.nodes.map((node) => node.mnesia.runningNodes())).toEqual([
        ['a'],
        ['b', 'c'],
        ['b', 'c'],
      ]);
      expect(cluster.states).toEqual(['running', 'running', 'running']);
    },
  );

  test.each([
    ['ignore', false, 0],
    ['ignore', true, 7],
    ['autoheal', false, 0],
    ['autoheal', true, 7],
  ] as const)(
    'PAR-1, V40-4, %s, dialling %s: both nodes log the partition as they reconnect, and one lists it %i s later',
    (kind, dialsLostNodes, busyS) => {
      const cluster = new TestCluster({ kind }, ['a', 'b', 'c'], A_FIRST);
      Object.assign(cluster.behaviour, { dialsLostNodes });
      const listedAtS = new Map<string, number>();
      const { journal } = cluster.world.simulation;
      journal.on(partitionsListed, ({ timeUs, node }) => listedAtS.set(journal.text(node), timeUs / 1e6));
      cluster.partition(['a'], ['b']);
      cluster.run(DETECTED_S + 30);
      const reconnectedAtS = cluster.atS('c: nodeup a');
      expect(cluster.atS('a: partition_detected c')).toBeCloseTo(reconnectedAtS, 1);
      expect(cluster.atS('c: partition_detected a')).toBeCloseTo(reconnectedAtS, 1);
      expect(listedAtS.get('a')).toBeCloseTo(reconnectedAtS + busyS, 0);
    },
  );

  test('PAR-15: if both nodes notice the cut together, at least one of them leaves the third node', () => {
    const cluster = resetWhere({ kind: 'ignore' });
    const leaving = cluster.recorded('intentional_disconnect').toSorted();
    const sides = cluster.nodes.map((node) => node.mnesia.runningNodes().join(' '));
    expect([
      { leaving: ['a: intentional_disconnect c'], sides: ['a', 'b c', 'b c'] },
      { leaving: ['b: intentional_disconnect c'], sides: ['a c', 'b', 'a c'] },
      {
        leaving: ['a: intentional_disconnect c', 'b: intentional_disconnect c'],
        sides: ['a', 'b', 'c'],
      },
    ]).toContainEqual({ leaving, sides });
  });

  test('PAR-15, PAR-27, autoheal: nothing is healed while the cut lasts, everything is healed afterwards', () => {
    const cluster = cutWhere({ kind: 'autoheal' });
    cluster.run(30);
    expect(cluster.recorded('autoheal_winner')).toEqual([]);
    expect(cluster.isWhole).toBe(false);
    cluster.heal(['a'], ['b']);
    cluster.run(20);
    expect(cluster.recorded('autoheal_winner')).not.toEqual([]);
    expect(cluster.isWhole).toBe(true);
  });

  test('PAR-14, pause_if_all_down: a node leaves the third node if it sees a listed node, and pauses otherwise', () => {
    const preferred = cutWhere({ kind: 'pause_if_all_down', nodes: ['a', 'b'], recover: 'ignore' });
    expect(preferred.recorded('intentional_disconnect')).toEqual(['a: intentional_disconnect c']);
    expect(preferred.states).toEqual(['running', 'running', 'running']);
    const other = cutWhere({ kind: 'pause_if_all_down', nodes: ['b'], recover: 'ignore' });
    expect(other.recorded('intentional_disconnect')).toEqual([]);
    expect(other.states).toEqual(['stopped', 'running', 'running']);
  });
});

describe('cuts that make no partial partition', () => {
  test('PAR-13: a dead node, a quick restart and a full partition do not count as partial partitions', () => {
    const dead = new TestCluster({ kind: 'pause_minority' });
    dead.node('b').kill();
    dead.run(5);
    const restarted = new TestCluster({ kind: 'pause_minority' });
    restarted.node('b').kill();
    restarted.node('b').start(0);
    restarted.run(5);
    const full = new TestCluster({ kind: 'pause_minority' }, ['a', 'b', 'c'], A_FIRST);
    full.partition(['a'], ['b', 'c']);
    full.run(DETECTED_S + 2);
    for (const cluster of [dead, restarted, full]) {
      expect(cluster.recorded('nodedown').length).toBeGreaterThanOrEqual(2);
      expect(cluster.recorded('partial_partition_detected')).toEqual([]);
    }
    expect(restarted.isWhole).toBe(true);
  });
});
