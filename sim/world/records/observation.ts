/**
 * The state of the cluster at one moment, as a person would see it. Expectations (`at`) and the result use it. An
 * observation only reads the state and does not influence the run. Field names are those of the result format.
 */

export type ObservedNodeState = 'running' | 'paused' | 'stopped' | 'down' | 'frozen' | 'booting';
export type ObservedQueueState = 'running' | 'syncing' | 'down' | 'stopped' | 'crashed';
export type ObservedClientState = 'connected' | 'disconnected' | 'blocked' | 'cancelled';

export interface ObservedNode {
  readonly state: ObservedNodeState;
  /** The peers that the node reports as partitioned from it. */
  readonly partitions: readonly string[];
  /** The version of the node at present or at its next start. Absent while all nodes have the scenario's version. */
  readonly version?: string;
}

export interface ObservedClassicQueue {
  readonly type: 'classic';
  readonly state: ObservedQueueState;
  readonly master: string | null;
  /** The nodes of the mirrors, oldest first. */
  readonly mirrors: readonly string[];
  readonly synchronised_mirrors: readonly string[];
  readonly messages_ready: number;
  readonly messages_unacknowledged: number;
}

/** A queue or stream whose members agree by majority. */
interface ObservedGroup {
  readonly state: ObservedQueueState;
  /** The node of the leader or writer according to the queue's record. */
  readonly leader: string | null;
  readonly members: readonly string[];
  /** The nodes on which a member runs. */
  readonly online: readonly string[];
  /** In a stream: all messages, because consumers do not remove messages. */
  readonly messages_ready: number;
  readonly messages_unacknowledged: number;
}

export interface ObservedQuorumQueue extends ObservedGroup {
  readonly type: 'quorum';
  /** The number of returned messages that wait before their next delivery (Q4-29). Absent if there are none. */
  readonly messages_delayed?: number;
  /** Dead letters that the queue keeps until their targets have them (QQ-25). Absent if there are none. */
  readonly messages_dlx?: number;
}

export interface ObservedStream extends ObservedGroup {
  readonly type: 'stream';
}

export type ObservedQueue = ObservedClassicQueue | ObservedQuorumQueue | ObservedStream;

/**
 * The time of an observation, counted from the start of the scenario. `before_drain`: the moment before the clients are
 * closed. Null: the end, after the drain. Clients are then shown as they were before the drain.
 */
export type ObservedMoment = number | 'before_drain' | null;

export interface Observation {
  readonly timeUs: ObservedMoment;
  /** Every node of the scenario, in file order. */
  readonly nodes: Readonly<Record<string, ObservedNode>>;
  /**
   * The members of the cluster according to each node's metadata. Here and below, nodes without a running application
   * are left out.
   */
  readonly members: Readonly<Record<string, readonly string[]>>;
  /** The running nodes according to each node. */
  readonly running: Readonly<Record<string, readonly string[]>>;
  /** The state of each queue, as seen by the first running node in file order that knows the queue. */
  readonly queues: Readonly<Record<string, ObservedQueue>>;
  /** The state of the queues, as seen by each running node. */
  readonly seenBy: Readonly<Record<string, Readonly<Record<string, ObservedQueue>>>>;
  /**
   * The state of the clients by workload. If a workload has several clients, each has an entry `name.1` and so on, and
   * the workload's entry shows the worst state.
   */
  readonly clients: Readonly<Record<string, ObservedClientState>>;
}
