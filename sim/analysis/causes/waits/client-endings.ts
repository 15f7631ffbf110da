/** Accounts for each client at the end of a run: it works, it has stopped on purpose, or it has not recovered. */
import { SECOND_US } from '../../../time.ts';
import { consumerDied } from '../../../world/records/applications.ts';
import type { RecordedWaitKind } from '../../../world/records/reasons.ts';
import type { Workload } from '../../../scenario/model.ts';
import { getWorkloadClients } from '../../../scenario/workload-clients.ts';
import { isOriginator, isPublisher, isSubscriber } from '../../../scenario/workload-roles.ts';
import { LONG_WAIT_US } from '../../facts/messages/accounts.ts';
import type { RecordedWait } from '../../facts/cluster/wait-history.ts';
import { listWaitingWorkloads, hasLastingWait, isOutlived } from '../../result/wait-cause.ts';
import { listAncestors } from '../evidence/trace.ts';
import type { ClientEnding } from '../../result/result.ts';
import type { CauseDraft, WaitFacts, WaitCauseDraft } from './facts.ts';
import { buildRecoveryWaits } from './recovery-waits.ts';
import { makeWaitStatement } from './wait-statement.ts';

/** After these, a client makes no further attempt. */
const FINAL_WAITS: ReadonlySet<string> = new Set<RecordedWaitKind>([
  'stopped',
  'no_reconnect',
  'no_reopen',
  'no_resubscribe',
  'abandoned',
]);
const RETRYING_WAITS: ReadonlySet<string> = new Set<RecordedWaitKind>([
  'process_restart',
  'server',
  'reconnect',
  'reopen',
  'silence',
]);

type EndingFacts = Pick<WaitFacts, 'scenario' | 'reasons' | 'endUs' | 'routes'>;

/** A client that has permanently lost its connection, channel or subscription. */
interface DetachedClient {
  readonly name: string;
  readonly sinceUs: number;
}

/** True if the wait cause leaves its clients unable to work when the run ends. */
export function outlastsClients(waitCause: Pick<CauseDraft, 'kind' | 'waits'>): boolean {
  return hasLastingWait(waitCause) && listWaitingWorkloads(waitCause).length > 0 && !isOutlived(waitCause);
}

/** The time at which the scenario has no more work for the clients of a workload. */
function computeDueEndUs(workload: Workload): number {
  const stopUs = workload.stopUs ?? Infinity;
  if (!isPublisher(workload) || workload.messages === null) return stopUs;
  const { startUs, messages, ratePerSecond } = workload;
  return Math.min(stopUs, startUs + (ratePerSecond === null ? 0 : (messages / ratePerSecond) * SECOND_US));
}

/** Lists the clients of a workload that could not send a further message. */
function listBrokenSenders({ name }: Workload, { routes }: EndingFacts): readonly string[] {
  return routes.broken.flatMap(({ sender, stop }) =>
    sender.workload.name === name && stop === 'sender' ? sender.client : [],
  );
}

/**
 * When one of several instances lost its channel, if none has subscribed since; else Infinity. Its waits end with its
 * new connection, even if the broker never answers its request to consume.
 */
function findLostSubscriptionUs(
  workload: Workload,
  waits: readonly RecordedWait[],
  { reasons, endUs }: EndingFacts,
): number {
  const { idleSinceUs } = reasons.history.client(workload.name);
  const isDue = isSubscriber(workload) && computeDueEndUs(workload) >= endUs;
  if (!isDue || workload.count === 1 || idleSinceUs === null) return Infinity;
  return Math.min(
    ...waits.flatMap(({ kind, fromUs }) => (kind !== 'silence' && fromUs >= idleSinceUs ? fromUs : [])),
  );
}

