// The tables of mutants are complete and current. `npm run bench -- mutants` checks that each mutant's test notices it.
import { existsSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { listClaimFiles } from '../../bench/ha-semantics/claims.ts';
import { mutated, readMutants } from '../../bench/mutants/table.ts';
import { rules } from '../../sim/catalog/rules/registry.ts';
import { notModelled } from '../../sim/catalog/rules/rule-status.ts';

const mutants = readMutants();
/** The smallest number of rules that the tables have to break. */
const rulesAtLeast = 60;

test('the mutants break at least sixty rules, and all these rules are modelled', () => {
  const modelled = new Set(rules.map(({ id }) => id).filter((id) => !notModelled.has(id)));
  const broken = new Set(mutants.flatMap(({ rule }) => rule ?? []));
  expect([...broken].filter((id) => !modelled.has(id))).toEqual([]);
  expect(broken.size).toBeGreaterThanOrEqual(rulesAtLeast);
});

test('each mutant has its own name, and an existing test file or a reason why no test notices it', () => {
  const names = mutants.map(({ name }) => name);
  expect(names.filter((name, index) => names.indexOf(name) !== index)).toEqual([]);
  for (const { name, noticedBy, survives } of mutants) {
    expect([name, (noticedBy === null) !== (survives === null)]).toEqual([name, true]);
    if (noticedBy !== null) expect([name, existsSync(noticedBy.file)]).toEqual([name, true]);
  }
});

test('the original of each mutant occurs exactly once in its file', () => {
  for (const mutant of mutants)
    expect.soft(() => mutated(mutant, readFileSync(mutant.file, 'utf8'))).not.toThrow();
});

test('each claim of the suite on high availability has a mutant', () => {
  expect(new Set(mutants.flatMap(({ claimFile }) => claimFile ?? []))).toEqual(new Set(listClaimFiles()));
});
