/** The experiments of a search in the order in which they are made: likely and simple ones first. */
import type { Scenario } from '../../scenario/model.ts';
import { hangConsumers } from '../../faults/catalog.ts';
import type { TimedFault } from './stage.ts';
import type { Supports } from './supports.ts';
import type { Fault } from '../../faults/fault.ts';
import { isSubscriber } from '../../scenario/workload-roles.ts';
import { SECOND_US } from '../../time.ts';

export type FaultPlan = readonly TimedFault[];

/** Time after a restart until the cluster is at rest. */
const RESTED_US = 20 * SECOND_US;
/** Outage after which an operator who works on the cluster notices it. */
const NOTICED_US = 10 * SECOND_US;

/** Each fault alone, at the same moment. */
export function planSingleFaults(faults: readonly Fault[], atUs: number): readonly FaultPlan[] {
  return faults.map((fault) => [{ fault, atUs }]);
}

/** Each sudden fault at each of these moments, which differ in the state of the run. */
export function planSuddenFaults(faults: readonly Fault[], moments: readonly number[]): readonly FaultPlan[] {
  return moments.flatMap((atUs) =>
    planSingleFaults(
      faults.filter(({ isSudden }) => isSudden),
      atUs,
    ),
  );
}

/**
 * A restart, followed by a failure when the cluster seems healthy again. Only the failure shows what the restart has
 * changed: a mirror that is not synchronised, a leader on another node. Each experiment also runs with stopped
 * consumers, so that messages pile up.
 */
export function planAfterRestarts(
  { workloads }: Scenario,
  faults: readonly Fault[],
  atUs: number,
): readonly FaultPlan[] {
  const consumers = workloads.filter(isSubscriber).map(({ name }) => name);
  const planned = faults.filter(isPlanned);
  const ofAll = planned.find(({ nodes }) => nodes.length > 1);
  const restarts = [...planned.filter(({ nodes }) => nodes.length === 1), ...(ofAll ? [ofAll] : [])];
  const failures = faults.filter(
    ({ isSudden, nodes, cuts, lastsUs }) =>
      isSudden && nodes.length === 1 && !cuts && lastsUs >= 10 * SECOND_US,
  );
  const sequences = restarts.flatMap((first) =>
    failures.map((second): FaultPlan => [
      { fault: first, atUs },
      { fault: second, atUs: atUs + first.lastsUs + RESTED_US },
    ]),
  );
  if (consumers.length === 0) return sequences;
  const away = new Map<number, Fault>();
  return sequences.flatMap((sequence) => {
    const untilUs = Math.max(...sequence.map((each) => each.atUs + each.fault.lastsUs)) + RESTED_US;
    const fault = away.get(untilUs) ?? hangConsumers(consumers, untilUs - atUs + SECOND_US);
    away.set(untilUs, fault);
    return [sequence, [{ fault, atUs: atUs - SECOND_US }, ...sequence]];
  });
}

/**
 * All pairs of faults that overlap, the most likely first. Pairs that leave each message a majority of its copies are
 * left out and counted in `harmless`.
 */
export function planPairs(
  faults: readonly Fault[],
  atUs: number,
  supports: Supports,
): { readonly experiments: readonly FaultPlan[]; readonly harmless: number } {
  const all = faults.flatMap((first, index) =>
    faults
      .slice(index + 1)
      .filter((second) => goTogether(first, second))
      .map((second) => [first, second] as const),
  );
  const wanted = all
    .filter((pair) => supports.cutBy(pair).length > 0)
    .toSorted(([a, b], [c, d]) => c.likelihood * d.likelihood - a.likelihood * b.likelihood);
  const experiments = wanted.map(([one, other]) => {
    const [first, second] = isPlanned(other) && !isPlanned(one) ? [other, one] : [one, other];
    return addOverlappingFault([{ fault: first, atUs }], second);
  });
  return { experiments, harmless: all.length - wanted.length };
}

/** True for planned work on nodes, which does not begin while something is broken. */
export function isPlanned({ isSudden, nodes }: Fault): boolean {
  return !isSudden && nodes.length > 0;
}

/**
 * True if two faults can plausibly overlap. An operator does not move on to the next node while another node or link is
 * down, and two hosts are not lost permanently at once.
 */
export function goTogether(one: Fault, other: Fault): boolean {
  const isWorkOnAll = (fault: Fault): boolean => isPlanned(fault) && fault.nodes.length > 1;
  const stays = ({ isSudden, gone, lastsUs }: Fault): boolean =>
    isSudden && (gone.length > 0 || lastsUs > NOTICED_US);
  if ((isWorkOnAll(one) && stays(other)) || (isWorkOnAll(other) && stays(one))) return false;
  return one.gone.length === 0 || other.gone.length === 0;
}

/** Adds a fault that begins in the middle of the last one. */
export function addOverlappingFault(placed: FaultPlan, fault: Fault): FaultPlan {
  const last = placed.at(-1)!;
  const atUs = last.atUs + Math.floor(Math.min(last.fault.lastsUs, RESTED_US) / 2);
  return [...placed, { fault, atUs }];
}

/** Moves the last fault to just after the start, just before the end, and just after the end of the one before. */
export function shiftLastFault(placed: FaultPlan): readonly FaultPlan[] {
  const before = placed.at(-2);
  if (before === undefined) return [];
  const { fault } = placed.at(-1)!;
  return [SECOND_US, before.fault.lastsUs - SECOND_US, before.fault.lastsUs + SECOND_US].map((afterUs) => [
    ...placed.slice(0, -1),
    { fault, atUs: before.atUs + afterUs },
  ]);
}
