/** The hash that identifies a run. It covers what happened, so a part of the scenario counts only by its effects. */
import { hashText } from '../kernel/digest.ts';

/** Returns 32 hex digits, which are equal for equal input on every machine. */
export function computeTraceHash(seed: number, journalHash: string): string {
  return hashText(`${seed} ${journalHash}`);
}
