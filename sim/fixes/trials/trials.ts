/**
 * Makes the trials of the search for a fix, caches them, and charges them to its budget. A trial is one run of the
 * scenario with a candidate change. The budget counts events of the engine, never time, so every machine makes the same
 * trials.
 */
import { hasReachedLimit } from '../../analysis/result/check-verdict.ts';
import { missesFault } from '../../analysis/result/skipped-steps.ts';
import { LIMIT_SHARE } from '../../engine/run/limits.ts';
import { RATE_PER_SECOND_MIN } from '../../runs/lower-rates.ts';
import { hashText } from '../../kernel/digest.ts';
import { getOrInsert } from '../../kernel/get-or-insert.ts';
import type { Scenario } from '../../scenario/model.ts';
import { countPlannedMessages } from '../../scenario/queries/planned-size.ts';
import {
  type Change,
  formatChange,
  tryIfValid,
  type RereadOptions,
  toRereadOptions,
} from '../edits/change.ts';
import { type Edits, listChanges } from '../edits/edit.ts';
import type { Representatives } from '../edits/representatives.ts';
import { type LighterLoad, planLighterLoad } from './lighter-load.ts';
import type { AnalysedRun } from '../../engine/scenario-run.ts';
import type { AnalysedRounds } from '../../runs/analysed-rounds.ts';

/** The parts of a run that the search uses. */
export interface TriedRun extends Pick<
  AnalysedRun,
  'result' | 'causes' | 'problems' | 'events' | 'rehearsal' | 'stages' | 'check'
> {
  /** What the maker of the run has added for readers. The search only carries it along, so that advice can quote it. */
  readonly narration?: unknown;
}

/** Keeps only those parts, so that the rest of the run, such as its history, can be freed. */
export function toTriedRun(run: TriedRun | null): TriedRun | null {
  return (
    run && {
      result: run.result,
      causes: run.causes,
      problems: run.problems,
      events: run.events,
      ...(run.narration !== undefined && { narration: run.narration }),
      ...(run.rehearsal && { rehearsal: run.rehearsal }),
      ...(run.stages && { stages: run.stages }),
      ...(run.check && { check: run.check }),
    }
  );
}

export interface SearchProgress {
  /** The edits of each step that has been chosen so far. The other runs have not verified them yet. */
  readonly steps: readonly Edits[];
  /** About how many runs remain, if no further step is needed. */
  readonly runsLeft: number;
}

export interface ScenarioRunner {
  /** Reads the scenario again. Throws ScenarioError if it is not valid. */
  readonly read: (reading: RereadOptions) => readonly Scenario[];
  /**
   * Runs the scenario, by default with the seed of the original run. Throws ScenarioError if its cluster cannot form.
   */
  readonly run: (scenario: Scenario, seed?: number) => TriedRun;
  /** The command line for such a run. */
  readonly command: (reading: RereadOptions, seed?: number) => string;
  readonly onProgress?: ((progress: SearchProgress) => void) | undefined;
  /** Set if the scenario is a reduced one. Advice then has to cover the queues and clients that were left out. */
  readonly representatives?: Representatives | undefined;
}

/** What it takes to state a change for the user's scenario. */
export type ChangeWriter = Pick<ScenarioRunner, 'command' | 'representatives'>;

/** Runs that do not depend on each other, so that they may be made at the same time. */
export interface TrialBatch {
  /** Each has its seed. */
  readonly scenarios: readonly Scenario[];
  /** The edits that the first one tests, for a display of progress. */
  readonly edits: Edits;
  /** About how many events they take together, not counting runs with light traffic. */
  readonly events: number;
}

/** The runs of a batch. An entry is null if the cluster of its scenario could not form. */
export type BatchRuns = readonly (TriedRun | null)[];

/** A part of the search. It yields batches, and gets their runs. */
export type Steps<Result> = Generator<TrialBatch, Result, BatchRuns>;

