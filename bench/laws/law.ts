/** A law of answers. It reads data, never sentences, and may run a changed scenario. */
import type { Violation } from '../checker/violation.ts';
import type { AnswerTrial } from './trial.ts';

/** Returns null if there was nothing to check, so that a law which never applies does not pass unnoticed. */
export type AnswerLaw = (trial: AnswerTrial) => readonly Violation[] | null;

/** A law that applies wherever one of its parts does. */
export function joinLaws(...parts: readonly AnswerLaw[]): AnswerLaw {
  return (trial) => {
    const applied = parts.map((part) => part(trial)).filter((violations) => violations !== null);
    return applied.length === 0 ? null : applied.flat();
  };
}
