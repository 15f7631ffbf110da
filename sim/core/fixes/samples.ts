/** A change is judged on many runs: the scenario's own, and those with other seeds and lengths of its fault. */
import {
  compareRunsByImpact,
  impactOrder,
  isSerious,
  losesOrStrands,
} from '../analysis/scorecard/impact-order.ts';
import { hasImpact } from '../analysis/scorecard/scorecard-table.ts';
import { measureScorecard, type Scorecard, type ScorecardColumn } from '../analysis/scorecard/scorecard.ts';
import { findWorstVariation } from '../analysis/scorecard/scorecard-words.ts';
import type { TriedVariation } from '../analysis/scorecard/tried-variation.ts';
import { describeOwnRun, type FaultVariation, listFaults } from '../experiments/fault-lengths.ts';
import { hasTwoNodeCluster } from '../scenario/settings/setting.ts';
import { aimVariations, RUN_BUDGET } from '../experiments/aim-variations.ts';
import { formatChange, toRereadOptions } from './change.ts';
import { type Edits, listChanges } from './edit.ts';
import type { ScenarioRunner, Steps, Trial, Trials } from './trials.ts';
import { isHalved, listGains } from './worthwhile.ts';

/** What the variations of the run as written may take together. Redeliveries can make a small scenario a large run. */
const VARIATION_EVENTS_MAX = 2_400_000;

/** The same for those that each change is judged on. */
const JUDGED_EVENTS_MAX = 1_100_000;

const VARIATIONS_MAX = RUN_BUDGET.aimed + RUN_BUDGET.asWritten + 2;
/** Each variation that a change is judged on is run many times. The worst one comes on top. */
export const JUDGED_MAX = 9;
const FEW_RUNS = 3;

/** A partition that remains in more of the runs is the rule. */
export const RACE_SHARE = 0.5;

export interface SampledRun extends Scorecard {
  /** The longest wait for a confirm, which a longer wait of a consumer hides in the outage. */
  readonly confirmWaitS: number;
  readonly isResized: boolean;
  /** Why the cluster does not end healthy; empty if it does, or if no record shows it. */
  readonly endCause: string;
}

export class Samples {
  readonly variationsMax: number;
  /** The scenario's own run comes first. */
  private variations: readonly FaultVariation[];
  private readonly known = new Map<string, SampledRun | null>();

  constructor(
    private readonly trials: Trials,
    most = Infinity,
  ) {
    const { scenario, seed, shortcut, baseline } = trials;
    const affordable = shortcut === null ? Math.floor(VARIATION_EVENTS_MAX / baseline.run.events) : 0;
    const planned = listFaults(scenario).length === 0 ? 0 : VARIATIONS_MAX;
    this.variationsMax = Math.min(most, affordable, planned);
    this.variations = [describeOwnRun(scenario, seed)];
  }

  get own(): FaultVariation {
    return this.variations[0]!;
  }

  /**
   * Runs the scenario as written. A variation that cannot be run is left out from then on, as are those beyond the
   * budget for changes.
   */
  *runAsWritten(command: ScenarioRunner['command']): Steps<readonly TriedVariation[]> {
    const tried = new Map<FaultVariation, TriedVariation>();
    for (const variation of [this.own, ...(yield* this.aim())]) {
      const sample = yield* this.measure([], variation);
      if (sample === null) continue;
      const { confirmWaitS: _, endCause: __, isResized, ...scorecard } = sample;
      const { changes, ...own } = variation;
      const repeat = command(toRereadOptions(this.trials.scenario, changes), own.seed);
      tried.set(variation, { configuration: '', ...own, isResized, scorecard, command: repeat });
    }
    const worst = findWorstVariation([...tried.values()]);
    const others = [...tried.keys()].slice(1);
    const count = Math.min(JUDGED_MAX, Math.floor(JUDGED_EVENTS_MAX / this.trials.baseline.run.events) - 1);
    this.variations = [this.own, ...others.filter((each, nth) => nth < count || tried.get(each) === worst)];
    return [...tried.values()];
  }

  private *aim(): Steps<readonly FaultVariation[]> {
    const { trials, variationsMax } = this;
    if (variationsMax === 0) return [];
    const aimed = Math.ceil((RUN_BUDGET.aimed * variationsMax) / VARIATIONS_MAX);
    const rounds = aimVariations(trials.scenario, trials.seed, { ...RUN_BUDGET, aimed }, (changes) =>
      trials.apply(changes),
    );
    for (;;) {
      const { done, value } = rounds.next();
      if (done === true) return value.slice(0, variationsMax);
      for (const [nth, pilot] of value.scenarios.entries()) value.onRun(nth, yield pilot);
    }
  }

  /** Edits that move or add steps would not fit a fault of another length. */
  listFor(edits: Edits): readonly FaultVariation[] {
    const movesSteps = listChanges(edits).some(({ path }) => /^chaos(?:$|\.\+|\.\d+\.for$)/.test(path));
    return this.variations.filter(({ changes }) => !movesSteps || changes.length === 0);
  }

  /** Null if the edits are not valid, or if the run could not be made or did not end. */
  *run(edits: Edits, variation: FaultVariation): Steps<Pick<Trial, 'fixed' | 'run'> | null> {
    const { trials } = this;
    if (variation === this.own)
      return edits.length === 0 ? trials.baseline : yield* trials.test(edits, 'sample');
    const fixed = trials.apply([...listChanges(edits), ...variation.changes]);
    const run = fixed && (yield* trials.run(fixed, 'sample', 0, variation.seed));
    return run && { fixed, run };
  }

