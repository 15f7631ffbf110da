/** The answer of the eviction API to a request for one pod (KB-25). A pure function of the pods and their budget. */
import type { DisruptionBudget } from './stateful-set.ts';
import type { Pod, SetObject } from './objects.ts';

export type EvictedPod = Pick<Pod, 'name' | 'phase' | 'isReady' | 'deletion'>;

export function mayEvict(
  { replicas, podDisruptionBudget: budget }: Pick<SetObject, 'replicas' | 'podDisruptionBudget'>,
  pod: EvictedPod,
  pods: readonly EvictedPod[],
): boolean {
  if (budget === null || pod.phase !== 'Running' || pod.deletion !== null) return true;
  const healthy = pods.filter(({ isReady, deletion }) => isReady && deletion === null).length;
  const wanted = countWantedPods(budget, replicas);
  if (healthy > wanted) return true;
  const isCovered = wanted > 0 && healthy === wanted;
  return !pod.isReady && (isCovered || budget.unhealthyPodEvictionPolicy === 'AlwaysAllow');
}

/** Number of ready pods that the budget wants to keep. */
export function countWantedPods(
  { minAvailable, maxUnavailable }: DisruptionBudget,
  replicas: number,
): number {
  return minAvailable ?? Math.max(0, replicas - (maxUnavailable ?? 0));
}
