/** The pods that the commands of a runbook wait for. */
import type { PodHistories } from '../../../analysis/facts/cluster/pod-history.ts';
import type { PerformedStep } from '../../../scenario/chaos/row-model.ts';
import type { KubectlWait } from '../../../scenario/kubernetes/task.ts';
import type { Scenario } from '../../../scenario/model.ts';

export function awaitsReadiness({ goal }: KubectlWait): boolean {
  return (
    goal.kind === 'rolled_out' || (goal.kind === 'states' && goal.states.every((state) => state === 'ready'))
  );
}

export class AwaitedPods {
  private readonly possible: readonly string[];
  private readonly initial: readonly string[];
  /** The pods that the StatefulSet should have now. */
  private all: readonly string[];
  /** Pods that an update still has to replace. */
  private old = new Set<string>();
  /** Pods that have existed since the present wait began. */
  private undeleted = new Set<string>();

  constructor(
    { nodes, statefulSet }: Scenario,
    private readonly histories: PodHistories,
  ) {
    this.possible = nodes.map(({ name }) => name);
    this.initial = this.possible.slice(0, statefulSet!.replicas);
    this.all = this.initial;
  }

  begin({ action, report }: PerformedStep): void {
    if (action.verb !== 'kubectl' || report.outcome !== 'took_effect') return;
    if (action.task.kind === 'scale') this.all = this.possible.slice(0, action.task.replicas);
    if (['restart', 'set_image', 'undo'].includes(action.task.kind)) this.old = new Set(this.all);
  }

  hasGone(pod: string): void {
    this.old.delete(pod);
    this.undeleted.delete(pod);
  }

  /** Begins a wait. The result says whether its goal has been reached. */
  watch({ goal, pods }: KubectlWait): () => boolean {
    const isReady = (pod: string): boolean => this.getState(pod) === 'ready';
    switch (goal.kind) {
      case 'never':
        return () => false;
      case 'rolled_out':
        return () => this.all.every((pod) => isReady(pod) && !this.old.has(pod));
      case 'ready_count':
        return () => {
          const { length } = this.possible.filter(isReady);
          return length >= goal.least && length <= goal.most;
        };
      case 'deleted':
        this.undeleted = new Set(
          (pods.length > 0 ? pods : this.possible).filter((pod) => this.getState(pod) !== 'gone'),
        );
        return () => this.undeleted.size === 0;
      case 'states': {
        // kubectl does not look at a pod again once it has met the condition.
        const left = [...(pods.length > 0 ? pods : this.all)];
        return () => {
          while (left.length > 0 && goal.states.some((state) => state === this.getState(left[0]!)))
            left.shift();
          return left.length === 0;
        };
      }
    }
  }

  /** A pod has no history until its state changes. */
  private getState(pod: string): string {
    return (
      this.histories.all.find(({ name }) => name === pod)?.state ??
      (this.initial.includes(pod) ? 'ready' : 'gone')
    );
  }
}
