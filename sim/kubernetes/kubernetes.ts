/** Kubernetes around the nodes of a scenario: starts all parts, and carries out steps of `chaos`. */
import type { Simulation } from '../kernel/virtual-clock.ts';
import { operator } from '../world/records/cluster.ts';
import { podsNameless } from '../world/records/pods.ts';
import { rulesByName, type Rule } from '../catalog/rules/registry.ts';
import { NO_RECORD } from '../kernel/record-values.ts';
import { canScaleToZero, getSilenceSeconds, updateRules } from './releases.ts';
import { formatPodName, type PodTemplate, type StatefulSet } from './stateful-set.ts';
import {
  type KubectlTask,
  listTaskMachines,
  type PodDeletionTask,
  type WorkerNodeTask,
} from './kubectl-task.ts';
import { templateKeys, type WrittenSetChange, type WrittenStatefulSet } from './written.ts';
import type { Lasting, ReportingStep, TargetHost } from '../world/network/fault-target.ts';
import { Api } from './api.ts';
import type { Container } from './container.ts';
import { evict, WorkerNodeDrain } from './drain.ts';
import { Kubelet } from './kubelet.ts';
import { WorkerNodeController } from './machine-controller.ts';
import { toSetSpec, type Pod } from './objects.ts';
import { PodCollector } from './pod-collector.ts';
import { PodScheduler } from './scheduler.ts';
import { Service } from './service.ts';
import { StatefulSetController } from './stateful-set-controller.ts';
import { Volumes } from './volumes.ts';
import {
  type StepReport,
  TOOK_EFFECT,
  toFailed,
  toNoEffect,
  toUnfinished,
} from '../world/records/step-report.ts';

const { KB_9, KB_30 } = rulesByName;

export interface KubernetesOptions {
  readonly simulation: Simulation;
  readonly statefulSet: StatefulSet;
  /** Fills in the defaults of a changed manifest. */
  readonly buildSet: (written: WrittenStatefulSet, hint: number | null, line: number) => StatefulSet;
  readonly markRule: (rule: Rule) => void;
  readonly getContainer: (pod: string) => Container;
  /** Notifies the name server of the cluster whether a pod has a DNS name (KB-9). */
  readonly setName: (pod: string, hasName: boolean) => void;
}

export class Kubernetes {
  readonly service: Service;
  private readonly api: Api;
  private readonly kubelets = new Map<string, Kubelet>();
  private readonly machines: WorkerNodeController;
  private readonly scheduler: PodScheduler;
  private readonly volumes: Volumes;
  /** The present manifest. */
  private statefulSet: StatefulSet;
  /** The manifest from which each template came. */
  private readonly manifests = new Map<PodTemplate, WrittenStatefulSet>();

  /** Starts with all pods running and ready, each on its worker node. */
  constructor(private readonly options: KubernetesOptions) {
    const { simulation, statefulSet, getContainer } = options;
    this.statefulSet = statefulSet;
    const { name, kubernetes, template, volumes } = statefulSet;
    const set = { ...toSetSpec(statefulSet), currentRevision: 1, updateRevision: 1 };
    const api = new Api(simulation, set, options.markRule);
    this.api = api;
    api.templates.set(1, template);
    this.manifests.set(template, statefulSet.written);
    this.service = new Service(api, name);
    this.volumes = new Volumes(volumes, (pod) => getContainer(pod).eraseData(), options.markRule);
    this.scheduler = new PodScheduler(api, statefulSet);
    for (const machine of statefulSet.machines) this.addMachine(machine.name, machine.zone);
    this.machines = new WorkerNodeController(
      api,
      getSilenceSeconds(kubernetes) * 1_000_000,
      (statefulSet.tolerationSeconds ?? Infinity) * 1_000_000,
    );
    new PodCollector(api, this.volumes).start();
    const namePod = (ordinal: number): string => formatPodName(statefulSet, ordinal);
    new StatefulSetController(api, namePod, updateRules(kubernetes), () => this.updated()).start();
    this.adoptPods();
    if (!statefulSet.publishNotReadyAddresses) this.nameReadyPods();
  }

