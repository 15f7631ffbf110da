/** Promise: a matrix recommends the configuration with the best scorecards, and names its costs. */
import { describe, expect, test } from 'vitest';
import { findLead } from '../../../sim/analysis/sweep/measures.ts';
import { recommend } from '../../../sim/analysis/sweep/recommendation.ts';
import { describeLead } from '../../../sim/output/sweep/recommendation-words.ts';
import { SHORT_TICK } from '../../../sim/catalog/rules/liabilities.ts';
import { createCell, range } from '../../reports/sweep-sample.ts';

describe('the recommended configuration', () => {
  test.each([
    ['dropped', { dropped: 3 }, { circling: 500 }],
    ['stuck', { circling: 3 }, { parked: 500 }],
    ['outage', { wait: range(300) }, { nacked: 3 }],
    ['outage', { wait: range(30) }, { duplicates: 500 }],
    ['refused', { nacked: 1_700, wait: range(5) }, { wait: range(9) }],
    ['duplicates', { duplicates: 3 }, { wait: range(8) }],
  ] as const)('is decided by %s: %j is worse than %j', (column, worse, better) => {
    const cells = [createCell('worse', worse), createCell('better', better)] as const;
    expect(recommend(cells)).toMatchObject([{ cell: 1, equals: [], evaders: [], losers: [0] }]);
    expect(findLead(cells[1], cells[0])).toBe(column);
  });

  test.each([
    ['that its client did not sit out', { cutShort: 1 }, {}],
    ['that a short net_ticktime has bought', {}, { liabilities: [{ name: SHORT_TICK, removedIn: null }] }],
  ])('does not win by a shorter outage %s', (_, planned, more) => {
    const quick = createCell('quick', { wait: range(5), ...planned }, more);
    expect(findLead(quick, createCell('slow', { wait: range(60) }))).toBeNull();
  });

  test('is decided by latency if the scorecards are the same', () => {
    const [slow, quick] = [90, 2].map((seconds) => createCell(`${seconds}`, {}, { latency: range(seconds) }));
    expect(describeLead(quick!, slow!)).toBe('2 (nothing lost, latency 2 s) beats 90 (latency 90 s).');
    expect(recommend([slow!, quick!])).toMatchObject([{ cell: 1, losers: [0] }]);
  });

  test.each([
    ['doing less work', { jobs: 1_000 }],
    ['acknowledging early', { acknowledgedEarly: 2_000 }],
  ])('does not win by %s', (_, evasion) => {
    const [choice] = recommend([createCell('evading', evasion), createCell('honest', { duplicates: 50 })]);
    expect(choice).toMatchObject({ cell: 1, evaders: [0], equals: [] });
  });

  test('comes with what a rival does better', () => {
    const autoheal = createCell('autoheal', { lost: 200, wait: range(6) });
    expect(describeLead(createCell('pause_minority', { wait: range(40) }), autoheal)).toBe(
      'pause_minority (nothing lost, outage 40 s) beats autoheal (200 lost).',
    );
  });

  test('has not beaten a configuration that only another finalist beats', () => {
    // Each wait is within the noise of the next. The tie of the two shorter ones goes to that with fewer risks.
    const risky = { liabilities: [{ name: 'classic queue mirroring', removedIn: '4.0' }] };
    const cells = [
      createCell('shortest', { wait: range(170) }, risky),
      createCell('safe', { wait: range(185) }),
      createCell('longest', { wait: range(200) }),
      createCell('lossy', { lost: 5 }),
    ];
    expect(findLead(cells[0]!, cells[2]!)).toBe('outage');
    expect(recommend(cells)).toMatchObject([{ cell: 1, equals: [0], losers: [3] }]);
  });

  test('is none if all have the same results', () => {
    const cells = ['a', 'b', 'c'].map((name) => createCell(name));
    expect(recommend(cells)).toMatchObject([{ losers: [], equals: [1, 2] }]);
  });

  test('is not one whose cluster is still partitioned at the end', () => {
    const outcome = { outcome: 'partitioned' as const, runs: 8, interval: { from: 1, to: 1 } };
    const split = createCell('ignore', {}, { outcomes: [outcome] });
    expect(recommend([split, createCell('autoheal', { lost: 200 })])).toMatchObject([
      { cell: 1, losers: [0] },
    ]);
  });

  test('is one for each fault of the matrix', () => {
    const cells = ['5s', '30s'].flatMap((long) => [
      createCell(
        '',
        { lost: long === '5s' ? 0 : 1_000 },
        { values: { net_ticktime: '8s', 'chaos.0.for': long } },
      ),
      createCell('', { lost: 200 }, { values: { net_ticktime: '60s', 'chaos.0.for': long } }),
    ]);
    expect(recommend(cells).map(({ cell: index, given }) => [index, given])).toEqual([
      [0, { 'chaos.0.for': '5s' }],
      [3, { 'chaos.0.for': '30s' }],
    ]);
  });

  test('is one for all settings of a client', () => {
    const path = 'workloads.stats.consume.ack';
    const cells = [170, 0].map((lost, nth) =>
      createCell('', { lost }, { values: { [path]: ['auto', 'manual'][nth]! }, clientSettings: [path] }),
    );
    expect(recommend(cells)).toMatchObject([{ cell: 1, given: {} }]);
  });

  test('is none for a single configuration', () => {
    expect(recommend([createCell('ignore')])).toEqual([]);
  });
});
