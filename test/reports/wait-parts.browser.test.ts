/** A segment of a wait shows its text on hover and on focus, also on a phone. */
import { afterAll, expect, test } from 'vitest';
import { launchChromium } from '../../bench/shared/chromium.ts';
import { Opener } from '../../bench/shared/opened.ts';
import { renderReport } from '../../reports/write-report.ts';
import { makeDividedRun } from './divided-run.ts';

const browser = await launchChromium();
const opener = browser && new Opener(browser);

afterAll(async () => opener?.close());

test.skipIf(browser === null).each([1280, 390])(
  'the parts of a wait are readable at %i px',
  async (width) => {
    const { page, complaints } = await opener!.open(await renderReport(makeDividedRun()));
    await page.setViewportSize({ width, height: 900 });
    await expect.poll(() => page.evaluate('document.documentElement.scrollWidth')).toBeLessThanOrEqual(width);
    const tip = page.getByRole('tooltip');
    await page.getByRole('button', { name: /was back/ }).hover();
    expect(await tip.textContent()).toContain('waited 6 s until <oak> was back');
    await page.mouse.move(0, 0);
    await page.getByRole('button', { name: /until it reconnected/ }).focus();
    expect(await tip.textContent()).toContain('(reconnect: 24s, line 6)');
    const box = (await tip.boundingBox())!;
    expect([box.x >= 0, box.x + box.width <= width]).toEqual([true, true]);
    expect(await page.locator('.wait-parts li').count()).toBe(2);
    expect(complaints).toEqual([]);
  },
);
