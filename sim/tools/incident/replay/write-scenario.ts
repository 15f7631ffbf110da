/** Writes the scenario that repeats an incident, with the cluster's own queues, settings and timings. */
import { type DataMap, isDataMap } from '../../../scenario/text/document.ts';
import { redactScenarioText } from '../../../scenario/redaction/scenario-text.ts';
import type { Logs } from '../logs/log-book.ts';
import { chooseConsumerNodes, choosePublisherNodes } from './assumed-clients.ts';
import { isSilent } from './beginnings.ts';
import { buildChaosRows, readSeconds, reconnectMs } from './chaos-rows.ts';
import type { Findings } from '../faults/findings.ts';
import type { Incident } from '../faults/incidents.ts';
import { createNameShortener } from '../node-names.ts';
import { type LoggedQueue, listLoggedQueues } from './queue-homes.ts';
import { type ScenarioClock, createScenarioClock } from './scenario-clock.ts';
import { measureTimings } from '../evidence/timings.ts';
import { boundNetTicktimeMs } from '../evidence/silence.ts';
import { readTicktimeS } from '../../readers/cluster/cluster-rows.ts';
import { parseVersion, parseOldRelease } from '../../readers/cluster/broker-version.ts';
import { writeFirstScenario } from '../../readers/cluster/write-scenario.ts';
import { DEFAULT_VERSION, getVersion } from '../../../catalog/versions/versions.ts';
import { formatCounted, list } from '../../../text/phrases.ts';
import type { ReplaySetup } from './cluster-setup.ts';
import { buildDefinitions, isSameQueue } from './queue-definitions.ts';

export interface ReplayRequest {
  readonly logs: Logs;
  readonly incident: Incident;
  readonly findings: Findings;
  readonly setup: ReplaySetup;
  /** The file with the definitions and its text; null without one. */
  readonly definitions: { readonly file: string; readonly text: string } | null;
  readonly clients: readonly DataMap[] | null;
  /** Messages per second of all publishers together. */
  readonly rate: number;
  readonly description: string;
}

export interface AssumedTraffic {
  /** The nodes to which publishers connect. */
  readonly nodes: readonly string[];
  readonly ratePerSecond: number;
  readonly queues: number;
}

export interface ReplayScenario {
  /** Null if the user gave the clients. */
  readonly assumed: AssumedTraffic | null;
  readonly text: string;
  readonly clock: ScenarioClock;
  /** The queues that take part, by the names of the timeline. */
  readonly queues: ReadonlySet<string>;
  /** A sentence that names the settings which no input shows; none if all are shown. */
  readonly assumptions: readonly string[];
  /** A sentence for each disagreement among the logs and the user's files. */
  readonly conflicts: readonly string[];
}

/** More queues would make the runs slow, and tell nothing new. */
const queuesMax = 24;
const afterwardsS = 15;
const settleS = 20;

