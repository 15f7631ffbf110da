/**
 * `npm run bench -- baselines SEED COUNT [survives]` edits setups until COUNT edits fail a baseline with each of
 * five seeds. Each must also fail once its setup is joined with an independent one, or the task exits with 1. With
 * `survives`, it checks the grid instead of one fault, and tries only one seed.
 */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import process, { argv, stdout } from 'node:process';
import { type JoinedEdit, tryJoinedEdit } from './baseline.ts';

const STABLE_SEEDS = 5;

const [seed = '1', count = '5', mode] = argv.slice(2);
const trial = mode === 'survives' ? { stableSeeds: 1, survives: true } : { stableSeeds: STABLE_SEEDS };
const failing: JoinedEdit[] = [];
const passing: JoinedEdit[] = [];
const folder = mkdtempSync(path.join(tmpdir(), 'watership-baselines-'));
try {
  for (let index = 0; failing.length < Number(count); index++) {
    const edit = tryJoinedEdit(Number(seed), index, folder, trial);
    if (edit === null) continue;
    const { name, alone, joined } = edit;
    (alone === null ? passing : failing).push(edit);
    if (alone !== null && joined === null) stdout.write(`HIDDEN ${name}. Alone: ${alone}\n`);
    if (alone === null && joined !== null) stdout.write(`ONLY JOINED ${name}. ${joined}\n`);
  }
} finally {
  rmSync(folder, { recursive: true, force: true });
}
const countFailed = (edits: readonly JoinedEdit[]): number =>
  edits.filter(({ joined }) => joined !== null).length;
stdout.write(`Of ${failing.length} edits that fail alone, ${countFailed(failing)} fail when joined.\n`);
stdout.write(
  `Of ${passing.length} edits that pass alone with seed 1, ${countFailed(passing)} fail when joined.\n`,
);
process.exitCode = countFailed(failing) === failing.length ? 0 : 1;
