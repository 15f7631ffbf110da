/**
 * `npm run bench -- edits SEED COUNT` edits sound scenarios until it has COUNT breaking and COUNT harmless edits. A
 * test with default options and a baseline must fail all of the former, and none of the latter. It prints each wrong
 * result with its scenario, and then exits with 1. With a further argument `survives`, the risky edits that do no clear
 * damage under the written fault are checked with `survives`.
 */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import process, { argv, stdout } from 'node:process';
import { isDeepStrictEqual } from 'node:util';
import { groupBy } from '../../sim/kernel/get-or-insert.ts';
import { SetupDice } from '../planted/dice.ts';
import { riskyEdits, routineEdits } from './edits.ts';
import { drawSoundSetup } from './setups.ts';
import { prepareTrial, type SurvivalOutcome } from './trial.ts';
import { checkOutageEdits } from './outages.ts';

/** Edits share the runs of their sound setup. Many risky ones do not apply to a given setup, or do no harm there. */
const EDITS_PER_SETUP = { risky: 8, routine: 3 };

interface CountedEdit {
  readonly kind: string;
  readonly rule: boolean;
  readonly baseline: boolean;
}

const [seed = 1, count = 200] = argv.slice(2).map(Number);
const mode = argv[4];
const counted = {
  breaking: [] as CountedEdit[],
  harmless: [] as CountedEdit[],
  debatable: [] as CountedEdit[],
};
const survivals: { readonly kind: string; readonly outcome: SurvivalOutcome }[] = [];
const leftOut = { setups: 0, edits: 0 };

function editSetup(index: number, folder: string): void {
  const dice = new SetupDice(`edits/${seed}/${index}`);
  const sound = drawSoundSetup(dice);
  const trial = prepareTrial(sound, folder);
  if (trial === null) return void (leftOut.setups += 1);
  const draw = (edits: typeof riskyEdits, most: number) => dice.shuffle(Object.entries(edits)).slice(0, most);
  for (const [kind, edit] of [
    ...(counted.breaking.length < count ? draw(riskyEdits, EDITS_PER_SETUP.risky) : []),
    ...(counted.harmless.length < count ? draw(routineEdits, EDITS_PER_SETUP.routine) : []),
  ]) {
    const edited = structuredClone(sound);
    edit(edited, dice);
    if (isDeepStrictEqual(edited, sound)) continue;
    const outcome = trial.tryEdit(edited);
    if (outcome === null) {
      leftOut.edits += 1;
      continue;
    }
    const { fails, evidence } = outcome;
    // A mistake that this fault did not expose, such as a policy that matches nothing, is still a mistake.
    const truth = outcome.truth === 'harmless' && kind in riskyEdits ? 'debatable' : outcome.truth;
    if (truth !== 'debatable' && counted[truth].length === count) continue;
    counted[truth].push({ kind, ...fails });
    if (truth === 'debatable' && mode === 'survives') {
      const ofSurvival = trial.trySurvival(edited);
      survivals.push({ kind, outcome: ofSurvival });
      if (ofSurvival === 'none') stdout.write(`PASSES setup ${index}: ${kind} ${JSON.stringify(edited)}\n`);
    }
    if (truth !== 'debatable' && (fails.rule || fails.baseline) === (truth === 'harmless'))
      stdout.write(`WRONG setup ${index}, ${truth}: ${kind} ${JSON.stringify({ fails, ...evidence })}\n`);
  }
}

function countFailures(edits: readonly CountedEdit[]) {
  return {
    rule: edits.filter(({ rule }) => rule).length,
    baseline: edits.filter(({ baseline }) => baseline).length,
    either: edits.filter(({ rule, baseline }) => rule || baseline).length,
  };
}

function printRow(name: string, edits: readonly CountedEdit[]): void {
  const { rule, baseline, either } = countFailures(edits);
  stdout.write(
    `${name}: of ${edits.length}, the rule fails ${rule}, the baseline ${baseline}, either ${either}\n`,
  );
}

function printSurvivals(name: string, edits: typeof survivals): void {
  const counts = [...groupBy(edits, ({ outcome }) => outcome)].map(
    ([outcome, { length }]) => `${outcome} ${length}`,
  );
  stdout.write(`${name}: of ${edits.length}, caught by ${counts.join(', ')}\n`);
}

/** True if no edit was judged wrongly. */
function checkEdits(folder: string): boolean {
  let setups = 0;
  while (Math.min(counted.breaking.length, counted.harmless.length) < count) editSetup(setups++, folder);
  for (const [truth, edits] of Object.entries(counted)) {
    const kinds = groupBy(edits, ({ kind }) => kind);
    printRow(`${truth}, ${kinds.size} kinds`, edits);
    for (const [kind, own] of kinds) printRow(`  ${kind}`, own);
  }
  if (mode === 'survives') printSurvivals('debatable, with survives', survivals);
  for (const [kind, own] of groupBy(survivals, (each) => each.kind)) printSurvivals(`  ${kind}`, own);
  stdout.write(
    `${leftOut.setups} of ${setups} setups were not sound, and ${leftOut.edits} edits were invalid.\n`,
  );
  return countFailures(counted.breaking).either === count && countFailures(counted.harmless).either === 0;
}

const folder = mkdtempSync(path.join(tmpdir(), 'watership-edits-'));
try {
  if (!(mode === 'outages' ? checkOutageEdits(seed, count, folder) : checkEdits(folder)))
    process.exitCode = 1;
} finally {
  rmSync(folder, { recursive: true });
}
