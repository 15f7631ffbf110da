/** The general failure tests of `audit`: the faults of `survives`, and a few more. */
import { SECOND_US } from '../../time.ts';
import { placeFirstPods } from '../../kubernetes/scheduler.ts';
import type { Scenario } from '../../scenario/model.ts';
import type { AddedFaultKind } from '../../scenario/results.ts';
import { isSubscriber } from '../../scenario/workload-roles.ts';
import { DOWNTIME_US, hangConsumers } from '../catalog.ts';
import { chainFaults, type Fault, sudden } from '../fault.ts';
import { deletePod, drainWorker, REBOOT_US } from '../pod-catalog.ts';
import { LABELS, LAG_S, nodeLost, type TrialFailure } from './audit.ts';
import type { AddedFault } from './survives.ts';

/** A fault that `survives` lacks has the `kind` of a similar one, whose limits it takes. */
export interface AuditCell extends AddedFault {
  readonly fault: TrialFailure;
  /** `control` has no fault. `backlog` repeats a fault while consumers hang, so only its losses count. */
  readonly purpose: 'control' | 'fault' | 'backlog';
}

export interface AuditScope {
  readonly nodes: readonly string[];
  readonly leaders: readonly string[];
  /** False if a silent node would meet a partition handling strategy that is only a guess. */
  readonly canPartition: boolean;
}

const PAUSE = sudden('other', ['nothing fails', 'nothing fails'], 1, DOWNTIME_US, []);

export function selectAuditCells(
  { statefulSet, workloads }: Scenario,
  ofSurvives: readonly AddedFault[],
  { nodes, leaders, canPartition }: AuditScope,
): readonly AuditCell[] {
  const labels: Partial<Record<AddedFaultKind, string | false>> = {
    ...LABELS,
    ...(statefulSet && { power_off: 'a worker node loses power' }),
    ...(!canPartition && nodes.length > 1 && { isolate: false, freeze: false }),
    ...(!statefulSet && nodes.length === 1 && { rolling_restart: false }),
  };
  const shared = ofSurvives.flatMap((added): readonly AuditCell[] => {
    const { kind, node, zone, fault } = added;
    const label = labels[kind];
    if (!label || (node !== null && zone === undefined && !nodes.includes(node))) return [];
    // To its peers, a frozen node is a partitioned one, so the same findings explain the damage.
    return [
      { ...added, purpose: 'fault', fault: { ...fault, label, cuts: fault.cuts || kind === 'freeze' } },
    ];
  });
  const add = (fault: Fault, label: string, purpose: AuditCell['purpose'] = 'fault'): AuditCell => ({
    kind: fault.isSudden ? 'power_off' : 'rolling_restart',
    node: null,
    clusterSize: nodes.length,
    requiredEffects: [],
    fault: { ...fault, label },
    purpose,
  });
  const lostDisks =
    statefulSet || nodes.length === 1 ? [] : nodes.map((node) => nodeLost({ node, words: node }));
  const workers = statefulSet
    ? placeFirstPods(statefulSet).filter((_, nth) => leaders.includes(nodes[nth]!))
    : [];
  const consumers = workloads.filter(isSubscriber).map(({ name }) => name);
  const needsBacklog = nodes.length > 1 ? 'rolling_restart' : 'power_off';
  const repeated = shared.filter(({ kind }) => kind === needsBacklog && consumers.length > 0);
  return [
    add(PAUSE, PAUSE.words, 'control'),
    ...shared,
    ...lostDisks.map((fault) => add(fault, fault.label)),
    ...(statefulSet ? leaders : []).map((pod) => add(deletePod(pod, REBOOT_US), 'a pod is deleted')),
    ...[...new Set(workers)].map(({ name }) => add(drainWorker(name), 'a worker node is drained')),
    ...repeated.map(({ fault }) => add(whileStalled(consumers, fault), fault.label, 'backlog')),
  ];
}

/**
 * Consumers that are only behind have prefetched what a power loss takes, and catch up before a second node restarts.
 */
function whileStalled(consumers: readonly string[], then: Fault): Fault {
  const words = `${then.words}, while consumers are stalled`;
  const lagUs = LAG_S * SECOND_US;
  const stalled = chainFaults(hangConsumers(consumers, lagUs + then.lastsUs), lagUs, then, words);
  // The grid's own hang has to end first.
  return chainFaults(PAUSE, PAUSE.lastsUs, stalled, words);
}
