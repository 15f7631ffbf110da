/** What can end a part of a wait, as data. `clauses/wait-endings.ts` has the words. */
import type { RecordNumber } from '../../../kernel/record-values.ts';
import type { PodPeriod } from '../../facts/cluster/pod-history.ts';
import type { SettingCitation } from '../../facts/cluster/record-log.ts';
import type { Span } from '../../facts/cluster/spans.ts';
import type { SystemGroup } from '../../../world/records/measured-waits.ts';
import type { Reason } from './explanation.ts';
import type { QueueWithType } from './queue-with-type.ts';

export type UnreadyPodState = Exclude<PodPeriod['state'], 'ready'>;

/** What each kind of ending is about. */
export interface EndingSubjects {
  // Silent peers.
  net_tick_timeout: [node: string, peer: string];
  net_setup_timeout: [node: string, peer: string];
  broker_timeout: [node: string, host: string];
  no_heartbeat: [];
  tcp_timeout: [];
  retransmission: [];
  connection_reset: [peer: string];
  nodes_reconnected: [node: string, peer: string];
  /** Has the queue if the peer hosts it, and was on the other side of a partition. */
  peer_reached: [node: string, peer: string, queue: QueueWithType | null];
  data_arrived: [from: string, to: string];

  // Faults.
  /** Has the two nodes if the scenario cuts only their link. */
  partition_ended: [] | [node: string, peer: string];
  fault_ended: [beganUs: number];

  // Nodes.
  node_started: [node: string];
  node_thawed: [node: string];
  node_resumed: [node: string];
  node_booted: [node: string];
  table_source_started: [peer: string, node: string];
  boot_peer_reached: [node: string, peer: string];
  node_paused: [node: string];
  autoheal_restart: [node: string];
  alarm_cleared: [node: string, resource: string];
  alarm_ended_with_node: [node: string, resource: string];
  fsync_done: [node: string];
  pod_state: [pod: string, state: UnreadyPodState];

  // Queues.
  leader_suspected: [node: string, leader: string];
  election_timeout: [node: string];
  leader_elected: [node: string, queue: QueueWithType];
  election_ended: [group: QueueWithType | SystemGroup];
  quorum_back: [queue: QueueWithType];
  queue_back: [queue: QueueWithType];
  split_brain_ended: [];
  sync_ended: [queue: QueueWithType];
  sync_drained: [queue: QueueWithType, mirror: string];
  refusals_ended: [queue: QueueWithType];
  consumer_released: [queue: QueueWithType];
  transfer_ended: [queue: QueueWithType];
  snapshot_sent: [node: string];
  letters_released: [queue: QueueWithType];
  channel_answered: [node: string];
  channel_gave_up: [node: string];
  call_timeout: [node: string];

  // Proxies, links and handovers.
  successor_started: [client: string];
  proxy_shutdown: [proxy: string, server: string];
  proxy_idle_timeout: [proxy: string];
  proxy_server_up: [proxy: string, server: string];
  link_restarted: [link: string];

  /** The obstacle gave way to another one, and no event ended it. */
  obstacle: [];

  // The wait was not over.
  run_ended: [];
  traffic_ended: [];
  unknown: [];
}

/** The endings that are about one client. */
export type ClientEndingKind =
  | 'heartbeat_timeout'
  | 'session_kept'
  | 'watchdog'
  | 'connection_closed'
  | 'connection_lost'
  | 'reconnect_delay'
  | 'connect_timeout'
  | 'connect_answered'
  | 'connect_failed'
  | 'client_accepted'
  | 'client_started'
  | 'client_restarted'
  | 'client_frozen'
  | 'client_gave_up'
  | 'client_thawed'
  | 'dependency_back'
  | 'retry_delay'
  | 'batch_timeout'
  | 'prefetch_freed'
  | 'shared_connection';

