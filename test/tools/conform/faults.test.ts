// Faults become rules for the packet filter and for traffic control. They end as the scenario language says.

import { describe, expect, test } from 'vitest';
import { assignAddresses, formatHostsFile } from '../../../sim/tools/conform/addresses.ts';
import { listBothDirections, PacketFilter } from '../../../sim/tools/conform/packet-filter.ts';
import { buildShapingCommands, listLimitedLinks } from '../../../sim/tools/conform/shaping.ts';
import { createLinkLookup } from '../../../sim/engine/run/topology.ts';
import { scenarioWith } from './scenario.ts';

const partition = [...listBothDirections('n1', 'n2'), ...listBothDirections('n1', 'n3')];

const dropsIn = (filter: PacketFilter): readonly string[] =>
  filter
    .rules()
    .split('\n')
    .map((line) => line.trim())
    .filter((line) => line.endsWith('drop'));

describe('cuts in the packet filter', () => {
  test('a partition cuts all links between its sides in both directions, and no link within a side', () => {
    const filter = new PacketFilter();
    filter.add(partition, { kind: 'cut' });
    const pairs = dropsIn(filter).map((line) =>
      line.replaceAll(/iifname|oifname|ether type ip drop|["\s]/g, ''),
    );
    expect(pairs).toEqual(['n1n2', 'n2n1', 'n1n3', 'n3n1']);
  });

  test('a heal leaves the packet loss that a link has without faults', () => {
    const filter = new PacketFilter();
    filter.add([{ from: 'n1', to: 'n2' }], { kind: 'loss', share: 0.1, isPermanent: true });
    filter.add([{ from: 'n2', to: 'n1' }], { kind: 'loss', share: 0.2 });
    filter.heal(null);
    expect(dropsIn(filter)).toEqual([expect.stringMatching(/^iifname "n1" oifname "n2" .* < 1000 drop$/)]);
  });

  test('a new set of cuts replaces the old set at once', () => {
    expect(new PacketFilter().rules().split('\n').slice(0, 2)).toEqual([
      'add table bridge faults',
      'delete table bridge faults',
    ]);
  });

  test('a cut drops only IP packets, and a dead host drops all packets', () => {
    const filter = new PacketFilter();
    filter.add([{ from: 'n1', to: 'n2' }], { kind: 'cut' });
    filter.add(listBothDirections('n3', '*'), { kind: 'dead' });
    expect(dropsIn(filter)).toEqual([
      'iifname "n1" oifname "n2" ether type ip drop',
      'iifname "n3" drop',
      'oifname "n3" drop',
    ]);
  });

  test('overlapping cuts of one link end with the last cut', () => {
    const filter = new PacketFilter();
    const first = filter.add(listBothDirections('n1', 'n2'), { kind: 'cut' });
    const second = filter.add(listBothDirections('n1', 'n2'), { kind: 'cut' });
    filter.end(first);
    expect(dropsIn(filter)).toHaveLength(2);
    filter.end(second);
    expect(dropsIn(filter)).toEqual([]);
  });

  test('a heal ends the cuts of one pair or of all pairs, but does not revive a dead host', () => {
    const filter = new PacketFilter();
    filter.add(partition, { kind: 'cut' });
    filter.add(listBothDirections('n3', '*'), { kind: 'dead' });
    filter.heal([['n2', 'n1']]);
    expect(dropsIn(filter)).toHaveLength(4);
    filter.heal(null);
    expect(dropsIn(filter)).toEqual(['iifname "n3" drop', 'oifname "n3" drop']);
  });

  test('a loss of packets drops the given share', () => {
    const filter = new PacketFilter();
    filter.add([{ from: 'n1', to: 'n2' }], { kind: 'loss', share: 0.05 });
    expect(dropsIn(filter).join()).toContain('mod 10000 < 500');
  });
});

describe('bandwidths of links', () => {
  const addresses = assignAddresses(['rabbit1', 'rabbit2', 'rabbit3']);

  test('a link has the bandwidth of its last row in the scenario, and a throttle lowers it for a time', () => {
    const more =
      'links:\n  - { between: all, bandwidth: 100Mbit }\n  - { between: [rabbit1, rabbit2], bandwidth: 2Mbit }\n';
    const healthy = createLinkLookup(scenarioWith(more));
    const filter = new PacketFilter();
    const widths = (): readonly string[] =>
      listLimitedLinks(addresses.get('rabbit1')!, addresses, healthy, filter.throttles()).map(
        ({ from, bitsPerSecond }) => `${from.name} ${bitsPerSecond}`,
      );
    expect(widths()).toEqual(['rabbit2 2000000', 'rabbit3 100000000']);
    const number = filter.add(listBothDirections('n3', 'n1'), { kind: 'slow', bitsPerSecond: 500_000 });
    expect(widths()).toEqual(['rabbit2 2000000', 'rabbit3 500000']);
    expect(dropsIn(filter)).toEqual([]);
    filter.end(number);
    expect(widths()).toEqual(['rabbit2 2000000', 'rabbit3 100000000']);
  });

  test('the bandwidth is limited for each sender, and all limits are removed together', () => {
    const from = addresses.get('rabbit2')!;
    const commands = buildShapingCommands('n1', [{ from, bitsPerSecond: 300_000 }]).map((words) =>
      words.join(' '),
    );
    expect(commands.some((words) => words.includes('tbf rate 300000bit burst 4096b'))).toBe(true);
    expect(commands.some((words) => words.includes(`match ip src ${from.ip}/32`))).toBe(true);
    expect(buildShapingCommands('n1', [])).toHaveLength(1);
  });
});

test('the hosts file has a name for every node, and for the machine unless a node has the same name', () => {
  const addresses = assignAddresses(['rabbit1', 'b']);
  expect(formatHostsFile(addresses, 'machine')).toBe(
    '127.0.0.1 localhost machine\n198.18.77.1 rabbit1\n198.18.77.2 b\n',
  );
  expect(formatHostsFile(addresses, 'b').split('\n')[0]).toBe('127.0.0.1 localhost');
});
