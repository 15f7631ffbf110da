/** Reporter: receives each case in order, and the whole report at the end. */
import type { Blocks } from '../../../output/document/blocks.ts';
import type { Paint } from '../../../output/document/terminal/lines.ts';
import type { CaseReport, Durations, FileReport, TestReport } from '../../../commands/test/report.ts';

export interface Reporter {
  fileInvalid?(file: FileReport): void;
  caseEnded?(file: string, report: CaseReport, durations: Durations): void;
  /** Called last, after all cases. */
  ended(report: TestReport, durations: Durations): void;
}

export interface ReporterContext {
  readonly write: (text: string) => void;
  /** Writes blocks for people. */
  readonly print: (blocks: Blocks) => void;
  /** Colours text for a terminal. In a file, text stays as it is. */
  readonly paint: Paint;
  readonly environment: { readonly [name: string]: string | undefined };
  /** `--quiet`: do not list the cases that passed. */
  readonly quiet: boolean;
  /** `--details`: list every metric that differs from the baseline. */
  readonly details: boolean;
}

export type MakeReporter = (context: ReporterContext) => Reporter;
