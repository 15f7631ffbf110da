/**
 * Users in the metadata (`rabbit_auth_backend_internal`). Users from the beginning of the experiment have no record. A
 * user gets a record when an operator changes it. Passwords are not modelled: clients always know the right password,
 * also after a change.
 */
import { defineTable, type Database } from '../../metadata/database.ts';
import type { ErlangProcess } from '../../../world/erlang/erlang-process.ts';
import { closeConnections } from './connection-tracking.ts';
import type { NodeContext } from '../node-context.ts';
import { deleteTopicPermissions } from './topic-access.ts';
import { clearUserPermissions, listVhosts } from './virtual-hosts.ts';
import type { TableWrite } from '../../metadata/table-store.ts';

export interface UserSpec {
  readonly name: string;
  readonly tags: readonly string[];
}

/** Changed users by name. Null means that the user was deleted. */
const rabbitUser = defineTable<UserSpec | null>('rabbit_user', 'disc');

const GUEST: UserSpec = { name: 'guest', tags: ['administrator'] };

export class Users {
  /** The users from the beginning of the experiment, by name. */
  private readonly atFirst: ReadonlyMap<string, UserSpec>;

  constructor(
    private readonly database: Database,
    atFirst: readonly UserSpec[],
  ) {
    this.atFirst = new Map([GUEST, ...atFirst].map((user) => [user.name, user]));
  }

  find(name: string): UserSpec | undefined {
    const record = this.database.read(rabbitUser, name);
    return record === undefined ? this.atFirst.get(name) : (record ?? undefined);
  }

  list(): readonly UserSpec[] {
    const names = [...this.atFirst.keys(), ...[...this.database.entries(rabbitUser)].map(([name]) => name)];
    return [...new Set(names)].flatMap((name) => this.find(name) ?? []);
  }
}

export function toUserRow(user: UserSpec): TableWrite {
  return { table: rabbitUser, key: user.name, value: user };
}

/** Deletes a user with all permissions. The user's clients are notified, and their connections are closed. */
export function deleteUser(
  context: NodeContext,
  caller: ErlangProcess,
  name: string,
  done: () => void,
): void {
  const { database } = context;
  const vhosts = listVhosts(database);
  database.transaction(
    caller,
    { locks: [rabbitUser.name] },
    (transaction) => {
      transaction.write(rabbitUser, name, null);
      clearUserPermissions(transaction, name, vhosts);
      deleteTopicPermissions(transaction, 'user', name);
    },
    () => closeConnections(context, caller, 'user', name, `user '${name}' is deleted`, done),
  );
}
