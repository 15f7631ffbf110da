/**
 * Finds stalls of a run: clusters, queues, consumers or publishers that stalled, even if no message was lost.
 * Stalls are found in the state at the end and in the waits of clients. `reasons.ts` finds their reasons.
 */
import type { MeasuredWaitCause } from '../../result/stall.ts';
import type { StallDraft, StallFacts, StandstillDraft } from './facts.ts';
import type { Reason } from '../evidence/explanation.ts';
import {
  findAbsentConsumers,
  findLockedOutConsumers,
  findOrphanedConsumers,
  findUnansweredCallers,
  findUnboundConsumers,
} from './starved-clients.ts';
import { findDetachedClients } from './client-endings.ts';
import { stateMissingBroker } from './no-broker.ts';
import { findBlockedPublishers, findClientWaits } from './of-clients.ts';
import { findClusterStalls, findCrashedNodes } from './of-clusters.ts';
import {
  findForgottenQueues,
  findIdleLinks,
  findKeptLetters,
  findQueueStalls,
  findQueuesLeftBehind,
  findSpinningQueues,
  findUnservedQueues,
} from './of-queues.ts';
import { addDeliveryWaits } from './overdue.ts';
import type { StallStatement } from './stall-statement.ts';

export type FoundStall = MeasuredWaitCause & StallFindings;

/** What a stall is about, and its reason; null if no record shows the reason. */
export interface StallFindings {
  readonly statement: StallStatement;
  /** By client: the reasons of its own wait, in the order in which they held. */
  readonly courses?: ReadonlyMap<string, readonly Reason[]>;
  readonly reason: Reason | null;
  /** True if the sentence itself says that nodes ran out of memory or disk space. */
  readonly statesCrash?: boolean;

  /** True if its publishers had finished, and only wait for confirms that never come. */
  readonly isAfterStop?: boolean;
  /** True for a redelivery loop. */
  readonly isLoop?: boolean;
  /** The clients of which the sentence says that they had no broker. */
  readonly withoutBroker?: readonly string[];
}

export function findStalls(facts: StallFacts): readonly StallDraft[] {
  const { observation } = facts;
  const clusters = observation === null ? [] : findClusterStalls(facts, observation);
  const queues =
    observation === null
      ? []
      : [...findQueueStalls(facts, observation), ...findForgottenQueues(facts, observation, clusters)];
  const atEnd = [...clusters, ...queues];
  const letters = observation === null ? [] : findKeptLetters(facts, observation);
  const starving = findUnservedQueues(facts, atEnd);
  // A redelivery loop is not reported if its queue has since stopped delivering altogether.
  const spinning = findSpinningQueues(facts).filter(
    ({ queues = [] }) =>
      !starving.some((each) => each.queues?.some((queue) => queues.includes(queue)) === true),
  );
  const unserved = [...starving, ...spinning];
  // If a cluster or queue is down, this explains why its consumers are absent.
  const absent = findAbsentConsumers(facts, unserved).filter(
    ({ queues: own = [] }) =>
      !atEnd.some(
        ({ kind, queues: down = [] }) => kind === 'cluster_down' || own.some((queue) => down.includes(queue)),
      ),
  );
  const lasting = [
    ...atEnd,
    ...findCrashedNodes(facts, clusters),
    ...unserved,
    ...letters,
    ...findQueuesLeftBehind(facts),
    ...findIdleLinks(facts),
    ...absent,
  ];
  const stalls = addClientStalls(facts, lasting, atEnd);
  // Only the other stalls show which waits of queues are news.
  const longWaits = addDeliveryWaits(facts, stalls);
  const areSame = longWaits.length === facts.longWaits.length;
  return areSame ? stalls : addClientStalls({ ...facts, longWaits }, lasting, atEnd);
}

function addClientStalls(
  facts: StallFacts,
  others: readonly StallDraft[],
  atEnd: readonly StandstillDraft[],
): readonly StallDraft[] {
  const found = [...others, ...findClientWaits(facts, atEnd), ...findBlockedPublishers(facts)];
  const all = [
    ...stateMissingBroker(found, facts),
    ...findOrphanedConsumers(facts, found),
    ...findLockedOutConsumers(facts, found),
    ...findUnboundConsumers(facts, found),
    ...findUnansweredCallers(facts),
  ];
  // A limit ends a run at any moment, so a client may only have been about to recover.
  return [...all, ...(facts.observation === null ? [] : findDetachedClients(facts, all))];
}
