/** Promise: a change in the page changes one place in the scenario's text, and keeps everything around it. */
import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { removeRow, setValue, setValues } from '../../../../sim/tools/adapters/playground/rewrite.ts';
import { loadText } from '../../../simulation.ts';

const text = `name: small # a name
nodes: [a, b]

queues:
  - name: q # the only one
    durable: true
workloads:
  - { name: shop, publish: { routing_key: q, via: a, rate: 5/s, stop: 5s } }
chaos:
  # It begins.
  - { at: 1s, kill: a }
  - at: 3s # later
    cut: [a, b]
    for: 2s
  # It ends.
`;

/** The lines that differ: first the removed lines, then the new ones. */
function difference(before: string, after: string | null): readonly (readonly string[])[] {
  const old = before.split('\n');
  const now = (after ?? '').split('\n');
  return [old.filter((line) => !now.includes(line)), now.filter((line) => !old.includes(line))];
}

describe('a value', () => {
  test.each([
    ['chaos.0.at', '1.5s', '  - { at: 1s, kill: a }', '  - { at: 1.5s, kill: a }'],
    ['chaos.0.for', '4s', '  - { at: 1s, kill: a }', '  - { at: 1s, kill: a, for: 4s }'],
    ['chaos.1.at', '2s', '  - at: 3s # later', '  - at: 2s # later'],
    ['chaos.1.for', '9s', '    for: 2s', '    for: 9s'],
    [
      'workloads.shop.publish.confirms',
      true,
      '  - { name: shop, publish: { routing_key: q, via: a, rate: 5/s, stop: 5s } }',
      '  - { name: shop, publish: { routing_key: q, via: a, rate: 5/s, stop: 5s, confirms: true } }',
    ],
  ] as const)('a changed value at %s replaces the old value in the text', (path, value, before, after) => {
    expect(difference(text, setValue(text, path, value))).toEqual([[before], [after]]);
  });

  test.each([
    ['rabbitmq', '4.3', 'rabbitmq: "4.3"', 'name: small # a name'],
    ['net_ticktime', '5s', 'net_ticktime: 5s', 'nodes: [a, b]'],
    [
      'queues.q.arguments.x-queue-type',
      'quorum',
      '    arguments: { x-queue-type: quorum }',
      '    durable: true',
    ],
    ['chaos.+', { at: '9s', heal: 'all' }, '  - { at: 9s, heal: all }', '    for: 2s'],
    ['policies.+', { name: 'p' }, '  - { name: p }', 'policies:'],
  ] as const)('a new value at %s gets a new line in the right place', (path, value, line, above) => {
    const lines = setValue(text, path, value)!.split('\n');
    expect(lines[lines.indexOf(line) - 1]).toBe(above);
    expect(text.split('\n').filter((each) => !lines.includes(each))).toEqual([]);
  });

  test('withValue returns null for invalid YAML and for an unknown name', () => {
    expect(setValue('name: [', 'name', 'x')).toBeNull();
    expect(setValue(text, 'queues.other.durable', true)).toBeNull();
  });

  test('withValues changes a bundled scenario in the same way as --set', () => {
    const bundled = readFileSync('scenarios/partitions/autoheal-staggered-heal.yaml', 'utf8');
    const values = [
      ['cluster_partition_handling', 'pause_minority'],
      ['workloads.shop-left.publish.via', ['rabbit1', 'rabbit2']],
      ['queues.ha.orders.arguments.x-queue-type', 'quorum'],
      ['policies.ha-all.definition.ha-sync-mode', 'manual'],
    ] as const;
    const meant = loadText('bundled.yaml', bundled, {
      overrides: values.map(([path, value]) => [path, JSON.stringify(value)]),
    });
    const { source: _, ...written } = loadText('bundled.yaml', setValues(bundled, values)!)[0]!;
    expect(meant[0]).toMatchObject(written);
  });
});

describe('a removed row', () => {
  test('a removed row leaves the comments around it', () => {
    expect(difference(text, removeRow(text, 'chaos', 0))).toEqual([['  - { at: 1s, kill: a }'], []]);
    expect(difference(text, removeRow(text, 'chaos', 1))).toEqual([
      ['  - at: 3s # later', '    cut: [a, b]', '    for: 2s'],
      [],
    ]);
  });

  test('the last removed row removes its list, too', () => {
    const none = removeRow(removeRow(text, 'chaos', 0)!, 'chaos', 0)!;
    expect(none).not.toContain('chaos');
    expect(loadText('small.yaml', none)[0]?.chaos).toEqual([]);
  });

  test('a row is removed from a list on one line', () => {
    const line = 'chaos: [{ at: 1s }, { at: 2s }, { at: 3s }]\n';
    expect(removeRow(line, 'chaos', 0)).toBe('chaos: [{ at: 2s }, { at: 3s }]\n');
    expect(removeRow(line, 'chaos', 2)).toBe('chaos: [{ at: 1s }, { at: 2s }]\n');
  });
});
