/** Writes the scenario that repeats an incident, with the cluster's own queues, settings and timings. */
import { type DataMap, isDataMap } from '../../../core/public/parsing.ts';
import type { Logs } from '../logs/log-book.ts';
import { chooseConsumerNodes, choosePublisherNodes } from './assumed-clients.ts';
import { buildChaosRows, reconnectMs } from './chaos-rows.ts';
import type { Findings } from '../faults/findings.ts';
import type { Incident } from '../faults/incidents.ts';
import { createNameShortener } from '../node-names.ts';
import { type LoggedQueue, listLoggedQueues } from './queue-homes.ts';
import { type ScenarioClock, createScenarioClock } from './scenario-clock.ts';
import { measureTimings } from '../evidence/timings.ts';
import type { ConfSetting } from '../../review/readers/cluster/conf-file.ts';
import {
  type DefinitionLists,
  readDefinitions,
  readTextField,
  readVhost,
} from '../../review/readers/cluster/definitions.ts';
import {
  type VersionNumber,
  parseVersion,
  parseOldRelease,
} from '../../review/readers/cluster/broker-version.ts';
import { chooseModelledVersion, writeFirstScenario } from '../../review/readers/cluster/write-scenario.ts';

export interface ReplayRequest {
  readonly logs: Logs;
  readonly incident: Incident;
  readonly findings: Findings;
  readonly settings: readonly ConfSetting[];
  /** The file with the definitions and its text; null without one. */
  readonly definitions: { readonly file: string; readonly text: string } | null;
  readonly version: VersionNumber | null;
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
}

/** More queues would make the runs slow, and tell nothing new. */
const queuesMax = 24;
const afterwardsS = 15;

