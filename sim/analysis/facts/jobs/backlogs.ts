/** Decides whether the messages that still wait at the end of a run would be processed if it went on. */
import { groupBy } from '../../../kernel/get-or-insert.ts';
import type { Journal } from '../../../kernel/journal.ts';
import { longestTaskBegan } from '../../../world/records/announcements.ts';
import type { PendingWork } from '../../../world/records/pending-change.ts';
import type { Workload } from '../../../scenario/model.ts';
import { computeLongestWorkUs, isOriginator } from '../../../scenario/workload-roles.ts';
import { LONG_WAIT_US } from '../messages/accounts.ts';
import type { JobAccounts, Subscription } from './job-accounts.ts';
import type { OpenGroup, UnsettledBacklog } from './job-tally.ts';
import { SECOND_US } from '../../../time.ts';
import { findLastTurnUs } from '../../../scenario/queries/planned-size.ts';

/** Finds the jobs that wait only for a retry or a delay, which more time would end. */
export function judgeRetries(
  groups: readonly OpenGroup[],
  { retryingQueues, isMoving, hasEndlessTraffic }: PendingWork,
  expiryRoutes: ReadonlyMap<string, ReadonlySet<string>>,
): void {
  /** True if earlier messages have shown how such retries end. */
  const hasPrecedent = ({ queue, poison, consumers, subscription }: OpenGroup): boolean =>
    poison
      ? groups.some((each) => each.poison && each.state !== 'waiting' && each.consumers[0] === consumers[0])
      : subscription !== null || [...expiryRoutes.values()].some((targets) => targets.has(queue));
  for (const group of groups) {
    const isRetrying = group.reason === 'circling' && retryingQueues.has(group.queue);
    if (isRetrying && hasEndlessTraffic && hasPrecedent(group)) group.reason = 'draining';
    else group.isCutOff = (isRetrying || group.reason === 'delayed') && (isMoving || hasEndlessTraffic);
  }
}

export function watchLongestTasks(journal: Journal, { longestTasksUs }: JobAccounts): void {
  journal.on(longestTaskBegan, ({ workload, durationUs }) => {
    const name = journal.text(workload);
    longestTasksUs.set(name, Math.max(durationUs, longestTasksUs.get(name) ?? 0));
  });
}

/**
 * Corrects the reasons of waiting groups, now that the age of their messages is known, and marks the backlogs that
 * have not settled. Returns the time that the slowest draining backlog still needs, in microseconds.
 */
export function judgeBacklogs(
  groups: readonly OpenGroup[],
  workloads: readonly Workload[],
  endUs: number,
  accounts: Pick<JobAccounts, 'measureFlow' | 'expiryRoutes' | 'hasActed' | 'accounts' | 'longestTasksUs'>,
): number {
  const byName = new Map(workloads.map((workload) => [workload.name, workload]));
  const waiting = groups.filter(({ state }) => state === 'waiting');
  const findWorkUs = (workload: Workload): number =>
    Math.max(computeLongestWorkUs(workload), accounts.longestTasksUs.get(workload.name) ?? 0);
  /** The time in which healthy consumers finish at least one message. */
  const findPatienceUs = ({ consumers }: OpenGroup, waitUs: number): number =>
    waitUs + 2 * Math.max(0, ...consumers.flatMap((name) => byName.get(name) ?? []).map(findWorkUs));
  const hasLeft = ({ consumers }: OpenGroup): boolean =>
    consumers.length > 0 && consumers.every((name) => (byName.get(name)?.stopUs ?? Infinity) < endUs);
  const isRecent = (group: OpenGroup, waitUs: number): boolean =>
    endUs - group.oldestUs < findPatienceUs(group, waitUs) && !hasLeft(group);

  /** True if no handler has failed, and the consumers have recently finished and acknowledged redelivered jobs. */
  const isWorkedOff = (group: OpenGroup): boolean => {
    const { queue, consumers, poison, subscription } = group;
    const progressUs = Math.min(subscription?.lastLateSuccessUs ?? -1, subscription?.lastAckUs ?? -1);
    const hasFailed = poison || consumers.some((name) => accounts.hasActed('circling', queue, name));
    return !hasFailed && progressUs >= Math.max(0, endUs - findPatienceUs(group, LONG_WAIT_US));
  };

  for (const group of waiting) {
    const { reason, poison, sources } = group;
    if (sources.lineageBreak?.kind === 'endless_loop') continue;
    if (reason === 'circling' && isWorkedOff(group))
      Object.assign(group, { reason: 'draining', isOnlySlow: true });
    const mayBeLate = reason === 'no_reply' || reason === 'stalled' || (reason === 'circling' && !poison);
    if (mayBeLate && !group.isCutOff && isRecent(group, LONG_WAIT_US)) group.reason = 'draining';
  }

  const isPublishing = (workload: Workload): boolean =>
    isOriginator(workload) &&
    Math.min(workload.stopUs ?? Infinity, workload.messages === null ? Infinity : findLastTurnUs(workload)) >
      endUs;
  // A service goes on for as long as any publisher does, and real clients are not in the scenario.
  const mayGrow = ({ publishers }: OpenGroup): boolean =>
    [...publishers].some((name) => {
      const workload = byName.get(name);
      return workload === undefined || (isOriginator(workload) ? [workload] : workloads).some(isPublishing);
    });
  const wasDelayed = ({ queue }: OpenGroup): boolean =>
    [...accounts.expiryRoutes.values()].some((targets) => targets.has(queue)) ||
    accounts.accounts.queues.some(({ name, hasDelayedMessages }) => hasDelayedMessages && name === queue);
  // The age up to which a backlog is young. It is lower in a short run, where none can be old.
  const youngUs = Math.min(LONG_WAIT_US, Math.max(SECOND_US, endUs / 4));
  let longestUs = 0;
  const queued = waiting.filter(({ reason, subscription }) => reason === 'draining' && subscription !== null);
  for (const [subscription, own] of groupBy(queued, (group) => group.subscription!)) {
    const recentUs = endUs - findPatienceUs(own[0]!, LONG_WAIT_US);
    const rates = {
      outPerSecond: subscription.progress.measureRate(recentUs, endUs),
      lowestPerSecond: subscription.progress.measureLowestRate(recentUs, endUs),
    };
    if (own.every((group) => isRecent(group, youngUs))) {
      // Traffic that goes on always has some messages in flight.
      if (!own.every(mayGrow)) markUnsettled(own, rates);
      continue;
    }
    const inPerSecond = own.some(mayGrow) ? measureArrivals(own, endUs, accounts) : 0;
    const { reason, drainUs } = own.some(hasLeft)
      ? UNATTENDED
      : projectBacklog(own, subscription, recentUs, endUs, inPerSecond);
    for (const group of own) group.reason = reason;
    // Behind a delay queue all messages are old, so they count as in flight if they drain quickly.
    const isInFlight = own.every(mayGrow) && own.every(wasDelayed) && drainUs < youngUs;
    if (reason === 'draining' && !isInFlight) markUnsettled(own, rates, drainUs);
    longestUs = Math.max(longestUs, drainUs);
  }
  const onTheWay = waiting.filter(
    ({ reason, subscription }) => reason === 'draining' && subscription === null,
  );
  for (const group of onTheWay)
    if (!mayGrow(group)) markUnsettled([group], { outPerSecond: 0, lowestPerSecond: 0 });
  return longestUs;
}

