/** Asks the broker model what a queue's arguments and its policy amount to. */
import { getVersion, type Version } from '../../catalog/versions/versions.ts';
import type { DataMap } from '../text/document.ts';
import type { Scenario } from '../model.ts';
import { listClientSpecs } from '../workload-clients.ts';
import { listOwnObjects } from '../workload-roles.ts';
import { createPolicyFinder, type PolicyRecord } from '../../rabbitmq/broker/policies/policies.ts';
import type { QueueRecord } from '../../rabbitmq/broker/queue-record.ts';
import {
  type QueueSettings,
  readQueueSettings,
  readNumberSetting,
  readTextSetting,
} from '../../rabbitmq/broker/policies/queue-settings.ts';
import { buildFifoConfigWithLimit } from '../../rabbitmq/queues/quorum/fifo-config.ts';
import { readRetention, type StreamRetention } from '../../rabbitmq/queues/stream/retention.ts';
import { type QueueTypeName, queueTypes } from '../../world/records/queue-types.ts';
import { DEFAULT_VHOST, toResourceName } from '../../world/records/resource-name.ts';

const UNLIMITED = -1;

/** What a cluster adds to the declarations of its queues. */
interface QueueDefaults {
  readonly version: Version;
  /** Those of users and of operators. Their patterns must compile. */
  readonly policies: readonly (Omit<PolicyRecord, 'applyTo'> & { readonly applyTo: string })[];
  /** The `default_queue_type` of each virtual host. */
  readonly vhostTypes: ReadonlyMap<string, unknown>;
  /** The `default_queue_type` of the nodes. */
  readonly nodeType: string | undefined;
}

interface UnresolvedQueue {
  readonly vhost: string;
  readonly name: string;
  readonly durable: boolean;
  readonly autoDelete: boolean;
  readonly exclusive?: boolean;
  readonly arguments: DataMap;
  /** The type, if it is written beside the arguments. */
  readonly writtenType?: unknown;
}

export interface ResolvedQueue {
  readonly type: QueueTypeName;
  /** The user policy in force; null if there is none. */
  readonly policyName: string | null;
  /** As `resolveSettings` gives them, within the limits of an operator policy. */
  readonly settings: DataMap;
}

/** Returns a function that says what the broker would make of a declaration. The cluster needs no scenario. */
export function createQueueResolver({
  version,
  policies,
  vhostTypes,
  nodeType,
}: QueueDefaults): (queue: UnresolvedQueue) => ResolvedQueue {
  const findPolicy = createPolicyFinder(policies as readonly PolicyRecord[], version.defaults.queueOptions);
  return ({ vhost, name, durable, autoDelete, exclusive, arguments: table, writtenType }) => {
    // A default type applies only to queues that can be replicated.
    const defaults = durable && !autoDelete && !exclusive ? [vhostTypes.get(vhost), nodeType] : [];
    const type = [table['x-queue-type'], writtenType, ...defaults].find(isQueueType) ?? 'classic';
    const policy = findPolicy({ name: toResourceName(vhost, name), type });
    return {
      type,
      policyName: policy?.name ?? null,
      settings: resolveSettings(type, table, policy?.definition ?? {}),
    };
  };
}

function isQueueType(type: unknown): type is QueueTypeName {
  return typeof type === 'string' && Object.hasOwn(queueTypes, type);
}

/** The values in force for a queue. Has only the keys that its arguments or policy set, spelt as in a policy. */
export function resolveSettings(type: string, queueArguments: DataMap, policy: DataMap): DataMap {
  const record = toRecord(queueArguments, policy);
  const declared = Object.entries(queueArguments).map(([key, value]) => [key.replace(/^x-/, ''), value]);
  const written: DataMap = { ...policy, ...Object.fromEntries(declared) };
  const quorum = type === 'quorum' ? buildFifoConfigWithLimit(record) : null;
  return Object.fromEntries(
    Object.entries(written).map(([key, value]) => {
      if (quorum !== null && key === 'overflow') return [key, quorum.overflow];
      if (quorum !== null && key === 'delivery-limit') return [key, quorum.deliveryLimit ?? UNLIMITED];
      return [key, readNumberSetting(record, key) ?? readTextSetting(record, key) ?? value];
    }),
  );
}

/** The model's functions for settings read no other fields. */
function toRecord(queueArguments: DataMap, policy: DataMap, name = ''): QueueRecord {
  return { name, arguments: queueArguments, policy: { definition: policy } } as QueueRecord;
}

interface QueueIdentity {
  readonly vhost: string;
  readonly name: string;
  readonly type: QueueTypeName;
}

/** Returns a function that says how the broker would configure a queue that the scenario or its clients declare. */
export function createQueueInspector({
  topology,
  workloads,
  rabbitmq,
}: Scenario): (
  queue: QueueIdentity,
) => QueueSettings & { readonly isLazy: boolean; readonly retention: StreamRetention } {
  const ofClients = workloads.flatMap(listClientSpecs).flatMap((spec) =>
    listOwnObjects(spec).queues.map(({ queue, arguments: table }) => ({
      vhost: spec.vhost ?? DEFAULT_VHOST,
      name: queue,
      arguments: table,
    })),
  );
  // The scenario's own declaration comes first in a run, so it replaces that of a client here.
  const tables = new Map(
    [...ofClients, ...topology.queues].map((queue) => [
      toResourceName(queue.vhost, queue.name),
      queue.arguments,
    ]),
  );
  const ofOperator = (topology.operatorPolicies ?? []).map((policy) => ({ ...policy, operator: true }));
  const findPolicy = createPolicyFinder(
    [...topology.policies, ...ofOperator],
    getVersion(rabbitmq).defaults.queueOptions,
  );
  return ({ vhost, name: ownName, type }) => {
    const name = toResourceName(vhost, ownName);
    const record = toRecord(tables.get(name) ?? {}, findPolicy({ name, type })?.definition ?? {}, name);
    const settings = type === 'quorum' ? buildFifoConfigWithLimit(record) : readQueueSettings(record);
    return {
      ...settings,
      isLazy: readTextSetting(record, 'queue-mode') === 'lazy',
      retention: readRetention(record),
    };
  };
}
