/**
 * Promise: a report opens from disk, offline. Everything in its charts is drawn at the right time, each view serves its
 * purpose, and names are never read as markup. Most tests share one page.
 */
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, beforeEach, describe, expect, test } from 'vitest';
import { renderReport, type ReportForm } from '../../reports/write-report.ts';
import { TABS } from '../../reports/page/tab-names.ts';
import { renderHtmlReport } from '../../sim/runner/html-report.ts';
import { NO_CHROMIUM, launchChromium } from '../../bench/shared/chromium.ts';
import { barriers } from './accessible.ts';
import { makeAdvisedRun } from './advised-run.ts';
import {
  answered,
  copyPicture,
  follow,
  readFragment,
  Opener,
  SKELETON,
  waitForLife,
} from '../../bench/shared/opened.ts';
import { CLIPPED_TABLES, HEADINGS, OVERLAPPING, SIDEWAYS } from './laid-out.ts';
import { sampleReport } from './sample.ts';
import { UNREADABLE } from './unreadable.ts';
import { HARMLESS, HOSTILE, largestReport, reportWithText } from './variants.ts';
import { formatAnswer } from '../../reports/sections/answer-as-text.ts';

const OPEN_ALL = `document.querySelectorAll('details').forEach((details) => { details.open = true; })`;
const PLOT_WIDTH = 1000;
const END_S = 46;
const LONG = 'a.name.that.goes.on.and.on.'.repeat(8);

const sampleLife = (id: string) => sampleReport().messageLives.find((life) => life.id === id)!;

const reports = { usual: sampleReport, long: () => reportWithText(LONG), largest: largestReport };
const rendered = new Map<string, Promise<string>>();

/** The page of a report. Each page is drawn once, since drawing takes longer than most tests. */
function drawn(names: keyof typeof reports = 'usual', form: ReportForm = 'scripted'): Promise<string> {
  const key = `${names} ${form}`;
  const html = rendered.get(key) ?? renderReport(reports[names](), form);
  rendered.set(key, html);
  return html;
}

const browser = await launchChromium();
const opener = browser && new Opener(browser);
const skipped = browser === null ? ` (skipped: ${NO_CHROMIUM})` : '';

afterAll(async () => opener?.close());

/** The beginning and the end of the explorer's window, read from the address. */
async function shownSeconds(page: Page): Promise<readonly [number, number]> {
  const [, from, to] = /&from=([\d.]+)&to=([\d.]+)/.exec(await readFragment(page))!;
  return [Number(from), Number(to)];
}

