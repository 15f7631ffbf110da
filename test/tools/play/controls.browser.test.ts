/**
 * Promise: no control of the playground leads to an error. It applies in full, or says why it cannot. The tests share
 * one page, in which each opens its own scenario.
 */
import type { Page } from 'playwright-core';
import { afterAll, afterEach, assert, beforeAll, describe, expect, test } from 'vitest';
import { launchChromium } from '../../../bench/shared/chromium.ts';
import { Opener } from '../../../bench/shared/opened.ts';
import { readPackageVersion } from '../../../sim/engine/package.ts';
import { redactScenarioText } from '../../../sim/scenario/redaction/scenario-text.ts';
import { renderPlay } from '../../../sim/tools/play/write-page.ts';
import { drag, settle } from './random-actions.ts';
import { SPARING_WORKERS } from './sparing-workers.ts';

const browser = await launchChromium();
const opener = browser && new Opener(browser);
afterAll(async () => opener?.close());

const SHOP = `name: shop
nodes: [a, b, c]
net_ticktime: 8s
queues: [{ name: q, declare_on: a }]
workloads:
  - { name: shop, publish: { routing_key: q, via: b, rate: 2/s, stop: 6s, confirms: true } }
`;

const TEXTS = {
  stop: `${SHOP}chaos:\n  - { at: 5s, rabbitmqctl: stop, on: a }\n  - { at: 10s, start: a }\n`,
  kill: `${SHOP}chaos:\n  - { at: 5s, kill: a }\n  - { at: 10s, start: a }\n`,
  expecting: `${SHOP}chaos:
  - { at: 5s, partition: [c], for: 20s }
settle: 4s
expect:
  at:
    - { time: 2s, nodes: { a: running } }
    - { time: 20s, nodes: { a: running } }
  other_damage: any
`,
  outbox: SHOP.replace('confirms: true', 'confirms: true, buffer: outbox'),
  vhosts:
    'name: vhosts\nnodes: [a]\nvhosts: [{ name: shop }]\nqueues: [{ name: q }, { name: q, vhost: shop }]\n',
  temporary: 'name: temporary\nnodes: [a]\nqueues: [{ name: q, auto_delete: true }]\n',
  minority:
    'name: minority\nrabbitmq: "3.13"\nnodes: [a, { name: b, running: false }, { name: c, running: false }]\nqueues: [{ name: q }]\n',
  password: redactScenarioText(`${SHOP}users: [{ name: clerk, password: swordfish }]\n`),
  // One of two queues loses each message, so `confirmed_lost` stays 0.
  fanout: `name: fanout
nodes: [a, b]
exchanges: [{ name: x, type: fanout }]
queues: [{ name: kept, declare_on: b }, { name: gone, declare_on: a }]
bindings: [{ source: x, destination: kept }, { source: x, destination: gone }]
workloads:
  - { name: shop, publish: { exchange: x, via: b, messages: 3, confirms: true, persistent: false } }
  - { name: early, consume: { queue: kept, via: b } }
  - { name: late, consume: { queue: gone, via: b, start: 9s } }
chaos: [{ at: 2s, kill: a, for: 1s }]
expect: { messages: { confirmed_lost: 0 }, other_damage: any }
`,
  matrix: `${SHOP}chaos: [{ at: 3s, partition: [a], for: 1s }]
matrix:
  chaos.0: [{ at: 3s, partition: [a], for: 1s }, { at: 3s, cut_one_way: [b, c], for: 30s, every: 50s, repeat: 1 }]
  cluster_partition_handling: [ignore, pause_minority]
`,
  split: `name: split
rabbitmq: "3.13"
nodes: [a, b, c]
net_ticktime: 4s
cluster_partition_handling: autoheal
queues: [{ name: q, declare_on: a }]
policies: [{ name: ha, pattern: q, definition: { ha-mode: all } }]
workloads:
  - { name: shop, publish: { routing_key: q, via: a, rate: 2/s, stop: 20s, confirms: true } }
  - { name: worker, consume: { queue: q, via: b } }
chaos: [{ at: 3s, partition: [a], for: 1s }]
`,
};

/** Keeps the questions from the engines, as a slow run would, until `answerAll` is called. */
const DELAY_RUNS = `{
  const { postMessage } = Worker.prototype;
  const waiting = [];
  Worker.prototype.postMessage = function (asked) { waiting.push([this, asked]); };
  globalThis.answerAll = () => {
    Worker.prototype.postMessage = postMessage;
    for (const [worker, asked] of waiting) worker.postMessage(asked);
  };
}`;

