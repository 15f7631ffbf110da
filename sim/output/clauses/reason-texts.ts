/** Sentences that explain waits. */
import { formatMissingRoute, missingRouteTexts } from './missing-route.ts';
import type { NodeOutage } from '../../analysis/result/outage.ts';
import type {
  MissingPlace,
  QueueRoles,
  ReasonSubjects,
} from '../../analysis/causes/evidence/reason-statement.ts';
import { nameLink, nameQueue } from '../words/names.ts';
import { describeOutage } from '../words/outages.ts';
import { capitalise, formatCounted, list, listFew, formatSubject, chooseVerb } from '../words/phrases.ts';
import { nameNeededPeers } from './strategy-clauses.ts';
import { nameHost } from './client-words.ts';
import { chooseVocabulary } from '../words/vocabulary.ts';
import { CLIENT_HOST_PREFIX } from '../../analysis/facts/cluster/recipients.ts';
import { type StatementTexts, createDescriber } from '../words/statement-texts.ts';

/** A reason that made a queue unavailable. `predicate` follows the name of the queue. */
function unavailable(queue: string, predicate: string): string {
  return `${capitalise(queue)} ${predicate}`;
}

/** Why a node does not fit its disk or its cluster, by the rule that keeps the node out. */
const MISFITS: Readonly<Record<string, string>> = {
  'U-2': 'a feature flag that the new version requires was never enabled',
  'U-4':
    'the nodes are too many versions apart, so one of them does not support a feature flag that the others use',
  'U-7': 'a mirroring policy is still in place, so the older nodes cannot drop classic queue mirroring',
  'U-12': 'its data directory was written by a newer version',
  'U-25': 'Khepri was enabled in 3.13, and no later version can read that data',
  'U-28': 'the migration to Khepri requires all cluster nodes to be running',
  'U-29': 'the metadata has been migrated to Khepri, which the older nodes cannot use',
};

/** Why a node that hears nothing from a peer cannot serve a queue. */
function describeDependency(node: string, peer: string, queue: QueueRoles | null): string {
  const silence = `${node} got no response from ${peer}`;
  if (queue === null) return silence;
  const name = nameQueue(queue.name, queue.type);
  const subject = queue.client === undefined ? node : `${node}, to which "${queue.client}" was connected,`;
  if (peer === queue.leader)
    return `${subject} got no response from ${peer}, ${queue.isReplicated ? 'the leader' : 'the only replica'} of ${name}`;
  const isAwaited = queue.replicas.includes(peer) && (queue.type === 'classic' || queue.lacksQuorum === true);
  if (!isAwaited)
    return node === queue.leader ? `${node}, which hosts ${name}, got no response from ${peer}` : silence;
  if (queue.type === 'classic') return `${silence}, and mirrored ${name} waits for every mirror`;
  return `${silence}, so it could not reach a quorum of ${name}`;
}

function describeNeededNodes(node: string, queue: QueueRoles | null): string {
  if (queue === null) return 'a majority of the cluster';
  const name = nameQueue(queue.name, queue.type);
  if (queue.type !== 'classic') return `a quorum of ${name}`;
  if (queue.leader === node || queue.leader === undefined)
    return queue.isReplicated ? `the mirrors of ${name}` : 'a majority of the cluster';
  return `${queue.isReplicated ? 'the leader' : 'the only replica'} of ${name} on ${queue.leader}`;
}

function describeMissing(nodes: readonly string[], place: MissingPlace | null): string {
  if (place === null) return `${chooseVerb(nodes, 'was', 'were')} down`;
  const where = place === 'other_side' ? 'on the other side of the partition' : `in zone ${place.zone}`;
  return `${chooseVerb(nodes, 'runs', 'run')} ${where}`;
}

/** A node whose boot has failed waits no longer. */
function describeBootWait(nodes: readonly string[], awaited: string, failure: string | undefined): string {
  return failure === undefined
    ? `${list(nodes)} ${chooseVerb(nodes, 'is', 'are')} waiting for ${awaited}`
    : `${list(nodes)} gave up waiting for ${awaited}, and failed to boot (${failure})`;
}

