/** Reporters of one command. `default` writes to stdout, too, unless another reporter does. */
import { renderTerminal } from '../../../output/document/terminal/render-terminal.ts';
import { isInvalid } from '../../../commands/test/wording.ts';
import { printScenarioError, ScenarioError } from '../../../scenario/problem.ts';
import { didYouMean } from '../../../scenario/text/suggest.ts';
import { ExitCode, UsageError, pickWorse } from '../../shared/errors.ts';
import type { OpenOutput, OutputFile } from '../../shared/output-file.ts';
import { printOut } from '../print-blocks.ts';
import { type Terminal, wantsColour } from '../terminal.ts';
import {
  type CaseReport,
  type Durations,
  type FileReport,
  type CaseStatus,
  type TestReport,
  writeFileReport,
} from '../../../commands/test/report.ts';
import type { MakeReporter, Reporter } from './reporter.ts';
import { makeClaims } from './reporters/claims.ts';
import { makeDefault } from './reporters/default.ts';
import { makeDot } from './reporters/dot.ts';
import { makeGithub } from './reporters/github.ts';
import { makeJunit } from './reporters/junit.ts';
import { makeTap } from './reporters/tap.ts';

function formatJson(report: TestReport): string {
  return `${JSON.stringify({ ...report, files: report.files.map(writeFileReport) })}\n`;
}

const makers: ReadonlyMap<string, MakeReporter> = new Map<string, MakeReporter>([
  ['default', makeDefault],
  ['claims', makeClaims],
  ['dot', makeDot],
  ['json', ({ write }) => ({ ended: (report) => write(formatJson(report)) })],
  ['junit', makeJunit],
  ['tap', makeTap],
  ['github', makeGithub],
]);

/** Reporters that write a whole document. Nothing else may write to the same stream. */
const documents: ReadonlySet<string> = new Set(['json', 'junit', 'tap']);

/** TAP has no place for a fix, and GitHub only in the summary of its job. */
function showsFixes(name: string, environment: Terminal['environment']): boolean {
  return name === 'github' ? (environment.GITHUB_STEP_SUMMARY ?? '') !== '' : name !== 'tap';
}

export interface WantedReporter {
  readonly name: string;
  readonly file: string | null;
}

/** Returns the reporters that `--reporter` asks for, or the usual ones. Throws UsageError. */
export function readReporters(
  written: readonly string[],
  environment: Terminal['environment'],
): readonly WantedReporter[] {
  const wanted = written.map(parseReporter);
  const onStdout = wanted.filter(({ file }) => file === null).map(({ name }) => name);
  const document = onStdout.find((name) => documents.has(name));
  if (document !== undefined && onStdout.length > 1)
    throw new UsageError(
      `--reporter ${document} needs stdout to itself, but ${onStdout.find((name) => name !== document) ?? document} also writes there`,
      `send one reporter to a file: --reporter ${document}=FILE`,
    );
  if (onStdout.length > 0) return wanted;
  const annotates = environment.GITHUB_ACTIONS === 'true' && !wanted.some(({ name }) => name === 'github');
  const usual = annotates ? ['default', 'github'] : ['default'];
  return [...usual.map((name) => ({ name, file: null })), ...wanted];
}

function parseReporter(written: string): WantedReporter {
  const [, name = '', file = null] = /^([^=]*)(?:=(.*))?$/s.exec(written) ?? [];
  const names = [...makers.keys()];
  if (!makers.has(name))
    throw new UsageError(
      `unknown reporter "${name}"`,
      didYouMean(name, names) ?? `available reporters: ${names.join(', ')}`,
    );
  if (file === '') throw new UsageError(`--reporter ${name}= needs a file name`);
  return { name, file };
}

/** A reporter that writes a file. It gets all cases at the end, so that it can write the file more than once. */
interface FileReporter {
  output: OutputFile;
  readonly name: string;
}

