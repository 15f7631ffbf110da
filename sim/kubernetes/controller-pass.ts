/**
 * A pass of the StatefulSet controller (KB-1 to KB-4): the pods to create and to delete now, and the pod for which
 * the controller waits. A pure function of the set and its pods.
 */
import type { UpdateRules } from './releases.ts';
import type { Pod, SetObject } from './objects.ts';

export type PodView = Pick<Pod, 'ordinal' | 'revision' | 'phase' | 'isReady' | 'readySinceUs' | 'deletion'>;

export interface Pass {
  /** Ordinals of new pods, with the revision of their template. */
  readonly create: readonly { readonly ordinal: number; readonly revision: number }[];
  /** Ordinals of pods to delete. */
  readonly remove: readonly number[];
  /** The pod that holds the controller up; null if nothing is left to do. */
  readonly waitsFor: Awaited | null;
  /** Ordinals of the missing pods that are not created until that pod is ready. */
  readonly withheld?: readonly number[];
}

interface Awaited {
  readonly ordinal: number;
  readonly until: 'gone' | 'ready' | 'available';
}

export interface PassOptions extends UpdateRules {
  readonly nowUs: number;
}

type PodsByOrdinal = ReadonlyMap<number, PodView>;

const IDLE: Pass = { create: [], remove: [], waitsFor: null };

export function planControllerPass(set: SetObject, pods: readonly PodView[], options: PassOptions): Pass {
  const byOrdinal = new Map(pods.map((pod) => [pod.ordinal, pod]));
  return (
    planReplicasPass(set, byOrdinal, options) ??
    planSurplusPass(set, byOrdinal, options) ??
    updatePass(set, byOrdinal, options) ??
    IDLE
  );
}

/** True for a pod that has been ready for `minReadySeconds`, even if somebody has deleted the pod meanwhile. */
export function isAvailable(
  { phase, isReady, readySinceUs }: PodView,
  minReadySeconds: number,
  nowUs: number,
): boolean {
  return phase === 'Running' && isReady && nowUs - readySinceUs >= minReadySeconds * 1_000_000;
}

/** Reason why a pod holds the others up; null if the pod is available. */
function findAwaitedState(pod: PodView, minReadySeconds: number, nowUs: number): Awaited['until'] | null {
  if (pod.deletion !== null) return 'gone';
  if (!isAvailable(pod, 0, nowUs)) return 'ready';
  return isAvailable(pod, minReadySeconds, nowUs) ? null : 'available';
}

/** Looks at the pods that the set should have. Null: all are there, and the pass goes on. */
function planReplicasPass(set: SetObject, pods: PodsByOrdinal, { nowUs }: PassOptions): Pass | null {
  const isOrdered = set.podManagementPolicy === 'OrderedReady';
  const create: { readonly ordinal: number; readonly revision: number }[] = [];
  for (let ordinal = 0; ordinal < set.replicas; ordinal++) {
    const pod = pods.get(ordinal);
    const until = pod !== undefined && isOrdered ? findAwaitedState(pod, set.minReadySeconds, nowUs) : null;
    if (until !== null) {
      const withheld = Array.from({ length: set.replicas }, (_, each) => each).filter(
        (each) => !pods.has(each),
      );
      return { ...IDLE, waitsFor: { ordinal, until }, ...(withheld.length > 0 && { withheld }) };
    }
    if (pod !== undefined) continue;
    create.push({ ordinal, revision: chooseRevision(set, ordinal) });
    if (isOrdered) break;
  }
  return create.length > 0 ? { ...IDLE, create } : null;
}

function chooseRevision(
  { updateStrategy, currentRevision, updateRevision }: SetObject,
  ordinal: number,
): number {
  const { type, partition } = updateStrategy;
  return type === 'RollingUpdate' && ordinal < partition ? currentRevision : updateRevision;
}

/** Deletes pods that the set should not have any more: the highest first, or all at once. */
function planSurplusPass(set: SetObject, pods: PodsByOrdinal, { nowUs }: PassOptions): Pass | null {
  const surplus = [...pods.values()]
    .filter(({ ordinal }) => ordinal >= set.replicas)
    .toSorted((a, b) => b.ordinal - a.ordinal);
  if (set.podManagementPolicy === 'Parallel') {
    const remove = surplus.filter(({ deletion }) => deletion === null).map(({ ordinal }) => ordinal);
    return remove.length > 0 ? { ...IDLE, remove } : null;
  }
  const [highest] = surplus;
  if (highest === undefined) return null;
  const waiting = surplus.flatMap((pod): Awaited[] => {
    const until = findAwaitedState(pod, set.minReadySeconds, nowUs);
    return until === null ? [] : [{ ordinal: pod.ordinal, until }];
  });
  const own = waiting.find(({ ordinal }) => ordinal === highest.ordinal);
  if (own?.until === 'gone') return { ...IDLE, waitsFor: own };
  // An unready pod may only go first if no unready pod stands below.
  const lowest = waiting.at(-1);
  if (own !== undefined && lowest !== undefined && own !== lowest) return { ...IDLE, waitsFor: lowest };
  return { ...IDLE, remove: [highest.ordinal] };
}

/** A pod as an update sees it. */
interface UpdatedPod {
  readonly ordinal: number;
  /** Null: the pod is available. */
  readonly awaited: Awaited | null;
  /** True if the update has to replace the pod. */
  readonly isOld: boolean;
}

/** Replaces pods of an old revision, from the highest ordinal down to `partition` (KB-4). */
function updatePass(set: SetObject, pods: PodsByOrdinal, options: PassOptions): Pass | null {
  const { type, partition, maxUnavailable } = set.updateStrategy;
  if (type === 'OnDelete') return null;
  const minReadySeconds = options.waitsForAvailable ? set.minReadySeconds : 0;
  const updated = [...pods.values()]
    .filter(({ ordinal }) => ordinal < set.replicas)
    .toSorted((a, b) => b.ordinal - a.ordinal)
    .map((pod): UpdatedPod => {
      const { ordinal, revision, deletion } = pod;
      const until = findAwaitedState(pod, minReadySeconds, options.nowUs);
      return {
        ordinal,
        awaited: until === null ? null : { ordinal, until },
        isOld: ordinal >= partition && revision !== set.updateRevision && deletion === null,
      };
    });
  if (options.counts !== 'above') return pickNextPods(updated, options.counts === 'all', maxUnavailable);
  const next = updated.find(
    ({ ordinal, isOld, awaited }) => ordinal >= partition && (isOld || awaited !== null),
  );
  if (next === undefined) return null;
  return next.isOld ? { ...IDLE, remove: [next.ordinal] } : { ...IDLE, waitsFor: next.awaited };
}

/** The next pods to replace if all unready pods of the set count. */
function pickNextPods(
  pods: readonly UpdatedPod[],
  replacesBroken: boolean,
  maxUnavailable: number,
): Pass | null {
  const unready = pods.flatMap(({ awaited }) => awaited ?? []);
  const remove: number[] = [];
  for (const { ordinal, awaited, isOld } of pods) {
    if (!isOld) continue;
    // A broken pod is away already, so its replacement costs nothing.
    if (awaited !== null && replacesBroken) return { ...IDLE, remove: [...remove, ordinal] };
    if (unready.length + remove.length >= maxUnavailable) break;
    remove.push(ordinal);
  }
  if (remove.length > 0) return { ...IDLE, remove };
  return pods.some(({ isOld }) => isOld) ? { ...IDLE, waitsFor: unready.at(-1) ?? null } : null;
}
