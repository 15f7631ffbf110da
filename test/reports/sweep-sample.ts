/**
 * A sweep for tests: four configurations with eight seeds each. A text of the test's choice stands wherever the text
 * of a scenario file can stand.
 */
import { type JobOutcomeCounts, jobOutcomes } from '../../sim/analysis/result/job-outcomes.ts';
import { buildSweepAnswer } from '../../sim/output/comparison/answer-of-sweep.ts';
import { computeQuantileInterval, computeShareInterval } from '../../sim/analysis/sweep/intervals.ts';
import { recommend } from '../../sim/analysis/sweep/recommendation.ts';
import type { MetricSpread, MeanRange, SweepCell, SweepReport } from '../../sim/analysis/sweep/sweep.ts';
import { createRuns } from '../analysis/scorecard/create-runs.ts';

const SEEDS = 8;

/** The same value in every run, unless `max` and `error` say otherwise. */
export function range(mean: number, max = mean, error = 0): MeanRange {
  return { min: max === mean ? mean : 0, mean, max, error };
}

const ZERO = range(0);
const NO_JOBS = Object.fromEntries(jobOutcomes.map((outcome) => [outcome, ZERO])) as SweepCell['jobs'];
const NO_WORK = {
  gone: ZERO,
  unfinished: ZERO,
  discarded: ZERO,
  jobs: range(2_000),
  acknowledgedEarly: ZERO,
};

type PlannedDamage = Partial<
  Record<keyof typeof NO_JOBS | 'cutShort' | 'jobs' | 'acknowledgedEarly', number>
> & { readonly wait?: MeanRange };

/** A configuration in which every run has this damage. */
export function createCell(
  name: string,
  planned: PlannedDamage = {},
  more: Partial<SweepCell> = {},
): SweepCell {
  const { lost = 0, dropped = 0, stuck = 0, circling = 0, parked = 0, nacked = 0, duplicates = 0 } = planned;
  const { wait = ZERO, cutShort = 0, jobs = 2_000, acknowledgedEarly = 0 } = planned;
  const partitioned = more.outcomes?.find(({ outcome }) => outcome === 'partitioned')?.runs ?? 0;
  const outcomes = Object.fromEntries(
    jobOutcomes.map((outcome) => [outcome, range(planned[outcome] ?? 0)]),
  ) as SweepCell['jobs'];
  return {
    ...cell(
      '',
      name,
      8,
      Array.from({ length: SEEDS }, () => 0),
      0,
    ),
    name,
    values: { cluster_partition_handling: name },
    goneShare: (lost + dropped) / jobs,
    jobs: outcomes,
    messages: outcomes,
    scorecards: createRuns(
      ...Array.from({ length: SEEDS }, (_, nth) => ({
        lost,
        dropped,
        stuck: stuck + circling,
        parked,
        refused: nacked,
        duplicates,
        // The first run has the longest wait, and the others make up the mean.
        outage: {
          seconds: nth === 0 ? wait.max : (SEEDS * wait.mean - wait.max) / (SEEDS - 1),
          end: nth < cutShort * SEEDS ? ('cut_short' as const) : ('recovered' as const),
        },
        ends: nth < partitioned ? ['partitioned' as const] : [],
      })),
    ),
    outage: { seconds: wait.max, end: 'recovered' },
    work: {
      gone: range(lost + dropped),
      unfinished: range(stuck + circling),
      discarded: range(dropped),
      jobs: range(jobs),
      acknowledgedEarly: range(acknowledgedEarly),
    },
    withoutConfirm: wait,
    ...more,
  };
}

function spread(metric: MetricSpread['figure'], sorted: readonly number[]): MetricSpread {
  const at = (nth: number): number => sorted[nth] ?? 0;
  return {
    figure: metric,
    runs: sorted.length,
    min: at(0),
    lowerQuartile: at(1),
    median: at(3),
    upperQuartile: at(5),
    max: at(7),
    mean: sorted.reduce((sum, value) => sum + value, 0) / sorted.length,
    error: 0,
    medianInterval: computeQuantileInterval(sorted, 0.5),
  };
}

