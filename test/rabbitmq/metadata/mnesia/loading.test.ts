// A starting Mnesia never loads an old copy if it can wait for a newer one (CLU-11, CLU-12).
import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { SECOND, TestWorld } from '../../../world/erlang/world.ts';
import { cluster, facts, invariants, MnesiaNode } from './world.ts';

/** Stops the nodes one after another. The remaining nodes log each stop. */
function stopInOrder(world: TestWorld, order: readonly MnesiaNode[]): void {
  order.forEach((node, index) => {
    node.stop();
    world.runUntil(world.nowS + 1);
    order[index + 1]?.write(invariants, 'last seen', order[index + 1]!.name);
    world.runUntil(world.nowS + 1);
  });
}

describe('RAM nodes', () => {
  /** A cluster in which `a` keeps the tables on disk, and `b` and `c` do not. */
  function createRamCluster(): {
    readonly world: TestWorld;
    readonly nodes: readonly [MnesiaNode, MnesiaNode, MnesiaNode];
  } {
    const world = new TestWorld();
    const names = ['a', 'b', 'c'] as const;
    const [a, b, c] = names.map((name) => new MnesiaNode(world, name, names, ['b', 'c'])) as [
      MnesiaNode,
      MnesiaNode,
      MnesiaNode,
    ];
    for (const node of [a, b, c]) node.start();
    world.runUntil(1);
    return { world, nodes: [a, b, c] };
  }

  test('CLU-5: a RAM node that finds no running node does not wait, and gives up', () => {
    const { world, nodes } = createRamCluster();
    const [, b] = nodes;
    stopInOrder(world, nodes);
    b.start();
    world.runUntil(world.nowS + 5);
    expect([b.stoodAlone, b.mnesia.isLoaded]).toEqual([true, false]);
  });

  test('CLU-5, CLU-12: a disc node does not wait for RAM nodes, and all nodes get its older tables', () => {
    const { world, nodes } = createRamCluster();
    const [a, b, c] = nodes;
    a.write(invariants, 'last seen', 'all');
    world.runUntil(world.nowS + 1);
    stopInOrder(world, nodes);
    a.start();
    world.runUntil(world.nowS + 1);
    expect(a.mnesia.isLoaded).toBe(true);
    for (const node of [b, c]) node.start();
    world.runUntil(world.nowS + 1);
    expect(nodes.map((node) => [node.stoodAlone, node.mnesia.read(invariants, 'last seen')])).toEqual(
      nodes.map(() => [false, 'all']),
    );
  });
});

