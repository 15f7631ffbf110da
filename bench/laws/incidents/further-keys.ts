/** Adds keys of the schema to a setup, so that a new key is drawn without a change here. */
import type { SetupDice } from '../../../bench/planted/dice.ts';
import type { IncidentData, IncidentKeys } from './incident.ts';
import { listSchemaKeys, listSchemaValues } from './schema-keys.ts';

/** The maps of an incident, by their paths in the schema. */
const PLACES: Readonly<Record<string, (data: IncidentData) => readonly unknown[]>> = {
  '': (data) => [data],
  queues: ({ queues = [] }) => queues,
  'policies.definition': ({ policies = [] }) => policies.map((policy) => policy['definition']),
  proxies: ({ proxies = [] }) => proxies,
  workloads: ({ workloads }) => workloads,
  'workloads.publish': ({ workloads }) => workloads.flatMap(({ publish }) => publish ?? []),
  'workloads.consume': ({ workloads }) => workloads.flatMap(({ consume }) => consume ?? []),
  'workloads.service': ({ workloads }) => workloads.flatMap(({ service }) => service ?? []),
  chaos: ({ chaos = [] }) => chaos,
};

/** These change what is run or judged, or need other values than their types suggest. */
const NOT_ADDED: ReadonlySet<string> = new Set([
  ...['seeds', 'matrix', 'expect', 'fast_forward', 'limits', 'timings'],
  ...['memory', 'memory_limit', 'disk', 'disks', 'policies.definition.expires'],
]);

const joinPath = (place: string, key: string): string => (place === '' ? key : `${place}.${key}`);

const ADDED_KEYS = Object.keys(PLACES)
  .filter((place) => place !== 'chaos')
  .flatMap((place) => listSchemaKeys(place).map((key) => ({ place, key, path: joinPath(place, key) })))
  .filter(({ path }) => !NOT_ADDED.has(path))
  .map((each) => ({ ...each, values: listSchemaValues(each.path) }))
  .filter(({ values }) => values.length > 0);

/** Tries one key that the setup lacks, and keeps it if the scenario stays valid. Returns its path, or null. */
export function addFurtherKey(data: IncidentData, dice: SetupDice, isValid: () => boolean): string | null {
  const open = ADDED_KEYS.flatMap((each) =>
    (PLACES[each.place]!(data) as readonly IncidentKeys[]).flatMap((map) =>
      each.key in map ? [] : { ...each, map },
    ),
  );
  const { map, key, path, values } = dice.pick(open);
  map[key] = dice.pick(values);
  if (isValid()) return path;
  delete map[key];
  return null;
}

/** The keys of the schema that none of these incidents has. Keys below one that is listed are left out. */
export function listUndrawnKeys(incidents: readonly IncidentData[]): readonly string[] {
  return Object.entries(PLACES).flatMap(([place, listMaps]) => {
    const drawn = new Set(incidents.flatMap(listMaps).flatMap((map) => Object.keys(map as IncidentKeys)));
    return listSchemaKeys(place).flatMap((key) => (drawn.has(key) ? [] : joinPath(place, key)));
  });
}
