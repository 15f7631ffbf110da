/**
 * The API server: the objects, and the watches on them. Controllers and kubelets never call each other. Each changes
 * objects here, and every watcher hears of the change a moment later.
 */
import { Priority, type Simulation } from '../kernel/virtual-clock.ts';
import { type PodDeletion, podState, type PodState } from '../world/records/pods.ts';
import type { PodTemplate } from './stateful-set.ts';
import type { Rule } from '../catalog/rules/registry.ts';
import { NO_RECORD, type RecordNumber } from '../kernel/record-values.ts';
import type { WorkerNodeObject, Pod, SetObject, SetSpec } from './objects.ts';

/** Time from a change of an object until its watchers act. */
const WATCH_US = 100_000;

export class Api {
  readonly pods = new Map<string, Pod>();
  readonly machines = new Map<string, WorkerNodeObject>();
  /** Templates of the set's pods, by revision. The newest one stands last. */
  readonly templates = new Map<number, PodTemplate>();
  /** Record of the step that last changed the set; `NO_RECORD` if there is none. */
  setCause = NO_RECORD;
  /** The step that last changed the fate of each name. The next pod of this name continues its history. */
  private readonly lastCauses = new Map<string, RecordNumber>();
  private readonly watchers: (() => void)[] = [];
  private isTold = true;
  private lastUid = 0;

  constructor(
    readonly simulation: Simulation,
    public set: SetObject,
    /** Marks a rule of the registry as used in this run. */
    readonly markRule: (rule: Rule) => void,
  ) {}

  /** Calls `react` after each change of any object. Changes shortly after each other count as one. */
  watch(react: () => void): void {
    this.watchers.push(react);
  }

  changed(): void {
    if (!this.isTold) return;
    this.isTold = false;
    this.after(WATCH_US, () => {
      this.isTold = true;
      for (const react of this.watchers) react();
    });
  }

  after(delayUs: number, action: () => void): number {
    return this.simulation.after(Math.round(delayUs), Priority.world, action);
  }

  /** Changes the set. A new template gets the next revision. */
  updateSet(spec: SetSpec, template: PodTemplate): void {
    this.setCause = this.simulation.because;
    this.set = { ...this.set, ...spec, updateRevision: this.getRevision(template) };
    this.changed();
  }

  /**
   * Equal templates have the same revision, so the way back to an old template stops only the pods with the new one.
   * The size hint is no part of a real template: pods read a new hint when they start anew.
   */
  private getRevision(template: PodTemplate): number {
    const serialiseTemplate = (each: PodTemplate): string =>
      JSON.stringify({ ...each, targetClusterSizeHint: null });
    const known = [...this.templates].find(
      ([, each]) => serialiseTemplate(each) === serialiseTemplate(template),
    );
    const revision = known?.[0] ?? this.templates.size + 1;
    this.templates.delete(revision);
    this.templates.set(revision, template);
    return revision;
  }

  createPod(name: string, ordinal: number, revision: number, because: RecordNumber): void {
    const template = this.templates.get(revision)!;
    const pod: Pod = {
      name,
      ordinal,
      uid: ++this.lastUid,
      revision,
      template,
      phase: 'Pending',
      machine: null,
      isReady: false,
      readySinceUs: 0,
      deletion: null,
      because: because || (this.lastCauses.get(name) ?? NO_RECORD),
    };
    this.pods.set(name, pod);
    this.note(pod, 'waiting', 'created');
    this.changed();
  }

  /**
   * Asks for the deletion of a pod. Its kubelet then stops the container. A pod without a worker node is gone at once.
   */
  deletePod(pod: Pod, why: PodDeletion, graceSeconds = pod.template.terminationGracePeriodSeconds): void {
    if (pod.deletion !== null) return;
    pod.deletion = { atUs: this.simulation.nowUs, graceSeconds };
    pod.because = this.simulation.because || pod.because;
    this.note(pod, 'terminating', why);
    if (pod.machine === null) this.removePod(pod, 'it had no machine');
    else this.changed();
  }

  /** Removes the object, so that the name is free. */
  removePod(pod: Pod, why: string): void {
    if (this.pods.get(pod.name) !== pod) return;
    pod.because = this.simulation.because || pod.because;
    this.lastCauses.set(pod.name, pod.because);
    this.pods.delete(pod.name);
    this.note(pod, 'gone', why);
    this.changed();
  }

  setReady(pod: Pod, isReady: boolean, why: string): void {
    if (pod.isReady === isReady) return;
    pod.isReady = isReady;
    if (isReady) pod.readySinceUs = this.simulation.nowUs;
    if (pod.deletion === null) this.note(pod, isReady ? 'ready' : 'unready', why);
    this.changed();
  }

  note(pod: Pod, state: PodState, why: string): void {
    this.simulation.journal.record(podState, { node: pod.name, state, why, because: pod.because });
  }

  get podList(): readonly Pod[] {
    return [...this.pods.values()];
  }
}
