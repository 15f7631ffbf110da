/** The caveats of many runs: those of the map, of the choice, of runs that did not finish, and of each worst run. */
import { groupBy } from '../../kernel/get-or-insert.ts';
import { countRunsWith, countUnfinishedRuns } from '../../analysis/sweep/measures.ts';
import { listOwnCriticalFindings } from '../../analysis/sweep/risk-order.ts';
import type { Recommendation, SweepCell } from '../../analysis/sweep/sweep.ts';
import { formatCounted, list, listFew } from '../../text/phrases.ts';
import { dependsOnLength } from '../../analysis/sweep/map-outcomes.ts';
import { hasWinner, bringsRisk, isConclusive, type RankedCells } from '../../analysis/sweep/judge-choice.ts';
import { listMapCaveats, listPlacementCaveats, listUnrankedCaveats } from './map-headline.ts';
import {
  listRemovalCaveats,
  listRiskCaveats,
  listWrittenFaultCaveats,
  quoteIfNeeded,
} from '../sweep/recommendation-words.ts';
import { nameFaultKind } from '../words/fault-nouns.ts';
import { describeMissingRuns, lacksRuns, type Objection } from './objections.ts';

export interface CaveatFacts extends RankedCells {
  readonly objection?: Objection | undefined;
  /** The failed runs among the seeds that were added for the comparison, and the `--seeds` that would count them. */
  readonly extraFailures?: { readonly runs: number; readonly seeds: number } | undefined;
}

export function listSweepCaveats(facts: CaveatFacts): readonly string[] {
  const { recommendations, mapped } = facts;
  return [
    ...new Set([
      ...(mapped ? listMapCaveats(mapped) : []),
      ...(recommendations.length > 0 ? listChoiceCaveats(facts) : listCaveatsWithoutChoice(facts)),
      ...listExtraFailures(facts),
      ...listRunCaveats(facts),
    ]),
  ];
}

function listChoiceCaveats(facts: CaveatFacts): readonly string[] {
  const { cells, recommendations, mapped, objection } = facts;
  // The headline states the doubt about the first case, and that only the written fault ran.
  const unstated = recommendations.filter(
    (each, nth) => nth > 0 || !hasWinner(each) || isConclusive(each, facts),
  );
  const ofWritten = lacksRuns(objection) ? [] : listWrittenFaultCaveats(cells);
  return [
    ...listRiskCaveats(recommendations.flatMap((each) => listRiskyChoices(each, cells))),
    ...(mapped
      ? [
          ...listPlacementCaveats(mapped.map),
          ...unstated.flatMap((each) => listUnrankedCaveats(mapped.map, each)),
        ]
      : ofWritten),
    ...recommendations.flatMap(({ cell, compared, losers }) => {
      const rivals = compared.map((nth) => cells[nth]!);
      return losers.length === 0 ? [] : listRemovalCaveats(cells[cell]!, rivals);
    }),
    ...listUnfinishedCaveats(cells),
    ...listUncomparedCaveats(cells),
  ];
}

function listCaveatsWithoutChoice({ cells, mapped, objection }: CaveatFacts): readonly string[] {
  return [
    ...(objection?.kind === 'interrupted' ? [describeMissingRuns(objection, cells)] : []),
    ...listUnfinishedCaveats(cells),
    ...(mapped && dependsOnLength(mapped.map)
      ? [`That is the ${nameFaultKind(mapped.map.fault)} as written. Other lengths end differently.`]
      : []),
  ];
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

/** Extra seeds do not decide the exit code, so their failures would go unnoticed. */
function listExtraFailures({ extraFailures: failed }: CaveatFacts): readonly string[] {
  if (failed === undefined) return [];
  return [
    `${formatCounted(failed.runs, 'more run')} failed an expectation, with seeds that were added for the comparison. They count towards the exit code only with --seeds ${failed.seeds}.`,
  ];
}

/** The caveats of each worst run. One that not all configurations have names its own. */
function listRunCaveats({ cells, recommendations, mapped }: RankedCells): readonly string[] {
  // The map says enough about the configurations that lost.
  const beaten = mapped ? recommendations.flatMap(({ losers }) => losers) : [];
  const omitted = new Set(beaten.map((nth) => cells[nth]!.name));
  const all = cells.flatMap(({ name, worstAnswer }) =>
    (worstAnswer?.caveats ?? []).map((caveat) => ({ name, caveat })),
  );
  return [...groupBy(all, ({ caveat }) => caveat)].flatMap(([caveat, own]) => {
    const names = own.map(({ name }) => name);
    if (names.every((name) => omitted.has(name))) return [];
    if (names.length >= cells.length) return caveat;
    return `With ${listFew(names.length > 1 ? names.map(quoteIfNeeded) : names, 'configurations')}: ${caveat}`;
  });
}
