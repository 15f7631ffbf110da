/**
 * Types and helpers for `result.services`, the service graph: which workload sends to which, what each subscriber
 * should have processed, and where damage began. It counts work, so several outputs of a service for one input count
 * once.
 */
import { type JobOutcome, jobOutcomes } from './job-outcomes.ts';
import type { LaneWait } from './lanes.ts';
import type { DamageMeasure } from './substantial.ts';
import type { JobReason } from './work.ts';

/**
 * `diverted`: another workload processed it instead, from a dead-letter or error queue. `queued` work would be
 * processed in a longer run, and `intended` work went unprocessed by design, so these two are not damage.
 */
export type ServiceOutcome = JobOutcome | 'diverted' | 'queued' | 'intended';

/** Damage that began at a node. */
export interface OwnDamage {
  readonly outcome: ServiceOutcome;
  readonly count: number;
  /** `publish` is about the node's outputs, so a service has processed the inputs for these. */
  readonly place: 'queue' | 'handler' | 'publish';
  /** The queue in which the messages ended, or that did not take them; empty if the run shows none. */
  readonly queue: string;
  readonly reason: JobReason;
  /** The kinds of its recorded causes, such as `autoheal`, the most common first. */
  readonly causes: readonly string[];
}

/** Work that never arrived, or that arrived again (`duplicates`). */
export interface InheritedDamage {
  /** What became of it at its origin. */
  readonly outcome: ServiceOutcome;
  readonly count: number;
  /** The name of the node at which it began. */
  readonly origin: string;
}

export type ServiceDamage = OwnDamage | InheritedDamage;

/** A reason why a subscriber may have more unprocessed messages or duplicates than the run has counted. */
export type ServiceDoubt = {
  /** The name of the node at which it began. */
  readonly origin: string;
  /** The most messages that it can concern there. */
  readonly count: number;
} & (
  | {
      readonly kind: 'unsettled_backlog';
      readonly queue: string;
      /** The time that it would still take, at the recent rate. Null if the run has not shown one. */
      readonly seconds: number | null;
      /** The kind of limit that may discard messages before they are processed, if there is one. */
      readonly limit?: 'ttl' | 'length' | 'retention';
      /** True if the queue dead-letters what that limit discards. */
      readonly dead_letters?: true;
    }
  /** Deduplication discarded messages because others, which stand for other work, had the same IDs. */
  | { readonly kind: 'shared_ids' }
  /** It processed several messages with one ID, which may stand for the same work. */
  | { readonly kind: 'repeated_ids' }
  /** A stream reader replayed what its predecessor had processed, and sent it outputs with new IDs. */
  | { readonly kind: 'replayed' }
  /** The routing key of `publisher` seems to be meant for the binding `expected`, which carried nothing. */
  | {
      readonly kind: 'unmatched_key';
      readonly publisher: string;
      readonly key: string;
      readonly expected: string;
      readonly is_unroutable: boolean;
    }
);

/** An edge of the graph. */
export interface ServiceSource {
  /** The name of a node. */
  readonly name: string;
  /** The queues from which the subscriber takes its messages. */
  readonly queues: readonly string[];
  readonly due: number;
  /** True if these are messages that the source gave up on, and not its outputs. */
  readonly is_diverted?: true;
}

/** A publisher, or a subscriber. A service is a subscriber that is also the source of others. */
export interface ServiceNode {
  /** Its workloads, joined by ` + `. */
  readonly name: string;
  readonly kind: 'publisher' | 'subscriber';
  /** Several if they compete for its messages. */
  readonly workloads: readonly string[];
  readonly sources: readonly ServiceSource[];
  /**
   * What it would have had if all before it had worked, or what a publisher meant to send. Instances with queues of
   * their own, and the readers of a stream, each count a message.
   */
  readonly due: number;
  /** How much of that it finished, or a publisher sent without a failure. */
  readonly processed: number;
  /** How much of it the broker confirmed to its publisher. */
  readonly confirmed: number;
  /** The messages that it published or tried to, without retries. */
  readonly published: number;
  /** Its publishes that outlasted `confirm_timeout`, retries included. Absent if a saved result lacks it. */
  readonly confirm_timeouts?: number;
  /** How often its handlers finished any of it, repeats included. */
  readonly completions: number;
  /**
   * The work that it first finished in each bin from time 0. For a publisher: its confirms, replies or else publishes.
   */
  readonly processed_counts: readonly number[];
  /** The worst first. */
  readonly own: readonly OwnDamage[];
  readonly inherited: readonly InheritedDamage[];
  /** Its longest wait. `instances` is how many of them waited, if only some did. */
  readonly wait: (Omit<LaneWait, 'queue'> & { readonly instances?: number }) | null;
  /** A shorter wait that was cut short, if the subscriber's longest `wait` has ended. */
  readonly unfinished_wait?: Omit<LaneWait, 'queue'>;
  /** Its queue, or one upstream, that has held messages since `from` because the last consumer has stopped. */
  readonly deserted?: { readonly queue: string; readonly from: number };
  /**
   * The longest time from when a message was first due until the attempt that succeeded, which began `at` this time.
   */
  readonly lateness: { readonly seconds: number; readonly at: number; readonly substantial: boolean } | null;
  /** True if the run cannot show all that was due to it, so that its shortfall is a lower bound. */
  readonly may_have_missed_more?: true;
  /** True if repeated work cannot be distinguished from new work: behind a handler module, or with such a doubt. */
  readonly may_have_repeated_more?: true;
  /** The doubts about this service and the services upstream, one of each kind. Absent if there are none. */
  readonly doubts?: readonly ServiceDoubt[];
}

