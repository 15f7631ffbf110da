/**
 * Reads a node's log and returns events of the timeline. Log lines without an event in the timeline are ignored. So are
 * added and synchronised mirrors, because the log counts them by the node that wrote the line.
 */
import { formatDisplayName } from '../../world/records/resource-name.ts';
import { toQueueKey } from '../../world/records/queue-key.ts';
import type { TimelineEvent } from '../../analysis/result/result.ts';
import { LogLines } from '../incident/logs/log-lines.ts';
import { extractEvents, type LogEvent, type LogEventName } from '../incident/logs/table.ts';

/** An event without its time. */
type LogEventFields = Readonly<Record<string, string | readonly string[]>>;
/** Makes the fields of an event. Returns null if another node logs the same event. */
type LogEventReader = (node: string, event: LogEvent, cluster: string) => LogEventFields | null;

const readPeerFields: LogEventReader = (node, { peer = '' }) => ({ node, peer: toShortName(peer) });
const readNodeFields: LogEventReader = (node) => ({ node });
const readAlarmFields: LogEventReader = (node, { peer = '', resource = '' }) =>
  toShortName(peer) === node ? { node, resource } : null;

/** The events that the timeline takes from logs. */
const readers: { readonly [Name in LogEventName]?: LogEventReader } = {
  nodedown: readPeerFields,
  nodeup: readPeerFields,
  rabbit_down: readPeerFields,
  rabbit_up: readPeerFields,
  node_paused: readNodeFields,
  node_stopped: readNodeFields,
  node_started: readNodeFields,
  partition_detected: readPeerFields,
  partial_partition_detected: readPeerFields,
  intentional_disconnect: readPeerFields,
  autoheal_winner: (_, { peer = '', losers = [] }) => ({
    winner: toShortName(peer),
    losers: losers.map(toShortName),
  }),
  node_restarting: (node, { peer = '' }) => ({ node, by: toShortName(peer) }),
  autoheal_finished: readNodeFields,
  autoheal_aborted: readNodeFields,
  queue_promoted: (node, { queue = '', vhost = '' }, cluster) => ({
    queue: toQueueKey(cluster, formatDisplayName(vhost, queue)),
    node,
  }),
  alarm_set: readAlarmFields,
  alarm_cleared: readAlarmFields,
};

/** Shortens a node's name: `rabbit@rabbit1` becomes `rabbit1`. */
function toShortName(name: string): string {
  return name.replace(/^rabbit@/, '');
}

/**
 * Events of the timeline in a node's log. `originMs` is time 0 of the scenario; earlier lines are left out. `cluster`
 * is the key of the node's cluster (`clusters.ts`), which is part of the queues' names.
 */
export function parseLogEvents(
  node: string,
  text: string,
  originMs: number,
  cluster = '',
): readonly TimelineEvent[] {
  const events: TimelineEvent[] = [];
  const lines = new LogLines({ name: node, modifiedMs: originMs }, (message) => {
    if (message.atMs === null || message.atMs < originMs) return;
    for (const event of extractEvents(message.text)) {
      const fields = readers[event.event]?.(node, event, cluster) ?? null;
      if (fields !== null)
        events.push({ time: (message.atMs - originMs) / 1_000, event: event.event, ...fields });
    }
  });
  for (const line of text.split('\n')) lines.add(line);
  lines.end();
  return events;
}
