/** Promise: the service graph has the counts of the JSON, each leads to its messages, and every label can be read. */
import { readFileSync } from 'node:fs';
import type { Page } from 'playwright-core';
import { afterAll, describe, expect, test } from 'vitest';
import { launchChromium } from '../../bench/shared/chromium.ts';
import { follow, Opener, readFragment } from '../../bench/shared/opened.ts';
import { drawSystem } from '../../bench/systems/draw-system.ts';
import { renderReport } from '../../reports/write-report.ts';
import { parse } from '../../sim/inputs/load.ts';
import { listGraphDamage, type ServiceGraph, sumDamage } from '../../sim/analysis/result/services.ts';
import { simulate } from '../simulation.ts';
import { barriers } from './accessible.ts';
import { SIDEWAYS } from './laid-out.ts';
import { checkFilters } from './filtered-services.ts';
import { FAN_OUT, ORDER_CHAIN, TWO_FAULTS } from './services.ts';

const browser = await launchChromium();
const opener = browser && new Opener(browser);
afterAll(async () => opener?.close());

const SEEDS = Array.from({ length: 10 }, (_, nth) => 8_300 + nth);

/** Labels that leave their box or the window, or that overlap another. */
const ILLEGIBLE = `(() => {
  const labels = [...document.querySelectorAll('.service-graph text, .service-tree p > *, .graph-head > *')]
    .map((label) => ({ label, box: label.getBoundingClientRect() })).filter(({ box }) => box.width > 0);
  const overlaps = (a, b) => Math.min(a.right, b.right) - Math.max(a.left, b.left) > 0.5 && Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top) > 0.5;
  const holds = (frame, b) => { const a = frame.getBoundingClientRect(); return a.left <= b.left && b.right <= a.right && a.top <= b.top && b.bottom <= a.bottom; };
  return labels.filter(({ label, box }) => box.right > innerWidth || !holds(label.closest('svg, .service-graph'), box)
    || (label.matches('text') && ![...label.closest('[data-service]').querySelectorAll('rect')].some((frame) => holds(frame, box)))
    || labels.some((other) => other.label !== label && overlaps(box, other.box))).map(({ label }) => label.textContent);
})()`;

/** Each visible service, with the lists that its counts open. */
const SERVICES = `[...document.querySelectorAll('[data-service]')].filter((each) => each.getBoundingClientRect().width > 0).map((service) => {
  const read = (element) => element.textContent.replaceAll(',', '').match(/\\d+/g)?.map(Number) ?? [0, 0];
  const counts = [...service.querySelectorAll('[data-damage]')].map((count) => {
    count.dispatchEvent(new MouseEvent('click', { bubbles: true }));
    const card = document.querySelector('dialog[open]');
    const listed = [...card.querySelectorAll('td.n')].reduce((sum, cell) => sum + read(cell)[0], 0);
    const ids = [...card.querySelectorAll('td a')].map((link) => link.textContent);
    card.close();
    return { entries: count.dataset.damage.split(',').map(Number), shown: read(count)[0], listed, ids };
  });
  const share = service.querySelector('.share');
  return { name: service.dataset.service, share: share && read(share), counts };
})`;

interface ShownService {
  readonly name: string;
  /** Null if it has a delay instead, which means that it processed everything. */
  readonly share: readonly number[] | null;
  readonly counts: readonly { entries: number[]; shown: number; listed: number; ids: string[] }[];
}

function runScenario(text: string) {
  const run = simulate(parse(text)[0]!, { forReport: true });
  return {
    report: run.report!(''),
    graph: run.result.services!,
    roots: new Set(Array.from(run.outcomes, ({ root }) => root)),
  };
}

async function checkGraph(page: Page, graph: ServiceGraph, roots: ReadonlySet<string>): Promise<void> {
  const all = listGraphDamage(graph);
  for (const width of [1280, 390])
    for (const showsAll of [false, true]) {
      await page.setViewportSize({ width, height: 800 });
      await page.evaluate(
        `for (const box of document.querySelectorAll('.shows-all')) box.checked = ${showsAll}`,
      );
      expect(await page.evaluate(ILLEGIBLE)).toEqual([]);
      expect(await page.locator('.service-tree:visible').count()).toBe(width === 390 ? 1 : 0);
      const services = await page.evaluate<ShownService[]>(SERVICES);
      if (showsAll) expect(services).toHaveLength(graph.nodes.length);
      for (const { name, share, counts } of services) {
        const { processed, due } = graph.nodes.find((node) => node.name === name)!;
        expect(share ?? [due, due]).toEqual([processed, due]);
        expect(counts.flatMap(({ entries }) => entries).toSorted((a, b) => a - b)).toEqual(
          all.flatMap(({ owner }, nth) => (owner === name ? nth : [])),
        );
        for (const { entries, shown, listed, ids } of counts) {
          const count = sumDamage(entries.map((nth) => all[nth]!.damage));
          expect([shown, listed]).toEqual([count, count]);
          expect(ids.filter((id) => !roots.has(id))).toEqual([]);
        }
      }
    }
}

