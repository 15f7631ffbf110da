import { expect, test } from 'vitest';
import { problems, reported } from './a-file.ts';

/**
 * Ten lists, each of which repeats the previous one nine times. Four hundred characters stand for a billion elements.
 */
const bomb = [...'bcdefghij'].reduce(
  (text, letter, index) =>
    `${text}${letter}: &${letter} [${Array(9).fill(`*${'abcdefghij'[index]}`).join(', ')}]\n`,
  'a: &a [1, 1, 1, 1, 1, 1, 1, 1, 1]\n',
);

const cases: readonly (readonly [what: string, text: string, reported: RegExp])[] = [
  ['an empty file', '', /^1:1 (?:the file is empty: )?expected a YAML map/],
  ['a list', '- a\n', /^1:1 (?:the file is empty: )?expected a YAML map/],
  ['a tab', 'name: x\n\tnodes: [a]\n', /^2:1 YAML must be indented with spaces, not tabs/],
  ['a quote that stays open', 'name: "x\nnodes: [a]\n', /^1:7 unclosed quote/],
  ['a key that stands twice', 'name: x\nname: y\nnodes: [a]\n', /^2:1 duplicate key/],
  [
    'two documents',
    'name: x\nnodes: [a]\n---\nname: y\n',
    /^3:1 a scenario file must contain only one YAML document/,
  ],
  ['a tag', 'name: !!js/function x\nnodes: [a]\n', /^1:7 .*do not use YAML tags/],
  [
    'a prototype',
    'name: x\nnodes: [a]\n__proto__: { polluted: 1 }\n',
    /^3:1 __proto__ is not allowed as a key/,
  ],
  [
    'a prototype inside',
    'name: x\nnodes: { __proto__: { type: ram } }\n',
    /^2:10 __proto__ is not allowed as a key/,
  ],
  ['a key that is a list', '? [a]\n: b\n', /^1:3 keys must be strings/],
  ['an infinite seed', 'name: x\nnodes: [a]\nseed: .inf\n', /^3:7 this number is out of range/],
  ['an alias of nothing', 'name: *x\nnodes: [a]\n', /^1:7 .*&x/],
  ['an alias inside what it repeats', 'name: x\nnodes: &n [a, *n]\n', /^2:15 the alias \*n is inside/],
  [
    'an alias bomb',
    `${bomb}name: x\nnodes: [a]\n`,
    /^1:1 the scenario is too large once its aliases are expanded/,
  ],
  ['an endless flow list', '['.repeat(200_000), /the nesting is too deep/],
  ['deep lists on many lines', `${'[\n'.repeat(3_000)}${']'.repeat(3_000)}`, /the nesting is too deep/],
  ['deep block lists', '- '.repeat(80_000), /the nesting is too deep/],
  [
    'deep maps',
    Array.from({ length: 300 }, (_, depth) => `${' '.repeat(depth)}a:`).join('\n'),
    /the nesting is too deep/,
  ],
  ['a huge file', '# x\n'.repeat(2_500_001), /^1:1 the file exceeds the limit/],
  [
    'a name built from Object',
    'name: x\nnodes: [a]\nconstructor: 1\ntoString: 2\n',
    /^3:1 unknown key "constructor"/,
  ],
];

test.each(cases)('%s is refused with its place', (_, text, expected) => {
  expect(reported(text)[0]).toMatch(expected);
});

test.each([
  [
    'more nodes than a queue can have replicas on',
    `nodes: [${Array.from({ length: 25 }, (_, index) => `n${index}`).join(', ')}]`,
    /^2:1 a cluster can have at most 24 nodes$/,
  ],
  [
    'a run of more than ten years',
    'nodes: [a]\nlimits: { virtual_time: 100001h }',
    /^3:25 a run cannot exceed 100000h$/,
  ],
])('%s is refused before it runs', (_, lines, expected) => {
  expect(reported(`name: x\n${lines}\n`)[0]).toMatch(expected);
});

test('a scenario with 20,000 unknown keys gets twenty errors', () => {
  const keys = Array.from({ length: 20_000 }, (_, index) => `k${index}: 1\n`).join('');
  expect(problems(`name: x\nnodes: [a]\n${keys}`)).toHaveLength(20);
});

test('very long blanks in a scenario still lead to the right error', () => {
  const blanks = ' '.repeat(100_000);
  const bound = `name: x\nnodes: [a]\nexpect: { messages: { acked: "${blanks}x${blanks}" } }\n`;
  expect(reported(bound)[0]).toMatch(/^3:30 expected a number or a comparison/);
  const row = `name: x\nnodes: [a]\nchaos: [{ at: 1s,${blanks} kill: b }]\n`;
  expect(reported(row)[0]).toMatch(/unknown node "b"/);
});

test('a matrix with a hundred cells is refused in a large file', () => {
  const filler = `# ${'x'.repeat(200_000)}\n`;
  const numbers = Array.from({ length: 100 }, (_, index) => index).join(', ');
  expect(reported(`name: x\nnodes: [a]\nmatrix: { seed: [${numbers}] }\n${filler}`)[0]).toMatchInlineSnapshot(
    `"3:1 the file is too large for a matrix of 100 combinations"`,
  );
});

test('a merged key is checked where it is used', () => {
  const merge = 'name: x\nnodes: [a]\ndisks: { a: &d { fsync: 1ms } }\nlimits: { <<: *d }\n';
  expect(reported(merge)[0]).toMatch(/^3:18 unknown key "fsync" \| valid keys: events/);
});
