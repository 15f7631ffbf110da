/** The timeline of an incident in words: what the logs show, and between those rows the faults that are assumed. */
import type { Logs, TimedEvent } from '../logs/log-book.ts';
import { groupBy } from '../../../kernel/get-or-insert.ts';
import { list, quoteFew } from '../../../text/phrases.ts';
import { QUEUES_NAMED_MAX } from '../../../analysis/result/substantial.ts';
import type { InferredFault } from '../faults/fault.ts';
import { endWords, describeFault, type NameShortener } from '../faults/fault-words.ts';
import type { Incident } from '../faults/incidents.ts';
import type { FactKind, LoggedFact } from '../evidence/evidence.ts';
import { describeFact, dropEchoes, type FactWording } from './observed-headline.ts';

export interface TimelineRow {
  readonly atMs: number;
  readonly earliestMs: number;
  readonly latestMs: number;
  /** The line that shows it; null for a possibility. */
  readonly source: Pick<LoggedFact, 'file' | 'line'> | null;
  /** True for something that was done to the cluster. False for a reaction of the nodes. */
  readonly isFault: boolean;
  readonly text: string;
}

/** Events that are shown together if they follow each other so closely. */
const togetherMs = 3_000;
const marginMs = 2_000;

/** A row with the kind and the names of its event. Rows with the same key report the same event again. */
interface KeyedTimelineRow {
  readonly key: string;
  readonly row: TimelineRow;
}

/** The facts that get a row, and whether each is a fault. */
const factRows: Readonly<Partial<Record<FactKind, boolean>>> = {
  timed_out: false,
  disconnected: false,
  peer_down: false,
  partition_reported: false,
  partial_partition: false,
  disconnected_on_purpose: false,
  autoheal_requested: false,
  paused: false,
  boot_failed: false,
  started: false,
  peer_up: false,
  stop_requested: true,
  killed: true,
  unclean_end: true,
  booting: true,
  alarm_set: true,
  alarm_cleared: true,
  member_removed: true,
};

/** `assumed`: the faults that no line reports as such. */
export function buildTimeline(
  incident: Incident,
  assumed: readonly InferredFault[],
  facts: readonly LoggedFact[],
  logs: Logs,
  { node: short }: FactWording,
): readonly TimelineRow[] {
  const during = logs.events.filter(
    ({ atMs }) => atMs >= incident.fromMs - marginMs && atMs <= incident.toMs + marginMs,
  );
  const entries = [
    ...assumed.flatMap((fault) => describeAssumed(fault, facts, short)),
    ...describeFacts(facts, short),
    ...describeAutoheal(during, short),
    ...describeTakeovers(during, short),
    ...describeQueueEvents(during),
    ...describeWaits(during, short),
  ];
  return dropRepeats(
    entries.toSorted((a, b) => a.row.earliestMs - b.row.earliestMs || a.row.latestMs - b.row.latestMs),
  );
}

/** The beginning of a fault, and its end if the end has words of its own. */
function describeAssumed(
  fault: InferredFault,
  facts: readonly LoggedFact[],
  short: NameShortener,
): readonly KeyedTimelineRow[] {
  const { node, atMs, earliestMs, latestMs, untilMs } = fault;
  const isBounded = ({ kind, node: ended, fromMs, toMs }: LoggedFact): boolean =>
    kind === 'unclean_end' && ended === node && fromMs <= atMs && atMs <= toMs;
  // The row of the fact says as much.
  if (fault.death === 'gap' && facts.some(isBounded)) return [];
  const possible = (
    words: string,
    range: Pick<TimelineRow, 'atMs' | 'earliestMs' | 'latestMs'>,
  ): KeyedTimelineRow => ({
    key: words,
    row: { ...range, source: null, isFault: true, text: `possibly: ${words}` },
  });
  const beginning = possible(describeFault(fault, short), { atMs, earliestMs, latestMs });
  const end = endWords(fault, short);
  if (untilMs === null || end === null) return [beginning];
  return [beginning, possible(end, { atMs: untilMs, earliestMs: untilMs, latestMs: untilMs })];
}

/** Facts that several nodes log at once, or one node in several lines, share a row. */
function describeFacts(facts: readonly LoggedFact[], short: NameShortener): readonly KeyedTimelineRow[] {
  const selfReported = new Set(facts.filter(({ kind }) => kind === 'started').map(({ node }) => node));
  const groups: LoggedFact[][] = [];
  const latest = new Map<string, LoggedFact[]>();
  for (const fact of dropEchoes(facts)) {
    const { kind, node, peer, detail } = fact;
    if (factRows[kind] === undefined || (kind === 'peer_up' && selfReported.has(peer))) continue;
    const key = JSON.stringify(peer === '' ? [kind, node] : [kind, peer, kind === 'timed_out' ? '' : detail]);
    const group = latest.get(key);
    if (group !== undefined && kind !== 'unclean_end' && fact.fromMs - group.at(-1)!.fromMs < togetherMs)
      group.push(fact);
    else {
      groups.push([fact]);
      latest.set(key, groups.at(-1)!);
    }
  }
  return groups.map((group) => {
    const first = group[0]!;
    const { kind, peer, fromMs, toMs, file, line } = first;
    const text = `${list([...new Set(group.map(({ node }) => short(node)))])} ${describeFact(first, short(peer))}`;
    return {
      key: text,
      row: {
        atMs: fromMs,
        earliestMs: fromMs,
        latestMs: toMs,
        source: { file, line },
        isFault: factRows[kind]!,
        text,
      },
    };
  });
}

