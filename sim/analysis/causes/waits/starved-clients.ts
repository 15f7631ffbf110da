/**
 * Finds clients that receive nothing, even if no backlog shows it: consumers that are not subscribed at the end, whose
 * queue was deleted, that the broker refused, or whose binding matches nothing, and RPC clients that get no reply.
 */
import { groupBy } from '../../../kernel/get-or-insert.ts';
import { DEFAULT_VHOST, formatDisplayName } from '../../../world/records/resource-name.ts';
import type { Workload } from '../../../scenario/model.ts';
import { getWorkloadQueues, listClientSpecs } from '../../../scenario/workload-clients.ts';
import { isCaller, isPoller, isSubscriber } from '../../../scenario/workload-roles.ts';
import { LONG_WAIT_US } from '../../facts/messages/accounts.ts';
import type { UnansweredCalls } from '../../facts/messages/applications.ts';
import { listWaitingWorkloads } from '../../result/wait-cause.ts';
import { listDetachedClients } from './client-endings.ts';
import type { ClientWait } from '../../result/wait.ts';
import { pickLongest } from '../../result/waits.ts';
import { clientExited } from '../../../world/records/applications.ts';
import { channelClosed } from '../../../world/records/cluster.ts';
import type { CauseDraft, WaitFacts, WaitCauseDraft } from './facts.ts';
import type { WaitReason } from '../evidence/wait-reason.ts';
import { buildRecoveryWaits } from './recovery-waits.ts';
import { makeWaitStatement } from './wait-statement.ts';
import { listClientNames } from '../../facts/messages/availability.ts';

/** A consumer that has never consumed, or whose queue was deleted, is reported after waiting this long. */
const FIRST_WAIT_US = 3_000_000;

type ConsumingWorkload = Extract<Workload, { readonly kind: 'consume' | 'service' }>;

function listConsumers({ scenario }: WaitFacts): readonly ConsumingWorkload[] {
  return scenario.workloads.filter(isSubscriber);
}

function formatQueue({ queue, vhost = DEFAULT_VHOST }: Pick<ConsumingWorkload, 'queue' | 'vhost'>): string {
  return formatDisplayName(vhost, queue);
}

/** Lists the queue of each client of a workload. They differ if the clients are numbered, as `shop.1` and `shop.2`. */
function listOwnQueues(workload: ConsumingWorkload): readonly string[] {
  return (listClientSpecs(workload) as readonly ConsumingWorkload[]).map(formatQueue);
}

function collectWaitingWorkloads(found: readonly CauseDraft[]): ReadonlySet<string> {
  return new Set(found.flatMap(listWaitingWorkloads));
}

function listConsumersDueAtEnd({ scenario: { workloads }, endUs }: Pick<WaitFacts, 'scenario' | 'endUs'>) {
  return [...workloads.filter(isSubscriber), ...workloads.filter(isPoller)].filter(
    ({ startUs, stopUs }) => startUs < endUs && (stopUs ?? endUs) >= endUs,
  );
}

/** Since when each consumer that is absent at the end has been so, however briefly. */
export function listAbsences(
  facts: Pick<WaitFacts, 'scenario' | 'endUs' | 'reasons'>,
): readonly ClientWait[] {
  const { endUs } = facts;
  const { clients, history } = facts.reasons;
  return listConsumersDueAtEnd(facts).flatMap((workload): readonly ClientWait[] => {
    const absence = history.client(workload.name).consumes ? null : clients.findAbsence(workload, endUs);
    if (absence === null) return [];
    const span = { fromUs: absence.fromUs, untilUs: endUs };
    return [{ clients: [workload.name], awaited: 'subscription', ...span, end: 'cut_short', isIdle: true }];
  });
}