export class Reporters {
  /** True if stdout is a document for a program. Errors of files then go to stderr as well. */
  readonly stdoutIsDocument: boolean;
  /** False if the search for a fix would be in vain. */
  readonly showFixes: boolean;
  private readonly all: Reporter[] = [];
  private readonly files: FileReporter[] = [];
  private readonly streams: OutputFile[] = [];
  private readonly details: boolean;

  /** `inputs` must not be overwritten. Throws OutputError. */
  constructor(
    wanted: readonly WantedReporter[],
    private readonly open: OpenOutput,
    inputs: readonly string[],
    private readonly terminal: Terminal,
    { quiet = false, details }: { readonly quiet?: boolean; readonly details: boolean },
  ) {
    const { environment, paintOut } = terminal;
    this.details = details;
    this.stdoutIsDocument = wanted.some(({ name, file }) => file === null && documents.has(name));
    this.showFixes = wanted.some(({ name }) => showsFixes(name, environment));
    for (const { name, file } of wanted) {
      const output = open(file, 'result', inputs);
      // A pipe and the summary of a GitHub job take their text only once.
      if (output !== null && (output.isStream || name === 'github')) {
        this.all.push(this.createFileReporter({ output, name }));
        this.streams.push(output);
      } else if (output !== null) this.files.push({ output, name });
      else
        this.all.push(
          makers.get(name)!({
            write: (text) => terminal.out(text),
            print: (blocks) => printOut(terminal, blocks, { continues: true, details }),
            paint: paintOut,
            environment,
            quiet,
            details,
          }),
        );
    }
  }

  fileInvalid(file: FileReport): void {
    for (const reporter of this.all) reporter.fileInvalid?.(file);
    this.refuse(new ScenarioError(file.problems));
  }

  /** Prints an error of a file on stderr, unless stdout shows it. */
  refuse(error: ScenarioError): void {
    const { terminal } = this;
    if (this.stdoutIsDocument)
      terminal.err(printScenarioError(error, { colour: wantsColour(terminal.paintErr) }));
  }

  caseEnded(file: string, report: CaseReport, durations: Durations): void {
    for (const reporter of this.all) reporter.caseEnded?.(file, report, durations);
  }

  /** Writes the files before the search for fixes. */
  writeFilesEarly(report: TestReport, durations: Durations): void {
    for (const file of this.files) {
      this.writeFile(file, report, durations);
      file.output = this.open(file.output.path, 'result')!;
    }
  }

  /** Completes all outputs. */
  end(report: TestReport, durations: Durations): ExitCode {
    for (const reporter of this.all) reporter.ended(report, durations);
    for (const file of this.files) this.writeFile(file, report, durations);
    for (const stream of this.streams) stream.commit();
    return chooseExitCode(report);
  }

  private createFileReporter({ output, name }: FileReporter): Reporter {
    const { details } = this;
    return makers.get(name)!({
      write: (text) => output.write(text),
      print: (blocks) => output.write(renderTerminal(blocks, { continues: true, details })),
      paint: (_, text) => text,
      environment: this.terminal.environment,
      quiet: false,
      details,
    });
  }

  private writeFile(written: FileReporter, report: TestReport, durations: Durations): void {
    const reporter = this.createFileReporter(written);
    for (const file of report.files) {
      if (isInvalid(file)) reporter.fileInvalid?.(file);
      for (const each of file.cases) reporter.caseEnded?.(file.file, each, durations);
    }
    reporter.ended(report, durations);
    written.output.commit();
  }
}

const EXIT_CODES: Readonly<Record<CaseStatus, ExitCode>> = {
  defect: ExitCode.defect,
  refused: ExitCode.wrongUse,
  failed: ExitCode.failed,
  unknown: ExitCode.failed,
  skipped: ExitCode.held,
  passed: ExitCode.held,
};

function chooseExitCode({ files, obsolete = [] }: TestReport): ExitCode {
  const codes = files.flatMap(({ cases }) => cases.map(({ status }) => EXIT_CODES[status]));
  if (obsolete.length > 0) codes.push(ExitCode.failed);
  return codes.reduce(pickWorse, files.some(isInvalid) ? ExitCode.wrongUse : ExitCode.held);
}
