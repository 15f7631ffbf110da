/** The conditions and notes of the known gaps in nodes, plugins and the network. */
import { getVersion } from '../../catalog/versions/versions.ts';
import { FRAGMENT_BYTES } from '../../catalog/versions/defaults.ts';
import { UNEXPLAINED } from '../../catalog/versions/evidence.ts';
import { linkRefused } from '../../world/records/links.ts';
import { computeLongestWorkUs, isSubscriber } from '../../scenario/workload-roles.ts';
import type { History } from '../../analysis/facts/cluster/history.ts';
import { formatBytes } from '../words/bytes.ts';
import { nameLink } from '../words/names.ts';
import { formatNounWithNames, formatNumber } from '../words/phrases.ts';
import type { GapFacts } from './known-gaps.ts';

/** A backlog of this size is about as large as one full write-ahead log (WAL). */
const LARGE_BACKLOG_BYTES = 500_000_000;
/** At this rate, recorded crashes caused up to 26 duplicates where no seed has any. */
const BUSY_RATE_PER_SECOND = 200;
/** About what keeps one core busy with a single channel. */
const HEAVY_RATE_PER_SECOND = 10_000;
/** The messages that credit flow lets wait in the mailboxes of a publisher's channel and its queue. */
const MAILBOX_MESSAGES = 800;

function hasShown({ rabbitmq }: GapFacts['scenario'], behaviour: keyof typeof UNEXPLAINED): boolean {
  return UNEXPLAINED[behaviour].includes(getVersion(rabbitmq).name);
}

export function describeSlowSubscribers({ scenario, metrics }: GapFacts): readonly string[] {
  const working = scenario.workloads.filter(isSubscriber).filter((each) => computeLongestWorkUs(each) > 0);
  const names = working.flatMap(({ name, protocol, heartbeatUs }) => {
    if (protocol === undefined || !('qos' in protocol) || protocol.qos !== 0 || heartbeatUs === 0) return [];
    const lagUs = (metrics.byWorkload.get(name)?.end_to_end_latency_max ?? 0) * 1_000_000;
    return lagUs > heartbeatUs ? name : [];
  });
  if (names.length === 0) return [];
  return [
    `Not modelled: ${formatNounWithNames('subscriber', names)} fell behind by more than the keep-alive. A real QoS 0 client that processes in handleMessage then disconnects, and loses what it has not read.`,
  ];
}

export function describeLateRejoin({ scenario, explainer: { history } }: GapFacts): readonly string[] {
  if (!hasShown(scenario, 'lateRejoin')) return [];
  const subscribers = scenario.workloads
    .filter(isSubscriber)
    .filter(({ protocol }) => protocol !== undefined && 'qos' in protocol);
  const hasSubscriber = (node: string, timeUs: number): boolean =>
    subscribers.some(({ name }) => history.client(name).nodeAt(timeUs) === node);
  const hasLed = (node: string): boolean =>
    [...history.queues.known].some(
      ({ type, promotions }) => type === 'quorum' && promotions.some(({ former }) => former === node),
    );
  const healed = history.peers.all.find(
    ({ node, untilUs }) => untilUs < Infinity && hasSubscriber(node, untilUs) && hasLed(node),
  );
  if (healed === undefined) return [];
  return [
    `Not modelled: a real former leader of a quorum queue can rejoin over 20 s after a partition heals. MQTT subscribers on ${healed.node} would receive nothing until then.`,
  ];
}

/** Only the link of an exchange has a queue of its own upstream. */
function listExchangeLinks({ links }: History): readonly string[] {
  return [...links.sources].flatMap(([link, queues]) =>
    [...queues].some((queue) => queue.includes('federation: ')) ? link : [],
  );
}

export function describeRefusedLinks({ explainer: { history } }: GapFacts): readonly string[] {
  const link = listExchangeLinks(history).find((each) =>
    history.links
      .listOutages(each)
      .some(({ end }) => history.records.get(end.number)?.causes.some(({ type }) => type === linkRefused)),
  );
  if (link === undefined) return [];
  return [
    `Not modelled: a broker closed a channel of ${nameLink(link)}. A real link can then delete its upstream queue, with the messages in it.`,
  ];
}

