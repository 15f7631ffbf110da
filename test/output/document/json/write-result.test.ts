// Promise: programs get one small result, which keeps its published schema.
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { formatResultSchema, RESULT_SCHEMA } from '../../../../bench/docs/result-schema.ts';
import { loadScenario, simulate } from '../../../../sim/app/api/index.ts';
import type { JsonResult } from '../../../../sim/analysis/result/json-result.ts';
import { fileWith, perform } from '../../../app/cli/captured.ts';
import { TRANSIENT } from '../../../reports/advised-run.ts';
import { listBreaches } from './result-contract.ts';

const transient = fileWith('transient.yaml', TRANSIENT);

async function printResult(...args: readonly string[]): Promise<JsonResult> {
  return JSON.parse((await perform(['run', ...args])).out) as JsonResult;
}

test('the published schema is current', () => {
  expect(JSON.parse(readFileSync(RESULT_SCHEMA, 'utf8'))).toEqual(JSON.parse(formatResultSchema()));
});

test('the command line and the library write the same result', async () => {
  const result = await printResult(transient, '--json', '--no-remedies');
  expect(result).toMatchObject({ format: 2, verdict: 'unchecked', scorecard: { lost: 19, total: 19 } });
  expect(simulate(loadScenario(transient)).result).toEqual(result);
  const { headline, answer } = await printResult(transient, '--answer', 'json', '--no-remedies');
  expect({ headline, answer }).toEqual({ headline: result.headline, answer: result.answer });
});

test('a result with advice and details keeps the contract', async () => {
  const result = await printResult(transient, '--json', '--details');
  expect(result.answer.do_this?.steps[0]?.changes).toContain('queues.orders.durable=true');
  expect(result.lanes).toBeDefined();
  expect(listBreaches(result)).toEqual([]);
});

test('the contract notices an unknown field, and a total that does not add up', () => {
  const { result } = simulate(loadScenario(transient));
  expect(listBreaches({ ...result, work: {} } as JsonResult)).toEqual([expect.stringContaining('work')]);
  expect(listBreaches({ ...result, scorecard: { ...result.scorecard, lost: 20 } })).toEqual([
    'lost in series',
    'lost in by_workload',
    'lost in by_queue',
  ]);
});

test('`compare` refuses a format that it does not know', async () => {
  const { result } = simulate(loadScenario(transient));
  const later = fileWith('later.json', JSON.stringify({ ...result, format: 3 }));
  const { code, err } = await perform(['compare', later, later]);
  expect([code, err]).toEqual([2, expect.stringContaining('later.json')]);
});
