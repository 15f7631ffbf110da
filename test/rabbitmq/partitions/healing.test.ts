// Autoheal from the repair of the network to a single cluster, with its waits and its aborts.
import { describe, expect, test } from 'vitest';
import { selectEvents, simulateResult } from '../../language/one-run.ts';
import { DETECTED_S, TestCluster } from './world.ts';

const AUTOHEAL = { kind: 'autoheal' } as const;

/** A cluster that was cut until all nodes had noticed, and is connected again. */
function healed(
  sides: string[][],
  prepare: (cluster: TestCluster) => void = () => {},
  names?: string[],
): TestCluster {
  const cluster = new TestCluster(AUTOHEAL, names);
  prepare(cluster);
  cluster.partition(...sides);
  cluster.run(DETECTED_S);
  expect(new Set(cluster.states)).toEqual(new Set(['running']));
  cluster.heal(...sides);
  return cluster;
}

/** Runs until a node has written this text to the journal. */
function runUntil(cluster: TestCluster, text: string): void {
  for (let steps = 0; !cluster.texts.some((line) => line.startsWith(text)); steps++) {
    if (steps > 20_000) throw new Error(`never: ${text}\n${cluster.texts.join('\n')}`);
    cluster.run(0.001);
  }
}

const restarted = (cluster: TestCluster): string[] =>
  [...new Set(cluster.recorded('node_restarting').map((text) => text[0]!))].toSorted();

