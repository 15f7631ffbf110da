/** The cause behind a column of the scorecard, as `answer.columns` has it. Types only. */
import type { ChainSetting } from './chain.ts';
import type { ScorecardColumn } from './scorecard-columns.ts';

export interface ExplainedColumn {
  readonly column: ScorecardColumn;
  /** Messages. For `outage` it is seconds, and for `ends` the number of things that are still wrong. */
  readonly count: number;
  /** For `refused`: what became of the messages, such as `never sent`. */
  readonly refusals?: readonly string[];
  /** What accounts for most of the count; null if no record shows it. */
  readonly cause: ColumnCause | null;
}

export interface ColumnCause {
  /** As in a link of a chain, such as `found_autoheal` or `wait_silence`; `rerun` if only its steps are known. */
  readonly kind: string;
  /** Who acted, as in a link. */
  readonly actor: string;
  /** The act that did the damage, as a sentence. */
  readonly text: string;
  /** In seconds. */
  readonly time: number;
  /** How many of the column's messages have this cause; null if the records do not tell them apart. */
  readonly messages: number | null;
  /** The steps of `chaos` that led to it, each with its sentence. */
  readonly faults: readonly { readonly line: number; readonly time: number; readonly text: string }[];
  readonly settings: readonly ChainSetting[];
  /** As in a link. */
  readonly timers?: readonly ChainSetting[];
  /** Empty if none is known. */
  readonly hazard: string;
  readonly rule: string;
  /** True if the chain of "Why" states this cause. */
  readonly in_chain: boolean;
}
