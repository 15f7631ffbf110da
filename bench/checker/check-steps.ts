/** Repeats each row of "Do this", and each of its other runs. It shares no comparison with the search. */
import { isDeepStrictEqual } from 'node:util';
import type { StepRun } from '../../sim/analysis/result/advice-steps.ts';
import type { RunAnswer } from '../../sim/analysis/result/answer.ts';
import type { OtherRuns } from '../../sim/analysis/result/other-runs.ts';
import { readMetric } from './check-claims.ts';
import { checkEffects } from './check-effects.ts';
import { type CommandRunner, readFlag } from './commands.ts';
import { largest, type Violation } from './violation.ts';

export function checkSteps(answer: RunAnswer, runCommand: CommandRunner): readonly Violation[] {
  return [...checkRuns(answer, runCommand), ...checkEffects(answer, runCommand)];
}

function checkRuns({ do_this: advice }: RunAnswer, runCommand: CommandRunner): readonly Violation[] {
  if (!advice?.set?.length || advice.kind === 'repair') return [];
  const { step_table: table, set, sentence } = advice;
  if (table === undefined || !isDeepStrictEqual(table.rows.at(-1)?.set, set))
    return [{ kind: 'step: not the patch', claim: sentence, problem: 'the last row has other changes' }];
  const { as_written: asWritten, rows } = table;
  const isWrong = (run: StepRun | undefined): boolean =>
    run !== undefined && !isDeepStrictEqual(runCommand(run.command).scorecard, run.scorecard);
  const ofRows = rows.flatMap(({ run, set: changes, instruction: claim }) => {
    const problems = {
      'wrong figure': [asWritten, run].find(isWrong)?.command,
      'another run': run && !adds(asWritten, run, changes) ? run.command : undefined,
    };
    return Object.entries(problems).flatMap(([kind, problem]) =>
      problem === undefined ? [] : { kind: `step: ${kind}`, claim, problem },
    );
  });
  return [...ofRows, ...(advice.other_runs ? checkOtherRuns(advice.other_runs, set, runCommand) : [])];
}

/** Counts the table again, from runs of its commands. A run on a sample of the queues has no command. */
function checkOtherRuns(
  { runs, rows }: OtherRuns,
  set: readonly string[],
  runCommand: CommandRunner,
): readonly Violation[] {
  if (runs.some(({ after }) => after.command === '')) return [];
  const unpatched = runs.filter(
    ({ after }) =>
      !listPaths(set).every((path) => listPaths(readFlag(after.command, '--set')).includes(path)),
  );
  const wrong = (['before', 'after'] as const).flatMap((side) => {
    const cards = runs.map((run) => runCommand(run[side].command).scorecard);
    return rows.flatMap(({ label, columns, [side]: { value } }) => {
      const metric = columns.includes('outage')
        ? largest(cards.map((card) => readMetric(card, 'outage')))
        : cards.filter((card) => columns.some((column) => readMetric(card, column) > 0)).length;
      const problem = `${side}: its commands show ${metric}, and not ${value}`;
      return metric === (value ?? Infinity)
        ? []
        : { kind: 'other runs: wrong figure', claim: label, problem };
    });
  });
  return [
    ...unpatched.map(({ fault, after }) => ({
      kind: 'other runs: not the patch',
      claim: fault,
      problem: after.command,
    })),
    ...wrong,
  ];
}

/** A change of a matrix axis is written as a matrix with one value. */
function listPaths(changes: readonly string[]): readonly string[] {
  return changes.map((change) => change.replace(/^matrix\./, '').split('=')[0]!);
}

/** True if the runs have the same seed, and differ in none but these settings. */
function adds(before: StepRun, after: StepRun, changes: readonly string[]): boolean {
  const [from, to] = [readFlag(before.command, '--set'), readFlag(after.command, '--set')];
  const differing = [...from, ...to].filter((change) => from.includes(change) !== to.includes(change));
  return (
    isDeepStrictEqual(readFlag(before.command, '--seed'), readFlag(after.command, '--seed')) &&
    differing.length > 0 &&
    listPaths(differing).every((path) => listPaths(changes).includes(path))
  );
}
