/** What the analysis concludes about a wait, as data. `reason-citations.ts` has its hazard and its rule. */
import type { CitedHazard } from '../../../catalog/rules/hazard-id.ts';
import type { ProtocolName } from '../../../world/records/protocols.ts';
import type { QueueTypeName } from '../../../world/records/queue-types.ts';
import type { Workload } from '../../../scenario/model.ts';
import type { RouteFailure } from './missing-route.ts';
import type { QueueWithType } from './wait-ending.ts';
import type { NodeOutage } from '../../result/outage.ts';
import { type Statement, defineStatements } from '../../result/statement.ts';

export type Citation = readonly [hazard: CitedHazard, rule: string];

/** A queue at the beginning of a wait. */
export interface QueueRoles {
  readonly name: string;
  readonly type: QueueTypeName;
  readonly isReplicated: boolean;
  readonly leader: string | undefined;
  readonly replicas: readonly string[];
  /** The waiting node hears from no majority of the replicas. */
  readonly lacksQuorum?: boolean;
  /** An upstream workload on the waiting node. The sentence names it, or the node would seem unrelated. */
  readonly client?: string;
}

/** Where replicas ran that clients could not reach. */
export type MissingPlace = { readonly zone: string } | 'other_side';

/** The protocol of each client that a statement is about. Undefined stands for AMQP 0-9-1. */
type ClientProtocols = readonly (ProtocolName | undefined)[];

type NodeNames = readonly string[];

/** What each kind of statement is about. A `failure` is the error of a boot; undefined while the node still boots. */
export interface ReasonSubjects {
  // Nodes that do not serve.
  hangsInGlobal: [node: string, peer: string];
  paused: [nodes: NodeNames, isPartial: boolean, strategy: string];
  notStarted: [outages: readonly NodeOutage[]];
  noNodeRan: [];
  healing: [nodes: NodeNames];
  tooFewStarted: [nodes: NodeNames, failure: string | undefined];
  unfit: [nodes: NodeNames, failure: string, rule: string];
  forgottenStarts: [node: string, failure: string | undefined, isOnKhepri: boolean];
  peerWasReset: [node: string, peer: string, failure: string];
  emptiedStarts: [node: string];
  /** `later` are the peers that went down after these nodes, and are still down. */
  waitsForTables: [nodes: NodeNames, failure: string | undefined, later: NodeNames];

  // Clusters that stay split.
  ignored: [isHarmful: boolean];
  neverHealed: [];
  healingMissed: [];
  healingIgnored: [node: string, leader: string];
  healingUnanswered: [node: string, leader: string];
  healingGivenUp: [wasAborted: boolean];
  healedInPart: [];
  neverForgotten: [node: string];
  healsForEver: [node: string];
  servesOn: [strategy: string, wasFrozen: boolean];
  foundedCluster: [node: string];

  // Queues that are unavailable.
  noLeader: [queue: string, type: QueueTypeName];
  homeDown: [queue: string];
  lostQuorum: [
    queue: string,
    type: QueueTypeName,
    members: number,
    missing: NodeNames,
    place: MissingPlace | null,
  ];
  recordWithoutProcess: [queue: string];
  lostSight: [nodes: NodeNames, home: string];
  notRejoined: [nodes: NodeNames, home: string];
  deletedOnOneSide: [queue: string];
  appliesNothing: [node: string, queue: string];

  // Publishes that are refused, or never confirmed.
  full: [queue: string];
  refusesPublishes: [node: string, protocols: ClientProtocols];
  registersElsewhere: [publisher: string, protocols: ClientProtocols, awaited: string, queue: string];
  commandLost: [queue: string, protocols: ClientProtocols];
  waitsForOldLeader: [queue: string, client: string, protocols: ClientProtocols];
  confirmsWithheld: [node: string];
  mirrorNeverConfirms: [node: string, queue: string];
  writerMoved: [queue: string];
  deletedWriter: [queue: string];
  resendNeverConfirmed: [queue: string];

  // Consumers that get nothing.
  onOtherSide: [queue: string];
  onForgottenNode: [queue: string, node: string];
  forgottenByStream: [queue: string, node: string];
  targetUnavailable: [client: string, queue: string, closedBy: string | null];
  bindingRemoved: [queue: string, exchange: string];
  unbound: [exchange: string, queue: string];
  routeGone: [route: RouteFailure];
  deletedUnderConsumer: [queue: string, node: string];
  deliveriesLost: [queue: string, node: string, leader: string];
  heldDeliveries: [queue: QueueWithType, host: string];
  delaysOverdue: [node: string, queue: string];
  delaysLost: [node: string, queue: string];
  handoverGap: [queue: string, stopped: string, started: string];
  moved: [clients: readonly string[]];

  // Dead letters. `route` is null if they have a route, and its queue does not take them.
  lettersInCircle: [queue: string, before: string];
  lettersUnwanted: [queue: string, route: RouteFailure | null];
  lettersHeldUp: [queue: string, route: RouteFailure | null];

  // Peers, disks and links.
  cutOff: [node: string, client: string, type: QueueTypeName, queue: QueueRoles | null];
  leaderCutOff: [node: string, peers: NodeNames, queue: QueueRoles, wasSilent: boolean];
  outvoted: [queue: string, former: string];
  apart: [node: string, peer: string, wasSilent: boolean];
  waitedForPeer: [node: string, peer: string, queue: QueueRoles | null, citation: Citation];
  waitedForMetadata: [node: string, peer: string, citation: Citation];
  waitedForOtherCluster: [node: string, peer: string];
  /** `queue` is null for a change of metadata. */
  slowDisk: [nodes: NodeNames, queue: QueueWithType | null];
  linkBlocked: [link: string | null, node: string, destination: string];
}

export type ReasonKind = keyof ReasonSubjects;

export type ReasonStatement<Kinds extends ReasonKind = ReasonKind> = Statement<ReasonSubjects, Kinds>;

export const state = defineStatements<ReasonSubjects>();

export function listProtocols(workloads: readonly Workload[]): ClientProtocols {
  return workloads.map(({ protocol }) => protocol?.name);
}