function cell(
  text: string,
  strategy: string,
  tick: number,
  lost: readonly number[],
  silence: number,
): SweepCell {
  const gone = {
    min: lost[0]!,
    mean: lost.reduce((sum, value) => sum + value) / SEEDS,
    max: lost.at(-1)!,
    error: 0,
  };
  const wait = { min: silence, mean: silence + 0.35, max: silence + 0.7, error: 0 };
  const losing = lost.filter((value) => value > 0).length;
  const share = (outcome: 'failed' | 'lost' | 'duplicates', runs: number) => ({
    outcome,
    runs,
    interval: computeShareInterval(runs, SEEDS),
  });
  return {
    file: `${text}strategies.yaml`,
    name: `${text}${strategy}, net_ticktime ${tick}`,
    values: { [`${text}cluster_partition_handling`]: `${text}${strategy}`, [`${text}net_ticktime`]: tick },
    series: 0,
    liabilities: [],
    firstSeed: 1,
    runs: SEEDS,
    refused: 0,
    defects: 0,
    verdict: losing > 0 ? 'failed' : 'passed',
    worst: losing > 0 ? { kind: 'lost', confirmed: true } : { kind: 'none' },
    setFailures:
      losing > 4
        ? [{ key: 'sometimes', line: 9, expected: `${text}sometimes`, observed: `${text}0 of 8 seeds` }]
        : [],
    outcomes: [share('failed', losing), share('lost', losing), share('duplicates', 0)],
    figures: [
      spread(
        'published',
        Array.from({ length: SEEDS }, () => 2_000),
      ),
      spread('confirmed_lost', lost),
      spread(
        'confirm_latency_p99',
        lost.map((_, nth) => silence + nth / 10),
      ),
      spread('confirm_latency_p50', [0.002, 0.002, 0.003, 0.003, 0.003, 0.004, 0.004, 0.005]),
    ],
    worstRun: { seed: SEEDS, scorecard: createRuns({ lost: gone.max })[0]! },
    worstAnswer: null,
    worstCommand: `npx watership run ${text}strategies.yaml --seed ${SEEDS}`,
    goneShare: gone.mean / 2_000,
    work: { ...NO_WORK, gone },
    jobs: { ...NO_JOBS, lost: gone },
    messages: { ...NO_JOBS, lost: gone },
    scorecards: createRuns(
      ...lost.map((messages) => ({
        lost: messages,
        outage: { seconds: wait.max, end: 'recovered' as const },
      })),
    ),
    redelivered: ZERO,
    outage: { seconds: wait.max, end: 'recovered' },

    latency: ZERO,
    withoutConfirm: wait,
    withoutDelivery: null,
    eachRun: lost.map((messages, nth) => ({
      seed: nth + 1,
      scorecard: createRuns({ lost: messages })[0]!,
      command: `npx watership run ${text}strategies.yaml --seed ${nth + 1}`,
    })),
    replayCommand: `npx watership run ${text}strategies.yaml --seed 1`,
  };
}

/** The sample. `text` is put before every string that comes from a scenario file or a command line. */
export function sampleSweep(text = ''): SweepReport {
  const cells = [
    cell(text, 'ignore', 8, [0, 0, 0, 0, 0, 3, 40, 900], 4),
    cell(text, 'pause_minority', 8, [0, 0, 0, 0, 0, 0, 0, 0], 12),
    cell(text, 'autoheal', 8, [1, 2, 3, 300, 400, 500, 600, 1_300], 4),
    cell(text, 'autoheal', 60, [0, 0, 0, 0, 0, 0, 0, 0], 30),
  ];
  const recommendations = recommend(cells);
  return {
    answer: buildSweepAnswer({ cells, recommendations, problems: [], worst: null }),
    version: '0.1.0',
    names: [`${text}strategies`],
    descriptions: [`${text}A partition under each strategy. HAZ-8 shows under \`autoheal\`.`],
    expects: true,
    cells,
    recommendations,
    worst: [
      {
        cell: 2,
        seed: 7,
        problem: { kind: 'lost', confirmed: true },
        expectations: { held: 3, failed: 1, undecided: 0 },
        jobs: {
          ...(Object.fromEntries(jobOutcomes.map((outcome) => [outcome, 0])) as JobOutcomeCounts),
          lost: 1_300,
          nacked: 12,
        },
        withoutConfirm: 4.7,
        withoutDelivery: null,
        sentence: `${text}Autoheal restarted rabbit1: 1300 messages lost, confirmed (HAZ-8, PAR-26, at 36.4 s).`,
        replayCommand: `npx watership run ${text}strategies.yaml --seed 7`,
      },
    ],
    seeds: [],
  };
}

/** A small matrix in which one strategy loses messages. */
export const STRATEGIES = `name: strategies
rabbitmq: "3.13"
nodes: [a, b, c]
net_ticktime: 4s
queues: [{ name: q, declare_on: a }]
policies: [{ name: ha, pattern: q, definition: { ha-mode: all } }]
workloads:
  - { name: shop, publish: { routing_key: q, via: a, rate: 2/s, stop: 20s, confirms: true } }
  - { name: worker, consume: { queue: q, via: b } }
chaos: [{ at: 3s, partition: [a], for: 12s }]
matrix: { cluster_partition_handling: [ignore, autoheal] }
`;
