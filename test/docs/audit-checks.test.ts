// The reference is compared with the registry, and with the detectors that choose a severity themselves.
import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { RISK_RULES } from '../../sim/tools/rules/catalog/index.ts';

const RULES_FOLDER = 'sim/tools/rules';
const SEVERITY = /\b(critical|warning|info)\b/g;

const listMatches = (text: string, pattern: RegExp): string[] =>
  [...text.matchAll(pattern)].map(([, match = '']) => match);

const source = readdirSync(RULES_FOLDER, { recursive: true, encoding: 'utf8' })
  .filter((file) => file.endsWith('.ts'))
  .map((file) => readFileSync(path.join(RULES_FOLDER, file), 'utf8'))
  .join('\n');

const page = readFileSync('docs/reference/audit-checks.md', 'utf8');
const rows = [...page.matchAll(/^\| (`\w+`(?:, `\w+`)*) \| (.+?) \| /gm)].flatMap(
  ([, kinds = '', cell = '']) =>
    listMatches(kinds, /(\w+)/g).map((kind) => ({ kind, severities: listMatches(cell, SEVERITY) })),
);
const documented = new Map(rows.map(({ kind, severities }) => [kind, severities]));

test('no kind has two rows', () => {
  const kinds = rows.map(({ kind }) => kind);
  expect(kinds).toEqual([...documented.keys()]);
});

test('each kind that a rule spells out has a row with all its severities', () => {
  const stated = [
    ...Object.entries(RISK_RULES).map(([kind, { severity, severityIn = {} }]) => [
      kind,
      [severity, ...Object.values(severityIn)].join(),
    ]),
    ...[...source.matchAll(/kind: '(\w+)',\s+severity: (.+)/g)].map((match) => match.slice(1)),
  ];
  expect(stated.length).toBeGreaterThan(60);
  const missing = stated.flatMap(([kind = '', expression = '']) =>
    listMatches(expression, SEVERITY)
      .filter((severity) => documented.get(kind)?.includes(severity) !== true)
      .map((severity) => `${kind}: ${severity}`),
  );
  expect(missing).toEqual([]);
});

test('each documented kind occurs in a rule', () => {
  expect([...documented.keys()].filter((kind) => !(kind in RISK_RULES))).toEqual([]);
});
