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
import { restateMissingBroker } from './no-broker.ts';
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
import { findBrokenRoutes } from './broken-routes.ts';

export type FoundWaitCause = MeasuredWaitCause & WaitCauseFindings;

/** What a wait cause is about, and its reason; null if no record shows the reason. */
export interface WaitCauseFindings {
  readonly statement: WaitStatement;
  /** By client: the reasons of its own wait, in the order in which they held. */
  readonly courses?: ReadonlyMap<string, readonly Reason[]>;
  readonly reason: Reason | null;
  /** True if `statement` already says that nodes ran out of memory or disk space. */
  readonly statesCrash?: boolean;

  /** True if its publishers had finished, and only wait for confirms that never come. */
  readonly isAfterStop?: boolean;
  /** True for a redelivery loop. */
  readonly isLoop?: boolean;
  /** The clients that had no broker, according to `statement`. */
  readonly withoutBroker?: readonly string[];
}

export function toMeasuredWaitCause(found: FoundWaitCause): MeasuredWaitCause {
  const {
    statement: _statement,
    reason: _reason,
    courses: _courses,
    statesCrash: _statesCrash,
    isAfterStop: _isAfterStop,
    isLoop: _isLoop,
    withoutBroker: _withoutBroker,
    ...waitCause
  } = found;
  return waitCause;
}

/** Asks each finder in turn, and leaves out a finding that an earlier one explains. */
export function findWaitCauses(facts: WaitFacts): readonly CauseDraft[] {
  // If a limit ended the run early, nobody has observed its final state.
  const { observation } = facts;
  const clusters = observation === null ? [] : findClusterDisruptions(facts, observation);
  const queues =
    observation === null
      ? []
      : [...findQueueDisruptions(facts, observation), ...findForgottenQueues(facts, observation, clusters)];
  const atEnd = [...clusters, ...queues];
  const keptDeadLetters = observation === null ? [] : findKeptLetters(facts, observation);
  const unservedQueues = findUnservedQueues(facts, atEnd);
  // A redelivery loop is not reported if its queue has since stopped delivering altogether.
  const loops = findSpinningQueues(facts).filter(
    ({ queues = [] }) =>
      !unservedQueues.some((each) => each.queues?.some((queue) => queues.includes(queue)) === true),
  );
  const stalledQueues = [...unservedQueues, ...loops];
  // If a cluster or queue is down, this explains why its consumers are absent.
  const absentConsumers = findAbsentConsumers(facts, stalledQueues).filter(
    ({ queues: consumedQueues = [] }) =>
      !atEnd.some(
        ({ kind, queues: down = [] }) =>
          kind === 'cluster_down' || consumedQueues.some((queue) => down.includes(queue)),
      ),
  );
  const lastingCauses = [
    ...atEnd,
    ...findCrashedNodes(facts, clusters),
    ...stalledQueues,
    ...keptDeadLetters,
    ...findQueuesLeftBehind(facts),
    ...findIdleLinks(facts),
    ...absentConsumers,
  ];
  const waitCauses = addClientWaits(facts, lastingCauses, atEnd);
  // Waits for deliveries are added if none of these causes explains them. They can change what is found for clients,
  // so that step is then repeated.
  const longWaits = addDeliveryWaits(facts, waitCauses);
  const areSame = longWaits.length === facts.longWaits.length;
  return areSame ? waitCauses : addClientWaits({ ...facts, longWaits }, lastingCauses, atEnd);
}

function addClientWaits(
  facts: WaitFacts,
  others: readonly CauseDraft[],
  atEnd: readonly DisruptionDraft[],
): readonly CauseDraft[] {
  const found = [...others, ...findClientWaits(facts, atEnd), ...findBlockedPublishers(facts)];
  const all = [
    ...restateMissingBroker(found, facts),
    ...findOrphanedConsumers(facts, found),
    ...findLockedOutConsumers(facts, found),
    ...findUnboundConsumers(facts, found),
    ...findUnansweredCallers(facts),
  ];
  // A run that a limit has ended reports no client as not recovered, because it may have been about to recover.
  if (facts.observation === null) return all;
  const withDetached = [...all, ...findDetachedClients(facts, all)];
  return [...withDetached, ...findBrokenRoutes(facts, withDetached)];
}
