// The commands `matrix` and `seeds` show many runs on one page. Their exit codes and JSON are those of `run`.
import { existsSync, readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import type { RunResult } from '../../../sim/analysis/result/result.ts';
import { engine, fileWith, inFolder, perform, scenarioText } from './captured.ts';

const matrix = fileWith(
  'swept.yaml',
  `${scenarioText}matrix: { net_ticktime: [8s, 60s] }\nexpect: { messages: { confirmed_lost: 0 } }\n`,
);
const plain = fileWith('plain.yaml', scenarioText);

/** An engine in which half of the seeds of the first cell lose messages. The number of lost messages is the seed. */
const lossy = engine((scenario, { seed }) => {
  const lost = scenario.netTicktimeUs === 8_000_000 && seed % 2 === 1 ? seed : 0;
  return {
    ...(lost > 0 && {
      verdict: 'failed' as const,
      failures: [{ line: 4, expected: 'confirmed_lost = 0', observed: lost }],
    }),
    messages: { published: 100, confirmed: 100, confirmed_lost: lost },
    run: { causeSentences: [`Because of seed ${seed} (HAZ-8).`] },
  };
});

function parseLines(out: string): readonly RunResult[] {
  return out
    .trimEnd()
    .split('\n')
    .map((line) => JSON.parse(line) as RunResult);
}

test.each([
  ['matrix', '--matrix'],
  ['seeds', '--sweep'],
])('`%s` is an alias of `run %s`, which its answer names', async (alias, flag) => {
  const options = ['--seeds', '2', '--report', 'none', '--answer', 'json'];
  const ended = await perform(['run', matrix, flag, ...options], { runner: lossy });
  expect(ended).toMatchObject({ code: 1, out: expect.stringContaining(`watership run ${matrix} ${flag}`) });
  expect(await perform([alias, matrix, ...options], { runner: lossy })).toEqual(ended);
});

test.each([
  ['a value of the axis', 'net_ticktime=60s', [{ net_ticktime: '60s' }]],
  ['another value', 'net_ticktime=5s', [{ net_ticktime: '5s' }]],
  ['no value', 'net_ticktime=!unset', [{}]],
])('--set on an axis of the matrix selects its cells: %s', async (_, set, cells) => {
  const { out, err } = await perform(['run', matrix, '--set', set, '--json'], { runner: lossy });
  expect(parseLines(out).map((result) => result.matrix)).toEqual(cells);
  expect(err).toBe('');
});

test('--set on an axis keeps the values that aliases repeat', async () => {
  const aliased = fileWith(
    'aliased.yaml',
    `${scenarioText}matrix: { net_ticktime: [&short 8s, 60s] }\nsettle: *short\n`,
  );
  const { out } = await perform(['run', aliased, '--set', 'net_ticktime=60s', '--json'], { runner: lossy });
  expect(parseLines(out).map((result) => result.matrix)).toEqual([{ net_ticktime: '60s' }]);
});

test('a wrong value on an axis is reported inside the option', async () => {
  const { code, err } = await perform(['run', matrix, '--set', 'net_ticktime=soon'], { runner: lossy });
  expect(code).toBe(2);
  expect(err).toContain('--set:1:14');
});

describe('`run` on a file with a matrix', () => {
  test('compares its configurations over five seeds, in the terminal and on the page', async () => {
    const report = inFolder('comparison.html');
    const { code, out } = await perform(['run', matrix, '--report', report], { runner: lossy });
    expect(code).toBe(1);
    expect(out).toMatch(/^RECOMMENDED +net_ticktime 60s \(/m);
    expect(out).toMatch(/^ {2}net_ticktime 8s +5 /m);
    const page = readFileSync(report, 'utf8');
    expect(page).toContain('2 configurations, 10 runs');
    expect(page).toContain('>best: net_ticktime 60s<');
  });

  test('keeps the JSON and the exit code of its own seeds, and names a failure of the others', async () => {
    const own = ['run', matrix, '--set', 'seed=2'];
    const json = await perform([...own, '--json', '--report', inFolder('own.html')], { runner: lossy });
    expect(parseLines(json.out).map(({ seed }) => seed)).toEqual([2, 2]);
    const { code, out } = await perform(own, { runner: lossy });
    expect([json.code, code]).toEqual([0, 0]);
    expect(out.replaceAll(/\s+/g, ' ')).toContain('2 more runs failed an expectation');
  });

  test.each([[['--json']], [['--quiet']], [['--answer', 'json']], [['--seed', '4']]])(
    'adds no seeds with %j',
    async (flags) => {
      let runs = 0;
      const runner = engine(() => {
        runs += 1;
        return {};
      });
      await perform(['run', matrix, ...flags], { runner });
      expect(runs).toBe(2);
    },
  );
});

describe('the command `matrix`', () => {
  test('`matrix` runs twenty seeds of each cell, and its page has the best configuration and the worst seeds', async () => {
    const report = inFolder('matrix.html');
    const { code, out } = await perform(['matrix', matrix, '--report', report], { runner: lossy });
    expect(code).toBe(1);
    expect(out).toContain(
      `FAILED  ${matrix}:4  expected confirmed_lost = 0; 10 of 20 runs failed (net_ticktime 8s)\n`,
    );
    expect(out.replaceAll(/\s+/g, ' ')).toContain(
      'RECOMMENDED net_ticktime 60s (nothing lost) beats net_ticktime 8s (19 lost).',
    );
    expect(out).toMatch(/^ {2}Worst of 20 runs +lost +outage$/m);
    expect(out).toMatch(/^ {2}net_ticktime 8s +19 +13 s$/m);
    expect(out).toMatch(/^> net_ticktime 60s +0 +13 s$/m);
    expect(out).toContain(`Next\n  Open ${report}\n`);
    const page = readFileSync(report, 'utf8');
    expect(page).toMatch(/<h1>Use [^<]*60s\.<\/h1>/);
    expect(page).toContain('(19 lost)');
    expect(page).toMatch(/confirmed_lost = 0<\/code> \(line 4\) was not met in 10 of 20 runs with /);
    const listed = [...page.matchAll(/<th scope="row"[^>]*>[^<]*, seed (\d+)/g)].map(([, seed]) =>
      Number(seed),
    );
    expect(listed).toEqual([19, 17, 15, 13, 11, 9, 7, 5, 3, 1]);
    expect(page).toContain(`watership run ${matrix} --seed 19 --set net_ticktime=8s`);
  });

  test('`matrix` names the file of each configuration if there are several files', async () => {
    const other = fileWith('other.yaml', readFileSync(matrix, 'utf8'));
    const report = inFolder('files.html');
    await perform(['matrix', matrix, other, '--seeds', '1', '--report', report], { runner: lossy });
    const page = readFileSync(report, 'utf8');
    expect(page).toContain('1. swept.yaml, net_ticktime 8s');
    expect(page).toContain('3. other.yaml, net_ticktime 8s');
  });

  test('the page of `matrix` counts the runs that reached a limit', async () => {
    const report = inFolder('limits.html');
    const runner = engine((_, { seed }) => (seed === 1 ? {} : { verdict: 'unknown' }));
    await perform(['matrix', matrix, '--seeds', '3', '--report', report], { runner });
    expect(readFileSync(report, 'utf8')).toContain('4 runs hit a simulation limit.');
  });

  test('`matrix` refuses a scenario without a matrix, and --set can add one', async () => {
    const { code, err } = await perform(['matrix', plain, '--report', 'none'], { runner: lossy });
    expect(code).toBe(2);
    expect(err).toContain('no matrix');
    const set = ['--set', 'matrix.net_ticktime=[8s, 60s]', '--seeds', '1', '--report', 'none'];
    expect((await perform(['matrix', plain, ...set], { runner: lossy })).code).toBe(1);
  });

  test('`matrix --json` prints one result on each line and nothing else', async () => {
    const { out } = await perform(
      ['matrix', matrix, '--seeds', '2', '--json', '--report', inFolder('json.html')],
      {
        runner: lossy,
      },
    );
    const lines = out.trimEnd().split('\n');
    expect(lines.map((line) => (JSON.parse(line) as { seed: number }).seed)).toEqual([1, 2, 1, 2]);
    expect(existsSync(inFolder('json.html'))).toBe(true);
  });

  test('`matrix` counts runs with an internal error, and writes a file that repeats the error', async () => {
    const runner = engine((_, { seed }) => {
      if (seed === 2) throw new TypeError('undefined is not a queue');
      return {};
    });
    const report = inFolder('defect.html');
    const { code, err } = await perform(['matrix', matrix, '--seeds', '3', '--report', report], { runner });
    expect(code).toBe(3);
    expect(err).toContain('undefined is not a queue');
    expect(readFileSync(report, 'utf8')).toContain('1 with an internal error');
    expect(err).toMatch(/2 runs are missing from the answer because of internal errors: .*broken\.yaml/);
    const [command, ...text] = readFileSync(inFolder('broken.yaml'), 'utf8').split('\n');
    expect(command).toMatch(/^# npx watership run broken.yaml --seed 2/);
    expect(text.join('\n')).toContain(readFileSync(matrix, 'utf8'));
  });
});

describe('the command `seeds`', () => {
  test('`seeds` runs a hundred seeds, or the number of --seeds from --seed on', async () => {
    const seen: number[] = [];
    const runner = engine((_, { seed }) => {
      seen.push(seed);
      return {};
    });
    expect((await perform(['seeds', plain], { runner })).code).toBe(0);
    expect(seen).toHaveLength(100);
    seen.length = 0;
    await perform(['seeds', plain, '--seeds', '3', '--seed', '7'], { runner });
    expect(seen).toEqual([7, 8, 9]);
  });

  test('`seeds --report` writes a page with each seed', async () => {
    const report = inFolder('seeds.html');
    await perform(['seeds', plain, '--seeds', '30', '--set', 'net_ticktime=8s', '--report', report], {
      runner: lossy,
    });
    const page = readFileSync(report, 'utf8');
    expect(page).toContain('Loss versus outage, by seed');
    expect(page).toContain('>15 of 30 runs lost confirmed messages, 15 lost nothing.');
  });

  test('`seeds` refuses --trace', async () => {
    const { code, err } = await perform(['seeds', plain, '--trace', inFolder('t')], { runner: lossy });
    expect(code).toBe(2);
    expect(err).toContain('has no option --trace');
  });
});

test.each(['region=eu', 'a.b=c=d'])('--set selects a cell whose axis has the name %s', async (name) => {
  const axis = `queues.${name}.type`;
  const file = fileWith(
    'equals.yaml',
    `${scenarioText}queues: [{ name: "${name}" }]\nmatrix: { "${axis}": [classic, quorum] }\n`,
  );
  const { out } = await perform([
    'run',
    file,
    '--set',
    `${axis}=quorum`,
    '--set',
    `name=x.${name}=y`,
    '--json',
    '--no-remedies',
  ]);
  expect(parseLines(out)).toMatchObject([{ scenario: `x.${name}=y`, matrix: { [axis]: 'quorum' } }]);
});

test('compare refuses an override of one side that it cannot honour', async () => {
  const saved = fileWith('saved.json', (await perform(['run', plain, '--json'], { runner: lossy })).out);
  for (const [file, option, change] of [
    [plain, '--set-b', 'seed=3'],
    [plain, '--set-a', 'seed=3'],
    [plain, '--set-b', 'seeds=3'],
    [saved, '--set-b', 'net_ticktime=8s'],
  ] as const)
    expect(await perform(['compare', plain, file, option, change])).toMatchObject({
      code: 2,
      err: expect.stringContaining(`${option} cannot`),
    });
});
