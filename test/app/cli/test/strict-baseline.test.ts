// A test against a baseline reports the scenarios that are gone and the expectations that were removed, however the
// test is started.
import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { beforeEach, describe, expect, test } from 'vitest';
import { commands } from '../../../../sim/app/api/index.ts';
import { readTestRequest } from '../../../../sim/app/cli/test/test-request.ts';
import { watchTests } from '../../../../sim/app/cli/test/watch/watch-tests.ts';
import type { TestReport } from '../../../../sim/core/features/test/report.ts';
import { engine, inFolder, perform, terminalTo } from '../captured.ts';

const runner = engine(() => ({}));
const folder = inFolder('suite');
const baseline = `${folder}/baseline.json`;
const AXIS = 'matrix: { net_ticktime: [8s, 60s] }';

function write(name: string, more = '', limits = 'lost: 0, duplicates: 0'): void {
  writeFileSync(
    `${folder}/${name}.yaml`,
    `name: ${name.split('/').at(-1)}\nnodes: [mq1]\nexpect: { ${limits} }\n${more}`,
  );
}

const check = (...words: string[]) => perform(['test', '--baseline', baseline, ...words], { runner });

beforeEach(async () => {
  rmSync(folder, { recursive: true, force: true });
  mkdirSync(`${folder}/sub`, { recursive: true });
  write('kept');
  write('cells', AXIS);
  write('sub/deep');
  await check(folder, '--update');
});

async function runShards(...words: string[]): Promise<readonly string[]> {
  const files = [inFolder('1.json'), inFolder('2.json')];
  for (const [nth, file] of files.entries())
    await perform(['test', folder, '--shard', `${nth + 1}/2`, '--reporter', `json=${file}`, ...words], {
      runner,
    });
  return files;
}

test('an unedited suite passes', async () => {
  const { code, out } = await check(folder, '--strict-baseline');
  expect([code, out.includes('no longer'), out.includes('expects less')]).toEqual([0, false, false]);
});

describe.each([
  ['a deleted file', () => rmSync(`${folder}/sub`, { recursive: true }), 'sub/deep.yaml'],
  ['a removed cell', () => write('cells', AXIS.replace(', 60s', '')), 'cells.yaml [net_ticktime=60s]'],
  ['a removed expectation', () => write('kept', '', 'duplicates: 0'), 'lost: 0 was removed'],
])('%s', (_, edit, named) => {
  beforeEach(edit);

  test.each(['default', 'dot', 'junit', 'tap', 'github'])(
    'is a note or a failure for %s',
    async (reporter) => {
      const noted = await check(folder, '--reporter', reporter);
      const failed = await check(folder, '--reporter', reporter, '--strict-baseline');
      const failure =
        { junit: '<failure', tap: 'not ok', github: '::error' }[reporter] ?? / OBSOLETE | BASELINE /;
      expect([noted.code, failed.code]).toEqual([0, 1]);
      for (const { out } of [noted, failed]) expect(out).toContain(named);
      expect(noted.out).not.toMatch(failure);
      expect(failed.out).toMatch(failure);
    },
  );

  test('fails the summary of a GitHub job', async () => {
    const summary = inFolder('summary.md');
    writeFileSync(summary, '');
    const environment = { GITHUB_STEP_SUMMARY: summary };
    await perform(['test', folder, '--baseline', baseline, '--strict-baseline', '--reporter', 'github'], {
      runner,
      environment,
    });
    expect(readFileSync(summary, 'utf8')).toMatch(/^## (?:❌|⚠️).*(?:no longer exists|was removed)/s);
  });

  test.each(['test', 'merge'])('is reported once if %s compares the shards', async (command) => {
    const options = ['--baseline', baseline, '--strict-baseline'];
    const files = await runShards(...(command === 'test' ? options : []));
    const { code, out } = await perform([
      'merge',
      ...files,
      '--json',
      ...(command === 'merge' ? options : []),
    ]);
    const { obsolete = [], files: tested } = JSON.parse(out) as TestReport;
    const weakenings = tested.flatMap(({ cases }) => cases.flatMap((each) => each.weakenings ?? []));
    expect([code, obsolete.length + weakenings.length]).toEqual([1, 1]);
  });

  test('fails in the library', async () => {
    const run = (strict: boolean) =>
      commands.test({ files: [folder], baseline: { file: baseline, failOn: 'worse', strict } }, { jobs: 1 });
    expect([(await run(false)).passed, (await run(true)).passed]).toEqual([true, false]);
  });

  test('is accepted by an update', async () => {
    expect((await check(folder, '--update', '--strict-baseline')).code).toBe(0);
    expect((await check(folder, '--strict-baseline')).code).toBe(0);
  });
});

test('the page of a suite fails on a scenario that is gone', async () => {
  rmSync(`${folder}/kept.yaml`);
  const page = inFolder('suite.html');
  await check(folder, '--strict-baseline', '--report', `static=${page}`);
  expect(readFileSync(page, 'utf8')).toMatch(/FAILED.*OBSOLETE/s);
});

test('a part of the suite misses nothing', async () => {
  rmSync(`${folder}/kept.yaml`);
  const shards = await runShards('--grep', '8s', '--grep', 'deep');
  const results = [
    await check(`${folder}/cells.yaml`, '--strict-baseline'),
    await check(`${folder}/sub`, '--strict-baseline'),
    await check(folder, '--grep', '8s', '--strict-baseline'),
    await perform(['merge', ...shards, '--baseline', baseline, '--strict-baseline']),
  ];
  for (const { code, out } of results) expect([code, out.includes('no longer')]).toEqual([0, false]);
});

test('a file that cannot run is not gone', async () => {
  write('cells', 'unknown: key');
  expect((await check(folder, '--strict-baseline')).out).not.toContain('OBSOLETE');
});

test('watch mode reports a file that is gone only when it tests the whole folder', async () => {
  rmSync(`${folder}/kept.yaml`);
  let out = '';
  const terminal = terminalTo({ out: (text) => void (out += text), err: () => undefined });
  const options = { watch: true, baseline, 'strict-baseline': true };
  const changes = [[`${folder}/cells.yaml`]];
  const code = await watchTests(
    readTestRequest({ operands: [folder], options }, terminal),
    { terminal, loadEngine: () => Promise.resolve(runner), workers: null, debug: false },
    { watch: () => Promise.resolve(), next: () => Promise.resolve(changes.shift() ?? null) },
  );
  expect([code, out.match(/ Scenarios /g)?.length, out.match(/OBSOLETE/g)?.length]).toEqual([0, 2, 1]);
});
