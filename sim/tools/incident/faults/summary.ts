/** Sums up the faults that are assumed for an incident. The reader gets this as a possibility only. */
import { chooseVerb, formatSeconds, list, quote } from '../../../text/phrases.ts';
import { formatMoment } from '../logs/calendar.ts';
import type { Logs, TimedEvent } from '../logs/log-book.ts';
import { selectEventsBetween } from '../evidence/events-between.ts';
import type { InferredFault, FaultKind } from './fault.ts';
import type { Incident } from './incidents.ts';
import { type LoggedQuorumLoss, findLostQuorum } from './lost-quorum.ts';
import { createProseNamer, capitaliseUnnamed } from '../node-names.ts';
import type { LoggedOutage } from '../evidence/outages.ts';
import { findFinalStates, type NodeEnd, findReturnMs, returnText } from './returns.ts';
import { showsAutoheal } from '../evidence/implications.ts';
import { findSides, findOpenSplits } from '../evidence/split.ts';

export interface IncidentSummary {
  readonly kind: IncidentKind;
  readonly sentence: string;
  readonly hasLostQuorum?: boolean;
}

export type IncidentKind =
  | 'nothing'
  | 'partitioned'
  | 'died'
  | 'frozen'
  | 'crashed'
  | 'blocked'
  | 'connection_reset'
  | 'restarted'
  | 'stopped'
  | 'forgotten'
  | 'split_brain'
  | 'autohealed'
  | 'paused';

/** Faults from the worst down. The first one that happened gives the first sentence. */
const WORST_FIRST: readonly FaultKind[] = [
  'partition',
  'cut',
  'cut_one_way',
  'power_off',
  'kill',
  'freeze',
  'crash_queue',
  'fill_disk',
  'fill_memory',
  'reset',
  'stop',
  'stop_app',
  'forget',
  'start',
  'start_app',
];

/** Faults after which the metadata of two running nodes can differ. */
const splitting: ReadonlySet<FaultKind> = new Set(['partition', 'cut', 'cut_one_way', 'freeze', 'reset']);

/** The fault that the answer names first: the worst one, or that which has split the cluster until now. */
export function findWorstFault({ faults, fromMs }: Incident, { events }: Logs): InferredFault | null {
  const sinceMs = findOpenSplits(events).find((split) => split.sinceMs >= fromMs)?.sinceMs ?? -Infinity;
  const splitter = faults.findLast(({ kind, atMs }) => splitting.has(kind) && atMs <= sinceMs);
  const worst = WORST_FIRST.find((each) => faults.some((fault) => fault.kind === each));
  return splitter ?? faults.find(({ kind }) => kind === worst) ?? null;
}

export function summariseIncident(
  incident: Incident,
  logs: Logs,
  outages: readonly LoggedOutage[],
): IncidentSummary {
  const { kind, sentence: written } = summariseFaults(incident, logs, outages);
  const sentence = capitaliseUnnamed(written);
  const lost = findLostQuorum(incident, logs);
  if (lost === null) return { kind, sentence };
  return { kind, sentence: `${describeQuorum(lost, logs)} ${sentence}`, hasLostQuorum: true };
}

function describeQuorum({ fromMs, untilMs, down }: LoggedQuorumLoss, { members, nodes }: Logs): string {
  const lastMs = Math.max(fromMs, ...[...nodes.values()].map((log) => log.lastMs));
  const seconds = Math.round(((untilMs ?? lastMs) - fromMs) / 1_000);
  const known = seconds > 0 ? `for the last ${formatSeconds(seconds)} of the logs` : 'at the end of the logs';
  const period = untilMs === null ? known : `for ${formatSeconds(Math.max(1, seconds))}`;
  const share = down === members.length ? `all ${down}` : `${down} of its ${members.length}`;
  return `The cluster had no quorum ${period}: ${share} nodes were down, leaving no majority.`;
}

