/** A fault that a command can inject: rows of `chaos` with times relative to its start. */
import type { Data } from '../scenario/text/document.ts';
import type { ChaosRow } from '../scenario/model.ts';
import { formatTime } from '../scenario/units.ts';
import { formatSeconds } from '../text/phrases.ts';

/** A row of `chaos` without its time. */
export interface FaultStep {
  readonly afterUs: number;
  readonly row: { readonly [key: string]: Data };
}

/** What fails. `other` is for the faults of one scenario or rule, and for maintenance that only a search tries. */
export type UsualFaultKind =
  | 'kill'
  | 'power_off'
  | 'freeze'
  | 'lost_disk'
  | 'partition'
  | 'partial_partition'
  | 'rolling_restart'
  | 'cluster_restart'
  | 'pod_deletion'
  | 'drain'
  | 'zone_outage'
  | 'proxy_outage'
  | 'consumer_crash'
  | 'other';

export interface Fault {
  readonly kind: UsualFaultKind;
  /** Kept searches and shards refer to the fault by this text, so it must never change. */
  readonly id: string;
  /** The fault as a clause: `rabbit1 is killed and restarted after 10 s`. */
  readonly words: string;
  readonly steps: readonly FaultStep[];
  /** Time from the start of the fault to the end of its last direct effect. */
  readonly lastsUs: number;
  /** Frequency compared with other faults. A planned restart is more frequent than the permanent loss of a machine. */
  readonly likelihood: number;
  /** True if the fault comes without warning. Its effect then depends on the state of each message at that instant. */
  readonly isSudden: boolean;
  /** Nodes that the fault affects; empty for faults of clients. */
  readonly nodes: readonly string[];
  /** Nodes that do not come back. */
  readonly gone: readonly string[];
  /** True if its nodes are frozen. After a long freeze, the host has to be restarted. */
  readonly isStalled?: boolean;
  /** True if the fault only cuts links. When it is over, nothing prevents the cluster from recovering. */
  readonly cuts: boolean;
  /** True if no step ends the fault, so that the cluster cannot be expected to recover. */
  readonly isPermanent?: boolean;
  /** For the scenario's own faults: the loaded rows, and their start. Not all rows can be moved in time. */
  readonly loaded?: { readonly rows: readonly ChaosRow[]; readonly atUs: number };
}

const USUAL = { isSudden: false, nodes: [], gone: [], cuts: false };

/** The stable id of a fault, and its description. */
export type FaultNames = readonly [id: string, words: string];

/** Ends both names with a duration. */
export function appendDuration([id, words]: FaultNames, us: number): FaultNames {
  return [`${id} ${formatTime(us)}`, `${words} ${formatSeconds(us / 1_000_000)}`];
}

export function planned(
  kind: UsualFaultKind,
  [id, words]: FaultNames,
  likelihood: number,
  lastsUs: number,
  steps: readonly FaultStep[],
): Fault {
  return { kind, id, words, likelihood, lastsUs, steps, ...USUAL };
}

export function sudden(
  kind: UsualFaultKind,
  names: FaultNames,
  likelihood: number,
  lastsUs: number,
  steps: readonly FaultStep[],
): Fault {
  return { ...planned(kind, names, likelihood, lastsUs, steps), isSudden: true };
}

/** Clients that wait until a node is back have not failed over. */
export function outlastsDowntime(outageSeconds: number, downtimeUs: number): boolean {
  return outageSeconds * 1_000_000 >= downtimeUs;
}

export function stepAt(afterUs: number, row: FaultStep['row']): FaultStep {
  return { afterUs, row };
}

export function lasting(verb: string, value: Data, forUs: number): readonly FaultStep[] {
  return [stepAt(0, { [verb]: value, for: formatTime(forUs) })];
}

/** `first` begins `byUs` before `then`, whose kind the result keeps. */
export function chainFaults<Then extends Fault>(first: Fault, byUs: number, then: Then, words: string): Then {
  const later = then.steps.map(({ afterUs, row }) => stepAt(afterUs + byUs, row));
  return { ...then, words, lastsUs: byUs + then.lastsUs, steps: [...first.steps, ...later] };
}