export function writeReplayScenario(request: ReplayRequest): ReplayScenario {
  const { logs, incident, findings, setup, definitions: given, clients, rate, description } = request;
  const short = createNameShortener(logs.members);
  const clock = createScenarioClock(incident, logs);
  const known = listLoggedQueues(incident, logs);
  const chosen = chooseQueues(known);
  const { lists: definitions, leftOut, ...ofQueues } = buildDefinitions(given, chosen, setup);
  const ticktime = completeTicktime(request);
  const open = [setup, ticktime, ofQueues].flatMap((part) => part.assumed);
  const assumptions = open.length === 0 ? [] : [`Not shown by the logs, and so assumed: ${list(open)}.`];
  const lastS = Math.max(clock.secondsOf(incident.toMs), 0);
  const remarks = [
    ...(known.length > chosen.length
      ? [
          `${chosen.length} of ${known.length} queues are simulated, starting with those that the incident affected`,
        ]
      : []),
    ...(leftOut > 0
      ? [
          `${formatCounted(leftOut, 'queue')} ${leftOut === 1 ? 'is' : 'are'} left out, because the logs do not show where the leader ran`,
        ]
      : []),
    ...(clock.leftOutMs > 0
      ? [`${Math.round(clock.leftOutMs / 60_000)} min without events are skipped`]
      : []),
  ];
  const publishers = choosePublisherNodes(logs, incident).map(short);
  const stop = `${Math.ceil(lastS + afterwardsS)}s`;
  const chaos = buildChaosRows(incident.faults, short, clock);
  // Without clients, a run would end soon after its last fault, before the nodes have noticed a silent one.
  const isIdle = clients === null && definitions.queues.length === 0;
  const unfilledS = isIdle ? Math.max(0, lastS - Math.max(0, ...chaos.map(readSeconds))) : 0;
  const { text: scenario } = writeFirstScenario({
    definitions,
    settings: ticktime.settings,
    version: setup.isSeriesAssumed && setup.series === DEFAULT_VERSION ? null : parseVersion(setup.series),
    isVersionInferred: setup.isSeriesAssumed,
    release: parseOldRelease(setup.release),
    nodes: logs.members.map(short),
    name: 'incident',
    sources: [],
    incident: {
      remarks: [
        'Written by watership incident from the logs of the cluster. Clients and rates are guesses; adjust them.',
        ...assumptions,
        ...remarks,
      ],
      description,
      ...(setup.store !== getVersion(setup.series).metadataStore && { store: setup.store }),
      chaos,
      timings: { ...measureTimings(findings.outages, logs), reconnect: `${reconnectMs}ms` },
      stop,
      settle: `${settleS + Math.ceil(unfilledS)}s`,
      homes: definitions.queues.map((queue) => {
        const its = chosen.find((each) => isSameQueue(each, queue));
        return short(its?.home ?? logs.members[0] ?? '');
      }),
      clients: clients?.map((client) => extendUntil(stop, client)) ?? null,
      rate,
      clientNodes: { publishers, consumers: chooseConsumerNodes(logs, incident.fromMs).map(short) },
    },
  });
  const queues = new Set(chosen.map(({ name, vhost }) => (vhost === '/' ? name : `${vhost}/${name}`)));
  const assumed = { nodes: [...new Set(publishers)], ratePerSecond: rate, queues: definitions.queues.length };
  const conflicts = [setup, ticktime, ofQueues].flatMap((part) => part.conflicts);
  return {
    text: clients === null ? scenario : redactScenarioText(scenario),
    clock,
    queues,
    assumed: clients === null ? assumed : null,
    assumptions,
    conflicts,
  };
}

/** The user's publishers keep going until the incident is over. */
function extendUntil(stop: string, client: DataMap): DataMap {
  const { publish } = client;
  return isDataMap(publish) ? { ...client, publish: { ...publish, stop } } : client;
}

/** The queues that the incident hit come first. */
function chooseQueues(queues: readonly LoggedQueue[]): readonly LoggedQueue[] {
  const hit = queues.filter(({ isHit }) => isHit);
  const others = queues.filter(({ isHit }) => !isHit);
  return [...hit, ...others].slice(0, queuesMax);
}

/** Adds `net_ticktime` if the user's files lack it. It only decides anything if a node fell silent. */
function completeTicktime({ setup: { settings }, findings, logs, incident }: ReplayRequest) {
  if (!settings.some(({ key }) => key === 'net_ticktime')) {
    const seconds = Math.round(findings.ticktime.usualMs / 1_000);
    return {
      settings: [...settings, { key: 'net_ticktime', value: String(seconds) }],
      assumed: incident.faults.some(isSilent) ? [`net_ticktime = ${seconds}`] : [],
      conflicts: [],
    };
  }
  const givenS = readTicktimeS(settings);
  const mostS = Math.ceil(boundNetTicktimeMs(logs.events) / 1_000);
  const conflict = `The inputs disagree: --conf has net_ticktime = ${givenS}, but a node timed out as if it were at most ${mostS}. The replay follows --conf.`;
  return { settings, assumed: [], conflicts: givenS > mostS ? [conflict] : [] };
}
