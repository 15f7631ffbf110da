/**
 * The schedule determines when an experiment ends: `settle` after the last planned step of the scenario. Rows that wait
 * for an event, restarts, and a cluster that is not quiet yet move the end during the run.
 */
import { listExpectBlocks } from '../../scenario/queries/expect-blocks.ts';
import type { MomentExpectation, Scenario } from '../../scenario/model.ts';
import { fixSettle } from '../../scenario/queries/planned-size.ts';

/** The pause between the closing of the workloads and the drain. */
export const AFTER_CLOSING_US = 1_000_000;

export class Schedule {
  private readonly settleUs: number;
  private busyUntilUs = 0;
  private extendedToUs = 0;
  /** The times at which a step, a client or an observation is known to begin or end. */
  private readonly stepsUs = new Set<number>();

  /** All times of the schedule count from the start of the scenario. */
  constructor(scenario: Scenario) {
    this.settleUs = scenario.settleUs;
    for (const timeUs of listObservationTimes(scenario)) this.stepAt(timeUs);
    for (const workload of scenario.workloads) {
      this.stepAt(workload.startUs);
      if (workload.stopUs !== null) this.busyUntil(workload.stopUs);
    }
    for (const { when, forUs, action } of scenario.chaos) {
      if (when.kind === 'at') this.stepAt(when.atUs);
      if (when.kind === 'at') this.busyUntil(when.atUs + (forUs ?? 0));
      if (action.verb === 'nemesis') this.busyUntil(action.untilUs);
    }
  }

  /** Moves the end, because a step lasts until `timeUs`. */
  busyUntil(timeUs: number): void {
    this.stepAt(timeUs);
    if (timeUs > this.busyUntilUs) this.busyUntilUs = timeUs;
  }

  extendTo(timeUs: number): void {
    this.extendedToUs = timeUs;
  }

  stepAt(timeUs: number): void {
    this.stepsUs.add(timeUs);
  }

  /** The time of the first known step from `nowUs` on, or else the end. */
  nextStepUs(nowUs: number): number {
    let nextUs = this.endUs;
    for (const timeUs of this.stepsUs) if (timeUs >= nowUs && timeUs < nextUs) nextUs = timeUs;
    return nextUs;
  }

  /** Time at which all steps known so far have ended. */
  get settlingFromUs(): number {
    return this.busyUntilUs;
  }

  /** Time at which the workloads are closed: the result's `duration`. */
  get endUs(): number {
    return Math.max(this.busyUntilUs + this.settleUs, this.extendedToUs);
  }
}

/** The time at which a run of the scenario ends, unless something during the run moves the end. */
export function computeScheduledEndUs(scenario: Scenario): number {
  return new Schedule(scenario).endUs;
}

/** The scenario with a fixed end at this time, or at its last step if that is later. */
export function fixEnd(scenario: Scenario, endUs: number): Scenario {
  return fixSettle(scenario, Math.max(0, endUs - new Schedule(scenario).settlingFromUs));
}

/**
 * Times at which expectations observe the cluster, ascending and without duplicates. Moments without a number, such as
 * `before_drain`, are left out.
 */
export function listObservationTimes(scenario: Scenario): number[] {
  const times = listExpectedMoments(scenario).flatMap(({ timeUs }) =>
    typeof timeUs === 'number' ? [timeUs] : [],
  );
  return [...new Set(times)].toSorted((a, b) => a - b);
}

/** Whether an expectation needs an observation before the drain. */
export function looksBeforeDrain(scenario: Scenario): boolean {
  return listExpectedMoments(scenario).some(({ timeUs }) => timeUs === 'before_drain');
}

function listExpectedMoments({ expect }: Scenario): readonly MomentExpectation[] {
  return listExpectBlocks(expect).flatMap((block) => block.at);
}
