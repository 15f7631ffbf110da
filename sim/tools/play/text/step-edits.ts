/**
 * Moves, resizes and removes a step of `chaos` in a scenario's text, together with the steps that end it. A new text is
 * null if it has no place for the change.
 */
import { findMissingPrerequisites } from '../../../scenario/build/order.ts';
import { listOccurrences, listWrittenRows } from '../../../scenario/chaos/repeats.ts';
import { getVerb } from '../../../scenario/chaos/verbs.ts';
import { toHostKeys, toProcessKeys } from '../../../scenario/chaos/verb.ts';
import type { ChaosRow, Scenario } from '../../../scenario/model.ts';
import { type ChaosStep, listSteps } from '../../adapters/playground/chaos-steps.ts';
import { type PathValue, removeRow, setValues } from '../../adapters/playground/rewrite.ts';
import { findOutage, formatScenarioTime, type OutageSteps } from './steps.ts';

/** A step stops this far from the step that it may not pass. */
const GAP_US = 100_000;
const MILLISECOND_US = 1_000;

export class StepEditor {
  private readonly steps: readonly ChaosStep[];

  /** `scenario` is what `text` loads as. */
  constructor(
    private readonly text: string,
    private readonly scenario: Scenario,
  ) {
    this.steps = listSteps(scenario);
  }

  findOutage(index: number): OutageSteps | undefined {
    return findOutage(this.steps, index);
  }

  /** The time nearest to `atUs` to which the outage can move. A `start`, for example, stays after its `kill`. */
  limitStart({ step, endings }: OutageSteps, atUs: number): number {
    return step.atUs! + this.limitShift([step, ...endings], atUs - step.atUs!);
  }

  /** The time nearest to `toUs` at which the outage can end. */
  limitEnd({ step, endedBy }: OutageSteps, toUs: number): number {
    if (step.forUs === null && endedBy !== null)
      return endedBy.atUs! + this.limitShift([endedBy], toUs - endedBy.atUs!);
    const [, next] = listOccurrences(this.getRow(step), this.scenario.chaos);
    const forUs = step.forUs ?? GAP_US;
    // A repeated fault has to end before it begins again.
    const latestUs =
      next?.when.kind === 'at' ? Math.max(next.when.atUs - GAP_US, step.atUs! + forUs) : Infinity;
    return toUs > step.atUs! ? Math.min(toUs, latestUs) : step.atUs! + Math.min(GAP_US, forUs);
  }

  /** Moves the outage towards `atUs`. Its length stays the same. */
  move(outage: OutageSteps, atUs: number): string | null {
    const byUs = this.limitStart(outage, atUs) - outage.step.atUs!;
    return setValues(this.text, this.shift([outage.step, ...outage.endings], byUs));
  }

  /** Moves the step that ends the outage, or sets its `for`. Null if the step ends by itself, as an upgrade does. */
  stretch(outage: OutageSteps, toUs: number): string | null {
    const { step, endedBy } = outage;
    const endUs = this.limitEnd(outage, toUs);
    if (step.forUs === null && endedBy !== null)
      return setValues(this.text, this.shift([endedBy], endUs - endedBy.atUs!));
    if (!step.takesFor) return null;
    const forUs = endUs - step.atUs!;
    return forUs === step.forUs ? this.text : setValues(this.text, [toLength(step, forUs)]);
  }

  /**
   * Gives the outage exactly this time and length. If the step may have `for`, the steps that ended it are removed.
   * Otherwise they move, even if they end other steps too.
   */
  place({ step, endings }: OutageSteps, atUs: number, forUs: number): string | null {
    const moved = this.shift([step], atUs - step.atUs!);
    if (step.takesFor) return removeSteps(setValues(this.text, [...moved, toLength(step, forUs)]), endings);
    const ends = step.endings
      .map((index) => this.steps[index]!)
      .flatMap((ending) => this.shift([ending], atUs + forUs - (ending.atUs ?? 0)));
    return setValues(this.text, [...moved, ...ends]);
  }

