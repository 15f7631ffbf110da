/** Looks up versions by the text in a scenario or by a feature. */
import { hasDelayPlugin } from './plugins.ts';
import { INHERITED } from './names.ts';
import { PATCH_BUGS } from './patches.ts';
import { table } from './table.ts';
import type { BrokerDefaults } from './defaults.ts';
import type { BrokerVersion, DeprecatedFeature, Version } from './version.ts';

export type { BrokerVersion, Version };

/** All versions, oldest first. */
export const versions: readonly Version[] = table;

/** The version of a node whose scenario names none. */
export const DEFAULT_VERSION: BrokerVersion = '3.10';

const runsAs: ReadonlyMap<string, Version> = new Map(
  versions
    .flatMap((version) => [version.name, ...version.standsFor].map((minor) => [minor, version] as const))
    .toSorted(([a], [b]) => compareVersions(a, b)),
);

/** Version numbers that YAML rounds when they have no quotes. */
const ROUNDED: ReadonlyMap<number, string> = new Map([
  [3.1, '3.10'],
  [4, '4.0'],
]);

/** Every minor version that a scenario may ask for, oldest first. */
export const knownVersions: readonly string[] = [...runsAs.keys()];

/** The minor version of a text or number such as `4.3` or `4.3.6`. Undefined: the version is not known. */
export function parseMinorVersion(written: string | number): string | undefined {
  const text = typeof written === 'number' ? (ROUNDED.get(written) ?? String(written)) : written;
  const [, minor] = /^(\d+\.\d+)(?:\.\d+)?$/.exec(text) ?? [];
  return minor !== undefined && runsAs.has(minor) ? minor : undefined;
}

/** The version whose model a minor version uses. */
export function getVersion(minor: string = DEFAULT_VERSION): Version {
  return runsAs.get(minor) ?? runsAs.get(DEFAULT_VERSION)!;
}

const onOtherStore: ReadonlyMap<Version, Version> = new Map(
  versions.map((version) => {
    const { metadataStore, onMnesia } = version;
    return [
      version,
      {
        ...version,
        ...onMnesia,
        metadataStore: metadataStore === 'mnesia' ? 'khepri' : 'mnesia',
      },
    ];
  }),
);

/** The version with the differences that it has on this metadata store. `version` is a row of the table. */
export function onStore(version: Version, store: Version['metadataStore']): Version {
  return store === version.metadataStore ? version : onOtherStore.get(version)!;
}

/**
 * The settings of a node that changes its version. `from` and `to` are the defaults of the two versions. Settings that
 * are `written` or differ from the old defaults stay; all others get the new defaults.
 */
export function carryOverSettings<Settings extends object>(
  settings: Settings,
  from: object,
  to: object,
  written: readonly string[] = [],
): Settings {
  const before = new Map(Object.entries(from));
  const after = new Map(Object.entries(to));
  const same = (a: unknown, b: unknown): boolean => JSON.stringify(a) === JSON.stringify(b);
  const own = Object.entries(settings).filter(
    ([key, value]) => written.includes(key) || !same(value, before.get(key)),
  );
  return Object.fromEntries([...after, ...own]) as Settings;
}

/** The settings of a node in another version. A feature that the user permits or denies stays permitted or denied. */
export function convertSettings<
  Settings extends Pick<BrokerDefaults, 'permits' | 'deniedFeatures'> & {
    readonly writtenFields?: readonly string[];
  },
>({ defaults }: Version, settings: Settings, from: Version): Settings {
  const moved = carryOverSettings(settings, from.defaults, defaults, settings.writtenFields);
  const { permits } = settings;
  if (permits === undefined) return moved;
  const denied = defaults.deniedFeatures?.filter((feature) => permits[feature] === undefined) ?? [];
  const features = Object.keys(permits) as DeprecatedFeature[];
  const deniedByUser = features.filter((feature) => permits[feature] === false);
  return { ...moved, deniedFeatures: [...denied, ...deniedByUser] };
}

/** The names of the versions with a feature, oldest first. The inherited series counts only if no other has it. */
export function listVersionsWith(has: (version: Version) => boolean): readonly BrokerVersion[] {
  const found = versions.filter(has).map(({ name }) => name);
  return found.length > 1 ? found.filter((name) => name !== INHERITED.series) : found;
}

