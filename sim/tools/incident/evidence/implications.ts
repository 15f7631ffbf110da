/**
 * What each kind of logged event proves about the cluster that logged it. The table has a row for every kind, so a new
 * kind does not compile until it has one. Every event also proves that the nodes which it names exist
 * (`listNamedNodes`).
 */
import { FIRST_SERIES_TO_LOG } from '../../../catalog/versions/log-lines.ts';
import type { LogEvent, LogEventName } from '../logs/table.ts';

/** The values of `cluster_partition_handling`, the most common first. */
export const STRATEGIES = [
  'ignore',
  'autoheal',
  'pause_minority',
  'pause_if_all_down',
  'pause_if_all_down with autoheal',
] as const;
export type HandlingStrategy = (typeof STRATEGIES)[number];

export type LoggedQueueKind = 'classic' | 'mirrored' | 'quorum';

export interface Implication {
  /** The strategies that write this line. Only releases that still support Mnesia have any. */
  readonly strategies?: readonly HandlingStrategy[];
  readonly store?: 'mnesia';
  readonly release?: string;
  /** The first series that writes this line. */
  readonly since?: string;
  /** What the queue that it names is. A `classic` queue may have mirrors or not. */
  readonly queue?: LoggedQueueKind;
}

const NOTHING: Implication = {};
const MNESIA: Implication = { store: 'mnesia' };
const AUTOHEAL: Implication = { ...MNESIA, strategies: ['autoheal', 'pause_if_all_down with autoheal'] };
const MIRRORED: Implication = { ...MNESIA, queue: 'mirrored' };
const QUORUM: Implication = { queue: 'quorum' };
/** With pause_minority, a node in a partial partition pauses instead. */
const DISCONNECTS: Implication = { strategies: STRATEGIES.filter((each) => each !== 'pause_minority') };

const implications: Readonly<Record<LogEventName, Implication | ((event: LogEvent) => Implication)>> = {
  // The times of these bound net_ticktime, which `silence.ts` works out from several of them.
  nodedown: NOTHING,
  not_responding: NOTHING,
  nodeup: NOTHING,
  rabbit_up: NOTHING,

  strategy: ({ strategy }) => ({
    since: FIRST_SERIES_TO_LOG.partitionStrategy,
    strategies: STRATEGIES.filter((each) => each === strategy),
  }),
  node_paused: ({ strategy }) => ({
    strategies: STRATEGIES.filter((each) => each.startsWith(strategy ?? 'pause_')),
  }),
  intentional_disconnect: DISCONNECTS,
  asked_to_disconnect: DISCONNECTS,
  partial_partition_detected: { strategies: STRATEGIES },
  autoheal_requested: AUTOHEAL,
  autoheal_winner: AUTOHEAL,
  autoheal_finished: AUTOHEAL,
  autoheal_aborted: AUTOHEAL,
  node_restarting: AUTOHEAL,

  partition_detected: MNESIA,
  partition_detected_starting: MNESIA,
  waiting_for_tables: MNESIA,
  // A node that uses Mnesia runs an unused Khepri store too, which elects itself.
  metadata_leader: { since: FIRST_SERIES_TO_LOG.khepriElection },

  queue_promoted: MIRRORED,
  queue_down: MIRRORED,
  queue_crashed: { queue: 'classic' },
  leader_known: ({ queueType }) => (queueType === 'quorum' ? QUORUM : MIRRORED),
  leader_elected: QUORUM,
  leader_shut_down: QUORUM,

  booting: ({ version }) => (version === undefined ? NOTHING : { release: version }),
  start_asked: { since: FIRST_SERIES_TO_LOG.startRequest },
  maintenance: { since: FIRST_SERIES_TO_LOG.maintenanceMode },
  consumer_timeout: { since: FIRST_SERIES_TO_LOG.consumerTimeout },

  // The replay raises an alarm by filling the resource, whatever its limit is.
  alarm_set: NOTHING,
  alarm_cleared: NOTHING,

  // Every release writes these, with any settings.
  rabbit_down: NOTHING,
  peer_app_stopped: NOTHING,
  boot_began: NOTHING,
  boot_failed: NOTHING,
  node_started: NOTHING,
  stop_asked: NOTHING,
  sigterm: NOTHING,
  shutting_down: NOTHING,
  node_stopped: NOTHING,
  vm_halted: NOTHING,
  killed: NOTHING,
  member_forgotten: NOTHING,
  member_joined: NOTHING,
  client_accepted: NOTHING,
  client_closed: NOTHING,
  writer: NOTHING,
};

export function findImplication(event: LogEvent): Implication {
  const row = implications[event.event];
  return typeof row === 'function' ? row(event) : row;
}

export const usesAutoheal = (strategy: HandlingStrategy): boolean => strategy.endsWith('autoheal');

/** True if the latest event that shows whether autoheal is on shows that it is. */
export function showsAutoheal(events: readonly LogEvent[]): boolean {
  const listAnswers = (event: LogEvent) => new Set(findImplication(event).strategies?.map(usesAutoheal));
  const latest = events.findLast((event) => listAnswers(event).size === 1);
  return latest !== undefined && listAnswers(latest).has(true);
}
