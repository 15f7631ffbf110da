/** The overview of a report: its first screen, and the parts that are folded below it. */
import { describeExpectations, describeFailure } from '../../sim/core/analysis/words/outcome-words.ts';
import type { RunReport } from '../../sim/core/analysis/answer/index.ts';
import { sortNotes } from '../../sim/core/analysis/verdict/index.ts';
import { omitRecovery } from '../../sim/core/document/advice-steps.ts';
import { describeRunbook } from '../../sim/core/document/recovery.ts';
import { describeLines } from '../../sim/core/document/tried-changes.ts';
import { describeChange, describeChangeInFull } from '../../sim/core/document/advice.ts';
import {
  type Blocks,
  command,
  details,
  figure,
  flatten,
  section,
  selectBlocks,
} from '../../sim/core/document/blocks.ts';
import type { Block } from '../../sim/core/document/document.ts';
import { describeWorseRun } from '../../sim/core/document/first-screen.ts';
import { describeExposedQueues, describeQueuesAtRisk } from '../../sim/core/document/queue-risks.ts';
import {
  citeNote,
  describeOutcome,
  describeSidelights,
  describeVariations,
} from '../../sim/core/document/run-answer.ts';
import { formatCounted, formatNumber } from '../../sim/core/analysis/words/phrases.ts';
import { describeQueueSection } from './queue-table.ts';
import { type Html, html } from '../page/markup.ts';
import { type HtmlScope, renderHtml } from '../page/render-html.ts';

const TYPOS_MAX = 2;

export const OVERVIEW_STYLE = `
.halves{display:grid;grid-template-columns:repeat(auto-fit,minmax(min(100%,26rem),1fr));gap:0 48px;margin-bottom:16px}
.halves>div{grid-area:auto;min-width:0}.halves>div:empty{display:none}.halves .say>.fields:first-child{margin-top:0}
.halves .choices-tried{margin-top:4px}.halves .choices-tried tbody :is(th,td){padding-block:4px}
.halves dd>p.prose{margin:0}.halves .to-copy{margin-bottom:10px}.halves .part{margin:0}.halves h2{font-size:1rem}.halves .replay-part{max-width:720px}
@media (max-width:520px){.halves .chain{clear:left}}
.fold .part{margin:0 0 16px}.fold .part>h2{font-size:1rem}
.fold .choices-tried{margin:0 0 10px;width:auto;min-width:min(100%,40rem)}
`.replaceAll('\n', '');

/**
 * The headline, then the timelines with their explanation, then the rest. `figures` has `replay`, `timelines`, `risk`,
 * `queues`, `metrics`, `cluster`, `commands` and `events`.
 */
export function renderOverview(report: RunReport, isScripted: boolean, figures: HtmlScope['figures']): Html {
  const { do_this: advice } = report.result.answer;
  const headline = render(
    describeFailedExpectations(report),
    describeTypos(report),
    listOutcome(report).filter(isHeadline),
  );
  const lines = describeLines(advice ? omitRecovery(advice).lines : []);
  // "Do this" has already said whatever is no code.
  const toCopy = render(
    section('Lines to copy', { ...lines, items: lines.items.filter(({ isProse }) => !isProse) }),
  );
  return html`<div class="opening say">${headline}</div>
    ${figures?.['timelines']}
    <div class="halves">
      <div class="replay-part">
        ${renderHtml([section('Replay of the run as written', figure('replay'))], { figures })}
      </div>
      <div>${toCopy}</div>
    </div>
    ${renderHtml(flatten(figure('risk'), advice && [describeRunbook(advice.first_step), describeChangeInFull(advice)], describeRest(report, isScripted)), { figures })}`;
}

function render(...blocks: readonly Blocks[]): Html {
  return renderHtml(flatten(blocks), { level: 1, isNested: true });
}

function listOutcome({ result }: RunReport): readonly Block[] {
  return selectBlocks(flatten(describeOutcome(result)), 'page');
}

/** Why it happened, beside what to do. */
export function renderExplanation(report: RunReport): Html {
  const { answer } = report.result;
  const reasons = render(
    listOutcome(report).filter((block) => !isHeadline(block)),
    selectBlocks(flatten(describeWorseRun(answer)), 'brief'),
    describeQueuesAtRisk(report.result),
  );
  const change = render(describeChange(answer), describeExposedQueues(report.result));
  return html`<div class="halves">
    <div class="say">${reasons}</div>
    <div class="say">${change}</div>
  </div>`;
}

function describeRest(report: RunReport, isScripted: boolean): Blocks {
  const { result } = report;
  const { messages, expectations } = result;
  const commands = result.timeline.filter(({ event }) => event === 'operator');
  const failed = commands.filter(({ exit }) => exit !== 0).length;
  const expected = report.expectations.length === 0 ? 'no expectations' : describeExpectations(expectations);
  const counts = `${formatNumber(messages.published)} published, ${formatNumber(messages.delivered_unique)} delivered`;
  return flatten(
    describeQueueSection(result),
    details(
      { title: 'Other runs', summary: 'other seeds and fault lengths' },
      describeVariations(result.answer),
    ),
    describeSidelights(result),
    details({ title: 'All metrics', summary: `${counts}, ${expected}` }, figure('metrics')),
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

/** The verdict and its caveats, as opposed to their explanation. */
function isHeadline(block: Block): boolean {
  return block.kind === 'verdict' || (block.kind === 'field' && block.isCaveat === true);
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

/** Lines of the file that do nothing. A typo is quicker to fix than its effects. */
export function describeTypos({ result }: RunReport): Blocks {
  return sortNotes(result.notes)
    .misspelt.slice(0, TYPOS_MAX)
    .map((note) => ({ kind: 'alert', label: '', text: citeNote(note) }));
}
