// A baseline shows which metrics have changed since it was made, and which tolerance they have.
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { beforeEach, describe, expect, test } from 'vitest';
import type { MessageMetrics } from '../../../../sim/analysis/result/result.ts';
import { compareWithBaseline } from '../../../../sim/commands/test/baseline-verdict.ts';
import type { TestReport } from '../../../../sim/commands/test/report.ts';
import type { StoredRun } from '../../../../sim/commands/test/stored-scorecard.ts';
import { engine, fileWith, inFolder, perform } from '../captured.ts';
import { scenario } from './setting.ts';
import { alterResult } from '../altered-run.ts';

const one = scenario('one.yaml', 'one', 'seeds: 2\n');
const two = scenario('two.yaml', 'two', 'matrix: { net_ticktime: [8s, 12s] }\n');
const baseline = inFolder('kept/baseline.json');

/** An engine whose runs have these metrics. By default, the trace hash is that of the sample. */
function createEngine(messages: Partial<MessageMetrics>, traceHash?: string): ReturnType<typeof engine> {
  const own = engine(() => ({ messages }));
  return (each, options) => {
    const run = own(each, options);
    return traceHash === undefined ? run : alterResult(run, { trace_hash: traceHash });
  };
}

const today = createEngine({ published: 100, duplicated: 10 });

async function tested(
  runner: ReturnType<typeof engine>,
  ...options: readonly string[]
): Promise<{ readonly code: number; readonly out: string; readonly err: string }> {
  return perform(['test', one, two, '--baseline', baseline, ...options], { runner });
}

const testedForChanges: typeof tested = (runner, ...options) =>
  tested(runner, '--fail-on', 'changed', ...options);

beforeEach(async () => {
  rmSync(baseline, { force: true });
  await tested(today, '--update');
});

function rewriteAsFormat1(omitted: RegExp): void {
  const text = readFileSync(baseline, 'utf8').replace('"watership_baseline": 2', '"watership_baseline": 1');
  writeFileSync(baseline, text.replaceAll(omitted, ''));
}

