/**
 * Finds stalls of a run: clusters, queues, consumers or publishers that stalled, even if no message was lost.
 * Stalls are found in the state at the end and in the waits of clients. `reasons.ts` finds their reasons.
 */
import type {
  Observation,
  ObservedNodeState,
  ObservedQueue,
} from '../../../model/world/records/observation.ts';
import { parseQueueKey } from '../../../model/world/records/queue-key.ts';
import { type ScenarioCluster, listClusters } from '../../scenario/clusters.ts';
import type { NodeSpec } from '../../scenario/model-parts.ts';
import type { Workload } from '../../scenario/model.ts';
import { getWorkloadQueues } from '../../scenario/workload-clients.ts';
import { isPublisher } from '../../scenario/workload-roles.ts';
import { getOrInsert, groupBy } from '../../../model/kernel/get-or-insert.ts';
import { compareKinds } from '../result/headlines.ts';
import { LONG_WAIT_US } from '../accounts/accounts.ts';
import type { Stall } from '../result/result.ts';
import { type HeldUp, stallTexts as texts } from './stall-texts.ts';
import { createMemberLookup, type StallDraft, type StallFacts } from './facts.ts';
import { type Reason, getCauses } from '../reasons/explanation.ts';
import {
  findAbsentConsumers,
  findLockedOutConsumers,
  findOrphanedConsumers,
  findUnansweredCallers,
  findUnboundConsumers,
} from './starved-clients.ts';
import { stateMissingBroker } from './no-broker.ts';
import type { Reasons } from './reasons.ts';
import { type ClientWait, isAfterStop } from './waits.ts';
import { findStep } from '../reasons/trace.ts';
import { SECOND_US } from '../../../model/time.ts';

/** A stall with its reason; null if no record shows the reason. */
export interface FoundStall extends Stall {
  readonly reason: Reason | null;
  /** True if the sentence itself says that nodes ran out of memory or disk space. */
  readonly statesCrash?: boolean;
  /** The sentence for a place where its messages have been counted already. */
  readonly withoutCount?: string;
  /** True if its publishers had finished, and only wait for confirms that never come. */
  readonly isAfterStop?: boolean;
  /** The clients of which the sentence says that they had no broker. */
  readonly withoutBroker?: readonly string[];
}

export function findStalls(facts: StallFacts): readonly FoundStall[] {
  const { observation } = facts;
  const clusters = observation === null ? [] : findClusterStalls(facts, observation);
  const queues =
    observation === null
      ? []
      : [...findQueueStalls(facts, observation), ...findForgottenQueues(facts, observation, clusters)];
  const atEnd = [...clusters, ...queues];
  const letters = observation === null ? [] : findKeptLetters(facts, observation);
  const starving = findUnservedQueues(facts, atEnd);
  // Messages that came repeatedly until their queue gave out nothing at all are not the problem anymore.
  const spinning = findSpinningQueues(facts).filter(
    ({ queues = [] }) =>
      !starving.some((each) => each.queues?.some((queue) => queues.includes(queue)) === true),
  );
  const unserved = [...starving, ...spinning];
  // If a cluster or queue is down, this explains why its consumers are absent.
  const absent = findAbsentConsumers(facts, unserved).filter(
    ({ queues: own = [] }) =>
      !atEnd.some(
        ({ kind, queues: down = [] }) => kind === 'cluster_down' || own.some((queue) => down.includes(queue)),
      ),
  );
  const found = [
    ...atEnd,
    ...findCrashedNodes(facts, clusters),
    ...unserved,
    ...letters,
    ...findQueuesLeftBehind(facts),
    ...findIdleLinks(facts),
    ...absent,
    ...findClientWaits(facts, atEnd),
    ...findBlockedPublishers(facts),
  ];
  return [
    ...stateMissingBroker(found, facts),
    ...findOrphanedConsumers(facts, found),
    ...findLockedOutConsumers(facts, found),
    ...findUnboundConsumers(facts, found),
    ...findUnansweredCallers(facts),
  ]
    .map((draft) => finishStall(draft, facts.reasons))
    .toSorted((a, b) => compareKinds(a.kind, b.kind) || b.messages - a.messages);
}

