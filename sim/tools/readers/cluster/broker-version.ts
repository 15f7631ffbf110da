/** Versions in the texts of a cluster's files, such as the tag of an image. */
import { knownVersions } from '../../../catalog/versions/versions.ts';
import { isOldRelease } from '../../../catalog/versions/old-releases/releases.ts';

/** Version as a number that grows, made from its first two parts: 3.13 is 3013. */
export type VersionNumber = number;

/** Returns the version with which a text begins, such as `3.13.1-management`; null if there is none. */
export function parseVersion(text: string): VersionNumber | null {
  const [, major, minor] = /^v?(\d{1,2})\.(\d{1,3})/.exec(text) ?? [];
  return major === undefined ? null : Number(major) * 1_000 + Number(minor);
}

export function formatVersion(version: VersionNumber): string {
  return `${Math.floor(version / 1_000)}.${version % 1_000}`;
}

/**
 * Returns the version with which the tag of an image begins; null if there is none. A digest may follow the tag. A tag
 * with a major version only, such as `3-management`, stands for the newest one of that major version.
 */
export function parseImageVersion(image: string): VersionNumber | null {
  const tag = /:([^:/@]*)(?:@.*)?$/.exec(image)?.[1] ?? '';
  const major = /^\d(?=-|$)/.exec(tag)?.[0];
  const newest = knownVersions.findLast((version) => major !== undefined && version.startsWith(`${major}.`));
  return parseVersion(newest ?? tag);
}

/** The patch release in an image or a version, if its series is so old that defaults and features depend on it. */
export function parseOldRelease(text: string): string | undefined {
  const release = /(?:^|:)v?(\d+\.\d+\.\d+)/.exec(text)?.[1];
  return isOldRelease(release) ? release : undefined;
}
