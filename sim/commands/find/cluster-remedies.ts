/** Judges for the search of `fixes` whether a change prevents a finding, and searches again with the best one. */
import {
  applyChanges,
  type FailureJudge,
  searchAcrossFailures,
  type SharedFix,
} from '../../fixes/across-failures.ts';
import { formatChange, type Change } from '../../fixes/edits/change.ts';
import type { ScenarioRun } from '../../output/scenario-run.ts';
import { listChanges } from '../../fixes/edits/edit.ts';
import type { AdviceLine } from '../../analysis/result/answer.ts';
import type { Scenario } from '../../scenario/model.ts';
import { selectSearchFaults } from '../../faults/selections/search.ts';
import { SearchFindings, type SearchFinding, describeFaults } from './search-findings.ts';
import { ProblemFilter, type FilterOptions } from './problem-filter.ts';
import type { Racks } from '../../faults/racks.ts';
import type { Rounds } from '../../runner/rounds.ts';
import { planSingleFaults } from './space.ts';
import { computeSettledUs, Stage } from './stage.ts';
import type { RunResult, AnalysedResult } from '../../analysis/result/result.ts';
import { isAnyExpectation, type ProblemIdentity } from './counted-problem.ts';
import { toTraitsKey } from '../../analysis/problems/problem-traits.ts';
import { formatLabel } from '../../output/fix-text/instructions.ts';
import { listLines } from '../../output/fix-text/edit-lines.ts';

export interface ClusterRemedy {
  /** The change in words: `quorum queues`. */
  readonly change: string;
  readonly changes: readonly Change[];
  readonly lines: readonly AdviceLine[];
  /** The indexes of the findings that the change prevents. */
  readonly prevents: readonly number[];
  /** The cost of the change across these experiments: the longest outage in seconds, and the duplicates. */
  readonly outage: { readonly before: number; readonly after: number };
  readonly duplicated: { readonly before: number; readonly after: number };
}

/**
 * The changes that prevent a finding in the user's whole scenario, the most effective first. `shares` has the share of
 * seeds that reproduce each finding.
 */
export function* testRemedies(
  scenario: Scenario,
  findings: readonly SearchFinding[],
  shares: readonly number[],
  options: FilterOptions,
): Rounds<readonly ClusterRemedy[]> {
  const seeds = shares.map(countRunsToRuleOutChance);
  const faults = [...new Set(findings.flatMap(({ placed }) => placed.map(({ fault }) => fault)))];
  const unchanged = new Stage(scenario, faults);
  const { beside, before } = yield* runWithoutChange(unchanged, findings, seeds, options);
  const failures = findings.map(({ problem, placed }, nth) => ({
    kind: `${toTraitsKey(problem)} ${problem.hazard}`,
    changes: unchanged.changesFor(placed),
    seeds: seeds[nth]!,
  }));
  const createJudge = (fixed: Scenario): FailureJudge<ScenarioRun> => {
    const stage = new Stage(fixed, faults);
    const filter = new ProblemFilter(fixed, options);
    return {
      stage: (nth) => stage.with(findings[nth]!.placed),
      isPrevented: (nth, run) => isPrevented(findings[nth]!, beside[nth]!, filter, run),
    };
  };
  const fixes = yield* searchAcrossFailures({ scenario, failures, createJudge });
  return fixes.map((fix) => describeRemedy(fix, before));
}

/** The results of each finding's faults, and their problems with other seeds, which must not be blamed on a change. */
function* runWithoutChange(
  stage: Stage,
  findings: readonly SearchFinding[],
  seeds: readonly number[],
  options: FilterOptions,
): Rounds<{
  readonly beside: readonly (readonly ProblemIdentity[])[];
  readonly before: readonly RunResult[];
}> {
  const { scenario } = stage;
  const filter = new ProblemFilter(scenario, options);
  const problems = findings.map(({ beside }): ProblemIdentity[] => [...beside]);
  const before: RunResult[] = [];
  const runs = seeds.flatMap((count, nth) =>
    Array.from({ length: count }, (_, more) => ({ nth, seed: scenario.seed + more })),
  );
  if (runs.length > 0)
    yield {
      scenarios: runs.map(({ nth, seed }) => ({ ...stage.with(findings[nth]!.placed), seed })),
      onRun: (place, run) => {
        const { nth, seed } = runs[place]!;
        if (run === null) return;
        // Other problems hide the failed expectations, which would look new once those are prevented.
        problems[nth]!.push(...filter.selectFailures(run));
        // The scenario's own seed is the one with which each finding was found.
        if (seed === scenario.seed) before.push(run.result);
        else problems[nth]!.push(...filter.select(run, findings[nth]!.placed));
      },
    };
  return { beside: problems, before };
}

