/**
 * What can end a part of a wait. Each text follows the length of its part: `69 s until rabbit3 declared rabbit1 down`.
 */
import type { PodPeriod } from '../../facts/cluster/pod-history.ts';
import type { SettingCitation } from '../../facts/cluster/record-log.ts';
import type { Span } from '../../facts/cluster/spans.ts';
import { nameLink } from '../../words/names.ts';
import { formatTimes } from '../../words/phrases.ts';

export interface WaitEnding {
  readonly kind: keyof typeof TEXTS | keyof typeof CLIENT_TEXTS;
  readonly text: string;
  /** Present if the text names a client: that client, and the text for a heading that has named it. */
  readonly own?: { readonly client: string; readonly text: string };
  /** The timer that ran out, as the record of the wait has cited it. */
  readonly settings: readonly SettingCitation[];
  /** When that timer ran, if not for the whole piece. */
  readonly timer?: Span;
}

const POD_ENDINGS: Readonly<Record<Exclude<PodPeriod['state'], 'ready'>, (pod: string) => string>> = {
  terminating: (pod) => `until Kubernetes had removed the old pod ${pod}`,
  gone: (pod) => `until the StatefulSet created pod ${pod} again`,
  waiting: (pod) => `until pod ${pod} had a worker node`,
  volume: (pod) => `until pod ${pod} could use its volume`,
  starting: (pod) => `until the container of ${pod} had started`,
  restarting: (pod) => `until Kubernetes restarted the container of ${pod}`,
  unready: (pod) => `until pod ${pod} passed its readiness probe`,
};

/** A `group` is a noun phrase, such as `queue "orders"`. */
const TEXTS = {
  // Silent peers.
  net_tick_timeout: (node: string, peer: string) => `until ${node} declared ${peer} down`,
  net_setup_timeout: (node: string, peer: string) => `until ${node} gave up trying to reconnect to ${peer}`,
  broker_timeout: (node: string, client: string) =>
    `until ${node} gave up the silent connection of ${client}`,
  no_heartbeat: () => 'until the run ended, with heartbeats disabled',
  tcp_timeout: () => 'until TCP gave up retransmitting',
  retransmission: () => 'until the next TCP retransmission got through',
  connection_reset: (peer: string) => `until ${peer} answered the next TCP retransmission with a reset`,
  nodes_reconnected: (node: string, peer: string) => `until ${node} and ${peer} had reconnected`,
  data_arrived: (from: string, to: string) => `until the data from ${from} had reached ${to}`,

  // Faults.
  partition_ended: () => 'until the network partition ended',
  fault_ended: (moment: string) => `until the fault that began at ${moment} ended`,

  // Nodes.
  node_started: (node: string) => `until ${node} was started again`,
  node_thawed: (node: string) => `until the freeze of ${node} ended`,
  node_resumed: (node: string) => `until ${node} saw enough of its peers again and resumed`,
  node_booted: (node: string) => `until ${node} had booted`,
  node_paused: (node: string) => `until ${node} had given up on its peers and paused`,
  autoheal_restart: (node: string) => `until autoheal restarted ${node}`,
  alarm_cleared: (node: string, resource: string) => `until ${node} cleared its ${resource} alarm`,
  fsync_done: (node: string) => `until the disk of ${node} completed an fsync`,
  pod_state: (pod: string, state: keyof typeof POD_ENDINGS) => POD_ENDINGS[state](pod),

  // Queues.
  leader_suspected: (node: string, leader: string) =>
    `until the failure detector on ${node} suspected ${leader}`,
  election_timeout: (node: string) => `until the election timeout on ${node} expired`,
  leader_elected: (node: string, group: string) => `until ${node} became the leader of ${group}`,
  election_ended: (group: string) => `until ${group} had elected a leader`,
  quorum_back: (group: string) => `until ${group} had a quorum again`,
  queue_back: (group: string) => `until ${group} was available again`,
  split_brain_ended: (group: string) => `until ${group} had only one leader again`,
  sync_ended: (group: string) => `until ${group} had stopped synchronising its mirrors`,
  refusals_ended: (group: string) => `until ${group} accepted messages again`,
  consumer_released: (group: string) => `until ${group} gave up its single active consumer`,
  transfer_ended: (group: string) => `until the leadership transfer of ${group} ended`,
  snapshot_sent: (node: string) => `until the leader sent ${node} its snapshot again`,
  letters_released: (group: string) => `until ${group} could pass on its dead letters`,
  channel_answered: (node: string) => `until the channel on ${node} got its answer`,
  channel_gave_up: (node: string) => `until the channel on ${node} learnt that no answer would come`,
  call_timeout: (node: string) => `until the call that blocked the channel on ${node} timed out`,

  // Proxies, links and handovers.
  successor_started: (client: string) => `until "${client}" started`,
  proxy_shutdown: (proxy: string, server: string) =>
    `until the health checks of proxy ${proxy} marked ${server} down, which closed the session`,
  proxy_idle_timeout: (proxy: string) => `until proxy ${proxy} closed the idle session`,
  proxy_server_up: (proxy: string, server: string) => `until proxy ${proxy} marked ${server} up`,
  link_restarted: (link: string) => `until ${nameLink(link)} ran again`,

  // The wait was not over.
  run_ended: () => 'until the run ended',
  traffic_ended: () => 'until no more messages were due',
  unknown: () => 'for which no record shows a reason',
} as const;

