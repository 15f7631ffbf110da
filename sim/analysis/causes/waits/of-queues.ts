/** Finds the disruptions of queues: unavailable at the end, or holding messages that nobody consumes. */
import type { Observation, ObservedQueue } from '../../../world/records/observation.ts';
import { omitCluster, parseQueueKey } from '../../../world/records/queue-key.ts';
import { type ScenarioCluster, listClusters } from '../../../scenario/clusters.ts';
import type { NodeSpec } from '../../../scenario/model-parts.ts';
import type { Workload } from '../../../scenario/model.ts';
import { getWorkloadQueues } from '../../../scenario/workload-clients.ts';
import { getOrInsert, groupBy } from '../../../kernel/get-or-insert.ts';
import type { DisruptionDraft, WaitFacts, WaitCauseDraft } from './facts.ts';
import { seesMajority } from '../../facts/cluster/states.ts';
import { citeCause, type WaitReason } from '../evidence/wait-reason.ts';
import { buildRecoveryWaits, stopEverybody } from './recovery-waits.ts';
import { makeWaitStatement } from './wait-statement.ts';

/** Queues that clients cannot use at the end although nodes run. Queues with the same reason are reported together. */
export function findQueueDisruptions(
  facts: WaitFacts,
  { queues, seenBy, running }: Observation,
): readonly DisruptionDraft[] {
  const { scenario, reasons, identify, getCounts, endUs, routes } = facts;
  const byReason = new Map<
    string,
    { readonly reason: WaitReason; readonly names: string[]; readonly nodes: readonly string[] }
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
    // After a partition, some nodes can still consider a queue down while others use it. Only classic queues are then
    // unreachable.
    const blind = views.filter(([, view]) => !isUsable(view)).map(([node]) => node);
    const isMissed = (usesOf.get(name) ?? []).some(({ client }) =>
      client.via.some((host) => blind.includes(host.name)),
    );
    // A queue that has taken a message works, whatever its nodes report about its members.
    if (isUsed ? queue.type !== 'classic' || !isMissed : routes.workingQueues.has(name)) continue;
    const nodes = isUsed ? blind : [];
    const reason = isUsed
      ? reasons.clients.explainLostSight(name, blind, running, endUs)
      : reasons.clients.explainQueue(name, endUs);
    getOrInsert(byReason, identify(reason).ofAnyQueue, () => ({ reason, names: [], nodes })).names.push(name);
  }
  return [...byReason.values()].map(({ reason, names, nodes }) => ({
    kind: 'queue_down',
    statement: makeWaitStatement('queueDown', names, nodes),
    reason,
    // The start is limited to the end of the run, because the reason's record may come during the drain.
    ...stopUsers(names, Math.min(reason.timeUs, endUs), facts),
    nodes,
    queues: names,
    messages: names.reduce((sum, name) => sum + getCounts(name).unreachable, 0),
  }));
}

/** Nobody waits for queues that no client or message of the run needs. */
function stopUsers(
  queues: readonly string[],
  fromUs: number,
  facts: WaitFacts,
): Pick<DisruptionDraft, 'fromUs' | 'waits'> {
  return queues.every((name) => isUnused(name, facts))
    ? { fromUs, waits: [] }
    : stopEverybody(fromUs, facts.endUs);
}

/** True if the run has traffic, and nothing leads it to this queue. */
function isUnused(queue: string, { scenario, reasons, getCounts, hasRouted }: WaitFacts): boolean {
  const { workloads, topology } = scenario;
  if (!hasRouted || getCounts(queue).published > 0) return false;
  // A namesake in another virtual host or cluster counts, too.
  const isMeant = (name: string): boolean => name === queue || `/${omitCluster(queue)}`.endsWith(`/${name}`);
  const isUser = (client: Workload): boolean =>
    listNamedQueues(client).some(isMeant) || reasons.identity.admits(queue, { workload: client.name });
  return !workloads.some(isUser) && !topology?.bindings.some(({ destination }) => isMeant(destination));
}

