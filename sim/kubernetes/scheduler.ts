/** The scheduler: finds a worker node for each new pod. Volumes on a disc or in a zone bind their pod. */
import { volumeAwaited } from '../world/records/pods.ts';
import type { StatefulSet, WorkerNode } from './stateful-set.ts';
import type { Api } from './api.ts';
import type { WorkerNodeObject, Pod } from './objects.ts';

type SchedulingOptions = Pick<StatefulSet, 'volumes' | 'podAntiAffinity'>;

/** Pause before a pod that found no worker node is tried again after a change. */
const RETRY_US = 1_000_000;

export class PodScheduler {
  /** The last worker node of each pod. Its volume is there, or in the same zone. */
  private readonly last = new Map<string, WorkerNodeObject>();

  /** Pods that found no worker node at the last change. They try again after a pause, so new pods are faster. */
  private refused: readonly Pod[] = [];
  private isWaiting = false;
  /** Pods that would have a worker node without their volume. */
  private readonly bound = new Set<Pod>();

  constructor(
    private readonly api: Api,
    private readonly options: SchedulingOptions,
  ) {
    api.watch(() => this.place());
  }

  /** Gives a pod of the start its worker node. */
  bind(pod: Pod, machine: WorkerNodeObject): void {
    pod.machine = machine.name;
    this.last.set(pod.name, machine);
  }

  /** Forgets where the volume of a pod was, because its claim was deleted. */
  release(pod: string): void {
    this.last.delete(pod);
  }

  private place(): void {
    const homeless = this.api.podList.filter(
      ({ machine, deletion }) => machine === null && deletion === null,
    );
    const refused = homeless.filter((pod) => this.refused.includes(pod));
    this.refused = homeless;
    for (const pod of homeless.filter((each) => !refused.includes(each))) this.placePod(pod);
    if (refused.length === 0 || this.isWaiting) return;
    this.isWaiting = true;
    this.api.after(RETRY_US, () => {
      this.isWaiting = false;
      for (const pod of refused) if (pod.machine === null && pod.deletion === null) this.placePod(pod);
    });
  }

  private placePod(pod: Pod): void {
    const machine = this.machineFor(pod);
    if (machine === undefined) return this.tellVolume(pod);
    this.bind(pod, machine);
    this.api.changed();
  }

  /** Records once that only its volume keeps a pod from a worker node. */
  private tellVolume(pod: Pod): void {
    const before = this.last.get(pod.name);
    if (before === undefined || this.bound.has(pod) || this.machineFor(pod, true) === undefined) return;
    this.bound.add(pod);
    this.api.simulation.journal.record(volumeAwaited, {
      node: pod.name,
      machine: before.name,
      why: 'bound',
      because: pod.because,
    });
  }

  /**
   * The worker node with the fewest pods, in the zone with the fewest pods; undefined if no worker node fits. `isFree`:
   * the volume of the pod does not matter.
   */
  machineFor(pod: Pod, isFree = false): WorkerNodeObject | undefined {
    const { api, options } = this;
    const before = this.last.get(pod.name);
    const occupied = api.podList
      .filter((other) => other !== pod)
      .flatMap(({ machine }) => api.machines.get(machine ?? '') ?? []);
    const fits = (machine: WorkerNodeObject): boolean => {
      if (!machine.isReady || !machine.isSchedulable || machine.isOutOfService) return false;
      if (options.podAntiAffinity === 'required' && occupied.includes(machine)) return false;
      if (isFree || before === undefined || options.volumes === 'emptyDir') return true;
      return options.volumes === 'local' ? machine.name === before.name : machine.zone === before.zone;
    };
    return chooseEmptiest([...api.machines.values()].filter(fits), occupied, before);
  }
}

/** `occupied` has the worker node of each pod. */
function chooseEmptiest<Worker extends WorkerNode>(
  candidates: readonly Worker[],
  occupied: readonly WorkerNode[],
  preferred?: WorkerNode,
): Worker | undefined {
  const podsOn = ({ name }: WorkerNode): number => occupied.filter((each) => each.name === name).length;
  const podsIn = ({ zone }: WorkerNode): number => occupied.filter((each) => each.zone === zone).length;
  const isPreferred = ({ name }: WorkerNode): number => Number(name === preferred?.name);
  return candidates.toSorted(
    (a, b) => podsOn(a) - podsOn(b) || podsIn(a) - podsIn(b) || isPreferred(b) - isPreferred(a),
  )[0];
}

/** The worker node on which each pod starts, by ordinal. */
export function placeFirstPods({ replicas, machines }: StatefulSet): readonly WorkerNode[] {
  const occupied: WorkerNode[] = [];
  while (occupied.length < replicas) occupied.push(chooseEmptiest(machines, occupied)!);
  return occupied;
}
