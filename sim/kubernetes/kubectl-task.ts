/** What a `kubectl` command asks of the simulated Kubernetes. */

interface OnWorkerNodes {
  readonly machine: string;
  /** Absent if the command names only one worker node. */
  readonly otherMachines?: readonly string[];
}

interface DeletionOptions {
  /** Absent: the grace period of the pod. */
  readonly graceSeconds?: number;
  /** `--wait=false` */
  readonly returnsAtOnce?: true;
}

export interface DrainTask extends OnWorkerNodes, Pick<DeletionOptions, 'graceSeconds'> {
  readonly kind: 'drain';
  readonly timeoutSeconds: number | null;
  /** `--delete-emptydir-data` */
  readonly deletesLocalData?: true;
  /** `--disable-eviction`, which bypasses the PodDisruptionBudget. */
  readonly skipsEviction?: true;
}

export interface PodDeletionTask extends DeletionOptions {
  readonly kind: 'delete_pods';
  readonly pods: readonly string[] | 'all';
  readonly isForced: boolean;
}

export interface WorkerNodeTask extends OnWorkerNodes {
  readonly kind: 'cordon' | 'uncordon' | 'out_of_service' | 'in_service' | 'delete_machine';
}

export type KubectlTask =
  | PodDeletionTask
  | ({ readonly kind: 'delete_claims'; readonly pods: readonly string[] } & Pick<
      DeletionOptions,
      'returnsAtOnce'
    >)
  | DrainTask
  | WorkerNodeTask
  | { readonly kind: 'restart' }
  | { readonly kind: 'undo' }
  | { readonly kind: 'scale'; readonly replicas: number }
  | { readonly kind: 'set_image'; readonly rabbitmq: string; readonly release: string | null }
  /** The command leaves RabbitMQ alone. `fails`: kubectl exits with an error. */
  | { readonly kind: 'none'; readonly reason: string; readonly fails?: true };

export function listTaskMachines({ machine, otherMachines = [] }: OnWorkerNodes): readonly string[] {
  return [machine, ...otherMachines];
}
