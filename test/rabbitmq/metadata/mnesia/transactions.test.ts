// A transaction takes effect on all running nodes or on none, even if nodes die or fall silent during the transaction
// (CLU-8, CLU-9).
import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { NO_RECORD } from '../../../../sim/kernel/record-values.ts';
import { Recorder, SECOND, TICKTIME_US } from '../../../world/erlang/world.ts';
import { cluster, facts, invariants, type MnesiaNode } from './world.ts';

const DETECTED_S = (1.25 * TICKTIME_US) / SECOND + 0.5;

/** Gives links different latencies, so that messages sent at the same time arrive at different times. */
function uneven(world: ReturnType<typeof cluster>['world'], latenciesUs: readonly number[]): void {
  const names = ['a', 'b', 'c'];
  let next = 0;
  for (const from of names) {
    for (const to of names) {
      if (from === to) continue;
      const medianUs = latenciesUs[next++ % latenciesUs.length]!;
      world.network
        .link(from, to)
        .configure({ latency: { medianUs, p99Us: medianUs }, jitterUs: 0, bandwidthBps: 0, loss: 0 });
    }
  }
}

describe('a transaction', () => {
  test('a transaction sees its own writes and deletes, and changes nothing before it commits', () => {
    const { world, nodes } = cluster(['a']);
    const [a] = nodes as [MnesiaNode];
    a.write(facts, 'old', '1');
    world.runUntil(3);
    const seen: unknown[] = [];
    a.change(['facts'], (transaction) => {
      transaction.write(facts, 'new', '2');
      transaction.delete(facts, 'old');
      seen.push(transaction.read(facts, 'new'), transaction.read(facts, 'old'), transaction.keys(facts));
      seen.push(a.mnesia.read(facts, 'old'));
    });
    world.runUntil(4);
    expect(seen).toEqual(['2', undefined, ['new'], '1']);
    expect(a.content()).toEqual(['facts/new=2']);
  });

  test('a transaction suspends its process by default', () => {
    const { world, nodes } = cluster();
    const [a] = nodes as [MnesiaNode];
    for (const suspends of [true, false]) {
      const worker = new Recorder(a.vm, `worker ${suspends}`);
      a.mnesia.transaction(
        worker,
        { locks: ['facts/sky'], suspends },
        () => {},
        () => worker.deliver({ type: 'done' }),
      );
      worker.deliver({ type: 'mail' });
      world.runUntil(world.nowS + 1);
      const [first, second] = worker.received.map(({ atS }) => atS);
      expect(worker.types().toSorted()).toEqual(['done', 'mail']);
      expect(first === second).toBe(suspends);
    }
  });

  test('CLU-9: a transaction waits for the local disk only if it writes a disc table', () => {
    const { world, nodes } = cluster();
    const [a] = nodes as [MnesiaNode];
    a.vm.disk.setSpeed(() => 500_000, NO_RECORD);
    const ram = a.write(facts, 'sky', 'blue');
    const disc = a.write(invariants, 'speed', '50');
    world.runUntil(4);
    expect(ram()!).toBeLessThan(2.1);
    expect(disc()!).toBeGreaterThan(2.5);
  });

  test('a transaction still commits if its process has died, but sends no answer', () => {
    const { world, nodes } = cluster();
    const [a, b] = nodes as [MnesiaNode, MnesiaNode, MnesiaNode];
    let told = false;
    const worker = new Recorder(a.vm, 'short-lived');
    a.mnesia.transaction(
      worker,
      { locks: ['facts/sky'] },
      (transaction) => transaction.write(facts, 'sky', 'blue'),
      () => (told = true),
    );
    worker.kill();
    world.runUntil(3);
    expect(b.mnesia.read(facts, 'sky')).toBe('blue');
    expect(told).toBe(false);
  });

  test('a transaction raises the version of the tables that it writes, and of no other table', () => {
    const { world, nodes } = cluster();
    const before = nodes.map((node) => [node.mnesia.version(facts), node.mnesia.version(invariants)]);
    nodes[1]!.write(facts, 'sky', 'blue');
    world.runUntil(3);
    nodes.forEach((node, index) => {
      expect(node.mnesia.version(facts)).toBeGreaterThan(before[index]![0]!);
      expect(node.mnesia.version(invariants)).toBe(before[index]![1]);
    });
  });
});