export function describeMinorityLinks({ rules }: GapFacts): readonly string[] {
  if (!rules.includes('BRK-95')) return [];
  return [
    'Not modelled: a real node stops its shovels and federation links while it has no majority. The link of an exchange then deletes its upstream queue, unless resource-cleanup-mode is never.',
  ];
}

export function describeMissedTakeover({ rules }: GapFacts): readonly string[] {
  if (!rules.includes('BRK-96')) return [];
  return [
    'Not modelled: a shovel or federation link failed over after an earlier partition had healed. On a real cluster, it can stay down until a node boots.',
  ];
}

export function describeExceededHops({ rules }: GapFacts): readonly string[] {
  if (!rules.includes('BRK-97')) return [];
  return [
    'Not modelled: a real federation link drops the messages in its backlog that exceed a lowered max-hops.',
  ];
}

export function describePartitionedLinks({
  scenario,
  explainer: { history },
  metrics,
}: GapFacts): readonly string[] {
  if (!hasShown(scenario, 'linkLossAtHeal') || metrics.messages.confirmed_lost > 0) return [];
  const links = listExchangeLinks(history);
  const wasPartitioned = (node: string): boolean => history.nodes.get(node).partition !== null;
  const placed = history.links.placements.find(
    ({ link, node }) => links.includes(link) && wasPartitioned(node),
  );
  if (placed === undefined) return [];
  return [
    `On a real cluster, ${nameLink(placed.link)} can lose a confirmed message when the partition heals. The model rarely shows that.`,
  ];
}

/**
 * Only a whole fragment shows that a peer is alive (NET-2), and a real link needs longer for it than its bandwidth
 * says.
 */
export function describeSlowFragments({ scenario, explainer: { history } }: GapFacts): readonly string[] {
  const isNode = (host: string): boolean => scenario.nodes.some(({ name }) => name === host);
  const link = history.saturations.find(({ from, to, bandwidthBps, loss }) => {
    const fragmentUs = (FRAGMENT_BYTES * 8 * 1_000_000) / bandwidthBps;
    return loss === undefined && isNode(from) && isNode(to) && fragmentUs > scenario.netTicktimeUs / 2;
  });
  if (link === undefined || history.peers.all.length > 0) return [];
  return [
    `Not modelled: TCP retransmissions on the saturated link from ${link.from} to ${link.to}. It is so slow that real nodes can exceed net_ticktime and declare each other down.`,
  ];
}

export function describeExpiredSegments({
  scenario,
  explainer: { history },
  metrics,
  resources = {},
}: GapFacts): readonly string[] {
  const isSized = Object.values(resources).some(({ limits }) => !limits.assumed.includes('disk'));
  if (!isSized || !hasShown(scenario, 'expiredSegments')) return [];
  const names = [...metrics.byQueue].flatMap(([name, { expired }]) =>
    expired > 0 && history.queues.find(name)?.type === 'quorum' ? name : [],
  );
  if (names.length === 0) return [];
  return [
    `Not modelled: users of RabbitMQ 4.1 report segment files that stay after their messages expire, so ${formatNounWithNames('queue', names)} may need more disk space.`,
  ];
}

export function describeMetadataTimeouts({ rules }: GapFacts): readonly string[] {
  if (!rules.includes('K-3')) return [];
  return [
    "Not modelled: a Khepri change that times out can crash the node monitor, delay the removal of other queues, leave a stream's old leader in the metadata, or keep a deleted exchange from being redeclared.",
  ];
}

export function describeHangingAutoheal({ explainer: { history } }: GapFacts): readonly string[] {
  const hangs = [...history.nodes.all].some(({ outage }) => outage?.how === 'autoheal');
  if (history.partitions.rounds.length === 0 || hangs) return [];
  return [
    'Real autoheal more often leaves a node or queue stopped, or a consumer stuck, than the model does.',
  ];
}

