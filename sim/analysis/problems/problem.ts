/**
 * Declares the problem, with the records that show it. A problem is one kind of damage at the service where it begins,
 * or a bad ending of the cluster.
 */
import type { CitedHazard } from '../../catalog/rules/hazard-id.ts';
import type { LateBacklog } from '../../world/records/pending-change.ts';
import type { Shortage } from '../facts/cluster/fact.ts';
import type { BrokenOff } from '../result/broken-off.ts';
import type { DamageFault } from '../result/damage-shares.ts';
import type { Scorecard } from '../result/measured-run.ts';
import type { MeasuredProblem } from '../result/problems.ts';
import type { ScorecardColumn } from '../result/scorecard-columns.ts';
import { lastsToEnd, type WaitCause, type MeasuredWaitCause } from '../result/wait-cause.ts';
import type { JobGroup } from '../result/work.ts';
import type { DescribedCause, TracedCause, RecordedCause } from '../causes/chain/cause-list.ts';
import type { TracingFacts } from '../causes/chain/problem-tracer.ts';
import type { LedgerMetrics } from '../causes/ledger.ts';
import type { FoundWaitCause } from '../causes/waits/wait-causes.ts';
import type { CheckedDamage } from './checked-damage.ts';
import { findProblemColumn } from '../result/problem-column.ts';
import type { JudgedCheck } from '../checks/judged-check.ts';
import type { FoundDivision } from '../result/wait-parts.ts';
import type { Unworded } from '../result/unworded.ts';

export interface AnalysedProblem<Cause = RecordedCause, Wait = MeasuredWaitCause> extends MeasuredProblem {
  readonly evidence: Evidence<Cause, Wait & { readonly reasonKind?: string | undefined }>;
}

/** The same, with the sentences of its causes. */
export type RecordedProblem = AnalysedProblem<DescribedCause, WaitCause>;

export interface Evidence<Cause = RecordedCause, Wait = MeasuredWaitCause> {
  /**
   * `adverse` problems can be the headline. So can `contained` ones, which are parked poison messages, and messages in
   * a queue that has no consumer by design. The others are `slight`, such as a short wait or redeliveries.
   */
  readonly weight: 'adverse' | 'contained' | 'slight';
  readonly groups: readonly JobGroup[];
  readonly waitCauses: readonly Wait[];
  /** The queue of a backlog that has drained by the end, but late. */
  readonly laggingQueue?: string;
  /** True if it has made a workload's `unprocessed`, `duplicates` or `outage` fail. */
  readonly failsWorkload?: true;
  readonly queues: readonly string[];
  /** The publishers of the messages, or the clients that waited. */
  readonly clients: readonly string[];
  /** Its entries in the run's list of causes. Empty if no record shows one, and for what a setting dropped. */
  readonly causes: readonly Cause[];
  /** True if no record shows a cause for one of the ways in which its messages ended. */
  readonly lacksCause?: true;
  /** The hazard of its first cause, or of the setting that dropped its messages. Empty if the catalog has none. */
  readonly hazard: CitedHazard;
}

/** A problem whose wait causes are still linked to their records, and so cannot leave the process. */
export interface FoundProblem extends MeasuredProblem {
  readonly evidence: Evidence<TracedCause, FoundWaitCause>;
}

/** A problem with its messages and wait causes, from which the rest of its evidence follows. */
export interface ProblemDraft extends MeasuredProblem, Partial<Pick<Evidence, 'groups' | 'laggingQueue'>> {
  readonly waitCauses?: readonly FoundWaitCause[];
}

export interface ProblemFacts
  extends
    TracingFacts,
    Pick<
      LedgerMetrics,
      'services' | 'damagedWork' | 'messages' | 'unroutable' | 'clients' | 'interruptions'
    > {
  readonly scorecard: Pick<Scorecard, 'unroutable' | 'ends'>;
  /** Traces the parts of a service's longest wait. Undefined if it is not worth dividing. */
  readonly divideWait: (service: string) => FoundDivision | undefined;
  readonly faults: readonly DamageFault<Unworded>[];
  readonly checked: readonly JudgedCheck[];
  readonly checkedDamage?: CheckedDamage;
  /** The limit that ended the run early, if any. */
  readonly brokenOff?: BrokenOff | null;
  readonly durationUs: number;
  readonly lateBacklog?: LateBacklog | null | undefined;
  /** The worst alarm or crash that the workload caused. */
  readonly shortage?: Shortage | undefined;
  /** The exchanges that the scenario binds to something. */
  readonly boundExchanges?: ReadonlySet<string>;
}

/** The problems that the scorecard sums up in this column, without the slight ones. */
export function selectColumn<Problem extends AnalysedProblem>(
  problems: readonly Problem[],
  column: ScorecardColumn,
): readonly Problem[] {
  return problems.filter(
    ({ kind, evidence }) => evidence.weight !== 'slight' && findProblemColumn(kind) === column,
  );
}

export function selectAdverse<Problem extends AnalysedProblem>(
  problems: readonly Problem[],
): readonly Problem[] {
  return problems.filter(({ evidence }) => evidence.weight === 'adverse');
}

/** The recorded causes of some problems, each once, in their order. */
export function listCauses<Cause>(problems: readonly AnalysedProblem<Cause>[]): readonly Cause[] {
  return [...new Set(problems.flatMap(({ evidence }) => evidence.causes))];
}

/** The causes of waits that last to the end of the run, each with the worst problem that it belongs to. */
export function mapEndlessWaits<Cause, Wait extends MeasuredWaitCause>(
  problems: readonly AnalysedProblem<Cause, Wait>[],
): ReadonlyMap<Wait, AnalysedProblem<Cause, Wait>> {
  const owners = new Map<Wait, AnalysedProblem<Cause, Wait>>();
  for (const problem of problems)
    for (const waitCause of problem.evidence.waitCauses.filter(lastsToEnd))
      if (!owners.has(waitCause)) owners.set(waitCause, problem);
  return owners;
}

/** Replaces the causes that are linked to their records with plain data, which can leave the process. */
export function detachProblems<Cause, Wait>(
  {
    causes,
    problems,
  }: { readonly causes: readonly TracedCause[]; readonly problems: readonly FoundProblem[] },
  detachCause: (cause: TracedCause) => Cause,
  detachWait: (waitCause: FoundWaitCause) => Wait,
): { readonly causes: readonly Cause[]; readonly problems: readonly AnalysedProblem<Cause, Wait>[] } {
  const detached = new Map(causes.map((cause) => [cause, detachCause(cause)]));
  return {
    causes: [...detached.values()],
    problems: problems.map(({ evidence, ...problem }) => ({
      ...problem,
      evidence: {
        ...evidence,
        waitCauses: evidence.waitCauses.map((each) => ({
          ...detachWait(each),
          reasonKind: each.reason?.kind,
        })),
        causes: evidence.causes.map((cause) => detached.get(cause)!),
      },
    })),
  };
}