export function writeReplayScenario(request: ReplayRequest): ReplayScenario {
  const { logs, incident, findings, definitions: given, clients, rate, description } = request;
  const short = createNameShortener(logs.members);
  const clock = createScenarioClock(incident, logs);
  const known = listLoggedQueues(incident, logs);
  const chosen = chooseQueues(known);
  const logged = findLoggedRelease(logs, incident.fromMs);
  const version = request.version ?? parseVersion(logged);
  const definitions = buildDefinitions(given, chosen, version);
  const lastS = Math.max(clock.secondsOf(incident.toMs), 0);
  const remarks = [
    ...(known.length > chosen.length
      ? [
          `${chosen.length} of ${known.length} queues are simulated, starting with those that the incident affected`,
        ]
      : []),
    ...listLeftOutQueues(given, definitions),
    ...(clock.leftOutMs > 0
      ? [`${Math.round(clock.leftOutMs / 60_000)} min without events are skipped`]
      : []),
  ];
  const publishers = choosePublisherNodes(logs, incident).map(short);
  const stop = `${Math.ceil(lastS + afterwardsS)}s`;
  const { text: scenario } = writeFirstScenario({
    definitions,
    settings: addLoggedSettings(request.settings, findings, logs),
    version,
    release: parseOldRelease(logged),
    nodes: logs.members.map(short),
    name: 'incident',
    sources: [],
    incident: {
      remarks: [
        'Written by watership incident from the logs of the cluster. Clients and rates are guesses; adjust them.',
        ...remarks,
      ],
      description,
      chaos: buildChaosRows(incident.faults, short, clock),
      timings: { ...measureTimings(findings.outages, logs), reconnect: `${reconnectMs}ms` },
      stop,
      homes: definitions.queues.map((queue) => {
        const its = chosen.find(
          ({ name, vhost }) => name === readTextField(queue, 'name') && vhost === readVhost(queue),
        );
        return short(its?.home ?? logs.members[0] ?? '');
      }),
      clients: clients?.map((client) => extendUntil(stop, client)) ?? null,
      rate,
      clientNodes: { publishers, consumers: chooseConsumerNodes(logs, incident.fromMs).map(short) },
    },
  });
  const queues = new Set(chosen.map(({ name, vhost }) => (vhost === '/' ? name : `${vhost}/${name}`)));
  const assumed = { nodes: [...new Set(publishers)], ratePerSecond: rate, queues: definitions.queues.length };
  return { text: scenario, clock, queues, assumed: clients === null ? assumed : null };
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

/**
 * The definitions of the cluster, with the chosen queues only; or definitions with what the logs show of the queues.
 */
function buildDefinitions(
  given: ReplayRequest['definitions'],
  chosen: readonly LoggedQueue[],
  version: VersionNumber | null,
): DefinitionLists {
  const isChosen = (name: string, vhost: string): boolean =>
    chosen.some((queue) => queue.name === name && queue.vhost === vhost);
  const own = given === null ? null : readDefinitions(given.file, given.text, chooseModelledVersion(version));
  if (own !== null)
    return {
      ...own,
      queues: own.queues.filter((queue) => isChosen(readTextField(queue, 'name'), readVhost(queue))),
      bindings: own.bindings.filter(
        (binding) =>
          readTextField(binding, 'destination_type') === 'exchange' ||
          isChosen(readTextField(binding, 'destination'), readVhost(binding)),
      ),
    };
  const vhosts = [...new Set(['/', ...chosen.map(({ vhost }) => vhost)])];
  const mirrored = chosen.filter(({ type }) => type === 'classic');
  return readDefinitions(
    'the logs',
    JSON.stringify({
      vhosts: vhosts.map((name) => ({ name })),
      queues: chosen.map(({ name, vhost, type }) => ({
        name,
        vhost,
        durable: true,
        auto_delete: false,
        arguments: type === 'classic' ? {} : { 'x-queue-type': type },
      })),
      // Classic queues write lines only if they have mirrors.
      policies: [...new Set(mirrored.map(({ vhost }) => vhost))].map((vhost) => ({
        vhost,
        name: 'mirrored',
        pattern: `^(${mirrored
          .filter((queue) => queue.vhost === vhost)
          .map(({ name }) => name.replaceAll(/[^\w]/g, String.raw`\$&`))
          .join('|')})$`,
        'apply-to': 'queues',
        priority: 0,
        definition: { 'ha-mode': 'all', 'ha-sync-mode': 'automatic' },
      })),
    }),
    chooseModelledVersion(version),
  );
}

function listLeftOutQueues(
  given: ReplayRequest['definitions'],
  { queues }: DefinitionLists,
): readonly string[] {
  if (given === null) return [];
  const all =
    (JSON.parse(given.text.replace(/^\uFEFF/, '')) as { readonly queues?: readonly unknown[] }).queues ?? [];
  const without = all.length - queues.length;
  if (without <= 0) return [];
  return [
    `${without} ${without === 1 ? 'queue is' : 'queues are'} left out, because the logs do not show where the leader ran`,
  ];
}

/** The settings of the cluster, and what the logs show where the settings are silent. */
function addLoggedSettings(
  settings: readonly ConfSetting[],
  { ticktime }: Findings,
  { events }: Logs,
): readonly ConfSetting[] {
  const has = (key: string): boolean => settings.some((setting) => setting.key === key);
  const strategy =
    events.findLast((event) => event.strategy !== undefined)?.strategy ??
    (events.some(({ event }) => event === 'node_paused') ? 'pause_minority' : undefined) ??
    (events.some(({ event }) => event === 'node_restarting' || event === 'autoheal_winner')
      ? 'autoheal'
      : undefined);
  const ticktimeS = Math.round(ticktime.usualMs / 1_000);
  return [
    ...settings,
    ...(has('net_ticktime') ? [] : [{ key: 'net_ticktime', value: String(ticktimeS) }]),
    ...(has('cluster_partition_handling') || strategy === undefined
      ? []
      : [{ key: 'cluster_partition_handling', value: strategy }]),
  ];
}

/** The version that ran when the incident began. */
export function findLoggedRelease({ events }: Logs, fromMs = Infinity): string {
  const starts = events.filter(({ version }) => version !== undefined);
  const last = starts.findLast(({ atMs }) => atMs < fromMs) ?? starts[0];
  return last?.version ?? '';
}