/** Workloads that should consume at the end of the run, and do not succeed. */
export function findAbsentConsumers(
  facts: WaitFacts,
  unserved: readonly CauseDraft[],
): readonly WaitCauseDraft[] {
  const { endUs } = facts;
  const { clients, history } = facts.reasons;
  const consumers = listConsumersDueAtEnd(facts);
  // The history of a workload has the latest event of any of its clients, which says nothing about the others.
  const isConsuming = (workload: Workload): boolean =>
    history.client(workload.name).consumes || isPartlyDetached(workload, facts);
  const consumed = new Set(consumers.filter(isConsuming).map(formatQueue));
  const reported = collectWaitingWorkloads(unserved);
  return consumers.flatMap((workload): readonly WaitCauseDraft[] => {
    const { name } = workload;
    // Each consumer of a stream reads all messages, so none stands in for another.
    const isCovered =
      consumed.has(formatQueue(workload)) && history.queue(formatQueue(workload)).type !== 'stream';
    if (reported.has(workload.name) || isConsuming(workload) || (isCovered && clients.isStandby(name)))
      return [];
    if (listClientNames(workload).some((client) => facts.routes.returningClients.has(client))) return [];
    const absence = clients.findAbsence(workload, endUs);
    const { hasConsumed } = history.client(name);
    const leastUs = hasConsumed ? LONG_WAIT_US : FIRST_WAIT_US;
    if (absence === null || endUs - absence.fromUs < leastUs) return [];
    const queues = getWorkloadQueues(workload);
    const statement = makeWaitStatement('absentConsumer', name, queues, absence.fromUs, hasConsumed);
    const { fromUs, reason } = absence;
    const span = { fromUs, untilUs: endUs };
    // While other consumers take the messages, only this client suffers.
    const waits = isCovered
      ? buildRecoveryWaits([name], span, 'cut_short')
      : buildRecoveryWaits([name], span, 'never', queues);
    return [{ kind: isCovered ? 'long_wait' : 'not_consumed', waits, statement, reason, queues }];
  });
}

/** True if some clients of the workload have stopped working for good, but not all. */
function isPartlyDetached(workload: Workload, facts: WaitFacts): boolean {
  const { length } = listDetachedClients(workload, facts);
  return length > 0 && length < workload.count;
}

/** Consumers that take themselves for subscribed to a queue that the cluster has deleted. */
export function findOrphanedConsumers(
  facts: WaitFacts,
  found: readonly CauseDraft[],
): readonly WaitCauseDraft[] {
  const { observation, endUs } = facts;
  const { clients, history } = facts.reasons;
  const reported = collectWaitingWorkloads(found);
  return listConsumers(facts).flatMap((workload): readonly WaitCauseDraft[] => {
    const { name, stopUs } = workload;
    const isWaiting = (stopUs ?? endUs) >= endUs && history.client(name).consumes;
    if (!isWaiting || observation === null || reported.has(workload.name)) return [];
    const queues = listOwnQueues(workload).filter((queue) => !(queue in observation.queues));
    const reason = queues[0] === undefined ? null : clients.explainDeletion(queues[0], endUs);
    if (reason === null || endUs - reason.timeUs < FIRST_WAIT_US) return [];
    const statement = makeWaitStatement('orphaned', name, queues[0]!, reason.timeUs);
    const waits = buildRecoveryWaits([name], { fromUs: reason.timeUs, untilUs: endUs }, 'never', queues);
    return [{ kind: 'not_consumed', waits, statement, reason, queues }];
  });
}

/** Consumers that the broker refused for a long time and let in later, while nobody else read their queue. */
export function findLockedOutConsumers(
  facts: WaitFacts,
  found: readonly CauseDraft[],
): readonly WaitCauseDraft[] {
  const consumers = listConsumers(facts);
  const { clients, history } = facts.reasons;
  const reported = collectWaitingWorkloads(found);
  return consumers.flatMap((workload): readonly WaitCauseDraft[] => {
    const { span, reason } = clients.findLockout(workload) ?? {};
    if (span === undefined || reason === undefined || span.untilUs - span.fromUs < LONG_WAIT_US) return [];
    const queue = formatQueue(workload);
    const isShared = consumers.some((other) => other !== workload && formatQueue(other) === queue);
    if (reported.has(workload.name) || (isShared && history.queue(queue).type !== 'stream')) return [];
    const { name } = workload;
    const queues = getWorkloadQueues(workload);
    const statement = hasExited(reason)
      ? makeWaitStatement('exited', name, span)
      : makeWaitStatement('lockedOut', name, queues, span);
    return [
      {
        kind: 'long_wait',
        waits: buildRecoveryWaits([name], span, 'recovered', queues),
        statement,
        reason,
        queues,
      },
    ];
  });
}

