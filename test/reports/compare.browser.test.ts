/** Promise: the runs of a comparison zoom together, and can be copied as one picture. */
import { afterAll, expect, test } from 'vitest';
import { launchChromium } from '../../bench/shared/chromium.ts';
import { copyPicture, Opener } from '../../bench/shared/opened.ts';
import { compare } from '../../sim/commands/compare/compare.ts';
import { fileWith } from '../app/cli/captured.ts';
import { TRANSIENT } from './advised-run.ts';

const browser = await launchChromium();
const opener = browser && new Opener(browser);
afterAll(async () => opener?.close());

test.skipIf(opener === null)('a comparison has the lanes, zoom and picture of a report', async () => {
  const a = fileWith('a.yaml', TRANSIENT);
  const b = fileWith('b.yaml', TRANSIENT.replace('durable: false', 'durable: true'));
  const { page, complaints } = await opener!.open(
    await (await compare({ a, b }, { jobs: 1 })).report({ jobs: 1 }),
  );
  expect(await page.locator('.row-workloads').count()).toBe(2);
  await page.locator('.stack').first().press('+');
  expect(await page.getByRole('button', { name: 'Reset zoom' }).count()).toBe(1);
  const traces = () =>
    page.locator('.stacked-run .row-workloads .plot').evaluateAll((all) => all.map((each) => each.innerHTML));
  const zoomed = await traces();
  await page.getByRole('button', { name: 'Reset zoom' }).click();
  expect((await traces()).map((trace, nth) => trace === zoomed[nth])).toEqual([false, false]);
  expect(await copyPicture(page)).toMatch(/>Run A<.*>Run B</s);
  expect(complaints).toEqual([]);
});