describe('a baseline', () => {
  test('`test --baseline` passes if no figure has changed', async () => {
    const { code, out } = await tested(today);
    expect(code).toBe(0);
    expect(out).not.toContain('note');
  });

  test('`--details` lists the old and the new value of each changed figure', async () => {
    const { code, out } = await testedForChanges(
      createEngine({ published: 100, duplicated: 12 }),
      '--details',
    );
    expect(code).toBe(1);
    expect(out).toContain('  seed 1  duplicated changed from 10 to 12\n');
    expect(out).toContain('  seed 2  duplicated changed from 10 to 12\n');
    expect(out).toContain('3 changed');
  });

  test('`test --baseline` notices figures that become zero, and figures that were zero', async () => {
    const { out } = await testedForChanges(createEngine({ published: 100, confirmed_lost: 1 }), '--details');
    expect(out).toContain('duplicated changed from 10 to 0');
    expect(out).toContain('confirmed_lost changed from 0 to 1');
  });

  test.each([
    { options: ['--tolerance', '20%'], is: 12, code: 0 },
    { options: ['--tolerance', '20%'], is: 13, code: 1 },
    { options: ['--tolerance', 'duplicated=3'], is: 7, code: 0 },
    { options: ['--tolerance', 'duplicated=3'], is: 6, code: 1 },
    { options: ['--tolerance', '50%', '--tolerance', 'duplicated=1'], is: 12, code: 1 },
    { options: ['--tolerance', 'published=50%'], is: 11, code: 1 },
  ])('with $options, a change from 10 to $is ends with $code', async ({ options, is, code }) => {
    const ended = await testedForChanges(createEngine({ published: 100, duplicated: is }), ...options);
    expect(ended.code).toBe(code);
  });

  test('`test --baseline` prints the range that --tolerance allows', async () => {
    const { out } = await testedForChanges(
      createEngine({ published: 100, duplicated: 12 }),
      '--tolerance',
      '15%',
      '--details',
    );
    expect(out).toContain('duplicated changed from 10 to 12 (allowed: 8.5 to 11.5)');
  });

  test('--update stores the tolerances, and keeps them later', async () => {
    await testedForChanges(today, '--update', '--tolerance', 'duplicated=3');
    expect((await testedForChanges(createEngine({ published: 100, duplicated: 12 }))).code).toBe(0);
    await testedForChanges(today, '--update');
    expect((await testedForChanges(createEngine({ published: 100, duplicated: 12 }))).code).toBe(0);
  });

  test('a changed trace hash alone fails only with --exact', async () => {
    const other = createEngine({ published: 100, duplicated: 10 }, 'f'.repeat(32));
    expect((await testedForChanges(other)).code).toBe(0);
    const exact = await tested(other, '--exact', '--details');
    expect(exact.code).toBe(1);
    expect(exact.out).toMatch(/seed 1 {2}trace_hash changed from [0-9a-f]+ to f{32}/);
  });

  test('`test --baseline` notes runs that the baseline does not have', async () => {
    const { code, out } = await tested(today, '--seeds', '5');
    expect(code).toBe(0);
    expect(out).toContain('11 runs are not in');
  });

  test('--update stores the figures of failed runs, too', async () => {
    const fails = engine(() => ({ verdict: 'failed', failures: [], messages: { published: 1 } }));
    expect((await tested(fails, '--update')).code).toBe(1);
    expect((await tested(fails)).out).not.toContain('moved');
  });

  test('--update with --grep keeps the figures of other files', async () => {
    await tested(createEngine({ published: 7 }), '--update', '--grep', 'one.yaml');
    const { out } = await tested(createEngine({ published: 7 }), '--details');
    expect(out).toContain('✓ ' + one);
    expect(out).toContain('published changed from 100 to 7');
  });

  test('--update keeps the figures of runs that end with an internal error', async () => {
    const breaks = engine(() => {
      throw new Error('no');
    });
    expect((await tested(breaks, '--update')).code).toBe(3);
    expect((await tested(today)).code).toBe(0);
  });

  test('--update removes cells that the matrix does not have any more', async () => {
    scenario('two.yaml', 'two', 'matrix: { net_ticktime: [8s] }\n');
    try {
      expect((await tested(today)).out).toContain('OBSOLETE');
      await tested(today, '--update');
      expect(readFileSync(baseline, 'utf8')).not.toContain('12s');
    } finally {
      scenario('two.yaml', 'two', 'matrix: { net_ticktime: [8s, 12s] }\n');
    }
  });

  test('a baseline has one line for each run, and paths relative to its own folder', async () => {
    const text = readFileSync(baseline, 'utf8');
    expect(text).toContain('{ "file": "../one.yaml", "cell": "",');
    expect(text.match(/^ {3}\{"seed":/gm)).toHaveLength(4);
    expect(JSON.parse(text)).toMatchObject({ watership_baseline: 2 });
    const cwd = process.cwd();
    try {
      process.chdir(inFolder('kept'));
      const { code } = await perform(['test', '../one.yaml', '../two.yaml', '--baseline', 'baseline.json'], {
        runner: createEngine({ published: 100, duplicated: 10 }),
      });
      expect(code).toBe(0);
    } finally {
      process.chdir(cwd);
    }
  });

  test('a file that is no baseline is refused', async () => {
    for (const text of [
      '{',
      '[]',
      '{"watership_baseline":2}',
      '{"watership_baseline":3}',
      '{"watership_baseline":1,"version":1}',
    ]) {
      const file = fileWith('none.json', text);
      const { code, err } = await perform(['test', one, '--baseline', file], { runner: today });
      expect(err).toContain(file);
      expect(code).toBe(2);
    }
  });

  test.each([
    { args: ['--baseline', inFolder('nowhere.json')], says: 'create it with --update' },
    { args: ['--update'], says: 'needs --baseline' },
    { args: ['--fail-on', 'worse'], says: 'needs --baseline' },
    { args: ['--baseline', baseline, '--fail-on', 'wrose'], says: 'did you mean' },
    { args: ['--baseline', baseline, '--fail-on', 'worse', '--exact'], says: 'cannot be combined' },
    { args: ['--baseline', baseline, '--tolerance', 'dupilcated=3'], says: 'did you mean' },
    { args: ['--baseline', baseline, '--tolerance', 'duplicated=lots'], says: 'is not a valid amount' },
    { args: ['--baseline', baseline, '--tolerance=-5%'], says: 'is not a valid amount' },
    { args: ['--baseline', one, '--update'], says: path.basename(one) },
  ])('wrong options for a baseline are refused: $args', async ({ args, says }) => {
    const { code, err } = await perform(['test', one, ...args], { runner: today });
    expect(err).toContain(says);
    expect(code).toBe(2);
  });

  test('GitHub shows all changed figures of a scenario in one annotation, losses first', async () => {
    const moved = createEngine({ published: 90, duplicated: 12, confirmed_lost: 7 });
    const { out } = await tested(moved, '--reporter', 'github', '--details');
    const annotations = out.split('\n').filter((line) => line.startsWith('::error '));
    expect(annotations).not.toEqual([]);
    for (const each of annotations)
      expect(each).toMatch(
        /::WORSE: .*7 messages lost.*%0Aconfirmed_lost changed from 0 to 7.*%0Aduplicated changed from 10 to 12.*%0Apublished changed from 100 to 90/,
      );
  });

  test('every reporter shows a changed figure', async () => {
    const moved = createEngine({ published: 100, duplicated: 12 });
    expect((await testedForChanges(moved, '--reporter', 'junit')).out).toContain('type="moved">');
    expect((await testedForChanges(moved, '--reporter', 'tap')).out).toMatch(
      /duplicated .*changed from 10 to 12/,
    );
    expect((await testedForChanges(moved, '--reporter', 'github', '--details')).out).toMatch(
      /::error file=.*duplicated changed from 10 to 12 \(2 of 2 seeds/,
    );
    const report = JSON.parse((await testedForChanges(moved, '--reporter', 'json')).out) as {
      files: { cases: { moved: unknown[] }[] }[];
    };
    expect(report.files[0]!.cases[0]!.moved).toContainEqual({
      seed: 2,
      figure: 'duplicated',
      was: 10,
      is: 12,
      allowed: [10, 10],
    });
  });
});

describe('the verdict of a baseline', () => {
  const lost = createEngine({ published: 100, duplicated: 10, confirmed_lost: 7 });
  const readCase = async (runner: typeof today, ...options: readonly string[]) => {
    const { code, out } = await tested(runner, '--json', ...options);
    const report = JSON.parse(out) as TestReport;
    return { code, notes: report.notes, report: report.files[0]!.cases[0]! };
  };

  test.each([
    { runner: lost, verdict: 'worse', changes: ['lost worse'] },
    { runner: createEngine({ published: 100 }), verdict: 'better', changes: ['duplicates better'] },
    {
      runner: createEngine({ published: 100, confirmed_lost: 7 }),
      verdict: 'worse',
      changes: ['lost worse', 'duplicates better'],
    },
    {
      runner: createEngine({ published: 100, duplicated: 11 }),
      verdict: 'changed',
      changes: ['duplicates noise'],
    },
    { runner: createEngine({ published: 90, duplicated: 10 }), verdict: 'worse', changes: [] },
    { runner: createEngine({ published: 110, duplicated: 10 }), verdict: 'changed', changes: [] },
  ])('is $verdict for $changes, and fails `--fail-on changed`', async ({ runner, verdict, changes }) => {
    const { code, report } = await readCase(runner, '--fail-on', 'changed');
    expect([code, report.comparison!.verdict]).toEqual([1, verdict]);
    expect(report.comparison!.columns.map(({ column, change }) => `${column} ${change}`)).toEqual(changes);
  });

  test.each(['default', 'junit', 'tap', 'github'])('stands for the metrics in %s', async (reporter) => {
    const { out } = await tested(lost, '--reporter', reporter);
    expect(out).toMatch(/WORSE:? +7 messages lost \(was 0\)/);
    expect(out).not.toContain('changed from');
  });

  type Stored = Partial<NonNullable<StoredRun['scorecard']>>;
  const store = (scorecard: Stored): StoredRun => ({
    figures: {},
    scorecard: { messages: {}, outage: { seconds: 0, end: 'recovered' }, ends: [], ...scorecard },
  });
  const refuse = (...counts: number[]): Stored[] => counts.map((refused) => ({ messages: { refused } }));

  test.each<[string, string, Stored[], Stored[]]>([
    ['worse', 'a grave column pays for a lesser one', [{ messages: { duplicates: 20 } }], refuse(100)],
    ['changed', 'a lesser column pays for a grave one', refuse(50), [{ messages: { duplicates: 50 } }]],
    ['worse', 'one seed is far beyond all earlier ones', refuse(3, 4, 3), refuse(3, 212, 3)],
    ['better', 'the one bad seed is gone', refuse(3, 212, 3), refuse(3, 4, 3)],
    ['changed', 'the seeds scatter as they did', refuse(10, 200, 90), refuse(230, 20, 60)],
    [
      'better',
      'a lesser ending replaces a grave one',
      [{ ends: ['cluster_down'] }],
      [{ ends: ['node_down'] }],
    ],
    [
      'worse',
      'a lesser ending hits more seeds',
      [{ ends: ['queue_down'] }, {}],
      [{ ends: ['partitioned'] }, { ends: ['partitioned'] }],
    ],
    ['worse', 'a node is left down', [{}], [{ absent_nodes: ['mq1'] }]],
  ])('is %s if %s', (verdict, _, before, after) => {
    const pairs = before.map((run, nth) => [store(run), store(after[nth]!)] as const);
    expect(compareWithBaseline(pairs).verdict).toBe(verdict);
  });

  test.each([
    { messages: { duplicated: 0 }, options: [], code: 0 },
    { messages: { duplicated: 11 }, options: [], code: 0 },
    { messages: { duplicated: 20 }, options: [], code: 1 },
    { messages: { duplicated: 20, published: 110 }, options: ['--tolerance', 'duplicated=10'], code: 0 },
    { messages: { duplicated: 21 }, options: ['--tolerance', 'duplicated=10'], code: 1 },
    { messages: { published: 95 }, options: [], code: 1 },
    { messages: { published: 95 }, options: ['--tolerance', 'published=5%'], code: 0 },
  ])('by default, $messages and $options end with $code', async ({ messages, options, code }) => {
    const ended = await readCase(createEngine({ published: 100, ...messages }), ...options);
    expect([ended.code, ended.report.findings.length > 0]).toEqual([code, code === 1]);
  });

  test('excuses the figures of a rename, but not a loss that is new in every seed', () => {
    const [clean, losing] = [store({}), store({ messages: { lost: 5 } })];
    expect(compareWithBaseline([[losing, clean]], true).verdict).toBe('changed');
    expect(compareWithBaseline([[clean, losing]], true).verdict).toBe('changed');
    expect(
      compareWithBaseline(
        [
          [clean, losing],
          [clean, clean],
        ],
        true,
      ).verdict,
    ).toBe('changed');
    expect(
      compareWithBaseline(
        [
          [clean, losing],
          [clean, losing],
        ],
        true,
      ).verdict,
    ).toBe('worse');
  });

  test('an improvement passes by default', async () => {
    const { code, out } = await perform(['test', one, '--baseline', baseline], {
      runner: createEngine({ published: 100 }),
    });
    expect([code, out]).toEqual([0, expect.stringContaining('better than the baseline')]);
  });

  test('offers `--update` only if no expectation failed', async () => {
    const better = createEngine({ published: 100 });
    expect((await tested(better)).out).toContain('--update accepts');
    const failures = [{ line: 4, expected: 'published = 0', observed: 100 }];
    const { out } = await tested(
      engine(() => ({ verdict: 'failed', failures, messages: { published: 100 } })),
    );
    expect(out).toContain('BETTER');
    expect(out).not.toContain('--update accepts');
  });

  test('is only a note within the tolerance', async () => {
    const { code, report } = await readCase(lost, '--tolerance', '10');
    expect([code, report.notes]).toEqual([0, [expect.stringContaining('7 messages lost')]]);
  });

  test('a column that an older baseline lacks fails only if it has damage now', async () => {
    rewriteAsFormat1(/,"scorecard":.*?"ends":\[\]\}/g);
    const listUncompared = async (runner: typeof today) =>
      (await readCase(runner)).report.findings.map(({ kind, message }) => `${kind}: ${message}`).join();
    expect(await listUncompared(today)).toMatch(/^uncompared: .*10 duplicates/);
    expect(await listUncompared(createEngine({ published: 100 }))).not.toContain('duplicates');
    expect((await readCase(lost)).report.comparison).toMatchObject({
      verdict: 'worse',
      not_compared: ['duplicates', 'outage', 'not_recovered', 'ends'],
    });
  });
});

describe('the bursts in a baseline', () => {
  const duplicatesAt = (...points: readonly (readonly [at: number, count: number])[]) =>
    engine(() => ({
      messages: { published: 100, duplicated: points.reduce((sum, [, count]) => sum + count, 0) },
      series: { duplicated: points.map(([at, count]) => ({ at, count })) },
    }));

  test('a burst that moves fails, although the total is the same', async () => {
    const { code, out } = await testedForChanges(duplicatesAt([10, 4], [25, 6]), '--details');
    expect(code).toBe(1);
    expect(out).toContain('series.duplicated changed from [10 at 10 s] to [4 at 10 s, 6 at 25 s]');
  });

  test.each([
    { what: 'a shift of under a second', runner: duplicatesAt([10.9, 10]), options: [], code: 0 },
    { what: 'a longer burst', runner: duplicatesAt([10, 5], [14, 5]), options: [], code: 0 },
    { what: 'a shift of 2 s', runner: duplicatesAt([12, 10]), options: [], code: 1 },
    {
      what: 'a tolerated shift',
      runner: duplicatesAt([12, 10]),
      options: ['--tolerance', 'bursts=2'],
      code: 0,
    },
    {
      what: 'any shift with bursts=0',
      runner: duplicatesAt([10.5, 10]),
      options: ['--tolerance', 'bursts=0'],
      code: 1,
    },
    {
      what: 'tolerated stragglers',
      runner: duplicatesAt([10, 10], [40, 2]),
      options: ['--tolerance', 'duplicated=2'],
      code: 0,
    },
  ])('the exit code is $code for $what', async ({ runner, options, code }) => {
    expect((await testedForChanges(runner, ...options)).code).toBe(code);
  });

  test('the bursts that an older baseline lacks have not moved', async () => {
    rewriteAsFormat1(/,"bursts":\{.*?\]\}/g);
    expect((await testedForChanges(duplicatesAt([25, 10]))).code).toBe(0);
  });
});
