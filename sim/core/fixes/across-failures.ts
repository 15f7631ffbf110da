/**
 * Searches for changes that prevent several failures of one scenario. Each kind of failure gets a search of its own,
 * what it finds is tested against all the others, and the smallest sets that prevent the most are tested as a whole.
 */
import type { RunResult } from '../analysis/result/result.ts';
import { type Rounds, runTogether } from '../experiments/rounds.ts';
import { groupBy, getOrInsert } from '../../model/kernel/get-or-insert.ts';
import type { Scenario } from '../scenario/model.ts';
import { type Change, formatChange, tryIfValid } from './edits/change.ts';
import { type Edits, listChanges, mergeEdits } from './edits/edit.ts';
import { proposeFixes } from './proposals.ts';
import { reread } from './edits/reread.ts';
import type { TriedRun } from './trials/trials.ts';
import type { cureFailures, JudgedFailure } from './cure-failures.ts';
import { seriousColumns } from '../analysis/verdict/index.ts';
import { chosenSearch } from './chosen-search.ts';

export interface FailureToPrevent {
  /** Of the failures with the same kind, only the first is searched. */
  readonly kind: string;
  /** The overrides that add the failure to the scenario. */
  readonly changes: readonly Change[];
  /** The number of seeds with which a fix has to prevent it. */
  readonly seeds: number;
}

/** How the caller sets up and judges each failure, by its index, in a scenario with a fix. */
export interface FailureJudge {
  readonly stage: (failure: number) => Scenario;
  readonly isPrevented: (failure: number, run: TriedRun) => boolean;
}

export interface FailureSet {
  readonly scenario: Scenario;
  readonly failures: readonly FailureToPrevent[];
  /** Throws ScenarioError if the failures do not fit the changed scenario. */
  readonly createJudge: (fixed: Scenario) => FailureJudge;
}

export interface SharedFix {
  readonly edits: Edits;
  /** The indexes of the failures that it prevents. */
  readonly prevents: readonly number[];
  /** The results of the failures with the scenario's own seed. */
  readonly results: readonly RunResult[];
}

export interface SharedFixes {
  /** The fixes that prevent at least one failure, the most effective first. */
  readonly single: readonly SharedFix[];
  /** The smallest sets of them that prevent every preventable failure, the cheapest first. */
  readonly sets: readonly SharedFix[];
}

/** The other kinds are mostly the same mistakes in other circumstances. */
const SEARCHES_MAX = 4;
/** Nobody makes more changes at once, and all sets up to this size can be listed. */
const SET_SIZE_MAX = 4;
/** The number of equally small sets that are tested. */
const SETS_MAX = 3;

/** Of equally small sets, those come first whose costliest part has the lowest `measureCost`. */
export function* searchAcrossFailures(
  failureSet: FailureSet,
  measureCost: (fix: SharedFix) => number,
): Rounds<SharedFixes> {
  if (chosenSearch.withGoal !== null) return yield* cureAll(failureSet, chosenSearch.withGoal.cureFailures);
  const candidates = yield* collectCandidates(failureSet);
  const tested = yield* runTogether(candidates.map((edits) => testAgainstAll(failureSet, edits)));
  const helpful = tested.filter((fix) => fix !== null).filter(({ prevents }) => prevents.length > 0);
  const sets = yield* runTogether(
    listCovers(helpful, measureCost).map((parts) => testAsOne(failureSet, parts)),
  );
  return {
    single: helpful.toSorted((a, b) => b.prevents.length - a.prevents.length),
    sets: sets.filter((fix) => fix !== null),
  };
}

function* cureAll(failureSet: FailureSet, search: typeof cureFailures): Rounds<SharedFixes> {
  const { scenario, failures, createJudge } = failureSet;
  const judges = new Map<Scenario, FailureJudge>();
  const getJudge = (fixed: Scenario): FailureJudge => getOrInsert(judges, fixed, () => createJudge(fixed));
  const failed = failures.map(({ kind }, nth): JudgedFailure => ({
    name: kind,
    seed: scenario.seed,
    stage: (fixed) => tryIfValid(() => getJudge(fixed).stage(nth)),
    judge: (fixed, run) => (getJudge(fixed).isPrevented(nth, run) ? [] : seriousColumns),
  }));
  const cured =
    failed.length === 0 ? null : yield* search({ scenario, failed, passed: [], allowsChoices: false });
  const fixes = cured === null ? [] : [cured.edits, ...(yield* cured.listParts())];
  const tested = yield* runTogether(fixes.map((edits) => testAgainstAll(failureSet, edits)));
  const single = tested
    .filter((fix) => fix !== null)
    .filter(({ prevents }) => prevents.length > 0)
    .toSorted((a, b) => b.prevents.length - a.prevents.length);
  return { single, sets: single.slice(0, 1) };
}