/** A reaction of the nodes. `about` has its kind and its names. */
function createEffectEntry(
  { atMs, file, line }: TimedEvent,
  about: readonly unknown[],
  text: string,
): KeyedTimelineRow {
  return {
    key: JSON.stringify(about),
    row: { atMs, earliestMs: atMs, latestMs: atMs, source: { file, line }, isFault: false, text },
  };
}

/** Queues in a key. A row has only the number of many queues, so only their number distinguishes such rows. */
function summariseQueueNames(queues: readonly string[]): readonly string[] | number {
  return queues.length > QUEUES_NAMED_MAX ? queues.length : queues;
}

function describeAutoheal(during: readonly TimedEvent[], short: NameShortener): readonly KeyedTimelineRow[] {
  return during
    .filter(({ event }) => event === 'autoheal_winner')
    .map((event) => {
      const { peer = '', losers = [], sides = 0 } = event;
      const of = sides > 2 ? ` of a ${sides}-way partition` : '';
      return createEffectEntry(
        event,
        ['autoheal', peer, losers],
        `autoheal${of} chose to keep ${short(peer)} and restart ${list(losers.map(short))}`,
      );
    });
}

function describeQueueEvents(during: readonly TimedEvent[]): readonly KeyedTimelineRow[] {
  const describe = (name: TimedEvent['event'], what: string): readonly KeyedTimelineRow[] =>
    groupEvents(during, name).map((events) => {
      const queues = listQueues(events);
      return createEffectEntry(
        events.at(-1)!,
        [name, summariseQueueNames(queues)],
        `${quoteFew(queues, 'queues')} ${what}`,
      );
    });
  return [
    ...describe('queue_down', 'went down: no mirror was synchronised'),
    ...describe('queue_crashed', 'restarted after a crash'),
  ];
}

function describeWaits(during: readonly TimedEvent[], short: NameShortener): readonly KeyedTimelineRow[] {
  return groupEvents(during, 'waiting_for_tables').map((events) => {
    const nodes = listNodes(events).map(short);
    return createEffectEntry(
      events.at(-1)!,
      ['waiting', nodes],
      `${list(nodes)} timed out waiting for Mnesia tables`,
    );
  });
}

/** An event that comes again and again, such as the decision of an autoheal that never ends, is shown once. */
function dropRepeats(entries: readonly KeyedTimelineRow[]): readonly TimelineRow[] {
  const merged: (KeyedTimelineRow & { lastMs: number; times: number })[] = [];
  for (const { key, row } of entries) {
    const last = merged.at(-1);
    if (last?.key === key && row.earliestMs === row.latestMs) {
      last.lastMs = row.atMs;
      last.times += 1;
    } else merged.push({ key, row, lastMs: row.atMs, times: 1 });
  }
  return merged.map(({ row, lastMs, times }) => {
    const withinS = Math.round((lastMs - row.atMs) / 1_000);
    return times === 1 || withinS === 0
      ? row
      : { ...row, text: `${row.text} (${times} times in ${withinS} s)` };
  });
}

const listNodes = (events: readonly TimedEvent[]): readonly string[] => [
  ...new Set(events.map(({ node }) => node)),
];
const listQueues = (events: readonly TimedEvent[]): readonly string[] => [
  ...new Set(events.flatMap(({ queue }) => queue ?? [])),
];

/** The events, or those of one name, in groups that follow each other closely. */
function groupEvents(events: readonly TimedEvent[], name?: TimedEvent['event']): readonly TimedEvent[][] {
  const groups: TimedEvent[][] = [];
  for (const event of events) {
    if (name !== undefined && event.event !== name) continue;
    const last = groups.at(-1);
    if (last !== undefined && event.atMs - last.at(-1)!.atMs < togetherMs) last.push(event);
    else groups.push([event]);
  }
  return groups;
}

/** Nodes that became leaders of queues. In a partition, the old leaders go on beside them. */
function describeTakeovers(during: readonly TimedEvent[], short: NameShortener): readonly KeyedTimelineRow[] {
  const taken = during.filter(
    ({ event, term = 0 }) => event === 'queue_promoted' || (event === 'leader_elected' && term > 1),
  );
  return [...groupBy(taken, ({ node }) => node)].flatMap(([node, own]) =>
    groupEvents(own).map((events) => {
      const queues = listQueues(events);
      const text = `${short(node)} became leader of ${quoteFew(queues, 'queues')}`;
      return createEffectEntry(events.at(-1)!, ['leads', node, summariseQueueNames(queues)], text);
    }),
  );
}
