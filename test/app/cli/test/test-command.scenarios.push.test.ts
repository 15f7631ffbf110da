// `watership test` checks the expectations of all selected scenarios, and returns the result in its exit code.
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { describe, expect, test } from 'vitest';
import { engine, inFolder, perform, fileWith } from '../captured.ts';
import { byName, isTrial, scenario } from './setting.ts';

const good = scenario('good.yaml', 'passes');
const bad = scenario('bad.yaml', 'fails');
const wrong = fileWith('wrong.yaml', 'name: wrong\nnodes: [a, b]\nwrkloads: []\n');
const baseline = fileWith(
  'baseline.json',
  '{"watership_baseline":1,"version":"0","figures":[],"tolerances":{},"entries":[]}',
);
const seeded = scenario('seeded.yaml', 'flaky', 'seeds: 4\nmatrix: { net_ticktime: [8s, 12s] }\n');

/** An engine that logs its runs, each as `name seed`. */
function recorder(): { readonly ran: string[]; readonly runner: typeof byName } {
  const ran: string[] = [];
  const runner: typeof byName = (each, options) => {
    if (!isTrial(each)) ran.push(`${each.name} ${options.seed}`);
    return byName(each, options);
  };
  return { ran, runner };
}

describe('the exit code of `test`', () => {
  test.each([
    { name: 'all expectations hold', files: [good], code: 0 },
    { name: 'an expectation fails', files: [good, bad], code: 1 },
    { name: 'a run reaches a limit', files: [scenario('limit.yaml', 'limit')], code: 1 },
    { name: 'a file is wrong', files: [wrong, good], code: 2 },
    { name: 'a file is missing', files: [good, inFolder('nowhere.yaml')], code: 2 },
    { name: 'the cluster of a file is refused', files: [bad, scenario('refused.yaml', 'refused')], code: 2 },
    { name: 'an internal error happens', files: [wrong, scenario('broken.yaml', 'broken')], code: 3 },
  ])('`test` ends with $code if $name', async ({ files, code }) => {
    expect((await perform(['test', ...files], { runner: byName })).code).toBe(code);
  });

  test('`test` ends with 1 if only an expectation over all seeds fails', async () => {
    const file = fileWith(
      'never.yaml',
      'name: n\nnodes: [a]\nseeds: 3\nexpect:\n  sometimes: { messages: { published: 1 } }\n',
    );
    const ended = await perform(['test', file], { runner: engine(() => ({})) });
    expect(ended.code).toBe(1);
    expect(ended.out).toContain(`${file}:5:3: expected sometimes: some seed satisfies this block`);
  });
});

