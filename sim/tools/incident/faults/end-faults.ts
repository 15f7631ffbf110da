/** Turns the ends and starts of nodes into faults, with what the other nodes saw of them. */
import type { Logs, TimedEvent } from '../logs/log-book.ts';
import { selectEventsBetween } from '../evidence/events-between.ts';
import { type InferredFault, createFault } from './fault.ts';
import { endsVm, type LoggedOutage } from '../evidence/outages.ts';
import {
  findFirstNotedMs,
  isSilence,
  pickLikeliestMs,
  narrowByElections,
  type NetTicktime,
  type UncertainTime,
  estimateSilenceStart,
  wasReplaced,
} from '../evidence/silence.ts';

/** The others note the end of a VM within this time, if its connections are closed. */
const noticedWithinMs = 3_000;
/** From the start of a VM until others see it, and until its first line. */
const firstSignMs = 1_800;
/** No VM is faster with its first line. */
const quickStartMs = 1_000;
/** A busy machine can need so much longer. */
const slowStartMs = 15_000;
/**
 * A host that has been without power closes its old connections when it is back, and starts the VM then. After a kill,
 * few supervisors start a VM so soon.
 */
const quickRestartMs = 4_000;
/** Two nodes give up their old connection so long before they note the new one, at most. */
const lateNoteMs = 500;
/** A busy node monitor can note a loss this long after the time that its event carries. */
const notedLateMs = 600_000;
/** A command line tool needs 0.3 to 1 s before it does anything, and several seconds on a busy machine. */
const toolMs = 700;
const slowToolMs = 5_000;

/**
 * The losses of connections to a node that its end explains. The node ended after the others had found it for the last
 * time.
 */
export function findExplainedLosses(
  outage: LoggedOutage,
  events: readonly TimedEvent[],
): readonly TimedEvent[] {
  if (!endsVm(outage)) return [];
  const { node: ended, endMs, bootMs } = outage;
  const untilMs = (bootMs ?? Infinity) + noticedWithinMs;
  /** For each other node: the losses since both were connected for the last time. */
  const byOther = new Map<string, readonly TimedEvent[]>();
  /** Nodes that are connected again. If another loss follows, the earlier ones had another reason. */
  const found = new Set<string>();
  /** Nodes that have met the next VM. What they lose afterwards is that VM, such as after a failed boot. */
  const reunited = new Set<string>();
  for (const each of selectEventsBetween(events, endMs - notedLateMs, untilMs)) {
    const { event, node, peer = '', atMs, notedMs = atMs } = each;
    if ((node !== ended && peer !== ended) || notedMs < endMs - 500 || atMs > untilMs) continue;
    const other = node === ended ? peer : node;
    if (event === 'nodeup') (atMs >= (bootMs ?? Infinity) ? reunited : found).add(other);
    if (event !== 'nodedown' || reunited.has(other)) continue;
    const before = found.delete(other) ? [] : (byOther.get(other) ?? []);
    byOther.set(other, [...before, each]);
  }
  return [...byOther.values()].flat();
}

/** `outages`: those of all nodes. */
export function endFaults(
  outage: LoggedOutage,
  { events, nodes }: Logs,
  ticktime: NetTicktime,
  outages: readonly LoggedOutage[],
): readonly InferredFault[] {
  const { node, kind, askedMs, bootMs, versions } = outage;
  if (kind === 'paused' || kind === 'autoheal') return [];
  const end =
    kind === 'died'
      ? applyHostEvidence(inferDeath(outage, events, ticktime, outages), outage, nodes)
      : toStopFault(outage);
  // A node that cannot start ends by itself: nobody did that to it.
  const ends = [
    ...(askedMs === null ? [] : [toStopFault({ ...outage, endMs: askedMs })]),
    ...(kind === 'boot_failed' ? [] : [end]),
  ];
  if (bootMs === null) return ends;
  const [before, after] = versions;
  const isOtherVersion = before !== null && after !== null && before !== after;
  const met = selectEventsBetween(events, end.atMs, bootMs).find(
    ({ event, peer, atMs }) => event === 'nodeup' && peer === node && atMs > end.atMs && atMs <= bootMs,
  );
  const isApp = kind === 'app_stopped';
  // The VM of a stopped application can join others before the application starts.
  const signMs = isApp ? bootMs : (met?.atMs ?? bootMs);
  const atMs = Math.max(signMs - (isApp ? toolMs : firstSignMs), end.atMs);
  return [
    ...ends,
    createFault({
      kind: isApp ? 'start_app' : 'start',
      node,
      atMs,
      earliestMs: Math.max(end.atMs, signMs - (isApp ? slowToolMs : slowStartMs)),
      latestMs: signMs,
      what: isOtherVersion ? after : '',
      because: isOtherVersion
        ? `it ran ${before} before the restart, and ${after} after it`
        : 'the logs show it booting',
    }),
  ];
}

