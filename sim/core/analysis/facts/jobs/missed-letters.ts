/** The jobs of subscribers behind a delay queue, whose own queues a failure had taken away when a message left it. */
import { SECOND_US } from '../../../../model/time.ts';
import type { TracedJob } from './job-state.ts';
import type { Stop, TraceContext } from './lineage.ts';

/** No record names a queue that the exchange left out, as long as the dead letter reached another. */
export function traceMissedLetters(
  { jobs, roles, subscribers, history }: TraceContext,
  { copies, queue, targets, mark }: Stop,
): readonly TracedJob[] {
  const { workload, copyAccounts } = copies.publisher;
  const usual = jobs.routes.get(queue);
  const mayHaveMissed =
    mark?.reason === 'dead_lettered' && targets.size > 0 && targets.size < (usual?.size ?? 0);
  // With several routing keys, a message need not be meant for every queue that others reached.
  if (!mayHaveMissed || roles.get(workload.nameId).routes !== 1) return [];
  const served = new Set([...targets].flatMap((stop) => subscribers.get(stop.queue).workloads));
  return copyAccounts.flatMap(({ queue: { name } }): readonly TracedJob[] => {
    const { workloads: consumers, isConsumed } = subscribers.get(name);
    const isOwed = usual!.has(name) && isConsumed && !consumers.some((each) => served.has(each));
    if (!isOwed || subscribers.purposes.collectsUnroutable(name)) return [];
    const deletion = history.queue(name).findDeletionAt(mark.timeUs);
    const hasFailed = deletion
      ? !history.queues.wasLeft(deletion)
      : history.queue(name).findAbsence(mark.timeUs, SECOND_US) !== undefined;
    const job = {
      queue: name,
      home: name,
      consumers,
      mark,
      successes: 0,
      isPoison: false,
      subscription: null,
    };
    return hasFailed ? [{ ...job, state: 'gone', reason: 'unroutable' }] : [];
  });
}
