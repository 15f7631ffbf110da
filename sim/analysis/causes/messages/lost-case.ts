/**
 * Declares what is known about a lost message: the record of its loss, the records behind that, and the state of its
 * queue and publisher. It also has the conditions (`when`) and moments (`at`) that the `lost-*.ts` tables share.
 */
import { NO_RECORD } from '../../../kernel/record-values.ts';
import { hasFlag } from '../../facts/messages/flags.ts';
import { CopyFlag } from '../../facts/messages/message-flags.ts';
import type { CopyLoss } from '../../../world/records/messages.ts';
import type { CauseRow } from './cause.ts';
import type {
  Fact,
  Leadership,
  DecisionMoment,
  OutageFact,
  QueueGone,
  ReplicaEnded,
} from '../../facts/cluster/fact.ts';
import type { Decision } from '../../facts/messages/decisions.ts';
import type { History } from '../../facts/cluster/history.ts';
import type { QueueHistory } from '../../facts/cluster/queue-history.ts';

export interface LostCase {
  /** For a copy that was never stored: the start of its queue's first outage that was not over at its publish. */
  readonly outageFromUs?: number | undefined;
  /** For a copy whose end has no record: the first deletion of its queue since its publish. */
  readonly nextDeletion?: QueueHistory['deletions'][number] | undefined;
  /** For a copy that never arrived: the outage or the lost peer that it met, which no later deletion explains. */
  readonly separation?: Fact | undefined;
  /** The bits of `IdFlag` that the message has. */
  readonly idFlags: number;
  /** The bits of `CopyFlag` that the copy has; 0 if there is no copy. */
  readonly copyFlags: number;
  /** The decision that last took the message away; null if there is none. */
  readonly decision: Decision | null;
  readonly queue: QueueHistory | null;
  /** A queue for which the publisher still waits at the end of the run; null if there is none. */
  readonly awaited?: QueueHistory | null;
  /** True if clients can use the awaited queue: the publisher waits for an answer that never comes. */
  readonly isAwaitedQueueUp?: boolean;
  /** The decision by which a shovel or federation link last published the message elsewhere; null if none did. */
  readonly forwarded: Decision | null;
  /** Nodes that still hold the copy, where no client can reach it. */
  readonly heldBy: readonly string[];
  /** Clients could read the queue at the end of the run. */
  readonly queueIsReadable: boolean;
  /** The moment since which an alarm blocks the publisher at the end of the run; null if no alarm does. */
  readonly blocked: DecisionMoment | null;
  /** The publisher asks for confirms: the broker has answered at least one of its publishes. */
  readonly hasConfirms: boolean;
  readonly publisher: string;
  readonly history: History;
  readonly endUs: number;
  readonly confirmed: boolean;
  /** The end of the replica that had the copy; null if no record mentions it. */
  readonly replica: ReplicaEnded | null;
  /** The outage of the replica's node in which the replica ended; null if there was none. */
  readonly outage: OutageFact | null;
  /** The leader that went on without the copy; null if there was none. */
  readonly successor: Leadership | null;
}

/** The case as the accounts know it. `findLossCause` adds the records behind the decision. */
export type KnownCase = Omit<LostCase, 'confirmed' | 'replica' | 'outage' | 'successor'>;

export type LossCauseRows = readonly CauseRow<LostCase>[];
export type Test = (message: LostCase) => boolean;

export const endedAs =
  (...kinds: readonly Decision['kind'][]): Test =>
  ({ decision }) =>
    decision !== null && kinds.includes(decision.kind);
export const cites =
  (...rules: readonly string[]): Test =>
  ({ decision }) =>
    decision?.rule !== null && decision !== null && rules.includes(decision.rule);
export const all =
  (...tests: readonly Test[]): Test =>
  (message) =>
    tests.every((test) => test(message));
export const not =
  (test: Test): Test =>
  (message) =>
    !test(message);
export const destroyed = endedAs('destroyed');
export const refused = endedAs('nacked');
export const lostBy =
  (...ways: readonly CopyLoss[]): Test =>
  (message) =>
    destroyed(message) && ways.includes(message.decision!.why as CopyLoss);
export const confirmed: Test = (message) => message.confirmed;
export const autoAcked: Test = (message) =>
  endedAs('delivery_lost')(message) ||
  (endedAs('finished')(message) && hasFlag(message.copyFlags, CopyFlag.autoAck));
export const isDeadLetter: Test = ({ copyFlags }) => hasFlag(copyFlags, CopyFlag.deadLetter);
export const isQuorum: Test = ({ queue }) => queue?.type === 'quorum';
export const wasDeleted: Test = ({ queue, separation }) =>
  queue !== null && queue.deletions.length > 0 && separation === undefined;
