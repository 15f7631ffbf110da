/** Finds the faults behind the events in the logs of a cluster. */
import { getOrInsert } from '../../../kernel/get-or-insert.ts';
import type { Logs, TimedEvent } from '../logs/log-book.ts';
import { endFaults, findExplainedLosses } from './end-faults.ts';
import { type InferredFault, createFault } from './fault.ts';
import { inferLinkFaults } from './links.ts';
import { endsVm, type LoggedOutage, findOutages } from '../evidence/outages.ts';
import { findReturnMs } from './returns.ts';
import { isSilence, type NetTicktime, inferNetTicktime } from '../evidence/silence.ts';
import { inferUnloggedEnds } from './unlogged.ts';

export interface Findings {
  /** In the order of time. */
  readonly faults: readonly InferredFault[];
  readonly outages: readonly LoggedOutage[];
  readonly ticktime: NetTicktime;
}

/** `ticktimeMs`: `net_ticktime` of the cluster's own settings; null if they are not known. */
export function deriveFindings(written: Logs, ticktimeMs: number | null): Findings {
  const logs = { ...written, events: keepFirstNotes(addUnnotedLosses(dropRetractedUps(written.events))) };
  const { events, nodes } = logs;
  const ticktime = inferNetTicktime(events, ticktimeMs);
  const logged = [...nodes.values()].flatMap((log) =>
    addReturnsSeenByPeers(
      findOutages(
        log,
        events.filter(({ node }) => node === log.name),
      ),
      events,
    ),
  );
  // A killed node logs nothing. If its last lines are about a lost peer, that peer may have ended before it.
  const unexplained = findUnexplainedLosses(
    logged.flatMap((outage) =>
      findExplainedLosses(outage, events).filter(
        ({ node }) => outage.kind !== 'died' || node !== outage.node,
      ),
    ),
    events,
  );
  const outages = [...logged, ...inferUnloggedEnds(logs, unexplained)].toSorted((a, b) => a.endMs - b.endMs);
  const ends = outages.map((outage) => {
    const faults = endFaults(outage, logs, ticktime, outages);
    return { outage, faults, death: faults.find(({ kind }) => kind === 'kill' || kind === 'power_off') };
  });
  const isAlive = (node: string, ms: number): boolean =>
    !ends.some(
      ({ outage, death }) =>
        outage.node === node &&
        endsVm(outage) &&
        ms > (death?.atMs ?? outage.endMs) &&
        ms < (outage.bootMs ?? Infinity),
    );
  // The connections of a killed node are closed at once. If a peer times out on it, the network is partitioned.
  const explained = ends.flatMap(({ outage, death }) =>
    findExplainedLosses(outage, events).filter(({ reason }) => death?.kind !== 'kill' || !isSilence(reason)),
  );
  // A node that starts, joins or leaves a cluster closes connections itself.
  const isBusy = (pair: readonly string[], ms: number): boolean =>
    outages.some(
      ({ node, endMs, servesMs }) => pair.includes(node) && ms > endMs && ms < (servesMs ?? Infinity),
    ) || isFirstStart(pair, ms, events);
  const ofLinks = inferLinkFaults(logs, findUnexplainedLosses(explained, events), ticktime, isAlive);
  const faults = [
    ...ends.flatMap((end) => end.faults),
    ...ofLinks.filter(
      ({ kind, atMs, links }) =>
        kind !== 'reset' ||
        !(links.some(({ pair }) => isBusy(pair, atMs)) || ofLinks.some((cut) => isInAftermath(cut, atMs))),
    ),
    ...inferResourceFaults(events),
    ...inferOtherFaults(events),
  ];
  return { faults: faults.toSorted((a, b) => a.atMs - b.atMs), outages, ticktime };
}

/** A node's log can end early, or be filtered by level. Its peers still see it come back. */
function addReturnsSeenByPeers(
  outages: readonly LoggedOutage[],
  events: readonly TimedEvent[],
): readonly LoggedOutage[] {
  const last = outages.at(-1);
  if (last === undefined || last.servesMs !== null || last.kind === 'boot_failed') return outages;
  const servesMs = findReturnMs(last.node, last.bootMs ?? last.endMs + stopNotedMs, events);
  return outages.with(outages.length - 1, { ...last, bootMs: last.bootMs ?? servesMs, servesMs });
}

/**
 * Erlang itself writes that a node does not respond. RabbitMQ's monitor does not note that loss if the monitor stops in
 * the same moment, because its node pauses, or if the log has errors only.
 */
