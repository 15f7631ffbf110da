/** Checks that the verdict of `survives` depends neither on unrelated clients nor on the message rate. */
import path from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { simulate } from '../../sim/runner/simulate.ts';
import { formatFaultId, judgeCellRun, SurvivalGrid } from '../../sim/commands/survival/index.ts';
import { loadText } from '../../sim/scenario/load.ts';
import { runCase } from '../edits/trial.ts';
import { type IndependentSetup, joinSetups, setPublishRate } from './draw-setups.ts';

const COMPARED_RATES_PER_SECOND = [0.05, 0.5, 5];
/** This allows the gaps of handovers in the run as written. */
const CHECK = { survives: 'any_node', outage: 'any' };

export interface JudgedSetup {
  readonly setup: IndependentSetup;
  readonly survives: boolean;
}

/** The verdict of `watership test`: the run as written, its coverage, and all added faults. */
function passesCheck(setup: IndependentSetup, seed: number, folder: string): boolean {
  const file = path.join(folder, 'setup.yaml');
  return (
    runCase(file, { ...setup, seed, expect: CHECK }, { stopsAtFailure: true })!.report.status === 'passed'
  );
}

/** Judges a setup by itself. Null unless the verdict is the same with all of the seeds 1 to `seeds`. */
export function judgeAlone(setup: IndependentSetup, seeds: number, folder: string): JudgedSetup | null {
  const survives = passesCheck(setup, 1, folder);
  for (let seed = 2; seed <= seeds; seed++) if (passesCheck(setup, seed, folder) !== survives) return null;
  return { setup, survives };
}

/** What is wrong; null if the joined setup fails exactly if one of its parts does. */
export function checkJoinedSurvival(a: JudgedSetup, b: JudgedSetup, folder: string): string | null {
  const joined = joinSetups(a.setup, b.setup);
  const survives = passesCheck(joined, 1, folder);
  if (survives === (a.survives && b.survives)) return null;
  return `${joined.name} ${survives ? 'passes, although a part fails' : 'fails, although both parts pass'} alone`;
}

/** Each client that does not fail over from a killed node, as `kill:mq1 packer-3`. */
function listMissingFailovers(setup: IndependentSetup): readonly string[] {
  const grid = new SurvivalGrid(loadText('setup.yaml', JSON.stringify({ ...setup, expect: CHECK }))[0]!);
  return grid.faults
    .filter(({ kind }) => kind === 'kill')
    .flatMap((added) => {
      const { withoutFailover } = judgeCellRun(grid, added, simulate(grid.stageFault(added)), []);
      return withoutFailover.toSorted().map((name) => `${formatFaultId(added)} ${name}`);
    });
}

/** `problem` is null if the same clients lack a failover at each rate. */
export function compareRates(setup: IndependentSetup): {
  readonly missing: readonly string[];
  readonly problem: string | null;
} {
  const found = COMPARED_RATES_PER_SECOND.map((rate) => listMissingFailovers(setPublishRate(setup, rate)));
  const [missing = []] = found;
  if (found.every((each) => isDeepStrictEqual(each, missing))) return { missing, problem: null };
  const parts = found.map((each, nth) => `${COMPARED_RATES_PER_SECOND[nth]}/s: ${each.join(', ') || 'none'}`);
  return { missing, problem: `${setup.name} lacks a failover at ${parts.join('; ')}` };
}
