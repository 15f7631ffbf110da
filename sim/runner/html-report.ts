/** The report of a run as the text of one HTML file. */
import type { ReportForm } from '../../reports/write-report.ts';
import type { ScenarioRun } from '../output/scenario-run.ts';

/**
 * Draws the report of a run that was made with `forReport`. The report shows `replayCommand` as the command that
 * repeats the run. A `static` report has no script. Throws RangeError if the run was made without `forReport`.
 */
export async function renderHtmlReport(
  run: ScenarioRun,
  replayCommand = '',
  form: ReportForm = 'scripted',
): Promise<string> {
  if (typeof run.report !== 'function')
    throw new RangeError('this run has no report data: simulate it with forReport: true');
  // The renderer is loaded here, so that only callers who want a report wait for it.
  const { renderReport } = await import('../../reports/write-report.ts');
  return renderReport(run.report(replayCommand), form, run.reportFixed?.(), run.reportRecovered?.());
}