  /** Removes the step and its endings. A `start` that also has other nodes keeps those. */
  remove({ step, endings }: OutageSteps): string | null {
    const { action } = this.getRow(step);
    const broken = new Set([
      ...getVerb(action).breaks(action),
      ...(getVerb(action).mayBreak?.(action) ?? []),
    ]);
    const trimmed: PathValue[] = [];
    const gone = [step];
    for (const ending of step.endings.map((index) => this.steps[index]!)) {
      const isOwn = endings.includes(ending);
      const row = this.getRow(ending);
      const { action: repair } = row;
      if ((repair.verb !== 'start' && repair.verb !== 'unfreeze') || (isOwn && repair.nodes.length === 1)) {
        if (isOwn) gone.push(ending);
        continue;
      }
      const toKeys = repair.verb === 'start' ? toHostKeys : toProcessKeys;
      const nodes = repair.nodes.filter(
        (node) =>
          !(isOwn && broken.has(toKeys([node])[0]!)) &&
          this.isValidWithout(step, { ...row, action: { ...repair, nodes: [node] } }),
      );
      if (nodes.length === 0) gone.push(ending);
      else if (nodes.length < repair.nodes.length)
        trimmed.push([`chaos.${ending.index}.${repair.verb}`, nodes.length === 1 ? nodes[0]! : nodes]);
    }
    // A second `start` of the same node ends nothing, but it is invalid without the step too.
    const rest = this.scenario.chaos.filter(({ index }) => !gone.some((each) => each.index === index));
    const missing = findMissingPrerequisites(rest, this.scenario.nodes);
    const orphans = listWrittenRows(rest)
      .filter((row) => missing.get(row)!.length > 0 && !step.endings.includes(row.index))
      .map(({ index }) => this.steps[index]!);
    return removeSteps(setValues(this.text, trimmed), [...gone, ...orphans]);
  }

  /** True if `row`, in place of the one with its index, has all that it needs without `step`. */
  private isValidWithout(step: ChaosStep, row: ChaosRow): boolean {
    const others = this.scenario.chaos.filter(({ index }) => index !== step.index && index !== row.index);
    return findMissingPrerequisites([...others, row], this.scenario.nodes).get(row)!.length === 0;
  }

  /** As much of `wantedUs` as the steps can be shifted by. */
  private limitShift(moved: readonly ChaosStep[], wantedUs: number): number {
    if (this.canShift(moved, wantedUs)) return wantedUs;
    const unitUs = Math.sign(wantedUs) * MILLISECOND_US;
    let [possible, tooFar] = [0, Math.ceil(wantedUs / unitUs)];
    while (tooFar - possible > 1) {
      const middle = Math.floor((possible + tooFar) / 2);
      if (this.canShift(moved, middle * unitUs)) possible = middle;
      else tooFar = middle;
    }
    return possible * unitUs;
  }

  /** True if each ending then still follows what it ends, and each step has what it needs. */
  private canShift(moved: readonly ChaosStep[], byUs: number): boolean {
    const { steps, scenario } = this;
    const getShiftUs = (index: number): number => (moved.some((each) => each.index === index) ? byUs : 0);
    const keepsOrder = ({ index, atUs, endings }: ChaosStep): boolean =>
      endings.every((ending) => {
        const endUs = steps[ending]!.atUs;
        if (atUs === null || endUs === null) return true;
        return endUs + getShiftUs(ending) - (atUs + getShiftUs(index)) >= Math.min(GAP_US, endUs - atUs);
      });
    if (moved.some(({ atUs }) => atUs !== null && atUs + byUs < 0) || !steps.every(keepsOrder)) return false;
    const rows = scenario.chaos.map((row) =>
      row.when.kind === 'at'
        ? { ...row, when: { ...row.when, atUs: row.when.atUs + getShiftUs(row.index) } }
        : row,
    );
    return [...findMissingPrerequisites(rows, scenario.nodes).values()].every((needs) => needs.length === 0);
  }

  /** The values that shift these steps. One that waits for an event stays, and a nemesis takes its `until` along. */
  private shift(steps: readonly ChaosStep[], byUs: number): readonly PathValue[] {
    return steps.flatMap((step): PathValue[] => {
      if (step.atUs === null || byUs === 0) return [];
      const { action } = this.getRow(step);
      const at: PathValue = [`chaos.${step.index}.at`, formatScenarioTime(step.atUs + byUs)];
      return action.verb === 'nemesis'
        ? [at, [`chaos.${step.index}.nemesis.until`, formatScenarioTime(action.untilUs + byUs)]]
        : [at];
    });
  }

  private getRow({ index }: ChaosStep): ChaosRow {
    return this.scenario.chaos.find((row) => row.index === index)!;
  }
}

function toLength({ index }: ChaosStep, forUs: number): PathValue {
  return [`chaos.${index}.for`, formatScenarioTime(forUs)];
}

/** The text without these steps. The last step is removed first, so that the others keep their places. */
function removeSteps(text: string | null, steps: readonly ChaosStep[]): string | null {
  return steps
    .toSorted((a, b) => b.index - a.index)
    .reduce((left, { index }) => left && removeRow(left, 'chaos', index), text);
}