describe.skipIf(opener === null)('the service graph', () => {
  test.each(SEEDS)('agrees with the JSON, and is legible: system %i', async (seed) => {
    const { report, graph, roots } = runScenario(JSON.stringify(drawSystem(seed).scenario));
    const { page, complaints } = await opener!.open(await renderReport(report));
    await checkGraph(page, graph, roots);
    await checkFilters(page, graph, roots);
    expect(complaints).toEqual([]);
    await page.close();
  });

  test.each(Object.entries({ FAN_OUT, ORDER_CHAIN, TWO_FAULTS }))(
    'counts one way under a filter: %s',
    async (_, text) => {
      const { report, graph, roots } = runScenario(text);
      const { page, complaints } = await opener!.open(await renderReport(report));
      await checkFilters(page, graph, roots);
      expect(complaints).toEqual([]);
      await page.close();
    },
  );

  test('keeps long names and markup as text', async () => {
    const name = `<img src=x>'&${'W'.repeat(40)}`;
    const { report, graph, roots } = runScenario(
      ORDER_CHAIN.replaceAll('parcels', JSON.stringify(name)).replace('shipping', 'm'.repeat(50)),
    );
    const { page, complaints } = await opener!.open(await renderReport(report));
    await checkGraph(page, graph, roots);
    expect(await page.locator('.service-graph title').allTextContents()).toContain(name);
    expect(await page.locator('img').count()).toBe(0);
    expect(await page.evaluate(SIDEWAYS)).toEqual([]);
    expect([...(await barriers(page)), ...complaints]).toEqual([]);
  });

  test('leads by keyboard to a filter, to the roots of missing outputs, and to where they stopped', async () => {
    const { report, graph } = runScenario(ORDER_CHAIN);
    const { page, complaints } = await opener!.open(await renderReport(report), { colorScheme: 'dark' });
    const shipping = page.locator('.is-folded g[data-service=shipping]');
    await shipping.locator('[data-filter]').last().press('Enter');
    expect(await readFragment(page)).toContain('client=shipping');
    expect(await page.locator('.figure-unprocessed').innerText()).toMatch(/\d+ never arrived/);
    expect(await page.locator('#affected').textContent()).toMatch(/\d+ never arrived/);
    expect(await page.locator('.summary .row-title.is-empty, .replay').count()).toBe(0);
    expect(await barriers(page)).toEqual([]);
    await shipping.getByRole('button', { name: 'never arrived' }).press('Space');
    const [download] = await Promise.all([
      page.waitForEvent('download'),
      page.getByText('Save as CSV').click(),
    ]);
    const rows = readFileSync(await download.path(), 'utf8')
      .trim()
      .split('\n')
      .slice(1);
    expect(rows).toHaveLength(sumDamage(graph.nodes.find(({ name }) => name === 'shipping')!.inherited));
    await page.keyboard.press('Escape');
    await follow(page, `msg=${rows[0]!.split(',')[0]}`);
    expect(await page.locator('.root-table tr', { hasText: 'shipping' }).innerText()).toMatch(
      /never\s+↳ never arrived: lost at payment/,
    );
    expect([...(await barriers(page)), ...complaints]).toEqual([]);
  });

  test('is copied as a picture, and redrawn in the playground after an edit', async () => {
    const { page, complaints } = await opener!.open(await renderReport(runScenario(ORDER_CHAIN).report));
    await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
    await page.getByText('Copy graph').click();
    expect(await page.locator('.graph-head button', { hasNotText: 'Copy graph' }).innerText()).toBe('Copied');
    await page.locator('#change-it').click();
    await page.locator('.lab .is-folded g[data-service=shipping]').waitFor();
    await page.locator('[data-part=editor]').getByRole('textbox').press('ControlOrMeta+a');
    await page.keyboard.insertText(ORDER_CHAIN.replace('shipping', 'courier'));
    await page.locator('.lab .is-folded g[data-service=courier]').waitFor();
    expect(complaints).toEqual([]);
    await page.close();
  });

  test('switches to the fix without a script', async () => {
    const fixed = runScenario(ORDER_CHAIN.replace('durable: false', 'type: quorum')).report;
    const { page } = await opener!.open(await renderReport(runScenario(ORDER_CHAIN).report, 'static', fixed));
    const drawing = page.locator('.service-graph svg:visible');
    expect(await drawing.textContent()).toContain('lost');
    await page.locator('.shows-fix').check();
    expect(await drawing.textContent()).not.toContain('lost');
  });
});
