/** The clauses for the records of nodes, of queues, and of what queues did with messages. */
import * as cluster from '../../../model/world/records/cluster.ts';
import * as messages from '../../../model/world/records/messages.ts';
import * as pods from '../../../model/world/records/pods.ts';
import { alarmCause, resourceExhausted } from '../../../model/world/records/resources.ts';
import type { LostPeer } from '../../analysis/facts/cluster/fact.ts';
import type { History } from '../../analysis/facts/cluster/history.ts';
import { classifyDeletion, toOutageEvent } from '../../analysis/why/evidence/chain-event.ts';
import { nameQueue } from '../words/names.ts';
import { describeOutage } from '../words/outages.ts';
import { capitalise, listFew } from '../words/phrases.ts';
import { describeUnroutedLetters } from './missing-route.ts';
import { describeAutohealObstacle, describeStrategyOutage } from './strategy-clauses.ts';
import { type Clause, row } from './clause.ts';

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

function describeDiscard(queue: string, how: string, reason: string, history: History): Clause {
  const subject = nameQueue(queue, history.queue(queue).type);
  if (how === 'purged') return { actor: queue, text: `Messages were purged from ${subject}` };
  const action = how === 'dead_lettered' ? 'dead-lettered' : 'dropped';
  const lack = how === 'rejected' ? ', without dead-lettering them' : '';
  const text = `${capitalise(subject)} ${action} messages ${DISCARDS[reason] ?? ''}`.trimEnd() + lack;
  return { actor: queue, text, identity: `${how} ${reason}`, isOrigin: true };
}

