/** The words for the steps of `chaos` that have happened. */
import type { PerformedChaos } from '../../scenario/run-ending.ts';
import { SECOND_US } from '../../time.ts';
import { formatMoment, formatTimes } from '../../text/phrases.ts';
import { describeStep } from '../../scenario/chaos/step-text.ts';
import { describePerformed } from '../words/step-outcomes.ts';
import type { StatedStep } from '../../analysis/causes/chain/steps.ts';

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

/** The step in the past tense, with its duration: `rabbit1 was frozen for 40 s`. */
export function describeStatedStep(step: StatedStep): string {
  switch (step.kind) {
    case 'by_hand':
      return `This step was taken: ${step.label}`;
    case 'nemesis':
      return describeStep(step.action, step.forUs).past;
    case 'performed': {
      const { performed, forUs, times, firstUs } = step;
      const past = describePerformed(performed, forUs);
      if (times < 2) return past;
      // A chain may lead to any of the repetitions.
      return `${past}, ${formatTimes(times)}${firstUs === undefined ? '' : `, first at ${formatMoment(firstUs / SECOND_US)}`}`;
    }
  }
}
