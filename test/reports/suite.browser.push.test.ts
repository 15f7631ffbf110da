// Promise: the page of a suite is accessible, fits a phone, and opens the report of a failed run from the same file.
import { readFileSync } from 'node:fs';
import type { Locator } from 'playwright-core';
import { afterAll, expect, test } from 'vitest';
import type { Simulate } from '../../sim/runner/engine-types.ts';
import { engine, fileWith, inFolder, perform, scenarioText } from '../app/cli/captured.ts';
import { byName, hostile, scenario } from '../app/cli/test/setting.ts';
import { launchChromium } from '../../bench/shared/chromium.ts';
import { barriers } from './accessible.ts';
import { Opener } from '../../bench/shared/opened.ts';
import { simulate } from '../simulation.ts';

const browser = await launchChromium();
const opener = browser && new Opener(browser);
afterAll(async () => opener?.close());

test.skipIf(opener === null)('the page of a suite leads to a failed run, and back', async () => {
  const file = inFolder('suite.html');
  const files = [scenario('good.yaml', 'passes'), scenario('flaky.yaml', `flaky ${hostile}`, 'seeds: 3\n')];
  await perform(['test', ...files, '--report', file], { runner: byName });
  const { page, complaints } = await opener!.open(readFileSync(file, 'utf8'), { width: 390 });
  await page.evaluate('document.querySelectorAll("details").forEach((each) => (each.open = true))');
  expect(await barriers(page)).toEqual([]);
  await page.emulateMedia({ colorScheme: 'dark' });
  expect(await barriers(page, 'contrast')).toEqual([]);
  expect(await page.evaluate('document.documentElement.scrollWidth')).toBe(390);

  await page.getByRole('link', { name: 'Open the run' }).click();
  // The script of a report sets this attribute.
  await page.waitForSelector('html[data-view]');
  expect(await page.title()).toContain('seed 2');
  await page.goBack();
  await page.waitForSelector('#scenarios');
  expect(complaints.filter((each) => !each.includes('?run=1'))).toEqual([]);
});

const UNCONFIRMED = `name: tickets
nodes: [mq1, mq2, mq3]
net_ticktime: 8s
definitions: tickets.json
workloads:
  - { name: kiosk, publish: { routing_key: tickets, via: [mq1, mq2, mq3], rate: 1/s, stop: 5s } }
  - { name: printer, consume: { queue: tickets, via: [mq1, mq2, mq3], prefetch: 5 } }
expect: { survives: any_node }
`;

test.skipIf(opener === null)('the grid comes first, and a cell opens a run with the same loss', async () => {
  const file = inFolder('grid.html');
  fileWith('tickets.json', JSON.stringify({ queues: [{ name: 'tickets', vhost: '/', durable: true }] }));
  await perform(['test', fileWith('tickets.yaml', UNCONFIRMED), '--no-remedies', '--report', file], {
    runner: simulate,
  });
  const { page, complaints } = await opener!.open(readFileSync(file, 'utf8'), { width: 390 });
  expect(await page.locator('table.matrix').count()).toBe(1);
  expect(await page.locator('table a').count()).toBe(14);
  expect(await page.locator('details', { hasText: 'Accept' }).locator('.command').isVisible()).toBe(false);
  expect(await barriers(page)).toEqual([]);
  expect(await page.evaluate('document.documentElement.scrollWidth')).toBe(390);

  const readSelected = () => page.locator('[aria-current=true]').innerText();
  const worst = await readSelected();
  const losses = (await page.locator('table.matrix').innerText()).match(/\d+(?= lost)/g)!.map(Number);
  expect(worst).toContain(`${Math.max(...losses)} lost`);
  expect(await page.locator('table.matrix thead').isVisible()).toBe(true);
  expect((await page.locator('table.matrix').boundingBox())!.width).toBeLessThan(390);

  const cell = page.getByRole('link', { name: /^kill mq1/ });
  const [, lost] = /(\d+) lost/.exec(await cell.innerText())!;
  await cell.click();
  await cell.and(page.locator('[aria-current=true]')).waitFor();
  const readPanel = () => page.locator('.run-panel:has(.stack)').innerText();
  expect(await readPanel()).toMatch(new RegExp(`${lost} of[^]*Why`, 'i'));
  expect(await cell.getAttribute('aria-current')).toBe('true');
  const shown = await page.locator('main').innerText();
  expect([/^FAILED$/gm, /^Why$/gim, /--fault/g].map((once) => shown.match(once)?.length)).toEqual([1, 1, 1]);
  const key = (await page.getByText('Select a cell').boundingBox())!;
  expect(key.y).toBeLessThan((await page.locator('.run-panel').boundingBox())!.y);
  expect(await page.evaluate('document.documentElement.scrollWidth')).toBe(390);
  await page.setViewportSize({ width: 1366, height: 768 });
  const grid = (await page.locator('table.matrix').boundingBox())!;
  expect((await page.locator('.run-panel').boundingBox())!.x).toBeGreaterThan(grid.x + grid.width);
  // Its address opens the same cell.
  await page.reload();
  expect(await readPanel()).toContain(`${lost} of`);
  await page.goBack();
  await page.locator('[aria-current=true]', { hasText: worst }).waitFor();
  expect(complaints.filter((each) => !each.startsWith('request: file:'))).toEqual([]);
});

async function openPage(words: readonly string[], runner: Simulate, width = 1280) {
  const file = inFolder('page.html');
  await perform([...words, '--no-remedies', '--report', file], { runner });
  return (await opener!.open(readFileSync(file, 'utf8'), { width })).page;
}

