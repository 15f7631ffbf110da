/** The scenarios that a baseline has, and that the suite no longer has. */
import { groupBy } from '../../kernel/get-or-insert.ts';
import { formatCell } from '../../runner/plan.ts';
import { maskPasswords } from '../../scenario/redaction/passwords.ts';
import { type BaselineEntry, entryFileExists, locateEntry, toBaselineName } from './baseline-file.ts';
import { type CaseIdentity, findSameCase, toCaseName } from './case-identity.ts';
import type { CaseReport, ObsoleteScenario } from './report.ts';

/** All that a command was asked to test, in any shard. */
export type SuiteFiles = readonly {
  readonly file: string;
  readonly cases: readonly Pick<CaseReport, 'matrix' | 'variant'>[];
}[];

/**
 * Lists the entries whose file no longer exists, and those whose cell is gone from one of `files`. The cells of a file
 * that cannot run are unknown, so none of them is gone.
 */
export function listObsoleteEntries(
  baseline: string,
  entries: readonly BaselineEntry[],
  files: SuiteFiles,
): readonly BaselineEntry[] {
  const tested = files.flatMap(({ file, cases }) =>
    cases.map(({ matrix, variant }): CaseIdentity => ({
      file: toBaselineName(baseline, file),
      cell: formatCell(matrix),
      variant,
    })),
  );
  const [names, byName] = [new Set(tested.map(({ file }) => file)), groupBy(tested, toCaseName)];

  return entries.filter((entry) =>
    names.has(entry.file) ? !findSameCase(byName, entry) : !entryFileExists(baseline, entry),
  );
}

export function toObsoleteScenario(baseline: string, entry: BaselineEntry): ObsoleteScenario {
  return { file: locateEntry(baseline, entry), cell: maskPasswords(entry.cell), baseline };
}

export function nameObsolete({ file, cell }: ObsoleteScenario): string {
  return cell === '' ? file : `${file} [${cell}]`;
}

export function describeObsolete(each: ObsoleteScenario): string {
  return `${nameObsolete(each)} in ${each.baseline} no longer exists: restore it, or use --update`;
}
