/**
 * Types for `result.proof`, which says how much a run really tested. A run without damage means little if no message
 * was processed, or if its fault met no traffic.
 */
import type { ProofGapKind } from '../../scenario/results.ts';

export interface RunProof<Gap = ProofGap> {
  /** Messages that were processed. With fan-out, a message counts once for each subscriber. */
  readonly processed: number;
  /** What the run did not test. Empty if it has tested everything in the scenario. */
  readonly gaps: readonly Gap[];
}

/** Something that the run did not test. Each consumer, row of `chaos` and policy has an entry of its own. */
export interface ProofGap {
  readonly kind: ProofGapKind;
  /** Its line in the scenario; absent if the gap is one of the whole run. */
  readonly line?: number;
  readonly sentence: string;
}
