/** The report of a long run opens on its incident, and the rest stays within reach. */
import { afterAll, expect, test } from 'vitest';
import { renderReport } from '../../reports/write-report.ts';
import { launchChromium } from '../../bench/shared/chromium.ts';
import { makeLongReport } from './long-run.ts';
import { answered, follow, Opener } from '../../bench/shared/opened.ts';

const browser = await launchChromium();
const opener = browser && new Opener(browser);

afterAll(async () => opener?.close());

test.skipIf(browser === null)('a long run opens zoomed, and the whole run has an address', async () => {
  const { page, complaints } = await opener!.open(await renderReport(makeLongReport()));
  const readFirstTick = () => page.locator('.stack:visible .role-axis-label text').first().textContent();
  expect(await readFirstTick()).toMatch(/^16:/);
  await page.getByRole('button', { name: 'Reset zoom' }).click();
  expect(await readFirstTick()).toBe('0:00');
  await answered(page, async () => page.locator('nav a', { hasText: 'Timeline' }).click());
  expect(await readFirstTick()).toBe('0:00');
  await follow(page, 'view=charts&t=1003');
  expect(await readFirstTick()).toMatch(/^16:/);
  await follow(page, 't=30');
  expect(await readFirstTick()).toBe('0:00');
  await page.emulateMedia({ media: 'print' });
  expect(await page.locator('.fold:visible').count()).toBe(0);
  expect(complaints).toEqual([]);
});
