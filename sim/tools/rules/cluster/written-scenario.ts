/**
 * Reads the definitions of a scenario or a derived scenario from its data, which also has the parts that are not
 * simulated.
 */
import { type Data, type DataMap, type Path, toList, toMap } from '../../../scenario/text/document.ts';
import { maskSetting } from '../../../scenario/redaction/passwords.ts';
import type { Version } from '../../../catalog/versions/versions.ts';
import {
  type ClusterDefinitions,
  type ClusterSetting,
  type DefinitionEntry,
  findExportedRelease,
  type Locate,
  type DefinedQueue,
  resolveDefinitions,
} from './definitions.ts';
import { toText } from './scenario-data.ts';

export interface WrittenScenario {
  readonly data: DataMap;
  readonly locate: Locate;
  /** The definitions export that it imports. */
  readonly imported?: { readonly file: string; readonly text: string } | null;
}

export function collectWrittenDefinitions(written: WrittenScenario, version: Version): ClusterDefinitions {
  const { data, locate, imported = null } = written;
  const exportedBy = imported && findExportedRelease(imported.file, imported.text);
  const { rabbitmq } = data;
  const operatorPolicies = listEntries(written, 'operator_policies');
  return resolveDefinitions(
    {
      vhosts: listEntries(written, 'vhosts'),
      queues: [
        ...listEntries(written, 'queues').map((entry) => toDeclaration(entry, true)),
        ...listEntries(written, 'workloads').flatMap(listClientQueues),
      ],
      policies: [
        ...listEntries(written, 'policies'),
        ...operatorPolicies.map((entry) => ({ ...entry, isOperatorPolicy: true })),
      ],
      exchanges: listEntries(written, 'exchanges'),
      parameters: listEntries(written, 'parameters'),
      settings: listSettings(written),
      release: typeof rabbitmq === 'string' ? { name: rabbitmq, place: locate('rabbitmq') } : exportedBy,
    },
    version,
  );
}

export function listEntries({ data, locate }: WrittenScenario, list: string): readonly DefinitionEntry[] {
  return toList(data[list])
    .map(toMap)
    .map((fields, index) => ({
      name: toText(fields['name']),
      vhost: toText(fields['vhost']) || '/',
      fields,
      locate: (...keys) => locate(list, index, ...keys),
    }));
}

/** The path of each node, whether `nodes` is a list or a map. */
export function listNodePaths({ nodes }: DataMap): readonly Path[] {
  if (Array.isArray(nodes)) return nodes.map((_, index) => ['nodes', index]);
  return Object.keys(toMap(nodes)).map((name) => ['nodes', name]);
}

function toDeclaration({ name, vhost, fields, locate }: DefinitionEntry, isDurable: boolean): DefinedQueue {
  return {
    name,
    vhost,
    durable: (fields['durable'] ?? isDurable) === true,
    autoDelete: fields['auto_delete'] === true,
    exclusive: fields['exclusive'] === true,
    arguments: toMap(fields['arguments']),
    writtenType: fields['type'],
    location: locate(),
    locate,
  };
}

function listClientQueues(workload: DefinitionEntry): readonly DefinedQueue[] {
  return ['consume', 'service'].flatMap((kind) => {
    const { declare, queue, vhost } = toMap(workload.fields[kind]);
    if (declare === undefined) return [];
    const declaration = {
      vhost: toText(vhost) || '/',
      fields: toMap(declare),
      locate: (...keys: Path) => workload.locate(kind, 'declare', ...keys),
    };
    return [queue].flat().map((name) => ({
      ...toDeclaration({ ...declaration, name: toText(name) }, false),
      declarer: { name: workload.name, kind },
    }));
  });
}

function listSettings({ data, locate }: WrittenScenario): readonly ClusterSetting[] {
  const paths = [['config'], ['advanced_config'], ...listNodePaths(data).map((path) => [...path, 'config'])];
  const settings = paths.flatMap((path) => {
    const section = path.reduce<Data | undefined>(
      (parent, step) => (typeof step === 'number' ? toList(parent)[step] : toMap(parent)[step]),
      data,
    );
    return Object.entries(toMap(section)).map(([key, value]) => ({
      key,
      value: toText(maskSetting(key, value)),
      place: locate(...path, key),
    }));
  });
  const key = 'cluster_partition_handling';
  const strategy = data[key];
  if (strategy === undefined) return settings;
  const value = typeof strategy === 'string' ? strategy : Object.keys(toMap(strategy)).join();
  return [{ key, value, place: locate(key) }, ...settings];
}
