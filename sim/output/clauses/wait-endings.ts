/** The words for the end of each part of a wait. They follow its length: `69 s until rabbit3 declared rabbit1 down`. */
import type { QueueWithType } from '../../analysis/causes/evidence/queue-with-type.ts';
import { nameLink, nameQueue } from '../words/names.ts';
import { formatCounted, formatMoment, formatTimes } from '../../text/phrases.ts';
import type {
  ClientEndingKind,
  EndingSubjects,
  UnreadyPodState,
  WaitEnding,
} from '../../analysis/causes/evidence/wait-ending.ts';
import { SECOND_US } from '../../time.ts';
import type { SystemGroup } from '../../world/records/measured-waits.ts';
import { nameHost } from './client-words.ts';
import { describeWithoutLead } from './describe-reason.ts';

const POD_ENDINGS: Readonly<Record<UnreadyPodState, (pod: string) => string>> = {
  terminating: (pod) => `until the old pod ${pod} had terminated`,
  gone: (pod) => `until the StatefulSet recreated pod ${pod}`,
  waiting: (pod) => `until pod ${pod} was scheduled`,
  volume: (pod) => `until the volume of pod ${pod} was attached`,
  starting: (pod) => `until the container of ${pod} started`,
  restarting: (pod) => `until the kubelet restarted the container of ${pod}`,
  unready: (pod) => `until pod ${pod} passed its readiness probe`,
};

const GROUP_NAMES: Readonly<Record<SystemGroup, string>> = {
  metadata: 'the metadata store',
  stream_coordinator: 'the stream coordinator',
};

function nameGroup(group: QueueWithType | SystemGroup): string {
  return typeof group === 'string' ? GROUP_NAMES[group] : nameQueue(group.name, group.type);
}

const TEXTS: { readonly [Kind in keyof EndingSubjects]: (...subjects: EndingSubjects[Kind]) => string } = {
  // Silent peers.
  net_tick_timeout: (node, peer) => `until ${node} declared ${peer} down`,
  net_setup_timeout: (node, peer) => `until ${node} timed out connecting to ${peer}`,
  broker_timeout: (node, host) =>
    `until ${node} closed the connection of ${nameHost(host)} after missed heartbeats`,
  no_heartbeat: () => 'until the run ended, with heartbeats disabled',
  tcp_timeout: () => 'until the TCP connection timed out',
  retransmission: () => 'until the next TCP retransmission got through',
  connection_reset: (peer) => `until ${peer} reset the stale TCP connection`,
  nodes_reconnected: (node, peer) => `until ${node} and ${peer} reconnected`,
  peer_reached: (node, peer, queue) =>
    `until ${node} could reach ${peer} again${queue === null ? '' : `: ${nameGroup(queue)} was on the other side of the partition`}`,
  data_arrived: (from, to) => `until the data from ${nameHost(from)} reached ${nameHost(to)}`,

  // Faults.
  partition_ended: (node?: string, peer?: string) =>
    node === undefined
      ? 'until the network partition healed'
      : `until the link between ${node} and ${peer} was restored`,
  fault_ended: (beganUs) => `until the fault that began at ${formatMoment(beganUs / SECOND_US)} ended`,

  // Nodes.
  node_started: (node) => `until ${node} was started again`,
  node_thawed: (node) => `until ${node} was unfrozen`,
  node_resumed: (node) => `until ${node} could see its peers again and resumed`,
  node_booted: (node) => `until ${node} had booted`,
  table_source_started: (peer, node) =>
    `until ${peer} was started again, because ${node} could not boot without its Mnesia tables`,
  boot_peer_reached: (node, peer) =>
    `until ${node} could reach ${peer} again, without which it could not finish booting`,
  node_paused: (node) => `until ${node} declared its peers down and paused`,
  autoheal_restart: (node) => `until autoheal restarted ${node}`,
  alarm_cleared: (node, resource) => `until ${node} cleared its ${resource} alarm`,
  alarm_ended_with_node: (node, resource) => `until ${node} went down, which ended its ${resource} alarm`,
  fsync_done: (node) => `until the disk of ${node} completed an fsync`,
  pod_state: (pod, state) => POD_ENDINGS[state](pod),

  // Queues.
  leader_suspected: (node, leader) => `until the failure detector on ${node} suspected ${leader}`,
  election_timeout: (node) => `until the election timeout on ${node} expired`,
  leader_elected: (node, group) => `until ${node} became the leader of ${nameGroup(group)}`,
  election_ended: (group) => `until ${nameGroup(group)} had elected a leader`,
  quorum_back: (group) => `until ${nameGroup(group)} regained quorum`,
  queue_back: (group) => `until ${nameGroup(group)} was available again`,
  split_brain_ended: () => 'until the split-brain ended',
  sync_ended: (group) => `until the mirror synchronisation of ${nameGroup(group)} ended`,
  sync_drained: (group, mirror) =>
    `until the mirror synchronisation of ${nameGroup(group)} stopped saturating the link to ${mirror}`,
  refusals_ended: (group) => `until ${nameGroup(group)} accepted messages again`,
  consumer_released: (group) => `until ${nameGroup(group)} dropped its unreachable single active consumer`,
  transfer_ended: (group) => `until the leadership transfer of ${nameGroup(group)} ended`,
  snapshot_sent: (node) => `until the leader sent ${node} its snapshot again`,
  letters_released: (group) => `until ${nameGroup(group)} could forward its dead-lettered messages`,
  channel_answered: (node) => `until the pending call of the channel on ${node} returned`,
  channel_gave_up: (node) => `until the pending call of the channel on ${node} failed`,
  call_timeout: (node) => `until the call that blocked the channel on ${node} timed out`,

  // Proxies, links and handovers.
  successor_started: (client) => `until "${client}" started`,
  proxy_shutdown: (proxy, server) =>
    `until the health checks of proxy ${proxy} marked ${server} down, which closed the session`,
  proxy_idle_timeout: (proxy) => `until proxy ${proxy} closed the idle session`,
  proxy_server_up: (proxy, server) => `until proxy ${proxy} marked ${server} up`,
  link_restarted: (link) => `until ${nameLink(link)} was running again`,

  obstacle: () => 'for this reason',

  // The wait was not over.
  run_ended: () => 'until the run ended',
  traffic_ended: () => 'until the traffic stopped',
  unknown: () => 'for which no record shows a reason',
};

