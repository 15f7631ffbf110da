/** The answer of one run, which the terminal, Markdown, its report, the playground and `verify` share. */
import type { Answer } from '../analysis/result/answer.ts';
import type { NoteSummary, RunResult } from '../analysis/result/result.ts';
import {
  compareRunsByImpact,
  compareScorecards,
  describeAllRanges,
  describeOtherRuns,
  describeWorstRange,
  findWorstVariation,
  formatColumn,
  isSerious,
  listRiskRanges,
  sortNotes,
  summariseWorst,
} from '../analysis/verdict/index.ts';
import { capitalise, formatCounted } from '../analysis/words/phrases.ts';
import { describeAnswer } from './answer.ts';
import { type Blocks, command, details, field, IN_FULL, only, paragraph } from './blocks.ts';
import type { Inline } from './document.ts';
import { chooseTone } from './tone.ts';
import { describeStages } from './stages.ts';

const WORST_COLUMNS_MAX = 2;

/** What no search for a fix changes: the verdict, its caveats, and why. */
export function describeOutcome({
  answer,
  headline,
  rabbitmq,
  release,
  work,
}: Pick<RunResult, 'answer' | 'headline' | 'rabbitmq' | 'release' | 'work'>): Blocks {
  const tone = answer.lost > 0 ? 'lost' : chooseTone(headline.kind);
  return describeAnswer(
    { ...answer, do_this: null },
    { tone, version: rabbitmq, release, stages: describeStages(work) },
  );
}

/**
 * How the runs with other seeds and fault lengths ended, and the command for one that is worse than this run. The
 * table of the advice has the figures of the worst, so a longer wait alone needs no mention beside it.
 */
export function describeVariations(
  { variations = [], do_this: advice }: Pick<Answer, 'variations' | 'do_this'>,
  opening = '',
): Blocks {
  const [own, ...others] = variations;
  const worst = findWorstVariation(others);
  if (own === undefined || worst === undefined) return null;
  const { scorecard } = worst;
  const { worse } = compareScorecards([own.scorecard], [scorecard]);
  const isNews = compareRunsByImpact(scorecard, own.scorecard) > 0 && worse.length > 0;
  const window = describeWorstRange(variations);
  const outcome = window ?? describeOtherRuns(others);
  const hasTable = (advice?.steps?.rows.length ?? 0) > 1;
  const summary = summariseWorst(scorecard, WORST_COLUMNS_MAX, worse);
  // The line has counted the endings already.
  const ofWorst =
    isNews && !hasTable && !['', formatColumn([scorecard], 'ends')].includes(summary)
      ? `${window === null ? '; worst' : '. Worst run'}: ${summary}`
      : '';
  const isWarning = isSerious(scorecard) && !isSerious(own.scorecard);
  const ranges = listRiskRanges(variations);
  return [
    {
      ...field('Varied', capitalise(`${opening}${outcome}${ofWorst}.`)),
      ...(isWarning && { tone: 'unsure' }),
    },
    ranges.length > 0 && only('full', field('Lengths', describeAllRanges(ranges))),
    isNews && only(IN_FULL, command('Worst', worst.command)),
  ];
}

/** For pages: the lesser effects, and notes on the setup. */
export function describeSidelights({ answer, notes }: Pick<RunResult, 'answer' | 'notes'>): Blocks {
  const { smaller_harms: effects } = answer;
  const { others } = sortNotes(notes);
  return only(
    'page',
    details(
      { title: formatCounted(effects.length, 'other effect'), summary: effects[0] },
      effects.map(paragraph),
    ),
    details(
      { title: `${formatCounted(others.length, 'note')} on the setup`, summary: others[0]?.sentence },
      others.map((note) => paragraph(citeNote(note))),
    ),
  );
}

/** A note with a link to its line in the page's copy of the scenario. */
export function citeNote({ line, sentence }: NoteSummary): Inline {
  return line === undefined ? sentence : [{ text: `Line ${line}`, link: `L${line}` }, `: ${sentence}`];
}