describe('the choice of tests', () => {
  test('`test` runs every cell with every seed of the file', async () => {
    const { ran, runner } = recorder();
    await perform(['test', seeded], { runner });
    expect(ran).toEqual([
      'flaky 1',
      'flaky 2',
      'flaky 3',
      'flaky 4',
      'flaky 1',
      'flaky 2',
      'flaky 3',
      'flaky 4',
    ]);
  });

  test('`test` finds the scenarios of a folder once, without hidden folders and node_modules', async () => {
    const folder = inFolder('tree');
    for (const sub of ['b', 'a', '.git', 'node_modules']) mkdirSync(`${folder}/${sub}`, { recursive: true });
    const text = (name: string) => `name: ${name}\nnodes: [a]\n`;
    for (const [file, name] of [
      ['b/two.yml', 'two'],
      ['a/one.yaml', 'one'],
      ['.git/three.yaml', 'three'],
      ['node_modules/four.yaml', 'four'],
      ['a/notes.txt', 'five'],
    ] as const)
      writeFileSync(`${folder}/${file}`, text(name));
    const { ran, runner } = recorder();
    await perform(['test', folder, `${folder}/a/one.yaml`], { runner });
    expect(ran).toEqual(['one 1', 'two 1']);
  });

  test('`test` without files runs the folder scenarios/', async () => {
    const { out, code } = await perform(['test', '--grep', 'tour.yaml'], { runner: engine(() => ({})) });
    expect(out).toContain('scenarios/tour/tour.yaml');
    expect(code).toBe(0);
  });

  test.each([
    { pattern: 'flaky', names: 4 * 2 },
    { pattern: 'net_ticktime=12', names: 4 },
    { pattern: 'SEEDED*8s', names: 4 },
    { pattern: 'good.yaml', names: 1 },
  ])('--grep "$pattern" selects cases by file, name or cell', async ({ pattern, names }) => {
    const { ran, runner } = recorder();
    await perform(['test', good, seeded, '--grep', pattern], { runner });
    expect(ran).toHaveLength(names);
  });

  test('`test --seeds` changes the number of seeds', async () => {
    const { ran, runner } = recorder();
    await perform(['test', good, '--seeds', '3'], { runner });
    expect(ran).toEqual(['passes 1', 'passes 2', 'passes 3']);
  });

  test.each([
    { name: 'an empty folder', args: [inFolder('.')], says: 'no scenario' },
    {
      name: 'a name without a match',
      args: [good, '--grep', 'no-such-scenario'],
      says: 'no scenario matches "no-such-scenario"',
    },
    { name: 'an unknown reporter', args: [good, '--reporter', 'jnit'], says: 'did you mean junit' },
    {
      name: 'two documents on stdout',
      args: [good, '--reporter', 'json', '--reporter', 'tap'],
      says: 'stdout',
    },
    { name: 'a reporter without its file', args: [good, '--reporter', 'json='], says: 'needs a file name' },
    {
      name: 'two reporters in one file',
      args: [good, '--reporter', `json=${inFolder('same')}`, '--reporter', `tap=${inFolder('same')}`],
      says: 'would be written twice',
    },
    {
      name: 'a reporter over the baseline',
      args: [good, '--baseline', baseline, '--reporter', `json=${baseline}`],
      says: 'will not be overwritten',
    },
    {
      name: 'a report over the new baseline',
      args: [good, '--baseline', inFolder('new.json'), '--update', '--report', inFolder('new.json')],
      says: 'will not be overwritten',
    },
    {
      name: 'a reporter over a scenario',
      args: [good, '--reporter', `json=${good}`],
      says: 'will not be overwritten',
    },
  ])('`test` refuses wrong use before anything runs: $name', async ({ args, says }) => {
    mkdirSync(inFolder('empty'), { recursive: true });
    const { ran, runner } = recorder();
    const words = args.map((each) => (each === inFolder('.') ? inFolder('empty') : each));
    const { code, err } = await perform(['test', ...words], { runner });
    expect(err.replace('"junit"', 'junit')).toContain(says);
    expect(code).toBe(2);
    expect(ran).toEqual([]);
  });
});

