// Each rule is cited where the code decides by it, or is built in, or is not modelled for a stated reason. The tables
// of evidence match the sources.

import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { citesByRule, titlesIn } from '../../../bench/rules/evidence-sources.ts';
import { experimentNames } from '../../../bench/conformance/experiment-files.ts';
import { countEvidence, evidenceFor, idsIn, tables } from '../../../bench/rules/evidence.ts';
import { evidenceCounts } from '../../../sim/catalog/rules/evidence-counts.ts';
import { explain, explainEvidence } from '../../commands/explain/explained.ts';
import { hazards, rules } from '../../../sim/catalog/rules/registry.ts';
import { builtIn, notModelled } from '../../../sim/catalog/rules/rule-status.ts';

const { cites, experiments, scenarios } = tables;
const cited = citesByRule();
const ids = new Set([...rules, ...hazards].map(({ id }) => id));

describe('how the engine stands to a rule', () => {
  test('no rule that code cites is listed as not modelled or built in: take its line out of sim/catalog/rules/rule-status.ts', () => {
    // This test uses the tables. `npm run bench -- rules` finds new citations and asks for a change of the list.
    const stale = [...notModelled.keys(), ...builtIn.keys()].filter((id) => cites[id] !== undefined);
    expect(stale).toEqual([]);
  });

  test('every rule is cited by code or by the ledger, or is listed as built in or not modelled', () => {
    const ledger = readLedger();
    const lost = rules.filter(
      ({ id, replaces }) =>
        cited[id] === undefined &&
        // Code that several versions share cites the oldest rule.
        !replaces.some((older) => cited[older] !== undefined) &&
        !notModelled.has(id) &&
        !builtIn.has(id) &&
        !new RegExp(String.raw`\b${id}\b`).test(ledger),
    );
    expect(lost.map(({ id }) => id)).toEqual([]);
  });

  test('each reason in rule-status.ts belongs to one existing rule, and is a text', () => {
    const reasoned = [...notModelled.keys(), ...builtIn.keys()];
    expect(reasoned.filter((id) => !ids.has(id))).toEqual([]);
    expect(new Set(reasoned).size).toBe(reasoned.length);
    for (const reason of [...notModelled.values(), ...[...builtIn.values()].map(({ how }) => how)])
      expect(reason).toMatch(/^\S.{15,}\S$/);
  });

  test('the files of a built-in rule exist', () => {
    const missing = [...builtIn.values()].flatMap(({ where }) => where.filter((file) => !existsSync(file)));
    expect(missing).toEqual([]);
  });
});

describe('evidence', () => {
  test('the files of evidence.json exist in the sources; else `npm run bench -- rules --sources`', () => {
    const untrue = Object.entries(cites).filter(
      ([id, files]) => !files.every((file) => cited[id]?.includes(file) === true),
    );
    expect(untrue).toEqual([]);
  });

  test('the rules, hazards, scenarios and experiments of evidence.json exist', () => {
    for (const text of [
      ...Object.values(scenarios),
      ...Object.values(experiments).map((one) => one.exercised),
    ])
      expect(idsIn(text).filter((id) => !ids.has(id))).toEqual([]);
    expect(Object.keys(scenarios).filter((file) => !existsSync(file))).toEqual([]);
    const recorded = experimentNames();
    expect(Object.keys(experiments).filter((name) => !recorded.includes(name))).toEqual([]);
  });

  test('evidenceFor finds evidence by exact ids', () => {
    expect(evidenceFor('MIR-1').scenarios.map(({ name }) => name)).toContain(
      'scenarios/partitions/autoheal-staggered-heal.yaml',
    );
    expect(evidenceFor('MIR-999')).toEqual({
      decidedIn: [],
      experiments: [],
      scenarios: [],
      tests: [],
      broken: [],
    });
  });
});

describe('explain', () => {
  test('explain says how a built-in rule is modelled, and why another rule is not modelled', () => {
    expect(unwrapped(explainEvidence('NET-7'))).toContain(`Modelled ${builtIn.get('NET-7')!.how}`);
    for (const [id, reason] of notModelled)
      expect(unwrapped(explain(id))).toContain(`Not modelled ${reason}`);
  });

  test('the published counts of evidence are not higher than evidence.json says; else `npm run bench -- rules`', () => {
    const tooMuch = Object.entries(evidenceCounts).filter(([id, counts]) =>
      countEvidence(id).some((there, nth) => there < counts[nth]!),
    );
    expect(tooMuch).toEqual([]);
  });

  test('explain tells the counts of evidence in words', () => {
    const [experiments, compared, differing, scenarios, tests] = evidenceCounts['HAZ-8']!;
    const text = unwrapped(explainEvidence('HAZ-8'));
    expect(text).toContain(`${experiments} experiments also run on a real cluster`);
    expect(text).toContain(`${compared - differing} of ${compared} observations agree`);
    expect(text).toContain(`${scenarios} built-in scenarios`);
    expect(text).toContain(`${tests} tests`);
  });

  test('explain tells evidence for every rule and hazard, without paths of the repository', () => {
    for (const id of ids) expect(explainEvidence(id)).toMatch(/^[A-Z]/);
    for (const id of ids) expect(explain(id) + explainEvidence(id)).not.toMatch(/\b(?:sim|test)\//);
  });
});

test('every built-in rule is named by a test or broken by a mutant, except OVR-5: what a simulator may merge', () => {
  // `npm run bench -- rules` runs everything, and checks whether runs exercised the rules that code cites.
  const without = [...builtIn.keys()].filter((id) => {
    const { tests, broken } = evidenceFor(id);
    return tests.length + broken.length === 0;
  });
  expect(without).toEqual(['OVR-5']);
});

test('titlesIn finds titles in all quotes, and after tables', () => {
  const source = [
    "test('NET-1: a', () => {",
    '  it("NET-2: it\'s b", () => {',
    '  describe.each([])(`NET-3`, () => {',
    "  ])('NET-4: %s', (_) => {",
    "  ] as const)('is not waited for when the queue is %s (MIR-45)', (state, text) => {",
    "  expect(x).toBe('NET-5: no title');",
    "  test('NET-6: f', { timeout: 1 }, () => {",
    "  test.each(['a', 'b'])(",
    "    'NET-7: g %s',",
  ].join('\n');
  expect(titlesIn(source)).toEqual([
    'NET-1: a',
    "NET-2: it's b",
    'NET-3',
    'NET-4: %s',
    'is not waited for when the queue is %s (MIR-45)',
    'NET-6: f',
    'NET-7: g %s',
  ]);
});

function unwrapped(text: string): string {
  return text.replace(/\s+/g, ' ');
}

function readLedger(): string {
  return readdirSync('sim/analysis', { recursive: true, encoding: 'utf8' })
    .filter((file) => file.endsWith('.ts'))
    .map((file) => readFileSync(`sim/analysis/${file}`, 'utf8'))
    .join('\n');
}