  *measure(edits: Edits, variation: FaultVariation): Steps<SampledRun | null> {
    const key = [variation.seed, ...listChanges(edits).map(formatChange)].join('\n');
    if (!this.known.has(key)) {
      const result = (yield* this.run(edits, variation))?.run.result;
      const wait = result?.worst_clients.without_confirm;
      const confirmWaitS = wait && wait.between_turns !== true ? wait.until - wait.from : 0;
      const isResized = variation.changes.length > 0;
      const endCause = result?.answer.columns?.find(({ column }) => column === 'ends')?.cause?.text ?? '';
      this.known.set(key, result ? { ...measureScorecard(result), confirmWaitS, isResized, endCause } : null);
    }
    return this.known.get(key) ?? null;
  }

  /** A variation with serious impact: the scenario's own if that has any, or else the worst. */
  *findSerious(edits: Edits): Steps<FaultVariation | null> {
    let worst: { variation: FaultVariation; run: Scorecard } | null = null;
    for (const variation of this.listFor(edits)) {
      const run = yield* this.measure(edits, variation);
      if (run === null || !isSerious(run)) continue;
      if (variation === this.own) return variation;
      if (worst === null || compareRunsByImpact(run, worst.run) > 0) worst = { variation, run };
    }
    return worst?.variation ?? null;
  }

  /** A row of scorecards for each set of edits, over the variations that could be run with all of them. */
  *measureAll(
    rows: readonly Edits[],
    variations = this.listFor(rows.flat()),
  ): Steps<readonly SampledRun[][]> {
    const table = rows.map((): SampledRun[] => []);
    for (const variation of variations) {
      const cards: (SampledRun | null)[] = [];
      for (const edits of rows) cards.push(yield* this.measure(edits, variation));
      if (cards.every((card) => card !== null)) cards.forEach((card, nth) => table[nth]!.push(card));
    }
    return table;
  }

  /** Positive if `after` is worth having instead of `before`, and negative for the reverse. The runs are pairs. */
  weigh(before: readonly SampledRun[], after: readonly SampledRun[]): number {
    const { total } = this.trials.baseline.run.result.work;
    // Two nodes have no majority without one, so even a short outage would last as long as any other fault. Ending it
    // is a gain, but the seconds that a change takes to fail over are no loss.
    const leastGainedS = hasTwoNodeCluster(this.trials.scenario) ? 0 : undefined;
    const countGains = (
      column: ScorecardColumn,
      from: readonly Scorecard[],
      to: readonly Scorecard[],
      leastHalvedS?: number,
    ): number =>
      from.filter((run, nth) => listGains(run, to[nth]!, total, leastHalvedS).includes(column)).length;
    const count = (runs: readonly Scorecard[], has: (run: Scorecard) => boolean): number =>
      runs.filter(has).length;
    // Among many runs, one is luck, unless the other side never has that impact.
    const discount = (balance: number, has: (run: Scorecard) => boolean): number =>
      before.length > FEW_RUNS && Math.abs(balance) < 2 && before.some(has) && after.some(has) ? 0 : balance;
    // The other lengths are chosen to provoke races, so the fault as written says more about how the cluster ends.
    const endsBadly = ({ isResized, ends }: SampledRun): boolean => !isResized && ends.length > 0;
    const asWritten = before.filter(endsBadly).length - after.filter(endsBadly).length;
    const weighColumn = (column: ScorecardColumn): number =>
      (column === 'ends' ? asWritten : 0) ||
      discount(countGains(column, before, after, leastGainedS) - countGains(column, after, before), (run) =>
        hasImpact(run, column),
      );
    // Stranding the messages of every run is no cure for losing those of one.
    const ofFailed = discount(count(before, losesOrStrands) - count(after, losesOrStrands), losesOrStrands);
    const [from, to] = [findConfirmWait(before), findConfirmWait(after)];
    const ofPublishers = Number(isHalved(from, to)) - Number(isHalved(to, from));
    return [ofFailed, ...impactOrder.map(weighColumn), ofPublishers].find((balance) => balance !== 0) ?? 0;
  }

  /**
   * Any cluster with a majority can lose the race with a fault, and stay partitioned. If that costs no message, it is a
   * row of the table, and no reason to withhold what helps otherwise.
   */
  isWorthAdopting(before: readonly SampledRun[], after: readonly SampledRun[]): boolean {
    const ignoreRaces = (runs: readonly SampledRun[]): readonly SampledRun[] =>
      runs.map((run) => ({ ...run, ends: run.ends.filter((end) => end !== 'partitioned') }));
    if (this.weigh(before, after) > 0) return true;
    const isWorseAsWritten =
      measurePartitionedShare(after) > Math.max(RACE_SHARE, measurePartitionedShare(before));
    return !isWorseAsWritten && this.weigh(ignoreRaces(before), ignoreRaces(after)) > 0;
  }
}

export function findConfirmWait(runs: readonly SampledRun[]): number {
  return Math.max(0, ...runs.map(({ confirmWaitS }) => confirmWaitS));
}

/** Of the runs with the fault as written, the share that ends partitioned. */
export function measurePartitionedShare(runs: readonly SampledRun[]): number {
  const written = runs.filter(({ isResized }) => !isResized);
  return written.filter(({ ends }) => ends.includes('partitioned')).length / written.length;
}
