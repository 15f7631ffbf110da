/**
 * Chooses the release, the metadata store and the partition handling of a replay. It starts with every combination that
 * exists. Each claim of a log line or of the user's files then removes those that contradict it. A claim that would
 * leave none is a conflict, and whatever is still open at the end is an assumption.
 */
import {
  compareVersions,
  DEFAULT_VERSION,
  getVersion,
  knownVersions,
} from '../../../catalog/versions/versions.ts';
import { lacks, QUORUM_QUEUES } from '../../../catalog/versions/old-releases/additions.ts';
import { supportsStore } from '../../../catalog/versions/feature-flags.ts';
import { parseVersion, type VersionNumber } from '../../readers/cluster/broker-version.ts';
import type { ConfSetting } from '../../readers/cluster/conf-file.ts';
import { chooseModelledVersion } from '../../readers/cluster/write-scenario.ts';
import {
  findImplication,
  type HandlingStrategy,
  STRATEGIES,
  usesAutoheal,
} from '../evidence/implications.ts';
import { type Incident, QUIET_MS } from '../faults/incidents.ts';
import type { Logs, TimedEvent } from '../logs/log-book.ts';
import { createNameShortener } from '../node-names.ts';

interface SetupChoice {
  readonly series: string;
  readonly store: 'mnesia' | 'khepri';
  readonly strategy: HandlingStrategy;
}

export interface ReplaySetup extends SetupChoice {
  /** The patch release that the logs name; empty if they name none of `series`. */
  readonly release: string;
  readonly isSeriesAssumed: boolean;
  /** The settings of the user's files that agree with the logs, and the partition handling that the logs show. */
  readonly settings: readonly ConfSetting[];
  /** The choices that neither the logs nor the files decide, as phrases: `RabbitMQ 3.10`. */
  readonly assumed: readonly string[];
  /** Sentences. */
  readonly conflicts: readonly string[];
}

/** What the files of `--conf` say. */
export interface GivenSetup {
  readonly settings: readonly ConfSetting[];
  readonly version: VersionNumber | null;
}

interface SetupClaim {
  /** What it says, as the object of "shows": `autoheal`. */
  readonly text: string;
  readonly allows: (choice: SetupChoice) => boolean;
  /** Null for a claim of the user's files. */
  readonly event: TimedEvent | null;
}

const HANDLING = 'cluster_partition_handling';
const PAUSE = `${HANDLING}.pause_if_all_down`;
const STORE_NAMES = { mnesia: 'Mnesia', khepri: 'Khepri' } as const;

const hasHandling = (series: string): boolean => supportsStore(getVersion(series), 'mnesia');

/** The likeliest first: the default series, then later ones, each with the store of a new cluster. */
function listChoices(): readonly SetupChoice[] {
  const isOld = (series: string): boolean => compareVersions(series, DEFAULT_VERSION) < 0;
  const ordered = [
    ...knownVersions.filter((each) => !isOld(each)),
    ...knownVersions.filter(isOld).toReversed(),
  ];
  return ordered.flatMap((series) => {
    const version = getVersion(series);
    return [...new Set([version.metadataStore, 'mnesia', 'khepri'] as const)]
      .filter((store) => supportsStore(version, store))
      .flatMap((store) => STRATEGIES.map((strategy) => ({ series, store, strategy })));
  });
}

export function chooseSetup(logs: Logs, incident: Incident, given: GivenSetup): ReplaySetup {
  const { current, distant } = orderEvents(logs.events, incident);
  const binding = [...listLoggedClaims(current), ...listGivenClaims(given)];
  let choices = listChoices();
  const accepted: SetupClaim[] = [];
  const conflicts: string[] = [];
  for (const claim of [...binding, ...listLoggedClaims(distant)]) {
    const left = choices.filter(claim.allows);
    if (left.length > 0) {
      choices = left;
      accepted.push(claim);
      continue;
    }
    const rival = findRival(claim, accepted);
    // A distant line that differs from a later one only shows that the cluster was changed in between.
    if (binding.includes(claim) || rival.event === null) conflicts.push(describeConflict(rival, claim));
  }
  const chosen = choices[0]!;
  const isSeriesAssumed = choices.some(({ series }) => series !== chosen.series);
  const keepsImages = given.version === null || chooseModelledVersion(given.version) === chosen.series;
  return {
    ...chosen,
    release: accepted.map(({ event }) => event?.version).find((version) => version !== undefined) ?? '',
    isSeriesAssumed,
    settings: setHandling(given.settings, chosen.strategy, logs).map((setting) =>
      keepsImages ? setting : { ...setting, image: '' },
    ),
    assumed: [
      ...(isSeriesAssumed ? [`RabbitMQ ${chosen.series}`] : []),
      ...(logs.members.length > 1 ? listOpenChoices(chosen, choices, given) : []),
    ],
    conflicts,
  };
}

/**
 * Orders the events by how surely they describe the cluster at the time of the incident, since every start can bring
 * another release or other settings. `distant` events lie beyond a start or long after the incident.
 */
function orderEvents(events: readonly TimedEvent[], { fromMs, toMs }: Incident) {
  const before = events.filter(({ atMs }) => atMs < fromMs);
  const lastStart = Math.max(
    0,
    before.findLastIndex(({ event }) => event === 'booting'),
  );
  const during = events.filter(({ atMs }) => atMs >= fromMs && atMs < toMs + QUIET_MS);
  const isOfStart = ({ event }: TimedEvent): boolean => event === 'booting' || event === 'strategy';
  return {
    current: [
      ...during.filter((event) => !isOfStart(event)),
      ...before.slice(lastStart).toReversed(),
      ...during.filter(isOfStart),
    ],
    distant: [...before.slice(0, lastStart).toReversed(), ...events.slice(before.length + during.length)],
  };
}

