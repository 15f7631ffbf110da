/** Maps how a problem depends on the start time and the duration of its fault, using the minimal scenario. */
import {
  isMap,
  readRows,
  formatSeconds,
  changeClients,
  setKeys,
  type Draft,
} from '../../fixes/edits/draft.ts';
import type { Rounds } from '../../runner/rounds.ts';
import { ProblemFilter, type FilterOptions } from './problem-filter.ts';
import { loadScenario, type Reproduction } from './shrink.ts';
import type { TimedFault } from './stage.ts';
import { parseQuantity, time } from '../../scenario/units.ts';
import { SECOND_US } from '../../time.ts';
import { isContainedIn } from './counted-problem.ts';

export interface FaultMapReport {
  /** Start times and lengths of the fault, in seconds. */
  readonly starts: readonly number[];
  readonly lengths: readonly number[];
  /** Affected messages, by duration and then by start time; null where the finding did not appear. */
  readonly messages: readonly (readonly (number | null)[])[];
}

const LENGTHS_US = [1, 3, 10, 30, 60, 90, 120, 180].map((seconds) => seconds * SECOND_US);
const STARTS_US = [0, 10, 250, 500, 1_000, 2_500, 5_000, 10_000].map((ms) => ms * 1_000);

/** Makes the map. Returns null unless the finding has a single fault with a duration. */
export function* buildFaultMap(
  { draft, problem }: Reproduction,
  placed: readonly TimedFault[],
  options: FilterOptions,
): Rounds<FaultMapReport | null> {
  const fault = createFaultPlacer(draft);
  if (fault === null) return null;
  const grid = LENGTHS_US.flatMap((lengthUs) => STARTS_US.map((laterUs) => ({ lengthUs, laterUs })));
  const scenarios = grid.flatMap(
    ({ lengthUs, laterUs }) => loadScenario(fault(laterUs, lengthUs), options) ?? [],
  );
  const found = new Map<number, number>();
  if (scenarios.length < grid.length) return null;
  yield {
    scenarios,
    onRun: (nth, run) => {
      const scenario = scenarios[nth]!;
      const filter = new ProblemFilter(scenario, options);
      const shown = run && filter.select(run, placed).find((each) => isContainedIn(each, problem));
      if (shown) found.set(nth, shown.messages);
    },
  };
  const beganUs = readTimeUs(readRows(draft, 'chaos')[0]);
  return {
    starts: STARTS_US.map((us) => (beganUs + us) / SECOND_US),
    lengths: LENGTHS_US.map((us) => us / SECOND_US),
    messages: LENGTHS_US.map((_, row) =>
      STARTS_US.map((__, column) => found.get(row * STARTS_US.length + column) ?? null),
    ),
  };
}

/**
 * Returns a function that sets start and duration of the draft's only fault. The fault is one row with `for`, or a row
 * that breaks something and a row that starts it again. Null for other drafts.
 */
function createFaultPlacer(draft: Draft): ((laterUs: number, lengthUs: number) => Draft) | null {
  const [first, second, third] = readRows(draft, 'chaos');
  if (!isMap(first) || third !== undefined) return null;
  const end = isMap(second) && second['start'] !== undefined ? second : null;
  if (end === null && (second !== undefined || first['for'] === undefined)) return null;
  return (laterUs, lengthUs) => {
    const fromUs = readTimeUs(first) + laterUs;
    const fault = { ...first, at: formatSeconds(fromUs) };
    const stop = formatSeconds(readTimeUs(first) + lengthUs + 20 * SECOND_US);
    const traffic = changeClients(draft, (settings, kind) =>
      kind === 'publish' ? { ...settings, stop } : settings,
    );
    const lasting = { ...fault, for: formatSeconds(lengthUs) };
    const chaos = end === null ? [lasting] : [fault, { ...end, at: formatSeconds(fromUs + lengthUs) }];
    return setKeys(traffic, { chaos });
  };
}

function readTimeUs(row: Draft[string] | undefined): number {
  const at = isMap(row) ? row['at'] : undefined;
  return typeof at === 'string' ? (parseQuantity(time, at) ?? 0) : 0;
}
