/**
 * The sentences that only the process of a run can write, because they quote its records. They travel with the run, from
 * a worker or from the cache, and `describeRun` builds the answer from them. Types only.
 */
import type { Advice, RunAnswer } from '../../analysis/result/answer.ts';

export type RunOpening = Pick<
  RunAnswer,
  'label' | 'sentence' | 'tone' | 'statements' | 'service_effects' | 'at_end'
>;

export interface Narration {
  /** The sentence for each statement of the diagnosis. */
  readonly texts: readonly string[];
  readonly opening: RunOpening;
  /** What "Why" says besides the chain, whose links reruns can still change. */
  readonly why: {
    /** Comes first, if a shortage is all that went wrong. */
    readonly shortage?: string | undefined;
    /** Empty if the chain or nothing explains the run. */
    readonly withoutChain: string;
    /** For a run without damage, in place of a cause. */
    readonly performedFaults?: string | undefined;
  };
  /** What a note or a shortage advises without any test. */
  readonly advice: Advice | null;
  readonly caveats: readonly string[];
  readonly scope: Pick<RunAnswer, 'assumed' | 'limits' | 'not_covered'>;
}
