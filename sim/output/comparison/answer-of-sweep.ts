/**
 * The answer of many runs. A comparison of configurations recommends one: "Use pause_minority." The runs of a single
 * configuration have the worst problem as their answer, and how often it occurred.
 */
import type { RunAnswer, SetAnswer } from '../../analysis/result/answer.ts';
import { type RunHits, tallyHits } from '../../analysis/result/hit-services.ts';
import {
  compareSummaries,
  findWorstSummary,
  INCOMPLETE,
  isDuplicated,
  type ProblemSummary,
  rateSummary,
} from '../../analysis/result/problem-summary.ts';
import { countUnfinishedRuns } from '../../analysis/sweep/measures.ts';
import { compareByRisks } from '../../analysis/sweep/risk-order.ts';
import type { Recommendation, SweepCell } from '../../analysis/sweep/sweep.ts';
import { listFew } from '../../text/phrases.ts';
import { isDroppedRow } from '../../analysis/sweep/map-outcomes.ts';
import { hasWinner, isConclusive, rateChoices } from '../../analysis/sweep/judge-choice.ts';
import { explainPassedOver } from './map-headline.ts';
import { describePreference, listNames } from '../sweep/recommendation-words.ts';
import { collectAssumed, type WithGuesses } from '../words/assumed.ts';
import { getHeadlineWords } from '../words/headline-kinds.ts';
import { describeOutcomes } from '../words/outcome-words.ts';
import { adviseChoice, stateChoice } from './choice-words.ts';
import { describeMissingRuns, describeOverruling, listWaysOut } from './objections.ts';
import { type CaveatFacts, listSweepCaveats } from './sweep-caveats.ts';
import { tabulateCells, tabulateSpread } from './sweep-table.ts';

/** The runs of a sweep, and what further runs have shown, as far as its answer needs them. */
export interface SweepFacts extends CaveatFacts {
  /** The worst problem of each run, over all configurations. */
  readonly problems: readonly ProblemSummary[];
  /** The answer of the worst run, which explains why; null if no run ended. */
  readonly worst: RunAnswer | null;
  /** Who was hit in each run: of the only configuration, or of each side of `compare`. */
  readonly hits?: readonly (readonly (RunHits | undefined)[])[];
  /** The scenarios behind the runs, or their answers. */
  readonly sources?: readonly (WithGuesses | null)[];
}

export function buildSweepAnswer(facts: SweepFacts): SetAnswer {
  return { ...concludeSweep(facts), ...describeEvidence(facts) };
}

export type SetConclusion = Pick<SetAnswer, 'label' | 'heading' | 'sentence' | 'gravity' | 'why' | 'do_this'>;

export function concludeSweep(facts: SweepFacts): SetConclusion {
  const { objection, recommendations } = facts;
  const [choice] = recommendations;
  if (choice === undefined) return concludeRuns(facts);
  const gravity = rateChoices(facts);
  if (objection === undefined) {
    const advice = isConclusive(choice, facts) ? adviseChoice(choice, facts) : null;
    return { ...stateChoice(choice, facts), gravity, why: '', do_this: advice };
  }
  const withoutAdvice = { gravity, why: '', do_this: null };
  if (objection.kind === 'overruled')
    return { ...withoutAdvice, label: 'No clear winner', sentence: describeOverruling(objection.values) };
  const { sentence } = stateChoice(choice, facts);
  const reason = describeMissingRuns(objection, facts.cells);
  return {
    ...withoutAdvice,
    label: 'Inconclusive',
    heading: reason,
    sentence: `${sentence} ${reason}`,
    gravity: gravity === 'good' ? 'unsure' : gravity,
  };
}

/** All of the answer but its conclusion. */
export function describeEvidence(facts: SweepFacts): Omit<SetAnswer, keyof SetConclusion> {
  const { cells, recommendations, mapped, objection, worst, hits = [], sources = [] } = facts;
  const [choice] = recommendations;
  const taken = choice && objection === undefined && isConclusive(choice, facts) ? choice.cell : null;
  return {
    table: cells.length > 1 ? tabulateCells(cells, taken) : tabulateSpread(cells[0]!),
    remarks: choice === undefined ? [] : listRemarks(choice, facts),
    ...tallyHits(...hits),
    ...(mapped && { length_map: mapped.map }),
    ...collectAssumed(sources),
    caveats: listSweepCaveats(facts),
    ...(worst?.not_covered !== undefined && { not_covered: worst.not_covered }),
  };
}