function finishStall(draft: StallDraft, { backlogs, history }: Reasons): FoundStall {
  const { kind, sentence, reason, fromUs, untilUs, unsent: _unsent, ...concerned } = draft;
  if (reason !== null) backlogs.extend(reason);
  const step = reason && findStep(getCauses(reason), history);
  return {
    reason,
    kind,
    sentence,
    cause: reason?.sentence ?? '',
    hazard: reason?.hazard ?? '',
    rule: reason?.rule ?? '',
    ...(step && { fault: { line: step.line, time: step.timeUs / SECOND_US } }),
    nodes: [],
    queues: [],
    clients: [],
    messages: 0,
    ...concerned,
    from: fromUs / SECOND_US,
    until: untilUs === undefined ? null : untilUs / SECOND_US,
  };
}

// --- clusters ----------------------------------------------------------------------------------------------------

function findClusterStalls(facts: StallFacts, observation: Observation): readonly StallDraft[] {
  return listClusters(facts.scenario.nodes).flatMap(({ nodes, key }) => {
    const states = new Map(
      nodes.map(({ name }) => [name, observation.nodes[name]?.state ?? 'down'] as const),
    );
    const names = [...states.keys()];
    // Nobody misses a cluster that all clients have left.
    if (names.length === 0 || facts.isDeserted(key)) return [];
    if (![...states.values()].includes('running')) return [draftClusterDown(facts, states)];
    const pods = facts.reasons.nodes.unreadyPods(facts.endUs).filter(({ name }) => states.has(name));
    const away = pods.length > 0 ? findAbsentPods(facts, pods) : findAbsentNodes(facts, states);
    return [...split(facts, observation, names), ...away];
  });
}

/** Pods that have not been ready for long. A pod can be unready although its node runs. */
function findAbsentPods(
  { reasons, endUs }: StallFacts,
  pods: ReturnType<Reasons['nodes']['unreadyPods']>,
): readonly StallDraft[] {
  const nodes = pods.map(({ name }) => name);
  return [
    {
      kind: 'node_down',
      sentence: texts.podsAway(nodes, pods[0]!.state),
      reason: reasons.nodes.explainPods(endUs) ?? reasons.nodes.explainLastOutage(nodes[0]!),
      fromUs: pods[0]!.troubledSinceUs!,
      nodes,
    },
  ];
}

type StatesByNode = ReadonlyMap<string, ObservedNodeState>;

function draftClusterDown({ reasons, endUs, scenario }: StallFacts, states: StatesByNode): StallDraft {
  const clusters = listClusters(scenario.nodes);
  const own = clusters.find((cluster) => states.has(cluster.nodes[0]!.name));
  const name = clusters.length > 1 ? (own?.name ?? null) : null;
  const nodes = [...states.keys()];
  return {
    kind: 'cluster_down',
    sentence: texts.clusterDown(states, name),
    reason: reasons.nodes.explainNodes(states, endUs),
    fromUs: Math.max(...nodes.map((node) => reasons.nodes.awaySinceUs(node) ?? endUs)),
    nodes,
  };
}

/** Nodes that should serve again and do not. A node that the scenario killed for good is not reported. */
function findAbsentNodes({ reasons, endUs }: StallFacts, states: StatesByNode): readonly StallDraft[] {
  const away = [...states].filter(
    ([node, state]) =>
      state !== 'running' && reasons.nodes.isWanted(node, state) && !reasons.nodes.bootsInTime(node, endUs),
  );
  const byState = new Map<string, string[]>();
  for (const [node, state] of away) getOrInsert(byState, state, () => []).push(node);
  return [...byState.values()].map((nodes) => ({
    kind: 'node_down',
    sentence: texts.nodeDown(nodes, states.get(nodes[0]!)!),
    reason: reasons.nodes.explainNodes(new Map(nodes.map((node) => [node, states.get(node)!])), endUs),
    fromUs: Math.min(...nodes.map((node) => reasons.nodes.awaySinceUs(node) ?? endUs)),
    nodes,
  }));
}

