/** The StatefulSet controller: creates and deletes pods, one pass after each change (KB-1). */
import type { EventHandle } from '../kernel/virtual-clock.ts';
import { podsWithheld } from '../world/records/announcements.ts';
import { podAwaited, podsComplete } from '../world/records/pods.ts';
import { rulesByName } from '../catalog/rules/registry.ts';
import type { UpdateRules } from './releases.ts';
import type { Api } from './api.ts';
import { planControllerPass, isAvailable, type Pass } from './controller-pass.ts';

const { KB_1, KB_2, KB_3, KB_4 } = rulesByName;

export class StatefulSetController {
  private awaited = '';
  private nextLook: EventHandle = 0;
  /** Time of the next look without a change; Infinity: none is planned. */
  private nextLookUs = Infinity;

  constructor(
    private readonly api: Api,
    private readonly formatName: (ordinal: number) => string,
    private readonly rules: UpdateRules,
    /** Called when all pods are ready and have the latest template. */
    private readonly updated: () => void,
  ) {}

  start(): void {
    this.api.watch(() => this.pass());
  }

  private pass(): void {
    const { api, rules } = this;
    const { simulation, set } = api;
    const { nowUs } = simulation;
    const { create, remove, waitsFor, withheld } = planControllerPass(set, api.podList, { ...rules, nowUs });
    if (create.length + remove.length > 0 || waitsFor !== null) this.markRules(waitsFor !== null);
    simulation.runCausedBy(api.setCause, () => {
      for (const { ordinal, revision } of create)
        api.createPod(this.formatName(ordinal), ordinal, revision, simulation.because);
      for (const ordinal of remove) this.remove(ordinal);
    });
    this.tell(waitsFor);
    if (withheld !== undefined)
      simulation.journal.announce(podsWithheld, {
        node: this.formatName(waitsFor!.ordinal),
        pods: withheld.map((ordinal) => this.formatName(ordinal)).join(' '),
      });
    this.lookAgain();
    if (create.length + remove.length === 0 && waitsFor === null) this.complete();
  }

  private markRules(isWaiting: boolean): void {
    const { api } = this;
    const { podManagementPolicy, currentRevision, updateRevision } = api.set;
    api.markRule(KB_1);
    if (podManagementPolicy === 'Parallel') api.markRule(KB_3);
    else if (isWaiting) api.markRule(KB_2);
    if (currentRevision !== updateRevision) api.markRule(KB_4);
  }

  private remove(ordinal: number): void {
    const { api } = this;
    const pod = api.pods.get(this.formatName(ordinal))!;
    api.deletePod(pod, ordinal >= api.set.replicas ? 'scaled down' : 'rolling update');
  }

  /** Records for which pod the controller waits. */
  private tell(waitsFor: Pass['waitsFor']): void {
    const { api, formatName } = this;
    const { journal } = api.simulation;
    const now = waitsFor === null ? '' : `${formatName(waitsFor.ordinal)} ${waitsFor.until}`;
    if (now === this.awaited) return;
    this.awaited = now;
    if (waitsFor === null) journal.record(podsComplete, { node: formatName(0), because: api.setCause });
    else
      journal.record(podAwaited, {
        node: formatName(waitsFor.ordinal),
        until: waitsFor.until,
        because: api.setCause,
      });
  }

  /**
   * Plans a look after `minReadySeconds`, as long as some pods are not available. An earlier look stays, and may come
   * too early for a pod that got ready meanwhile. So the next pod can wait for up to twice `minReadySeconds`.
   */
  private lookAgain(): void {
    const { api } = this;
    const { set, simulation, podList } = api;
    const { minReadySeconds, replicas } = set;
    const available = podList.filter((pod) => isAvailable(pod, minReadySeconds, simulation.nowUs)).length;
    const delayUs = minReadySeconds * 1_000_000;
    const atUs = simulation.nowUs + delayUs;
    if (minReadySeconds === 0 || available === replicas || atUs >= this.nextLookUs) return;
    simulation.cancel(this.nextLook);
    this.nextLookUs = atUs;
    this.nextLook = api.after(delayUs, () => {
      this.nextLookUs = Infinity;
      this.pass();
    });
  }

  /** All pods are there. If they have the latest template, this template is the current one from now on. */
  private complete(): void {
    const { api } = this;
    const { set } = api;
    const isNew = set.currentRevision !== set.updateRevision;
    const hasAll = api.podList.every(({ revision, isReady }) => revision === set.updateRevision && isReady);
    if (!isNew || !hasAll) return;
    api.set = { ...set, currentRevision: set.updateRevision };
    this.updated();
  }
}
