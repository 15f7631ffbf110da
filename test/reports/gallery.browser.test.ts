/**
 * Promise: the gallery's page opens from disk, offline. Its hazards can be searched and filtered, and all of them are
 * listed without a script. The page is readable in both colour schemes and on a phone. Names are never read as
 * markup.
 */
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { drawSketch } from '../../reports/sketch/sketch.ts';
import { sampleReport } from './sample.ts';
import { renderGallery } from './pages.ts';
import { NO_CHROMIUM, launchChromium } from '../../bench/shared/chromium.ts';
import { answered, type Opened, Opener } from '../../bench/shared/opened.ts';
import { keepsStill } from './still-page.ts';
import { sampleGallery } from './gallery-sample.ts';

const browser = await launchChromium();
const opener = browser && new Opener(browser);

afterAll(async () => opener?.close());

const draw = (text = ''): string =>
  renderGallery(sampleGallery(text), { 'HAZ-70': drawSketch(sampleReport()) });

const skipped = browser === null ? ` (skipped: ${NO_CHROMIUM})` : '';

describe.skipIf(browser === null)(`the gallery in a browser${skipped}`, () => {
  let opened: Opened;

  beforeAll(async () => {
    opened = await opener!.open(draw());
  });

  keepsStill(opener, draw);

  test('the gallery has a line for each hazard, with the change that prevents it', async () => {
    const lines = opened.page.locator('details.demo summary');
    expect(await lines.count()).toBe(5);
    expect(await lines.first().innerText()).toMatch(/HAZ-3\s.*Prevented by \S+ \S+/s);
    expect(await opened.page.locator('.terms:visible').count()).toBe(0);
  });

  test('the gallery can be filtered by impact and by words', async () => {
    const { page } = opened;
    const ids = () => page.locator('details.demo:visible .id').allTextContents();
    await page.getByRole('combobox', { name: 'Impact' }).selectOption('stall');
    expect(await ids()).toEqual(['HAZ-52']);
    await page.getByRole('combobox', { name: 'Impact' }).selectOption('');
    await page.getByRole('searchbox', { name: 'Search hazards' }).fill('haz-70');
    expect(await ids()).toEqual(['HAZ-70']);
    expect(await page.locator('output').innerText()).toBe('1 of 5 hazards');
    await page.getByRole('searchbox', { name: 'Search hazards' }).fill('');
    expect(await ids()).toHaveLength(5);
  });

  test('a link opens its hazard in the gallery, with the cluster and the timelines', async () => {
    const { page } = opened;
    await answered(page, async () => page.evaluate(`location.hash = 'HAZ-70'`));
    expect(await page.locator('.demo[open] .id').allTextContents()).toEqual(['HAZ-70']);
    await page.locator('#HAZ-70 .replay svg:visible').waitFor();
    expect(await page.locator('#HAZ-70 .row-lost:visible').count()).toBe(1);
  });

  test('the gallery marks hazards that do not show as expected, with the reason', async () => {
    const { page, complaints } = opened;
    expect(await page.locator('.alert').textContent()).toContain(
      '2 of 6 hazards did not behave as documented',
    );
    expect(await page.locator('#HAZ-8.missed .cells .bad').textContent()).toBe(
      'line 9: HAZ-8 does not show, observed 7 lost by PAR-26',
    );
    expect(await page.locator('details.demo.missed').count()).toBe(1);
    expect(complaints).toEqual([]);
  });
});
