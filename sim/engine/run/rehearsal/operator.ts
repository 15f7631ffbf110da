/** The operator of a rehearsal, who begins each stage once the one before is done, and gives up if it never is. */
import { getOrInsert } from '../../../kernel/get-or-insert.ts';
import { Priority, type Simulation } from '../../../kernel/virtual-clock.ts';
import { perform, type Task, wait } from '../../../kernel/task.ts';
import { SECOND_US } from '../../../time.ts';
import type { Client } from '../../../clients/client.ts';
import type { PerformedStep } from '../../../scenario/chaos/row-model.ts';
import type { Scenario, Workload } from '../../../scenario/model.ts';
import type { RehearsalOutcome, RehearsalStage } from '../../../scenario/rehearsal.ts';
import type { Schedule } from '../schedule.ts';
import type { World } from '../world.ts';
import { countAwaited, readWatchedState } from './conditions.ts';
import { InventoryWatch } from './inventory-watch.ts';
import { findStage, measurePatienceUs } from './stages.ts';

export class RehearsalOperator {
  private readonly timesUs: number[] = [];
  private readonly postponed = new Map<number, (() => void)[]>();
  private readonly inventory: InventoryWatch;
  private readonly originUs: number;

  /** Time 0 of the scenario is now. */
  constructor(
    private readonly simulation: Simulation,
    private readonly scenario: Scenario,
    private readonly world: World,
    private readonly schedule: Schedule,
  ) {
    this.originUs = simulation.nowUs;
    this.inventory = new InventoryWatch(world, simulation.journal);
  }

  /** False if no stage has this time. The caller then has to schedule the action. */
  postpone(timeUs: number, action: () => void): boolean {
    const stage = findStage(this.scenario, timeUs);
    if (stage >= 0) getOrInsert(this.postponed, stage, () => []).push(action);
    return stage >= 0;
  }

  /** The same for the start of a workload, and for its stop. */
  postponeWorkload(workload: Workload, start: (timed: Workload) => readonly Client[]): boolean {
    return this.postpone(workload.startUs, () => {
      for (const client of start({ ...workload, startUs: this.nowUs, stopUs: null }))
        this.postpone(workload.stopUs ?? Infinity, () => client.close());
    });
  }

  /** Both lists grow during the run. */
  begin(
    steps: readonly PerformedStep[],
    clients: readonly Client[],
    onStage?: (timeUs: number) => void,
  ): void {
    perform(this.work(steps, clients, onStage), () => {});
  }

  end(): RehearsalOutcome {
    return { timesUs: this.timesUs, inventory: this.inventory.take() };
  }

  private get nowUs(): number {
    return this.simulation.nowUs - this.originUs;
  }

  private *work(
    steps: readonly PerformedStep[],
    clients: readonly Client[],
    onStage?: (timeUs: number) => void,
  ): Task {
    const stages = this.scenario.rehearsal ?? [];
    for (const [nth, stage] of stages.entries()) {
      yield* this.sleep(Math.max(0, stage.writtenUs - this.nowUs) + stage.pauseUs);
      this.timesUs.push(this.nowUs);
      onStage?.(this.nowUs);
      const first = steps.length;
      for (const action of this.postponed.get(nth) ?? []) action();
      const listAwaitedSteps = () => (stage.isInBackground ? [] : steps.slice(first));
      if (nth === stages.length - 1 || !(yield* this.awaitDone(stage, listAwaitedSteps, clients))) return;
    }
  }

  /** Looks once a second. False if a command fails, or if there is no progress for too long. */
  private *awaitDone(
    { doneWhen }: RehearsalStage,
    listSteps: () => readonly PerformedStep[],
    clients: readonly Client[],
  ): Task<boolean> {
    const holdUs = 'forSeconds' in doneWhen ? doneWhen.forSeconds * SECOND_US : 0;
    const patienceUs = measurePatienceUs(this.scenario) + holdUs;
    let [fewest, progressUs, changeUs, watched] = [Infinity, this.nowUs, this.nowUs, ''];
    while (this.nowUs < progressUs + patienceUs) {
      yield* this.sleep(SECOND_US);
      const outcomes = listSteps().map(({ report }) => report.outcome);
      if (outcomes.includes('failed')) return false;
      const awaited = outcomes.includes('unfinished')
        ? Infinity
        : countAwaited(doneWhen, this.world, clients);
      if (awaited < fewest) [fewest, progressUs] = [awaited, this.nowUs];
      const state = `${awaited} ${readWatchedState(doneWhen, this.world)}`;
      if (state !== watched) [watched, changeUs] = [state, this.nowUs];
      if (awaited === 0 && this.nowUs >= changeUs + holdUs) return true;
    }
    return false;
  }

  private sleep(us: number): Task {
    // The run must not begin to settle before the operator has woken up.
    this.schedule.busyUntil(this.nowUs + us + 1);
    return wait((woken) => void this.simulation.after(us, Priority.world, woken));
  }
}
