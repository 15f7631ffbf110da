/** The problems of a run, as `answer.problems` has them: each kind of damage at the service where it begins. */
import type { ChainLink } from './chain.ts';
import type { DamageFault } from './damage-shares.ts';
import type { BadEnding } from './measured-run.ts';
import { type ProblemKind, rankKind } from './problem-order.ts';
import type { WaitPart, WaitRecurrence } from './wait-parts.ts';
import type { Unworded } from './unworded.ts';
import type { ProblemSummary } from './problem-summary.ts';

export interface ProblemSize {
  /** Messages, or seconds for `wait` and `late`. `not_recovered` counts clients, and a bad ending is 1. */
  readonly size: number;
  /** For messages: how many were due to the service, or how many it had to send. */
  readonly of?: number;
  /** Marks a wait that had not ended when its client stopped (`cut_short`), or when the run did (`never`). */
  readonly end?: 'cut_short' | 'never';
}

/** What it takes to compare a problem with the same one of another run. */
export interface ProblemMetrics extends ProblemSize {
  /** The same in any run of the scenario, such as `wait:bi`. */
  readonly key: string;
  readonly kind: ProblemKind;
  /** The name of its node in `services`. Empty for a problem of the cluster, of a queue or of the whole run. */
  readonly service: string;
  /** The queue that holds the messages, if it has no subscriber. */
  readonly queue?: string;
  /** True if the messages are ones that the service publishes. */
  readonly is_output?: true;
  readonly substantial: boolean;
  /** True for the downtime of a deployment. */
  readonly planned?: true;
  /** True for a wait beside the longest of its service, which has another cause. */
  readonly is_further?: true;
  /** The key of the problem from which this one merely follows, such as the wait of its source. */
  readonly follows?: string;
}

/** A problem as the facts of its run show it. */
export interface MeasuredProblem<Text = Unworded> extends ProblemMetrics {
  /** For a wait: its parts, each with the step that held up the work. Absent unless it was long enough to divide. */
  readonly parts?: readonly (WaitPart<Text> & { readonly fault?: DamageFault<Text> })[];
  /** With `parts`: how much of the wait the records explain. */
  readonly recorded_seconds?: number;
  /** The services that inherit it. Absent if there are none. */
  readonly heirs?: readonly string[];
  /** For a wait without end: true if a client of the service did not recover. */
  readonly is_unrecovered?: true;
  /** For a bad ending: the queues or nodes that it concerns. */
  readonly subjects?: readonly string[];
  /** True if an expectation fails on it. */
  readonly fails?: true;
}

/** A problem with its causes, as an answer has it. */
export interface RunProblem<Text = string> extends MeasuredProblem<Text> {
  /** For a wait: how often the service waited for the same reason, if it did more than once. */
  readonly recurrence?: WaitRecurrence;
  /** The headline if it is about this problem. Absent if it is too small for one. */
  readonly headline?: { readonly problem: ProblemSummary; readonly sentence: Text };
  /** True if the chain of "Why" explains it, or a part of it. */
  readonly in_chain?: true;
  /** The largest first. Empty if none was traced, as for most waits, whose `parts` explain them. */
  readonly causes: readonly ProblemCause<Text>[];
}

/** `kind` and `text` are empty if no record shows a cause. */
export interface ProblemCause<Text = string> extends Pick<
  ChainLink<Text>,
  'kind' | 'text' | 'settings' | 'timers' | 'ended_at'
