// Promise: the answer of a sweep states the whole price, calls noise no difference, and counts no broken run as fine.
import { describe, expect, test } from 'vitest';
import { renderEachRun } from '../../../reports/risk/each-run.ts';
import { buildSweepAnswer } from '../../../sim/output/comparison/answer-of-sweep.ts';
import type { SetAnswer } from '../../../sim/analysis/result/answer.ts';
import { recommend } from '../../../sim/analysis/sweep/recommendation.ts';
import type { SweepCell, SweepOutcome } from '../../../sim/analysis/sweep/sweep.ts';
import { SHORT_TICK } from '../../../sim/catalog/rules/liabilities.ts';
import { createCell as cell, range } from '../../reports/sweep-sample.ts';
import { createRuns } from '../../analysis/scorecard/create-runs.ts';
import { readHeadlineName } from '../../../sim/output/words/headline-kinds.ts';

const waits = (mean: number, max = mean, error = 0) => ({ wait: range(mean, max, error) });
const runs = (outcome: SweepOutcome, count: number) => ({
  outcomes: [{ outcome, runs: count, interval: { from: 0, to: 1 } }],
});
const MIRRORING = { name: 'classic queue mirroring', removedIn: '4.0' };
const lossy = cell('lossy', { lost: 1_000, ...waits(20) }, { worst: readHeadlineName('confirmed_lost') });

function answerTo(...cells: readonly SweepCell[]): SetAnswer {
  const problems = cells.flatMap(({ worst, runs: count }) => Array.from({ length: count }, () => worst!));
  return buildSweepAnswer({
    cells,
    recommendations: recommend(cells),
    problems,
    worst: null,
  });
}

describe('the price of a recommendation', () => {
  test('includes refusals, duplicates and waits, even if no rival does better', () => {
    const costs = { nacked: 189, duplicates: 3, ...waits(18) };
    const answer = answerTo(
      cell('lossy', { ...costs, lost: 900 }),
      cell('pausing', costs, { worst: readHeadlineName('refused') }),
    );
    expect(answer.sentence).toMatchInlineSnapshot(`"pausing (nothing lost) beats lossy (900 lost)."`);
    expect(answer.do_this?.price).toMatchInlineSnapshot(
      `"Worst of 8 runs: 189 refused, 3 duplicates, outage 18 s."`,
    );
    expect(answer.gravity).toBe('unsure');
  });

  test('is stated if all configurations are equally bad', () => {
    const split = { ...runs('partitioned', 8), worst: readHeadlineName('partitioned') } as const;
    const answer = answerTo(cell('a', {}, split), cell('b', {}, split));
    expect(answer).toMatchObject({ label: 'No difference', gravity: 'unsure' });
    expect(answer.sentence).toMatchInlineSnapshot(
      `"This scenario cannot tell the 2 configurations apart: nothing lost, ends partitioned in 8 of 8 runs."`,
    );
  });

  test('a draw names what differs, and the risk that decides it', () => {
    const quick = cell('quick', waits(13), { liabilities: [{ name: SHORT_TICK, removedIn: null }] });
    expect(answerTo(quick, cell('patient', waits(26)))).toMatchObject({
      label: 'No clear winner',
      sentence: 'The 2 configurations differ only in outage (13 s to 26 s); nothing lost.',
      remarks: ['Prefer patient, which avoids the risk that a brief freeze partitions the cluster.'],
    });
  });

  test('the picture of a cluster that is still partitioned does not say "nothing lost"', () => {
    const split = cell('split', {}, runs('partitioned', 8));

    const [scorecard] = createRuns({ ends: ['partitioned'] });
    const picture = JSON.stringify(
      renderEachRun([{ ...split, eachRun: [{ seed: 1, scorecard: scorecard! }] }], [0]),
    );
    expect(picture).toContain('ends partitioned or down (1 run)');
    expect(picture).not.toContain('no message affected');
  });
});

describe('ties', () => {
  test.each([
    ['a trivial size', waits(0.1), waits(0.3), 'No difference'],
    ['the spread over seeds', waits(10, 25, 3), waits(14, 30, 3), 'No difference'],
    ['steady waits', waits(10, 15, 0.5), waits(14, 19, 0.5), 'Recommended'],
    ['a long wait that only one side ever has', waits(0.1), waits(15, 60, 15), 'Recommended'],
  ])('a difference of %s', (_, a, b, verdict) => {
    const answer = answerTo(cell('a', a), cell('b', b));
    expect(answer.label).toBe(verdict);
    expect(answer.table!.rows.some(({ role }) => role === 'advice')).toBe(verdict === 'Recommended');
  });

  test('a removed feature or an older version never wins a tie', () => {
    const mirrored = cell('mirrored', waits(0.1), { liabilities: [MIRRORING] });
    const old = cell('old', waits(0.2));
    expect(answerTo(mirrored, old, lossy).heading).toBe('Use old.');
    expect(answerTo(mirrored, old, cell('new', waits(0.3), { series: 1 })).remarks).toEqual([
      'Prefer new, which runs a newer version and avoids classic queue mirroring (removed in RabbitMQ 4.0), unlike "mirrored".',
    ]);
  });

  test('a tie between different risks has no preference, least of all for a queue without replicas', () => {
    const finding = { kind: 'unreplicated_queue', severity: 'warning', message: '' } as const;
    const alone = cell('alone', {}, { liabilities: [{ name: 'not replicated', removedIn: null, finding }] });
    const risks = ['manual synchronisation', 'a split-brain'].map((name) => ({ name, removedIn: null }));
    const mirrored = cell('mirrored', {}, { liabilities: [...risks, MIRRORING] });
    expect(answerTo(alone, mirrored)).toMatchObject({
      label: 'No difference',
      remarks: [],
      caveats: [],
    });
    expect(answerTo(alone, mirrored, lossy).heading).toBe('Use mirrored.');
  });
});

