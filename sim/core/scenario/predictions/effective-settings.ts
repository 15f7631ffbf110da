/** Asks the broker model what a queue's arguments and its policy amount to. */
import { getVersion } from '../../../model/catalog/versions/versions.ts';
import type { DataMap } from '../document.ts';
import type { Scenario } from '../model.ts';
import { listClientSpecs } from '../workload-clients.ts';
import { listOwnObjects } from '../workload-roles.ts';
import { createPolicyFinder } from '../../../model/world/rabbitmq/broker/policies.ts';
import type { QueueRecord } from '../../../model/world/rabbitmq/broker/queue-record.ts';
import {
  type QueueSettings,
  readQueueSettings,
  readNumberSetting,
  readTextSetting,
} from '../../../model/world/rabbitmq/broker/queue-settings.ts';
import { buildFifoConfigWithLimit } from '../../../model/world/rabbitmq/queues/quorum/fifo-config.ts';
import { type QueueTypeName, queueTypes } from '../../../model/world/records/queue-types.ts';
import { DEFAULT_VHOST, toResourceName } from '../../../model/world/records/resource-name.ts';

const UNLIMITED = -1;

/** `defaults` are those of the virtual host and of the node. They apply only to queues that can be replicated. */
export function resolveQueueType(
  { written, isLasting }: { readonly written: readonly unknown[]; readonly isLasting: boolean },
  defaults: readonly unknown[],
): QueueTypeName {
  const isType = (type: unknown): type is QueueTypeName =>
    typeof type === 'string' && Object.hasOwn(queueTypes, type);
  return [...written, ...(isLasting ? defaults : [])].find(isType) ?? 'classic';
}

/** Returns only the keys that one of them sets, spelt as in a policy. */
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
}: Scenario): (queue: QueueIdentity) => QueueSettings & { readonly isLazy: boolean } {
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
    return { ...settings, isLazy: readTextSetting(record, 'queue-mode') === 'lazy' };
  };
}
