/** Searches for one fix of several failures, and tests which of them it and each of its steps prevent. */
import { hasReachedLimit } from '../analysis/result/check-verdict.ts';
import { getOrInsert } from '../kernel/get-or-insert.ts';
import type { Scenario } from '../scenario/model.ts';
import { type Change, tryIfValid } from './edits/change.ts';
import { type Edits, listChanges } from './edits/edit.ts';
import { reread } from './edits/reread.ts';
import type { TriedRun } from './trials/trials.ts';
import { fixFailures, type JudgedFailure } from './fix-failures.ts';
import { seriousColumns } from '../analysis/scorecard/run-order.ts';
import type { AnalysedResult } from '../analysis/result/result.ts';
import type { AnalysedRounds } from '../runs/analysed-rounds.ts';
import { runTogether } from '../runs/run-together.ts';

export interface FailureToPrevent {
  readonly kind: string;
  /** The overrides that add the failure to the scenario. */
  readonly changes: readonly Change[];
  /** The number of seeds with which a fix has to prevent it. */
  readonly seeds: number;
}

/** Stages and judges each failure, by its index, in a scenario that has a fix. The caller supplies it. */
export interface FailureJudge<Run> {
  readonly stage: (failure: number) => Scenario;
  readonly isPrevented: (failure: number, run: Run) => boolean;
}

export interface FailureSet<Run> {
  readonly scenario: Scenario;
  readonly failures: readonly FailureToPrevent[];
  /** Throws ScenarioError if the failures do not fit the changed scenario. */
  readonly createJudge: (fixed: Scenario) => FailureJudge<Run>;
}

export interface SharedFix {
  readonly edits: Edits;
  /** The indexes of the failures that it prevents. */
  readonly prevents: readonly number[];
  /** The results of the failures with the scenario's own seed. */
  readonly results: readonly AnalysedResult[];
}

/** The fixes that prevent at least one failure, the most effective first. */
export function* searchAcrossFailures<Run extends TriedRun>(
  failureSet: FailureSet<Run>,
): AnalysedRounds<readonly SharedFix[], Run> {
  const { scenario, failures, createJudge } = failureSet;
  const judges = new Map<Scenario, FailureJudge<Run>>();
  const getJudge = (fixed: Scenario): FailureJudge<Run> =>
    getOrInsert(judges, fixed, () => createJudge(fixed));
  const failed = failures.flatMap(({ kind, seeds }, nth) =>
    Array.from({ length: seeds }, (_, more): JudgedFailure<Run> => ({
      name: kind,
      seed: scenario.seed + more,
      stage: (fixed) => tryIfValid(() => getJudge(fixed).stage(nth)),
      judge: (fixed, run) => (getJudge(fixed).isPrevented(nth, run) ? [] : seriousColumns),
    })),
  );
  const withWorst = failures[0] && applyChanges(scenario, failures[0].changes);
  if (!withWorst) return [];
  const found = yield* fixFailures({ scenario, withWorst, failed, passed: [], allowsChoices: false });
  const fixes = found === null ? [] : [found.edits, ...(yield* found.listParts())];
  const tested = yield* runTogether(fixes.map((edits) => testAgainstAll(failureSet, edits)));
  return tested
    .filter((fix) => fix !== null)
    .filter(({ prevents }) => prevents.length > 0)
    .toSorted((a, b) => b.prevents.length - a.prevents.length);
}

/** The scenario with the changes and its present seed; null if they are not valid. */
export function applyChanges(scenario: Scenario, changes: readonly Change[]): Scenario | null {
  return tryIfValid(() => ({ ...reread(scenario, changes), seed: scenario.seed }));
}

/** Runs all failures with the edits; null if they are invalid. Only failures that pass get further seeds. */
function* testAgainstAll<Run extends TriedRun>(
  { scenario, failures, createJudge }: FailureSet<Run>,
  edits: Edits,
): AnalysedRounds<SharedFix | null, Run> {
  const fixed = applyChanges(scenario, listChanges(edits));
  const judge = fixed && tryIfValid(() => createJudge(fixed));
  if (judge === null) return null;
  const prevented = new Set(failures.keys());
  const results: AnalysedResult[] = [];
  function* test(
    runs: readonly { readonly failure: number; readonly seed: number }[],
  ): AnalysedRounds<void, Run> {
    if (runs.length === 0) return;
    yield {
      scenarios: runs.map(({ failure, seed }) => ({ ...judge!.stage(failure), seed })),
      onRun: (place, run) => {
        const { failure, seed } = runs[place]!;
        const isDecided = run !== null && !hasReachedLimit(run.result);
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
