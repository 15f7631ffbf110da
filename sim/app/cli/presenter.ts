/** The output of every feature: text, `--details`, `--answer`, `--json`, `--report`, `--open` and `--junit`. */
import type { Drawings } from '../../../reports/page/render-page.ts';
import type { SetAnswer, ToolAnswer } from '../../analysis/result/answer.ts';
import type { Blocks } from '../../output/document/blocks.ts';
import type { Document } from '../../output/document/document.ts';
import { renderMarkdown } from '../../output/document/render-markdown.ts';
import type { ParsedArguments } from './command.ts';
import { UsageError } from '../shared/errors.ts';
import { type JunitReport, formatJunitXml } from './junit-xml.ts';
import { type AnswerForm, readAnswerForm, readJobs, readReportFile, readTextOption } from './options.ts';
import { type OutputFile, writeWhole } from '../shared/output-file.ts';
import { printOut } from './print-blocks.ts';
import type { Terminal } from './terminal.ts';
import type { RunResult } from '../../analysis/result/result.ts';
import { publishAnswers } from '../../output/document/json/write-answer.ts';
import { RESULT_FORMAT, writeResult } from '../../output/document/json/write-result.ts';

/** The flags that mean the same in all features. */
export interface OutputOptions {
  readonly json: boolean;
  /** The form of `--answer`; null without it. */
  readonly form: AnswerForm | null;
  /** True if stdout is for people. */
  readonly isText: boolean;
  readonly details: boolean;
  readonly report: string | null;
  readonly open: boolean;
  /** The file of `--junit`; null without it. */
  readonly junit: string | null;
  readonly showsProgress: boolean;
  readonly jobs: number | undefined;
}

/** Throws UsageError. */
export function readOutputOptions(options: ParsedArguments['options']): OutputOptions {
  const json = options.json === true;
  const form = readAnswerForm(options);
  const open = options.open === true;
  const report = open && options.report === undefined ? 'report.html' : readReportFile(options);
  if (open && report === null) throw new UsageError('--open needs a report, but --report is none');
  const isText = !json && form === null;
  return {
    json,
    form,
    isText,
    details: options.details === true,
    report,
    open,
    junit: readTextOption(options, 'junit'),
    showsProgress: isText && options.quiet !== true,
    jobs: readJobs(options) ?? undefined,
  };
}

/** The subject of `--answer json`. */
interface AnswerSheet {
  /** The subject of the answer, such as the name of a scenario. */
  readonly about: string;
  /** A single run has more to say in its headline and caveats than its answer alone. */
  readonly answer: RunResult | SetAnswer | ToolAnswer;
  /** The expectations that failed, in a sentence each. */
  readonly failures?: readonly string[];
}

/** A result in all of its forms. */
export interface Views {
  /** For `--json`. An array is printed as one line per element. */
  readonly data: object;
  readonly document: Document;
  /** Absent if the command has no `--answer`. */
  readonly sheet?: AnswerSheet;
  /** What is left to print of the document, if its beginning was printed while the feature ran. */
  readonly rest?: Blocks;
  /** The charts of its page. They are loaded and drawn only for `--report`. */
  readonly draw?: () => Promise<Drawings>;
  /** For a result that writes its own page, because that takes further runs. */
  readonly page?: () => Promise<string>;
  /** For `--junit`. */
  readonly junit?: () => JunitReport;
  /** Files that no output may replace. */
  readonly inputs?: readonly string[];
}

/** A slow command opens `pageFile` and `junitFile` before its work, to fail early. Throws OutputError. */
export async function present(
  views: Views,
  output: OutputOptions,
  terminal: Terminal,
  pageFile: OutputFile | null = null,
  junitFile: OutputFile | null = null,
): Promise<void> {
  const { report, junit } = output;
  const page = report === null ? undefined : await (views.page?.() ?? drawPage(views));
  const save = (name: string, content: string, opened: OutputFile | null): void => {
    if (opened === null) writeWhole(name, 'result', content, views.inputs);
    opened?.write(content);
    opened?.commit();
  };
  if (report !== null && page !== undefined) save(report, page, pageFile);
  if (junit !== null && views.junit !== undefined) save(junit, formatJunitXml(views.junit()), junitFile);
  print(views, output, terminal);
  if (output.open && report !== null && page !== undefined) {
    const { openPage } = await import('./open-page.ts');
    await openPage(report, terminal);
  }
}

async function drawPage({ document, draw }: Views): Promise<string> {
  const { renderPage } = await import('../../../reports/page/render-page.ts');
  return renderPage(document, await draw?.());
}

/** The part of `present` that goes to stdout, for a feature with a stream of results. */
export function print(
  { data, document, sheet, rest }: Views,
  { json, form, details }: Pick<OutputOptions, 'json' | 'form' | 'details'>,
  terminal: Terminal,
): void {
  if (json) for (const line of [data].flat()) terminal.out(`${JSON.stringify(publishAnswers(line))}\n`);
  else if (form === 'markdown') terminal.out(renderMarkdown(document));
  else if (form === 'json' && sheet !== undefined) {
    const { about, answer: subject, failures = [] } = sheet;
    const { headline, answer } =
      'trace_hash' in subject ? writeResult(subject) : publishAnswers({ answer: subject });
    const short = { format: RESULT_FORMAT, about, headline, answer, failures, command: document.rerun };
    terminal.out(`${JSON.stringify(short)}\n`);
  } else printOut(terminal, rest ?? document.blocks, { details, continues: rest !== undefined });
}
