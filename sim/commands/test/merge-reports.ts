/** Merges the test reports of several shards into one. */
import { UsageError } from '../../inputs/usage-error.ts';
import type { CaseReport, FileReport, TestReport } from './report.ts';
import { nameObsolete } from './obsolete-entries.ts';

interface NamedReport {
  readonly from: string;
  readonly report: TestReport;
}

/** Merges shards of one run, or different files. Throws UsageError if a shard is missing, since it may have failed. */
export function mergeReports(named: readonly NamedReport[]): TestReport {
  const version = requireOneVersion(named);
  const partial = named.find(({ report }) => report.interrupted);
  if (partial !== undefined)
    throw new UsageError(`the tests of ${partial.from} were interrupted`, 'run them again');
  const areShards = checkShards(named);
  const files = new Map<string, FileReport>();
  let before = 0;
  for (const { from, report } of named) {
    for (const file of report.files) {
      const known = files.get(file.file);
      const nth = before + file.nth;
      files.set(file.file, known === undefined ? { ...file, nth } : joinReports(known, file, from));
    }
    // Shards number their files alike. The files of other results are numbered one after another.
    if (!areShards) before += 1 + Math.max(-1, ...report.files.map(({ nth }) => nth));
  }
  const reports = named.map(({ report }) => report);

  const obsolete = new Map(
    reports.flatMap((report) => report.obsolete ?? []).map((each) => [nameObsolete(each), each]),
  );
  return {
    watership_test: 2,
    version,
    shard: null,

    ...(reports.some(({ filtered }) => filtered) && { filtered: true }),
    files: [...files.values()].toSorted((a, b) => a.nth - b.nth),
    notes: [...new Set(named.flatMap(({ report }) => report.notes))],
    ...(obsolete.size > 0 && { obsolete: [...obsolete.values()] }),
  };
}

function requireOneVersion(named: readonly NamedReport[]): string {
  const [first, ...others] = named;
  if (first === undefined) throw new UsageError('FILE is missing');
  const other = others.find(({ report }) => report.version !== first.report.version);
  if (other === undefined) return first.report.version;
  throw new UsageError(
    `${first.from} was written by Watership ${first.report.version}, but ${other.from} by ${other.report.version}`,
    'only results of the same version can be merged',
  );
}

/** True if these are the shards of one run. Throws UsageError if a shard is missing or given twice. */
function checkShards(named: readonly NamedReport[]): boolean {
  const [first] = named;
  const of = first?.report.shard?.of ?? null;
  const seen = new Map<number, string>();
  for (const { from, report } of named) {
    if ((report.shard?.of ?? null) !== of)
      throw new UsageError(`${from} and ${first?.from ?? from} are not shards of the same test run`);
    if (report.shard === null) continue;
    const { index } = report.shard;
    const duplicate = seen.get(index);
    if (duplicate !== undefined)
      throw new UsageError(`${duplicate} and ${from} are both shard ${index} of ${of ?? index}`);
    seen.set(index, from);
  }
  if (of === null) return false;
  for (let index = 1; index <= of; index++)
    if (!seen.has(index))
      throw new UsageError(`shard ${index} of ${of} is missing`, 'check whether its CI job wrote a result');
  return true;
}

function joinReports(known: FileReport, more: FileReport, from: string): FileReport {
  const cases: CaseReport[] = [...known.cases];
  for (const each of more.cases) {
    if (cases.some(({ nth }) => nth === each.nth))
      throw new UsageError(`${from} repeats results for ${more.file} that are already in another file`);
    cases.push(each);
  }
  const problems = known.problems.length > 0 ? known.problems : more.problems;
  return { ...known, problems, cases: cases.toSorted((a, b) => a.nth - b.nth) };
}
