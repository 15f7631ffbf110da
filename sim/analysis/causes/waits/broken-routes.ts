/**
 * Gives a cause to each route that is out of service, unless the run's own waits already show it. For example, a
 * restart deletes a binding after the last message: nobody has waited, but the consumer would never get another one.
 */
import { groupBy } from '../../../kernel/get-or-insert.ts';
import type { Workload } from '../../../scenario/model.ts';
import { isCaller } from '../../../scenario/workload-roles.ts';
import { SECOND_US } from '../../../time.ts';
import type { BrokenRoute, RouteFindings } from '../../facts/routes/judge-routes.ts';
import { isEndlessOutage, listWaitingWorkloads } from '../../result/wait-cause.ts';
import { findMissingRoute } from '../evidence/missing-route.ts';
import { state } from '../evidence/reasons/reason-table.ts';
import { createReason, type WaitReason, citeRecord } from '../evidence/wait-reason.ts';
import { outlastsClients } from './client-endings.ts';
import type { CauseDraft, WaitCauseDraft, WaitFacts } from './facts.ts';
import { buildRecoveryWaits } from './recovery-waits.ts';
import { makeWaitStatement } from './wait-statement.ts';
import type { History } from '../../facts/cluster/history.ts';
import { NO_RECORD } from '../../../kernel/record-values.ts';

/** True if a further message of this publisher would not get into its queue, or a further call would get no reply. */
export function isHeldUpForGood(workload: Workload, { broken }: RouteFindings): boolean {
  return broken.some(
    ({ sender, stop }) =>
      sender.workload.name === workload.name && (stop === 'sender' || stop === 'queue' || isCaller(workload)),
  );
}

export function findBrokenRoutes(facts: WaitFacts, found: readonly CauseDraft[]): readonly WaitCauseDraft[] {
  const { routes, scenario, endUs } = facts;
  if (routes.broken.length === 0 || found.some(({ kind }) => kind === 'cluster_down')) return [];
  const reported = new Set(found.filter(outlastsClients).flatMap(listWaitingWorkloads));
  const stalledQueues = new Set(found.filter(isEndlessOutage).flatMap(({ queues = [] }) => queues));
  const listHit = ({ sender, readers }: BrokenRoute): readonly Workload[] => {
    const consumers = scenario.workloads.filter(({ name }) => readers.includes(name));
    return consumers.length > 0 ? consumers : [sender.workload];
  };
  const unreported = routes.broken.filter(
    (route) =>
      route.hasWorked &&
      !isRefusedByDesign(route, facts) &&
      ![route.queue, ...(route.sources ?? [])].some((queue) => stalledQueues.has(queue)) &&
      !listHit(route).some(({ name }) => reported.has(name)),
  );
  return [...groupBy(unreported, (route) => listHit(route)[0]!).values()].map(([first]): WaitCauseDraft => {
    const route = first!;
    const hit = listHit(route);
    const names = hit.map(({ name }) => name);
    const reason = explainBrokenRoute(route, hit, facts);
    const fromUs = Math.max(reason?.timeUs ?? endUs, findLastResumptionUs(route, facts));
    const span = { fromUs: Math.min(fromUs, endUs), untilUs: endUs };
    return {
      kind: 'long_wait',
      statement: makeWaitStatement('outOfService', route),
      reason,
      waits: buildRecoveryWaits(names, span, 'cut_short'),
      queues: route.queue === '' ? [] : [route.queue],
    };
  });
}

/**
 * When the readers of a route last got a message after a wait; 0 if they never did. Messages that were under way can
 * arrive long after the route broke, and the final wait only begins then.
 */
function findLastResumptionUs({ queue, readers }: BrokenRoute, { deliveryWaits }: WaitFacts): number {
  return deliveryWaits
    .filter((wait) => wait.queue === queue && wait.end === 'recovered' && !wait.isLast)
    .filter(({ clients }) => clients.some((name) => readers.includes(name)))
    .reduce((lastUs, { untilUs }) => Math.max(lastUs, untilUs), 0);
}

/** A queue that nacks without any fault has nothing to recover from. Its refusals are the problem. */
function isRefusedByDesign({ stop, queue }: BrokenRoute, { reasons, getCounts }: WaitFacts): boolean {
  return stop === 'queue' && getCounts(queue).nacked > 0 && reasons.history.steps.all.length === 0;
}

function explainBrokenRoute(
  { sender, stop, queue, lost, missed }: BrokenRoute,
  hit: readonly Workload[],
  facts: WaitFacts,
): WaitReason | null {
  const { reasons, endUs } = facts;
  const { history, obstacles, clients } = reasons;
  if (lost !== undefined) {
    const loss = history.records.get(lost.loss) ?? undefined;
    const missing = findMissingRoute(history, { ...lost, keys: [], queue, loss, timeUs: endUs });
    const statement = state('routeGone', { route: missing });
    // A node deletes its transient queues when it boots, so no record of that names the outage before.
    const gone = history.at(lost.loss);
    const outage =
      gone?.kind === 'queue_gone' && history.behind(lost.loss, 'step') === null
        ? history.node(gone.node).outages.all.findLast(({ fromUs }) => fromUs <= lost.timeUs)
        : undefined;
    const moment = { timeUs: lost.timeUs, number: lost.loss };
    return createReason(history, statement, moment, outage ? [outage.number] : []);
  }
  const lastSecond = { fromUs: endUs - SECOND_US, untilUs: endUs, queue, isLasting: true };
  if (stop !== 'readers' || hit.includes(sender.workload))
    return (
      obstacles.explain({ ...lastSecond, workloads: [sender.workload], wants: 'publish' }) ??
      citeAlarm(history, endUs) ??
      (missed === undefined ? null : explainBrokenRoute(missed, hit, facts)) ??
      // A caller that can send its requests still gets no reply if its servers are held up.
      (isCaller(sender.workload)
        ? obstacles.explain({ ...lastSecond, workloads: [sender.workload], wants: 'reply' })
        : null)
    );
  return (
    clients.findAbsence(hit[0]!, endUs)?.reason ??
    obstacles.explain({ ...lastSecond, workloads: hit, wants: 'delivery' })
  );
}

/** A node only blocks a connection when it publishes, so an idle publisher has no record of an alarm. */
function citeAlarm(history: History, endUs: number): WaitReason | null {
  const alarm = history.alarms.all.find(({ fromUs, untilUs }) => fromUs <= endUs && untilUs > endUs);
  const record = history.records.get(alarm?.number ?? NO_RECORD);
  return record && citeRecord(history, record);
}
