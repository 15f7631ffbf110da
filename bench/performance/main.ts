/**
 * `npm run bench -- performance` measures the performance of the simulator:
 * - each queue type at an everyday rate, and a short run;
 * - what fast-forward saves on long runs;
 * - the searches for failures and for a fix;
 * - the whole answer of the tour, a system and a large cluster, and `--patch` from the cache;
 * - the grid of `survives`;
 * - the kernel, compared with an ordinary binary heap of event objects. The result is a ratio, because times say more
 *   about the machine than about the code. Each metric is the median over pairs of runs, one of the kernel and one of
 *   the reference, so that a busy machine slows both;
 * - a whole experiment: mirrored messages per CPU second with a short queue and with a million waiting messages, and
 *   memory;
 * - a fleet of MQTT devices, and thousands of consumers, in a failover;
 * - a real client on a served cluster;
 * - the time that the playground takes to respond;
 * - how the cost of a whole command grows with each dimension of a scenario, and what production sizes cost.
 *
 * Each `--only PART` selects one of `parts`. `--previous PATH` compares all but `speed`, `large-answer` and `growth`
 * with the built checkout of an earlier release.
 *
 * Only the real client and the playground are measured by the clock, everything else by CPU time. Each measurement has
 * its own process.
 *
 * Exits with 1 if a metric misses its limit. The limits guard the metrics in docs/internals/benchmarks.md.
 */
import { execFileSync } from 'node:child_process';
import process, { execPath, stdout } from 'node:process';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { listAnswerRows, listLargeAnswerRows } from './answer-speed.ts';
import { inCalibrationEvents, measureKernel, median } from './calibration.ts';
import { listFleetRows } from './fleet.ts';
import { listFastForwardRows } from './long-runs.ts';
import type { PlayedPage } from './played-page.ts';
import { queueTypeRows } from './queue-types.ts';
import type { RealClient } from './real-client.ts';
import type { BenchmarkRow } from './row.ts';
import { listSearchRows } from './searches.ts';
import { growthRows, productionRows } from './size.ts';
import { survivalRows } from './survival-speed.ts';
import { listConsumerRows } from './consumers.ts';

const PAIRS = 7;
/**
 * The most that a mirrored message under full load may cost, in calibration events: about 1.5 times the measured cost.
 */
const FULL_LOAD_COST_MAX = 165;
const MEMORY_MIB = 1_000;
/** The heap may grow by the pages that the ledger keeps open (4 MiB) and by the allocator's rounding. */
const HEAP_GROWTH_MIB = 6;
/** About 1.5 times the measured time. */
const OUTCOME_MS = 500;

/** Measures one workload of `kernel.ts` on both engines, which must run the same events in the same order. */
function kernelRow(name: string, workload: string, requiredRatio: number): BenchmarkRow {
  const ratios = Array.from({ length: PAIRS }, () => {
    const ours = measureKernel(workload, 'ours');
    const reference = measureKernel(workload, 'reference');
    if (ours.checksum !== reference.checksum || ours.nowUs !== reference.nowUs) {
      throw new Error(`${name}: the engines ran different events`);
    }
    return reference.cpuNsPerEvent / ours.cpuNsPerEvent;
  });
  const ratio = median(ratios);
  return { name, measured: ratio.toFixed(2), required: `>= ${requiredRatio}`, held: ratio >= requiredRatio };
}

interface EndToEnd {
  messagesPerCpuSecond: number;
  eventsPerMessage: number;
  waiting: number;
  peakRssMiB: number;
}

function runScript(name: string, argument: number, ...nodeOptions: string[]): string {
  const script = fileURLToPath(new URL(name, import.meta.url));
  return execFileSync(execPath, [...nodeOptions, script, String(argument)], { encoding: 'utf8' });
}

/**
 * Messages that are published, confirmed, delivered and acknowledged on a mirrored queue with three replicas
 * (`end-to-end.ts`).
 */
function endToEndRows(waiting: number, runs: number): BenchmarkRow[] {
  const measured = Array.from({ length: runs }, () => {
    const run = JSON.parse(
      runScript('./end-to-end.js', waiting, `--max-old-space-size=${MEMORY_MIB}`),
    ) as EndToEnd;
    return { cost: inCalibrationEvents(1 / run.messagesPerCpuSecond), ...run };
  });
  const cost = median(measured.map((run) => run.cost));
  const rate = median(measured.map(({ messagesPerCpuSecond }) => messagesPerCpuSecond));
  const events = median(measured.map(({ eventsPerMessage }) => eventsPerMessage));
  const peakMiB = Math.max(...measured.map(({ peakRssMiB }) => peakRssMiB));
  const name = `${waiting === 0 ? 'short queue' : `${waiting} waiting`}:`;
  return [
    {
      name: `${name} mirrored messages per CPU second`,
      measured: rate.toFixed(0),
      required: '',
      held: true,
    },
    {
      name: `${name} calibration events per message`,
      measured: cost.toFixed(0),
      required: `<= ${FULL_LOAD_COST_MAX}`,
      held: cost <= FULL_LOAD_COST_MAX,
    },
    { name: `${name} events per message`, measured: events.toFixed(1), required: '', held: true },
    {
      name: `${name} process memory, MiB`,
      measured: peakMiB.toFixed(0),
      required: `<= ${MEMORY_MIB}`,
      held: peakMiB <= MEMORY_MIB,
    },
  ];
}

