/** Declares what stalled, as data. sim/output has the sentences. */
import type { ObservedNodeState } from '../../../world/records/observation.ts';
import type { PodState } from '../../../world/records/pods.ts';
import type { Workload } from '../../../scenario/model.ts';
import type { GapSpan } from '../../facts/messages/gap-meter.ts';
import type { StatedWait } from './long-waits.ts';
import { type Statement, defineStatements } from '../../result/statement.ts';
import type { BrokenRoute } from '../../facts/routes/judge-routes.ts';

/** What kept publishers from making progress: an alarm, nacks, or anything else. */
export type HeldUp = 'blocked' | 'nacked' | 'stalled';

/** The messages that publishers could not send, out of those that they had planned. */
export type UnsentMessages = Pick<StatedWait, 'unsent' | 'planned'>;

/** A period in which no node ran. */
export interface Blackout {
  /** The state of each node in the middle of it. */
  readonly states: ReadonlyMap<string, ObservedNodeState>;
  /** The number of such periods in the run, and the length of the longest. */
  readonly count: number;
  readonly longestUs: number;
}

/** What each kind of statement is about. */
export interface WaitSubjects {
  // Clusters and nodes.
  /** `name` is null if the scenario has only one cluster. */
  clusterDown: [states: ReadonlyMap<string, ObservedNodeState>, name: string | null];
  nodeDown: [nodes: readonly string[], state: ObservedNodeState];
  crashed: [nodes: readonly string[], resource: string, hasRecovered: boolean];
  podsAway: [pods: readonly string[], state: PodState];
  /** The peers that each node reports as partitioned, and the number of messages that only one leader has. */
  split: [partitions: ReadonlyMap<string, readonly string[]>, onOneSide: ReadonlyMap<string, number>];
  restartedForEver: [node: string, peers: readonly string[]];
  stillListed: [node: string, peers: readonly string[]];
  ownCluster: [node: string];

  // Queues.
  /** `nodes` are the nodes whose clients cannot use the queues; empty if no client can. */
  queueDown: [queues: readonly string[], nodes: readonly string[]];
  queuesForgotten: [queues: readonly string[]];
  notConsumed: [consumers: readonly string[], queue: string, messages: number, sinceUs: number];
  heldByFrozen: [queue: string, messages: number];
  stranded: [queue: string, messages: number];
  spinning: [consumers: readonly string[], queue: string, messages: number, behind: number];
  leftBehind: [cluster: string, messages: number];
  idleLink: [link: string, queue: string, messages: number, sinceUs: number];
  keptLetters: [queue: string, count: number];

  // Clients.
  absentConsumer: [consumer: string, queues: readonly string[], sinceUs: number, hasConsumed: boolean];
  /** `sinceUs` has the time at which each client that has not recovered stopped working. */
  detached: [workload: Workload, sinceUs: readonly number[], hasConnected: boolean];
  outOfService: [route: BrokenRoute];
  exited: [consumer: string, span: GapSpan];
  lockedOut: [consumer: string, queues: readonly string[], span: GapSpan];
  unbound: [consumer: string, queue: string];
  orphaned: [consumer: string, queue: string, sinceUs: number];
  unanswered: [caller: string, unanswered: number, calls: number];
  notPublished: [waits: readonly StatedWait[], how: HeldUp];
  neverConfirmed: [waits: readonly StatedWait[]];
  blocked: [publisher: string, fromUs: number, untilUs: number | null];
  waited: [waits: readonly StatedWait[], how: HeldUp];

  // Clients without any broker.
  /** `sinceUs` is null unless all of them had been connected before. */
  neverConnected: [clients: readonly string[], sinceUs: number | null, unsent: UnsentMessages];
  /** `symptom` is what the clients noticed. */
  blackout: [
    blackout: Blackout,
    clients: readonly string[],
    unsent: UnsentMessages | undefined,
    symptom: WaitStatement,
  ];
}

export type WaitStatement<Kinds extends keyof WaitSubjects = keyof WaitSubjects> = Statement<
  WaitSubjects,
  Kinds
>;

export const makeWaitStatement = defineStatements<WaitSubjects>();

/** Adds up the unsent and the planned messages of these waits. Undefined if all were sent. */
export function countUnsentMessages(waits: readonly StatedWait[]): UnsentMessages | undefined {
  const unsent = waits.reduce((sum, wait) => sum + wait.unsent, 0);
  return unsent === 0 ? undefined : { unsent, planned: waits.reduce((sum, wait) => sum + wait.planned, 0) };
}

export function listWorkloadNames(waits: readonly StatedWait[]): readonly string[] {
  return [...new Set(waits.map(({ workload }) => workload.name))];
}
