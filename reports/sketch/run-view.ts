/**
 * What a selected cell shows of its run: the headline, the timelines and "Why". The program and a page's worker draw
 * it.
 */
import type { RunReport } from '../../sim/output/report-data/format/run-report.ts';
import { type RunSketch, drawSketch } from './sketch.ts';
import { renderHtml } from '../page/render-html.ts';
import { flatten, paragraph } from '../../sim/output/document/blocks.ts';
import { describeVerdict } from '../../sim/output/document/answer.ts';
import { shortenNames } from '../data/short-names.ts';
import { html } from '../page/markup.ts';
import { describeReasons, describeSidelights } from '../../sim/output/document/run-answer.ts';
import { describeRunNotes } from '../../sim/output/document/run-notes.ts';
import { alignRuns } from '../views/align-runs.ts';
import { renderTimelinesFigure } from '../sections/timelines.ts';

export interface RunView {
  readonly sketch: RunSketch;
  /** HTML. */
  readonly markup: string;
}

export function drawRunView(run: RunReport): RunView {
  const sketch = drawSketch(run);
  const { result } = shortenNames(run).report;
  const { text, headline = text } = describeVerdict(result.answer);
  const reasons = describeReasons(result);
  const markup = html`${renderHtml([paragraph([{ text: headline, style: 'strong' }])])}
    ${renderTimelinesFigure(alignRuns([sketch.timeline])[0]!)}
    <div class="say">
      ${renderHtml(flatten(reasons, describeRunNotes(result), describeSidelights(result)), { isNested: true })}
    </div>`;
  return { sketch, markup: markup.text };
}

export const RUN_PANEL_STYLE = `
.run-panel{min-width:0;margin:0 0 14px;padding:10px 12px;border:1px solid var(--hairline);border-radius:8px;overflow-wrap:anywhere}
.run-panel h2{margin:0 0 2px;font-size:14px;font-weight:400;letter-spacing:0;color:var(--muted)}
.run-note{margin:2px 0 8px;padding:3px 8px;border-left:3px solid var(--hairline);background:var(--sunken);font-size:14px}
.run-panel .prose{margin:0 0 8px}.run-panel .topic{margin:10px 0;font-size:15px}.run-panel .command{font-size:12px}
`.replaceAll('\n', '');
