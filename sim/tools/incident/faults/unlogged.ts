/** Ends of nodes that only the others saw: nodes without a log, and logs that end with their node. */
import { groupBy } from '../../../kernel/get-or-insert.ts';
import type { Logs, TimedEvent } from '../logs/log-book.ts';
import { findReturnMs } from './returns.ts';
import { isSilence } from '../evidence/silence.ts';
import { type LoggedOutage, shutdownMs, startsVm } from '../evidence/outages.ts';

/** A connection that is back sooner was only reset. */
const resetMs = 3_000;
/** The application of a node that is shut down gracefully ends this long before its VM, at least. */
const gracefulStopMs = 150;
const togetherMs = 3_000;

/** `losses`: the losses that no known end explains. */
export function inferUnloggedEnds(logs: Logs, losses: readonly TimedEvent[]): readonly LoggedOutage[] {
  return [...groupBy(losses, ({ peer = '' }) => peer)].flatMap(([node, its]) => {
    const ends: LoggedOutage[] = [];
    let seenMs = -Infinity;
    for (const loss of its) {
      const isSame = loss.atMs <= Math.max(seenMs + togetherMs, ends.at(-1)?.bootMs ?? -Infinity);
      if (isSame || !isEnd(node, loss, logs)) continue;
      const end = endAt(node, loss, logs);
      ends.push(...findEarlierStop(end, loss, logs), end);
      seenMs = loss.atMs;
    }
    return ends;
  });
}

/** True if the node itself ended, as far as the others can tell. */
function isEnd(node: string, loss: TimedEvent, logs: Logs): boolean {
  const { nodes, events } = logs;
  const { atMs, reason } = loss;
  const log = nodes.get(node);
  if (beginsAnew(node, atMs, logs)) return true;
  const lossAt = events.indexOf(loss);
  // Old logs have whole seconds, so only the order of the lines shows a return within the same second.
  const back = events.find(
    ({ event, node: by, peer, atMs: ms }, nth) =>
      (event === 'nodeup' || event === 'rabbit_up') &&
      peer === node &&
      (ms > atMs || (by === loss.node && nth > lossAt)),
  );
  if (log !== undefined && log.lastMs > atMs + togetherMs) return false;
  // A log that ends although its node came back was copied too early, or its next part is missing.
  if (log !== undefined && back === undefined)
    return (
      findLatestLine(loss.node, node, atMs, events) !== 'nodedown' &&
      [...nodes.values()].every(
        ({ name, lastMs }) =>
          name === node || lastMs <= atMs || !isConnected(node, name, atMs + togetherMs, events),
      )
    );
  if (isSilence(reason)) return false;
  return back === undefined || back.atMs - atMs > resetMs;
}

/**
 * True if the log of a node begins after a moment, with the start of a VM. The log of a restarted container is so: the
 * VM before had a log of its own.
 */
function beginsAnew(node: string, ms: number, { nodes, events }: Logs): boolean {
  const log = nodes.get(node);
  if (log === undefined || log.firstMs <= ms) return false;
  const first = events.find((each) => each.node === node);
  return first !== undefined && startsVm(first);
}

/** Events after which `by` is connected to another node, or is no more. */
const ofLinks = new Set(['nodeup', 'rabbit_up', 'nodedown']);

/** Events of a node after which it has no connections. */
const ofOwnVm = new Set(['vm_halted', 'boot_began']);

/** The latest line of `by` about its connection to the node, or about the end or start of its own VM. */
function findLatestLine(
  node: string,
  by: string,
  ms: number,
  events: readonly TimedEvent[],
): string | undefined {
  return events.findLast(
    ({ event, node: its, peer, atMs }) =>
      its === by && atMs <= ms && (ofOwnVm.has(event) || (peer === node && ofLinks.has(event))),
  )?.event;
}

const isConnected = (node: string, by: string, ms: number, events: readonly TimedEvent[]): boolean =>
  ['nodeup', 'rabbit_up'].includes(findLatestLine(node, by, ms, events) ?? '');

/** True if the peer saw RabbitMQ or its queue leaders stop while the VM of the lost node was still running. */
function showsShutdown(
  { node: witness, peer: lost, atMs }: TimedEvent,
  events: readonly TimedEvent[],
): boolean {
  return events.some(
    ({ event, node, peer, atMs: ms }) =>
      node === witness &&
      Math.abs(ms - atMs) < togetherMs &&
      (event === 'leader_shut_down' || (event === 'peer_app_stopped' && peer === lost)),
  );
}

/** RabbitMQ can have stopped long before its VM ended. */
function findEarlierStop(
  end: LoggedOutage,
  loss: TimedEvent,
  { nodes, events }: Logs,
): readonly LoggedOutage[] {
  const last = events
    .slice(0, events.indexOf(loss))
    .findLast(
      ({ event, node, peer }) =>
        node === loss.node && peer === end.node && (event === 'rabbit_down' || ofLinks.has(event)),
    );
  if (nodes.has(end.node) || last?.event !== 'rabbit_down' || last.atMs > loss.atMs - shutdownMs) return [];
  return [{ ...end, kind: 'app_stopped', endMs: last.atMs, bootMs: null }];
}

function endAt(node: string, loss: TimedEvent, logs: Logs): LoggedOutage {
  const { nodes, events } = logs;
  const { atMs } = loss;
  const back = events.find(
    ({ event, peer, atMs: ms }) => event === 'nodeup' && peer === node && ms > atMs + 500,
  );
  const ownBoot = events.find((each) => each.node === node && each.atMs > atMs && startsVm(each));
  const servesMs = findReturnMs(node, atMs, events);
  const stopped = events.findLast(
    ({ event, peer, node: by, atMs: ms }) =>
      event === 'rabbit_down' && peer === node && by === loss.node && ms <= atMs && ms > atMs - shutdownMs,
  );
  const isSeenByOthers = !nodes.has(node) || beginsAnew(node, atMs, logs);
  const isGraceful =
    isSeenByOthers &&
    stopped !== undefined &&
    (atMs - stopped.atMs > gracefulStopMs || showsShutdown(loss, events));
  return {
    node,
    kind: isGraceful ? 'stopped' : 'died',
    endMs: isGraceful ? stopped.atMs : Math.min(atMs, nodes.get(node)?.lastMs ?? atMs),
    askedMs: null,
    bySignal: false,
    killedBy: null,
    bootMs: back?.atMs ?? ownBoot?.atMs ?? servesMs,
    servesMs,
    versions: [null, null],
  };
}