> {
  readonly actor?: string;
  /** The earlier link without which `text` would not be understood, such as the error that closed a channel. */
  readonly decided_by?: Pick<ChainLink<Text>, 'text' | 'settings'>;
  /** True if this is only the most frequent cause of these messages. */
  readonly is_mixed?: true;
  /** True for lost messages whose publishers asked for no confirms. */
  readonly without_confirms?: true;
  /** For duplicates: how often one of them was processed at most. Absent if the records do not tell them apart. */
  readonly processed_max?: number;
  /** For messages that were acknowledged too early: what lost them in a rerun with manual acknowledgements. */
  readonly second_cause?: SecondCause;
  readonly hazard?: string;
  readonly rule?: string;
  readonly queues?: readonly string[];
  /** The messages that have this cause. Absent for a wait, and if the records do not tell them apart. */
  readonly count?: number;
  /** With several subscribers: equal for causes that differ only in their queue. */
  readonly number?: number;
  /** The steps of `chaos` to which its records lead. */
  readonly faults: readonly DamageFault<Text>[];
  /** True if the chain of "Why" states this cause, and all steps that led to it. */
  readonly in_chain?: true;
}

export interface SecondCause {
  readonly hazard: string;
  /** The messages that the same subscriber lost to that hazard in the rerun. */
  readonly lost: number;
}

/** A problem in two runs, such as before and after a step of the advice. */
export interface ProblemChange extends Pick<
  ProblemMetrics,
  'key' | 'kind' | 'service' | 'queue' | 'is_output' | 'planned'
> {
  readonly before: ProblemSize;
  readonly after: ProblemSize;
}

export interface ProblemComparison {
  /** The problems that shrink, and those that appear or grow. Each list has the worst first. */
  readonly gains: readonly ProblemChange[];
  readonly costs: readonly ProblemChange[];
}

/** A shorter lateness is not listed unless it fails an expectation, because every message takes some time. */
export const LATE_SECONDS_MIN = 1;

/** A shorter wait counts as a quick failover, because no timeout of a client would shorten it much. */
export const QUICK_FAILOVER_SECONDS = 20;

const ENDINGS: ReadonlySet<ProblemKind> = new Set(['cluster_down', 'queue_down', 'partitioned', 'node_down']);

export function isBadEnding(kind: ProblemKind): kind is BadEnding {
  return ENDINGS.has(kind);
}

/**
 * False for redeliveries, interrupted handlers and warnings: any duplicate or loss after them is a problem of its own.
 */
export function doesDamage(kind: ProblemKind): boolean {
  return kind !== 'redelivered' && kind !== 'interrupted' && !isWarning(kind);
}

/** True for a run that was cut short, and for what may do damage after its end. */
export function isWarning(kind: ProblemKind): boolean {
  return kind === 'incomplete' || kind === 'queued_twice' || kind === 'shortage';
}

export function isDuration(kind: ProblemKind): boolean {
  return kind === 'wait' || kind === 'late';
}

/** True if the size counts messages or publishes, and so grows with the traffic. */
export function dependsOnTraffic(kind: ProblemKind): boolean {
  return !isBadEnding(kind) && !isDuration(kind) && !isWarning(kind) && kind !== 'not_recovered';
}

/** Returns the size of a problem, or Infinity for a wait that never ends. */
export function measureProblem({ size, end }: ProblemSize): number {
  return end === 'never' ? Infinity : size;
}

/** The place of a problem in the order of kinds. A wait without end ranks with a client that did not recover. */
export function rankProblem({ kind, end }: Pick<ProblemMetrics, 'kind' | 'end'>): number {
  return rankKind(end === 'never' ? 'not_recovered' : kind);
}

/** True for a problem that needs a cause of its own. */
export function needsCause({ substantial, follows, kind }: ProblemMetrics): boolean {
  return substantial && follows === undefined && kind !== 'redelivered' && !isWarning(kind);
}

/** True for a problem that also needs a fix of its own. A service's waits are judged by the longest. */
export function needsAttention(problem: ProblemMetrics): boolean {
  return needsCause(problem) && !problem.is_further;
}

/** True if a consumer keeps working, but is so far behind that a headline could say so. */
export function hasBacklog({
  problems = [],
}: {
  readonly problems?: readonly RunProblem<unknown>[];
}): boolean {
  return problems.some(({ kind, headline }) => kind === 'late' && headline !== undefined);
}
