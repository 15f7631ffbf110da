/** Asks how Kubernetes would treat the pods of a StatefulSet, without a run. */
import { countWantedPods } from '../../kubernetes/eviction.ts';
import { canScaleToZero, updateRules } from '../../kubernetes/releases.ts';
import type { StatefulSet } from '../../kubernetes/stateful-set.ts';
import { hasSizeProbe } from '../kubernetes/operator.ts';
import { computeHookWaitSeconds, passesEarly, predictProbe, type ProbeBehaviour } from './probes.ts';

/** How Kubernetes and the cluster operator treat the pods of a set. */
export interface PodBehaviour {
  /** Null if the pods have no such probe. */
  readonly readinessProbe: ProbeBehaviour | null;
  readonly livenessProbe: ProbeBehaviour | null;
  /** True if the operator's startup probe passes only when the cluster has all its members (KB-44). */
  readonly awaitsAllMembers: boolean;
  /** True if the postStart hook waits until the pod has booted. No probe runs before. */
  readonly waitsInStartHook: boolean;
  /** For how long the preStop hook keeps a node that the others cannot spare; 0 if the hook does not ask. */
  readonly hookWaitSeconds: number;
  /** The number of pods that may be evicted at the same time. */
  readonly evictablePods: number;
  /** True if a rolling update waits for `minReadySeconds` after each pod. */
  readonly honoursMinReady: boolean;
  /** True if a rolling update stops the next pod although one with a lower ordinal is down. */
  readonly updatesDespiteOutage: boolean;
  /** False if the operator refuses to take all pods away. */
  readonly canScaleToZero: boolean;
}

/** What the set's probes, hooks, budget and update strategy amount to in its version of Kubernetes. */
export function predictPodBehaviour(set: StatefulSet, release: string): PodBehaviour {
  const {
    builtBy,
    template,
    replicas,
    podDisruptionBudget: budget,
    podManagementPolicy,
    updateStrategy,
  } = set;
  const { startupProbe, readinessProbe, livenessProbe, postStart } = template;
  const { counts, waitsForAvailable } = updateRules(set.kubernetes);
  return {
    readinessProbe: readinessProbe && predictProbe(readinessProbe, release),
    livenessProbe: livenessProbe && predictProbe(livenessProbe, release),
    awaitsAllMembers: builtBy?.kind === 'operator' && hasSizeProbe(builtBy.version) && startupProbe !== null,
    waitsInStartHook:
      postStart !== null && passesEarly({ kind: 'exec', script: postStart }, release) === false,
    hookWaitSeconds: computeHookWaitSeconds(template),
    evictablePods: budget === null ? replicas : Math.max(0, replicas - countWantedPods(budget, replicas)),
    honoursMinReady: podManagementPolicy === 'OrderedReady' || waitsForAvailable,
    updatesDespiteOutage:
      podManagementPolicy === 'Parallel' && updateStrategy.type === 'RollingUpdate' && counts === 'above',
    canScaleToZero: canScaleToZero(set),
  };
}