/** Joins the batches of several parts. The results do not depend on where the runs are made. */
export function* joinSteps<Result>(parts: readonly Steps<Result>[]): Steps<readonly Result[]> {
  let states = parts.map((part) => part.next());
  for (;;) {
    const batches = states.flatMap(({ done, value }) => (done === true ? [] : value));
    if (batches.length === 0) return states.map(({ value }) => value as Result);
    const scenarios = batches.flatMap((batch) => batch.scenarios);
    const events = batches.reduce((sum, batch) => sum + batch.events, 0);
    const runs = [...(yield { scenarios, edits: batches[0]!.edits, events })];
    states = states.map((state, nth) =>
      state.done === true ? state : parts[nth]!.next(runs.splice(0, state.value.scenarios.length)),
    );
  }
}

/** Converts steps into rounds, for a feature whose runner makes the runs. `onRun` gets each complete run. */
export function* toRounds<Result, Run extends TriedRun = AnalysedRun>(
  steps: Steps<Result>,
  onRun?: (run: Run) => void,
): AnalysedRounds<Result, Run> {
  let step = steps.next();
  while (step.done !== true) {
    const runs: (Run | null)[] = [];
    const scenarios = step.value.scenarios.map((each) => (onRun ? { ...each, stopsAt: undefined } : each));
    yield { scenarios, onRun: (_, run) => void runs.push(run) };
    for (const run of runs) if (run !== null) onRun?.(run);
    step = steps.next(runs);
  }
  return step.value;
}

/** Makes the pilot runs of these rounds as trials. */
export function* runPilots<Result>(trials: Trials, rounds: AnalysedRounds<Result, TriedRun>): Steps<Result> {
  let round = rounds.next();
  for (; round.done !== true; round = rounds.next()) {
    const pilots = yield* joinSteps(round.value.scenarios.map((pilot) => trials.run(pilot, [], null)));
    for (const [nth, pilot] of pilots.entries()) round.value.onRun(nth, pilot);
  }
  return round.value;
}

/** The circumstances in which a setup is run. */
export interface TrialCase {
  readonly seed: number;
  /** Overrides that vary the fault. They are applied after the fix's edits. */
  readonly changes: readonly Change[];
  /** Replaces the traffic with lighter traffic, and perhaps the fault with another. Null if that is not possible. */
  readonly stage?: (scenario: Scenario) => Scenario | null;
  /** True if `changes` make the traffic light. Unlike a staged run, such a run has a command. */
  readonly isLight?: boolean;
  /** With `isLight`: the length limits that go with the lower rates. */
  readonly lowerLimits?: LighterLoad['lowerLimits'];
  /** For a run of the check: the scenario of the user's file. The search may have begun with a variation of it. */
  readonly base?: Scenario | undefined;
  /** With `isLight`: the same case at the user's traffic. */
  readonly full?: TrialCase;
}

export interface Trial {
  readonly edits: Edits;
  /** The changes that vary the fault. */
  readonly variation: readonly Change[];
  /** The scenario as it was run. */
  readonly scenario: Scenario;
  readonly run: TriedRun;
}

/** In events. */
const BUDGET = {
  total: 18_000_000,
  /** No new change is tried once only this share is left. It is kept for checking the advice. */
  reserveShare: 0.4,
  /** Light runs may exceed the budget by this much, so that a fix can be checked however small the effort. */
  overdraft: 600_000,
  /** What reading a scenario, forming its cluster and analysing its run cost. */
  perRun: 30_000,
  perCharacter: 0.5,
  /** A trial may grow to this multiple of a similar run, since a working cluster has more to do than a broken one. */
  growthMax: 8,
  /** A trial may also take this many events per planned message, in case the original stalled early. */
  perMessageMax: 150,
};

/** The share of the usual budget, at most 1, that costs about as much as `repeats` repeats of this run. */
export function toEffort(repeats: number, { events }: TriedRun): number {
  return Math.min(1, (repeats * (events + BUDGET.perRun)) / BUDGET.total);
}

/** The seeds of all cases but the user's own follow from this one, so that the advice does not depend on `--seed`. */
export const CASE_SEED = 1;

/** The runs of a search. Another search of the same run takes them from here, and is charged as if it made them. */
export type MadeTrials = Map<string, TriedRun | null>;

