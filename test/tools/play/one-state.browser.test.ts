/**
 * Promise: the playground runs what it shows, however fast the actions come, and what it saves or links reproduces it.
 */
import { mkdirSync } from 'node:fs';
import path from 'node:path';
import type { Page } from 'playwright-core';
import { afterAll, afterEach, assert, describe, expect, test } from 'vitest';
import { launchChromium } from '../../../bench/shared/chromium.ts';
import { Opener } from '../../../bench/shared/opened.ts';
import { listBundledScenarios } from '../../../sim/app/cli/tools/live/play-scenario.ts';
import { readPackageVersion } from '../../../sim/engine/package.ts';
import { parse } from '../../../sim/inputs/load.ts';
import { renderPlay } from '../../../sim/tools/play/write-page.ts';
import { simulate } from '../../simulation.ts';
import { inFolder, perform } from '../../app/cli/captured.ts';
import { drag, settle } from './random-actions.ts';

const browser = await launchChromium();
const opener = browser && new Opener(browser);
afterAll(async () => opener?.close());

/** The longest wait on a busy machine. */
const PATIENT = { timeout: 240_000 };

/** It loses nothing, so the page searches for no fix. */
const CALM = `name: calm
nodes: [a, b]
net_ticktime: 5s
definitions: exports/shop.json
workloads:
  - { name: shop, publish: { routing_key: orders, via: a, rate: 2/s, stop: 8s, confirms: true } }
chaos:
  - { at: 3s, partition: [b], for: 1s }
  - { at: 12s, freeze: b, for: 1s }
`;

const SPLIT = `name: split
description: "Which strategy suits it: \`ignore\` or \`autoheal\`? Try both."
rabbitmq: "3.13"
nodes: [a, b, c]
net_ticktime: 4s
cluster_partition_handling: autoheal
queues: [{ name: q, type: classic, declare_on: a }]
policies: [{ name: ha, pattern: q, definition: { ha-mode: all } }]
workloads:
  - { name: shop, publish: { routing_key: q, via: a, rate: 2/s, stop: 20s, confirms: true } }
  - { name: worker, consume: { queue: q, via: b } }
chaos:
  - { at: 3s, partition: [a], for: 12s }
`;

const MATRIX = `${SPLIT}matrix:
  chaos.0: [{ at: 3s, partition: [a], for: 12s }, { at: 3s, partition: [a], for: 1s, every: 9s, repeat: 1 }]
  cluster_partition_handling: [ignore, autoheal]
`;

const LOST = simulate(parse(SPLIT)[0]!).result.scorecard.lost;

let html: string | undefined;
let page: Page;
let complaints: readonly string[] = [];

/** Opens the page from a file, and chooses a scenario. */
async function open(name?: string, width = 1280): Promise<void> {
  const files = {
    'exports/shop.json': JSON.stringify({ queues: [{ name: 'orders', vhost: '/', durable: true }] }),
  };
  const calm = { file: 'scenarios/calm.yaml', text: CALM, files };
  html ??= renderPlay(
    { ...calm, seed: null },
    [
      calm,
      { file: 'scenarios/matrix.yaml', text: MATRIX },
      { file: 'scenarios/expecting.yaml', text: `${SPLIT}expect: { lost: { min: 1 } }\n` },
      ...listBundledScenarios().filter(({ file }) => /\/HAZ-(?:08|1\d)-/.test(file)),
    ],
    readPackageVersion(),
  );
  ({ page, complaints } = await opener!.open(html, { width }));
  await page.locator('.hold').first().waitFor();
  if (name === undefined) return;
  await button(/^Scenario:/).click();
  await page.locator(`[data-file="scenarios/${name}.yaml"]`).click();
  await page.locator('.hold[aria-label*="until 15s"]').waitFor();
}

const button = (name: string | RegExp) => page.getByRole('button', { name, exact: true });
const bar = (name: string) => page.locator(`.hold[aria-label*="${name}"]`);
const readText = async () => (await page.locator('.cm-line').allTextContents()).join('\n');
const waitForLost = (count: number) =>
  page.locator('.lab:not(.running) .tile', { hasText: new RegExp(`^\\s*lost\\s*${count}\\s*$`) }).waitFor();

/** Clicks the buttons with these ids or parts in one task, so that no outcome can arrive in between. */
async function clickAtOnce(...selectors: readonly string[]): Promise<void> {
  await page.evaluate(`${JSON.stringify(selectors)}.forEach((each) => document.querySelector(each).click())`);
}