function summariseFaults(incident: Incident, logs: Logs, outages: readonly LoggedOutage[]): IncidentSummary {
  const ends = findFinalStates(incident, outages);
  const short = createProseNamer(logs);
  const during = selectEventsBetween(logs.events, incident.fromMs, incident.toMs + 2_000);
  const names = (event: TimedEvent['event']): readonly string[] => [
    ...new Set(during.filter((each) => each.event === event).map(({ node }) => short(node))),
  ];
  const first = findWorstFault(incident, logs);
  const its = incident.faults.filter(
    (fault) => fault.kind === first?.kind || (first !== null && isDeath(fault) && isDeath(first)),
  );
  if (first === null) return { kind: 'nothing', sentence: 'No node was lost.' };
  const deaths = describeDeathsAndStops(incident, logs, outages);
  const died = isDeath(first) ? '' : ` ${deaths}`.trimEnd();
  const sentence = isDeath(first) ? deaths : describeFirstFault(first, its, short, ends);
  const split = findOpenSplits(logs.events).filter(({ sinceMs }) => sinceMs >= incident.fromMs);
  if (split.length > 0) {
    const sides = findSides(split).map((side) => list(side.map(short)));
    const outlook = showsAutoheal(logs.events)
      ? 'which autoheal has not ended yet'
      : 'which lasts until one side restarts';
    const rest = `At the end of the logs, the cluster is still in split-brain (${sides.join(' | ')}), ${outlook}.`;
    return { kind: 'split_brain', sentence: `${sentence} ${rest}${died}` };
  }
  const restarted = names('node_restarting');
  if (restarted.length > 0) {
    const times = during.filter(({ event }) => event === 'node_restarting').length / restarted.length;
    const often = times >= 3 ? ' repeatedly' : '';
    const rest = `Autoheal then restarted ${list(restarted)}${often}, discarding whatever only ${chooseVerb(restarted, 'that node', 'those nodes')} held.`;
    return { kind: 'autohealed', sentence: `${sentence} ${rest}${died}` };
  }
  if (names('node_paused').length > 0) return { kind: 'paused', sentence: `${sentence}${died}` };
  const isDown = first.kind.startsWith('stop') && [...ends.values()].some((end) => end !== 'back');
  if (isDown) return { kind: 'stopped', sentence };
  return { kind: kinds[first.kind], sentence: `${sentence}${died}` };
}

/** Logs rarely distinguish a killed process from a host without power, so one sentence has both. */
const isDeath = ({ kind }: Pick<InferredFault, 'kind'>): boolean => kind === 'power_off' || kind === 'kill';

const deathVerbs: Readonly<
  Record<NonNullable<InferredFault['death']>, (nodes: readonly string[]) => string>
> = {
  oom: (nodes) => `${chooseVerb(nodes, 'was', 'were')} OOM-killed`,
  signal: (nodes) => `${chooseVerb(nodes, 'was', 'were')} killed by a signal`,
  witnessed: () => 'died',
  gap: () => 'went down without a clean shutdown in its log',
  peers: () => 'went down',
};

/** The deaths of an incident, and the nodes that came back from them only to be shut down. */
function describeDeathsAndStops(incident: Incident, logs: Logs, outages: readonly LoggedOutage[]): string {
  const deaths = { ...incident, faults: incident.faults.filter(isDeath) };
  const final = findFinalStates(deaths, outages);
  const isBack = (node: string): boolean =>
    findReturnMs(node, deaths.faults.findLast((fault) => fault.node === node)!.latestMs, logs.events) !==
    null;
  const stopped = [...final].flatMap(([node, end]) => (end !== 'back' && isBack(node) ? [node] : []));
  const sentence = describeDeaths(
    incident,
    logs,
    new Map([...final, ...stopped.map((node) => [node, 'back'] as const)]),
  );
  if (stopped.length === 0) return sentence;
  const names = list(stopped.map(createProseNamer(logs)));
  return `${sentence} Later, ${names} ${chooseVerb(stopped, 'was', 'were')} shut down.`;
}

/** A death that is dated less precisely than this is reported with its bounds. */
const vagueMs = 600_000;

/** The nodes that died, and whether they came back; empty if none did. */
function describeDeaths({ faults }: Incident, logs: Logs, ends: ReadonlyMap<string, NodeEnd>): string {
  const short = createProseNamer(logs);
  const deaths = faults.filter(isDeath);
  const [first] = deaths;
  if (first === undefined) return '';
  const dead = [...new Set(deaths.map(({ node }) => node))].toSorted();
  const how = deaths.every(({ death }) => death === first.death) ? (first.death ?? 'peers') : 'peers';
  const times = dead.length === 1 && deaths.length > 1 ? ` ${deaths.length} times` : '';
  const start = `${list(dead.map(short))} ${deathVerbs[how](dead)}${times}`;
  if (deaths.length > 1 || how !== 'gap' || first.latestMs - first.earliestMs < vagueMs)
    return `${start}${returnText(dead, ends, short)}`;
  const moment = (ms: number): string => formatMoment(ms, logs.offsetMinutes ?? 0);
  const bootMs =
    faults.find(({ kind, node }) => kind === 'start' && node === first.node)?.latestMs ?? first.latestMs;
  return `${start} some time after ${moment(first.earliestMs)}, and only started again at ${moment(bootMs)}.`;
}

