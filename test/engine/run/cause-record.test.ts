// While a step of `chaos` takes effect, its number is the simulation's current cause. Records of its effects can then
// name the step.
import { describe, expect, test } from 'vitest';
import { Simulation } from '../../../sim/kernel/virtual-clock.ts';
import type { RecordNumber } from '../../../sim/kernel/record-values.ts';
import { Network, PERFECT_LINK } from '../../../sim/world/network/network.ts';
import { LinkFaults } from '../../../sim/engine/run/link-faults.ts';
import { runOn } from './fake-cluster.ts';

test("the cause of a fault's effects is its number in the journal, also when the fault ends by itself", () => {
  const told: number[] = [];
  const clock: Simulation[] = [];
  const note = (): void => void told.push(clock[0]!.because);
  const { of } = runOn(
    `
name: because
description: Three steps.
nodes: [rabbit1, rabbit2]
chaos:
  - { at: 1s, cut: [rabbit1, rabbit2], for: 1s }
  - { at: 2s, freeze: rabbit1, for: 2s }
  - { at: 5s, kill: rabbit2 }
`,
    {
      host: { freeze: note, unfreeze: note, kill: note },
      prepare: (simulation) => void clock.push(simulation),
    },
  );
  const [, frozen, killed] = of('fault_began').map(({ fault }) => fault);
  expect(told).toEqual([frozen, frozen, killed]);
  expect(clock[0]!.because).toBe(0);
});

describe('the cause of a changed link', () => {
  const between = [['a', 'b']] as const;
  const setUp = () => {
    const network = new Network(new Simulation({ seed: 'because' }), () => PERFECT_LINK);
    return { link: network.link('a', 'b'), links: new LinkFaults(network, () => PERFECT_LINK) };
  };
  const step = (record: number) => ({ because: record as RecordNumber, ended: () => {} });

  test('a cut link has the earliest cut that still lasts as its cause', () => {
    const { link, links } = setUp();
    const first = links.cut(between, step(3));
    links.cut(between, step(4));
    expect(link.because).toBe(3);
    first.end();
    expect(link.because).toBe(4);
  });

  test('a link has its degradation as cause after a cut has ended, and no cause when it is healthy again', () => {
    const { link, links } = setUp();
    const lossy = links.degrade(
      [
        ['a', 'b'],
        ['b', 'a'],
      ],
      { loss: 0.5 },
      step(1),
    );
    const cut = links.cut(between, step(2));
    expect(link.because).toBe(2);
    cut.end();
    expect(link.because).toBe(1);
    lossy.end();
    expect(link.because).toBe(0);
  });
});
