/**
 * Topic permissions (`rabbit_access_control:check_topic_access`): patterns for the routing keys that a user may publish
 * and bind with on a topic exchange. An exchange without such permissions allows every key. In a pattern, `{username}`
 * and `{vhost}` are replaced by the values of the connection, and so is `{client_id}` in MQTT (MQ-25).
 */
import { compilePattern, type Pattern } from '../amqp/pattern.ts';
import { toPlainName, toResourceName, getVhost } from '../../../world/records/resource-name.ts';
import type { ChannelMethodFromClient } from '../amqp/methods.ts';
import { listRecords, defineTable, type Database, type Transaction } from '../../metadata/database.ts';
import type { ErlangProcess } from '../../../world/erlang/erlang-process.ts';
import type { PermissionSpec } from './access.ts';
import { accessRefused, type ChannelError } from '../errors.ts';
import { rabbitExchange } from '../routing/exchange.ts';
import type { NodeContext } from '../node-context.ts';
import { deleteWhere } from '../rows.ts';
import type { TableWrite } from '../../metadata/table-store.ts';

/** The routing keys that a user may use on a topic exchange, as patterns. */
export interface TopicPermissionSpec extends Omit<PermissionSpec, 'configure'> {
  readonly exchange: string;
}

const rabbitTopicPermission = defineTable<TopicPermissionSpec>('rabbit_topic_permission', 'disc');

/** A separator for keys that no name contains. */
const BETWEEN = '\u0001';
/** The pattern that replaces an empty one. It matches only the empty routing key. */
const EMPTY_KEY = '^$';

export function listTopicPermissions(database: Database, vhost: string): readonly TopicPermissionSpec[] {
  return listRecords(database, rabbitTopicPermission).filter((permission) => permission.vhost === vhost);
}

export function toTopicPermissionRow(permission: TopicPermissionSpec): TableWrite {
  return { table: rabbitTopicPermission, key: toPermissionKey(permission), value: permission };
}

/** Clears a user's topic permissions for an exchange, or for all exchanges if `exchange` is null. */
export function clearTopicPermissions(
  context: NodeContext,
  caller: ErlangProcess,
  vhost: string,
  user: string,
  exchange: string | null,
  done: () => void,
): void {
  context.database.transaction(
    caller,
    { locks: [rabbitTopicPermission.name] },
    (transaction) =>
      deleteWhere(
        transaction,
        rabbitTopicPermission,
        (each) =>
          each.vhost === vhost && each.user === user && (exchange === null || each.exchange === exchange),
      ),
    done,
  );
}

/** Deletes the topic permissions of a virtual host or a user, together with it. */
export function deleteTopicPermissions(transaction: Transaction, of: 'vhost' | 'user', name: string): void {
  deleteWhere(transaction, rabbitTopicPermission, (permission) => permission[of] === name);
}

function toPermissionKey({ vhost, user, exchange }: TopicPermissionSpec): string {
  return toResourceName(vhost, `${user}${BETWEEN}${exchange}`);
}

export class TopicAccess {
  /** The patterns by the broker's full name of the exchange. */
  private readonly patterns = new Map<string, { readonly write: Pattern; readonly read: Pattern }>();

  /** `permissions` are those of this user in one virtual host. */
  constructor(
    private readonly database: Database,
    private readonly user: string,
    permissions: readonly TopicPermissionSpec[],
    expand: (pattern: string) => string,
  ) {
    for (const { vhost, exchange, write, read } of permissions) {
      const pattern = (text: string): Pattern => compilePattern(text === '' ? EMPTY_KEY : expand(text));
      this.patterns.set(toResourceName(vhost, exchange), { write: pattern(write), read: pattern(read) });
    }
  }

  /** The error if the user may not publish (`write`) or bind (`read`) with this key, or null. `exchange`: full name. */
  findRefusal(right: 'write' | 'read', exchange: string, routingKey: string): ChannelError | null {
    const pattern = this.patterns.get(exchange)?.[right];
    if (pattern === undefined || this.database.read(rabbitExchange, exchange)?.type !== 'topic') return null;
    if (pattern.matches(routingKey)) return null;
    const topic = `topic '${toPlainName(exchange)}' in vhost '${getVhost(exchange)}'`;
    return accessRefused(
      `access to topic '${routingKey}' in exchange ${topic} refused for user '${this.user}'`,
    );
  }

  /** The error if the user may not create or remove this binding. Null for all other methods. */
  refusalOfMethod(method: ChannelMethodFromClient): ChannelError | null {
    switch (method.type) {
      case 'queue.bind':
      case 'queue.unbind':
        return this.findRefusal('read', method.exchange, method.routingKey);
      case 'exchange.bind':
      case 'exchange.unbind':
        return this.findRefusal('read', method.source, method.routingKey);
      default:
        return null;
    }
  }
}

/** The user's topic permissions in a virtual host, or null if there are none. */
export function findTopicAccess(
  { database, config }: NodeContext,
  user: string,
  vhost: string,
  clientId?: string,
): TopicAccess | null {
  const own = listTopicPermissions(database, vhost).filter((permission) => permission.user === user);
  const values: Readonly<Record<string, string | undefined>> = { username: user, vhost, client_id: clientId };
  const expand = (pattern: string): string =>
    pattern.replaceAll(/\{(username|vhost|client_id)\}/g, (variable, name: string) => {
      const value = values[name];
      if (value === undefined) return variable;
      return config.escapesTopicVariables ? value.replaceAll(/[\\^$.|?*+()[\]{}]/g, String.raw`\$&`) : value;
    });
  return own.length === 0 ? null : new TopicAccess(database, user, own, expand);
}
