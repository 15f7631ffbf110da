/** Turns what nodes and tools answer into the report of a step. */
import { ALREADY_RUNNING } from '../../world/network/fault-target.ts';
import { type StepReport, TOOK_EFFECT, toFailed, toNoEffect } from '../../world/records/step-report.ts';
import type { CommandResult } from '../../rabbitmq/node/operator/results.ts';
import { findCommandPurpose } from '../commands.ts';
import type { CommandLine } from './target.ts';
import { ABRIDGED_COMMANDS } from '../../catalog/versions/cli-commands.ts';

export function toBootReport(node: string, error: string | null): StepReport {
  if (error === null) return TOOK_EFFECT;
  if (error === ALREADY_RUNNING) return toNoEffect(`${node} was already running`);
  return {
    ...toFailed(`${node} could not boot`),
    output: error,
  };
}

export function toCommandReport(line: CommandLine, result: CommandResult): StepReport {
  const { exit, output } = result;
  const fields = { command: line.command, on: line.on, exit, output };
  const isAbridged = exit === 0 && ABRIDGED_COMMANDS.includes(line.words[0]!);
  const shown = isAbridged ? `${output.trimEnd()}\n(The rest of the output is not modelled.)` : output;
  return {
    ...judgeCommand(line, result),
    exitCode: exit,
    output: shown,
    events: [{ event: 'operator', fields }],
  };
}

function judgeCommand({ verb, words }: CommandLine, result: CommandResult): StepReport {
  const { exit, output, error = output, idleReason, rows } = result;
  if (exit !== 0) return toFailed(extractError(error) || `exit code ${exit}`);
  if (idleReason !== undefined) return toNoEffect(idleReason);
  // Commands such as `grow` and `rebalance` list the queues that they have worked on.
  const isEmpty = rows?.rows.length === 0 && findCommandPurpose(verb, words[0]!) === 'change';
  return isEmpty ? toNoEffect('it found no queue to change') : TOOK_EFFECT;
}

/** A tool that cannot reach a node prints a page of general advice, and what it has found comes last. */
function extractError(output: string): string {
  const diagnosis = /\* (.+)\n\s*\* suggestion: (.+)/.exec(output);
  if (diagnosis !== null) return `${diagnosis[1]} (${diagnosis[2]})`;
  return output
    .replace(/^\s*Error(?: \(argument validation\))?:/, '')
    .replace(/Please see diagnostics[^]*/, '')
    .trim()
    .replaceAll(/(?<=\w)\n\n/g, ': ')
    .replaceAll(/\s+/g, ' ')
    .replace(/\.$/, '');
}

const PRECEDENCE = ['failed', 'unfinished', 'took_effect', 'no_effect'] as const;

/** The report of a step from those of its parts. It has no effect only if no part has. */
export function mergeReports(parts: readonly StepReport[]): StepReport {
  const rank = ({ outcome }: StepReport): number => PRECEDENCE.indexOf(outcome);
  return parts.toSorted((a, b) => rank(a) - rank(b))[0] ?? TOOK_EFFECT;
}
