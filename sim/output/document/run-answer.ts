/** The answer of one run, which the terminal, Markdown, its report, the playground and `verify` share. */
import type { RunAnswer } from '../../analysis/result/answer.ts';
import type { NoteSummary, RunResult } from '../../analysis/result/result.ts';
import { compareSeverity, isSerious } from '../../analysis/scorecard/run-order.ts';
import { compareScorecards } from '../../analysis/scorecard/compare-scorecards.ts';
import { capitalise, formatCounted } from '../../text/phrases.ts';
import { describeChange, listAdviceCaveats } from './advice.ts';
import { describeVerdict } from './answer.ts';
import { type Blocks, details, IN_FULL, item, only, paragraph, remark, titledCommand } from './blocks.ts';
import type { Inline, VerdictBlock } from './document.ts';
import { describeWhy } from './why.ts';
import { isSystem } from '../../analysis/result/service-tree.ts';
import { chooseTone } from './tone.ts';
import { describeRunNotes, listLimits } from './run-notes.ts';
import type { WhyBlock } from '../words/why-blocks.ts';
import { listNewConditions } from '../words/final-state.ts';
import { findPublisherWords } from '../words/vocabulary.ts';
import {
  describeOtherRuns,
  findWorstVariation,
  formatColumn,
  summariseWorst,
} from '../scorecard/scorecard-words.ts';
import { describeWorstRange } from '../scorecard/risk-ranges.ts';
import { compareSummaries } from '../../analysis/result/problem-summary.ts';
import { omitRecovery } from './advice-steps.ts';

const WORST_COLUMNS_MAX = 2;

/** The whole answer for a run. `worse` is the topic about a worse run, if the caller shows one. */
export function describeOutcome(result: RunResult, worse: Blocks = null): Blocks {
  return [describeIncident(result), worse, describeConclusion(result)];
}

interface IncidentView {
  /** Goes before the headline, to tell the run from others. */
  readonly name?: string;
  readonly omitsLanes?: boolean;
  /** Leaves out the sentence that stands in for a causal chain, if the run has none. */
  readonly omitsUntraced?: boolean | undefined;
}

/** The part of the answer that does not depend on the search for a fix: the headline, the timeline and "Why". */
export function describeIncident(result: RunResult, view: IncidentView = {}): Blocks {
  return [describeWhatHappened(result, view), describeReasons(result, view)];
}

/** The headline and the timeline, which no rerun changes. */
export function describeWhatHappened(result: RunResult, { name, omitsLanes }: IncidentView = {}): Blocks {
  const { answer, services } = result;
  const lanes = omitsLanes ? undefined : result.lanes;
  const verdict = describeHeadline(result);
  const text = name === undefined ? verdict.text : `[${name}] ${verdict.text}`;
  return [
    { ...verdict, text: (lanes && answer.statements[0]?.beside_lanes) ?? text },
    lanes && { kind: 'lanes', lanes, services },
  ];
}

/** "Why", which ends with what else is wrong at the end of the run. */
export function describeReasons(
  result: RunResult,
  { omitsUntraced }: Pick<IncidentView, 'omitsUntraced'> = {},
): Blocks {
  const append = (blocks: readonly WhyBlock[]): Blocks => {
    const stated = blocks.flatMap(({ problems, titles }) => (titles.length > 0 ? problems : []));
    const conditions = listNewConditions(result, stated).map(({ text }) => text);
    return conditions.length > 0 && item(`At the end: ${conditions.join(' ')}`);
  };
  const options = { words: findPublisherWords(result), isSystem: isSystem(result.services), append };
  return describeWhy({ ...result.answer, ...(omitsUntraced && { why: '' }) }, options);
}

/** The advice, and then the caveats of the run and of the advice. `omitsRecovery` leaves only the part for next time. */
export function describeConclusion(result: RunResult, { omitsRecovery = false } = {}): Blocks {
  const { do_this: whole } = result.answer;
  const advice = whole && omitsRecovery ? omitRecovery(whole) : whole;
  return [
    describeChange({ do_this: advice }, { omitsCaveats: true }),
    describeRunNotes(result, { ofAdvice: listAdviceCaveats(advice) }),
  ];
}

export function describeHeadline({ answer, headline }: Pick<RunResult, 'answer' | 'headline'>): VerdictBlock {
  const problem = answer.lead?.summary ?? headline.problem;
  return describeVerdict(
    answer,
    compareSummaries(problem, headline.problem) === 0 && answer.tone === 'lost'
      ? 'lost'
      : chooseTone(problem),
  );
}

/**
 * How the runs with other seeds and fault lengths ended, and the command for one that is worse than this run. The
 * table of the advice has the figures of the worst, so a longer wait alone needs no mention beside it.
 */
export function describeVariations({
  variations = [],
  do_this: advice,
}: Pick<RunAnswer, 'variations' | 'do_this'>): Blocks {
  const [own, ...others] = variations;
  const worst = findWorstVariation(others);
  if (own === undefined || worst === undefined) return null;
  const { scorecard } = worst;
  const { worse } = compareScorecards([own.scorecard], [scorecard]);
  const isNews = compareSeverity(scorecard, own.scorecard) > 0 && worse.length > 0;
  const window = describeWorstRange(variations);
  const outcome = window ?? describeOtherRuns(others);
  const hasTable = advice?.step_table !== undefined;
  const summary = summariseWorst(scorecard, WORST_COLUMNS_MAX, worse);
  // The line has counted the endings already.
  const ofWorst =
    isNews && !hasTable && !['', formatColumn([scorecard], 'ends')].includes(summary)
      ? `${window === null ? '; worst' : '. Worst run'}: ${summary}`
      : '';
  const isWarning = isSerious(scorecard) && !isSerious(own.scorecard);
  return [
    {
      ...remark('Other runs', capitalise(`${outcome}${ofWorst}.`)),
      ...(isWarning && { tone: 'unsure' }),
    },
    isNews && only(IN_FULL, titledCommand('Worst', worst.command)),
  ];
}

/** For pages: the notes on the setup, and the limits of the model. */
export function describeSidelights({ answer, notes }: Pick<RunResult, 'answer' | 'notes'>): Blocks {
  const all = [
    ...notes.filter(({ sentence }) => !answer.caveats.includes(sentence)).map(citeNote),
    ...listLimits(answer),
  ];
  const head = {
    title: formatCounted(all.length, 'note'),
    summary: 'on the setup, and on what was not checked',
  };
  return only('page', details(head, all.map(paragraph)));
}

/** A note with a link to its line in the page's copy of the scenario. */
function citeNote({ line, sentence }: NoteSummary): Inline {
  return line === undefined ? sentence : [{ text: `Line ${line}`, link: `L${line}` }, `: ${sentence}`];
}
