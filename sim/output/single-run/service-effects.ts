/** The problems of the service itself, which an answer shows whatever became of the messages. */
import { groupBy } from '../../kernel/get-or-insert.ts';
import type { Observation, ObservedQueue } from '../../world/records/observation.ts';
import type { Workload } from '../../scenario/model.ts';
import { computeLongestWorkUs } from '../../scenario/workload-roles.ts';
import type { LedgerMetrics } from '../../analysis/causes/ledger.ts';
import type { History } from '../../analysis/facts/cluster/history.ts';
import type { Span } from '../../analysis/facts/cluster/spans.ts';
import { LONG_WAIT_US } from '../../analysis/facts/messages/accounts.ts';
import { listClientNames } from '../../analysis/facts/messages/availability.ts';
import {
  capitalise,
  chooseVerb,
  formatNumber,
  formatSeconds,
  formatSubject,
  formatTimes,
  listFew,
  formatNounWithNames,
} from '../../text/phrases.ts';
import type { ServiceEffect } from '../../analysis/result/answer.ts';
import type { Vocabulary } from '../words/vocabulary.ts';
import { isLock } from '../../analysis/facts/cluster/replies.ts';

/** A failover disconnects a client once, and a rolling restart once for each node that it lands on. */
const DISCONNECTIONS_MIN = 4;

export interface ServiceFacts extends Pick<LedgerMetrics, 'byWorkload' | 'outboxWaits'> {
  readonly workloads: readonly Workload[];
  readonly history: History;
  readonly observation: Observation;
  readonly endUs: number;
  readonly words: Vocabulary;
  /** In seconds. */
  readonly confirmLatencyP99: number;
  /** The longest time in seconds in which a client made no progress. */
  readonly longestWait: number;
}

export function listServiceEffects(facts: ServiceFacts): readonly ServiceEffect[] {
  return [
    ...listAlarms(facts),
    ...listBlocks(facts),
    ...listOutages(facts, 'paused'),
    ...listOutages(facts, 'autoheal'),
    ...listIsolatedNodes(facts),
    ...listSlowConfirms(facts),
    ...listGrowingOutboxes(facts),
    ...listBacklogs(facts),
    ...listDisconnections(facts),
    ...listLockouts(facts),
    ...listLostRedundancy(facts),
  ];
}

function formatLongest(spans: readonly Span[], endUs: number): string {
  if (spans.every(({ untilUs }) => untilUs >= endUs)) return 'until the end of the run';
  const longestUs = Math.max(...spans.map(({ fromUs, untilUs }) => Math.min(untilUs, endUs) - fromUs));
  const rest = spans.some(({ untilUs }) => untilUs >= endUs) ? ', and a block remains at the end' : '';
  return `for ${spans.length === 1 ? '' : 'up to '}${formatSeconds(longestUs / 1_000_000)}${rest}`;
}

function listAlarms({ history, endUs }: ServiceFacts): readonly ServiceEffect[] {
  const alarms = history.alarms.all.filter(({ fromUs }) => fromUs < endUs);
  return [...groupBy(alarms, ({ resource }) => resource)].map(([resource, own]) => {
    const nodes = listFew([...new Set(own.map(({ node }) => node))], 'nodes');
    const what = own.length === 1 ? `a ${resource} alarm` : `${formatNumber(own.length)} ${resource} alarms`;
    return { kind: 'alarm', count: own.length, sentence: `${nodes} raised ${what}.` };
  });
}

