/**
 * `npm run bench -- textbook SEED COUNT [--from N]` draws textbook scenarios, applies the advice for each, measures
 * the result, and repeats the runs behind each figure. It exits with 1 if a limit is missed.
 * `--settling` asks for advice again instead of repeating them. `--patches` tests the patches for
 * mirrored queues, which `--program FILE` takes from another build. `--results FILE` adds each score of these three to
 * that file, skips the cases that it has, and sums up all of them.
 */
import process, { argv, stdout } from 'node:process';
import { parseArgs } from 'node:util';
import { StoredScores } from '../shared/stored-scores.ts';
import { prepareForManyRuns } from '../../sim/app/cli/launch/v8-options.ts';
import { drawTextbookCase } from './draw.ts';
import { scoreTextbookAdvice, type TextbookAdviceScore } from './score-advice.ts';
import { judgePatches } from './patches.ts';
import { AdviceAsker, scoreSettling, type SettlingScore, addRealCommands } from './score-settling.ts';
import { type MeasuredScreen, measureScreen } from './screen.ts';

const { values, positionals } = parseArgs({
  args: argv.slice(2),
  allowPositionals: true,
  options: {
    from: { type: 'string', default: '0' },
    settling: { type: 'boolean', default: false },
    patches: { type: 'boolean', default: false },
    program: { type: 'string' },
    results: { type: 'string' },
  },
});
const [seed = 1, count = 100] = positionals.map(Number);
const first = Number(values.from);

const HARMFUL_SHARE_MAX = 0.03;
const CURED_SHARE_MIN = 0.9;
const SETTLED_SHARE_MIN = 0.95;
const SCREEN_LINES = 30;
const SHORT_SHARE_MIN = 0.9;
const ALIKE_SHARE_MIN = 0.9;

function judgeAdvice(): boolean {
  const stored = new StoredScores<
    TextbookAdviceScore &
      Partial<SettlingScore> & {
        readonly name: string;
        readonly simulations: number;
        readonly screen: MeasuredScreen;
      }
  >(values.results);
  for (let index = first; index < first + count; index += 1) {
    const textbook = drawTextbookCase(seed, index);
    if (stored.has(textbook.name)) continue;
    const asker = new AdviceAsker();
    const run = asker.ask(textbook.text);
    const score = {
      simulations: asker.simulations,
      screen: measureScreen(addRealCommands(run)),
      ...scoreTextbookAdvice(textbook, run.result.answer, !values.settling),
      ...(values.settling && scoreSettling(textbook.text, asker, run)),
    };
    stored.add({ name: textbook.name, ...score });
    const marks = [
      ...score.wrong.map((problem) => `[wrong figure] ${problem}`),
      ...score.harmed.map((failure) => `[harmful] with ${failure}`),
      ...(score.ofOtherSeeds ?? []).map((set) => `[other seed] ${set || 'no change'}`),
      ...(score.further ?? []).map((advice) => `[further] ${advice}`),
      ...(score.isCured === null ? [] : [score.isCured ? '[cured]' : '[not cured]']),
    ];
    stdout.write(
      `#${index} ${textbook.fault}: ${[score.set.join(' ') || 'no change', ...marks].join(' ')}\n`,
    );
  }
  const scores = stored.list();
  const countWith = (has: (score: (typeof scores)[number]) => boolean): number => scores.filter(has).length;
  const [wrong, advised] = [
    countWith((each) => each.wrong.length > 0),
    countWith(({ set }) => set.length > 0),
  ];
  const harmful = countWith(({ harmed }) => harmed.length > 0);
  const [cured, curable] = [
    countWith(({ isCured }) => isCured === true),
    countWith(({ isCured }) => isCured !== null),
  ];
  stdout.write(
    `${scores.length} answers, ${values.settling ? 'figures not repeated' : `${wrong} with a wrong figure`}; ${harmful} of ${advised} changes do harm that they do not show; ${cured} of ${curable} curable outcomes are cured\n`,
  );
  const [settled, patched] = [
    countWith(({ further }) => further?.length === 0),
    countWith(({ further }) => Boolean(further)),
  ];
  const [alike, undone] = [
    countWith(({ ofOtherSeeds = [] }) => ofOtherSeeds.length === 0),
    countWith(({ isUndone = false }) => isUndone),
  ];
  const simulations = scores.reduce((sum, score) => sum + score.simulations, 0) / scores.length;
  if (values.settling)
    stdout.write(
      `${settled} of ${patched} patched files get no further advice, ${undone} are undone; ${alike} answers have the same changes for three seeds; ${simulations.toFixed(1)} simulations per answer\n`,
    );
  const [short, wrapped] = [
    countWith(({ screen }) => screen.lines <= SCREEN_LINES),
    countWith(({ screen }) => screen.wraps),
  ];
  stdout.write(`${short} answers have at most ${SCREEN_LINES} lines, and ${wrapped} a wrapped table\n`);
  const fits = wrapped === 0 && short >= SHORT_SHARE_MIN * scores.length;
  const settles =
    undone === 0 && settled >= SETTLED_SHARE_MIN * patched && alike >= ALIKE_SHARE_MIN * scores.length;
  return (
    fits &&
    settles &&
    wrong === 0 &&
    harmful <= HARMFUL_SHARE_MAX * advised &&
    cured >= CURED_SHARE_MIN * curable
  );
}

prepareForManyRuns();
if (values.patches) process.exitCode = judgePatches({ ...values, seed, first, count }) ? 0 : 1;
else if (!judgeAdvice()) process.exitCode = 1;
