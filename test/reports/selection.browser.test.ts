/** Promise: every figure of a page says which run and which range it is about, and the page keeps its view. */
import { readFileSync } from 'node:fs';
import type { Page } from 'playwright-core';
import { afterAll, describe, expect, test } from 'vitest';
import { launchChromium } from '../../bench/shared/chromium.ts';
import {
  answered,
  copyPicture,
  follow,
  Opener,
  readFragment,
  waitForLife,
} from '../../bench/shared/opened.ts';
import { renderReport } from '../../reports/write-report.ts';
import { countUnprocessed } from '../../sim/analysis/result/services.ts';
import { runScenarios } from '../../sim/commands/run/run.ts';
import { parse } from '../../sim/inputs/load.ts';
import { fileWith, inFolder, perform } from '../app/cli/captured.ts';
import { simulate } from '../simulation.ts';
import { TRANSIENT } from './advised-run.ts';
import { STRATEGIES } from './sweep-sample.ts';

const browser = await launchChromium();
const opener = browser && new Opener(browser);
afterAll(async () => opener?.close());

const SPLIT = STRATEGIES.replace(/^matrix.*\n/m, '');

/** Each delayed message is lost 5 s after its publish, for as long as the partition lasts. */
const DELAYED = `name: delayed
rabbitmq: "4.2"
nodes: [a, b, c]
net_ticktime: 4s
exchanges: [{ name: later, type: x-delayed-message, arguments: { x-delayed-type: direct } }]
queues: [{ name: due, type: quorum, declare_on: b }]
bindings: [{ source: later, destination: due, routing_key: due }]
workloads:
  - { name: planner, publish: { exchange: later, routing_key: due, via: a, rate: 4/s, stop: 15s, confirms: true, headers: { x-delay: 5000 } } }
  - { name: sender, consume: { queue: due, via: c } }
chaos: [{ at: 6s, partition: [a], for: 18s }]
`;

/** The restart loses the inputs of "packer", and "mailer" inherits that. Both subscribers miss each message. */
const CHAIN = `name: chain
rabbitmq: "3.13"
nodes: [a]
exchanges: [{ name: sold, type: fanout }]
queues: [{ name: pack }, { name: bill }, { name: mail }]
bindings: [{ source: sold, destination: pack }, { source: sold, destination: bill }]
workloads:
  - { name: shop, publish: { exchange: sold, rate: 4/s, stop: 4s, confirms: true, persistent: false } }
  - { name: packer, service: { queue: pack, prefetch: 1, processing_time: 1s, publish: { routing_key: mail } } }
  - { name: biller, consume: { queue: bill, prefetch: 1, processing_time: 1s } }
  - { name: mailer, consume: { queue: mail } }
chaos: [{ at: 5500ms, kill: a, for: 2s }]
`;

/** The isolated leader takes messages for a consumer that it cannot reach, before autoheal discards its side. */
const AUTO_ACK = `name: auto-ack
rabbitmq: "3.12"
nodes: [a, b, c]
cluster_partition_handling: autoheal
queues: [{ name: meters, declare_on: a }, { name: other, declare_on: c }]
policies: [{ name: ha, pattern: meters, definition: { ha-mode: exactly, ha-params: 2, ha-sync-mode: automatic } }]
workloads:
  - { name: gateway, publish: { via: [a, b, c], routing_key: meters, rate: 1/s, stop: 150s, confirms: true } }
  - { name: telemetry, consume: { via: [b, c, a], queue: meters, ack: auto } }
  - { name: idle, count: 3, consume: { via: c, queue: other } }
chaos: [{ at: 20s, partition: [a], for: 90s }]
`;

async function openRun(text: string, fragment = '') {
  const run = simulate(parse(text)[0]!, { forReport: true });
  const opened = await opener!.open(await renderReport(run.report!('')), { fragment });
  return { ...opened, rows: [...run.outcomes], graph: run.result.services! };
}

async function openCommand(words: readonly string[], width = 1280): Promise<Page> {
  const file = inFolder('page.html');
  await perform([...words, '--report', file], { runner: simulate });
  return (await opener!.open(readFileSync(file, 'utf8'), { width })).page;
}

