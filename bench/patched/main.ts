/**
 * `npm run bench -- patched SEED COUNT` draws scenarios until COUNT of them fail their check and can be cured, a third of
 * them systems. It applies the patch that `run` advises, and checks again. It exits with 1 if fewer than nine in ten pass,
 * or if an answer is wrong about whether its patch passes.
 *
 *     --results FILE  add each score to this file, skip the scenarios that it has, and sum up all of them
 *     --only KIND     `systems` or `incidents`, so that two processes can share the work
 */
import process, { argv, stdout } from 'node:process';
import { parseArgs } from 'node:util';
import { prepareForManyRuns } from '../../sim/app/cli/launch/v8-options.ts';
import { findFix } from '../../sim/app/shared/find-fix.ts';
import { createPatch } from '../../sim/fixes/patch-file/patch.ts';
import type { ScenarioRun } from '../../sim/output/scenario-run.ts';
import { simulate } from '../../sim/runner/simulate.ts';
import { loadText } from '../../sim/scenario/load.ts';
import { drawIncident, type DrawnIncident, drawSystemIncident } from '../laws/incidents/draw.ts';
import { StoredScores } from '../shared/stored-scores.ts';
import { findCure } from './brute-force.ts';
import { findFailingRun } from './run-check.ts';
import { selectPatchable } from '../../sim/fixes/patch-file/patchable.ts';

const PASSING_SHARE_MIN = 0.9;

interface PatchedScore {
  readonly name: string;
  /**
   * `sound`: it passes as written. `untested`: it only has a gap, such as a fault that meets no traffic, which is no damage
   * to cure. `incurable`: neither the patch nor brute force makes it pass.
   */
  readonly outcome: 'sound' | 'untested' | 'passes' | 'fails' | 'incurable';
  /** False if the answer claims the opposite of what the check does with the patch, or does not say that it fails. */
  readonly isTold: boolean;
  /** For people to read. */
  readonly remark: string;
}

function score({ name, text }: DrawnIncident): PatchedScore {
  const file = `${name}.yaml`;
  const scenario = loadText(file, text)[0]!;
  const written = findFailingRun(scenario);
  if (written === null) return { name, outcome: 'sound', isTold: true, remark: '' };
  if (written === 'refused' || written.result.failures.every(({ gap }) => gap !== undefined))
    return { name, outcome: 'untested', isTold: true, remark: '' };
  const { answer } = findFix(scenario, simulate(scenario), { goal: 'damage', onlyPrevention: true }).result;
  const { set = [], check, claims = [] } = answer.do_this ?? {};
  const patchable = selectPatchable(scenario, set);
  const patch = patchable.length === 0 ? null : createPatch(scenario, patchable);
  const lines = patch?.lines.filter(({ sign }) => sign !== '-').map((line) => line.text);
  const patched = lines ? loadText(file, lines.join(''))[0]! : scenario;
  const failing = findFailingRun(patched);
  if (failing === null) return { name, outcome: 'passes', isTold: check?.passes !== false, remark: '' };
  const cure = findCure(patched);
  const isTold =
    check?.passes === false || (patch === null && claims.some((claim) => claim.as_written === true));
  const remark = `${describeFailure(failing)}; advised ${set.join(' ') || 'nothing'}; cured by ${cure ?? 'nothing'}`;
  return { name, outcome: cure === null ? 'incurable' : 'fails', isTold, remark };
}

function describeFailure(run: ScenarioRun | 'refused'): string {
  return run === 'refused'
    ? run
    : `seed ${run.result.seed} ${run.result.failures.map(({ expected }) => expected).join(', ')}`;
}

function isCounted({ outcome }: PatchedScore): boolean {
  return outcome === 'passes' || outcome === 'fails';
}

const { values, positionals } = parseArgs({
  args: argv.slice(2),
  allowPositionals: true,
  options: { results: { type: 'string' }, only: { type: 'string' } },
});
const [seed = Number.NaN, count = Number.NaN] = positionals.map(Number);
if (![seed, count].every(Number.isSafeInteger) || count < 1) {
  process.stderr.write(
    'usage: npm run bench -- patched SEED COUNT [--results FILE] [--only systems|incidents]\n',
  );
  process.exit(2);
}

prepareForManyRuns();
const stored = new StoredScores<PatchedScore>(values.results);
const kinds = [
  { kind: 'incidents', prefix: 'incident', draw: drawIncident, wanted: count - Math.round(count / 3) },
  { kind: 'systems', prefix: 'system', draw: drawSystemIncident, wanted: Math.round(count / 3) },
];
for (const { prefix, draw, wanted } of kinds.filter(({ kind }) => (values.only ?? kind) === kind)) {
  const countDone = (): number =>
    stored.list().filter((each) => each.name.startsWith(prefix) && isCounted(each)).length;
  for (let index = 0; countDone() < wanted; index += 1) {
    if (stored.has(`${prefix}-${seed}-${index}`)) continue;
    const each = score(draw(seed, index));
    stored.add(each);
    if (each.remark !== '' || !each.isTold)
      stdout.write(`${each.name}: ${each.outcome}${each.isTold ? '' : ', untold'}: ${each.remark}\n`);
  }
}
const scores = stored.list();
const countOutcome = (outcome: PatchedScore['outcome']): number =>
  scores.filter((each) => each.outcome === outcome).length;
const [passing, counted] = [countOutcome('passes'), scores.filter(isCounted).length];
const untold = scores.filter(({ isTold }) => !isTold).length;
stdout.write(
  `${passing} of ${counted} pass with their patch. Left out: ${countOutcome('sound')} that pass as written, ` +
    `${countOutcome('untested')} with only a gap, and ${countOutcome('incurable')} that no setting cures. ${untold} answers do not tell how the check ends\n`,
);
if (passing < PASSING_SHARE_MIN * counted || untold > 0) process.exitCode = 1;
