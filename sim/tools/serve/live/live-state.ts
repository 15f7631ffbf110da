/** The state of a live cluster, as the server sends it to its page. */
import type { TimelineSketch } from '../../../../reports/sketch/counted-timeline.ts';
import type { Observation, ObservedClientState } from '../../../world/records/observation.ts';

export interface LiveTimelineEntry {
  readonly time_s: number;
  readonly text: string;
  /** True if messages were lost. */
  readonly isLoss: boolean;
  /** True for an event that deletes messages: autoheal restarts a node. */
  readonly deletes: boolean;
}

export interface LiveState {
  readonly name: string;
  /** The version of the nodes: `4.1.8`, or `4.1.8 and 4.2.9` during an upgrade. */
  readonly version: string;
  readonly time_s: number;
  readonly nodes: readonly {
    readonly name: string;
    readonly state: Observation['nodes'][string]['state'];
    readonly partitions: readonly string[];
    readonly version: string;
  }[];
  /** Pairs of nodes whose link is cut now. */
  readonly cuts: readonly (readonly [string, string])[];
  readonly alarms: readonly { readonly node: string; readonly resource: string }[];
  readonly queues: readonly LiveQueue[];
  readonly queues_in_all: number;
  readonly clients: readonly {
    readonly name: string;
    /** `simulated` for the scenario's own clients. */
    readonly node: string;
    /** The node of its connection. For a simulated client, the nodes to which its workload is connected. */
    readonly connected_to: readonly string[];
    readonly user: string;
    readonly state: ObservedClientState;
    /** The queues that the client consumes from. Absent for simulated clients. */
    readonly consumes?: readonly string[];
  }[];
  readonly messages: {
    readonly published: number;
    readonly confirmed: number;
    readonly delivered: number;
    readonly acknowledged: number;
    /** Confirmed messages that no consumer can get any more. */
    readonly lost: number;
    /** Messages that a limit, a TTL, a rejection or a purge ended. */
    readonly dropped: number;
  };
  /** The messages of the brokers to real clients about their connections, channels and consumers, the latest first. */
  readonly told: readonly ClientEvent[];
  /** The steps so far, the latest first. */
  readonly steps: readonly { readonly time_s: number; readonly text: string }[];
  /** The steps and what came of them, the latest first. */
  readonly story: readonly LiveTimelineEntry[];
  /** The last ten minutes. */
  readonly timeline: TimelineSketch;
}

/** A queue as the first running node sees it. */
export interface LiveQueue extends QueueSide {
  readonly name: string;
  readonly type: string;
  /** Only in a split-brain: the queue as each of its leaders sees it. */
  readonly sides?: readonly QueueSide[];
}

export interface QueueSide {
  readonly state: string;
  readonly leader: string | null;
  readonly copies: readonly string[];
  readonly ready: number;
  readonly unacknowledged: number;
}

/** An event that a client has to handle, or its reaction to one. */
export interface ClientEvent {
  readonly time_s: number;
  readonly client: string;
  readonly event:
    | 'connection_opened'
    /** The broker refuses the login, or the virtual host. */
    | 'connection_refused'
    | 'connection_lost'
    | 'channel_closed'
    | 'consumer_started'
    | 'consumer_cancelled';
  /** The queue of the consumer. */
  readonly queue?: string;
  /** The reply code of AMQP. 0: the connection closed without one. */
  readonly code?: number;
  readonly text?: string;
}
