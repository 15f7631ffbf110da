/** Groups the problems of all experiments into findings, each with the simplest experiment that reproduces it. */
import { getOrInsert } from '../../kernel/get-or-insert.ts';
import type { ScenarioRun } from '../../output/scenario-run.ts';
import type { ProblemFilter } from './problem-filter.ts';
import type { TimedFault } from './stage.ts';
import { type CountedProblem, toFindingKey } from './counted-problem.ts';
import { describeProblem } from './describe-problem.ts';
import { compareTraits } from '../../analysis/problems/problem-traits.ts';

/** So many of the worst findings get a file and a tested fix. Nobody reads more at once. */
export const EXAMINED_MAX = 10;

export interface SearchFinding {
  readonly problem: CountedProblem;
  /** The faults of the simplest experiment that reproduces it; empty if it needs no fault. */
  readonly placed: readonly TimedFault[];
  /** All problems of that experiment. */
  readonly beside: readonly CountedProblem[];
  /** The number of experiments that reproduced it. */
  readonly shown: number;
  /** The faults of these experiments, in words. */
  readonly shownBy: ReadonlySet<string>;
  /** Relative likelihood: the frequency of its faults, times the share of start times that reproduce it. */
  readonly likelihood: number;
}

type Occurrence = Pick<SearchFinding, 'problem' | 'placed' | 'beside'>;

export class SearchFindings {
  private readonly occurrences = new Map<string, Occurrence[]>();
  /** Number of experiments with each set of faults, at any instants. */
  private readonly tries = new Map<string, number>();

  constructor(private readonly filter: ProblemFilter) {}

  get count(): number {
    return this.occurrences.size;
  }

  see(placed: readonly TimedFault[], run: ScenarioRun): readonly CountedProblem[] {
    return this.filter.select(run, placed).map((each) => describeProblem(each, run.result));
  }

  add(placed: readonly TimedFault[], problems: readonly CountedProblem[]): void {
    const faults = describeFaults(placed);
    this.tries.set(faults, (this.tries.get(faults) ?? 0) + 1);
    for (const problem of problems)
      getOrInsert(this.occurrences, toFindingKey(problem), () => []).push({
        problem,
        placed,
        beside: problems,
      });
  }

  /** The worst kind first, then the most likely. */
  ranked(): readonly SearchFinding[] {
    return [...this.occurrences.values()]
      .map((all) => this.summariseFinding(all))
      .toSorted((a, b) => compareTraits(a.problem, b.problem) || b.likelihood - a.likelihood);
  }

  private summariseFinding(all: readonly Occurrence[]): SearchFinding {
    const [simplest] = all.toSorted(
      (a, b) => a.placed.length - b.placed.length || estimateOdds(b) - estimateOdds(a),
    );
    const sets = new Map(all.map((each) => [describeFaults(each.placed), estimateOdds(each)]));
    let likelihood = 0;
    for (const [faults, odds] of sets) {
      const shown = all.filter((each) => describeFaults(each.placed) === faults).length;
      likelihood += (odds * shown) / (this.tries.get(faults) ?? shown);
    }
    return { ...simplest!, shown: all.length, shownBy: new Set(sets.keys()), likelihood };
  }
}

/** The faults of an experiment in words, without their times. */
export function describeFaults(placed: readonly TimedFault[]): string {
  return placed.map(({ fault }) => fault.words).join(' / ');
}

/** Frequency of an experiment's faults. Two faults at once are as rare as the product of their frequencies. */
function estimateOdds({ placed }: Occurrence): number {
  return placed.reduce((odds, { fault }) => odds * (fault.likelihood / 100), 100);
}
