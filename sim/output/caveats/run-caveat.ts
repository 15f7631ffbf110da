/** The two kinds of caveat: about the file or this run, which is always shown, and a limit of the model. */
import type { ModelLimit } from '../../analysis/result/answer.ts';

export type RunCaveat = string | ModelLimit;

export function markAsLimits(topic: string, texts: readonly string[]): readonly ModelLimit[] {
  return texts.map((text) => ({ topic, text }));
}

export function getCaveatText(caveat: RunCaveat): string {
  return typeof caveat === 'string' ? caveat : caveat.text;
}
