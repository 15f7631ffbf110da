/** Repeats each row of "Do this", and leaves each step out. It shares no comparison with the search. */
import { isDeepStrictEqual } from 'node:util';
import type { AdviceStep, StepMeasure, StepRun } from '../../sim/core/analysis/result/advice-steps.ts';
import type { Answer } from '../../sim/core/analysis/result/answer.ts';
import type { RunResult } from '../../sim/core/analysis/result/result.ts';
import { listOtherMetrics } from './check-acceptance.ts';
import { readMetric } from './check-claims.ts';
import { type CommandRunner, readFlag } from './commands.ts';
import type { Violation } from './violation.ts';

export function checkSteps({ do_this: advice }: Answer, runCommand: CommandRunner): readonly Violation[] {
  if (!advice?.set?.length || advice.kind === 'repair') return [];
  const { step_table: table, set, sentence } = advice;
  if (table === undefined || !isDeepStrictEqual(table.rows.at(-1)?.set, set))
    return [{ kind: 'step: not the patch', claim: sentence, problem: 'the last row has other changes' }];
  const { as_written: asWritten, rows } = table;
  const isWrong = (run: StepRun | undefined): boolean =>
    run !== undefined && !isDeepStrictEqual(runCommand(run.command).scorecard, run.scorecard);
  return rows.flatMap((row) => {
    const { run, needed_in: need, instruction: claim } = row;
    const problems = {
      'wrong figure': [asWritten, run, need?.before, need?.after].find(isWrong)?.command,
      'another run': run && !adds(asWritten, run, row.set) ? run.command : undefined,
      'not left out': need && !leavesOut(row, rows) ? need.before.command : undefined,
      'gains nothing':
        need && !isBetter(runCommand(need.before.command), runCommand(need.after.command), need.measure)
          ? need.before.command
          : undefined,
    };
    return Object.entries(problems).flatMap(([kind, problem]) =>
      problem === undefined ? [] : { kind: `step: ${kind}`, claim, problem },
    );
  });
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

function leavesOut({ needed_in: need, changes }: AdviceStep, rows: readonly AdviceStep[]): boolean {
  const given = listPaths(readFlag(need!.after.command, '--set'));
  return (
    adds(need!.before, need!.after, changes) &&
    listPaths(rows.at(-1)!.set).every((path) => given.includes(path))
  );
}

function isBetter(before: RunResult, after: RunResult, measure: StepMeasure): boolean {
  if (measure === 'expectations') return after.failures.length < before.failures.length;
  if (measure === 'ends') return before.scorecard.ends.some((end) => !after.scorecard.ends.includes(end));
  if (measure !== 'other_metric')
    return readMetric(after.scorecard, measure) < readMetric(before.scorecard, measure);
  return listOtherMetrics(after).some((metric, nth) => metric < listOtherMetrics(before)[nth]!);
}