function toStopFault({ node, kind, endMs, bySignal }: LoggedOutage): InferredFault {
  const isApp = kind === 'app_stopped';
  return createFault({
    kind: isApp ? 'stop_app' : 'stop',
    node,
    atMs: bySignal ? endMs : endMs - toolMs,
    earliestMs: bySignal ? endMs - 1_000 : endMs - slowToolMs,
    latestMs: endMs,
    because: bySignal
      ? 'it received SIGTERM from systemd, Kubernetes or an operator'
      : 'the logs show a graceful shutdown',
  });
}

/** Corrects a death by what the host logged, or by the lack of the node's own log. */
function applyHostEvidence(
  fault: InferredFault,
  { node, killedBy, endMs }: LoggedOutage,
  logs: Logs['nodes'],
): InferredFault {
  if (killedBy !== null) {
    const because =
      killedBy === 'oom' ? 'its host logged an OOM kill' : 'systemd logged that a signal ended it';
    // Syslog timestamps are whole seconds.
    const range = { atMs: endMs, earliestMs: endMs - 1_000, latestMs: endMs + 1_000 };
    return createFault({ kind: 'kill', node, death: killedBy, because, ...range });
  }
  if (fault.kind !== 'kill' || (logs.get(node)?.firstMs ?? Infinity) <= endMs)
    return { ...fault, death: fault.death ?? 'witnessed' };
  return {
    ...fault,
    death: 'peers',
    because: 'its peers saw its connection close',
    or: 'without its own log, a graceful shutdown, an OOM kill and a crash look the same',
  };
}

function inferDeath(
  outage: LoggedOutage,
  events: readonly TimedEvent[],
  ticktime: NetTicktime,
  outages: readonly LoggedOutage[],
): InferredFault {
  const { node, bootMs } = outage;
  const seen = findExplainedLosses(outage, events).filter(({ peer }) => peer === node);
  const closed = seen.filter(({ reason }) => !isSilence(reason));
  const closedMs = findFirstNotedMs(closed);
  const silent = seen.filter(
    (loss) =>
      isSilence(loss.reason) &&
      !isMutual(loss, events, ticktime) &&
      !(closed.length > 0 && isCutOff(loss, events, ticktime, outages)),
  );
  if (silent.length > 0 && findFirstNotedMs(silent) < closedMs) {
    const range = narrowByElections(estimateSilenceStart(silent, ticktime), findFirstNotedMs(silent), events);
    return inferPowerLoss(outage, range, (within) => pickLikeliestMs(within, silent, ticktime));
  }
  if (closed.length > 0 && wasSilentBefore(closedMs, outage, events)) {
    const range = narrowByElections({ earliestMs: outage.endMs, latestMs: closedMs }, closedMs, events);
    return inferPowerLoss(outage, range, ({ earliestMs, latestMs }) => (earliestMs + latestMs) / 2);
  }
  if (closed.length > 0) {
    const earliestMs = Math.max(...closed.map(({ atMs }) => atMs)) - 1_000;
    const isBackAtOnce = bootMs !== null && bootMs - closedMs < quickRestartMs;
    return createFault({
      kind: 'kill',
      node,
      atMs: closedMs - 50,
      earliestMs: Math.min(earliestMs, closedMs - 1_000),
      latestMs: closedMs,
      because: 'its log ends without a shutdown, and its peers lost their connections at that moment',
      or: 'an OOM kill, kill -9, a crash of the Erlang VM, or a quick reboot of the host. Check dmesg, the journal and erl_crash.dump on the host',
      instead: isBackAtOnce ? 'power_off' : null,
    });
  }
  const endMs = estimateUnseenEndMs(outage, outages, events);
  return createFault({
    kind: 'kill',
    node,
    atMs: endMs,
    latestMs: bootMs === null ? endMs : Math.max(endMs, bootMs - quickStartMs),
    death: 'gap',
    because: 'its log shows a boot, but no shutdown before it',
    or: 'the process was killed, the host lost power, or lines are missing from the log',
    instead: 'power_off',
  });
}

