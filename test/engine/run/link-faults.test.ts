import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import type { RecordNumber } from '../../../sim/kernel/record-values.ts';
import { Simulation } from '../../../sim/kernel/virtual-clock.ts';
import { Network, PERFECT_LINK } from '../../../sim/world/network/network.ts';
import { LinkFaults } from '../../../sim/engine/run/link-faults.ts';
import type { DirectedLink, Lasting, Step } from '../../../sim/scenario/chaos/target.ts';

const bothWays = (a: string, b: string): [DirectedLink, DirectedLink] => [
  [a, b],
  [b, a],
];

function setUp() {
  const network = new Network(new Simulation({ seed: 'links' }), () => PERFECT_LINK);
  const links = new LinkFaults(network, () => PERFECT_LINK);
  const ended: string[] = [];
  return {
    network,
    links,
    ended,
    note: (name: string): Step => ({ because: 1 as RecordNumber, ended: () => void ended.push(name) }),
  };
}

describe('overlapping cuts of one link', () => {
  test('overlapping cuts of one link end with the last of them', () => {
    const { network, links, ended, note } = setUp();
    const first = links.cut(bothWays('a', 'b'), note('first'));
    const second = links.cut([['a', 'b']], note('second'));
    first.end();
    expect(network.link('a', 'b').isCut).toBe(true);
    expect(network.link('b', 'a').isCut).toBe(false);
    first.end();
    second.end();
    expect(network.link('a', 'b').isCut).toBe(false);
    expect(ended).toEqual(['first', 'second']);
  });
});

describe('a heal', () => {
  test('heal: all ends cuts, cut clients and degradations', () => {
    const { network, links, ended, note } = setUp();
    links.addClient('client-shop');
    links.cut(bothWays('a', 'b'), note('cut'));
    links.cutClients(['a'], note('clients'));
    links.degrade(bothWays('a', 'c'), { loss: 0.5, latency: { kind: 'fixed', us: 9_000 } }, note('delay'));
    expect(network.link('a', 'c').transmitUs(1)).toBe(9_000);
    links.heal(null);
    expect(network.link('a', 'b').isCut || network.link('client-shop', 'a').isCut).toBe(false);
    expect(network.link('a', 'c').transmitUs(1)).toBe(100);
    expect(ended).toEqual(['cut', 'clients', 'delay']);
  });

  test('a heal of single links ends a partition with its last link', () => {
    const { network, links, ended, note } = setUp();
    links.cut([...bothWays('a', 'b'), ...bothWays('a', 'c')], note('partition'));
    links.heal([['b', 'a']]);
    expect(network.link('a', 'b').isCut).toBe(false);
    expect(network.link('a', 'c').isCut).toBe(true);
    expect(ended).toEqual([]);
    links.heal([['c', 'a']]);
    expect(ended).toEqual(['partition']);
  });
});

describe('cut clients', () => {
  test('cut_clients includes clients that connect later, and its end restores their links', () => {
    const { network, links, note } = setUp();
    const fault = links.cutClients(['a'], note('clients'));
    links.addClient('client-late');
    expect(network.link('client-late', 'a').isCut && network.link('a', 'client-late').isCut).toBe(true);
    fault.end();
    expect(network.link('client-late', 'a').isCut).toBe(false);
  });
});

test('no fault leaves a trace on a link, whatever the order of faults and heals', () => {
  const step = fc.record({
    kind: fc.constantFrom('cut', 'degrade', 'clients', 'end', 'heal'),
    pick: fc.nat(20),
  });
  fc.assert(
    fc.property(fc.array(step, { maxLength: 40 }), (steps) => {
      const { network, links } = setUp();
      links.addClient('client-x');
      const pairs: DirectedLink[] = [
        ['a', 'b'],
        ['a', 'c'],
        ['b', 'c'],
      ];
      const faults: Lasting[] = [];
      let ended = 0;
      const note = { because: 1 as RecordNumber, ended: () => void (ended += 1) };
      for (const { kind, pick } of steps) {
        const pair = pairs[pick % 3]!;
        if (kind === 'cut') faults.push(links.cut(bothWays(...pair), note));
        else if (kind === 'degrade') faults.push(links.degrade(bothWays(...pair), { loss: 0.1 }, note));
        else if (kind === 'clients') faults.push(links.cutClients(['a'], note));
        else if (kind === 'heal') links.heal([pair]);
        else if (faults.length > 0) faults[pick % faults.length]!.end();
      }
      links.heal(null);
      expect(ended).toBe(faults.length);
      for (const link of network.allLinks()) {
        expect(link.isCut).toBe(false);
        expect(link.dropsPacket()).toBe(false);
      }
    }),
    { numRuns: 100 },
  );
});
