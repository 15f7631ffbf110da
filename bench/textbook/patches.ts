/** Follows the README: writes the patch for a mirrored queue, applies it, and checks the result with `survives`. */
import { execFileSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { cpuUsage, stdout } from 'node:process';
import { parse, stringify } from 'yaml';
import { findFix } from '../../sim/app/shared/find-fix.ts';
import { measureScorecard } from '../../sim/analysis/scorecard/scorecard.ts';
import { simulate } from '../../sim/runner/simulate.ts';
import { loadText } from '../../sim/scenario/load.ts';
import { measure } from '../shared/measure-command.ts';
import { openTally } from '../pairs/score.ts';
import { StoredScores } from '../shared/stored-scores.ts';
import { drawMirroredCase, type TextbookCase } from './draw.ts';
import { applyAdvice } from './score-settling.ts';
import { measureScreen } from './screen.ts';

interface PatchOptions {
  readonly seed: number;
  readonly first: number;
  readonly count: number;
  readonly program?: string | undefined;
  readonly results?: string | undefined;
}

interface PatchAnswer {
  readonly cpuSeconds: number;
  /** The first screen, for people to read. */
  readonly answer: string;
  /** The scenario, with the patch if there is one. */
  readonly patched: string;
}

interface PatchScore extends PatchAnswer {
  readonly name: string;
  readonly isPatched: boolean;
  /** Why the patched setup fails `survives`, without its own fault; empty if it passes, or if there is no patch. */
  readonly failures: readonly string[];
  /** Of the runs with unused seeds, with the patch if there is one. */
  readonly lossyRuns: number;
  readonly badEndings: number;
}

const UNUSED_SEEDS = [2_001, 2_002, 2_003, 2_004, 2_005, 2_006];
const EXPECTATION = { survives: 'any_node', accept: 'mnesia_split_brain' };
const FAILING_SHARE_MAX = 1 / 40;

/** Prints each case and the totals. Returns true if nearly all patches survive, and none loses a message. */
export function judgePatches({ seed, first, count, program, results }: PatchOptions): boolean {
  const stored = new StoredScores<PatchScore>(results);
  for (let index = first; index < first + count; index += 1) {
    const textbook = drawMirroredCase(seed, index);
    if (stored.has(textbook.name)) continue;
    const score = scorePatch(
      textbook,
      program === undefined ? askHere(textbook) : askProgram(program, textbook),
    );
    stored.add(score);
    const outcome = score.isPatched ? (score.failures[0] ?? 'survives') : 'no patch';
    stdout.write(
      `#${index} ${textbook.fault}: ${outcome}; ${score.lossyRuns} runs lose messages, ${score.badEndings} end badly\n`,
    );
  }
  const scores = stored.list();
  const patched = scores.filter(({ isPatched }) => isPatched);
  const failing = patched.filter(({ failures }) => failures.length > 0).length;
  const sum = (some: readonly PatchScore[], key: 'lossyRuns' | 'badEndings' | 'cpuSeconds'): number =>
    some.reduce((total, score) => total + score[key], 0);
  const describeRuns = (some: readonly PatchScore[]): string =>
    `of ${UNUSED_SEEDS.length * some.length} runs, ${sum(some, 'lossyRuns')} lose messages and ${sum(some, 'badEndings')} end badly`;
  stdout.write(
    `${patched.length} patches, of which ${failing} fail "survives"; ${describeRuns(patched)}\n` +
      `${scores.length} cases, patched or not; ${describeRuns(scores)}\n` +
      `The answers took ${sum(scores, 'cpuSeconds').toFixed(0)} s of processor time\n`,
  );
  return failing <= FAILING_SHARE_MAX * scores.length && sum(patched, 'lossyRuns') === 0;
}

/** Much cheaper than a process for each case, so its times cannot be compared with those of a program. */
function askHere({ name, text }: TextbookCase): PatchAnswer {
  const began = cpuUsage();
  const scenario = loadText(`${name}.yaml`, text)[0]!;
  const run = findFix(scenario, simulate(scenario));
  const { user, system } = cpuUsage(began);
  const { set = [], kind } = run.result.answer.do_this ?? {};
  const patched = set.length === 0 || kind === 'repair' ? text : applyAdvice(text, set);
  return { cpuSeconds: (user + system) / 1_000_000, answer: measureScreen(run).text, patched };
}

function askProgram(program: string, { name, text }: TextbookCase): PatchAnswer {
  let [answer, patched] = ['', text];
  const onEnd = (folder: string, output: string): void => {
    answer = output;
    if (!existsSync(path.join(folder, 'fix.diff'))) return;
    execFileSync('git', ['apply', 'fix.diff'], { cwd: folder });
    patched = readFileSync(path.join(folder, 'input'), 'utf8');
  };
  const usage = measure(
    path.resolve(program),
    text,
    ['run', 'input', '--patch', 'fix.diff', '--report', 'none'],
    {
      onEnd,
    },
  );
  if (usage === null) throw new Error(`${name} took too long`);
  return { cpuSeconds: usage.cpuSeconds, answer, patched };
}

function scorePatch({ name, text }: TextbookCase, asked: PatchAnswer): PatchScore {
  const { patched } = asked;
  const [scenario] = loadText(`${name}.yaml`, patched);
  const runs = UNUSED_SEEDS.map((seed) => measureScorecard(simulate(scenario!, { seed }).result));
  return {
    name,
    ...asked,
    isPatched: patched !== text,
    failures: patched === text ? [] : checkSurvival(name, patched),
    lossyRuns: runs.filter(({ lost }) => lost > 0).length,
    badEndings: runs.filter(({ ends }) => ends.length > 0).length,
  };
}

/** The scenario's own fault is left out, because a strict check of it would fail on any wait or duplicate. */
function checkSurvival(name: string, text: string): readonly string[] {
  const tally = openTally(
    name,
    stringify({ ...(parse(text) as object), chaos: undefined, expect: EXPECTATION }),
  );
  for (const job of tally.jobs())
    tally.add(job, { kind: 'ended', run: simulate(job.scenario, { seed: job.seed }) });
  const { status, findings } = tally.report();
  return status === 'passed' ? [] : [...findings.map(({ message }) => message), status];
}
