/** Draws chains of services with streams, retries and crashes, and compares them with and without fast-forward. */
import type { RunResult } from '../../sim/analysis/result/result.ts';
import {
  countDuplicates,
  countUnprocessed,
  listSubscribers,
  type ServiceNode,
} from '../../sim/analysis/result/services.ts';
import { simulate } from '../../sim/runner/simulate.ts';
import { parseScenario } from '../../sim/inputs/load.ts';
import { SetupDice } from '../planted/dice.ts';

const SERVICES = ['biller', 'packer', 'mailer'];
const TRAFFIC_S = 100;
const SEEDS_MAX = 5;
/** A fault can meet a handler or a confirm at another point of its cycle. */
const SLACK_MESSAGES = 3;

export function drawSteadySystem(seed: number): object {
  const dice = new SetupDice(`steady-system/${seed}`);
  const names = [...SERVICES.slice(0, dice.between(1, SERVICES.length)), 'ledger'];
  const stages = names.map((name, nth) => drawStage(dice, name, names[nth + 1]));
  const times = dice.shuffle([25, 45, 65]).slice(0, dice.between(1, 2));
  const publish = { routing_key: names[0], rate: `${dice.pick([6, 10, 15])}/s`, confirms: true };
  return {
    name: `steady-system-${seed}`,
    rabbitmq: dice.pick(['3.13', '4.2']),
    nodes: ['mq1'],
    queues: stages.map(({ queue }) => queue),
    workloads: [
      { name: 'shop', publish: { ...publish, start: '1s', stop: `${TRAFFIC_S}s` } },
      ...stages.map(({ workload }) => workload),
    ],
    chaos: times.map((seconds) => {
      // Most services inherit from the first.
      const name = dice.chance(0.5) ? names[0] : dice.pick(names);
      const fault = dice.pick([
        { kill_client: name },
        { kill_client: name },
        { crash: name, for: dice.seconds(5, 18) },
        { dependency_down: name, for: dice.seconds(2, 8) },
      ]);
      return { at: `${seconds * 1_000 + dice.integer(1_000)}ms`, ...fault };
    }),
  };
}

/** Each stage consumes the queue of its own name. */
function drawStage(dice: SetupDice, name: string, next: string | undefined) {
  // A stream that a service feeds keeps the whole run exact, so it is rare here.
  const type = dice.chance(name === SERVICES[0] ? 0.6 : 0.05) ? 'stream' : dice.pick(['quorum', 'classic']);
  const isStream = type === 'stream';
  const mode = isStream ? 'in_process' : dice.pick(['in_process', 'delay_queue', 'countdown']);
  const client = {
    queue: name,
    prefetch: dice.pick([5, 20, 100]),
    processing_time: `${dice.pick([1, 5, 40])}ms`,
    ...(isStream && {
      arguments: { 'x-stream-offset': dice.pick(['first', 'first', 'next']) },
      track_offset: dice.chance(0.3),
    }),
    ...(dice.chance(0.7) && { retry: { mode, attempts: 'unlimited', delay: dice.seconds(1, 4) } }),
    ...(dice.chance(0.2) && { dedupe: dice.pick<unknown>([true, 'shared']) }),
    ...(next !== undefined && { publish: { routing_key: next, confirms: dice.chance(0.8) } }),
  };
  const count = dice.chance(0.25) ? 2 : 1;
  return { queue: { name, type }, workload: { name, count, [next ? 'service' : 'consume']: client } };
}

const COUNTS: Readonly<Record<string, (node: ServiceNode) => number>> = {
  due: ({ due }) => due,
  processed: ({ processed }) => processed,
  'processed over time': (node) => node.processed_counts.reduce((sum, count) => sum + count, 0),
  completions: ({ completions }) => completions,
  unprocessed: countUnprocessed,
  duplicates: countDuplicates,
  'seconds of its wait': ({ wait }) => (wait === null ? 0 : Math.round(wait.until - wait.from)),
};

export interface GraphComparison {
  readonly hasPeriod: boolean;
  readonly hasUnknownCount: boolean;
  readonly differences: readonly string[];
}

/** The run is compared with the exact run of its own seed, and with further seeds only as far as it differs. */
export function compareGraphs(system: object): GraphComparison {
  const scenario = parseScenario(JSON.stringify(system));
  const fast = simulate(scenario, { fastForward: true }).result;
  const hasPeriod = fast.fast_forward!.periods.length > 0;
  const exact: RunResult[] = [];
  let differences: readonly string[];
  do {
    exact.push(simulate(scenario, { seed: scenario.seed + exact.length }).result);
    differences = listDifferences(fast, exact);
  } while (differences.length > 0 && exact.length < SEEDS_MAX);
  const hasUnknownCount = fast.services!.nodes.some(
    (node) => node.may_have_missed_more ?? node.may_have_repeated_more ?? node.doubts !== undefined,
  );
  return { hasPeriod, hasUnknownCount, differences };
}

function listDifferences(fast: RunResult, exact: readonly RunResult[]): readonly string[] {
  return listSubscribers(fast.services!).flatMap((node) =>
    Object.entries(COUNTS).flatMap(([what, read]) => {
      const values = exact.map(({ services }) =>
        read(services!.nodes.find(({ name }) => name === node.name)!),
      );
      const [low, high] = [Math.min(...values), Math.max(...values)];
      const isWithin = read(node) >= low - SLACK_MESSAGES && read(node) <= high + SLACK_MESSAGES;
      return isWithin ? [] : `${node.name}, ${what}: ${read(node)}, exact ${low} to ${high}`;
    }),
  );
}
