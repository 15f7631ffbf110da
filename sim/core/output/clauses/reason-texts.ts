/** Sentences that explain stalls, each with its hazard and rule. */
import { formatMissingRoute, missingRouteTexts } from './missing-route.ts';
import type { NodeOutage } from '../../analysis/result/outage.ts';
import type {
  Citation,
  MissingPlace,
  QueueRoles,
  ReasonKind,
  ReasonStatement,
  ReasonSubjects,
} from '../../analysis/why/evidence/reason-statement.ts';
import { nameLink, nameQueue } from '../words/names.ts';
import { describeOutage } from '../words/outages.ts';
import { capitalise, formatCounted, list, listFew, formatSubject, chooseVerb } from '../words/phrases.ts';
import type { CitedHazard } from '../../../model/catalog/rules/hazard-id.ts';
import { nameNeededPeers } from './strategy-clauses.ts';
import { nameHost } from './client-words.ts';
import { chooseVocabulary } from '../words/vocabulary.ts';
import { CLIENT_HOST_PREFIX } from '../../analysis/facts/cluster/recipients.ts';

/** A text with the hazard and the rule of the registry; both are empty if there are none. */
interface CitedText {
  readonly hazard: CitedHazard;
  readonly rule: string;
  readonly text: string;
  /** Replaces the subjects in the key, if the sentence does not tell all of them apart. */
  readonly identity?: readonly string[];
}

interface ReasonText extends Omit<CitedText, 'identity'> {
  /** The kind, and everything that the sentence names. */
  readonly key: string;
}

function cited(hazard: CitedHazard, rule: string, text: string): CitedText {
  return { hazard, rule, text };
}

/** A reason that made a queue unavailable. `predicate` follows the name of the queue. */
function unavailable(queue: string, [hazard, rule]: Citation, predicate: string): CitedText {
  return { hazard, rule, text: `${capitalise(queue)} ${predicate}` };
}

/** Why a node does not fit its disk or its cluster, by the rule that keeps the node out. */
const MISFITS: Readonly<Record<string, Pick<CitedText, 'hazard' | 'text'>>> = {
  'U-2': { hazard: 'U-HAZ-13', text: 'a feature flag that the new version requires was never enabled' },
  'U-4': {
    hazard: 'U-HAZ-35',
    text: 'the nodes are too many versions apart, so one of them does not support a feature flag that the others use',
  },
  'U-7': {
    hazard: 'U-HAZ-15',
    text: 'a mirroring policy is still in place, so the older nodes cannot drop classic queue mirroring',
  },
  'U-12': { hazard: 'U-HAZ-39', text: 'its data directory was written by a newer version' },
  'U-25': { hazard: 'U-HAZ-20', text: 'Khepri was enabled in 3.13, and no later version can read that data' },
  'U-28': { hazard: '', text: 'the migration to Khepri requires all cluster nodes to be running' },
  'U-29': {
    hazard: 'U-HAZ-32',
    text: 'the metadata has been migrated to Khepri, which the older nodes cannot use',
  },
};
const NO_LEADER = {
  classic: { hazard: 'HAZ-48', rule: 'BRK-14' },
  quorum: { hazard: 'HAZ-62', rule: 'QQ-3' },
  stream: { hazard: 'HAZ-62', rule: 'S4-18' },
} as const;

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

