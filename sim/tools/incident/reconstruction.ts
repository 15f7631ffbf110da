/** The latest incident that can be reconstructed from the logs, as data. */
import { groupBy } from '../../kernel/get-or-insert.ts';
import { chooseVerb, formatSeconds, list } from '../../text/phrases.ts';
import { formatIsoTime, toWallClock } from './logs/calendar.ts';
import type { Logs } from './logs/log-book.ts';
import { aboutPeers } from './logs/source-nodes.ts';
import { advise } from './answer/advice.ts';
import { findOpenMatters, isOver, type OpenMatters } from './faults/open-matters.ts';
import { type BriefVisits, findBriefVisits } from './evidence/brief-visits.ts';
import { collectFacts, findAbsences, type LoggedFact } from './evidence/evidence.ts';
import { type FactWording, type ObservedHeadline, summarizeFacts } from './answer/observed-headline.ts';
import { showsAutoheal } from './evidence/implications.ts';
import { findSides, findOpenSplits } from './evidence/split.ts';
import { type FaultRow, buildFaultRows } from './faults/fault-rows.ts';
import type { InferredFault } from './faults/fault.ts';
import { type Findings, deriveFindings } from './faults/findings.ts';
import { type Incident, groupIncidents, QUIET_MS } from './faults/incidents.ts';
import type { TimeWindow } from './request/time-windows.ts';
import { createProseNamer, createNameShortener } from './node-names.ts';
import { type IncidentSummary, summariseIncident, findWorstFault } from './faults/summary.ts';
import { buildTimeline, type TimelineRow } from './answer/timeline.ts';

interface OtherIncident {
  readonly fromMs: number;
  readonly sentence: string;
}

/** The answer if the logs show no fault at the requested time. */
export interface NoIncident {
  readonly incident: null;
  readonly others: readonly OtherIncident[];
  readonly offsetMinutes: number;
  readonly remarks: readonly string[];
}

export interface Reconstruction {
  /** What the logs show. */
  readonly observed: ObservedHeadline;
  readonly facts: readonly LoggedFact[];
  /** What is assumed to have happened. */
  readonly summary: IncidentSummary;
  readonly incident: Incident;
  readonly findings: Findings;
  readonly timeline: readonly TimelineRow[];
  readonly faults: readonly FaultRow[];
  readonly others: readonly OtherIncident[];
  /** Minutes by which the clocks of the logs are ahead of UTC. */
  readonly offsetMinutes: number;
  /** The assumed faults and their alternatives, marked as possible; empty if the facts leave nothing to guess. */
  readonly why: string;
  readonly open: OpenMatters;
  readonly remarks: readonly string[];
}

/** `windows`: the periods that the request can mean. The first one with an incident is used. */
export function reconstructIncident(
  logs: Logs,
  ticktimeMs: number | null,
  windows: readonly TimeWindow[],
): Reconstruction | NoIncident {
  const findings = deriveFindings(logs, ticktimeMs);
  const incidents = groupIncidents(findings.faults, logs.events);
  const last = windows
    .map((window) => incidents.findLast(({ fromMs, toMs }) => fromMs <= window.toMs && toMs >= window.fromMs))
    .find((incident) => incident !== undefined);
  const offsetMinutes = logs.offsetMinutes ?? 0;
  const short = createProseNamer(logs);
  const allFacts = collectFacts(logs);
  const factsByIncident = groupBy(allFacts, (fact) => findIncident(fact, incidents));
  const observe = (incident: Incident) => {
    const facts = factsByIncident.get(incident) ?? [];
    const absences = findAbsences(facts, incident === last ? allFacts : facts);
    const words = chooseWording(facts, short, offsetMinutes);
    return { facts, absences, words, observed: summarizeFacts(facts, absences, words) };
  };
  const others = incidents
    .filter((incident) => incident !== last)
    .map((incident) => ({ fromMs: incident.fromMs, sentence: observe(incident).observed.sentence }));
  const remarks = [...logs.remarks, ...describeMissingLogs(logs, short)];
  if (last === undefined) return { incident: null, others, offsetMinutes, remarks };
  const { facts, absences, words, observed } = observe(last);
  const summary = summariseIncident(last, logs, findings.outages);
  const worst = findWorstFault(last, logs);
  const assumed = last.faults.filter((fault) => !isShown(fault, facts));
  const sides = findSides(findOpenSplits(logs.events).filter(({ sinceMs }) => sinceMs >= last.fromMs));
  const visits = findBriefVisits(absences, allFacts);
  return {
    observed,
    facts,
    summary,
    incident: last,
    findings,
    timeline: buildTimeline(last, assumed, facts, logs, words),
    faults: last.faults.flatMap((fault) => buildFaultRows(fault, createNameShortener(logs.members))),
    others,
    offsetMinutes,
    why:
      worst?.death === 'gap' && facts.some(({ kind }) => kind === 'unclean_end')
        ? `The logs do not say why. Possibly ${worst.or}.`
        : describeHypothesis(
            summary,
            worst !== null && assumed.includes(worst) ? worst : null,
            describeBootLoop(visits, short),
          ),
    open: findOpenMatters(
      facts,
      allFacts,
      absences,
      { sides, hasAutoheal: showsAutoheal(logs.events) },
      short,
    ),
    remarks: [...remarks, ...describeLateLogs(last, logs, short), ...describeUnnamedNodes(logs)],
  };
}

