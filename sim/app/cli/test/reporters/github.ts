/** Reporter for GitHub Actions: an annotation for each failure, and a summary in `GITHUB_STEP_SUMMARY`. */
import { toPrintable } from '../../../../text/printable.ts';
import { renderMarkdown } from '../../../../output/document/render-markdown.ts';
import { describeJob } from '../../../../commands/test/job-summary.ts';
import { AppendedFile } from '../../../shared/output-file.ts';
import {
  formatCaseTitle,
  formatFinding,
  formatProblem,
  formatExplanationLines,
  listShownFindings,
} from '../../../../commands/test/wording.ts';
import type { CaseReport, FileReport } from '../../../../commands/test/report.ts';
import type { MakeReporter, ReporterContext } from '../reporter.ts';
import path from 'node:path';
import { listAssumedLines } from '../../../../output/words/assumed.ts';
import { formatOpeningLines } from '../../../../commands/test/failure-opening.ts';
import { describeObsolete } from '../../../../commands/test/obsolete-entries.ts';

export const makeGithub: MakeReporter = (context) => {
  const annotations = new Annotations(context.write);
  return {
    fileInvalid: (file) => annotateInvalidFile(annotations, file, context),
    caseEnded: (file, report) => annotateCase(annotations, file, report, context),
    ended: (report) => {
      for (const each of report.obsolete ?? []) {
        const file = toRepositoryPath(each.baseline, context.environment);
        annotations.add('error', {
          ...nowhere,
          file,
          title: 'obsolete',
          message: toPrintable(describeObsolete(each)),
        });
      }
      for (const note of report.notes)
        annotations.add('notice', { ...nowhere, title: 'watership', message: toPrintable(note) });
      annotations.end();
      const summary = context.environment.GITHUB_STEP_SUMMARY ?? '';
      if (summary !== '')
        new AppendedFile(summary).append(renderMarkdown(describeJob(report, context.details), 2));
    },
  };
};

const nowhere = { file: null, line: 1, column: 1 };

function annotateInvalidFile(
  annotations: Annotations,
  { problems }: FileReport,
  context: ReporterContext,
): void {
  for (const each of problems) {
    const { line, column } = each;
    const file = toRepositoryPath(each.file, context.environment);
    annotations.add('error', { file, line, column, title: 'scenario', message: formatProblem(each) });
  }
}

function annotateCase(
  annotations: Annotations,
  of: string,
  report: CaseReport,
  context: ReporterContext,
): void {
  const title = formatCaseTitle(report);
  const file = toRepositoryPath(of, context.environment);
  // The first annotation explains what happened, for readers who do not know the scenario.
  const explanation = formatExplanationLines(report).map(toPrintable);
  // The verdict on the baseline shares an annotation with its metrics: GitHub shows only ten.
  const shown = listShownFindings(report, context.details);
  const [moved, ...furtherMoved] = shown.filter(({ kind }) => kind === 'moved');
  const findings = shown.filter((finding) => !furtherMoved.includes(finding));
  for (const [nth, finding] of findings.entries()) {
    const { line, column } = finding;
    const replay = (nth === 0 && report.story?.replay) || finding.replay;
    const message = [
      ...(nth === 0 ? formatOpeningLines(report).map(toPrintable) : []),
      formatFinding(finding, report),
      ...(finding === moved ? furtherMoved.map((each) => formatFinding(each, report)) : []),
      ...(nth === 0 ? explanation : []),
      ...(replay === null ? [] : [`Rerun: ${replay}`]),
    ].join('\n');
    annotations.add('error', { file, line, column, title, message });
  }
  for (const note of [...listAssumedLines(report), ...report.notes])
    annotations.add('notice', { ...nowhere, file, title, message: toPrintable(note) });
}

/** Returns the path of a file from the root of the repository. GitHub needs this path, wherever the step was run. */
function toRepositoryPath(file: string, environment: ReporterContext['environment']): string {
  const root = environment.GITHUB_WORKSPACE;
  if (root === undefined || root === '') return file;
  const relative = path.relative(root, path.resolve(file));
  return relative.startsWith('..') ? file : relative.replaceAll(path.sep, '/');
}

type AnnotationLevel = 'error' | 'notice';

interface Annotation {
  /** Path from the root of the repository; null if the annotation concerns no file. */
  readonly file: string | null;
  readonly line: number;
  readonly column: number;
  readonly title: string;
  readonly message: string;
}

const KEPT_OF_A_STEP = 10;
/** Most annotations that the tenth one names. The summary of the job has them all. */
const NAMED_MAX = 20;
/** Longest text for each of them. The runner cuts a message after 4096 characters. */
const NAMED_CHARACTERS_MAX = 200;

/** GitHub Actions keeps ten annotations of each level, so the tenth summarizes all the rest. */
class Annotations {
  private readonly written: Record<AnnotationLevel, number> = { error: 0, notice: 0 };
  private readonly held: Record<AnnotationLevel, Annotation[]> = { error: [], notice: [] };

  constructor(private readonly write: (text: string) => void) {}

  add(level: AnnotationLevel, annotation: Annotation): void {
    if (this.written[level] === KEPT_OF_A_STEP - 1) this.held[level].push(annotation);
    else {
      this.written[level] += 1;
      this.write(formatCommand(level, annotation));
    }
  }

  end(): void {
    for (const level of ['error', 'notice'] as const) {
      const [first, ...others] = this.held[level];
      if (first !== undefined)
        this.write(formatCommand(level, others.length === 0 ? first : sum([first, ...others])));
    }
  }
}

/** Sums up several annotations in one, on the line of the first. */
function sum(all: readonly [Annotation, ...Annotation[]]): Annotation {
  const named = all.slice(0, NAMED_MAX).map(({ file, line, title, message }) => {
    const where = file === null ? '' : `${file}:${line} `;
    return `${where}${title}: ${message.split('\n')[0] ?? ''}`.slice(0, NAMED_CHARACTERS_MAX);
  });
  const more = all.length > named.length ? [`and ${all.length - named.length} more`] : [];
  return { ...all[0], title: `${all.length} more`, message: [...named, ...more].join('\n') };
}

function formatCommand(level: AnnotationLevel, { file, line, column, title, message }: Annotation): string {
  const at = file === null ? '' : `file=${escapeProperty(file)},line=${line},col=${column},`;
  return `::${level} ${at}title=${escapeProperty(title)}::${escapeData(message)}\n`;
}

function escapeData(text: string): string {
  return text.replaceAll('%', '%25').replaceAll('\r', '%0D').replaceAll('\n', '%0A');
}

function escapeProperty(text: string): string {
  return escapeData(text).replaceAll(':', '%3A').replaceAll(',', '%2C');
}