export const BROKER_CLAUSES = [
  // Nodes.
  row(cluster.outageBegan, ({ node, kind }, { record, history, cited }) => {
    const fact = history.behind(record.number, 'outage');
    const ofStrategy = describeStrategyOutage(fact, history, cited('cluster_partition_handling'));
    if (ofStrategy !== null) return { actor: node, ...ofStrategy };
    const outage = { node, how: kind as cluster.OutageKind };
    return { actor: node, text: describeOutage(outage), identity: toOutageEvent(outage).kind };
  }),
  row(cluster.nodedown, ({ node, peer, reason }, { record, history }) => {
    const lost = history.behind(record.number, 'lost_peer');
    return {
      actor: node,
      text:
        reason === 'net_tick_timeout'
          ? `${node} declared ${listFew(lost ? listLostTogether(lost, history) : [peer], 'nodes')} down`
          : `${node} lost its connection to ${peer}`,
      isDetail: true,
      ...(lost && { timeUs: history.partitions.findNoticedUs(lost) }),
    };
  }),
  row(cluster.autohealAborted, ({ node, reason }, { record, history }) => ({
    actor: node,
    text: `${node} aborted autoheal because ${describeAutohealObstacle(reason, record.timeUs, history)}`,
    identity: reason,
    rule: 'PAR-25',
  })),
  row(cluster.autohealDenied, ({ node, reason }, { record, history }) => ({
    actor: node,
    text: `${node} refused to start autoheal because ${describeAutohealObstacle(reason, record.timeUs, history)}`,
    identity: reason,
    rule: 'PAR-19',
  })),
  row(cluster.partitionDetected, ({ node, peer }) => ({
    actor: node,
    text: `${node} detected that it had been partitioned from ${peer}`,
    isDetail: true,
  })),
  row(cluster.forcedBoot, ({ node }) => ({
    actor: node,
    text: `${node} booted without waiting for its peers`,
    isDetail: true,
  })),
  row(cluster.memberForgotten, ({ node, by }) => ({
    actor: by,
    text: `${by} removed ${node} from the cluster`,
    isDetail: true,
  })),
  row(cluster.alarmSet, ({ node, resource }) => ({
    actor: node,
    text: `${node} raised a ${resource} alarm, which blocks publishers on every node`,
    identity: resource,
    hazard: 'HAZ-55',
    rule: 'BRK-45',
    isOrigin: true,
  })),
  ...[alarmCause, resourceExhausted].map((type) =>
    row(type, ({ node, resource }) => ({
      actor: node,
      text: `The workload filled the ${resource} of ${node}`,
      identity: resource,
      isOrigin: true,
    })),
  ),
  row(pods.probeFailed, ({ node, probe }) => ({
    actor: node,
    text: `The ${probe} probe of ${node} failed, so the kubelet restarted its container`,
    identity: probe,
    isCondition: true,
  })),
  row(pods.podState, ({ node, state }) => ({
    actor: node,
    text: `Pod ${node} became ${state}`,
    isDetail: true,
  })),

  // Queues.
  row(cluster.replicaEnded, ({ queue, node }) => ({
    actor: node,
    text: `The replica of queue "${queue}" on ${node} stopped`,
    isDetail: true,
  })),
  row(cluster.streamReaderCrashed, ({ queue, node }) => ({
    actor: node,
    text: `The replica of stream "${queue}" on ${node} restarted while a consumer was in the middle of a chunk, which crashed its channel`,
    identity: queue,
    rule: 'S4-35',
  })),
  row(cluster.contentErased, ({ queue, node }) => ({
    actor: node,
    text: `${node} erased its stored messages of queue "${queue}"`,
    isDetail: true,
  })),
  row(cluster.leaderLost, ({ queue, node }) => ({
    actor: queue,
    text: `The mirrors of queue "${queue}" lost their leader on ${node}`,
    isDetail: true,
  })),
  row(cluster.queuePromoted, ({ queue, node }, { history }) => {
    const name = nameQueue(queue, history.queue(queue).type);
    return {
      actor: node,
      text: `${node} became the leader of ${name}`,
      identity: queue,
    };
  }),
  row(cluster.queueRecovered, ({ queue, node }) => ({
    actor: node,
    text: `${node} recovered queue "${queue}" from disk`,
    isDetail: true,
  })),
  row(cluster.queueDown, ({ queue, node }, { history, record }) => ({
    actor: queue,
    text: `${capitalise(nameQueue(queue, history.queue(queue).type))} lost its leader on ${node}`,
    identity: node,
    isDetail: history.queue(queue).durable,
    ...(record.settings.some(({ key }) => key === 'ha-promote-on-shutdown') && {
      text: `Queue "${queue}" had no synchronised mirror, so none was promoted`,
      identity: 'no_promotion',
      isDetail: false,
    }),
    ...(!history.queue(queue).durable &&
      !history.queue(queue).mirrored && {
        text: `Queue "${queue}" is not durable, so it ended with ${node}`,
        identity: node,
        hazard: 'HAZ-25',
      }),
  })),
  row(cluster.queueDeleted, ({ queue, why }, { history }) =>
    classifyDeletion(queue, why, history) === 'deletion_with_node'
      ? {
          actor: queue,
          text: `Queue "${queue}" is not durable, so it was deleted with its node`,
          identity: 'with_node',
          hazard: 'HAZ-25',
        }
      : {
          actor: queue,
          text: `Queue "${queue}" was deleted${DELETIONS[why] ?? ''}`,
          ...(DELETIONS[why] !== undefined && { identity: why, hazard: 'HAZ-24' }),
        },
  ),
  row(cluster.exchangeLost, ({ exchange, node }, { cited }) => ({
    actor: exchange,
    ...(cited('durable') === undefined
      ? { text: `Exchange "${exchange}" was deleted with its last binding` }
      : {
          text: `Exchange "${exchange}" is not durable, so ${node} started without it and its bindings`,
          identity: node,
          hazard: 'HAZ-25',
        }),
  })),
  row(cluster.syncStarted, ({ queue }) => ({
    actor: queue,
    text: `Queue "${queue}" blocks all operations while it synchronises its mirrors`,
    hazard: 'HAZ-51',
    rule: 'MIR-28',
  })),
  row(cluster.syncSuspended, ({ queue }) => ({
    actor: queue,
    text: `Queue "${queue}" was blocked by a mirror synchronisation, which waits during a memory alarm`,
    hazard: 'HAZ-96',
    rule: 'MIR-56',
    isCondition: true,
  })),
  row(cluster.syncThrottled, ({ queue }) => ({
    actor: queue,
    text: `The synchronisation of queue "${queue}" was throttled`,
    hazard: 'HAZ-51',
    rule: 'MIR-57',
    isCondition: true,
  })),
  row(cluster.syncCrashed, ({ queue, node }) => ({
    actor: queue,
    text: `The leader of priority queue "${queue}" on ${node} crashed when its synchronisation was interrupted`,
    identity: node,
    hazard: 'HAZ-97',
    rule: 'MIR-58',
    isCondition: true,
  })),
  row(cluster.formerPolicyApplied, ({ queue, node }) => ({
    actor: queue,
    text: `On promotion, ${node} first applied the outdated policy that queue "${queue}" had when its mirror started`,
    identity: node,
    hazard: 'HAZ-95',
    rule: 'MIR-55',
  })),
  row(cluster.missedPolicyApplied, ({ queue }) => ({
    actor: queue,
    text: `Queue "${queue}" applied a policy that it had missed while its leader was unavailable`,
    rule: 'QQ-45',
  })),
  row(cluster.consumerLost, ({ queue, node }) => ({
    actor: queue,
    text: `Queue "${queue}" lost a consumer on ${node}`,
    isDetail: true,
  })),

  row(cluster.consumerKept, ({ queue, node }) => ({
    actor: queue,
    text: `Queue "${queue}" kept its single active consumer on ${node} in case that node returned, and delivered to no other meanwhile`,
    identity: node,
    rule: 'Q4-32',
  })),

  // Messages.
  row(messages.copyEnded, ({ queue, how, reason }, { history }) =>
    describeDiscard(queue, how, reason, history),
  ),
  row(messages.deadLetterKept, ({ queue, reason }, { history }) =>
    describeDiscard(queue, 'dead_lettered', reason, history),
  ),
  row(messages.copyRequeued, ({ queue }) => ({
    actor: queue,
    text: `Queue "${queue}" requeued unacknowledged messages`,
    isDetail: true,
  })),
  row(cluster.deadLetterCycle, ({ queue, from }) => ({
    actor: from,
    text: `Dead-lettering would have routed messages back to queue "${queue}". The broker drops messages in such a cycle unless a consumer has rejected them`,
    isOrigin: true,
  })),
  row(messages.deadLetterUnrouted, ({ from }, { record, history }) => ({
    actor: from,
    text: `${describeUnroutedLetters(history, [record])}, so messages dead-lettered from queue "${from}" were dropped`,
    isOrigin: record.causes.length === 0,
  })),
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

function describeFullQueue(queue: string): Clause {
  return {
    actor: queue,
    text: `Queue "${queue}" reached its length limit and rejected new messages`,
    hazard: 'HAZ-66',
    isOrigin: true,
  };
}
