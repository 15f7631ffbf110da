/**
 * The answer of many runs. A comparison of configurations recommends one: "Use pause_minority." The runs of a single
 * configuration have the worst problem as their answer, and how often it occurred.
 */
import { groupBy } from '../../kernel/get-or-insert.ts';
import { nameFaultKind } from '../words/fault-nouns.ts';
import { describeOutcomes } from '../words/outcome-words.ts';
import { summariseScorecards } from '../scorecard/scorecard-words.ts';
import { countRunsWith, countUnfinishedRuns, missesDetection } from '../../analysis/sweep/measures.ts';
import {
  describeDraw,
  describeEvasion,
  describeLead,
  describePreference,
  listDifferences,
  listNames,
  listRemovalCaveats,
  listRiskCaveats,
  listWrittenFaultCaveats,
} from '../sweep/recommendation-words.ts';
import { compareByRisks, listOwnCriticalFindings } from '../../analysis/sweep/risk-order.ts';
import { hasWinner } from '../sweep/map-rows.ts';
import type { Recommendation, SweepCell } from '../../analysis/sweep/sweep.ts';
import type { Rating } from '../../analysis/result/result.ts';
import { formatCounted, listFew, list } from '../../text/phrases.ts';
import { buildAdviceLines } from '../fix-text/advice-lines.ts';
import type { Answer } from '../../analysis/result/answer.ts';
import { createAnswer } from '../words/create-answer.ts';
import { describeCircumstances, nameWithinCase } from './case-names.ts';
import { tabulateCells, tabulateSpread } from './sweep-table.ts';
import {
  type MappedFacts,
  describeMapLead,
  describeMapChoice,
  describeCommonLoss,
  explainPassedOver,
  listPlacementCaveats,
  listUnrankedCaveats,
} from './map-headline.ts';
import { classifyMapCell, findWorstMap, isCleanRow, dependsOnLength } from '../sweep/map-outcomes.ts';
import {
  compareSummaries,
  findWorstSummary,
  INCOMPLETE,
  isDuplicated,
  type ProblemSummary,
  rateSummary,
} from '../../analysis/result/problem-summary.ts';
import { getHeadlineWords } from '../words/headline-kinds.ts';

/** The runs of a sweep, as far as its answer needs them. */
export interface SweepFacts {
  readonly cells: readonly SweepCell[];
  readonly recommendations: readonly Recommendation[];
  /** Number of runs with each outcome, over all configurations. */
  readonly problems: readonly ProblemSummary[];

  /** The answer of the worst run, which explains why; null if no run ended. */
  readonly worst: Answer | null;
  /** Absent if only the written faults were run. */
  readonly mapped?: MappedFacts | undefined;
}

export function buildSweepAnswer(facts: SweepFacts): Answer {
  const { cells, recommendations, mapped } = facts;
  const [choice, ...others] = recommendations;
  if (choice === undefined) return buildRunsAnswer(facts);
  const verdict = describeChoice(choice, facts);
  const pick = (indices: readonly number[]) => indices.map((nth) => cells[nth]!);
  const isTaken = verdict.do_this !== null;
  const isMapShown = mapped !== undefined && dependsOnLength(mapped.map);
  const isInconclusive = hasWinner(choice) && !isTaken;
  const passedOver = isMapShown && !isInconclusive ? explainPassedOver(mapped, choice) : [];
  const tied = choice.equals.filter((nth) => !isTaken || !passedOver.some(({ rows }) => rows.includes(nth)));
  return {
    ...verdict,
    gravity: rateChoices(facts),
    hazard: '',
    rule: '',
    table: tabulateCells(cells, isTaken ? choice.cell : null),
    caveats: [
      ...listRiskCaveats(recommendations.flatMap((each) => listRiskyChoices(each, cells))),
      ...(mapped
        ? [
            ...listPlacementCaveats(mapped.map),
            ...(isInconclusive ? others : recommendations).flatMap((each) =>
              listUnrankedCaveats(mapped.map, each),
            ),
          ]
        : listWrittenFaultCaveats(cells)),
      ...recommendations.flatMap(({ cell, compared, losers }) =>
        losers.length === 0 ? [] : listRemovalCaveats(cells[cell]!, pick(compared)),
      ),
      ...listUnfinishedCaveats(cells),
      ...listUncomparedCaveats(cells),
    ],
    ...(facts.worst?.not_covered !== undefined && { not_covered: facts.worst.not_covered }),
    remarks: [
      ...(isInconclusive ? [] : describeTie(cells[choice.cell]!, pick(tied), isTaken, isMapShown)),
      ...passedOver.map(({ sentence }) => sentence),
      ...others.map((other) => describeChoice(other, facts).sentence),
    ],
  };
}

