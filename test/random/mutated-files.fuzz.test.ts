// Promise: a scenario file with any mistake either runs, or ends with exit code 2 and errors in Watership's own words,
// each with its place. The tests use the real command line, from the file on disk to the exit code. Limits keep the
// runs short. `WATERSHIP_RUNS` sets the number of files, and `WATERSHIP_SEED` chooses others.
import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { loadText } from '../simulation.ts';
import { fileWith, perform } from '../app/cli/captured.ts';
import { isWhole } from '../share.ts';

const root = path.resolve(import.meta.dirname, '../../scenarios');

/** The texts of the shipped scenarios. Together they use the whole language. */
const originals = readdirSync(root, { recursive: true, encoding: 'utf8' })
  .filter((file) => file.endsWith('.yaml'))
  .toSorted()
  .map((file) => readFileSync(path.join(root, file), 'utf8'));

/** A scenario that uses most of the language at once. */
const whole = readFileSync(path.join(import.meta.dirname, 'whole-language.yaml'), 'utf8');

/**
 * Replacements for mutations: words from the scenarios, and other amounts. Many mutated files are valid with another
 * meaning, and run.
 */
const words = [...new Set(originals.flatMap((text) => text.match(/[\w.@^-]+/g) ?? []))];
const amounts = ['0', '1', '2', '3', '0.5', '0.001', '7', '29.97', '90', '100', '1000', '65536', '10000000'];
const oddities = [
  ...'[]{}:,-&*!|>\'"%@#? \n\t0~',
  ...['- ', '\n  ', '...', '[[', '[]', '{}', '""', 'null', 'true', '!!binary ', '\uFEFF'],
  ...[
    '1e400',
    '-1',
    '.nan',
    '0s',
    '1us',
    '48h',
    '1000000h',
    '1bit',
    '100%',
    '99.99%',
    '0B',
    '10GB',
    '0.001/s',
  ],
  ...[
    '1: 2',
    '__proto__',
    '<<: *x',
    '&a ',
    '*a',
    '---\n',
    '\u0000',
    '\u202E',
    '\r\n',
    '\u{1F407}',
    '(a+)+$',
    'no such name',
  ],
];

interface Mutation {
  readonly kind: 'word' | 'amount' | 'characters' | 'lines';
  readonly at: number;
  readonly length: number;
  readonly pick: number;
}

const mutation: fc.Arbitrary<Mutation> = fc.record({
  kind: fc.constantFrom('word', 'amount', 'amount', 'amount', 'characters', 'lines'),
  at: fc.nat(100_000),
  length: fc.nat(8),
  pick: fc.nat(100_000),
});