export class Trials {
  /** The fault as written, with the user's seed. */
  readonly own: TrialCase;
  /** Its run without edits. */
  readonly baseline: Trial;
  /** True once a run was beyond the budget. */
  hasSkippedRuns = false;
  /** The search sets it with each step, and each run counts it down. */
  progress: SearchProgress = { steps: [], runsLeft: 1 };
  private readonly scenarios = new Map<string, Scenario | null>();
  private readonly trials = new Map<TrialCase, Map<string, Trial | null>>();
  private readonly runs = new Map<string, TriedRun | null>();
  /** The runs that ended before they had settled, because they neared the search's limit of events. */
  private readonly hurried = new Set<TriedRun | null>();
  private readonly budget: number;
  private readonly overhead: number;
  private spent = 0;

  /** `effort` is the share of the usual budget. */
  constructor(
    readonly scenario: Scenario,
    run: TriedRun,
    private readonly read: ScenarioRunner['read'],
    effort = 1,
    private readonly made: MadeTrials = new Map(),
  ) {
    const { seed } = run.result;
    this.own = { seed, changes: [] };
    this.baseline = { edits: [], variation: [], scenario: this.apply([]) ?? scenario, run };
    this.trials.set(this.own, new Map([['', this.baseline]]));
    this.runs.set(fingerprint({ ...this.baseline.scenario, seed }), this.baseline.run);
    const { text, files = {} } = scenario.source;
    const characters = Object.values(files).reduce((sum, each) => sum + each.length, text.length);
    this.overhead = BUDGET.perRun + BUDGET.perCharacter * characters;
    this.budget = effort * BUDGET.total;
  }

  /** About how many runs this share of the remaining budget allows. */
  countRunsLeft(share = 1): number {
    const cost = this.baseline.run.events + this.overhead;
    return Math.max(0, Math.floor((share * (this.budget - this.spent)) / cost));
  }

  /** Charges a repeat of the user's run that was saved, so that the advice does not depend on how that run was made. */
  chargeRepeat(): void {
    this.spent += this.baseline.run.events + this.overhead;
  }

  /** True if only the reserve is left. */
  get isExhausted(): boolean {
    return this.spent > (1 - BUDGET.reserveShare) * this.budget || this.countRunsLeft() < 2;
  }

  /** The changes that were tried in a case, in order. */
  listMade(each: TrialCase): readonly Trial[] {
    const all = [...(this.trials.get(each)?.values() ?? [])].filter((trial) => trial !== null);
    return [...new Map(all.map((trial) => [trial.run, trial])).values()].slice(1);
  }

  /** The number of different changes that were tried in any case. */
  countTried(): number {
    const made = [...this.trials.keys()].flatMap((each) => this.listMade(each));
    return new Set(made.flatMap(({ edits }) => identify(listChanges(edits)) || [])).size;
  }

  /** The scenario with these changes; null if it is not valid. */
  apply(changes: readonly Change[], base = this.scenario): Scenario | null {
    return getOrInsert(this.scenarios, `${base === this.scenario}\n${identify(changes)}`, () => {
      const [scenario = null, ...others] = tryIfValid(() => this.read(toRereadOptions(base, changes))) ?? [];
      // A change is invalid if it needs a feature that the model has, but the user's release lacks.
      const needsLaterRelease =
        scenario?.lacking?.some((lack) => !this.scenario.lacking?.includes(lack)) === true;
      return others.length > 0 || needsLaterRelease ? null : scenario;
    });
  }

  /** The same seed and fault with light traffic. */
  lighten({ seed, changes }: TrialCase): TrialCase {
    const { rates, lowerLimits } = planLighterLoad(this.scenario, () => RATE_PER_SECOND_MIN);
    return {
      seed,
      changes: [...changes, ...rates],
      isLight: rates.length > 0,
      lowerLimits,
      full: { seed, changes },
    };
  }