export function describeRecoveryTime({
  explainer: { history },
  resources = {},
}: GapFacts): readonly string[] {
  const found = Object.entries(resources).find(
    ([node, { peak_disk_bytes: bytes }]) =>
      bytes > LARGE_BACKLOG_BYTES &&
      history.nodes.get(node).outages.all.some(({ how, untilUs }) => how !== 'frozen' && untilUs < Infinity),
  );
  if (found === undefined) return [];
  const [node, { peak_disk_bytes: bytes }] = found;
  return [
    `Not modelled: the time that ${node} needs to recover up to ${formatBytes(bytes)} when it boots. Set "timings" to that of a real boot.`,
  ];
}

export function describeFlagPause({ scenario, rules }: GapFacts): readonly string[] {
  if (!rules.includes('U-21') || sumPublishingRates(scenario) === 0) return [];
  return ['While feature flags are enabled, real publishers can wait up to 5 s for confirms.'];
}

/** Publishes wait in mailboxes while another node is silent or its link is saturated. */
export function describeMailboxMemory({
  scenario,
  explainer: { history },
  metrics,
  resources = {},
}: GapFacts): readonly string[] {
  const isNode = (host: string): boolean => scenario.nodes.some(({ name }) => name === host);
  const isHeldUp = (node: string): boolean =>
    history.waits.list('host', node).some(({ kind, on }) => kind === 'silence' && isNode(on)) ||
    history.saturations.some(({ from, to }) => from === node && isNode(to));
  const waitingBytes = scenario.workloads.reduce((sum, each) => {
    if (each.kind !== 'publish') return sum;
    const window = Math.min(MAILBOX_MESSAGES, each.maxInFlight ?? Infinity) * each.count;
    return sum + Math.min(window, metrics.byWorkload.get(each.name)?.published ?? 0) * each.bodyBytes;
  }, 0);
  const found = Object.entries(resources).find(
    ([node, { peak_memory_bytes: peakBytes, memory_alarm: alarm, limits }]) =>
      alarm === 'unlikely' && peakBytes + waitingBytes > limits.memory_watermark_bytes && isHeldUp(node),
  );
  if (found === undefined) return [];
  return [
    `Not modelled: the memory of publishes that wait on ${found[0]} for another node. Up to ${formatBytes(waitingBytes)} could raise an alarm.`,
  ];
}

function sumPublishingRates({ workloads }: GapFacts['scenario']): number {
  return workloads.reduce(
    (sum, each) => sum + (each.kind === 'publish' ? (each.ratePerSecond ?? 0) * each.count : 0),
    0,
  );
}

export function describeLostAcknowledgements({
  scenario,
  explainer: { history },
  metrics: { messages },
}: GapFacts): readonly string[] {
  if (messages.acked === 0 || messages.duplicated > 0 || sumPublishingRates(scenario) < BUSY_RATE_PER_SECOND)
    return [];
  const outages = [...history.nodes.all].flatMap((node) => node.outages.all);
  if (!outages.some(({ how }) => how === 'killed' || how === 'powered_off')) return [];
  return [
    'At this rate, a real node that crashes often loses a few acknowledgements, which causes duplicates.',
  ];
}

export function describeProcessorLoad({ scenario, metrics }: GapFacts): readonly string[] {
  const rate = sumPublishingRates(scenario);
  // A burst that is over within a second delays no heartbeat.
  if (rate <= HEAVY_RATE_PER_SECOND || metrics.messages.published <= rate) return [];
  return [
    `Not modelled: the brokers' CPU. At up to ${formatNumber(Math.round(rate))} messages a second, a real cluster can fall behind and time out.`,
  ];
}

export function describeDelayMemory({ rules }: GapFacts): readonly string[] {
  return rules.includes('DM-2')
    ? ['The memory and disk space that delayed messages take are not modelled, so they raised no alarm.']
    : [];
}
