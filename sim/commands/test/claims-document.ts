/** A scenario file as a claim: its description, and what each of its cells expected and observed. */
import { type Blocks, column, group, item, table, tint } from '../../output/document/blocks.ts';
import type { Inline, TextSpan } from '../../output/document/document.ts';
import { nameConfigurations, isStructured } from '../../output/words/configuration-names.ts';
import { toPrintable } from '../../text/printable.ts';
import type { CaseReport, ReportedCheck } from './report.ts';
import { isGood, statuses, summariseCase } from './wording.ts';

const CHECK_REMARKS = {
  passed: null,
  accepted: tint('unsure', '~ accepted'),
  failed: tint('bad', '✗ failed'),
  undecided: tint('unsure', '? undecided'),
};

/** `cases` are the cells of the file. */
export function describeClaim(file: string, cases: readonly CaseReport[]): Blocks {
  const { heading, names } = nameCells(cases);
  const rows = cases.flatMap((report, nth) =>
    listRows(report).map((cells, row) => [
      ...(heading === null ? [] : [row === 0 ? names[nth]! : '']),
      ...cells,
    ]),
  );
  const columns = [
    ...(heading === null ? [] : [column('text', heading)]),
    column('prose', 'expected'),
    column('prose', 'observed'),
  ];
  const { description, scenario } = cases[0]!;
  const claim = toPrintable(description ?? scenario);
  return group({ ...item([claim, ' ', tint('muted', file)], table(columns, rows)), mark: markClaim(cases) });
}

function markClaim(cases: readonly CaseReport[]): TextSpan {
  const bad = cases.find((report) => !isGood(report));
  if (bad !== undefined) return tint('bad', statuses[bad.status].mark);
  const isSkipped = cases.some(({ status }) => status === 'skipped');
  return isSkipped ? tint('muted', statuses.skipped.mark) : tint('good', statuses.passed.mark);
}

/** If one setting varies, its key is the heading above its values. The heading is null without a matrix. */
function nameCells(cases: readonly CaseReport[]): { heading: string | null; names: readonly string[] } {
  const cells = cases.map(({ matrix }) => matrix);
  const [path, ...others] = Object.keys(cells[0]!);
  if (path === undefined) return { heading: null, names: [] };
  const values = cells.map((cell) => cell[path] ?? null);
  if (others.length > 0 || values.some(isStructured))
    return { heading: '', names: nameConfigurations(cells).map(toPrintable) };
  const key = path.split('.').findLast((step) => !/^\d+$/.test(step)) ?? path;
  return { heading: toPrintable(key), names: values.map((value) => toPrintable(String(value))) };
}

/** The checks that apply by default are listed only if they fail, or if the file spells out none. */
function listRows(report: CaseReport): readonly (readonly Inline[])[] {
  const { checks = [], survival } = report;
  const telling = checks.filter(({ line, result }) => line !== undefined || result !== 'passed');
  const rows = (telling.length > 0 ? telling : checks).map(describeCheckRow);
  // A case can also fail by its further runs, its baseline or a limit.
  const isExplained = isGood(report)
    ? survival === undefined
    : checks.some(({ result }) => result === 'failed');
  if (rows.length > 0 && isExplained) return rows;
  const summary = summariseCase(report) || statuses[report.status].words;
  return [...rows, ['all runs pass', [isGood(report) ? summary : tint('bad', summary)]]];
}

function describeCheckRow({ expected, observed, result }: ReportedCheck): readonly Inline[] {
  const remark = CHECK_REMARKS[result];
  return [toPrintable(expected), [toPrintable(observed), ...(remark === null ? [] : [' ', remark])]];
}
