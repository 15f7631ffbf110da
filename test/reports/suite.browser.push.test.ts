// Promise: the page of a suite is accessible, fits a phone, and opens the report of a failed run from the same file.
import { readFileSync } from 'node:fs';
import { afterAll, expect, test } from 'vitest';
import { fileWith, inFolder, perform } from '../app/cli/captured.ts';
import { byName, hostile, scenario } from '../app/cli/test/setting.ts';
import { launchChromium } from '../../bench/shared/chromium.ts';
import { barriers } from './accessible.ts';
import { Opener } from '../../bench/shared/opened.ts';
import { simulate } from '../../sim/core/engine/simulate.ts';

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
  expect(await page.locator('table').count()).toBe(1);
  expect(await page.locator('table a').count()).toBe(14);
  expect(await page.locator('details', { hasText: 'Accept' }).locator('.command').isVisible()).toBe(false);
  expect(await barriers(page)).toEqual([]);
  expect(await page.evaluate('document.documentElement.scrollWidth')).toBe(390);

  const readSelected = () => page.locator('[aria-current=true]').innerText();
  const worst = await readSelected();
  const losses = (await page.locator('table').innerText()).match(/\d+(?= lost)/g)!.map(Number);
  expect(worst).toContain(`${Math.max(...losses)} lost`);
  expect(await page.locator('thead').isVisible()).toBe(true);
  expect((await page.locator('table').boundingBox())!.width).toBeLessThan(390);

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
  const grid = (await page.locator('table').boundingBox())!;
  expect((await page.locator('.run-panel').boundingBox())!.x).toBeGreaterThan(grid.x + grid.width);
  // Its address opens the same cell.
  await page.reload();
  expect(await readPanel()).toContain(`${lost} of`);
  await page.goBack();
  await page.locator('[aria-current=true]', { hasText: worst }).waitFor();
  expect(complaints.filter((each) => !each.startsWith('request: file:'))).toEqual([]);
});
