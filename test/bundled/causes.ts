// Promise: a cause names the step that did the harm.
// - Additional steps without any effect do not change the causes, whenever they happen.
// - Without the step that a cause names, the harm is gone or has another cause.
// - Harm that never happens without steps names a step.
import { expect, test } from 'vitest';
import type { RecordedCause } from '../../sim/analysis/causes/chain/cause-list.ts';
import type { CauseSummary } from '../../sim/analysis/result/result.ts';
import type { Scenario } from '../../sim/scenario/model.ts';
import { share } from '../share.ts';
import { type BundledFile, bundledPaths, isIncident } from '../../bench/shared/bundled-file.ts';
import { simulate } from '../simulation.ts';
import { putOff, addDecoys, replaceSteps } from './decoys.ts';

/** The scenarios of hazards have the same causes as the incidents. */
const paths = bundledPaths.filter((path) => !isIncident(path));
/** Decoys cost four times as much as the other checks together. */
const decoyPaths = share(paths, 4);

/**
 * Other seeds, which show the causes that a run can have by chance. A decoy may change a run for real, because one
 * more event shifts all later random numbers. So an additional cause beside decoys is wrong only if no seed has it
 * without decoys, and a missing cause is wrong only if every seed has it.
 */
const OTHER_SEEDS = [1, 2, 3, 4, 5, 6, 7, 8, 9, 10];

const findCauses = (scenario: Scenario, seed = scenario.seed): readonly CauseSummary[] =>
  simulate(scenario, { seed }).result.causes;

const nameKind = ({ outcome, hazard, rule }: CauseSummary): string => `${outcome} ${hazard} ${rule}`;
/** Names the cause without its rule, which an upgrade can change. */
const nameProblem = ({ outcome, hazard }: CauseSummary): string => `${outcome} ${hazard}`;
const nameCauses = (causes: readonly CauseSummary[]): ReadonlySet<string> =>
  new Set(causes.map((cause) => `${nameKind(cause)}, line ${cause.fault?.line ?? 'none'}`));

export function testDecoys(file: BundledFile): void {
  if (!decoyPaths.includes(file.path)) return;
  test('a scenario keeps its causes beside steps without effect', ({ skip }) => {
    const cells = findAffectedCells(file);
    skip(cells.length === 0, 'no message is affected');
    for (const scenario of cells.map((cell) => putOff(cell.scenario))) {
      const own = nameCauses(findCauses(scenario));
      const beside = nameCauses(findCauses(addDecoys(scenario)));
      const isSame = own.size === beside.size && [...own].every((name) => beside.has(name));
      const others = isSame ? [] : OTHER_SEEDS.map((seed) => nameCauses(findCauses(scenario, seed)));
      const wrong = [...beside].filter((name) => ![own, ...others].some((names) => names.has(name)));
      const missing = [...own].filter(
        (name) => !beside.has(name) && others.every((names) => names.has(name)),
      );
      expect({ wrong, missing }).toEqual({ wrong: [], missing: [] });
    }
  });
}

export function testCauses(file: BundledFile): void {
  if (!paths.includes(file.path)) return;
  test('harm is smaller without the step that its cause names', ({ skip }) => {
    const cells = findAffectedCells(file);
    skip(
      !cells.some(({ causes }) => causes.some(({ fault }) => fault?.line !== undefined)),
      'no cause names a step',
    );
    for (const { scenario, causes } of cells) {
      for (const line of new Set(causes.flatMap(({ fault }) => fault?.line ?? []))) {
        const left = countImpactWithout(scenario, line);
        for (const cause of causes.filter(({ fault }) => fault?.line === line))
          expect(left.get(nameKind(cause)) ?? 0, `${nameKind(cause)} without line ${line}`).toBeLessThan(
            cause.messages,
          );
      }
    }
  });

  test('harm that needs a step names this step', () => {
    const found = new Set<string>();
    for (const { scenario, run } of file.recordFirstRuns()) {
      const unnamed = run.result.causes.filter(
        (cause) => cause.fault === undefined && !isOfCompetition(cause) && !joinsSteps(cause, run.causes),
      );
      if (unnamed.length === 0 || scenario.chaos.length === 0) continue;
      const without = new Set(findCauses(replaceSteps(scenario, [])).map(nameProblem));
      for (const impact of unnamed.map(nameProblem)) if (!without.has(impact)) found.add(impact);
    }
    expect([...found]).toEqual([]);
  });
}

function findAffectedCells(
  file: BundledFile,
): readonly { scenario: Scenario; causes: readonly CauseSummary[] }[] {
  return file
    .recordFirstRuns()
    .map(({ scenario, run }) => ({ scenario, causes: run.result.causes }))
    .filter(({ causes }) => causes.length > 0);
}

/** Counts the affected messages by the kind of their cause, in a run without the step on this line. */
function countImpactWithout(scenario: Scenario, line: number): ReadonlyMap<string, number> {
  const named = JSON.stringify(scenario.chaos.find((row) => row.line === line)?.action);
  // A step that is repeated does the same harm again, so its repetitions go, too.
  const chaos = scenario.chaos.filter(({ action }) => JSON.stringify(action) !== named);
  return new Map(findCauses(replaceSteps(scenario, chaos)).map((cause) => [nameKind(cause), cause.messages]));
}

/** True if the entry joins causes that each name a step, but not the same one. */
function joinsSteps({ outcome, hazard, rule }: CauseSummary, causes: readonly RecordedCause[]): boolean {
  const lines = causes
    .filter((each) => each.outcome === outcome && each.hazard === hazard && each.rule === rule)
    .map(({ fault }) => fault?.line);
  return new Set(lines).size > 1 && !lines.includes(undefined);
}

/**
 * True for harm by competing clients: one of several consumers is quicker, or a publish is quicker than the news of a
 * binding. No single step causes such harm.
 */
function isOfCompetition({ outcome, hazard, rule }: CauseSummary): boolean {
  return (outcome === 'reordered' && hazard === 'HAZ-40' && rule === 'BRK-50') || hazard === 'HAZ4-3';
}
