/** Records about pods of Kubernetes: their states, and the obstacles that hold them up. */
import { record, takes } from './record.ts';
import type { POD_STATES } from './pod-states.ts';

export type PodState = (typeof POD_STATES)[number];

/** The reason for which a pod is deleted. */
export type PodDeletion =
  | 'deleted'
  | 'evicted'
  | 'rolling update'
  | 'scaled down'
  | 'its machine is unreachable';

/** The state of a pod has changed. `because` is the step that last changed the fate of this pod. */
export const podState = record('pod_state', 'node state why because', takes<{ state: PodState }>());
/**
 * A pod cannot start because of its volume. `in use`: this machine has not let go of the volume. `bound`: the volume
 * can only be used on this machine, or in its zone.
 */
export const volumeAwaited = record(
  'volume_awaited',
  'node machine why because',
  takes<{ why: 'in use' | 'bound' }>(),
);
/** The kubelet stops a container because this probe has failed too often. */
export const probeFailed = record(
  'probe_failed',
  'node probe because',
  takes<{ probe: 'startup' | 'liveness' }>(),
);
/** The StatefulSet controller can do nothing until this pod is in the state `until`. */
export const podAwaited = record(
  'pod_awaited',
  'node until because',
  takes<{ until: 'gone' | 'ready' | 'available' }>(),
);
/** The controller waits for no pod any more. */
export const podsComplete = record('pods_complete', 'node because');
/** The eviction API has refused to delete a pod, because of the disruption budget. */
export const evictionRefused = record('eviction_refused', 'node because');
/**
 * The headless service names ready pods only. `ready` is their number, written when it becomes zero or more than zero.
 */
export const podsNameless = record('pods_nameless', 'ready');
/** The zone of this node is partitioned from all other zones and from clients, until the step `because` ends. */
export const zonePartitioned = record('zone_partitioned', 'node zone because');
