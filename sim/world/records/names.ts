/** The kinds of names in records, and the journal's numbers for them. The compiler does not take one for another. */
import type { OfKind, TextId } from '../../kernel/record-values.ts';

export type NodeName = OfKind<string, 'node'>;
/** The other node in a record that a node writes. It is not a `NodeName`, so the two cannot change places. */
export type PeerName = OfKind<string, 'peer'>;
export type WorkloadName = OfKind<string, 'workload'>;
/** One instance of a workload: `shop`, or `shop.2` if the workload has several. */
export type ClientName = OfKind<string, 'client'>;
/** A shovel or a federation link. */
export type LinkName = OfKind<string, 'link'>;
export type ProxyName = OfKind<string, 'proxy'>;

export type NodeId = TextId<NodeName>;
export type WorkloadId = TextId<WorkloadName>;
export type ClientId = TextId<ClientName>;
/** The number for a queue's key (`toQueueKey`), which is not always its name. */
export type QueueId = TextId<OfKind<string, 'queue'>>;