/** The first claim of each kind. */
function listLoggedClaims(events: readonly TimedEvent[]): readonly SetupClaim[] {
  const claims = new Map<string, SetupClaim>();
  for (const event of events) {
    const claim = (text: string, allows: SetupClaim['allows']): void => {
      if (!claims.has(text)) claims.set(text, { text, allows, event });
    };
    const { strategies = [], store, release, since, queue } = findImplication(event);
    if (release !== undefined) {
      const own = chooseModelledVersion(parseVersion(release));
      claim(`RabbitMQ ${own}`, ({ series }) => series === own);
    }
    if (strategies.length > 0)
      claim(
        describeStrategies(strategies),
        ({ series, strategy }) => hasHandling(series) && strategies.includes(strategy),
      );
    if (queue === 'mirrored') claim('a mirrored queue', ({ series }) => getVersion(series).mirrorsQueues);
    if (queue === 'quorum') claim('a quorum queue', ({ series }) => !lacks(series, QUORUM_QUEUES));
    if (store !== undefined) claim(STORE_NAMES[store], (choice) => choice.store === store);
    if (since !== undefined)
      claim(`RabbitMQ ${since} or later`, ({ series }) => compareVersions(series, since) >= 0);
  }
  return [...claims.values()];
}

function describeStrategies(strategies: readonly HandlingStrategy[]): string {
  const [excluded, ...others] = STRATEGIES.filter((each) => !strategies.includes(each));
  if (excluded === undefined) return 'partition handling';
  return others.length === 0 ? `a strategy other than ${excluded}` : strategies.join(' or ');
}

function listGivenClaims({ settings, version }: GivenSetup): readonly SetupClaim[] {
  const own = { series: version && chooseModelledVersion(version), strategy: readStrategy(settings) };
  return [
    ...(own.series ? [{ text: `RabbitMQ ${own.series}`, key: 'series' as const }] : []),
    ...(own.strategy ? [{ text: own.strategy, key: 'strategy' as const }] : []),
  ].map(({ text, key }) => ({ text, allows: (choice) => choice[key] === own[key], event: null }));
}

function readStrategy(settings: readonly ConfSetting[]): HandlingStrategy | undefined {
  const read = (wanted: string) => settings.find(({ key }) => key === wanted)?.value;
  if (read(HANDLING) === 'pause_if_all_down' && read(`${PAUSE}.recover`) === 'autoheal')
    return 'pause_if_all_down with autoheal';
  return STRATEGIES.find((each) => each === read(HANDLING));
}

/** The accepted claim with which `claim` became impossible. */
function findRival(claim: SetupClaim, accepted: readonly SetupClaim[]): SetupClaim {
  let choices = listChoices().filter(claim.allows);
  return accepted.find(({ allows }) => (choices = choices.filter(allows)).length === 0)!;
}

function describeConflict(followed: SetupClaim, dropped: SetupClaim): string {
  // Two logged releases can both be true, as during a rolling upgrade.
  if ([followed, dropped].every(({ event }) => event?.version !== undefined))
    return `The logs show both ${followed.text} and ${dropped.text}. The replay runs ${followed.text} on all nodes.`;
  const cite = ({ event }: SetupClaim): string =>
    event === null ? '--conf' : `${event.file.replace(/^.*[/\\]/, '')}:${event.line}`;
  const state = (claim: SetupClaim): string =>
    `${cite(claim)} ${claim.event ? 'shows' : 'has'} ${claim.text}`;
  return `The inputs disagree: ${state(followed)}, but ${state(dropped)}. The replay follows ${cite(followed)}.`;
}

function listOpenChoices(
  { series, store, strategy }: SetupChoice,
  choices: readonly SetupChoice[],
  given: GivenSetup,
): readonly string[] {
  const ofSeries = choices.filter((each) => each.series === series);
  const strategies = new Set(ofSeries.map((each) => each.strategy));
  const isListAssumed = strategy.startsWith('pause_if_all_down') && readStrategy(given.settings) !== strategy;
  return [
    ...(ofSeries.some((each) => each.store !== store) ? [`${STORE_NAMES[store]} as the metadata store`] : []),
    ...(strategies.size > 1 && hasHandling(series)
      ? [strategy === 'ignore' ? `${HANDLING} = ignore` : `${strategy} rather than pause_if_all_down`]
      : []),
    ...(isListAssumed ? ['that pause_if_all_down lists the nodes that did not pause'] : []),
  ];
}

/** Replaces the partition handling of the settings, unless it is the chosen one already. */
function setHandling(
  settings: readonly ConfSetting[],
  strategy: HandlingStrategy,
  { members, events }: Logs,
): readonly ConfSetting[] {
  if ((readStrategy(settings) ?? 'ignore') === strategy) return settings;
  const others = settings.filter(({ key }) => !key.startsWith(HANDLING));
  if (!strategy.startsWith('pause_if_all_down')) return [...others, { key: HANDLING, value: strategy }];
  const paused = new Set(events.flatMap(({ event, node }) => (event === 'node_paused' ? node : [])));
  const running = members.filter((node) => !paused.has(node));
  const short = createNameShortener(members);
  return [
    ...others,
    { key: HANDLING, value: 'pause_if_all_down' },
    { key: `${PAUSE}.recover`, value: usesAutoheal(strategy) ? 'autoheal' : 'ignore' },
    ...(running.length > 0 ? running : members.slice(0, 1)).map((node, nth) => ({
      key: `${PAUSE}.nodes.${nth + 1}`,
      value: `rabbit@${short(node)}`,
    })),
  ];
}
