/** Chooses the version for files that name none. */
import {
  compareVersions,
  DEFAULT_VERSION,
  findApplyToRelease,
  knownVersions,
} from '../../../../core/public/versions.ts';
import { type DefinitionLists, readTextField } from './definitions.ts';
import type { FirstScenario } from './write-scenario.ts';

/** The scenario for the oldest version, from the default on, that refuses the fewest of the files' rows. */
export function writeForOldestFit<Written extends FirstScenario>(
  { policies, operatorPolicies }: DefinitionLists,
  write: (series: string) => Written,
): Written {
  // A scenario may use any `apply-to` with any version, so writing it does not show this need.
  const needed = [...policies, ...operatorPolicies].flatMap(
    (policy) => findApplyToRelease(readTextField(policy, 'apply-to')) ?? [],
  );
  const [oldest, ...later] = knownVersions.filter((series) =>
    [DEFAULT_VERSION, ...needed].every((since) => compareVersions(series, since) >= 0),
  );
  return later.reduce((best, series) => {
    if (best.invalidRows.length === 0) return best;
    const written = write(series);
    return written.invalidRows.length < best.invalidRows.length ? written : best;
  }, write(oldest!));
}