describe('`test --report`', () => {
  const file = inFolder('report.html');

  const readRuns = (page: string): readonly string[] =>
    [...page.matchAll(/id="run-\d+">([^<]*)</g)].map(([, packed]) =>
      gunzipSync(Buffer.from(packed!, 'base64')).toString(),
    );

  test('lists every scenario, failures first, each led by its failed expectation', async () => {
    const { out } = await perform(['test', good, seeded, bad, '--report', file], { runner: byName });
    const page = readFileSync(file, 'utf8');
    const names = [...page.matchAll(/<a href="#scenario-\d+">(\w+)/g)].map(([, name]) => name);
    expect(names).toEqual(['flaky', 'flaky', 'fails', 'passes']);
    expect(page.match(/✗<\/span>\s*Expected /g)).toHaveLength(3);
    expect(out).toContain(`Report  ${file}`);
  });

  test.each([
    { files: [good, seeded, bad], shows: ['flaky, seed 2', 'flaky, seed 2', 'fails, seed 1'] },
    { files: [good], shows: ['passes, seed 1'] },
  ])(
    'carries the report of the first failing run of each scenario, or else of the first run: $shows',
    async ({ files, shows }) => {
      await perform(['test', ...files, '--report', file], { runner: byName });
      expect(readRuns(readFileSync(file, 'utf8'))).toEqual(
        shows.map((title) => expect.stringContaining(title)),
      );
    },
  );

  test('has commands instead of scripts if it is static', async () => {
    await perform(['test', bad, '--report', `static=${file}`], { runner: byName });
    expect(readFileSync(file, 'utf8')).not.toContain('<script');
    expect(readFileSync(file, 'utf8')).toContain('--seed 1 --report run.html');
  });

  test('`test --report` prints nothing on stdout beside a JSON document', async () => {
    const { out } = await perform(['test', good, '--report', file, '--reporter', 'json'], { runner: byName });
    expect(() => JSON.parse(out) as unknown).not.toThrow();
  });

  test('`test --report` writes no page if no run ended', async () => {
    const none = inFolder('none.html');
    expect((await perform(['test', wrong, '--report', none], { runner: byName })).code).toBe(2);
    expect(existsSync(none)).toBe(false);
  });

  test('`test` refuses the same file for --report and a reporter', async () => {
    const args = ['test', good, '--report', file, '--reporter', `json=${file}`];
    const { code, err } = await perform(args, { runner: byName });
    expect(code).toBe(2);
    expect(err).toContain('would be written twice');
  });
});

describe('the findings of `test`', () => {
  test('`test` prints a failure once for all seeds, with its place and a command', async () => {
    const { out } = await perform(['test', seeded, '--grep', '=8s'], { runner: byName });
    expect(out).toContain('[net_ticktime=8s]  2 of 4 seeds failed');
    expect(out).toContain(
      `${seeded}:4:29: expected confirmed_lost = 0, observed 2 (2 of 4 seeds, first in seed 2)`,
    );
    expect(out).toContain(`Rerun   npx watership run ${seeded} --seed 2 --set net_ticktime=8s`);
    expect(out).not.toContain('--seed 4');
  });

  test('a run that reaches a limit fails only for the limit', async () => {
    const { out } = await perform(['test', scenario('limit.yaml', 'limit')], { runner: byName });
    expect(out).toContain('LIMIT REACHED');
    expect(out).toContain(
      ':1:1: expected that the run ends within limits.events = 100, but the limit was reached at 7 s',
    );
    expect(out).not.toContain('published = 0');
  });

  test('`test` asks to report an internal error, and prints the stack with --debug', async () => {
    const broken = scenario('broken.yaml', 'broken');
    const { out, err } = await perform(['test', broken], { runner: byName });
    expect(out).toContain('This is a bug in Watership');
    expect(err).toContain('To reproduce it: npx watership run --debug broken.yaml --seed 1');
    expect(out).toContain('--seed 1');
    expect((await perform(['test', broken, '--debug'], { runner: byName })).err).toContain('    at ');
  });

  test('`test` prints an error in a scenario on stderr, too, if stdout has JSON', async () => {
    const { out, err } = await perform(['test', wrong, '--reporter', 'json'], { runner: byName });
    expect(() => JSON.parse(out) as unknown).not.toThrow();
    expect(err).toContain(`${wrong}:3:1`);
  });
});

test('`test` takes the common flags --json, --junit and --quiet', async () => {
  const files = [scenario('flag-passes.yaml', 'passes'), scenario('flag-fails.yaml', 'fails')];
  const tested = async (...options: readonly string[]): Promise<string> =>
    (await perform(['test', ...files, ...options], { runner: byName })).out;
  expect(await tested('--json', '--junit', inFolder('flag.xml'))).toBe(await tested('--reporter', 'json'));
  expect(readFileSync(inFolder('flag.xml'), 'utf8')).toBe(await tested('--reporter', 'junit'));
  expect((await tested('--quiet')).match(/^ . .*flag-\w+/gmu)).toEqual([
    expect.stringContaining('flag-fails'),
  ]);
});
