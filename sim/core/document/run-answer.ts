/** The answer of one run, which the terminal, Markdown, its report, the playground and `verify` share. */
import type { Answer } from '../analysis/result/answer.ts';
import type { NoteSummary, RunResult } from '../analysis/result/result.ts';
import {
  compareRunsByImpact,
  compareScorecards,
  describeOtherRuns,
  describeWorstRange,
  findWorstVariation,
  formatColumn,
  isSerious,
  summariseWorst,
} from '../analysis/verdict/index.ts';
import { capitalise, formatCounted } from '../analysis/words/phrases.ts';
import { describeVerdict, describeWhy } from './answer.ts';
import { type Blocks, command, details, field, flatten, IN_FULL, only, paragraph, prose } from './blocks.ts';
import type { Block, Inline, VerdictBlock } from './document.ts';
import { describeWaits } from './wait-parts.ts';
import { chooseTone } from './tone.ts';
import { describeRunNotes, listLimits } from './run-notes.ts';
import { listDamageEntries, type WhyEntries } from '../analysis/words/damage-lines.ts';
import { listNewConditions } from '../analysis/words/final-state.ts';
import { findPublisherWords } from '../analysis/words/vocabulary.ts';

const WORST_COLUMNS_MAX = 2;

/** What no search for a fix changes: the headline, the timeline, why, the final state and the notes. */
export function describeOutcome(result: RunResult): Blocks {
  const { answer, lanes, services } = result;
  const entries = listDamageEntries(answer, findPublisherWords(result));
  const verdict = describeHeadline(result);
  const waits = describeWaits(result);
  const conditions = listNewConditions(result, entries);
  return [
    { ...verdict, text: (lanes && answer.statements?.[0]?.beside_lanes) ?? verdict.text },
    lanes && { kind: 'lanes', lanes, services },
    describeWhy(answer, [...describeOtherDamage(entries), ...waits.blocks], waits.timers),
    field('At end', conditions.map(({ text }) => text).join(' ')),
    describeRunNotes(result),
  ];
}

function describeOtherDamage({ main, rest, harmless }: WhyEntries): readonly Block[] {
  const all = [...rest, ...harmless];
  const title = formatCounted(all.length, 'more cause');
  return flatten(
    main.map(prose),
    rest.length > 0 && only(['brief', 'full', 'markdown'], prose(`--details has ${title}.`)),
    all.length > 0 && only('page', details({ title }, all.map(prose))),
  );
}

export function describeHeadline({ answer, headline }: Pick<RunResult, 'answer' | 'headline'>): VerdictBlock {
  const effect = answer.statements?.[0]?.effect ?? 0;
  const isLoss = effect === 0 && answer.lost > 0;
  return describeVerdict(
    answer,
    isLoss ? 'lost' : chooseTone(answer.effects?.[effect]?.kind ?? headline.kind),
  );
}

/**
 * How the runs with other seeds and fault lengths ended, and the command for one that is worse than this run. The
 * table of the advice has the figures of the worst, so a longer wait alone needs no mention beside it.
 */
export function describeVariations({
  variations = [],
  do_this: advice,
}: Pick<Answer, 'variations' | 'do_this'>): Blocks {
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
  return [
    {
      ...field('Varied', capitalise(`${outcome}${ofWorst}.`)),
      ...(isWarning && { tone: 'unsure' }),
    },
    isNews && only(IN_FULL, command('Worst', worst.command)),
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
