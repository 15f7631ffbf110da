/** Interface between the runner and the engine: types only, which do not load the engine. */
import type { CoverageGap } from '../analysis/result/flows.ts';
import type { QueueSurvey } from '../analysis/result/queue-risks.ts';
import type { Scenario } from '../scenario/model.ts';
import type { RunWithHistory, RunOptions as EngineOptions, ScenarioRun } from '../engine/scenario-run.ts';

export type { ScenarioRun };

export type SeededRunOptions = EngineOptions & { readonly seed: number };

export interface Simulate {
  /** Runs a scenario to its verdict. Throws ScenarioError, and any other error only for bugs in Watership. */
  (scenario: Scenario, options: SeededRunOptions): RunWithHistory;
  /** Makes the same run, and asks `isInterrupted` now and then. The result says what is known so far. */
  readonly inSlices?: (
    scenario: Scenario,
    options: SeededRunOptions,
    isInterrupted: () => Promise<boolean>,
  ) => Promise<RunWithHistory>;
}

/** The critical findings of the rules of `audit`, which live in a higher layer: titles by what identifies them. */
export type FindingLister = (scenario: Scenario) => ReadonlyMap<string, string>;

/** The findings of the same rules by queue. */
export type QueueSurveyor = (scenario: Scenario) => QueueSurvey;

/** A mistake whose damage takes longer than a run lasts, is not simulated, or is in no column. */
export interface LatentRisk {
  readonly kind: string;
  /** A risk of the whole setup has neither a queue nor a publisher. */
  readonly queue?: string;
  readonly publisher?: string;
  /** In the unit of the setting. Lower is riskier. */
  readonly limit?: number;
  readonly text: string;
}

/** What the same rules say about a setup that a check covers. */
export type SetupAuditor = (scenario: Scenario) => {
  readonly gaps: readonly CoverageGap[];
  readonly survey: QueueSurvey;
  /** The weaknesses of the pods, which need other faults than those of `survives`: titles by kind. */
  readonly podRisks: Readonly<Record<string, string>>;
  readonly latentRisks: readonly LatentRisk[];
};
