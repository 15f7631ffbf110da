/**
 * Promise: the page of `watership play` runs the same engine as the command line, and shows the outcome of every
 * change. Most tests share one page, which begins each test with the same experiment. A new page would compile the
 * engine again.
 */
import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, beforeEach, describe, expect, test, vi } from 'vitest';
import type { PlayExperiment } from '../../../sim/tools/adapters/playground/experiment.ts';
import { readExperiment } from '../../../sim/app/cli/tools/live/play-scenario.ts';
import { renderPlay } from '../../../sim/tools/play/write-page.ts';
import { readPackageVersion } from '../../../sim/engine/package.ts';
import { renderHtmlReport } from '../../../sim/runner/html-report.ts';
import { load, parse } from '../../../sim/inputs/load.ts';
import { NO_CHROMIUM, launchChromium } from '../../../bench/shared/chromium.ts';
import { Opener } from '../../../bench/shared/opened.ts';
import { UNREADABLE } from '../../reports/unreadable.ts';
import { simulate } from '../../simulation.ts';
import { hashName, share } from '../../share.ts';
import { unpackFirstOutcome } from './first-outcome.ts';
import { LINK_OF_0_1 } from './released-links.ts';

const IS_AXIS_IN_VIEW = `(() => {
  const { top, bottom } = document.querySelector('.row-faults').getBoundingClientRect();
  return bottom > 0 && top < innerHeight;
})()`;
const browser = await launchChromium();
const opener = browser && new Opener(browser);
const skipped = browser === null ? ` (skipped: ${NO_CHROMIUM})` : '';

afterAll(async () => opener?.close());

const SMALL = `name: small # a comment
nodes: [rabbit1, rabbit2, rabbit3]
net_ticktime: 5s
queues:
  - { name: orders, declare_on: rabbit1 }
workloads:
  - { name: shop, publish: { routing_key: orders, via: rabbit2, rate: 10/s, stop: 20s, confirms: true } }
  - { name: warehouse, consume: { queue: orders, via: rabbit2, start: 25s } }
chaos:
  - { at: 10s, kill: rabbit1 } # the leader
  - { at: 15s, start: rabbit1 }
`;

/** The longest wait on a busy machine. An event that never comes fails the test. */
const PATIENT = { timeout: 120_000 };

const OTHER = SMALL.replace(
  'name: small',
  'name: other\ndescription: A second scenario. It has the same steps.',
);

const rendered = new Map<string, string>();

/** Each page is rendered once, because it comes with the result of a search for fixes. */
function renderPage(text: string): string {
  const scenarios = [
    { file: 'scenarios/small.yaml', text },
    { file: 'scenarios/other.yaml', text: OTHER },
  ];
  const html =
    rendered.get(text) ?? renderPlay({ ...scenarios[0]!, seed: null }, scenarios, readPackageVersion());
  rendered.set(text, html);
  return html;
}

/** The answers of a worker that is made like the page's own workers. */
async function collectResults(
  page: Page,
  experiments: readonly PlayExperiment[],
): Promise<readonly string[]> {
  return page.evaluate(
    `(async (experiments) => {
      const script = [...document.scripts].at(-1).textContent;
      const worker = new Worker(URL.createObjectURL(new Blob([script])));
      const results = [];
      for (const [id, experiment] of experiments.entries())
        results.push(await new Promise((resolve) => {
          // Before its answer it says how far it is.
          worker.onmessage = ({ data }) =>
            'simulatedUs' in data || resolve(data.answer?.json ?? JSON.stringify(data));
          worker.postMessage({ id, question: { ask: 'result', experiment } });
        }));
      return results;
    })(${JSON.stringify(experiments)})`,
  );
}

/**
 * Replaces the engines' work by immediate answers with the outcome that came with the page. The test is then about the
 * page alone.
 */
const scriptQuickEngines = (html: string): string => `(() => {
  const { ran, details } = ${unpackFirstOutcome(html)};
  const answers = { run: ran, details, remedies: { kind: 'remedies', reasons: ran.reasons }, summary: { kind: 'summary', summary: ran.summary } };
  Worker.prototype.postMessage = function ({ id, question }) {
    const data = structuredClone({ id, answer: answers[question.ask] });
    setTimeout(() => this.dispatchEvent(new MessageEvent('message', { data })));
  };
})()`;

/** Chooses seed 9 while seed 7 runs. Returns the values that the seed field has until the runs end. */
const CHOOSE_TWO_SEEDS = `new Promise((resolve) => {
  const lab = document.querySelector('.lab');
  const seed = document.querySelector('input[type=number]');
  const values = new Set();
  let hasRun = false;
  new MutationObserver((_, observer) => {
    values.add(seed.value);
    if (lab.classList.contains('running')) hasRun = true;
    else if (hasRun) {
      observer.disconnect();
      resolve([...values]);
    }
  }).observe(lab, { attributes: true, childList: true, subtree: true });
  for (const value of [7, 9]) {
    seed.value = value;
    seed.dispatchEvent(new Event('change'));
  }
})`;

