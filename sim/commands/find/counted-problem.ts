/**
 * A problem of a run that counts in a search, and how the search recognises it in another run. If killing rabbit1 and
 * freezing it both lose confirmed messages of a classic queue by the same hazard, that is one finding, even if the two
 * runs name different queues of that class.
 */
import { isOfCluster, type ProblemTraits, toTraitsKey } from '../../analysis/problems/problem-traits.ts';
import { rankKind } from '../../analysis/result/problem-order.ts';
import type { ProblemMetrics } from '../../analysis/result/problems.ts';
import type { Severity } from '../../analysis/result/finding.ts';
import type { JobGroup } from '../../analysis/result/work.ts';
import type { CitedHazard } from '../../catalog/rules/hazard-id.ts';
import type { Draft } from '../../fixes/edits/draft.ts';

/** Kept searches store these fields under these names. */
export interface ProblemIdentity extends ProblemTraits {
  /** Its entry in the run's problems. Absent for a failed expectation, and in searches that 3.0 or earlier kept. */
  readonly inRun?: Pick<ProblemMetrics, 'key' | 'size'>;
  /**
   * The classes of the affected queues, or else the clients, what they waited for, or the key of the expectation. Dead
   * letters have none, because they can be missed at either end of their way.
   */
  readonly subjects: readonly string[];
  /** Empty if the catalog has none. */
  readonly hazard: CitedHazard;
  /** The messages that have its cause, or that its wait holds up. */
  readonly messages: number;
  readonly queues: readonly string[];
  readonly publishers: readonly string[];
}

/** What in its run shows the problem. */
export type ProblemBasis<Cause, Wait> =
  | { readonly cause: Cause }
  | { readonly groups: readonly JobGroup[] }
  | { readonly waitCause: Wait }
  | { readonly longWait: LongWait }
  | { readonly failureIndex: number };

export interface LongWait {
  /** Absent if only the outage of the run shows the wait. */
  readonly client?: { readonly name: string; readonly awaited: 'confirm' | 'delivery' };
  readonly seconds: number;
  readonly limitSeconds: number;
}

/** A problem as the filter selects it, before it has a sentence. */
export interface SelectedProblem<Cause, Wait> extends ProblemIdentity {
  readonly basis: ProblemBasis<Cause, Wait>;
  /** How many of its queues `basis` does not cover. */
  readonly otherQueues?: number;
}

/** A problem with its words, which outlives its run. */
export interface CountedProblem extends ProblemIdentity {
  readonly sentence: string;
  /** The sentence without the reference behind it; absent if it has none. */
  readonly plainSentence?: string;
  /** For a failed expectation: the expectation as the scenario wrote it. */
  readonly expected?: string;
  /** An `expect` block that detects exactly this problem; empty if the scenario's own expectations do. */
  readonly expect: Draft;
}

/** Equal for the problems of one finding. */
export function toFindingKey(problem: ProblemIdentity): string {
  return [toCauseKey(problem), ...problem.subjects].join(' ');
}

/** True if `problem` is `whole`, or what remains of it in a smaller cluster. */
export function isContainedIn(problem: ProblemIdentity, whole: ProblemIdentity): boolean {
  return (
    toCauseKey(problem) === toCauseKey(whole) &&
    (isAnyExpectation(whole) || problem.subjects.every((each) => whole.subjects.includes(each)))
  );
}

/** A failed expectation whose key is unknown may be any, so that no change is wrongly said to meet it. */
export function isAnyExpectation({ kind, subjects }: ProblemIdentity): boolean {
  return kind === 'expectation' && subjects.length === 0;
}

/** Hazards tell the problems of messages apart. A wait without end is the same finding whatever its cause. */
export function toCauseKey(problem: ProblemIdentity): string {
  const isWait = isOfCluster(problem) || problem.kind === 'queue_down' || problem.kind === 'not_recovered';
  return `${toTraitsKey(problem)} ${isWait ? '' : problem.hazard}`;
}

/** A problem is critical if messages are never processed, or something stays broken. */
export function rateProblem({ kind }: ProblemTraits): Severity {
  return kind !== 'expectation' && rankKind(kind) <= rankKind('not_recovered') ? 'critical' : 'warning';
}
