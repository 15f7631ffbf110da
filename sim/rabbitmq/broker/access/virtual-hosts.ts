/**
 * Virtual hosts in the metadata (`rabbit_vhost`), with the permissions of users and the limits that belong to them. The
 * default virtual host exists without a record, and so do its permissions from the beginning of the experiment. Changes
 * of an operator have records, and the default virtual host gets one when it is deleted.
 *
 * Not modelled: descriptions, tags, and the supervisors of virtual hosts, which cannot fail here.
 */
import type { ChannelError } from '../errors.ts';
import { DEFAULT_VHOST, toResourceName, getVhost } from '../../../world/records/resource-name.ts';
import { defineTable, type Database, type Transaction } from '../../metadata/database.ts';
import type { ErlangProcess } from '../../../world/erlang/erlang-process.ts';
import { inTurn } from '../../../kernel/callbacks.ts';
import { perform, wait, type Task } from '../../../kernel/task.ts';
import { toAccess, type Access, type PermissionSpec } from './access.ts';
import {
  rabbitRoute,
  rabbitSemiDurableRoute,
  deleteExchange,
  deleteQueueRecords,
} from '../routing/binding.ts';
import { closeConnections } from './connection-tracking.ts';
import {
  listPredeclared,
  rabbitDurableExchange,
  rabbitExchange,
  writeExchange,
} from '../routing/exchange.ts';
import type { NodeContext } from '../node-context.ts';
import { deleteVhostPolicies } from '../policies/policies.ts';
import { deleteQueues } from '../queue-facts.ts';
import { rabbitDurableQueue, rabbitQueue } from '../queue-record.ts';
import { deleteTopicPermissions } from './topic-access.ts';
import { deleteWhere } from '../rows.ts';
import type { TableWrite } from '../../metadata/table-store.ts';

/** Limits of a virtual host or a user. A negative number means no limit. */
export interface AccessLimits {
  readonly 'max-connections'?: number;
  readonly 'max-queues'?: number;
  readonly 'max-channels'?: number;
}

/** All virtual hosts except the default one. The default one gets a row when it is deleted. */
const rabbitVhost = defineTable<{ readonly name: string; readonly isGone?: true }>('rabbit_vhost', 'disc');
/** Permissions by virtual host and user. Null means that the permission was cleared. */
const rabbitUserPermission = defineTable<PermissionSpec | null>('rabbit_user_permission', 'disc');
const limitTables = {
  vhost: defineTable<AccessLimits>('rabbit_vhost_limits', 'disc'),
  user: defineTable<AccessLimits>('rabbit_user_limits', 'disc'),
};
const defaultQueueTypes = defineTable<string>('rabbit_vhost_default_queue_types', 'disc');

const EXCHANGE_LOCKS = [rabbitExchange.name, rabbitDurableExchange.name];
/** The locks for a change of a virtual host and everything in it. */
const VHOST_LOCKS = [rabbitVhost.name, rabbitQueue.name, rabbitRoute.name, ...EXCHANGE_LOCKS];

export function vhostExists(database: Database, vhost: string): boolean {
  const row = database.read(rabbitVhost, vhost);
  return row === undefined ? vhost === DEFAULT_VHOST : row.isGone !== true;
}

export function listVhosts(database: Database): string[] {
  const others = [...database.entries(rabbitVhost)]
    .map(([name]) => name)
    .filter((name) => name !== DEFAULT_VHOST);
  return [...(vhostExists(database, DEFAULT_VHOST) ? [DEFAULT_VHOST] : []), ...others];
}

/** Creates a virtual host with its predeclared exchanges. An existing virtual host stays unchanged. */
export function addVhost(context: NodeContext, caller: ErlangProcess, vhost: string, done: () => void): void {
  context.database.transaction(
    caller,
    { locks: [rabbitVhost.name, ...EXCHANGE_LOCKS] },
    (transaction) => {
      const row = transaction.read(rabbitVhost, vhost);
      if (row === undefined ? vhost === DEFAULT_VHOST : row.isGone !== true) return;
      transaction.write(rabbitVhost, vhost, { name: vhost });
      for (const exchange of listPredeclared(vhost)) writeExchange(transaction, exchange);
    },
    done,
  );
}

/**
 * Deletes a virtual host with everything in it. Permissions are deleted first, so that no new client can connect, then
 * the queues one by one, then the rest. The connections are closed last. `done` gets true if the virtual host existed.
 */
export function deleteVhost(
  context: NodeContext,
  caller: ErlangProcess,
  vhost: string,
  done: (found: boolean) => void,
): void {
  if (vhostExists(context.database, vhost)) perform(runDeletion(context, caller, vhost), () => done(true));
  else done(false);
}

function* runDeletion(context: NodeContext, caller: ErlangProcess, vhost: string): Task {
  const { database } = context;
  const deletePermissions = (transaction: Transaction): void =>
    deleteWhere(transaction, rabbitUserPermission, (_permission, key) => getVhost(key) === vhost);
  const permissionLocks = [rabbitVhost.name, rabbitUserPermission.name];
  yield* wait((deleted) =>
    database.transaction(caller, { locks: permissionLocks }, deletePermissions, deleted),
  );
  yield* wait((deleted) => deleteQueues(context, caller, listQueues(database, vhost), deleted));
  yield* wait((forgotten) =>
    database.transaction(
      caller,
      { locks: VHOST_LOCKS },
      (transaction) => forget(transaction, vhost),
      forgotten,
    ),
  );
  const reason = `vhost '${vhost}' is deleted`;
  yield* wait((closed) => closeConnections(context, caller, 'vhost', vhost, reason, closed));
}

