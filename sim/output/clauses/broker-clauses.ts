/** The clauses for the records of nodes, of queues, and of what queues did with messages. */
import * as cluster from '../../world/records/cluster.ts';
import * as messages from '../../world/records/messages.ts';
import * as pods from '../../world/records/pods.ts';
import { alarmCause, resourceExhausted } from '../../world/records/resources.ts';
import type { LostPeer } from '../../analysis/facts/cluster/fact.ts';
import type { History } from '../../analysis/facts/cluster/history.ts';
import { nameQueue } from '../words/names.ts';
import { describeOutage } from '../words/outages.ts';
import { capitalise, listFew } from '../../text/phrases.ts';
import { describeUnroutedLetters } from './missing-route.ts';
import { describeAutohealObstacle, describeStrategyOutage } from './strategy-clauses.ts';
import { row } from './clause.ts';

const DELETIONS: Readonly<Record<string, string>> = {
  auto_delete: ' when its last consumer left',
  expired: ' after it had gone unused',
  exclusive_owner_down: ' with the connection that owned it',
};

const DISCARDS: Readonly<Record<string, string>> = {
  expired: 'that expired (TTL) before they were consumed',
  maxlen: 'because it hit its length limit',
  delivery_limit: 'that were requeued more often than its delivery limit allows',
  rejected: 'that a consumer rejected',
  dropped_by_limit: 'beyond its retention limit',
};

function describeDiscard(queue: string, how: string, reason: string, history: History): string {
  const subject = nameQueue(queue, history.queue(queue).type);
  if (how === 'purged') return `Messages were purged from ${subject}`;
  const action = how === 'dead_lettered' ? 'dead-lettered' : 'dropped';
  const lack = how === 'rejected' ? ', without dead-lettering them' : '';
  return `${capitalise(subject)} ${action} messages ${DISCARDS[reason] ?? ''}`.trimEnd() + lack;
}

