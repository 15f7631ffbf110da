/** Joins the clients of one virtual host with its queues: who publishes where, who answers whom, and who polls what. */
import type { DataMap } from '../../../scenario/text/document.ts';
import { getOrInsert } from '../../../kernel/get-or-insert.ts';
import { type ChannelGroup, groupRate } from './channel-groups.ts';
import type { ClientGroup, ObservedConsuming, ObservedPublishing, QueueFacts } from './facts.ts';
import { type ObservedFlow, inferFlows, NOISE_SHARE, type VhostTopology } from './flows.ts';
import { sortDistinct, readLatestRate, readNumber, readRate, sum, readTotal } from './snapshot.ts';
import { computeRelativeDifference, type ObservedSender, type Share, Targets } from './targets.ts';

/** A client group with the flows that it feeds. */
export interface ObservedClient {
  readonly group: ChannelGroup;
  readonly facts: Omit<ClientGroup, 'workloads'>;
  readonly shares: readonly Share[];
  /** True if it answers the calls of an RPC client that is visible too. */
  readonly answersCalls: boolean;
}

export interface ObservedTraffic {
  readonly vhost: string;
  readonly queues: ReadonlyMap<string, QueueFacts>;
  readonly clients: readonly ObservedClient[];
  /** Flows that no open channel explains. */
  readonly unseen: readonly Share[];
  readonly unseenConfirms: boolean | null;
}

type GroupSender = ObservedSender & { readonly group: ChannelGroup };

/** A consumer that holds fewer messages, and has room for more, may just be busy with its first ones. */
const HELD_WITHOUT_ACK_MIN = 10;
/** Unseen traffic below this share of a virtual host's rate disappears in the noise of its totals. */
const UNSEEN_SHARE_MIN = 0.03;

