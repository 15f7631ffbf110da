/**
 * The timeline of a run, as `result.lanes` has it. The terminal and the page draw it. Times are seconds. Types only.
 */
import type { JobOutcome } from './job-outcomes.ts';
import type { LongestOutage } from './measured-run.ts';

export interface LanePeriod {
  readonly from: number;
  readonly until: number;
}

/** Steps of `chaos` with one description. A step that is over at once has a period without length. */
export interface FaultLane {
  readonly name: string;
  readonly periods: readonly LanePeriod[];
}

export interface StatePeriod extends LanePeriod {
  /** `frozen`, `no leader`, or the name of the leader's node. Empty for a node that simply runs. */
  readonly state: string;
  readonly is_healthy: boolean;
  /** Marks the period in which autoheal restarts a node. */
  readonly by?: 'autoheal';
}

/** A node, or the leader of a queue. A queue has no period while it does not exist. */
export interface StateLane {
  readonly subject: string;
  readonly periods: readonly StatePeriod[];
}

export interface CountLane {
  readonly total: number;
  /** The messages in each bin from time 0, without the empty bins at the end. */
  readonly counts: readonly number[];
}

/**
 * Each counts a message once, however often it is sent, retried or delivered. `answered` counts the calls that got
 * their reply in time, and `declared` the declarations that got theirs.
 */
export type TrafficMeasure = 'published' | 'confirmed' | 'received' | 'answered' | 'declared';

export interface LaneWait extends LanePeriod, Pick<LongestOutage, 'end'> {
  /** Names the queue if the wait is shared by all its competing consumers, and is not the workload's own. */
  readonly queue?: string;
  /** True if an alarm blocked the client for most of the wait. */
  readonly is_blocked?: true;
}

export interface TrafficLane extends CountLane {
  readonly workload: string;
  readonly measure: TrafficMeasure;
  /** The longest wait of one of its clients; null if none had to wait. */
  readonly wait: LaneWait | null;
  /** The long periods in which all its handlers were at work. Absent if there is none. */
  readonly busy?: readonly LanePeriod[];
}

export interface DamageLane extends CountLane {
  /** `refused` joins the kinds of refusal in a run that has too many for a lane each. */
  readonly outcome: JobOutcome | 'refused' | 'redelivered';
  readonly name: string;
}

export interface RunLanes {
  /** No lane changes after this time. */
  readonly until: number;
  readonly bin_seconds: number;
  readonly faults: readonly FaultLane[];
  /** Only nodes and queues whose state changed. */
  readonly nodes: readonly StateLane[];
  readonly leaders: readonly StateLane[];
  readonly traffic: readonly TrafficLane[];
  readonly damage: readonly DamageLane[];
  /** The subjects without a lane, if any that changed has no room. */
  readonly omitted: { readonly nodes: number; readonly queues: number; readonly workloads: number };
}
