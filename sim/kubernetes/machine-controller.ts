/**
 * The node controller (KB-28, KB-30) misses the signs of life of a worker node, takes its pods out of the Service, and
 * asks for their deletion after some minutes.
 */
import { Priority } from '../kernel/virtual-clock.ts';
import { rulesByName } from '../catalog/rules/registry.ts';
import type { Api } from './api.ts';
import type { WorkerNodeObject } from './objects.ts';

const { KB_28 } = rulesByName;

/** Kubelets give a sign of life every 10 s. */
const SIGN_INTERVAL_US = 10_000_000;
const LOOK_INTERVAL_US = 5_000_000;
/** Worker nodes of one zone are given up one after the other (`node-eviction-rate`). */
const TAINT_INTERVAL_US = 10_000_000;
/** Share of a zone's worker nodes, and their number, from which on nothing is evicted in a small cluster. */
const DISRUPTED_SHARE = 0.55;
const DISRUPTED_WORKER_NODES = 3;

export class WorkerNodeController {
  /** Time of the last sign of life of silent worker nodes. */
  private readonly silentSince = new Map<string, number>();
  private isLooking = false;
  /** Time from which the next worker node of a zone may be given up. */
  private readonly nextTaintUs = new Map<string, number>();

  constructor(
    private readonly api: Api,
    private readonly patienceUs: number,
    /** Pods tolerate an unreachable worker node for so long. */
    private readonly tolerationUs: number,
  ) {}

  /** A worker node has lost its power, or its way to the API server. */
  silenced(machine: string): void {
    const { simulation } = this.api;
    const random = simulation.random.stream('kubernetes/signs');
    this.silentSince.set(machine, simulation.nowUs - random.uniformUs(0, SIGN_INTERVAL_US - 1));
    this.lookOn();
  }

  /** Somebody vouches that a worker node is off: its pods are deleted without the usual patience. */
  outOfService(): void {
    this.lookOn();
  }

  heard(machine: string): void {
    this.silentSince.delete(machine);
  }

  /** Looks at all worker nodes from time to time, as long as one of them is in trouble. */
  private lookOn(): void {
    if (this.isLooking) return;
    this.isLooking = true;
    const { api } = this;
    api.simulation.after(LOOK_INTERVAL_US, Priority.world, () => {
      this.isLooking = false;
      for (const machine of api.machines.values()) this.judge(machine);
      for (const machine of api.machines.values()) this.evict(machine);
      if (this.silentSince.size > 0 || [...api.machines.values()].some(({ isReady }) => !isReady))
        this.lookOn();
    });
  }

  private judge(machine: WorkerNodeObject): void {
    const { api } = this;
    const sinceUs = this.silentSince.get(machine.name);
    const isReady = sinceUs === undefined || api.simulation.nowUs - sinceUs < this.patienceUs;
    if (isReady === machine.isReady) return;
    machine.isReady = isReady;
    api.markRule(KB_28);
    machine.unreachableSinceUs = null;
    if (!isReady)
      for (const pod of api.podList)
        if (pod.machine === machine.name) api.setReady(pod, false, `${machine.name} does not answer`);
    api.changed();
  }

  /** Asks for the deletion of the pods on an unreachable worker node, unless too many worker nodes are away. */
  private evict(machine: WorkerNodeObject): void {
    const { api } = this;
    const { nowUs } = api.simulation;
    if (machine.isReady) return;
    if (this.isDisrupted(machine.zone)) machine.unreachableSinceUs = null;
    else if (machine.unreachableSinceUs === null && nowUs >= (this.nextTaintUs.get(machine.zone) ?? 0)) {
      machine.unreachableSinceUs = nowUs;
      this.nextTaintUs.set(machine.zone, nowUs + TAINT_INTERVAL_US);
    }
    const sinceUs = machine.unreachableSinceUs;
    if (!machine.isOutOfService && (sinceUs === null || nowUs - sinceUs < this.tolerationUs)) return;
    for (const pod of api.podList)
      if (pod.machine === machine.name) api.deletePod(pod, 'its machine is unreachable');
  }

  private isDisrupted(zone: string): boolean {
    const machines = [...this.api.machines.values()];
    if (machines.every(({ isReady }) => !isReady)) return true;
    const own = machines.filter((machine) => machine.zone === zone);
    const away = own.filter(({ isReady }) => !isReady).length;
    // A zone that is down as a whole is given up like single worker nodes, if other zones live.
    return away < own.length && away >= DISRUPTED_WORKER_NODES && away / own.length >= DISRUPTED_SHARE;
  }
}