/** `totals` is the virtual host's own row. */
export function inferTraffic(
  topology: Omit<VhostTopology, 'estimateBodyBytes'>,
  groups: readonly ChannelGroup[],
  totals: DataMap,
): ObservedTraffic {
  const { vhost, routing } = topology;
  const queues = new Map(topology.queues.map((queue) => [queue.name, queue]));
  const readers = new Map<string, ChannelGroup[]>();
  for (const group of groups)
    for (const queue of group.consumes?.queues ?? []) getOrInsert(readers, queue, () => []).push(group);
  const estimateBodyBytes = ({ name, bodyBytes }: QueueFacts): number | null =>
    bodyBytes ??
    readers.get(name)?.find(({ consumes }) => consumes?.queues.length === 1)?.deliveredBytes ??
    null;

  const isReplyQueue = (name: string): boolean =>
    queues.get(name)?.exclusive === true && routing?.isBound(vhost, name) !== true;
  const allFlows = inferFlows({ ...topology, estimateBodyBytes });
  const flows = allFlows.filter((flow) => !flow.queues.every(({ name }) => isReplyQueue(name)));
  const senders = groups.map(toSender).filter(({ rate }) => rate > 0);
  const targets = new Targets(flows);
  const listExchanges = ({ group }: GroupSender): readonly string[] => group.exchanges ?? [];

  // A caller waits on a reply queue, and sends to a queue whose consumer also publishes.
  const publishingApplications = new Set(senders.map(({ group }) => group.application));
  const findServers = (flow: ObservedFlow): readonly ChannelGroup[] =>
    flow.queues
      .flatMap(({ name }) => readers.get(name) ?? [])
      .filter(({ application }) => publishingApplications.has(application));
  const waitsForReplies = ({ members }: ChannelGroup): boolean =>
    members.some(({ exclusiveQueues }) => exclusiveQueues.some(isReplyQueue));
  const calling = new Set(groups.filter(waitsForReplies).map(({ application }) => application));
  const callers = senders
    .filter(({ group }) => calling.has(group.application) && group.consumes === null)
    .map((sender) => ({
      ...sender,
      mayFeed: (flow: ObservedFlow) => sender.mayFeed(flow) && findServers(flow).length > 0,
    }));
  const calls = [...targets.assign(callers, listExchanges)].filter(([, shares]) => shares.length > 0);
  const callerGroups = new Set(calls.map(([{ group }]) => group));
  const servers = new Set(calls.flatMap(([, shares]) => shares.flatMap(({ flow }) => findServers(flow))));
  // A server may reply on a channel of its own.
  const replyRates = new Map<string, number>();
  for (const server of servers)
    if (server.publishes === null)
      replyRates.set(
        server.application,
        (replyRates.get(server.application) ?? 0) + groupRate(server, 'deliver_get'),
      );
  const replies = ({ group, rate }: GroupSender): boolean =>
    servers.has(group) ||
    computeRelativeDifference(rate, replyRates.get(group.application) ?? 0) <= NOISE_SHARE;

  const others = senders.filter((sender) => !callerGroups.has(sender.group) && !replies(sender));
  const shares = new Map(
    [...calls, ...targets.assign(others, listExchanges)].map(([{ group }, own]) => [group, own]),
  );
  const unseen = targets.unclaimed().filter(({ flow, rate }) => rate > 2 * NOISE_SHARE * flow.rate);
  const flowsByExchange = new Map<string, number>();
  for (const { exchange } of flows) flowsByExchange.set(exchange, (flowsByExchange.get(exchange) ?? 0) + 1);
  /** True if the group feeds every flow that it could be feeding. */
  const isCertain = ({ exchanges }: ChannelGroup, own: readonly Share[]): boolean =>
    own.length > 0 &&
    own.length ===
      (exchanges === null ? flows.length : sum(exchanges, (name) => flowsByExchange.get(name) ?? 0)) &&
    (own.length === 1 || senders.length === 1);
  const polled = pairPolledQueues(groups, topology.queues);

  const repliers = new Set(senders.filter(replies).map(({ group }) => group));
  const callerApplications = new Set([...callerGroups].map(({ application }) => application));
  // Direct replies enter the default exchange but reach no queue, and their callers look like plain publishers.
  const { rateIn = 0, rateOut = 0 } = topology.exchanges.find(({ name }) => name === '') ?? {};
  const rpcRole = (group: ChannelGroup, own: readonly Share[]): ClientGroup['role'] | null => {
    const onlyWaits = group.publishes === null && group.consumes === null && waitsForReplies(group);
    if (callerGroups.has(group) || (onlyWaits && callerApplications.has(group.application)))
      return 'rpc_client';
    const { rate } = toSender(group);
    const repliesDirectly =
      group.consumes !== null && own.length === 0 && rate > 0 && rateIn - rateOut > rate / 2;
    return servers.has(group) || repliers.has(group) || repliesDirectly ? 'rpc_server' : null;
  };

  const clients = groups.map((group): ObservedClient => {
    const own = shares.get(group) ?? [];
    const publishing = describePublishing(group, own, isCertain(group, own));
    const consuming = describeConsuming(group, queues, polled);
    const facts = buildFacts(group, rpcRole(group, own) ?? classifyRole(group), publishing, consuming);
    return { group, shares: own, facts, answersCalls: servers.has(group) };
  });
  return { vhost, queues, clients, unseen, unseenConfirms: inferUnseenConfirms(groups, unseen, totals) };
}

function toSender(group: ChannelGroup): GroupSender {
  const { name, publishes, exchanges, consumes, publishedBytes } = group;
  const ownQueues = new Set(consumes?.queues);
  const routed = groupRate(group, 'publish') - groupRate(group, 'drop_unroutable', 'return_unroutable');
  return {
    group,
    name,
    rate: publishes === null || routed < NOISE_SHARE * groupRate(group, 'publish') ? 0 : routed,
    bodyBytes: publishedBytes,
    // A service that fed its own queue would loop in the derived scenario.
    mayFeed: (flow) =>
      (exchanges?.includes(flow.exchange) ?? true) &&
      (ownQueues.size === 0 || !flow.queues.some((queue) => ownQueues.has(queue.name))),
  };
}

function classifyRole({ publishes, consumes, members }: ChannelGroup): ClientGroup['role'] {
  if (publishes !== null) return consumes === null ? 'publisher' : 'service';
  return consumes !== null || members[0]?.exclusiveQueues.length ? 'consumer' : 'idle';
}

function buildFacts(
  { name, vhost, user, library, members, heartbeatSeconds }: ChannelGroup,
  role: ClientGroup['role'],
  publishing: ObservedPublishing | null,
  consuming: ObservedConsuming | null,
): ObservedClient['facts'] {
  return {
    name,
    vhost,
    user,
    library: library.text,
    role,
    connections: new Set(members.map(({ connection }) => connection)).size,
    channels: members.filter(({ channel }) => 'name' in channel).length,
    nodes: sortDistinct(members.flatMap(({ node }) => node ?? [])),
    heartbeatSeconds,
    publishing,
    consuming,
    exclusiveQueues: sortDistinct(members.flatMap(({ exclusiveQueues }) => exclusiveQueues)),
  };
}

