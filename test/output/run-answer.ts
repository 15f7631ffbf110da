import type { RunAnswer } from '../../sim/analysis/result/answer.ts';

/** The answer of a run with these fields; the others are empty. */
export function createRunAnswer(
  fields: Partial<RunAnswer> & Pick<RunAnswer, 'label' | 'sentence'>,
): RunAnswer {
  const empty = { why: '', hazard: '', rule: '', problems: [], faults: [], do_this: null, caveats: [] };
  return { seed: 1, gravity: 'good', statements: [{ text: fields.sentence }], ...empty, ...fields };
}