describe('autoheal', () => {
  test('PAR-17, PAR-20: autoheal waits for the end of the partition, then restarts the smaller side', () => {
    const cluster = healed([['a'], ['b', 'c']]);
    cluster.run(15);
    expect(restarted(cluster)).toContain('a');
    expect(cluster.isWhole).toBe(true);
  });

  test('PAR-19: autoheal decides with the partitions known so far, and again with the rest (t05-autoheal-minority-master)', () => {
    const cluster = healed([['a'], ['b', 'c']]);
    cluster.run(15);
    // The leader has heard of only one of its two partitions, as in four of five recorded runs.
    expect(cluster.recorded('autoheal_winner')).toEqual([
      'a: autoheal_winner a b [a c] [b]',
      'a: autoheal_winner b a [a] [b c]',
      'a: autoheal_winner b a [b c] [a]',
    ]);
    expect(cluster.recorded('autoheal_finished')).toHaveLength(2);
  });

  test('PAR-2, PAR-23: a dropped decision restarts its loser a minute later (t25-autoheal-restarts-for-ever)', () => {
    const cluster = healed([['a'], ['b', 'c']]);
    cluster.run(15);
    // The node that did not restart still lists "a" when "a" comes back, and asks for a third decision.
    expect(cluster.nodes.map(({ partitions }) => partitions)).toEqual([[], [], ['a']]);
    expect(cluster.recorded('autoheal_aborted')).toEqual(['b: autoheal_aborted a down']);
    expect(cluster.recorded('node_restarting')).toEqual(['b: node_restarting a', 'a: node_restarting b']);
    cluster.run(55);
    expect(cluster.recorded('node_restarting').slice(2)).toEqual(['a: node_restarting b']);
  });

  test('PAR-21: the side with more client connections wins, however small', () => {
    const cluster = healed([['a'], ['b', 'c']], ({ nodes }) => (nodes[0]!.connections = 1));
    cluster.run(15);
    expect(cluster.recorded('autoheal_winner')[0]).toContain('autoheal_winner a');
    expect(restarted(cluster).length).toBeGreaterThan(0);
    expect(restarted(cluster)).not.toContain('a');
  });

  test('PAR-20: of two nodes with equal connections, the greater name wins (t06-two-nodes-autoheal)', () => {
    const cluster = healed([['a'], ['b']], undefined, ['a', 'b']);
    cluster.run(15);
    expect(cluster.recorded('autoheal_winner')[0]).toBe('a: autoheal_winner b a [a] [b]');
    expect(restarted(cluster)).toEqual(['a']);
    expect(cluster.isWhole).toBe(true);
  });

  test('PAR-22: a leader that restarted as a loser can lead again', () => {
    const cluster = healed([['a'], ['b']], undefined, ['a', 'b']);
    cluster.run(15);
    expect(cluster.recorded('autoheal_finished')).toContain('a: autoheal_finished');
    cluster.partition(['a'], ['b']);
    cluster.run(DETECTED_S);
    cluster.heal(['a'], ['b']);
    cluster.run(15);
    expect(cluster.recorded('node_restarting')).toEqual(['a: node_restarting b', 'a: node_restarting b']);
    expect(cluster.isWhole).toBe(true);
  });

  test('PAR-23: losers start together, when the last of them has stopped', () => {
    const cluster = healed([['a', 'b'], ['c']], ({ nodes }) => {
      nodes[2]!.connections = 9;
      nodes[0]!.stopUs = 4_000_000;
    });
    runUntil(cluster, 'a: node_restarting');
    cluster.run(3);
    expect(restarted(cluster)).toEqual(['a', 'b']);
    expect(cluster.states).toEqual(['stopping', 'stopped', 'running']);
    cluster.run(1.2);
    expect(cluster.states).toEqual(['booting', 'booting', 'running']);
    cluster.run(5);
    expect(cluster.isWhole).toBe(true);
  });

  test('PAR-23, PAR-24: a loser waits at most a minute for another loser that does not stop', () => {
    const cluster = healed([['a', 'b'], ['c']], ({ nodes }) => {
      nodes[2]!.connections = 9;
      nodes[0]!.stopUs = 100_000_000;
    });
    runUntil(cluster, 'b: node_restarting');
    cluster.run(59);
    expect(cluster.states).toEqual(['stopping', 'stopped', 'running']);
    cluster.run(3);
    expect(cluster.states).toEqual(['stopping', 'running', 'running']);
    // After all applications have stopped, the winner waits until Mnesia stops on b, which runs again, and sends b a
    // reminder.
    cluster.run(50);
    expect(cluster.states).toEqual(['stopped', 'running', 'running']);
    cluster.run(60);
    expect(cluster.recorded('node_restarting').filter((text) => text.startsWith('b:'))).toHaveLength(2);
    cluster.run(10);
    expect(cluster.isWhole).toBe(true);
  });

  test('PAR-24: a loser whose winner dies starts at once', () => {
    const cluster = healed([['a', 'b'], ['c']], ({ nodes }) => {
      nodes[2]!.connections = 9;
      nodes[0]!.stopUs = 8_000_000;
    });
    runUntil(cluster, 'b: node_restarting');
    cluster.run(1);
    cluster.node('c').kill();
    cluster.run(0.1);
    expect(cluster.node('b').state).toBe('booting');
    cluster.run(20);
    cluster.node('c').start(0);
    cluster.run(10);
    expect(cluster.states).toEqual(['running', 'running', 'running']);
  });

  test('PAR-25: autoheal is aborted if a loser dies before the others have stopped, and these start again', () => {
    const cluster = healed([['a', 'b'], ['c']], ({ nodes }) => {
      nodes[2]!.connections = 9;
      nodes[0]!.stopUs = 8_000_000;
      nodes[1]!.stopUs = 8_000_000;
    });
    runUntil(cluster, 'a: node_restarting');
    cluster.run(1);
    cluster.node('a').kill();
    cluster.run(0.5);
    expect(cluster.recorded('autoheal_aborted')).toContain('c: autoheal_aborted a down');
    cluster.run(7);
    expect(cluster.node('b').state).toBe('booting');
    cluster.run(5);
    expect(cluster.node('b').mnesia.runningNodes()).toEqual(['b', 'c']);
  });

  test('PAR-23: a loser that dies after the others have stopped does not abort autoheal', () => {
    const cluster = healed([['a', 'b'], ['c']], ({ nodes }) => {
      nodes[2]!.connections = 9;
      nodes[0]!.stopUs = 8_000_000;
    });
    runUntil(cluster, 'a: node_restarting');
    cluster.run(1);
    cluster.node('a').kill();
    cluster.run(0.5);
    expect(cluster.recorded('autoheal_aborted')).toEqual([]);
    expect(cluster.node('b').state).toBe('booting');
  });

  test('PAR-16, PAR-19, PAR-27: autoheal decides nothing before all nodes see each other', () => {
    const cluster = new TestCluster(AUTOHEAL);
    cluster.partition(['a'], ['b'], ['c']);
    cluster.run(DETECTED_S);
    cluster.heal(['a'], ['b']);
    cluster.run(15);
    expect(cluster.recorded('partition_detected')).not.toEqual([]);
    expect(cluster.recorded('autoheal_requested', 'autoheal_winner')).toEqual([]);
    cluster.heal(['a'], ['c']);
    cluster.run(15);
    // a sees all nodes and asks itself for a decision. b and c do not see each other.
    expect(cluster.recorded('autoheal_requested')).not.toEqual([]);
    expect(cluster.recorded('autoheal_denied')[0]).toContain('remote nodes disconnected');
    expect(cluster.recorded('autoheal_winner')).toEqual([]);
    cluster.heal(['b'], ['c']);
    cluster.run(20);
    expect(cluster.isWhole).toBe(true);
  });

  test('PAR-2: a partitioned node lists the nodes of the other side until the cluster is whole again', () => {
    const cluster = new TestCluster({ kind: 'ignore' });
    cluster.partition(['a'], ['b', 'c']);
    cluster.run(DETECTED_S);
    expect(cluster.nodes.map((node) => node.partitions)).toEqual([[], [], []]);
    cluster.heal(['a'], ['b', 'c']);
    cluster.run(9);
    expect(cluster.nodes.map((node) => node.partitions)).toEqual([['b', 'c'], ['a'], ['a']]);
    const a = cluster.node('a');
    a.stopApplication(() => a.startApplication());
    cluster.run(5);
    expect(cluster.isWhole).toBe(true);
  });

  test('PAR-24: a woken node restarts although its winner does not list it as a partition, and waits a minute (t08)', () => {
    const clusters = ['1', '2', '3', '4', '5', '6'].map((seed) => {
      const cluster = new TestCluster(AUTOHEAL, undefined, undefined, seed);
      const { vm } = cluster.node('a');
      vm.freeze();
      cluster.run(14);
      vm.thaw();
      cluster.run(30);
      return cluster;
    });
    // Whether a peer lists the woken node is a race (CLU-10).
    const unlisted = clusters.filter((cluster) =>
      cluster.recorded('partition_detected').every((text) => text.startsWith('a:')),
    );
    expect(unlisted).not.toEqual([]);
    for (const cluster of unlisted) {
      expect(restarted(cluster)).toEqual(['a']);
      expect(cluster.states).toEqual(['stopped', 'running', 'running']);
      cluster.run(40);
      expect(cluster.isWhole).toBe(true);
    }
  });
});

