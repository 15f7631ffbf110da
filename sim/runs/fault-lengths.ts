/**
 * One run is one sample, so a fault is tried again with other seeds and other lengths. Each variation is a seed and a
 * list of `--set` overrides, so anybody can repeat it.
 */
import { isStaging } from '../scenario/chaos/clients.ts';
import { findPlannedEndings } from '../scenario/chaos/endings.ts';
import { listOccurrences, listWrittenRows } from '../scenario/chaos/repeats.ts';
import { getVerb } from '../scenario/chaos/verbs.ts';
import type { ChaosRow, Scenario } from '../scenario/model.ts';
import { formatTime } from '../scenario/units.ts';
import type { WrittenFault } from '../analysis/sweep/sweep.ts';
import { isSilentFault } from '../scenario/chaos/traits.ts';
import type { FaultAim } from '../analysis/result/message-stage.ts';

/** A new time for a key of the scenario: `--set path=value`. */
export interface TimeChange {
  readonly path: string;
  readonly value: string;
}

export interface FaultVariation {
  readonly seed: number;
  /** The fault whose length varies: `partition`. Empty if no fault has a length. */
  readonly fault: string;
  /** Its length in this variation; null if no fault has a length. */
  readonly faultSeconds: number | null;
  /** Present if the fault keeps its length, and is moved to meet a message. */
  readonly aim?: FaultAim;
  /** Empty if only the seed differs. `reread(scenario, changes)` of `fixes/edits/reread.ts` applies them. */
  readonly changes: readonly TimeChange[];
}

/** The run as written, in the form of a variation. */
export function describeOwnRun(scenario: Scenario, seed = scenario.seed): FaultVariation {
  const fault = findMainFault(scenario);
  return { seed, fault: fault?.noun ?? '', faultSeconds: fault && fault.lastsUs / 1_000_000, changes: [] };
}

export function isResized({ changes, aim }: FaultVariation): boolean {
  return changes.length > 0 && aim === undefined;
}

/** The field of a tried variation, which is absent unless its clients stop later than the scenario says. */
export function markMoreTraffic({ changes }: { readonly changes: readonly { readonly path: string }[] }): {
  readonly hasMoreTraffic?: true;
} {
  return changes.some(({ path }) => path.startsWith('workloads.') && path.endsWith('.stop'))
    ? { hasMoreTraffic: true }
    : {};
}

export interface FaultWithLength {
  readonly row: ChaosRow;
  readonly noun: string;
  readonly atUs: number;
  readonly lastsUs: number;
  /** The steps that end it; empty if it ends by itself. */
  readonly endings: readonly ChaosRow[];
  /** True if only a failure detector notices it. */
  readonly isSilent: boolean;
}

/** The written steps that disturb nodes or clients, apart from a pause that only stages a backlog. */
export function listFaults({ chaos }: Scenario): readonly ChaosRow[] {
  return listWrittenRows(chaos).filter(
    ({ action }) => getVerb(action).kind !== 'harmless' && !isStaging(action),
  );
}

/** Races with failure detectors depend most on a length, so a silent fault comes first. */
export function findMainFault(scenario: Scenario): FaultWithLength | null {
  const timed = listFaults(scenario).flatMap((row) => measureFault(scenario, row) ?? []);
  return timed.find(({ isSilent }) => isSilent) ?? timed[0] ?? null;
}

export function describeWrittenFault(scenario: Scenario): WrittenFault | undefined {
  const fault = findMainFault(scenario);
  return fault
    ? { noun: fault.noun, needsDetection: fault.isSilent && scenario.nodes.length > 1 }
    : undefined;
}

/** Null if the step has no fixed time, or no end. */
export function measureFault({ chaos }: Scenario, row: ChaosRow): FaultWithLength | null {
  const { when, action, forUs } = row;
  if (when.kind !== 'at') return null;
  const endings = findPlannedEndings(row, chaos);
  const last = endings.at(-1);
  const ownUs = action.verb === 'rolling_restart' ? action.downtimeUs : forUs;
  const lastsUs = ownUs ?? (last === undefined ? 0 : getTimeUs(last) - when.atUs);
  if (lastsUs === 0) return null;
  return {
    row,
    noun: getVerb(action).noun,
    atUs: when.atUs,
    lastsUs,
    endings: ownUs === null ? endings : [],
    isSilent: isSilentFault(getVerb(action)),
  };
}

interface ResizedFault {
  readonly changes: readonly TimeChange[];
  /** The virtual time that this adds to the run. */
  readonly addedUs: number;
}

/** Null if the fault cannot be that short. */
export function resizeFault(
  scenario: Scenario,
  fault: FaultWithLength,
  lengthUs: number,
): ResizedFault | null {
  return lengthUs > fault.lastsUs
    ? lengthenFault(scenario, fault, lengthUs)
    : shortenFault(scenario, fault, lengthUs);
}