describe.skipIf(browser === null)(`a report${skipped}`, () => {
  let page: Page;
  let complaints: readonly string[] = [];

  beforeAll(async () => {
    ({ page, complaints } = await opener!.open(await drawn()));
  });

  beforeEach(async () => {
    await page.emulateMedia({ media: 'screen', colorScheme: 'light' });
  });

  /** Moves the shared page to a place. */
  const at = async (fragment: string): Promise<void> => {
    if ((await readFragment(page)) !== `#${fragment}`) await follow(page, fragment);
  };

  test('the copied picture has the fixed run, and never passes off a recovery as that', async () => {
    const [written, recovered] = [sampleReport(), reportWithText('mended')];
    for (const fixed of [undefined, written]) {
      const own = await opener!.open(await renderReport(written, 'scripted', fixed, recovered));
      const svg = await copyPicture(own.page);
      expect(svg.includes('>With the fix<')).toBe(fixed !== undefined);
      expect(svg).not.toContain('mended');
      expect(own.complaints).toEqual([]);
      await own.page.context().close();
    }
  });

  test('the answer can be copied from the Overview, and the replay moves the line in the charts', async () => {
    const { page, complaints } = await opener!.open(await drawn());
    await page.evaluate('void (navigator.clipboard.writeText = async (text) => { window.copied = text; })');
    await page.getByRole('button', { name: 'Copy the answer' }).click();
    expect(await page.evaluate('window.copied')).toBe(formatAnswer(sampleReport()));
    expect(await page.locator('.replay:visible, .cursor:visible, #rules [open]').count()).toBe(0);
    await follow(page, 'charts');
    await page.locator('.replay-controls input').fill('20');
    expect(await readFragment(page)).toBe('#view=charts&t=20');
    expect(await page.locator('#timeline .cursor:not(.hover)').innerText()).toBe('0:20.000');
    expect(await page.locator('.caption time').first().innerText()).toBe('0:20');
    expect(complaints).toEqual([]);
    await page.context().close();
  });

  test('the charts show the values under the pointer, and a drag zooms in', async () => {
    await at('charts');
    const stack = page.locator('#timeline .stack');
    const rows = (await stack.locator('.row-nodes .plot').boundingBox())!;
    const atPx = (s: number): number => rows.x + (s / END_S) * PLOT_WIDTH;
    await page.mouse.move(atPx(30.2), rows.y + 40);
    // rabbit3 is stopped from 29.908 s to 30.437 s, a span without room for a word.
    const panel = page.locator('.moment-panel');
    expect(await panel.innerText()).toMatch(/^0:30\.2\d\d[^]*Nodes[^]*rabbit3 stopped/);
    await page.mouse.down();
    await page.mouse.move(atPx(31.2), rows.y + 50, { steps: 4 });
    await page.mouse.up();
    const zoomed = await readFragment(page);
    expect(zoomed).toMatch(/^#view=charts&from=30\.\d+&to=31\.\d+$/);
    // The line under the pointer would name a moment that is somewhere else now.
    expect(await stack.locator('.cursor.hover').isHidden()).toBe(true);
    const ticks = () => stack.locator('.role-axis-label text').allTextContents();
    expect((await ticks())[0]).toMatch(/^0:30\.\d$/);
    expect(await stack.locator('.row-nodes .mark-text text').allTextContents()).toContain('stopped');
    await stack.focus();
    await page.keyboard.press('-');
    expect(Number((await ticks())[0]!.slice(2))).toBeLessThan(30.2);
    await page.keyboard.press('0');
    expect((await ticks())[0]).toBe('0:00');
    expect(await readFragment(page)).toBe('#charts');
    // Each zoom has an address: Back undoes it, and a link opens it.
    await answered(page, async () => page.goBack());
    await answered(page, async () => page.goBack());
    expect(await readFragment(page)).toBe(zoomed);
    expect((await ticks())[0]).toMatch(/^0:30\.\d$/);
    expect(complaints).toEqual([]);
  });

  test('all tabs show the selected range', async () => {
    const { page, complaints } = await opener!.open(await drawn(), { fragment: 'from=13&to=15' });
    const open = (name: string) =>
      answered(page, async () => page.locator('nav a', { hasText: name }).click());
    await open('Events');
    expect(await page.locator('#explorer [aria-live]').innerText()).toContain('from 0:13.000 to 0:15.000');
    await page.getByTitle('zoom in').click();
    await open('Messages');
    expect(await page.locator('#life .found').innerText()).toContain('from 0:13.500 to 0:14.500');
    await open('Scenario');
    await open('Timeline');
    expect(await page.locator('#timeline .role-axis-label text').first().textContent()).toMatch(
      /^0:13\.[56]$/,
    );
    expect(complaints).toEqual([]);
    await page.context().close();
  });

  test('the timelines are on the first screen, can be filtered, and each burst opens its cause and messages', async () => {
    const { page, complaints } = await opener!.open(await drawn());
    await page.setViewportSize({ width: 1366, height: 768 });
    const time = page.locator('.run-timelines');
    const { y, height } = (await time.locator('.stack').boundingBox())!;
    expect(y + height).toBeLessThanOrEqual(768);
    const titles = async () =>
      (await time.locator('.row-title').allInnerTexts()).map((text) => text.replace('\n', ' '));
    const all = ['Lost 37', 'Unconfirmed 526', 'Duplicates 2', 'Redelivered 309'];
    expect(await titles()).toEqual(all);
    await time.getByLabel('Filter by client').selectOption('con3');
    expect(await readFragment(page)).toBe('#client=con3');
    expect(await titles()).toEqual(all);
    expect(await time.locator('.row-workloads .lane').allTextContents()).toEqual(['con3: received 1,250']);
    await time.getByLabel('Filter by client').selectOption('pub2');
    expect(await titles()).toEqual(['Lost 0', 'Duplicates 2', 'Redelivered 309']);
    await answered(page, async () => page.goBack());
    expect(await titles()).toEqual(all);
    await time.getByRole('button', { name: '37 messages lost at 0:31' }).click();
    const card = page.locator('.spot-card');
    expect(await card.innerText()).toMatch(
      /37 lost[^]*publisher pub1; queue ha\.q; consumer con3 HAZ-8 PAR-26/,
    );
    await card.getByRole('link', { name: 'pub1-1476' }).click();
    await waitForLife(page, 'pub1-1476');
    expect(complaints).toEqual([]);
  });

  test.each([
    ['story', '#story'],
    ['timeline', '#timeline'],
    ['view=charts&t=30.5&from=30&to=31&chart=2', '.moment-panel.is-pinned'],
    ['view=cluster&t=20.5', '.side.apart >> nth=0'],
    ['messages', '#messages'],
    ['t=20.5', '.replay'],
    ['from=13&to=15', '.run-timelines'],
    ['figures', '#figures'],
    ['pictures', '.replay'],
    ['t=14&from=13&to=15', '.replay'],
    ['replay', '#replay'],
    ['rules', '#rules .rule >> nth=0'],
  ])('the link #%s shows its content', async (fragment, selector) => {
    await at(fragment);
    const { y } = (await page.locator(selector).boundingBox())!;
    expect(y).toBeGreaterThanOrEqual(-1);
    expect(y).toBeLessThan(800);
  });

  test('the report shows one view at a time, which the keyboard can choose, and all views in print', async () => {
    // This test needs its own page, in which no element has the keyboard focus.
    const { page, complaints } = await opener!.open(await drawn());
    const shown = () => page.locator('main > section:visible').evaluateAll((all) => all.map(({ id }) => id));
    const answer = [''];
    expect(await shown()).toEqual(answer);
    const tab = page.locator('nav a', { hasText: 'Timeline' });
    for (let presses = 0; presses < 20 && !(await tab.evaluate((a) => a.matches(':focus'))); presses += 1)
      await page.keyboard.press('Tab');
    await answered(page, async () => page.keyboard.press('Enter'));
    expect(await shown()).toEqual(['pictures', 'timeline', 'story', 'cluster-views']);
    expect(await tab.getAttribute('aria-current')).toBe('page');
    await answered(page, async () => page.goBack());
    expect(await shown()).toEqual(answer);
    await page.keyboard.press('?');
    await page.getByRole('dialog', { name: 'Keyboard shortcuts' }).waitFor();
    await page.keyboard.press('Escape');
    await answered(page, async () => page.keyboard.press('2'));
    expect(await shown()).toEqual(['pictures', 'timeline', 'story', 'cluster-views']);
    await page.emulateMedia({ media: 'print' });
    expect(await shown()).toEqual(expect.arrayContaining(['timeline', 'story', 'scenario', 'rules']));
    expect(complaints).toEqual([]);
  });

  test('the story has steps with links to their times, and is available as Mermaid text', async () => {
    await at('story');
    const steps = page.locator('#story .story > li');
    expect(await steps.count()).toBe(14);
    await page.locator('.mermaid summary').click();
    expect(await page.locator('#story-mermaid').textContent()).toMatch(
      /^flowchart TD\n {2}s1\["0:08\.000: The links/,
    );
    expect(await page.locator('#story-mermaid').textContent()).toContain('s7 --- s8');
    await answered(page, async () => steps.nth(7).locator('a.moment').click());
    expect(await readFragment(page)).toMatch(/#t=29\.812$/);
  });

  test('the report finds messages by id and by outcome, and shows the trace of a message', async () => {
    await at('life');
    await page.getByLabel('Outcome').selectOption('lost');
    expect(await page.locator('#life .found').innerText()).toContain('pub1-1440 to pub1-1476');
    await page.getByLabel('Message id').fill('pub1-144');
    expect(await page.locator('#life .found tbody tr').count()).toBe(10);
    await page.getByLabel('Message id').fill('pub1-1443');
    await page.keyboard.press('Enter');
    await waitForLife(page, 'pub1-1443');
    expect(await readFragment(page)).toMatch(/#msg=pub1-1443$/);
    expect(await page.locator('.fate-box').innerText()).toMatch(
      /^lost .* HAZ-8 PAR-26 .* starting at 0:30\.636/,
    );
    expect(await page.locator('.steps tbody tr').count()).toBe(sampleLife('pub1-1443').steps.length + 1);
    expect(await page.locator('.steps .is-context').innerText()).toContain('becomes the leader of ha.q');
    expect(await page.locator('.steps th.lifelines span').count()).toBeGreaterThan(1);
    await follow(page, 'msg=nobody-7');
    expect(await page.locator('#life').innerText()).toContain('nobody-7: No message has this id.');
    expect(complaints).toEqual([]);
  });

  test('the keyboard selects the steps of a trace, and the page shows the state after each', async () => {
    const { page, complaints } = await opener!.open(await drawn(), { fragment: 'life' });
    const times = page.locator('.steps td:first-child button');
    await times.first().focus();
    await page.keyboard.press('Enter');
    expect(await times.first().getAttribute('aria-current')).toBe('step');
    await page.keyboard.press('ArrowDown');
    expect(await page.locator('.steps [aria-current=step]:focus').count()).toBe(1);
    expect(await times.nth(1).getAttribute('aria-current')).toBe('step');
    expect(await page.locator('.trace-state h4').innerText()).toContain(await times.nth(1).innerText());
    expect(complaints).toEqual([]);
  });

  test('the report first shows the trace of a lost message, and says if there is no message', async () => {
    const { page } = await opener!.open(await drawn(), { fragment: 'life' });
    expect(await page.locator('#life').innerText()).toContain('one of the worst affected messages');
    expect(await page.locator('.fate-box').first().innerText()).toMatch(/^lost /);
    expect(await page.locator('.steps th.lifelines span').count()).toBeGreaterThan(1);
    const none = {
      ...sampleReport().flow,
      messages: 0,
      steps: 0,
      courses: 0,
      fates: [],
      bytes: new Uint8Array(0),
    };
    const empty = await renderReport({ ...sampleReport(), flow: none });
    const { page: other, complaints } = await opener!.open(empty, { fragment: 'life' });
    expect(await other.locator('#life').innerText()).toContain('No message was published');
    expect(await other.locator('#life form').count()).toBe(0);
    expect(complaints).toEqual([]);
  });

  test('the view of the cluster follows the one clock of its tab', async () => {
    const { page } = await opener!.open(await drawn(), { fragment: 'view=charts' });
    const slider = page.locator('[data-views=charts] input');
    expect(await slider.count()).toBe(1);
    const opening = await page.locator('#cluster-views').innerText();
    const seconds = await slider.inputValue();
    await slider.fill('20.5');
    expect(await page.locator('#cluster-views .lead').innerText()).toContain('since 0:13.918');
    await follow(page, `view=cluster&t=${seconds}`);
    expect(await page.locator('#cluster-views').innerText()).toBe(opening);
  });

  test('the view of the cluster shows what each node knows, with both sides of a split beside each other', async () => {
    await at('view=cluster&t=20.5');
    const cards = page.locator('.card');
    expect(await cards.locator('h4').allInnerTexts()).toEqual([
      'rabbit1 running',
      'rabbit2, rabbit3 running',
    ]);
    expect(await page.locator('.side.apart').count()).toBe(2);
    const [one, two] = await page.locator('.side.apart').all();
    expect((await one!.boundingBox())!.y).toBe((await two!.boundingBox())!.y);
    expect(await one!.innerText()).toMatch(/Side 1 sees rabbit1[^]*≠ ha.q\s+running\s+rabbit1/);
    expect(await two!.innerText()).toMatch(/rabbit2, rabbit3[^]*≠ ha.q\s+running\s+rabbit2\s+✓\srabbit3/);
    await page.locator('button', { hasText: 'next change' }).focus();
    await answered(page, async () => page.keyboard.press('Enter'));
    expect(await readFragment(page)).toMatch(/#view=cluster&t=29\.913$/);
    expect(await page.locator('.side').last().innerText()).toMatch(/Not running\s+rabbit3 stopped/);
    expect(await page.locator('#cluster-views .lead').innerText()).toContain('still report a partition');
    await page.locator('.replay-controls input').focus();
    await page.keyboard.press('Home');
    expect(await readFragment(page)).toMatch(/t=0$/);
    expect(await page.locator('.side.apart').count()).toBe(0);
    await answered(page, async () => page.locator('nav a', { hasText: 'Timeline' }).click());
    const chart = (await page.locator('#timeline .stack .row-nodes .plot').boundingBox())!;
    await page.mouse.click(chart.x + (14 / 46) * 1000, chart.y + 10);
    expect(await readFragment(page)).toMatch(/^#view=charts&t=1[34]\./);
    expect(await page.locator('.side.apart').count()).toBe(2);
  });

  test('the explorer zooms, moves and filters events, and its address keeps the window', async () => {
    await at('view=explorer&from=10&to=20');
    const state = page.locator('#explorer [aria-live]');
    expect(await state.innerText()).toContain('from 0:10.000 to 0:20.000');
    await page.getByTitle('zoom in').click();
    expect(await state.innerText()).toContain('from 0:12.500 to 0:17.500');
    await page.locator('.explorer-box').focus();
    await page.keyboard.press('ArrowRight');
    expect(await readFragment(page)).toMatch(/#view=explorer&from=13\.5&to=18\.5$/);
    const chart = (await page.locator('.explorer-chart').boundingBox())!;
    await page.mouse.move(chart.x + chart.width / 2, chart.y + 40);
    await page.mouse.down();
    await page.mouse.move(chart.x + chart.width / 2 + 100, chart.y + 40, { steps: 3 });
    await page.mouse.up();
    const [fromS, toS] = await shownSeconds(page);
    expect(fromS).toBeLessThan(13.5);
    // The browser may handle a turn of the wheel with a delay, so the test waits.
    await page.mouse.wheel(0, 300);
    await page.waitForFunction(`!location.hash.includes('from=${fromS}&')`);
    const [widerFromS, widerToS] = await shownSeconds(page);
    expect((widerToS - widerFromS) / (toS - fromS)).toBeCloseTo(1.25, 5);
    await page.keyboard.press('0');
    expect(await readFragment(page)).toMatch(/from=0&to=46\.000001$/);
    await page.getByLabel('kind', { exact: true }).selectOption('queue_promoted');
    expect(await state.innerText()).toContain('2 events');
    expect(await page.locator('.explorer-chart .mark-queue').count()).toBe(2);
    await page.locator('.classes').getByLabel('queue').uncheck();
    expect(await state.innerText()).toContain('0 events');
    await page.reload();
    expect(await page.getByLabel('kind', { exact: true }).inputValue()).toBe('queue_promoted');
    expect(await state.innerText()).toContain('0 events');
    await page.locator('.classes').getByLabel('queue').check();
    await answered(page, async () => page.locator('#explorer tbody a').first().click());
    expect(await readFragment(page)).toMatch(/#t=13\.913$/);
    expect(complaints).toEqual([]);
  });

  test.each(['light', 'dark'] as const)('each view of the report is readable in %s', async (colorScheme) => {
    await page.emulateMedia({ colorScheme });
    for (const fragment of [
      'overview',
      'story',
      'charts',
      'msg=pub1-1443',
      'view=cluster&t=20.5',
      'view=explorer&t=14',
      'scenario',
      'rules',
    ]) {
      await at(fragment);
      expect(await page.evaluate(UNREADABLE)).toEqual([]);
      const levels: number[] = await page.evaluate(HEADINGS);
      expect(levels.filter((level) => level === 1)).toEqual([1]);
      expect(levels[0]).toBe(1);
      // No heading skips a level on the way down.
      expect(levels.filter((level, nth) => nth > 0 && level > levels[nth - 1]! + 1)).toEqual([]);
    }
  });

  test.each([
    ['usual', 'pub1-1443'],
    ['long', `${LONG}-1443`],
  ] as const)('each view of the report fits a phone, with %s names', async (names, message) => {
    const { page } = await opener!.open(await drawn(names), { width: 390 });
    for (const fragment of [
      'overview',
      'story',
      'charts',
      `msg=${encodeURIComponent(message)}`,
      't=20.5',
      'view=cluster&t=20.5',
      'view=explorer&t=14',
      'scenario',
      'rules',
    ]) {
      await follow(page, fragment);
      expect([fragment, await page.evaluate('document.documentElement.scrollWidth')]).toEqual([
        fragment,
        390,
      ]);
      const boxes: string[] = await page.evaluate(SIDEWAYS);
      expect(boxes.map((box) => `${fragment}: ${box}`)).toEqual([]);
    }
  });

  test.each([1440, 390])('no table is clipped at a width of %i pixels', async (width) => {
    const pages = [
      await renderHtmlReport(makeAdvisedRun()),
      await drawn('long'),
      await drawn('usual', 'static'),
    ];
    for (const html of pages) {
      const { page } = await opener!.open(html, { width });
      for (const tab of TABS) {
        await follow(page, tab);
        expect(await page.evaluate(CLIPPED_TABLES)).toEqual([]);
      }
      await page.context().close();
    }
  });

  test('the run as written and the fixed run surround the advice, and zoom together', async () => {
    const { page, complaints } = await opener!.open(await renderHtmlReport(makeAdvisedRun()));
    expect(await page.locator('.halves .topic-title').allTextContents()).toEqual(
      expect.arrayContaining(['Why', 'Do this', 'With the fix']),
    );
    const [written, fixed] = await page.locator('.charted-run .stack').all();
    const { y } = (await page.locator('table:visible').boundingBox())!;
    expect(y).toBeGreaterThan((await written!.boundingBox())!.y);
    expect(y).toBeLessThan((await fixed!.boundingBox())!.y);
    expect(await barriers(page)).toEqual([]);
    await fixed!.press('+');
    const ticks = await written!.locator('.row-faults .role-axis-label text').allTextContents();
    expect(ticks[0]).not.toBe('0:00');
    expect(await fixed!.locator('.row-faults .role-axis-label text').allTextContents()).toEqual(ticks);
    expect(complaints).toEqual([]);
    await page.context().close();
  });

  test('words in the charts do not overlap', async () => {
    const sample = sampleReport();
    const queueLanes = sample.queueLanes.map((lane) => ({
      ...lane,
      type: 'quorum' as const,
    }));
    for (const html of [await renderReport({ ...sample, queueLanes }), await drawn('long')]) {
      const { page } = await opener!.open(html, { fragment: 'charts' });
      expect(await page.evaluate(OVERLAPPING)).toEqual([]);
    }
  });

  test('Back returns to the place of the followed link', async () => {
    const { page } = await opener!.open(await drawn(), { fragment: 'story' });
    await page.setViewportSize({ width: 1280, height: 300 });
    const link = page.locator('#story a.moment').last();
    await link.scrollIntoViewIfNeeded();
    const left = await page.evaluate('scrollY');
    expect(left).toBeGreaterThan(0);
    await link.click();
    await page.locator('.replay').waitFor();
    await page.goBack();
    await page.locator('#story').waitFor();
    expect(await page.evaluate('scrollY')).toBe(left);
  });

  test('a term is explained under the keyboard focus, and in a list in print', async () => {
    await at('story');
    const word = page.locator('#story .term').first();
    await word.focus();
    const means = await word.getAttribute('data-means');
    expect(means).not.toBe('');
    expect(await page.evaluate(`getComputedStyle(document.activeElement, '::after').content`)).toContain(
      means,
    );
    await page.emulateMedia({ media: 'print' });
    expect(await page.locator(`#${await word.getAttribute('aria-describedby')}`).innerText()).toBe(means);
  });

  test('the report prints on at most seven pages', async () => {
    await at('overview');
    const pdf = (await page.pdf({ format: 'A4' })).toString('latin1');
    expect(pdf.match(/\/Type\s*\/Page\b(?!s)/g)!.length).toBeLessThanOrEqual(7);
  });

  test('a link to a line marks this line of the scenario, and a failed expectation shows its observed value', async () => {
    await at('line=23');
    expect(await page.locator('.meant').getAttribute('id')).toBe('L23');
    expect(await page.locator('#L23').isVisible()).toBe(true);
    expect(await page.locator('#L23').textContent()).toContain('✗ observed 37');
    await page.locator('#configuration summary').click();
    expect(await page.locator('#configuration').innerText()).toContain('net_ticktime');
  });

  test('a rule is explained with its source and its hazards', async () => {
    await at('PAR-26');
    const rule = page.locator('#PAR-26');
    expect(await rule.isVisible()).toBe(true);
    expect(await rule.textContent()).toContain('caused impact');
    expect(await rule.textContent()).toContain('Source CLU-11');
    await answered(page, async () => rule.locator('a', { hasText: /^HAZ-8$/ }).click());
    expect(await page.locator('#HAZ-8.meant').textContent()).toContain('occurred in this run');
  });

  test('a report without scripts shows all views that need no script', async () => {
    const html = await drawn();
    for (const [page, needsScript] of [
      [(await opener!.open(html, { javaScriptEnabled: false })).page, true],
      [(await opener!.open(await drawn('usual', 'static'))).page, false],
    ] as const) {
      await page.evaluate(OPEN_ALL);
      for (const id of ['timeline', 'story', 'messages', 'figures', 'cluster', 'scenario', 'rules'])
        expect(await page.locator(`#${id}`).isVisible()).toBe(true);
      expect((await page.locator('a[href^="#t="]').count()) > 0).toBe(needsScript);
    }
  });

  test.each(['scripted', 'static'] as const)(
    'a %s report opens from disk without a network and without errors',
    async (form) => {
      for (const names of ['usual', 'largest'] as const) {
        const { page, complaints } = await opener!.open(await drawn(names, form));
        await page.evaluate(OPEN_ALL);
        expect(complaints).toEqual([]);
        expect((await page.locator('script').count()) === 0).toBe(form === 'static');
        expect(await page.locator('.plot svg').count()).toBeGreaterThan(5);
        await page.context().close();
      }
    },
  );

  test('all rows of the charts share one time axis', async () => {
    await at('charts');
    const rows = await page.locator('#timeline .stack .plot svg').evaluateAll((charts) =>
      charts.map((chart) => {
        const { left, width } = chart.getBoundingClientRect();
        const at = (element: { getBoundingClientRect(): { left: number; right: number } }) => {
          const box = element.getBoundingClientRect();
          return [box.left - left, box.right - left];
        };
        return {
          left,
          width,
          grid: [...chart.querySelectorAll('.role-axis-grid line')]
            .map((line) => Math.round(at(line)[0]!))
            .filter((x, i, all) => all.indexOf(x) === i),
          spans: [...chart.querySelectorAll('.mark-rect path')].map(at),
          labels: [...chart.querySelectorAll('.role-axis-label text')].map(
            (text) => [text.textContent, ...at(text)] as const,
          ),
        };
      }),
    );
    expect(new Set(rows.map((row) => `${row.left} ${row.width}`)).size).toBe(1);
    const pixel = (seconds: number) => (seconds / END_S) * PLOT_WIDTH;
    for (const row of rows) {
      // Each row has the lines of the axis, and the fault is shaded from 8 s to 28 s.
      for (const seconds of [5, 10, 30, 45]) expect(row.grid).toContain(Math.round(pixel(seconds)));
      expect(
        row.spans.some(([from, to]) => Math.abs(from! - pixel(8)) < 1 && Math.abs(to! - pixel(28)) < 1),
      ).toBe(true);
    }
    const ten = rows[0]!.labels.find(([text]) => text === '0:10')!;
    expect((ten[1]! + ten[2]!) / 2).toBeCloseTo(pixel(10), 0);
    // rabbit3 is stopped from 29.908 s to 30.437 s. A border of one pixel surrounds each span.
    expect(
      rows[1]!.spans.some(
        ([from, to]) => Math.abs(from! - pixel(29.908)) < 1.1 && Math.abs(to! - pixel(30.437)) < 1.1,
      ),
    ).toBe(true);
  });

  test('the name of each node is level with its lane', async () => {
    await at('charts');
    const middle = async (locator: string) => {
      const box = await page.locator(locator).first().boundingBox();
      return box!.y + box!.height / 2;
    };
    for (const [index, node] of ['rabbit1', 'rabbit2', 'rabbit3'].entries()) {
      const lane = await middle(`#timeline .row-nodes .lane[title="${node}"]`);
      const word = await middle(`#timeline .row-nodes .plot .mark-text text[x="6"] >> nth=${index}`);
      expect(Math.abs(lane - word)).toBeLessThan(3);
    }
  });

  test.each(['light', 'dark'] as const)('the charts are readable in %s', async (scheme) => {
    await at('charts');
    await page.emulateMedia({ colorScheme: scheme });
    expect(await page.evaluate(UNREADABLE)).toEqual([]);
    // The colours of words in the charts follow the colour scheme, through the page's CSS variables.
    const word = await page.evaluate(
      `getComputedStyle(document.querySelector('.row-nodes .plot .mark-text text')).fill`,
    );
    expect(word).toBe(scheme === 'light' ? 'rgb(22, 25, 29)' : 'rgb(238, 240, 242)');
  });

  test('hostile names are shown as text in every view', async () => {
    const skeletons = async (text: string) => {
      const { page, complaints } = await opener!.open(await renderReport(reportWithText(text)));
      const seen = [await page.evaluate(SKELETON)];
      expect(await page.locator('.row-nodes .lane').first().textContent()).toBe(`${text}rabbit1`);
      const id = encodeURIComponent(`${text}pub1-1440`);
      for (const fragment of [
        `msg=${id}`,
        't=20.5',
        'view=cluster&t=20.5',
        'view=explorer&t=13',
        'story',
        'rules',
        encodeURIComponent(text),
      ]) {
        await follow(page, fragment);
        seen.push(await page.evaluate(SKELETON));
      }
      expect(await page.locator('.card h4 bdi').first().textContent()).toBe(`${text}rabbit1`);
      expect(await page.locator('.life-of code').textContent()).toBe(`${text}pub1-1440`);
      expect(await page.locator('#explorer option').allTextContents()).toContain(`${text}ha.q`);
      expect(complaints).toEqual([]);
      await page.context().close();
      return seen;
    };
    expect(await skeletons(HOSTILE)).toEqual(await skeletons(HARMLESS));
  });
});
