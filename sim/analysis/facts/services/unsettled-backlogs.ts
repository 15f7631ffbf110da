/**
 * Projects the backlogs that are still changing at the end of a run: how long they would take to drain, and whether a
 * limit reaches them first.
 */
import { SECOND_US } from '../../../time.ts';
import type { BacklogLimits } from '../../../world/records/pending-change.ts';
import { isPublisher } from '../../../scenario/workload-roles.ts';
import { intendsLoss, type WorkEnd } from '../jobs/job-ledger.ts';
import type { UnsettledBacklog } from '../jobs/job-tally.ts';
import type { WorkScenario } from '../jobs/queue-purposes.ts';
import type { SettleContext } from '../jobs/settle-jobs.ts';
import type { OwnDoubt } from './doubts.ts';
import type { Inheritance } from './inheritance.ts';
import { nameNode, type OpenSubscriber } from './open-graph.ts';

/** What the backlogs of the services before a subscriber will still send it, and for how long. */
interface LaterArrivals {
  readonly jobs: number;
  readonly forUs: number;
}

export function listUnsettledBacklogs(
  inheritance: Inheritance,
  scenario: WorkScenario,
  { history }: SettleContext,
  { endUs, pendingWork }: WorkEnd,
): readonly OwnDoubt[] {
  const doubts: OwnDoubt[] = [];
  const finishUs = new Map<OpenSubscriber, number>();
  for (const subscriber of inheritance.order) {
    const later = measureLaterArrivals(subscriber, inheritance, finishUs);
    const groups = subscriber.damage.list().map(({ group }) => group);
    finishUs.set(subscriber, later.forUs);
    const backlogs = [...new Set(groups.flatMap((group) => group.backlog ?? []))];
    for (const backlog of backlogs.toSorted((a, b) => b.jobs - a.jobs)) {
      const { queue, jobs, outPerSecond } = backlog;
      const ownUs = Math.max(later.forUs, backlog.drainUs, measureWorkUs(outPerSecond, jobs + later.jobs));
      finishUs.set(subscriber, Math.max(finishUs.get(subscriber)!, ownUs));
      const backlogGroups = groups.filter((group) => group.backlog === backlog);
      const isStream = history.queue(queue).type === 'stream';
      const expirationUs = isStream
        ? Infinity
        : findExpirationUs(
            scenario,
            backlogGroups.flatMap(({ publishers }) => [...publishers]),
          );
      // A delay queue is meant to let its messages expire.
      const limits = backlogGroups[0]!.subscription === null ? undefined : pendingWork?.limits.get(queue);
      const reached =
        limits &&
        listReachedLimits(
          backlog,
          later,
          { ...limits, ttlUs: Math.min(limits.ttlUs, expirationUs) },
          endUs,
        ).find(
          (limit) =>
            !intendsLoss(scenario, queue, limit === 'ttl' && !isStream ? 'expired' : 'dropped_by_limit'),
        );
      doubts.push([
        subscriber,
        {
          kind: 'unsettled_backlog',
          origin: nameNode(subscriber),
          count: jobs + later.jobs,
          queue,
          seconds: ownUs === Infinity ? null : Math.ceil(ownUs / SECOND_US),
          ...(reached !== undefined && { limit: isStream ? 'retention' : reached }),
          ...(reached !== undefined && limits!.deadLetters && { dead_letters: true }),
        },
      ]);
    }
  }
  return doubts;
}

function measureLaterArrivals(
  subscriber: OpenSubscriber,
  inheritance: Inheritance,
  finishUs: ReadonlyMap<OpenSubscriber, number>,
): LaterArrivals {
  const later = { jobs: 0, forUs: 0 };
  for (const [{ workload }, work] of inheritance.listMissing(subscriber))
    for (const [{ group, unforwarded }, copies] of work) {
      if (group.backlog === undefined) continue;
      later.jobs += unforwarded.count * copies;
      for (const source of inheritance.listSubscribers(workload))
        later.forUs = Math.max(later.forUs, finishUs.get(source) ?? 0);
    }
  return later;
}

/** The shortest `expiration` that these publishers give their messages. */
function findExpirationUs({ workloads }: WorkScenario, publishers: readonly string[]): number {
  const sendingWorkloads = workloads.filter(isPublisher).filter(({ name }) => publishers.includes(name));
  return Math.min(...sendingWorkloads.map(({ expirationUs }) => expirationUs ?? Infinity));
}

/** The run does not keep the age of each waiting message, so the last one is taken to be as old as the first. */
function listReachedLimits(
  { jobs, lowestPerSecond: perSecond, oldestUs }: UnsettledBacklog,
  later: LaterArrivals,
  { ttlUs, length, ready, consumerTimeoutUs }: BacklogLimits,
  endUs: number,
): readonly ('ttl' | 'length')[] {
  const ageUs = endUs - oldestUs;
  const inHand = Math.max(0, jobs - ready);
  const exposed =
    inHand > 0 && ageUs + measureWorkUs(perSecond, inHand) > consumerTimeoutUs ? jobs : jobs - inHand;
  const processed = perSecond === 0 ? 0 : (perSecond * later.forUs) / SECOND_US;
  // The backlog at the moment when the last message from upstream arrives.
  const peak = later.jobs === 0 ? 0 : Math.max(0, exposed + later.jobs - processed);
  const waitUs = Math.max(
    exposed === 0 ? 0 : ageUs + measureWorkUs(perSecond, exposed),
    measureWorkUs(perSecond, peak),
  );
  return [...(waitUs > ttlUs ? (['ttl'] as const) : []), ...(peak > length ? (['length'] as const) : [])];
}

function measureWorkUs(perSecond: number, jobs: number): number {
  return jobs === 0 ? 0 : (jobs * SECOND_US) / perSecond;
}
