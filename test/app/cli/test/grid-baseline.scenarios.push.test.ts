// A baseline compares every column of the grid. Two suites are run once, and `merge` judges them.
import { readFileSync } from 'node:fs';
import { beforeAll, describe, expect, test } from 'vitest';
import { scorecardColumns } from '../../../../sim/analysis/scorecard/scorecard.ts';
import type { TestReport } from '../../../../sim/commands/test/report.ts';
import { fileWith, inFolder, perform } from '../captured.ts';

const read = (name: string): string => readFileSync(`test/app/cli/released/2.4.0/${name}`, 'utf8');

let [current, unedited, edited] = ['', '', ''];

beforeAll(async () => {
  const words = ['test', fileWith('labels.yaml', read('labels.yaml')), '--json', '--no-remedies'];
  unedited = (await perform([...words, '--baseline', inFolder('current.json'), '--update'])).out;
  edited = (await perform([...words, '--set', 'workloads.printer.consume.prefetch=50'])).out;
  current = readFileSync(inFolder('current.json'), 'utf8');
});

const merge = (suite: string, baseline: string, ...words: string[]) => {
  const files = [fileWith('suite.json', suite), '--baseline', fileWith('kept.json', baseline)];
  return perform([
    'merge',
    ...files,
    ...(words.includes('--fail-on') ? [] : ['--fail-on', 'changed']),
    ...words,
  ]);
};

async function judge(suite: string, baseline: string, ...words: string[]) {
  const { code, out } = await merge(suite, baseline, '--json', ...words);
  const { files, notes } = JSON.parse(out) as TestReport;
  const report = files[0]!.cases[0]!;
  return { code, grid: report.comparison?.grid ?? [], notes: [...report.notes, ...notes].join('\n') };
}

test.each(scorecardColumns)('a move of "%s" in one cell fails', async (column) => {
  const stored = JSON.parse(current);
  const { scorecard } = stored.entries[0].cells[0];
  const others: Record<string, unknown> = {
    outage: { seconds: 50, end: 'recovered' },
    ends: ['partitioned'],
    not_recovered: 1,
  };
  (column in others ? scorecard : scorecard.messages)[column] = others[column] ?? 50;
  expect(await judge(unedited, JSON.stringify(stored))).toMatchObject({
    code: 1,
    grid: [{ name: 'kill mq1', column }],
  });
});

describe('against its baseline', () => {
  test('the unedited scenario passes', async () => {
    expect(await judge(unedited, current)).toMatchObject({ code: 0, grid: [] });
  });

  test.each([
    ['changed', 1],
    ['worse', 0],
  ])('more duplicates under faults come first, and --fail-on %s ends with %i', async (failOn, expected) => {
    const { code, grid } = await judge(edited, current, '--fail-on', failOn);
    expect([code, grid[0]]).toMatchObject([expected, { column: 'duplicates', was: 2 }]);
    expect(grid[0]!.is).toBe(
      Math.max(...grid.filter(({ column }) => column === 'duplicates').map(({ is }) => is!)),
    );
  });

  test('a tolerance covers the grid', async () => {
    expect((await judge(edited, current, '--tolerance', '50')).code).toBe(0);
  });
});

test('renamed nodes are compared by row', async () => {
  const renamed = current.replaceAll('"node":"mq', '"node":"old');
  expect((await judge(unedited, renamed)).grid).toEqual([]);
  expect((await judge(edited, renamed)).grid.map(({ name }) => name)).toContain('isolate');
});

test('a grid of which the baseline has no seed fails as not compared', async () => {
  const stored = JSON.parse(current);
  stored.entries[0].resilience.seeds.first = 2;
  const { code, out } = await merge(unedited, JSON.stringify(stored), '--fail-on', 'worse');
  expect([code, out]).toEqual([1, expect.stringContaining('not compared')]);
});

test('a grid with fewer seeds than the baseline is checked less', async () => {
  const stored = JSON.parse(current);
  stored.entries[0].resilience.seeds.count = 2;
  const { code, out } = await merge(unedited, JSON.stringify(stored), '--fail-on', 'worse');
  expect([code, out]).toEqual([1, expect.stringContaining('lowered from 2 to 1')]);
});

test('further seeds are no failure, and do not hide what moved in the seed of the baseline', async () => {
  const words = ['test', inFolder('labels.yaml'), '--json', '--no-remedies', '--seeds', '2'];
  const further = (await perform(words)).out;
  expect(await judge(further, current)).toMatchObject({ code: 0, grid: [] });
  const stored = JSON.parse(current);
  stored.entries[0].cells[0].scorecard.messages.duplicates = 50;
  expect(await judge(further, JSON.stringify(stored))).toMatchObject({
    code: 1,
    grid: [{ name: 'kill mq1', column: 'duplicates', was: 50 }],
  });
});

describe('in the terminal', () => {
  const addCopy = (suite: string): string => {
    const report = JSON.parse(suite) as TestReport;
    const copy = { ...(JSON.parse(unedited) as TestReport).files[0]!, file: inFolder('copy.yaml'), nth: 1 };
    return JSON.stringify({ ...report, files: [...report.files, copy] });
  };
  const addEntry = (baseline: string): string => {
    const stored = JSON.parse(baseline);
    return JSON.stringify({
      ...stored,
      entries: [...stored.entries, { ...stored.entries[0], file: 'copy.yaml' }],
    });
  };
  const GRID = /^Fault +mq1/m;

  test('a single scenario keeps its grid', async () => {
    expect((await merge(unedited, current)).out).toMatch(GRID);
  });

  test('of several scenarios, a pass has one line, and what was not checked is said once', async () => {
    const { out } = await merge(addCopy(unedited), addEntry(current));
    expect(out).toMatch(/labels\.yaml +survives 14 faults, as in the baseline; longest outage \d+ s.*\n/);
    expect(out).toMatch(/copy\.yaml +survives 14 faults, as in the baseline; longest outage \d+ s.*\n/);
    expect(out.match(/Not checked/g)).toHaveLength(1);
    expect(out).not.toMatch(GRID);
    expect((await merge(addCopy(unedited), addEntry(current), '--details')).out).toMatch(GRID);
  });

  test('a failure has the edit, the figures and the command', async () => {
    const { out } = await merge(addCopy(edited), addEntry(current));
    expect(out).toMatch(
      /^Edited +workloads\.printer\.consume\.prefetch: 2 → 50\nMoved +\w+ mq\d +duplicates 2 → \d+\n(?: .*\n)*Rerun .* --fault /m,
    );
    expect(out).not.toMatch(GRID);
  });
});
