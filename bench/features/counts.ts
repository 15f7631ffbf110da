/** What clients saw of each queue, in the same form for a real run and a seed. `NAME.json` stores a real run. */
import { createHash } from 'node:crypto';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import * as z from 'zod';
import type { Scenario } from '../../sim/scenario/model.ts';
import { LaboratoryError } from '../../sim/tools/conform/laboratory-error.ts';
import { DEAD_SUFFIX } from './draw.ts';

export const COUNTS_LEGEND = 'confirms of both batches, early deliveries, read, left over, dead letters';

const countsShape = z.tuple([z.int(), z.int(), z.int(), z.int(), z.int(), z.int()]);

const runShape = z.strictObject({
  broker: z.string(),
  /** `busy`: other work may have delayed the run. */
  machine: z.enum(['quiet', 'busy']),
  scenario_hash: z.string(),
  command_ends_ms: z.array(z.int()),
  queues: z.record(z.string(), countsShape),
});

/** In the order of `COUNTS_LEGEND`. */
export type FeatureCounts = z.infer<typeof countsShape>;
export type RealFeatureRun = z.infer<typeof runShape>;

export function countByQueue(
  { topology }: Scenario,
  clients: Readonly<Record<string, { readonly confirmed?: number; readonly delivered?: number }>>,
  queues: Readonly<Record<string, { readonly drained_deliveries?: number }>>,
): RealFeatureRun['queues'] {
  const count = (queue: string): FeatureCounts => [
    clients[`${queue}-first`]?.confirmed ?? 0,
    clients[`${queue}-second`]?.confirmed ?? 0,
    clients[`${queue}-early`]?.delivered ?? 0,
    clients[`${queue}-reader`]?.delivered ?? 0,
    queues[queue]?.drained_deliveries ?? 0,
    queues[`${queue}${DEAD_SUFFIX}`]?.drained_deliveries ?? 0,
  ];
  const tested = topology.queues.filter(({ name }) => !name.endsWith(DEAD_SUFFIX));
  return Object.fromEntries(tested.map(({ name }) => [name, count(name)]));
}

/** The confirms beyond what was found in the end. Clients cannot tell a lost message from a dropped one. */
export function countMissing([first, second, , read, left, dead]: FeatureCounts): number {
  return Math.max(0, first + second - read - left - dead);
}

/** Null if the scenario has no run yet. Throws LaboratoryError if the file is not a run of this scenario. */
export function readFeatureRun(folder: string, scenario: Scenario): RealFeatureRun | null {
  const file = locateRun(folder, scenario);
  if (!existsSync(file)) return null;
  const run = parseRun(readFileSync(file, 'utf8'));
  if (run?.scenario_hash === hashText(scenario)) return run;
  throw new LaboratoryError(`${file} is not a run of this scenario`, 'delete it, and record it again');
}

export function writeFeatureRun(
  folder: string,
  scenario: Scenario,
  run: Omit<RealFeatureRun, 'scenario_hash'>,
): void {
  writeFileSync(
    locateRun(folder, scenario),
    `${JSON.stringify({ scenario_hash: hashText(scenario), ...run })}\n`,
  );
}

function parseRun(text: string): RealFeatureRun | null {
  try {
    return runShape.parse(JSON.parse(text));
  } catch {
    return null;
  }
}

function locateRun(folder: string, { name }: Scenario): string {
  return path.join(folder, `${name}.json`);
}

function hashText({ source }: Scenario): string {
  return createHash('sha256').update(source.text).digest('hex').slice(0, 16);
}