/** Saves into an empty folder, and runs the printed command there. */
async function saveAndRun(folder: string, files: number) {
  const downloads: Promise<void>[] = [];
  mkdirSync(inFolder(folder));
  page.on('download', (each) =>
    downloads.push(each.saveAs(path.join(inFolder(folder), each.suggestedFilename()))),
  );
  await button('Save scenario').click();
  await expect.poll(() => downloads.length, PATIENT).toBe(files);
  await Promise.all(downloads);
  const [command, file, ...options] = (await page.locator('.share code').innerText()).split(' ').slice(2);
  return perform([command!, path.join(inFolder(folder), file!), ...options, '--no-remedies'], {
    runner: simulate,
  });
}

describe.skipIf(browser === null)('the state of the playground', () => {
  afterEach(async () => {
    await page.context().close();
    assert.deepEqual(
      complaints.filter((each) => !each.startsWith('request: file:')),
      [],
    );
  });

  test('the controls and the map work on a cell of a matrix', async () => {
    await open('matrix');
    const menu = page.getByLabel('Configuration');
    expect((await menu.locator('option').allTextContents()).slice(1, 3)).toEqual([
      'for 12s, autoheal',
      'for 1s, every 9s, repeat 1, ignore',
    ]);
    // The consumer never gets a message again.
    await page.locator('.choices [aria-pressed=true]', { hasText: /ignore.*endless wait/s }).waitFor();
    expect(await page.locator('.tile').last().innerText()).toMatch(/ongoing\s+worker still waiting/);
    await button(/^autoheal/)
      .filter({ hasText: `${LOST} lost` })
      .click();
    await waitForLost(LOST);
    await drag(bar('until 15s'), 0.5, 60);
    expect(await readText()).toMatch(/at: [4-9][\d.]*s, partition/);

    await page.locator('.cm-line').first().click();
    await page.keyboard.press('Control+a');
    await page.keyboard.insertText(MATRIX.replace(', every: 9s, repeat: 1', ''));
    await menu.locator('option', { hasText: /^for 1s, autoheal$/ }).waitFor({ state: 'attached' });
    await menu.selectOption('for 1s, autoheal');
    await waitForLost(0);
    // The map of the previous run stays until the background runs begin.
    await page.locator('[data-cell][aria-pressed=true][aria-label^="at 3s for 1s"]').waitFor();
    const words = page.locator('.impact-words', { hasText: /\w/ });
    expect(await words.innerText()).toMatch(/\d of 8 tested durations lose/);
    const cutOff = `[...document.querySelectorAll('.choices button')].filter((each) => each.scrollHeight > each.clientHeight)`;
    expect(await page.evaluate(`${cutOff}.length`)).toBe(0);
  });

  test('the tiles and the headline have one count of the messages that were never sent', async () => {
    await open();
    await page.locator('.cm-content').press('Control+a');
    await page.keyboard.insertText(SPLIT.replace('partition: [a], for: 12s', 'kill: a'));
    await settle(page);
    const headline = await page.locator('.now h1').innerText();
    const [, count] = /(\d+) of \d+ messages could not be sent/.exec(headline)!;
    const tiles = await page.locator('.tile', { hasText: 'never sent' }).allInnerTexts();
    expect(tiles).toEqual([`never sent\n${count}`]);
  });

  test('a zoom that a shorter run cannot show returns with the longer run', async () => {
    await open();
    const readRange = async () => page.locator('.stack .role-axis-label text').allTextContents();
    await drag(page.locator('.row-nodes .plot'), 0.8, 80);
    const zoomed = await readRange();
    await page.getByLabel('Selected fault').selectOption('1');
    await button('Remove').click();
    await settle(page);
    expect(await readRange()).not.toEqual(zoomed);
    await button('Undo').click();
    await settle(page);
    expect(await readRange()).toEqual(zoomed);
  });

  test('a click selects a fault, Delete removes that one alone, and the focus never moves by itself', async () => {
    await open();
    await bar('at 3s').click();
    await page.locator('.cm-line', { hasText: 'partition' }).click();
    await page.keyboard.press('End');
    await page.keyboard.type(' #ab');
    await page.locator('.lab:not(.running) .about', { hasText: 'Edited' }).waitFor({ state: 'attached' });
    await page.keyboard.press('Backspace');
    expect(await readText()).toContain('partition: [b], for: 1s } #a\n');

    await page.locator('[data-node=b]').click();
    await button(/^Kill/).click();
    await bar('kill').waitFor();
    await bar('at 3s').click({ position: { x: 3, y: 3 } });
    await page.evaluate(`(() => {
      const { activeElement: bar } = document;
      for (const _ of [1, 2]) bar.dispatchEvent(new KeyboardEvent('keydown', { key: 'Delete', bubbles: true }));
    })()`);
    expect((await readText()).match(/partition|freeze|kill|start/g)).toEqual(['freeze', 'kill', 'start']);
    await bar('at 3s').waitFor({ state: 'detached' });
    expect(await page.locator('[data-part=fault]:focus').count()).toBe(1);
  });

  test('a finger selects and removes a fault on a phone', async () => {
    await open(undefined, 390);
    const touch = await page.context().newCDPSession(page);
    await bar('freeze').scrollIntoViewIfNeeded();
    const { x, y } = (await bar('freeze').boundingBox())!;
    await touch.send('Input.dispatchTouchEvent', {
      type: 'touchStart',
      touchPoints: [{ x: x + 2, y: y + 5 }],
    });
    await touch.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
    await bar('freeze').and(page.locator('[aria-pressed=true]')).waitFor();
    expect(await page.getByLabel('Selected fault').inputValue()).toBe('1');
    await button('Remove').click();
    expect((await readText()).match(/partition|freeze/g)).toEqual(['partition']);
    expect(await page.evaluate('document.documentElement.scrollWidth')).toBe(390);
  });

  test('the menu of configurations fits on a phone', async () => {
    await open('matrix', 390);
    expect(await page.evaluate('document.documentElement.scrollWidth')).toBe(390);
  });

  test('a fresh page saves its imported file, and the command runs beside them', async () => {
    await open();
    const { code, err } = await saveAndRun('fresh', 2);
    expect([code, err]).toEqual([0, '']);
  });

  test('a scenario that was edited until nothing is lost passes, and keeps the spelling of its type', async () => {
    await open('expecting');
    await button(/^quorum/).click();
    expect(await readText()).toContain('type: quorum, declare_on');
    await button(/^classic/).click();
    expect(await readText()).toContain('type: classic, declare_on: a }');
    await bar('until 15s').press('Delete');
    await page.locator('.expected', { hasText: 'This change breaks 1' }).waitFor();
    expect(await page.locator('.share').innerText()).toContain('leaves out any expectation');
    expect((await saveAndRun('edited', 1)).code).toBe(0);
  });

  test('the link has the latest of quick changes, and Back after a reload leads to the first state', async () => {
    await open();
    await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
    const choice = (name: string): string => `#choice-cluster_partition_handling-${name}`;
    await clickAtOnce(choice('autoheal'), choice('ignore'), choice('pause_minority'), '[data-part=link]');
    await button(/^Copied/).waitFor();
    const link = await page.evaluate<string>('navigator.clipboard.readText()');
    const text = await readText();
    expect(text).toContain('cluster_partition_handling: pause_minority');
    expect(link).toBe(await page.evaluate('location.href'));
    await page.getByRole('spinbutton', { name: 'Seed' }).fill('7');
    await page.keyboard.press('Enter');
    await button('Copy link').waitFor();
    await page.waitForURL((url) => url.href !== link);

    await page.reload();
    await page.locator('.share code', { hasText: '--seed 7' }).waitFor();
    expect(await readText()).toBe(text);
    await page.evaluate('history.go(2 - history.length)');
    await expect.poll(readText, PATIENT).toBe(CALM);
    await page.evaluate('history.go(history.length - 2)');
    await page.locator('.share code', { hasText: '--seed 7' }).waitFor();
    await button('Start over').click();
    expect(await page.locator('.share code').innerText()).toBe(
      'npx watership run calm-redacted.yaml --seed 1',
    );

    await page.goto(link.slice(0, -40));
    await page.getByRole('alert').getByText('This link is incomplete or damaged').waitFor();
    expect(await page.locator('.lab').count()).toBe(0);
  });

  test('the list of scenarios finds HAZ-08 as HAZ-8, and shows whole sentences with code', async () => {
    await open();
    await button(/^Scenario:/).click();
    const search = page.getByRole('searchbox', { name: 'Search scenarios' });
    await search.fill('HAZ-8');
    expect(await page.locator('.picker [data-file] b').first().innerText()).toMatch(/^HAZ-08-/);
    await search.fill('suits');
    const about = page.locator('.picker [data-file] span').first();
    expect(await about.innerText()).toBe('Which strategy suits it: ignore or autoheal?');
    expect(await about.locator('code').count()).toBe(2);
  });
});
