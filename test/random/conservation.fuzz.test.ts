// Promise: after any faults in a small cluster, every message is accounted for, each fate has a cause, and every
// running node answers in the end. The experiments are random, but the same each time. `WATERSHIP_RUNS=2000` tries
// more of each kind, `WATERSHIP_SEED=7` tries others, and `npm run bench -- random` tries hundreds of thousands. A
// failing experiment is written to a file, and the error has the command that repeats it.
import fc from 'fast-check';
import { expect, test } from 'vitest';
import type { RunResult } from '../../sim/analysis/result/result.ts';
import { checkSum } from '../../bench/checker/check-sum.ts';
import { RunRecording } from '../../bench/checker/recording.ts';
import {
  expectAnswers,
  expectCalls,
  expectCauses,
  expectSums,
  keptDeadLetters,
  replayable,
} from './accounting.ts';
import { checkMemberStates } from '../../bench/random/member-states.ts';
import { randomScenario43 } from '../../bench/random/random-scenario-4.3.ts';
import { randomScenario, type RandomScenario } from '../../bench/random/random-scenario.ts';
import { randomSystem } from '../../bench/systems/draw-system.ts';
import { loadText } from '../simulation.ts';
import { randomSurroundings } from './random-surroundings.ts';
import { isWhole } from '../share.ts';

const RUNS = 30;
/** Experiments with proxies and services take longest. */
const SURROUNDINGS_RUNS = isWhole ? RUNS : 12;
const seed = Number(process.env['WATERSHIP_SEED'] ?? 1);

/**
 * Checks the promises with random experiments. Returns the smallest of the sums of `harms` over all experiments.
 * Experiments without any harm would prove nothing, so the tests expect more than 0.
 */
function findLeastImpact(
  experiments: fc.Arbitrary<RandomScenario>,
  promises: readonly ((result: RunResult) => void)[],
  impacts: (result: RunResult) => readonly number[],
  runs = RUNS,
): number {
  const seen: number[] = [];
  fc.assert(
    fc.property(experiments, (scenario) => {
      try {
        const recording = checkMemberStates(
          () => new RunRecording(loadText('random.yaml', JSON.stringify(scenario))[0]!, 1),
        );
        const { result } = recording.run;
        if (!recording.isIncomplete) expect(checkSum(recording)).toEqual([]);
        for (const hold of promises) hold(result);
        for (const [nth, count] of impacts(result).entries()) seen[nth] = (seen[nth] ?? 0) + count;
      } catch (error) {
        // fast-check shrinks a failing experiment, so the last file written has the smallest one.
        throw replayable(scenario, error);
      }
    }),
    { numRuns: Number(process.env['WATERSHIP_RUNS'] ?? runs), seed },
  );
  return Math.min(...seen);
}

const affected = ({ messages }: RunResult): readonly number[] => [
  messages.confirmed_lost,
  messages.duplicated,
  messages.delivered_out_of_order,
];

test.each([
  ['3.10', randomScenario],
  ['4.0', randomScenario.map((scenario) => ({ ...scenario, rabbitmq: '4.0' }))],
  ['4.3', randomScenario43],
] as const)(
  'random experiments with %s account for every message (CLI-21), explain every loss, and all running nodes answer',
  (_version, experiments) => {
    const promises = [expectCauses, expectSums, expectAnswers];
    expect(findLeastImpact(experiments, promises, affected)).toBeGreaterThan(0);
  },
);

test('random experiments with proxies, services and calls account for every message and call, and explain every loss', () => {
  const impacts = (result: RunResult): readonly number[] => [
    ...affected(result),
    Object.values(result.by_workload).reduce((sum, { calls_timed_out: late = 0 }) => sum + late, 0),
  ];
  const promises = [expectCauses, expectSums, expectCalls];
  expect(findLeastImpact(randomSurroundings, promises, impacts, SURROUNDINGS_RUNS)).toBeGreaterThan(0);
});

test('drawn systems of services account for every message, and explain every loss', () => {
  const impacts = ({ messages }: RunResult): readonly number[] => [
    messages.unconfirmed_lost,
    messages.duplicated,
  ];
  const promises = [expectCauses, expectSums];
  expect(findLeastImpact(randomSystem, promises, impacts, SURROUNDINGS_RUNS)).toBeGreaterThan(0);
});

/** Experiments whose exchange delays two of three messages, also if they come as dead letters. */
const delayingScenario = randomScenario.map((scenario) => ({
  ...scenario,
  exchanges: [{ name: 'everywhere', type: 'x-delayed-message', arguments: { 'x-delayed-type': 'fanout' } }],
  workloads: (scenario['workloads'] as readonly { readonly publish?: object }[]).map((each) => {
    const headers = [{ 'x-delay': 4_000 }, { 'x-delay': 500 }, {}];
    return { ...each, ...(each.publish && { publish: { ...each.publish, headers } }) };
  }),
}));

test('random experiments with delayed messages explain every loss', () => {
  expect(findLeastImpact(delayingScenario, [expectCauses], affected)).toBeGreaterThan(0);
});

interface Queue {
  readonly arguments: Readonly<Record<string, unknown>>;
}

/** Experiments with quorum queues only. Such queues keep their dead letters until another queue has them. */
const keepingScenario = randomScenario.map((scenario) => {
  const queues = (scenario['queues'] as readonly Queue[]).map((queue) => {
    const { 'x-max-priority': _, 'x-overflow': __, ...others } = queue.arguments;
    const args = {
      'x-message-ttl': 2_000,
      'x-dead-letter-exchange': 'everywhere',
      ...others,
      'x-queue-type': 'quorum',
      'x-overflow': 'reject-publish',
      'x-dead-letter-strategy': 'at-least-once',
    };
    return { ...queue, durable: true, arguments: args };
  });
  return { ...scenario, queues };
});

function expectKeptLetters({ causes }: RunResult): void {
  expect(causes.filter(({ hazard, outcome }) => hazard === 'HAZ-27' && outcome === 'lost')).toEqual([]);
}

test('random experiments lose no dead letter of a queue that keeps dead letters (QQ-25)', () => {
  const impact = findLeastImpact(keepingScenario, [expectCauses, expectSums, expectKeptLetters], (result) => [
    result.messages.dead_lettered,
    result.messages.duplicated,
    keptDeadLetters(result),
  ]);
  expect(impact).toBeGreaterThan(0);
});
