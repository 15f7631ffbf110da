/** Common parts of the readers of YAML files: counted nodes, and embedded files of RabbitMQ. */
import { isScalar } from 'yaml';
import type { Part } from '../../../inputs/manifests/part.ts';
import { ScenarioError } from '../../../scenario/problem.ts';
import type { FoundSet } from '../kubernetes/manifests/found-set.ts';
import { isolateBlock } from '../kubernetes/manifests/chart-values.ts';
import type { DefinitionsSource } from './definition-sources.ts';
import type { ConfSetting } from './conf-file.ts';
import { refuseAt } from './erlang-terms.ts';

export interface YamlSettings {
  readonly conf?: readonly ConfSetting[];
  readonly advanced?: readonly ConfSetting[];
  /** Image of the brokers, whose tag begins with their version; absent if the file names none. */
  readonly image?: string | undefined;
  /** Definitions that the files hold or mount. */
  readonly definitions?: DefinitionsSource | null;
  /** The smallest memory limit among Compose services. */
  readonly memoryBytes?: number | undefined;
  /** Compose services that nothing in the file joins into a cluster. */
  readonly separate?: readonly string[];
}

/** Largest number of nodes that is read, which is more than a scenario can have. */
const nodesMax = 1_000;

/** Returns the nodes `NAME-0`, `NAME-1`, ... of a cluster whose files give only their number. */
export function listReplicaNodes({ name, replicas, replicasPart }: FoundSet): readonly ConfSetting[] {
  if (!Number.isInteger(replicas) || replicas < 0 || replicas > nodesMax) {
    const { origin, valueOffset } = replicasPart!;
    refuseAt(origin, valueOffset, 'replicas: expected the number of nodes');
  }
  return Array.from({ length: replicas }, (_, at) => buildNodeSetting(at, `${name}-${at}`));
}

export function isNodeSetting({ key }: ConfSetting): boolean {
  return key.startsWith('cluster_formation.classic_config.nodes.');
}

/** Returns the setting that names a node. `at` is its place in the list, from 0. */
export function buildNodeSetting(at: number, host: string, image = ''): ConfSetting {
  const value = host.includes('@') ? host : `rabbit@${host}`;
  return { key: `cluster_formation.classic_config.nodes.${at + 1}`, value, ...(image !== '' && { image }) };
}

type Read = (file: string, text: string) => readonly ConfSetting[];

/** Reads a file of RabbitMQ that is embedded in a YAML file. Errors and settings have their places in the YAML file. */
export function readEmbedded(part: Part, read: Read, decoded: string | null = null): readonly ConfSetting[] {
  const { node, origin } = part;
  const { file, text } = origin;
  if (!isScalar(node) || typeof node.value !== 'string' || node.value.trim() === '') return [];
  if (decoded === null && node.value === text) return read(file, text);
  const isBlock = decoded === null && part.isBlock;
  try {
    const settings = read(file, decoded ?? node.value);
    if (settings.every(({ place }) => place === undefined)) return settings;
    if (!isBlock) return settings.map((setting) => ({ ...setting, place: part.place }));
    const places = new Map(read(file, isolateBlock(text, node)).map(({ key, place }) => [key, place]));
    return settings.map((setting) => ({ ...setting, place: places.get(setting.key) }));
  } catch (error) {
    if (!(error instanceof ScenarioError) || !isBlock) throw error;
    // The same lines are read again from the YAML file, with only blanks around them, to fail there with the right
    // place.
    return read(file, isolateBlock(text, node));
  }
}
