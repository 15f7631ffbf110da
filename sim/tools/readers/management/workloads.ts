/** Turns the traffic of a cluster into the workloads of its derived scenario. */
import type { DataMap } from '../../../scenario/text/document.ts';
import { groupBy } from '../../../kernel/get-or-insert.ts';
import { type ChannelGroup, groupRate, type GroupChannel } from './channel-groups.ts';
import type { ObservedConsuming, QueueFacts } from './facts.ts';
import { sortDistinct, readRate, sum } from './snapshot.ts';
import { computeRelativeDifference, type Share } from './targets.ts';
import { holdsTransientBacklog, isSimulated } from './topology-rows.ts';
import { type ObservedClient, isPersistent, type ObservedTraffic } from './traffic.ts';
import type { DerivedWorkload } from './derived-data.ts';

export interface SketchedWorkload extends DerivedWorkload {
  readonly row: DataMap;
  readonly of: ObservedClient | null;
}

/** A workload before it has a unique name. */
interface Sketch extends Omit<SketchedWorkload, 'row' | 'client' | 'vhost'> {
  readonly count: number;
  readonly kind: 'publish' | 'consume' | 'service' | 'get' | 'rpc';
  readonly keys: DataMap;
}

const STOP = '60s';
const DEFAULT_BODY_BYTES = 1_000;
const PROCESSING_SECONDS_MAX = 0.25;
const KEY_REPEATS_MAX = 10;
/** Transient messages are published one by one at the start, which costs time in every run. */
export const TRANSIENT_BACKLOG_MAX = 5_000;
const ASSUMED_RATE = 2;
const ASSUMED_TOTAL_RATE_MAX = 200;

const formatRate = (rate: number): string => `${Math.max(0.001, Number(rate.toFixed(3)))}/s`;
const formatTime = (seconds: number): string =>
  seconds >= 0.01 ? `${Math.round(seconds * 1_000)}ms` : `${Math.round(seconds * 1_000_000)}us`;
const formatSize = (bytes: number | null): string => `${bytes ?? DEFAULT_BODY_BYTES}B`;
const listQueues = (shares: readonly Share[]): readonly QueueFacts[] =>
  shares.flatMap(({ flow }) => flow.queues).filter(isSimulated);
const listNames = (queues: readonly QueueFacts[]): readonly string[] =>
  sortDistinct(queues.map(({ name }) => name));

/** `assumesLoad`: every queue gets a publisher, because the cluster shows none. */
export function buildWorkloads(
  traffic: readonly ObservedTraffic[],
  nodes: readonly string[],
  assumesLoad: boolean,
): readonly SketchedWorkload[] {
  const queueCount = sum(traffic, ({ queues }) => queues.size);
  const assumedRate = assumesLoad ? Math.min(ASSUMED_RATE, ASSUMED_TOTAL_RATE_MAX / queueCount) : null;
  const uses = new Map<string, number>();
  const unique = (wanted: string): string => {
    // `NAME.1` is the name of a workload's first client.
    const name = wanted.slice(0, 240).replace(/\.(?=\d+$)/, '-');
    const count = (uses.get(name) ?? 0) + 1;
    uses.set(name, count);
    return count === 1 ? name : unique(`${name}-${count}`);
  };
  return traffic.flatMap((own) => {
    const { vhost } = own;
    const sketches = [
      ...own.clients.flatMap((client) => sketchClient(client, own, nodes)),
      ...inventWorkloads(own, nodes, assumedRate),
    ];
    return sketches.map(({ count, kind, keys, ...sketch }) => {
      const name = unique(sketch.name);
      const row = { name, ...(count > 1 && { count }), [kind]: { ...keys, ...(vhost !== '/' && { vhost }) } };
      return { ...sketch, name, vhost, client: sketch.of?.facts.name ?? null, row };
    });
  });
}

/** The API shows only the node that a client uses now, so the others are assumed to be its fallbacks. */
function listAddresses(node: string | null, nodes: readonly string[]): readonly string[] {
  const at = Math.max(0, nodes.indexOf(node ?? ''));
  return [...nodes.slice(at), ...nodes.slice(0, at)];
}

function sketchClient(
  client: ObservedClient,
  { queues }: ObservedTraffic,
  nodes: readonly string[],
): readonly Sketch[] {
  const { group, facts } = client;
  const byNode = [...groupBy(group.members, ({ node }) => node)].toSorted(([a], [b]) =>
    (a ?? '') < (b ?? '') ? -1 : 1,
  );
  const consumed = (facts.consuming?.queues ?? [])
    .flatMap((name) => queues.get(name) ?? [])
    .filter(isSimulated);
  return byNode.flatMap(([node, members]) =>
    listRoles(client, members, consumed).map((role) => ({
      origin: 'client',
      of: client,
      ...role,
      name: byNode.length > 1 && node !== null ? `${facts.name}-on-${node}` : facts.name,
      keys: {
        ...role.keys,
        via: listAddresses(node, nodes),
        ...(group.library.model !== null && { client: group.library.model }),
        ...(group.heartbeatSeconds !== null && { heartbeat: `${group.heartbeatSeconds}s` }),
      },
    })),
  );
}

