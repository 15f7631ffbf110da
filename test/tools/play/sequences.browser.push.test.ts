/**
 * Promise: after any actions in the playground, the saved files and the printed command give the page's figures from an
 * empty folder, and the link gives the same page. `WATERSHIP_SEED` chooses other sequences.
 */
import { mkdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import type { Download, Page } from 'playwright-core';
import seedrandom from 'seedrandom';
import { afterAll, describe, test, type TestContext, vi } from 'vitest';
import { launchChromium } from '../../../bench/shared/chromium.ts';
import { type Opened, Opener } from '../../../bench/shared/opened.ts';
import { listBundledScenarios } from '../../../sim/app/cli/tools/live/play-scenario.ts';
import { jobOutcomes } from '../../../sim/analysis/result/job-outcomes.ts';
import { measureKeyMetrics } from '../../../sim/analysis/result/key-metrics.ts';
import type { RunResult } from '../../../sim/analysis/result/result.ts';
import { readPackageVersion } from '../../../sim/engine/package.ts';
import { formatOutage } from '../../../sim/output/words/outages.ts';
import { formatNumber } from '../../../sim/text/phrases.ts';
import { renderPlay } from '../../../sim/tools/play/write-page.ts';
import { loadFile, simulate } from '../../simulation.ts';
import { inFolder, perform } from '../../app/cli/captured.ts';
import { hashName, share } from '../../share.ts';
import { playRandomly, settle } from './random-actions.ts';
import { SPARING_WORKERS } from './sparing-workers.ts';

const SEED = process.env['WATERSHIP_SEED'] ?? '1';
const SEQUENCES_EACH = 10;

/** Scenarios with few messages, since each action runs one. */
const WITH_MATRIX = [
  'partitions/strategies-mirrored',
  'hazards/HAZ-57-cancelled-consumer-that-does-not-know',
  'hazards/HAZ-71-queue-declared-anew-vanishes',
  'hazards/HAZ-99-promoted-mirror-deletes-its-queue',
  'hazards/HAZ4-17-killed-while-it-says-goodbye',
  'hazards/HAZ4-20-import-stops-half-way',
  'hazards/HAZ4-Q-22-impatient-publisher',
  'hazards/D-HAZ-04-delayed-messages-go-with-their-node',
  'hazards/P-HAZ-01-puback-for-a-qos-0-subscriber',
  'hazards/U-HAZ-10-khepri-deletes-delayed-messages',
];
const PLAIN = [
  'applications/outage-spends-delivery-limit',
  'applications/poller-quits-on-maintenance',
  'applications/retry-after-reconnect',
  'broker/imported-definitions',
  'broker/queue-expiry',
  'broker/single-active-consumer',
  'failover/double-failover',
  'hazards/HAZ-88-dropped-mirror-is-promoted',
  'hazards/HAZ4-29-frozen-node-loses-an-exclusive-queue',
  'systems/nack-storm',
];

const toFile = (name: string): string => `scenarios/${name}.yaml`;
const names = [...WITH_MATRIX, ...PLAIN];
const scenarios = listBundledScenarios().filter(({ file }) => names.map(toFile).includes(file));
const sequences = names.flatMap((name) =>
  Array.from({ length: SEQUENCES_EACH }, (_, nth) => [name, String(nth + 1)] as const),
);

/** What a link must restore. The comparison with the run before is no part of it. */
const READ_VIEW = String.raw`(() => {
  const all = (selector) => [...document.querySelectorAll(selector)];
  const texts = (selector) => all(selector).map((each) => each.textContent.replace(/\s+/g, ' ').trim());
  // The editor only draws the lines in sight, but copies all that are selected.
  const clipboardData = new DataTransfer();
  all('.cm-content')[0].dispatchEvent(new ClipboardEvent('copy', { clipboardData, bubbles: true }));
  return {
    text: clipboardData.getData('text/plain'),
    figures: texts('.tile > dd:first-of-type'),
    command: texts('.share code')[0],
    words: texts('[data-part=scenario], .version, .about, .now header, .tiles, .expected, [data-part=keyEvents], .share'),
    fields: all('.bar select, [data-part=seed], [data-part=fault]').map((each) => each.value),
    settings: all('.choices [aria-pressed=true]').map((each) => each.id),
    faults: all('.hold').map((each) => [each.ariaLabel, each.ariaPressed]),
    range: texts('.stack .role-axis-label text'),
  };
})()`;

interface PlayedView {
  readonly text: string;
  readonly figures: readonly string[];
  readonly command: string;
}

const browser = await launchChromium();
const opener = browser && new Opener(browser);
afterAll(async () => opener?.close());

// A page mostly waits for its reader to pause.
vi.setConfig({ maxConcurrency: 3 });

let html: string | undefined;
/** Pages that earlier tests have left, because a new one must compile the engine again. */
const idlePages: Opened[] = [];

async function openScenario(name: string, { onTestFinished }: TestContext): Promise<Opened> {
  const first = { file: 'idle.yaml', text: 'name: idle\nnodes: [a]\n', seed: null };
  html ??= renderPlay(first, scenarios, readPackageVersion());
  const opened = idlePages.pop() ?? (await opener!.open(html, { initScript: SPARING_WORKERS }));
  const { page } = opened;
  onTestFinished(async ({ task }) => {
    if (task.result?.state === 'pass') idlePages.push(opened);
    else await page.context().close();
  });
  await page.locator('[data-part=scenario]').click();
  await page.locator(`[data-file="${toFile(name)}"]`).click();
  await settle(page);
  return opened;
}

async function readView(page: Page): Promise<PlayedView> {
  await page.locator('.cm-content').press('Control+a');
  return page.evaluate(READ_VIEW);
}

/** The values of the page's tiles. */
function listFigures(result: RunResult): readonly string[] {
  const { messages, work } = result;
  const { messages: counts, outage } = measureKeyMetrics(result);
  const outcomes = jobOutcomes.filter((each) => counts[each] > 0 || each === 'lost' || each === 'duplicates');
  const numbers = [messages.published, messages.confirmed, work.processed_once];
  return [
    ...[...numbers, ...outcomes.map((each) => counts[each]), messages.redelivered].map((each) =>
      formatNumber(each),
    ),
    formatOutage(outage),
  ];
}

/** Also returns the figures of each run that the command made. */
async function runCommand(words: readonly string[]) {
  const figures: (readonly string[])[] = [];
  const output = await perform(words, {
    runner: (scenario, options) => {
      const run = simulate(scenario, options);
      figures.push(listFigures(run.result));
      return run;
    },
  });
  return { ...output, figures };
}

/** Saves the scenario and the files that it imports into a new folder. */
async function save(page: Page, folder: string, files: number): Promise<void> {
  const downloads: Download[] = [];
  const saved = page.waitForEvent('download', (each) => downloads.push(each) === files);
  await page.locator('[data-part=save]').click();
  await saved;
  mkdirSync(folder);
  await Promise.all(downloads.map((each) => each.saveAs(path.join(folder, each.suggestedFilename()))));
}

test('there are 200 sequences on 20 scenarios, ten of them with a matrix', ({ expect }) => {
  const withMatrix = scenarios.filter(({ text }) => /^matrix:/m.test(text));
  expect([sequences.length, scenarios.length, withMatrix.length]).toEqual([200, 20, 10]);
});

describe.skipIf(browser === null).concurrent('the playground', () => {
  test.for(share(sequences, 40))('%s, sequence %s', async ([name, nth], context) => {
    const { expect } = context;
    const { page, complaints } = await openScenario(name, context);
    const random = seedrandom.alea(`${SEED} ${name} ${nth}`);
    const actions: string[] = [];
    await playRandomly(
      page,
      (limit) => Math.floor(random() * limit),
      (action) => actions.push(action),
    );
    const view = await readView(page);
    const story = `after ${actions.join(', ')}:\n${view.text}`;

    const folder = inFolder(`${hashName(name)}-${nth}`);
    const { files = {} } = scenarios.find(({ file }) => file === toFile(name))!;
    await save(page, folder, 1 + Object.keys(files).filter((file) => view.text.includes(file)).length);
    const [command, savedName, ...options] = view.command.split(' ').slice(2);
    const file = path.join(folder, savedName!);
    const words = [command!, file, ...options, '--no-remedies'];
    const { code, err, figures } = await runCommand(words);
    expect(code < 2 ? '' : err || code, story).toBe('');
    expect(figures, story).toEqual([view.figures]);
    // An edit may make an expectation stale, but the saved file must not fail for it.
    if ((await page.locator('.share', { hasText: 'leaves out' }).count()) > 0)
      expect(code, `${story}\nsaved as:\n${readFileSync(file, 'utf8')}`).toBe(0);

    await page.locator('[data-part=link]').click();
    await page.locator('[data-part=link]', { hasNotText: 'Copy link' }).waitFor();
    await page.reload();
    await settle(page);
    expect(await readView(page), story).toEqual(view);
    expect(complaints.splice(0), story).toEqual([]);
  });

  test.for(share(WITH_MATRIX, 4))('a cell of %s runs as on the command line', async (name, context) => {
    const { expect } = context;
    const { page } = await openScenario(name, context);
    const cells = loadFile(toFile(name));
    const cell = 1 + (hashName(name) % (cells.length - 1));
    await page.locator('[data-part=cell]').selectOption(String(cell));
    await settle(page);
    const { text, figures } = await readView(page);
    expect(text).not.toMatch(/^matrix:/m);
    expect(figures).toEqual(listFigures(simulate(cells[cell]!).result));
  });
});
