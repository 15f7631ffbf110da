/** Which of the known bugs concern a release, and a setup that uses it. */
import { type BugFeature, KNOWN_BUGS, type KnownBug, BUG_FEATURES } from './known-bugs.ts';
import { PATCH_BUGS } from './patches.ts';
import { knownVersions, parseMinorVersion, compareReleases } from './versions.ts';
import { isOldRelease } from './old-releases/releases.ts';

/** True for a release with a patch number, in a series that Watership knows. */
export function isPatchRelease(text: unknown): text is `${number}.${number}.${number}` {
  return typeof text === 'string' && /^\d+\.\d+\.\d+$/.test(text) && parseMinorVersion(text) !== undefined;
}

/** The release that ends the bug for users of `release`; undefined if theirs has the fix, or predates the bug. */
export function findFix({ fixedIn, since }: KnownBug, release: string): string | undefined {
  if (since !== undefined && compareReleases(release, since) < 0) return undefined;
  const fix = fixedIn.find((each) => parseMinorVersion(each) === parseMinorVersion(release)) ?? fixedIn[0]!;
  return compareReleases(release, fix) < 0 ? fix : undefined;
}

/** The bugs that `release` has fixed only once a feature flag is enabled, as it is in new clusters. */
export function findFlaggedFixes(release: string): readonly KnownBug[] {
  return KNOWN_BUGS.filter((bug) => bug.flag !== undefined && compareReleases(release, bug.fixedIn[0]!) >= 0);
}

/** True if whole series have the bug, so that a run simulates it whichever patch release it names. */
export function isAlwaysSimulated({ rule }: KnownBug): boolean {
  return rule !== undefined && !PATCH_BUGS.some((bug) => bug.rule === rule);
}

/** The end of "fixed in RELEASE". */
export function describeFixCondition({ flag }: KnownBug): string {
  return flag === undefined ? '' : `, once the feature flag ${flag} is enabled`;
}

/**
 * The bugs that are fixed after `release`. The notes place the `likely` ones in its series: a later patch release has
 * the fix, or the first release of the next series. They do not say whether the `later` ones existed yet.
 * Mirroring and partition handling are older than any supported release, so the fixes of all old series are likely.
 */
export function findKnownBugs(release: string): Record<'likely' | 'later', readonly KnownBug[]> {
  const series = parseMinorVersion(release)!;
  const next = `${knownVersions[knownVersions.indexOf(series) + 1]}.0`;
  const open = KNOWN_BUGS.filter((bug) => findFix(bug, release) !== undefined);
  const likely = open.filter((bug) => {
    const fix = findFix(bug, release)!;
    return bug.since !== undefined || isOldRelease(fix) || fix === next || parseMinorVersion(fix) === series;
  });
  return { likely, later: open.filter((bug) => !likely.includes(bug)) };
}

/** What a setup declares, from whichever source. */
export interface BrokerUse {
  /** The types of queues and exchanges, and the components of parameters. */
  readonly types: readonly string[];
  /** Queue arguments and the definitions of policies. */
  readonly settings: readonly Readonly<Record<string, unknown>>[];
  /** Those of its clients, besides AMQP 0-9-1. Absent if the clients are not known. */
  readonly protocols?: ReadonlySet<string>;
  readonly hasExclusiveQueue: boolean;
  readonly hasDirectReply: boolean;
  /** In a run, a quorum queue had to elect a new leader. */
  readonly hasElection?: boolean;
  /** The kinds of failure that it meets, and its strategy for partitions. */
  readonly failures?: readonly string[];
}

/** The likely bugs of a release in this setup. If one is about an election that took place, those come first. */
export function findRelevantBugs(release: string, use: BrokerUse): readonly KnownBug[] {
  const used = listUsedFeatures(use);
  const { likely, later } = findKnownBugs(release);
  const isMet = ({ inElection }: KnownBug): boolean => use.hasElection === true && inElection === true;
  const met = likely.some(isMet) ? [...likely, ...later].filter(isMet) : [];
  // Few bugs are named, and one of the clients' own protocol is likelier than a general one.
  const ofMqtt = likely.filter(({ features }) => features.includes('mqtt'));
  return [...new Set([...met, ...ofMqtt, ...likely])].filter(({ features }) =>
    features.every((each) => used.has(each)),
  );
}

export function listUsedFeatures(use: BrokerUse): ReadonlySet<BugFeature> {
  const settings = use.settings.flatMap((each) => Object.entries(each));
  const sets = (pattern: RegExp): boolean =>
    settings.some(([key, value]) => pattern.test(`${key.replace(/^x-/, '')}=${String(value)}`));
  const has = (type: string): boolean => use.types.includes(type);
  const speaks = (protocol: string): boolean => use.protocols?.has(protocol) === true;
  const isUsed: Readonly<Partial<Record<BugFeature, boolean>>> = {
    any: true,
    classic: has('classic'),
    mirrored: has('classic') && sets(/^ha-mode=/),
    quorum: has('quorum'),
    stream: has('stream'),
    exclusive: use.hasExclusiveQueue,
    priority: sets(/^max-priority=/),
    length_limit: sets(/^max-length/),
    single_active: sets(/^single-active-consumer=true/),
    dead_letter: sets(/^dead-letter-exchange=/),
    at_least_once: has('quorum') && sets(/^dead-letter-strategy=at-least-once/),
    topic: has('topic'),
    consistent_hash: has('x-consistent-hash'),
    direct_reply: use.hasDirectReply,
    mqtt: speaks('mqtt') || speaks('mqtt5'),
    shovel: has('shovel'),
    federation: has('federation-upstream'),
  };
  return new Set(
    (Object.keys(BUG_FEATURES) as BugFeature[]).filter(
      (feature) => isUsed[feature] ?? use.failures?.includes(feature),
    ),
  );
}
