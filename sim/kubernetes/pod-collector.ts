/** The pod collector: removes pods whose worker node will never confirm that their containers have stopped (KB-28). */
import type { Api } from './api.ts';
import type { Pod } from './objects.ts';
import type { Volumes } from './volumes.ts';

const INTERVAL_US = 20_000_000;
/** Time for which the collector checks that a missing worker node object stays missing. */
const QUARANTINE_US = 40_000_000;

export class PodCollector {
  /** Time at which the collector first missed the worker node of a pod, by the number of the pod. */
  private readonly missedSince = new Map<number, number>();
  private isDue = false;

  constructor(
    private readonly api: Api,
    private readonly volumes: Volumes,
  ) {}

  start(): void {
    this.api.watch(() => this.plan());
  }

  private isOrphan({ machine }: Pod): boolean {
    return machine !== null && !this.api.machines.has(machine);
  }

  private isStranded({ machine, deletion }: Pod): boolean {
    const { isOutOfService = false, isReady = true } = this.api.machines.get(machine ?? '') ?? {};
    return deletion !== null && isOutOfService && !isReady;
  }

  private plan(): void {
    const { api } = this;
    if (this.isDue || !api.podList.some((pod) => this.isOrphan(pod) || this.isStranded(pod))) return;
    this.isDue = true;
    const { nowUs } = api.simulation;
    api.after(INTERVAL_US - (nowUs % INTERVAL_US), () => {
      this.isDue = false;
      this.collect(api.simulation.nowUs);
      this.plan();
    });
  }

  private collect(nowUs: number): void {
    const { api, missedSince } = this;
    const orphans = api.podList.filter((pod) => this.isOrphan(pod));
    for (const uid of missedSince.keys())
      if (!orphans.some((pod) => pod.uid === uid)) missedSince.delete(uid);
    for (const pod of orphans) {
      const sinceUs = missedSince.get(pod.uid) ?? nowUs;
      missedSince.set(pod.uid, sinceUs);
      // The quarantine ends a moment after the look at its end, so the next look finds the pod.
      if (nowUs - sinceUs > QUARANTINE_US) api.removePod(pod, 'its machine no longer exists');
    }
    for (const pod of api.podList.filter((each) => this.isStranded(each))) {
      this.volumes.unmounted(pod.name, pod.machine!);
      api.removePod(pod, 'its machine is out of service');
    }
  }
}
