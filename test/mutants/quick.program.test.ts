// The tests notice the mutants in test/mutants that are marked as quick. `npm run bench -- mutants` tries all
// mutants.
import { expect, test } from 'vitest';
import { runTests } from '../../bench/mutants/run.ts';
import { readMutants, type Mutant } from '../../bench/mutants/table.ts';

const quick = readMutants().filter((mutant) => mutant.quick);

test('at least five mutants are marked as quick', () => {
  expect(quick.length).toBeGreaterThanOrEqual(5);
});

test.each(quick.map((mutant): [string, Mutant] => [mutant.name, mutant]))(
  'the named test notices the mutant %s',
  async (_name, mutant) => {
    const { file, test } = mutant.noticedBy!;
    const { failed, unloaded, hung } = await runTests(mutant, { files: [file], names: [test] });
    expect({ unloaded, hung }).toEqual({ unloaded: [], hung: false });
    expect(failed.length).toBeGreaterThan(0);
  },
);

test('the named tests pass without a mutant', async () => {
  const named = quick.map(({ noticedBy }) => noticedBy!);
  const files = [...new Set(named.map(({ file }) => file))];
  const { failed, passed } = await runTests(null, { files, names: named.map(({ test }) => test) });
  expect(failed).toEqual([]);
  for (const { file, test } of named)
    expect(passed.filter((name) => name.startsWith(file) && name.includes(test))).not.toEqual([]);
});
