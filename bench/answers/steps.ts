/**
 * `npm run bench -- steps SEED COUNT` draws incidents, and repeats each figure in the two tables of their advice. It
 * exits with 1 if one is wrong.
 *
 *     --results FILE  add each score to this file, skip the incidents that it has, and sum up all of them
 *     --from N        begin with incident N
 */
import process, { argv, stdout } from 'node:process';
import { parseArgs } from 'node:util';
import { prepareForManyRuns } from '../../sim/app/cli/launch/v8-options.ts';
import { describeChange } from '../../sim/core/document/advice.ts';
import { renderTerminal } from '../../sim/core/document/terminal/render-terminal.ts';
import { simulate } from '../../sim/core/engine/simulate.ts';
import { loadText } from '../../sim/core/scenario/load.ts';
import { checkSteps } from '../checker/check-steps.ts';
import { adviseWithCommands, createCommandRunner } from '../checker/commands.ts';
import { drawIncident } from '../laws/incidents/draw.ts';
import { StoredScores } from '../shared/stored-scores.ts';

interface StepsScore {
  readonly name: string;
  readonly steps: number;
  readonly problems: readonly string[];
  /** For people to read. */
  readonly advice: string;
}

function scoreSteps(name: string, text: string): StepsScore {
  const scenario = loadText(`${name}.yaml`, text)[0]!;
  const options = { onlyPrevention: true };
  const { answer } = adviseWithCommands(scenario, simulate(scenario), options).result;
  const rows = answer.do_this?.step_table?.rows ?? [];
  const problems = checkSteps(answer, createCommandRunner(scenario)).map((each) =>
    Object.values(each).join(': '),
  );
  return { name, steps: rows.length, problems, advice: renderTerminal(describeChange(answer)) };
}

const { values, positionals } = parseArgs({
  args: argv.slice(2),
  allowPositionals: true,
  options: {
    from: { type: 'string', default: '0' },
    results: { type: 'string' },
  },
});
const [seed = Number.NaN, count = Number.NaN] = positionals.map(Number);
const from = Number(values.from);
if (![seed, count, from].every(Number.isSafeInteger) || count < 1) {
  process.stderr.write('usage: npm run bench -- steps SEED COUNT [--from N] [--results FILE]\n');
  process.exit(2);
}

prepareForManyRuns();
const stored = new StoredScores<StepsScore>(values.results);
for (let index = from; index < from + count; index += 1) {
  const { name, text } = drawIncident(seed, index);
  if (stored.has(name)) continue;
  const score = scoreSteps(name, text);
  stored.add(score);
  for (const problem of score.problems) stdout.write(`${name}: ${problem}\n`);
}
const scores = stored.list();
const advised = scores.filter(({ steps }) => steps > 0);
const steps = advised.reduce((sum, score) => sum + score.steps, 0);
const wrong = scores.filter(({ problems }) => problems.length > 0).length;
stdout.write(
  `${scores.length} incidents, ${advised.length} with a change, ${steps} steps; ${wrong} with a problem\n`,
);
if (wrong > 0) process.exitCode = 1;
