/** Promise: the page, the terminal and the JSON list the same problems, and each leads to its lanes and messages. */
import type { Page } from 'playwright-core';
import { afterAll, describe, expect, test } from 'vitest';
import { launchChromium } from '../../bench/shared/chromium.ts';
import { answered, follow, Opener, readFragment } from '../../bench/shared/opened.ts';
import { comparePageProblems } from './listed-problems.ts';
import { drawSystem } from '../../bench/systems/draw-system.ts';
import { renderReport } from '../../reports/write-report.ts';
import { parse } from '../../sim/inputs/load.ts';
import { simulate } from '../simulation.ts';
import { barriers } from './accessible.ts';
import { TRANSIENT } from './advised-run.ts';
import {
  CALLS,
  DEAD_LETTERS,
  FAN_OUT,
  ORDER_CHAIN,
  REDELIVERIES,
  STREAM_READERS,
  TWO_FAULTS,
} from './services.ts';

const browser = await launchChromium();
const opener = browser && new Opener(browser);
afterAll(async () => opener?.close());

/** "web" and "app" wait alike for their node. Later "clerk" is down, and "books" waits for it. */
const RESTART = `name: restart
nodes: [oak]
queues: [{ name: orders, type: quorum }, { name: bills, type: quorum }]
workloads:
  - { name: web, publish: { routing_key: orders, rate: 2/s, stop: 100s, confirms: true, reconnect: 1s, buffer: 100 } }
  - { name: app, publish: { routing_key: orders, rate: 2/s, stop: 100s, confirms: true, reconnect: 1s, buffer: 100 } }
  - { name: clerk, service: { queue: orders, reconnect: 1s, publish: { routing_key: bills } } }
  - { name: books, consume: { queue: bills, reconnect: 1s } }
chaos: [{ at: 5s, kill: oak, for: 15s }, { at: 40s, restart_client: clerk, grace: 0s, downtime: 45s }]
`;

const SCENARIOS = {
  TRANSIENT,
  RESTART,
  FAN_OUT,
  STREAM_READERS,
  DEAD_LETTERS,
  CALLS,
  REDELIVERIES,
  ORDER_CHAIN,
  TWO_FAULTS,
};

function simulateReport(text: string) {
  return simulate(parse(text)[0]!, { forReport: true }).report!('');
}

async function listMarks(page: Page): Promise<readonly string[]> {
  return page.evaluate(
    `[...document.querySelectorAll('.lane-mark')].map((mark) => mark.dataset.lane + (mark.matches('.is-heir') ? ' (heir)' : ''))`,
  );
}

describe.skipIf(browser === null)('the problems of a page', () => {
  test.each([
    ...Object.entries(SCENARIOS),
    ...[1, 2, 3].map((seed) => [`system ${seed}`, JSON.stringify(drawSystem(seed).scenario)] as const),
  ])(
    'are those of the JSON and the terminal, and list as many messages as they count: %s',
    async (_, text) => {
      const report = simulateReport(text);
      const { page, complaints } = await opener!.open(await renderReport(report));
      expect(await comparePageProblems(page, report.result)).toEqual([]);
      expect(complaints).toEqual([]);
      await page.context().close();
    },
  );

  test.each([
    { width: 1280, colorScheme: 'light' },
    { width: 390, colorScheme: 'dark' },
  ] as const)('are selected by keyboard and by address at $width px', async (opening) => {
    const report = simulateReport(RESTART);
    const { page, complaints } = await opener!.open(await renderReport(report), {
      ...opening,
      fragment: 'client=web',
    });
    const panel = page.getByRole('region', { name: 'The selected problem' });
    const control = page.getByRole('button', { name: /^Show: "clerk" .*"books"/ });
    await control.press('Enter');
    expect(await readFragment(page)).toBe('#problem=wait:clerk');
    expect(await control.getAttribute('aria-pressed')).toBe('true');
    expect(await listMarks(page)).toEqual(['clerk', 'books (heir)']);

    // Two publishers send 2 messages a second each.
    const { size } = report.result.answer.problems.find(({ key }) => key === 'wait:clerk')!;
    const counts = await panel.locator('td.n').allTextContents();
    expect(Math.abs(counts.reduce((sum, count) => sum + Number(count), 0) - 4 * size)).toBeLessThan(4);
    expect(await barriers(page)).toEqual([]);
    expect(await page.evaluate('document.documentElement.scrollWidth')).toBe(opening.width);

    await panel.getByRole('button', { name: 'Zoom to this period' }).press('Enter');
    expect(await readFragment(page)).toMatch(/^#from=[\d.]+&to=[\d.]+&problem=wait:clerk$/);
    expect(await listMarks(page)).toEqual(['clerk', 'books (heir)']);
    await page.keyboard.press('Escape');
    expect([await panel.count(), await listMarks(page)]).toEqual([0, []]);
    expect(await page.evaluate('document.activeElement.ariaLabel')).toMatch(/^Show: "clerk" /);
    await answered(page, async () => page.evaluate('history.back()'));
    expect(await listMarks(page)).toEqual(['clerk', 'books (heir)']);

    await follow(page, 'problem=wait:web');
    expect((await listMarks(page)).toSorted()).toEqual(['app', 'web']);
    await panel.getByRole('combobox').selectOption('wait:app');
    expect(await readFragment(page)).toBe('#problem=wait:app');
    expect(await panel.getByRole('heading').innerText()).toMatch(/^app waited/);

    await page.getByLabel('Filter by client').first().selectOption('books');
    expect([await readFragment(page), await panel.count()]).toEqual(['#client=books', 0]);
    await follow(page, 'problem=wait:nobody');
    expect([await panel.count(), await listMarks(page)]).toEqual([0, []]);
    expect(complaints).toEqual([]);
    await page.context().close();
  });
});