type SweepConclusion = Pick<Answer, 'label' | 'heading' | 'sentence' | 'why' | 'do_this'>;

type ChoiceFacts = Pick<SweepFacts, 'cells' | 'recommendations' | 'mapped'>;

/** The conclusion for one case. Its sentences name the case once, and not again with each configuration. */
export function describeChoice(choice: Recommendation, named: ChoiceFacts): SweepConclusion {
  const facts = { ...named, cells: nameWithinCase(named.cells, choice) };
  const { cells, mapped } = facts;
  const { evaders, losers, compared } = choice;
  const cell = cells[choice.cell]!;
  const when = describeCircumstances(choice, facts.recommendations);
  const concludeDraw = (label: string, text: string): SweepConclusion => {
    const sentence = when + text;
    return { label, sentence, why: '', do_this: null };
  };
  const ranked = mapped?.contenders ?? cells;
  if (evaders.length > 0)
    return concludeDraw('No clear winner', describeEvasion(ranked[evaders[0]!]!, ranked[choice.cell]!));
  const commonLoss = mapped && describeCommonLoss(mapped.map, choice);
  const needsMap =
    mapped && (commonLoss || dependsOnLength(mapped.map) || mapped.map.placements !== undefined);
  const [loser] = losers;
  if (loser === undefined) {
    const all = compared.map((nth) => cells[nth]!);
    const isAlike = [all, compared.map((nth) => ranked[nth]!)].every(
      (some) => listDifferences(some).length === 0,
    );
    if (mapped && (needsMap || !isAlike))
      return concludeDraw('No clear winner', describeMapChoice(mapped.map, choice));
    return concludeDraw(
      isAlike ? 'No difference' : 'No clear winner',
      describeDraw(all, `the ${all.length} configurations`),
    );
  }
  const doubt = describeDoubt(choice, facts);
  if (doubt !== undefined) return concludeDraw('Inconclusive', doubt);
  const gain = mapped
    ? describeMapLead(mapped, cells, choice.cell, loser)
    : describeLead(cell, cells[loser]!, countUnfinishedRuns(cells[loser]!) > 0);
  const ofMap = mapped && needsMap ? describeMapChoice(mapped.map, choice) : null;
  return {
    label: labelWinners(facts),
    heading: ofMap ?? `Use ${cell.name}.`,
    sentence: when + (ofMap ?? gain),
    why: '',
    do_this: {
      sentence: `Use ${cell.name}.`,
      gain,
      price: `Worst of ${formatCounted(cell.runs, 'run')}: ${summariseScorecards(cell.scorecards)}.`,
      lines: listChoiceLines(cell, choice),
      command: cell.replayCommand,
    },
  };
}