/** Rules and chapters of rules that a feature brings. They replace older rules. */
const rulesOfFeatures: readonly (readonly [rule: string, has: (version: Version) => boolean])[] = [
  ['K', ({ metadataStore }) => metadataStore === 'khepri'],
  ['C4', ({ mirrorsQueues }) => !mirrorsQueues],
  ['Q4', ({ hasTimedQuorumQueues }) => hasTimedQuorumQueues],
  ['Q4-4', (version) => version.newMembersLearn],
  ['Q4-8', () => true],
  ['Q4-12', (version) => version.handsOverToVotersOnly],
  ['Q4-13', (version) => version.findsLeaderLocally],
  ['Q4-16', (version) => version.resendAfterUs === null],
  ['Q4-40', (version) => version.confusesGroupsOfOneName],
  ['S4', () => true],
  ['MQ', (version) => version.hasNativeMqtt],
  ['MJ', (version) => version.hasNativeMqtt],
  ['SP', () => true],
  ['DM', hasDelayPlugin],
  ['A1', (version) => version.hasNativeAmqp10],
  ...['A1-4', 'A1-8', 'A1-13'].map((rule) => [rule, (version: Version) => version.modelsAmqp10] as const),
  ...['A1-10', 'A1-14', 'A1-15', 'A1-16', 'A1-17'].map(
    (rule) => [rule, (version: Version) => version.modelsAmqp10 && !version.hasNativeAmqp10] as const,
  ),
  ['B4-8', ({ defaults }) => defaults.deniedFeatures?.includes('global_qos') === true],
  ['B4-10', (version) => version.queuesTimeConsumers],
  ['B4-12', ({ modelsDirectReplies }) => modelsDirectReplies],
  ['B4-13', (version) => version.countsOwnDeaths],
  ['BRK-59', (version) => version.turnsDeathsRound],
  ['BRK-60', () => true],
  ['BRK-85', (version) => version.shovelsUseCreditFlow],
  ['BRK-86', (version) => version.drainRestartsFederation],
  ['BRK-87', (version) => version.selfDeletingShovelsReconnect],
  ['BRK-88', ({ classicStorage }) => classicStorage === 1],
  ...['BRK-89', 'BRK-90', 'BRK-91', 'BRK-92', 'BRK-97', 'BRK-98', 'BRK-99'].map(
    (rule) => [rule, () => true] as const,
  ),
  ['BRK-93', (version) => version.shovelsCloseChannelsFirst],
  ['BRK-94', (version) => version.metadataStore === 'khepri' && !version.reconcilesLinks],
  ['BRK-95', (version) => version.metadataStore === 'khepri'],
  ['BRK-96', (version) => !version.reconcilesLinks],
  ['BRK-61', ({ hasRelaxedChecks }) => hasRelaxedChecks],
  ['BRK-62', () => true],
  ...['BRK-63', 'BRK-64', 'BRK-65', 'BRK-66', 'BRK-67', 'BRK-70', 'QQ-32', 'QQ-33', 'QQ-35', 'QQ-37'].map(
    (rule) => [rule, () => true] as const,
  ),
  ['BRK-68', (version) => version.classicQueuesCountFailures],
  ['BRK-71', (version) => version.purgeLosesRecoveryTerms],
  ['S4-25', (version) => version.streamsIgnoreDeadLetters],
  ['S4-26', (version) => version.resendsUnderConfirmNumbers],
  ['S4-35', (version) => version.streamReadAheadBytes !== null],
  ['S4-37', (version) => version.checksStreamAgeHourly],
  ['S4-38', (version) => version.keepsDeletedStreamWriter],
  ['K-39', (version) => version.metadataStore === 'khepri' && version.queuesRemovedByName !== 'none'],
  ['K-40', (version) => version.metadataStore === 'khepri' && version.deletesSilentTransientQueues],
  ['BRK-69', (version) => version.leavesBacklogEncoded],
  ['QQ-34', (version) => version.dropsNewestFirst],
  ['QQ-36', ({ hasTimedQuorumQueues }) => hasTimedQuorumQueues],
  ['QQ-38', hasTwoPriorities],
  ['QQ-39', ({ quorumMachine }) => quorumMachine >= 5],
  ...PATCH_BUGS.map(({ rule, series }) => [rule, ({ name }: Version) => name === series] as const),
  ...['BRK-72', 'BRK-73', 'BRK-74', 'BRK-77', 'BRK-79', 'BRK-80', 'QQ-41', 'QQ-43'].map(
    (rule) => [rule, () => true] as const,
  ),
  ['BRK-75', (version) => version.pagesOutBacklog && !version.classicQueuesCountFailures],
  ['BRK-76', ({ metadataStore }) => metadataStore === 'mnesia'],
  ['CLU-30', (version) => version.asksWhoIsRunning],
  ['CLU-31', () => true],
  ['CLU-32', (version) => version.checksLivenessWhenConnected],
  ['CLU-33', canUseMnesia],
  ['CLU-37', canUseMnesia],
  ['BRK-100', ({ name }) => name === '3.13'],
  ['CLU-34', (version) => canUseMnesia(version) && version.asksWhoIsRunning],
  ['BRK-78', (version) => version.lowestMaxPriority !== null],
  ...['QQ-44', 'QQ-45', 'QQ-47', 'QQ-49', 'QQ-50', 'QQ-51', 'QQ-53', 'QQ-54', 'QQ-55'].map(
    (rule) => [rule, () => true] as const,
  ),
  ...['QQ-58', 'QQ-59', 'QQ-60', 'QQ-61'].map((rule) => [rule, () => true] as const),
  // The model of 3.10 also stands for the older series.
  ['QQ-62', ({ name }) => name === '3.10'],
  ['QQ-56', (version) => version.earlySnapshotEntries !== null],
  ['QQ-57', (version) => version.postponesCommands],
  ['QQ-46', (version) => version.ticksWhenElected],
  ['QQ-52', (version) => version.unbindsBeforeDeleting],
  ['QQ-48', (version) => !version.hasTimedQuorumQueues],
  ['QQ-42', (version) => version.listsFollowedLeader],
  ['QQ-31', ({ closeOvertakesPublishes }) => closeOvertakesPublishes],
  ['V40-6', ({ deletesLostTransientQueues }) => deletesLostTransientQueues],
  ['V40-1', (version) => version.keepsLostQueues],
  ['V40-2', hasTwoPriorities],
  ['V40-3', hasTwoPriorities],
  ['V40-7', (version) => version.delegatesEveryCast],
  ['V40-4', (version) => version.dialsLostNodes],
  ['PAR-34', (version) => canUseMnesia(version) && version.healsListedPartitionsOnly],
  ['PAR-35', (version) => canUseMnesia(version) && version.waitingWinnerYields],
  ['PAR-36', (version) => canUseMnesia(version) && version.skipsNeedlessDisconnect],
  ['PAR-42', canUseMnesia],
  ['PAR-37', (version) => version.announcesOnNodeup],
  ['PAR-38', (version) => version.locksFlagsToStop],
  ...['PAR-39', 'PAR-40', 'PAR-41'].map(
    (rule) => [rule, ({ metadataStore }: Version) => metadataStore === 'mnesia'] as const,
  ),
  ...['CLI-40', 'CLU-38', 'CLU-39', 'NET-35'].map((rule) => [rule, () => true] as const),
  ['CLI-41', ({ name }) => compareVersions(name, '3.11') >= 0],
  ['V44-1', ({ name }) => compareVersions(name, '4.3') >= 0],
  ['V44-2', (version) => version.placesMembersByTag],
  ['V40-5', ({ quorumMachine }) => quorumMachine >= 5],
];

