/** Takes the picture of a run from its report. */
import type { FixedRunReport, RunReport } from '../../sim/output/report-data/format/run-report.ts';
import { listRemains } from '../../sim/output/document/comparison.ts';
import { shortenNames } from '../data/short-names.ts';
import { describeSetup } from '../sections/bar.ts';
import { listRunFigures } from '../sections/run-metrics.ts';
import { alignRuns } from '../views/align-runs.ts';
import { buildChartData } from '../views/chart-data.ts';
import { frameOpening } from '../views/scene.ts';
import { inlineColours } from './colours.ts';
import { drawRunPicture, type RunPictureWords } from './run-picture.ts';
import { omitRecovery } from '../../sim/output/document/advice-steps.ts';
import { chartFixedRun } from '../sections/run-timelines.ts';
import { describeWorseRun } from '../../sim/output/document/first-screen.ts';
import { type Blocks, flatten, selectBlocks, stripStyles } from '../../sim/output/document/blocks.ts';
import type { Block, TimelineBlock } from '../../sim/output/document/document.ts';
import { describeHeadline, describeReasons } from '../../sim/output/document/run-answer.ts';
import { describeRunNotes } from '../../sim/output/document/run-notes.ts';
import { wordAdvice } from '../../sim/output/fix-text/worded-advice.ts';
import { WITH_FIX } from '../../sim/output/document/steps.ts';

/** `domain` is the part that was removed from the names of nodes. */
export function describePicture(report: RunReport, domain: string, fixed?: RunReport): RunPictureWords {
  const { answer, scenario } = report.result;
  const { label, tone, text, headline = text } = describeHeadline(report.result);
  const { do_this: advice } = answer;
  const open = advice?.step_table ? wordAdvice(advice, advice.step_table).open : listRemains(advice);
  const ofAdvice = [
    advice?.sentence
      ? `Do this: ${advice.kind === 'repair' ? advice.sentence : omitRecovery(advice).sentence}`
      : '',
    open.length === 0 ? '' : `Still open: ${open.join(' ')}`,
    ...(advice?.caveats ?? []),
  ].filter((remark) => remark !== '');
  return {
    label,
    tone,
    headline,
    figures: listRunFigures(report),
    remarks: [...listRemarks(report), ...(fixed ? [] : ofAdvice)],
    ...(fixed && {
      second: {
        title: WITH_FIX,
        figures: listRunFigures(fixed, report),
        remarks: ofAdvice,
      },
    }),
    provenance: `Simulated with Watership ${report.version}: ${scenario}, ${describeSetup(report, domain)}`,
  };
}

/** A line for each problem and caveat, and one for a worse run. */
function listRemarks({ result }: RunReport): readonly string[] {
  const listTopics = (blocks: Blocks) =>
    selectBlocks(flatten(blocks), 'brief').filter((block) => block.kind === 'topic');
  const others = listTopics([describeWorseRun(result.answer, false), describeRunNotes(result)]);
  return [
    ...listTopics(describeReasons(result)).flatMap(({ blocks }) => listSentences(blocks)),
    ...others.flatMap(({ title, blocks }) =>
      listSentences(blocks).map((text, nth) => (nth === 0 ? `${title}: ${text}` : text)),
    ),
  ];
}

function listSentences(blocks: readonly Block[]): readonly string[] {
  return selectBlocks(blocks, 'brief').flatMap((block) => {
    if (block.kind === 'paragraph') return stripStyles(block.text);
    if (block.kind === 'timeline') return formatEvents(block);
    if (block.kind !== 'item') return [];
    const details = listSentences(block.blocks);
    // The block of the chain gets no title, because the picture's headline is its title.
    if (block.blocks.some((each) => each.kind === 'timeline' && each.isPinned)) return details;
    const title = stripStyles(block.text).replace(/\.$/, '');
    return `${title}${details.length > 0 ? ': ' : ''}${details.join(' ')}`.replace(/\.?$/, '.');
  });
}

/** The events as sentences. Those that the picture draws as pins are left out. */
function formatEvents({ events, isPinned, isLengths }: TimelineBlock): readonly string[] {
  if (isLengths) return [`${events.map(({ time, text }) => `${time} ${stripStyles(text)}`).join(', and ')}.`];
  return events.flatMap(({ time, text }) => (isPinned && time !== '' ? [] : stripStyles(text)));
}

/** An SVG file with written colours. */
export function drawPictureFile(run: RunReport, fixed?: FixedRunReport): string {
  const { report, domain } = shortenNames(run);
  const data = buildChartData(report);
  const changed = typeof fixed === 'object' ? chartFixedRun(fixed, data) : undefined;
  const scenes = alignRuns(changed ? [data, changed.data] : [data]).map((each) => frameOpening(each));
  return inlineColours(drawRunPicture(scenes, describePicture(report, domain, changed?.report)));
}
