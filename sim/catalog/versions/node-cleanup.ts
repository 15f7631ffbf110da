/** Whether node cleanup removes members, for checks that make no run. */
import { findPatchBehaviours } from './patches.ts';
import { listsPartOfCluster, shortenBackend } from './peer-listing.ts';
import { getVersion, parseMinorVersion } from './versions.ts';

/** False if this release only logs a warning with this backend, whatever `only_log_warning` says (CLU-39). */
export function letsCleanupRemove(release: string, backend: string): boolean {
  const version = getVersion(parseMinorVersion(release));
  const { cleanupNeedsWholeList } = { ...version, ...findPatchBehaviours(version.name, release) };
  return !cleanupNeedsWholeList || !listsPartOfCluster(shortenBackend(backend));
}
