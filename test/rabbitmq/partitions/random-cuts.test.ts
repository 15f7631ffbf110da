// After any sequence of cuts and heals, all nodes run again once the network has been whole for long enough. There is
// one exception: a node that looked for its tables while it reached no other node never gets them (CLU-13),
// and its application has to be started by hand.
import fc from 'fast-check';
import { expect, test } from 'vitest';
import type { PartitionHandling } from '../../../sim/rabbitmq/partitions/port.ts';
import { TestCluster } from './world.ts';

const NAMES = ['a', 'b', 'c'];
const PAIRS = [
  ['a', 'b'],
  ['a', 'c'],
  ['b', 'c'],
] as const;

const step = fc.record({
  pair: fc.integer({ min: 0, max: 2 }),
  deed: fc.constantFrom('cut', 'cut', 'heal', 'reset', 'freeze', 'thaw'),
  waitMs: fc.oneof(fc.integer({ min: 0, max: 300 }), fc.integer({ min: 0, max: 14_000 })),
});
const phases = fc.array(fc.integer({ min: 0, max: 1_999 }), { minLength: 3, maxLength: 3 });

/** Plays the steps, repairs everything and waits. Then starts applications whose boot has failed, and waits again. */
function play(
  handling: PartitionHandling,
  steps: readonly { pair: number; deed: string; waitMs: number }[],
  phasesMs: readonly number[],
): TestCluster {
  const cluster = new TestCluster(
    handling,
    NAMES,
    phasesMs.map((ms) => ms / 1_000),
  );
  const isCut = PAIRS.map(() => false);
  const set = (pair: number, cut: boolean): void => {
    if (isCut[pair] === cut) return;
    isCut[pair] = cut;
    const [one, other] = PAIRS[pair]!;
    if (cut) cluster.world.cut(one, other);
    else cluster.world.heal(one, other);
  };
  for (const { pair, deed, waitMs } of steps) {
    const [one, other] = PAIRS[pair]!;
    if (deed === 'freeze') cluster.node(one).vm.freeze();
    else if (deed === 'thaw') cluster.node(one).vm.thaw();
    else if (deed === 'reset') {
      cluster.node(one).vm.netKernel.disconnect(other, 'connection_closed');
      cluster.node(other).vm.netKernel.disconnect(one, 'connection_closed');
    } else set(pair, deed === 'cut');
    cluster.run(waitMs / 1_000);
  }
  PAIRS.forEach((_, pair) => set(pair, false));
  for (const node of cluster.nodes) node.vm.thaw();
  cluster.run(400);
  for (const node of cluster.nodes) if (node.state === 'stopped') node.startApplication();
  cluster.run(20);
  // Autoheal may restart a node every minute (HAZ-78), and one such restart may be under way.
  if (cluster.states.some((state) => state !== 'running')) cluster.run(5);
  return cluster;
}

// The test does not expect all nodes to be connected in the end. If two nodes booted while they could not reach each
// other, their monitors never saw each other go, so they ping nobody (NET-17).
test.each([
  { kind: 'pause_minority' },
  { kind: 'autoheal' },
  { kind: 'ignore' },
  { kind: 'pause_if_all_down', nodes: ['a'], recover: 'ignore' },
  { kind: 'pause_if_all_down', nodes: ['a', 'b'], recover: 'autoheal' },
] as PartitionHandling[])(
  'all nodes run with their tables some time after random cuts: $kind',
  (handling) => {
    fc.assert(
      fc.property(fc.array(step, { minLength: 1, maxLength: 10 }), phases, (steps, phasesMs) => {
        const cluster = play(handling, steps, phasesMs);
        expect(cluster.states).toEqual(['running', 'running', 'running']);
        for (const node of cluster.nodes) expect(node.mnesia.isLoaded).toBe(true);
      }),
      { numRuns: 40 },
    );
  },
);

test('pause_minority: a cluster is whole again after each node was cut off and noticed it', () => {
  const isolation = fc.tuple(fc.constantFrom(...NAMES), fc.integer({ min: 11_000, max: 30_000 }));
  fc.assert(
    fc.property(fc.array(isolation, { minLength: 1, maxLength: 4 }), phases, (isolations, phasesMs) => {
      const cluster = new TestCluster(
        { kind: 'pause_minority' },
        NAMES,
        phasesMs.map((ms) => ms / 1_000),
      );
      for (const [lonely, lengthMs] of isolations) {
        const sides = [[lonely], NAMES.filter((name) => name !== lonely)];
        cluster.partition(...sides);
        cluster.run(lengthMs / 1_000);
        cluster.heal(...sides);
        cluster.run(12);
        expect(cluster.isWhole).toBe(true);
      }
    }),
    { numRuns: 40 },
  );
});

test('all nodes run again after a node was frozen during its boot', () => {
  const steps = [
    { pair: 2, deed: 'cut', waitMs: 0 },
    { pair: 1, deed: 'cut', waitMs: 0 },
    { pair: 0, deed: 'reset', waitMs: 10_854 },
    { pair: 0, deed: 'reset', waitMs: 5_750 },
    { pair: 0, deed: 'freeze', waitMs: 9_397 },
  ];
  const cluster = play({ kind: 'pause_minority' }, steps, [0, 0, 0]);
  expect(cluster.states).toEqual(['running', 'running', 'running']);
});