async function readChecks(part: Locator): Promise<readonly (readonly string[])[]> {
  const rows = await part.locator('table', { hasText: 'Observed' }).locator('tbody tr').allInnerTexts();
  return rows.map((row) => row.split('\t').map((cell) => cell.trim().replaceAll(/\s+/g, ' ')));
}

/** With `transient`, the restart loses all 8 messages. */
function writeRestart(name: string, persistent: string, rest: string): string {
  return fileWith(
    `${name}.yaml`,
    `name: ${name}
description: The only node restarts while eight messages wait.
rabbitmq: "4.2"
nodes: [mq1]
queues: [{ name: slips, type: classic }]
workloads:
  - { name: till, publish: { routing_key: slips, rate: 4/s, messages: 8, confirms: true, persistent: ${persistent} } }
chaos: [{ at: 5s, kill: mq1, for: 2s }]
seeds: 2
${rest}
`,
  );
}

test.skipIf(opener === null).each([1280, 390])(
  'a link opens a scenario with its heading, description and checks, and accepted damage reads as such (%i px)',
  async (width) => {
    const others = ['b', 'c', 'd', 'e', 'f', 'g'].map((name) => writeRestart(`sound-${name}`, 'true', ''));
    const accepting = writeRestart(
      'accepting',
      'false',
      'expect: { lost: "<= 8", messages: { published: 8 } }',
    );
    const page = await openPage(['test', accepting, ...others], simulate, width);
    await page.setViewportSize({ width, height: 400 });
    const readRow = (name: string) => page.locator('#scenarios tr', { hasText: name }).innerText();
    expect(await readRow('accepting')).toMatch(/^~ accepting[^]*8 accepted/);
    expect(await readRow('sound-b')).toMatch(/^✓ sound-b/);

    await page.getByRole('link', { name: 'accepting' }).click();
    const part = page.locator('details[open]');
    await part.getByText('The only node restarts').waitFor();
    expect((await part.locator('summary').boundingBox())!.y).toBeGreaterThanOrEqual(0);
    expect(await readChecks(part)).toEqual([
      ['lost <= 8 (line 10)', '8', '~ accepted'],
      ['published = 8 (line 10)', '8', '✓ passed'],
      ['no other damage (by default)', 'none', '✓ passed'],
    ]);
    expect(await barriers(page)).toEqual([]);
    expect(await page.evaluate('document.documentElement.scrollWidth')).toBe(width);
  },
);

const DEMANDS_LOSS =
  'matrix: { workloads.till.publish.persistent: [true, false] }\nexpect: { lost: { min: 1 } }';

test.skipIf(opener === null)('a required loss reads as expected, and a link opens its timeline', async () => {
  const page = await openPage(['test', writeRestart('claim', 'false', 'expect: { lost: 8 }')], simulate, 390);
  expect(await page.locator('#scenarios').innerText()).toMatch(
    /✓ claim[^]*8 expected[^]*The only node restarts/,
  );
  await page.getByRole('link', { name: 'claim', exact: true }).click();
  await page.getByRole('link', { name: 'Show the timeline' }).click();
  expect(await page.locator('details .run-panel:has(.stack)').innerText()).toMatch(
    /8 confirmed messages were lost/i,
  );
  expect(await barriers(page)).toEqual([]);
  expect(await page.evaluate('document.documentElement.scrollWidth')).toBe(390);
});

test.skipIf(opener === null)('a failed check comes first, with the seeds in which it failed', async () => {
  const page = await openPage(['test', writeRestart('cells', 'true', DEMANDS_LOSS)], simulate);
  const failed = page.locator('.entry');
  expect(await failed.locator('h2').first().innerText()).toContain('Expected lost >= 1, observed 0');
  expect((await readChecks(failed))[0]).toEqual(['lost >= 1 (line 11)', '0', '✗ failed in 2 of 2 seeds']);
});

test.skipIf(opener === null)(
  'a matrix names the expectation that failed, and marks no winner by it',
  async () => {
    const page = await openPage(['matrix', writeRestart('cells', 'true', DEMANDS_LOSS)], simulate);
    expect(await page.locator('.alert').allInnerTexts()).toEqual([
      expect.stringMatching(
        /lost >= 1 \(line 11\) was not met in (\d+) of \1 runs with .*persistent.* \(observed 0\)/,
      ),
    ]);
    await page.evaluate('document.querySelectorAll("details").forEach((each) => (each.open = true))');
    const cells = await page.locator('td[data-head=expectations]').allInnerTexts();
    expect(cells).toEqual(expect.arrayContaining(['met', 'not met; lost >= 1 (line 11)']));
    expect(cells.join(' ')).not.toMatch(/[✓✗]|passed|failed/);
  },
);

test.skipIf(opener === null)('the mean of a distribution lies between its extremes', async () => {
  const file = fileWith('spread.yaml', `${scenarioText}matrix: { net_ticktime: [8s, 60s] }\n`);
  const runner = engine((_, { seed }) => ({
    messages: { published: 1_799 - (seed % 2) * 2, confirmed: 1_700 },
  }));
  const page = await openPage(['matrix', file, '--seeds', '4'], runner);
  const rows = page.locator('#spreads table', { hasText: '1,799' }).locator('tbody tr');
  const figures = (await rows.first().locator('td').allTextContents()).map((text) => text.trim());
  expect([figures[2], ...figures.slice(-2)]).toEqual(['1,797', '1,799', '1,798']);
});
