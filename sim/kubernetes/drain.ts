/** `kubectl drain`: asks for the eviction of all pods of a worker node, again and again, until all are gone. */
import { evictionRefused } from '../world/records/pods.ts';
import { rulesByName } from '../catalog/rules/registry.ts';
import type { Lasting, ReportingStep } from '../world/network/fault-target.ts';
import type { Api } from './api.ts';
import { mayEvict } from './eviction.ts';
import type { Pod } from './objects.ts';
import {
  type StepReport,
  TOOK_EFFECT,
  toFailed,
  toNoEffect,
  toUnfinished,
} from '../world/records/step-report.ts';
import { type DrainTask, listTaskMachines } from './kubectl-task.ts';

const { KB_25 } = rulesByName;

const RETRY_US = 5_000_000;
const LOOK_US = 1_000_000;

/** Asks the eviction API once. Returns whether the pod will go. */
export function evict(api: Api, pod: Pod, graceSeconds?: number): boolean {
  api.markRule(KB_25);
  if (!mayEvict(api.set, pod, api.podList)) return false;
  api.deletePod(pod, 'evicted', graceSeconds);
  return true;
}

/** Cordons all worker nodes, and then empties one after the other. Evicted pods go on stopping after a timeout. */
export class WorkerNodeDrain implements Lasting {
  private hasEnded = false;
  private hasEvicted = false;
  private obstacle = '';

  constructor(
    private readonly api: Api,
    private readonly task: DrainTask,
    private readonly hasLocalData: boolean,
    private readonly step: ReportingStep,
  ) {}

  begin(): this {
    const { api, task } = this;
    const machines = listTaskMachines(task);
    for (const name of machines) {
      const machine = api.machines.get(name);
      if (machine !== undefined) machine.isSchedulable = false;
    }
    api.changed();
    this.empty(machines);
    if (task.timeoutSeconds !== null) api.after(task.timeoutSeconds * 1_000_000, () => this.end());
    return this;
  }

  end(): void {
    this.finish(toFailed(`it timed out, because ${this.obstacle}`));
  }

  private empty([machine, ...later]: readonly string[]): void {
    if (this.hasEnded) return;
    if (machine === undefined)
      return this.finish(this.hasEvicted ? TOOK_EFFECT : toNoEffect('it found no RabbitMQ pod to evict'));
    const pods = this.api.podList.filter((pod) => pod.machine === machine);
    if (pods.length === 0) return this.empty(later);
    if (this.hasLocalData && this.task.deletesLocalData !== true)
      return this.finish(
        toFailed(`${pods[0]!.name} has local storage, which requires --delete-emptydir-data`),
      );
    let left = pods.length;
    const gone = (): void => {
      left -= 1;
      if (left === 0) this.api.simulation.runCausedBy(this.step.because, () => this.empty(later));
    };
    for (const pod of pods) this.remove(pod, gone);
  }

  private remove(pod: Pod, gone: () => void, isRepeated = false): void {
    const { api, task } = this;
    const { simulation } = api;
    if (this.hasEnded) return;
    if (task.skipsEviction) api.deletePod(pod, 'deleted', task.graceSeconds);
    if (task.skipsEviction || api.pods.get(pod.name) !== pod || evict(api, pod, task.graceSeconds)) {
      this.hasEvicted = true;
      this.reportObstacle(`${pod.name} was still Terminating`);
      return this.awaitRemoval(pod, gone);
    }
    this.reportObstacle(`the PodDisruptionBudget did not allow the eviction of ${pod.name}`);
    if (!isRepeated)
      simulation.journal.record(evictionRefused, { node: pod.name, because: simulation.because });
    api.after(
      RETRY_US,
      simulation.continued(() => this.remove(pod, gone, true)),
    );
  }

  private awaitRemoval(pod: Pod, gone: () => void): void {
    if (this.api.pods.get(pod.name) === pod) this.api.after(LOOK_US, () => this.awaitRemoval(pod, gone));
    else gone();
  }

  private reportObstacle(obstacle: string): void {
    this.obstacle = obstacle;
    this.step.report({ ...toUnfinished(obstacle), isBlocked: !this.hasEvicted });
  }

  private finish(report: StepReport): void {
    if (this.hasEnded) return;
    this.hasEnded = true;
    this.step.report(report);
    this.step.ended();
  }
}
