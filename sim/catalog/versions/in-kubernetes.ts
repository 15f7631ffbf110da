/** Behaviour of RabbitMQ in Kubernetes. Some of this behaviour came with a patch, so these functions take releases. */
import type { PeerDiscovery } from './defaults.ts';
import { SECOND_US } from '../../time.ts';

/** First release with the page that the startup probe of newer cluster operators asks (KB-44). */
const clusterSizePage = [4, 2, 4];
/** First release in which the pod with ordinal 0 founds the cluster, and no other pod does (KB-64). */
const firstPodSeeds = [4, 1, 0];
/** Releases that refuse a member that comes back without its data (KB-64). Later ones have the old member removed. */
const refusals = { from: [3, 13, 0], until: [4, 0, 8] };

/** `release` is a series (`4.2`) or a patch (`4.2.1`). Null: a series whose patches differ. */
export function hasClusterSizePage(release: string): boolean | null {
  return isFrom(release, clusterSizePage);
}

export function isSeededByFirstPod(release: string): boolean {
  return isFrom(release, firstPodSeeds) === true;
}

export function refusesEmptiedMember(release: string): boolean {
  return isFrom(release, refusals.from) === true && isFrom(release, refusals.until) === false;
}

/**
 * The way in which `pod` looks for a cluster when its disk is empty. `isSeeded`: the peer discovery of Kubernetes is in
 * use, which has a seed in newer releases. All others, such as that by DNS, find every pod.
 */
export function choosePodDiscovery(
  release: string,
  pod: string,
  pods: readonly string[],
  isSeeded: boolean,
): PeerDiscovery {
  const [seed = pod] = pods;
  // The first pod never waits, and the others wait for the first pod without end.
  if (isSeeded && isSeededByFirstPod(release))
    return { nodes: [...new Set([seed, pod])], retries: Infinity, intervalUs: SECOND_US };
  if (isFrom(release, refusals.until) === true) return { nodes: pods, retries: 30, intervalUs: SECOND_US };
  return isFrom(release, refusals.from) === true
    ? { nodes: pods, retries: 30, intervalUs: SECOND_US, listed: 'refused' }
    : { nodes: pods, retries: 10, intervalUs: SECOND_US / 2, listed: 'joins' };
}

/** Like `isFrom`, for a `first` release such as `4.1.1`. */
export function isFromRelease(release: string, first: string): boolean | null {
  return isFrom(release, first.split('.').map(Number));
}

/** True if all patches of `release` are as new as `first`, false if none is, and null if some are. */
function isFrom(release: string, first: readonly number[]): boolean | null {
  const numbers = release.split('.').map(Number);
  for (const [at, wanted] of first.entries()) {
    const own = numbers[at];
    if (own === undefined) return wanted === 0 ? true : null;
    if (own !== wanted) return own > wanted;
  }
  return true;
}