/** Consumers of a queue that got no message, while the exchange to which it is bound found no queue for some. */
export function findUnboundConsumers(
  facts: WaitFacts,
  found: readonly CauseDraft[],
): readonly WaitCauseDraft[] {
  const { scenario, unroutable, hasRouted, getCounts, endUs } = facts;
  // If no message at all was routed, the outcome of the run says so.
  if (!hasRouted || unroutable.length === 0) return [];
  const reported = collectWaitingWorkloads(found);
  return listConsumers(facts).flatMap((workload): readonly WaitCauseDraft[] => {
    const { name, startUs } = workload;
    const queues = listOwnQueues(workload);
    const queue = queues[0]!;
    if (startUs >= endUs || queues.some((each) => getCounts(each).published > 0) || reported.has(name))
      return [];
    const exchanges = listBoundExchanges(workload, scenario);
    const missed = unroutable.filter(({ exchange }) => exchanges.includes(exchange));
    if (missed.length === 0) return [];
    return [
      {
        kind: 'not_consumed',
        statement: makeWaitStatement('unbound', name, queue),
        reason: facts.reasons.clients.explainUnroutable(missed[0]!.exchange, queue, startUs),
        waits: buildRecoveryWaits([name], { fromUs: startUs, untilUs: endUs }, 'never', [queue]),
        queues: [queue],
      },
    ];
  });
}

/** The exchanges to which the scenario or the consumer itself binds the consumer's queue. */
function listBoundExchanges(
  workload: ConsumingWorkload,
  { topology }: WaitFacts['scenario'],
): readonly string[] {
  const { queue, vhost = DEFAULT_VHOST } = workload;
  const declared = (topology?.bindings ?? []).filter(
    (each) => each.vhost === vhost && each.destinationType === 'queue' && each.destination === queue,
  );
  return [
    ...declared.map(({ source }) => source),
    ...(workload.bind ?? []).map(({ exchange }) => exchange),
  ].map((exchange) => formatDisplayName(vhost, exchange));
}

/** One wait for each series of calls that timed out. */
export function listReplyWaits(caller: Workload, unanswered: UnansweredCalls | null): readonly ClientWait[] {
  if (!isCaller(caller) || unanswered === null) return [];
  return unanswered.series.map(({ firstUs, lastUs }) => ({
    clients: [caller.name],
    awaited: 'reply',
    fromUs: Math.max(0, firstUs - (caller.timeoutUs ?? 0)),
    untilUs: lastUs,
    end: 'recovered',
  }));
}

/** Explains the longest wait of each RPC client whose calls timed out. */
export function findUnansweredCallers(facts: WaitFacts): readonly WaitCauseDraft[] {
  const { scenario, unansweredCalls, replyWaits, reasons } = facts;
  const byCaller = groupBy(replyWaits, ({ clients }) => clients[0]);
  return scenario.workloads.filter(isCaller).flatMap((workload): readonly WaitCauseDraft[] => {
    const { name, queue, vhost = DEFAULT_VHOST } = workload;
    const wait = pickLongest(byCaller.get(name) ?? []);
    if (wait === undefined) return [];
    const { timedOut, calls } = unansweredCalls(workload)!;
    const reason = reasons.obstacles.explain({
      fromUs: wait.fromUs,
      untilUs: wait.untilUs,
      workloads: [workload],
      queue: formatDisplayName(vhost, queue),
      wants: 'reply',
      isLasting: false,
    });
    return [
      {
        kind: 'long_wait',
        waits: [wait],
        statement: makeWaitStatement('unanswered', name, timedOut, calls),
        reason,
      },
    ];
  });
}

/** True if the client's process exited because its channel was closed. */
function hasExited({ record }: WaitReason): boolean {
  const [cause] = record?.causes ?? [];
  return cause?.type === clientExited && cause.causes[0]?.type === channelClosed;
}