describe('after a full stop', () => {
  test('CLU-12: the node that went down last has the newest tables, and all nodes get them', () => {
    const { world, nodes } = cluster();
    const [a, b, c] = nodes as [MnesiaNode, MnesiaNode, MnesiaNode];
    stopInOrder(world, [a, b, c]);
    a.start();
    b.start();
    world.runUntil(world.nowS + 5);
    c.start();
    world.runUntil(world.nowS + 1);
    for (const node of nodes) expect(node.mnesia.read(invariants, 'last seen')).toBe('c');
  });

  test('CLU-12: the node that stopped last loads at once, although another node already waits', () => {
    const { world, nodes } = cluster();
    const [a, b, c] = nodes as [MnesiaNode, MnesiaNode, MnesiaNode];
    stopInOrder(world, [a, b, c]);
    a.start();
    c.start();
    world.runUntil(world.nowS + 1);
    expect([a.mnesia.isLoaded, c.mnesia.isLoaded]).toEqual([true, true]);
    expect(a.mnesia.read(invariants, 'last seen')).toBe('c');
  });

  test('CLU-12: any order of stopping and starting ends with the tables of the last node everywhere', () => {
    const order = fc.shuffledSubarray([0, 1, 2], { minLength: 3 });
    const delays = fc.array(fc.integer({ min: 0, max: 3_000 }), { minLength: 3, maxLength: 3 });
    fc.assert(
      fc.property(order, order, delays, (stops, starts, delaysUs) => {
        const { world, nodes } = cluster();
        stopInOrder(
          world,
          stops.map((index) => nodes[index]!),
        );
        starts.forEach((index, turn) => {
          nodes[index]!.start();
          world.simulation.run({
            untilUs: world.simulation.nowUs + delaysUs[turn]!,
            maxEvents: 1_000_000,
          });
        });
        world.runUntil(world.nowS + 2);
        const last = nodes[stops[2]!]!.name;
        for (const node of nodes) {
          expect(node.mnesia.runningNodes()).toEqual(['a', 'b', 'c']);
          expect(node.mnesia.read(invariants, 'last seen')).toBe(last);
        }
      }),
      { numRuns: 60 },
    );
  });

  test('CLU-12: after a kill of all nodes, all wait for all, then the smallest name loads first', () => {
    const { world, nodes } = cluster();
    nodes[0]!.write(invariants, 'speed', '50');
    world.runUntil(3);
    for (const node of nodes) node.vm.kill();
    world.runUntil(4);
    nodes[1]!.start();
    nodes[2]!.start();
    world.runUntil(30);
    expect([nodes[1]!.loadedAtS, nodes[2]!.loadedAtS]).toEqual([null, null]);
    nodes[0]!.start();
    world.runUntil(31);
    expect(nodes.map((node) => node.mnesia.read(invariants, 'speed'))).toEqual(['50', '50', '50']);
    expect(nodes[0]!.loadedAtS!).toBeLessThan(nodes[1]!.loadedAtS!);
  });

  test('CLU-12: a waiting node does not trust its old tables when a newer node dies before it has loaded', () => {
    const { world, nodes } = cluster();
    const [a, b, c] = nodes as [MnesiaNode, MnesiaNode, MnesiaNode];
    stopInOrder(world, [a, b, c]);
    for (const node of nodes) node.vm.kill();
    world.cut('b', 'c');
    a.start();
    b.start();
    world.runUntil(20);
    // c reaches a, but is still trying to reach b when c dies again.
    c.start();
    world.runUntil(22);
    c.vm.kill();
    b.vm.kill();
    world.runUntil(60);
    expect(a.loadedAtS).toBeNull();
    expect(a.mnesia.read(invariants, 'last seen')).toBeUndefined();
  });

  test('PAR-9: when all sides have paused, one node defines the metadata and all nodes agree', () => {
    const { world, nodes } = cluster();
    const [a, b, c] = nodes as [MnesiaNode, MnesiaNode, MnesiaNode];
    for (const [one, other] of [
      ['a', 'b'],
      ['a', 'c'],
      ['b', 'c'],
    ] as const)
      world.cut(one, other);
    world.runUntil(15);
    for (const node of nodes) node.write(invariants, 'alone', node.name);
    world.runUntil(16);
    for (const node of nodes) node.stop();
    for (const [one, other] of [
      ['a', 'b'],
      ['a', 'c'],
      ['b', 'c'],
    ] as const)
      world.heal(one, other);
    world.runUntil(30);
    for (const node of [b, c, a]) node.start();
    world.runUntil(32);
    expect(new Set(nodes.map((node) => node.mnesia.read(invariants, 'alone'))).size).toBe(1);
    for (const node of nodes) expect(node.mnesia.runningNodes()).toEqual(['a', 'b', 'c']);
  });
});