/** True if the lost node had timed out on the writer, too. A node without power logs nothing. */
const isMutual = (
  { node: writer, peer: lost, atMs }: TimedEvent,
  events: readonly TimedEvent[],
  { mostMs }: NetTicktime,
): boolean =>
  events.some(
    ({ event, node, peer, reason, atMs: ms }) =>
      event === 'nodedown' &&
      node === lost &&
      peer === writer &&
      isSilence(reason) &&
      Math.abs(ms - atMs) < mostMs,
  );

/** True if the writer of this loss was partitioned itself: it and another living node timed out on each other, too. */
function isCutOff(
  { node: witness, peer: ended, atMs }: TimedEvent,
  events: readonly TimedEvent[],
  { mostMs }: NetTicktime,
  outages: readonly LoggedOutage[],
): boolean {
  const lives = (node: string, ms: number): boolean =>
    !outages.some((outage) => outage.node === node && endsVm(outage) && isDuring(outage, ms));
  return events.some(({ event, node, peer = '', reason, atMs: ms }) => {
    if (event !== 'nodedown' || !isSilence(reason) || (node !== witness && peer !== witness)) return false;
    const other = node === witness ? peer : node;
    return other !== ended && Math.abs(ms - atMs) < mostMs && lives(other, ms);
  });
}

const isDuring = ({ endMs, bootMs }: LoggedOutage, ms: number): boolean =>
  ms >= endMs && ms < (bootMs ?? Infinity);

/**
 * The time of an end that nobody noted. Living nodes would have noted it, so all nodes ended in that moment, and none
 * of them before the last line of any of them.
 */
function estimateUnseenEndMs(
  outage: LoggedOutage,
  outages: readonly LoggedOutage[],
  events: readonly TimedEvent[],
): number {
  const { node, endMs, bootMs } = outage;
  const beforeMs = bootMs ?? Infinity;
  const together = outages.filter(
    (other) =>
      other.kind === 'died' &&
      (other.node !== node || other === outage) &&
      other.endMs < beforeMs &&
      endMs < (other.bootMs ?? Infinity),
  );
  const ends = together.flatMap((other) => [
    other.endMs,
    ...selectEventsBetween(events, endMs, beforeMs)
      .filter(
        ({ event, node: by, peer, atMs }) =>
          event === 'rabbit_down' && by === other.node && peer === node && atMs >= endMs && atMs < beforeMs,
      )
      .map(({ atMs }) => atMs),
  ]);
  return Math.min(Math.max(endMs, ...ends), beforeMs);
}

/** True if the others lost a connection that had been silent for some time: they found out when the host was back. */
function wasSilentBefore(
  closedMs: number,
  { node, endMs }: LoggedOutage,
  events: readonly TimedEvent[],
): boolean {
  const met = events.find(({ event, peer, atMs }) => event === 'nodeup' && peer === node && atMs > closedMs);
  if (met !== undefined && met.atMs - closedMs < lateNoteMs) return true;
  return wasReplaced(node, endMs, closedMs - lateNoteMs, events);
}

function inferPowerLoss(
  { node, endMs }: LoggedOutage,
  range: UncertainTime,
  likeliestIn: (range: UncertainTime) => number,
): InferredFault {
  const earliestMs = Math.max(endMs, range.earliestMs);
  const latestMs = Math.max(earliestMs, range.latestMs);
  return createFault({
    kind: 'power_off',
    node,
    atMs: likeliestIn({ earliestMs, latestMs }),
    earliestMs,
    latestMs,
    because: 'its log ends without a shutdown, and its peers timed out on it',
    or: 'the host lost power or hung, or was partitioned before the node died',
  });
}
