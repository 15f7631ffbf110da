/**
 * `npm run bench -- answers [FILE...]` runs the answer checker (bench/checker/) on scenario files, by default on all
 * bundled ones. `--draw SEED --count N` takes drawn scenarios instead, and with `--systems` drawn systems. It prints
 * each violation, a count for each class and the commonest sentences, and exits with 1 unless the violations
 * are those in `known-differences.yaml`.
 * `--results FILE` keeps each score with its first screen, and skips the cases that the file has.
 */
import { argv, stdout } from 'node:process';
import { parseArgs } from 'node:util';
import { listFaults } from '../../sim/runs/fault-lengths.ts';
import { groupBy } from '../../sim/kernel/get-or-insert.ts';
import { checkAdvised, checkRun } from '../checker/check.ts';
import { adviseWithCommands } from '../checker/commands.ts';
import { RunRecording } from '../checker/recording.ts';
import type { Violation } from '../checker/violation.ts';
import { type AnswerCase, drawAnswerCases, drawSystemCases, loadAnswerCases } from './cases.ts';
import { failOnNews } from '../shared/known-differences.ts';
import { StoredScores } from '../shared/stored-scores.ts';
import { scoreTextbookAdvice } from '../textbook/score-advice.ts';
import { measureScreen } from '../textbook/screen.ts';

interface AnswerScore {
  readonly name: string;
  /** Null if the run hit a limit. */
  readonly violations: readonly Violation[] | null;
  readonly screen: string;
  /** The run has a fault and an impact, but "Why" does not know whether the fault is its cause. */
  readonly lacksRecord: boolean;
  /** Null unless it is a textbook case that the standard setup cures. */
  readonly isCured: boolean | null;
}

const { values, positionals } = parseArgs({
  args: argv.slice(2),
  allowPositionals: true,
  options: {
    'no-blame': { type: 'boolean', default: false },
    'no-advice': { type: 'boolean', default: false },
    'no-pictures': { type: 'boolean', default: false },
    seed: { type: 'string' },
    draw: { type: 'string' },
    systems: { type: 'boolean', default: false },
    count: { type: 'string', default: '100' },
    from: { type: 'string', default: '0' },
    results: { type: 'string' },
    sentences: { type: 'string', default: '0' },
  },
});

function scoreAnswer({ name, load, textbook }: AnswerCase): AnswerScore {
  const scenario = load();
  const seed = Number(values.seed ?? scenario.seed);
  const recording = new RunRecording(scenario, seed, { forReport: !values['no-pictures'] });
  if (recording.isIncomplete)
    return { name, violations: null, screen: '', lacksRecord: false, isCured: null };
  const hasAdvice = !values['no-advice'];
  const run = hasAdvice ? adviseWithCommands(scenario, recording.run) : recording.run;
  const { answer } = run.result;
  const { text: screen } = measureScreen(run, scenario.source.file);
  return {
    name,
    violations: [
      ...checkRun(recording, { blame: !values['no-blame'] }),
      ...(hasAdvice ? checkAdvised(run.result, recording) : []),
    ],
    screen,
    lacksRecord: listFaults(scenario).length > 0 && answer.chain?.attribution?.cause === 'unknown',
    isCured: textbook && hasAdvice ? scoreTextbookAdvice(textbook, answer, false).isCured : null,
  };
}

/** Without their labels, names and numbers. */
function listSentences({ screen }: AnswerScore): readonly string[] {
  return screen
    .replaceAll(/^(?:Why|Recover|Worse|Do this|Caveats|Next)\b.*/gm, '')
    .split(/\n\n|\n(?= {0,2}\S)|\n {4}(?=[\d:]+  )/)
    .flatMap((block) => block.replaceAll(/\s+/g, ' ').split(/(?<=[^\d]\.|\w\d\.) /))
    .filter((text) => text.trim().endsWith('.'))
    .map((text) => text.replace(/^(?:[\d:]+\.? )?(?=[A-Za-z])/, ''))
    .map((text) =>
      text
        .replaceAll(/"[^"]*"/g, '"X"')
        .replaceAll(/[\w-]*\d(?:[\d,.:]*\d)?/g, 'N')
        .trim(),
    );
}

function printCommonest(texts: readonly string[], most = Infinity): void {
  const groups = [...groupBy(texts, (text) => text)].toSorted((a, b) => b[1].length - a[1].length);
  for (const [text, { length }] of groups.slice(0, most))
    stdout.write(`${String(length).padStart(6)}  ${text}\n`);
}

const cases =
  values.draw === undefined
    ? loadAnswerCases(positionals)
    : (values.systems ? drawSystemCases : drawAnswerCases)(Number(values.draw), Number(values.count));
const stored = new StoredScores<AnswerScore>(values.results);
for (const each of cases.slice(Number(values.from))) {
  if (stored.has(each.name)) continue;
  const score = scoreAnswer(each);
  stored.add(score);
  if (score.violations === null) stdout.write(`${each.name}\n  not checked: the run hit a limit\n`);
  for (const { kind, claim, problem } of score.violations ?? [])
    stdout.write(`${each.name}\n  [${kind}] ${claim}\n    ${problem}\n`);
}

const scores = stored.list().filter(({ violations }) => violations !== null);
const kinds = scores.flatMap(({ violations }) => violations!.map(({ kind }) => kind));
const curable = scores.filter(({ isCured }) => isCured !== null);
const uncured = curable.filter(({ isCured }) => !isCured);
const listNames = (some: readonly AnswerScore[]): string => some.map(({ name }) => `  ${name}\n`).join('');
const unexplained = scores.filter(({ lacksRecord }) => lacksRecord);
printCommonest(scores.flatMap(listSentences), Number(values.sentences));
stdout.write(
  `${unexplained.length} answers do not know whether a fault caused their impact\n${listNames(unexplained)}`,
);
if (curable.length > 0)
  stdout.write(`${uncured.length} of ${curable.length} curable cases are not cured\n${listNames(uncured)}`);
printCommonest(kinds);
stdout.write(`${scores.length} answers checked, ${kinds.length} violations\n`);
failOnNews(
  'answers',
  new Map(
    scores.map(({ name, violations }) => [name, violations!.map(({ kind, claim }) => `[${kind}] ${claim}`)]),
  ),
  {
    isVaried: values.seed !== undefined || values['no-advice'] || values['no-blame'] || values['no-pictures'],
  },
);
