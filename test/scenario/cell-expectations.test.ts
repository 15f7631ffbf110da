// `expect.when` gives each cell of a matrix its own expectations.
import { expect, test } from 'vitest';
import type { Override } from '../../sim/scenario/settings/overrides.ts';
import { loadText } from '../simulation.ts';

const SETUP = `name: cells
nodes: [a, b]
queues: [{ name: q }]
matrix:
  cluster_partition_handling: [ignore, autoheal]
`;
const CONTRAST = `${SETUP}expect:
  lost: 0
  messages: { confirmed: 10 }
  timeline: [{ event: nodedown }]
  when:
    autoheal:
      lost: 5
      messages: { nacked: 0 }
      timeline: [{ event: autoheal_winner }]
`;

function loadWritten(text: string, overrides: readonly Override[] = []) {
  return loadText('cells.yaml', text, { overrides }).map((cell) => cell.expect?.written);
}

test('a cell has the shared expectations, merged with those of its value', () => {
  expect(loadWritten(CONTRAST)).toEqual([
    { lost: 0, messages: { confirmed: 10 }, timeline: [{ event: 'nodedown' }] },
    {
      lost: 5,
      messages: { confirmed: 10, nacked: 0 },
      timeline: [{ event: 'nodedown' }, { event: 'autoheal_winner' }],
    },
  ]);
});

test('an expectation keeps its line', () => {
  expect(loadText('cells.yaml', CONTRAST).map((cell) => cell.expect?.scorecard?.[0]?.line)).toEqual([7, 12]);
});

test.each([
  [[['cluster_partition_handling', 'autoheal']], [5]],
  [[['cluster_partition_handling', 'pause_minority']], [0]],
  [[['expect.lost', '3']], [3, 3]],
] as const)('--set %j selects the cell, or outranks its limit', (overrides, limits) => {
  expect(loadWritten(CONTRAST, overrides).map((written) => written?.['lost'])).toEqual(limits);
});

test.each([
  [`${SETUP}expect: { when: { autohael: { lost: 0 } } }`, 'the matrix has no value "autohael"'],
  [`${SETUP}expect: { when: { ignore: 0 } }`, '"ignore" needs a map of expectations'],
  [`${SETUP}  name: [ignore]\nexpect: { when: { ignore: { lost: 0 } } }`, 'is a value of both'],
  [`${SETUP}expect: { when: { ignore: { when: { autoheal: { lost: 0 } } } } }`, 'cannot be nested'],
  [
    `${SETUP}  name: [one]\nexpect: { when: { ignore: { lost: 0 }, one: { lost: 5 } } }`,
    '"ignore" and "one" both set lost',
  ],
  [`${SETUP}expect: { when: { ignore: { lots: 0 } } }`, 'lots'],
  ['name: one\nnodes: [a]\nexpect: { when: { ignore: { lost: 0 } } }', '"when" needs a matrix'],
])('a mistake is refused at its line: %#', (text, message) => {
  const line = text.split('\n').length;
  expect(() => loadText('cells.yaml', text)).toThrow(new RegExp(`^cells.yaml:${line}:\\d+: .*${message}`));
});
