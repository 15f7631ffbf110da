/** A later version of RabbitMQ as a fix. */
import { ADVISED_SERIES } from '../../model/catalog/versions/releases.ts';
import { findUpgradePath } from '../../model/catalog/versions/upgrade-path.ts';
import { getVersion, versions } from '../../model/catalog/versions/versions.ts';
import { formatDisplayName } from '../../model/world/records/resource-name.ts';
import { formatShortList, list, quote, quoteFew } from '../analysis/words/phrases.ts';
import type { Scenario } from '../scenario/model.ts';
import { findPolicy } from '../scenario/queries/queue-policy.ts';
import { listNamedQueues, type NamedQueue, toQueueId } from './declarations.ts';
import { createEdit, type Edits, joinEffects } from './edit.ts';
import { listEdits } from './setting-edits.ts';
import { listSites } from './sites.ts';
import { QUEUE_TYPE_KEYS } from './to-quorum.ts';
import { findPatchBugs } from '../../model/catalog/versions/patches.ts';

const NAMES_MAX = 10;

export function rehearsesUpgrade({ chaos }: Scenario): boolean {
  return chaos.some(({ action }) => action.verb === 'upgrade');
}

/** The upgrade to the advised series, with its path and the migration of mirrored queues. Empty from that series on. */
export function listUpgrades(scenario: Scenario): Edits {
  // A scenario that rehearses an upgrade starts from the version that the cluster has.
  if (rehearsesUpgrade(scenario)) return [];
  const own = getVersion(scenario.rabbitmq);
  const migration = own.mirrorsQueues ? migrateMirroredQueues(scenario) : [];
  const migrated = quoteFew([...new Set(migration.map(({ entryName }) => entryName))], 'queues');
  const drawback = own.mirrorsQueues ? describeLostMirrors(scenario, migration) : undefined;
  return versions
    .slice(versions.findIndex(({ name }) => name === own.name) + 1)
    .filter(({ name }) => name === ADVISED_SERIES)
    .map(({ name, mirrorsQueues }) => {
      const before = mirrorsQueues ? [] : migration;
      const effects = joinEffects(before);
      const between = findUpgradePath(own.name, name)?.slice(0, -1) ?? [];
      const first = before.length === 0 ? '' : `migrate ${migrated} from mirroring to quorum queues, then `;
      return createEdit({
        target: 'rabbitmq',
        label: `RabbitMQ ${name}`,
        instruction: `${first}upgrade to RabbitMQ ${name}${between.length === 0 ? '' : ` (through ${list(between)})`}`,
        ...effects,
        changes: [...effects.changes, { path: 'rabbitmq', value: name }],
        cost: 'high',
        ...(!mirrorsQueues && { drawback }),
      });
    });
}

/** The first patch release without the simulated bugs that a run has hit. `rules` are those that the run used. */
export function listPatchUpgrades(scenario: Scenario, rules: readonly string[]): Edits {
  const bugs = findPatchBugs(scenario.patchRelease).filter(({ rule }) => rules.includes(rule));
  if (bugs.length === 0 || rehearsesUpgrade(scenario)) return [];
  const release = `${bugs[0]!.series}.${Math.max(...bugs.map(({ fixedIn }) => fixedIn))}`;
  return [
    createEdit({
      label: `RabbitMQ ${release}`,
      instruction: `upgrade to RabbitMQ ${release} or later`,
      changes: [{ path: 'rabbitmq', value: release }],
      // Like a value outside its range, the bug is a mistake that other changes would only hide.
      isWritten: true,
      entersRange: true,
    }),
  ];
}

function isMirrored(scenario: Scenario, queue: NamedQueue): boolean {
  return findPolicy(scenario, queue)?.definition['ha-mode'] !== undefined;
}

function describeLostMirrors(scenario: Scenario, migration: Edits): string | undefined {
  const migrated = new Set(joinEffects(migration).changes.map(({ use }) => use?.queueId));
  const names = listNamedQueues(scenario)
    .filter((queue) => isMirrored(scenario, queue) && !migrated.has(toQueueId(queue)))
    .map(({ vhost, name }) => quote(formatDisplayName(vhost, name)));
  return names.length === 0
    ? undefined
    : `the upgrade leaves ${formatShortList(names, NAMES_MAX)} without mirrors`;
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
