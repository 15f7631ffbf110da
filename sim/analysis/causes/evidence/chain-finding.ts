/** Declares the conclusions that a causal chain draws from several records, or from the scenario. */
import type { BufferDropReason } from '../../../world/records/messages.ts';
import type { Span } from '../../facts/cluster/spans.ts';
import type { LineageBreak } from '../../facts/jobs/lineage.ts';
import type { RouteFailure } from './missing-route.ts';
import type { QueueWithType } from './queue-with-type.ts';
import { type Statement, defineStatements } from '../../result/statement.ts';

type NameList = readonly string[];

/** What each kind of finding is about. */
export interface ChainFindingSubjects {
  // Publishers.
  bufferDropped: [publisher: string, reason: BufferDropReason];
  confirmWindow: [publisher: string, maxInFlight: number, confirmSeconds: number, ratePerSecond: number];
  republished: [publishers: NameList];
  noConfirmTimeout: [publisher: string];

  // Consumers.
  slowConsumers: [queue: string, consumers: NameList];
  startingBacklog: [queue: string, messages: number, consumers: NameList];
  stoppedConsumers: [consumers: NameList];
  noConsumer: [queue: string];
  testMessage: [queue: string];
  neverAcknowledges: [consumer: string];
  lostPrefetch: [consumers: NameList, queue: string];
  abandonedDeliveries: [consumers: NameList, stream: string];
  skipsRedelivered: [consumer: string, requeues: readonly Span[]];
  failedBatch: [consumer: string];
  incompleteBatch: [consumer: string];
  sharedQueue: [consumers: NameList, queue: string];
  sharedConnection: [service: string];
  repeatedWork: [consumers: NameList];
  unevenLoad: [
    queue: string,
    consumers: { readonly present: number; readonly working: number; readonly idle: number },
    reason: 'single_active' | 'no_prefetch_limit' | null,
  ];
  lineageBreak: [queue: string, consumers: NameList, found: LineageBreak];

  // Connections and calls.
  watchdogDropped: [client: string];
  watchdogReconnected: [client: string, node: string];
  replyRouteLost: [caller: string, isDirect: boolean];
  replyQueueMissing: [caller: string, route: RouteFailure];
  noServer: [queue: string];
  /** Unless `areSlow`, they are overloaded. */
  slowServers: [servers: NameList, areSlow: boolean];

  // Routes. `route` is null if no record shows why it was missing.
  unroutable: [publishers: NameList, route: RouteFailure | null];
  routedWhileDown: [queue: string];
  routedWhileUnbound: [queue: string, exchange: string];
  unboundAfterOutage: [queue: string];
  neverRouted: [queue: string, consumers: NameList];
  routedWhileDeleted: [queue: string, consumers: NameList];
  redeclaredUnbound: [queue: string, consumers: NameList];
  deletedOnArrival: [queue: string];
  linkJumped: [link: string, stream: string, hasResumed: boolean];

  // Queues.
  heldUntilTtl: [queue: string];
  staleLeader: [node: string, leader: string];
  emptyMirror: [node: string, queue: string, hasSyncBegun: boolean, isManualByDefault: boolean];
  lostLeader: [queue: string, node: string];
  lostMirrors: [queue: string, nodes: NameList];
  noPromotion: [queue: string];

  // Partitions.
  elected: [node: string, former: string, queue: QueueWithType];
  promoted: [
    node: string,
    former: string,
    queue: string,
    how: { readonly isSynchronised: boolean; readonly isSplitBrain: boolean; readonly isByTimeout: boolean },
  ];
  evenSplit: [node: string, clusterSize: number];
  bridgedGap: [node: string, peer: string];
  partialPartition: [node: string, peer: string, witness: string];
  /** `strategy` is null if none is in force. */
  undetected: [wasRetransmitted: boolean, strategy: string | null];
}

export type ChainFinding = Statement<ChainFindingSubjects>;

export const conclude = defineStatements<ChainFindingSubjects>();
