/** Measures what the grid of `survives` costs: its simulations, and how well it uses the cores. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { availableParallelism, tmpdir } from 'node:os';
import path from 'node:path';
import type { Simulate } from '../../sim/runner/engine-types.ts';
import { simulate } from '../../sim/runner/simulate.ts';
import { getDefaultHost } from '../../sim/runner/host.ts';
import { test } from '../../sim/commands/test/test.ts';
import { median } from './calibration.ts';
import { measure, program } from '../shared/measure-command.ts';
import type { BenchmarkRow } from './row.ts';

const ROUNDS = 3;
/** With one seed, the grid is over before workers have repaid their warm-up. */
const SEEDS = 5;

const SETUP = `name: shop
rabbitmq: "4.2"
nodes: [mq1, mq2, mq3]
queues: [{ name: orders, type: quorum }]
workloads:
  - name: api
    publish: { routing_key: orders, via: [mq1, mq2, mq3], rate: 50/s, stop: 20s, confirms: true, republish_unconfirmed: true }
  - { name: worker, consume: { queue: orders, via: [mq2, mq3, mq1], prefetch: 10 } }
expect: { survives: any_node }
`;

async function countSimulations(): Promise<BenchmarkRow[]> {
  const folder = mkdtempSync(path.join(tmpdir(), 'watership-survives-'));
  let simulations = 0;
  const counting: Simulate = (scenario, options) => {
    simulations += 1;
    return simulate(scenario, options);
  };
  try {
    const file = path.join(folder, 'shop.yaml');
    writeFileSync(file, SETUP);
    const host = { ...getDefaultHost(), workers: null, loadEngine: () => Promise.resolve(counting) };
    const { files } = await test({ files: [file], remedies: false }, { host });
    // One run is the scenario as it is written.
    const perCell = (simulations - 1) / files[0]!.cases[0]!.survival!.cells.length;
    return [
      { name: 'survives: runs per cell', measured: perCell.toFixed(2), required: '= 1', held: perCell === 1 },
    ];
  } finally {
    rmSync(folder, { recursive: true });
  }
}

function compareCores(): BenchmarkRow[] {
  const cores = availableParallelism();
  const time = (jobs: number): number =>
    measure(program, SETUP, ['test', 'input', '--seeds', String(SEEDS)], { jobs })!.wallSeconds;
  const speed = median(Array.from({ length: ROUNDS }, () => time(1) / time(cores)));
  const name = `survives: times as fast on ${cores} cores, by the clock`;
  return [
    { name, measured: speed.toFixed(2), required: cores > 1 ? '> 1' : '', held: cores === 1 || speed > 1 },
  ];
}

export const survivalRows: readonly (() => BenchmarkRow[] | Promise<BenchmarkRow[]>)[] = [
  countSimulations,
  compareCores,
];
