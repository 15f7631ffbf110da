/** Chooses the lengths and seeds of a map from the set of configurations, whatever their order or written length. */
import type { Scenario } from '../../../scenario/model.ts';
import type { LengthColumn } from '../../../analysis/result/length-map.ts';
import { describeWrittenFault, variesFaultLength } from '../../../runs/fault-lengths.ts';
import { computeDetectionUs, computeUndetectedUs, BLIP_US } from '../../../faults/catalog.ts';
import { findShortestTicktimeUs } from '../../../scenario/ticktimes.ts';
import { stageLength } from './stage-length.ts';
import { estimateCost, RUN_BUDGET } from '../../../runs/aim-variations.ts';
import { reread } from '../../../fixes/edits/reread.ts';
import { tryIfValid } from '../../../fixes/edits/change.ts';
import { SECOND_US } from '../../../time.ts';

/** With the written one and the outage, so many fit into a terminal. Each tick time has a column in any case. */
const COLUMNS_MAX = 6;
/** Columns that are not essential are left out beyond this. */
const RUNS_MAX = 360;
const MESSAGES_MAX = 3 * RUN_BUDGET.messages;
const SEEDS = 3;
/** A fault that ends during detection starts a race, which as few as one seed in six loses. */
const RACE_SEEDS = 10;
/** A configuration has no race at a length that is aimed at another tick time. */
const BYSTANDER_SEEDS = 2;
/** `--seeds` raises the seeds of each column up to this. */
const SEEDS_MAX = 20;
/** After detection, nodes have given up reconnecting, and have paused or failed over, well within this time. */
const SETTLED_US = 75 * SECOND_US;

interface PlannedLength {
  readonly us: number;
  readonly seeds: number;
  /** The tick time whose detection this length is aimed at. */
  readonly ticktimeUs?: number;
}

export interface PlannedColumn extends LengthColumn {
  /** The tick times whose detection this length is aimed at. Absent if it concerns every configuration. */
  readonly ticktimesUs?: readonly number[];
  /** With `ticktimesUs`: the most seeds for a configuration with another tick time. */
  readonly bystanderSeeds?: number;
}

function listTicktimesUs(scenario: Scenario): readonly number[] {
  return [scenario.netTicktimeUs, findShortestTicktimeUs(scenario)];
}

/** False for a length that is only aimed at the tick times of other configurations. */
export function concerns({ ticktimesUs }: PlannedColumn, scenario: Scenario): boolean {
  return ticktimesUs?.some((us) => listTicktimesUs(scenario).includes(us)) ?? true;
}

export function countSeeds(column: PlannedColumn, scenario: Scenario): number {
  return concerns(column, scenario) ? column.seeds : Math.min(column.seeds, column.bystanderSeeds!);
}

/** The lengths in the order of their importance. The first is the longest. */
function listLengths(
  scenarios: readonly Scenario[],
): Record<'essential' | 'further', readonly PlannedLength[]> {
  const ticks = [...new Set(scenarios.flatMap(listTicktimesUs))]
    .toSorted((a, b) => b - a)
    .map((netTicktimeUs) => ({ netTicktimeUs }));
  const plan = (us: number): PlannedLength => ({ us, seeds: SEEDS });
  const longest = plan(computeDetectionUs(ticks[0]!, SETTLED_US));
  if (!scenarios.some((each) => describeWrittenFault(each)?.needsDetection))
    return { essential: [longest, plan(BLIP_US)], further: [] };
  return {
    essential: [
      longest,
      ...ticks.map(({ netTicktimeUs: us }) => ({ us, seeds: RACE_SEEDS, ticktimeUs: us })),
      plan(Math.max(SECOND_US, computeUndetectedUs(ticks.at(-1)!))),
    ],
    further: [
      // Each seed loses its race at other lengths, so the middle of the window finds those that its start misses.
      ...ticks.map((tick) => ({
        us: Math.round((tick.netTicktimeUs + computeDetectionUs(tick, 0)) / 2 / SECOND_US) * SECOND_US,
        seeds: RACE_SEEDS,
        ticktimeUs: tick.netTicktimeUs,
      })),
      ...ticks.map((tick) => ({ ...plan(computeDetectionUs(tick, 0)), ticktimeUs: tick.netTicktimeUs })),
      // The earliest detection, without the margin for TCP's backoff.
      ...ticks.map((tick) => ({ ...plan(2 * computeUndetectedUs(tick)), ticktimeUs: tick.netTicktimeUs })),
    ],
  };
}

