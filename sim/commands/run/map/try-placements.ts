/**
 * Tries the choice of a matrix with the fault on other nodes, and with its clients apart. A configuration is only as
 * good as its worst placement, so the others need no runs until a chosen one does worse.
 */
import type { LengthColumn } from '../../../analysis/result/length-map.ts';
import { recommend } from '../../../analysis/sweep/recommendation.ts';
import type { Recommendation, SweepCell } from '../../../analysis/sweep/sweep.ts';
import { findMainFault } from '../../../runs/fault-lengths.ts';
import type { PlannedSet } from '../../../runner/plan.ts';
import type { Rounds } from '../../../runner/rounds.ts';
import type { FaultPlacement } from '../../../fixes/trials/placements.ts';
import { moveToOtherNodes } from '../../../fixes/trials/variations.ts';
import { sampleLengths } from './sample-lengths.ts';
import {
  buildMapRow,
  type LengthSample,
  pickWorstPlacement,
  toMapContender,
} from '../../../output/sweep/map-rows.ts';
import { isWorseRow } from '../../../analysis/sweep/map-outcomes.ts';

/** The runs of all configurations in one placement. */
export interface SampledMap {
  readonly columns: readonly LengthColumn[];
  readonly rows: readonly (readonly LengthSample[])[];
}

export interface SampledPlacement extends SampledMap {
  readonly placement: FaultPlacement;
  /** The chosen configuration that does worse here. */
  readonly weakRow: number;
}

export interface OtherPlacements {
  /** Those on which the answer depends. */
  readonly sampled: readonly SampledPlacement[];
  /** Each configuration at its worst. Absent if the choice is beaten in no placement. */
  readonly contenders?: readonly SweepCell[];
}

/** `written` has the ranked columns. */
export function* tryPlacements(
  plans: readonly PlannedSet[],
  cells: readonly SweepCell[],
  written: SampledMap,
  writtenChoices: readonly Recommendation[],
): Rounds<OtherPlacements> {
  const longest = written.columns.at(-1)!;
  const sampleLongest = createSampler(plans, longest);
  const contend = ({ columns, rows }: SampledMap) =>
    cells.map((cell, row) => toMapContender(cell, columns, rows[row]!));
  const sampled = new Map<FaultPlacement, SampledPlacement>();
  let contenders = contend(written);
  let choices = writtenChoices;

  const findBeaten = (map: SampledMap): number | undefined => {
    const losers = recommend(contend(map)).flatMap((each) => each.losers);
    return listChosen(choices).find((row) => losers.includes(row));
  };
  // A draw promises nothing about a configuration, so it is not worth further runs.
  const findWorse = (map: SampledMap, includesDraws = false): number | undefined =>
    choices.find(
      ({ cell, losers }) =>
        (includesDraws || losers.length > 0) &&
        [written, ...sampled.values()].every((known) => isWorseRow(toRow(map, cell), toRow(known, cell))),
    )?.cell;

  function* sampleIfTelling(placement: FaultPlacement): Rounds<SampledMap | null> {
    const chosen = listChosen(choices);
    const seeds = Math.ceil(longest.seeds / chosen.length);
    const probe = yield* sampleLongest(placement, chosen, seeds);
    // The steps of the scenario may make no sense there.
    if (chosen.some((row) => probe.rows[row]![0]!.worst === null)) return null;
    const probed = contenders.map((known, row) =>
      chosen.includes(row)
        ? pickWorstPlacement(known, toMapContender(cells[row]!, probe.columns, probe.rows[row]!))
        : known,
    );
    const isSameChoice = String(listChosen(recommend(probed))) === String(listChosen(recommend(contenders)));
    if (isSameChoice && findWorse(probe) === undefined) return null;
    const last = yield* sampleLongest(placement, [...cells.keys()], longest.seeds);
    if ((findBeaten(last) ?? findWorse(last)) === undefined) return null;
    // With half the seeds, two placements cost less than the written one.
    const shorter = written.columns
      .slice(0, -1)
      .map((each) => ({ ...each, seeds: Math.ceil(each.seeds / 2) }));
    const rows = yield* sampleLengths(plans, shorter, placement);
    return { columns: [...shorter, longest], rows: rows.map((row, nth) => row.concat(last.rows[nth]!)) };
  }

  const notRanked = new Set(listSharedPlacements(plans));
  const maps = new Map<FaultPlacement, SampledMap>();
  const pending = [...notRanked];
  while (pending.length > 0) {
    const placement = pending.shift()!;
    const map = maps.get(placement) ?? (yield* sampleIfTelling(placement));
    if (map === null) continue;
    maps.set(placement, map);
    const beaten = findBeaten(map);
    const weakRow = beaten ?? findWorse(map, true);
    if (weakRow !== undefined) sampled.set(placement, { ...map, placement, weakRow });
    if (beaten === undefined) continue;
    contenders = contend(map).map((here, row) => pickWorstPlacement(contenders[row]!, here));
    choices = recommend(contenders);
    // The new choice has yet to meet the other placements.
    notRanked.delete(placement);
    pending.splice(0, pending.length, ...notRanked);
  }
  return { sampled: [...sampled.values()], ...(choices !== writtenChoices && { contenders }) };
}

/** Configurations can only be compared in a placement that they all have. */
function listSharedPlacements(plans: readonly PlannedSet[]): readonly FaultPlacement[] {
  const [first, ...others] = plans.map(({ scenario }) =>
    moveToOtherNodes(scenario, findMainFault(scenario)?.row.line),
  );
  return first!.filter((one) =>
    others.every((own) => own.some((each) => identifyPlace(each) === identifyPlace(one))),
  );
}

function identifyPlace({ where }: FaultPlacement): string {
  return JSON.stringify(where);
}

function listChosen(choices: readonly Recommendation[]): readonly number[] {
  return choices
    .flatMap(({ cell, equals, evaders }) => [cell, ...equals, ...evaders])
    .toSorted((a, b) => a - b);
}

function toRow({ columns, rows }: SampledMap, row: number) {
  return buildMapRow({ name: '', label: '', isFix: false }, columns, rows[row]!);
}

/** Samples one column, and no cell twice. Rows that have not been sampled are empty. */
function createSampler(plans: readonly PlannedSet[], column: LengthColumn) {
  const known = new Map<string, readonly LengthSample[]>();
  return function* (placement: FaultPlacement, wanted: readonly number[], seeds: number): Rounds<SampledMap> {
    const getKey = (row: number): string => `${row} ${seeds} ${identifyPlace(placement)}`;
    const missing = wanted.filter((row) => !known.has(getKey(row)));
    const columns = [{ ...column, seeds }];
    const made = yield* sampleLengths(
      missing.map((row) => plans[row]!),
      columns,
      placement,
    );
    for (const [nth, row] of missing.entries()) known.set(getKey(row), made[nth]!);
    return { columns, rows: plans.map((_, row) => known.get(getKey(row)) ?? []) };
  };
}
