/** The objects of Kubernetes that decide about the pods, as the API server keeps them. */
import type { WorkerNode, PodTemplate, StatefulSet } from './stateful-set.ts';
import type { NodeName } from '../world/records/names.ts';
import type { RecordNumber } from '../kernel/record-values.ts';

export interface Pod {
  readonly name: NodeName;
  readonly ordinal: number;
  /** Number that distinguishes pods of the same name. */
  readonly uid: number;
  /** Revision of the template with which the pod was created. */
  readonly revision: number;
  readonly template: PodTemplate;
  phase: 'Pending' | 'Running';
  /** Worker node under the pod; null while the scheduler finds none. */
  machine: string | null;
  isReady: boolean;
  readySinceUs: number;
  /** Set when somebody has asked for the deletion: the pod is `Terminating`. */
  deletion: { readonly atUs: number; readonly graceSeconds: number } | null;
  /** Record of the step that last changed the fate of this pod; `NO_RECORD` if there is none. */
  because: RecordNumber;
}

export interface WorkerNodeObject extends WorkerNode {
  /** False once the worker node was silent for too long. */
  isReady: boolean;
  /** False after `kubectl cordon` and `kubectl drain`. */
  isSchedulable: boolean;
  /** Taint `node.kubernetes.io/out-of-service`: somebody vouches that the worker node is off. */
  isOutOfService: boolean;
  /** Time of the taint `unreachable:NoExecute`, after which pods are deleted; null without the taint. */
  unreachableSinceUs: number | null;
}

/** Keys of a manifest by which the controllers decide about the pods of a set. */
export type SetSpec = Pick<
  StatefulSet,
  'replicas' | 'podManagementPolicy' | 'minReadySeconds' | 'updateStrategy' | 'podDisruptionBudget'
>;

export function toSetSpec({
  replicas,
  podManagementPolicy,
  minReadySeconds,
  updateStrategy,
  podDisruptionBudget,
}: StatefulSet): SetSpec {
  return { replicas, podManagementPolicy, minReadySeconds, updateStrategy, podDisruptionBudget };
}

/** The StatefulSet at present. Steps change the set. */
export interface SetObject extends SetSpec {
  /** Revisions of the template. A pod below `partition` keeps the current one. */
  readonly currentRevision: number;
  readonly updateRevision: number;
}
