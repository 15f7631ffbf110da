/** Promise: at 1280 px, every lane of a report has its whole label, and labels do not contradict each other. */
import { afterAll, expect, test } from 'vitest';
import { launchChromium } from '../../bench/shared/chromium.ts';
import { follow, Opener } from '../../bench/shared/opened.ts';
import { renderReport } from '../../reports/write-report.ts';
import { parse } from '../../sim/inputs/load.ts';
import { simulate } from '../simulation.ts';

const browser = await launchChromium();
const opener = browser && new Opener(browser);

afterAll(async () => opener?.close());

/** The visible labels, each with whether its text leaves the element that clips it, or its stack scrolls. */
const LABELS = `[...document.querySelectorAll('.gutter :is(.lane, .row-title, .key strong)')]
  .filter((label) => label.getBoundingClientRect().width > 0)
  .map((label) => ({
    text: label.innerText,
    isCut: label.innerText.includes('…') || label.scrollHeight > label.clientHeight + 2
      || [label, label.closest('.stack'), ...label.querySelectorAll('bdi, i')].some((part) => part.clientWidth > 0 && part.scrollWidth > part.clientWidth),
  }))`;

test.skipIf(browser === null).each([
  ['mq', 'payments', 'checkout'],
  ['rabbitmq-server-', 'orders.fulfilment', 'subscription-renewals'],
  [
    'messaging-production-europe-',
    'payments.reconciliation.requests.v2',
    'payments-reconciliation-gateway-eu',
  ],
])('no label is cut with nodes like %s1, queue %s and publisher %s', async (node, queue, publisher) => {
  const [scenario] = parse(`name: labels
rabbitmq: "3.13"
nodes: [${node}1, ${node}2, ${node}3]
net_ticktime: 8s
queues: [{ name: ${queue}, type: quorum, declare_on: ${node}1 }]
workloads:
  - { name: ${publisher}, publish: { routing_key: ${queue}, via: ${node}2, rate: 50/s, stop: 25s, confirms: true } }
  - { name: ${publisher}-audit, consume: { queue: ${queue}, via: ${node}3 } }
chaos: [{ at: 10s, partition: [${node}1], for: 12s }]`);
  const { report } = simulate(scenario!, { forReport: true });
  const { page, complaints } = await opener!.open(await renderReport(report!('')));
  await page.setViewportSize({ width: 1280, height: 900 });
  const listLabels = () => page.evaluate<{ text: string; isCut: boolean }[]>(LABELS);
  for (const view of ['overview', 'charts']) {
    await follow(page, view);
    await expect.poll(async () => (await listLabels()).filter(({ isCut }) => isCut)).toEqual([]);
    expect((await listLabels()).map(({ text }) => text).join()).toContain(`${publisher}:`);
  }
  expect(complaints).toEqual([]);
});

test.skipIf(browser === null)('the view of the cluster heads no booting node as running', async () => {
  const [scenario] = parse(`name: boot
rabbitmq: "3.13"
nodes: [oak, ash, elm]
queues: [{ name: q }]
chaos: [{ at: 5s, kill: elm }, { at: 10s, start: elm }]
settle: 15s`);
  const { page } = await opener!.open(
    await renderReport(simulate(scenario!, { forReport: true }).report!('')),
  );
  const headings: string[] = [];
  for (const seconds of [10.5, 11, 12, 13, 14]) {
    await follow(page, `view=cluster&t=${seconds}`);
    const sides = await page.locator('.side h3').allInnerTexts();
    if (sides.includes('Not running')) headings.push(sides[0]!);
  }
  expect(new Set(headings)).toEqual(new Set(['Running: oak, ash']));
});