/** True if a replica stored the message. */
export const wasStored: Test = ({ copyFlags }) => hasFlag(copyFlags, CopyFlag.stored);
/** True if a channel had routed the message, and no replica stored it. */
export const neverArrived: Test = (message) =>
  !message.confirmed &&
  message.copyFlags !== 0 &&
  !wasStored(message) &&
  ['connection_lost', 'letter_sent'].includes(message.decision?.kind ?? 'connection_lost');
/** True if a publish was refused because a replica had ended in one of these ways. */
export const refusedFor =
  (...ways: readonly string[]): Test =>
  ({ history, decision }) => {
    const fact = history.at(decision?.because);
    return fact?.kind === 'replica_ended' && ways.includes(fact.how);
  };
export const hadNoLeader: Test = ({ queue, decision }) =>
  queue!.outages.some(({ fromUs, untilUs }) => fromUs <= decision!.timeUs && decision!.timeUs < untilUs);
/** The rule that the last record of the message cites, or else `usual`. */
export const citedOr =
  (usual: string) =>
  ({ decision }: LostCase): string =>
    decision?.rule ?? usual;
export const gone = (queue: QueueGone | null): DecisionMoment | null =>
  queue && { timeUs: queue.timeUs, because: queue.number };
/** The moment at which the leader lost the peer without which it had no majority. */
export const atLossOfMajority = (message: LostCase): DecisionMoment =>
  message.history.behind(message.decision?.because, 'lost_peer') ??
  gone(message.queue?.gone ?? null) ??
  (message.queue && message.history.queues.lastMemberLost(message.queue)) ??
  atEnd(message);
/** The moment at which a delivery without acknowledgement was lost, with the very consumer to which it was sent. */
export function atLossOfRecipient({ decision, history }: LostCase): DecisionMoment {
  const { node, consumerNode, timeUs } = decision!;
  // What is sent into a silence that ends the connection between two nodes never reaches the consumer's node.
  const faults = history.waits
    .listFor('host', node, consumerNode)
    .filter(({ fromUs, untilUs }) => fromUs <= timeUs && timeUs < untilUs)
    .map(({ record }) => history.behind(record.number, 'step'));
  const separation = history.peers
    .between(node, { fromUs: timeUs, untilUs: Infinity })
    .find(({ peer, number }) => peer === consumerNode && faults.includes(history.behind(number, 'step')));
  if (separation !== undefined)
    return { timeUs, because: (history.behind(separation.number, 'step') ?? separation).number };
  return history.recipients.findLoss(decision!) ?? decision!;
}
/**
 * The deletion that destroyed a copy: the first one since its end, because replicas end before the deletion is
 * recorded. A replica that was down ends later, so the last deletion is the fallback.
 */
export const findDeletion = ({ queue, decision }: LostCase) =>
  queue!.deletions.find(({ timeUs }) => timeUs >= decision!.timeUs) ?? queue!.deletions.at(-1);
export const atLastDeletion = ({ queue }: LostCase): DecisionMoment => gone(queue!.deletions.at(-1)!)!;
export const atEnd = ({ decision, endUs }: LostCase): DecisionMoment =>
  decision ?? { timeUs: endUs, because: NO_RECORD };
/**
 * The moment at which the publisher's connection ended. If the node of the connection had lost the queue's leader
 * before, this loss is the cause.
 */
export const whileLeaderWasLost = (message: LostCase): DecisionMoment => {
  const { timeUs, node } = message.decision!;
  const leaders = message.queue!.replicas.claimants.at(timeUs).map((span) => span.node);
  const lost = message.history.peers.of(node, timeUs).find(({ peer }) => leaders.includes(peer));
  return lost === undefined ? atEnd(message) : { timeUs, because: lost.number };
};
/** The queue that kept the broker from reading a connection, or else one that is gone for the same reason. */
export const holdingUp = ({ decision, history, endUs, awaited = null }: LostCase): QueueHistory | null => {
  if (decision?.kind !== 'publish_dropped') return null;
  if (decision.target !== '') return history.queue(decision.target);
  const gone = decision.because === NO_RECORD ? null : history.queues.goneThrough(decision.because);
  return gone ?? (decision.timeUs > endUs ? awaited : null);
};
/** True if a channel still waits for a former leader of the queue, although the queue has a leader (QQ-30). */
export const isStuckWithOldLeader = (queue: QueueHistory | null): boolean =>
  queue !== null && queue.leaderAskedOnce !== null && queue.downSinceUs === null;
export const UNFLUSHED = cites('BRK-20', 'BRK-22', 'BRK-23', 'BRK-88', 'C4-5');

/** The node that has, or had, the only replica of a queue; empty if unknown. */
export function findHomeNode({ decision, heldBy, history, queue }: LostCase): string {
  const ended = history.at(decision?.because);
  if (decision?.kind === 'nacked' || decision?.kind === 'letter_sent')
    return ended?.node ?? queue?.leader ?? '';
  return decision?.node ?? heldBy[0] ?? '';
}
