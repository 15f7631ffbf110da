/** Looks up the steps of `chaos` that have happened, including the random ones that a nemesis drew. */
import type { RecordNumber } from '../../../kernel/record-values.ts';
import { groupBy } from '../../../kernel/get-or-insert.ts';
import type { ChaosAction } from '../../../scenario/chaos/actions.ts';
import { computeDurationUs } from '../../../scenario/chaos/endings.ts';
import { describeStep } from '../../../scenario/chaos/step-text.ts';
import { getVerb } from '../../../scenario/chaos/verbs.ts';
import type { PerformedChaos } from '../../../scenario/run-ending.ts';
import type { OutageFact, StepFact } from '../../facts/cluster/fact.ts';
import type { History } from '../../facts/cluster/history.ts';
import type { PerformedStep } from '../../../scenario/chaos/row-model.ts';
import { isStaging } from '../../../scenario/chaos/clients.ts';

/** True for a step that only ends a fault, such as starting a node. It is never blamed. */
function isRepair(action: ChaosAction): boolean {
  const verb = getVerb(action);
  return (verb.repairs?.(action) ?? []).length > 0 && verb.breaks(action).length === 0;
}

export type StatedStep = {
  /** Equal for the repetitions of a step. */
  readonly identity: string;
  readonly isRepair: boolean;
  /** The lines of all repetitions, if there are several. */
  readonly repeatedAt?: readonly number[];
} & (
  | { readonly kind: 'by_hand'; readonly label: string }
  | { readonly kind: 'nemesis'; readonly action: ChaosAction; readonly forUs: number | null }
  | {
      readonly kind: 'performed';
      readonly performed: PerformedStep;
      readonly forUs: number | null;
      readonly times: number;
      /** When the first repetition began, unless it is this one. */
      readonly firstUs?: number;
    }
);

export class StepIndex {
  private alike: ReadonlyMap<string, readonly StepFact[]> | undefined;
  private readonly byNumber: ReadonlyMap<RecordNumber, PerformedStep>;

  constructor(
    private readonly history: History,
    private readonly performed: PerformedChaos,
  ) {
    this.byNumber = new Map(performed.steps.map((step) => [step.number, step]));
  }

  state(step: StepFact): StatedStep {
    const found = this.find(step);
    const identity = this.identify(step);
    if (found === null) return { kind: 'by_hand', identity, label: step.label, isRepair: false };
    const alike = this.listAlike(step);
    return {
      kind: 'performed',
      identity,
      performed: this.byNumber.get(step.number)!,
      forUs: found.forUs,
      times: alike.length,
      isRepair: isRepair(found.action),
      ...(alike[0] !== step && { firstUs: alike[0]!.timeUs }),
      ...(alike.length > 1 && { repeatedAt: [...new Set(alike.map(({ line }) => line))] }),
    };
  }

  /** True for a step that only builds a backlog for another fault. */
  isStaging(step: StepFact): boolean {
    const found = this.find(step);
    return found !== null && isStaging(found.action);
  }

  private identify(step: StepFact): string {
    return `${step.label} ${this.find(step)?.forUs}`;
  }

  /** The row that drew this step. */
  stateNemesis(step: StepFact): StatedStep {
    const { chaos } = this.performed;
    const row = chaos.find(({ line, action }) => line === step.line && action.verb === 'nemesis');
    if (row === undefined) return this.state(step);
    const { action, line } = row;
    return {
      kind: 'nemesis',
      identity: `nemesis ${line}`,
      action,
      forUs: computeDurationUs(row, chaos),
      isRepair: false,
    };
  }

  /** True if the description of the step says that this outage began. */
  announces(step: StepFact, { node, how, timeUs }: OutageFact): boolean {
    const found = this.find(step);
    if (found === null) return false;
    const { outage, subjects } = describeStep(found.action, null);
    if (outage?.how === how && outage.nodes.includes(node)) return true;
    // If the step names one or two nodes, its text implies the outage of the first. Otherwise the node has to be named.
    const isSubject = subjects.length <= 2 && subjects[0] === node;
    return isSubject && (timeUs === step.timeUs || how === 'stopped');
  }

  hasFaultBefore(timeUs: number): boolean {
    return this.history.steps.all.some((step) => step.timeUs <= timeUs && this.isFault(step));
  }

  private isFault(step: StepFact): boolean {
    const action = this.find(step)?.action;
    return action !== undefined && getVerb(action).kind !== 'harmless' && !isRepair(action);
  }

  /** Each time that the scenario takes this very step, as for a flapping link. */
  private listAlike(step: StepFact): readonly StepFact[] {
    this.alike ??= groupBy(
      this.history.steps.all.filter((each) => !each.isDrawn && this.tookEffect(each)),
      (each) => this.identify(each),
    );
    return step.isDrawn || !this.tookEffect(step) ? [step] : (this.alike.get(this.identify(step)) ?? [step]);
  }

  private tookEffect({ number }: StepFact): boolean {
    return this.byNumber.get(number)?.report.outcome === 'took_effect';
  }

  /** Looks up the action of a step and its duration. Null for a step that was taken by hand. */
  private find(step: StepFact): { readonly action: ChaosAction; readonly forUs: number | null } | null {
    const { chaos, rowsOfSteps, drawnSteps } = this.performed;
    const row = rowsOfSteps.get(step.number);
    if (row !== undefined) return { action: row.action, forUs: computeDurationUs(row, chaos) };
    return drawnSteps.find(({ line, atUs }) => line === step.line && atUs === step.timeUs) ?? null;
  }
}