  /** The zone of each pod that runs on a worker node with a zone. */
  podZones(): ReadonlyMap<string, string> {
    const { podList, machines } = this.api;
    const zones = podList.map(
      ({ name, machine }) => [name, machines.get(machine ?? '')?.zone ?? ''] as const,
    );
    return new Map(zones.filter(([, zone]) => zone !== ''));
  }

  private addMachine(name: string, zone: string): void {
    const { api, options, volumes } = this;
    api.machines.set(name, {
      name,
      zone,
      isReady: true,
      isSchedulable: true,
      isOutOfService: false,
      unreachableSinceUs: null,
    });
    if (!this.kubelets.has(name))
      this.kubelets.set(name, new Kubelet(api, name, options.getContainer, volumes, this.kubelets));
  }

  private adoptPods(): void {
    const { api, options } = this;
    const { simulation, statefulSet } = options;
    const phase = simulation.random.stream('kubernetes/probes');
    for (let ordinal = 0; ordinal < statefulSet.replicas; ordinal++) {
      const pod: Pod = {
        name: formatPodName(statefulSet, ordinal),
        ordinal,
        uid: -ordinal,
        revision: 1,
        template: statefulSet.template,
        phase: 'Running',
        machine: null,
        isReady: true,
        readySinceUs: -1e12,
        deletion: null,
        because: NO_RECORD,
      };
      const machine = this.scheduler.machineFor(pod);
      if (machine === undefined) continue;
      api.pods.set(pod.name, pod);
      this.scheduler.bind(pod, machine);
      this.kubelets.get(machine.name)!.adopt(pod, (periodUs) => phase.uniformUs(0, periodUs - 1));
    }
  }

  /** Gives DNS names to ready pods only, as a headless service without `publishNotReadyAddresses` does. */
  private nameReadyPods(): void {
    const { api, options } = this;
    const { statefulSet, setName } = options;
    let wereNamed = true;
    api.watch(() => {
      const ready = api.podList.filter(({ isReady }) => isReady).length;
      if (ready > 0 !== wereNamed) api.simulation.journal.record(podsNameless, { ready });
      wereNamed = ready > 0;
      for (let ordinal = 0; ordinal < api.set.replicas; ordinal++) {
        const name = formatPodName(statefulSet, ordinal);
        const hasName = api.pods.get(name)?.isReady === true;
        if (!hasName) api.markRule(KB_9);
        setName(name, hasName);
      }
    });
  }

  /** The operator spreads the leaders of queues when an update is over. */
  private updated(): void {
    const { statefulSet, getContainer } = this.options;
    if (statefulSet.builtBy?.kind === 'operator')
      getContainer(formatPodName(statefulSet, 0)).run(
        'rabbitmq-queues',
        ['rebalance', 'all'],
        statefulSet.template,
        () => {},
      );
  }

  /** The process in a container has ended. */
  containerEnded(pod: string): void {
    for (const kubelet of this.kubelets.values()) kubelet.containerEnded(pod);
  }

  /** The worker node on which a pod runs, or ran last. */
  findWorkerNode(pod: string): string | null {
    return this.api.pods.get(pod)?.machine ?? null;
  }

  // --- commands of operators -------------------------------------------------------------------------------

  run(task: KubectlTask, step: ReportingStep): Lasting | void {
    switch (task.kind) {
      case 'none':
        return step.report(task.fails ? toFailed(task.reason) : toNoEffect(task.reason));
      case 'delete_pods':
        return this.deletePods(task, step);
      case 'delete_claims': {
        const users = this.api.podList.filter((pod) => task.pods.includes(pod.name) && pod.machine !== null);
        this.deleteClaims(task.pods);
        return this.awaitRemoval(task.returnsAtOnce ? [] : users, 'was still using its claim', step);
      }
      case 'drain':
        return new WorkerNodeDrain(this.api, task, this.statefulSet.volumes === 'emptyDir', step).begin();
      case 'scale':
        return step.report(this.apply({ replicas: task.replicas }));
      case 'set_image':
        return step.report(this.apply({ image: `rabbitmq:${task.release ?? task.rabbitmq}` }));
      case 'restart':
        return step.report(this.restart());
      case 'undo':
        return step.report(this.undo());
      default:
        return step.report(this.changeMachines(task));
    }
  }