/** Inserts time just before the fault ends. Later steps move, and workloads that run during the fault run longer. */
export function lengthenFault(scenario: Scenario, fault: FaultWithLength, lengthUs: number): ResizedFault {
  const { row, lastsUs, endings } = fault;
  const { action } = row;
  const isRolling = action.verb === 'rolling_restart';
  const addedUs = (lengthUs - lastsUs) * (isRolling ? action.nodes.length : 1);
  const untilSeamUs = endings.length === 0 ? lastsUs : getTimeUs(endings[0]!) - fault.atUs;
  const seamsUs = listOccurrences(row, scenario.chaos).map((each) => getTimeUs(each) + untilSeamUs);
  const stretch = (us: number): number => us + addedUs * seamsUs.filter((seamUs) => seamUs <= us).length;
  const steps = listWrittenRows(scenario.chaos).flatMap((each): readonly TimeChange[] => {
    if (each.when.kind !== 'at') return [];
    const { atUs } = each.when;
    const changeSpan = (key: string, us: number): readonly TimeChange[] =>
      changeTime(`chaos.${each.index}.${key}`, us, stretch(atUs + us) - stretch(atUs));
    const [, second] = listOccurrences(each, scenario.chaos);
    return [
      ...changeTime(`chaos.${each.index}.at`, atUs, stretch(atUs)),
      ...(each === row && isRolling ? changeTime(`chaos.${row.index}.downtime`, lastsUs, lengthUs) : []),
      ...changeSpan('for', each.forUs ?? 0),
      ...(second === undefined ? [] : changeSpan('every', getTimeUs(second) - atUs)),
    ];
  });
  const clients = scenario.workloads.flatMap(({ name, kind, startUs, stopUs }) => [
    ...changeTime(`workloads.${name}.${kind}.start`, startUs, stretch(startUs)),
    ...(stopUs !== null && stopUs > fault.atUs
      ? changeTime(`workloads.${name}.${kind}.stop`, stopUs, Math.max(stretch(stopUs), stopUs + addedUs))
      : []),
  ]);
  return { changes: [...steps, ...clients], addedUs: addedUs * seamsUs.length };
}

/** Ends the fault sooner, with any other that ends at the same moment. Null if it would no longer span its steps. */
function shortenFault({ chaos }: Scenario, fault: FaultWithLength, lengthUs: number): ResizedFault | null {
  const { row, atUs, lastsUs, endings } = fault;
  if (row.action.verb === 'rolling_restart')
    return { changes: changeTime(`chaos.${row.index}.downtime`, lastsUs, lengthUs), addedUs: 0 };
  const savedUs = lastsUs - lengthUs;
  const seamUs = endings.length === 0 ? atUs + lastsUs : getTimeUs(endings[0]!);
  const rows = listWrittenRows(chaos);
  if (rows.some((each) => getTimeUs(each) < seamUs && getTimeUs(each) >= seamUs - savedUs)) return null;
  if (seamUs - savedUs <= atUs) return null;
  const changes = rows.flatMap((each) => {
    const [startUs, forUs] = [getTimeUs(each), each.forUs];
    if (forUs !== null && startUs + forUs === seamUs)
      return changeTime(`chaos.${each.index}.for`, forUs, forUs - savedUs);
    const isEnding = endings.includes(each) || (endings.length > 0 && startUs === seamUs);
    return isEnding ? changeTime(`chaos.${each.index}.at`, startUs, startUs - savedUs) : [];
  });
  return changes.length === 0 ? null : { changes, addedUs: 0 };
}

/** Moves the steps from `fromUs` on, so that they keep their distances. A nemesis draws its own times. */
export function moveSteps(
  chaos: readonly ChaosRow[],
  fromUs: number,
  shiftUs: number,
): readonly TimeChange[] {
  return listWrittenRows(chaos).flatMap(({ when, action, index }) =>
    when.kind === 'at' && when.atUs >= fromUs && action.verb !== 'nemesis'
      ? changeTime(`chaos.${index}.at`, when.atUs, when.atUs + shiftUs)
      : [],
  );
}

export function changeTime(path: string, us: number, newUs: number): readonly TimeChange[] {
  const value = newUs >= 1_000_000 || newUs % 1000 !== 0 ? `${newUs / 1_000_000}s` : formatTime(newUs);
  return newUs === us ? [] : [{ path, value }];
}

/** Negative for a step that waits for an event. */
function getTimeUs({ when }: ChaosRow): number {
  return when.kind === 'at' ? when.atUs : -1;
}

/** True if the main fault does not last equally long in all these scenarios. */
export function variesFaultLength(scenarios: readonly Scenario[]): boolean {
  return new Set(scenarios.map((each) => findMainFault(each)?.lastsUs)).size > 1;
}
