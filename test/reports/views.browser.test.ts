/** Promise: a zoom hides no loss, and the link of a report holds its view. */
import { readFileSync } from 'node:fs';
import type { Page } from 'playwright-core';
import { afterAll, describe, expect, test } from 'vitest';
import { launchChromium } from '../../bench/shared/chromium.ts';
import { answered, follow, Opener, readFragment, waitForLife } from '../../bench/shared/opened.ts';
import { renderReport } from '../../reports/write-report.ts';
import { load } from '../../sim/inputs/load.ts';
import { runScenarios } from '../../sim/commands/run/run.ts';
import { fileWith, inFolder, perform } from '../app/cli/captured.ts';
import { byName, scenario } from '../app/cli/test/setting.ts';
import { createRuns } from '../analysis/scorecard/create-runs.ts';
import { makeAdvisedRun } from './advised-run.ts';
import { renderSweep } from './pages.ts';
import { sampleSweep, STRATEGIES } from './sweep-sample.ts';
import { tabulateOtherRuns } from '../../sim/output/scorecard/other-runs-table.ts';
import { simulate } from '../simulation.ts';

const browser = await launchChromium();
const opener = browser && new Opener(browser);
afterAll(async () => opener?.close());

const tour = simulate(load('scenarios/tour/tour.yaml')[0]!, { forReport: true });
const rows = [...tour.outcomes];
const tourPage = await renderReport(tour.report!(''));

/** The texts in which a line ends between a number and its unit. */
const LONE_UNITS = String.raw`(() => {
  const found = [];
  const texts = document.createTreeWalker(document.querySelector('main'), NodeFilter.SHOW_TEXT);
  for (let text; (text = texts.nextNode()); )
    for (const { index, 0: words } of text.data.matchAll(/\d (?:ms|s|min)\b/g)) {
      const range = new Range();
      range.setStart(text, index);
      range.setEnd(text, index + words.length);
      if (new Set([...range.getClientRects()].map(({ top }) => top)).size > 1) found.push(text.data);
    }
  return found;
})()`;

async function countListed(page: Page, place: string): Promise<number> {
  const words = await page.locator(`${place} .message-list small`).first().innerText();
  return Number.parseInt(words.replaceAll(',', ''));
}

