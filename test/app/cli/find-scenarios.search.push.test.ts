// Promise: the built-in scenarios can be found.
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { bundledPaths } from '../../../bench/shared/bundled-file.ts';
import { perform } from './captured.ts';

async function findFiles(...phrases: readonly string[]): Promise<readonly string[]> {
  const { out } = await perform(['explain', '--scenarios', '--json', ...phrases]);
  return (out.match(/.+/g) ?? []).map((line) => (JSON.parse(line) as { file: string }).file);
}

test('without words, the overview has the rows of scenarios/README.md, and fits two screens', async () => {
  const { out } = await perform(['explain', '--scenarios']);
  const rows = [...readFileSync('scenarios/README.md', 'utf8').matchAll(/^\| \[.+?\]\((.+?)\) (.+) \|$/gm)];
  expect(rows.length).toBeGreaterThan(20);
  for (const [, name, rest] of rows)
    expect(out.replaceAll(/\s+/g, ' ')).toContain(`${name} ${rest!.replaceAll('| ', '')}`);
  expect(out.split('\n').length).toBeLessThan(50);
});

test('JSON has every scenario', async () => {
  expect((await findFiles()).toSorted()).toEqual(bundledPaths);
});

test('the search finds the values that a matrix compares', async () => {
  expect(await findFiles('ignore', 'pause_minority', 'autoheal')).toContainEqual(
    expect.stringContaining('HAZ-12-'),
  );
});

test('a phrase matches inside words, and with any separator', async () => {
  const files = await findFiles('ram', 'node');
  expect(files).toContain('scenarios/failover/ram-nodes.yaml');
  expect(await findFiles('heal')).toEqual(expect.arrayContaining([...(await findFiles('autoheal'))]));
  expect(await findFiles('two data_centre')).toContain('scenarios/partitions/two-data-centres.yaml');
  expect((await perform(['explain', '--scenarios', '?'])).code).toBe(2);
});

test.each([
  ['slave', 'mirror'],
  ['unsynchronised Slaves', 'unsynchronised mirrors'],
  ['master locator', 'leader locator'],
])('"%s" finds the same as "%s"', async (former, current) => {
  for (const mode of [[], ['--scenarios']]) {
    const found = await perform(['explain', ...mode, ...former.split(' ')]);
    expect(found.code).toBe(0);
    expect(found.out).toBe((await perform(['explain', ...mode, ...current.split(' ')])).out);
  }
});

test('a setting with a former term in its name is still found', async () => {
  expect(await findFiles('min-masters')).toEqual(['scenarios/broker/leader-location-min-masters.yaml']);
});