function markUnsettled(
  groups: readonly OpenGroup[],
  rates: Pick<UnsettledBacklog, 'outPerSecond' | 'lowestPerSecond'>,
  drainUs = 0,
): void {
  const oldestUs = Math.min(...groups.map((group) => group.oldestUs));
  const backlog = { queue: groups[0]!.queue, jobs: countBacklog(groups), ...rates, drainUs, oldestUs };
  for (const group of groups) group.backlog = backlog;
}

interface Projection {
  readonly reason: 'draining' | 'stalled' | 'unattended' | 'growing';
  readonly drainUs: number;
}

const UNATTENDED: Projection = { reason: 'unattended', drainUs: 0 };
const STALLED: Projection = { reason: 'stalled', drainUs: 0 };

function countBacklog(groups: readonly OpenGroup[]): number {
  return groups.reduce((sum, { jobs }) => sum + jobs, 0);
}

/** The rate per second at which the backlog's messages arrived; 0 if they no longer do. */
function measureArrivals(
  groups: readonly OpenGroup[],
  endUs: number,
  accounts: Pick<JobAccounts, 'measureFlow'>,
): number {
  const oldestUs = Math.min(...groups.map((group) => group.oldestUs));
  const newestUs = Math.max(...groups.map((group) => group.newestUs));
  // What is left of a starting backlog did not arrive during the run.
  const flow = oldestUs === 0 ? accounts.measureFlow(groups[0]!.queue) : null;
  const jobs = flow === null ? countBacklog(groups) : (flow[0] * endUs) / SECOND_US;
  const isArriving = endUs - newestUs <= SECOND_US + (2 * (newestUs - oldestUs)) / jobs;
  return isArriving ? (jobs * SECOND_US) / (endUs - oldestUs) : 0;
}

/** Projects a backlog by comparing the recent rate of processing with the rate of arrivals. */
function projectBacklog(
  groups: readonly OpenGroup[],
  { progress, lastAckUs, lastRedeliveryUs }: Subscription,
  recentUs: number,
  endUs: number,
  inPerSecond: number,
): Projection {
  const outPerSecond = progress.measureRate(recentUs, endUs);
  // A queue that only redelivers and gets no acknowledgement is stalled, even if its handlers work.
  const isRepeating = lastAckUs < recentUs && recentUs < lastRedeliveryUs;
  if (outPerSecond === 0 || isRepeating) return STALLED;
  const jobs = countBacklog(groups);
  if (outPerSecond <= inPerSecond) return { reason: 'growing', drainUs: 0 };
  return { reason: 'draining', drainUs: Math.round((jobs * SECOND_US) / (outPerSecond - inPerSecond)) };
}
