/** Reads the settings that Bitnami's image takes from environment variables. */
import type { ConfSetting } from './conf-file.ts';
import type { NodeVariables } from './node-environment.ts';
import { noteUnreadValue } from './unread-settings.ts';

/** Variables of Bitnami's image that stand for a setting. */
const bitnamiSettings = new Map([
  ['RABBITMQ_CLUSTER_PARTITION_HANDLING', 'cluster_partition_handling'],
  ['RABBITMQ_DISK_FREE_ABSOLUTE_LIMIT', 'disk_free_limit.absolute'],
  ['RABBITMQ_DISK_FREE_RELATIVE_LIMIT', 'disk_free_limit.relative'],
]);

/** The `rabbitmq.conf` that Bitnami's image writes if none is mounted. */
export function readBitnamiVariables(variables: NodeVariables): readonly ConfSetting[] {
  return [...variables].flatMap(([name, { value, place }]): readonly ConfSetting[] => {
    const key = bitnamiSettings.get(name);
    if (key !== undefined && value === null) return [noteUnreadValue(key, place)];
    if (key !== undefined && value) return [{ key, value, place }];
    if (name !== 'RABBITMQ_LOAD_DEFINITIONS' || !/^(?:yes|true)$/.test(value ?? '')) return [];
    const file = variables.get('RABBITMQ_DEFINITIONS_FILE')?.value ?? '/app/load_definition.json';
    return [{ key: 'load_definitions', value: file, place }];
  });
}
