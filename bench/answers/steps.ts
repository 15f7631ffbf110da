/**
 * `npm run bench -- steps SEED COUNT` draws incidents and systems in turn, and repeats each figure of their advice. It
 * exits with 1 if one is wrong, if the terminal, the JSON and the page differ in their problems, or if the screen
 * hides a step of the patch or a substantial cost.
 *
 *     --results FILE  add each score to this file, skip the incidents that it has, and sum up all of them
 *     --from N        begin with incident N
 *     --screen-only   check only the screen, which repeats two runs of each answer instead of all
 */
import process, { argv, stdout } from 'node:process';
import { parseArgs } from 'node:util';
import { prepareForManyRuns } from '../../sim/app/cli/launch/v8-options.ts';
import { describeWorseRun } from '../../sim/output/document/first-screen.ts';
import { describeOutcome } from '../../sim/output/document/run-answer.ts';
import { renderTerminal } from '../../sim/output/document/terminal/render-terminal.ts';
import { simulate } from '../../sim/runner/simulate.ts';
import { loadText } from '../../sim/scenario/load.ts';
import { checkListedProblems } from '../checker/check-listed-problems.ts';
import { checkShownAdvice } from '../checker/check-shown-advice.ts';
import { checkSteps } from '../checker/check-steps.ts';
import { adviseWithCommands, createCommandRunner } from '../checker/commands.ts';
import { drawIncident } from '../laws/incidents/draw.ts';
import { StoredScores } from '../shared/stored-scores.ts';
import { type AnswerCase, drawSystemCases } from './cases.ts';

interface StepsScore {
  readonly name: string;
  readonly steps: number;
  readonly problems: readonly string[];
  /** For people to read. */
  readonly screen: string;
}

function scoreSteps({ name, load }: AnswerCase): StepsScore {
  const scenario = load();
  const options = { onlyPrevention: true, goal: 'damage' } as const;
  const { result } = adviseWithCommands(scenario, simulate(scenario), options);
  const { answer } = result;
  const rows = answer.do_this?.step_table?.rows ?? [];
  const screen = renderTerminal(describeOutcome(result, describeWorseRun(answer)));
  const run = createCommandRunner(scenario);
  const problems = [
    ...(values['screen-only'] ? [] : checkSteps(answer, run)),
    ...checkListedProblems(result),
    ...checkShownAdvice(result, screen, run),
  ].map((each) => Object.values(each).join(': '));
  return { name, steps: rows.length, problems, screen };
}

function drawCase(seed: number, index: number): AnswerCase {
  if (index % 2 === 1) return drawSystemCases(1_000 * seed + index, 1)[0]!;
  const { name, text } = drawIncident(seed, index);
  return { name, load: () => loadText(`${name}.yaml`, text)[0]! };
}

const { values, positionals } = parseArgs({
  args: argv.slice(2),
  allowPositionals: true,
  options: {
    from: { type: 'string', default: '0' },
    results: { type: 'string' },
    'screen-only': { type: 'boolean', default: false },
  },
});
const [seed = Number.NaN, count = Number.NaN] = positionals.map(Number);
const from = Number(values.from);
if (![seed, count, from].every(Number.isSafeInteger) || count < 1) {
  process.stderr.write(
    'usage: npm run bench -- steps SEED COUNT [--from N] [--results FILE] [--screen-only]\n',
  );
  process.exit(2);
}

prepareForManyRuns();
const stored = new StoredScores<StepsScore>(values.results);
for (let index = from; index < from + count; index += 1) {
  const each = drawCase(seed, index);
  const { name } = each;
  if (stored.has(name)) continue;
  const score = scoreSteps(each);
  stored.add(score);
  for (const problem of score.problems) stdout.write(`${name}: ${problem}\n`);
}
const scores = stored.list();
const advised = scores.filter(({ steps }) => steps > 0);
const steps = advised.reduce((sum, score) => sum + score.steps, 0);
const wrong = scores.filter(({ problems }) => problems.length > 0).length;
stdout.write(
  `${scores.length} answers, ${advised.length} with a change, ${steps} steps; ${wrong} with a problem\n`,
);
if (wrong > 0) process.exitCode = 1;