/** The clocks of the nodes can date a fact this long before the fault that is assumed to have caused it. */
const beforeMs = 2_000;

function findIncident(fact: LoggedFact, incidents: readonly Incident[]): Incident | null {
  const incident = incidents.findLast(({ fromMs }) => fromMs - beforeMs <= fact.toMs);
  return incident !== undefined && fact.fromMs < incident.toMs + QUIET_MS ? incident : null;
}

function chooseWording(
  facts: readonly LoggedFact[],
  node: FactWording['node'],
  offsetMinutes: number,
): FactWording {
  const firstDay = toWallClock(facts[0]?.fromMs ?? 0, offsetMinutes).date;
  const isOneDay = facts.every(({ toMs }) => toWallClock(toMs, offsetMinutes).date === firstDay);
  return {
    node,
    time: (ms) => {
      const { date, time } = toWallClock(ms, offsetMinutes);
      return isOneDay && date === firstDay ? time : `${date} ${time}`;
    },
  };
}

/** The faults that a line reports as such. */
const shownBy: Readonly<Partial<Record<InferredFault['kind'], LoggedFact['kind']>>> = {
  stop: 'stop_requested',
  stop_app: 'stop_requested',
  kill: 'killed',
  start: 'booting',
  start_app: 'booting',
  fill_memory: 'alarm_set',
  fill_disk: 'alarm_set',
  forget: 'member_removed',
  crash_queue: 'queue_crashed',
};

function isShown({ kind, node, earliestMs }: InferredFault, facts: readonly LoggedFact[]): boolean {
  return facts.some(
    (fact) =>
      fact.kind === shownBy[kind] &&
      (fact.kind === 'alarm_set' ? fact.peer : fact.node) === node &&
      fact.toMs >= earliestMs,
  );
}

function describeHypothesis(
  { sentence, hasLostQuorum }: IncidentSummary,
  worst: InferredFault | null,
  bootLoop: string,
): string {
  if (bootLoop !== '')
    return hasLostQuorum === true ? `${bootLoop} The cluster may have had no quorum.` : bootLoop;
  if (worst === null && hasLostQuorum !== true) return '';
  const doubt = worst === null || worst.or === '' ? '' : ` Uncertain: ${worst.or}.`;
  return `The logs do not show the cause. One possibility: ${sentence.replace(/^(?:An?|The|This) /, (word) => word.toLowerCase())}${doubt}`;
}

function describeBootLoop(visits: readonly BriefVisits[], short: (name: string) => string): string {
  if (visits.length === 0) return '';
  const nodes = visits.map(({ node }) => short(node)).toSorted();
  const longest = formatSeconds(
    Math.floor(Math.max(...visits.map(({ longestMs }) => longestMs)) / 1_000) + 1,
  );
  return `Possibly ${list(nodes)} ${chooseVerb(nodes, 'keeps', 'keep')} failing at boot: ${chooseVerb(nodes, 'it', 'they')} connected repeatedly, and each time the connection closed within ${longest}, before RabbitMQ was reported up.`;
}

