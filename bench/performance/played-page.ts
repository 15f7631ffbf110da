/**
 * Measures how fast the playground answers. `node played-page.js CHANGES` moves a fault CHANGES times by the
 * keyboard, with pauses in between. It prints one line of JSON with three medians: the time from the key press to the
 * drawn outcome, to the first remedy, and to the last one. It prints null if there is no browser.
 */
import { argv, stdout } from 'node:process';
import { setTimeout } from 'node:timers/promises';
import { readExperiment } from '../../sim/app/cli/tools/live/play-scenario.ts';
import { readPackageVersion } from '../../sim/engine/package.ts';
import { renderPlay } from '../../sim/tools/play/write-page.ts';
import { launchChromium } from '../shared/chromium.ts';
import { Opener } from '../shared/opened.ts';

const SCENARIO = 'scenarios/partitions/autoheal-staggered-heal.yaml';

export interface PlayedPage {
  readonly outcomeMs: number;
  readonly remedyMs: number;
  readonly remediesMs: number;
}

/** The time that the page gets to prepare for the first change. */
const OPENING_MS = 8_000;
const REST_MS = 700;

/** Code for the page: presses the key on the focused element and resolves to the times. */
function pressed(key: string): string {
  return `new Promise((resolve) => {
    const beganMs = performance.now();
    let hasBegun = false;
    let outcomeMs = null;
    let remedyMs = null;
    const look = () => {
      const nowMs = performance.now() - beganMs;
      const isRunning = document.querySelector('.lab.running') !== null;
      hasBegun ||= isRunning;
      if (hasBegun && !isRunning) outcomeMs ??= nowMs;
      if (outcomeMs !== null && document.querySelector('button[data-set]') !== null) remedyMs ??= nowMs;
      if (remedyMs !== null && document.querySelector('.trying') === null)
        resolve({ outcomeMs, remedyMs, remediesMs: nowMs });
      else requestAnimationFrame(look);
    };
    document.activeElement.dispatchEvent(new KeyboardEvent('keydown', { key: '${key}', bubbles: true }));
    look();
  })`;
}

async function measure(changes: number): Promise<PlayedPage | null> {
  const browser = await launchChromium();
  if (browser === null) return null;
  const opener = new Opener(browser);
  const html = renderPlay({ ...readExperiment(SCENARIO), seed: null }, [], readPackageVersion());
  const { page } = await opener.open(html);
  await page.locator('.hold').first().waitFor();
  await setTimeout(OPENING_MS);
  await page.locator('.hold').first().focus();
  const times: PlayedPage[] = [];
  for (let change = 0; change < changes; change += 1) {
    times.push(await page.evaluate(pressed(change % 8 < 4 ? 'ArrowRight' : 'ArrowLeft')));
    await setTimeout(REST_MS);
  }
  await opener.close();
  const median = (values: readonly number[]): number => values.toSorted((a, b) => a - b)[values.length >> 1]!;
  return {
    outcomeMs: median(times.map(({ outcomeMs }) => outcomeMs)),
    remedyMs: median(times.map(({ remedyMs }) => remedyMs)),
    remediesMs: median(times.map(({ remediesMs }) => remediesMs)),
  };
}

stdout.write(`${JSON.stringify(await measure(Number(argv[2] ?? 28)))}\n`);
