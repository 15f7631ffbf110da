/** Replaces names in the settings, definitions and clients of a cluster, and leaves out what could identify it. */
import { type Data, type DataMap, isDataMap, toList, toMap } from '../../../scenario/text/document.ts';
import { UsageError } from '../../../inputs/usage-error.ts';
import type { NewNames } from './rename.ts';
import type { ConfSetting } from '../../readers/cluster/conf-file.ts';
import { readTextField, readVhost } from '../../readers/cluster/definitions.ts';

/** Settings that say how a cluster behaves, and nothing about its owner. */
const behavioural =
  /^(?:net_ticktime|cluster_partition_handling|vm_memory|disk_free|quorum|raft|mirroring|queue_|heartbeat|consumer_timeout)/;

export function renameSettings(settings: readonly ConfSetting[], names: NewNames): readonly ConfSetting[] {
  return settings
    .filter(({ key }) => behavioural.test(key))
    .map((setting) => ({
      ...setting,
      value: setting.value.includes('@') ? names.node(setting.value) : setting.value,
    }));
}

/** Arguments and policies with these keys name exchanges, queues or other clusters. */
const naming = /exchange|routing-key|federation|upstream/;

function stripNames(value: Data | undefined, names: NewNames): DataMap {
  return Object.fromEntries(
    Object.entries(toMap(value ?? null))
      .filter(([key]) => !naming.test(key))
      .map(([key, each]) => [
        key,
        key === 'ha-params' && Array.isArray(each)
          ? toList(each).flatMap((node) => (typeof node === 'string' ? [names.node(node)] : []))
          : each,
      ]),
  );
}

/** The queues that the logs name, with their policies. Users, exchanges and bindings are left out. */
export function renameDefinitions(json: string, names: NewNames): string {
  const whole = toMap(JSON.parse(json) as Data);
  const queues = toList(whole['queues']).map(toMap);
  const known = queues.flatMap((queue) => {
    const name = names.queue(readVhost(queue), readTextField(queue, 'name'));
    return name === null ? [] : [{ queue, name, vhost: names.vhost(readVhost(queue)) }];
  });
  return JSON.stringify({
    rabbit_version: whole['rabbit_version'],
    vhosts: [...new Set(['/', ...known.map(({ vhost }) => vhost)])].map((name) => ({ name })),
    queues: known.map(({ queue, name, vhost }) => ({
      name,
      vhost,
      durable: queue['durable'],
      auto_delete: queue['auto_delete'],
      arguments: stripNames(queue['arguments'], names),
    })),
    policies: toList(whole['policies'])
      .map(toMap)
      .flatMap((policy, nth) => {
        const its = known.filter(
          ({ queue }) =>
            readVhost(queue) === readVhost(policy) &&
            isMatch(readTextField(policy, 'pattern'), readTextField(queue, 'name')),
        );
        if (its.length === 0 || readTextField(policy, 'apply-to') === 'exchanges') return [];
        return [
          {
            name: `policy${nth + 1}`,
            vhost: its[0]!.vhost,
            pattern: `^(${its.map(({ name }) => name).join('|')})$`,
            'apply-to': policy['apply-to'],
            priority: policy['priority'],
            definition: stripNames(policy['definition'], names),
          },
        ];
      }),
  });
}

function isMatch(pattern: string, name: string): boolean {
  try {
    return new RegExp(pattern).test(name);
  } catch {
    return false;
  }
}

const ofPublishers = ['rate', 'messages', 'confirms', 'persistent', 'mandatory', 'start'];
const ofConsumers = ['prefetch', 'ack', 'processing_time', 'start'];

/** Clients with their rates, on the renamed queues and nodes. Throws UsageError for clients of exchanges. */
export function renameClients(clients: readonly DataMap[], names: NewNames): readonly DataMap[] {
  const kept = (part: DataMap, fields: readonly string[]): DataMap =>
    Object.fromEntries(fields.flatMap((field) => (field in part ? [[field, part[field]!]] : [])));
  return clients.map((client, nth) => {
    const { publish, consume } = client;
    const part = toMap(publish ?? consume ?? null);
    const isPublisher = isDataMap(publish);
    const queue = names.queue(readVhost(part), readTextField(part, isPublisher ? 'routing_key' : 'queue'));
    if (queue === null || readTextField(part, 'exchange') !== '')
      throw new UsageError(
        `--rename cannot rename client ${nth + 1}: it uses no queue that the logs name`,
        'leave out --clients, or give clients of queues only',
      );
    const via = part['via'];
    const nodes = [via].flat().filter((node) => typeof node === 'string');
    return {
      name: `client${nth + 1}`,
      [isPublisher ? 'publish' : 'consume']: {
        ...(isPublisher ? { exchange: '', routing_key: queue } : { queue }),
        ...(nodes.length > 0 && { via: nodes.map(names.node) }),
        ...kept(part, isPublisher ? ofPublishers : ofConsumers),
      },
    };
  });
}