/** A paused or frozen node needs no restart. */
function listStopped(outages: readonly NodeOutage[]): readonly string[] {
  return outages.flatMap(({ node, how }) => (how === 'paused' || how === 'frozen' ? [] : node));
}

/** The statement `notStarted`, for a reader who knows of the outages. */
export function describeLastingOutages(outages: readonly NodeOutage[]): string {
  const stopped = listStopped(outages);
  return stopped.length === 0
    ? `${list(outages.map(({ node }) => node))} never resumed`
    : `${list(stopped)} ${chooseVerb(stopped, 'was', 'were')} never restarted`;
}

const TEXTS: StatementTexts<ReasonSubjects> = {
  hangsInGlobal: (node, peer) =>
    `${node} hangs during boot in global:sync. Its global name server has been out of step with ${peer} since their connection dropped and came back`,
  paused: (nodes, isPartial, strategy) =>
    isPartial
      ? `${list(nodes)} detected a partial partition, and ${chooseVerb(nodes, 'stays', 'stay')} paused until ${chooseVerb(nodes, 'it', 'they')} can reach every node`
      : `${list(nodes)} cannot see ${nameNeededPeers(strategy)}, and ${chooseVerb(nodes, 'stays', 'stay')} paused until ${chooseVerb(nodes, 'it', 'they')} can`,
  noNodeRan: () => 'No node was running',
  notStarted: (outages) => {
    const sequel =
      listStopped(outages).length === outages.length
        ? `${outages.length === 1 ? ' and was' : ', and they were'} never restarted`
        : `, and ${describeLastingOutages(outages)}`;
    return list(outages.map(describeOutage)) + sequel;
  },
  healing: (nodes) =>
    `Autoheal stopped ${list(nodes)} and can take up to a minute to restart ${chooseVerb(nodes, 'it', 'them')}. The run ended before then`,
  tooFewStarted: (nodes, failure) => describeBootWait(nodes, 'a majority of the cluster to start', failure),
  unfit: (nodes, reason, rule) => {
    const text = MISFITS[rule] ?? 'its version is incompatible';
    return `${list(nodes)} cannot start: ${text} (${reason})`;
  },
  forgottenStarts: (node, failure) =>
    `${node} was removed from the cluster while it was down, so it cannot boot${failure === undefined ? '' : ` (${failure})`}`,
  peerWasReset: (node, peer, failure) =>
    `${peer} was reset, but ${node} still lists it as a cluster member and cannot boot (${failure})`,
  emptiedStarts: (node) =>
    `${node} came back with an empty disk. The cluster still lists the old member with that name, which must be removed first (forget_cluster_node)`,
  waitsForTables: (nodes, failure, later) => {
    const peers = later.length === 0 ? 'peers that are unavailable' : `${list(later)}, which stopped later`;
    return describeBootWait(nodes, `Mnesia tables from ${peers}`, failure);
  },
  ignored: () => 'With the ignore strategy, the sides stay partitioned until one is restarted',
  neverHealed: () =>
    'Autoheal starts only once every cluster member is running and connected to all the others',
  healingMissed: () =>
    'Not all nodes were connected when the partition was detected, and autoheal does not check again once they are',
  healingIgnored: (node, leader) =>
    `${node} asked ${leader} to start autoheal, but ${leader} lists no partition itself, so it ignored the request`,
  healingUnanswered: (node, leader) =>
    `${node} asked ${leader} to start autoheal, but ${leader} never chose a winner`,
  healingGivenUp: () => 'Autoheal tries again only when another node joins, so the network partition remains',
  healedInPart: () =>
    'Autoheal chose its losers before every node had reported the partition, so restarting them healed only part of it',
  neverForgotten: (node) =>
    `${node} clears its record of a partition only if all of the peers in it are down at the same time`,
  healsForEver: (node) => `${node} kept its record of the partition through the restarts by autoheal`,
  refusesPublishes: (node, protocols) => {
    const { nacks } = chooseVocabulary(protocols);
    return `${node} looks for a quorum queue's leader on the node where it last saw it, and ${nacks} publishes while that node is unavailable`;
  },
  registersElsewhere: (publisher, protocols, awaited, queue) => {
    const blocked = `The ${chooseVocabulary(protocols).channel} of "${publisher}" was blocked until it could register with ${nameQueue(awaited, 'quorum')}`;
    // A message that the channel has not routed yet has no queue.
    return queue === '' ? blocked : `${blocked}, which also held up its messages for "${queue}"`;
  },
  lettersInCircle: (queue, before) =>
    `Queue "${queue}" cannot dead-letter these messages because that would form a cycle: they have already been in "${before}", and no consumer has rejected them since`,
  lettersUnwanted: (queue, route) =>
    `${route === null ? 'No' : `${formatMissingRoute(route)}, so no`} queue accepts some of the messages dead-lettered from "${queue}". At-least-once dead-lettering retries them forever, which holds up the ones behind them`,
  lettersHeldUp: (queue, route) =>
    `${route === null ? '' : `${formatMissingRoute(route)}. `}Queue "${queue}" uses at-least-once dead-lettering, so dead letters that no queue had accepted yet held up the ones behind them`,
  servesOn: (strategy) =>
    `The nodes reconnected before ${strategy} reacted to the split, so they kept running with separate state`,
  foundedCluster: (node) =>
    `${node} booted with an empty disk, found no cluster to join, and formed one of its own`,
  onOtherSide: (queue) =>
    `New messages went to the leader of queue "${queue}" on one side, while the consumers waited on the other`,
  onForgottenNode: (queue, node) =>
    `The messages are stranded in the old queue "${queue}" on ${node}, which the cluster has forgotten. Its clients use a new queue of that name`,
  forgottenByStream: (queue, node) =>
    `Stream "${queue}" lost track of the consumers on ${node} when its coordinator lost contact with that node, without notifying them`,
  commandLost: (queue, protocols) => {
    const { channel } = chooseVocabulary(protocols);
    return `A publish was lost on its way to the leader of queue "${queue}". The ${channel} does not know that it must resend it`;
  },
  waitsForOldLeader: (queue, client, protocols) =>
    `Client "${client}" has a ${chooseVocabulary(protocols).channel} that still waits for the old leader of queue "${queue}", and does not look for the new one`,
  recordWithoutProcess: (queue) => `Queue "${queue}" exists in the metadata but has no running process`,
  lostSight: (nodes, home) =>
    `${list(nodes)} lost contact with ${home} and still ${chooseVerb(nodes, 'considers', 'consider')} its queues down`,
  notRejoined: (nodes, home) =>
    `${list(nodes)} ${chooseVerb(nodes, 'has', 'have')} not rejoined ${home}, and ${chooseVerb(nodes, 'considers', 'consider')} its queues down`,
  deletedOnOneSide: (queue) =>
    `Queue "${queue}" was deleted on one side of a network partition, but the other side still lists it`,
  targetUnavailable: (client, queue, closedBy) =>
    `Service "${client}" declares "${queue}" on the same channel that it consumes from. That queue was unavailable, so ${closedBy === null ? 'the declaration blocked the channel' : `${closedBy} closed the channel with 404`}`,
  appliesNothing: (node, queue) =>
    `Queue "${queue}" runs a newer state machine version than ${node} supports, so consumers on ${node} receive nothing until that node is upgraded`,
  cutOff: (node, client, _type, queue) =>
    `Client "${client}" was connected to ${node}, which could not reach ${describeNeededNodes(node, queue)}`,
  bindingRemoved: (queue, exchange) => missingRouteTexts.unbound(nameQueue(queue), exchange),
  confirmsWithheld: (node) =>
    `${node} was in a minority, where pause_minority withholds all confirms, although with Khepri no node pauses`,
  mirrorNeverConfirms: (node, queue) =>
    `The cluster is still partitioned, and ${node} confirms a message only once every mirror of queue "${queue}" that it sent the message to has confirmed it`,
  deliveriesLost: (queue, node, leader) =>
    `Deliveries or acknowledgements of queue "${queue}" were lost with the connection between ${leader} and ${node}. Nothing resends them, so the consumer's prefetch stays used up`,
  leaderCutOff: (node, peers, queue) =>
    `${capitalise(nameQueue(queue.name, queue.type))} ${queue.isReplicated ? 'had its leader' : 'exists only'} on ${node}, which lost contact with ${listFew(peers, 'nodes')}`,
  noLeader: (queue, type) => unavailable(nameQueue(queue, type), 'had no leader'),
  unbound: (exchange, queue) =>
    `No binding of queue "${queue}" matched the messages published to exchange "${exchange}"`,
  routeGone: (route) => formatMissingRoute(route),
  deletedUnderConsumer: (queue, node) =>
    `${node} deleted queue "${queue}", and its consumer was never cancelled`,
  homeDown: (queue) =>
    unavailable(nameQueue(queue), 'is an unreplicated classic queue, so it went down with its node'),
  lostQuorum: (queue, type, members, missing, place) => {
    if (members === 1)
      return unavailable(
        nameQueue(queue, type),
        `has only one replica, on ${list(missing)}, which ${place === null ? 'was unavailable' : describeMissing(missing, place)}`,
      );
    const share =
      missing.length === members
        ? 'all of its replicas'
        : `${missing.length} of its ${formatCounted(members, 'replica')} (${list(missing)})`;
    const loss = place === null ? 'lost quorum' : 'had no quorum that clients could reach';
    return unavailable(nameQueue(queue, type), `${loss}: ${share} ${describeMissing(missing, place)}`);
  },
  waitedForOtherCluster: (node, peer) =>
    `${node} got no response from ${peer} in the other cluster, so no messages moved between them`,
  full: (queue) => `Queue "${queue}" reached its length limit and rejected new messages`,
  writerMoved: (queue) =>
    `A channel missed a leader change in stream "${queue}" and kept publishing to the old leader`,
  deletedWriter: (queue) =>
    `Stream "${queue}" was redeclared, but a channel kept publishing to the deleted leader`,
  resendNeverConfirmed: (queue) =>
    `A channel resent messages to the new leader of stream "${queue}" with the wrong sequence numbers, so they are never confirmed`,
  outvoted: (queue, former) =>
    `${former} kept acting as the leader of queue "${queue}" without a quorum, and its clients kept waiting for it`,
  moved: (clients) =>
    `${formatSubject('consumer', clients)} moved to another cluster, but the remaining messages were not migrated`,
  linkBlocked: (link, node, destination) =>
    `${destination} stopped reading from ${link === null ? `a shovel or federation link on ${node}` : nameLink(link)}, so nothing that it forwarded arrived`,
  waitedForPeer: (node, peer, queue) => describeDependency(node, peer, queue),
  waitedForMetadata: (node, peer) =>
    `${node} got no response from ${peer}, which held up its changes of metadata`,
  slowDisk: (nodes, queue) =>
    `${queue === null ? 'A change of metadata' : capitalise(nameQueue(queue.name, queue.type))} waited for an fsync on ${listFew(nodes, 'nodes')}`,
  heldDeliveries: ({ name, type }, host) =>
    host.startsWith(CLIENT_HOST_PREFIX)
      ? `Consumer ${nameHost(host)} fell silent, and ${nameQueue(name, type)} requeued its unacknowledged messages only when its connection timed out`
      : `${capitalise(nameQueue(name, type))} requeued the unacknowledged messages of consumers on ${host} only when that node was declared down`,
  delaysOverdue: (node, queue) =>
    `Delayed messages for queue "${queue}" were due, but only ${node} had them, and its plugin was not running`,
  delaysLost: (node, queue) =>
    `${node} had lost the delayed messages that would have been due for queue "${queue}"`,
  handoverGap: (queue, stopped, started) =>
    `Queue "${queue}" had no consumer between the stop of "${stopped}" and the start of "${started}"`,
  apart: (node, peer) => `${node} had no connection to ${peer}`,
};

export const describeStatement = createDescriber<ReasonSubjects>(TEXTS);
