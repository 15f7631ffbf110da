import { expect, test } from 'vitest';
import { parseOverride } from '../../sim/scenario/settings/overrides.ts';
import { loadText } from '../simulation.ts';

const text = 'name: lists\nnodes: [rabbit1]\nqueues: [{ name: a }, { name: b }]\n';

function transientAfter(...sets: readonly string[]): readonly string[] {
  const overrides = ['queues.a.durable=true', ...sets].map(parseOverride);
  const { queues } = loadText('lists.yaml', text, { overrides })[0]!.topology;
  return queues.filter(({ durable }) => !durable).map(({ name }) => name);
}

test.each([
  ['renamed', 'queues.b.name=c'],
  ['replaced', 'queues.b={ name: c }'],
  ['added', 'queues.+={ name: c }'],
])('an override finds a list entry that an earlier one has %s', (_, set) => {
  expect(transientAfter(set, 'queues.c.durable=false')).toEqual(['c']);
});

test('an override does not find an entry by its former name', () => {
  expect(() => transientAfter('queues.b.name=c', 'queues.b.durable=false')).toThrow(
    'no list entry is named "b"',
  );
});
