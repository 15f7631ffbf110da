/**
 * Runs the experiments of a search within its budget: first the parts that are known beforehand, then experiments that
 * are chosen by the results so far.
 */
import type { ScenarioRun } from '../../output/scenario-run.ts';
import type { SearchFindings } from './search-findings.ts';
import { Frontier, toExperimentKey } from './frontier.ts';
import type { ExperimentResult, FaultTimes, Memory } from './memory.ts';
import type { Deadline } from '../../runner/deadline.ts';
import { tryInTime } from './time-limit.ts';
import type { Rounds } from '../../runner/rounds.ts';
import type { FaultPlan } from './space.ts';
import type { Stage } from './stage.ts';
import type { Supports } from './supports.ts';
import type { Fault } from '../../faults/fault.ts';

/** Number of experiments of one part that were tried. */
export interface SearchCoverage {
  readonly what: string;
  readonly tried: number;
  readonly of: number;
  /** Experiments that ended with an error, and do not count as tried. Absent if there are none. */
  readonly errors?: number;
}

export interface Effort {
  /** Largest number of experiments. */
  readonly experiments: number;
  /** Results of earlier runs or other processes. If absent, this process runs all experiments. */
  readonly memory?: Memory;
  /**
   * Called before each experiment; true ends the search with the present findings. If the answer depends on a clock,
   * the findings differ between machines.
   */
  readonly isOver?: () => boolean;
  /** Abandons work in progress. `isOver` must be true from then on. */
  readonly deadline?: Deadline | undefined;
  /** Called before each round with the planned number of experiments and the findings so far. */
  readonly onProgress?: (planned: number, found: SearchFindings) => void;
}

/** Functions and objects that run and judge experiments. */
export interface Lab {
  readonly stage: Stage;
  readonly findings: SearchFindings;
  readonly options: Effort;
  /** The result that the memory has for an experiment. */
  readonly recall: (nth: number) => ReturnType<Memory['recall']>;
  readonly see: (placed: FaultPlan, run: ScenarioRun) => ExperimentResult;
}

export interface SearchPart {
  readonly what: string;
  readonly experiments: readonly FaultPlan[];
}

/** Number of experiments in a round: enough for many processes, and few enough to end in time. */
const ROUND = 64;
const PAIRS = 'pairs of overlapping faults';

interface NumberedPlan {
  readonly nth: number;
  readonly placed: FaultPlan;
  /** Set if earlier results decided the choice. */
  readonly chosen?: FaultTimes;
}

