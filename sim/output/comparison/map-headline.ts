/** The sentences with which a map answers a matrix. Whatever they compare has met the same faults. */
import type { LengthMap, LengthRow } from '../../analysis/result/length-map.ts';
import type { SweepCell, SweepReport, Recommendation } from '../../analysis/sweep/sweep.ts';
import {
  compareCells,
  findExposureGap,
  findMovedRace,
  countUnfinishedRuns,
  selectEligible,
} from '../../analysis/sweep/measures.ts';
import { describeLead, listNames } from '../sweep/recommendation-words.ts';
import {
  findCommonLoss,
  hasWinner,
  listBetterAsWritten,
  type MappedFacts,
} from '../../analysis/sweep/judge-choice.ts';
import {
  classifyMapCell,
  dependsOnLength,
  type MapOutcome,
  rankMapOutcome,
  listMapOutcomes,
  selectRanked,
  isCleanRow,
  isWorseRow,
  findOwnOutcome,
  findWorstMap,
  listPlacedMaps,
} from '../../analysis/sweep/map-outcomes.ts';
import { describeMapRisk, describeMapRow, describeMapLengths, formatMapCell } from '../sweep/map-outcomes.ts';
import { describeFaultLengths, formatLengths } from '../scorecard/scorecard-words.ts';
import { nameFaultKind, nameOneFault } from '../words/fault-nouns.ts';
import { list, listFew } from '../../text/phrases.ts';
import { groupBy } from '../../kernel/get-or-insert.ts';

/** Why the configuration at `winner` beats that at `loser`. `cells` have the figures as written. */
export function describeMapLead(
  { map, contenders, ranksByLightTraffic = false, ranksByPlacement = false }: MappedFacts,
  cells: readonly SweepCell[],
  winner: number,
  loser: number,
  preposition: 'In' | 'in' = 'In',
): string {
  const [own, rival] = [contenders[winner]!, contenders[loser]!];
  const isUnfinished = countUnfinishedRuns(rival) > 0;
  // If the length does not matter, the answer has no map, so the sentence quotes the table's figures.
  if (!ranksByPlacement && !dependsOnLength(map) && compareCells(cells[winner]!, cells[loser]!) < 0)
    return describeLead(cells[winner]!, cells[loser]!, isUnfinished);
  const [ours, theirs] = [winner, loser].map((nth) => {
    const worst = ranksByPlacement ? findWorstMap(map, nth) : map;
    return describeMapRow(worst, worst.rows[nth]!);
  });
  if (findExposureGap(own, rival) !== null && ours !== theirs)
    return `${preposition} ${describeMapLengths(map)}, ${own.name} (${ours}) beats ${rival.name} (${theirs}).`;
  const where = ranksByPlacement ? ', in the placements that decide' : '';
  return `${preposition} ${describeLongest(map, ranksByLightTraffic)}${where}, ${describeLead(own, rival, isUnfinished)}${describeRisks(map, winner)}`;
}

/** Why the map leads to another recommendation than the runs as written. Empty if it does not. */
export function explainChangedChoice(report: SweepReport): string {
  const { written, cells, contenders = cells, answer, isOverruled } = report;
  const { length_map: map } = answer;
  if (written === undefined || map === undefined || isOverruled) return '';
  const [before, after] = [written, report].map((each) => each.answer.do_this && each.recommendations[0]!);
  if (before?.cell === after?.cell) return '';
  const mapped = { ...report, map, contenders };
  const intro = `The other ${nameFaultKind(map.fault)}s`;
  // The written runs had the same winner, but did not recommend it, because the cluster never noticed the fault.
  if (after && written.recommendations[0]!.cell === after.cell && hasWinner(written.recommendations[0]!))
    return `${intro} confirm its lead: the cluster notices the longer ones.`;
  if (after && (!before || after.losers.includes(before.cell))) {
    const lead = describeMapLead(mapped, cells, after.cell, before?.cell ?? after.losers[0]!, 'in');
    return `${intro} ${before ? 'change the choice' : 'decide'}: ${lead}`;
  }
  const worst = findWorstMap(map, before!.cell);
  const row = worst.rows[before!.cell]!;
  return isCleanRow(row)
    ? `${intro} do not confirm the lead of ${row.name}.`
    : `${intro} undo the lead of ${row.name}: ${describeMapRow(worst, row)}.`;
}

const COMMON_LOSSES = { lost: 'lose messages', lost_or_partitioned: 'lose messages or stay partitioned' };

/** The one sentence that sums up a map. */
export function describeMapChoice(map: LengthMap, choice: Recommendation): string {
  const worst = findWorstMap(map, choice.cell);
  const best = worst.rows[choice.cell]!;
  const common = findCommonLoss(map, choice);
  const loss = common && COMMON_LOSSES[common];
  if (choice.losers.length === 0)
    return `No configuration is clearly better${loss ? `, and each can ${loss}` : ` in ${describeMapLengths(selectRanked(map))}`}.`;
  const traffic = map.columns[0]!.hasLightTraffic ? ', with light traffic' : '';
  if (isCleanRow(best))
    return `Use ${best.name}: nothing was lost or stuck in ${describeMapLengths(map)}${traffic}.`;
  return `Use ${best.name}, but ${loss ? `every configuration can ${loss}` : describeMapRisk(worst, best)}.`;
}

