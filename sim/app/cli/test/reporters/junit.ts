/** The JUnit reporter: each file is a suite, and each matrix cell a test case. */
import type {
  CaseReport,
  Durations,
  FileReport,
  ObsoleteScenario,
} from '../../../../commands/test/report.ts';
import { type JunitCase, type JunitProblem, type JunitSuite, formatJunitXml } from '../../junit-xml.ts';
import {
  formatCaseTitle,
  formatFinding,
  isInvalid,
  formatCaseComment,
  hasOnlyGaps,
  listReplays,
  showFindings,
  formatProblem,
  formatExplanationLines,
} from '../../../../commands/test/wording.ts';
import type { MakeReporter } from '../reporter.ts';
import { listAssumedLines } from '../../../../output/words/assumed.ts';
import { formatOpeningLines } from '../../../../commands/test/failure-opening.ts';
import { describeObsolete, nameObsolete } from '../../../../commands/test/obsolete-entries.ts';

export const makeJunit: MakeReporter = ({ write, details }) => ({
  ended: ({ files, notes, obsolete = [] }, durations) =>
    write(
      formatJunitXml({
        name: 'watership',
        comments: notes,
        suites: [
          ...files.map((file) => toJunitSuite(showFindings(file, details), durations)),
          ...obsolete.map(toObsoleteSuite),
        ],
      }),
    ),
});

function toJunitSuite(report: FileReport, durations: Durations): JunitSuite {
  const { file } = report;
  if (isInvalid(report)) return { name: file, seconds: 0, cases: [toInvalidFileCase(report)] };
  const cases = report.cases.map((each) => toJunitCase(file, each, durations));
  // A merged report has no durations.
  const times = cases.flatMap(({ seconds }) => seconds ?? []);
  return {
    name: file,
    cases,
    seconds: times.length === 0 ? undefined : times.reduce((sum, each) => sum + each),
  };
}

function toObsoleteSuite(each: ObsoleteScenario): JunitSuite {
  const name = nameObsolete(each);
  const problem = { kind: 'failure', type: 'obsolete', message: describeObsolete(each) } as const;
  return { name, seconds: 0, cases: [{ name, classname: toClassName(each.file), problem }] };
}

/** Drops the extension, because Jenkins treats everything before the last dot as a package name. */
function toClassName(file: string): string {
  return file.replace(/\.ya?ml$/i, '');
}

function toInvalidFileCase({ file, problems }: FileReport): JunitCase {
  const lines = problems.map((each) => `${each.file}:${each.line}:${each.column}: ${formatProblem(each)}`);
  const message = problems[0] === undefined ? '' : formatProblem(problems[0]);
  return {
    name: file,
    classname: toClassName(file),
    problem: { kind: 'error', message, type: 'scenario', lines },
  };
}

function toJunitCase(file: string, report: CaseReport, durations: Durations): JunitCase {
  const ms = durations.of(file, report);
  const comment = formatCaseComment(report);
  return {
    name: formatCaseTitle(report),
    classname: toClassName(file),
    seconds: ms === null ? undefined : ms / 1_000,
    problem: toJunitProblem(file, report),
    output: [
      ...listAssumedLines(report),
      ...(comment === '' ? [] : [comment]),
      ...report.notes.map((note) => `note: ${note}`),
    ],
  };
}

function toJunitProblem(file: string, report: CaseReport): JunitProblem | undefined {
  const { status, findings, story: summary } = report;
  if (status === 'passed') return undefined;
  if (status === 'skipped') return { kind: 'skipped' };
  const first = findings.find(({ replay }) => replay === summary?.replay) ?? findings[0];
  const rest = findings.length > 1 ? ` (and ${findings.length - 1} more)` : '';
  const finding = first === undefined ? [] : [formatFinding(first, report) + rest];
  const located = findings.map(
    (each) => `${file}:${each.line}:${each.column}: ${formatFinding(each, report)}`,
  );
  const opening = formatOpeningLines(report);
  // Many readers see only the message and do not know the scenario, so it starts with what happened.
  const explanation = formatExplanationLines(report);
  const headline = summary === null || hasOnlyGaps(report) ? [] : explanation.slice(0, 1);
  return {
    kind: status === 'failed' || status === 'unknown' ? 'failure' : 'error',
    message: [...opening.slice(0, 1), ...headline, ...finding].join(' ') || status,
    type: first?.kind ?? status,
    lines: [
      ...opening,
      ...(headline.length === 0 ? [...located, ...explanation] : [...explanation, ...located]),
      // GitLab shows only this text of a failed case, and not its output.
      ...listReplays(report).map((replay) => `Rerun: ${replay}`),
    ],
  };
}
