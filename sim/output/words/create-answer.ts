/** Builds answers that have only some of the fields. */
import type { Answer } from '../../analysis/result/answer.ts';

/** The coverage of advice that no run supports. */
export const NOT_TESTED = 'This advice was not tested.';

/** An answer with these fields; the others are empty. */
export function createAnswer(fields: Partial<Answer> & Pick<Answer, 'label' | 'sentence'>): Answer {
  return { gravity: 'good', why: '', hazard: '', rule: '', do_this: null, caveats: [], ...fields };
}

/** The sentence of an answer for a place that does not show its label. */
export function getHeading({ sentence, heading = sentence }: Pick<Answer, 'sentence' | 'heading'>): string {
  return heading;
}
