/** What a matrix says about one of its cases: "Use pause_minority.", or why there is no winner. */
import { countUnfinishedRuns } from '../../analysis/sweep/measures.ts';
import { sortLosers } from '../../analysis/sweep/contest.ts';
import type { Advice, SetAnswer } from '../../analysis/result/answer.ts';
import type { Recommendation, SweepCell } from '../../analysis/sweep/sweep.ts';
import { formatCounted } from '../../text/phrases.ts';
import { buildAdviceLines } from '../fix-text/advice-lines.ts';
import { summariseScorecards } from '../scorecard/scorecard-words.ts';
import {
  describeDraw,
  describeEvasion,
  describeLead,
  listDifferences,
} from '../sweep/recommendation-words.ts';
import { nameFaultKind } from '../words/fault-nouns.ts';
import { describeCircumstances, nameWithinCase } from './case-names.ts';
import { hasDrawback, isConclusive, type RankedCells, needsMap } from '../../analysis/sweep/judge-choice.ts';
import { describeMapChoice, describeMapLead, listUnrankedCaveats } from './map-headline.ts';

/** The sentences name the case once, and not again with each configuration. */
export function stateChoice(
  choice: Recommendation,
  facts: RankedCells,
): Pick<SetAnswer, 'label' | 'heading' | 'sentence'> {
  const { mapped } = facts;
  const cells = nameWithinCase(facts.cells, choice);
  const { evaders, losers, compared } = choice;
  const when = describeCircumstances(choice, facts.recommendations);
  const state = (label: string, text: string) => ({ label, sentence: when + text });
  const ranked = mapped?.contenders ?? cells;
  if (evaders.length > 0)
    return state('No clear winner', describeEvasion(ranked[evaders[0]!]!, ranked[choice.cell]!));
  const ofMap = mapped && needsMap(mapped.map, choice) ? describeMapChoice(mapped.map, choice) : null;
  if (losers.length === 0) {
    const all = compared.map((nth) => cells[nth]!);
    const isAlike = [all, compared.map((nth) => ranked[nth]!)].every(
      (some) => listDifferences(some).length === 0,
    );
    if (mapped && (ofMap !== null || !isAlike))
      return state('No clear winner', describeMapChoice(mapped.map, choice));
    return state(
      isAlike ? 'No difference' : 'No clear winner',
      describeDraw(all, `the ${all.length} configurations`),
    );
  }
  if (!isConclusive(choice, facts)) return state('Inconclusive', describeDoubt(choice, { ...facts, cells }));
  return {
    ...state(labelWinners(facts), ofMap ?? describeGain(choice, facts)),
    heading: ofMap ?? `Use ${cells[choice.cell]!.name}.`,
  };
}

/** The choice must be conclusive. */
export function adviseChoice(choice: Recommendation, facts: RankedCells): Advice {
  const cell = nameWithinCase(facts.cells, choice)[choice.cell]!;
  return {
    sentence: `Use ${cell.name}.`,
    gain: describeGain(choice, facts),
    price: `Worst of ${formatCounted(cell.runs, 'run')}: ${summariseScorecards(cell.scorecards)}.`,
    lines: listChoiceLines(cell, choice),
    command: cell.replayCommand,
  };
}

/** Why the winner beats its worst rival, or on a map the rival that is drawn beside it. */
function describeGain(choice: Recommendation, { cells: all, mapped }: RankedCells): string {
  const cells = nameWithinCase(all, choice);
  if (mapped) return describeMapLead(mapped, choice.cell, sortLosers(mapped.contenders, choice)[0]!);
  const loser = cells[choice.losers[0]!]!;
  return describeLead(cells[choice.cell]!, loser, countUnfinishedRuns(loser) > 0);
}

/** Why the winner cannot be recommended, and what to try. */
function describeDoubt(choice: Recommendation, { cells, mapped }: RankedCells): string {
  if (mapped) return listUnrankedCaveats(mapped.map, choice)[0]!;
  const winner = cells[choice.cell]!;
  const noun = nameFaultKind(winner.fault!.noun);
  return `With ${winner.name}, the cluster never noticed the ${noun}, so its lead proves nothing. Try a longer ${noun}.`;
}

/** The settings of the chosen configuration, without those at the paths `replaced`. */
export function listChoiceLines(
  { values }: SweepCell,
  { given }: Recommendation,
  replaced: readonly string[] = [],
) {
  const omitted = new Set(['file', ...Object.keys(given), ...replaced]);
  return buildAdviceLines(
    Object.entries(values).flatMap(([path, value]) => (omitted.has(path) ? [] : { path, value })),
  );
}

/** The label and its colour cover all cases. */
export function labelWinners(facts: RankedCells): string {
  return hasDrawback(facts) ? 'Least bad' : 'Recommended';
}