function mutated(text: string, { kind, at, length, pick }: Mutation): string {
  switch (kind) {
    case 'characters': {
      const from = at % text.length;
      return text.slice(0, from) + oddities[pick % oddities.length]! + text.slice(from + length);
    }
    case 'lines': {
      const lines = text.split('\n');
      const [taken = ''] = lines.splice(at % lines.length, 1);
      // One line in three is dropped. The others are moved or doubled.
      if (length % 3 > 0) lines.splice(pick % (lines.length + 1), 0, taken);
      if (length % 3 > 1) lines.splice(at % lines.length, 0, taken);
      return lines.join('\n');
    }
    case 'word':
      return replaced(text, /[\w.@^-]+/g, at, length === 0 ? oddities : words, pick);
    case 'amount':
      return replaced(text, /(?<=[ [])\d[\d.]*/g, at, amounts, pick);
  }
}

/** Replaces one match of `pattern` by one of `others`. */
function replaced(
  text: string,
  pattern: RegExp,
  at: number,
  others: readonly string[],
  pick: number,
): string {
  const found = [...text.matchAll(pattern)];
  const old = found[at % Math.max(1, found.length)];
  if (old === undefined) return text;
  return text.slice(0, old.index) + others[pick % others.length]! + text.slice(old.index + old[0].length);
}

const numRuns = Number(process.env['WATERSHIP_RUNS'] ?? (isWhole ? 500 : 250));
const seed = Number(process.env['WATERSHIP_SEED'] ?? 11);

const mutatedFile = fc
  .tuple(
    fc.oneof(
      { weight: 3, arbitrary: fc.constantFrom(...originals) },
      { weight: 1, arbitrary: fc.constant(whole) },
    ),
    fc.array(mutation, { minLength: 1, maxLength: 3 }),
  )
  .map(([original, mutations]) => mutations.reduce(mutated, original));

/** Limits that keep every run short. */
const limits = ['events=15k', 'virtual_time=30s', 'messages=500'].flatMap((limit) => [
  '--set',
  `limits.${limit}`,
]);

/** Each error stands at a place that the file has, and is told in other words than Zod's. */
function expectPlaces(errors: string, text: string): void {
  const lines = text.split('\n');
  const places = [...errors.matchAll(/mutated\.yaml:(\d+):(\d+): (\S.*)/g)];
  expect(places.length).toBeGreaterThan(0);
  for (const [, line, column, message] of places) {
    expect(lines[Number(line) - 1]?.length).toBeGreaterThanOrEqual(Number(column) - 1);
    expect(message).not.toMatch(
      /Invalid (input|option|key)|expected (string|number|object)|undefined|\[object/,
    );
  }
}

test('whole-language.yaml is a valid scenario with four cells', () => {
  expect(loadText('whole.yaml', whole)).toHaveLength(4);
});

test('mutated scenario files run, or end with exit code 2 and an error with its place', async () => {
  const codes = { ran: 0, refused: 0 };
  await fc.assert(
    fc.asyncProperty(mutatedFile, fc.nat(3), async (text, lot) => {
      const file = fileWith('mutated.yaml', text);
      const checked = await perform(['check', file]);
      expect([0, 2]).toContain(checked.code);
      // Every line of the output is checked, so that a stack trace after a correct beginning is found, too.
      expect(checked.out + checked.err).not.toMatch(/internal error|^\s+at .*[:(]\d/m);
      if (checked.code === 2) {
        codes.refused += 1;
        expectPlaces(checked.err, text);
        return;
      }
      codes.ran += 1;
      // One valid file in four runs, with one seed, because the file may ask for a million seeds.
      if (lot > 0) return;
      const ran = await perform(['run', file, '--seed', '1', '--quiet', ...limits]);
      expect(ran.err).not.toMatch(/internal error|^\s+at .*[:(]\d/m);
      expect(ran.code).toBeLessThanOrEqual(2);
    }),
    { numRuns, seed },
  );
  // If almost all files were valid, or almost none, the test would have tried little.
  expect(Math.min(codes.ran, codes.refused)).toBeGreaterThan(numRuns / 10);
});

test.each([
  { set: 'limits.events=10', says: 'limits.events was reached before the cluster formed' },
  { set: 'links=[{ between: all, latency: 100h }]', says: 'the cluster did not form' },
  { set: 'links=[{ between: all, bandwidth: 1bit }]', says: 'the cluster did not form' },
  { set: 'disks={ rabbit1: { fsync: 1h } }', says: 'the cluster did not form' },
  { set: 'net_ticktime=1us', says: 'must be at least 1s' },
  {
    set: 'chaos=[{ at: 1s, nemesis: { kinds: [kill], every: 1us, lasting: [1us, 1us], until: 1h } }]',
    says: 'exceeds the limit of 10,000 faults',
  },
])('$set: a cluster that cannot form is an error with a place', async ({ set, says }) => {
  const file = path.join(root, 'failover/kill.yaml');
  const { code, err } = await perform(['run', file, '--set', set, '--seeds', '2']);
  expect(err).toContain(says);
  expect(err).toMatch(/:\d+:\d+: \S/);
  expect(code).toBe(2);
});