describe('CLU-28: a transaction with many locks', () => {
  const many = (node: MnesiaNode, key: string): (() => number | null) => {
    let doneAtS: number | null = null;
    node.mnesia.transaction(
      node.worker,
      { locks: [`facts/${key}`], suspends: false, lockRounds: 20 },
      (transaction) => transaction.write(facts, key, node.name),
      () => (doneAtS = node.world.nowS),
    );
    return () => doneAtS;
  };

  test('a transaction with twenty locks takes twenty round trips', () => {
    const { world, nodes } = cluster();
    uneven(world, [1_000]);
    const one = nodes[0]!.write(facts, 'sky', 'blue');
    const twenty = many(nodes[0]!, 'sea');
    world.runUntil(3);
    expect(one()!).toBeLessThan(2.01);
    expect(twenty()!).toBeGreaterThan(2.04);
    expect(twenty()!).toBeLessThan(2.06);
  });

  test('a transaction with many locks gives way to an older one, and succeeds afterwards', () => {
    const { world, nodes } = cluster();
    const [a, b, c] = nodes as [MnesiaNode, MnesiaNode, MnesiaNode];
    const first = many(b, 'sky');
    const second = many(a, 'sky');
    const elsewhere = many(c, 'sea');
    world.runUntil(3);
    // Both transactions have the same age. Then the one on the node with the smaller name counts as older.
    expect(second()!).toBeLessThan(first()!);
    expect(elsewhere()!).toBeLessThan(first()!);
    expect(a.mnesia.read(facts, 'sky')).toBe('b');
    expect(a.content()).toEqual(c.content());
  });

  test('a transaction with many locks ends on all surviving nodes, whichever node dies', () => {
    fc.assert(
      fc.property(
        fc.integer({ min: 0, max: 12_000 }),
        fc.constantFrom(0, 1, 2),
        fc.boolean(),
        (atUs, victim, isSilent) => {
          const { world, nodes } = cluster();
          const all = nodes.flatMap((node) => [many(node, 'sky'), node.count('sky'), many(node, node.name)]);
          world.simulation.after(atUs, 0, () => {
            if (isSilent) nodes[victim]!.vm.powerOff();
            else nodes[victim]!.vm.kill();
          });
          world.runUntil(3 + DETECTED_S);
          all.forEach((done, index) => {
            if (Math.floor(index / 3) !== victim) expect(done()).not.toBeNull();
          });
          const left = nodes.filter((_, index) => index !== victim);
          expect(left[0]!.content()).toEqual(left[1]!.content());
        },
      ),
      { numRuns: 60 },
    );
  });
});

describe('when a node dies', () => {
  const momentUs = fc.integer({ min: 0, max: 2_500 });
  const latenciesUs = fc.array(fc.integer({ min: 50, max: 900 }), { minLength: 6, maxLength: 6 });

  test('CLU-8: after the death of a node at any moment, the other nodes agree and their transactions end', () => {
    fc.assert(
      fc.property(momentUs, latenciesUs, fc.constantFrom(0, 1, 2), (atUs, latencies, victim) => {
        const { world, nodes } = cluster();
        uneven(world, latencies);
        const counts = nodes.flatMap((node) => [node.count(), node.count(node.name), node.count()]);
        world.simulation.after(atUs, 0, () => nodes[victim]!.vm.kill());
        world.runUntil(4);
        const left = nodes.filter((_, index) => index !== victim);
        counts.forEach((done, index) => {
          if (Math.floor(index / 3) !== victim) expect(done()).not.toBeNull();
        });
        expect(left[0]!.content()).toEqual(left[1]!.content());
        expect(Number(left[0]!.mnesia.read(facts, 'count'))).toBeGreaterThanOrEqual(4);
        const after = left[0]!.count();
        world.runUntil(5);
        expect(after()).not.toBeNull();
      }),
      { numRuns: 150 },
    );
  });

  test('CLU-9: after a node falls silent at any moment, the other nodes agree and their transactions end', () => {
    fc.assert(
      fc.property(momentUs, latenciesUs, fc.constantFrom(0, 1, 2), (atUs, latencies, victim) => {
        const { world, nodes } = cluster();
        uneven(world, latencies);
        const counts = nodes.map((node) => node.count());
        world.simulation.after(atUs, 0, () => nodes[victim]!.vm.powerOff());
        world.runUntil(2 + DETECTED_S);
        const left = nodes.filter((_, index) => index !== victim);
        counts.forEach((done, index) => {
          if (index !== victim) expect(done()).not.toBeNull();
        });
        expect(left[0]!.content()).toEqual(left[1]!.content());
      }),
      { numRuns: 60 },
    );
  });

  test('after a stop of one Mnesia at any moment, the other nodes agree and their transactions end', () => {
    for (let atUs = 0; atUs <= 1_500; atUs += 100) {
      const { world, nodes } = cluster();
      const [a, b, c] = nodes as [MnesiaNode, MnesiaNode, MnesiaNode];
      const counts = [a.count(), b.count()];
      c.count();
      world.simulation.after(atUs, 0, () => c.stop());
      world.runUntil(3);
      expect(counts.map((done) => done() !== null)).toEqual([true, true]);
      expect(a.content()).toEqual(b.content());
      expect(a.mnesia.runningNodes()).toEqual(['a', 'b']);
    }
  });
});

test('CLU-9: the lock of a silent node is free once the node is declared down', () => {
  const { world, nodes } = cluster();
  const [a, b, c] = nodes as [MnesiaNode, MnesiaNode, MnesiaNode];
  c.count();
  world.simulation.after(250, 0, () => c.vm.freeze());
  world.runUntil(3);
  const waiting = [a.count(), b.count()];
  world.runUntil(2 + TICKTIME_US / SECOND - 0.1);
  expect(waiting.map((done) => done())).toEqual([null, null]);
  world.runUntil(2 + DETECTED_S);
  expect(waiting.every((done) => done() !== null)).toBe(true);
});

test('CLU-9: a single remaining node also frees the lock of a silent node', () => {
  const { world, nodes } = cluster(['a', 'b']);
  const [a, b] = nodes as [MnesiaNode, MnesiaNode];
  b.count();
  world.simulation.after(250, 0, () => b.vm.freeze());
  world.runUntil(3);
  const waiting = a.count();
  world.runUntil(2 + DETECTED_S);
  expect(waiting()).not.toBeNull();
});