/** The growth of the heap during minutes of virtual traffic through a short queue. */
function heapRow(name: string, script: string, minutes: number): BenchmarkRow {
  const { earlyBytes, lateBytes } = JSON.parse(runScript(script, minutes, '--expose-gc')) as {
    earlyBytes: number;
    lateBytes: number;
  };
  const grownMiB = (lateBytes - earlyBytes) / 1_048_576;
  return {
    name: `${name}: heap growth, MiB`,
    measured: grownMiB.toFixed(1),
    required: `<= ${HEAP_GROWTH_MIB}`,
    held: grownMiB <= HEAP_GROWTH_MIB,
  };
}

/**
 * A real client on a served node. If `AMQP_URL` names a real broker, the client uses both in turn, and the served node
 * has to confirm as many messages a second.
 */
function realClientRow(): BenchmarkRow {
  const broker = process.env['AMQP_URL'];
  const client = fileURLToPath(new URL('./real-client.js', import.meta.url));
  const program = fileURLToPath(new URL('../../program/main.cjs', import.meta.url));
  const confirmed = (words: readonly string[]): number => {
    const output = execFileSync(execPath, words, { encoding: 'utf8' });
    return (JSON.parse(/^\{"confirmMs.*$/m.exec(output)![0]) as RealClient).confirmedPerSecond;
  };
  const pairs = Array.from({ length: PAIRS }, () => ({
    served: confirmed([program, 'serve', '--set', 'nodes=[rabbit1]', '--port', '0', '--', execPath, client]),
    real: broker === undefined ? null : confirmed([client]),
  }));
  const rate = median(pairs.map(({ served }) => served));
  const name = 'a real client: confirmed messages per second';
  if (broker === undefined) return { name, measured: rate.toFixed(0), required: '', held: true };
  const ratio = median(pairs.map(({ served, real }) => served / real!));
  return {
    name: `${name}, compared`,
    measured: ratio.toFixed(2),
    required: '>= 1',
    held: ratio >= 1,
  };
}

/** The time until the playground shows the outcome while a fault is dragged. */
function playedPageRows(): BenchmarkRow[] {
  const measured = JSON.parse(runScript('./played-page.js', 28)) as PlayedPage | null;
  const outcome = 'playground: key press to outcome, ms';
  if (measured === null) return [{ name: outcome, measured: 'no browser', required: '', held: true }];
  const { outcomeMs, remedyMs, remediesMs } = measured;
  return [
    {
      name: outcome,
      measured: outcomeMs.toFixed(0),
      required: `<= ${OUTCOME_MS}`,
      held: outcomeMs <= OUTCOME_MS,
    },
    {
      name: 'playground: key press to first fix, ms',
      measured: remedyMs.toFixed(0),
      required: '',
      held: true,
    },
    {
      name: 'playground: key press to all fixes, ms',
      measured: remediesMs.toFixed(0),
      required: '',
      held: true,
    },
  ];
}

function printRow(row: Omit<BenchmarkRow, 'held'>, verdict: string): void {
  const { name, measured, previous = '', ratio = '', required } = row;
  const cells = values.previous === undefined ? [measured, required] : [measured, previous, ratio, required];
  stdout.write(`${name.padEnd(56)}${cells.map((cell) => cell.padStart(10)).join('')}   ${verdict}\n`);
}

const speedRows: readonly (() => BenchmarkRow[])[] = [
  () => [kernelRow('hold model, 1,000 pending', 'hold-1000', 2)],
  () => [kernelRow('hold model, 100,000 pending', 'hold-100000', 4)],
  () => [kernelRow('timer churn (set and cancel)', 'churn', 4)],
  () => [kernelRow('message passing among 1,000 processes', 'messages', 1.2)],
  () => endToEndRows(0, 3),
  () => endToEndRows(1_000_000, 3),
  () => [heapRow('an hour of traffic', './steady-heap.js', 60)],
  () => [heapRow('a real client, ten minutes', './served-heap.js', 10)],
  () => [realClientRow()],
  playedPageRows,
];

const { values } = parseArgs({
  options: { only: { type: 'string', multiple: true }, previous: { type: 'string' } },
});
const parts = {
  queues: queueTypeRows(values.previous),
  'fast-forward': listFastForwardRows(values.previous),
  searches: listSearchRows(values.previous),
  answer: listAnswerRows(values.previous),
  'large-answer': listLargeAnswerRows(),
  survives: survivalRows,
  speed: speedRows,
  growth: growthRows,
  fleet: [listFleetRows],
  consumers: [listConsumerRows],
  production: productionRows('run', values.previous),
  'large-find': productionRows('find', values.previous),
};
const measurements = Object.entries(parts).flatMap(([name, rows]) =>
  (values.only ?? [name]).includes(name) ? rows : [],
);
if (measurements.length === 0) throw new Error(`--only must be one of ${Object.keys(parts).join(', ')}`);

printRow({ name: '', measured: 'measured', previous: 'previous', ratio: 'ratio', required: 'required' }, '');
for (const measure of measurements) {
  for (const row of await measure()) {
    printRow(row, row.held ? 'held' : 'MISSED');
    if (!row.held) process.exitCode = 1;
  }
}
