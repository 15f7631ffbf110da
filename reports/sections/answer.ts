/** The overview of a report: its first screen, and the parts that are folded below it. */
import { describeExpectations, describeFailure } from '../../sim/output/words/outcome-words.ts';
import type { RunReport } from '../../sim/output/report-data/format/run-report.ts';
import type { Advice } from '../../sim/analysis/result/answer.ts';
import { omitRecovery } from '../../sim/output/document/advice-steps.ts';
import { describeRunbook } from '../../sim/output/document/recovery.ts';
import { describeLines } from '../../sim/output/document/tried-changes.ts';
import { describeChangeInFull } from '../../sim/output/document/advice.ts';
import { type Blocks, command, details, figure, flatten } from '../../sim/output/document/blocks.ts';
import { describeWorseRun } from '../../sim/output/document/first-screen.ts';
import {
  describeHeadline,
  describeConclusion,
  describeReasons,
  describeSidelights,
  describeVariations,
} from '../../sim/output/document/run-answer.ts';
import { formatCounted, formatNumber } from '../../sim/text/phrases.ts';
import { describeQueueSection } from './queue-table.ts';
import { type Html, html } from '../page/markup.ts';
import { type HtmlScope, renderHtml } from '../page/render-html.ts';
import { describeInBrief } from './in-brief.ts';

export const OVERVIEW_STYLE = `
.halves{display:grid;grid-template-columns:repeat(auto-fit,minmax(min(100%,26rem),1fr));gap:0 48px;margin-bottom:16px}
.halves>div{grid-area:auto;min-width:0}.halves>div:empty{display:none}.halves .topic:first-child{margin-top:0}
@media (max-width:520px){.opening .chain{clear:left}}
`.replaceAll('\n', '');

/**
 * The headline, the service graph, the timelines with their explanation, and the folds. `figures` has `services`,
 * `timelines`, `risk`, `queues`, `cluster`, `commands` and `events`.
 */
export function renderOverview(report: RunReport, isScripted: boolean, figures: HtmlScope['figures']): Html {
  const { answer } = report.result;
  const folds = flatten(
    answer.do_this && describeHowToApply(answer.do_this),
    details(
      { title: 'Other runs', summary: 'other seeds and fault lengths' },
      !answer.do_this?.other_runs && describeVariations(answer),
      Boolean(figures?.['risk']) && figure('risk'),
    ),
    describeRest(report, isScripted),
  );
  return html`<div class="opening say">
      ${render(describeFailedExpectations(report), describeHeadline(report.result), describeInBrief(answer))}
    </div>
    ${figures?.['services']} ${figures?.['timelines']} ${renderHtml(folds, { figures })}`;
}

function render(...blocks: readonly Blocks[]): Html {
  return renderHtml(flatten(blocks), { level: 1, isNested: true });
}

/** Why it happened, beside what to do. */
export function renderExplanation({ result }: RunReport): Html {
  return html`<div class="halves">
    <div class="say">${render(describeReasons(result), describeWorseRun(result.answer))}</div>
    <div class="say">${render(describeConclusion(result))}</div>
  </div>`;
}

function describeHowToApply(whole: Advice): Blocks {
  // The other runs have their picture.
  const { other_runs: _, ...advice } = whole;
  const lines = describeLines(omitRecovery(advice).lines);
  return [
    describeRunbook(advice.first_step),
    describeChangeInFull(advice),
    // "Do this" has already said whatever is no code.
    details(
      { title: 'Lines to copy', summary: 'for a real cluster and its clients' },
      { ...lines, items: lines.items.filter(({ isProse }) => !isProse) },
    ),
  ];
}

function describeRest(report: RunReport, isScripted: boolean): Blocks {
  const { result } = report;
  const commands = result.timeline.filter(({ event }) => event === 'operator');
  const failed = commands.filter(({ exit }) => exit !== 0).length;
  return flatten(
    describeQueueSection(result),
    describeSidelights(result),
    details(
      { title: 'Final cluster state', summary: 'nodes and queues at the end of the run' },
      figure('cluster'),
    ),
    commands.length > 0 &&
      details(
        {
          id: 'commands',
          title: 'Command output',
          summary:
            formatCounted(commands.length, 'command') +
            (failed > 0 ? `, ${formatNumber(failed)} failed` : ''),
        },
        figure('commands'),
      ),
    !isScripted &&
      details({ title: 'All events', summary: 'of the cluster and its clients' }, figure('events')),
    details(
      { id: 'replay', title: 'Rerun', summary: 'the same seed reproduces this run exactly' },
      command('Rerun', report.replayCommand),
    ),
  );
}

/** These count deliveries, so they would seem to contradict the overview, which counts what was processed. */
export function renderMetricsFold({ result, expectations }: RunReport, metrics: Html): Html {
  const summary = expectations.length === 0 ? 'no expectations' : describeExpectations(result.expectations);
  const fold = details({ title: 'All metrics', summary }, figure('metrics'));
  return html`<section data-views="life">${renderHtml(flatten(fold), { figures: { metrics } })}</section>`;
}

export function describeFailedExpectations({ result, expectations }: RunReport): Blocks {
  const failed = result.verdict === 'unknown' ? [] : expectations.filter(({ held }) => !held);
  const [first] = failed;
  return (
    first && {
      kind: 'alert',
      label: failed.length === 1 ? 'An expectation failed.' : `${failed.length} expectations failed.`,
      text: [{ text: describeFailure(first), link: `L${first.line}` }],
    }
  );
}