describe('while other nodes run', () => {
  test('CLU-11: a node whose source dies during the load copies from the next node', () => {
    for (const delayUs of [100, 300, 500, 700, 900, 1_100, 1_300, 1_500]) {
      const { world, nodes } = cluster();
      const [a, b, c] = nodes as [MnesiaNode, MnesiaNode, MnesiaNode];
      a.write(invariants, 'speed', '50');
      c.stop();
      world.runUntil(4);
      c.start();
      world.simulation.run({ untilUs: 4 * SECOND + delayUs, maxEvents: 100_000 });
      a.vm.kill();
      world.runUntil(6);
      expect(c.mnesia.runningNodes()).toEqual(['b', 'c']);
      expect(b.mnesia.runningNodes()).toEqual(['b', 'c']);
      expect(c.mnesia.read(invariants, 'speed')).toBe('50');
    }
  });

  test('CLU-11: two nodes that load from a third node form one cluster, although they find each other later', () => {
    const { world, nodes } = cluster();
    const [a, b, c] = nodes as [MnesiaNode, MnesiaNode, MnesiaNode];
    a.stop();
    b.stop();
    world.runUntil(3);
    // The connection between a and b is silent while they ask each other. Both wait for its end.
    world.cut('a', 'b');
    a.start();
    b.start();
    world.runUntil(5);
    world.heal('a', 'b');
    a.vm.netKernel.disconnect('b', 'connection_closed');
    b.vm.netKernel.disconnect('a', 'connection_closed');
    world.runUntil(8);
    for (const node of [a, b, c]) expect(node.mnesia.runningNodes()).toEqual(['a', 'b', 'c']);
  });

  test('CLU-10: two sides share new writes after a third node has started between them, but keep their differences', () => {
    const { world, nodes } = cluster();
    const [a, b, c] = nodes as [MnesiaNode, MnesiaNode, MnesiaNode];
    c.stop();
    world.runUntil(3);
    a.vm.netKernel.disconnect('b', 'connection_closed');
    world.runUntil(5);
    expect([a, b].map((node) => node.mnesia.runningNodes())).toEqual([['a'], ['b']]);
    a.write(facts, 'side', 'of a');
    b.write(facts, 'side', 'of b');
    world.runUntil(6);
    expect([a, b].map((node) => node.mnesia.runningNodes())).toEqual([['a'], ['b']]);
    c.start();
    world.runUntil(9);
    for (const node of nodes) expect(node.mnesia.runningNodes()).toEqual(['a', 'b', 'c']);
    expect([a, b].map((node) => node.mnesia.read(facts, 'side'))).toEqual(['of a', 'of b']);
    expect(['of a', 'of b']).toContain(c.mnesia.read(facts, 'side'));
    a.write(invariants, 'later', 'for all');
    world.runUntil(10);
    expect(nodes.map((node) => node.mnesia.read(invariants, 'later'))).toEqual([
      'for all',
      'for all',
      'for all',
    ]);
    b.stop();
    world.runUntil(13);
    expect(a.mnesia.runningNodes()).toEqual(['a', 'c']);
  });

  test('CLU-11: a node that loads its tables misses no change, whenever it starts', () => {
    const gaps = fc.array(fc.integer({ min: 1, max: 400 }), { minLength: 10, maxLength: 40 });
    const starts = fc.tuple(fc.integer({ min: 0, max: 6_000 }), fc.integer({ min: 0, max: 6_000 }));
    fc.assert(
      fc.property(gaps, starts, fc.constantFrom(0, 1, 2), (gapsUs, startsUs, staying) => {
        const { world, nodes } = cluster();
        const stayer = nodes[staying]!;
        const comers = nodes.filter((node) => node !== stayer);
        for (const node of comers) node.stop();
        world.runUntil(3);
        comers.forEach((node, index) => world.simulation.after(startsUs[index]!, 3, () => node.start()));
        let atUs = 0;
        const counts: (() => number | null)[] = [];
        for (const gapUs of gapsUs) {
          atUs += gapUs;
          world.simulation.after(atUs, 3, () => counts.push(stayer.count()));
        }
        world.runUntil(5);
        expect(counts.every((done) => done() !== null)).toBe(true);
        for (const node of nodes) expect(node.mnesia.read(facts, 'count')).toBe(String(gapsUs.length));
      }),
      { numRuns: 60 },
    );
  });
});
