/** The parts of a service's longest wait, as its problem has them. Times are seconds. Types only. */
import type { ChainSetting } from './chain.ts';
import type { LanePeriod } from './lanes.ts';
import type { Unworded } from './unworded.ts';

export interface WaitPart<Text = string> extends LanePeriod {
  /** What ended the part, such as `net_tick_timeout` or `fault_ended`. It is `unknown` if no record shows that. */
  readonly kind: string;
  /** The words that follow its length, such as `until rabbit3 declared rabbit1 down`. */
  readonly text: Text;
  /** True for the downtime of a deployment or a handover. */
  readonly is_planned?: true;
  /** How many pieces in a row the same event ended, such as attempts to connect. Absent for a single one. */
  readonly rounds?: number;
  /** The upstream workload for which the service only waited, if any. */
  readonly behind?: string;
  /** The timer that ended the part, if the scenario can set it. */
  readonly settings: readonly ChainSetting[];
  /** The step of `chaos` that held up the work in this part. */
  readonly fault?: { readonly line: number; readonly time: number };
}

/** What the records say about a wait. */
export interface WaitDivision<Part = WaitPart> {
  /** Consecutive, from the beginning of the wait to its end. */
  readonly parts: readonly Part[];
  /** How much of the wait the records explain. A part can include short pieces that they do not. */
  readonly recorded_seconds: number;
  /** The upstream workload for which the service only waited, if any. */
  readonly behind?: string;
}

/** A service waited several times for the same reason: since when, how often, and for how long in all. */
export interface WaitRecurrence {
  readonly first: number;
  readonly count: number;
  readonly seconds: number;
  /** True if there were too many waits to examine them all. */
  readonly is_lower_bound?: true;
}

export type FoundDivision = WaitDivision<WaitPart<Unworded>>;
