/** Chooses the version for files that name none. */
import {
  compareVersions,
  DEFAULT_VERSION,
  getVersion,
  knownVersions,
} from '../../../catalog/versions/versions.ts';
import { findApplyToRelease } from '../../../catalog/versions/cli-commands.ts';
import type { ConfSetting } from './conf-file.ts';
import { type DefinitionLists, readTextField } from './definitions.ts';
import type { FirstScenario } from './write-scenario.ts';
import { toMap } from '../../../scenario/text/document.ts';

/** The scenario for the oldest version, from the default on, that fits the files best. */
export function writeForOldestFit<Written extends FirstScenario>(
  definitions: DefinitionLists,
  settings: readonly ConfSetting[],
  write: (series: string) => Written,
): Written {
  const { queues, policies, operatorPolicies } = definitions;
  // A scenario may use any `apply-to` with any version, so writing it does not show this need.
  const needed = [...policies, ...operatorPolicies].flatMap(
    (policy) => findApplyToRelease(readTextField(policy, 'apply-to')) ?? [],
  );
  // Older brokers accept a negative limit too, but drop a message at its first return.
  const wantsNoLimit = queues.some((queue) => Number(toMap(queue['arguments'])['x-delivery-limit']) < 0);
  const [oldest, ...later] = knownVersions.filter(
    (series) =>
      [DEFAULT_VERSION, ...needed].every((since) => compareVersions(series, since) >= 0) &&
      (!wantsNoLimit || getVersion(series).hasUnlimitedDeliveries),
  );
  const mirrors = asksForMirrors(definitions, settings);
  return later.reduce((best, series) => {
    // For most newer settings the first version is not known, so they cannot outweigh a refusal or a mirror.
    const mayGainSettings = best.newerSettings > 0 && (!mirrors || getVersion(series).mirrorsQueues);
    if (best.invalidRows.length === 0 && !mayGainSettings) return best;
    const written = write(series);
    const gain = best.invalidRows.length - written.invalidRows.length;
    const isBetter = gain === 0 ? mayGainSettings && written.newerSettings < best.newerSettings : gain > 0;
    return isBetter ? written : best;
  }, write(oldest!));
}

/** Such files are meant for a version with mirrored queues, and thus for Mnesia. */
export function asksForMirrors(
  { policies, operatorPolicies }: DefinitionLists,
  settings: readonly ConfSetting[],
): boolean {
  return (
    [...policies, ...operatorPolicies].some((policy) => 'ha-mode' in toMap(policy['definition'])) ||
    settings.some(({ key, value }) => value !== 'false' && /\.(?:ha_mode|classic_queue_mirroring)$/.test(key))
  );
}
