/**
 * Runs that another recorder made, in a folder's `figures.json`. That recorder has clients of its own, and defines the
 * two waits differently than a result does, so seeds are measured in its way for the comparison.
 */
import { existsSync, readFileSync } from 'node:fs';
import path from 'node:path';
import * as z from 'zod';
import { simulate } from '../../sim/runner/simulate.ts';
import type { Scenario } from '../../sim/scenario/model.ts';
import { getOrInsert } from '../../sim/kernel/get-or-insert.ts';
import { measureSimulatedRun } from '../../sim/tools/conform/conformance/evidence.ts';
import { type ComparedMetrics, comparedMetricsShape } from '../../sim/tools/conform/conformance/match.ts';
import { LaboratoryError } from '../../sim/tools/conform/laboratory-error.ts';

const importedRunShape = z.strictObject({
  metrics: comparedMetricsShape,
  /** The load average of the run's last minute, per processor. */
  load: z.number().optional(),
  /** How late a 10 ms timer fired during the run, at the priority of the brokers and clients. */
  timer_lateness_ms: z.strictObject({ p50: z.number(), p99: z.number(), max: z.number() }).optional(),
  /** No seed matched the run when it was saved: a known difference. */
  unmatched: z.literal(true).optional(),
});

export type ImportedRun = z.infer<typeof importedRunShape>;

/** A run without conditions may be written as its bare metrics. */
const runsByScenarioShape = z.record(
  z.string(),
  z.array(z.union([importedRunShape, comparedMetricsShape.transform((metrics) => ({ metrics }))])),
);

export function readImportedRuns(folder: string, name: string): readonly ImportedRun[] {
  const file = path.join(folder, 'figures.json');
  if (!existsSync(file)) return [];
  try {
    return runsByScenarioShape.parse(JSON.parse(readFileSync(file, 'utf8')))[name] ?? [];
  } catch (error) {
    const hint = error instanceof z.ZodError ? z.prettifyError(error) : (error as Error).message;
    throw new LaboratoryError(`${file} does not list the metrics of runs by scenario`, hint);
  }
}

/**
 * A result's waits are those of all clients together, and last while any answer is missing. The other recorder takes
 * the longest wait of a single client, and ends it at a publisher's last publish or a consumer's last delivery.
 */
export function measureSeedAsImported(scenario: Scenario, seed: number): ComparedMetrics {
  const confirmsS = new Map<string, number[]>();
  const deliveriesS = new Map<string, number[]>();
  const lastPublishS = new Map<string, number>();
  const onTraceLine = (line: string): void => {
    const { time, record, workload } = JSON.parse(line) as Record<'time' | 'record' | 'workload', string>;
    if (record === 'published') lastPublishS.set(workload, Number(time));
    else if (record === 'confirmed') getOrInsert(confirmsS, workload, () => []).push(Number(time));
    else if (record === 'delivered') getOrInsert(deliveriesS, workload, () => []).push(Number(time));
  };
  const { result } = simulate(scenario, { seed, onTraceLine });
  for (const [publisher, timesS] of confirmsS) timesS.push(lastPublishS.get(publisher) ?? 0);
  return {
    ...measureSimulatedRun(result),
    longest_without_confirm: findLongestGapS(confirmsS),
    longest_without_delivery: findLongestGapS(deliveriesS),
    confirm_latency_p50: result.availability.confirm_latency_p50 ?? undefined,
  };
}

function findLongestGapS(timesByClient: ReadonlyMap<string, readonly number[]>): number {
  return [...timesByClient.values()]
    .flatMap((timesS) => timesS.slice(1).map((timeS, index) => timeS - timesS[index]!))
    .reduce((longest, gapS) => Math.max(longest, gapS), 0);
}