describe.skipIf(browser === null)('the view of a report', () => {
  test('a range shows the messages that were published in it, and a wait lists its lost messages', async () => {
    const { page, complaints } = await opener!.open(tourPage, { fragment: 'from=20&to=140' });
    const lost = rows.filter(({ outcome }) => outcome === 'lost');
    const inRange = lost.filter(({ published_s: s }) => s >= 20 && s <= 140).length;
    expect(lost.every(({ at_s: s }) => s! > 140) && inRange > 1_000).toBe(true);
    expect(await page.locator('.summary .row-lost .plot').textContent()).toContain(
      `${inRange.toLocaleString('en')} published here, lost later`,
    );
    await follow(page, 'view=life&from=20&to=140&outcome=lost');
    expect(await countListed(page, '#life')).toBe(inRange);

    await follow(page, 'problem=wait:shop');
    const { from, until } = tour.result.services!.nodes.find(({ name }) => name === 'shop')!.wait!;
    const meanwhile = rows.filter(({ published_s: s }) => s > from - 1e-6 && s < until + 1e-6);
    expect(await countListed(page, '.problem-panel')).toBe(meanwhile.length);
    expect(await page.locator('.problem-panel tbody').innerText()).toContain('lost');
    expect(complaints).toEqual([]);
  });

  test('lanes share one scale, a wait has one form, and the caption states its time once', async () => {
    const { page } = await opener!.open(tourPage);
    const measure = async (row: string): Promise<number> =>
      (await page.locator(`.summary .row-${row} [shape-rendering=crispEdges]`).first().boundingBox())!.height;
    expect(await measure('lost')).toBeGreaterThan(5 * (await measure('duplicated')));
    expect(await page.locator('.summary .row-leaders').innerHTML()).not.toContain('var(--mirror)');
    expect(await page.locator('main').textContent()).not.toMatch(/\d min \d+ s/);
    await follow(page, 'charts');
    expect(await page.locator('.caption').innerText()).not.toMatch(/^(\S+) Key event at \1/);
  });

  test('the link can always be copied, and has the message, the filter, the search and the types of event', async () => {
    const { page, complaints } = await opener!.open(tourPage, { fragment: 'life' });
    await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
    const client = page.locator('#messages').getByLabel('Filter by client');
    await client.selectOption('shop');
    await page.getByLabel('Message id').fill('SHOP-30');
    expect(await readFragment(page)).toBe('#view=life&client=shop&find=SHOP-30');
    expect(await page.locator('#life .found tbody tr').count()).toBe(11);
    await page.keyboard.press('Enter');
    await waitForLife(page, 'shop-30');
    await page.getByRole('button', { name: 'Copy link' }).click();
    await page.getByRole('button', { name: /^Copied/ }).waitFor();
    expect(await page.evaluate('navigator.clipboard.readText()')).toMatch(/#msg=shop-30&client=shop$/);
    await client.selectOption('warehouse');
    expect(await page.locator('#copy-link').innerText()).toBe('Copy link');
    await page.reload();
    await waitForLife(page, 'shop-30');
    expect(await client.inputValue()).toBe('warehouse');

    await answered(page, async () => page.getByRole('link', { name: 'Events' }).click());
    await page.getByRole('checkbox', { name: 'message' }).uncheck();
    await page.reload();
    expect(await page.locator('.classes input:not(:checked)').inputValue()).toBe('message');
    expect(complaints).toEqual([]);
  });

  test('on a phone, the tabs are high enough for a finger, and no unit stands alone', async () => {
    const { page } = await opener!.open(tourPage, { width: 390 });
    expect((await page.locator('.page-bar nav a').first().boundingBox())!.height).toBeGreaterThan(36);
    await page.evaluate('document.querySelectorAll("details").forEach((each) => (each.open = true))');
    const lone: string[] = [];
    for (const tab of ['charts', 'life', 'scenario', 'overview']) {
      await follow(page, tab);
      lone.push(...(await page.evaluate<string[]>(LONE_UNITS)));
    }
    expect(lone).toEqual([]);
    expect(await page.evaluate('document.documentElement.scrollWidth')).toBe(390);
    // The counter also has the turns before the first connection, so it must not be called "never sent".
    expect(await page.locator('tr', { hasText: 'skipped_while_disconnected' }).innerText()).not.toMatch(
      /never sent/,
    );
  });

  test('the headline counts as many other services as are marked', async () => {
    const run = simulate(load('scenarios/systems/split-brain-bookings.yaml')[0]!, { forReport: true });
    const { page } = await opener!.open(await renderReport(run.report!('')));
    const headline = await page.locator('.opening h1').innerText();
    const [, hit, slight] = /(\d+) other services were hit, and (\d+) more/.exec(headline)!;
    const marked = await page.locator('.is-folded .of-written g[data-service]', { hasText: /[●↳]/ }).count();
    expect(Number(hit) + Number(slight)).toBe(marked - 1);
  });

  test('a change has one name on the whole page', async () => {
    const run = makeAdvisedRun({ set: ['net_ticktime=10s'] });
    const report = run.report!('');
    const { answer } = report.result;
    const [scorecard] = createRuns({ lost: 3 });
    const side = { seed: 1, command: '', scorecard: scorecard! };
    const runs = [5, 9].map((seconds) => ({
      fault: 'a kill',
      fault_seconds: seconds,
      before: side,
      after: side,
    }));
    const advice = { ...answer.do_this!, other_runs: tabulateOtherRuns(runs, false) };
    const advised = { ...report, result: { ...report.result, answer: { ...answer, do_this: advice } } };
    const { page } = await opener!.open(await renderReport(advised, 'scripted', run.reportFixed!()));
    expect(await page.locator('.run-grids th:first-child').allTextContents()).toContain('With the fix');
    expect(await page.locator('main').innerText()).not.toMatch(/Fixed|With the change/);
  });

  test('the page of a matrix keeps its selected configuration, its zoom and its cell', async () => {
    const request = { files: [fileWith('strategies.yaml', STRATEGIES)], seeds: 1, remedies: false };
    const result = await runScenarios('run', request, { jobs: 1 }, { showsComparison: true });
    const { page } = await opener!.open((await result.report({ jobs: 1 }))!);
    const parts = ['.run-why:visible > h2', '#stacked-runs .role-axis-label text', '#selected-run > h2'];
    const readView = async () =>
      Promise.all(parts.map(async (part) => (await page.locator(part).allTextContents()).join()));
    const first = await readView();
    await page.locator('.stacked-run input:checked').press('ArrowDown');
    await page.locator('.stacked-run:has(:checked) .stack').press('+');
    await page.locator('details:has(.length-map) > summary').click();
    await page.locator('.length-map [aria-pressed=false]:visible').last().press('Enter');
    const chosen = await readView();
    expect(chosen.filter((text, nth) => text === first[nth])).toEqual([]);
    await page.reload();
    expect(await readView()).toEqual(chosen);
    expect(await page.getByRole('button', { name: 'Copy link' }).count()).toBe(1);
    await page.context().close();
  });

  test('a mean lies between the extremes', async () => {
    const sweep = sampleSweep('');
    const spread = { figure: 'published', min: 1_798, max: 1_799, mean: 1_798.9 } as const;
    const cells = sweep.cells.map((cell) => ({ ...cell, figures: [{ ...cell.figures[0]!, ...spread }] }));
    const { page } = await opener!.open(await renderSweep({ ...sweep, cells }));
    const means = page.locator('table', { hasText: 'published across the seeds' }).locator('td:last-child');
    expect((await means.first().textContent())!.trim()).toBe('1,799');
  });

  test('a link in the page of a suite leaves its heading in view', async () => {
    const file = inFolder('suite.html');
    const files = Array.from({ length: 12 }, (_, nth) => scenario(`good-${nth}.yaml`, `passes ${nth}`));
    await perform(['test', ...files, '--report', file], { runner: byName });
    const { page } = await opener!.open(readFileSync(file, 'utf8'));
    await page.setViewportSize({ width: 1280, height: 200 });
    const link = page.locator('#scenarios a[href^="#"]').first();
    const id = (await link.getAttribute('href'))!;
    await answered(page, async () => link.click());
    const heading = page.locator(`details:has(> ${id}) > summary, ${id} > .entry-title`);
    expect((await heading.boundingBox())!.y).toBeGreaterThanOrEqual(0);
  });
});
