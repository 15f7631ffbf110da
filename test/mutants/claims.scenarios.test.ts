// Promise: each claim of scenarios/ha-semantics can fail. A mutant that breaks its rule makes `watership test` fail it.
import { execPath } from 'node:process';
import { expect, test } from 'vitest';
import { readMutants } from '../../bench/mutants/table.ts';
import { WatchedProcess } from '../../bench/shared/processes.ts';
import type { TestReport } from '../../sim/commands/test/report.ts';

const PROGRAM = [execPath, '--import', './test/native/register.js', 'test/mutants/mutated-program.ts'];
const OPTIONS = ['--json', '--jobs', '1', '--no-remedies', '--bail'];

const pairs = readMutants().flatMap(({ name, claimFile }) =>
  claimFile === null ? [] : [[claimFile, name] as const],
);

test.each(pairs)('%s fails with the mutant %s', async (file, mutant) => {
  const { files } = await new WatchedProcess([
    ...PROGRAM,
    mutant,
    'test',
    file,
    ...OPTIONS,
  ]).readJson<TestReport>();
  // A crash of the mutated engine, or damage that the claim does not mention, would say nothing about the claim.
  const checks = files[0]!.cases.flatMap((cell) => cell.checks ?? []);
  expect(checks.filter(({ line, result }) => line !== undefined && result === 'failed')).not.toEqual([]);
});
