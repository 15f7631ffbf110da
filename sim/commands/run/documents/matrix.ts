/** The first screen of a matrix: the answer as written, the map of other lengths, the conclusion and the fix. */
import { findOnlyChoice } from '../../../../reports/sweep/answer.ts';
import { describeCircumstances } from '../../../output/comparison/case-names.ts';
import { explainChangedChoice } from '../../../output/comparison/map-headline.ts';
import { needsMap } from '../../../analysis/sweep/judge-choice.ts';
import { classifyMapCell, dependsOnLength, isCleanRow } from '../../../analysis/sweep/map-outcomes.ts';
import { MAP_OUTCOMES } from '../../../output/sweep/map-outcomes.ts';
import { concludeMatrix, judgeCases } from '../../../output/comparison/answer-of-cases.ts';
import { listChoiceLines } from '../../../output/comparison/choice-words.ts';
import type { SweepReport } from '../../../analysis/sweep/sweep.ts';
import { mergeScorecards } from '../../../analysis/scorecard/scorecard.ts';
import { listAssumedLines } from '../../../output/words/assumed.ts';
import { describeCaveats } from '../../../output/document/caveats.ts';
import { describeChange, describeChangeInFull, listAdviceCaveats } from '../../../output/document/advice.ts';
import { omitRecovery } from '../../../output/document/advice-steps.ts';
import { describeVerdict } from '../../../output/document/answer.ts';
import {
  BEYOND_BRIEF,
  type Blocks,
  field,
  remark,
  figure,
  group,
  only,
  paragraph,
  TERMINAL,
} from '../../../output/document/blocks.ts';
import { listMapRemains, listRemains } from '../../../output/document/comparison.ts';
import type { Medium } from '../../../output/document/document.ts';
import { describeLines } from '../../../output/document/tried-changes.ts';
import { parseOverride } from '../../../scenario/settings/overrides.ts';
import { describeMap, describePlacements, explainMap } from './length-map.ts';
import {
  describeWritten,
  describeWrittenLead,
  isOpenToOtherRuns,
  tabulateWrittenCases,
} from './matrix-as-written.ts';
import { getHeading } from '../../../output/words/create-answer.ts';

export const AS_TEXT: readonly Medium[] = [...TERMINAL, 'markdown'];

export function describeComparison(sweep: SweepReport): Blocks {
  const { length_map: map } = sweep.answer;
  const taken = findOnlyChoice(sweep);
  const verdict = describeVerdict(concludeMatrix(sweep));
  return [
    only(
      'page',
      verdict,
      sweep.recommendations.length > 0 && paragraph(describeBelowHeadline(sweep, verdict.headline)),
    ),
    figure('timelines'),
    only('page', group(tabulateWrittenCases(sweep))),
    figure('map'),
    only(
      AS_TEXT,
      describeWritten(sweep),
      map && [
        describeMap(map, taken),
        dependsOnLength(map) && only(BEYOND_BRIEF, explainMap(map, sweep)),
        describePlacements(map, taken),
      ],
      isOpenToOtherRuns(sweep) && describeConclusion(sweep),
      describeFix(sweep),
      describeNotes(sweep),
      only('markdown', describeSettings(sweep)),
    ),
  ];
}

/** For a page, whose headline is the conclusion: what the timelines show, and why the conclusion may differ. */
function describeBelowHeadline(sweep: SweepReport, headline: string | undefined): string {
  const lead = describeWrittenLead(sweep);
  return [lead === headline ? '' : `As written: ${lead}`, explainChangedChoice(sweep)].join(' ').trim();
}

function describeConclusion(sweep: SweepReport): Blocks {
  if (sweep.isWithheld || judgeCases(sweep)) {
    const whole = concludeMatrix(sweep);
    return group({ ...describeVerdict(whole), text: getHeading(whole) });
  }
  const { answer, written, recommendations } = sweep;
  const change = explainChangedChoice(sweep);
  const isExplained = written === undefined || written.answer.sentence === answer.sentence;
  const inBrief = answer.do_this === null ? 'These runs show no winner.' : addPrice(sweep);
  // The conclusion omits its reason if the opening sentence or `change` has given it.
  const isBrief = isExplained || (change !== '' && answer.do_this !== null);
  const text = isBrief
    ? describeCircumstances(recommendations[0]!, recommendations) + inBrief
    : answer.sentence;
  return group({ ...describeVerdict(answer), text }, field('', change));
}