const kinds: Readonly<Record<FaultKind, IncidentKind>> = {
  partition: 'partitioned',
  cut: 'partitioned',
  cut_one_way: 'partitioned',
  power_off: 'died',
  kill: 'died',
  freeze: 'frozen',
  crash_queue: 'crashed',
  fill_disk: 'blocked',
  fill_memory: 'blocked',
  reset: 'connection_reset',
  stop: 'restarted',
  stop_app: 'restarted',
  forget: 'forgotten',
  start: 'restarted',
  start_app: 'restarted',
};

/** Most people take a number for exact unless a word says that it is not. */
const exactShare = 0.1;

function describeDuration({ atMs, earliestMs, latestMs, untilMs }: InferredFault): string {
  if (untilMs === null) return '';
  const seconds = (fromMs: number): number => Math.max(0, Math.round((untilMs - fromMs) / 1_000));
  const isRough = Math.max(latestMs - atMs, atMs - earliestMs) > exactShare * (untilMs - atMs);
  const least = seconds(latestMs);
  const most = seconds(earliestMs);
  return isRough && least !== most
    ? ` for ${formatSpan(least, most)}`
    : ` for ${formatSeconds(seconds(atMs))}`;
}

function formatSpan(leastSeconds: number, mostSeconds: number): string {
  const [least, most] = [formatSeconds(leastSeconds), formatSeconds(mostSeconds)];
  return `${/^\d+ s$/.test(most) ? leastSeconds : least} to ${most}`;
}

function describeFirstFault(
  fault: InferredFault,
  its: readonly InferredFault[],
  short: (name: string) => string,
  ends: ReadonlyMap<string, NodeEnd>,
): string {
  const nodes = [...new Set(its.map(({ node }) => short(node)))];
  const was = nodes.length === 1 ? 'was' : 'were';
  const lasts = describeDuration(fault);
  const pairs = list(
    [...new Set(its.flatMap(({ links }) => links))].map(({ pair }) => list(pair.map(short))),
  );
  switch (fault.kind) {
    case 'partition': {
      const [few = [], ...others] = fault.groups.toSorted((a, b) => a.length - b.length);
      if (others.length > 1)
        return `A network partition split the cluster into ${fault.groups.map((group) => list(group.map(short))).join(' | ')}${lasts}.`;
      const times = its.filter(({ groups }) => String(groups) === String(fault.groups)).length;
      const often = times > 1 ? ` ${times} times, first` : '';
      return `A network partition separated ${list(few.map(short))} from ${list(others.flat().map(short))}${often}${lasts}.`;
    }
    case 'cut':
      return `A partial network partition separated ${pairs}${lasts}.`;
    case 'cut_one_way':
      return `An asymmetric network partition separated ${pairs}${lasts}.`;
    case 'reset':
      return `The connection between ${pairs} was reset.`;
    case 'power_off':
    case 'kill':
      return `${list(nodes)} died.`;
    case 'freeze':
      return `${list(nodes)} ${was} frozen${lasts}.`;
    case 'crash_queue':
      return `The process of queue ${quote(fault.what)} crashed on ${list(nodes)}.`;
    case 'fill_disk':
      return `${list(nodes)} raised a disk alarm, which blocked publishers on every node${lasts}.`;
    case 'fill_memory':
      return `${list(nodes)} raised a memory alarm, which blocked publishers on every node${lasts}.`;
    case 'stop':
    case 'stop_app': {
      const stopped = [...ends.keys()];
      return `${list(stopped.map(short))} ${stopped.length === 1 ? 'was' : 'were'} shut down gracefully${returnText(stopped, ends, short)}`;
    }
    case 'forget':
      return `${short(fault.what)} was removed from the cluster.`;
    case 'start':
    case 'start_app':
      return `${list(nodes)} ${was} started.`;
  }
}
