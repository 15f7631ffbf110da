/**
 * A StatefulSet of RabbitMQ pods as plain data: all defaults of Kubernetes, the operator or the chart are filled in.
 */
import type { WrittenStatefulSet } from './written.ts';
import type { ScriptCommand } from './script-command.ts';

export interface StatefulSet {
  /** Name of the set, and of the Service in front of its ready pods. Pod n is the node `NAME-n`. */
  readonly name: string;
  readonly replicas: number;
  /** Minor version of Kubernetes, such as `1.33`, or a patch such as `1.35.2`. */
  readonly kubernetes: string;
  /** What generated the manifest; null if it was written by hand. */
  readonly builtBy: Builder | null;
  readonly podManagementPolicy: 'OrderedReady' | 'Parallel';
  readonly minReadySeconds: number;
  readonly updateStrategy: {
    readonly type: 'RollingUpdate' | 'OnDelete';
    readonly partition: number;
    readonly maxUnavailable: number;
  };
  /** True if the headless service has a DNS name for each pod, ready or not. */
  readonly publishNotReadyAddresses: boolean;
  readonly volumes: VolumeKind;
  /** Null if no budget selects the pods. */
  readonly podDisruptionBudget: DisruptionBudget | null;
  readonly machines: readonly WorkerNode[];
  /** `required`: two pods never share a worker node, and a pod without one of its own stays Pending. */
  readonly podAntiAffinity: 'required' | 'preferred';
  /** Time for which pods stay on an unreachable worker node; null: they are never evicted. */
  readonly tolerationSeconds: number | null;
  readonly template: PodTemplate;
  /** Keys of the manifest as written. A later step changes some of them. */
  readonly written: WrittenStatefulSet;
  /** `cluster_formation.target_cluster_size_hint` in `rabbitmq.conf`; null if the operator or nobody sets it. */
  readonly hint: number | null;
  readonly line: number;
}

/** Keys that the operator, the chart or Kubernetes fill in. */
export type BuiltParts = Pick<
  StatefulSet,
  | 'podManagementPolicy'
  | 'minReadySeconds'
  | 'updateStrategy'
  | 'publishNotReadyAddresses'
  | 'podDisruptionBudget'
  | 'template'
>;

export interface Builder {
  readonly kind: 'operator' | 'chart';
  readonly version: string;
}

/** Part of the manifest that every pod has. A change of the template starts a rolling update (KB-4). */
export interface PodTemplate {
  readonly startupProbe: PodProbe | null;
  readonly readinessProbe: PodProbe | null;
  readonly livenessProbe: PodProbe | null;
  readonly preStop: readonly ScriptCommand[] | null;
  /** Runs alongside a starting container. The pod is neither probed nor ready until this hook finishes. */
  readonly postStart: readonly ScriptCommand[] | null;
  readonly terminationGracePeriodSeconds: number;
  /** Time that init containers take before RabbitMQ starts. */
  readonly initSeconds: number;
  /** `clustering.forceBoot` of Bitnami's chart: `rabbitmqctl force_boot` before each start with data. */
  readonly forceBoot: boolean;
  /** `cluster_formation.target_cluster_size_hint`; null if the configuration has no such key. */
  readonly targetClusterSizeHint: number | null;
  /** Number of `kubectl rollout restart`, which marks the template. */
  readonly restarts: number;
  /** Minor version of RabbitMQ in the image, such as `4.2`; null means that of the scenario. */
  readonly rabbitmq: string | null;
  /** Patch version in the image's tag, such as `4.2.2`; null if it is not known. */
  readonly release: string | null;
}

export interface PodProbe {
  readonly check: ProbeCheck;
  readonly initialDelaySeconds: number;
  readonly periodSeconds: number;
  readonly timeoutSeconds: number;
  readonly failureThreshold: number;
  readonly successThreshold: number;
  /** Grace period of a container that this probe stops; null means the pod's own. */
  readonly terminationGracePeriodSeconds: number | null;
}

export type ProbeCheck =
  | { readonly kind: 'exec'; readonly script: readonly ScriptCommand[] }
  | { readonly kind: 'tcpSocket'; readonly port: number }
  | { readonly kind: 'httpGet'; readonly path: string; readonly port: number };

/**
 * `network`: the volume follows the pod. `local`: it stays on the worker node. `emptyDir`: it is deleted with the pod.
 */
export type VolumeKind = 'network' | 'local' | 'emptyDir';

export interface DisruptionBudget {
  /** Number of pods; exactly one of the two is not null. */
  readonly maxUnavailable: number | null;
  readonly minAvailable: number | null;
  readonly unhealthyPodEvictionPolicy: 'IfHealthyBudget' | 'AlwaysAllow';
}

export interface WorkerNode {
  readonly name: string;
  readonly zone: string;
}

export function formatPodName(set: Pick<StatefulSet, 'name'>, ordinal: number): string {
  return `${set.name}-${ordinal}`;
}

/** The default name of a worker node. */
export function formatWorkerNodeName(index: number): string {
  return `machine-${index}`;
}