/**
 * Adds what the fault can still do to the recommended configuration. A bare "Use quorum." would hide that it is only
 * the least bad.
 */
function addPrice({ answer, cells, recommendations: [choice] }: SweepReport): string {
  const outcome = classifyMapCell({ scorecard: mergeScorecards(cells[choice!.cell]!.scorecards) });
  return outcome === 'clean' || (answer.length_map && needsMap(answer.length_map, choice!))
    ? getHeading(answer)
    : `${getHeading(answer).slice(0, -1)}, but this fault can still ${MAP_OUTCOMES[outcome].effect}.`;
}

function describeNotes(sweep: SweepReport): Blocks {
  const { answer, written, winnerAnswer } = sweep;
  const fix = winnerAnswer?.do_this ?? null;
  // These notes are omitted if the table of cases shows the choice for each case, and no map can change it.
  const ofChoices = written === undefined && judgeCases(sweep) ? [] : answer.remarks;
  return describeCaveats([
    ...ofChoices,
    ...listAssumedLines(answer),
    ...answer.caveats,
    ...(fix?.set?.length ? listAdviceCaveats(fix) : []),
    answer.not_covered ?? '',
  ]);
}

/** What a page says below its map. */
export function describeBelowMap(sweep: SweepReport): Blocks {
  const { length_map: map } = sweep.answer;
  return [
    map && !dependsOnLength(map) && describeMap(map, null),
    map && describePlacements(map, findOnlyChoice(sweep)),
    describeFix(sweep),
    describeNotes(sweep),
    describeSettings(sweep),
  ];
}

/** The lines to copy: those of the best configuration, and of its fix. */
function describeSettings(sweep: SweepReport): Blocks {
  const {
    cells,
    winnerAnswer,
    recommendations: [choice],
  } = sweep;
  const fix = winnerAnswer?.do_this && omitRecovery(winnerAnswer.do_this);
  if (!fix?.set?.length) return describeLines(concludeMatrix(sweep).do_this?.lines);
  const replaced = fix.set.map((change) => parseOverride(change)[0]);
  return describeLines([...listChoiceLines(cells[choice!.cell]!, choice!, replaced), ...fix.lines]);
}

/** Describes the fix for the best configuration, or says that none was found. */
function describeFix({
  cells,
  winnerAnswer,
  winnerRun,
  answer,
  recommendations: [choice],
}: SweepReport): Blocks {
  const advice = winnerAnswer?.do_this && omitRecovery(winnerAnswer.do_this);
  if (!winnerAnswer) return null;
  const { name } = cells[choice!.cell]!;
  const { length_map: map } = answer;
  if (!advice?.set?.length) {
    const remains = [`No fix was found for ${name}.`, ...listRemains(advice ?? null)];
    return map && !isCleanRow(map.rows[choice!.cell]!) && remark('Do this', remains.join(' '));
  }
  // The table of the fix's other runs is omitted if the last row of the map shows them.
  const isOnMap = map !== undefined && dependsOnLength(map) && map.rows.at(-1)!.isFix;
  const { other_runs: _, ...withoutTable } = advice;
  const shown = isOnMap
    ? { ...withoutTable, claims: advice.claims?.filter(({ kind }) => kind !== 'checked') }
    : advice;
  return [
    describeChange(
      { do_this: shown },
      {
        followsTable: winnerRun === undefined,
        omitsCaveats: true,
        start: winnerRun ?? `as written, with ${name}`,
        remains: isOnMap ? listMapRemains(map, advice) : undefined,
      },
    ),
    describeChangeInFull(advice),
  ];
}