/** Clicks a button and selects the seed field before any outcome can arrive. Returns the field's value at that time. */
const CLICK_AND_SELECT_SEED = `(name) => {
  [...document.querySelectorAll('button')].find((each) => each.textContent.trim() === name).click();
  const seed = document.querySelector('input[type=number]');
  seed.focus();
  seed.select();
  return seed.value;
}`;

/** Chooses one seed after the other, beginning with `first`. Waits for the drawn outcome after each choice. */
const CHANGE_OFTEN = `async (first, times) => {
  const charts = document.getElementById('timeline');
  const seed = document.querySelector('input[type=number]');
  for (let change = 0; change < times; change += 1) {
    const drawn = new Promise((resolve) => new MutationObserver((_, observer) => {
      observer.disconnect();
      resolve();
    }).observe(charts, { childList: true }));
    seed.value = first + change;
    seed.dispatchEvent(new Event('change'));
    await drawn;
  }
}`;

/** The memory that the page still uses after a garbage collection, in bytes. */
async function neededBytes(page: Page): Promise<number> {
  const browserTools = await page.context().newCDPSession(page);
  await browserTools.send('HeapProfiler.collectGarbage');
  await browserTools.send('HeapProfiler.collectGarbage');
  const { usedSize } = await browserTools.send('Runtime.getHeapUsage');
  return usedSize;
}

async function readEditorText(page: Page): Promise<string> {
  return (await page.locator('.cm-line').allTextContents()).join('\n');
}

/** The command line's verdict on the text in the editor. */
async function sentenceOfText(page: Page): Promise<string> {
  const { result } = simulate(parse(await readEditorText(page), { name: 'small.yaml' })[0]!);
  return stripQuotes(result.answer.sentence);
}

/** Pages set names in code type, where the terminal quotes them. */
function stripQuotes(sentence: string): string {
  return sentence.replaceAll('"', '');
}

/** The text with usual spaces between numbers and their units. */
function plain(text: string): string {
  return text.replaceAll('\u00a0', ' ');
}

/** Drags the button of a step. The events go to the button itself, because advice can move it from under the mouse. */
async function drag(page: Page, name: RegExp, byPx: number): Promise<void> {
  const step = page.getByRole('button', { name });
  await page.locator('.lab:not(.running)', { hasText: await sentenceOfText(page) }).waitFor(PATIENT);
  // Fails if something covers the button.
  await step.hover({ position: { x: 5, y: 5 } });
  const startPx = 500;
  await step.dispatchEvent('pointerdown', { button: 0, clientX: startPx });
  for (const share of [0.2, 0.5, 0.8, 1])
    await page.dispatchEvent('body', 'pointermove', { clientX: startPx + share * byPx });
  await page.dispatchEvent('body', 'pointerup');
}

/**
 * Scenarios from all folders of the package, each with a seed of its own. Incidents are left out: one of them takes as
 * long as all the others, in the same engine.
 */
function experiments(): readonly PlayExperiment[] {
  const files = readdirSync('scenarios', { recursive: true, encoding: 'utf8' })
    .filter((file) => file.endsWith('.yaml') && !file.startsWith('incidents'))
    .filter((file) => readFileSync(path.join('scenarios', file)).length < 4_000)
    .toSorted();
  return share(files, 15).map((file) => ({
    ...readExperiment(path.join('scenarios', file)),
    seed: 1 + (hashName(file) % 100),
  }));
}

