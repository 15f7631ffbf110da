/** The first screen of a matrix: the recommendation, its timelines, the map of the fault's lengths and the fix. */
import { findOnlyChoice } from '../../../../reports/sweep/answer.ts';
import { describeCircumstances } from '../../../output/comparison/case-names.ts';
import { needsMap } from '../../../analysis/sweep/judge-choice.ts';
import { classifyMapCell, isCleanRow } from '../../../analysis/sweep/map-outcomes.ts';
import { MAP_OUTCOMES } from '../../../output/sweep/map-outcomes.ts';
import { concludeMatrix, countWins, judgeCases } from '../../../output/comparison/answer-of-cases.ts';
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
import type { Medium, VerdictBlock } from '../../../output/document/document.ts';
import { describeLines } from '../../../output/document/tried-changes.ts';
import { parseOverride } from '../../../scenario/settings/overrides.ts';
import { describeMap, describePlacements, explainMap } from './length-map.ts';
import { describeWritten, describeWrittenLead, tabulateWrittenCases } from './matrix-as-written.ts';
import { getHeading } from '../../../output/words/create-answer.ts';

export const AS_TEXT: readonly Medium[] = [...TERMINAL, 'markdown'];

export function describeComparison(sweep: SweepReport): Blocks {
  const { length_map: map } = sweep.answer;
  const verdict = describeVerdict(concludeMatrix(sweep));
  const reason = explainConclusion(sweep);
  const taken = listTaken(sweep);
  return [
    only('page', verdict, reason !== verdict.headline && paragraph(reason)),
    figure('timelines'),
    only('page', !map && group(tabulateWrittenCases(sweep))),
    figure('map'),
    only(
      AS_TEXT,
      describeOpening(sweep, verdict, reason),
      describeWritten(sweep),
      map && [
        describeMap(map, taken),
        only(BEYOND_BRIEF, explainMap(map, sweep)),
        describePlacements(map, taken),
      ],
      describeFix(sweep),
      describeNotes(sweep),
      only('markdown', describeSettings(sweep)),
    ),
  ];
}

/** The rows that a map marks: the recommended one, or the winners of each case. */
function listTaken(sweep: SweepReport): readonly number[] {
  const ofCases = judgeCases(sweep)?.flatMap(({ choice, winners }) =>
    winners.length > 0 ? [choice.cell, ...choice.equals] : [],
  );
  return ofCases ?? [findOnlyChoice(sweep) ?? []].flat();
}

/** Who beats whom, and by what. Empty if the conclusion needs no more words. */
function explainConclusion(sweep: SweepReport): string {
  const { answer, recommendations, isWithheld } = sweep;
  if (recommendations.length === 0) return '';
  if (answer.length_map === undefined) return (isWithheld ? 'As written: ' : '') + describeWrittenLead(sweep);
  const cases = judgeCases(sweep);
  return cases ? countWins(cases) : (answer.do_this?.gain ?? '');
}

/** The recommendation, and below it the reason. Without a fault that has a length, the reason says it all. */
function describeOpening(sweep: SweepReport, verdict: VerdictBlock, reason: string): Blocks {
  const { answer, cells, recommendations, isWithheld } = sweep;
  if (recommendations.length === 0) return verdict;
  if (!isWithheld && cells.every(({ fault }) => fault === undefined)) return { ...verdict, text: reason };
  const state = (): string => {
    if (isWithheld || judgeCases(sweep)) return getHeading(concludeMatrix(sweep));
    if (answer.do_this === null) return answer.sentence;
    return describeCircumstances(recommendations[0]!, recommendations) + addPrice(sweep);
  };
  const text = state();
  return [{ ...verdict, text }, reason !== text && field('', reason)];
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
  const { answer, winnerAnswer } = sweep;
  const fix = winnerAnswer?.do_this ?? null;
  // These notes are omitted if the table of cases shows the choice for each case.
  const ofChoices = answer.length_map === undefined && judgeCases(sweep) ? [] : answer.remarks;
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
    map && describePlacements(map, listTaken(sweep)),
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
  const isOnMap = map !== undefined && map.rows.at(-1)!.isFix;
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
