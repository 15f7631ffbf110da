/** The kinds of causes that a wait can have, and the rating of a run. Types only. */

/**
 * Kinds of wait causes, from the worst down. The following kinds describe the end of the run. `cluster_down`: no node
 * of a cluster serves. `queue_down`: a queue has no leader or no majority. `cluster_split`: running nodes are
 * partitioned and each side has messages of its own, or a node has founded a cluster of its own. `node_down`: a node
 * that was started, or that paused by itself, does not serve. `not_consumed`: messages wait, and the consumers that
 * want them get none. `left_behind`: messages wait in a cluster that their consumers have
 * left. `partitioned`: like `cluster_split`, but without messages in danger.
 *
 * The other kinds describe waits of clients. `not_published`: publishers could not send some of their messages for a
 * long time, or no longer get confirms. `long_wait`: clients waited for a long time, and were served again.
 */
export type WaitCauseKind =
  | 'cluster_down'
  | 'queue_down'
  | 'cluster_split'
  | 'not_consumed'
  | 'left_behind'
  | 'not_published'
  | 'node_down'
  | 'partitioned'
  | 'long_wait';

/**
 * The rating of an outcome. `bad`: the broker broke a promise, or nobody can use the cluster or a queue anymore.
 * `unsure`: messages are gone, were delivered twice or are in danger, or clients had to wait. `good`: nothing of the
 * kind.
 */
export type Rating = 'bad' | 'unsure' | 'good';
