import { expect, test } from 'vitest';
import { tallyHits } from '../../../sim/analysis/result/hit-services.ts';
import { listHitLines } from '../../../sim/output/words/hit-lines.ts';
import { CRASHES, TWO_PIPELINES } from '../../language/two-pipelines.ts';
import { fileWith, perform } from './captured.ts';

const NAMES = '"counter", "biller", "ledger"';
const RELEASED = 'test/app/cli/released/2.6.0';
const save = (rest: string, name = 'hit.yaml'): string => fileWith(name, TWO_PIPELINES + rest);

test.each([
  ['test', ''],
  ['test', 'expect: { lost: 0 }'],
  ['run --seeds 2', ''],
  ['run --seeds 2 --answer markdown', ''],
])('%s names who was hit (%s)', async (words, expectation) => {
  const { out } = await perform([...words.split(' '), save(CRASHES + expectation), '--no-remedies']);
  expect(out).toMatch(new RegExp(`Hit\\W+${NAMES}`));
});

test.each(['1', '2'])('compare has a line for each side, with --seeds %s', async (seeds) => {
  const { out } = await perform(['compare', save(CRASHES), save('', 'sound.yaml'), '--seeds', seeds]);
  expect(out).toMatch(new RegExp(`Hit +A: ${NAMES}\\n +B: no service`));
});

test('a result of 2.6.0 gives no all-clear, and its shard no line', async () => {
  const { out } = await perform(['compare', `${RELEASED}/result.json`, `${RELEASED}/routing-keys.yaml`]);
  expect(out).toMatch(/Hit +A: unknown.*\n +B: "scanner", "tracker", "sorter"/);
  const merged = await perform(['merge', `${RELEASED}/shard.json`]);
  expect([merged.code, merged.out]).toEqual([1, expect.stringContaining('Why')]);
  expect(merged.out).not.toContain('Hit');
});

test('the lines count runs, and the names that do not fit', () => {
  const hit = (...names: string[]) => ({ isSystem: true, names });
  const many = hit(...Array.from({ length: 50 }, (_, nth) => `notification-${nth}`));
  expect(listHitLines(tallyHits([hit('a', 'b'), hit('b')], [many]).hit_services)).toEqual([
    'A: "b", "a" (1 of 2 runs)',
    'B: "notification-0", "notification-1", "notification-2" and 47 more',
  ]);
  expect(tallyHits([hit(), { isSystem: false, names: ['only'] }])).toEqual({});
});
