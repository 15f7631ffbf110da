/**
 * What the search for a fix returns. The search composes no sentence: `describeFix` in sim/output/advice does, and
 * quotes the rows of the catalog and the settings that are referred to here. Those hold functions, so a `FoundFix` can
 * neither be sent to a worker nor cached. Types only.
 */
import type { Scenario } from '../scenario/model.ts';
import type { AdviceDiff } from '../analysis/result/answer.ts';
import type { AdviceStep, StepEffect, StepTable } from '../analysis/result/advice-steps.ts';
import type { JudgedCheck } from '../analysis/checks/judged-check.ts';
import type { FaultVariation } from '../runs/fault-lengths.ts';
import type { AnalysedResult, Verdict } from '../analysis/result/result.ts';
import type { BeforeAndAfter, RunWithScorecard } from '../analysis/result/claim.ts';
import type { CaseSubject } from './trials/case-subject.ts';
import type { CatalogInstruction } from '../catalog/rules/instructions.ts';
import type { Edits } from './edits/edit.ts';
import type { Intent } from '../catalog/rules/setting-purposes.ts';
import type { OtherRun } from '../analysis/result/other-runs.ts';
import type { ReductionSavings } from './trials/reduction-savings.ts';
import type { RefusedFix } from './safety/objections.ts';
import type { Representatives } from './edits/representatives.ts';
import type { RunProblem } from '../analysis/result/problems.ts';
import type { ScopedEdits } from './edits/scoped-edits.ts';
import type { ScoredKind } from './measures/scored-kinds.ts';
import type { SummedKind } from '../analysis/result/problem-order.ts';
import type { TriedRun } from './trials/trials.ts';
import type { TriedVariation } from '../analysis/result/measured-run.ts';
import type { UnconvertibleQueues } from './candidates/to-quorum.ts';
import type { Unworded } from '../analysis/result/unworded.ts';
import type { RecoveryOutcome } from './recovery/plan.ts';

export interface FoundFix {
  /** The tested fix as arguments of `--set`; empty if none was found. */
  readonly set: readonly string[];
  /** The run as written, with the command that repeats it. */
  readonly written: RecordedRun;
  readonly scenario: Scenario;
  /** Null if nothing went wrong, and there is nothing to say. */
  readonly advice: FoundAdvice | null;
  /** Null if the run does not end badly, or if no recovery was asked for. */
  readonly recovery: RecoveryOutcome | null;
  /** The user's run, followed by those with other seeds and fault lengths. None has the fix. */
  readonly variations: readonly TriedVariation[];
  /** False if they ran on fewer queues, so that no command repeats them. */
  readonly areVariationsRepeatable: boolean;
  readonly worse: FoundWorseRun | null;
}

export interface FoundAdvice extends FixScope {
  readonly run: TriedRun;
  readonly patch: TestedPatch | null;
  /** The changes that only the user can decide on. Each comes on top of the patch and the earlier ones. */
  readonly choices: readonly TestedChoice[];
  /** Null if the search had no check. */
  readonly check: TestedCheck | null;

  /** The catalog's instruction for the cause, which no run can test. */
  readonly procedure: CatalogInstruction | null;
  /** True if the procedure counts for more than the patch or the choices. */
  readonly isProcedureUrgent: boolean;
  /** The kind of a factor of the chain that has an instruction, and that the patch leaves. */
  readonly openFactor: string | null;
  /** True if the run has no problem that calls for a change. */
  readonly isMinor: boolean;
  /** Without a patch: the worst problem, which none of the tested changes has prevented. */
  readonly unfixed: { readonly kind: ScoredKind; readonly record: RunWithScorecard } | null;

  /** The number of different changes that were tested. */
  readonly tried: number;
  /** The change that the user is most likely to think of, among those that were refused. */
  readonly refused: RefusedFix | null;
  /** The first change that the budget had no run for. */
  readonly untested: Edits;
  readonly hasSkippedRuns: boolean;
}

/** How `watership test` ends with the patch, or without one if there is none. */
export interface TestedCheck {
  /** `unknown` if no run has failed, but some were not made, or not at full size. */
  readonly verdict: Verdict;
  /** True if `runs` has every run of the check. */
  readonly isComplete: boolean;
  /** The advice outside the patch with which a failing check passes. `operator_steps` includes any choices. */
  readonly passesWith?: 'choices' | 'operator_steps';
  /** The checked scenario, without and with the patch. */
  readonly written: Scenario;
  readonly scenario: Scenario;
  /** The seeds come first. */
  readonly runs: readonly CheckedTrial[];
  /** The failed expectations that only several seeds can answer. */
  readonly ofSeeds: readonly JudgedCheck[];
}

export interface CheckedTrial {
  readonly variation: FaultVariation;
  readonly run: TriedRun;
  readonly checked: readonly JudgedCheck[];
}

/** How the scenario that the search has run relates to the user's. */
export interface FixScope {
  /** As the user wrote it. */
  readonly scenario: Scenario;
  readonly representatives: Representatives | undefined;
  /** Null unless the search ran on a smaller scenario. */
  readonly reduction: ReductionSavings | null;
}