/** The scenario with the changes and its present seed; null if they are not valid. */
export function applyChanges(scenario: Scenario, changes: readonly Change[]): Scenario | null {
  return tryIfValid(() => ({ ...reread(scenario, changes), seed: scenario.seed }));
}

function* collectCandidates({ scenario, failures }: FailureSet): Rounds<readonly Edits[]> {
  const experiments = [...groupBy(failures, ({ kind }) => kind).values()]
    .slice(0, SEARCHES_MAX)
    .flatMap(([first]) => applyChanges(scenario, first!.changes) ?? []);
  const proposals = yield* runTogether(experiments.map(proposeFixes));
  const identify = (edits: Edits): string => listChanges(edits).map(formatChange).toSorted().join('\n');
  return [...new Map(proposals.flat().map((edits) => [identify(edits), edits])).values()];
}

/** Null if the edits are not valid. Further seeds are only spent on failures that the first one did not show. */
function* testAgainstAll(
  { scenario, failures, createJudge }: FailureSet,
  edits: Edits,
): Rounds<SharedFix | null> {
  const fixed = applyChanges(scenario, listChanges(edits));
  const judge = fixed && tryIfValid(() => createJudge(fixed));
  if (judge === null) return null;
  const prevented = new Set(failures.keys());
  const results: RunResult[] = [];
  function* test(runs: readonly { readonly failure: number; readonly seed: number }[]): Rounds<void> {
    if (runs.length === 0) return;
    yield {
      scenarios: runs.map(({ failure, seed }) => ({ ...judge!.stage(failure), seed })),
      onRun: (place, run) => {
        const { failure, seed } = runs[place]!;
        const isDecided = run !== null && run.result.verdict !== 'unknown';
        if (isDecided && seed === scenario.seed) results.push(run.result);
        if (!isDecided || !judge!.isPrevented(failure, run)) prevented.delete(failure);
      },
    };
  }
  const listRuns = (failure: number) =>
    Array.from({ length: failures[failure]!.seeds }, (_, more) => ({ failure, seed: scenario.seed + more }));
  yield* test([...prevented].flatMap((failure) => listRuns(failure).slice(0, 1)));
  yield* test([...prevented].flatMap((failure) => listRuns(failure).slice(1)));
  return { edits, prevents: [...prevented], results };
}

function* testAsOne(failureSet: FailureSet, parts: readonly SharedFix[]): Rounds<SharedFix | null> {
  if (parts.length === 1) return parts[0]!;
  return yield* testAgainstAll(failureSet, mergeEdits(...parts.map(({ edits }) => edits)));
}

function listCovers(
  fixes: readonly SharedFix[],
  measureCost: (fix: SharedFix) => number,
): readonly (readonly SharedFix[])[] {
  const countPrevented = (set: readonly SharedFix[]): number =>
    new Set(set.flatMap(({ prevents }) => prevents)).size;
  const measureSet = (set: readonly SharedFix[]): number => Math.max(...set.map(measureCost));
  const countEdits = (set: readonly SharedFix[]): number => set.flatMap(({ edits }) => edits).length;
  const preventable = countPrevented(fixes);
  let sets = fixes.map((fix) => [fix]);
  for (let size = 1; size <= SET_SIZE_MAX && sets.length > 0; size += 1) {
    const covers = sets.filter((set) => countPrevented(set) === preventable);
    if (covers.length > 0)
      return covers
        .toSorted((a, b) => measureSet(a) - measureSet(b) || countEdits(a) - countEdits(b))
        .slice(0, SETS_MAX);
    sets = sets.flatMap((set) => fixes.slice(fixes.indexOf(set.at(-1)!) + 1).map((fix) => [...set, fix]));
  }
  return fixes
    .toSorted((a, b) => b.prevents.length - a.prevents.length)
    .slice(0, 1)
    .map((fix) => [fix]);
}
