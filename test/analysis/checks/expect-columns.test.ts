// Promise: `expect` takes the columns of the scorecard, and judges exactly their figures.
import { expect, test } from 'vitest';
import { checkColumns } from '../../../sim/analysis/checks/expect-columns.ts';
import { describeCheck } from '../../../sim/output/checks/describe-check.ts';
import { formatScorecardCell } from '../../../sim/output/scorecard/scorecard-table.ts';
import {
  countColumns,
  isGrave,
  measureScorecard,
  type Scorecard,
} from '../../../sim/analysis/scorecard/scorecard.ts';
import { ScenarioError } from '../../../sim/scenario/problem.ts';
import { expectedCounts } from '../../../sim/scenario/results.ts';
import { loadText, simulate } from '../../simulation.ts';
import { createRuns } from '../scorecard/create-runs.ts';

const load = (expected: string) =>
  loadText(
    'columns.yaml',
    `name: columns
rabbitmq: "3.13"
nodes: [mq1, mq2]
queues: [{ name: orders, declare_on: mq1 }]
workloads:
  - { name: shop, publish: { routing_key: orders, via: mq2, rate: 5/s, stop: 20s, confirms: true } }
  - { name: warehouse, consume: { queue: orders, via: mq2 } }
chaos: [{ at: 2s, kill: mq1 }]
expect: { ${expected} }
`,
  )[0]!;

const outage = (seconds: number, end: Scorecard['outage']['end'] = 'recovered') => ({
  outage: { seconds, end },
});

test('the language has every column that counts messages or clients', () => {
  expect(new Set(expectedCounts)).toEqual(new Set([...countColumns, 'not_recovered']));
});

test.each<[string, Partial<Scorecard>, boolean]>([
  ['lost: 0', { dropped: 3 }, true],
  ['lost: 0', { lost: 1 }, false],
  ['duplicates: { min: 1, max: 5 }', { duplicates: 6 }, false],
  ['outage: "< 30s"', outage(29), true],
  ['outage: { max: 1m }', outage(61), false],
  ['outage: "< 30s"', outage(5, 'never'), false],
  ['outage: "< 30s"', outage(5, 'cut_short'), false],
  ['outage: "> 30s"', outage(5, 'never'), true],
  ['outage: "> 30s"', outage(5, 'cut_short'), false],
  ['outage: 0', outage(0.2), true],
  ['outage: none', outage(1), false],
  ['outage: "< 100ms"', outage(0.2), false],
  ['ends: healthy', {}, true],
  ['ends: healthy', { ends: ['node_down'] }, false],
  ['ends: degraded', { absentNodes: ['mq1'] }, true],
  ['ends: degraded', { ends: ['node_down'] }, false],
  ['ends: [healthy, node_down]', { ends: ['node_down'] }, true],
  ['ends: node_down', { ends: ['queue_down', 'node_down'] }, false],
])('%s with %j holds: %s', (written, scorecard, held) => {
  const checks = checkColumns(load(written).expect!.scorecard!, createRuns(scorecard)[0]!).map(describeCheck);
  expect(checks.map((check) => check.held)).toEqual([held]);
});

test('a run is judged by the figures of its scorecard', () => {
  const { result } = simulate(load('lost: 0, refused: 0, ends: healthy, other_damage: any'));
  const { refused, ends } = measureScorecard(result);
  expect(result.failures).toEqual([
    { line: 9, expected: 'refused = 0', observed: refused, columns: ['refused'] },
    { line: 9, expected: 'ends healthy', observed: ends[0], columns: ['ends'] },
  ]);
});

test.each([
  ['3.13', 'kill: mq3', ['mq3']],
  ['3.13', 'kill: mq3, for: 5s', undefined],
  ['3.13', 'rabbitmqctl: stop_app, on: mq3', ['mq3']],
  ['3.13', 'freeze: mq3', ['mq3']],
  ['4.2', 'partition: [mq1]', ['mq1']],
  ['4.2', 'kill: mq3 }, { at: 5s, rabbitmqctl: forget_cluster_node mq3, on: mq1', undefined],
])('on %s, "%s" leaves %j absent, which is not healthy but no impact', (version, step, absent) => {
  const text = `name: ends
rabbitmq: "${version}"
nodes: [mq1, mq2, mq3]
chaos: [{ at: 2s, ${step} }]
settle: 2m
expect: { ends: healthy }
`;
  const { result } = simulate(loadText('ends.yaml', text)[0]!);
  const scorecard = measureScorecard(result);
  expect([scorecard.absentNodes, isGrave(scorecard)]).toEqual([absent, false]);
  expect(result.verdict).toBe(absent === undefined ? 'passed' : 'failed');
  expect(formatScorecardCell([scorecard], 'ends').text).toBe(absent === undefined ? 'healthy' : 'degraded');
});