function addUnnotedLosses(events: readonly TimedEvent[]): readonly TimedEvent[] {
  const noted = new Map<string, number[]>();
  for (const { event, node, peer = '', atMs } of events)
    if (event === 'nodedown') getOrInsert(noted, `${node} ${peer}`, () => []).push(atMs);
  const isNoted = ({ node, peer = '', atMs }: TimedEvent): boolean =>
    noted.get(`${node} ${peer}`)?.some((ms) => ms > atMs - atOnceMs && ms < atMs + busyMonitorMs) === true;
  const timeouts = events.filter(({ event }) => event === 'not_responding');
  // Old versions log no reason for a loss.
  const isTimeout = ({ event, reason, node, peer, atMs }: TimedEvent): boolean =>
    event === 'nodedown' &&
    reason === '' &&
    timeouts.some(
      (each) => each.node === node && each.peer === peer && Math.abs(atMs - each.atMs) < busyMonitorMs,
    );
  return events.flatMap((each) => {
    if (isTimeout(each)) return [{ ...each, reason: 'net_tick_timeout' }];
    return each.event === 'not_responding' && !isNoted(each)
      ? [each, { ...each, event: 'nodedown' as const, reason: 'net_tick_timeout' }]
      : [each];
  });
}

/**
 * RabbitMQ's monitor hears of a lost connection twice in the same moment. Between the two lines, the monitor can be
 * busy for seconds, because it asks other nodes. So the first line has the time of the loss. If the monitor notes
 * another loss as soon as it is free again, that loss can have happened at any time since it was busy.
 */
function keepFirstNotes(events: readonly TimedEvent[]): readonly TimedEvent[] {
  const firstMs = new Map<string, number>();
  const stopped = new Map<string, number>();
  const connected = new Map<string, number>();
  /** For each node: how long its monitor was busy, and with which loss. */
  const busy = new Map<string, { readonly lossMs: number; readonly untilMs: number }>();
  return events
    .map((each) => {
      const { event, node, peer = '', atMs } = each;
      const link = `${node} ${peer}`;
      if (endsApplication.has(event)) stopped.set(node, atMs);
      // RabbitMQ can also have stopped alone, while its VM stayed connected.
      if (event === 'nodeup') connected.set(link, atMs);
      // A VM that has just connected has no RabbitMQ yet, which the monitor also reports as down.
      const isBooting = atMs - (connected.get(link) ?? -Infinity) < atOnceMs;
      const isLoss =
        event === 'rabbit_down' && !isBooting && atMs - (stopped.get(peer) ?? -Infinity) > stopNotedMs;
      if ((isLoss || event === 'not_responding') && !firstMs.has(link)) firstMs.set(link, atMs);
      if (event === 'rabbit_up' || event === 'nodeup') firstMs.delete(link);
      if (event !== 'nodedown') return each;
      const noted = firstMs.get(link) ?? -Infinity;
      firstMs.delete(link);
      const first = atMs - noted < busyMonitorMs ? noted : atMs;
      const before = busy.get(node);
      const hasWaited = before !== undefined && Math.abs(first - before.untilMs) < atOnceMs;
      const sinceMs = hasWaited ? before.lossMs : first;
      if (atMs - sinceMs > busyLeastMs) busy.set(node, { lossMs: sinceMs, untilMs: atMs });
      if (sinceMs === atMs) return each;
      return { ...each, atMs: sinceMs, ...(hasWaited && { notedMs: first }) };
    })
    .toSorted((a, b) => a.atMs - b.atMs);
}

const busyMonitorMs = 40_000;
/** Others note within so much time that an application has stopped. */
const stopNotedMs = 5_000;
const busyLeastMs = 3_000;
const atOnceMs = 500;
const endsApplication = new Set(['stop_asked', 'node_stopped', 'node_paused', 'node_restarting', 'sigterm']);

/** True if one of the nodes has begun to start and does not serve yet, in the first start that its log has. */
function isFirstStart(pair: readonly string[], ms: number, events: readonly TimedEvent[]): boolean {
  return pair.some((node) => {
    const last = events.findLast(
      ({ event, node: by, atMs }) =>
        by === node && atMs <= ms && (event === 'booting' || event === 'node_started'),
    );
    return last?.event === 'booting';
  });
}

/** Nodes close and open connections for so long after a cut. */
const reunionMs = 15_000;
const cuts = new Set<InferredFault['kind']>(['partition', 'cut', 'cut_one_way']);