test('a preference names the configurations that are just as safe', () => {
  const risky = cell('risky', {}, { liabilities: [MIRRORING] });
  expect(answerTo(risky, cell('b'), cell('a')).remarks).toEqual([
    expect.stringMatching(/^Prefer a, .* So does "b"\.$/),
  ]);
});

test('the label speaks for all cases, as its colour does', () => {
  const inCase = (length: string, name: string, lost: number): SweepCell =>
    cell(
      name,
      { lost },
      {
        values: { 'chaos.0.for': length, client: name },
        worst: readHeadlineName(lost > 0 ? 'confirmed_lost' : 'nothing_lost'),
      },
    );
  const first = [inCase('1s', 'go', 0), inCase('1s', 'pika', 50)];
  expect(answerTo(...first)).toMatchObject({ label: 'Recommended', gravity: 'good' });
  expect(answerTo(...first, inCase('9s', 'go', 50), inCase('9s', 'pika', 900))).toMatchObject({
    label: 'Least bad',
    gravity: 'bad',
    sentence: 'With chaos.0.for = 1s: go (nothing lost) beats pika (50 lost).',
  });
});

describe('liabilities', () => {
  const UNCONFIRMED = { name: 'publishing without confirms', removedIn: null };

  test.each([MIRRORING, UNCONFIRMED])('a few seconds are no reason to accept $name', (liability) => {
    const answer = answerTo(
      cell('quick', waits(17), { liabilities: [liability] }),
      cell('safe', waits(25)),
      lossy,
    );
    expect(answer).toMatchObject({ heading: 'Use safe.', caveats: [] });
    expect(answer.table!.rows.map(({ cells }) => cells.at(-1)!.text)).toEqual(['17 s', '25 s', '20 s']);
  });

  test('a winner that depends on a removed feature says so', () => {
    const answer = answerTo(
      cell('mirrored', waits(17), { liabilities: [MIRRORING] }),
      cell('quorum', waits(90)),
    );
    expect(answer).toMatchObject({
      heading: 'Use mirrored.',
      caveats: ['With mirrored, you depend on classic queue mirroring (removed in RabbitMQ 4.0).'],
    });
  });
});

describe('the benefit of a recommendation', () => {
  test('is the loss of a rival, even if that rival also ended partitioned', () => {
    const split = runs('partitioned', 8);
    const answer = answerTo(
      cell('ignore', { stuck: 900 }, split),
      cell('autoheal', { lost: 500 }, split),
      cell('pausing'),
    );
    expect(answer.do_this?.gain).toBe(
      'pausing (nothing lost) beats autoheal (500 lost, ends partitioned in 8 of 8 runs).',
    );
  });

  test('ending a loss outweighs a partition that a few runs end with', () => {
    expect(answerTo(lossy, cell('pausing', {}, runs('partitioned', 1))).heading).toBe('Use pausing.');
  });

  test('is stated on average if the worst runs would contradict it', () => {
    const answer = answerTo(cell('a', waits(12, 70, 0.1)), cell('b', waits(60)));
    expect(answer.do_this?.gain).toBe(
      'a (nothing lost, outage 12 s on average) beats b (outage 60 s on average).',
    );
  });
});

describe('runs that are not fine', () => {
  test.each([
    ['stalled', { ...runs('stalled', 1), worst: readHeadlineName('not_consumed') }],
    ['broke', { defects: 1 }],
    ['could not start', { refused: 1 }],
    ['reached a limit', { ...runs('unknown', 1), worst: readHeadlineName('undecided') }],
  ] as const)(
    'a configuration with a run that %s is not recommended, and the headline is not green',
    (_, more) => {
      const answer = answerTo(
        cell('quick', { stuck: 'worst' in more && more.worst.kind === 'stuck' ? 9 : 0 }, more),
        cell('slow', waits(5)),
      );
      expect(answer).toMatchObject({ heading: 'Use slow.', gravity: 'unsure' });
      expect(answerTo(cell('only', {}, more)).gravity).toBe('unsure');
    },
  );

  test('dropping messages is not as good as keeping them', () => {
    const dropping = cell('dropping', { dropped: 8 }, { worst: readHeadlineName('dropped') });
    expect(answerTo(dropping, cell('keeping')).heading).toBe('Use keeping.');
  });

  test('less work is no reason to recommend a configuration, nor its rival', () => {
    const answer = answerTo(cell('idle', { jobs: 500 }), cell('busy', { lost: 10 }));
    expect(answer).toMatchObject({ label: 'No clear winner', do_this: null });
    expect(answer.sentence).toContain('500 messages instead of 2,000');
  });

  test('broken seeds are named', () => {
    expect(answerTo(cell('only', {}, { defects: 2 })).caveats[0]).toContain(
      '2 runs ended with an internal error',
    );
  });
});

test('the seeds of one scenario name no configuration', () => {
  const problems = (['confirmed_lost', 'refused'] as const).map(readHeadlineName);
  const cells = [cell('', { lost: 3 }, { worst: readHeadlineName('refused') })];
  expect(buildSweepAnswer({ cells, recommendations: [], problems, worst: null }).sentence).not.toContain(
    'came with',
  );
});

test('seeds that stall beside seeds that are only out of order have lost no message', () => {
  const problems = [readHeadlineName('long_wait'), readHeadlineName('out_of_order')];
  const cells = [cell('only', waits(20), { worst: problems[0]! })];
  const { sentence } = buildSweepAnswer({ cells, recommendations: recommend(cells), problems, worst: null });
  expect(sentence).toContain('; no message was lost');
});
