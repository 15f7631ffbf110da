/** The kubelet of one worker node runs the pods that the scheduler has given to it. */
import type { Api } from './api.ts';
import type { Container } from './container.ts';
import type { Pod } from './objects.ts';
import { volumeAwaited } from '../world/records/pods.ts';
import { PodWorker } from './pod-worker.ts';
import { rulesByName } from '../catalog/rules/registry.ts';
import type { Volumes } from './volumes.ts';

const { KB_30 } = rulesByName;

/** Time that the provider gives a worker node to stop. */
const SHUTDOWN_US = 30_000_000;

export class Kubelet {
  private readonly workers = new Map<number, PodWorker>();
  isOn = true;
  /** False while the worker node cannot reach the API server. */
  isConnected = true;

  constructor(
    private readonly api: Api,
    readonly machine: string,
    private readonly getContainer: (pod: string) => Container,
    private readonly volumes: Volumes,
    /** The kubelets of all worker nodes, this one included. */
    private readonly kubelets: ReadonlyMap<string, Kubelet>,
  ) {
    api.watch(() => this.sync());
  }

  private worker(pod: Pod): PodWorker {
    const { api } = this;
    const worker = new PodWorker({
      api,
      pod,
      container: this.getContainer(pod.name),
      isConnected: () => this.isOn && this.isConnected,
      volumeUs: () => this.mountUs(pod),
      mounted: () => this.endPredecessors(pod),
      ended: () => this.ended(pod),
    });
    this.workers.set(pod.uid, worker);
    return worker;
  }

  /** Mounts the volume of a pod. Returns how long that takes. */
  private mountUs(pod: Pod): number {
    const { api, machine, volumes } = this;
    const user = volumes.findUser(pod.name);
    const delayUs = volumes.mountUs(pod, machine);
    // A new emptyDir has just replaced the predecessor's data, and its worker must not restart it.
    if (delayUs === 0) this.endPredecessors(pod);
    if (delayUs > 0 && user !== null)
      api.simulation.journal.record(volumeAwaited, {
        node: pod.name,
        machine: user,
        why: 'in use',
        because: pod.because,
      });
    return delayUs;
  }

  /** Takes over a pod that runs at the start of the scenario. */
  adopt(pod: Pod, drawPhase: (periodUs: number) => number): void {
    this.volumes.mounted(pod, this.machine);
    this.worker(pod).adopt(drawPhase);
  }

  private ended(pod: Pod): void {
    this.workers.delete(pod.uid);
    this.volumes.unmounted(pod.name, this.machine);
    if (this.isRemoved(pod)) this.api.changed();
    else if (this.isOn && this.isConnected) this.api.removePod(pod, 'its container has stopped');
  }

  /** True if somebody has removed the pod's object by force. */
  private isRemoved(pod: Pod): boolean {
    return this.api.pods.get(pod.name) !== pod;
  }

  /** The simulator has one node of each name, so a pod waits while a reachable kubelet stops its predecessor. */
  private awaitsPredecessor({ name, uid }: Pod): boolean {
    const isPredecessor = ({ pod }: PodWorker): boolean => pod.name === name && pod.uid !== uid;
    return [...this.kubelets.values()].some(
      ({ isConnected, workers }) => isConnected && [...workers.values()].some(isPredecessor),
    );
  }

  /** For the same reason, a predecessor on a worker node that nobody reaches ends when its successor starts. */
  private endPredecessors(pod: Pod): void {
    if (this.isRemoved(pod)) return;
    const { name, uid } = pod;
    for (const { workers } of this.kubelets.values())
      for (const worker of workers.values()) {
        if (worker.pod.name !== name || worker.pod.uid === uid) continue;
        worker.discard();
        workers.delete(worker.pod.uid);
        this.getContainer(name).powerOff();
      }
  }

  private sync(): void {
    if (!this.isOn || !this.isConnected) return;
    const { api, machine, workers } = this;
    for (const pod of api.pods.values())
      if (pod.machine === machine && !workers.has(pod.uid)) {
        // A deleted pod whose container does not run is gone at once.
        if (pod.deletion !== null) api.removePod(pod, 'its container does not run');
        else if (!this.awaitsPredecessor(pod)) this.worker(pod).begin();
      }
    for (const worker of workers.values()) {
      const { pod } = worker;
      if (this.isRemoved(pod)) worker.endByForce();
      else if (pod.deletion !== null) worker.end(pod.deletion.graceSeconds);
    }
  }

  containerEnded(pod: string): void {
    for (const worker of this.workers.values()) if (worker.pod.name === pod) worker.containerEnded();
  }

  /** Shuts the worker node down in order: SIGTERM without a hook, and the power goes after a while. */
  shutDown(done: () => void): void {
    const { api, workers } = this;
    const { simulation } = api;
    for (const { pod } of workers.values()) {
      const container = this.getContainer(pod.name);
      simulation.runCausedBy(simulation.because || pod.because, () => container.terminate());
    }
    api.after(
      SHUTDOWN_US,
      simulation.continued(() => {
        this.powerOff();
        done();
      }),
    );
  }

  /** Cuts the power: all containers are gone, and nobody is notified. */
  powerOff(): void {
    if (!this.isOn) return;
    this.isOn = false;
    for (const worker of this.workers.values()) {
      worker.discard();
      this.getContainer(worker.pod.name).powerOff();
      if (this.isRemoved(worker.pod)) this.api.changed();
    }
    this.workers.clear();
  }

  /** Starts the pods of this worker node again, all at once (KB-30). Those that were to end are gone. */
  powerOn(): void {
    if (this.isOn) return;
    this.isOn = true;
    const { api } = this;
    for (const pod of api.podList) {
      if (pod.machine !== this.machine) continue;
      api.markRule(KB_30);
      api.setReady(pod, false, 'its machine has started');
      if (pod.deletion !== null) {
        this.volumes.unmounted(pod.name, this.machine);
        api.removePod(pod, 'its machine has started again');
      }
    }
    this.sync();
  }

  connect(isConnected: boolean): void {
    this.isConnected = isConnected;
    if ([...this.workers.values()].some(({ pod }) => this.isRemoved(pod))) this.api.changed();
    if (!isConnected || !this.isOn) return;
    for (const worker of this.workers.values()) worker.report();
    this.sync();
  }
}
