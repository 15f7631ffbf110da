/** Decides the final state of each job of a run, and builds the service graph in the same pass. */
import type { Scenario, Workload } from '../../../scenario/model.ts';
import { describeRole, isForwarder, isSubscriber, passesIdsOn } from '../../../scenario/workload-roles.ts';
import { classifyGroup } from '../../result/job-outcomes.ts';
import { isServiceDamage, mayHideDrops, type ServiceOutcome } from '../../result/services.ts';
import type { WorkStage } from '../../result/work.ts';
import { groupBy } from '../../../kernel/get-or-insert.ts';
import { listConsumedQueues } from '../jobs/flows.ts';
import type { JobLedger, WorkEnd, WorkMetrics } from '../jobs/job-ledger.ts';
import type { WorkScenario } from '../jobs/queue-purposes.ts';
import type { SettleContext } from '../jobs/settle-jobs.ts';
import { chooseSentMeasure, type Traffic } from '../messages/traffic.ts';
import { Audiences, mayLeadToAnybody } from './audiences.ts';
import type { SettledServices } from './close-graph.ts';
import { inheritDoubts, listSameWorkDoubts } from './doubts.ts';
import { Inheritance } from './inheritance.ts';
import type { OpenDamage, OpenGraph, OpenSubscriber } from './open-graph.ts';
import { ServiceTally } from './service-tally.ts';
import { listUnmatchedKeys } from './unmatched-keys.ts';
import { listUnsettledBacklogs } from './unsettled-backlogs.ts';

export function settleServices(
  ledger: JobLedger,
  end: WorkEnd,
  scenario: WorkScenario,
  traffic: Traffic,
): { readonly work: WorkMetrics; readonly settled: SettledServices } {
  const handlers = scenario.workloads.filter(isSubscriber);
  // A handler module may publish anything, whatever the kind of its workload.
  const services = collectNames(
    handlers.filter((each) => each.handlerModule !== undefined || isForwarder(each)),
  );
  const forwarders = collectNames(
    handlers.filter((each) => each.handlerModule === undefined && isForwarder(each)),
  );
  const keepsIds = scenario.workloads.some(passesIdsOn);
  const {
    metrics,
    observer: tally,
    groups,
  } = ledger.close(end, (context) => new ServiceTally(context, services, keepsIds));
  const { context } = tally;
  const graph = tally.close();
  const routing = context.jobs.accounts.totals();
  const classify = ({ outcome, group }: OpenDamage): ServiceOutcome =>
    outcome ?? (group.isIntended ? 'intended' : (classifyGroup(groups.get(group)!, routing) ?? 'queued'));
  const isDamage = (damage: OpenDamage): boolean => isServiceDamage({ outcome: classify(damage) });

  const audiences = new Audiences(graph, context, scenario);
  for (const name of services) graph.getSender(name);
  for (const sender of graph.senders.values()) audiences.addPlannedEdges(sender);
  addIdleSubscribers(graph, context, scenario);
  const missing = findMissingQueues(context);
  const senders = missing.size === 0 ? [] : [...graph.senders.values()];
  for (const subscriber of [
    ...senders.flatMap((sender) => audiences.listUntraced(sender, services.has(sender.workload), missing)),
    ...metrics.untracedQueues
      .flatMap((queue) => context.inboxes.listOfQueue(queue))
      .map((each) => graph.getOwner(each)),
    ...(hasDamageOnTheWay(graph, context, isDamage) ? graph.subscribers.values() : []),
  ])
    graph.doubtful.add(subscriber);

  const unmatched = scenario.topology === undefined ? [] : listUnmatchedKeys(graph, scenario as Scenario);
  // A subscriber that processed nothing is not marked as doubtful, because nobody would take it for complete.
  for (const [subscriber, doubt] of unmatched)
    if (mayHideDrops(doubt) && subscriber.processed > 0) graph.doubtful.add(subscriber);

  const inheritance = new Inheritance(graph, audiences, { services, forwarders, isDamage });
  const doubts = inheritDoubts(
    [
      ...listSameWorkDoubts(inheritance, keepsIds),
      ...unmatched,
      ...listUnsettledBacklogs(inheritance, scenario, context, end),
    ],
    inheritance,
  );
  const endToEnd = tally.hasOutputs && {
    entered: tally.entered,
    stages: listStages(graph, inheritance.order),
  };
  const written = new Map(scenario.workloads.map((each) => [each.name, each]));
  const findSent = (name: string) => {
    const workloadTraffic = traffic.getWorkload(name);
    return workloadTraffic[chooseSentMeasure(written.get(name), workloadTraffic)];
  };
  return {
    work: endToEnd ? { ...metrics, work: { ...metrics.work, end_to_end: endToEnd } } : metrics,
    settled: { graph, inheritance, doubts, context, groups, classify, processed: ledger.processed, findSent },
  };
}

function collectNames(workloads: readonly Workload[]): ReadonlySet<string> {
  return new Set(workloads.map(({ name }) => name));
}

/** Adds the consumers that got no message to the graph. Workloads that compete for a queue are one subscriber. */
function addIdleSubscribers(graph: OpenGraph, { inboxes }: SettleContext, { workloads }: WorkScenario): void {
  const subscribedWorkloads = new Set([...graph.subscribers.values()].flatMap((each) => each.workloads));
  for (const workload of workloads) {
    if (describeRole(workload).intake === null || subscribedWorkloads.has(workload.name)) continue;
    const workloadInboxes = [...new Set(listConsumedQueues(workload))]
      .flatMap((queue) => inboxes.listOfQueue(queue))
      .filter((inbox) => inbox.workloads.includes(workload.name));
    for (const inbox of workloadInboxes) graph.getOwner(inbox);
    if (workloadInboxes.length === 0) graph.getSubscriber([workload.name]);
  }
}

/** The queues that exchanges left out for a time. A replicated queue without a leader is still routed to. */
function findMissingQueues({ history, demand }: SettleContext): ReadonlySet<string> {
  const missing = history.queues.all.filter(
    ({ name, type, deletions, outages, sightLosses }) =>
      deletions.some((each) => !demand.endedWith(name, each, each.timeUs)) ||
      (type === 'classic' && outages.length + sightLosses.length > 0),
  );
  return new Set([
    ...missing.map(({ name }) => name),
    ...history.removals.unbindings.map(({ queue }) => queue),
  ]);
}

function hasDamageOnTheWay(
  { unowned }: OpenGraph,
  { subscribers }: SettleContext,
  isDamage: (damage: OpenDamage) => boolean,
): boolean {
  return [...unowned].some(
    ([queue, damage]) => mayLeadToAnybody(subscribers.get(queue)) && damage.list().some(isDamage),
  );
}

/** The result's `work.end_to_end.stages`. */
function listStages({ senders }: OpenGraph, order: readonly OpenSubscriber[]): readonly WorkStage[] {
  const edges = [...senders.values()].flatMap(({ workload, edges: own }) =>
    [...own].flatMap(([subscriber, { jobs }]) => (jobs > 0 ? { workload, subscriber } : [])),
  );
  const bySubscriber = groupBy(edges, ({ subscriber }) => subscriber);
  return order
    .filter(({ stage }) => stage.messages > 0)
    .map((subscriber) => {
      const { repeated, ...counts } = subscriber.stage;
      const publishers = bySubscriber.get(subscriber)!.map(({ workload }) => workload);
      return { consumers: subscriber.workloads, publishers, ...counts, ...(repeated > 0 && { repeated }) };
    });
}