function canUseMnesia({ metadataStore, onMnesia }: Version): boolean {
  return metadataStore === 'mnesia' || onMnesia !== undefined;
}

function hasTwoPriorities({ quorumMachine, hasTimedQuorumQueues }: Version): boolean {
  return quorumMachine >= 5 && !hasTimedQuorumQueues;
}

/** True if a rule of a later chapter is valid in this version. */
export function holdsIn(
  version: Version,
  { id, chapter }: { readonly id: string; readonly chapter: string },
): boolean {
  const isMeant = (rule: string): boolean => rule === id || rule === chapter;
  return (
    version.rules?.some(isMeant) === true ||
    rulesOfFeatures.some(([rule, has]) => isMeant(rule) && has(version))
  );
}

/** A minor version as a number for sorting: 3.9 comes before 3.10. */
export function toMinorNumber(minor: string): number {
  const [major = 0, rest = 0] = minor.split('.').map(Number);
  return major * 1_000 + rest;
}

/** Orders minor versions, oldest first. */
export function compareVersions(a: string, b: string): number {
  return toMinorNumber(a) - toMinorNumber(b);
}

export function compareReleases(a: string, b: string): number {
  const others = b.split('.').map(Number);
  return a.split('.').reduce((order, part, nth) => order || Number(part) - others[nth]!, 0);
}

/** Joins names for a sentence: `4.0 or 4.3`. */
export function joinAlternatives(names: readonly string[]): string {
  return [names.slice(0, -1).join(', '), names.at(-1)].filter(Boolean).join(' or ');
}