describe.skipIf(browser === null)(`the page of watership play${skipped}`, () => {
  let page: Page;
  let complaints: readonly string[] = [];

  beforeAll(async () => {
    ({ page, complaints } = await opener!.open(renderPage(SMALL)));
  });

  beforeEach(async () => {
    await page.setViewportSize({ width: 1280, height: 800 });
    await page.locator('.next').waitFor({ state: 'attached' });
    // The click is forced, because the button is off if nothing was changed.
    await button('Start over').click({ force: true });
    await vi.waitUntil(async () => (await readEditorText(page)) === SMALL, PATIENT);
    // On a slow machine the run begins only after a pause, so the previous test's outcome may still be shown.
    await page.locator('.counts[aria-busy=false]').waitFor({ state: 'attached', ...PATIENT });
    await page.locator('.lab:not(.running) .hold').first().waitFor(PATIENT);
  });

  const button = (name: string | RegExp) => page.getByRole('button', { name, exact: true });
  const node = (name: string) => page.locator(`[data-node="${name}"]`);
  const seed = () => page.getByRole('spinbutton', { name: 'Seed' });
  const steps = () => page.locator('.cm-line', { hasText: ' at: ' });
  const sentence = async () => plain(await page.locator('.now .sentence').innerText());

  async function chooseSeed(chosen: number): Promise<void> {
    await seed().fill(String(chosen));
    await seed().press('Enter');
    expect(await seed().inputValue()).toBe(String(chosen));
  }

  test('the played page has the same results as the command line, for bundled scenarios with different seeds', async () => {
    const asked = experiments();
    expect(asked.length).toBeGreaterThan(20);
    const here = asked.map(({ file, seed: chosen }) =>
      JSON.stringify(simulate(load(file)[0]!, { seed: chosen! }).result),
    );
    expect(await collectResults(page, asked)).toEqual(here);
    expect(complaints).toEqual([]);
  });

  test('the advice and its trials do not push the time axis out of the first screen', async () => {
    await page.locator('[data-tried] table').last().waitFor();
    await page.evaluate('scrollTo(0, 0)');
    expect(await page.evaluate(IS_AXIS_IN_VIEW)).toBe(true);
  });

  test('the timeline is shown whole, and no heading of a column of numbers breaks within a word', async () => {
    const measure = () =>
      page.evaluate(`(() => {
      const { scrollHeight, clientHeight } = document.querySelector('.when .stack');
      const wraps = [...document.querySelectorAll('th.numbers')].map((each) => getComputedStyle(each).overflowWrap);
      return { hiddenPx: scrollHeight - clientHeight, wraps: [...new Set(wraps)] };
    })()`);
    await expect.poll(measure, PATIENT).toEqual({ hiddenPx: 0, wraps: ['normal'] });
  });

  test('a setting and the timeline are on the screen together, and a preview moves no button', async () => {
    await page.locator('.choices button').first().waitFor(PATIENT);
    await page.evaluate('scrollTo(0, 0)');
    // The details of a run replace the buttons, so they are found and measured in one step.
    const boxes = await page.evaluate<readonly { bottom: number; width: number; height: number }[]>(
      `[...document.querySelectorAll('.choices button')].map((each) => each.getBoundingClientRect().toJSON())`,
    );
    expect(boxes[0]!.height).toBeGreaterThan(0);
    expect(boxes[0]!.bottom).toBeLessThan(800);
    expect(await page.evaluate(IS_AXIS_IN_VIEW)).toBe(true);
    expect(new Set(boxes.map(({ width, height }) => `${Math.round(width)} ${Math.round(height)}`)).size).toBe(
      1,
    );
  });

  test('a dragged fault changes the scenario and the outcome, and Undo takes each drag back', async () => {
    const [before] = await steps().allInnerTexts();
    const seen = await sentence();
    await drag(page, /^kill rabbit1/, -100);
    const [after] = await steps().allInnerTexts();
    expect(after).toMatch(/^ {2}- \{ at: [\d.]+s, kill: rabbit1 \} # the leader$/);
    expect(after).not.toBe(before);
    const other = await sentenceOfText(page);
    expect(other).not.toBe(seen);
    await expect.poll(sentence, PATIENT).toBe(other);
    await button('Undo').click();
    expect(await readEditorText(page)).toBe(SMALL);
    await expect.poll(sentence, PATIENT).toBe(seen);
    // A fault that is added in the page, then dragged twice. Each drag is one change.
    await node('rabbit1').click();
    await button(/^Cut drops/).click();
    const texts = [await readEditorText(page)];
    for (const byPx of [60, -90]) {
      await drag(page, /^cut the link/, byPx);
      texts.push(await readEditorText(page));
    }
    expect(new Set(texts).size).toBe(3);
    for (const text of [texts[1], texts[0], SMALL]) {
      await button('Undo').click();
      expect(await readEditorText(page)).toBe(text);
    }
    // When the outcome is there, the time axis is still in view, and Undo keeps the keyboard focus.
    await expect.poll(sentence, PATIENT).toBe(seen);
    expect(await page.evaluate(IS_AXIS_IN_VIEW)).toBe(true);
    expect(await page.evaluate('document.activeElement.textContent')).toBe('Undo');
    expect(complaints).toEqual([]);
  });

  test('one choice cuts a node off, and the experiment does not become much longer', async () => {
    const cutOff = async (name: string): Promise<void> => {
      await node(name).click();
      await button(/^Partition/).click();
    };
    const endS = async () => Number(await page.locator('.next').getAttribute('aria-valuemax'));
    const before = await endS();
    await cutOff('rabbit2');
    await expect.poll(async () => steps().count(), PATIENT).toBe(3);
    await page.locator('.lab:not(.running)').waitFor(PATIENT);
    await cutOff('rabbit3');
    const added = (await steps().allInnerTexts()).slice(2);
    const faults = added.map((line) => /at: (\w+), partition: (.*), for/.exec(line)!);
    expect(faults.map(([, , groups]) => groups)).toEqual([
      '[[rabbit2], [rabbit1, rabbit3]]',
      '[[rabbit3], [rabbit1, rabbit2]]',
    ]);
    // Both faults begin at the same moment, and the axis does not become much longer.
    expect(faults[0]![1]).toBe(faults[1]![1]);
    expect(await endS()).toBeLessThan(1.3 * before);
  });

  test('a kill and the start after it are moved and deleted together', async () => {
    const times = async (): Promise<readonly number[]> =>
      (await steps().allInnerTexts()).map((line) => Number(/at: ([\d.]+)s/.exec(line)?.[1]));
    await button(/^kill rabbit1, at 10s, until 15s/).focus();
    await page.keyboard.press('PageUp');
    const [begins, ends] = await times();
    expect(begins).toBeGreaterThan(10);
    expect(ends! - begins!).toBeCloseTo(5, 6);
    await page.keyboard.press('Shift+PageUp');
    const [still, later] = await times();
    expect(still).toBe(begins);
    expect(later).toBeGreaterThan(ends!);
    await page.keyboard.press('Delete');
    // The `start` is deleted, too, because a `start` without its `kill` would be an error.
    await expect.poll(times, PATIENT).toEqual([]);
    await page.locator('.now', { hasText: 'Nothing lost' }).waitFor(PATIENT);
    await button('Undo').click();
    await page.locator('.hold').first().waitFor(PATIENT);
  });

  test('the played page can be used with the keyboard alone', async () => {
    await node('rabbit2').focus();
    await page.keyboard.press('Enter');
    await page.getByLabel('Other end of the link').focus();
    await page.keyboard.press('ArrowDown');
    await page.keyboard.press('Tab');
    await page.keyboard.press('Enter');
    await expect.poll(async () => steps().count(), PATIENT).toBe(3);
    // The new step is selected, and the focus stays on its node.
    await page.locator('.hold[data-step="2"][aria-pressed=true]').waitFor();
    expect(await page.locator('[data-node="rabbit2"]:focus').count()).toBe(1);
    await page.locator('.hold[data-step="2"]').focus();
    const cut = page.locator('.hold:focus');
    const [, , added] = await steps().allInnerTexts();
    expect(added).toContain('cut: [rabbit2, rabbit3]');
    await page.keyboard.press('ArrowRight');
    await expect.poll(async () => (await steps().allInnerTexts())[2], PATIENT).not.toBe(added);
    await cut.waitFor();
    await page.keyboard.press('Delete');
    await expect.poll(async () => steps().count(), PATIENT).toBe(2);
    // All seeds are one stop for the Tab key, and arrow keys move between them. A chosen seed keeps the keyboard
    // focus.
    await button(/^seed 1\b/).focus();
    await page.keyboard.press('ArrowRight');
    await page.keyboard.press('Enter');
    await page.locator('.seeds [data-seed="2"][aria-pressed=true]:focus').waitFor(PATIENT);
    await page.keyboard.press('Tab');
    expect(await page.locator('.seeds :focus').count()).toBe(0);
  });

  test('the keyboard can choose the time of the next fault', async () => {
    const moment = page.getByRole('slider', { name: 'Start time of the next fault' });
    await moment.focus();
    const said: (string | null)[] = [];
    for (const key of ['Home', 'ArrowRight', 'ArrowUp', 'ArrowLeft', 'PageUp', 'PageDown', 'PageUp']) {
      await page.keyboard.press(key);
      said.push(await moment.getAttribute('aria-valuetext'));
    }
    expect(said).toEqual([
      '0 seconds',
      '0.5 seconds',
      '1 second',
      '0.5 seconds',
      '5.5 seconds',
      '0.5 seconds',
      '5.5 seconds',
    ]);
    await page.keyboard.press('End');
    expect(await moment.getAttribute('aria-valuenow')).toBe(await moment.getAttribute('aria-valuemax'));
    await page.keyboard.press('Home');
    await page.keyboard.press('PageUp');
    await node('rabbit2').focus();
    await page.keyboard.press('Enter');
    await page.getByRole('group', { name: 'rabbit2, at 5s' }).waitFor();
    await page.keyboard.press('Enter');
    await page.locator('.cm-line', { hasText: 'at: 5s, kill: rabbit2' }).waitFor(PATIENT);
  });

  test('each key press moves a fault, even before an outcome is drawn', async () => {
    const seconds = async (): Promise<number> =>
      Number(/at: ([\d.]+)s/.exec((await steps().allInnerTexts())[0] ?? '')?.[1]);
    await button(/^kill rabbit1/).focus();
    await page.keyboard.press('ArrowRight');
    const one = (await seconds()) - 10;
    expect(one).toBeGreaterThan(0);
    // All key presses are sent at once, before the browser draws anything.
    await page.evaluate(
      `for (let press = 0; press < 9; press += 1)
        document.activeElement.dispatchEvent(new KeyboardEvent('keydown', { key: 'ArrowRight', bubbles: true }))`,
    );
    expect(await seconds()).toBeCloseTo(10 + 10 * one, 6);
  });

  test('a drag over the charts zooms in, and faults can be moved more finely there', async () => {
    await page.locator('.row-nodes').scrollIntoViewIfNeeded();
    const chart = (await page.locator('.row-nodes .plot').boundingBox())!;
    const { width } = (await page.locator('.holds').boundingBox())!;
    const endS = Number(await page.locator('.stack').getAttribute('data-to')) / 1_000_000;
    const atPx = (s: number): number => chart.x + (s / endS) * width;
    await page.mouse.move(atPx(8), chart.y + 8);
    await page.mouse.down();
    await page.mouse.move(atPx(14), chart.y + 20, { steps: 3 });
    await page.mouse.up();
    await button('Reset zoom').waitFor();
    const kill = (await button(/^kill rabbit1/).boundingBox())!;
    // The step stands at 10 s, a third of the way from 8 s to 14 s.
    expect((kill.x + 5 - chart.x) / width).toBeCloseTo(2 / 6, 1);
    await drag(page, /^kill rabbit1/, width / 20);
    const [line] = await steps().allInnerTexts();
    expect(Number(/at: ([\d.]+)s/.exec(line!)![1])).toBeCloseTo(10.3, 1);
    // The chosen stretch stays visible when the outcome is drawn.
    await page.locator('.lab:not(.running)').waitFor(PATIENT);
    expect(await button(/^kill rabbit1/).count()).toBe(1);
    await button('Reset zoom').click();
    expect(await button('Reset zoom').count()).toBe(0);
  });

  test('a remedy shows its outcome in advance, and has this outcome when it is chosen', async () => {
    const quorum = button(/^quorum/);
    // Read in one step, because a redraw clears the previews for a moment.
    const [, foretold] = await vi.waitUntil(
      async () => /^quorum\s+(\d+ lost.*)/.exec(await quorum.innerText()),
      PATIENT,
    );
    await quorum.click();
    await expect.poll(async () => page.locator('.was').innerText(), PATIENT).toContain(`now: ${foretold}`);
    await page.locator('.cm-line', { hasText: 'x-queue-type: quorum' }).waitFor();
  });

  test('the played page names the command and the file for the changed scenario', async () => {
    const command = page.locator('.share code');
    await expect.poll(async () => command.innerText(), PATIENT).toBe('npx watership run small.yaml --seed 1');
    await button(/^15s/).click();
    await expect
      .poll(async () => command.innerText(), PATIENT)
      .toBe('npx watership run small-changed.yaml --seed 1');
    const download = page.waitForEvent('download');
    await button('Save scenario').click();
    expect((await download).suggestedFilename()).toBe('small-changed.yaml');
    await page.locator('.cm-line').first().click();
    await page.keyboard.press('Home');
    for (let letter = 0; letter < 'name: '.length; letter += 1) await page.keyboard.press('ArrowRight');
    await page.keyboard.type('very-');
    await expect
      .poll(async () => command.innerText(), PATIENT)
      .toBe('npx watership run very-small.yaml --seed 1');
  });

  test('an error is shown at its line, beside the last valid experiment in grey', async () => {
    const first = page.locator('.cm-line').first();
    await first.click();
    await page.keyboard.press('Control+a');
    // The first lines alone are a valid experiment. The next line is an error.
    await page.keyboard.insertText('name: typed\nnodes: [a, b]\n');
    await page.locator('.now', { hasText: 'No messages were published' }).waitFor(PATIENT);
    await page.keyboard.insertText('net_ticktimex: 5s\n');
    await expect.poll(async () => page.getByRole('alert').innerText(), PATIENT).toMatch(/^Line 3: /);
    await page.locator('.cm-lintRange-error').waitFor();
    await expect
      .poll(async () => page.locator('[data-node] > text:first-of-type').allTextContents(), PATIENT)
      .toEqual(['a', 'b']);
    expect(await page.locator('.row-nodes .lane').allTextContents()).toEqual(['a', 'b']);
    expect(await page.locator('.tile dd').first().innerText()).toBe('0');
    expect(await page.locator('.lab.outdated').count()).toBe(1);
    expect(await page.locator('.trying').count()).toBe(0);
    expect(
      await page.locator('.turn').evaluate((turn) => (turn as unknown as { inert: boolean }).inert),
    ).toBe(true);
    await page.keyboard.press('Control+z');
    await page.getByRole('alert').waitFor({ state: 'hidden' });
    expect(await page.locator('.lab.outdated').count()).toBe(0);
  });

  test('an outcome does not overwrite a seed that is being typed', async () => {
    const before = await sentence();
    await seed().fill('7');
    // The event changes the experiment without taking the focus from the field.
    await button(/^quorum/).dispatchEvent('click');
    await expect.poll(sentence, PATIENT).not.toBe(before);
    expect(await seed().inputValue()).toBe('7');
    await seed().press('Enter');
  });

  test('the outcome of an earlier seed does not overwrite a seed that was chosen since', async () => {
    expect(await page.evaluate(CHOOSE_TWO_SEEDS)).toEqual(['9']);
  });

  test('the seed field shows a seed that Undo restores before its outcome arrives', async () => {
    await chooseSeed(7);
    await chooseSeed(9);
    expect(await page.evaluate(`(${CLICK_AND_SELECT_SEED})('Undo')`)).toBe('7');
  });

  test("Start over shows the scenario's own seed at once", async () => {
    await chooseSeed(9);
    expect(await page.evaluate(`(${CLICK_AND_SELECT_SEED})('Start over')`)).toBe('1');
  });

  test('the seed field goes back to the seed of the run after an input that is no seed', async () => {
    await chooseSeed(7);
    await seed().fill('1.5');
    await seed().press('Enter');
    expect(await seed().inputValue()).toBe('7');
  });

  test('Undo takes back changes of the text, the seed and the scenario, and scenarios can be searched', async () => {
    const undo = button('Undo');
    await chooseSeed(7);
    await button('Scenario: small. Choose another').click();
    const search = page.getByRole('searchbox', { name: 'Search scenarios' });
    await search.fill('a second');
    expect(await page.locator('.picker [data-file]').allInnerTexts()).toEqual([
      expect.stringMatching(/^other\s+scenarios\s+A second scenario\.$/),
    ]);
    await search.press('Enter');
    await page.locator('.cm-line', { hasText: 'name: other' }).waitFor(PATIENT);
    await expect.poll(async () => seed().inputValue(), PATIENT).toBe('1');
    await undo.click();
    await page.locator('.cm-line', { hasText: 'name: small' }).waitFor(PATIENT);
    await button('Scenario: small. Choose another').waitFor();
    await expect.poll(async () => seed().inputValue(), PATIENT).toBe('7');
    await undo.click();
    await expect.poll(async () => seed().inputValue(), PATIENT).toBe('1');
    await button('Redo').click();
    await expect.poll(async () => seed().inputValue(), PATIENT).toBe('7');
  });

  test.each([
    ['light', 1280],
    ['dark', 1280],
    ['light', 390],
  ] as const)('the played page is readable in %s, %d pixels wide', async (colorScheme, width) => {
    await page.emulateMedia({ colorScheme });
    await page.setViewportSize({ width, height: 800 });
    // Previews and cells have their own colours. The other seeds come after all previews, so the test waits for a
    // seed.
    await page.locator('.seeds [title]').nth(2).waitFor(PATIENT);
    expect(await page.evaluate(UNREADABLE)).toEqual([]);
    expect(await page.evaluate('document.documentElement.scrollWidth')).toBe(width);
  });

  test('the played page can undo the last hundred changes, and forgets older changes', async () => {
    // A full history would not grow, whatever its steps hold.
    await page.context().close();
    ({ page } = await opener!.open(renderPage(SMALL)));
    await page.locator('.lab:not(.running) .hold').first().waitFor(PATIENT);
    await page.evaluate(scriptQuickEngines(renderPage(SMALL)));
    const growths: number[] = [];
    for (const first of [100, 130, 160]) {
      const before = await neededBytes(page);
      await page.evaluate(`(${CHANGE_OFTEN})(${first}, 30)`);
      growths.push((await neededBytes(page)) - before);
    }
    // The charts of a single outcome are larger than this limit. What each change keeps is part of every growth;
    // compiled code and a late answer of a real engine are part of only one.
    expect(Math.min(...growths)).toBeLessThan(30 * 15_000);
    await page.evaluate(`(() => {
      const seed = document.querySelector('input[type=number]');
      for (let change = 0; change < 130; change += 1) {
        seed.value = 200 + change;
        seed.dispatchEvent(new Event('change'));
      }
    })()`);
    const undone = await button('Undo').evaluate((undo) => {
      const element = undo as unknown as { ariaDisabled: string; click: () => void };
      let undoneSteps = 0;
      for (; element.ariaDisabled !== 'true' && undoneSteps < 250; undoneSteps += 1) element.click();
      return undoneSteps;
    });
    expect(undone).toBe(100);
    await page.context().close();
  });
});

describe.skipIf(browser === null)(`a played page that is opened${skipped}`, () => {
  test('a played page shows its outcome without any script', async () => {
    const { page } = await opener!.open(renderPage(SMALL), { javaScriptEnabled: false });
    expect(await page.locator('.now h1').innerText()).toMatch(/confirmed messages were lost\.$/);
    expect(await page.locator('.stack svg').count()).toBeGreaterThan(3);
    await page.context().close();
  });

  test('a played page and a report say that the browser is too old', async () => {
    const { page } = await opener!.open('<title>empty</title>');
    await page.addInitScript('delete Array.prototype.toSorted');
    const run = simulate(parse(SMALL, { name: 'small.yaml' })[0]!, { forReport: true });
    for (const [html, answer] of [
      [renderPage(SMALL), '.now h1'],
      [await renderHtmlReport(run, 'again'), '.opening h1'],
    ] as const) {
      await page.goto(opener!.write(html));
      expect(await page.getByRole('alert').innerText()).toMatch(/too old/);
      expect(await page.locator(answer).innerText()).toMatch(/lost/i);
    }
    await page.context().close();
  });

  test('a played page shows the time after which the end of a fault no longer helps', async () => {
    const cut = `name: cut
nodes: [rabbit1, rabbit2]
net_ticktime: 5s
cluster_partition_handling: autoheal
policies:
  - { name: ha, pattern: .*, definition: { ha-mode: all, ha-sync-mode: automatic } }
queues:
  - { name: orders, declare_on: rabbit1 }
workloads:
  - { name: left, publish: { routing_key: orders, via: rabbit1, rate: 10/s, stop: 20s, confirms: true } }
  - { name: right, publish: { routing_key: orders, via: rabbit2, rate: 10/s, stop: 20s, confirms: true } }
chaos:
  - { at: 5s, cut: [rabbit1, rabbit2], for: 15s }
`;
    const { page } = await opener!.open(renderPage(cut));
    const words = page.locator('.impact-words', { hasText: /^If the fault ends by/ });
    await words.waitFor(PATIENT);
    const [harmless, tooLate] = (await words.innerText()).match(/[\d.]+(?=s)/g)!.map(Number);
    const lostWhenEndedAt = (s: number): number => {
      const text = cut.replace('for: 15s', `for: ${s - 5}s`);
      return simulate(parse(text, { name: 'cut.yaml' })[0]!).result.messages.confirmed_lost;
    };
    expect(lostWhenEndedAt(harmless!)).toBe(0);
    expect(lostWhenEndedAt(tooLate!)).toBeGreaterThan(0);
    await page.locator('.too-late').waitFor(PATIENT);
    await page.context().close();
  });

  test('Undo ends a long run that is no longer needed', async () => {
    // On a page that was changed before, the run to compare with depends on the pauses between those changes.
    const { page } = await opener!.open(renderPage(SMALL));
    await page.locator('.cm-line', { hasText: 'name: shop' }).click();
    await page.keyboard.press('ControlOrMeta+a');
    // This workload publishes messages for half a day.
    await page.keyboard.insertText(SMALL.replace('10/s, stop: 20s, confirms: true', '900/s, stop: 12h'));
    const was = page.locator('.was');
    await expect.poll(async () => was.innerText(), PATIENT).toMatch(/^Running: \d+ s simulated/);
    await page.keyboard.press('Control+z');
    // Without the end of that run, this would take many minutes.
    await page.locator('.lab:not(.running)').waitFor(PATIENT);
    expect(await page.locator('.now .severity').textContent()).toContain('Lost');
    // The new engine has not seen the earlier run. It still compares with it.
    await expect.poll(async () => was.innerText(), PATIENT).toMatch(/^Before: .*now: /);
    expect(await page.locator('.row-before').count()).toBe(1);
    await page.context().close();
  });

  test('a played page judges expectations only for the experiment of the file', async () => {
    const expected = `${SMALL}expect: { messages: { confirmed_lost: { min: 1 } }, other_damage: any }\n`;
    const { page } = await opener!.open(renderPage(expected));
    await page.locator('.expected', { hasText: '1 expectation passed' }).waitFor(PATIENT);
    await page.getByRole('button', { name: /^quorum/ }).click();
    await page.locator('.expected', { hasText: 'This change breaks 1 of' }).waitFor(PATIENT);
    expect(await page.locator('.now .sentence').innerText()).not.toMatch(/expect/);
    await page.getByRole('button', { name: 'Start over' }).click();
    await page.locator('.expected', { hasText: '1 expectation passed' }).waitFor(PATIENT);
    await page.context().close();
  });

  test('"Change it" in a report opens the same run, and the address restores a changed run', async () => {
    const [scenario] = parse(SMALL, { name: 'small.yaml', set: { net_ticktime: '8s' } });
    const run = simulate(scenario!, { seed: 5, forReport: true });
    const { page, complaints } = await opener!.open(await renderHtmlReport(run, 'again'));
    await page.getByRole('button', { name: 'Change it' }).click();
    const sentence = page.locator('.lab .now .sentence');
    await sentence.waitFor();
    expect(plain(await sentence.innerText())).toBe(stripQuotes(run.result.answer.sentence));
    expect(await page.getByRole('spinbutton', { name: 'Seed' }).inputValue()).toBe('5');
    await page.locator('.cm-line', { hasText: 'net_ticktime: 8s' }).waitFor();
    // Back leads to the report, and Forward into the same experiment.
    await expect.poll(async () => page.url(), PATIENT).toContain('#play=');
    const played = page.url();
    await page.goBack();
    await page.locator('.opening h1').waitFor(PATIENT);
    await page.goForward();
    await page.locator('.cm-line', { hasText: 'net_ticktime: 8s' }).waitFor(PATIENT);
    await page.getByRole('button', { name: /^quorum/ }).click();
    await expect.poll(async () => page.url(), PATIENT).not.toBe(played);
    // The address also has the zoom of the charts.
    const changed = page.url();
    await page.locator('.lab:not(.running) .stack').first().dispatchEvent('keydown', { key: '+' });
    await expect.poll(async () => page.url(), PATIENT).not.toBe(changed);
    await page.reload();
    await page.locator('.cm-line', { hasText: 'x-queue-type: quorum' }).waitFor();
    await page.locator('.whole-run:visible').waitFor(PATIENT);
    await page.goBack();
    await page
      .locator('.whole-run')
      .first()
      .waitFor({ state: 'hidden', ...PATIENT });
    await expect
      .poll(async () => page.getByRole('spinbutton', { name: 'Seed' }).inputValue(), PATIENT)
      .toBe('5');
    expect(complaints).toEqual([]);
    await page.context().close();
  });

  test('a played page opens an address of version 0.1.0, and also works without the right to copy', async () => {
    const { page } = await opener!.open('<title>empty</title>');
    await page.route('http://company.test/**', async (route) =>
      route.fulfill({ contentType: 'text/html', body: renderPage(SMALL) }),
    );
    await page.goto(`http://company.test/small.play.html#${LINK_OF_0_1}`);
    await page.locator('.cm-line', { hasText: 'net_ticktime: 15s' }).waitFor(PATIENT);
    await expect
      .poll(async () => page.getByRole('spinbutton', { name: 'Seed' }).inputValue(), PATIENT)
      .toBe('7');
    const cell = page.getByLabel('Configuration');
    expect(await cell.locator('option').allTextContents()).toEqual([
      'edited',
      'durable true',
      'durable false',
    ]);
    expect(await readEditorText(page)).toContain('durable: false');
    await page.getByRole('button', { name: 'Copy link' }).click();
    await page.getByRole('button', { name: 'Copy the URL instead' }).waitFor();
    await page.context().close();
  });

  test.each(['played page', 'report'])(
    'the pins of a %s are large enough for a finger on a phone',
    async (kind) => {
      const run = simulate(parse(SMALL, { name: 'small.yaml' })[0]!, { forReport: true });
      const { page } = await opener!.open(
        kind === 'report' ? await renderHtmlReport(run, 'again') : renderPage(SMALL),
        { width: 390 },
      );
      if (kind === 'report') await page.getByRole('link', { name: 'Timeline' }).click();
      const pin = page.locator('.stack .pins a:visible').last();
      // The page draws its pins again when later results arrive. For a moment there is no pin.
      await expect
        .poll(async () => {
          const { width, height } = (await pin.boundingBox()) ?? { width: 0, height: 0 };
          return width >= 24 && Math.abs(height - width) < 0.5;
        }, PATIENT)
        .toBe(true);
      const line = page.locator(`.story li${await pin.getAttribute('href')}`);
      await pin.click();
      await expect.poll(async () => line.getAttribute('class'), PATIENT).toMatch(/\bmeant\b/);
      await page.context().close();
    },
  );
});

test('the report of the tour stays below 3 MB with its played page', async () => {
  const run = simulate(load('scenarios/tour/tour.yaml')[0]!, { forReport: true });
  expect((await renderHtmlReport(run, 'again')).length).toBeLessThan(3_000_000);
  expect(await renderHtmlReport(run, 'again', 'static')).not.toContain('<script');
});
