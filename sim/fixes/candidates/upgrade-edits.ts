/** Builds the edits that upgrade RabbitMQ, to a later series or to a patch release. */
import { walKeys } from '../../catalog/versions/defaults.ts';
import { ADVISED_SERIES } from '../../catalog/versions/releases.ts';
import { findUpgradePath } from '../../catalog/versions/upgrade-path.ts';
import { compareVersions, getVersion } from '../../catalog/versions/versions.ts';
import { formatDisplayName } from '../../world/records/resource-name.ts';
import type { Scenario } from '../../scenario/model.ts';
import { findPolicy } from '../../scenario/queries/queue-policy.ts';
import { UNSET } from '../../scenario/settings/setting.ts';
import { listNamedQueues, type NamedQueue, toQueueId } from '../edits/declarations.ts';
import { createEdit, type Edits, joinEffects } from '../edits/edit.ts';
import { listEdits } from './setting-edits.ts';
import { listSites } from '../edits/sites.ts';
import { QUEUE_TYPE_KEYS } from './to-quorum.ts';
import { findPatchBugs } from '../../catalog/versions/patches.ts';
import { isUncompared } from '../../catalog/versions/old-releases/releases.ts';
import { type EditDrawback, makeAction, makeDrawback } from '../edits/edit-kinds.ts';

export function rehearsesUpgrade({ chaos }: Scenario): boolean {
  return chaos.some(({ action }) => action.verb === 'upgrade');
}

/** The upgrade to the advised series, with its path and the migration of mirrored queues. Empty from that series on. */
export function listUpgrades(scenario: Scenario): Edits {
  const currentVersion = getVersion(scenario.rabbitmq);
  // A scenario that rehearses an upgrade keeps its version, because that is where the real cluster starts.
  if (rehearsesUpgrade(scenario) || compareVersions(currentVersion.name, ADVISED_SERIES) >= 0) return [];
  // The upgrade from such an old release is long, so only `listLaterFeatures` offers it, for a needed feature.
  if (isUncompared(scenario.rabbitmq)) return [];
  const migration = currentVersion.mirrorsQueues ? migrateMirroredQueues(scenario) : [];
  const migrated = [...new Set(migration.map(({ entryName }) => entryName))];
  const renames = renameWalSettings(scenario);
  const effects = joinEffects(migration);
  const between =
    findUpgradePath(scenario.rabbitmq ?? currentVersion.name, ADVISED_SERIES)?.slice(0, -1) ?? [];
  const renamedKeys = renames.map(({ keys }) => keys);
  return [
    createEdit({
      target: 'rabbitmq',
      action: makeAction('upgrade', ADVISED_SERIES, { migrated, between, renamedKeys }),
      ...effects,
      changes: [
        ...effects.changes,
        { path: 'rabbitmq', value: ADVISED_SERIES },
        ...renames.flatMap(({ changes }) => changes),
      ],
      cost: 'high',
      drawback: currentVersion.mirrorsQueues ? findLostMirrors(scenario, migration) : undefined,
    }),
  ];
}

/** Renames the WAL limits. The advised series ignores the old keys, and would silently use its defaults. */
function renameWalSettings(scenario: Scenario) {
  if (scenario.nodes.every(({ config }) => config.wal === undefined)) return [];
  const prefix = getVersion(ADVISED_SERIES).footprint.walKeys;
  return listSites(scenario, []).flatMap(({ path, context: { key, value, siblings } }) => {
    const renamed = key.replace(/^\w+/, prefix);
    if (!walKeys.some((each) => each === key) || typeof value !== 'number' || renamed in siblings) return [];
    return {
      keys: [key, renamed] as const,
      changes: [
        { path, value: UNSET },
        { path: path.replace(key, renamed), value },
      ],
    };
  });
}

/** Proposes the first patch release without the simulated bugs that a run has hit. The run applied `rules`. */
export function listPatchUpgrades(scenario: Scenario, rules: readonly string[]): Edits {
  const bugs = findPatchBugs(scenario.patchRelease).filter(({ rule }) => rules.includes(rule));
  if (bugs.length === 0 || rehearsesUpgrade(scenario)) return [];
  const release = `${bugs[0]!.series}.${Math.max(...bugs.map(({ fixedIn }) => fixedIn))}`;
  return [
    createEdit({
      action: makeAction('patchUpgrade', release),
      changes: [{ path: 'rabbitmq', value: release }],
      // These flags rank the upgrade as a correction, because other changes would only hide the bug.
      isWritten: true,
      entersRange: true,
    }),
  ];
}

function isMirrored(scenario: Scenario, queue: NamedQueue): boolean {
  return findPolicy(scenario, queue)?.definition['ha-mode'] !== undefined;
}

export function listMirroredQueues(scenario: Scenario): readonly NamedQueue[] {
  return listNamedQueues(scenario).filter((queue) => isMirrored(scenario, queue));
}

function findLostMirrors(scenario: Scenario, migration: Edits): EditDrawback | undefined {
  const migrated = new Set(joinEffects(migration).changes.map(({ use }) => use?.queueId));
  const names = listMirroredQueues(scenario)
    .filter((queue) => !migrated.has(toQueueId(queue)))
    .map(({ vhost, name }) => formatDisplayName(vhost, name));
  return names.length === 0 ? undefined : makeDrawback('lostMirrors', names);
}

function migrateMirroredQueues(scenario: Scenario): Edits {
  const mirrored = scenario.topology.queues
    .filter((queue) => isMirrored(scenario, queue))
    .map(({ name }) => name);
  return (mirrored.length === 0 ? [] : listSites(scenario, []))
    .filter(({ context, entryName }) => QUEUE_TYPE_KEYS.includes(context.key) && mirrored.includes(entryName))
    .filter(({ path }) => path.startsWith('queues.'))
    .flatMap((site) => listEdits(site).edits);
}