/** Nodes that ran out of memory or disk space and are not reported as down. Even a recovery is no all-clear. */
function findCrashedNodes({ reasons }: StallFacts, atEnd: readonly StallDraft[]): readonly StallDraft[] {
  const down = atEnd.flatMap(({ kind, nodes = [] }) =>
    kind === 'node_down' || kind === 'cluster_down' ? nodes : [],
  );
  const crashes = reasons.nodes.crashes().filter(({ node }) => !down.includes(node));
  return [...groupBy(crashes, ({ resource }) => resource)].map(([resource, own]) => {
    const nodes = [...new Set(own.map(({ node }) => node))];
    const untilUs = Math.max(...nodes.map((node) => reasons.nodes.recoveredUs(node) ?? Infinity));
    return {
      kind: 'node_down',
      sentence: texts.crashed(nodes, resource, untilUs !== Infinity),
      statesCrash: true,
      reason: reasons.nodes.explainCrash(own[0]!),
      fromUs: own[0]!.timeUs,
      ...(untilUs !== Infinity && { untilUs }),
      nodes,
    };
  });
}

function split(
  { reasons, endUs, onOneSide }: StallFacts,
  { nodes, members }: Observation,
  names: readonly string[],
): readonly StallDraft[] {
  const running = names.filter((name) => nodes[name]?.state === 'running');
  const listPeers = (name: string): readonly string[] =>
    nodes[name]!.partitions.filter((peer) => running.includes(peer));
  const parted = running.filter((name) => listPeers(name).length > 0);
  const [only, ...others] = parted;
  if (only !== undefined && others.length === 0) {
    const past = reasons.nodes.explainPastPartition(only, listPeers(only));
    if (past !== null) {
      const { sentence, reason } = past;
      return [{ kind: 'partitioned', sentence, reason, fromUs: reason?.timeUs ?? endUs, nodes: parted }];
    }
  }
  if (parted.length > 0) {
    const reason = reasons.nodes.explainSplit(parted, onOneSide.size > 0);
    return [
      {
        kind: onOneSide.size > 0 ? 'cluster_split' : 'partitioned',
        sentence: texts.split(new Map(parted.map((name) => [name, listPeers(name)])), onOneSide),
        reason,
        fromUs: reason?.timeUs ?? endUs,
        nodes: parted,
        messages: [...onOneSide.values()].reduce((sum, count) => sum + count, 0),
      },
    ];
  }
  // A node has founded a cluster of its own if other nodes run that do not count it as a member. The last running node
  // of a cluster is no such case. A cluster does not learn that a member lost its disk, so a node that lost its disk
  // may still be listed as a member.
  const alone = running.filter(
    (name) =>
      members[name]?.length === 1 &&
      running.some(
        (other) =>
          (reasons.nodes.hasLostDisk(name) ? other !== name : members[other]?.includes(name) === false) &&
          !reasons.nodes.hasLeft(other),
      ) &&
      reasons.nodes.hasFoundedCluster(name),
  );
  return alone.map((name) => ({
    kind: 'cluster_split',
    sentence: texts.ownCluster(name),
    reason: reasons.nodes.explainOwnCluster(name),
    fromUs: reasons.nodes.startedUs(name),
    nodes: [name],
  }));
}

// --- queues ------------------------------------------------------------------------------------------------------

