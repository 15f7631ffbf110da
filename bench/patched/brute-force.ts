/** Looks for settings with which a scenario passes its check, without the search's choice of what to try. */
import { listEdits } from '../../sim/fixes/candidates/setting-edits.ts';
import { listMissingParts } from '../../sim/fixes/candidates/standard-setup.ts';
import { type Change, formatChange, tryIfValid } from '../../sim/fixes/edits/change.ts';
import { findIntent, listChanges } from '../../sim/fixes/edits/edit.ts';
import { reread } from '../../sim/fixes/edits/reread.ts';
import { listSites } from '../../sim/fixes/edits/sites.ts';
import { groupBy } from '../../sim/kernel/get-or-insert.ts';
import { simulate } from '../../sim/runner/simulate.ts';
import type { Scenario } from '../../sim/scenario/model.ts';
import { findFailingRun } from './run-check.ts';

const STRATEGIES = ['pause_minority', 'autoheal'].map((value) => [
  { path: 'cluster_partition_handling', value },
]);

/**
 * Tries the whole standard setup with each strategy, and then each known value of each setting, for all clients or queues
 * at once. Values that are the user's to choose, such as a TTL, are left alone. Returns the first cure, or null.
 */
export function findCure(patched: Scenario): string | null {
  const standard = listChanges(Object.values(listMissingParts(patched, simulate(patched))).flat());
  const edits = listSites(patched, [])
    .flatMap((site) => listEdits(site).edits)
    .filter((edit) => findIntent([edit]) === undefined);
  const alike = groupBy(edits, ({ key, changes }) => JSON.stringify([key, changes[0]?.value]));
  const candidates: readonly (readonly Change[])[] = [
    standard,
    ...STRATEGIES.flatMap((strategy) => [strategy, [...standard, ...strategy]]),
    ...[...alike.values()].map(listChanges),
  ];
  const cure = candidates.find((changes) => {
    const changed = changes.length === 0 ? null : tryIfValid(() => reread(patched, changes));
    return changed !== null && findFailingRun(changed) === null;
  });
  return cure?.map(formatChange).join(' ') ?? null;
}