function listBlocks({ history, endUs }: ServiceFacts): readonly ServiceEffect[] {
  const listBlocks = (name: string) =>
    history
      .client(name)
      .blocks()
      .filter(({ fromUs }) => fromUs < endUs);
  const names = history.clients.connected().filter((name) => listBlocks(name).length > 0);
  if (names.length === 0) return [];
  const blocks = names.flatMap(listBlocks);
  const alarms = blocks.flatMap(({ because }) => history.behind(because, 'alarm') ?? []);
  const [alarm, other] = new Set(alarms.map(({ resource, node }) => ` by the ${resource} alarm on ${node}`));
  const by = alarms.length === blocks.length && other === undefined ? alarm : '';
  const nodes = listFew([...new Set(blocks.map(({ node }) => node))], 'nodes');
  const sentence = `${formatSubject('publisher', names)} on ${nodes} ${chooseVerb(names, 'was', 'were')} blocked${by} ${formatLongest(blocks, endUs)}.`;
  const longestUs = blocks.reduce(
    (most, { fromUs, untilUs }) => Math.max(most, Math.min(untilUs, endUs) - fromUs),
    0,
  );
  return [{ kind: 'blocked', count: blocks.length, seconds: longestUs / 1_000_000, sentence }];
}

function listOutages({ history, endUs }: ServiceFacts, how: 'paused' | 'autoheal'): readonly ServiceEffect[] {
  const outages = [...history.nodes.all].flatMap((node) =>
    node.listOutages(how).filter(({ fromUs }) => fromUs < endUs),
  );
  if (outages.length === 0) return [];
  const describe = (own: readonly Span[]): string =>
    (own.length === 1 ? '' : ` ${formatTimes(own.length)}`) +
    (how === 'paused' && own.length === 1 ? ` ${formatLongest(own, endUs)}` : '');
  const byNode = groupBy(outages, ({ node }) => node);
  const sentence = [...groupBy([...byNode.keys()].toSorted(), (node) => describe(byNode.get(node)!))]
    .map(([extent, nodes]) => {
      const names = listFew(nodes, 'nodes');
      return how === 'paused' ? `${names} paused${extent}.` : `Autoheal restarted ${names}${extent}.`;
    })
    .join(' ');
  return [{ kind: how, count: outages.length, sentence }];
}

/** Nodes that run without a majority of the running members, although no node reports a partition. */
function listIsolatedNodes({
  observation: { members, running, nodes },
}: ServiceFacts): readonly ServiceEffect[] {
  if (Object.values(nodes).some(({ partitions }) => partitions.length > 0)) return [];
  const isolated = Object.entries(running).flatMap(([name, seen]) => {
    const peers = (members[name] ?? []).filter((peer) => members[peer]?.includes(name) === true);
    return peers.filter((peer) => seen.includes(peer)).length * 2 <= peers.length && peers.length > 1
      ? name
      : [];
  });
  if (isolated.length === 0) return [];
  const sentence = `${listFew(isolated, 'nodes')} ${chooseVerb(isolated, 'is', 'are')} running, but out of contact with the rest of the cluster.`;
  return [{ kind: 'isolated', count: isolated.length, sentence }];
}

/** Behind a slow link, confirms keep arriving, so that no wait shows how late they are. */
function listSlowConfirms({ confirmLatencyP99, longestWait, words }: ServiceFacts): readonly ServiceEffect[] {
  if (confirmLatencyP99 < Math.max(LONG_WAIT_US / 1_000_000, 2 * longestWait)) return [];
  const sentence = `${capitalise(words.confirms)} fell behind: their latency reached ${formatSeconds(confirmLatencyP99)} (p99).`;
  return [{ kind: 'slow_confirms', count: 1, sentence }];
}

/** A publisher that cannot keep up with its outbox gets confirms all along, so that no wait shows it. */
function listGrowingOutboxes({ outboxWaits }: ServiceFacts): readonly ServiceEffect[] {
  const growing = outboxWaits.filter((each) => each.growing);
  if (growing.length === 0) return [];
  const names = growing.map(({ client }) => client);
  const sentence = `The ${chooseVerb(names, 'outbox', 'outboxes')} of ${formatNounWithNames('publisher', names)} kept growing: messages spent up to ${formatSeconds(growing[0]!.seconds)} there.`;
  return [{ kind: 'outbox', count: names.length, sentence }];
}