/** The ties of `choice`, which is the first case, and the choices for the other cases. */
function listRemarks(choice: Recommendation, facts: SweepFacts): readonly string[] {
  const { cells, recommendations, mapped, objection } = facts;
  if (objection !== undefined) return listWaysOut(objection);
  const ofOthers = recommendations.slice(1).map((other) => stateChoice(other, facts).sentence);
  const isTaken = isConclusive(choice, facts);
  if (hasWinner(choice) && !isTaken) return ofOthers;
  const passedOver = mapped ? explainPassedOver(mapped, choice) : [];
  const tied = choice.equals.filter((nth) => !isTaken || !passedOver.some(({ rows }) => rows.includes(nth)));
  const isDropped = (nth: number): boolean => mapped !== undefined && isDroppedRow(mapped.map.rows[nth]!);
  const pick = (rows: readonly number[]): readonly SweepCell[] => rows.map((nth) => cells[nth]!);
  const own = cells[choice.cell]!;
  return [
    ...describeTie(own, pick(tied.filter((nth) => !isDropped(nth))), isTaken, mapped !== undefined),
    ...describeDroppedEquals(own, pick(tied.filter(isDropped))),
    ...passedOver.map(({ sentence }) => sentence),
    ...ofOthers,
  ];
}

function describeTie(
  own: SweepCell,
  equals: readonly SweepCell[],
  isTaken: boolean,
  isMapShown: boolean,
): readonly string[] {
  const reason = describePreference(own, equals);
  if (!isTaken) {
    // Those with equal risks are named too, because `own` only precedes them in the alphabet.
    const peers = equals.filter((other) => compareByRisks(own, other) === 0);
    const also = peers.length === 0 ? '' : ` So ${peers.length > 1 ? 'do' : 'does'} ${listNames(peers)}.`;
    return reason === '' ? [] : [`Prefer ${own.name}, which ${reason}.${also}`];
  }
  // Rows that rank alike can look quite different.
  if (isMapShown && reason !== '') return [`It ranks above ${listNames(equals)} only because it ${reason}.`];
  return equals.length === 0 ? [] : [`It ties with ${listNames(equals)}${reason && `, but ${reason}`}.`];
}

/** These have not run every length, so they may also be worse. */
function describeDroppedEquals(own: SweepCell, dropped: readonly SweepCell[]): readonly string[] {
  if (dropped.length === 0) return [];
  const reason = describePreference(own, dropped);
  return [`${listNames(dropped)} can at best tie with the choice${reason && `, which ${reason}`}.`];
}

/** The conclusion of runs between which there is nothing to choose. */
function concludeRuns({ cells, problems, worst }: SweepFacts): SetConclusion {
  const seen = findWorstSummary(problems) ?? { kind: 'none', isEmpty: true };
  const problem =
    seen.kind === 'none' && cells.some((cell) => countUnfinishedRuns(cell) > 0) ? INCOMPLETE : seen;
  const affected = cells
    .filter((cell) => cell.worst !== null && compareSummaries(cell.worst, seen) === 0)
    .map(({ name }) => name);
  const where =
    affected.length > 0 && affected.length < cells.length
      ? `; the worst came with ${listFew(affected, 'configurations')}`
      : '';
  const isLossless = cells.every(({ scorecards }) =>
    scorecards.every(
      ({ lost, dropped, stuck, unconfirmed, isIncomplete }) =>
        lost + dropped + stuck + unconfirmed === 0 && !isIncomplete,
    ),
  );

  const loss =
    isLossless &&
    !isDuplicated(seen) &&
    !problems.some(({ kind, isEmpty, isOutOfOrder }) => kind === 'none' && !isEmpty && !isOutOfOrder) &&
    seen.kind !== 'none'
      ? '; no message was lost'
      : '';
  const sentence = `${describeOutcomes(problems, 'run')}${where}${loss}.`;
  // A run can lose nothing and still be no all-clear, as when it risks an OOM kill.
  const { label, gravity } =
    problem.kind === 'none' && worst !== null && worst.gravity !== 'good'
      ? worst
      : { label: getHeadlineWords(problem).label, gravity: rateSummary(problem) };
  const advice = cells.length > 1 || worst === null ? null : worst.do_this;
  return { label, gravity, sentence, why: worst?.why ?? '', do_this: advice };
}
