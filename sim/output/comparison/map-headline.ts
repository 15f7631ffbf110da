/** The sentences with which a map answers a matrix. Whatever they compare has met the same faults. */
import type { LengthMap, LengthRow } from '../../analysis/result/length-map.ts';
import type { SweepCell, Recommendation } from '../../analysis/sweep/sweep.ts';
import {
  findExposureGap,
  findMovedRace,
  countUnfinishedRuns,
  selectEligible,
} from '../../analysis/sweep/measures.ts';
import { describeLead, listNames } from '../sweep/recommendation-words.ts';
import { findCommonLoss, listBetterAsWritten, type MappedFacts } from '../../analysis/sweep/judge-choice.ts';
import {
  classifyMapCell,
  findLongestColumn,
  ranksByPlacement,
  type MapOutcome,
  rankMapOutcome,
  selectRanked,
  isCleanRow,
  isWorseRow,
  findOwnOutcome,
  findWorstMap,
  listPlacedMaps,
} from '../../analysis/sweep/map-outcomes.ts';
import { describeMapRisk, describeMapRow, describeMapLengths } from '../sweep/map-outcomes.ts';
import { describeFaultLengths } from '../scorecard/scorecard-words.ts';
import { nameFaultKind, nameOneFault } from '../words/fault-nouns.ts';
import { list, listFew } from '../../text/phrases.ts';
import { groupBy } from '../../kernel/get-or-insert.ts';

/** Why the configuration at `winner` beats that at `loser`. */
export function describeMapLead({ map, contenders }: MappedFacts, winner: number, loser: number): string {
  const [own, rival] = [contenders[winner]!, contenders[loser]!];
  const isByPlacement = ranksByPlacement(map);
  const [ours, theirs] = [winner, loser].map((nth) => {
    const worst = isByPlacement ? findWorstMap(map, nth) : map;
    return describeMapRow(worst, worst.rows[nth]!);
  });
  // A lead in the races shows at other lengths, and any other lead in the longest fault.
  if (findExposureGap(own, rival)?.isRace === true && ours !== theirs)
    return `In ${describeMapLengths(map)}, ${own.name} (${ours}) beats ${rival.name} (${theirs}).`;
  const { seconds, hasLightTraffic } = findLongestColumn(map);
  const fault = describeFaultLengths(map.fault, [seconds!]) + (hasLightTraffic ? ' with light traffic' : '');
  const where = isByPlacement ? ', with the fault on the worst node' : '';
  return `In ${fault}${where}, ${describeLead(own, rival, countUnfinishedRuns(rival) > 0)}`;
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
  const share = findLongestColumn(map).hasLightTraffic ? 'mostly' : 'partly';
  const traffic = map.columns.some(({ hasLightTraffic }) => hasLightTraffic)
    ? `, ${share} with light traffic`
    : '';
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
    `With the length that you wrote, ${names} did better than ${own.name}, which the other lengths favour. To compare at that length only, use --no-remedies.`,
  ];
}

/** What the map does not show. */
export function listMapCaveats({ map, hasUnmappedRace = false }: MappedFacts): readonly string[] {
  const fault = nameFaultKind(map.fault);
  const cells = listPlacedMaps(map).flatMap(({ rows }) => rows.flatMap((row) => row.cells));
  return [
    hasUnmappedRace && `Not tried: a ${fault} that ends as it is detected, because later steps depend on it.`,
    findLongestColumn(map).hasLightTraffic &&
      `Only the written ${fault} ran with your traffic, which is too heavy to repeat. With it, a longer one may also fill a queue or raise an alarm.`,
    cells.some((cell) => cell === null || cell?.scorecard.isIncomplete) &&
      'Some runs of the map did not finish, so their cells may be worse than shown.',
  ].filter((text) => text !== false);
}