/** Messages can wait long for a busy consumer, even within its prefetch, while no client waits at all. */
function listBacklogs({ workloads, byWorkload, longestWait }: ServiceFacts): readonly ServiceEffect[] {
  const behind = workloads.flatMap((workload) => {
    const workS = computeLongestWorkUs(workload) / 1_000_000;
    return listClientNames(workload).flatMap((client) => {
      const metrics = byWorkload.get(client);
      const latency = metrics?.end_to_end_latency_max ?? 0;
      const isOwnPace = (metrics?.delivered_unique ?? 0) * workS >= latency;
      const isLate = latency >= LONG_WAIT_US / 1_000_000 + 2 * (longestWait + workS);
      return isOwnPace && isLate ? { name: workload.name, latency } : [];
    });
  });
  if (behind.length === 0) return [];
  const names = [...new Set(behind.map(({ name }) => name))];
  const longest = formatSeconds(Math.max(...behind.map(({ latency }) => latency)));
  const sentence = `${formatSubject('consumer', names)} fell behind: messages waited up to ${longest}.`;
  return [{ kind: 'backlog', count: names.length, sentence }];
}

function listDisconnections({ history, endUs }: ServiceFacts): readonly ServiceEffect[] {
  const [worst] = history.clients
    .connected()
    .map((name) => ({ name, count: history.client(name).countDisconnectionsPerClient(endUs) }))
    .toSorted((a, b) => b.count - a.count);
  if (worst === undefined || worst.count < DISCONNECTIONS_MIN) return [];
  const sentence = `Client "${worst.name}" lost its connection ${formatTimes(worst.count)}.`;
  return [{ kind: 'disconnections', count: worst.count, sentence }];
}

/** A client that waits for an exclusive queue or subscription may be a standby, so no wait cause reports it. */
function listLockouts({ history }: ServiceFacts): readonly ServiceEffect[] {
  const names = history.clients.connected().filter((name) => {
    const refusal = history.client(name).lasting('channel_closed');
    return refusal !== null && isLock(refusal);
  });
  if (names.length === 0) return [];
  const sentence = `${formatSubject('client', names)} ${chooseVerb(names, 'is', 'are')} locked out of a queue that another connection uses exclusively.`;
  return [{ kind: 'locked_out', count: names.length, sentence }];
}

/** Queues that work at the end, with fewer replicas that could take over than they once had. */
function listLostRedundancy({ history, observation }: ServiceFacts): readonly ServiceEffect[] {
  const reduced = Object.entries(observation.queues).flatMap(([name, queue]) => {
    if (queue.state !== 'running' || history.queues.listRivalLeaders(name).length > 0) return [];
    const [left, full] = countReplicas(queue, history.queue(name).replicas.mirrors.at(0).length);
    return left < full ? [{ name, left, full }] : [];
  });
  const [worst] = reduced.toSorted((a, b) => a.left - b.left);
  if (worst === undefined) return [];
  const names = reduced.map(({ name }) => name);
  const least = reduced.every(({ left }) => left === worst.left) ? '' : 'as few as ';
  const sentence = `${formatSubject('queue', names)} ended with ${least}${worst.left} of ${worst.full} replicas in sync.`;
  const down = Object.values(observation.nodes).filter(({ state }) => state !== 'running').length;
  const isExpected = reduced.every(({ left, full }) => full - left <= down);
  return [
    { kind: 'lost_redundancy', count: names.length, sentence, ...(isExpected && { is_expected: true }) },
  ];
}

function countReplicas(queue: ObservedQueue, firstMirrors: number): readonly [left: number, full: number] {
  if (queue.type !== 'classic') return [queue.online.length, queue.members.length];
  return [1 + queue.synchronised_mirrors.length, 1 + Math.max(firstMirrors, queue.mirrors.length)];
}
