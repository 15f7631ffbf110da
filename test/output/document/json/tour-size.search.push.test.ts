import { expect, test } from 'vitest';
import type { JsonResult } from '../../../../sim/analysis/result/json-result.ts';
import { perform } from '../../../app/cli/captured.ts';
import { listBreaches } from './result-contract.ts';

test('the whole answer of the tour has at most 30 kB and 26 fields in JSON', async () => {
  const { out } = await perform(['run', 'scenarios/tour/tour.yaml', '--json']);
  const result = JSON.parse(out) as JsonResult;
  expect(Buffer.byteLength(out)).toBeLessThanOrEqual(30_000);
  expect(Object.keys(result).length).toBeLessThanOrEqual(26);
  expect(result.answer.do_this?.kind).toBe('fix');
  expect(listBreaches(result)).toEqual([]);
});