const isInAftermath = ({ kind, atMs, untilMs }: InferredFault, ms: number): boolean =>
  cuts.has(kind) && ms > atMs && ms < (untilMs ?? Infinity) + reunionMs;

/** RabbitMQ closes connections itself when a link of a larger cluster is cut. */
const followsDisconnectMs = 3_000;

/** The losses of connections that neither an end of a node nor RabbitMQ's own decision explains. */
function findUnexplainedLosses(
  byEnds: readonly TimedEvent[],
  events: readonly TimedEvent[],
): readonly TimedEvent[] {
  const explained = new Set(byEnds);
  const decided = events.filter(
    ({ event }) => event === 'intentional_disconnect' || event === 'asked_to_disconnect',
  );
  const isDecided = ({ node, peer, atMs, reason = '' }: TimedEvent): boolean =>
    reason.startsWith('disconnect') ||
    decided.some(
      (each) =>
        Math.abs(each.atMs - atMs) < followsDisconnectMs &&
        ((each.node === node && each.peer === peer) || (each.node === peer && each.peer === node)),
    );
  return events.filter((event) => event.event === 'nodedown' && !explained.has(event) && !isDecided(event));
}

function inferResourceFaults(events: readonly TimedEvent[]): readonly InferredFault[] {
  const faults: InferredFault[] = [];
  const open = new Map<string, number>();
  for (const { event, node, peer = '', resource = '', atMs } of events) {
    // An alarm does not outlive its node.
    const gone =
      event === 'rabbit_down' ? peer : ['killed', 'booting', 'node_stopped'].includes(event) && node;
    for (const [key, at] of gone === false ? [] : open) {
      if (faults[at]!.node !== gone) continue;
      faults[at] = { ...faults[at]!, untilMs: atMs };
      open.delete(key);
    }
    const key = `${resource} ${peer}`;
    const at = open.get(key);
    if (event === 'alarm_set' && at === undefined && (resource === 'memory' || resource === 'disk')) {
      open.set(key, faults.length);
      faults.push(
        createFault({
          kind: resource === 'memory' ? 'fill_memory' : 'fill_disk',
          node: peer,
          atMs,
          earliestMs: atMs - 10_000,
          because: `it raised a ${resource} alarm, which blocks publishers on every node`,
        }),
      );
    }
    if (event === 'alarm_cleared' && at !== undefined) {
      faults[at] = { ...faults[at]!, untilMs: atMs };
      open.delete(key);
    }
  }
  return faults;
}

/** Queues crash when the nodes of their mirrors come and go. So long afterwards, a crash is no fault of its own. */
const aftermathMs = 60_000;
const unrest = new Set(['nodedown', 'nodeup', 'rabbit_down', 'rabbit_up']);

function inferOtherFaults(events: readonly TimedEvent[]): readonly InferredFault[] {
  const isAftermath = (ms: number): boolean =>
    events.some(({ event, atMs }) => unrest.has(event) && atMs <= ms + 1_000 && ms - atMs < aftermathMs);
  return events.flatMap(({ event, node, peer = '', queue = '', atMs }) => {
    if (event === 'member_forgotten')
      return [
        createFault({
          kind: 'forget',
          node,
          what: peer,
          atMs: atMs - 700,
          earliestMs: atMs - 5_000,
          latestMs: atMs,
          because: 'it logged the removal of this member',
        }),
      ];
    if (event !== 'queue_crashed' || isAftermath(atMs)) return [];
    return [
      createFault({
        kind: 'crash_queue',
        node,
        what: queue,
        atMs: atMs - 100,
        earliestMs: atMs - 10_000,
        latestMs: atMs,
        because: 'RabbitMQ logged that it restarted the queue process',
      }),
    ];
  });
}

/** A node monitor that finds no RabbitMQ on a peer says so within this time. */
const RETRACTION_MS = 50;

/** A booting node logs every connected member as up, and at once as down if RabbitMQ does not run there. */
function dropRetractedUps(events: readonly TimedEvent[]): readonly TimedEvent[] {
  const latestUps = new Map<string, TimedEvent>();
  const retracted = new Set<TimedEvent>();
  for (const each of events) {
    const link = `${each.node} ${each.peer ?? ''}`;
    if (each.event === 'rabbit_up') latestUps.set(link, each);
    const up = each.event === 'rabbit_down' ? latestUps.get(link) : undefined;
    if (up !== undefined && each.atMs - up.atMs <= RETRACTION_MS) retracted.add(up);
  }
  return events.filter((each) => !retracted.has(each));
}
