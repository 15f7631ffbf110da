/** Turns journal records into events. The timeline and the steps with `after` both listen here. */
import type { Heard } from '../kernel/heard-record.ts';
import type { Journal, RecordType } from '../kernel/journal.ts';
import * as announcements from '../world/records/announcements.ts';
import * as applications from '../world/records/applications.ts';
import * as cluster from '../world/records/cluster.ts';
import * as links from '../world/records/links.ts';
import * as pods from '../world/records/pods.ts';
import * as proxies from '../world/records/proxies.ts';
import type { FieldValue } from './model-parts.ts';
import { maskPasswords } from './redaction/passwords.ts';
import {
  type EventField,
  type EventFieldName,
  timelineEvents,
  type TriggerName,
} from './events/event-table.ts';

type EventValue = string | number | boolean | null | readonly string[];

export type EventValues = Readonly<Record<string, EventValue>>;

/** The record behind each event. It has all fields of the event, and may have more. */
const RECORDS: {
  readonly [Name in TriggerName]: RecordType<Heard & Record<EventFieldName<Name>, number | boolean>>;
} = {
  nodedown: cluster.nodedown,
  nodeup: cluster.nodeup,
  busy_dist_port: cluster.busyDistPort,
  rabbit_down: cluster.rabbitDown,
  rabbit_up: cluster.rabbitUp,
  node_paused: cluster.nodePaused,
  node_resumed: cluster.nodeResumed,
  node_stopped: cluster.nodeStopped,
  node_started: cluster.nodeStarted,
  node_killed: cluster.nodeKilled,
  partition_detected: cluster.partitionDetected,
  partial_partition_detected: cluster.partialPartitionDetected,
  intentional_disconnect: cluster.intentionalDisconnect,
  autoheal_requested: cluster.autohealRequested,
  autoheal_winner: cluster.autohealWinner,
  autoheal_aborted: cluster.autohealAborted,
  autoheal_finished: cluster.autohealFinished,
  node_restarting: cluster.nodeRestarting,
  pod_state: pods.podState,
  probe_failed: pods.probeFailed,
  eviction_refused: pods.evictionRefused,
  waiting_for_tables: cluster.waitingForTables,
  waiting_for_global: cluster.waitingForGlobal,
  queue_promoted: cluster.queuePromoted,
  queue_down: cluster.queueDown,
  queue_up: cluster.queueUp,
  mirror_added: cluster.mirrorAdded,
  mirror_removed: cluster.mirrorRemoved,
  mirror_synchronised: cluster.mirrorSynchronised,
  member_added: cluster.memberAdded,
  member_removed: cluster.memberRemoved,
  sync_started: cluster.syncStarted,
  sync_finished: cluster.syncFinished,
  sync_cancelled: cluster.syncCancelled,
  leader_elected: announcements.leaderElected,
  connection_lost: cluster.connectionLost,
  connection_opened: cluster.connectionOpened,
  channel_closed: cluster.channelClosed,
  request_abandoned: applications.requestAbandoned,
  consumer_died: applications.consumerDied,
  client_stopped: applications.clientStopped,
  client_refused: applications.clientRefused,
  consumer_cancelled: cluster.consumerCancelled,
  connection_blocked: cluster.connectionBlocked,
  connection_unblocked: cluster.connectionUnblocked,
  proxy_server_down: proxies.proxyServerDown,
  proxy_server_up: proxies.proxyServerUp,
  proxy_session: proxies.proxySession,
  proxy_refused: proxies.proxyRefused,
  proxy_killed: proxies.proxyKilled,
  proxy_started: proxies.proxyStarted,
  link_running: links.linkRunning,
  link_terminated: links.linkTerminated,
  alarm_set: cluster.alarmSet,
  alarm_cleared: cluster.alarmCleared,
  operator: cluster.operator,
  amqp_reply: cluster.amqpReply,
};

/** Calls `listener` for each later event of this name, while its record is being written. */
export function watchEvent(
  journal: Journal,
  event: TriggerName,
  listener: (timeUs: number, values: EventValues) => void,
): void {
  const type: RecordType = RECORDS[event];
  const { fields } = timelineEvents[event];
  const names = type.keys.filter((name) => Object.hasOwn(fields, name));
  journal.on(type, (record) => {
    const values: Record<string, EventValue> = {};
    for (const name of names) values[name] = decodeValue(Reflect.get(record, name), fields[name]!, journal);
    listener(record.timeUs, values);
  });
}

function decodeValue(heard: number | boolean, field: EventField, journal: Journal): EventValue {
  if (typeof heard === 'boolean' || field === 'number') return heard;
  const text = journal.text(heard);
  return field === 'nodes' ? text.split(' ').filter((name) => name !== '') : text;
}

/** Compares an expected value with the observed one. Lists are sets of nodes, so their order does not matter. */
export function matchesField(expected: FieldValue, observed: EventValue | undefined): boolean {
  if (Array.isArray(expected)) {
    if (!Array.isArray(observed) || observed.length !== expected.length) return false;
    return expected.every((name) => observed.includes(String(name)));
  }
  if (Array.isArray(observed)) return observed.length === 1 && observed[0] === expected;
  // The timeline has commands without their passwords.
  return expected === observed || (typeof expected === 'string' && maskPasswords(expected) === observed);
}
