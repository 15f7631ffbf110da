// An excerpt states nothing that the whole log does not. `npm run bench -- incident-cuts` checks a larger sample.
import path from 'node:path';
import { expect, test } from 'vitest';
import { RandomStream } from '../../../sim/kernel/random.ts';
import { prepareCuts, readRecordedLogs } from '../../../bench/incident-cuts/cuts.ts';

test('random cuts of recorded logs invent nothing', () => {
  const random = new RandomStream('cuts');
  const results = readRecordedLogs(path.join(import.meta.dirname, '../../..'))
    .filter(({ name }) => /killed-twice|autoheal|cluster healthy mq2|segment/.test(name))
    .map(prepareCuts)
    .flatMap((check) => Array.from({ length: 5 }, () => check(random)));
  expect(results.flatMap(({ violations }) => violations)).toEqual([]);
  expect(results.some(({ isHealthy }) => isHealthy)).toBe(true);
  expect(results.filter(({ statements }) => statements > 0).length).toBeGreaterThan(10);
});