test('CLU-10: no node reports a partition with a node that died behind a cut and boots after it (t24-partition-then-kill)', () => {
  const result = simulateResult(`nodes: [rabbit1, rabbit2, rabbit3]
net_ticktime: 5s
cluster_partition_handling: pause_minority
chaos:
  - { at: 1s, partition: [[rabbit1], [rabbit2, rabbit3]], for: 20s }
  - { at: 13s, kill: rabbit2 }
  - { at: 30s, start: rabbit2 }
settle: 15s
`);
  expect(selectEvents(result, 'partition_detected')).toEqual([]);
  expect(result.running['rabbit1']?.toSorted()).toEqual(['rabbit1', 'rabbit2', 'rabbit3']);
});

test('CLU-17: the nodedown of a killed node waits until an older silent node is declared down (t24-quorum-without-majority)', () => {
  const result = simulateResult(`nodes: [rabbit1, rabbit2, rabbit3]
net_ticktime: 5s
chaos: [{ at: 1s, power_off: rabbit2 }, { at: 2s, kill: rabbit3 }]
settle: 10s
`);
  const times = (event: string) =>
    selectEvents(result, event).map(({ time, peer }) => [peer, Math.floor(time)]);
  expect(times('rabbit_down')[0]).toEqual(['rabbit3', 2]);
  const [first, second] = times('nodedown');
  expect([first![0], second![0]]).toEqual(['rabbit3', 'rabbit2']);
  expect(first![1]).toBeGreaterThanOrEqual(6);
});

test('PAR-42: a node whose monitor has crashed no longer reports its partition, and keeps running', () => {
  const cluster = new TestCluster({ kind: 'ignore' });
  cluster.partition(['a'], ['b', 'c']);
  cluster.run(DETECTED_S);
  cluster.heal(['a'], ['b', 'c']);
  cluster.run(15);
  const node = cluster.node('a');
  expect(node.partitions).toEqual(['b', 'c']);
  node.monitor!.crashAndRestart();
  cluster.run(5);
  expect(node.monitor!.alive).toBe(true);
  expect(cluster.nodes.map(({ partitions }) => partitions)).toEqual([[], ['a'], ['a']]);
});