/** Null if none of the queues shows it. */
export function isPersistent(queues: readonly QueueFacts[]): boolean | null {
  const shares = queues.flatMap(({ transientShare }) => transientShare ?? []);
  return shares.length === 0 ? null : shares.some((share) => share < 0.5);
}

function describePublishing(
  group: ChannelGroup,
  shares: readonly Share[],
  queuesAreFact: boolean,
): ObservedPublishing | null {
  if (group.publishes === null) return null;
  const queues = shares.flatMap(({ flow }) => flow.queues);
  return {
    rate: groupRate(group, 'publish'),
    droppedRate: groupRate(group, 'drop_unroutable'),
    ...group.publishes,
    persistent: isPersistent(queues),
    bodyBytes: group.publishedBytes,
    queues: sortDistinct(queues.map(({ name }) => name)),
    queuesAreFact,
  };
}

interface Polled {
  readonly queueOf: ReadonlyMap<ChannelGroup, string>;
  readonly isCertain: boolean;
}

/** Pairs the pollers and the polled queues in the order of their rates. */
function pairPolledQueues(groups: readonly ChannelGroup[], queues: readonly QueueFacts[]): Polled {
  const pollRate = (group: ChannelGroup): number => groupRate(group, 'get', 'get_no_ack', 'get_empty');
  const pollers = groups
    .filter(({ consumes }) => consumes?.polls)
    .toSorted((a, b) => pollRate(b) - pollRate(a));
  const polled = queues
    .map(({ name, rates }) => ({ name, rate: rates?.poll ?? 0 }))
    .filter(({ rate }) => rate > 0)
    .toSorted((a, b) => b.rate - a.rate);
  const queueOf = new Map<ChannelGroup, string>();
  for (const [index, group] of pollers.entries()) {
    const queue = polled[Math.min(index, polled.length - 1)];
    if (queue !== undefined) queueOf.set(group, queue.name);
  }
  return { queueOf, isCertain: polled.length === 1 };
}

function describeConsuming(
  group: ChannelGroup,
  queues: ObservedTraffic['queues'],
  polled: Polled,
): ObservedConsuming | null {
  const { consumes, members } = group;
  if (consumes === null) return null;
  const { autoAck, prefetch, globalPrefetch, polls } = consumes;
  const names = polls ? [polled.queueOf.get(group) ?? []].flat() : consumes.queues;
  const held = sum(
    members,
    ({ channel, share }) => share * (readNumber(channel, 'messages_unacknowledged') ?? 0),
  );
  const total = (counter: string): number => sum(members, ({ channel }) => readTotal(channel, counter));
  const hasWaiting = names.some((name) => {
    const queue = queues.get(name);
    return queue !== undefined && (queue.backlog ?? 0) - queue.unacknowledged >= HELD_WITHOUT_ACK_MIN;
  });
  const neverAcks =
    total('ack') === 0 &&
    total('deliver_get') > 0 &&
    held > 0 &&
    (held >= HELD_WITHOUT_ACK_MIN || hasWaiting);
  const manualAck = neverAcks ? 'never' : 'manual';
  return {
    rate: sum(members, ({ channel, share }) => share * readRate(channel, 'deliver_get')),
    ack: autoAck ? 'auto' : manualAck,
    prefetch,
    globalPrefetch,
    unacknowledged: autoAck ? 0 : Math.round(held),
    polls,
    queues: names,
    queuesAreFact: !polls || polled.isCertain,
  };
}

/** The virtual host counts the publishes and confirms of closed channels too, so the difference belongs to those. */
function inferUnseenConfirms(
  groups: readonly ChannelGroup[],
  unseen: readonly Share[],
  totals: DataMap,
): boolean | null {
  const channels = [...new Set(groups.flatMap(({ members }) => members.map(({ channel }) => channel)))];
  const gap = (counter: string): number =>
    readLatestRate(totals, counter) - sum(channels, (channel) => readLatestRate(channel, counter));
  const rate = sum(unseen, (share) => share.rate);
  if (
    rate < UNSEEN_SHARE_MIN * readLatestRate(totals, 'publish') ||
    computeRelativeDifference(rate, gap('publish')) > 0.4
  )
    return null;
  if (gap('confirm') < 0.25 * rate) return false;
  return gap('confirm') > 0.75 * rate ? true : null;
}
