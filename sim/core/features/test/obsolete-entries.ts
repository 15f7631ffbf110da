/** The scenarios that a baseline has, and that the suite no longer has. */
import { groupBy } from '../../../model/kernel/get-or-insert.ts';
import { formatCounted } from '../../output/words/phrases.ts';
import { formatCell } from '../../experiments/plan.ts';
import { maskPasswords } from '../../scenario/redaction/passwords.ts';
import {
  type BaselineEntry,
  createFolderTest,
  entryFileExists,
  locateEntry,
  toBaselineName,
} from './baseline-file.ts';
import { type CaseIdentity, findSameCase, toCaseName } from './case-identity.ts';
import type { CaseReport, ObsoleteScenario, TestReport } from './report.ts';

/** All that a command was asked to test, in any shard. */
export interface SuiteScope {
  /**
   * Every scenario below these folders is among `files`, so an entry there without a file is obsolete. Elsewhere, a
   * missing file may just not have been named.
   */
  readonly folders: readonly string[];
  readonly files: readonly {
    readonly file: string;
    readonly cases: readonly Pick<CaseReport, 'matrix' | 'variant'>[];
  }[];
}

const NAMED_MAX = 5;

/**
 * Lists the entries whose scenario or matrix cell is gone. The entries of a file that cannot run are not listed,
 * because its cases are unknown.
 */
export function listObsoleteEntries(
  baseline: string,
  entries: readonly BaselineEntry[],
  { folders, files }: SuiteScope,
): readonly BaselineEntry[] {
  const tested = files.flatMap(({ file, cases }) =>
    cases.map(({ matrix, variant }): CaseIdentity => ({
      file: toBaselineName(baseline, file),
      cell: formatCell(matrix),
      variant,
    })),
  );
  const [names, byName] = [new Set(tested.map(({ file }) => file)), groupBy(tested, toCaseName)];
  const isTested = createFolderTest(baseline, folders);
  return entries.filter((entry) =>
    names.has(entry.file)
      ? !findSameCase(byName, entry)
      : isTested(entry) && !entryFileExists(baseline, entry),
  );
}

export function toObsoleteScenario(baseline: string, entry: BaselineEntry, fails: boolean): ObsoleteScenario {
  return { file: locateEntry(baseline, entry), cell: maskPasswords(entry.cell), baseline, fails };
}

export function nameObsolete({ file, cell }: ObsoleteScenario): string {
  return cell === '' ? file : `${file} [${cell}]`;
}

export function describeObsolete(each: ObsoleteScenario): string {
  return `${nameObsolete(each)} in ${each.baseline} no longer exists: restore it, or use --update`;
}

/** A note for each obsolete scenario, up to `NAMED_MAX`. Those that fail the tests are reported as failures instead. */
export function noteObsolete(all: readonly ObsoleteScenario[]): readonly string[] {
  const notes = all.filter(({ fails }) => !fails).map(describeObsolete);
  const rest = notes.length - NAMED_MAX;
  return rest <= 0
    ? notes
    : [
        ...notes.slice(0, NAMED_MAX),
        `and ${formatCounted(rest, 'more scenario is', 'more scenarios are')} obsolete`,
      ];
}

export function listFailedObsolete({
  obsolete = [],
}: Pick<TestReport, 'obsolete'>): readonly ObsoleteScenario[] {
  return obsolete.filter(({ fails }) => fails);
}
