/** What the sources of a cluster declare, in one form. The broker model decides each queue's policy and settings. */
import {
  createOrigin,
  type Data,
  type DataMap,
  locateOffset,
  type Path,
  toMap,
} from '../../../scenario/text/document.ts';
import { compilePattern, PatternError } from '../../../rabbitmq/broker/amqp/pattern.ts';
import { formatDisplayName, toResourceName } from '../../../world/records/resource-name.ts';
import { createQueueResolver } from '../../../scenario/predictions/effective-settings.ts';
import { QUORUM_SIZE } from '../../../catalog/versions/defaults.ts';
import type { FindingLocation } from '../../../analysis/result/finding.ts';
import type { Version } from '../../../catalog/versions/versions.ts';
import type { Cluster, ClusterQueue } from './cluster.ts';
import { readPolicy, toText } from './scenario-data.ts';

/** Finds the key at this path, or the entry itself without one. It returns null if no file of the user has it. */
export type Locate = (...path: Path) => FindingLocation | null;

export interface ClusterDefinitions {
  /** A queue is listed once for each declaration. */
  readonly queues: readonly QueueDefinition[];
  /** Those of users, then those of operators. */
  readonly policies: readonly DefinitionEntry[];
  readonly exchanges: readonly DefinitionEntry[];
  readonly parameters: readonly DefinitionEntry[];
  /** Only those that the user can change, not those that an operator or a chart adds. */
  readonly settings: readonly ClusterSetting[];
  /** The version with its patch, if an export, a scenario or the API states it. */
  readonly release: { readonly name: string; readonly place: FindingLocation | null } | null;
}

/** A virtual host, a policy, an exchange or a parameter. */
export interface DefinitionEntry {
  readonly name: string;
  readonly vhost: string;
  readonly isOperatorPolicy?: boolean;
  /** As a definitions export spells them. */
  readonly fields: DataMap;
  readonly locate: Locate;
}

export interface ClusterSetting {
  /** As in `rabbitmq.conf`. */
  readonly key: string;
  readonly value: string;
  readonly place: FindingLocation | null;
}

type DeclaredValue =
  | 'name'
  | 'vhost'
  | 'durable'
  | 'autoDelete'
  | 'arguments'
  | 'location'
  | 'isPartlyKnown'
  | 'guessed'
  | 'stated'
  | 'redeclarations';

export interface DefinedQueue extends Pick<ClusterQueue, DeclaredValue> {
  readonly exclusive?: boolean;
  /** The type, if it is written beside the arguments. */
  readonly writtenType?: Data | undefined;
  /** The workload of the model that declares it, with the key of its kind. */
  readonly declarer?: { readonly name: string; readonly kind: string };
  /** Finds a key of the declaration. Absent for a declaration in code. */
  readonly locate?: Locate;
}

export interface QueueDefinition extends DefinedQueue, Pick<ClusterQueue, 'type' | 'policy' | 'settings'> {
  /** With its virtual host, unless that is the default one. */
  readonly shownName: string;
}

type DeclaredEntries = Omit<ClusterDefinitions, 'queues'> & {
  readonly vhosts: readonly DefinitionEntry[];
  readonly queues: readonly DefinedQueue[];
};

export function resolveDefinitions(
  { vhosts, queues, ...others }: DeclaredEntries,
  version: Version,
): ClusterDefinitions {
  const policies = others.policies.filter(hasKnownPattern);
  const resolveQueue = createQueueResolver({
    version,
    policies: policies.map(({ vhost, fields, isOperatorPolicy = false }) => ({
      ...readPolicy(fields, null),
      vhost,
      operator: isOperatorPolicy,
    })),
    vhostTypes: new Map(vhosts.map(({ name, fields }) => [name, fields['default_queue_type']])),
    nodeType: others.settings.findLast(({ key }) => key === 'default_queue_type')?.value,
  });
  const ofUsers = new Map(
    policies
      .filter(({ isOperatorPolicy }) => isOperatorPolicy !== true)
      .map(({ vhost, name, fields, locate }) => [toResourceName(vhost, name), readPolicy(fields, locate())]),
  );
  const resolve = (queue: DefinedQueue): QueueDefinition => {
    const { type, policyName, settings } = resolveQueue(queue);
    return {
      ...queue,
      type,
      shownName: formatDisplayName(queue.vhost, queue.name),
      policy: ofUsers.get(toResourceName(queue.vhost, policyName ?? '')) ?? null,
      settings,
    };
  };
  return { ...others, queues: queues.map(resolve) };
}

/** False for a pattern that only RabbitMQ understands, and which may therefore match anything. */
export function hasKnownPattern({ fields }: Pick<DefinitionEntry, 'fields'>): boolean {
  try {
    compilePattern(toText(fields['pattern']));
    return true;
  } catch (error) {
    if (error instanceof PatternError) return false;
    throw error;
  }
}

/** The release of the brokers that wrote an export. */
export function findExportedRelease(file: string, text: string): ClusterDefinitions['release'] {
  const found = /"rabbit(?:mq)?_version"\s*:\s*"([^"]*)"/.exec(text);
  if (found === null) return null;
  const { line, column } = locateOffset(createOrigin(file, text), found.index);
  return { name: found[1]!, place: { file, line, column } };
}

/** The value that counts; undefined if nothing sets it. */
export function findSetting({ definitions }: Cluster, key: string): string | undefined {
  return definitions.settings.findLast((each) => each.key === key)?.value;
}

export function setsKey({ fields }: DefinitionEntry, key: string): boolean {
  return key in toMap(fields['definition']);
}

/** The number of members that the nodes give a quorum queue which asks for none. */
export function findQuorumSize({ settings }: Pick<ClusterDefinitions, 'settings'>): number {
  const own = settings.findLast(({ key }) => key === QUORUM_SIZE.key || key === QUORUM_SIZE.advancedKey);
  return Number(own?.value) || QUORUM_SIZE.usual;
}