  private changeMachines(task: WorkerNodeTask): StepReport {
    const { api } = this;
    const { kind } = task;
    const names = listTaskMachines(task);
    const missing = names.find((name) => !api.machines.has(name));
    const before = JSON.stringify([...api.machines]);
    for (const machine of names.flatMap((name) => api.machines.get(name) ?? [])) {
      if (kind === 'delete_machine') api.machines.delete(machine.name);
      else if (kind === 'cordon' || kind === 'uncordon') machine.isSchedulable = kind === 'uncordon';
      else machine.isOutOfService = kind === 'out_of_service';
    }
    if (kind === 'out_of_service') this.machines.outOfService();
    else api.changed();
    if (missing !== undefined) return toFailed(`worker node ${missing} was not found`);
    const isSame = JSON.stringify([...api.machines]) === before;
    return isSame ? toNoEffect('the worker node was already in that state') : TOOK_EFFECT;
  }

  /** Goes back to the template before. The present manifest has this template from now on. */
  private undo(): StepReport {
    const { api, statefulSet, manifests } = this;
    const template = [...api.templates.values()].at(-2);
    if (template === undefined) return toFailed('there is no earlier revision');
    const before = manifests.get(template) ?? statefulSet.written;
    const written = { ...statefulSet.written };
    for (const key of templateKeys) {
      delete written[key];
      Object.assign(written, before[key] !== undefined && { [key]: before[key] });
    }
    this.update({ ...statefulSet, written, template });
    return TOOK_EFFECT;
  }

  private restart(): StepReport {
    const { statefulSet } = this;
    const template = { ...statefulSet.template, restarts: statefulSet.template.restarts + 1 };
    this.update({ ...statefulSet, template });
    const isManual = statefulSet.updateStrategy.type === 'OnDelete';
    return isManual ? toNoEffect('the OnDelete strategy restarts no pod') : TOOK_EFFECT;
  }

  private update(statefulSet: StatefulSet): void {
    this.statefulSet = statefulSet;
    this.manifests.set(statefulSet.template, statefulSet.written);
    this.api.updateSet(toSetSpec(statefulSet), statefulSet.template);
  }

  /** Asks the eviction API once. Returns whether the pod will go. */
  evict(name: string): boolean {
    const pod = this.api.pods.get(name);
    return pod !== undefined && evict(this.api, pod);
  }

  private deletePods(task: PodDeletionTask, step: ReportingStep): void {
    const { api } = this;
    const pods = task.pods === 'all' ? api.podList : task.pods.flatMap((name) => api.pods.get(name) ?? []);
    for (const pod of pods) {
      if (task.isForced) api.removePod(pod, 'deleted by force');
      else api.deletePod(pod, 'deleted', task.graceSeconds);
    }
    if (pods.length === 0) step.report(toNoEffect('it found no pod to delete'));
    else this.awaitRemoval(task.returnsAtOnce ? [] : pods, 'was still Terminating', step);
  }

  /** `kubectl delete` returns when these pods are gone. */
  private awaitRemoval(pods: readonly Pod[], state: string, step: ReportingStep): void {
    const look = (): void => {
      const left = pods.find((pod) => this.api.pods.get(pod.name) === pod);
      step.report(left === undefined ? TOOK_EFFECT : toUnfinished(`${left.name} ${state}`));
    };
    look();
    this.api.watch(look);
  }

  /** A claim in use is deleted when its pod is gone (`pvc-protection`). */
  private deleteClaims(pods: readonly string[]): void {
    for (const pod of pods) {
      this.volumes.deleteClaim(pod);
      this.scheduler.release(pod);
    }
  }

