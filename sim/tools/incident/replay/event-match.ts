/** Compares the events in the logs with those of a simulated run. */
import type { TimelineEvent } from '../../../analysis/result/result.ts';
import { quote } from '../../../text/phrases.ts';
import type { Logs } from '../logs/log-book.ts';
import { findEndMs, isAutohealPending } from '../evidence/split.ts';
import { type Incident, QUIET_MS } from '../faults/incidents.ts';
import type { ScenarioClock } from './scenario-clock.ts';

/** An event that logs and runs both have. */
export interface ComparableEvent {
  readonly seconds: number;
  /** The kind of the event and its names. Events with the same key are the same event. */
  readonly key: string;
  readonly text: string;
  /** True if the logs would not have the event in any case, because one of them is missing. */
  readonly isOptional?: true;
  /** The queue, if this can be a Raft election. */
  readonly electionOf?: string;
  /** True if this is the choice of a winner by autoheal, which the whole cluster shares. */
  readonly isDecision?: true;
}

type MatchField = 'node' | 'peer' | 'winner' | 'queue' | 'resource';
type MatchFields = Readonly<Record<MatchField, string>>;

interface MatchKind {
  readonly name: string;
  /** The fields that tell two events of this kind apart. */
  readonly fields: readonly MatchField[];
  readonly words: (fields: MatchFields) => string;
}

const leads: MatchKind = {
  name: 'leads',
  fields: ['node', 'queue'],
  words: ({ node, queue }) => `${node} becomes leader of ${quote(queue)}`,
};
const loses: MatchKind = {
  name: 'loses',
  fields: ['node', 'peer'],
  words: ({ node, peer }) => `${node} loses ${peer}`,
};
const serves: MatchKind = { name: 'serves', fields: ['node'], words: ({ node }) => `${node} is up` };

/** The kinds by the name of the event. The comparison leaves out other events. */
const kinds: Readonly<Record<string, MatchKind>> = {
  nodedown: loses,
  not_responding: loses,
  nodeup: {
    name: 'finds',
    fields: ['node', 'peer'],
    words: ({ node, peer }) => `${node} connects to ${peer}`,
  },
  node_paused: { name: 'pauses', fields: ['node'], words: ({ node }) => `${node} pauses` },
  node_restarting: { name: 'restarts', fields: ['node'], words: ({ node }) => `autoheal restarts ${node}` },
  autoheal_winner: { name: 'wins', fields: ['winner'], words: ({ winner }) => `autoheal: ${winner} wins` },
  partition_detected: {
    name: 'partitioned',
    fields: ['node', 'peer'],
    words: ({ node, peer }) => `${node} detects a partition from ${peer}`,
  },
  queue_promoted: leads,
  leader_elected: leads,
  node_started: serves,
  node_resumed: serves,
  alarm_set: {
    name: 'alarm',
    fields: ['node', 'resource'],
    words: ({ node, resource }) => `${node} raises a ${resource} alarm`,
  },
};

/** Null if the comparison leaves this event out. */
function toComparableEvent(event: string, seconds: number, fields: MatchFields): ComparableEvent | null {
  const kind = kinds[event];
  if (kind === undefined) return null;
  const key = JSON.stringify([kind.name, ...kind.fields.map((field) => fields[field])]);
  return {
    seconds,
    key,
    text: kind.words(fields),
    ...(event === 'leader_elected' && { electionOf: fields.queue }),
    ...(event === 'autoheal_winner' && { isDecision: true }),
  };
}

const earlyS = 1;

/** The events of the incident in the logs. Queues that take no part in the scenario are left out. */
export function listLoggedEvents(
  { events }: Logs,
  { fromMs, toMs }: Incident,
  short: (name: string) => string,
  { secondsOf }: ScenarioClock,
  queues: ReadonlySet<string>,
): readonly ComparableEvent[] {
  return events.flatMap((event) => {
    if (event.atMs < fromMs - earlyS * 1_000 || event.atMs > toMs + 2_000) return [];
    const { node, peer = '', queue = '', vhost = '/', term = 0 } = event;
    const shown = vhost === '/' ? queue : `${vhost}/${queue}`;
    if (queue !== '' && !queues.has(shown)) return [];
    // A queue that is declared elects its first leader.
    if (event.event === 'leader_elected' && term < 2) return [];
    const isAlarmOfOther = event.event === 'alarm_set' && peer !== node;
    const comparable = toComparableEvent(event.event, secondsOf(event.atMs), {
      node: short(node),
      peer: short(peer),
      winner: short(peer),
      queue: shown,
      resource: event.resource ?? '',
    });
    return comparable === null || isAlarmOfOther ? [] : [comparable];
  });
}