export interface ServiceGraphQueue {
  readonly name: string;
  /** The nodes that published to it, retries included, and those that consume it. */
  readonly publishers: readonly string[];
  readonly subscribers: readonly string[];
  /** The queues to which dead-lettering, a shovel or federation moved its messages. */
  readonly moves_to: readonly string[];
  /** Damage to messages that had no subscriber. All other damage belongs to a node. */
  readonly own: readonly OwnDamage[];
}

export interface ServiceGraph {
  readonly bin_seconds: number;
  /** Each comes after its sources, except in a loop. */
  readonly nodes: readonly ServiceNode[];
  /** The queues that got messages. */
  readonly queues: readonly ServiceGraphQueue[];
}

export function isServiceDamage({ outcome }: Pick<ServiceDamage, 'outcome'>): boolean {
  return outcome !== 'queued' && outcome !== 'intended';
}

/** True if messages may be permanently gone, and not merely late or meant for nobody. */
export function mayHideDrops(doubt: ServiceDoubt): boolean {
  if (doubt.kind === 'unsettled_backlog') return doubt.limit !== undefined;
  return doubt.kind === 'unmatched_key' ? doubt.is_unroutable : doubt.kind === 'shared_ids';
}

/** True for a doubt about duplicates only, which leaves the count of unprocessed messages exact. */
export function mayHideDuplicates({ kind }: ServiceDoubt): boolean {
  return kind === 'repeated_ids' || kind === 'replayed';
}

/** Lists the doubts about one workload, or about all. */
export function listDoubts(graph: ServiceGraph | undefined, workload?: string): readonly ServiceDoubt[] {
  const nodes = (graph?.nodes ?? []).filter(
    ({ workloads }) => workload === undefined || workloads.includes(workload),
  );
  return [...new Set(nodes.flatMap(({ doubts = [] }) => doubts))];
}

const WORST_FIRST: readonly ServiceOutcome[] = [...jobOutcomes, 'diverted', 'queued', 'intended'];

/** Negative if `a` is worse. */
export function compareServiceDamage(a: ServiceDamage, b: ServiceDamage): number {
  return WORST_FIRST.indexOf(a.outcome) - WORST_FIRST.indexOf(b.outcome) || b.count - a.count;
}

/** The measure whose threshold decides whether so much damage is substantial. */
export function findOutcomeMeasure(outcome: ServiceOutcome): DamageMeasure {
  if (outcome === 'stuck' || outcome === 'circling') return 'stuck';
  return outcome === 'lost' || outcome === 'duplicates' ? outcome : 'dropped';
}

/** `owner` is the name of a node, or of a queue without a subscriber. */
export function listGraphDamage({
  nodes,
  queues,
}: ServiceGraph): readonly { readonly owner: string; readonly damage: ServiceDamage }[] {
  return [
    ...nodes.flatMap(({ name, own, inherited }) =>
      [...own, ...inherited].map((damage) => ({ owner: name, damage })),
    ),
    ...queues.flatMap(({ name, own }) => own.map((damage) => ({ owner: name, damage }))),
  ];
}

export function sumDamage(damage: readonly ServiceDamage[]): number {
  return damage.reduce((sum, { count }) => sum + count, 0);
}

/** All that is due and not processed, damage or not. */
export function listShortfall({ kind, own, inherited }: ServiceNode): readonly ServiceDamage[] {
  return [...own.filter(({ place }) => kind === 'publisher' || place !== 'publish'), ...inherited].filter(
    ({ outcome }) => outcome !== 'duplicates',
  );
}

export function listUnprocessed(node: ServiceNode): readonly ServiceDamage[] {
  return listShortfall(node).filter(isServiceDamage);
}

export function countUnprocessed(node: ServiceNode): number {
  return sumDamage(listUnprocessed(node));
}

export function listDuplicates({ own, inherited }: ServiceNode): readonly ServiceDamage[] {
  return [...own, ...inherited].filter(({ outcome }) => outcome === 'duplicates');
}

export function countDuplicates(node: ServiceNode): number {
  return sumDamage(listDuplicates(node));
}

export function listSubscribers({ nodes }: ServiceGraph): readonly ServiceNode[] {
  return nodes.filter(({ kind }) => kind === 'subscriber');
}

/** A workload has several nodes if it shares only some of its queues with others. */
export function listWorkloadNodes({ nodes }: ServiceGraph, workload: string): readonly ServiceNode[] {
  return nodes.filter(({ workloads }) => workloads.includes(workload));
}

export function hasInherited({ inherited }: ServiceNode): boolean {
  return inherited.some(isServiceDamage);
}

export function listSourceQueues({ sources }: ServiceNode): readonly string[] {
  return [...new Set(sources.flatMap(({ queues }) => queues))];
}
