/** Reporter for TAP version 14: a test point for each case, with failures in its YAML block as JSON strings. */
import type { Place } from '../../../../scenario/problem.ts';
import { toPrintable } from '../../../../text/printable.ts';
import {
  formatCaseTitle,
  formatFinding,
  isInvalid,
  formatCaseComment,
  hasOnlyGaps,
  showFindings,
  formatProblem,
} from '../../../../commands/test/wording.ts';
import type { CaseReport, FileReport, TestReport } from '../../../../commands/test/report.ts';
import type { MakeReporter } from '../reporter.ts';
import { listAssumedLines } from '../../../../output/words/assumed.ts';
import { describeObsolete, nameObsolete } from '../../../../commands/test/obsolete-entries.ts';

export const makeTap: MakeReporter = ({ write, details }) => ({
  ended: (report) =>
    write(formatTap({ ...report, files: report.files.map((file) => showFindings(file, details)) })),
});

function formatTap({ files, notes, obsolete = [] }: TestReport): string {
  const points = files.flatMap((file) =>
    (isInvalid(file) ? [null] : file.cases).map((each) => ({ file, each })),
  );
  const lines = points.map(({ file, each }, index) =>
    each === null ? formatInvalidFilePoint(file, index + 1) : formatCasePoint(file.file, each, index + 1),
  );
  for (const each of obsolete) {
    const block = formatBlock(Object.entries({ message: describeObsolete(each), severity: 'fail' }));
    lines.push(
      [`not ok ${lines.length + 1} - ${escapeDescription(nameObsolete(each))}`, ...block].join('\n'),
    );
  }
  const plan = lines.length === 0 ? '1..0 # SKIP nothing to test' : `1..${lines.length}`;
  return `${['TAP version 14', plan, ...lines, ...notes.map((note) => `# ${toPrintable(note)}`)].join('\n')}\n`;
}

function formatInvalidFilePoint({ file, problems }: FileReport, nth: number): string {
  const [first] = problems;
  const said = problems.map((each) => `${each.line}:${each.column}: ${formatProblem(each)}`);
  const lines = formatBlock([
    ['message', said.join('\n')],
    ['severity', 'error'],
    ...(first === undefined ? [] : listPlaceFields(first.file, first)),
  ]);
  return [`not ok ${nth} - ${escapeDescription(file)}`, ...lines].join('\n');
}

function formatCasePoint(file: string, report: CaseReport, nth: number): string {
  const { status, findings, notes, accept } = report;
  const answer = hasOnlyGaps(report) ? undefined : report.story?.answer;
  const name = escapeDescription(`${file} > ${formatCaseTitle(report)}`);
  const comments = [...listAssumedLines(report), formatCaseComment(report), ...notes]
    .filter((note) => note !== '')
    .map((note) => `# ${toPrintable(note)}`);
  if (status === 'skipped') return `ok ${nth} - ${name} # SKIP after --bail`;
  if (status === 'passed') return [`ok ${nth} - ${name}`, ...comments].join('\n');
  const [first] = findings;
  const replay = first?.replay ?? null;
  const said = findings.map((each) => `${each.line}:${each.column}: ${formatFinding(each, report)}`);
  const lines = formatBlock([
    ['message', said.join('\n')],
    ['severity', status === 'failed' || status === 'unknown' ? 'fail' : 'error'],
    ...(first === undefined ? [] : listPlaceFields(file, first)),
    ...(answer === undefined ? [] : [['story', answer.headline.sentence] as const]),
    ...(answer?.why ? [['why', answer.why] as const] : []),
    ...(accept === undefined ? [] : [['accept', accept] as const]),
    ...(replay === null ? [] : [['replay', replay] as const]),
  ]);
  return [`not ok ${nth} - ${name}`, ...lines, ...comments].join('\n');
}

type TapField = readonly [name: string, value: string | number];

function listPlaceFields(
  file: string,
  { line, column }: Pick<Place, 'line' | 'column'>,
): readonly TapField[] {
  return Object.entries({ file, line, column });
}

function formatBlock(fields: readonly TapField[]): readonly string[] {
  return ['  ---', ...fields.map(([key, value]) => `  ${key}: ${JSON.stringify(value)}`), '  ...'];
}

/** Escapes a description for TAP, where it ends at ` #`. So `#` and backslashes are escaped. */
function escapeDescription(text: string): string {
  return toPrintable(text).replaceAll('\\', '\\\\').replaceAll('#', '\\#');
}