/** Queues that clients cannot use at the end although nodes run. Queues with the same reason are reported together. */
function findQueueStalls(
  { scenario, reasons, getCounts }: StallFacts,
  { queues, seenBy, running }: Observation,
): readonly StallDraft[] {
  const byReason = new Map<
    string,
    { readonly reason: Reason; readonly names: string[]; readonly nodes: readonly string[] }
  >();
  const uses = scenario.workloads.flatMap((client) =>
    listNamedQueues(client).map((name) => ({ name, client })),
  );
  const usesOf = groupBy(uses, ({ name }) => name);
  for (const [name, queue] of Object.entries(queues)) {
    const views = Object.entries(seenBy).flatMap(([node, seen]) =>
      seen[name] ? [[node, seen[name]] as const] : [],
    );
    const isUsed = views.some(([, view]) => isUsable(view));
    // After a split, nodes can still take a queue for down that others use. Only classic queues are then unreachable.
    const blind = views.filter(([, view]) => !isUsable(view)).map(([node]) => node);
    const isMissed = (usesOf.get(name) ?? []).some(({ client }) =>
      client.via.some((host) => blind.includes(host.name)),
    );
    if (isUsed && (queue.type !== 'classic' || !isMissed)) continue;
    const nodes = isUsed ? blind : [];
    const reason = isUsed
      ? reasons.clients.explainLostSight(name, blind, running)
      : reasons.clients.explainQueue(name);
    getOrInsert(byReason, reason.ofAnyQueue, () => ({ reason, names: [], nodes })).names.push(name);
  }
  return [...byReason.values()].map(({ reason, names, nodes }) => ({
    kind: 'queue_down',
    sentence: texts.queueDown(names, nodes),
    reason,
    fromUs: reason.timeUs,
    nodes,
    queues: names,
    messages: names.reduce((sum, name) => sum + getCounts(name).unreachable, 0),
  }));
}

/** The queues that a client names: those that it consumes, and the routing keys of its messages. */
function listNamedQueues(client: Workload): readonly string[] {
  return [...getWorkloadQueues(client), ...('routingKeys' in client ? client.routingKeys : [])];
}

/**
 * Durable queues that nobody has deleted, and that no running node knows anymore: the cluster lost its metadata. The
 * reason is that of the cluster's stall.
 */
function findForgottenQueues(
  { scenario, reasons, endUs, getCounts }: StallFacts,
  { nodes, queues, seenBy }: Observation,
  clusters: readonly StallDraft[],
): readonly StallDraft[] {
  const [disruption] = clusters;
  const serves = (queue: string): boolean =>
    findQueueCluster(scenario.nodes, queue).nodes.some(({ name }) => nodes[name]?.state === 'running');
  if (disruption === undefined || Object.keys(nodes).some((node) => reasons.nodes.hasLeft(node))) return [];
  const known = new Set([queues, ...Object.values(seenBy)].flatMap((each) => Object.keys(each)));
  const names = reasons.clients.lastingQueues().filter((name) => !known.has(name) && serves(name));
  if (names.length === 0) return [];
  return [
    {
      kind: 'queue_down',
      sentence: texts.queuesForgotten(names),
      reason: disruption.reason,
      fromUs: disruption.reason?.timeUs ?? endUs,
      queues: names,
      messages: names.reduce((sum, name) => sum + getCounts(name).unreachable, 0),
    },
  ];
}

/** Quorum queues that keep dead letters (QQ-25) because no target takes them. */
function findKeptLetters({ reasons, endUs }: StallFacts, { queues }: Observation): readonly StallDraft[] {
  return Object.entries(queues).flatMap(([name, queue]): readonly StallDraft[] => {
    const kept = queue.type === 'quorum' ? (queue.messages_dlx ?? 0) : 0;
    if (kept === 0) return [];
    const reason = reasons.clients.explainKeptLetters(name, endUs);
    const sentence = texts.keptLetters(name, kept);
    return [
      { kind: 'not_consumed', sentence, reason, fromUs: reason.timeUs, queues: [name], messages: kept },
    ];
  });
}

/** The cluster of a queue. The first cluster has no key, so every queue could belong to it. */
function findQueueCluster(nodes: readonly NodeSpec[], queue: string): ScenarioCluster {
  return listClusters(nodes).findLast(({ key }) => parseQueueKey(key, queue) !== null)!;
}

function isUsable(queue: ObservedQueue): boolean {
  if (queue.type !== 'classic' && queue.online.length * 2 <= queue.members.length) return false;
  return queue.state === 'running' || queue.state === 'syncing';
}

