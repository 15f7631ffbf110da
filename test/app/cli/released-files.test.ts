// Files that the first release wrote can be opened by every later release. Missing fields are computed from the
// others, or left out.
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { fileWith, perform } from './captured.ts';

const results = 'test/app/cli/released/results.json';
const report = 'test/app/cli/released/test-report.json';

test('`compare` opens results of the first release', async () => {
  const { code, out } = await perform(['compare', results, results, '--details']);
  expect(code).toBe(0);
  expect(out).toMatch(/classic.*\n.*results\.json {2}LOST\n/);
  expect(out).toMatch(/lost unconfirmed messages[^]*quorum.*\n.*results\.json {2}LOST\n/);
});

test('new fields in a result are no difference from an older result', async () => {
  const [line = ''] = readFileSync(results, 'utf8').split('\n');
  const known = JSON.parse(line) as object;
  const told = {
    outcome: { kind: 'confirmed_lost', messages: 900, of: 2598, foreseen: 'unmentioned', sentence: '' },
    expectations: { held: 6, failed: 0, undecided: 0 },
    worst_clients: { without_confirm: { client: 'shop', from: 1, until: 2 }, without_delivery: null },
    headline: { kind: 'confirmed_lost', gravity: 'bad', sentence: '' },
    standstills: [],
    notes: [],
  };
  const before = fileWith('before.json', line);
  const after = fileWith('after.json', JSON.stringify({ ...known, ...told }));
  expect((await perform(['compare', before, after])).code).toBe(0);
});

test('`compare` takes a stored result with a new one', async () => {
  const { out: saved } = await perform([
    'run',
    'test/app/cli/released/limit.yaml',
    '--json',
    '--no-remedies',
  ]);
  const stored = 'test/app/cli/released/limit-result.json';
  const { code, out, err } = await perform(['compare', stored, fileWith('new.json', saved)]);
  expect([code, err]).toEqual([expect.toBeOneOf([0, 1]), '']);
  expect(out).toMatch(/limit-result\.json[^]*new\.json/);
});

test('`merge` opens test reports of the first release, and shows lost messages in yellow', async () => {
  const { code, out } = await perform(['merge', report], { colour: true });
  expect(code).toBe(0);
  expect(out).toContain('<yellow>✓</yellow>');
  expect(out).not.toContain('<green>');
  expect(out).toMatch(/classic\] {2}lost confirmed messages/);
  expect(out).toMatch(/quorum\] {2}lost unconfirmed messages/);
});
