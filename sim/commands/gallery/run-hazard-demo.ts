/** Runs one scenario of the gallery, cell by cell and seed by seed, and records where its hazard showed. */
import type { ExhibitCell, HazardDemo } from '../../output/report-data/gallery.ts';
import { describeSeedChecks } from '../../output/checks/describe-check.ts';
import { getHazard, toCauseHazardId } from '../../catalog/rules/registry.ts';
import { formatReplayCommand } from '../../engine/replay.ts';
import { formatCellValues } from '../../runner/plan.ts';
import type { HazardDemoFile, HazardScenario } from './hazard-demos.ts';
import type { ScenarioRun } from '../../output/scenario-run.ts';

export type RunOne = (scenario: HazardScenario, seed: number) => ScenarioRun;

/** Number of seeds for a cell if neither the command line nor the file asks for more. */
const SEEDS_USUAL = 8;

const FAILURES_KEPT = 3;

/** Number of seeds for a cell. An intermittent hazard gets at least as many as its file asks for. */
export function countSeeds({ seeds, expect }: HazardScenario, asked: number | null): number {
  if (asked === null) return Math.max(SEEDS_USUAL, seeds ?? 1);
  return expect.hazard.sometimes ? Math.max(asked, seeds ?? 1) : asked;
}

/** Calls `runOne` for every run of the demo, in order, and puts the results together. */
export function runHazardDemo(demo: HazardDemoFile, seeds: number | null, runOne: RunOne): HazardDemo {
  const cells = demo.cells.map((scenario) => {
    const count = countSeeds(scenario, seeds);
    const runs = Array.from({ length: count }, (_, nth) => runOne(scenario, scenario.seed + nth));
    return buildCell(demo.file, scenario, runs);
  });
  const wanted = cells.filter((cell) => cell.wanted);
  const others = cells.filter((cell) => !cell.wanted);
  const shown = wanted.length > 0 && wanted.every(showsAsItShould);
  const prevented = others.length === 0 ? null : others.every((cell) => cell.shown === 0);
  return {
    hazard: getHazard(demo.hazard),
    file: demo.file,
    description: demo.cells[0]?.description ?? '',
    cells,
    shown,
    prevented,
    held: shown && prevented !== false && cells.every(({ held }) => held),
  };
}

/** True if the hazard showed as often as it should. An intermittent hazard may not occur with a single seed. */
function showsAsItShould({ byChance, shown, seeds }: ExhibitCell): boolean {
  return byChance ? shown > 0 || seeds === 1 : shown === seeds;
}

function buildCell(file: string, scenario: HazardScenario, runs: readonly ScenarioRun[]): ExhibitCell {
  const { expect, matrix, seed } = scenario;
  const { id, here, sometimes, rules } = expect.hazard;
  const name = toCauseHazardId(id);
  // In a cell without the hazard, the sentence may describe any other problem.
  const stated = runs.flatMap((run) => run.causes).find(({ hazard }) => !here || hazard === name);
  const causes = runs.map(({ result }) => result.causes.filter(({ hazard: each }) => each === name));
  const messages = causes.map((own) => own.reduce((sum, cause) => sum + cause.messages, 0));
  const used = new Set(causes.flat().map(({ rule }) => rule));
  const bad = runs.map(({ result }) => result).filter(({ verdict }) => verdict !== 'passed');
  const judgements = runs.map(({ judgement }) => judgement);
  const ofTheSet = describeSeedChecks(expect, judgements).filter(({ judged, held }) => judged && !held);
  const ofSeeds = bad.flatMap(({ failures }) => failures).slice(0, FAILURES_KEPT);
  const rerun = { file, seed: bad[0]?.seed ?? seed, matrix, overrides: [], allowUnmodelled: false };
  return {
    values: formatCellValues(matrix),
    wanted: here,
    byChance: here && sometimes,
    seeds: runs.length,
    shown: judgements.filter(({ hazard: isShown }) => isShown === true).length,
    messagesMin: Math.min(...messages),
    messagesMax: Math.max(...messages),
    rules: here && used.size === 0 ? rules : [...used],
    sentence: stated?.sentence ?? '',
    plainSentence: stated?.plainSentence ?? '',
    held: bad.length === 0 && ofTheSet.length === 0,
    failures: [...ofTheSet.map(({ line, expected, observed }) => ({ line, expected, observed })), ...ofSeeds],
    replayCommand: formatReplayCommand(rerun),
  };
}