function describeRemedy(
  { edits, prevents, results: after }: SharedFix,
  before: readonly RunResult[],
): ClusterRemedy {
  return {
    change: formatLabel(edits),
    changes: listChanges(edits),
    lines: listLines(edits),
    prevents,
    outage: { before: findLongestOutage(before), after: findLongestOutage(after) },
    duplicated: { before: countDuplicated(before), after: countDuplicated(after) },
  };
}

/** The number of clean runs, up to `RUNS_MAX`, after which the chance of mere luck is at most 5%. */
function countRunsToRuleOutChance(share: number): number {
  let runs = 1;
  for (let left = 1 - share; left > 0.05 && runs < RUNS_MAX; left *= 1 - share) runs += 1;
  return runs;
}

const RUNS_MAX = 14;

/** True if the problem is gone and no new one has appeared. */
function isPrevented(
  { problem, placed }: SearchFinding,
  beside: readonly ProblemIdentity[],
  filter: ProblemFilter,
  run: ScenarioRun,
): boolean {
  const left = filter.select(run, placed);
  return (
    !left.some((each) => isLike(each, problem)) &&
    left.every((each) => beside.some((old) => isLike(each, old)))
  );
}

/** True for the same kind of problem on the same queue. Queue classes and hazards can change with the settings. */
function isLike(a: ProblemIdentity, b: ProblemIdentity): boolean {
  if (a.kind === 'expectation')
    return b.kind === a.kind && (a.subjects[0] === b.subjects[0] || [a, b].some(isAnyExpectation));
  const isSameQueue =
    a.queues.length === 0 || b.queues.length === 0 || a.queues.some((each) => b.queues.includes(each));
  return toTraitsKey(a) === toTraitsKey(b) && isSameQueue;
}

function findLongestOutage(results: readonly AnalysedResult[]): number {
  return Math.max(0, ...results.map(({ scorecard }) => scorecard.outage.seconds));
}

function countDuplicated(results: readonly AnalysedResult[]): number {
  return results.reduce((sum, { messages }) => sum + messages.duplicated, 0);
}

// --- the best remedy -------------------------------------------------------------------------------------

export interface BestRemedy extends ClusterRemedy {
  /** The number of faults that the remedy was retested against. `left` has the findings that remain. */
  readonly tried: number;
  readonly left: readonly SearchFinding[];
  /** How many of these are unlike any that the search had seen without the remedy. */
  readonly unseen: number;
}

/** Runs every single fault with the remedy. Null if it then prevents none of the `known` findings. */
export function* retestRemedy(
  scenario: Scenario,
  remedy: ClusterRemedy,
  known: readonly SearchFinding[],
  options: FilterOptions & { readonly racks?: Racks | null },
): Rounds<BestRemedy | null> {
  const changed = applyChanges(scenario, remedy.changes);
  if (changed === null) return null;
  const faults = selectSearchFaults(changed, options.racks);
  const stage = new Stage(changed, faults);
  const findings = new SearchFindings(new ProblemFilter(changed, options));
  const experiments = planSingleFaults(faults, computeSettledUs(changed));
  yield {
    scenarios: experiments.map((placed) => stage.with(placed)),
    onRun: (nth, run) => {
      if (run !== null) findings.add(experiments[nth]!, findings.see(experiments[nth]!, run));
    },
  };
  const left = findings.ranked();
  const prevented = remedy.prevents.filter((nth) => !left.some((each) => existedBefore(known[nth]!, each)));
  if (prevented.length === 0) return null;
  const unseen = left.filter((each) => !known.some((old) => isLike(each.problem, old.problem))).length;
  return { ...remedy, prevents: prevented, tried: experiments.length, left, unseen };
}

/** True if the same faults had this problem before the change. */
function existedBefore({ problem, shownBy }: SearchFinding, left: SearchFinding): boolean {
  return isLike(left.problem, problem) && shownBy.has(describeFaults(left.placed));
}

/** Removes the claims of single changes that retesting the best remedy, which contains them, has disproved. */
export function dropDisproved(
  single: readonly ClusterRemedy[],
  best: BestRemedy | null,
): readonly ClusterRemedy[] {
  if (best === null) return single;
  return single
    .map((remedy) =>
      isSubset(remedy, best)
        ? { ...remedy, prevents: remedy.prevents.filter((nth) => best.prevents.includes(nth)) }
        : remedy,
    )
    .filter(({ prevents }) => prevents.length > 0);
}

/** The remedies that prevent the finding with this index, without those of which a part suffices. */
export function listSmallestRemedies(
  remedies: readonly ClusterRemedy[],
  nth: number,
): readonly ClusterRemedy[] {
  const effective = remedies.filter(({ prevents }) => prevents.includes(nth));
  return effective.filter(
    (whole) => !effective.some((part) => isSubset(part, whole) && !isSubset(whole, part)),
  );
}

function isSubset(part: ClusterRemedy, whole: ClusterRemedy): boolean {
  const changes = new Set(whole.changes.map(formatChange));
  return part.changes.every((change) => changes.has(formatChange(change)));
}
