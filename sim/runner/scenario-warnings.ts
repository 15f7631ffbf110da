/** The warnings about a scenario file that need no run. */
import type { Scenario } from '../scenario/model.ts';
import type { Warning } from '../scenario/problem.ts';
import { listHeapWarnings, listLimitWarnings } from '../output/notes/size-warnings.ts';
import { findUsualHeapShortage } from '../engine/heap-check.ts';
import { listValidationWarnings } from '../scenario/warnings/list-warnings.ts';
import { collectWarnings } from '../output/notes/file-warnings.ts';

/** Likely mistakes in the scenarios of one file, and then the limits that their runs will reach. */
export function listScenarioWarnings(scenarios: readonly Scenario[]): readonly Warning[] {
  const mistakes = [...listValidationWarnings(scenarios), ...collectWarnings(scenarios)].toSorted(
    (a, b) => a.line - b.line || a.column - b.column,
  );
  return [
    ...mistakes,
    ...listLimitWarnings(scenarios),
    ...listHeapWarnings(findUsualHeapShortage(scenarios)),
  ];
}
