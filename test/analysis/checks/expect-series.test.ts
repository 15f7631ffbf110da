// `expect.series` bounds loss, duplicates and redeliveries within a time window.
import { describe, expect, test } from 'vitest';
import { checkSeries } from '../../../sim/analysis/checks/expect-series.ts';
import { parse } from '../../../sim/inputs/load.ts';
import { describeCheck } from '../../../sim/output/checks/describe-check.ts';
import { simulateResult } from '../../language/one-run.ts';

/** The consumer is killed at 5 s and at 15 s, each time with 3 unacknowledged messages. */
const crashLoop = (rows: string): string => `rabbitmq: "4.2"
nodes: [oak]
queues: [{ name: jobs }]
workloads:
  - { name: site, publish: { routing_key: jobs, rate: 5/s, stop: 20s, confirms: true } }
  - { name: clerk, count: 2, consume: { queue: jobs, prefetch: 3, processing_time: 1s } }
chaos: [{ at: 5s, kill_client: clerk.1 }, { at: 15s, kill_client: clerk.1 }]
expect:
  series: [${rows}]`;

const observedBy = (rows: string): readonly unknown[] =>
  simulateResult(crashLoop(rows)).failures.map(({ observed }) => observed);

describe('a window', () => {
  test('counts only what happens inside it', () => {
    const windows = ['before: 5s', 'after: 5s, before: 15s', 'after: 15s', 'after: 1s'];
    expect(observedBy(windows.map((window) => `{ ${window}, redelivered: 99 }`).join())).toEqual([
      0, 3, 3, 6,
    ]);
  });

  test('includes its start and excludes its end, to the microsecond', () => {
    const { at } = simulateResult(crashLoop('')).series.redelivered[0]!;
    const us = Math.round(at * 1_000_000);
    const rows = `{ before: ${us}us, redelivered: 0 }, { after: ${us}us, before: ${us + 1}us, redelivered: 1 }`;
    expect(observedBy(rows)).toEqual([]);
  });

  test('can compare one series with another', () => {
    expect(observedBy('{ after: 15s, duplicated: "<= redelivered", lost: 0 }')).toEqual([]);
    expect(observedBy('{ after: 15s, lost: ">= redelivered" }')).toEqual([0]);
  });

  test('is named in the failure', () => {
    expect(simulateResult(crashLoop('{ after: 10s, before: 1m, redelivered: 0 }')).failures).toEqual([
      { line: 10, expected: 'redelivered = 0 after 10s and before 1m', observed: 3 },
    ]);
  });

  test('fails if the run ends before it starts', () => {
    const row = parse(`name: window\n${crashLoop('{ after: 15s, lost: 0 }')}`)[0]!.expect!.series![0]!;
    const nothing = { lost: [], duplicates: [], duplicated: [], redelivered: [], unconfirmed: [] };
    expect(checkSeries(row, nothing, 16_000_000)).toMatchObject([{ held: true, observed: 0 }]);
    expect(checkSeries(row, nothing, 12_000_000).map(describeCheck)).toMatchObject([
      { held: false, observed: 'the run ended at 12 s' },
    ]);
  });
});

test.each([
  [
    '{ after: 5s }',
    'this entry asserts nothing: add one of lost, duplicates, duplicated, redelivered, unconfirmed',
  ],
  ['{ after: 5s, before: 5s, lost: 0 }', '"before" must be later than 5s'],
  ['{ after: 1h, lost: 0 }', 'so this window is empty'],
  ['{ after: 5s, redeliverd: 0 }', 'did you mean "redelivered"'],
])('%s is rejected', (row, message) => {
  expect(() => simulateResult(crashLoop(row))).toThrow(message);
});
