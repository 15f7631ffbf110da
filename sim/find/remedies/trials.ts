/**
 * The trials of a search for remedies. A trial repeats the run with a change and the same seed. Effort is counted in
 * events of the engine, never in time, so the same trials are made on every machine.
 */
import type { RunResult } from '../../ledger/result.ts';
import type { ToldCause } from '../../ledger/words/cause-list.ts';
import type { Scenario } from '../../scenario/model.ts';
import { changeText, ifValid, type Reading, readingWith } from './change.ts';
import { type HarmFigures, harmFiguresOf } from './compare-runs.ts';
import type { Proposal } from './situation.ts';

/** The parts of a run that the search uses. */
export interface TriedRun {
  readonly result: RunResult;
  readonly causes: readonly ToldCause[];
  readonly events: number;
}

export interface ScenarioRunner {
  /** Reads the scenario again. Throws ScenarioError if it is not valid. */
  readonly read: (reading: Reading) => readonly Scenario[];
  /** Runs the scenario with the seed of the original run. Throws ScenarioError if its cluster cannot form. */
  readonly run: (scenario: Scenario) => TriedRun;
  /** The command line for such a run. */
  readonly command: (reading: Reading) => string;
}

/** The result of a proposal. */
export interface Trial {
  readonly proposal: Proposal;
  readonly reading: Reading;
  readonly run: TriedRun;
  readonly figures: HarmFigures;
}

/** Number of events that may always be used, even after a short run: about a second of work. */
const EVENTS_LEAST = 500_000;
/**
 * Number of events that the first trial may always use. It is the likeliest to help, and a cluster that works has more
 * to do than one that is down.
 */
const FIRST_EVENTS = 2_000_000;
/** Largest number of trials. Reading a large scenario again is work too. */
const TRIALS_MAX = 10;
/** Share of the run's events that may be used after a long run. A run with a remedy often has more to do. */
const EVENTS_SHARE = 1.25;
/**
 * The same if only the outage is repeated. Each trial is short then, and a quorum queue may need five times the events.
 */
const OUTAGE_SHARE = 3;

export class Trials {
  /** The figures with which trials are compared. */
  readonly before: HarmFigures;
  /** Trials by their changes; null if a proposal could not be tried. */
  private readonly byChanges = new Map<string, Trial | null>();
  private eventsLeft: number;
  /** True if a trial was left out or broken off for lack of events. */
  private isCutShort = false;

  /** `baseline` is the run with which trials are compared: the whole run, or its outage alone. */
  constructor(
    readonly scenario: Scenario,
    readonly run: TriedRun,
    readonly runner: ScenarioRunner,
    private readonly baseline: TriedRun = run,
  ) {
    this.before = harmFiguresOf(baseline.result);
    const share = baseline === run ? EVENTS_SHARE : OUTAGE_SHARE;
    this.eventsLeft = Math.max(Math.ceil(run.events * share), EVENTS_LEAST);
  }

  /** All trials that came to an end, in the order in which they were made. */
  get all(): readonly Trial[] {
    return [...this.byChanges.values()].filter((trial) => trial !== null);
  }

  /** True if the events that are left are enough for one trial at most. */
  get isNextTheLast(): boolean {
    return this.eventsLeft < this.baseline.events * 1.5;
  }

  /** True if a trial was left out or broken off because the run is large. */
  get isRunTooLarge(): boolean {
    return this.isCutShort && this.run.events > EVENTS_LEAST;
  }

  /** The trial of a proposal; null if the proposal was not tried, or could not be tried. */
  of(proposal: Proposal): Trial | null {
    return this.byChanges.get(keyOf(proposal)) ?? null;
  }

  /** Tries a proposal. Returns false if nothing was done: the proposal was tried before, or no effort is left. */
  make(proposal: Proposal): boolean {
    const key = keyOf(proposal);
    if (this.byChanges.has(key)) return false;
    // A run with a change rarely needs fewer events than the run without it.
    const isTooLarge = this.eventsLeft < this.baseline.events;
    if (isTooLarge) this.isCutShort = true;
    if (isTooLarge || this.byChanges.size >= TRIALS_MAX) return false;
    this.byChanges.set(key, this.perform(proposal));
    return true;
  }

  private perform(proposal: Proposal): Trial | null {
    const reading = readingWith(this.scenario, proposal.changes);
    return ifValid(() => {
      const [scenario, ...others] = this.runner.read(reading);
      if (scenario === undefined || others.length > 0) return null;
      const room = this.byChanges.size === 0 ? Math.max(this.eventsLeft, FIRST_EVENTS) : this.eventsLeft;
      const events = Math.min(scenario.limits.events, room);
      const run = this.runner.run({ ...scenario, limits: { ...scenario.limits, events } });
      this.eventsLeft -= run.events;
      if (run.result.verdict !== 'unknown')
        return { proposal, reading, run, figures: harmFiguresOf(run.result) };
      this.isCutShort = true;
      return null;
    });
  }
}

function keyOf({ changes }: Proposal): string {
  return changes.map(changeText).join('\n');
}
