/** The warnings of validation, for the commands that show them. */
import type { Scenario } from '../model.ts';
import type { Warning } from '../problem.ts';

/** Each once, although the cells of a matrix share most of them. */
export function listValidationWarnings(scenarios: readonly Scenario[]): readonly Warning[] {
  const all = scenarios.flatMap(({ warnings = [] }) => warnings);
  return [
    ...new Map(
      all.map((each) => [`${each.file}:${each.line}:${each.column} ${each.message}`, each]),
    ).values(),
  ];
}

/** As notes on a check that has passed. The steps on `missedLines` have a note with their outcome instead. */
export function listWarningNotes(
  { warnings = [], source, chaos, expect }: Scenario,
  missedLines: ReadonlySet<number>,
): readonly string[] {
  const acceptsIdle = expect?.allowedGaps?.includes('idle_expectation') === true;
  return warnings
    .filter(({ cannotFail }) => !(cannotFail && acceptsIdle))
    .filter(({ step }) => !chaos.some(({ index, line }) => index === step && missedLines.has(line)))
    .map(({ file, line, message }) => `${file === source.file ? `line ${line}: ` : ''}${message}.`);
}