// --- clients -----------------------------------------------------------------------------------------------------

/** True if this stall is that of the queue, and concerns the node of the client. */
function isDownFor({ kind, queues, nodes = [] }: StallDraft, queue: string, { via }: Workload): boolean {
  const isConcerned = nodes.length === 0 || via.every(({ name }) => nodes.includes(name));
  return kind === 'queue_down' && queues?.includes(queue) === true && isConcerned;
}

function findUnservedQueues(
  { unserved, reasons, endUs, getCounts, observation }: StallFacts,
  atEnd: readonly StallDraft[],
): readonly StallDraft[] {
  const downFor = (queue: string, consumers: readonly Workload[]): Reason | null =>
    atEnd.find((draft) => consumers.every((consumer) => isDownFor(draft, queue, consumer)))?.reason ?? null;
  return unserved
    .filter(({ queue }) => getCounts(queue).held_back === 0)
    .map(({ queue, messages: undelivered, returned, sinceUs, servedUs, consumers }) => {
      // Unacknowledged messages are back in the queue once their consumers are gone.
      const isRequeued = consumers.every(({ name }) => !reasons.clients.consumes(name));
      const messages = undelivered + (isRequeued ? returned : 0);
      const period = { workloads: consumers, queue, fromUs: sinceUs, untilUs: endUs, isLasting: true };
      const reason =
        downFor(queue, consumers) ??
        reasons.obstacles.explain({ ...period, wants: 'delivery' }, createMemberLookup(observation)(queue));
      const clients = consumers.map(({ name }) => name);
      // The other consumers may be idle only because they have handled their whole share.
      const isHeld =
        reason?.kind === 'wait_frozen' && consumers.reduce((sum, { count }) => sum + count, 0) > 1;
      return {
        kind: 'not_consumed',
        sentence: isHeld
          ? texts.heldByFrozen(queue, messages)
          : texts.notConsumed(clients, queue, messages, servedUs),
        ...(!isHeld && { withoutCount: texts.starved(clients, queue, servedUs) }),
        reason,
        fromUs: isHeld ? reason.timeUs : sinceUs,
        queues: [queue],
        clients,
        messages,
      };
    });
}

/** Messages in a cluster that their consumers have left, grouped for each cluster. */
function findQueuesLeftBehind({ leftBehind, scenario, reasons }: StallFacts): readonly StallDraft[] {
  const { nodes } = scenario;
  return [...groupBy(leftBehind, ({ queue }) => findQueueCluster(nodes, queue))].map(([cluster, own]) => {
    const { move } = own.toSorted((a, b) => b.move.timeUs - a.move.timeUs)[0]!;
    const clients = [...new Set(own.flatMap(({ consumers }) => consumers))];
    const messages = own.reduce((sum, each) => sum + each.messages, 0);
    return {
      kind: 'left_behind',
      sentence: texts.leftBehind(cluster.name, messages),
      reason: reasons.clients.explainMove(clients, move),
      fromUs: move.timeUs,
      queues: own.map(({ queue }) => queue),
      clients,
      messages,
    };
  });
}

/** Shovels and federation links that leave messages where they are. */
function findIdleLinks({ idleLinks: links, reasons, endUs }: StallFacts): readonly StallDraft[] {
  return links.map(({ link, queue, messages, sinceUs }) => ({
    kind: 'not_consumed',
    sentence: texts.idleLink(link, queue, messages, sinceUs),
    reason: reasons.obstacles.explain({
      workloads: [],
      queue,
      wants: 'delivery',
      fromUs: sinceUs,
      untilUs: endUs,
      isLasting: true,
    }),
    fromUs: sinceUs,
    queues: [queue],
    messages,
  }));
}

function findSpinningQueues({ spinning }: StallFacts): readonly StallDraft[] {
  return spinning.map(({ queue, messages, behind, consumers, cause, timeUs }) => {
    const clients = consumers.map(({ name }) => name);
    return {
      kind: 'not_consumed',
      sentence: texts.spinning(clients, queue, messages, behind),
      reason: cause,
      fromUs: timeUs,
      queues: [queue],
      clients,
      messages: messages + behind,
    };
  });
}

