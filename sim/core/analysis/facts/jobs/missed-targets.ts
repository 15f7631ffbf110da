/** The jobs of subscribers behind a delay queue or a link, whose own queues a failure had taken away. */
import { SECOND_US } from '../../../../model/time.ts';
import { omitCluster } from '../../../../model/world/records/queue-key.ts';
import type { CopyAccount } from '../messages/accounts.ts';
import type { TracedJob } from './job-state.ts';
import type { Stop, TraceContext } from './lineage.ts';

/** No record names a queue that an exchange left out, as long as the message reached another. */
export function traceMissedTargets(context: TraceContext, stop: Stop): readonly TracedJob[] {
  const { jobs, roles, subscribers } = context;
  const { copies, queue, targets, mark } = stop;
  const { workload, copyAccounts } = copies.publisher;
  const usual = jobs.routes.get(queue);
  if (usual === undefined || targets.size === 0 || targets.size >= usual.size) return [];
  // With several routing keys, a message need not be meant for every queue that others reached.
  if (roles.get(workload.nameId).routes !== 1) return [];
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

function hasFailed(
  { jobs, history, subscribers }: TraceContext,
  { queue, sequence, mark, targets }: Stop,
  target: CopyAccount,
): boolean {
  const own = history.queue(target.queue.name);
  if (mark?.reason === 'dead_lettered') {
    const deletion = own.findDeletionAt(mark.timeUs);
    return deletion
      ? !history.queues.wasLeft(deletion)
      : own.findAbsence(mark.timeUs, SECOND_US) !== undefined;
  }
  // Links to different clusters compete for the messages of a queue.
  const isBeside = [...targets].some((each) => getClusterSuffix(each.queue) === getClusterSuffix(own.name));
  const { hasLink } = subscribers.get(queue);
  if (!hasLink || !isBeside || sequence < jobs.getCopyJobs(target).lowest) return false;
  // The accounts do not keep the time at which a link forwarded a message.
  const publishedUs = jobs.getPublisherJobs(target.publisher).clock.estimateUs(sequence);
  return (
    own.deletions.some((each) => !history.queues.wasLeft(each)) ||
    own.outages.some(({ untilUs }) => untilUs >= publishedUs)
  );
}

function getClusterSuffix(queue: string): string {
  return queue.slice(omitCluster(queue).length);
}