type SketchRole = Omit<Sketch, 'name' | 'origin' | 'of'>;

/** What the members of a client group on one node do. */
function listRoles(
  client: ObservedClient,
  members: readonly GroupChannel[],
  consumed: readonly QueueFacts[],
): readonly SketchRole[] {
  const { group, facts } = client;
  const shares = client.shares.filter((share) => listQueues([share]).length > 0);
  const part =
    sum(members, ({ channel }) => readRate(channel, 'publish')) / (groupRate(group, 'publish') || 1);
  const connections = new Set(members.map(({ connection }) => connection)).size;
  const publisher = (own: readonly Share[], kind: SketchRole['kind'], keys: DataMap): SketchRole => {
    const rate = part * sum(own, (share) => share.rate);
    const paced = { ...keys, rate: formatRate(rate / connections), stop: STOP };
    return {
      kind,
      count: connections,
      keys: paced,
      publishesTo: listNames(listQueues(own)),
      consumesFrom: [],
      rate,
    };
  };
  const byExchange = [...groupBy(part > 0 ? shares : [], ({ flow }) => flow.exchange).values()];
  if (facts.role === 'rpc_client')
    return byExchange.flat().map((share) =>
      publisher([share], 'rpc', {
        queue: listQueues([share])[0]!.name,
        timeout: '5s',
        body: formatSize(estimateBodyBytes([share], group)),
      }),
    );
  const publishers = byExchange.map((own) =>
    publisher(own, 'publish', { ...buildMessageKeys(own, group), ...buildSafetyKeys(group.publishes) }),
  );
  const { consuming } = facts;
  const [queue] = consumed;
  if (consuming === null || queue === undefined) return publishers;
  const count = sum(members, ({ consumers }) => consumers);
  const reader = { count, publishesTo: [], consumesFrom: listNames(consumed), rate: 0 };
  if (consuming.polls) {
    const every = formatTime(group.members.length / groupRate(group, 'get', 'get_no_ack', 'get_empty'));
    return [
      ...publishers,
      { ...reader, kind: 'get', keys: { queue: queue.name, every, ack: consuming.ack } },
    ];
  }
  const keys = buildConsumerKeys(group, consuming, consumed);
  const { confirms = false, transactional = false } = group.publishes ?? {};
  if (client.answersCalls)
    return consumed.map(({ name }) => ({
      ...reader,
      kind: 'rpc',
      consumesFrom: [name],
      keys: {
        role: 'server',
        queue: name,
        prefetch: consuming.prefetch,
        processing_time: keys.processing_time,
        confirms,
      },
    }));
  const [only, another] = byExchange;
  const message = only === undefined || another !== undefined ? null : buildMessageKeys(only, group);
  // A scenario's service publishes exactly one message for each delivery, without headers.
  if (
    message === null ||
    'headers' in message ||
    computeRelativeDifference(consuming.rate, groupRate(group, 'publish')) > 0.2
  )
    return [...publishers, { ...reader, kind: 'consume', keys }];
  const { publishesTo, rate } = publishers[0]!;
  const publish = { ...message, confirms, ...(transactional && { transaction: true }) };
  return [{ ...reader, publishesTo, rate, kind: 'service', keys: { ...keys, publish } }];
}

/** A queue's own size is exact if the flow is its only source. */
function estimateBodyBytes(shares: readonly Share[], group: ChannelGroup | null): number | null {
  const [{ flow, rate }] = shares as readonly [Share];
  const exact = flow.queues.find(
    (queue) => queue.bodyBytes !== null && computeRelativeDifference(queue.rates?.publish ?? 0, rate) < 0.1,
  );
  return (shares.length === 1 ? exact?.bodyBytes : null) ?? group?.publishedBytes ?? flow.bodyBytes;
}

/** Keys are used in rotation, so a busier flow repeats its key. */
function buildMessageKeys(shares: readonly Share[], group: ChannelGroup | null): DataMap {
  const rates = shares.map(({ rate }) => rate).toSorted((a, b) => a - b);
  const unit = Math.max(rates[0]!, rates.at(-1)! / KEY_REPEATS_MAX);
  const envelopes = shares.flatMap(({ flow, rate }) =>
    Array.from({ length: Math.max(1, Math.round(rate / unit)) }, () => flow.envelopes).flat(),
  );
  const keys = envelopes.map(({ key }) => key);
  const { exchange } = shares[0]!.flow;
  return {
    ...(exchange !== '' && { exchange }),
    routing_key: new Set(keys).size === 1 ? keys[0]! : keys,
    ...(envelopes.some(({ headers }) => headers !== null) && {
      headers: envelopes.map(({ headers }) => headers ?? {}),
    }),
    body: formatSize(estimateBodyBytes(shares, group)),
    ...(isPersistent(listQueues(shares)) === false && { persistent: false }),
  };
}

