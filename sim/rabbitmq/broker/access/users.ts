/**
 * Users in the metadata (`rabbit_auth_backend_internal`). Users from the beginning of the experiment have no record. A
 * user gets a record when an operator changes it. Clients keep the first password of their user, so they cannot log in
 * while it has another (BRK-98).
 */
import { defineTable, type Database } from '../../metadata/database.ts';
import type { ErlangProcess } from '../../../world/erlang/erlang-process.ts';
import { closeConnections } from './connection-tracking.ts';
import type { NodeContext } from '../node-context.ts';
import { deleteTopicPermissions } from './topic-access.ts';
import { clearUserPermissions, listVhosts } from './virtual-hosts.ts';
import type { TableWrite } from '../../metadata/table-store.ts';
import type { RecordNumber } from '../../../kernel/record-values.ts';
import type { Vm } from '../../../world/erlang/vm.ts';
import { rulesByName } from '../../../catalog/rules/registry.ts';

const { BRK_98 } = rulesByName;

export interface UserSpec {
  readonly name: string;
  readonly tags: readonly string[];
}

export interface UserRecord extends UserSpec {
  /** The password that the user's clients have. Absent: the scenario does not name it. */
  readonly firstPassword?: string | undefined;
  /** Present while the user has another password: the record of the step that has set it. */
  readonly changedBy?: RecordNumber | undefined;
}

/** Changed users by name. Null means that the user was deleted. */
const rabbitUser = defineTable<UserRecord | null>('rabbit_user', 'disc');

const GUEST: UserRecord = { name: 'guest', tags: ['administrator'], firstPassword: 'guest' };

export class Users {
  /** The users from the beginning of the experiment, by name. */
  private readonly atFirst: ReadonlyMap<string, UserRecord>;

  constructor(
    private readonly database: Database,
    atFirst: readonly UserRecord[],
  ) {
    const guest = atFirst.findLast(({ name }) => name === GUEST.name) ?? GUEST;
    const users = [
      GUEST,
      ...atFirst,
      { ...guest, firstPassword: guest.firstPassword ?? GUEST.firstPassword },
    ];
    this.atFirst = new Map(users.map((user) => [user.name, user]));
  }

  find(name: string): UserRecord | undefined {
    const record = this.database.read(rabbitUser, name);
    return record === undefined ? this.atFirst.get(name) : (record ?? undefined);
  }

  /** The record of a new user. One who is created again is assumed to get the same password, unless both are known. */
  create(name: string, password: string | undefined, because: RecordNumber): UserRecord {
    const firstPassword = this.atFirst.get(name)?.firstPassword ?? password;
    return {
      name,
      tags: [],
      firstPassword,
      changedBy: (password ?? firstPassword) === firstPassword ? undefined : because,
    };
  }

  /** True if the clients of this user can log in. Connections without a user may do everything. */
  admits(name: string | undefined, vm: Vm): boolean {
    if (name === undefined) return true;
    const user = this.find(name);
    if (user?.changedBy === undefined) return user !== undefined;
    vm.markRule(BRK_98);
    return false;
  }

  list(): readonly UserSpec[] {
    const names = [...this.atFirst.keys(), ...[...this.database.entries(rabbitUser)].map(([name]) => name)];
    return [...new Set(names)]
      .flatMap((name) => this.find(name) ?? [])
      .map(({ name, tags }) => ({ name, tags }));
  }
}

export function toUserRow(user: UserRecord): TableWrite {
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
