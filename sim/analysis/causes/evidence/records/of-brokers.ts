/** Says what each record of a node or a queue means for a causal chain. `record-traits.ts` describes the fields. */
import { NO_RECORD, type RecordNumber } from '../../../../kernel/record-values.ts';
import * as cluster from '../../../../world/records/cluster.ts';
import * as messages from '../../../../world/records/messages.ts';
import * as pods from '../../../../world/records/pods.ts';
import { type RecordTraits, defineTraits } from './record-traits.ts';
import type { OutageFact } from '../../../facts/cluster/fact.ts';
import type { History } from '../../../facts/cluster/history.ts';
import { toOutageEvent, classifyDeletion } from '../chain-event.ts';
import { alarmCause, resourceExhausted } from '../../../../world/records/resources.ts';

/** The deletions of a queue for lack of users. */
const DISUSE: ReadonlySet<string> = new Set(['auto_delete', 'expired', 'exclusive_owner_down']);

const detailOfNode = ({ node }: { readonly node: string }): RecordTraits => ({ actor: node, isDetail: true });
const detailOfQueue = ({ queue }: { readonly queue: string }): RecordTraits => ({
  actor: queue,
  isDetail: true,
});
const fullQueue = (queue: string): RecordTraits => ({ actor: queue, hazard: 'HAZ-66', isOrigin: true });

function discard(queue: string, how: string, reason: string): RecordTraits {
  return how === 'purged' ? { actor: queue } : { actor: queue, identity: `${how} ${reason}`, isOrigin: true };
}

/** Names the partition handling behind an outage. Undefined unless it is a pause or a restart by autoheal. */
function identifyStrategy(outage: OutageFact | null, { partitions }: History): string | undefined {
  if (outage?.how === 'paused') return partitions.isPartialPause(outage) ? 'partial_partition' : 'minority';
  const round = outage && partitions.findRound(outage);
  return round ? `autoheal ${round.winner} ${round.losers.join()} ${followsAbort(outage, round)}` : undefined;
}

/** True if the winner of a round of autoheal restarted the node although the round had been aborted. */
export function followsAbort(
  outage: OutageFact,
  { abortRecordNumber, timeUs }: { readonly abortRecordNumber: RecordNumber; readonly timeUs: number },
): boolean {
  return abortRecordNumber !== NO_RECORD && outage.number > abortRecordNumber && outage.timeUs > timeUs;
}