test('older metrics of time take a unit, too', () => {
  const { availability } = load('availability: { confirm_latency_p99: "< 250ms" }').expect!;
  expect(availability[0]!.bounds).toEqual([{ comparison: '<', than: 0.25 }]);
});

test('bad values get a line and a hint', () => {
  const describe = (written: string): string => {
    try {
      load(written);
    } catch (error) {
      if (!(error instanceof ScenarioError)) throw error;
      return error.problems.map(({ line, message, hint }) => `${line}: ${message}: ${hint}`).join('\n');
    }
    return 'accepted';
  };
  const mistakes = [
    ...['-1', '0.5', 'none', 'false', '5%', '"< 0"', '[0]', '{}', '{ max: few }', 'null'].map(
      (each) => `lost: ${each}`,
    ),
    ...[
      '30',
      '"< 30"',
      '30s',
      '"< 30 seconds"',
      '"< 2min"',
      'short',
      'true',
      '{ min: 2m, max: 1m }',
      '"< -5s"',
    ].map((each) => `outage: ${each}`),
    ...['helthy', 'ok', 'true', '[]', '"queue down"'].map((each) => `ends: ${each}`),
    'messages: { lost: 0 }',
    'queues: { orders: { ends: any } }',
    'duplicated: 0',
    'downtime: "< 30s"',
    'nacked: 0',
  ];
  expect(mistakes.map((each) => `${each}  ${describe(each)}`)).toMatchInlineSnapshot(`
    [
      "lost: -1  9: expected a whole number, 0 or more: write 0, "<= 3" or { min: 1, max: 5 }",
      "lost: 0.5  9: expected a whole number, 0 or more: write 0, "<= 3" or { min: 1, max: 5 }",
      "lost: none  9: expected a number, not "none": write 0, "<= 3" or { min: 1, max: 5 }",
      "lost: false  9: expected a number or a string or a map, not false: write 0, "<= 3" or { min: 1, max: 5 }",
      "lost: 5%  9: expected a number, not "5%": write 0, "<= 3" or { min: 1, max: 5 }",
      "lost: "< 0"  9: no run is below zero: write 0, "<= 3" or { min: 1, max: 5 }",
      "lost: [0]  9: expected a number or a string or a map, not a list: write 0, "<= 3" or { min: 1, max: 5 }",
      "lost: {}  9: expected min, max or both: write 0, "<= 3" or { min: 1, max: 5 }",
      "lost: { max: few }  9: expected a number, not "few": write 0, "<= 3" or { min: 1, max: 5 }",
      "lost: null  9: expected a number or a string or a map, not nothing: write 0, "<= 3" or { min: 1, max: 5 }",
      "outage: 30  9: an outage needs a unit: write "< 30s", { max: 2m } or 0",
      "outage: "< 30"  9: an outage needs a unit: write "< 30s", { max: 2m } or 0",
      "outage: 30s  9: no outage has an exact length: write "<= 30s"",
      "outage: "< 30 seconds"  accepted",
      "outage: "< 2min"  accepted",
      "outage: short  9: expected a number, not "short": write "< 30s", { max: 2m } or 0",
      "outage: true  9: expected a number or a string or a map, not true: write "< 30s", { max: 2m } or 0",
      "outage: { min: 2m, max: 1m }  9: max must not be less than min: write "< 30s", { max: 2m } or 0",
      "outage: "< -5s"  9: no run is below zero: write "< 30s", { max: 2m } or 0",
      "ends: helthy  9: expected one of healthy, degraded, node_down, partitioned, queue_down, cluster_down, any or a list, not "helthy": did you mean "healthy"?",
      "ends: ok  9: expected one of healthy, degraded, node_down, partitioned, queue_down, cluster_down, any or a list, not "ok": for a cluster that has recovered, write healthy",
      "ends: true  9: expected one of healthy, degraded, node_down, partitioned, queue_down, cluster_down, any or a list, not true: for a cluster that has recovered, write healthy",
      "ends: []  9: the list must not be empty: for a cluster that has recovered, write healthy",
      "ends: "queue down"  9: expected one of healthy, degraded, node_down, partitioned, queue_down, cluster_down, any or a list, not "queue down": did you mean "queue_down"?",
      "messages: { lost: 0 }  9: unknown key "lost": it applies to the whole run: write it directly under "expect"",
      "queues: { orders: { ends: any } }  9: unknown key "ends": it applies to the whole run: write it directly under "expect"",
      "duplicated: 0  9: unknown key "duplicated": did you mean "duplicates"?",
      "downtime: "< 30s"  9: unknown key "downtime": did you mean "outage" (the longest time in which a client could not work, such as "< 30s"; 0 allows waits below 0.5 s)?",
      "nacked: 0  9: unknown key "nacked": such messages count as "refused"",
    ]
  `);
});
