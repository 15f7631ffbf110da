// Promise: all commands rank any two runs alike, and the headline of a run is its worst impact in the same order.
import fc from 'fast-check';
import { expect, test } from 'vitest';
import {
  compareOutcomes,
  findWorstOutcome,
  summariseResult,
} from '../../../sim/tools/adapters/playground/summary.ts';
import { rankedColumns, findColumnTier } from '../../../sim/analysis/result/scorecard-columns.ts';
import { compareCells } from '../../../sim/analysis/sweep/measures.ts';
import { comparePair } from '../../../sim/output/comparison/answer-of-pair.ts';
import type { RunResult } from '../../../sim/analysis/result/result.ts';
import { findProblemColumn } from '../../../sim/analysis/result/problem-column.ts';
import { compareScorecards } from '../../../sim/analysis/scorecard/compare-scorecards.ts';
import { compareSeverity } from '../../../sim/analysis/scorecard/run-order.ts';
import { compareRuns, rankRun } from '../../../sim/analysis/sweep/ranked-run.ts';
import { computeStatistics } from '../../../sim/analysis/sweep/statistics.ts';
import { compareWithBaseline } from '../../../sim/commands/test/baseline-verdict.ts';
import { storeScorecard } from '../../../sim/commands/test/stored-scorecard.ts';
import { parse } from '../../../sim/inputs/load.ts';
import { ProblemFilter } from '../../../sim/commands/find/problem-filter.ts';
import { isWorseRun } from '../../../sim/fixes/search/compare.ts';
import { measureTotals } from '../../../sim/fixes/search/sizes.ts';
import { findLeastDamaging } from '../../../sim/tools/upgrade/answer.ts';
import { hasProblem } from '../../../sim/analysis/scorecard/scorecard.ts';
import { simulate } from '../../simulation.ts';
import type { ProblemKind } from '../../../sim/analysis/result/problem-order.ts';

const QUEUES = ['type: classic', 'type: quorum'];
const PUBLISHERS = ['persistent: false', 'republish_unconfirmed: true'];
const CONSUMERS = ['prefetch: 5', 'resubscribe: false'];
const FAULTS = ['kill: mq1, for: 2s', 'kill: mq1, for: 25s', 'power_off: mq1'];

const simulated = QUEUES.flatMap((queue) =>
  PUBLISHERS.flatMap((publisher) =>
    CONSUMERS.flatMap((consumer) =>
      FAULTS.map(
        (fault) => `rabbitmq: "3.13"
nodes: [mq1, mq2, mq3]
net_ticktime: 20s
queues: [{ name: orders, declare_on: mq1, ${queue} }]
workloads:
  - { name: shop, publish: { routing_key: orders, via: mq2, rate: 2/s, stop: 40s, confirms: true, ${publisher} } }
  - { name: worker, consume: { queue: orders, via: mq3, start: 4s, processing_time: 300ms, ${consumer} } }
chaos: [{ at: 5s, ${fault} }]`,
      ),
    ),
  ),
).map((text) => {
  const scenario = parse(`name: pair\n${text}`)[0]!;
  return { scenario, run: simulate(scenario) };
});
const runs = simulated.map(({ run }, seed): RunResult => ({ ...run.result, seed }));

const pairs = fc
  .tuple(fc.constantFrom(...runs), fc.constantFrom(...runs))
  .filter(([a, b]) => compare(a, b) !== 0);

/** 1 if `a` is worse. */
function compare(a: RunResult, b: RunResult): number {
  return Math.sign(compareSeverity(a.scorecard, b.scorecard));
}

/** False if timing alone can explain the difference in the column that decides. */
function isClear(a: RunResult, b: RunResult): boolean {
  const { better, worse } = compareScorecards([a.scorecard], [b.scorecard]);
  const first = rankedColumns.find(
    (column) => JSON.stringify(a.scorecard[column]) !== JSON.stringify(b.scorecard[column]),
  );
  const isShortOutage =
    first === 'outage' && Math.max(a.scorecard.outage.seconds, b.scorecard.outage.seconds) < 10;
  return !isShortOutage && better.includes(first!) !== worse.includes(first!);
}

test('the runs go wrong in many ways', () => {
  const columns = rankedColumns.filter((column) =>
    runs.some(({ scorecard }) => hasProblem(scorecard, column)),
  );
  expect(columns.length).toBeGreaterThanOrEqual(6);
});

test('the problems of a run account for its serious columns, and find ranks its findings as they do', () => {
  for (const { scenario, run } of simulated) {
    const columns = run.problems.map(({ kind }) => findProblemColumn(kind));
    for (const column of ['lost', 'dropped', 'unconfirmed', 'refused', 'duplicates', 'ends'] as const)
      expect(columns.includes(column)).toBe(hasProblem(run.result.scorecard, column));
    const tiers = new ProblemFilter(scenario, { maxOutage: null, duplicates: false })
      .select(run, [])
      .map(({ kind }) => findColumnTier(findProblemColumn(kind as ProblemKind)!));
    expect(tiers).toEqual(tiers.toSorted((a, b) => a - b));
    if (tiers.length > 0) expect(tiers[0]).toBe(findColumnTier(columns[0]!));
  }
});

