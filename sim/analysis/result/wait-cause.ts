/**
 * Declares the wait cause: a disruption of the cluster, or a reason that several waits share. Who waited, when, and how
 * it ended is only in `ClientWait`, from which the functions here read it.
 */
import type { CitedHazard } from '../../catalog/rules/hazard-id.ts';
import { SECOND_US } from '../../time.ts';
import type { WaitCauseKind } from './wait-cause-kind.ts';
import type { ClientWait } from './wait.ts';

/** Worst first. A node that is down or a partition comes late, because it holds up no message by itself. */
export const waitCauseKinds: readonly WaitCauseKind[] = [
  'cluster_down',
  'queue_down',
  'cluster_split',
  'not_consumed',
  'left_behind',
  'not_published',
  'node_down',
  'partitioned',
  'long_wait',
];

/** What disruptions and the causes of waits have in common. */
interface TracedWaitCause {
  /** The hazard, such as `HAZ-60`; empty if the registry has none for the wait cause. */
  readonly hazard: CitedHazard;
  /** The rule, such as `PAR-16`; empty if none is known. */
  readonly rule: string;
  /**
   * The step of `chaos` behind it: its line in the scenario and the time at which it began. Absent if none is known.
   */
  readonly fault?: { readonly line: number; readonly time: number };
  readonly nodes: readonly string[];
  readonly queues: readonly string[];
  /** Number of messages that it holds up, or that could not be sent. */
  readonly messages: number;
  /** The waits of the run that it explains. */
  readonly waits: readonly ClientWait[];
}

/** In seconds. `until` is null if it lasts to the end of the run. */
export interface PeriodInSeconds {
  readonly from: number;
  readonly until: number | null;
}

/** Something that is wrong with the cluster, a node or a queue, whether or not a client waits for it. */
export interface MeasuredDisruption extends TracedWaitCause, PeriodInSeconds {
  readonly kind: Exclude<WaitCauseKind, 'not_published' | 'long_wait'>;
}

/** The reason that one or more waits share. */
export interface MeasuredSharedCause extends TracedWaitCause {
  readonly kind: Extract<WaitCauseKind, 'not_consumed' | 'not_published' | 'long_wait'>;
}

export type MeasuredWaitCause = MeasuredDisruption | MeasuredSharedCause;

export interface WaitCauseSentences {
  /** What is stalled, and for whom. */
  readonly sentence: string;
  /** The reason; empty if no record shows it. */
  readonly cause: string;
  /** What each workload waited for, in order, where that is not just `cause`. */
  readonly client_causes?: Readonly<Record<string, string>>;
}

export type Disruption = MeasuredDisruption & WaitCauseSentences;
export type SharedCause = MeasuredSharedCause & WaitCauseSentences;
export type WaitCause = Disruption | SharedCause;

export interface RunWaitCauses<Words = unknown> {
  /** What is wrong with the cluster, its nodes and its queues, the worst first. */
  readonly disruptions: readonly (MeasuredDisruption & Words)[];
  /** Why clients waited for long, the worst first. */
  readonly wait_causes: readonly (MeasuredSharedCause & Words)[];
}

type WithWaits = Pick<TracedWaitCause, 'waits'>;

export function isDisruption<Each extends MeasuredWaitCause>(
  waitCause: Each,
): waitCause is Each & MeasuredDisruption {
  return 'from' in waitCause;
}

/** The worse wait cause comes first. */
export function compareWaitCauses(a: MeasuredWaitCause, b: MeasuredWaitCause): number {
  return waitCauseKinds.indexOf(a.kind) - waitCauseKinds.indexOf(b.kind) || b.messages - a.messages;
}

/** The disruptions and the causes of waits in one order, the worst first. */
export function listWaitCauses<Each extends MeasuredWaitCause, Other extends MeasuredWaitCause>(result: {
  readonly disruptions: readonly Each[];
  readonly wait_causes: readonly Other[];
}): readonly (Each | Other)[] {
  return [...result.wait_causes, ...result.disruptions].toSorted(compareWaitCauses);
}

export function divideWaitCauses<Words>(
  waitCauses: readonly (MeasuredWaitCause & Words)[],
): RunWaitCauses<Words> {
  return {
    disruptions: waitCauses.filter(isDisruption),
    wait_causes: waitCauses.filter((each): each is MeasuredSharedCause & Words => !isDisruption(each)),
  };
}

/** Thousands of workloads can share a cause, and each group of messages asks for them. */
const waitingWorkloads = new WeakMap<readonly ClientWait[], readonly string[]>();

export function listWaitingWorkloads({ waits }: WithWaits): readonly string[] {
  const names = waitingWorkloads.get(waits) ?? [
    ...new Set(waits.flatMap(({ owner, clients }) => owner ?? clients)),
  ];
  waitingWorkloads.set(waits, names);
  return names;
}

/** From the beginning of the first wait to the end of the last. `untilUs` is null if one of them lasts. */
export function spanWaits({ waits }: WithWaits): {
  readonly fromUs: number;
  readonly untilUs: number | null;
} {
  return {
    fromUs: Math.min(...waits.map(({ fromUs }) => fromUs)),
    untilUs: hasLastingWait({ waits }) ? null : Math.max(...waits.map(({ untilUs }) => untilUs)),
  };
}

export function getPeriod(waitCause: MeasuredWaitCause): PeriodInSeconds {
  if (isDisruption(waitCause)) return { from: waitCause.from, until: waitCause.until };
  const { fromUs, untilUs } = spanWaits(waitCause);
  return { from: fromUs / SECOND_US, until: untilUs === null ? null : untilUs / SECOND_US };
}

/** True if it is not over when the run ends or its clients stop. */
export function lastsToEnd(waitCause: MeasuredWaitCause): boolean {
  return isDisruption(waitCause) ? waitCause.until === null : hasLastingWait(waitCause);
}

export function hasLastingWait({ waits }: WithWaits): boolean {
  return waits.some(({ isLasting }) => isLasting);
}

/** True if clients still cannot work when the run ends. */
export function isEndlessOutage({ waits }: WithWaits): boolean {
  return waits.some(({ awaited, end }) => awaited === 'recovery' && end === 'never');
}

/** True if the publishers stopped while they waited, and a further message of theirs got through. */
export function isOutlived(waitCause: WithWaits & { readonly kind: WaitCauseKind }): boolean {
  return waitCause.kind === 'not_published' && hasLastingWait(waitCause) && !isEndlessOutage(waitCause);
}

/** The names of the workloads, queues and nodes that it concerns. */
export function listConcerned(waitCause: MeasuredWaitCause): readonly string[] {
  return [...listWaitingWorkloads(waitCause), ...waitCause.queues, ...waitCause.nodes];
}
