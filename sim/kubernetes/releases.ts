/** Differences between versions of Kubernetes, and of the cluster operator. */
import type { StatefulSet } from './stateful-set.ts';
import { isFrom } from './version-order.ts';

/** Pods that hold up a rolling update (KB-4). */
export interface UpdateRules {
  /**
   * Unready pods that count. `above`: those above the next pod. `all`: those of the whole set. `all-but-stuck`: the
   * same, and a broken pod is not replaced either.
   */
  readonly counts: 'above' | 'all' | 'all-but-stuck';
  /** False: the update of a parallel set ignores `minReadySeconds`. */
  readonly waitsForAvailable: boolean;
}

export function updateRules(kubernetes: string): UpdateRules {
  return { counts: chooseCountedPods(kubernetes), waitsForAvailable: isFrom(kubernetes, '1.34') };
}

function chooseCountedPods(kubernetes: string): UpdateRules['counts'] {
  if (isFrom(kubernetes, '1.37')) return 'all';
  return isFrom(kubernetes, '1.35') && !isFrom(kubernetes, '1.35.4') ? 'all-but-stuck' : 'above';
}

/** The time after its last heartbeat at which a worker node becomes `NotReady` (KB-28). */
export function getSilenceSeconds(kubernetes: string): number {
  return isFrom(kubernetes, '1.32') ? 50 : 40;
}

/** False if the set's operator is too old to scale a cluster to 0 and back. */
export function canScaleToZero({ builtBy }: StatefulSet): boolean {
  return builtBy?.kind !== 'operator' || isFrom(builtBy.version, '2.16');
}
