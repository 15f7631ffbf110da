/** What `verify` checks: a file or loaded scenarios, with the command that reruns them. */
import path from 'node:path';
import process from 'node:process';
import { fileURLToPath } from 'node:url';
import { isDeepStrictEqual } from 'node:util';
import { toPrintable } from '../../text/printable.ts';
import { quoteShellWord } from '../../scenario/text/shell-words.ts';
import { toOverrides } from '../../fixes/edits/change.ts';
import { describeArgument, isObject } from '../../inputs/check-arguments.ts';
import { UsageError } from '../../inputs/usage-error.ts';
import { readScenarioYaml } from '../../scenario/spelling/normalise.ts';
import { listHandlerModules } from '../../scenario/files/handler-modules.ts';
import { isScenario } from '../../scenario/is-scenario.ts';
import { loadFile, loadText } from '../../scenario/load.ts';
import type { Scenario } from '../../scenario/model.ts';
import { tryReadOrdinaryFile } from '../../scenario/files/ordinary-file.ts';
import type { Override } from '../../scenario/settings/overrides.ts';
import { redactScenarioText } from '../../scenario/redaction/scenario-text.ts';

/** The path of a scenario file, one loaded scenario, or several. */
export type ScenarioInput = string | URL | Scenario | readonly Scenario[];

interface SubjectOverrides {
  readonly overrides: readonly Override[];
  readonly allowUnmodelled: boolean;
}

/** One scenario, or one cell of a matrix. */
export interface VerifiedScenario {
  readonly scenario: Scenario;
  /** The file for commands; `-` if the scenario has none. */
  readonly file: string;
  /** Precedes a command to feed it a scenario without a file; otherwise empty. */
  readonly pipe: string;
}

const FILE_BYTES_MAX = 16_000_000;

/** Throws UsageError and ScenarioError. The result is never empty. */
export function readSubject(subject: ScenarioInput, changes: SubjectOverrides): readonly VerifiedScenario[] {
  if (typeof subject === 'string' || subject instanceof URL) {
    const file =
      path.relative(process.cwd(), subject instanceof URL ? fileURLToPath(subject) : subject) || '.';
    return loadFile(file, changes).map((scenario) => ({ scenario, file, pipe: '' }));
  }
  const scenarios: readonly unknown[] = Array.isArray(subject) && subject.length > 0 ? subject : [subject];
  return scenarios.flatMap((each) => {
    if (isScenario(each)) return reload(each, changes);
    const hint = isObject(each) && 'nodes' in each ? ': pass it to defineScenario first' : '';
    throw new UsageError(`expected a scenario or the path of its file, not ${describeArgument(each)}${hint}`);
  });
}

/** Reads a scenario again from its source, because overrides, fixes and commands all work on the text. */
function reload(given: Scenario, changes: SubjectOverrides): readonly VerifiedScenario[] {
  const { file, text, overrides = [], allowUnmodelled = false } = given.source;
  const handlers = listHandlerModules(given);
  const cells = loadText(file, text, { overrides, allowUnmodelled, handlers });
  if (!cells.some((cell) => isDeepStrictEqual(cell, given)))
    throw new UsageError(
      `scenario "${given.name}" was changed after it was loaded, so no command could rerun it: use the option "set"`,
    );
  const pipe = hasText(file, text)
    ? ''
    : `printf %s ${quoteShellWord(toPrintable(toRedactedJson(file, text)))} | `;
  return loadText(file, text, {
    overrides: [...toOverrides({ overrides, matrix: given.matrix }), ...changes.overrides],
    allowUnmodelled: allowUnmodelled || changes.allowUnmodelled,
    handlers,
  }).map((scenario) => ({ scenario, file: pipe === '' ? file : '-', pipe }));
}

function hasText(file: string, text: string): boolean {
  return tryReadOrdinaryFile(file, FILE_BYTES_MAX).text === text;
}

/** The command ends up in the logs of CI. Simulated clients always authenticate, so it needs no password. */
function toRedactedJson(file: string, text: string): string {
  return JSON.stringify(readScenarioYaml(file, redactScenarioText(text)));
}