const OBJECTIONS = {
  lower: 'a lower net_ticktime only moves the race to briefer, more common faults',
  higher: 'a higher net_ticktime only moves the race to longer faults',
  partitioned: 'ending a split can discard messages',
  unfinished: 'some runs did not finish',
} as const;

/** The rows that look better than the chosen one, grouped by the sentence that says why they are not. */
export function explainPassedOver(
  { map, contenders }: MappedFacts,
  choice: Recommendation,
): readonly { readonly rows: readonly number[]; readonly sentence: string }[] {
  const { cell, compared } = choice;
  const eligible = selectEligible(compared.map((nth) => contenders[nth]!));
  const findObjection = (rival: SweepCell): keyof typeof OBJECTIONS | null => {
    if (eligible.includes(rival)) return findMovedRace(rival, contenders[cell]!);
    if (countUnfinishedRuns(rival) > 0) return 'unfinished';
    // No objection is made if the headline already says that every configuration risks a loss.
    return findCommonLoss(map, choice) === null ? 'partitioned' : null;
  };
  const own = selectRanked(map).rows[cell]!;
  // A row that avoids a lesser outcome does not look better if it has a worse one at more lengths.
  const looksBetter = (rival: LengthRow, avoided: MapOutcome): boolean => {
    const countWorse = ({ cells }: LengthRow): number =>
      cells.filter((each) => rankMapOutcome(classifyMapCell(each)) < rankMapOutcome(avoided)).length;
    return countWorse(rival) <= countWorse(map.rows[cell]!);
  };
  const rivals = compared.flatMap((row) => {
    const [outcome, objection] = [findOwnOutcome(own, map.rows[row]!), findObjection(contenders[row]!)];
    return outcome && objection && looksBetter(map.rows[row]!, outcome)
      ? { row, text: OBJECTIONS[objection] }
      : [];
  });
  return [...groupBy(rivals, ({ text }) => text)].map(([text, group]) => {
    const rows = group.map(({ row }) => row);
    const names = listNames(rows.map((row) => ({ name: map.rows[row]!.label })));
    return {
      rows,
      sentence: `${rows.length > 1 ? `Rows ${names} look` : `Row ${names} looks`} better, but ${text}.`,
    };
  });
}

export function listPlacementCaveats({ placements = [], rows: written }: LengthMap): readonly string[] {
  const findings = placements.map(({ fault, rows, weakRow, where }) => {
    const isCommon = rows.every((row, nth) => row.isFix || isWorseRow(row, written[nth]!));
    return `${isCommon ? 'every configuration' : rows[weakRow]!.name} does worse in ${nameOneFault(fault)} ${where}`;
  });
  return findings.length === 0
    ? []
    : [`The answer depends on where the fault and the clients are: ${list(findings)}.`];
}

export function listUnrankedCaveats(map: LengthMap, choice: Recommendation): readonly string[] {
  const own = map.rows[choice.cell]!;
  const better = listBetterAsWritten(map, choice);
  if (better.length === 0) return [];
  const names = listFew(
    better.map(({ name }) => name),
    'configurations',
  );
  return [
    `In the written ${nameFaultKind(map.fault)}, which does not rank, ${names} did better than ${own.name}. To rank by that length, use --no-remedies.`,
  ];
}

/** What the map does not show. */
export function listMapCaveats(mapped: MappedFacts): readonly string[] {
  const { map, hasUnmappedRace = false, isTrafficTooHeavy = false } = mapped;
  const fault = nameFaultKind(map.fault);
  const rows = listPlacedMaps(map).flatMap((each) => each.rows);
  const heavier = listHeavierOutcomes(mapped);
  return [
    heavier.length > 0 && `Worse with your own traffic: ${listFew(heavier, 'cells')}.`,
    hasUnmappedRace && `Not tried: a ${fault} that ends as it is detected, because later steps depend on it.`,
    isTrafficTooHeavy &&
      `Only the written ${fault} ran with your traffic, which is too heavy to repeat. With it, a longer one may also fill a queue or raise an alarm.`,
    rows.some(({ cells }) => cells.some((cell) => cell?.scorecard.isIncomplete !== false)) &&
      'Some runs of the map did not finish, so their cells may be worse than shown.',
  ].filter((text) => text !== false);
}

/** Where the written traffic does a worse kind of damage than its cell shows. */
function listHeavierOutcomes({ map: { rows, columns }, heavyCells = [] }: MappedFacts): readonly string[] {
  return heavyCells.flatMap(({ row, column, cell }) => {
    const { label, cells } = rows[row]!;
    const isWorse = rankMapOutcome(classifyMapCell(cell)) < rankMapOutcome(classifyMapCell(cells[column]!));
    return isWorse
      ? `"${label}" at ${formatLengths([columns[column]!.seconds!])} (${formatMapCell(cell, 'meaning')})`
      : [];
  });
}

function describeLongest({ fault, columns }: LengthMap, hasLightTraffic: boolean): string {
  const { seconds } = columns.findLast(({ isRanked }) => isRanked)!;
  return (
    describeFaultLengths(fault, [seconds!]) + (hasLightTraffic ? ' with light traffic' : ' with your traffic')
  );
}

function describeRisks(map: LengthMap, nth: number): string {
  const row = map.rows[nth]!;
  return listMapOutcomes([row]).length > 1 ? ` Its risks: ${describeMapRow(map, row)}.` : '';
}
