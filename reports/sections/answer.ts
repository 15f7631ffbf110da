/** The overview of a report: its first screen, and the parts that are folded below it. */
import { describeExpectations, describeFailure } from '../../sim/core/analysis/words/outcome-words.ts';
import type { RunReport } from '../../sim/core/analysis/report-data/format/run-report.ts';
import { sortNotes } from '../../sim/core/analysis/notes/note-texts.ts';
import {
  aside,
  type Blocks,
  command,
  details,
  figure,
  firstScreen,
  flatten,
} from '../../sim/core/document/blocks.ts';
import type { Block } from '../../sim/core/document/document.ts';
import {
  citeNote,
  describeFix,
  describeOutcome,
  describeSidelights,
  describeTrials,
  describeVariations,
} from '../../sim/core/document/run-answer.ts';
import { formatCounted, formatNumber } from '../../sim/core/analysis/words/phrases.ts';
import { describeQueueSection } from './queue-table.ts';

const TYPOS_MAX = 2;

/** Its figures are `key figures`, `replay`, `timelines`, `risk`, `metrics`, `cluster`, `commands` and `events`. */
export function describeOverview(report: RunReport, isScripted: boolean): readonly Block[] {
  const { result } = report;
  const { answer, messages, expectations } = result;
  const commands = result.timeline.filter(({ event }) => event === 'operator');
  const failed = commands.filter(({ exit }) => exit !== 0).length;
  const expected = report.expectations.length === 0 ? 'no expectations' : describeExpectations(expectations);
  const counts = `${formatNumber(messages.published)} published, ${formatNumber(messages.delivered_unique)} delivered`;
  const outcome = flatten(describeOutcome(result));
  return flatten(
    firstScreen(
      figure('key figures'),
      describeFailedExpectations(report),
      describeTypos(report),
      outcome.filter(isHeadline),
      figure('timelines'),
      outcome.filter((block) => !isHeadline(block)),
      describeVariations(answer),
      describeFix(answer.do_this),
      describeTrials(answer),
      aside(figure('replay')),
      figure('risk'),
    ),
    describeQueueSection(result),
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
