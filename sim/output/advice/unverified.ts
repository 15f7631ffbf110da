/** Words the steps that a search had chosen when it was interrupted. */
import type { Advice } from '../../analysis/result/answer.ts';
import type { Edits } from '../../fixes/edits/edit.ts';
import { formatInstruction } from '../fix-text/instructions.ts';

/** It has no `set`, so that nothing turns it into a patch. */
export function describeUnverified(steps: readonly Edits[]): Advice {
  const instructions = steps.map((edits) => `${formatInstruction(edits)}.`);
  return {
    sentence: instructions.join(' '),
    unverified_steps: instructions,
    gain: '',
    price: 'The search was interrupted, so these steps are not verified, and further ones may be needed.',
    lines: [],
    command: '',
  };
}
