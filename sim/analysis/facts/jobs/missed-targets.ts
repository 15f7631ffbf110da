/**
 * Infers the jobs of subscribers behind a delay queue, shovel or federation link, whose own queue was missing when the
 * message moved on.
 */
import { SECOND_US } from '../../../time.ts';
import { omitCluster } from '../../../world/records/queue-key.ts';
import { isSubscriber } from '../../../scenario/workload-roles.ts';
import type { CopyAccount } from '../messages/accounts.ts';
import type { TracedJob } from './job-state.ts';
import type { Stop, TraceContext } from './lineage.ts';
import { findMessageRoutes } from './message-routes.ts';

/** Infers the jobs of queues that a moved message missed. No record names them if it reached another. */
export function traceMissedTargets(context: TraceContext, stop: Stop): readonly TracedJob[] {
  const { subscribers } = context;
  const { copies, targets, mark } = stop;
  const { copyAccounts } = copies.publisher;
  const usual = findUsualTargets(context, copies, stop.sequence);
  if (usual === undefined || targets.size === 0 || targets.size >= usual.size) return [];
  const served = new Set([...targets].flatMap((target) => subscribers.get(target.queue).workloads));
  return copyAccounts.flatMap((target): readonly TracedJob[] => {
    const { name } = target.queue;
    const { workloads: consumers, isConsumed } = subscribers.get(name);
    const isOwed = usual.has(name) && isConsumed && !consumers.some((each) => served.has(each));
    if (!isOwed || target.flags.get(stop.sequence) !== 0 || subscribers.purposes.collectsUnroutable(name))
      return [];
    const job = {
      queue: name,
      home: name,
      consumers,
      mark,
      successes: 0,
      isPoison: false,
      subscription: null,
    };
    return hasFailed(context, stop, target) ? [{ ...job, state: 'gone', reason: 'unroutable' }] : [];
  });
}

type RouteContext = Pick<TraceContext, 'jobs' | 'roles'>;

/** The queues to which messages with the same routing key and headers have moved on from this one. */
function findUsualTargets(
  context: RouteContext,
  copies: CopyAccount,
  sequence: number,
): ReadonlySet<string> | undefined {
  const routes = findMessageRoutes(context, copies.publisher);
  return routes === null
    ? undefined
    : context.jobs.getCopyJobs(copies).targetsByRoute.get(routes.find(sequence));
}

/**
 * Lists the messages that missed a queue. With several routing keys, they look like messages that were not meant for
 * it.
 */
export function listShortMoves(context: RouteContext, copies: CopyAccount): readonly number[] {
  const byRoute = [...context.jobs.getCopyJobs(copies).targetsByRoute.values()];
  if (byRoute.length < 2 || byRoute.every(({ size }) => size < 2)) return [];
  const sequences: number[] = [];
  for (let sequence = 0; sequence <= copies.publisher.highestPublished; sequence += 1) {
    const { length } = context.jobs.listTargets(copies, sequence);
    if (length > 0 && length < findUsualTargets(context, copies, sequence)!.size) sequences.push(sequence);
  }
  return sequences;
}

/** Queues that were down or missing, and for which nothing tells which of a handler module's messages were meant. */
export function listUntracedTargets({
  jobs,
  roles,
  history,
  subscribers,
  demand,
}: Omit<TraceContext, 'listContinuations'>): readonly string[] {
  const targets = jobs.accounts.publishers.flatMap((publisher) => {
    const { spec } = roles.get(publisher.workload.nameId);
    const hasModule = spec !== null && isSubscriber(spec) && spec.handlerModule !== undefined;
    if (!hasModule || findMessageRoutes({ jobs, roles }, publisher) !== null) return [];
    return publisher.copyAccounts.flatMap(({ queue }) => {
      const usual = [...(jobs.routes.get(queue.name) ?? [])];
      return usual.length > 1 ? usual : [];
    });
  });
  return [...new Set(targets)].filter((queue) => {
    const { deletions, outages, sightLosses } = history.queue(queue);
    const wasDeleted = deletions.some((each) => !demand.endedWith(queue, each, each.timeUs));
    return subscribers.get(queue).isConsumed && (wasDeleted || outages.length + sightLosses.length > 0);
  });
}

function hasFailed(
  { jobs, history, subscribers, demand }: TraceContext,
  { queue, sequence, mark, targets }: Stop,
  target: CopyAccount,
): boolean {
  const targetHistory = history.queue(target.queue.name);
  if (mark?.reason === 'dead_lettered') {
    const deletion = targetHistory.findDeletion(mark.timeUs + SECOND_US);
    if (deletion && !demand.endedWith(targetHistory.name, deletion, Math.max(mark.timeUs, deletion.timeUs)))
      return true;
    return (
      !targetHistory.findDeletionAt(mark.timeUs) &&
      targetHistory.findAbsence(mark.timeUs, SECOND_US) !== undefined
    );
  }
  // Links to different clusters compete for the messages of a queue.
  const isBeside = [...targets].some(
    (each) => getClusterSuffix(each.queue) === getClusterSuffix(targetHistory.name),
  );
  const { hasLink } = subscribers.get(queue);
  if (!hasLink || !isBeside || sequence < jobs.getCopyJobs(target).lowest) return false;
  // The accounts do not keep the time at which a link forwarded a message.
  const publishedUs = jobs.getPublisherJobs(target.publisher).clock.estimateUs(sequence);
  return (
    targetHistory.deletions.some(
      (each) => !demand.endedWith(targetHistory.name, each, Math.max(publishedUs, each.timeUs)),
    ) || targetHistory.outages.some(({ untilUs }) => untilUs >= publishedUs)
  );
}

function getClusterSuffix(queue: string): string {
  return queue.slice(omitCluster(queue).length);
}
