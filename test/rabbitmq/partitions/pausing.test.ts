// The strategies pause_minority and pause_if_all_down: which nodes pause, for how long, and which messages a pausing
// node must not confirm.
import { describe, expect, test } from 'vitest';
import { pingAll } from '../../../sim/rabbitmq/partitions/alive.ts';
import type { MonitorPort } from '../../../sim/rabbitmq/partitions/port.ts';
import { TestWorld } from '../../world/erlang/world.ts';
import { DETECTED_S, TestCluster } from './world.ts';

const PAUSE_MINORITY = { kind: 'pause_minority' } as const;

test('NET-17: a round of pings takes 7 s for each silent node, even if all connection attempts began together', () => {
  const world = new TestWorld();
  const [a] = ['a', 'b', 'c'].map((name) => world.vm(name));
  world.cut('a', 'b');
  world.cut('a', 'c');
  for (const node of ['b', 'c']) a!.netKernel.ping(node, () => {});
  let overAtS: number | null = null;
  pingAll({ vm: a!, members: () => ['b', 'c'] } as unknown as MonitorPort, () => (overAtS = world.nowS));
  world.runUntil(30);
  expect(overAtS).toBeCloseTo(14, 1);
});

describe('pause_minority', () => {
  test('PAR-6, PAR-7: a node without a majority pauses, and runs again when it sees a majority', () => {
    const cluster = new TestCluster(PAUSE_MINORITY);
    cluster.partition(['a'], ['b', 'c']);
    cluster.run(DETECTED_S);
    expect(cluster.states).toEqual(['stopped', 'running', 'running']);
    expect(cluster.recorded('node_paused')).toEqual(['a: node_paused']);
    cluster.run(10);
    expect(cluster.states).toEqual(['stopped', 'running', 'running']);
    expect(cluster.node('a').vm.isAlive).toBe(true);
    const healedAtS = cluster.world.nowS;
    cluster.heal(['a'], ['b', 'c']);
    cluster.run(9);
    expect(cluster.isWhole).toBe(true);
    expect(cluster.atS('b: rabbit_up a') - healedAtS).toBeLessThan(8.7);
    expect(cluster.recorded('partition_detected')).toEqual([]);
  });

  test('PAR-8: a cut between two nodes pauses both, and both come back together', () => {
    const cluster = new TestCluster(PAUSE_MINORITY, ['a', 'b']);
    cluster.partition(['a'], ['b']);
    cluster.run(DETECTED_S);
    expect(cluster.states).toEqual(['stopped', 'stopped']);
    cluster.heal(['a'], ['b']);
    cluster.run(10);
    expect(cluster.isWhole).toBe(true);
  });

  test('PAR-8: the death of one of two nodes pauses the other until the dead node is back', () => {
    const cluster = new TestCluster(PAUSE_MINORITY, ['a', 'b']);
    cluster.node('b').kill();
    cluster.run(20);
    expect(cluster.states).toEqual(['stopped', 'dead']);
    cluster.node('b').start(0);
    cluster.run(5);
    expect(cluster.isWhole).toBe(true);
  });

  test('PAR-8: a cut between two pairs of nodes pauses all four', () => {
    const cluster = new TestCluster(PAUSE_MINORITY, ['a', 'b', 'c', 'd']);
    cluster.partition(['a', 'b'], ['c', 'd']);
    // A node that has sent a question to a lost node first waits for an attempt to connect to it (t24-two-and-two).
    cluster.run(DETECTED_S + 8);
    expect(new Set(cluster.states)).toEqual(new Set(['stopped']));
    cluster.heal(['a', 'b'], ['c', 'd']);
    cluster.run(10);
    expect(cluster.isWhole).toBe(true);
  });

  test('three nodes that are all cut off pause, and come back as one cluster (t05-pause-minority-three-ways)', () => {
    const cluster = new TestCluster(PAUSE_MINORITY);
    cluster.partition(['a'], ['b'], ['c']);
    cluster.run(DETECTED_S + 1);
    expect(cluster.states).toEqual(['stopped', 'stopped', 'stopped']);
    cluster.heal(['a'], ['b'], ['c']);
    cluster.run(12);
    expect(cluster.isWhole).toBe(true);
  });

  test('PAR-7: two paused nodes that see each other are a majority, even if the third node is dead', () => {
    const cluster = new TestCluster(PAUSE_MINORITY);
    cluster.node('c').kill();
    cluster.run(1);
    cluster.partition(['a'], ['b']);
    cluster.run(DETECTED_S + 1);
    expect(cluster.states).toEqual(['stopped', 'stopped', 'dead']);
    cluster.heal(['a'], ['b']);
    cluster.run(20);
    expect(cluster.states).toEqual(['running', 'running', 'dead']);
  });

  test('PAR-3, PAR-4, CLU-18: stopped applications are no reason to pause', () => {
    const cluster = new TestCluster(PAUSE_MINORITY);
    cluster.node('a').stopApplication();
    cluster.node('b').stopApplication();
    cluster.run(20);
    expect(cluster.states).toEqual(['stopped', 'stopped', 'running']);
    expect(cluster.recorded('rabbit_down')).toContain('c: rabbit_down a');
    expect(cluster.recorded('nodedown', 'node_paused')).toEqual([]);
  });

  test('PAR-4: a node that boots alone does not pause', () => {
    const cluster = new TestCluster(PAUSE_MINORITY);
    for (const node of cluster.nodes) node.kill();
    cluster.run(1);
    cluster.node('b').directory.forceLoad = true;
    cluster.node('b').start(0);
    cluster.run(30);
    expect(cluster.states).toEqual(['dead', 'running', 'dead']);
  });

  test('a cut that no node notices has no effect (t05-blip-shorter-than-tick)', () => {
    const cluster = new TestCluster(PAUSE_MINORITY);
    cluster.partition(['a'], ['b', 'c']);
    cluster.run(3);
    cluster.heal(['a'], ['b', 'c']);
    cluster.run(30);
    expect(cluster.texts).toEqual([]);
    expect(cluster.isWhole).toBe(true);
  });

  test('PAR-10: a node without a majority confirms nothing once its VM has noticed the loss', () => {
    const cluster = new TestCluster(PAUSE_MINORITY);
    const a = cluster.node('a');
    a.stopUs = 5_000_000;
    cluster.partition(['a'], ['b', 'c']);
    while (cluster.recorded('nodedown').filter((text) => text.startsWith('a:')).length < 2) {
      const connected = a.vm.connectedNodes().length;
      expect(a.mayConfirm).toBe(connected > 0);
      cluster.run(0.001);
    }
    expect(a.state).toBe('stopping');
    expect(a.mayConfirm).toBe(false);
    cluster.run(1);
    expect([cluster.node('b').mayConfirm, cluster.node('c').mayConfirm]).toEqual([true, true]);
  });

  test('PAR-6: a node that has booted after a pause can pause again', () => {
    const cluster = new TestCluster(PAUSE_MINORITY);
    cluster.node('a').bootUs = 20_000_000;
    cluster.partition(['a'], ['b', 'c']);
    cluster.run(DETECTED_S + 1);
    cluster.heal(['a'], ['b', 'c']);
    cluster.run(10);
    expect(cluster.node('a').state).toBe('booting');
    // The outside process ends when the application has booted, so the new cut causes a second pause.
    cluster.run(12);
    cluster.partition(['a'], ['b', 'c']);
    cluster.run(DETECTED_S);
    expect(cluster.recorded('node_paused').filter((text) => text.startsWith('a:'))).toHaveLength(2);
    expect(cluster.states).toEqual(['stopped', 'running', 'running']);
  });

  test('HAZ-64: a frozen node that wakes up after detection does not pause (t08-freeze-mirror-pause-minority)', () => {
    const cluster = new TestCluster(PAUSE_MINORITY);
    const { vm } = cluster.node('c');
    vm.freeze();
    // When c wakes up, the other nodes have declared it down and are dialling it.
    cluster.run(14);
    expect(cluster.recorded('nodedown').toSorted()).toEqual([
      'a: nodedown c net_tick_timeout',
      'b: nodedown c net_tick_timeout',
    ]);
    vm.thaw();
    cluster.run(10);
    expect(cluster.recorded('node_paused')).toEqual([]);
    expect(cluster.recorded('nodedown')).toHaveLength(4);
    expect(cluster.recorded('partition_detected')).toContain('c: partition_detected a');
    expect(cluster.states).toEqual(['running', 'running', 'running']);
  });
});

