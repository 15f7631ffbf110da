/** Replay command: the command that repeats one run. Every message about a run ends with it. */
import { quoteArgument } from '../scenario/text/quote-argument.ts';
import { formatFlowValue } from '../scenario/text/flow-text.ts';
import type { FieldValue, ScenarioSource } from '../scenario/model.ts';
import { omitOverwritten, type Override } from '../scenario/settings/overrides.ts';
import { toPrintable } from '../text/printable.ts';
import { redactSetOptions } from '../scenario/redaction/scenario-text.ts';

export interface Replayable {
  readonly file: string;
  readonly seed: number;
  /** Cell of the matrix; `{}` without a matrix. */
  readonly matrix: { readonly [path: string]: FieldValue };
  readonly overrides: readonly Override[];
  readonly allowUnmodelled: boolean;
  /** A fault that `survives` adds, such as `kill:mq1`. */
  readonly fault?: string | undefined;
  /** For overrides that may repeat parts of the file: it says which of their headers the run needs. */
  readonly source?: ScenarioSource;
}

/** Returns the command line for a shell in the folder where Watership was started. */
export function formatReplayCommand(replayable: Replayable): string {
  const { file, seed, matrix, overrides, allowUnmodelled, fault } = replayable;
  const words = ['run', file.startsWith('-') && file !== '-' ? `./${file}` : file, '--seed', String(seed)];
  if (fault !== undefined) words.push('--fault', fault);
  // Axes of the matrix are left out here, also those given with `--set`. The next loop sets them.
  for (const [path, value] of omitOverwritten(overrides))
    if (!isAxis(path, matrix)) words.push('--set', `${path}=${value}`);
  // Each axis is narrowed to its value in this cell, so that only this cell runs. The file may lack the axis.
  for (const [path, value] of Object.entries(matrix)) {
    const isGiven = overrides.some(([given]) => given === `matrix.${path}`);
    words.push(
      '--set',
      isGiven ? `matrix.${path}=${formatFlowValue([value])}` : `${path}=${formatFlowValue(value)}`,
    );
  }
  if (allowUnmodelled) words.push('--allow-unmodelled');
  return formatCommandLine(words, replayable.source);
}

/** True if `--set` with this path sets the values of an axis of the matrix. */
function isAxis(path: string, matrix: Replayable['matrix']): boolean {
  return Object.keys(matrix).some((axis) => path === axis || path === `matrix.${axis}`);
}

/**
 * Returns a command line of Watership for a shell. Control characters are written as escapes, because the command
 * is printed to a terminal first. It has no passwords, because it reaches reports and the logs of CI.
 */
export function formatCommandLine(words: readonly string[], source?: ScenarioSource): string {
  return ['npx', 'watership', ...redactSetOptions(words, source)]
    .map((word) => quoteArgument(toPrintable(word)))
    .join(' ');
}
