/** Lists and changes virtual hosts, users, permissions and limits in the metadata of a node. */
import type { RecordNumber } from '../../kernel/record-values.ts';
import type { PermissionSpec } from '../broker/access/access.ts';
import { rabbitRoute, type BindingRecord } from '../broker/routing/binding.ts';
import { rabbitExchange, type ExchangeRecord } from '../broker/routing/exchange.ts';
import { listPolicies, type PolicyRecord } from '../broker/policies/policies.ts';
import { rabbitQueue } from '../broker/queue-record.ts';
import {
  clearTopicPermissions,
  listTopicPermissions,
  toTopicPermissionRow,
  type TopicPermissionSpec,
} from '../broker/access/topic-access.ts';
import { writeRow } from '../broker/rows.ts';
import { deleteUser, toUserRow, type UserRecord, type UserSpec } from '../broker/access/users.ts';
import {
  addVhost,
  deleteVhost,
  listLimits,
  listVhosts,
  toDefaultQueueTypeRow,
  toLimitsRow,
  toPermissionRow,
  type AccessLimits,
} from '../broker/access/virtual-hosts.ts';
import { toPlainName, toResourceName, getVhost } from '../../world/records/resource-name.ts';
import { ApplicationCommands } from './application-commands.ts';
import type { Answered, Done } from './node-commands.ts';
import { listRecords } from '../metadata/database.ts';

export class RabbitVirtualHosts extends ApplicationCommands {
  add(vhost: string, done: Done): void {
    this.change(done, (context, steps, over) => addVhost(context, steps, vhost, over));
  }

  delete(vhost: string, done: Done): void {
    this.change(
      done,
      (context, steps, over) => {
        const remove = (): void => deleteVhost(context, steps, vhost, over);
        // The shovels and upstreams of the virtual host are removed first. Otherwise they would declare its
        // queues again.
        const { links } = this.node.application ?? {};
        if (links === undefined) remove();
        else links.clearAllIn(steps, vhost, remove);
      },
      { vhost },
    );
  }

  setDefaultQueueType(vhost: string, type: string, done: Done): void {
    this.write(done, toDefaultQueueTypeRow(vhost, type), { vhost });
  }

  list(done: Answered<readonly string[]>): void {
    this.read(done, ({ database }) => listVhosts(database));
  }

  /** Sets the permissions of a user. Null removes them, even if the user does not exist. */
  setPermission(vhost: string, name: string, permission: PermissionSpec | null, done: Done): void {
    const user = permission === null ? null : name;
    this.write(done, toPermissionRow(vhost, name, permission), { vhost, user });
  }

  listPermissions(vhost: string, done: Answered<readonly PermissionSpec[]>): void {
    this.read(done, () => this.broker.accessControl.list(vhost), { vhost });
  }

  setTopicPermission(permission: TopicPermissionSpec, done: Done): void {
    this.write(done, toTopicPermissionRow(permission), permission);
  }

  /** Removes the topic permissions for one exchange. Null: for all exchanges. */
  clearTopicPermissions(vhost: string, user: string, exchange: string | null, done: Done): void {
    this.change(
      done,
      (context, steps, over) => clearTopicPermissions(context, steps, vhost, user, exchange, over),
      { vhost },
    );
  }

  listTopicPermissions(vhost: string, done: Answered<readonly TopicPermissionSpec[]>): void {
    this.read(done, ({ database }) => listTopicPermissions(database, vhost), { vhost });
  }

  setLimits(kind: 'vhost' | 'user', subject: string, limits: AccessLimits, done: Done): void {
    this.write(done, toLimitsRow(kind, subject, limits), { [kind]: subject });
  }

  listLimits(kind: 'vhost' | 'user', done: Answered<readonly (readonly [string, AccessLimits])[]>): void {
    this.read(done, ({ database }) => listLimits(database, kind));
  }

  // For a virtual host that does not exist, RabbitMQ returns empty lists of exchanges, bindings and queues.
  // All other lists return an error.
  listExchanges(vhost: string, done: Answered<readonly ExchangeRecord[]>): void {
    this.read(done, ({ database }) =>
      listRecords(database, rabbitExchange).filter(({ name }) => getVhost(name) === vhost),
    );
  }

  /** Lists all bindings, including those of the default exchange. */
  listBindings(vhost: string, done: Answered<readonly BindingRecord[]>): void {
    this.read(done, ({ database }) => {
      const implicit = listRecords(database, rabbitQueue)
        .filter(({ name }) => getVhost(name) === vhost)
        .map(({ name }): BindingRecord => {
          const routingKey = toPlainName(name);
          const source = toResourceName(vhost, '');
          return { source, destinationKind: 'queue', destination: name, routingKey, arguments: {} };
        });
      const made = listRecords(database, rabbitRoute).filter(({ source }) => getVhost(source) === vhost);
      return [...implicit, ...made];
    });
  }

  listPolicies(vhost: string, done: Answered<readonly PolicyRecord[]>, operator = false): void {
    this.read(
      done,
      ({ database }) => listPolicies(database, operator).filter((policy) => policy.vhost === vhost),
      { vhost },
    );
  }
}

export class RabbitUsers extends ApplicationCommands {
  add(name: string, done: Done, password?: string): void {
    this.run(done, (context, steps, over) => {
      if (this.broker.users.find(name) === undefined)
        writeRow(
          context.database,
          steps,
          toUserRow(this.broker.users.create(name, password, context.vm.why.acts(steps))),
          () => over(),
        );
      else over({ reason: 'user_already_exists', detail: name });
    });
  }

  delete(user: string, done: Done): void {
    this.change(done, (context, steps, over) => deleteUser(context, steps, user, over), { user });
  }

  setTags(name: string, tags: readonly string[], done: Done): void {
    this.update(name, (user) => ({ ...user, tags }), done);
  }

  changePassword(name: string, password: string, done: Done): void {
    this.update(
      name,
      (user, because) => ({ ...user, changedBy: password === user.firstPassword ? undefined : because }),
      done,
    );
  }

  private update(
    name: string,
    edit: (user: UserRecord, because: RecordNumber) => UserRecord,
    done: Done,
  ): void {
    this.change(
      done,
      ({ database, vm }, steps, over) =>
        writeRow(database, steps, toUserRow(edit(this.broker.users.find(name)!, vm.why.acts(steps))), over),
      { user: name },
    );
  }

  list(done: Answered<readonly UserSpec[]>): void {
    this.read(done, () => this.broker.users.list());
  }

  /** The permissions of a user in all virtual hosts. */
  listPermissions(user: string, done: Answered<readonly PermissionSpec[]>): void {
    this.read(
      done,
      ({ database }) => {
        const rows = listVhosts(database).flatMap((vhost) => this.broker.accessControl.list(vhost));
        return rows.filter((permission) => permission.user === user);
      },
      { user },
    );
  }
}