/** Each client has waits of its own, so this also finds one whose work the others of its workload have taken over. */
export function listDetachedClients(workload: Workload, facts: EndingFacts): readonly DetachedClient[] {
  const { reasons, endUs, routes } = facts;
  const closedUs = Math.min(workload.stopUs ?? endUs, endUs);
  const broken = listBrokenSenders(workload, facts);
  return getWorkloadClients(workload).flatMap(({ name }) => {
    const isWorking = isOriginator(workload) ? !broken.includes(name) : routes.returningClients.has(name);
    if (isWorking || reasons.history.waits.isClientFrozen(name, endUs)) return [];
    const waits = reasons.history.waits
      .listOfClient(name)
      .filter(({ kind }) => FINAL_WAITS.has(kind) || RETRYING_WAITS.has(kind))
      .toSorted((a, b) => b.untilUs - a.untilUs);
    const [last] = waits;
    if (last === undefined) return [];
    const isFinal = FINAL_WAITS.has(last.kind);
    if (last.untilUs < (isFinal ? closedUs : endUs)) {
      const lostUs = findLostSubscriptionUs(workload, waits, facts);
      return endUs - lostUs >= LONG_WAIT_US ? { name, sinceUs: lostUs } : [];
    }
    // An attempt that fails leaves a short gap between two waits. One that gets as far as a handler has not failed.
    const hasProcessed = listAncestors([last.record]).some(({ type }) => type === consumerDied);
    const sinceUs = (hasProcessed ? [] : waits).reduce(
      (since, wait) => (since - wait.untilUs < SECOND_US ? Math.min(since, wait.fromUs) : since),
      last.fromUs,
    );
    if (isOriginator(workload)) return { name, sinceUs };
    const isLong = isFinal || endUs - sinceUs >= LONG_WAIT_US;
    return isLong && sinceUs < computeDueEndUs(workload) ? { name, sinceUs } : [];
  });
}

/** Wait causes for the clients that have not recovered, and that no other wait cause accounts for. */
export function findDetachedClients(
  facts: EndingFacts,
  found: readonly CauseDraft[],
): readonly WaitCauseDraft[] {
  const { scenario, reasons, endUs } = facts;
  const reported = new Set(found.filter(outlastsClients).flatMap(listWaitingWorkloads));
  return scenario.workloads.flatMap((workload): readonly WaitCauseDraft[] => {
    if (reported.has(workload.name) || reasons.clients.isStandby(workload.name)) return [];
    const detached = listDetachedClients(workload, facts);
    if (detached.length === 0) return [];
    const sinceUs = detached.map((client) => client.sinceUs);
    const span = { fromUs: sinceUs.reduce((first, each) => Math.min(first, each)), untilUs: endUs };
    const hasConnected = reasons.history.client(workload.name).connections.latest !== undefined;
    return [
      {
        kind: 'long_wait',
        waits: buildRecoveryWaits([workload.name], span, 'cut_short'),
        statement: makeWaitStatement('detached', workload, sinceUs, hasConnected),
        reason: reasons.obstacles.explainOwn(workload, span),
      },
    ];
  });
}

/**
 * Decides how each client ended the run. `stalled` names the workloads whose wait outlasts their clients, but not which
 * clients were affected. Those that cannot send or are detached then count as not recovered, or else the ones for which
 * `hasWaited` is true, or else all.
 */
export function accountForClients(
  facts: EndingFacts,
  stalled: ReadonlySet<string>,
  hasWaited: (client: string) => boolean,
): Readonly<Record<string, ClientEnding>> {
  const entries = facts.scenario.workloads.flatMap((workload) => {
    const names = getWorkloadClients(workload).map(({ name }) => name);
    const suspects = stalled.has(workload.name)
      ? [
          listBrokenSenders(workload, facts),
          listDetachedClients(workload, facts).map(({ name }) => name),
          names.filter(hasWaited),
          names,
        ]
      : [];
    const unrecovered = new Set(suspects.find(({ length }) => length > 0));
    const isDue = workload.startUs < facts.endUs && computeDueEndUs(workload) >= facts.endUs;
    const chooseEnding = (name: string): ClientEnding => {
      if (facts.reasons.history.waits.isClientFrozen(name, facts.endUs)) return 'stopped';
      if (unrecovered.has(name)) return 'not_recovered';
      return isDue ? 'working' : 'stopped';
    };
    return names.map((name) => [name, chooseEnding(name)] as const);
  });
  return Object.fromEntries(entries);
}
