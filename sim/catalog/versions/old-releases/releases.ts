/** The series that are older than any model. They run on the oldest one, with their own defaults and features. */
import { OLD_SERIES } from '../names.ts';
import { settingRows } from '../settings/rows.ts';
import {
  compareReleases,
  compareVersions,
  DEFAULT_VERSION,
  parseMinorVersion,
  type Version,
} from '../versions.ts';

/** The oldest series that has run beside the model. */
const FIRST_COMPARED = '3.8';

/** The keys of policies and arguments that quorum queues gained after their first release (QQ-62). */
export const QUORUM_KEYS_SINCE = {
  overflow: '3.8.10',
  expires: '3.8.10',
  'message-ttl': '3.10.0',
  'queue-leader-locator': '3.10.0',
} as const;

/** Here and below, `release` is a series or a patch release. */
export function isOldRelease(release: string | undefined): boolean {
  return OLD_SERIES.has(parseMinorVersion(release ?? '') ?? '');
}

export function isPatchOfOldestModel(release: string | undefined = ''): boolean {
  return release.startsWith(`${DEFAULT_VERSION}.`);
}

export function isUncompared(release: string | undefined = ''): boolean {
  return isOldRelease(release) && compareVersions(release, FIRST_COMPARED) < 0;
}

/** An old series alone runs as its last release. */
export function toLastRelease(release: string): string {
  return OLD_SERIES.get(release) ?? release;
}

/** Warnings about an old series alone have to hold for its first release, too. */
export function toFirstRelease(release: string): string {
  return OLD_SERIES.has(release) ? `${release}.0` : release;
}

/**
 * The release that brings something to users of an old one; undefined if theirs has it. `since` has the first release
 * with it, or one for each series that got it separately.
 */
export function findArrival(since: string, release: string | undefined = ''): string | undefined {
  // A patch release of the oldest model lacks only what a later patch added to that model.
  if (!isOldRelease(release) && ![release, since].every(isPatchOfOldestModel)) return undefined;
  const first = since.split(' ').find((each) => compareVersions(each, release) >= 0);
  return first !== undefined && compareReleases(toLastRelease(release), first) < 0
    ? first.replace(/\.0$/, '')
    : undefined;
}

function isEarlierPatch(release: string | undefined = '', later: string): boolean {
  return release.startsWith(`${parseMinorVersion(later)}.`) && compareReleases(release, later) < 0;
}

/** The model with the defaults of this release. */
export function applyFormerDefaults(version: Version, release: string | undefined): Version {
  const former = settingRows.flatMap(([, { field, formerDefaults = [] }]) => {
    const found = formerDefaults.find(
      ({ before }) => findArrival(before, release) !== undefined || isEarlierPatch(release, before),
    );
    return found === undefined || field === undefined ? [] : [[field, found.value] as const];
  });
  const lacking = Object.entries(QUORUM_KEYS_SINCE).flatMap(([key, since]) =>
    findArrival(since, release) ? key : [],
  );
  if (former.length + lacking.length === 0) return version;
  const { quorum, ...others } = version.defaults.queueOptions;
  const unsupportedPolicyKeys = [...quorum.unsupportedPolicyKeys, ...lacking];
  const queueOptions = { ...others, quorum: { ...quorum, unsupportedPolicyKeys } };
  return { ...version, defaults: { ...version.defaults, queueOptions, ...Object.fromEntries(former) } };
}
