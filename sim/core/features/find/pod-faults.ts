/** Faults and maintenance on Kubernetes, where whole worker nodes and zones fail. */
import type { StatefulSet } from '../../../model/world/kubernetes/stateful-set.ts';
import { formatTime } from '../../scenario/units.ts';
import { type Fault, appendDuration, planned, type FaultStep, sudden } from './fault.ts';
import { formatSeconds } from '../../analysis/words/phrases.ts';
import { SECOND_US } from '../../../model/time.ts';

/** A reboot. Kubernetes leaves the pods where they are. */
const REBOOT_US = 90 * SECOND_US;
/** Stands for a node pool that is scaled to zero overnight: after a few minutes, Kubernetes behaves the same. */
const SCALED_DOWN_US = 600 * SECOND_US;

function at(afterUs: number, row: FaultStep['row']): FaultStep {
  return { afterUs, row };
}

export function restartByRollout(statefulSet: string, lastsUs: number): Fault {
  return planned(
    ['all pods are restarted one after the other', 'the StatefulSet gets a rolling restart'],
    20,
    lastsUs,
    [at(0, { kubectl: `rollout restart statefulset/${statefulSet}` })],
  );
}

export function deletePodsInTurn(pods: readonly string[], apartUs: number): Fault {
  const steps = pods.map((pod, nth) => at(nth * apartUs, { kubectl: `delete pod ${pod}` }));
  const words = 'the pods are deleted in turn';
  return planned([words, words], 20, pods.length * apartUs, steps);
}

export function powerOffWorker(machine: string, forUs: number): Fault {
  return sudden(
    appendDuration(
      [`${machine} loses its power and is back after`, `worker node ${machine} loses power for`],
      forUs,
    ),
    6,
    forUs,
    [at(0, { power_off: machine }), at(forUs, { start: machine })],
  );
}

/** `pods` are the names of the pods at the start. */
export function listPodFaults({ name, machines }: StatefulSet, pods: readonly string[]): readonly Fault[] {
  const all = machines.map((machine) => machine.name);
  const zones = [...new Set(machines.map(({ zone }) => zone))];
  return [
    restartByRollout(name, 300 * SECOND_US),
    ...pods.map((pod) => ({
      ...planned([`${pod} is deleted`, `pod ${pod} is deleted`], 15, 60 * SECOND_US, [
        at(0, { kubectl: `delete pod ${pod}` }),
      ]),
      nodes: [pod],
    })),
    ...all.flatMap((machine) => [
      planned([`${machine} is drained`, `worker node ${machine} is drained`], 10, REBOOT_US, [
        at(0, { kubectl: `drain ${machine}` }),
        at(REBOOT_US, { kubectl: `uncordon ${machine}` }),
      ]),
      powerOffWorker(machine, REBOOT_US),
      sudden(
        [`${machine} is replaced by a new machine`, `worker node ${machine} is replaced`],
        5,
        REBOOT_US,
        [at(0, { replace_machines: machine, for: formatTime(REBOOT_US) })],
      ),
    ]),
    sudden(
      appendDuration(
        ['all machines lose their power and are back after', 'all worker nodes lose power for'],
        REBOOT_US,
      ),
      2,
      REBOOT_US,
      [at(0, { power_off: all }), at(REBOOT_US, { start: all })],
    ),
    planned(
      [
        `all machines are switched off for ${formatTime(SCALED_DOWN_US)}, and replaced`,
        `all worker nodes are removed, and replaced ${formatSeconds(SCALED_DOWN_US / SECOND_US)} later`,
      ],
      3,
      SCALED_DOWN_US,
      [at(0, { replace_machines: all, for: formatTime(SCALED_DOWN_US) })],
    ),
    ...(zones.length < 2 ? [] : zones).map((zone) => ({
      ...sudden(
        appendDuration([`zone ${zone} is cut off for`, `zone ${zone} is partitioned for`], REBOOT_US),
        3,
        REBOOT_US,
        [at(0, { cut_off: { zone }, for: formatTime(REBOOT_US) })],
      ),
      cuts: true,
    })),
  ];
}
