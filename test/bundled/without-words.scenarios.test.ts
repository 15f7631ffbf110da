// Promise: no decision reads a sentence. While everything that words a result throws, the bundled scenarios have the
// problems, causes and verdicts of the net's stored result, and its 40 searches advise the same settings.
import { execFile } from 'node:child_process';
import { execPath } from 'node:process';
import { promisify } from 'node:util';
import { expect, test } from 'vitest';
import { listCases, nameCase, type NetCase } from '../../bench/net/cases.ts';
import type { RunRecord } from '../../bench/net/compare.ts';
import { listChangedKinds, readStoredNet } from '../../bench/net/stored.ts';
import { bundledPaths } from '../../bench/shared/bundled-file.ts';

const DECIDED = ['check', 'totals', 'problems', 'order', 'causes', 'why', 'advice'] as const;
const TIMEOUT_MS = 3_600_000;

async function recordWithoutWords(cases: readonly NetCase[]): Promise<readonly RunRecord[]> {
  const program = ['--import', './test/native/register.js', 'test/bundled/without-words.ts'];
  const words = [...program, ...cases.map((each) => JSON.stringify(each))];
  const { stdout } = await promisify(execFile)(execPath, words, { maxBuffer: Infinity });
  return JSON.parse(stdout) as readonly RunRecord[];
}

test('the functions that word a result really throw', async () => {
  await expect(recordWithoutWords([])).rejects.toThrow('createNarrator words a result');
});

test.for(['plain', 'advised'])(
  'the %s runs are decided as they are with words',
  { timeout: TIMEOUT_MS },
  async (wanted) => {
    const stored = readStoredNet();
    const cases = bundledPaths
      .flatMap((file) => listCases(file, 1))
      .filter(({ seed, mode }) => seed === 1 && mode === wanted);
    const records = await recordWithoutWords(cases);
    const changed = cases
      .map(nameCase)
      .flatMap((name, nth) =>
        listChangedKinds(records[nth]!, stored[name], DECIDED).map((kind) => `${name}: ${kind}`),
      );
    expect(changed).toEqual([]);
  },
);