test('whoever picks the worse of two runs picks the same one', () => {
  fc.assert(
    fc.property(pairs, ([a, b]) => {
      const worse = compare(a, b) > 0 ? a : b;
      expect({
        seeds: [a, b].map(rankRun).toSorted(compareRuns)[0]!.seed,
        matrix: computeStatistics([a, b].map(rankRun)).worstRun!.seed,
        playground: findWorstOutcome([a, b].map(summariseResult))!.run.seed,
      }).toEqual({ seeds: worse.seed, matrix: worse.seed, playground: worse.seed });
      expect(findLeastDamaging([a, b].map((run) => ({ ...run, failed_step: null })))!.seed).not.toBe(
        worse.seed,
      );
    }),
    { seed: 1, numRuns: 300 },
  );
});

test('whoever allows for noise may see a draw, but never calls the clearly worse run better', () => {
  const store = ({ scorecard }: RunResult) => ({ figures: {}, scorecard: storeScorecard(scorecard) });
  const pair = (result: RunResult) => ({ ...result, ranked: rankRun(result) });
  let decided = 0;
  fc.assert(
    fc.property(pairs, ([a, b]) => {
      const [worse, better] = compare(a, b) > 0 ? [a, b] : [b, a];
      const verdict = ['better', 'alike', 'worse'][Math.sign(comparePair(pair(worse), pair(better))) + 1];
      expect(compareOutcomes(summariseResult(worse), summariseResult(better))).toBe(verdict);
      if (!isClear(a, b)) return;
      expect(verdict).not.toBe('better');
      expect(compareWithBaseline([[store(better), store(worse)]]).verdict).not.toBe('better');
      expect(isWorseRun(measureTotals(worse), measureTotals(better, worse))).toBe(false);
      decided += Number(verdict === 'worse');
    }),
    { seed: 2, numRuns: 300 },
  );
  expect(decided).toBeGreaterThan(150);
});

const toSide = (result: RunResult) => ({ ...result, ranked: rankRun(result) });

test('a run equals itself, and swapping two runs inverts their comparison', () => {
  const anyRun = fc.constantFrom(...runs);
  fc.assert(
    fc.property(anyRun, anyRun, (a, b) => {
      expect(comparePair(toSide(a), toSide(a))).toBe(0);
      expect(comparePair(toSide(a), toSide(b)) + comparePair(toSide(b), toSide(a))).toBe(0);
    }),
    { seed: 1 },
  );
});

test('a run that saves messages is better, although its consumer acknowledges those early too', () => {
  const [lossy, safe] = ['persistent: false', 'persistent: true'].map(
    (persistence) =>
      simulate(
        parse(`name: meters
nodes: [mq1]
queues: [{ name: meters }]
workloads:
  - { name: gateway, publish: { routing_key: meters, rate: 1/s, stop: 30s, confirms: true, ${persistence} } }
  - { name: telemetry, consume: { queue: meters, ack: auto, processing_time: 2ms, start: 20s } }
chaos: [{ at: 15.2s, kill: mq1, for: 1s }]`)[0]!,
      ).result,
  );
  expect([lossy!.scorecard.lost > 10, safe!.scorecard.lost]).toEqual([true, 0]);
  expect(safe!.work.acknowledged_early).toBeGreaterThan(lossy!.work.acknowledged_early + 10);
  expect(comparePair(toSide(lossy!), toSide(safe!))).toBeGreaterThan(0);
});

test('over several seeds, compare, a matrix and a baseline never call opposite sides better', () => {
  const seeds = fc.array(fc.constantFrom(...runs), { minLength: 3, maxLength: 3 });
  const store = ({ scorecard }: RunResult) => ({ figures: {}, scorecard: storeScorecard(scorecard) });
  const toCell = (side: readonly RunResult[]) => ({
    ...computeStatistics(side.map(rankRun)),
    name: '',
    liabilities: [],
  });
  const judge = (before: readonly RunResult[], after: readonly RunResult[]) =>
    compareWithBaseline(before.map((run, nth) => [store(run), store(after[nth]!)])).verdict;
  let decided = 0;
  fc.assert(
    fc.property(seeds, seeds, (a, b) => {
      const order = compareCells(toCell(a), toCell(b));
      expect(compareCells(toCell(a), toCell(a))).toBe(0);
      expect(order + compareCells(toCell(b), toCell(a))).toBe(0);
      if (order === 0) return;
      const [better, worse] = order < 0 ? [a, b] : [b, a];
      expect(judge(better, worse)).not.toBe('better');
      decided += Number(judge(better, worse) === 'worse');
    }),
    { seed: 3, numRuns: 500 },
  );
  expect(decided).toBeGreaterThan(250);
});
