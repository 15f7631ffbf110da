// The page of a comparison: which pair it draws, and both sides on one axis.
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { fileWith, perform } from '../app/cli/captured.ts';

const shop = fileWith(
  'shop.yaml',
  `name: shop
nodes: [rabbit1, rabbit2]
queues: [{ name: orders, declare_on: rabbit1, durable: false }]
workloads: [{ name: shop, publish: { routing_key: orders, rate: 5/s, stop: 4s, confirms: true } }]
chaos: [{ at: 5s, kill: rabbit1 }]
`,
);

async function renderPage(...words: readonly string[]): Promise<{ page: string; out: string }> {
  const file = fileWith('compare.html', '');
  const { out } = await perform(['compare', ...words, '--report', file]);
  return { page: readFileSync(file, 'utf8'), out };
}

test('both runs share one time axis, although one of them is longer', async () => {
  const { page, out } = await renderPage(
    shop,
    shop,
    '--set-b',
    'chaos=[{ at: 50s, kill: rabbit2 }]',
    '--json',
  );
  expect(JSON.parse(out)).toMatchObject({ same: false });
  expect(page).toContain('<h1>The run with chaos.0.at: 50s and chaos.0.kill: rabbit2 is better.</h1>');
  expect(page).toMatch(/Run A at 0:0\d\./);
  const ends = [...page.matchAll(/data-to="(\d+)"/g)].map(([, us]) => Number(us));
  expect(ends).toHaveLength(6);
  expect(new Set(ends).size).toBe(1);
  expect(ends[0]).toBeGreaterThan(50_000_000);
});

test('a saved result gets the timelines that it has, and the page says what is missing', async () => {
  const saved = fileWith('saved.json', (await perform(['run', shop, '--json', '--no-remedies'])).out);
  const { page } = await renderPage(saved, saved);
  expect(page).toContain('The two runs are identical.');
  expect(page).toContain('19 messages lost');
  expect(page).toContain('without faults and node states');
});

test('the page does not overwrite a compared file', async () => {
  const { code, err } = await perform(['compare', shop, shop, '--report', shop]);
  expect([code, err]).toEqual([2, expect.stringContaining('overwritten')]);
});
