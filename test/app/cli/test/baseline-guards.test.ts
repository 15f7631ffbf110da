// A baseline fails the scenarios that are gone, checked less or not in it, however the test is started.
import { mkdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { beforeEach, describe, expect, test } from 'vitest';
import { commands } from '../../../../sim/app/api/index.ts';
import { readTestRequest } from '../../../../sim/app/cli/test/test-request.ts';
import { watchTests } from '../../../../sim/app/cli/test/watch/watch-tests.ts';
import type { TestReport } from '../../../../sim/commands/test/report.ts';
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
  write('sub/deep', 'seeds: 2');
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
  const { code, out } = await check(folder);
  expect([code, out.includes('no longer'), out.includes('checked less')]).toEqual([0, false, false]);
});

describe.each([
  ['a deleted file', () => rmSync(`${folder}/sub`, { recursive: true }), 'sub/deep.yaml'],
  ['a removed cell', () => write('cells', AXIS.replace(', 60s', '')), 'cells.yaml [net_ticktime=60s]'],
  ['a loosened expectation', () => write('kept', '', 'lost: 0, duplicates: any'), 'duplicates was loosened'],
  ['fewer seeds', () => write('sub/deep', 'seeds: 1'), 'lowered from 2 to 1'],
  ['a new scenario', () => write('new'), 'has no entry for new.yaml'],
  ['other seeds', () => write('kept', 'seed: 9'), 'none of its seeds'],
])('%s', (_, edit, named) => {
  beforeEach(edit);

  test.each(['default', 'dot', 'junit', 'tap', 'github'])('is a failure for %s', async (reporter) => {
    const failed = await check(folder, '--reporter', reporter);
    const failure =
      { junit: '<failure', tap: 'not ok', github: '::error' }[reporter] ?? / OBSOLETE | BASELINE /;
    expect([failed.code, failed.out]).toEqual([1, expect.stringContaining(named)]);
    expect(failed.out).toMatch(failure);
  });

  test('fails the summary of a GitHub job', async () => {
    const summary = inFolder('summary.md');
    writeFileSync(summary, '');
    const environment = { GITHUB_STEP_SUMMARY: summary };
    await perform(['test', folder, '--baseline', baseline, '--reporter', 'github'], {
      runner,
      environment,
    });
    expect(readFileSync(summary, 'utf8')).toMatch(
      /^## (?:❌|⚠️).*(?:no longer exists|was loosened|was lowered|nothing was compared)/s,
    );
  });

  test.each(['test', 'merge'])('is reported once if %s compares the shards', async (command) => {
    const options = ['--baseline', baseline];
    const files = await runShards(...(command === 'test' ? options : []));
    const { code, out } = await perform([
      'merge',
      ...files,
      '--json',
      ...(command === 'merge' ? options : []),
    ]);
    const { obsolete = [], files: tested } = JSON.parse(out) as TestReport;
    const findings = tested.flatMap(({ cases }) => cases.flatMap((each) => each.findings));
    expect([code, obsolete.length + findings.length]).toEqual([1, 1]);
  });

  test('fails in the library', async () => {
    const { passed } = await commands.test({ files: [folder], baseline: { file: baseline } }, { jobs: 1 });
    expect(passed).toBe(false);
  });

  test('is accepted by an update', async () => {
    expect((await check(folder, '--update')).code).toBe(0);
    expect((await check(folder)).code).toBe(0);
  });
});

test('the page of a suite fails on a scenario that is gone', async () => {
  rmSync(`${folder}/kept.yaml`);
  const page = inFolder('suite.html');
  await check(folder, '--report', `static=${page}`);
  expect(readFileSync(page, 'utf8')).toMatch(/FAILED.*OBSOLETE/s);
});

test('a deleted file is gone also if the others are named one by one, as a shell does for `*.yaml`', async () => {
  rmSync(`${folder}/kept.yaml`);
  const { code, out } = await check(`${folder}/cells.yaml`, `${folder}/sub/deep.yaml`);
  expect([code, out]).toEqual([1, expect.stringMatching(/OBSOLETE .*kept\.yaml/)]);
});

test('a renamed file fails, and names its entry', async () => {
  renameSync(`${folder}/sub/deep.yaml`, `${folder}/deep.yaml`);
  const { code, out } = await check(`${folder}/deep.yaml`, '--grep', 'deep', '--reporter', 'tap');
  expect([code, out]).toEqual([1, expect.stringContaining('probably stored as sub/deep.yaml')]);
});

test('further seeds are no failure', async () => {
  expect((await check(folder, '--seeds', '5')).code).toBe(0);
  expect((await check(folder, '--seeds', '5', '--exact')).code).toBe(0);
});

test('a part of the suite misses nothing', async () => {
  const shards = await runShards('--grep', '8s', '--grep', 'deep');
  const results = [
    await check(`${folder}/cells.yaml`),
    await check(`${folder}/sub`),
    await check(folder, '--grep', '8s'),
    await perform(['merge', ...shards, '--baseline', baseline]),
  ];
  for (const { code, out } of results) expect([code, out.includes('no longer')]).toEqual([0, false]);
});

test('a file that cannot run is not gone', async () => {
  write('cells', 'unknown: key');
  expect((await check(folder)).out).not.toContain('OBSOLETE');
});

test('watch mode reports a file that is gone after each change', async () => {
  rmSync(`${folder}/kept.yaml`);
  let out = '';
  const terminal = terminalTo({ out: (text) => void (out += text), err: () => undefined });
  const options = { watch: true, baseline };
  const changes = [[`${folder}/cells.yaml`]];
  await watchTests(
    readTestRequest({ operands: [folder], options }, terminal),
    { terminal, loadEngine: () => Promise.resolve(runner), workers: null, debug: false },
    { watch: () => Promise.resolve(), next: () => Promise.resolve(changes.shift() ?? null) },
  );
  expect([out.match(/ Scenarios /g)?.length, out.match(/OBSOLETE/g)?.length]).toEqual([2, 2]);
});
