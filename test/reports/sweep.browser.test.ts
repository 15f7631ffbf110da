/**
 * Promise: the page of a sweep opens from disk, offline and without a script. It is readable in both colour schemes
 * and on a phone. Names are never read as markup.
 */
import type { Page } from 'playwright-core';
import { afterAll, describe, expect, test } from 'vitest';
import { runScenarios } from '../../sim/commands/run/run.ts';
import { fileWith } from '../app/cli/captured.ts';
import { barriers } from './accessible.ts';
import { renderSweep } from './pages.ts';
import { NO_CHROMIUM, launchChromium } from '../../bench/shared/chromium.ts';
import { CLIPPED_TABLES } from './laid-out.ts';
import { copyPicture, Opener } from '../../bench/shared/opened.ts';
import { keepsStill } from './still-page.ts';
import { sampleSweep, STRATEGIES } from './sweep-sample.ts';

const browser = await launchChromium();
const opener = browser && new Opener(browser);

afterAll(async () => opener?.close());

const draw = (text = ''): string | Promise<string> => renderSweep(sampleSweep(text));

async function openCharts(): Promise<Page> {
  const { page } = await opener!.open(await draw());
  for (const id of ['outcomes', 'spreads']) await page.locator(`details:has(> #${id}) > summary`).click();
  return page;
}

const skipped = browser === null ? ` (skipped: ${NO_CHROMIUM})` : '';

describe.skipIf(browser === null)(`the page of a sweep in a browser${skipped}`, () => {
  keepsStill(opener, draw);

  test.each([1440, 768, 390])(
    'the page of a sweep shows each chart and table in full, %i pixels wide',
    async (width) => {
      const page = await openCharts();
      await page.setViewportSize({ width, height: 800 });
      const charts = page.locator('.sweep-chart [role=img]:visible');
      // There is one more chart, which is folded.
      expect(await charts.count()).toBe(4);
      for (const chart of await charts.all()) {
        const box = await chart.boundingBox();
        expect(box!.x + box!.width).toBeLessThanOrEqual(width);
      }
      expect(await page.evaluate(CLIPPED_TABLES)).toEqual([]);
    },
  );

  test('the page of a matrix shows the run of a cell beside its map, zooms it, and opens it in the playground', async () => {
    const request = { files: [fileWith('strategies.yaml', STRATEGIES)], seeds: 1 };
    const result = await runScenarios('run', request, { jobs: 1 }, { showsComparison: true });
    expect(await result.report({ jobs: 1, form: 'static' })).not.toContain('<script');
    const { page, complaints } = await opener!.open((await result.report({ jobs: 1 }))!);
    expect(await barriers(page)).toEqual([]);
    expect(await copyPicture(page)).toMatch(/>ignore<.*>autoheal</s);
    expect((await page.locator('.map-and-run .to-copy').allInnerTexts()).join()).toContain(
      'x-queue-type: quorum',
    );
    const cell = page.getByRole('button', { name: /^autoheal, a partition of 80 s/ });
    const [, lost] = /(\d+) lost/.exec((await cell.getAttribute('aria-label'))!)!;
    await cell.press('Enter');
    const panel = page.locator('.run-panel:has(.stack)');
    expect(await panel.innerText()).toMatch(new RegExp(`${lost} of[^]*Why[^]*--set chaos.0.for=80s`, 'i'));
    await panel.locator('.stack').press('+');
    const labels = panel.locator('.role-axis-label text');
    expect(await labels.first().textContent()).not.toBe('0:00');
    for (const width of [390, 1440]) {
      await page.setViewportSize({ width, height: 800 });
      expect(await page.evaluate(CLIPPED_TABLES)).toEqual([]);
      expect(await page.locator('#copy-image').isVisible()).toBe(true);
    }
    await page.getByRole('button', { name: 'Change it in the playground' }).click();
    await page.locator('.choices [aria-pressed=true]', { hasText: 'autoheal' }).waitFor();
    expect(complaints).toEqual([]);
    await page.context().close();
  });

  test('the page of a matrix opens on its timelines, with one cursor and the Why of the selected one', async () => {
    const request = { files: [fileWith('strategies.yaml', STRATEGIES)], seeds: 1, remedies: false };
    const result = await runScenarios('run', request, { jobs: 1 }, { showsComparison: true });
    const { page, complaints } = await opener!.open((await result.report({ jobs: 1 }))!);
    const runs = page.locator('.stacked-run');
    expect(await page.locator('#stacked-runs .row-faults').count()).toBe(1);
    const last = (await runs.last().boundingBox())!;
    expect(last.y + last.height).toBeLessThan(800);
    for (const [nth, { name, drawn }] of result.internal.sweep!.cells.entries()) {
      // The start of the axis has no wait or burst, which would open a dialog.
      const position = { x: 3, y: 3 };
      await runs.nth(nth).locator('.row-lost .plot').click({ position });
      expect(await page.locator('.run-why:visible').innerText()).toMatch(
        new RegExp(`^${name}[^]*Why[^]*--seed 1`, 'i'),
      );
      const lost = await runs.nth(nth).locator('.row-lost .gutter').innerText();
      expect(/\d+/.exec(lost)![0]).toBe(String(drawn!.scorecard.lost));
    }
    const cursors = await page.locator('#stacked-runs .cursor.hover:visible').all();
    const places = await Promise.all(cursors.map(async (each) => Math.round((await each.boundingBox())!.x)));
    expect(places).toEqual([places[0], places[0], places[0]]);
    await page.setViewportSize({ width: 390, height: 800 });
    expect(await page.evaluate('document.documentElement.scrollWidth')).toBeLessThanOrEqual(390);
    expect(complaints).toEqual([]);
    await page.context().close();
  });

  test('the page of many seeds clips no table', async () => {
    const file = fileWith('seeds.yaml', STRATEGIES.replace(/^matrix.*/m, ''));
    const result = await runScenarios('seeds', { files: [file], seeds: 2, remedies: false }, { jobs: 1 });
    const { page } = await opener!.open((await result.report({ jobs: 1, form: 'static' }))!);
    for (const width of [390, 1440]) {
      await page.setViewportSize({ width, height: 800 });
      expect(await page.evaluate(CLIPPED_TABLES)).toEqual([]);
    }
    await page.context().close();
  });

  test('the data behind a chart of a sweep can be opened with the keyboard', async () => {
    const page = await openCharts();
    const data = page.locator('.sweep-chart').first().locator('details');
    expect(await data.locator('table').isVisible()).toBe(false);
    await data.locator('summary').focus();
    await page.keyboard.press('Enter');
    expect(await data.locator('table').isVisible()).toBe(true);
    expect(await data.locator('tbody tr').count()).toBe(4);
  });

  test('each configuration of a sweep has its name at the height of its row', async () => {
    const page = await openCharts();
    const map = page.locator('#outcomes .sweep-chart .wide').last();
    const names = await map
      .locator('svg text')
      .filter({ hasText: /^\d\. / })
      .all();
    const fields = await map
      .locator('svg text')
      .filter({ hasText: /^[038] of 8$/ })
      .all();
    expect(names).toHaveLength(4);
    const middle = async (nth: number, of: typeof names): Promise<number> => {
      const box = await of[nth]!.boundingBox();
      return box!.y + box!.height / 2;
    };
    for (const [nth] of names.entries())
      expect(Math.abs((await middle(nth, names)) - (await middle(nth * 2, fields)))).toBeLessThan(6);
  });
});