export const BROKER_CLAUSES = [
  // Nodes.
  row(cluster.outageBegan, ({ node, kind }, { record, history, cited }) => {
    const fact = history.behind(record.number, 'outage');
    const ofStrategy = describeStrategyOutage(fact, history, cited('cluster_partition_handling'));
    return ofStrategy ?? describeOutage({ node, how: kind as cluster.OutageKind });
  }),
  row(cluster.nodedown, ({ node, peer, reason }, { record, history }) => {
    const lost = history.behind(record.number, 'lost_peer');
    return reason === 'net_tick_timeout'
      ? `${node} declared ${listFew(lost ? listLostTogether(lost, history) : [peer], 'nodes')} down`
      : `${node} lost its connection to ${peer}`;
  }),
  row(
    cluster.autohealAborted,
    ({ node, reason }, { record, history }) =>
      `${node} aborted autoheal because ${describeAutohealObstacle(reason, record.timeUs, history)}`,
  ),
  row(
    cluster.autohealDenied,
    ({ node, reason }, { record, history }) =>
      `${node} refused to start autoheal because ${describeAutohealObstacle(reason, record.timeUs, history)}`,
  ),
  row(
    cluster.partitionDetected,
    ({ node, peer }) => `${node} detected that it had been partitioned from ${peer}`,
  ),
  row(cluster.forcedBoot, ({ node }) => `${node} booted without waiting for its peers`),
  row(
    cluster.cleanupBegan,
    ({ node, peer }) => `Node cleanup on ${node} found ${peer} unreachable and unknown to peer discovery`,
  ),
  row(cluster.memberForgotten, ({ node, by }) => `${by} removed ${node} from the cluster`),
  row(
    cluster.alarmSet,
    ({ node, resource }) => `${node} raised a ${resource} alarm, which blocks publishers on every node`,
  ),
  ...[alarmCause, resourceExhausted].map((type) =>
    row(type, ({ node, resource }) => `The workload filled the ${resource} of ${node}`),
  ),
  row(
    pods.probeFailed,
    ({ node, probe }) => `The ${probe} probe of ${node} failed, so the kubelet restarted its container`,
  ),
  row(pods.podState, ({ node, state }) => `Pod ${node} became ${state}`),

  // Queues.
  row(cluster.replicaEnded, ({ queue, node }) => `The replica of queue "${queue}" on ${node} stopped`),
  row(
    cluster.streamReaderCrashed,
    ({ queue, node }) =>
      `The replica of stream "${queue}" on ${node} restarted while a consumer was in the middle of a chunk, which crashed its channel`,
  ),
  row(cluster.contentErased, ({ queue, node }) => `${node} erased its stored messages of queue "${queue}"`),
  row(
    cluster.leaderLost,
    ({ queue, node }) => `The mirrors of queue "${queue}" lost their leader on ${node}`,
  ),
  row(cluster.queuePromoted, ({ queue, node }, { history }) => {
    const name = nameQueue(queue, history.queue(queue).type);
    return `${node} became the leader of ${name}`;
  }),
  row(cluster.queueRecovered, ({ queue, node }) => `${node} recovered queue "${queue}" from disk`),
  row(cluster.queueDown, ({ queue, node }, { history, variant }) => {
    if (variant === 'with_node') return `Queue "${queue}" is not durable, so it ended with ${node}`;
    return variant === 'no_promotion'
      ? `Queue "${queue}" had no synchronised mirror, so none was promoted`
      : `${capitalise(nameQueue(queue, history.queue(queue).type))} lost its leader on ${node}`;
  }),
  row(cluster.queueDeleted, ({ queue, why }, { variant }) =>
    variant === 'with_node'
      ? `Queue "${queue}" is not durable, so it was deleted with its node`
      : `Queue "${queue}" was deleted${DELETIONS[why] ?? ''}`,
  ),
  row(cluster.exchangeLost, ({ exchange, node }, { variant }) =>
    variant === 'with_node'
      ? `Exchange "${exchange}" is not durable, so ${node} started without it and its bindings`
      : `Exchange "${exchange}" was deleted with its last binding`,
  ),
  row(
    cluster.syncStarted,
    ({ queue }) => `Queue "${queue}" blocks all operations while it synchronises its mirrors`,
  ),
  row(
    cluster.syncSuspended,
    ({ queue }) =>
      `Queue "${queue}" was blocked by a mirror synchronisation, which waits during a memory alarm`,
  ),
  row(cluster.syncThrottled, ({ queue }) => `The synchronisation of queue "${queue}" was throttled`),
  row(
    cluster.syncCrashed,
    ({ queue, node }) =>
      `The leader of priority queue "${queue}" on ${node} crashed when its synchronisation was interrupted`,
  ),
  row(
    cluster.formerPolicyApplied,
    ({ queue, node }) =>
      `On promotion, ${node} first applied the outdated policy that queue "${queue}" had when its mirror started`,
  ),
  row(
    cluster.missedPolicyApplied,
    ({ queue }) => `Queue "${queue}" applied a policy that it had missed while its leader was unavailable`,
  ),
  row(cluster.consumerLost, ({ queue, node }) => `Queue "${queue}" lost a consumer on ${node}`),

  row(
    cluster.consumerKept,
    ({ queue, node }) =>
      `Queue "${queue}" kept its single active consumer on ${node} in case that node returned, and delivered to no other meanwhile`,
  ),

  // Messages.
  row(messages.copyEnded, ({ queue, how, reason }, { history }) =>
    describeDiscard(queue, how, reason, history),
  ),
  row(messages.deadLetterKept, ({ queue, reason }, { history }) =>
    describeDiscard(queue, 'dead_lettered', reason, history),
  ),
  row(messages.copyRequeued, ({ queue }) => `Queue "${queue}" requeued unacknowledged messages`),
  row(
    cluster.deadLetterCycle,
    ({ queue }) =>
      `Dead-lettering would have routed messages back to queue "${queue}". The broker drops messages in such a cycle unless a consumer has rejected them`,
  ),
  row(
    messages.deadLetterUnrouted,
    ({ from }, { record, history }) =>
      `${describeUnroutedLetters(history, [record])}, so messages dead-lettered from queue "${from}" were dropped`,
  ),
  row(messages.publishRefused, ({ queue }) => describeFullQueue(queue)),
  // A dropped publish only gets a clause if it cites a queue's limit, which means a full quorum queue.
  row(messages.publishDropped, (_, { record }) => {
    const limit = record.settings.find(({ scope }) => scope === 'queue');
    return limit && describeFullQueue(limit.subject);
  }),
];

/** One net tick can time out several peers. The node monitor then logs them one by one, seconds apart. */
function listLostTogether(lost: LostPeer, { peers, partitions }: History): readonly string[] {
  const noticedUs = partitions.findNoticedUs(lost);
  const together = peers
    .between(lost.node, { fromUs: noticedUs, untilUs: Infinity })
    .filter((each) => each.reason === lost.reason && partitions.findNoticedUs(each) === noticedUs);
  return [...new Set([lost, ...together].map(({ peer }) => peer))].toSorted();
}

function describeFullQueue(queue: string): string {
  return `Queue "${queue}" reached its length limit and rejected new messages`;
}