const FULL_QUEUE = 'HAZ-66';

function findClientWaits(
  { waits, reasons, observation, scenario, endUs }: StallFacts,
  atEnd: readonly StallDraft[],
): readonly StallDraft[] {
  const isUnsent = ({ unsent, isLasting, wants }: ClientWait): boolean =>
    unsent > 0 || (isLasting && wants !== 'delivery' && wants !== 'declaration');
  const unsent = waits.filter(isUnsent);
  // A consumer that has left for good is not the one that waited, if another one is still there.
  const nameWaiting = (wait: ClientWait): ClientWait => ({
    ...wait,
    workload: wait.consumers?.find(({ name }) => reasons.clients.consumes(name)) ?? wait.workload,
  });
  const late = waits.filter((wait) => !isUnsent(wait)).map(nameWaiting);
  const waitsFor = groupBy(waits, ({ queue }) => queue);
  const explainWait = ({
    workload,
    consumers = [workload],
    queue = '',
    ...wait
  }: ClientWait): Reason | null =>
    reasons.obstacles.explain(
      { ...wait, workloads: consumers, queue },
      createMemberLookup(observation)(queue),
    );
  // A confirm that never comes is that of a message which was held up at some earlier time.
  const explainEarlier = ({ wants, isLasting, workload, queue = '', untilUs }: ClientWait): Reason | null =>
    wants === 'confirm' && isLasting
      ? reasons.obstacles.explain({
          workloads: [workload],
          queue,
          wants: 'episode',
          fromUs: workload.startUs,
          untilUs,
          isLasting: false,
        })
      : null;
  // A client that still waits for a queue or cluster that is down waits for the same reason.
  const findReason = (wait: ClientWait): Reason | null => {
    const down = wait.isLasting
      ? atEnd.find(
          (draft) => draft.kind === 'cluster_down' || isDownFor(draft, wait.queue ?? '', wait.workload),
        )
      : undefined;
    const publisher =
      wait.wants === 'delivery' ? waitsFor.get(wait.queue)!.find((other) => holdsUp(other, wait)) : undefined;
    // Consumers share what delayed the publisher's messages, not what kept it from sending others.
    const shared = publisher && explainWait({ ...publisher, unsent: 0 });
    return down?.reason ?? shared ?? explainWait(wait) ?? explainEarlier(wait);
  };
  const heldUp = (together: readonly ClientWait[], reason: Reason | null): HeldUp => {
    if (reason?.kind === 'alarm_set') return 'blocked';
    const publishers = together.filter(({ wants }) => wants === 'confirm' || wants === 'publish');
    const isNacked = (wait: ClientWait): boolean => reasons.clients.wasNacked(wait.workload, wait);
    return publishers.length > 0 && publishers.every(isNacked) ? 'nacked' : 'stalled';
  };
  const isConsuming = (workload: Workload, queue: string): boolean =>
    getWorkloadQueues(workload).includes(queue) && reasons.clients.consumes(workload.name);
  // A queue records that it is full only while somebody publishes.
  const isStillFull = (wait: ClientWait): boolean =>
    findReason(wait)?.hazard === FULL_QUEUE &&
    !scenario.workloads.some((each) => isConsuming(each, wait.queue ?? ''));
  // A publisher that has stopped cannot show that it would get through again, but the records of obstacles can.
  const isOutlived = (wait: ClientWait): boolean =>
    (wait.untilUs < endUs || isAfterStop(wait)) &&
    !isStillFull(wait) &&
    explainWait({ ...wait, wants: 'publish', unsent: 0, fromUs: endUs - SECOND_US, untilUs: endUs }) === null;
  const markOutlived = (together: readonly ClientWait[]): Pick<StallDraft, 'waited_until_stop'> => {
    const lasting = together.filter(({ isLasting }) => isLasting);
    if (lasting.length === 0 || !lasting.every(isOutlived)) return {};
    return {
      waited_until_stop: Math.max(...lasting.map(({ fromUs, untilUs }) => untilUs - fromUs)) / SECOND_US,
    };
  };
  return [
    ...groupByReason(unsent, findReason).map(({ reason, together }) => ({
      kind: 'not_published' as const,
      ...(together.every(isAfterStop) && heldUp(together, reason) === 'stalled'
        ? { sentence: texts.neverConfirmed(together), isAfterStop: true }
        : { sentence: texts.notPublished(together, heldUp(together, reason)) + texts.share(together) }),
      reason,
      clients: listWorkloadNames(together),
      messages: together.reduce((sum, wait) => sum + wait.unsent, 0),
      unsent: texts.unsent(together),
      ...mergeSpans(together),
      ...markOutlived(together),
    })),
    ...groupByReason(late, findReason).map(({ reason, together }) => ({
      kind: 'long_wait' as const,
      sentence: texts.waited(together, heldUp(together, reason), reason?.unavailable) + texts.share(together),
      reason,
      clients: listWorkloadNames(together),
      ...mergeSpans(together),
    })),
  ];
}

