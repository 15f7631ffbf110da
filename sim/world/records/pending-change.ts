/** Something that could still change the outcome of a run if it went on. Types only. */

export interface PendingChange {
  /**
   * - `start`, `publishing`: a client has not started yet, or has not sent its number of messages.
   * - `boot`, `pause`, `autoheal`: a node is booting, is paused although it may see a majority again, or is being
   *   restarted by autoheal.
   * - `rollout`: a rolling update is replacing a pod.
   * - `silence`: a host has neither heard from its peer nor given it up.
   * - `reconnect`: a client has not tried all of its hosts since the cluster last changed.
   * - `synchronisation`: a queue is synchronising its mirrors.
   * - `backlog`, `client_backlog`: a queue or a client holds messages that are still moving.
   * - `timeout`: a queue holds messages that a TTL or a consumer timeout will move.
   * - `delay`: a node holds delayed messages that are not due yet.
   * - `cluster`: nodes or leaders have only just changed.
   */
  readonly kind:
    | 'start'
    | 'publishing'
    | 'boot'
    | 'pause'
    | 'autoheal'
    | 'rollout'
    | 'silence'
    | 'reconnect'
    | 'synchronisation'
    | 'backlog'
    | 'client_backlog'
    | 'timeout'
    | 'delay'
    | 'cluster';
  /** The node, client or queue; empty for the cluster as a whole. */
  readonly subject: string;
}

/** A backlog for which a run went on beyond its planned end. */
export interface LateBacklog {
  readonly queue: string;
  /** For how long it kept shrinking after that end, and how long the run was planned to take. */
  readonly drainedForUs: number;
  readonly plannedUs: number;
}

/** How a run that was still changing came to its end. */
export interface UnsettledEnd {
  /** `settle`: the scenario fixes its end. `cap`: the run had waited as long as it may. */
  readonly ended_by: 'settle' | 'cap';
  readonly pending: readonly PendingChange[];
}

/** The limits that can discard the backlog of a queue or stream. Infinity stands for none. */
export interface BacklogLimits {
  /** Its `message-ttl`, or the `max-age` of a stream that has a segment to delete. */
  readonly ttlUs: number;
  /** The number of messages, of their present size, that it is sure to keep. */
  readonly length: number;
  /** The messages that no consumer has yet. A TTL spares the others, until `consumerTimeoutUs` returns them. */
  readonly ready: number;
  readonly consumerTimeoutUs: number;
  readonly deadLetters: boolean;
}

/** What more time would do for the messages that wait at the end of a run. */
export interface PendingWork {
  /** The queues whose failed messages get further attempts, but not for ever. */
  readonly retryingQueues: ReadonlySet<string>;
  /** The queues that dead-letter their messages after a TTL. */
  readonly delayQueues: ReadonlySet<string>;
  readonly limits: ReadonlyMap<string, BacklogLimits>;
  /** True if a queue or a client holds messages that are moving, or that a timer will move. */
  readonly isMoving: boolean;
  /** True if a publisher never stops, so that some messages are under way whenever the run ends. */
  readonly hasEndlessTraffic: boolean;
}
