/**
 * The two causes that a wait can have: a standstill of the cluster, or a reason that only some waits share. Neither is
 * a wait. Who waited, when, and how it ended is only in `ClientWait`, from which the functions here read it.
 */
import type { CitedHazard } from '../../catalog/rules/hazard-id.ts';
import { SECOND_US } from '../../time.ts';
import type { StallKind } from './headline-kind.ts';
import { compareKinds } from './headlines.ts';
import type { ClientWait } from './wait.ts';

/** What standstills and the causes of waits have in common. */
interface TracedStall {
  /** The hazard, such as `HAZ-60`; empty if the registry has none for the stall. */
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
export interface StallPeriod {
  readonly from: number;
  readonly until: number | null;
}

/** Something that is wrong with the cluster, a node or a queue, whether or not a client waits for it. */
export interface MeasuredStandstill extends TracedStall, StallPeriod {
  readonly kind: Exclude<StallKind, 'not_published' | 'long_wait'>;
}

/** The reason that one or more waits share. */
export interface MeasuredSharedCause extends TracedStall {
  readonly kind: Extract<StallKind, 'not_consumed' | 'not_published' | 'long_wait'>;
}

export type MeasuredWaitCause = MeasuredStandstill | MeasuredSharedCause;

interface StallSentences {
  /** What is stalled, and for whom. */
  readonly sentence: string;
  /** The reason; empty if no record shows it. */
  readonly cause: string;
  /** What each workload waited for, in order, where that is not just `cause`. */
  readonly client_causes?: Readonly<Record<string, string>>;
}

export type Standstill = MeasuredStandstill & StallSentences;
export type SharedCause = MeasuredSharedCause & StallSentences;
export type WaitCause = Standstill | SharedCause;

export interface RunStalls {
  /** What is wrong with the cluster, its nodes and its queues, the worst first. */
  readonly standstills: readonly Standstill[];
  /** Why clients waited for long, the worst first. */
  readonly wait_causes: readonly SharedCause[];
}

type WithWaits = Pick<TracedStall, 'waits'>;

export function isStandstill<Each extends MeasuredWaitCause>(
  stall: Each,
): stall is Each & MeasuredStandstill {
  return 'from' in stall;
}

/** The worse stall comes first. */
export function compareStalls(a: MeasuredWaitCause, b: MeasuredWaitCause): number {
  return compareKinds(a.kind, b.kind) || b.messages - a.messages;
}

/** The standstills and the causes of waits in one order, the worst first. */
export function listStalls({ standstills, wait_causes: causes }: RunStalls): readonly WaitCause[] {
  return [...causes, ...standstills].toSorted(compareStalls);
}

export function divideStalls(stalls: readonly WaitCause[]): RunStalls {
  return {
    standstills: stalls.filter(isStandstill),
    wait_causes: stalls.filter((stall): stall is SharedCause => !isStandstill(stall)),
  };
}

/** Thousands of workloads can share a cause, and each group of messages asks for them. */
const stalledWorkloads = new WeakMap<readonly ClientWait[], readonly string[]>();

export function listStalledWorkloads({ waits }: WithWaits): readonly string[] {
  const names = stalledWorkloads.get(waits) ?? [
    ...new Set(waits.flatMap(({ owner, clients }) => owner ?? clients)),
  ];
  stalledWorkloads.set(waits, names);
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

export function getPeriod(stall: MeasuredWaitCause): StallPeriod {
  if (isStandstill(stall)) return { from: stall.from, until: stall.until };
  const { fromUs, untilUs } = spanWaits(stall);
  return { from: fromUs / SECOND_US, until: untilUs === null ? null : untilUs / SECOND_US };
}

/** True if it is not over when the run ends or its clients stop. */
export function lastsToEnd(stall: MeasuredWaitCause): boolean {
  return isStandstill(stall) ? stall.until === null : hasLastingWait(stall);
}

export function hasLastingWait({ waits }: WithWaits): boolean {
  return waits.some(({ isLasting }) => isLasting);
}

/** True if clients still cannot work when the run ends. */
export function isEndlessOutage({ waits }: WithWaits): boolean {
  return waits.some(({ awaited, end }) => awaited === 'recovery' && end === 'never');
}

/** True if the publishers stopped while they waited, and nothing would hold them up at the end of the run. */
export function isOutlived(stall: WithWaits & { readonly kind: StallKind }): boolean {
  return stall.kind === 'not_published' && hasLastingWait(stall) && !isEndlessOutage(stall);
}

/** The names of the workloads, queues and nodes that it concerns. */
export function listConcerned(stall: MeasuredWaitCause): readonly string[] {
  return [...listStalledWorkloads(stall), ...stall.queues, ...stall.nodes];
}