  apply(wanted: WrittenSetChange): StepReport {
    const { statefulSet: before } = this;
    const refusal = this.refuseFewer(wanted.replicas);
    const change = refusal ? { ...wanted, replicas: before.replicas } : wanted;
    const written = this.options.buildSet({ ...before.written, ...change }, before.hint, before.line);
    const { restarts } = before.template;
    this.update({ ...written, template: { ...written.template, restarts } });
    const serialise = (set: StatefulSet): string => JSON.stringify({ ...set, written: null });
    const isSame = serialise(this.statefulSet) === serialise(before);
    return refusal ?? (isSame ? toNoEffect('the StatefulSet already had these values') : TOOK_EFFECT);
  }

  /** The operator takes no pod away, except all of them. */
  private refuseFewer(replicas: number | undefined): StepReport | null {
    const { api, statefulSet } = this;
    const { builtBy, name } = statefulSet;
    if (replicas === undefined || builtBy?.kind !== 'operator' || replicas >= statefulSet.replicas)
      return null;
    if (replicas === 0 && canScaleToZero(statefulSet)) return null;
    const pod = formatPodName(statefulSet, 0);
    const command = `scale ${name} --replicas=${replicas}`;
    const fields = { command, on: pod, exit: 1, output: 'Cluster Scale down not supported' };
    api.simulation.journal.record(operator, fields);
    return {
      ...toFailed('the operator does not scale a cluster down'),
      events: [{ event: 'operator', fields }],
    };
  }

  // --- worker nodes --------------------------------------------------------------------------------------------

  machine(name: string): TargetHost | undefined {
    const kubelet = this.kubelets.get(name);
    if (kubelet === undefined) return undefined;
    const powerOff = (): void => {
      kubelet.powerOff();
      this.machines.silenced(name);
    };
    const start = (): void => {
      this.machines.heard(name);
      kubelet.powerOn();
    };
    return {
      get state() {
        return kubelet.isOn ? 'running' : 'down';
      },
      kill: powerOff,
      powerOff,
      freeze: powerOff,
      unfreeze: start,
      start,
    };
  }

  /** Takes worker nodes away: their containers get SIGTERM and no hook, and their Node objects go with them (KB-30). */
  replaceMachines(names: readonly string[], step: ReportingStep): Lasting {
    const { api } = this;
    const { simulation } = api;
    const zones = new Map(names.map((name) => [name, api.machines.get(name)?.zone ?? '']));
    // A machine that is still shutting down when the step ends is replaced once it is gone.
    const leaving = new Set(names);
    let hasEnded = false;
    const replace = (name: string): void => {
      this.addMachine(name, zones.get(name)!);
      this.kubelets.get(name)!.powerOn();
    };
    api.markRule(KB_30);
    if (!api.podList.some(({ machine }) => leaving.has(machine ?? '')))
      step.report(toNoEffect('no RabbitMQ pod was running there'));
    for (const name of names) {
      const machine = api.machines.get(name);
      if (machine !== undefined) machine.isSchedulable = false;
      this.kubelets.get(name)!.shutDown(
        simulation.continued(() => {
          api.machines.delete(name);
          for (const pod of api.podList)
            if (pod.machine === name) api.removePod(pod, `${name} was taken away`);
          this.volumes.machineGone(name);
          leaving.delete(name);
          if (!hasEnded) return;
          replace(name);
          api.changed();
        }),
      );
    }
    api.changed();
    return {
      end: () => {
        hasEnded = true;
        for (const name of zones.keys()) if (!leaving.has(name)) replace(name);
        api.changed();
        step.ended();
      },
    };
  }

  /** True while pods still have an older template than the set. */
  get isUpdating(): boolean {
    const { currentRevision, updateRevision } = this.api.set;
    return currentRevision !== updateRevision;
  }

  /** Cuts the worker nodes of a zone off from the API server, or connects them again. */
  connectZone(zone: string, isConnected: boolean): void {
    for (const { name } of [...this.api.machines.values()].filter((machine) => machine.zone === zone)) {
      if (isConnected) this.machines.heard(name);
      this.kubelets.get(name)?.connect(isConnected);
      if (!isConnected) this.machines.silenced(name);
    }
  }
}