export const BROKER_TRAITS = [
  // Nodes.
  defineTraits(cluster.outageBegan, ({ node, kind }, { record, history }) => ({
    actor: node,
    identity:
      identifyStrategy(history.behind(record.number, 'outage'), history) ??
      toOutageEvent({ node, how: kind as cluster.OutageKind }).kind,
  })),
  defineTraits(cluster.nodedown, ({ node }, { record, history }) => {
    const lost = history.behind(record.number, 'lost_peer');
    return { actor: node, isDetail: true, ...(lost && { timeUs: history.partitions.findNoticedUs(lost) }) };
  }),
  defineTraits(cluster.autohealAborted, ({ node, reason }) => ({
    actor: node,
    identity: reason,
    rule: 'PAR-25',
  })),
  defineTraits(cluster.autohealDenied, ({ node, reason }) => ({
    actor: node,
    identity: reason,
    rule: 'PAR-19',
  })),
  defineTraits(cluster.partitionDetected, detailOfNode),
  defineTraits(cluster.forcedBoot, detailOfNode),
  defineTraits(cluster.cleanupBegan, ({ node, peer }) => ({ actor: node, identity: peer, rule: 'CLU-39' })),
  defineTraits(cluster.memberForgotten, ({ by }) => ({ actor: by, isDetail: true })),
  defineTraits(cluster.alarmSet, ({ node, resource }) => ({
    actor: node,
    identity: resource,
    hazard: 'HAZ-55',
    rule: 'BRK-45',
    isOrigin: true,
  })),
  ...[alarmCause, resourceExhausted].map((type) =>
    defineTraits(type, ({ node, resource }) => ({ actor: node, identity: resource, isOrigin: true })),
  ),
  defineTraits(pods.probeFailed, ({ node, probe }) => ({ actor: node, identity: probe, isCondition: true })),
  defineTraits(pods.podState, detailOfNode),

  // Queues.
  defineTraits(cluster.replicaEnded, detailOfNode),
  defineTraits(cluster.streamReaderCrashed, ({ queue, node }) => ({
    actor: node,
    identity: queue,
    rule: 'S4-35',
  })),
  defineTraits(cluster.contentErased, detailOfNode),
  defineTraits(cluster.leaderLost, detailOfQueue),
  defineTraits(cluster.queuePromoted, ({ queue, node }) => ({ actor: node, identity: queue })),
  defineTraits(cluster.queueRecovered, detailOfNode),
  defineTraits(cluster.queueDown, ({ queue, node }, { history, cited }) => {
    const { durable, mirrored } = history.queue(queue);
    if (!durable && !mirrored)
      return { actor: queue, variant: 'with_node', identity: node, hazard: 'HAZ-25' };
    return cited('ha-promote-on-shutdown') === undefined
      ? { actor: queue, identity: node, isDetail: durable }
      : { actor: queue, variant: 'no_promotion', identity: 'no_promotion' };
  }),
  defineTraits(cluster.queueDeleted, ({ queue, why }, { history }) =>
    classifyDeletion(queue, why, history) === 'deletion_with_node'
      ? { actor: queue, variant: 'with_node', identity: 'with_node', hazard: 'HAZ-25' }
      : { actor: queue, ...(DISUSE.has(why) && { identity: why, hazard: 'HAZ-24' }) },
  ),
  defineTraits(cluster.exchangeLost, ({ exchange, node }, { cited }) =>
    cited('durable') === undefined
      ? { actor: exchange }
      : { actor: exchange, variant: 'with_node', identity: node, hazard: 'HAZ-25' },
  ),
  defineTraits(cluster.syncStarted, ({ queue }) => ({ actor: queue, hazard: 'HAZ-51', rule: 'MIR-28' })),
  defineTraits(cluster.syncSuspended, ({ queue }) => ({
    actor: queue,
    hazard: 'HAZ-96',
    rule: 'MIR-56',
    isCondition: true,
  })),
  defineTraits(cluster.syncThrottled, ({ queue }) => ({
    actor: queue,
    hazard: 'HAZ-51',
    rule: 'MIR-57',
    isCondition: true,
  })),
  defineTraits(cluster.syncCrashed, ({ queue, node }) => ({
    actor: queue,
    identity: node,
    hazard: 'HAZ-97',
    rule: 'MIR-58',
    isCondition: true,
  })),
  defineTraits(cluster.formerPolicyApplied, ({ queue, node }) => ({
    actor: queue,
    identity: node,
    hazard: 'HAZ-95',
    rule: 'MIR-55',
  })),
  defineTraits(cluster.missedPolicyApplied, ({ queue }) => ({ actor: queue, rule: 'QQ-45' })),
  defineTraits(cluster.consumerLost, detailOfQueue),
  defineTraits(cluster.consumerKept, ({ queue, node }) => ({ actor: queue, identity: node, rule: 'Q4-32' })),

  // Messages.
  defineTraits(messages.copyEnded, ({ queue, how, reason }) => discard(queue, how, reason)),
  defineTraits(messages.deadLetterKept, ({ queue, reason }) => discard(queue, 'dead_lettered', reason)),
  defineTraits(messages.copyRequeued, detailOfQueue),
  defineTraits(cluster.deadLetterCycle, ({ from }) => ({ actor: from, isOrigin: true })),
  defineTraits(messages.deadLetterUnrouted, ({ from }, { record }) => ({
    actor: from,
    isOrigin: record.causes.length === 0,
  })),
  defineTraits(messages.publishRefused, ({ queue }) => fullQueue(queue)),
  // A dropped publish only counts if it cites a queue's limit, which means a full quorum queue.
  defineTraits(messages.publishDropped, (_, { record }) => {
    const limit = record.settings.find(({ scope }) => scope === 'queue');
    return limit && fullQueue(limit.subject);
  }),
];