/** Tries the experiments of all parts, and then pairs and variations. `pairs` has the most likely pairs first. */
export function* tryAll(
  parts: readonly SearchPart[],
  faults: readonly Fault[],
  pairs: readonly FaultPlan[],
  supports: Supports,
  lab: Lab,
): Rounds<readonly SearchCoverage[]> {
  const { memory, experiments: most } = lab.options;
  const listed = parts.reduce((sum, { experiments }) => sum + experiments.length, 0);
  const planned = Math.min(listed + pairs.length, most);
  const prepared = tryInTime(lab.options.deadline, () => {
    const own = pairs.filter((_, nth) => memory?.isMine(listed + nth) !== false);
    return { frontier: new Frontier(faults, supports, own), keys: new Set(pairs.map(toExperimentKey)) };
  });
  if (prepared === null) return [...parts, { what: PAIRS, experiments: pairs }].map(toUntried);
  const { frontier, keys } = prepared;
  const learn = (placed: FaultPlan, seen: ExperimentResult | null): void => {
    if (seen === null) return;
    lab.findings.add(placed, seen.problems);
    frontier.learn(placed, seen.reached);
  };
  const covered: SearchCoverage[] = [];
  let next = 0;
  for (const { what, experiments } of parts) {
    const left = experiments
      .map((placed, place) => ({ nth: next + place, placed }))
      .filter(({ nth }) => nth < planned)
      .filter(({ nth }) => memory?.isMine(nth) !== false || lab.recall(nth) !== undefined);
    const hasResults: boolean[] = [];
    yield* tryEach(
      lab,
      planned,
      () => left.shift(),
      (placed, seen) => {
        hasResults.push(seen !== null);
        learn(placed, seen);
      },
    );
    covered.push(countCoverage(what, hasResults, experiments.length));
    next += experiments.length;
  }
  /** Whether each chosen experiment has a result. */
  const chosen = new Map<string, boolean>();
  const learnOnce = (placed: FaultPlan, seen: ExperimentResult | null): void => {
    // Two parts of a distributed search may have chosen the same experiment.
    if (chosen.has(toExperimentKey(placed))) return;
    chosen.set(toExperimentKey(placed), seen !== null);
    learn(placed, seen);
  };
  const choose = (): NumberedPlan | undefined => {
    while (next < most && memory?.isMine(next) === false) next += 1;
    const placed = next < most ? frontier.next() : null;
    if (placed === null) return undefined;
    next += 1;
    return { nth: next - 1, placed, chosen: placed.map(({ fault, atUs }) => [fault.id, atUs]) };
  };
  if (memory?.made === undefined) yield* tryEach(lab, planned, choose, learnOnce);
  else {
    const listedFaults = parts.flatMap(({ experiments }) => experiments.flat()).map(({ fault }) => fault);
    const known = new Map([...listedFaults, ...faults].map((fault) => [fault.id, fault]));
    for (const made of memory.made) {
      const placed = made.chosen.map(([id, atUs]) => ({ fault: known.get(id), atUs }));
      learnOnce(
        placed.flatMap(({ fault, atUs }) => (fault === undefined ? [] : [{ fault, atUs }])),
        lab.recall(made.nth) ?? null,
      );
    }
  }
  const varied = new Set([...frontier.varied, ...chosen.keys()].filter((key) => !keys.has(key)));
  const ofPairs = [...chosen].flatMap(([key, hasResult]) => (keys.has(key) ? hasResult : []));
  const ofVaried = [...chosen].flatMap(([key, hasResult]) => (keys.has(key) ? [] : hasResult));
  return [
    ...covered,
    countCoverage(PAIRS, ofPairs, pairs.length),
    countCoverage('follow-up variations', ofVaried, varied.size),
  ];
}

function countCoverage(what: string, hasResults: readonly boolean[], of: number): SearchCoverage {
  const tried = hasResults.filter(Boolean).length;
  return { what, tried, of, ...(tried < hasResults.length && { errors: hasResults.length - tried }) };
}

/** The experiments that the search did not get to. */
export function countLeftOut({ tried, of, errors = 0 }: SearchCoverage): number {
  return of - tried - errors;
}

export function countErrors(covered: readonly SearchCoverage[]): number {
  return covered.reduce((sum, { errors = 0 }) => sum + errors, 0);
}

export function toUntried({ what, experiments }: SearchPart): SearchCoverage {
  return { what, tried: 0, of: experiments.length };
}

/** Tries experiments in rounds until `next` has none left. `learn` gets their results in the same order. */
function* tryEach(
  { stage, findings, options, recall, see }: Lab,
  planned: number,
  next: () => NumberedPlan | undefined,
  learn: (placed: FaultPlan, seen: ExperimentResult | null) => void,
): Rounds<void> {
  const { memory, deadline } = options;
  while (options.isOver?.() !== true) {
    const round: NumberedPlan[] = [];
    const size = tryInTime(deadline, () => {
      for (let each = next(); each !== undefined; each = round.length < ROUND ? next() : undefined)
        round.push(each);
      return round.length;
    });
    if (size === null || size === 0) return;
    options.onProgress?.(Math.max(planned, round.at(-1)!.nth + 1), findings);
    const results = new Map(round.map((each) => [each, recall(each.nth)]));
    const unknown = round.filter((each) => results.get(each) === undefined);
    const learnKnown = (): void => {
      for (let [each] = round; each !== undefined; [each] = round) {
        const seen = results.get(each);
        if (seen === undefined) return;
        learn(each.placed, seen);
        round.shift();
      }
    };
    learnKnown();
    const scenarios = tryInTime(deadline, () => unknown.map(({ placed }) => stage.with(placed)));
    if (scenarios === null) return;
    yield {
      scenarios,
      onRun: (place, run) => {
        const each = unknown[place]!;
        const seen = run && see(each.placed, run);
        memory?.keep(each.nth, seen, each.chosen);
        results.set(each, seen);
        learnKnown();
      },
      isEnough: () => options.isOver?.() === true,
      getText: (place) => stage.getText(unknown[place]!.placed),
    };
  }
}
