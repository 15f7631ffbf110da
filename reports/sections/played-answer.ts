/**
 * The answer of a run in the playground: the same sentences and table as on the first screen of a report. Each change
 * of the table has a button that tries it here.
 */
import { describeFailure } from '../../sim/output/words/outcome-words.ts';
import type { RunReport } from '../../sim/output/report-data/format/run-report.ts';
import type { Problem } from '../../sim/scenario/problem.ts';
import { describeLines } from '../../sim/output/document/tried-changes.ts';
import { describeVerdict } from '../../sim/output/document/answer.ts';
import { type Blocks, bullets, details, flatten, paragraph, tint } from '../../sim/output/document/blocks.ts';
import {
  describeConclusion,
  describeReasons,
  describeSidelights,
} from '../../sim/output/document/run-answer.ts';
import { type Html, html } from '../page/markup.ts';
import { renderHtml, renderInline } from '../page/render-html.ts';
import { describeFailedExpectations } from './answer.ts';
import { formatCounted } from '../../sim/text/phrases.ts';
import { describeWorseRun } from '../../sim/output/document/first-screen.ts';

/** What the reader's edits mean for the expectations. */
export interface PlayedEdit {
  /** True if the expectations were written for another experiment. */
  readonly isChanged: boolean;
  /** The expectations that the edits have made invalid, which the run has left out. */
  readonly outdated?: readonly Pick<Problem, 'line' | 'message'>[];
}

export interface PlayedAnswer extends PlayedEdit {
  readonly report: RunReport;
  /** True if remedies were searched for. */
  readonly isTried: boolean;
}

/** The headline, for the line that stays in sight while the reader changes the experiment. */
export function renderPlayedHeadline({ result: { answer } }: RunReport): Html {
  const { headline = '' } = describeVerdict(answer);
  return html`<h1><span class="sentence">${renderInline(headline)}</span></h1>`;
}

/** Why it happened, and what to do. */
export function renderPlayedReasons({ report, isChanged, outdated = [], isTried }: PlayedAnswer): Html {
  const { answer, notes } = report.result;
  // The command of a worse run would not have the reader's changes.
  const worse = describeWorseRun(answer, false);
  const render = (...blocks: readonly Blocks[]): Html => renderHtml(flatten(blocks), { triesChanges: true });
  return html`<div class="say">
      ${render(describeReasons(report.result), !isTried && describeConclusion(report.result))}
      ${isTried && html`<div data-tried>${render(worse, describeConclusion(report.result))}</div>`}
    </div>
    <div class="also">
      ${render(isTried && describeLines(answer.do_this?.lines), describeSidelights({ answer, notes }))}
      ${
        report.expectations.length + outdated.length > 0 &&
        html`<div class="expected">
          ${render(isChanged || outdated.length > 0 ? describeOlderExpectations(report, outdated) : describeExpectations(report))}
        </div>`
      }
    </div>`;
}

function describeExpectations(report: RunReport): Blocks {
  const passed = `${formatCounted(report.expectations.length, 'expectation')} passed.`;
  return describeFailedExpectations(report) || paragraph([tint('muted', passed)]);
}

/** Neutral in tone, since the person who changed the experiment may want another outcome. */
function describeOlderExpectations(
  { expectations }: RunReport,
  outdated: NonNullable<PlayedEdit['outdated']>,
): Blocks {
  const broken = [
    ...expectations
      .filter(({ held }) => !held)
      .map((each) => ({ line: each.line, text: describeFailure(each) })),
    ...outdated.map(({ line, message }) => ({
      line,
      text: `Line ${line} can no longer be checked: ${message}.`,
    })),
  ].toSorted((a, b) => a.line - b.line);
  const all = formatCounted(expectations.length + outdated.length, 'expectation');
  if (broken.length === 0)
    return paragraph([
      tint('muted', `The file's ${all} still ${expectations.length === 1 ? 'passes' : 'pass'}.`),
    ]);
  return details(
    { title: `This change breaks ${broken.length} of the file's ${all}` },
    bullets(broken.map(({ line, text }) => [{ text, link: `L${line}` }])),
  );
}