/**
 * True if a wait of consumers has the same reason as the wait of a publisher: both wait for their queue at the same
 * time, and the consumers wait until the publisher goes on.
 */
function holdsUp(publisher: ClientWait, consumer: ClientWait): boolean {
  const lengthUs =
    Math.min(publisher.untilUs, consumer.untilUs) - Math.max(publisher.fromUs, consumer.fromUs);
  return (
    publisher.wants !== 'delivery' &&
    lengthUs >= (consumer.untilUs - consumer.fromUs) * MOST &&
    publisher.untilUs - consumer.untilUs <= (publisher.untilUs - publisher.fromUs) * (1 - MOST)
  );
}

const MOST = 0.8;

/** Publishers without confirms that an alarm blocked. They wait for no answer, so they do not notice the alarm. */
function findBlockedPublishers({ scenario, reasons, endUs }: StallFacts): readonly StallDraft[] {
  return scenario.workloads.flatMap((workload): readonly StallDraft[] => {
    if (!isPublisher(workload) || workload.confirms) return [];
    const { name } = workload;
    const span = reasons.clients.blockedFor(name, endUs);
    if (span === null || span.untilUs - span.fromUs < LONG_WAIT_US) return [];
    const isLasting = span.untilUs === endUs;
    return [
      {
        kind: isLasting ? 'not_published' : 'long_wait',
        sentence: texts.blocked(name, span.fromUs, isLasting ? null : span.untilUs),
        reason: reasons.obstacles.explainOwn(workload, span),
        fromUs: span.fromUs,
        ...(!isLasting && { untilUs: span.untilUs }),
        clients: [name],
      },
    ];
  });
}

function groupByReason(
  waits: readonly ClientWait[],
  findReason: (wait: ClientWait) => Reason | null,
): readonly { readonly reason: Reason | null; readonly together: readonly ClientWait[] }[] {
  const groups = new Map<string, { readonly reason: Reason | null; readonly together: ClientWait[] }>();
  for (const wait of waits) {
    const reason = findReason(wait);
    getOrInsert(groups, reason?.key ?? '', () => ({ reason, together: [] })).together.push(wait);
  }
  return [...groups.values()];
}

function mergeSpans(waits: readonly ClientWait[]): Pick<StallDraft, 'fromUs' | 'untilUs' | 'longest_wait'> {
  const fromUs = Math.min(...waits.map((wait) => wait.fromUs));
  if (waits.some((wait) => wait.isLasting)) return { fromUs };
  const untilUs = Math.max(...waits.map((wait) => wait.untilUs));
  const longestUs = Math.max(...waits.map((wait) => wait.untilUs - wait.fromUs));
  return { fromUs, untilUs, ...(longestUs < untilUs - fromUs && { longest_wait: longestUs / SECOND_US }) };
}

function listWorkloadNames(waits: readonly ClientWait[]): readonly string[] {
  return [...new Set(waits.map(({ workload }) => workload.name))];
}
