/** Who got what in a run, and what the run left untested in the setup. */
import type { OutageKind } from '../../world/records/cluster.ts';
import type { CoverageGapKind } from '../../scenario/results.ts';

/** The messages that are published to one exchange with one routing key. */
export interface MessageFlowKey {
  /** The virtual host, unless it is the default one. */
  readonly vhost?: string | undefined;
  readonly exchange: string;
  readonly key: string;
}

export interface ReceivedFlow extends MessageFlowKey {
  /** The part of the flow that was routed to the consumer's queues, above 0 and up to 1. */
  readonly share: number;
  readonly queues: readonly string[];
  /** How much of the flow these queues delivered to any consumer. Absent if they delivered all that they got. */
  readonly delivered?: 'none' | 'some' | undefined;
}

export interface ConsumerFlows {
  /** The name of a workload. */
  readonly name: string;
  readonly queues: readonly string[];
  readonly flows: readonly ReceivedFlow[];
  /** The other workloads that compete for its queues. `active`: that one got messages from the queue. */
  readonly competitors: readonly {
    readonly name: string;
    readonly queue: string;
    readonly active: boolean;
  }[];
}

export interface RunFlows {
  readonly published: readonly MessageFlowKey[];
  readonly consumers: readonly ConsumerFlows[];
}

/** A part of the setup that does nothing, or a mistake that a run need not show. */
export interface CoverageGap {
  readonly kind: CoverageGapKind;
  /** How `accept` names it. */
  readonly subject: string;
  /** Its line in the scenario; absent if it has none. */
  readonly line?: number | undefined;
  readonly sentence: string;
}

/** What a fault did to one node or workload. */
export interface FaultEffect {
  readonly subject: string;
  readonly how: OutageKind | 'isolated' | 'crashed';
  readonly fromUs: number;
  /** When the effect ended. Null if it lasts to the end of the run. */
  readonly untilUs: number | null;
  /** After a power failure: the consumed queues that were still unavailable when the node started again. */
  readonly unavailableQueues?: readonly string[];
}

/** How the other clients fared while a zone, a proxy or a killed node was away. */
export interface MeasuredFailover {
  readonly fromUs: number;
  readonly untilUs: number;
  /** The name of the killed node. Absent for a zone or a proxy. */
  readonly node?: string;
  /** The workloads that were away with the zone, or that get all their messages from such workloads. */
  readonly idle: readonly string[];
  /** The workloads that were still waiting when it returned. */
  readonly waiting: readonly string[];
  /** The `waiting` workloads that had no connection. */
  readonly disconnected: readonly string[];
  /** The queues that had no majority or no leader outside the zone by then. `isNeeded`: those clients consume it. */
  readonly queues: readonly {
    readonly name: string;
    readonly replicas: readonly string[];
    readonly isNeeded: boolean;
  }[];
}

export interface SetupCoverage {
  readonly failovers: readonly MeasuredFailover[];
  readonly faultEffects: readonly FaultEffect[];
  /** The nodes that no fault hit. Also empty if the steps do not show which nodes they hit. */
  readonly sparedNodes: readonly string[];
  readonly gaps: readonly CoverageGap[];
}

/** Identifies a flow, as the key of a map. */
export function toFlowId({ vhost, exchange, key }: MessageFlowKey): string {
  return JSON.stringify([vhost, exchange, key]);
}