/** Lists the queues that a client names: the queues that it consumes, and the routing keys of its messages. */
function listNamedQueues(client: Workload): readonly string[] {
  return [...getWorkloadQueues(client), ...('routingKeys' in client ? client.routingKeys : [])];
}

/**
 * Finds durable queues that nobody has deleted, and that no running node knows anymore: the cluster lost its metadata.
 * They take their reason from the disruption of the cluster.
 */
export function findForgottenQueues(
  facts: WaitFacts,
  { nodes, queues, seenBy }: Observation,
  clusters: readonly DisruptionDraft[],
): readonly DisruptionDraft[] {
  const { scenario, reasons, endUs, getCounts } = facts;
  const [disruption] = clusters;
  const serves = (queue: string): boolean =>
    findQueueCluster(scenario.nodes, queue).nodes.some(({ name }) => nodes[name]?.state === 'running');
  if (disruption === undefined || Object.keys(nodes).some((node) => reasons.nodes.hasLeft(node))) return [];
  const visibleQueues = new Set([queues, ...Object.values(seenBy)].flatMap((each) => Object.keys(each)));
  const names = reasons.clients.lastingQueues().filter((name) => !visibleQueues.has(name) && serves(name));
  if (names.length === 0) return [];
  return [
    {
      kind: 'queue_down',
      statement: makeWaitStatement('queuesForgotten', names),
      reason: disruption.reason,
      ...stopUsers(names, disruption.reason?.timeUs ?? endUs, facts),
      queues: names,
      messages: names.reduce((sum, name) => sum + getCounts(name).unreachable, 0),
    },
  ];
}

/** Quorum queues that keep dead letters (QQ-25) because no target takes them. */
export function findKeptLetters(
  { reasons, endUs }: WaitFacts,
  { queues }: Observation,
): readonly DisruptionDraft[] {
  return Object.entries(queues).flatMap(([name, queue]): readonly DisruptionDraft[] => {
    const kept = queue.type === 'quorum' ? (queue.messages_dlx ?? 0) : 0;
    if (kept === 0) return [];
    const reason = reasons.clients.explainKeptLetters(name, endUs);
    const statement = makeWaitStatement('keptLetters', name, kept);
    return [
      {
        kind: 'not_consumed',
        statement,
        reason,
        ...stopEverybody(reason.timeUs, endUs),
        queues: [name],
        messages: kept,
      },
    ];
  });
}

/** The cluster of a queue. The first cluster has no key, so every queue could belong to it. */
function findQueueCluster(nodes: readonly NodeSpec[], queue: string): ScenarioCluster {
  return listClusters(nodes).findLast(({ key }) => parseQueueKey(key, queue) !== null)!;
}

function isUsable(queue: ObservedQueue): boolean {
  if (!seesMajority(queue)) return false;
  return queue.state === 'running' || queue.state === 'syncing';
}

/** True if the disruption affects this queue, and concerns the node of the client. */
export function isDownFor(
  { kind, queues, nodes = [] }: DisruptionDraft,
  queue: string,
  { via }: Workload,
): boolean {
  const isConcerned = nodes.length === 0 || via.every(({ name }) => nodes.includes(name));
  return kind === 'queue_down' && queues?.includes(queue) === true && isConcerned;
}