function describeMissingLogs(
  { members, nodes, unnamed, provisional, events }: Logs,
  short: (name: string) => string,
): readonly string[] {
  // A log that does not name its node can be that of any node which it does not report as a peer.
  const isMissing = (name: string): boolean =>
    !nodes.has(name) &&
    [...unnamed.keys(), ...provisional].every((writer) =>
      events.some(({ event, node, peer }) => node === writer && peer === name && aboutPeers.has(event)),
    );
  const without = members.filter(isMissing).map(short);
  if (without.length === 0) return [];
  // Lines that name no node can be several logs, pasted one after the other.
  if (unnamed.size > 0)
    return [
      `No log could be identified as that of ${list(without)}. Pass one file for each node for a more reliable answer`,
    ];
  return [
    without.length === 1
      ? `The log of ${list(without)} is missing. Add it for a more reliable answer`
      : `The logs of ${list(without)} are missing. Add them for a more reliable answer`,
  ];
}

function describeUnnamedNodes({ members, unnamed }: Logs): readonly string[] {
  const short = createNameShortener(members);
  return [...unnamed].map(
    ([name, file]) =>
      `No line of ${file} names its node, so the scenario and the replay call it "${short(name)}". To name it, save the log as rabbit@HOST.log`,
  );
}

/** The log of a restarted container, for example, begins after the incident did. */
function describeLateLogs(
  { faults }: Incident,
  { nodes, events }: Logs,
  short: (name: string) => string,
): readonly string[] {
  const beganMs = faults[0]!.latestMs;
  // An excerpt that begins with the line that reports the fault lacks nothing.
  const noticedMs = events.find(({ atMs }) => atMs >= beganMs)?.atMs ?? beganMs;
  const late = [...nodes.values()]
    .filter(({ firstMs }) => firstMs > noticedMs)
    .map(({ name }) => short(name));
  if (late.length === 0) return [];
  const [logs, begin] = late.length === 1 ? ['log', 'begins'] : ['logs', 'begin'];
  return [
    `The ${logs} of ${list(late)} ${begin} during the incident. Look for earlier lines in a rotated file, or in "kubectl logs --previous"`,
  ];
}

/** The answer as `--json` prints it. */
export function toReconstructionJson(answer: Reconstruction | NoIncident, release: string | undefined) {
  const { others, remarks } = answer;
  const otherIncidents = others.map(({ fromMs, sentence }) => ({ from: formatIsoTime(fromMs), sentence }));
  if (answer.incident === null)
    return {
      faults: [],
      ...(others.length > 0 && { other_incidents: otherIncidents }),
      remarks,
    };
  const { observed, facts, summary, incident, timeline, faults, why, open } = answer;
  const { sentence, status } = observed;
  return {
    kind: summary.kind,
    sentence,
    ...(status !== '' && { status }),
    ...(why !== '' && { why }),
    ...(!isOver(open) && { do_this: advise(open, release) }),
    from: formatIsoTime(incident.fromMs),
    to: formatIsoTime(incident.toMs),
    observations: facts.map(({ kind, node, peer, detail, fromMs, toMs, file, line }) => ({
      kind,
      node,
      ...(peer !== '' && { peer }),
      ...(detail !== '' && { detail }),
      earliest: formatIsoTime(fromMs),
      latest: formatIsoTime(toMs),
      file,
      line,
    })),
    faults,
    timeline: timeline.map(({ atMs, earliestMs, latestMs, isFault, text, source }) => ({
      at: formatIsoTime(atMs),
      earliest: formatIsoTime(earliestMs),
      latest: formatIsoTime(latestMs),
      is_fault: isFault,
      basis: source === null ? 'possible' : 'observed',
      text,
      ...source,
    })),
    other_incidents: otherIncidents,
    remarks,
  };
}