describe.skipIf(browser === null)('the controls of the playground', () => {
  let page: Page;
  let complaints: readonly string[] = [];

  beforeAll(async () => {
    const scenarios = Object.entries(TEXTS).map(([name, text]) => ({ file: `${name}.yaml`, text }));
    const first = { file: 'idle.yaml', text: 'name: idle\nnodes: [a]\n', seed: null };
    const html = renderPlay(first, scenarios, readPackageVersion());
    ({ page, complaints } = await opener!.open(html, { initScript: SPARING_WORKERS }));
  });

  afterEach(() => assert.deepEqual(complaints, []));

  const button = (name: string | RegExp) => page.getByRole('button', { name, exact: true });
  const bar = (step: number) => page.locator(`.hold[data-step="${step}"]`);
  const readNotice = async () => page.locator('.notice').innerText();
  const readText = async () => (await page.locator('.cm-line').allTextContents()).join('\n');
  const readTimes = async () => [...(await readText()).matchAll(/at: ([\d.]+)s/g)].map(([, s]) => Number(s));

  async function expectResult(): Promise<void> {
    expect(await settle(page)).toBe(true);
  }

  async function open(name: keyof typeof TEXTS, width = 1280): Promise<void> {
    await page.setViewportSize({ width, height: 844 });
    await button(/^Scenario:/).click();
    await page.locator(`[data-file="${name}.yaml"]`).click();
    await expectResult();
  }

  async function choose(control: string, choice: string): Promise<string | null> {
    const chosen = page.locator(`[id="choice-${control}-${choice}"]`);
    await chosen.click();
    await expectResult();
    return chosen.getAttribute('aria-pressed');
  }

  async function type(text: string): Promise<void> {
    await page.locator('.cm-content').press('Control+a');
    await page.keyboard.insertText(text);
  }

  async function save(): Promise<string> {
    const download = page.waitForEvent('download');
    await button('Save scenario').click();
    return (await download).suggestedFilename();
  }

  test('a start moves and goes with its rabbitmqctl stop', async () => {
    await open('stop');
    await drag(bar(0), 0.3, 200);
    const [stopS, startS] = await readTimes();
    expect(stopS).toBeGreaterThan(10);
    expect(startS! - stopS!).toBeCloseTo(5);
    await expectResult();
    await button('Remove').click();
    await expectResult();
    expect(await readText()).toBe(SHOP);
  });

  test('a start that is dragged before its kill stops there, and keeps the focus', async () => {
    await open('kill');
    await drag(bar(1), 0.5, -220);
    await expectResult();
    expect(await readTimes()).toEqual([5, 5.1]);
    expect(await page.locator('.hold:focus').getAttribute('data-step')).toBe('1');
  });

  test('a fault that is dragged past the edge gets a round time', async () => {
    await open('stop');
    await drag(bar(0), 0.3, 900);
    await expectResult();
    expect(await readText()).toMatch(/at: \d+(\.\d)?s, rabbitmqctl/);
  });

  test('an expectation after the new end of the run counts as broken', async () => {
    await open('expecting');
    for (const edit of [
      async () => drag(page.locator('.hold-end'), 0.5, -400),
      async () => button('Remove').click(),
    ]) {
      await edit();
      await expectResult();
      expect(await page.locator('.expected').textContent()).toMatch(
        /This change breaks \d of .*Line 1\d can no longer be checked: the run ends at/s,
      );
    }
  });

  test('the bar follows a drag while the run takes its time', async () => {
    await open('expecting');
    const { x, y } = (await bar(0).boundingBox())!;
    await page.evaluate(DELAY_RUNS);
    await page.mouse.move(x + 20, y + 5);
    await page.mouse.down();
    await page.mouse.move(x + 80, y + 5);
    const dragged = (await bar(0).boundingBox())!;
    const label = await bar(0).getAttribute('data-moved');
    await page.mouse.up();
    const dropped = (await bar(0).boundingBox())!;
    await page.evaluate('answerAll()');
    expect(Math.abs(dragged.x - x - 60)).toBeLessThan(5);
    expect([dropped.x, label]).toEqual([dragged.x, `${(await readTimes())[0]}s`]);
    await expectResult();
    expect(await page.locator('[data-moved]').count()).toBe(0);
  });

  test('the tile of lost messages has no tick for another count', async () => {
    await open('fanout');
    expect(await page.locator('.expected').innerText()).toContain('passed');
    expect(await page.locator('.tile.is-bad').innerText()).toBe('lost\n3');
  });

  test.each(['wait for confirms', 'none'])(
    'confirms: "%s" applies to a publisher with an outbox',
    async (choice) => {
      await open('outbox');
      expect(await choose('confirms', choice)).toBe('true');
      expect(await readNotice()).toContain('also removed the outbox');
    },
  );

  test('a queue type applies to the queues of one name in all virtual hosts', async () => {
    await open('vhosts');
    expect(await choose('queues', 'quorum')).toBe('true');
    expect((await readText()).match(/quorum/g)).toHaveLength(2);
  });

  test.each(['temporary', 'minority'] as const)('a choice that cannot apply says why: %s', async (name) => {
    await open(name);
    expect(await choose('queues', 'quorum')).toBe('false');
    expect(await readNotice()).toMatch(/^Not changed, because the changed scenario cannot run: \w/);
    expect(await readText()).toBe(TEXTS[name]);
  });

  test("the file's own value keeps its button", async () => {
    await open('kill');
    await choose('net_ticktime', '5s');
    expect(await page.locator('#choice-net_ticktime-8s').count()).toBe(1);
    await choose('net_ticktime', '8s');
    expect(await readText()).toBe(TEXTS.kill);
  });

  test('a control says that it has replaced a typed matrix', async () => {
    await open('kill');
    await type(`${SHOP}matrix: { cluster_partition_handling: [autoheal, ignore] }\n`);
    await choose('net_ticktime', '5s');
    expect(await readNotice()).toMatch(/^The matrix was replaced .*\(autoheal\)/);
    await button('Undo').click();
    expect([await readNotice(), await readText()]).toEqual(['', expect.stringContaining('matrix:')]);
  });

  test('a file whose password was replaced gets a new name, and a typed name is saved whole', async () => {
    await open('password');
    expect(await save()).toBe('password-redacted.yaml');
    await type(SHOP.replace('name: shop', "name: Bob's größer test"));
    await expectResult();
    expect(await page.locator('.share code').innerText()).toContain('Bobs-größer-test.yaml');
  });

  test.each([1280, 390])(
    'the menu shows a whole configuration, and Undo stays in its place, at %d px',
    async (width) => {
      await open('matrix', width);
      const menu = page.getByLabel('Configuration');
      await menu.selectOption('3');
      await expectResult();
      const name = page.locator('[data-part=cellName]');
      expect(await name.innerText()).toMatch(/^cut_one_way b and c, .*, pause_minority$/);
      const [text, frame] = [(await name.boundingBox())!, (await menu.boundingBox())!];
      expect(text.x + text.width).toBeLessThan(frame.x + frame.width);
      expect(text.y + text.height).toBeLessThan(frame.y + frame.height);
      expect(await page.evaluate('document.documentElement.scrollWidth')).toBe(width);
      const places = await page.evaluate<readonly string[]>(`[1, 60].map((words) => {
      for (const line of document.querySelectorAll('.now h1, .was')) line.textContent = 'word '.repeat(words);
      const { x, y } = document.querySelector('[data-part=undo]').getBoundingClientRect();
      return [x, y].join();
    })`);
      expect(places[1]).toBe(places[0]);
    },
  );

  test('an error leaves most of a phone to the editor', async () => {
    await open('fanout', 390);
    await type(`${SHOP}chaos: [{ at: 1s, ${'explode'.repeat(30)}: a }]\n`);
    expect(await settle(page)).toBe(false);
    expect((await page.locator('.now').boundingBox())!.height).toBeLessThan(844 / 5);
  });

  test('the map names the damage of a cell that loses nothing', async () => {
    await page.evaluate(
      `globalThis.isWanted = ({ action }) => action?.kind === 'place' && action.atUs === 3e6`,
    );
    await open('split');
    const words = page.locator('.impact-words', { hasText: /^Starting at 3s, [1-9]/ });
    const [, outcome] = /without a loss: (.*)\.$/.exec(await words.innerText()) ?? [];
    expect(await page.locator(`.impact-map :not(.is-good)[title$=": ${outcome}"]`).count()).toBeGreaterThan(
      0,
    );
  });
});