/** `of` names the client, as in ` of "shop"`, or is empty. */
const CLIENT_TEXTS: Readonly<
  Record<ClientEndingKind, (of: string, other: string, ending: WaitEnding) => string>
> = {
  heartbeat_timeout: (of) => `until the heartbeat timeout${of} expired`,
  session_kept: (of, proxy) =>
    `until the heartbeat timeout${of} expired, because proxy ${proxy} kept the dead session open`,
  watchdog: (of) => `until the watchdog${of} dropped the connection`,
  connection_closed: (of, node) => `until ${node} closed the connection${of}`,
  connection_lost: (of, node) => `until the connection${of} to ${node} was lost`,
  reconnect_delay: (of) => `until the reconnect delay${of} elapsed`,
  connect_timeout: (of, host) => `until the connection attempt${of} to ${host} timed out`,
  connect_answered: (of, host) => `until ${host} accepted the pending connection${of}`,
  connect_failed: (of, host) => `until the connection attempt${of} to ${host} failed`,
  client_accepted: (of) => `until the broker stopped refusing the requests${of}`,
  client_started: (of, _, { isPlanned }) =>
    isPlanned ? `until the planned downtime${of} was over` : `until the process${of} was started again`,
  client_restarted: (of) => `until the process${of} was restarted`,
  client_frozen: (of) => `until the process${of} was frozen`,
  client_gave_up: (of) => `until the client library${of} gave up`,
  client_thawed: (of) => `until the process${of} was unfrozen`,
  dependency_back: (of) => `until the handlers${of} stopped failing`,
  retry_delay: (of) => `until the retry delay${of} elapsed`,
  batch_timeout: (of) => `until the incomplete batch${of} timed out`,
  prefetch_freed: (of) => `until the unacknowledged messages${of} were requeued`,
  shared_connection: (of, alarm) =>
    `${alarm}. The alarm had also blocked the acknowledgements${of}, because the client publishes and consumes on one connection`,
};

/** The text for an ending. It leaves out the clients in `named`, because a heading has already named them. */
export function describeWaitEnding(ending: WaitEnding, named?: ReadonlySet<string>): string {
  const { kind, subjects, client, alarm, rounds, wasChannelClosed, before, heldMessages } = ending;
  const text =
    client === undefined
      ? (TEXTS[kind as keyof EndingSubjects] as (...all: readonly unknown[]) => string)(...subjects)
      : CLIENT_TEXTS[kind as ClientEndingKind](
          named?.has(client) === true ? '' : ` of "${client}"`,
          alarm ? describeWaitEnding(alarm) : (subjects[0] as string),
          ending,
        );
  if (rounds !== undefined)
    return `${text} (${formatTimes(rounds)}${wasChannelClosed ? '; the broker closed the channel in between' : ''})`;
  if (heldMessages !== undefined)
    return `${text}. Only ${formatCounted(heldMessages, 'message')} ${heldMessages === 1 ? 'was' : 'were'} outstanding, delivered but not acknowledged`;
  if (before === undefined) return text;
  return `${text}${kind === 'obstacle' ? ':' : '. Before that:'} ${describeWithoutLead(before)}`;
}