export interface RecordedRun {
  readonly run: TriedRun;
  readonly record: RunWithScorecard;
}

export interface TestedPatch {
  /** A `mitigation` leaves the cause, or the problem returns with a longer fault. */
  readonly kind: 'fix' | 'mitigation';
  readonly edits: ScopedEdits;
  readonly set: readonly string[];
  readonly command: string;
  /** Null if the scenario's file alone cannot hold the change. */
  readonly diff: AdviceDiff | null;
  readonly steps: readonly TestedStep[];
  /** The user's run before the first step. */
  readonly asWritten: RecordedRun;
  /** The user's run with the whole patch. */
  readonly fixed: TriedRun;
  /** The indexes of its failures that the run as written has too. */
  readonly unmet: readonly number[];
  /** Null if that run has not settled. */
  readonly problems: FixedProblems | null;

  /** The same run in the scenario that the search has worked on; null if it was beyond the budget. */
  readonly searched: TriedRun | null;
  /** The run that the search has worked on, and then the other runs, each without and with the patch. */
  readonly compared: readonly BeforeAndAfter<AnalysedResult>[];
  /** Null if there are too few other runs, or if the caller judges them itself. */
  readonly evidence: FixEvidence | null;
  /** The other runs that are free of the main problem; null if there are none. */
  readonly checked: CheckedRuns | null;
  readonly remainders: readonly Remainder[];

  /** The queues that have to be declared again, and those that gain replicas online. */
  readonly migrations: readonly string[];
  readonly grownQueues: readonly string[];
  readonly leavesMirroring: boolean;
  readonly unconvertible: readonly UnconvertibleQueues[];

  /** The services whose outputs still have no confirms, because no run has shown the need. */
  readonly unconfirmedServices: readonly string[];
  /** True if as many messages go unprocessed as before. */
  readonly onlyMoves: boolean;
  readonly leavesCause: boolean;
  /** True if a step is for a figure that the scorecard has no column for, such as latency. */
  readonly isAboutMetric: boolean;
  /** True if `settle` ends the run with the patch before the cluster has settled. */
  readonly isCutOff: boolean;
  /** True if none of the other runs could be made to its end. */
  readonly isUnproven: boolean;
  /** False if the rules of `audit` could not read the changed scenario. */
  readonly isAudited: boolean;
}

export interface TestedStep {
  readonly role: AdviceStep['role'];
  /** What the step adds. */
  readonly edits: ScopedEdits;
  /** All steps so far, as arguments of `--set`. */
  readonly set: readonly string[];
  readonly effects: readonly MeasuredEffect[];
  /** The user's run with `set`. After a search on a smaller scenario, only the last step has one. */
  readonly after: RecordedRun | null;
  /** The run that has called for the step; null if it is the user's. */
  readonly neededBy: CaseSubject | null;
  readonly migrations: readonly string[];
  /** True if messages can arrive twice with it, and some consumer is not idempotent. */
  readonly needsIdempotence: boolean;
}

export interface MeasuredEffect extends Omit<StepEffect, 'fault'> {
  /** Absent for the user's own run. */
  readonly fault?: CaseSubject;
}

export interface TestedChoice extends BeforeAndAfter<AnalysedResult> {
  /** What the application would do differently. */
  readonly intents: readonly Intent[];
  /** The chosen values come before their companions. */
  readonly edits: ScopedEdits;
  /** The problem that it is for. */
  readonly kind: SummedKind;
  /** The run that has called for it; null if it is the user's. */
  readonly neededBy: CaseSubject | null;
  readonly effects: readonly MeasuredEffect[];
  /** With the patch and the earlier choices. */
  readonly set: readonly string[];
  readonly command: string;
}

export interface FixEvidence {
  readonly runs: readonly (Omit<OtherRun, 'fault'> & { readonly fault: CaseSubject })[];
  /** True if a run as written has parked messages that are not poison. */
  readonly parksHealthy: boolean;
}

export interface CheckedRuns {
  readonly kind: ScoredKind;
  readonly held: readonly RunWithScorecard[];
  /** The number of all other runs. */
  readonly total: number;
}

/** A substantial problem that is left with the whole patch, in the run that shows it best. */
export interface Remainder extends RecordedRun {
  readonly kind: ScoredKind;
  /** Null for the user's own run. */
  readonly subject: CaseSubject | null;
  /** False if its counts say little about the user's traffic. */
  readonly hasOwnTraffic: boolean;
  /** `left`: the run as written has it too. `added`: the patch clearly causes it. `appeared`: timing may. */
  readonly origin: 'left' | 'added' | 'appeared';
}

export interface FixedProblems
  extends Required<Pick<StepTable, 'remaining' | 'overall'>>, Pick<StepTable, 'unhelped'> {
  /** `isExplained`: the run as written has it for the same reasons. */
  readonly open: readonly { readonly problem: RunProblem<Unworded>; readonly isExplained: boolean }[];
}

/** The other run of the user's fault that ends worst, if it has a worse kind of problem than the user's. */
export interface FoundWorseRun extends RecordedRun {
  readonly subject: CaseSubject;
  readonly isLight: boolean;
  /** The worst of those problems. */
  readonly problems: readonly RunProblem<Unworded>[];
}