/** Removes all virtual hosts from the tables and closes their connections. The queues are not notified (U-29). */
export function loseVhosts(context: NodeContext, caller: ErlangProcess, done: () => void): void {
  const vhosts = listVhosts(context.database);
  context.database.transaction(
    caller,
    { locks: VHOST_LOCKS },
    (transaction) => {
      for (const vhost of vhosts) {
        deleteWhere(transaction, rabbitUserPermission, (_permission, key) => getVhost(key) === vhost);
        forget(transaction, vhost);
      }
    },
    () =>
      inTurn(
        vhosts,
        (vhost, next) => closeConnections(context, caller, 'vhost', vhost, `vhost '${vhost}' is down`, next),
        done,
      ),
  );
}

function listQueues(database: Database, vhost: string): string[] {
  return [...database.entries(rabbitQueue)].map(([name]) => name).filter((name) => getVhost(name) === vhost);
}

/** Deletes the rest of a virtual host, also queues whose node is down: they will return to no virtual host. */
function forget(transaction: Transaction, vhost: string): void {
  const inVhost = (name: string): boolean => getVhost(name) === vhost;
  for (const name of transaction.keys(rabbitExchange).filter(inVhost)) deleteExchange(transaction, name);
  for (const name of transaction.keys(rabbitDurableQueue).filter(inVhost))
    deleteQueueRecords(transaction, name);
  for (const routes of [rabbitRoute, rabbitSemiDurableRoute])
    deleteWhere(transaction, routes, ({ source }) => inVhost(source));
  deleteVhostPolicies(transaction, vhost);
  deleteTopicPermissions(transaction, 'vhost', vhost);
  transaction.delete(limitTables.vhost, vhost);
  transaction.delete(defaultQueueTypes, vhost);
  if (vhost === DEFAULT_VHOST) transaction.write(rabbitVhost, vhost, { name: vhost, isGone: true });
  else transaction.delete(rabbitVhost, vhost);
}

/** The type of queues that are declared in the virtual host without a type, or undefined if no default is set. */
export function getDefaultQueueType(database: Database, vhost: string): string | undefined {
  return database.read(defaultQueueTypes, vhost);
}

export function toDefaultQueueTypeRow(vhost: string, type: string): TableWrite {
  return { table: defaultQueueTypes, key: vhost, value: type };
}

// --- permissions ----------------------------------------------------------------------------------------------

/** The permission of a user in a virtual host. Null: cleared. */
export function toPermissionRow(vhost: string, user: string, permission: PermissionSpec | null): TableWrite {
  return { table: rabbitUserPermission, key: toResourceName(vhost, user), value: permission };
}

export function clearUserPermissions(
  transaction: Transaction,
  user: string,
  vhosts: readonly string[],
): void {
  for (const vhost of vhosts) transaction.write(rabbitUserPermission, toResourceName(vhost, user), null);
}

export class AccessControl {
  /** Permissions in the default virtual host from the beginning of the experiment. */
  private readonly byUser = new Map<string, PermissionSpec>();

  /** `guest` may do everything in the default virtual host unless `permissions` contains an entry for `guest`. */
  constructor(
    private readonly database: Database,
    permissions: readonly PermissionSpec[],
  ) {
    const everything = { vhost: DEFAULT_VHOST, configure: '.*', write: '.*', read: '.*' };
    for (const permission of [{ user: 'guest', ...everything }, ...permissions])
      if (permission.vhost === DEFAULT_VHOST) this.byUser.set(permission.user, permission);
  }

  /** A user's permissions in a virtual host. Null: everything is allowed. Undefined: the user may not open it. */
  of(user: string, vhost: string): Access | null | undefined {
    const set = this.database.read(rabbitUserPermission, toResourceName(vhost, user));
    const permission = set === undefined ? this.fromBefore(vhost).get(user) : set;
    return permission === undefined || permission === null ? undefined : toAccess(permission);
  }

  /** Permissions from the beginning, in the original default virtual host only. They end with its deletion. */
  private fromBefore(vhost: string): ReadonlyMap<string, PermissionSpec> {
    const isFirst = vhost === DEFAULT_VHOST && this.database.read(rabbitVhost, vhost) === undefined;
    return isFirst ? this.byUser : new Map();
  }

  /** A connecting user's permissions, or the refusal. An undefined user sets an experiment up and may do everything. */
  enter(user: string | undefined, vhost: string): Access | ChannelError | null {
    const access = user === undefined ? null : this.of(user, vhost);
    return access === undefined
      ? { code: 530, text: `access to vhost '${vhost}' refused for user '${user}'` }
      : access;
  }

  list(vhost: string): readonly PermissionSpec[] {
    const found = new Map(this.fromBefore(vhost));
    for (const [key, permission] of this.database.entries(rabbitUserPermission)) {
      if (getVhost(key) !== vhost) continue;
      if (permission === null) found.delete(key);
      else found.set(permission.user, permission);
    }
    return [...found.values()];
  }
}

// --- limits ---------------------------------------------------------------------------------------------------

/** The limits of a virtual host or a user. `subject` is its name. */
export function getLimits(database: Database, kind: 'vhost' | 'user', subject: string): AccessLimits {
  return database.read(limitTables[kind], subject) ?? {};
}

export function listLimits(database: Database, kind: 'vhost' | 'user'): [string, AccessLimits][] {
  return [...database.entries(limitTables[kind])];
}

export function toLimitsRow(kind: 'vhost' | 'user', subject: string, limits: AccessLimits): TableWrite {
  return { table: limitTables[kind], key: subject, value: limits };
}