describe('pause_if_all_down', () => {
  const listing = (nodes: string[], recover: 'ignore' | 'autoheal' = 'ignore') =>
    ({ kind: 'pause_if_all_down', nodes, recover }) as const;

  test('PAR-28: a node that sees none of the listed nodes pauses until it sees one', () => {
    const cluster = new TestCluster(listing(['c']));
    cluster.partition(['a', 'b'], ['c']);
    cluster.run(DETECTED_S);
    expect(cluster.states).toEqual(['stopped', 'stopped', 'running']);
    cluster.heal(['a'], ['c']);
    cluster.run(20);
    expect(cluster.states).toEqual(['running', 'stopped', 'running']);
    cluster.heal(['b'], ['c']);
    cluster.run(10);
    expect(cluster.isWhole).toBe(true);
  });

  test('PAR-28: a listed node counts itself, and a list without members pauses no node', () => {
    for (const nodes of [['a', 'b', 'c'], ['elsewhere']]) {
      const cluster = new TestCluster(listing(nodes));
      cluster.partition(['a'], ['b'], ['c']);
      cluster.run(DETECTED_S + 1);
      expect(cluster.states).toEqual(['running', 'running', 'running']);
    }
  });

  test('PAR-30: a node that sees no listed node confirms nothing', () => {
    const cluster = new TestCluster(listing(['c']));
    for (const node of cluster.nodes) node.stopUs = 5_000_000;
    cluster.partition(['a'], ['b', 'c']);
    cluster.run(DETECTED_S);
    expect(cluster.nodes.map((node) => node.mayConfirm)).toEqual([false, true, true]);
  });

  test('PAR-29: if several sides stay up, the recovery mode decides whether they become one cluster again', () => {
    for (const recover of ['ignore', 'autoheal'] as const) {
      const cluster = new TestCluster(listing(['a', 'b'], recover));
      cluster.partition(['a'], ['b', 'c']);
      cluster.run(DETECTED_S);
      expect(cluster.states).toEqual(['running', 'running', 'running']);
      cluster.heal(['a'], ['b', 'c']);
      cluster.run(15);
      expect(cluster.recorded('partition_detected').length).toBeGreaterThan(0);
      expect(cluster.isWhole).toBe(recover === 'autoheal');
      expect(cluster.states).toEqual(['running', 'running', 'running']);
    }
  });
});
