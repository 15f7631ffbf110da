// A failing check is quick, and keeps its results.
import { existsSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { watership } from '../../../../sim/app/cli/watership.ts';
import type { Simulate } from '../../../../sim/runner/engine-types.ts';
import type { TestReport } from '../../../../sim/commands/test/report.ts';
import { simulate } from '../../../simulation.ts';
import { engine, inFolder, perform, terminalTo } from '../captured.ts';
import { byName, isTrial, scenario } from './setting.ts';

/** A fix follows from a recorded cause, so this scenario runs on the real engine. */
const LOSES_MESSAGES = `queues: [{ name: jobs, durable: false }]
workloads: [{ name: api, publish: { routing_key: jobs, via: rabbit2, messages: 3, confirms: true } }]
chaos: [{ at: 2s, kill: rabbit1, for: 2s }]
seeds: 1
`;
const runByName: Simulate = (given, options) => (given.name === 'fails' ? simulate : byName)(given, options);

const files = [
  scenario('a.yaml', 'fails', LOSES_MESSAGES),
  scenario('b.yaml', 'passes'),
  scenario('c.yaml', 'passes too'),
];
const readReport = (file: string): TestReport => JSON.parse(readFileSync(file, 'utf8'));

test.each([
  [[], true],
  [['--no-remedies'], false],
  [['--reporter', 'tap'], false],
])('with %j, a search for a fix is %s', async (options, isWanted) => {
  let trials = 0;
  const runner: Simulate = (changed, given) => (
    (trials += Number(isTrial(changed))),
    runByName(changed, given)
  );
  const { code } = await perform(['test', ...files, ...options], { runner });
  expect([code, trials > 0]).toEqual([1, isWanted]);
});

/** Presses Ctrl-C during the first run for which `isTime` is true. */
async function interrupt(options: readonly string[], isTime: (...run: Parameters<Simulate>) => boolean) {
  let out = '';
  let press: ((signal: 'SIGINT') => void) | undefined;
  let clockMs = 0;
  const shown = terminalTo(
    { out: (text) => void (out += text), err: () => undefined },
    { nowMs: () => (clockMs += 500) },
  );
  const runner: Simulate = (...run) => {
    if (isTime(...run)) press!('SIGINT');
    return runByName(...run);
  };
  const code = await watership(
    ['test', ...files, ...options],
    { ...shown, onInterrupt: (listener) => ((press = listener), () => undefined) },
    { load: () => Promise.resolve(runner), workers: null },
  );
  return { code, out };
}

test('the files are written before the search, and Ctrl-C in it keeps the failures', async () => {
  const json = inFolder('search.json');
  let wasWritten = false;
  const { code, out } = await interrupt(['--reporter', `json=${json}`], (changed) => {
    if (isTrial(changed)) wasWritten ||= existsSync(json);
    return isTrial(changed);
  });
  expect([code, wasWritten]).toEqual([130, true]);
  expect(out).toContain('Scenarios  1 failed, 2 passed');
  expect(readReport(json).interrupted).toBeUndefined();
});

test('Ctrl-C keeps the verdicts so far, which neither a baseline nor `merge` takes for the whole', async () => {
  const [json, baseline] = [inFolder('part.json'), inFolder('part-baseline.json')];
  const options = ['--reporter', `json=${json}`, '--baseline', baseline, '--update'];
  const { code } = await interrupt(options, ({ name }) => name === 'passes');
  const statuses = readReport(json).files.map(({ cases }) => cases[0]!.status);
  expect([code, statuses[0], statuses[2], existsSync(baseline)]).toEqual([130, 'failed', 'skipped', false]);
  expect(await perform(['merge', json])).toMatchObject({
    code: 2,
    err: expect.stringContaining('interrupted'),
  });
});

test('the progress line counts failures against the baseline', async () => {
  const options = [
    'test',
    ...files.slice(1),
    '--baseline',
    inFolder('progress.json'),
    '--fail-on',
    'changed',
  ];
  await perform([...options, '--update'], { runner: byName });
  let clockMs = 0;
  const { err } = await perform(options, {
    runner: engine(() => ({ messages: { published: 20, confirmed: 20 } })),
    errIsTerminal: true,
    nowMs: () => (clockMs += 2_000),
  });
  expect(err).toContain('1 failed');
});
