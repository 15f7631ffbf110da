/** The usual faults and maintenance on Kubernetes, where whole worker nodes fail. */
import { SECOND_US } from '../time.ts';
import { formatSeconds } from '../text/phrases.ts';
import { formatTime } from '../scenario/units.ts';
import { takeDown } from './catalog.ts';
import { type Fault, type FaultNames, lasting, planned, stepAt, sudden } from './fault.ts';

/** A reboot. Kubernetes leaves the pods where they are. */
export const REBOOT_US = 90 * SECOND_US;
const ROLLOUT_US = 300 * SECOND_US;
/** Stands for a node pool that is scaled to zero overnight: after a few minutes, Kubernetes behaves the same. */
const SCALED_DOWN_US = 600 * SECOND_US;

export function restartByRollout(statefulSet: string, lastsUs = ROLLOUT_US): Fault {
  const names: FaultNames = [
    'all pods are restarted one after the other',
    'the StatefulSet gets a rolling restart',
  ];
  const steps = [stepAt(0, { kubectl: `rollout restart statefulset/${statefulSet}` })];
  return planned('rolling_restart', names, 20, lastsUs, steps);
}

export function deletePod(pod: string, lastsUs: number): Fault {
  const steps = [stepAt(0, { kubectl: `delete pod ${pod}` })];
  return planned('pod_deletion', [`${pod} is deleted`, `pod ${pod} is deleted`], 15, lastsUs, steps);
}

export function deletePodsInTurn(pods: readonly string[], apartUs: number): Fault {
  const steps = pods.map((pod, nth) => stepAt(nth * apartUs, { kubectl: `delete pod ${pod}` }));
  const words = 'the pods are deleted in turn';
  return planned('rolling_restart', [words, words], 20, pods.length * apartUs, steps);
}

export function drainWorker(machine: string): Fault {
  return planned('drain', [`${machine} is drained`, `worker node ${machine} is drained`], 10, REBOOT_US, [
    stepAt(0, { kubectl: `drain ${machine} --ignore-daemonsets --delete-emptydir-data` }),
    stepAt(REBOOT_US, { kubectl: `uncordon ${machine}` }),
  ]);
}

export function powerOffWorker(machine: string, forUs = REBOOT_US): Fault {
  const names: FaultNames = [`${machine} loses its power and is`, `worker node ${machine} loses power for`];
  return takeDown('power_off', names, 6, { power_off: machine }, machine, forUs);
}

export function replaceWorker(machine: string): Fault {
  const names: FaultNames = [`${machine} is replaced by a new machine`, `worker node ${machine} is replaced`];
  return sudden('other', names, 5, REBOOT_US, lasting('replace_machines', machine, REBOOT_US));
}

export function powerOffAllWorkers(machines: readonly string[]): Fault {
  const names: FaultNames = ['all machines lose their power and are', 'all worker nodes lose power for'];
  return takeDown('cluster_restart', names, 2, { power_off: machines }, machines, REBOOT_US);
}

export function replaceAllWorkers(machines: readonly string[], forUs = SCALED_DOWN_US): Fault {
  const names: FaultNames = [
    `all machines are switched off for ${formatTime(forUs)}, and replaced`,
    `all worker nodes are removed, and replaced ${formatSeconds(forUs / SECOND_US)} later`,
  ];
  return planned('cluster_restart', names, 3, forUs, lasting('replace_machines', machines, forUs));
}