export interface WaitEnding {
  readonly kind: keyof EndingSubjects | ClientEndingKind;
  /** As `EndingSubjects` lists them. For the ending of a client: the node or proxy that had a part in it, if any. */
  readonly subjects: EndingSubjects[keyof EndingSubjects];
  readonly client?: string;
  /** For `shared_connection`: how the alarm ended that had blocked the connection. */
  readonly alarm?: WaitEnding;
  /** For `client_started`: true if the scenario restarts the client gracefully, as a deployment does. */
  readonly isPlanned?: boolean;
  /** The number of rounds, such as attempts to connect, if this ends the last of several. */
  readonly rounds?: number;
  /** True if a later round was only needed because the broker closed the client's channel. */
  readonly wasChannelClosed?: boolean;
  /** For `broker_timeout`: how many messages the dead connection held, if the queue had no others to deliver. */
  readonly heldMessages?: number;
  /** For `client_frozen` and `obstacle`: what the work had waited for until then. */
  readonly before?: Reason;
  /** For `net_setup_timeout`: how and when the absence ends for which such attempts are repeated. */
  readonly series?: { readonly ending: WaitEnding; readonly untilUs: number };
  /** The setting of the timer that ran out, as the record of the wait cites it. */
  readonly settings: readonly SettingCitation[];
  /** A record of the fault that started the timer, or that ended with this event. */
  readonly because?: RecordNumber | undefined;
  /** When that timer ran. If it is absent, the timer ran for the whole piece. */
  readonly timer?: Span;
}

export function createEnding<Kind extends keyof EndingSubjects>(
  kind: Kind,
  subjects: EndingSubjects[Kind],
  settings: readonly SettingCitation[] = [],
): WaitEnding {
  return { kind, subjects, settings };
}

export function createClientEnding(
  kind: ClientEndingKind,
  client: string,
  settings: readonly SettingCitation[] = [],
  other = '',
): WaitEnding {
  return { kind, subjects: [other], client, settings };
}

/** The timers that run on the node which is their first subject. */
const NODE_TIMERS: readonly WaitEnding['kind'][] = [
  'net_tick_timeout',
  'net_setup_timeout',
  'broker_timeout',
  'node_paused',
];

const TIMERS: ReadonlySet<WaitEnding['kind']> = new Set([
  ...NODE_TIMERS,
  'heartbeat_timeout',
  'session_kept',
  'watchdog',
  'reconnect_delay',
  'connect_timeout',
  'retry_delay',
]);

/** True if a timer ran out, which explains no time before it was started. */
export function isTimeout({ kind }: WaitEnding): boolean {
  return TIMERS.has(kind);
}

const REPAIRS: ReadonlySet<WaitEnding['kind']> = new Set([
  'partition_ended',
  'fault_ended',
  'retransmission',
  'nodes_reconnected',
  'peer_reached',
  'node_started',
  'node_thawed',
  'node_resumed',
  'node_booted',
  'autoheal_restart',
  'split_brain_ended',
  'leader_elected',
  'election_ended',
  'quorum_back',
  'queue_back',
]);

/** True if a fault ended, or the cluster recovered from one. */
export function isRepair({ kind }: WaitEnding): boolean {
  return REPAIRS.has(kind);
}

/** The node on which the timer ran. Undefined for other endings. */
export function findTimerNode({ kind, subjects }: WaitEnding): string | undefined {
  return NODE_TIMERS.includes(kind) ? (subjects[0] as string) : undefined;
}

/** Equal for endings that are the same event, or rounds of the same one. */
export function identifyEnding({
  kind,
  subjects,
  client,
  alarm,
  isPlanned = false,
  before,
}: WaitEnding): string {
  return JSON.stringify([kind, subjects, client, alarm && identifyEnding(alarm), isPlanned, before?.key]);
}

/** The same ending with a further detail. Its settings are dropped, because no single timer decides such a part. */
export function extendEnding(
  ending: WaitEnding,
  detail: Pick<WaitEnding, 'rounds' | 'wasChannelClosed' | 'before'>,
): WaitEnding {
  return { ...ending, ...detail, settings: [] };
}
