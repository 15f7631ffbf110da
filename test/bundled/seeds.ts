// Promise: the bundled scenarios meet their expectations with every seed, including expectations about several seeds
// together. A hazard shows in the cells that its scenario names, and in no other cell.
import { expect, test } from 'vitest';
import { listHazardScenarioPaths, isAboutHazard } from '../../sim/commands/gallery/hazard-demos.ts';
import { runHazardDemo } from '../../sim/commands/gallery/run-hazard-demo.ts';
import { describeSeedChecks } from '../../sim/output/checks/describe-check.ts';
import type { Scenario } from '../../sim/scenario/model.ts';
import { isWhole, share } from '../share.ts';
import { type BundledFile, bundledPaths, isIncident } from '../../bench/shared/bundled-file.ts';

const SEEDS_MIN = isWhole ? 5 : 3;
/** For hazards that show only by chance. */
const INTERMITTENT_SEEDS_MIN = 4;

/** A run of this file takes a second or more, and the seeds do not differ in the promised values. */
const SLOW_PATH = 'scenarios/partitions/sync-over-slow-link.yaml';

const hazardPaths = listHazardScenarioPaths().map((path) => path.replaceAll('\\', '/'));
const otherPaths = [
  ...bundledPaths.filter((path) => !isIncident(path) && path !== SLOW_PATH),
  ...share(bundledPaths.filter(isIncident), 7),
];

export function testSeeds(file: BundledFile): void {
  if (hazardPaths.includes(file.path) || !otherPaths.includes(file.path)) return;
  test('the scenario meets its expectations with every seed', () => {
    expect(file.cells.flatMap((cell) => listFailures(file, cell))).toEqual([]);
  });
}

export function testHazard(file: BundledFile): void {
  if (!hazardPaths.includes(file.path)) return;
  test('the hazard shows in the expected cells and in no other cell', () => {
    const scenarios = file.cells.filter(isAboutHazard);
    const demo = { file: file.path, hazard: scenarios[0]!.expect.hazard.id, cells: scenarios };
    const isIntermittent = scenarios.some(({ expect: { hazard } }) => hazard.sometimes);
    const seeds = isIntermittent ? INTERMITTENT_SEEDS_MIN : SEEDS_MIN;
    const { shown, prevented, cells } = runHazardDemo(demo, isWhole ? null : seeds, (cell, seed) =>
      file.run(cell, seed),
    );
    expect(
      cells.flatMap(({ values, failures }) => failures.map((failure) => ({ values, ...failure }))),
    ).toEqual([]);
    expect({ shown, prevented: prevented !== false }).toEqual({ shown: true, prevented: true });
    expect(cells.every(({ held }) => held)).toBe(true);
  });
}

/** The failed expectations, one line each, with the seed. */
function listFailures(file: BundledFile, scenario: Scenario): readonly string[] {
  const cell = Object.entries(scenario.matrix).map(([path, value]) => `${path}=${JSON.stringify(value)} `);
  const seeds = Array.from(
    { length: Math.max(SEEDS_MIN, scenario.seeds ?? 1) },
    (_, nth) => scenario.seed + nth,
  );
  const runs = seeds.map((seed) => file.run(scenario, seed));
  const lines = runs.flatMap(({ result }) =>
    result.failures.map(
      ({ line, expected, observed }) =>
        `${cell.join('')}seed ${result.seed}, line ${line}: ${expected}, observed ${String(observed)}`,
    ),
  );
  const ofTheSet = describeSeedChecks(
    scenario.expect,
    runs.map(({ judgement }) => judgement),
  ).filter(({ held, judged }) => judged && !held);
  for (const { line, expected, observed } of ofTheSet)
    lines.push(`${cell.join('')}line ${line}: ${expected}, observed ${String(observed)}`);
  return lines;
}
