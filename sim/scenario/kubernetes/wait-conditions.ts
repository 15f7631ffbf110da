/** The conditions of `kubectl wait --for`, in terms of the states of the simulated pods. */
import { POD_STATES } from '../../world/records/pod-states.ts';

type AwaitedStates = readonly (typeof POD_STATES)[number][];

export type WaitGoal =
  /** Each pod in turn is in one of these states. */
  | { readonly kind: 'states'; readonly states: AwaitedStates }
  | { readonly kind: 'ready_count'; readonly least: number; readonly most: number }
  /** `rolled_out`: all pods are ready, and no update has to replace one. */
  | { readonly kind: 'rolled_out' | 'deleted' | 'never' };

const EXISTING = POD_STATES.filter((state) => state !== 'gone');
const RUNNING: AwaitedStates = ['unready', 'ready', 'restarting', 'terminating'];

/** The states in which each condition of a pod is true. */
export const POD_CONDITIONS: ReadonlyMap<string, AwaitedStates> = new Map<string, AwaitedStates>([
  ['podscheduled', ['starting', ...RUNNING]],
  ['podreadytostartcontainers', RUNNING],
  ['initialized', RUNNING],
  ['containersready', ['ready']],
  ['ready', ['ready']],
]);

/** All that the operator reports for a RabbitmqCluster. A pod can have further ones, through readiness gates. */
const CLUSTER_CONDITIONS = ['allreplicasready', 'clusteravailable', 'nowarnings', 'reconcilesuccess'];
const PHASE = 'pod status.phase';
const READY_REPLICAS = 'set status.readyReplicas';

export const PODS_READY: WaitGoal = { kind: 'states', states: ['ready'] };
const NEVER: WaitGoal = { kind: 'never' };

/** `invalid`: kubectl rejects the text. Undefined: the condition is not modelled. */
export function readWaitGoal(
  text: string,
  resource: 'pod' | 'set' | 'cluster',
): WaitGoal | 'invalid' | undefined {
  const [form = '', name = '', value] = text.replaceAll(/["'{}]/g, '').split('=');
  // kubectl ignores case in `create`, `delete` and a condition's name and status, but nowhere else.
  const status = value?.toLowerCase() ?? 'true';
  switch (text.includes('=') ? `${form}=` : form.toLowerCase()) {
    case 'delete':
      return resource === 'pod' ? { kind: 'deleted' } : NEVER;
    case 'create':
      return resource === 'pod' ? toStates(EXISTING, true) : toReadyCount(0);
    case 'condition=':
      // A StatefulSet reports no conditions.
      if (resource === 'set') return NEVER;
      if (status !== 'true' && status !== 'false') return status === 'unknown' ? undefined : NEVER;
      return resource === 'pod'
        ? toStates(POD_CONDITIONS.get(name.toLowerCase()), status === 'true')
        : readClusterCondition(name.toLowerCase(), status === 'true');
    case 'jsonpath=':
      if (name === '' || text.endsWith('=')) return 'invalid';
      return readField(`${resource} ${name.replace(/^\./, '')}`, value);
    default:
      return 'invalid';
  }
}

function readClusterCondition(name: string, isTrue: boolean): WaitGoal | undefined {
  if (!CLUSTER_CONDITIONS.includes(name)) return NEVER;
  if (name === 'clusteravailable') return isTrue ? toReadyCount(1) : toReadyCount(0, 0);
  return name === 'allreplicasready' && isTrue ? PODS_READY : undefined;
}

/** Without a value, the field only has to exist. */
function readField(field: string, value: string | undefined): WaitGoal | undefined {
  if (field === PHASE) {
    if (value === undefined) return toStates(EXISTING, true);
    if (value === 'Running' || value === 'Pending') return toStates(RUNNING, value === 'Running');
    return ['Succeeded', 'Failed', 'Unknown'].includes(value) ? undefined : NEVER;
  }
  if (field !== READY_REPLICAS)
    return [PHASE, READY_REPLICAS.toLowerCase()].includes(field.toLowerCase()) ? NEVER : undefined;
  // Kubernetes leaves the field out when no pod is ready.
  if (value === undefined) return toReadyCount(1);
  if (!/^\d+$/.test(value)) return undefined;
  return value === '0' ? NEVER : toReadyCount(Number(value), Number(value));
}

function toStates(states: AwaitedStates | undefined, isTrue: boolean): WaitGoal | undefined {
  return states && { kind: 'states', states: EXISTING.filter((state) => states.includes(state) === isTrue) };
}

function toReadyCount(least: number, most = Infinity): WaitGoal {
  return { kind: 'ready_count', least, most };
}
