// The fixed run in the report of a run.
import { expect, test } from 'vitest';
import { renderHtmlReport } from '../../sim/runner/html-report.ts';
import { makeAdvisedRun, TRANSIENT } from './advised-run.ts';

const render = (...given: Parameters<typeof makeAdvisedRun>) =>
  renderHtmlReport(makeAdvisedRun(...given), '', 'static');
const readNumbers = (page: string, pattern: RegExp) =>
  [...page.matchAll(pattern)].map(([, text]) => Number(text));
const LOST = /<dt>Lost<\/dt>\s*<dd class="value">(\d+)/g;
const AXIS_END = /class="stack summary when-desktop"[^>]*data-to="(\d+)"/g;

test('the fixed run has the seed of the run, and its own figures', async () => {
  expect(makeAdvisedRun().reportFixed!()).toMatchObject({ result: { seed: 7 } });
  expect(readNumbers(await render(), LOST)).toEqual([19, 0]);
});

test('the change also applies to a value that a matrix sets', async () => {
  const text = `${TRANSIENT}matrix: { queues.orders.durable: [false, true] }\n`;
  expect(readNumbers(await render({ text }), LOST)).toEqual([19, 0]);
});

test('both runs have the axis of the longer one', async () => {
  const [written, fixed] = readNumbers(await render({ set: ['chaos.0.for=100s'] }), AXIS_END);
  expect(written).toBeGreaterThan(105_000_000);
  expect(fixed).toBe(written);
});

test('a backlog is charted in both runs', async () => {
  const text = `name: slow
nodes: [rabbit1]
queues: [{ name: orders }]
workloads:
  - { name: shop, publish: { routing_key: orders, rate: 5/s, stop: 60s, confirms: true } }
  - { name: worker, consume: { queue: orders, prefetch: 1, processing_time: 1s } }
`;
  const [, ...runs] = (await render({ text, set: ['workloads.worker.count=6'] })).split(
    'class="charted-run"',
  );
  const [written, fixed] = runs.map(
    (part) => readNumbers(part, /Messages in orders over time, up to (\d+)/g)[0],
  );
  expect(written).toBeGreaterThan(200);
  expect(fixed).toBeLessThan(10);
});

test.each([
  [{ events: 50_000_000 }, true],
  [{ set: ['queues.orders.durable=perhaps'] }, true],
  [{ set: [] }, false],
])('with %j, only the run as written is drawn; the page says why: %s', async (given, hasNote) => {
  const page = await render(given);
  expect(readNumbers(page, LOST)).toEqual([19]);
  expect(page.includes('is not drawn')).toBe(hasNote);
});
