/** Reads every definition in the metadata of a node, without changing the run. */
import { hashText } from '../../kernel/digest.ts';
import type { DefinitionKind, HeldDefinition, NodeHoldings } from '../../world/records/inventory.ts';
import { toQueueKey } from '../../world/records/queue-key.ts';
import { getVhost, toDisplayName, toPlainName, toResourceName } from '../../world/records/resource-name.ts';
import { listTopicPermissions } from '../broker/access/topic-access.ts';
import { getDefaultQueueType, getLimits, listVhosts } from '../broker/access/virtual-hosts.ts';
import { listPolicies } from '../broker/policies/policies.ts';
import type { QueueRecord } from '../broker/queue-record.ts';
import { rabbitDurableRoute, rabbitRoute } from '../broker/routing/binding.ts';
import { rabbitDurableExchange, rabbitExchange } from '../broker/routing/exchange.ts';
import { listRecords } from '../metadata/database.ts';
import { getStreamIdentity } from '../queues/stream/stream-identity.ts';
import type { ApplicationMaster } from './application.ts';
import { parametersTable } from './links/parameters.ts';
import { listKnownQueues } from './queue-info.ts';

/** The broker makes these by itself. */
const OF_BROKER = /^(?:$|amq\.|federation: )/;

/** Of an application that has ended, only what is durable counts. An exclusive queue belongs to its connection. */
export function readHoldings(
  { context, broker }: ApplicationMaster,
  cluster: string,
  hasEnded: boolean,
): NodeHoldings {
  const { database } = context;
  const definitions: HeldDefinition[] = [];
  const add = (kind: DefinitionKind, resource: string, ...content: unknown[]): void => {
    const name = toQueueKey(cluster, resource);
    definitions.push({ kind, name, id: hashText(JSON.stringify([kind, name, content])) });
  };
  for (const vhost of listVhosts(database)) {
    add('vhost', vhost, getLimits(database, 'vhost', vhost), getDefaultQueueType(database, vhost));
    for (const { user, configure, write, read } of broker.accessControl.list(vhost))
      add('permission', toResourceName(vhost, user), configure, write, read);
    for (const { user, exchange, write, read } of listTopicPermissions(database, vhost))
      add('permission', toResourceName(vhost, `${user} on ${exchange}`), write, read);
  }
  for (const { name, tags } of broker.users.list())
    add('user', name, tags, getLimits(database, 'user', name));
  for (const isOfOperator of [false, true])
    for (const { vhost, name, pattern, definition, priority, applyTo } of listPolicies(
      database,
      isOfOperator,
    ))
      add('policy', toResourceName(vhost, name), isOfOperator, pattern, definition, priority, applyTo);
  for (const { vhost, component, name, value } of listRecords(database, parametersTable))
    add('parameter', toResourceName(vhost, name), component, value);

  const isOfUser = ({ name }: { readonly name: string }): boolean => !OF_BROKER.test(toPlainName(name));
  const exchanges = listRecords(database, hasEnded ? rabbitDurableExchange : rabbitExchange).filter(isOfUser);
  const queues = listKnownQueues(context)
    .map(({ record }) => record)
    .filter((queue) => isOfUser(queue) && queue.exclusiveOwner === null && (queue.durable || !hasEnded));
  for (const [kind, rows] of [
    ['exchange', exchanges],
    ['queue', queues],
  ] as const)
    for (const { name, type, durable, arguments: table } of rows)
      add(kind, name, type, durable, { ...table, 'x-queue-type': undefined });
  const ends = new Set([...exchanges, ...queues].map(({ name }) => name));
  for (const table of hasEnded ? [rabbitDurableRoute] : [rabbitDurableRoute, rabbitRoute])
    for (const { source, destination, destinationKind, routingKey, arguments: own } of listRecords(
      database,
      table,
    ))
      if (
        ends.has(destination) ||
        (destinationKind === 'exchange' && toPlainName(destination).startsWith('amq.'))
      )
        add('binding', formatBindingName(toDisplayName(source), toPlainName(destination)), routingKey, own);
  return {
    definitions,
    queues: queues.map((record) => ({
      key: toQueueKey(cluster, record.name),
      vhost: getVhost(record.name),
      name: toPlainName(record.name),
      group: record.type === 'stream' ? getStreamIdentity(record).nodes : (record.quorum?.nodes ?? []),
      mirrorsWanted: hasEnded ? 0 : countWantedMirrors(record, database.members()),
    })),
  };
}

export function formatBindingName(source: string, destination: string): string {
  return `${source} -> ${destination}`;
}

function countWantedMirrors({ type, policy }: QueueRecord, members: readonly string[]): number {
  const { 'ha-mode': mode, 'ha-params': params } = policy?.definition ?? {};
  if (type !== 'classic' || mode === undefined) return 0;
  const allowed = Array.isArray(params)
    ? members.filter((node) => params.includes(node) || params.includes(`rabbit@${node}`))
    : members;
  return Math.max(0, Math.min(allowed.length, mode === 'exactly' ? Number(params) : Infinity) - 1);
}
