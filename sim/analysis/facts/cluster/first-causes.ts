/**
 * Links records to earlier causes that the broker no longer knows. A record only names its trigger, such as a
 * restart, but may do damage only because of an earlier event, such as a partition.
 */
import type { Journal } from '../../../kernel/journal.ts';
import { NO_RECORD, type RecordNumber } from '../../../kernel/record-values.ts';
import * as records from '../../../world/records/cluster.ts';
import { podState, probeFailed } from '../../../world/records/pods.ts';
import type { FactLog, Leadership, ReplicaEnded } from './fact.ts';
import type { LostPeers } from './lost-peers.ts';
import type { QueueHistories } from './queue-histories.ts';

export function linkFirstCauses(
  journal: Journal,
  log: FactLog,
  peers: LostPeers,
  queues: QueueHistories,
): void {
  const link = (explains: RecordNumber, cause: { readonly number: RecordNumber } | null | undefined): void =>
    log.records.inferCause(explains, cause?.number ?? NO_RECORD);

  // Erased content is linked to the split that gave the queue two sides.
  journal.on(records.contentErased, ({ number, leadership, ended }) =>
    link(number, findSplit(log, log.behind(ended, 'replica_ended'), leadership)),
  );

  // A node pauses over the last peer that it lost, but the others had to be gone too.
  journal.on(records.outageBegan, ({ number, timeUs, node, kind, because }) => {
    if (journal.text(kind) !== 'paused') return;
    for (const lost of peers.of(journal.text(node), timeUs))
      if (log.behind(lost.number, 'step') !== log.behind(because, 'step')) link(number, lost);
  });

  // A stop or kill is linked to the failed probe before it, because the node itself only sees a signal.
  const failedProbes = new Map<number, { readonly number: RecordNumber }>();
  journal.on(probeFailed, ({ number, node }) => failedProbes.set(node, { number }));
  journal.on(
    podState,
    ({ node, state }) => journal.text(state) === 'restarting' && failedProbes.delete(node),
  );
  journal.on(records.outageBegan, ({ number, node, kind }) => {
    if (['stopped', 'killed'].includes(journal.text(kind))) link(number, failedProbes.get(node));
  });

  // Forgetting a node deletes the queues that went down with it.
  let forgetting: { readonly number: RecordNumber } | undefined;
  journal.on(records.memberForgotten, ({ number }) => (forgetting = { number }));
  journal.on(records.queueDeleted, ({ number, queue, why }) => {
    if (journal.text(why) !== 'forget_cluster_node') return;
    const { outages, sightLosses } = queues.get(journal.text(queue));
    link(number, forgetting);
    link(number, [...sightLosses, ...outages].findLast(({ untilUs }) => untilUs === Infinity)?.gone);
  });
}

/**
 * The promotion, on either side, since which a replica and the leadership with this number have had different contents.
 * Undefined if that leadership only began once the replica had ended.
 */
export function findSplit(
  log: FactLog,
  replica: ReplicaEnded | null,
  leadership: RecordNumber,
): Leadership | undefined {
  if (replica === null) return undefined;
  const [own, other] = [[...log.lineage(replica.leadership)], [...log.lineage(leadership)]];
  return [...own, ...other]
    .filter((each) => own.includes(each) !== other.includes(each))
    .filter(({ how, number }) => how === 'promoted' && number < replica.number)
    .filter(({ former, because }) => {
      const outage = log.behind(because, 'outage', ({ node }) => node === former);
      return outage === null || outage.how === 'frozen';
    })
    .toSorted((a, b) => a.number - b.number)[0];
}
