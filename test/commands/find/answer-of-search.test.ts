// Promise: the answer of a search tells its weaknesses apart, and names the change that prevents them.
import { expect, test } from 'vitest';
import type { Advice } from '../../../sim/analysis/result/answer.ts';
import { buildSearchAnswer } from '../../../sim/commands/find/answer-of-search.ts';
import type { BestRemedy, ClusterRemedy } from '../../../sim/commands/find/cluster-remedies.ts';
import type { ReproducedFinding, SearchResult } from '../../../sim/commands/find/search.ts';
import { EXAMINED_MAX } from '../../../sim/commands/find/search-findings.ts';
import { describeRemedy } from '../../../sim/commands/find/wording.ts';

function createLoss(hazard: string, queue = 'orders', words = 'oak is killed'): ReproducedFinding {
  return {
    problem: {
      kind: 'lost',
      confirmed: true,
      subjects: [queue],
      queues: [queue],
      hazard,
      messages: 1,
      sentence: '',
    },
    placed: [{ fault: { words, gone: [] }, atUs: 0 }],
  } as unknown as ReproducedFinding;
}

function createRemedy(prevents: readonly number[], ...keys: readonly string[]): ClusterRemedy {
  const unchanged = { before: 0, after: 0 };
  const changes = keys.map((key) => ({ path: key, value: true }));
  return {
    change: keys.join(' and '),
    changes,
    lines: [],
    prevents,
    outage: unchanged,
    duplicated: unchanged,
  };
}

function createResult(findings: readonly ReproducedFinding[], more: Partial<BestRemedy> = {}): SearchResult {
  const remedy = createRemedy([...findings.keys()], 'quorum');
  const best = { ...remedy, tried: 9, left: [], unseen: 0, ...more };
  return { findings, covered: [], harmless: 0, remedies: [remedy], best, unfinished: [] };
}

/** The remarks below the steps that were advised for the worst weakness. */
function listRemarks(found: SearchResult, kind: Advice['kind']): readonly string[] {
  const advice = { sentence: 'Set mandatory.', price: '', kind, step_table: { rows: [], remarks: [] } };
  return buildSearchAnswer(found, { ofWorst: advice as unknown as Advice, command: '', gaps: [] }).do_this!
    .step_table!.remarks;
}

test.each([
  ['fix', 1, 0],
  ['mitigation', 1, 1],
  ['fix', 2, 1],
] as const)('below the steps of a %s, a search with %i weaknesses has %i remarks', (kind, count, remarks) => {
  const found = createResult(['HAZ-1', 'HAZ-3'].slice(0, count).map((hazard) => createLoss(hazard)));
  expect(listRemarks(found, kind)).toEqual(Array(remarks).fill(expect.stringContaining('quorum')));
});

test('a weakness that only the changed cluster showed is counted apart', () => {
  const findings = [createLoss('HAZ-1'), createLoss('HAZ-3')];
  const describe = (unseen: number): string =>
    listRemarks(createResult(findings, { prevents: [0], left: [findings[1]!], unseen }), 'fix').join();
  expect(describe(0)).not.toContain('not seen');
  expect(describe(1)).toContain('1 weakness that was not seen before');
});

test('rows with the same fault differ by their queues or their hazard', () => {
  const findings = [
    createLoss('HAZ-1'),
    createLoss('HAZ-3'),
    createLoss('HAZ-3', 'mail'),
    createLoss('HAZ-3', 'orders', 'elm freezes'),
  ];
  const names = buildSearchAnswer(createResult(findings), {
    ofWorst: null,
    command: '',
    gaps: [],
  }).table!.rows.map(({ name }) => name);
  expect(new Set(names).size).toBe(findings.length);
  expect(names.map((name) => name.includes('HAZ'))).toEqual([true, true, true, false]);
});

test('a fix is not named for a weakness that a part of it prevents', () => {
  const remedies = [createRemedy([0, 1], 'quorum', 'outbox'), createRemedy([0], 'quorum')];
  const describe = (nth: number): string => describeRemedy({ remedies, unfinished: [] }, [], nth);
  expect([describe(0), describe(1)].map((text) => text.includes('outbox'))).toEqual([false, true]);
});

test('a weakness that was not examined is not said to have no fix', () => {
  const describe = (nth: number): string => describeRemedy({ remedies: [], unfinished: [] }, [], nth);
  expect([EXAMINED_MAX - 1, EXAMINED_MAX].map((nth) => describe(nth).startsWith('None'))).toEqual([
    true,
    false,
  ]);
});
