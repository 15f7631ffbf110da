/**
 * Compares fast-forward with exact simulation on scenarios that are stretched by ten minutes.
 *
 *     npm run bench -- fast-forward FILE...           these scenarios (the first cell of a matrix)
 *     npm run bench -- fast-forward random SEED COUNT random experiments
 *     npm run bench -- fast-forward systems SEED COUNT the service graphs of drawn systems, which are not stretched
 *
 * A run is first compared with the exact run of its own seed, and with further seeds only as far as it differs.
 */
import process, { argv, cpuUsage } from 'node:process';
import fc from 'fast-check';
import type { RunResult } from '../../sim/analysis/result/result.ts';
import { simulate } from '../../sim/runner/simulate.ts';
import { load } from '../../sim/inputs/load.ts';
import { loadText } from '../../sim/scenario/load.ts';
import type { Scenario } from '../../sim/scenario/model.ts';
import { ScenarioError } from '../../sim/scenario/problem.ts';
import { deviations, stretched } from './against-exact.ts';
import { compareGraphs, drawSteadySystem } from './systems.ts';
import { randomExperiment } from '../random/random-experiment.ts';

const RANGE_US = 300_000_000;
const SEEDS_MAX = 5;

const totals = { notFastForwarded: 0, agree: 0, differ: 0, fastSeconds: 0, exactSeconds: 0 };
if (argv[2] === 'systems') compareSystems(Number(argv[3] ?? 1), Number(argv[4] ?? 100));
else {
  for (const [name, scenario] of scenarios(argv.slice(2))) compare(name, stretched(scenario, RANGE_US));
  console.log(totals);
}

function compareSystems(firstSeed: number, count: number): void {
  const sums = { systems: count, withPeriod: 0, withUnknownCount: 0, differ: 0 };
  for (let seed = firstSeed; seed < firstSeed + count; seed += 1) {
    const { hasPeriod, hasUnknownCount, differences } = compareGraphs(drawSteadySystem(seed));
    sums.withPeriod += Number(hasPeriod);
    sums.withUnknownCount += Number(hasUnknownCount);
    sums.differ += Number(differences.length > 0);
    if (hasUnknownCount) console.log(`unknown system ${seed}`);
    if (differences.length > 0) console.log(`DIFFERS system ${seed}: ${differences.join('; ')}`);
  }
  console.log(sums);
  if (sums.differ > 0) process.exitCode = 1;
}

function* scenarios(words: readonly string[]): Iterable<readonly [string, Scenario]> {
  const [first, seed = '1', count = '100'] = words;
  if (first !== 'random') {
    for (const file of words) yield [file, load(file)[0]!];
    return;
  }
  const drawn = fc.sample(randomExperiment, { seed: Number(seed), numRuns: Number(count) });
  for (const [nth, experiment] of drawn.entries())
    try {
      yield [`random ${seed}/${nth}`, loadText('random.yaml', JSON.stringify(experiment, dropObstacles))[0]!];
    } catch (error) {
      if (!(error instanceof ScenarioError)) throw error;
    }
}

/** Nearly every random experiment has a setting that rules fast-forward out. A replacer for `JSON.stringify`. */
function dropObstacles(key: string, value: unknown): unknown {
  if (['loss', 'priority', 'fail', 'requeue', 'expiration', 'limits'].includes(key) || /ttl|max-/.test(key))
    return undefined;
  if (key === 'workloads') return (value as object[]).filter((workload) => !('get' in workload));
  if (key === 'bindings')
    return [
      { source: 'everywhere', destination: 'plain' },
      { source: 'everywhere', destination: 'ha.a' },
    ];
  if (key === 'routing_key' && Array.isArray(value)) return value.filter((each) => each !== 'nowhere');
  return key === 'ack' && value === 'never' ? 'manual' : value;
}

function timed(scenario: Scenario, seed: number, fastForward: boolean): readonly [RunResult, number] {
  const before = cpuUsage();
  const { result } = simulate(scenario, { seed, fastForward });
  const { user, system } = cpuUsage(before);
  return [result, (user + system) / 1_000_000];
}

function compare(name: string, scenario: Scenario): void {
  const [fast, fastSeconds] = timed(scenario, scenario.seed, true);
  const { periods, exact: obstacles } = fast.fast_forward!;
  if (periods.length === 0) {
    totals.notFastForwarded += 1;
    return console.log(`exact   ${name}: ${obstacles[0]?.reason ?? 'no steady period'}`);
  }
  const [first, exactSeconds] = timed(scenario, scenario.seed, false);
  const exact = [first];
  while (exact.length < SEEDS_MAX && deviations(fast, exact).length > 0)
    exact.push(timed(scenario, scenario.seed + exact.length, false)[0]);
  const found = deviations(fast, exact);
  totals[found.length === 0 ? 'agree' : 'differ'] += 1;
  totals.fastSeconds += fastSeconds;
  totals.exactSeconds += exactSeconds;
  const times = `${fastSeconds.toFixed(2)} s against ${exactSeconds.toFixed(2)} s`;
  console.log(`${found.length === 0 ? 'agrees ' : 'DIFFERS'} ${name}: ${[times, ...found].join('; ')}`);
}