const TEXTS: { readonly [Kind in ReasonKind]: (...subjects: ReasonSubjects[Kind]) => CitedText } = {
  hangsInGlobal: (node, peer) =>
    cited(
      'HAZ-73',
      'CLU-29',
      `${node} hangs during boot in global:sync. Its global name server has been out of step with ${peer} since their connection dropped and came back`,
    ),
  paused: (nodes, isPartial, strategy) =>
    cited(
      isPartial || nodes.length === 1 ? 'HAZ-53' : 'HAZ-52',
      isPartial || nodes.length === 1 ? 'PAR-15' : 'PAR-8',
      isPartial
        ? `${list(nodes)} detected a partial partition, and ${chooseVerb(nodes, 'stays', 'stay')} paused until ${chooseVerb(nodes, 'it', 'they')} can reach every node`
        : `${list(nodes)} cannot see ${nameNeededPeers(strategy)}, and ${chooseVerb(nodes, 'stays', 'stay')} paused until ${chooseVerb(nodes, 'it', 'they')} can`,
    ),
  notStarted: (outages) => {
    const sequel =
      listStopped(outages).length === outages.length
        ? `${outages.length === 1 ? ' and was' : ', and they were'} never restarted`
        : `, and ${describeLastingOutages(outages)}`;
    return cited('', '', list(outages.map(describeOutage)) + sequel);
  },
  healing: (nodes) =>
    cited(
      '',
      'PAR-24',
      `Autoheal stopped ${list(nodes)} and can take up to a minute to restart ${chooseVerb(nodes, 'it', 'them')}. The run ended before then`,
    ),
  tooFewStarted: (nodes, failure) =>
    cited('HAZ4-16', 'K-16', describeBootWait(nodes, 'a majority of the cluster to start', failure)),
  unfit: (nodes, reason, rule) => {
    const { hazard, text } = MISFITS[rule] ?? { hazard: '', text: 'its version is incompatible' };
    return cited(hazard, rule, `${list(nodes)} cannot start: ${text} (${reason})`);
  },
  forgottenStarts: (node, failure, isOnKhepri) =>
    cited(
      isOnKhepri ? 'HAZ4-23' : 'HAZ-76',
      isOnKhepri ? 'K-23' : 'CLU-4',
      `${node} was removed from the cluster while it was down, so it cannot boot${failure === undefined ? '' : ` (${failure})`}`,
    ),
  peerWasReset: (node, peer, failure) => ({
    hazard: 'HAZ-76',
    rule: 'CLU-4',
    text: `${peer} was reset, but ${node} still lists it as a cluster member and cannot boot (${failure})`,
  }),
  emptiedStarts: (node) =>
    cited(
      '',
      '',
      `${node} came back with an empty disk. The cluster still lists the old member with that name, which must be removed first (forget_cluster_node)`,
    ),
  waitsForTables: (nodes, failure, later) => {
    const peers = later.length === 0 ? 'peers that are unavailable' : `${list(later)}, which stopped later`;
    return cited('HAZ-54', 'CLU-12', describeBootWait(nodes, `Mnesia tables from ${peers}`, failure));
  },
  ignored: (isHarmful) =>
    cited(
      isHarmful ? 'HAZ-10' : 'HAZ-9',
      'PAR-5',
      'With the ignore strategy, the sides stay partitioned until one is restarted',
    ),
  neverHealed: () =>
    cited(
      'HAZ-60',
      'PAR-16',
      'Autoheal starts only once every cluster member is running and connected to all the others',
    ),
  healingMissed: () =>
    cited(
      'HAZ-60',
      'PAR-16',
      'Not all nodes were connected when the partition was detected, and autoheal does not check again once they are',
    ),
  healingIgnored: (node, leader) =>
    cited(
      'HAZ-60',
      'PAR-34',
      `${node} asked ${leader} to start autoheal, but ${leader} lists no partition itself, so it ignored the request`,
    ),
  healingUnanswered: (node, leader) =>
    cited(
      'HAZ-60',
      'PAR-16',
      `${node} asked ${leader} to start autoheal, but ${leader} never chose a winner`,
    ),
  healingGivenUp: (wasAborted) =>
    cited(
      'HAZ-60',
      wasAborted ? 'PAR-25' : 'PAR-16',
      'Autoheal tries again only when another node joins, so the network partition remains',
    ),
  healedInPart: () =>
    cited(
      'HAZ-60',
      'PAR-19',
      'Autoheal chose its losers before every node had reported the partition, so restarting them healed only part of it',
    ),
  neverForgotten: (node) =>
    cited(
      '',
      'PAR-2',
      `${node} clears its record of a partition only if all of the peers in it are down at the same time`,
    ),
  healsForEver: (node) =>
    cited('HAZ-78', 'PAR-2', `${node} kept its record of the partition through the restarts by autoheal`),
  refusesPublishes: (node, protocols) => {
    const { nacks } = chooseVocabulary(protocols);
    const text = `${node} looks for a quorum queue's leader on the node where it last saw it, and ${nacks} publishes while that node is unavailable`;
    return { ...cited('HAZ-62', 'QQ-10', text), identity: [node, nacks] };
  },
  registersElsewhere: (publisher, protocols, awaited, queue) =>
    cited(
      '',
      'QQ-55',
      `The ${chooseVocabulary(protocols).channel} of "${publisher}" was blocked until it could register with ${nameQueue(awaited, 'quorum')}, which also held up its messages for "${queue}"`,
    ),
  lettersInCircle: (queue, before) =>
    cited(
      'HAZ-74',
      'BRK-40',
      `Queue "${queue}" cannot dead-letter these messages because that would form a cycle: they have already been in "${before}", and no consumer has rejected them since`,
    ),
  lettersUnwanted: (queue, route) =>
    cited(
      'HAZ-27',
      'QQ-25',
      `${route === null ? 'No' : `${formatMissingRoute(route)}, so no`} queue accepts some of the messages dead-lettered from "${queue}". At-least-once dead-lettering retries them forever, which holds up the ones behind them`,
    ),
  lettersHeldUp: (queue, route) =>
    cited(
      'HAZ-27',
      'QQ-25',
      `${route === null ? '' : `${formatMissingRoute(route)}. `}Queue "${queue}" uses at-least-once dead-lettering, so dead letters that no queue had accepted yet held up the ones behind them`,
    ),
  servesOn: (strategy, wasFrozen) =>
    cited(
      wasFrozen ? 'HAZ-64' : 'HAZ-61',
      'PAR-4',
      `The nodes reconnected before ${strategy} reacted to the split, so they kept running with separate state`,
    ),
  foundedCluster: (node) =>
    cited(
      'HAZ4-24',
      'K-20',
      `${node} booted with an empty disk, found no cluster to join, and formed one of its own`,
    ),
  onOtherSide: (queue) =>
    cited(
      'HAZ-10',
      'PAR-33',
      `New messages went to the leader of queue "${queue}" on one side, while the consumers waited on the other`,
    ),
  forgottenByStream: (queue, node) =>
    cited(
      'HAZ4-Q-41',
      'S4-8',
      `Stream "${queue}" lost track of the consumers on ${node} when its coordinator lost contact with that node, without notifying them`,
    ),
  commandLost: (queue, protocols) => {
    const { channel } = chooseVocabulary(protocols);
    const text = `A publish was lost on its way to the leader of queue "${queue}". The ${channel} does not know that it must resend it`;
    return { ...cited('HAZ-50', 'QQ-13', text), identity: [queue, channel] };
  },
  waitsForOldLeader: (queue, client, protocols) =>
    cited(
      'HAZ-77',
      'QQ-30',
      `Client "${client}" has a ${chooseVocabulary(protocols).channel} that still waits for the old leader of queue "${queue}", and does not look for the new one`,
    ),
  recordWithoutProcess: (queue) =>
    cited('HAZ4-11', 'C4-14', `Queue "${queue}" exists in the metadata but has no running process`),
  lostSight: (nodes, home) =>
    cited(
      'HAZ-48',
      'BRK-14',
      `${list(nodes)} lost contact with ${home} and still ${chooseVerb(nodes, 'considers', 'consider')} its queues down`,
    ),
  notRejoined: (nodes, home) =>
    cited(
      'HAZ-48',
      'BRK-14',
      `${list(nodes)} ${chooseVerb(nodes, 'has', 'have')} not rejoined ${home}, and ${chooseVerb(nodes, 'considers', 'consider')} its queues down`,
    ),
  deletedOnOneSide: (queue) => ({
    hazard: '',
    rule: 'PAR-5',
    text: `Queue "${queue}" was deleted on one side of a network partition, but the other side still lists it`,
  }),
  targetUnavailable: (client, queue, closedBy) =>
    cited(
      'HAZ-79',
      'CLI-22',
      `Service "${client}" declares "${queue}" on the same channel that it consumes from. That queue was unavailable, so ${closedBy === null ? 'the declaration blocked the channel' : `${closedBy} closed the channel with 404`}`,
    ),
  appliesNothing: (node, queue) =>
    cited(
      'U-HAZ-23',
      'U-36',
      `Queue "${queue}" runs a newer state machine version than ${node} supports, so consumers on ${node} receive nothing until that node is upgraded`,
    ),
  cutOff: (node, client, type, queue) =>
    cited(
      'HAZ-59',
      type === 'classic' ? 'PAR-33' : 'QQ-3',
      `Client "${client}" was connected to ${node}, which could not reach ${describeNeededNodes(node, queue)}`,
    ),
  bindingRemoved: (queue, exchange) =>
    cited('HAZ-1', 'BRK-10', missingRouteTexts.unbound(nameQueue(queue), exchange)),
  confirmsWithheld: (node) =>
    cited(
      '',
      'K-30',
      `${node} was in a minority, where pause_minority withholds all confirms, although with Khepri no node pauses`,
    ),
  mirrorNeverConfirms: (node, queue) =>
    cited(
      'HAZ-49',
      'MIR-38',
      `The cluster is still partitioned, and ${node} confirms a message only once every mirror of queue "${queue}" that it sent the message to has confirmed it`,
    ),
  deliveriesLost: (queue, node, leader) =>
    cited(
      'HAZ-50',
      'QQ-17',
      `Deliveries or acknowledgements of queue "${queue}" were lost with the connection between ${leader} and ${node}. Nothing resends them, so the consumer's prefetch stays used up`,
    ),
  leaderCutOff: (node, peers, queue, wasSilent) =>
    cited(
      wasSilent ? 'HAZ-45' : '',
      wasSilent ? 'NET-8' : '',
      `${capitalise(nameQueue(queue.name, queue.type))} ${queue.isReplicated ? 'had its leader' : 'exists only'} on ${node}, which lost contact with ${listFew(peers, 'nodes')}`,
    ),
  noLeader: (queue, type) =>
    unavailable(nameQueue(queue, type), [NO_LEADER[type].hazard, NO_LEADER[type].rule], 'had no leader'),
  unbound: (exchange, queue) =>
    cited(
      'HAZ-1',
      'BRK-10',
      `No binding of queue "${queue}" matched the messages published to exchange "${exchange}"`,
    ),
  deletedUnderConsumer: (queue, node) =>
    cited('', '', `${node} deleted queue "${queue}", and its consumer was never cancelled`),
  homeDown: (queue) =>
    unavailable(
      nameQueue(queue),
      ['HAZ-48', 'BRK-14'],
      'is an unreplicated classic queue, so it went down with its node',
    ),
  lostQuorum: (queue, type, members, missing, place) => {
    const citation: Citation = ['HAZ-62', NO_LEADER[type].rule];
    if (members === 1)
      return unavailable(
        nameQueue(queue, type),
        citation,
        `has only one replica, on ${list(missing)}, which ${place === null ? 'was unavailable' : describeMissing(missing, place)}`,
      );
    const share =
      missing.length === members
        ? 'all of its replicas'
        : `${missing.length} of its ${formatCounted(members, 'replica')} (${list(missing)})`;
    const loss = place === null ? 'lost quorum' : 'had no quorum that clients could reach';
    return unavailable(
      nameQueue(queue, type),
      citation,
      `${loss}: ${share} ${describeMissing(missing, place)}`,
    );
  },
  waitedForOtherCluster: (node, peer) =>
    cited(
      '',
      '',
      `${node} got no response from ${peer} in the other cluster, so no messages moved between them`,
    ),
  full: (queue) =>
    cited('HAZ-66', 'BRK-41', `Queue "${queue}" reached its length limit and rejected new messages`),
  writerMoved: (queue) =>
    cited(
      'HAZ4-Q-41',
      'S4-8',
      `A channel missed a leader change in stream "${queue}" and kept publishing to the old leader`,
    ),
  deletedWriter: (queue) =>
    cited(
      'HAZ4-Q-60',
      'S4-38',
      `Stream "${queue}" was redeclared, but a channel kept publishing to the deleted leader`,
    ),
  resendNeverConfirmed: (queue) =>
    cited(
      'HAZ4-Q-57',
      'S4-26',
      `A channel resent messages to the new leader of stream "${queue}" with the wrong sequence numbers, so they are never confirmed`,
    ),
  outvoted: (queue, former) =>
    cited(
      'HAZ-59',
      'QQ-3',
      `${former} kept acting as the leader of queue "${queue}" without a quorum, and its clients kept waiting for it`,
    ),
  moved: (clients) =>
    cited(
      '',
      '',
      `${formatSubject('consumer', clients)} moved to another cluster, but the remaining messages were not migrated`,
    ),
  linkBlocked: (link, node, destination) =>
    cited(
      'HAZ-55',
      'BRK-45',
      `${destination} stopped reading from ${link === null ? `a shovel or federation link on ${node}` : nameLink(link)}, so nothing that it forwarded arrived`,
    ),
  waitedForPeer: (node, peer, queue, [hazard, rule]) =>
    cited(hazard, rule, describeDependency(node, peer, queue)),
  waitedForMetadata: (node, peer, [hazard, rule]) =>
    cited(hazard, rule, `${node} got no response from ${peer}, which held up its changes of metadata`),
  slowDisk: (nodes, queue) =>
    cited(
      '',
      '',
      `${queue === null ? 'A change of metadata' : capitalise(nameQueue(queue.name, queue.type))} waited for an fsync on ${listFew(nodes, 'nodes')}`,
    ),
  heldDeliveries: ({ name, type }, host) =>
    cited(
      'HAZ-45',
      'NET-3',
      host.startsWith(CLIENT_HOST_PREFIX)
        ? `Consumer ${nameHost(host)} fell silent, and ${nameQueue(name, type)} requeued its unacknowledged messages only when its connection timed out`
        : `${capitalise(nameQueue(name, type))} requeued the unacknowledged messages of consumers on ${host} only when that node was declared down`,
    ),
  handoverGap: (queue, stopped, started) =>
    cited(
      '',
      '',
      `Queue "${queue}" had no consumer between the stop of "${stopped}" and the start of "${started}"`,
    ),
  apart: (node, peer, wasSilent) =>
    cited(wasSilent ? 'HAZ-45' : '', wasSilent ? 'NET-8' : '', `${node} had no connection to ${peer}`),
};

export function describeStatement<Kind extends ReasonKind>({
  kind,
  subjects,
}: ReasonStatement<Kind>): ReasonText {
  const { identity = subjects, ...text } = TEXTS[kind](...subjects);
  return { ...text, key: `${kind} ${JSON.stringify(identity)}` };
}
