/** Lists the preventions that an old release lacks, each with the upgrade that brings it. */
import { lacks, ROLLING_UPGRADES } from '../../catalog/versions/old-releases/additions.ts';
import { isOldRelease } from '../../catalog/versions/old-releases/releases.ts';
import { MIGRATION_SERIES } from '../../catalog/versions/releases.ts';
import { findRelease } from '../../scenario/series.ts';
import { createEdit, type Edits, findIntent, listChanges } from '../edits/edit.ts';
import type { Trials } from '../trials/trials.ts';
import { listCandidates } from './candidates.ts';
import { rehearsesUpgrade } from './upgrade-edits.ts';
import { makeAction, makeDrawback } from '../edits/edit-kinds.ts';

export function listLaterFeatures(trials: Trials): readonly Edits[] {
  const { scenario, baseline } = trials;
  const release = findRelease(scenario);
  if (!isOldRelease(release) || rehearsesUpgrade(scenario)) return [];
  const upgrade = createEdit({
    target: 'rabbitmq',
    action: makeAction('upgrade', MIGRATION_SERIES),
    changes: [{ path: 'rabbitmq', value: MIGRATION_SERIES }],
    cost: 'high',
    drawback: makeDrawback('longUpgrade', lacks(release, ROLLING_UPGRADES)),
  });
  const upgraded = trials.apply(upgrade.changes);
  return (upgraded === null ? [] : listCandidates(upgraded, baseline.run).preventions)
    .filter((move) => findIntent(move) === undefined && trials.apply(listChanges(move)) === null)
    .map((move) => [upgrade, ...move]);
}
