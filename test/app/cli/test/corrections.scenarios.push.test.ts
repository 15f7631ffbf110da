/** Figures that were corrected after a release get a note against its baselines, and regressions still fail. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { METRICS_REVISION } from '../../../../sim/core/features/test/corrections.ts';
import { fileWith, perform } from '../captured.ts';

const read = (name: string, release = '2.2.0'): string =>
  readFileSync(`test/app/cli/released/${release}/${name}`, 'utf8');
const NOTE = 'the baseline predates a correction';

function check(name: string, failOn: string, scenario = read(name), baseline = read('baseline.json')) {
  const files = [fileWith(name, scenario), '--baseline', fileWith('baseline.json', baseline)];
  return perform(['test', ...files, '--fail-on', failOn, '--no-remedies']);
}

const names = ['silent-loss.yaml', 'draining.yaml', 'nemesis.yaml'];

test.each(names.flatMap((name) => ['worse', 'changed'].map((failOn) => [name, failOn])))(
  '%s passes --fail-on %s with a note',
  async (name, failOn) => {
    const { code, out } = await check(name, failOn);
    expect(out).toContain(NOTE);
    expect(code).toBe(0);
  },
);

test('the corrected outage also passes after a harmless edit', async () => {
  const edited = read('silent-loss.yaml').replace('via: mq2', 'via: mq2, prefetch: 50');
  const { code, out } = await check('silent-loss.yaml', 'worse', edited);
  expect(out).toMatch(/outage none → \d+ s/);
  expect(code).toBe(0);
});

test('an edit that loses more messages still fails', async () => {
  const edited = read('silent-loss.yaml').replace('heartbeat: 5s', 'heartbeat: 15s');
  expect((await check('silent-loss.yaml', 'worse', edited)).code).toBe(1);
});

test('the same figures fail in a baseline of this release', async () => {
  const baseline = read('baseline.json').replaceAll(
    '"cell": ""',
    `"cell": "", "revision": ${METRICS_REVISION}`,
  );
  const { code, out } = await check('silent-loss.yaml', 'worse', undefined, baseline);
  expect(out).not.toContain(NOTE);
  expect(code).toBe(1);
});

test('corrected kubectl steps get a note, unless one was edited', async () => {
  const baseline = read('steps-baseline.json');
  const { code, out } = await check('kubectl.yaml', 'worse', undefined, baseline);
  expect([code, out]).toEqual([0, expect.stringContaining(NOTE)]);
  const edited = read('kubectl.yaml').replace('app=printer', 'app=scanner');
  expect((await check('kubectl.yaml', 'worse', edited, baseline)).code).toBe(1);
});

test('a race that now ends otherwise gets a note, unless the scenario was edited', async () => {
  const baseline = read('races-baseline.json');
  const { code, out } = await check('reset.yaml', 'changed', undefined, baseline);
  expect([code, out]).toEqual([0, expect.stringContaining(NOTE)]);
  const edited = read('reset.yaml').replace('autoheal', 'ignore');
  expect((await check('reset.yaml', 'changed', edited, baseline)).code).toBe(1);
});

test('cells that were named after their Erlang cookie are still compared', async () => {
  const baseline = read('steps-baseline.json');
  expect((await check('cookies.yaml', 'changed', undefined, baseline)).code).toBe(0);
  const edited = read('cookies.yaml').replace('messages: 3', 'messages: 1');
  expect((await check('cookies.yaml', 'changed', edited, baseline)).code).toBe(1);
});

test.each([
  ['readers.yaml', /outage none → \d+ s/],
  ['catch-all.yaml', /lost 0 → 10/],
])('what 2.5.0 missed in %s gets a note, unless the scenario was edited', async (name, change) => {
  const [scenario, baseline] = [read(name, '2.5.0'), read('baseline.json', '2.5.0')];
  for (const failOn of ['worse', 'changed']) {
    const { code, out } = await check(name, failOn, scenario, baseline);
    expect([code, out]).toEqual([0, expect.stringContaining(NOTE)]);
    expect(out).toMatch(change);
  }
  expect((await check(name, 'worse', scenario.replace('for: 10s', 'for: 20s'), baseline)).code).toBe(1);
});

test('a setting that 2.5.0 ignored does not make a scenario look edited', async () => {
  const name = 'version-2.yaml';
  const { code, out } = await check(name, 'changed', read(name, '2.5.0'), read('baseline.json', '2.5.0'));
  expect([code, out]).toEqual([0, expect.not.stringContaining('edited scenario')]);
});

test.each([
  [2, 0],
  [1, 1],
])(
  'the fingerprint lacks the queue version, but with version %i, a moved figure exits with %i',
  async (version, code) => {
    const scenario = read('version-2.yaml', '2.5.0').replace('version: 2', `version: ${version}`);
    const baseline = read('baseline.json', '2.5.0').replace('"delivered":3,', '"delivered":300,');
    expect((await check('version-2.yaml', 'changed', scenario, baseline)).code).toBe(code);
  },
);

test.each([
  ['prefetched.yaml', /outage none → \d+ s/],
  ['retries.yaml', /end_to_end_latency_max 10\.\d+ → 30/],
  ['surplus.yaml', /lost 10 → 0, work/],
  ['routing-keys.yaml', /work.refused 33 → 50/],
])('what 2.6.0 miscounted in %s gets a note, unless the scenario was edited', async (name, change) => {
  const [scenario, baseline] = [read(name, '2.6.0'), read('baseline.json', '2.6.0')];
  for (const failOn of ['worse', 'changed']) {
    const { code, out } = await check(name, failOn, scenario, baseline);
    expect([code, out]).toEqual([0, expect.stringContaining(NOTE)]);
    expect(out).toMatch(change);
  }
  expect((await check(name, 'changed', scenario.replace(/for: \d+s/, 'for: 45s'), baseline)).code).toBe(1);
});

test('a loss that 2.6.0 overstated does not pay for a regression', async () => {
  const edited = `${read('surplus.yaml', '2.6.0')}  - { at: 1s, freeze_client: packer, for: 45s }\n`;
  const { code, out } = await check('surplus.yaml', 'worse', edited, read('baseline.json', '2.6.0'));
  expect([code, out]).toEqual([1, expect.stringContaining('WORSE')]);
});

test.each(['delayed-retries.yaml', 'handover.yaml'])(
  'the wait that 2.7.0 missed in %s gets a note, unless the scenario was edited',
  async (name) => {
    const [scenario, baseline] = [read(name, '2.7.0'), read('baseline.json', '2.7.0')];
    for (const failOn of ['worse', 'changed']) {
      const { code, out } = await check(name, failOn, scenario, baseline);
      expect([code, out]).toEqual([0, expect.stringContaining(NOTE)]);
      expect(out).toMatch(/outage none → \d+ s/);
    }
    expect((await check(name, 'worse', scenario.replace(': 20s', ': 30s'), baseline)).code).toBe(1);
  },
);