/** `of` is such as ` of "shop"`, or empty. */
const CLIENT_TEXTS = {
  heartbeat_timeout: (of: string) => `until the heartbeat timeout${of} expired`,
  session_kept: (of: string, proxy: string) =>
    `until the heartbeat timeout${of} expired, as proxy ${proxy} kept the dead session`,
  watchdog: (of: string) => `until the watchdog${of} dropped the connection`,
  connection_closed: (of: string, node: string) => `until ${node} closed the connection${of}`,
  connection_lost: (of: string, node: string) => `until the connection${of} to ${node} broke`,
  reconnect_delay: (of: string) => `until the reconnect delay${of} was over`,
  connect_timeout: (of: string, host: string) => `until an attempt${of} to connect to ${host} timed out`,
  connect_answered: (of: string, host: string) => `until ${host} answered a pending attempt${of} to connect`,
  connect_failed: (of: string, host: string) => `until an attempt${of} to connect to ${host} failed`,
  client_accepted: (of: string) => `until the broker stopped refusing the requests${of}`,
  client_started: (of: string) => `until the process${of} was started again`,
  client_frozen: (of: string) => `until the freeze${of} began`,
  client_gave_up: (of: string) => `until the client library${of} gave up`,
  client_thawed: (of: string) => `until the freeze${of} ended`,
  dependency_back: (of: string) => `until the handlers${of} stopped failing`,
  retry_delay: (of: string) => `until the retry delay${of} was over`,
  batch_timeout: (of: string) => `until the incomplete batch${of} timed out`,
  prefetch_freed: (of: string) => `until the unacknowledged messages${of} were requeued`,
  shared_connection: (of: string, alarm: string) =>
    `${alarm}, which had blocked the one connection${of} for publishes and acknowledgements`,
} as const;

export function createClientEnding(
  kind: keyof typeof CLIENT_TEXTS,
  client: string,
  settings: readonly SettingCitation[] = [],
  other = '',
): WaitEnding {
  const describe = CLIENT_TEXTS[kind];
  return {
    kind,
    text: describe(` of "${client}"`, other),
    own: { client, text: describe('', other) },
    settings,
  };
}

/** The same ending with further words, and without a timer. */
export function extendEnding({ kind, text, own }: WaitEnding, suffix: string): WaitEnding {
  return {
    kind,
    text: text + suffix,
    ...(own && { own: { ...own, text: own.text + suffix } }),
    settings: [],
  };
}

/** The ending of the last of several rounds, such as attempts to connect. No timer decides how many there are. */
export function repeatEnding(ending: WaitEnding, rounds: number): WaitEnding {
  return extendEnding(ending, ` (${formatTimes(rounds)})`);
}

export function createEnding<Kind extends keyof typeof TEXTS>(
  kind: Kind,
  names: Parameters<(typeof TEXTS)[Kind]>,
  settings: readonly SettingCitation[] = [],
): WaitEnding {
  return { kind, text: (TEXTS[kind] as (...all: typeof names) => string)(...names), settings };
}