function buildSafetyKeys(publishes: ChannelGroup['publishes']): DataMap {
  if (publishes?.transactional === true) return { transaction: 1 };
  return publishes?.confirms === false
    ? { confirms: false }
    : { confirms: true, republish_unconfirmed: true };
}

function buildConsumerKeys(group: ChannelGroup, consuming: ObservedConsuming, queues: readonly QueueFacts[]) {
  const { ack, prefetch, globalPrefetch } = consuming;
  const names = listNames(queues);
  const priority = group.consumes?.priority ?? null;
  return {
    queue: names.length === 1 ? names[0]! : names,
    prefetch,
    ...(globalPrefetch > 0 && { global_prefetch: globalPrefetch }),
    ...(ack !== 'manual' && { ack }),
    processing_time: formatTime(estimateProcessingSeconds(group, consuming, queues)),
    ...(priority !== null && { arguments: { 'x-priority': priority } }),
  };
}

/** Only a consumer that is behind reveals its speed. Any other is assumed to be busy half of the time. */
function estimateProcessingSeconds(
  group: ChannelGroup,
  consuming: ObservedConsuming,
  queues: readonly QueueFacts[],
): number {
  const consumers = sum(group.members, (member) => member.consumers);
  const rate = sum(group.members, ({ channel, share }) => share * readRate(channel, 'ack', 'deliver_no_ack'));
  if (rate === 0) return 0;
  const ready = sum(queues, ({ type, backlog, unacknowledged }) =>
    type === 'stream' ? 0 : (backlog ?? 0) - unacknowledged,
  );
  const isBehind =
    ready > Math.max(5 * consumers, rate) || consuming.unacknowledged > Math.max(2 * consumers, 2 * rate);
  return consuming.ack === 'manual' && isBehind
    ? consumers / rate
    : Math.min(PROCESSING_SECONDS_MAX, consumers / rate / 2);
}

/** Workloads for traffic and messages that belong to no visible client. */
function inventWorkloads(
  traffic: ObservedTraffic,
  nodes: readonly string[],
  assumedRate: number | null,
): readonly Sketch[] {
  const base = { origin: 'unseen', of: null, count: 1, publishesTo: [], consumesFrom: [], rate: 0 } as const;
  const publisher = (name: string, share: Share, confirms: boolean): Sketch => ({
    ...base,
    name,
    kind: 'publish',
    publishesTo: listNames(listQueues([share])),
    rate: share.rate,
    keys: {
      ...buildMessageKeys([share], null),
      ...buildSafetyKeys({ confirms, transactional: false }),
      rate: formatRate(share.rate),
      stop: STOP,
      via: nodes,
    },
  });
  const sketches = traffic.unseen.flatMap((share) =>
    listQueues([share])
      .slice(0, 1)
      .map(({ name }) => publisher(`${name}-publisher`, share, traffic.unseenConfirms ?? true)),
  );
  const consumed = new Set(traffic.clients.flatMap(({ facts }) => facts.consuming?.queues ?? []));
  for (const queue of [...traffic.queues.values()].filter(isSimulated)) {
    const { name, consumers, rates, bodyBytes } = queue;
    if (assumedRate !== null) {
      const flow = {
        exchange: '',
        envelopes: [{ key: name, headers: null }],
        queues: [queue],
        rate: 0,
        bodyBytes,
      };
      sketches.push(publisher(`${name}-publisher`, { flow, rate: assumedRate }, true));
    }
    const isRead = consumers === null ? assumedRate !== null : consumers > 0 || (rates?.settle ?? 0) > 0;
    if (isRead && !consumed.has(name))
      sketches.push({
        ...base,
        name: `${name}-consumer`,
        kind: 'consume',
        consumesFrom: [name],
        keys: { queue: name, prefetch: 10, via: nodes },
      });
    if (holdsTransientBacklog(queue))
      sketches.push({
        ...base,
        origin: 'backlog',
        name: `${name}-backlog`,
        kind: 'publish',
        publishesTo: [name],
        keys: {
          routing_key: name,
          messages: Math.min(queue.backlog ?? 0, TRANSIENT_BACKLOG_MAX),
          body: formatSize(bodyBytes),
          persistent: false,
          confirms: true,
          via: listAddresses(queue.leader, nodes),
        },
      });
  }
  return sketches;
}
