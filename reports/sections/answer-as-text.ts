/** The first screen as the terminal prints it, for a chat or a ticket that shows no pictures. */
import type { RunReport } from '../../sim/output/report-data/format/run-report.ts';
import { describeWorseRun } from '../../sim/output/document/first-screen.ts';
import { describeOutcome } from '../../sim/output/document/run-answer.ts';
import { renderTerminal } from '../../sim/output/document/terminal/render-terminal.ts';
import { describeFailedExpectations } from './answer.ts';

export function formatAnswer(report: RunReport): string {
  const { result, replayCommand } = report;
  const screen = renderTerminal([
    describeFailedExpectations(report),
    describeOutcome(result, describeWorseRun(result.answer)),
  ]);
  return `${screen}\nSimulated by Watership.${replayCommand && ` Rerun: ${replayCommand}`}`;
}