/** `lightened` names the columns with light traffic. Null if there can be no fair map, or if it is too costly. */
export function planColumns(
  scenarios: readonly Scenario[],
  lightened: 'none' | 'all_but_longest' | 'all',
  seedsAsked = 1,
): readonly PlannedColumn[] | null {
  // A matrix that varies the length asks about those lengths.
  if (variesFaultLength(scenarios)) return null;
  const { essential, further } = listLengths(scenarios);
  const isLightAt = (us: number): boolean =>
    us === essential[0]!.us ? lightened === 'all' : lightened !== 'none';
  const chosen: (PlannedLength & { readonly cost: number })[] = [];
  const sum = (read: (each: (typeof chosen)[number]) => number): number =>
    chosen.reduce((all, each) => all + read(each), 0);
  for (const length of [...essential, ...further]) {
    const isEssential = essential.includes(length);
    if (
      !isEssential &&
      (chosen.length >= COLUMNS_MAX || sum(({ seeds }) => seeds * scenarios.length) >= RUNS_MAX)
    )
      break;
    if (length.us === 0 || chosen.some(({ us }) => us === length.us)) continue;
    const cost = estimateColumn(scenarios, length.us, isLightAt(length.us));
    if (cost !== null) chosen.push({ ...length, cost });
    else if (chosen.length === 0) return null;
    if (sum((each) => each.cost) <= MESSAGES_MAX) continue;
    if (isEssential) return null;
    chosen.pop();
  }
  // Light runs have a budget of their own, so that heavy traffic does not cost the races their seeds.
  const afford = (light: boolean): number =>
    Math.min(1, MESSAGES_MAX / sum(({ us, seeds, cost }) => (isLightAt(us) === light ? seeds * cost : 0)));
  const seedsMin = Math.min(seedsAsked, SEEDS_MAX);
  const bystanderSeeds = Math.max(BYSTANDER_SEEDS, seedsMin);
  const listAims = (us: number): Pick<PlannedColumn, 'ticktimesUs' | 'bystanderSeeds'> => {
    const aims = [...essential, ...further].filter((each) => each.us === us).map((each) => each.ticktimeUs);
    return aims.every((each) => each !== undefined) ? { ticktimesUs: aims, bystanderSeeds } : {};
  };
  return chosen
    .toSorted((a, b) => a.us - b.us)
    .map(({ us, seeds }) => ({
      seconds: us / SECOND_US,
      seeds: Math.max(Math.floor(seeds * afford(isLightAt(us))), seedsMin),
      isWritten: false,
      isRanked: true,
      hasLightTraffic: isLightAt(us),
      ...listAims(us),
    }));
}

/** The cost of one seed of all rows; null if some row cannot have this length. */
function estimateColumn(scenarios: readonly Scenario[], us: number, isLight: boolean): number | null {
  let cost = 0;
  for (const scenario of scenarios) {
    const changes = stageLength(scenario, us, isLight);
    const staged = changes && tryIfValid(() => reread(scenario, changes));
    if (staged === null) return null;
    cost += Math.ceil(estimateCost(staged));
  }
  return cost;
}

/** The length at which this configuration races with its failure detector, if the map has no such column. */
export function findUnmappedRace(
  scenario: Scenario,
  columns: readonly PlannedColumn[],
): PlannedColumn | null {
  const seconds = scenario.netTicktimeUs / SECOND_US;
  const isMapped = columns.some((each) => each.seconds === seconds && !each.isWritten);
  if (isMapped || describeWrittenFault(scenario)?.needsDetection !== true) return null;
  const planned = columns.filter(({ isWritten }) => !isWritten);
  const [race] = planned.toSorted((a, b) => b.seeds - a.seeds);
  return { ...omitAims(race!), seconds, isRanked: false };
}

export function omitAims({
  ticktimesUs: _ticktimesUs,
  bystanderSeeds: _seeds,
  ...column
}: PlannedColumn): LengthColumn {
  return column;
}