export function findUnservedQueues(
  { unserved, reasons, identify, endUs, getCounts }: WaitFacts,
  atEnd: readonly DisruptionDraft[],
): readonly WaitCauseDraft[] {
  const downFor = (queue: string, consumers: readonly Workload[]): WaitReason | null =>
    atEnd.find((draft) => consumers.every((consumer) => isDownFor(draft, queue, consumer)))?.reason ?? null;
  const explained = unserved
    .filter(({ queue }) => getCounts(queue).held_back === 0)
    .map((each) => {
      const { queue, sinceUs, consumers } = each;
      const period = { workloads: consumers, queue, fromUs: sinceUs, untilUs: endUs, isLasting: true };
      const reason = downFor(queue, consumers) ?? reasons.obstacles.explain({ ...period, wants: 'delivery' });
      return { ...each, reason };
    });
  // The readers of a stream that starve for one reason share a wait cause.
  const groups = groupBy(explained, ({ queue, reason }) => `${queue}\n${reason && identify(reason).key}`);
  return [...groups.values()].map((alike) => {
    const { queue, returned, reason } = alike[0]!;
    const consumers = alike.flatMap((each) => each.consumers);
    const sinceUs = Math.min(...alike.map((each) => each.sinceUs));
    const servedUs = Math.max(...alike.map((each) => each.servedUs));
    // Unacknowledged messages are back in the queue once their consumers are gone.
    const isRequeued = consumers.every(({ name }) => !reasons.history.client(name).consumes);
    const messages = Math.max(...alike.map((each) => each.messages)) + (isRequeued ? returned : 0);
    const clients = consumers.map(({ name }) => name);
    const starved = alike.flatMap((each) => each.instances ?? each.consumers.map(({ name }) => name));
    // The other consumers may be idle only because they have handled their whole share.
    const isHeld = reason?.kind === 'wait_frozen' && consumers.reduce((sum, { count }) => sum + count, 0) > 1;
    const ofQueue =
      reason?.kind === 'onForgottenNode'
        ? makeWaitStatement('stranded', queue, messages)
        : makeWaitStatement('notConsumed', starved, queue, messages, servedUs);
    return {
      kind: 'not_consumed',
      statement: isHeld ? makeWaitStatement('heldByFrozen', queue, messages) : ofQueue,
      reason,
      waits: buildRecoveryWaits(
        clients,
        { fromUs: isHeld ? reason.timeUs : sinceUs, untilUs: endUs },
        'never',
        [queue],
      ),
      queues: [queue],
      messages,
    };
  });
}

/** Messages in a cluster that their consumers have left, grouped for each cluster. */
export function findQueuesLeftBehind({
  leftBehind,
  scenario,
  reasons,
  endUs,
}: WaitFacts): readonly DisruptionDraft[] {
  const { nodes } = scenario;
  return [...groupBy(leftBehind, ({ queue }) => findQueueCluster(nodes, queue))].map(([cluster, own]) => {
    const { move } = own.toSorted((a, b) => b.move.timeUs - a.move.timeUs)[0]!;
    const clients = [...new Set(own.flatMap(({ consumers }) => consumers))];
    const queues = own.map(({ queue }) => queue);
    const messages = own.reduce((sum, each) => sum + each.messages, 0);
    return {
      kind: 'left_behind',
      statement: makeWaitStatement('leftBehind', cluster.name, messages),
      reason: reasons.clients.explainMove(clients, move),
      fromUs: move.timeUs,
      waits: buildRecoveryWaits(clients, { fromUs: move.timeUs, untilUs: endUs }, 'never', queues),
      queues,
      messages,
    };
  });
}

/** Shovels and federation links that leave messages where they are. */
export function findIdleLinks({ idleLinks: links, reasons, endUs }: WaitFacts): readonly DisruptionDraft[] {
  return links.map(({ link, queue, messages, sinceUs }) => ({
    kind: 'not_consumed',
    statement: makeWaitStatement('idleLink', link, queue, messages, sinceUs),
    reason: reasons.obstacles.explainIdleLink(queue, { fromUs: sinceUs, untilUs: endUs }),
    ...stopEverybody(sinceUs, endUs),
    queues: [queue],
    messages,
  }));
}

export function findSpinningQueues({ spinning, endUs }: WaitFacts): readonly WaitCauseDraft[] {
  return spinning.map(({ queue, messages, behind, consumers, cause, timeUs }) => {
    const clients = consumers.map(({ name }) => name);
    return {
      kind: 'not_consumed',
      statement: makeWaitStatement('spinning', clients, queue, messages, behind),
      isLoop: true,
      reason: citeCause(cause),
      waits: buildRecoveryWaits(clients, { fromUs: timeUs, untilUs: endUs }, 'never', [queue]),
      queues: [queue],
      messages: messages + behind,
    };
  });
}
