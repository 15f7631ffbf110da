/**
 * Finds the causes of waits: clusters, queues, consumers or publishers that stalled, even if no message was lost.
 * They are found in the state at the end and in the waits of clients. `reasons.ts` finds their reasons.
 */
import type { MeasuredWaitCause } from '../../result/wait-cause.ts';
import type { CauseDraft, WaitFacts, DisruptionDraft } from './facts.ts';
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
import { findClusterDisruptions, findCrashedNodes } from './of-clusters.ts';
import {
  findForgottenQueues,
  findIdleLinks,
  findKeptLetters,
  findQueueDisruptions,
  findQueuesLeftBehind,
  findSpinningQueues,
  findUnservedQueues,
} from './of-queues.ts';
import { addDeliveryWaits } from './overdue.ts';
import type { WaitStatement } from './wait-statement.ts';

export type FoundWaitCause = MeasuredWaitCause & WaitCauseFindings;

/** What a wait cause is about, and its reason; null if no record shows the reason. */
export interface WaitCauseFindings {
  readonly statement: WaitStatement;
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

export function findWaitCauses(facts: WaitFacts): readonly CauseDraft[] {
  const { observation } = facts;
  const clusters = observation === null ? [] : findClusterDisruptions(facts, observation);
  const queues =
    observation === null
      ? []
      : [...findQueueDisruptions(facts, observation), ...findForgottenQueues(facts, observation, clusters)];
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
  const waitCauses = addClientWaits(facts, lasting, atEnd);
  // Only the other wait causes show which waits of queues are news.
  const longWaits = addDeliveryWaits(facts, waitCauses);
  const areSame = longWaits.length === facts.longWaits.length;
  return areSame ? waitCauses : addClientWaits({ ...facts, longWaits }, lasting, atEnd);
}

function addClientWaits(
  facts: WaitFacts,
  others: readonly CauseDraft[],
  atEnd: readonly DisruptionDraft[],
): readonly CauseDraft[] {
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
