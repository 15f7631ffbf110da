/** Builds the answer of a tool that has only some of the fields. */
import type { ToolAnswer } from '../../analysis/result/answer.ts';

/** The coverage of advice that no run supports. */
export const NOT_TESTED = 'This advice was not tested.';

/** An answer with these fields; the others are empty. */
export function createAnswer(
  fields: Partial<ToolAnswer> & Pick<ToolAnswer, 'label' | 'sentence'>,
): ToolAnswer {
  return { gravity: 'good', why: '', do_this: null, caveats: [], ...fields };
}

/** The sentence of an answer for a place that does not show its label. */
export function getHeading({
  sentence,
  heading = sentence,
}: Pick<ToolAnswer, 'sentence' | 'heading'>): string {
  return heading;
}
