/** What a row of `practices.ts` can say. The search for a fix decides by these columns, and not by a row's name. */

/** The structural changes of `sim/fixes/candidates/recipes.ts`. */
export type RecipeName =
  | 'alternate_exchange'
  | 'at_least_once'
  | 'back_pressure'
  | 'binding'
  | 'consumer'
  | 'dead_letter_queue'
  | 'delay_queues'
  | 'delivery_limit'
  | 'failover'
  | 'nearest_name'
  | 'no_delivery_limit'
  | 'patch_release'
  | 'pause_minority'
  | 'predeclared_queue'
  | 'quorum_queue'
  | 'replicas'
  | 'rolling_deployment'
  | 'second_instance'
  | 'shovel_source'
  | 'subscription'
  | 'three_nodes'
  | 'upgrade'
  | 'upstream_replicas'
  | 'zones';

/** Which of the values that a setting declares: all, those in one direction, or just this one. */
export type WantedValue = 'any' | 'higher' | 'lower' | { readonly is: string | boolean };

/** What a run shows of one problem, whatever its hazard. `sim/fixes/search/signs.ts` reads these. */
export type ProblemSign =
  | 'volume_lost'
  | 'split_brain'
  | 'queue_failed'
  | 'client_stalled'
  | 'silent_peer'
  | 'deliveries_held'
  | 'publish_failed'
  | 'publisher_stalled'
  | 'never_sent'
  | 'work_interrupted'
  | 'prefetch_refused'
  | 'duplicates'
  | 'repeated_outputs';

/**
 * When a practice is tried although no link, outcome or hazard calls for it. `always`: before those that are called
 * for, because any hazard can stem from its lack. `last`: after them. `lacks_durability`: the broker only refuses
 * queues for being transient. `leaves_unacked`: messages are stuck, and a consumer never acknowledges some.
 */
export type PracticeOccasion = 'always' | 'last' | 'lacks_durability' | 'leaves_unacked';

/** Each setting and each recipe is one alternative. A setting gets the first value that its key declares. */
export interface Practice {
  /** A noun phrase. */
  readonly text: string;
  /** By the end of their paths. `max-length` also stands for the argument `x-max-length`. */
  readonly settings?: Readonly<Record<string, WantedValue>>;
  readonly recipes?: readonly RecipeName[];
  /** True if the settings are no alternatives, but only work together. */
  readonly isWhole?: true;
  /** The kinds of the links in "Why" that call for it. */
  readonly causes?: readonly string[];
  /**
   * The outcomes of messages that call for this practice. `waited`: they were processed after a long time. `late`:
   * after a much longer time than any outage lasted. `memory` and `disk`: they filled a node. `mirror_sync`: they
   * filled it while a mirror synchronised.
   */
  readonly outcomes?: readonly string[];
  /** For the standard setup: what else calls for it. */
  readonly signs?: readonly ProblemSign[];
  readonly occasion?: PracticeOccasion;
  /** True for the row with which a hazard says that nothing prevents it. */
  readonly isPlaceholder?: true;

  // A plain practice needs only the columns above. These say what comes with it.
  /** The practices that the same client or queue needs with it, whether or not a run shows that. */
  readonly comesWith?: readonly string[];
  /** True if it only needs those if a node or a link fails. */
  readonly isAloneWithoutFailover?: true;
  /** True if the publisher's confirm timeout has to go, because it would keep this practice from ever acting. */
  readonly replacesConfirmTimeout?: true;
  /** True if it lets larger messages through. The publishers then get confirms, but do not republish. */
  readonly raisesSizeLimit?: true;
  /** True if it gives a message more attempts. Its queue then gets a dead-letter queue for the last one. */
  readonly addsAttempts?: true;

  // What it does.
  /** True if it changes the type of queues, which makes their mirroring pointless. */
  readonly convertsQueues?: true;
  /** The `cluster_partition_handling` that it sets. If a fix leaves the cluster split, each strategy is tried. */
  readonly strategy?: 'pause_minority' | 'autoheal';
  /** True if it adds nodes. It only comes with another practice if nodes fail in a cluster of fewer than three. */
  readonly growsCluster?: true;
  /** True if the queue then outlives its node. Against a wait, that is tried before faster consumers. */
  readonly keepsQueueAvailable?: true;
  /** True if consumers then work a backlog off sooner. That gains nothing while their queue is down. */
  readonly speedsUpConsumers?: true;
  /** True if it adds handlers. That would hide any backlog, so it is tried late. */
  readonly addsCapacity?: true;
  /** True if it adds an instance that takes over. Some fault hits each one, so only the user's run can call for it. */
  readonly addsStandby?: true;
  /** True if it gives a queue a limit. A first limit overrides no choice of the user. */
  readonly addsLimit?: true;
  /** True if it ends the deliveries that always come back, which would fill any amount of room. */
  readonly endsLeak?: true;
  /** True if it shortens planned downtime. Nothing else is advised against that. */
  readonly shortensPlannedWaits?: true;
  /** True if messages still fail, and are only kept or reported. That hides a value which makes them fail. */
  readonly onlyContains?: true;
  /** True if messages can then arrive twice. `change-reasons.ts` has the purpose and other costs of each change. */
  readonly mayRepeat?: true;

  // When it is tried.
  /** True for the first change to clients in the standard setup. Other changes to the broker are listed before it. */
  readonly beginsClientSteps?: true;
  /** True if it removes a cause that other changes, such as a failover, would only work around. */
  readonly comesFirst?: true;
  /** Practices that wait while a cause calls for this one. */
  readonly precedes?: readonly string[];
  /** True if it is only tried where the standard setup does not help. */
  readonly isFallback?: true;
  /** True if it is also tried against lost messages where the standard setup leaves it out. */
  readonly isFallbackAgainstLoss?: true;
  /** True if its lack is a defect wherever "Why" cites it, which other changes would only keep from showing. */
  readonly isEssential?: true;
  /** True if it is advised without a gain in the run, because a race decides how each run ends. */
  readonly needsNoGain?: true;
  /** True if its lack is a known risk when a node or a link fails. Hardening then adds it. */
  readonly preventsKnownRisk?: true;
  /** An answer names the services that its fix leaves without it, even if no run has lost a message there. */
  readonly confirmsOutputs?: true;
  /** True if that risk comes with any other fault too. */
  readonly hardensWithoutFailover?: true;
}
