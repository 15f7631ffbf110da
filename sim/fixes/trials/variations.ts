/**
 * Lists the variations against which a fix is tested: the same fault for longer, on another node and at another moment,
 * and longer traffic. Each is a list of `--set` overrides, so anybody can repeat it.
 */
import { groupBy } from '../../kernel/get-or-insert.ts';
import { listWaitCauses } from '../../analysis/result/wait-cause.ts';
import {
  type FaultWithLength,
  lengthenFault,
  listFaults,
  measureFault,
  moveSteps,
} from '../../runs/fault-lengths.ts';
import type { ChaosRow, Scenario, Workload } from '../../scenario/model.ts';
import { formatTime } from '../../scenario/units.ts';
import { isSubscriber } from '../../scenario/workload-roles.ts';
import type { Change } from '../edits/change.ts';
import type { TriedRun } from './trials.ts';
import { listPlacements, type FaultPlacement } from './placements.ts';
import { type CaseSubject, makeCaseSubject } from './case-subject.ts';

export type VariationKind = 'longer_fault' | 'other_node' | 'other_moment' | 'longer_run';

export interface Variation {
  readonly kind: VariationKind;
  readonly subject: CaseSubject;
  readonly changes: readonly Change[];
}

/** Up to two kinds of fault are prolonged. Damage can need both, and a fix may merely outlast either. */
const LONGER_FAULTS_MAX = 2;

/** The variations that apply to this scenario. The step on `blamedLine` is varied, if it can be. */
export function listVariations(scenario: Scenario, blamedLine: number | undefined): readonly Variation[] {
  const faults = listFaults(scenario);
  const blamedFirst = sortBlamedFirst(faults, blamedLine);
  const spans = blamedFirst.flatMap((row) => measureFault(scenario, row) ?? []);
  const kinds = [...groupBy(spans, ({ row }) => row.action.verb).values()].slice(0, LONGER_FAULTS_MAX);
  return [
    ...kinds.map(([fault]) => prolongFault(scenario, fault!)),
    ...(faults.length === 0 ? [] : shiftFaults(scenario, faults)),
    ...prolongTraffic(scenario),
  ];
}

/** The line of the step that a run's problem comes from. */
export function findBlamedLine({ result, causes }: TriedRun): number | undefined {
  const onChain = result.diagnosis.chain?.links.findLast(({ fault }) => fault)?.fault;
  return (onChain ?? causes[0]?.fault ?? listWaitCauses(result)[0]?.fault)?.line;
}

function sortBlamedFirst(faults: readonly ChaosRow[], blamedLine: number | undefined): readonly ChaosRow[] {
  return faults.toSorted((a, b) => Number(b.line === blamedLine) - Number(a.line === blamedLine));
}

/** No multiple of a usual period, so that the fault meets timers and messages in another phase. */
const SHIFT_US = 1_370_000;
const SUBSCRIBED_US = 100_000;

/** Shifts the faults. If all work is a backlog, they move to the start, or a fix could just finish before them. */
function shiftFaults({ chaos, workloads }: Scenario, faults: readonly ChaosRow[]): readonly Variation[] {
  const getTimeUs = ({ when }: ChaosRow): number => (when.kind === 'at' ? when.atUs : Infinity);
  const firstUs = Math.min(...faults.map(getTimeUs));
  const onlyDrains = workloads.length > 0 && workloads.every(isSubscriber);
  // The first fault stays after the steps that precede it, because they set up the scenario.
  const setUpUs = chaos.map(getTimeUs).filter((atUs) => atUs < firstUs);
  const earliestUs = Math.max(0, ...setUpUs, ...workloads.map(({ startUs }) => startUs)) + SUBSCRIBED_US;
  const comesEarlier = onlyDrains && Number.isFinite(firstUs) && firstUs - earliestUs > SHIFT_US;
  const shiftUs = comesEarlier ? earliestUs - firstUs : SHIFT_US;
  const changes = moveSteps(chaos, comesEarlier ? firstUs : 0, shiftUs);
  const subject = makeCaseSubject('shiftedFault', shiftUs / 1_000_000);
  return changes.length === 0 ? [] : [{ kind: 'other_moment', subject, changes }];
}

/** Doubles the time of the traffic. A backlog that keeps growing then uses up a larger limit, too. */
function prolongTraffic({ workloads }: Scenario): readonly Variation[] {
  const endUs = Math.max(0, ...workloads.map(findTrafficEndUs));
  const changes = workloads.flatMap((workload): readonly Change[] => {
    const { name, kind, stopUs } = workload;
    const messages = findTrafficEndUs(workload) > 0 && 'messages' in workload ? workload.messages : null;
    return [
      ...(stopUs !== null && stopUs >= endUs
        ? [{ path: `workloads.${name}.${kind}.stop`, value: formatTime(stopUs + endUs) }]
        : []),
      ...(messages === null ? [] : [{ path: `workloads.${name}.${kind}.messages`, value: 2 * messages }]),
    ];
  });
  return endUs === 0 ? [] : [{ kind: 'longer_run', subject: makeCaseSubject('longerRun'), changes }];
}

/** 0 for a client without a steady rate, and for one that goes on until the run ends. */
function findTrafficEndUs(workload: Workload): number {
  if (!('ratePerSecond' in workload) || workload.ratePerSecond === null) return 0;
  const messages = ('messages' in workload ? workload.messages : null) ?? Infinity;
  const endUs = Math.min(
    workload.stopUs ?? Infinity,
    workload.startUs + Math.ceil((messages / workload.ratePerSecond) * 1_000_000),
  );
  return Number.isFinite(endUs) ? endUs : 0;
}

// --- a longer fault ------------------------------------------------------------------------------------------

/** A prolonged silent fault lasts at least this many times net_ticktime, so that the other nodes detect it. */
const TICK_FACTOR = 1.5;

function prolongFault(scenario: Scenario, fault: FaultWithLength): Variation {
  const { lastsUs, isSilent, noun } = fault;
  const longerUs = Math.ceil(Math.max(2 * lastsUs, isSilent ? TICK_FACTOR * scenario.netTicktimeUs : 0));
  return {
    kind: 'longer_fault',
    subject: makeCaseSubject('longerFault', noun, longerUs / 1_000_000),
    ...lengthenFault(scenario, fault, longerUs),
  };
}

// --- the same fault elsewhere --------------------------------------------------------------------------------

/** Up to three other placements of the fault and the clients, the most telling first. */
export function moveToOtherNodes(
  scenario: Scenario,
  blamedLine?: number,
): readonly (FaultPlacement & Pick<Variation, 'changes'>)[] {
  for (const row of sortBlamedFirst(listFaults(scenario), blamedLine)) {
    const placements = listPlacements(scenario, row.action);
    if (placements === null) continue;
    return placements.map((each) => ({
      ...each,
      changes: each.place(scenario),
    }));
  }
  return [];
}