/** The number of all events that were logged during the incident, whether they are compared or not. */
export function countIncidentEvents({ events }: Logs, { fromMs, toMs }: Incident): number {
  return events.filter(({ atMs }) => atMs >= fromMs - earlyS * 1_000 && atMs < toMs + QUIET_MS).length;
}

/** Says which events of a run the logs can have: some nodes have no log, and logs begin late or end early. */
export type IsLogged = (node: string | undefined, seconds: number) => boolean;

export function isLogged(
  logs: Logs,
  short: (name: string) => string,
  { secondsOf }: ScenarioClock,
): IsLogged {
  const { nodes, members } = logs;
  const fromS = new Map([...nodes.values()].map(({ name, firstMs }) => [short(name), secondsOf(firstMs)]));
  // Logs that end while autoheal is pending were cut short, so they cannot have its restarts.
  const untilS = isAutohealPending(logs) ? secondsOf(findEndMs(logs)) : Infinity;
  return (node, seconds) =>
    seconds < untilS &&
    (node === undefined ? nodes.size === members.length : seconds >= (fromS.get(node) ?? Infinity) - earlyS);
}

export function listSimulatedEvents(
  timeline: readonly TimelineEvent[],
  fromS: number,
  isLogged: IsLogged,
): readonly ComparableEvent[] {
  return timeline.flatMap((event) => {
    const { node, peer, winner, queue, resource } = event as Readonly<Record<string, unknown>>;
    if (event.time < fromS - earlyS || event.event === 'leader_elected') return [];
    // A run reports each election as a promotion, too. The logged event decides whether the queue has elections.
    const name = event.event === 'queue_promoted' ? 'leader_elected' : event.event;
    const comparable = toComparableEvent(name, event.time, {
      node: String(node),
      peer: String(peer),
      winner: String(winner),
      queue: String(queue),
      resource: String(resource),
    });
    if (comparable === null) return [];
    const writer = typeof node === 'string' ? node : undefined;
    return [isLogged(writer, event.time) ? comparable : { ...comparable, isOptional: true as const }];
  });
}

export interface Likeness {
  /** The texts of the events that the logs and the run both have, each once. */
  readonly same: readonly string[];
  readonly onlyInLogs: readonly string[];
  readonly onlyInRun: readonly string[];
  /** 1: the same events; 0: none in common. */
  readonly score: number;
  /** The same, but an election that another replica wins counts as half a match. */
  readonly lenientScore: number;
}

export function measureLikeness(
  logged: readonly ComparableEvent[],
  simulated: readonly ComparableEvent[],
): Likeness {
  const ofLogs = indexByKey(logged);
  // If the logs name a winner of autoheal, another one contradicts them, whichever logs are missing.
  const hasDecision = logged.some(({ isDecision }) => isDecision);
  const isCompared = ({ key, isOptional, isDecision }: ComparableEvent): boolean =>
    isOptional !== true || ofLogs.has(key) || (hasDecision && isDecision === true);
  const ofRun = indexByKey(simulated.filter(isCompared));
  const same = selectTexts(ofLogs, (key) => ofRun.has(key));
  const onlyInLogs = selectTexts(ofLogs, (key) => !ofRun.has(key));
  const onlyInRun = selectTexts(ofRun, (key) => !ofLogs.has(key));
  const all = 2 * same.length + onlyInLogs.length + onlyInRun.length;
  const share = (common: number): number => (all === 0 ? 1 : common / all);
  return {
    same,
    onlyInLogs,
    onlyInRun,
    score: share(2 * same.length),
    lenientScore: share(2 * same.length + countOtherWinners(ofLogs, ofRun)),
  };
}

/** Which replica wins depends on whose Raft log is longest, and so on traffic that the logs do not show. */
function countOtherWinners(
  ofLogs: ReadonlyMap<string, ComparableEvent>,
  ofRun: ReadonlyMap<string, ComparableEvent>,
): number {
  const unmatched = (own: typeof ofLogs, other: typeof ofLogs): ReadonlySet<string> =>
    new Set([...own.values()].flatMap(({ key, electionOf }) => (other.has(key) ? [] : (electionOf ?? []))));
  const inRun = unmatched(ofRun, ofLogs);
  return [...unmatched(ofLogs, ofRun)].filter((queue) => inRun.has(queue)).length;
}

/** The first event for each key. */
export function indexByKey(events: readonly ComparableEvent[]): ReadonlyMap<string, ComparableEvent> {
  const first = new Map<string, ComparableEvent>();
  for (const event of events) if (!first.has(event.key)) first.set(event.key, event);
  return first;
}

function selectTexts(
  events: ReadonlyMap<string, ComparableEvent>,
  holds: (key: string) => boolean,
): readonly string[] {
  return [...events.values()].filter(({ key }) => holds(key)).map(({ text }) => text);
}
