// Promise: the table of all queues can be sorted and filtered, has every queue of a large cluster, and fits a phone.
import { afterAll, expect, test } from 'vitest';
import { renderReport } from '../../reports/write-report.ts';
import { launchChromium } from '../../bench/shared/chromium.ts';
import { barriers } from './accessible.ts';
import { Opener } from '../../bench/shared/opened.ts';
import { sampleReport } from './sample.ts';

const browser = await launchChromium();
const opener = browser && new Opener(browser);
afterAll(async () => opener?.close());

const HOSTILE = `<img src=x>${'long'.repeat(40)}`;

test.skipIf(opener === null)('1,200 queues can be sorted and filtered on a phone', async () => {
  const report = sampleReport();
  const names = [HOSTILE, ...Array.from({ length: 1_199 }, (_, nth) => `q${nth + 1}`)];
  const survey = (exposed: readonly string[]) => ({
    queues: names.map((name) => ({ name, type: 'classic' as const, replicas: 1 })),
    risks: [
      { kind: 'auto_delete_queue', severity: 'warning' as const, label: 'auto-delete', queues: exposed },
    ],
  });
  const risks = { as_written: survey([HOSTILE, 'q900']), with_advice: survey(['q900']), untested: ['q7'] };
  const text = await renderReport({ ...report, result: { ...report.result, queue_risks: risks } });
  const { page, complaints } = await opener!.open(text, { width: 390 });
  await page.locator('summary', { hasText: 'All queues' }).click();
  const shown = page.locator('#queue-table td code:visible');
  const sortBy = async (heading: string) => {
    await page.locator('#queue-table button', { hasText: heading }).click();
    return shown.first().textContent();
  };
  expect(await sortBy('with the advice')).toBe('q900');
  expect(await sortBy('queue')).toBe(HOSTILE);
  await page.fill('#queue-table input', 'q1');
  expect(await sortBy('queue')).toBe('q1199');
  await page.fill('#queue-table input', 'untested');
  expect(await shown.allTextContents()).toEqual(['q7']);
  await page.fill('#queue-table input', 'Auto-delete classic');
  expect(await shown.allTextContents()).toEqual(['q900', HOSTILE]);
  expect(await page.evaluate('document.querySelector("#queue-table .scroll").scrollWidth')).toBeLessThan(390);
  expect(await barriers(page)).toEqual([]);
  expect(complaints).toEqual([]);
});
