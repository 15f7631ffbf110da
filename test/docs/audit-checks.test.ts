// Each rule of `audit` decides its kind and severity in code, so the reference is compared with the rules' source.
import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';

const RULES_FOLDER = 'sim/tools/review/rules';
const SEVERITY = /\b(critical|warning|info)\b/g;

const listMatches = (text: string, pattern: RegExp): string[] =>
  [...text.matchAll(pattern)].map(([, match = '']) => match);

const source = readdirSync(RULES_FOLDER, { recursive: true, encoding: 'utf8' })
  .filter((file) => file.endsWith('.ts'))
  .map((file) => readFileSync(path.join(RULES_FOLDER, file), 'utf8'))
  .join('\n');

const page = readFileSync('docs/reference/audit-checks.md', 'utf8');
const rows = [...page.matchAll(/^\| (`\w+`(?:, `\w+`)*) \| (.+?) \|/gm)].flatMap(
  ([, kinds = '', cell = '']) =>
    listMatches(kinds, /(\w+)/g).map((kind) => ({ kind, severities: listMatches(cell, SEVERITY) })),
);
const documented = new Map(rows.map(({ kind, severities }) => [kind, severities]));

test('no kind has two rows', () => {
  const kinds = rows.map(({ kind }) => kind);
  expect(kinds).toEqual([...documented.keys()]);
});

test('each kind that a rule spells out has a row with all its severities', () => {
  const stated = [...source.matchAll(/kind: '(\w+)',\s+severity: (.+)/g)];
  expect(stated.length).toBeGreaterThan(60);
  const missing = stated.flatMap(([, kind = '', expression = '']) =>
    listMatches(expression, SEVERITY)
      .filter((severity) => documented.get(kind)?.includes(severity) !== true)
      .map((severity) => `${kind}: ${severity}`),
  );
  expect(missing).toEqual([]);
});

test('each documented kind occurs in a rule', () => {
  // Kinds of resources get their suffix at run time, and those of pods are spelt with hyphens.
  const literals = new Set(listMatches(source.replaceAll('-', '_'), /'(\w+)'/g));
  const isKnown = (kind: string): boolean => literals.has(kind.replace(/_(?:alarm|near_limit)$/, ''));
  expect([...documented.keys()].filter((kind) => !isKnown(kind))).toEqual([]);
});