describe.skipIf(browser === null)('the figures of a page', () => {
  test('a zoom marks the totals of the whole run, and a list names what it counts', async () => {
    const { page, rows, complaints } = await openRun(DELAYED, 'from=8&to=14');
    const lost = rows.filter(({ outcome }) => outcome === 'lost');
    const count = (...keys: readonly ('at_s' | 'published_s')[]): number =>
      lost.filter((row) => keys.some((key) => row[key]! >= 8 && row[key]! <= 14)).length;
    expect(new Set([lost.length, count('at_s'), count('at_s', 'published_s')]).size).toBe(3);
    const stack = page.locator('.summary');
    expect(await stack.locator('.row-lost .row-title b').innerText()).toBe(String(lost.length));
    expect(await stack.locator('.row-lost .plot').textContent()).toMatch(
      new RegExp(`^\\s*${count('at_s')}\\D`),
    );
    expect(await stack.locator('.zoom-note').innerText()).toMatch(/0:08 to 0:14.*whole run/);
    expect(await copyPicture(page)).toMatch(/Zoomed in from 0:08 to 0:14/);

    await follow(page, 'view=life&from=8&to=14&outcome=lost');
    expect(await page.locator('#life .found').innerText()).toMatch(
      new RegExp(
        `has ${lost.length}\\..*\\(${count('at_s')}\\).*\\(${count('published_s')}\\)[^]*${count('at_s', 'published_s')} rows`,
      ),
    );
    expect(await page.locator('#messages h2').innerText()).toContain('of the whole run');
    expect(complaints).toEqual([]);
  });

  test.each([
    { id: 'gateway-25', step: /delivers it to a consumer, but it never arrives/, hazard: 'HAZ-20', atS: 25 },
    { id: 'gateway-100', step: /a loses it: the node discarded its copy/, hazard: 'HAZ-8', atS: 111 },
  ])(
    'the cause and the time of the loss of $id are those of its trace',
    async ({ id, step, hazard, atS }) => {
      const { page, rows } = await openRun(AUTO_ACK, `msg=${id}`);
      await waitForLife(page, id);
      expect(await page.locator('.steps').innerText()).toMatch(step);
      expect(await page.locator('#life').innerText()).toMatch(
        new RegExp(`lost for telemetry: .* ${hazard} `),
      );
      expect(rows.find(({ message }) => message === id)!.at_s).toBeCloseTo(atS, 0);
    },
  );

  test('stuck messages have one count at any zoom', async () => {
    const { page, rows } = await openRun(`${SPLIT}cluster_partition_handling: ignore`, 'from=15&to=18');
    const stuck = rows.filter(({ outcome }) => outcome === 'stuck').length;
    expect(stuck).toBeGreaterThan(10);
    expect(await page.locator('.summary .row-stuck .row-title b').innerText()).toBe(String(stuck));
    expect(await page.locator('.summary .row-stuck .plot').textContent()).toContain(`${stuck} still waiting`);
  });

  test('the totals of a system are reconciled, and filters combine and survive every tab', async () => {
    const { page, graph, complaints } = await openRun(CHAIN);
    const countLost = (service: string): number =>
      countUnprocessed(graph.nodes.find(({ name }) => name === service)!);
    const lost = Number(await page.locator('.figure-lost .value').innerText());
    expect(await page.locator('.graph-note', { hasText: 'Totals' }).first().innerText()).toContain(
      `${countLost('packer') + countLost('biller')} lost here, ${lost} below`,
    );

    await page.locator('.figure-lost button').click();
    await page.keyboard.press('3');
    expect(await readFragment(page)).toBe('');
    await page.keyboard.press('Escape');

    await follow(page, 'view=life&outcome=lost');
    const client = page.locator('#messages').getByLabel('Filter by client');
    await client.selectOption('mailer');
    const outcome = page.getByLabel('Outcome', { exact: true });
    expect(await outcome.locator(':checked').innerText()).toBe(`lost (${countLost('mailer')})`);
    expect(await page.locator('#life .message-list small').first().innerText()).toBe(
      `${countLost('mailer')} rows`,
    );

    await follow(page, 'view=life&from=1&to=4&client=mailer');
    const ids = await page.locator('#life .found tbody code').allInnerTexts();
    expect(new Set(ids.map((id) => id.split('-')[0]))).toEqual(new Set(['packer']));

    for (const tab of ['Scenario', 'Events']) {
      await answered(page, async () => page.locator('nav a', { hasText: tab }).click());
      await page.reload();
      expect(await page.locator('nav a', { hasText: 'Overview' }).getAttribute('href')).toBe(
        '#view=overview&from=1&to=4&client=mailer',
      );
    }
    expect(complaints).toEqual([]);
  });

  test('a cell keeps its note beside its run, fits its text, and a link and the picture keep the view', async () => {
    const text = `${SPLIT}matrix: { cluster_partition_handling: [ignore, autoheal, pause_minority] }`;
    const request = { files: [fileWith('cells.yaml', text)], seeds: 3, remedies: false };
    const result = await runScenarios('run', request, { jobs: 1 }, { showsComparison: true });
    const { page, complaints } = await opener!.open((await result.report({ jobs: 1 }))!, {
      fragment: 'zoom=5-9&cell=3&cell_zoom=4-8',
    });
    const panel = page.locator('#selected-run');
    await panel.locator('.zoom-note', { hasText: '0:04 to 0:08' }).waitFor();
    expect((await panel.boundingBox())!.y).toBeLessThan(400);
    expect(await panel.locator('.run-note').innerText()).toMatch(/^Worse in other seeds: .* \(seed \d\)/);
    const overhangs = await page.evaluate<number[]>(`[...document.querySelectorAll('.length-map .wide text')]
      .filter((text) => /\\d (lost|stuck|unconfirmed)/.test(text.textContent))
      .map((text) => text.getBBox().width - document.querySelector('.cells_marks path').getBBox().width)`);
    expect(overhangs.map((px) => px < 0)).toEqual([true, true, true]);
    const picture = await copyPicture(page);
    expect(picture).toContain('Zoomed in from 0:05 to 0:09');
    expect(picture).not.toContain('>0:00<');

    await page.setViewportSize({ width: 390, height: 800 });
    expect((await page.locator('#copy-link').boundingBox())!.height).toBeGreaterThanOrEqual(24);
    expect(complaints).toEqual([]);
  });

  test('the map of several cases marks the configurations that their table ticks', async () => {
    const text = `${SPLIT}matrix: { cluster_partition_handling: [ignore, pause_minority], chaos.0.for: [9s, 12s], policies.ha.definition.ha-sync-mode: [manual, automatic] }`;
    const page = await openCommand(['matrix', fileWith('cases.yaml', text), '--seeds', '1', '--no-remedies']);
    const ticks = await page
      .locator('table.choices-tried')
      .first()
      .locator('td')
      .filter({ hasText: '✓' })
      .count();
    expect(ticks).toBeGreaterThan(2);
    expect(await page.locator('.length-map .wide text', { hasText: /^best:/ }).count()).toBe(ticks);
  });

  test('a comparison names its winner, and says why the winner fails its expectations', async () => {
    const file = fileWith(
      'pair.yaml',
      `${SPLIT}cluster_partition_handling: autoheal\nexpect: { lost: "> 0", other_damage: any }`,
    );
    const page = await openCommand([
      'compare',
      file,
      file,
      '--set-b',
      'cluster_partition_handling=pause_minority',
    ]);
    expect(await page.locator('h1').innerText()).toContain('pause_minority');
    expect(await page.locator('details', { hasText: 'Result differences' }).textContent()).toMatch(
      /Only run B fails the check .?lost > 0.? \(observed 0\)/,
    );
  });

  test('the table of the fix begins with the loss that it removes', async () => {
    const page = await openCommand(['run', fileWith('transient.yaml', TRANSIENT)]);
    const row = page.locator('.topic', { hasText: /^\s*With the fix/ }).locator('tbody tr');
    expect((await row.allInnerTexts())[0]).toMatch(/lost[^]*\b19\s+0$/);
  });

  test('a failed suite has the written expectation as its heading, and opens that run', async () => {
    const file = fileWith(
      'suite.yaml',
      `${SPLIT}cluster_partition_handling: ignore\nseeds: 2\nexpect: { stuck: 0 }`,
    );
    const page = await openCommand(['test', file, '--no-remedies']);
    const [, stuck] = /Expected stuck = 0, observed (\d+)/.exec(
      await page.locator('.entry h2').first().innerText(),
    )!;
    await page.getByRole('link', { name: 'Open the run' }).click();
    expect(await page.locator('.figure-stuck .value').innerText()).toBe(stuck);
  });
});
