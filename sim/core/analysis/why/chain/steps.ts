/** Describes the steps of `chaos` that have happened, including those that a nemesis drew. */
import { groupBy } from '../../../../model/kernel/get-or-insert.ts';
import { SECOND_US } from '../../../../model/time.ts';
import { formatMoment, formatTimes } from '../../../output/words/phrases.ts';
import type { ChaosAction } from '../../../scenario/chaos/actions.ts';
import { computeDurationUs } from '../../../scenario/chaos/endings.ts';
import { describeStep } from '../../../scenario/chaos/step-text.ts';
import { getVerb } from '../../../scenario/chaos/verbs.ts';
import type { ChaosRow } from '../../../scenario/model.ts';
import type { OutageFact, StepFact } from '../../facts/cluster/fact.ts';
import type { History } from '../../facts/cluster/history.ts';
import type { PerformedChaos } from '../../facts/ended-run.ts';
import { describePerformed } from '../../../output/words/step-outcomes.ts';
import type { PerformedStep } from '../../../scenario/chaos/row-model.ts';
import { isStaging } from '../../../scenario/chaos/clients.ts';

export type { PerformedChaos };

/** True for a step that only ends a fault, such as starting a node. It is never blamed. */
function isRepair(action: ChaosAction): boolean {
  const verb = getVerb(action);
  return (verb.repairs?.(action) ?? []).length > 0 && verb.breaks(action).length === 0;
}

/** The step in the past tense, with its duration: `rabbit1 was frozen for 40 s`. */
function describeRow(row: ChaosRow, chaos: readonly ChaosRow[]): string {
  return describeStep(row.action, computeDurationUs(row, chaos)).past;
}

/** Returns a function from the journal's text for the beginning or end of a step to the text that people see. */
export function createStepWording({ chaos, drawnSteps }: PerformedChaos): (recorded: string) => string {
  const texts = [...chaos, ...drawnSteps].map(({ action, forUs }) => describeStep(action, forUs));
  const shownTexts = new Map(
    texts.flatMap(({ began, ended, shown }) => [
      [began, shown.began],
      [ended, shown.ended],
    ]),
  );
  return (recorded) => shownTexts.get(recorded) ?? recorded;
}

interface StepDescription {
  readonly text: string;
  readonly isRepair: boolean;
  /** The lines of all repetitions, if there are several. */
  readonly repeatedAt?: readonly number[];
}

export class StepDescriber {
  private alike: ReadonlyMap<string, readonly StepFact[]> | undefined;
  private readonly byNumber: ReadonlyMap<number, PerformedStep>;

  constructor(
    private readonly history: History,
    private readonly performed: PerformedChaos,
  ) {
    this.byNumber = new Map(performed.steps.map((step) => [step.number, step]));
  }

  describe(step: StepFact): StepDescription {
    const found = this.find(step);
    if (found === null) return { text: `This step was taken: ${step.label}`, isRepair: false };
    const alike = this.listAlike(step);
    const past = describePerformed(this.byNumber.get(step.number)!, found.forUs);
    if (alike.length < 2) return { text: past, isRepair: isRepair(found.action) };
    // A chain may lead to any of the repetitions.
    const since = alike[0] === step ? '' : `, first at ${formatMoment(alike[0]!.timeUs / SECOND_US)}`;
    return {
      text: `${past}, ${formatTimes(alike.length)}${since}`,
      isRepair: isRepair(found.action),
      repeatedAt: [...new Set(alike.map(({ line }) => line))],
    };
  }

  /** True for a step that only builds a backlog for another fault. */
  isStaging(step: StepFact): boolean {
    const found = this.find(step);
    return found !== null && isStaging(found.action);
  }

  /** Equal for the repetitions of a step. */
  identify(step: StepFact): string {
    return `${step.label} ${this.find(step)?.forUs}`;
  }

  /** The row that drew this step. */
  describeNemesis(step: StepFact): StepDescription {
    const { chaos } = this.performed;
    const row = chaos.find(({ line, action }) => line === step.line && action.verb === 'nemesis');
    return row === undefined ? this.describe(step) : { text: describeRow(row, chaos), isRepair: false };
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

  /** Null for a step that was taken by hand. */
  private find(step: StepFact): { readonly action: ChaosAction; readonly forUs: number | null } | null {
    const { chaos, rowsOfSteps, drawnSteps } = this.performed;
    const row = rowsOfSteps.get(step.number);
    if (row !== undefined) return { action: row.action, forUs: computeDurationUs(row, chaos) };
    return drawnSteps.find(({ line, atUs }) => line === step.line && atUs === step.timeUs) ?? null;
  }
}
