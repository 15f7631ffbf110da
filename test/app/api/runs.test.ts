// `run`, `sweep`, `matrix` and `gallery` as functions, and baselines through `test`.
import { expect, test } from 'vitest';
import { commands, UsageError } from '../../../sim/app/api/index.ts';
import type { Simulate } from '../../../sim/runner/engine-types.ts';
import { getDefaultHost } from '../../../sim/runner/host.ts';
import type { FeatureOptions } from '../../../sim/runner/runner.ts';
import { engine, fileWith, inFolder, perform, scenarioText } from '../cli/captured.ts';
import { hostWithWorkers } from '../../runs/in-process-workers.ts';

const idle = fileWith('idle.yaml', scenarioText);
const lossy = engine(({ netTicktimeUs }, { seed }) => ({
  messages: { published: 100, confirmed: 100, confirmed_lost: netTicktimeUs === 8_000_000 ? seed : 0 },
}));
const using = (runner: Simulate): FeatureOptions => ({
  host: { ...getDefaultHost(), loadEngine: () => Promise.resolve(runner) },
});

test('`run` on workers streams the results that the command prints', async () => {
  const { host, counts } = hostWithWorkers(2);
  const onWorkers = { host, jobs: 2 };
  let lines = '';
  const onResult = (result: object): void => void (lines += `${JSON.stringify(result)}\n`);
  const { passed, result } = await commands.run({ files: [idle], seeds: 4, onResult }, onWorkers);
  expect([passed, result?.seed, counts.started]).toEqual([true, 1, 2]);
  expect(lines).toBe((await perform(['run', idle, '--seeds', '4', '--json'])).out);
});

test('`matrix` returns the answer of the command, each configuration, and the page', async () => {
  const result = await commands.matrix(
    { files: [idle], set: { 'matrix.net_ticktime': '[8s, 60s]' } },
    using(lossy),
  );
  const args = [
    'matrix',
    idle,
    '--set',
    'matrix.net_ticktime=[8s, 60s]',
    '--report',
    'none',
    '--answer',
    'json',
  ];
  expect(JSON.parse((await perform(args, { runner: lossy })).out)).toMatchObject({ answer: result.answer });
  expect(result.configurations).toMatchObject([
    { matrix: { net_ticktime: '8s' }, runs: { passed: 20 }, headline: { gravity: 'bad' } },
    { matrix: { net_ticktime: '60s' }, runs: { passed: 20 }, headline: { gravity: 'good' } },
  ]);
  expect(await result.report()).toContain('net_ticktime 60s');
});

test('an invalid file or an internal error is never reported as passed', async () => {
  const invalid = await commands.run({ files: [fileWith('invalid.yaml', 'name: x\n'), idle] }, using(lossy));
  expect([invalid.passed, invalid.errors.length, invalid.result?.verdict]).toEqual([false, 1, 'unchecked']);
  const breaks = engine(() => {
    throw new TypeError('a bug');
  });
  const broken = await commands.run({ files: [idle], seed: 7 }, using(breaks));
  expect(broken).toMatchObject({ passed: false, answer: null, configurations: [{ verdict: 'unknown' }] });
  expect(broken.brokenRuns.map(({ rerun }) => rerun?.())).toEqual([`npx watership run ${idle} --seed 7`]);
  expect(await broken.report()).toBeNull();
});

test('`sweep` reports its progress, and stops when it is aborted', async () => {
  const controller = new AbortController();
  const progress: string[] = [];
  const running = commands.sweep(
    { files: [idle] },
    {
      ...using(lossy),
      signal: controller.signal,
      onProgress: ({ done, total }) => {
        if (progress.push(`${done}/${total}`) === 3) controller.abort(new Error('enough'));
      },
    },
  );
  await expect(running).rejects.toThrow('enough');
  expect(progress).toEqual(['0/100', '1/100', '2/100']);
});

test('`gallery` does not pass a hazard that never occurs', async () => {
  const { passed, data } = await commands.gallery({ hazards: ['haz3'], seeds: 1 }, using(lossy));
  expect([passed, data.demos]).toMatchObject([false, [{ hazard: { id: 'HAZ-3' }, shown: false }]]);
});

test('`test` returns the text of an updated baseline, and compares with it', async () => {
  const request = { files: [idle], baseline: { file: inFolder('baseline.json') } };
  const updated = await commands.test(
    { ...request, baseline: { ...request.baseline, update: true } },
    using(lossy),
  );
  fileWith('baseline.json', updated.baseline!);
  expect((await commands.test(request, using(lossy))).passed).toBe(true);
  expect((await commands.test({ ...request, set: { net_ticktime: '8s' } }, using(lossy))).passed).toBe(false);
});

test.each([
  ['no files', () => commands.run({ files: [] })],
  ['no seeds', () => commands.sweep({ files: [idle], seeds: 0 })],
  ['a fractional seed', () => commands.run({ files: [idle], seed: 1.5 })],
  ['no matrix', () => commands.matrix({ files: [idle] })],
  ['an unknown hazard', () => commands.gallery({ hazards: ['HAZ-300'] })],
  ['a shard beyond the last', () => commands.test({ files: [idle], shard: { index: 3, of: 2 } })],
])('a request with %s is rejected with UsageError', async (_, call) => {
  await expect(call()).rejects.toThrow(UsageError);
});