  /**
   * Runs a case with these edits, or returns the cached run. Null if the edits do not fit the case, or if the run is
   * beyond the budget or does not end.
   */
  *test(edits: Edits, each = this.own): Steps<Trial | null> {
    const changes = listChanges(edits);
    const trialsOfCase = getOrInsert(this.trials, each, () => new Map<string, Trial | null>());
    const key = identify(changes);
    if (trialsOfCase.has(key)) return trialsOfCase.get(key)!;
    if (!fitsCase(edits, each)) return null;
    const fixed = each.lowerLimits && this.apply(changes);
    const variation = fixed ? [...each.changes, ...each.lowerLimits(fixed)] : each.changes;
    const varied = this.apply([...changes, ...variation], each.base);
    const scenario = varied && each.stage ? each.stage(varied) : varied;
    const isAffordable = isCheap(each)
      ? this.spent < this.budget + BUDGET.overdraft
      : this.countRunsLeft() > 0;
    this.hasSkippedRuns ||= !isAffordable;
    const ofOwn = this.trials.get(this.own)!.get(key)?.run;
    const run =
      scenario && isAffordable
        ? yield* this.run({ ...scenario, seed: each.seed }, edits, isCheap(each) ? null : ofOwn)
        : null;
    const isDecided =
      run && !hasReachedLimit(run.result) && !missesFault(run.result, this.baseline.run.result);
    // A run that the search's limit cut short is discarded, because users would get other numbers from its command.
    const isRepeatable = each.stage !== undefined || !this.hurried.has(run);
    trialsOfCase.set(key, isDecided && isRepeatable ? { edits, variation, scenario: scenario!, run } : null);
    return trialsOfCase.get(key)!;
  }

  /** Equal scenarios are run once. `similar` is a run of the same setup, or null if this one has light traffic. */
  *run(
    scenario: Scenario,
    edits: Edits = [],
    similar: TriedRun | null = this.baseline.run,
  ): Steps<TriedRun | null> {
    const expected = similar?.events ?? 0;
    const key = fingerprint(scenario);
    if (!this.runs.has(key)) {
      // The trial gets a limit of events, because an edit can start an endless loop of redeliveries.
      const room = Math.max(
        BUDGET.growthMax * (Math.max(expected, this.baseline.run.events) + this.overhead),
        BUDGET.perMessageMax * countPlannedMessages(scenario),
      );
      const events = Math.ceil(Math.min(scenario.limits.events, room, this.budget / 2));
      // Charged in advance, so that a batch cannot outgrow the budget.
      this.spent += expected + this.overhead;
      const limited: Scenario = { stopsAt: 'causes', ...scenario, limits: { ...scenario.limits, events } };
      const name = `${key} ${events}`;
      // A known run still waits for its batch, so that the budget is charged in the same order.
      const isKnown = this.made.has(name);
      const [run = this.made.get(name) ?? null] = yield {
        scenarios: isKnown ? [] : [limited],
        edits,
        events: isKnown ? 0 : expected,
      };
      this.made.set(name, toTriedRun(run));
      this.progress = { ...this.progress, runsLeft: Math.max(1, this.progress.runsLeft - 1) };
      this.spent += (run?.events ?? 0) - expected;
      this.runs.set(key, toTriedRun(run));
      if (
        run?.result.unsettled?.ended_by === 'cap' &&
        events < scenario.limits.events &&
        run.events >= LIMIT_SHARE * events
      )
        this.hurried.add(this.runs.get(key)!);
    }
    return this.runs.get(key)!;
  }
}

/** False if both the edits and the case change `chaos`. Steps that were moved or added would not fit another fault. */
function fitsCase(edits: Edits, { changes, base }: TrialCase): boolean {
  // The instants of a check are aimed at the steps that the edits leave.
  if (base !== undefined) return true;
  const movesSteps = listChanges(edits).some(({ path }) => /^chaos(?:$|\.\+|\.\d+\.for$)/.test(path));
  return !movesSteps || !changes.some(({ path }) => path.startsWith('chaos'));
}

function isCheap({ stage, isLight }: TrialCase): boolean {
  return stage !== undefined || isLight === true;
}

function identify(changes: readonly Change[]): string {
  return changes.map(formatChange).join('\n');
}

/** Equal for scenarios that differ only in how they are written, such as a default that is spelt out. */
export function fingerprint(scenario: Scenario | Scenario['workloads']): string {
  return hashText(
    JSON.stringify(scenario, (key: string, value: unknown) =>
      key === 'source' || key === 'line' ? undefined : value,
    ),
  );
}