/** Why the winner cannot be recommended, and what to try. Undefined if it can. */
function describeDoubt(choice: Recommendation, { cells, mapped }: ChoiceFacts): string | undefined {
  if (mapped) return listUnrankedCaveats(mapped.map, choice)[0];
  const winner = cells[choice.cell]!;
  if (!missesDetection(winner)) return undefined;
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

/** Returns `Least bad` if the winner of any case has a drawback, because the label and its colour cover all cases. */
export function labelWinners(facts: ChoiceFacts): string {
  const hasPrice = (choice: Recommendation): boolean => {
    const { gone, unfinished } = facts.cells[choice.cell]!.work;
    return gone.max + unfinished.max > 0 || mayDoWorse(choice.cell, facts) || bringsRisk(choice, facts.cells);
  };
  return facts.recommendations.some(hasPrice) ? 'Least bad' : 'Recommended';
}

/** True if `check` has a critical finding for the chosen configuration that some rival does without. */
function bringsRisk({ cell, compared }: Recommendation, cells: readonly SweepCell[]): boolean {
  const rivals = compared.map((nth) => cells[nth]!);
  return listOwnCriticalFindings(cells[cell]!, rivals).length > 0;
}

/**
 * Lists the configurations whose critical risks need a caveat: one for each set of risks among the winner and its
 * equals. Empty if the winner, which is the safest of them, has none.
 */
function listRiskyChoices(choice: Recommendation, cells: readonly SweepCell[]) {
  const rivals = choice.compared.map((nth) => cells[nth]!);
  if (!bringsRisk(choice, cells)) return [];
  const byRisks = groupBy([choice.cell, ...choice.equals], (nth) =>
    JSON.stringify(listOwnCriticalFindings(cells[nth]!, rivals)),
  );
  return [...byRisks.values()].map(([nth]) => ({ own: cells[nth!]!, rivals }));
}

/** True if the configuration does damage, or may with another fault length or winner of a split-brain. */
function mayDoWorse(nth: number, { cells, mapped }: Pick<SweepFacts, 'cells' | 'mapped'>): boolean {
  const cell = cells[nth]!;
  const hasDamage = ({ scorecards }: SweepCell): boolean =>
    scorecards.some((scorecard) => classifyMapCell({ scorecard }) !== 'clean');
  if (mapped === undefined) return hasDamage(cell) || missesDetection(cell);
  // The runs as written count too, because the map's row may have had lighter traffic.
  return (
    !isCleanRow(findWorstMap(mapped.map, nth).rows[nth]!) || [cell, mapped.contenders[nth]!].some(hasDamage)
  );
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

/** The rating of the worst run of any recommended configuration. Any stalled or unfinished run rules out `good`. */
function rateChoices({ recommendations, cells, mapped }: SweepFacts): Rating {
  const chosen = recommendations.flatMap(({ cell, equals }) => [cell, ...equals]);
  const ratings = new Set(chosen.map((nth) => rateSummary(cells[nth]!.worst ?? INCOMPLETE)));
  if (ratings.has('bad')) return 'bad';
  const isInDoubt = cells.some(
    (cell) => cell.goneShare === null || countUnfinishedRuns(cell) + countRunsWith(cell, 'stalled') > 0,
  );
  const isRisky = recommendations.some((choice) => bringsRisk(choice, cells));
  return ratings.has('unsure') ||
    isInDoubt ||
    isRisky ||
    chosen.some((nth) => mayDoWorse(nth, { cells, mapped }))
    ? 'unsure'
    : 'good';
}

function listUnfinishedCaveats(cells: readonly SweepCell[]): readonly string[] {
  const count = (of: (cell: SweepCell) => number, what: string): string => {
    const runs = cells.reduce((sum, cell) => sum + of(cell), 0);
    return runs === 0 ? '' : `${formatCounted(runs, 'run')} ${what}`;
  };
  const text = list([
    count(({ defects }) => defects, 'ended with an internal error'),
    count(({ refused }) => refused, 'could not start'),
    count((cell) => countRunsWith(cell, 'unknown'), 'hit a limit'),
  ]);
  if (text === '') return [];
  const names = cells.filter((cell) => countUnfinishedRuns(cell) > 0).map(({ name }) => name);
  const where = cells.length > 1 ? ` (${listFew(names, 'configurations')})` : '';
  return [`${text}${where}. The outcome of those runs is unknown.`];
}

function listUncomparedCaveats(cells: readonly SweepCell[]): readonly string[] {
  const names = cells.filter(({ runs, goneShare }) => runs > 0 && goneShare === null).map(({ name }) => name);
  return names.length === 0
    ? []
    : [`Not compared, because no messages were published: ${listFew(names, 'configurations')}.`];
}

/** The answer of runs between which there is nothing to choose. */
function buildRunsAnswer({ cells, problems, worst, mapped }: SweepFacts): Answer {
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
    !problems.some(({ kind, isEmpty }) => kind === 'none' && !isEmpty) &&
    seen.kind !== 'none'
      ? '; no message was lost'
      : '';
  const sentence = `${describeOutcomes(problems, 'run')}${where}${loss}.`;
  return createAnswer({
    label: getHeadlineWords(problem).label,
    gravity: rateSummary(problem),
    ...(problem.kind === 'none' && findWarning(worst)),
    sentence,
    caveats: [
      ...listUnfinishedCaveats(cells),
      ...(mapped && dependsOnLength(mapped.map)
        ? [`That is the ${nameFaultKind(mapped.map.fault)} as written. Other lengths end differently.`]
        : []),
    ],
    ...(worst?.not_covered !== undefined && { not_covered: worst.not_covered }),
    why: worst?.why ?? '',
    hazard: worst?.hazard ?? '',
    rule: worst?.rule ?? '',
    do_this: cells.length > 1 || worst === null ? null : worst.do_this,
    table: cells.length > 1 ? tabulateCells(cells, null) : tabulateSpread(cells[0]!),
  });
}

/** A run can lose nothing and still be no all-clear, as when it risks an OOM kill. */
function findWarning(worst: Answer | null): Partial<Pick<Answer, 'label' | 'gravity'>> {
  return worst === null || worst.gravity === 'good' ? {} : { label: worst.label, gravity: worst.gravity };
}
