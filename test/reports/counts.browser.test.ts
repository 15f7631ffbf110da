/** Promise: each count of a report, under each filter, is that of the exported rows, and leads to them. */
import { readFileSync } from 'node:fs';
import { afterAll, describe, expect, test } from 'vitest';
import { launchChromium } from '../../bench/shared/chromium.ts';
import { answered, follow, Opener, waitForLife } from '../../bench/shared/opened.ts';
import { parse } from '../../sim/inputs/load.ts';
import { barriers } from './accessible.ts';
import { checkCounts, type FindHome } from './counted-page.ts';
import { CALLS, DEAD_LETTERS, FAN_OUT, REDELIVERIES, STREAM_READERS } from './services.ts';
import { OUTCOME_CSV_HEADER, formatOutcomeLine } from '../../sim/output/words/outcome-csv.ts';
import type { RunReport } from '../../sim/output/report-data/format/run-report.ts';
import { renderReport } from '../../reports/write-report.ts';
import { simulate } from '../simulation.ts';

const browser = await launchChromium();
const opener = browser && new Opener(browser);
afterAll(async () => opener?.close());

async function openRun(text: string, change: Partial<RunReport> = {}) {
  const run = simulate(parse(text)[0]!, { forReport: true });
  const report = { ...run.report!('npx watership run services.yaml --seed 1'), ...change };
  return { rows: [...run.outcomes], ...(await opener!.open(await renderReport(report))) };
}

const RETRIES = readFileSync('scenarios/applications/retry-after-reconnect.yaml', 'utf8');

const findHome: FindHome = ({ queue }) => (queue === 'failed' ? 'jobs' : undefined);

describe.skipIf(opener === null)('the counts of a report', () => {
  test.each(Object.entries({ FAN_OUT, STREAM_READERS, DEAD_LETTERS, CALLS, RETRIES, REDELIVERIES }))(
    'are those of the export: %s',
    async (_, text) => {
      const { page, rows, complaints } = await openRun(text);
      const { checked, problems } = await checkCounts(page, rows, findHome);
      expect([...problems, ...complaints]).toEqual([]);
      expect(checked).toBeGreaterThan(40);
    },
  );

  test('lead from the worst subscriber to its lanes, its CSV and a trace that names it', async () => {
    const { page, rows, complaints } = await openRun(FAN_OUT);
    await page.locator('.is-folded g[data-service=indexer] [data-filter]').last().press('Enter');
    expect(await page.locator('.summary .lane-measure bdi').allTextContents()).toEqual([
      'index:',
      'indexer:',
    ]);
    expect(await barriers(page)).toEqual([]);
    await page.locator('.summary .row-lost .row-title button').click();
    expect(await barriers(page)).toEqual([]);
    const [download] = await Promise.all([
      page.waitForEvent('download'),
      page.getByText('Save as CSV').click(),
    ]);
    const lost = rows.filter(({ outcome, queue }) => outcome === 'lost' && queue === 'index');
    expect(
      readFileSync(await download.path(), 'utf8')
        .split(/^/m)
        .toSorted(),
    ).toEqual([OUTCOME_CSV_HEADER, ...lost.map(formatOutcomeLine)].toSorted());
    const { message } = lost.findLast(({ confirmed }) => confirmed)!;
    await page.getByRole('link', { name: message, exact: true }).click();
    await waitForLife(page, message);
    expect(await page.locator('tr:has(.fate-box)', { hasText: 'lost for indexer' }).innerText()).toContain(
      'never reaches queue index',
    );
    await answered(page, async () => page.locator('nav a', { hasText: 'Timeline' }).click());
    expect(await page.locator('#timeline').getByLabel('Filter by client').inputValue()).toBe('indexer');
    expect(complaints).toEqual([]);
  });

  test('keep to the zoom in a list by outcome, and to the filter when they leave it', async () => {
    const { page, rows } = await openRun(REDELIVERIES);
    const own = rows.filter(({ outcome, queue }) => outcome === 'duplicate' && queue === 'mails');
    const early = own.filter((row) => [row.published_s, row.at_s!].some((s) => s >= 4 && s <= 12));
    const countListed = async () =>
      Number.parseInt(await page.locator('#life .message-list small').innerText());
    await follow(page, 'view=life&from=4&to=12&queue=mails');
    await page.getByLabel('Outcome', { exact: true }).selectOption('duplicated');
    expect(early.length).toBeLessThan(own.length);
    expect(await countListed()).toBe(early.length);
    await answered(page, async () => page.locator('#life').getByText('Show the whole run').click());
    expect(await countListed()).toBe(own.length);
  });

  test('give the command of the export if the report has no room for their rows', async () => {
    const { page } = await openRun(FAN_OUT, { listings: [] });
    await page.locator('.figure-lost button').click();
    expect(await page.locator('.spot-card .command').innerText()).toBe(
      'npx watership export services.yaml --seed 1 --format messages --out messages.csv',
    );
  });
});
