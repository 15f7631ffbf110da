/** Users for the generated clients: one whose permissions allow the work, or an added one if there is none. */
import { compilePattern, PatternError } from '../../../rabbitmq/broker/amqp/pattern.ts';
import { type CompiledPermission, compilePermission } from '../../../scenario/predictions/permissions.ts';
import { getOrInsert } from '../../../kernel/get-or-insert.ts';
import { readTextField, readVhost, type DefinitionLists, type DefinitionFields } from './definitions.ts';

const everything = { configure: '.*', write: '.*', read: '.*' };
/** User that may do everything in the default virtual host, unless a permission says otherwise. */
const GUEST = 'guest';
type User = { readonly user?: string };

export class ClientUsers {
  private readonly permissions = new Map<string, CompiledPermission[]>();
  private readonly topicPatterns = new Map<string, string>();
  private readonly limited: ReadonlySet<string>;
  private readonly inventedName: string;
  private readonly inventedIn = new Set<string>();

  constructor({ users, permissions, topicPermissions }: DefinitionLists) {
    const names = new Set(users.map((user) => readTextField(user, 'name')));
    let name = 'rehearsal';
    while (names.has(name)) name += '-client';
    this.inventedName = name;
    // Users with limits are not chosen. Each client has a connection of its own, and the limit may be too low.
    this.limited = new Set(
      users.filter(({ limits }) => limits !== undefined).map((user) => readTextField(user, 'name')),
    );
    const guest = { user: GUEST, vhost: '/', ...everything };
    const isAboutGuest = (row: DefinitionFields): boolean =>
      readTextField(row, 'user') === GUEST && readVhost(row) === '/';
    for (const row of [...(permissions.some(isAboutGuest) ? [] : [guest]), ...permissions]) this.add(row);
    for (const row of topicPermissions)
      this.topicPatterns.set(
        toTopicKey(readVhost(row), readTextField(row, 'user'), readTextField(row, 'exchange')),
        readTextField(row, 'write'),
      );
  }

  private add(row: DefinitionFields): void {
    const vhost = readVhost(row);
    const user = readTextField(row, 'user');
    const configure = readTextField(row, 'configure');
    const write = readTextField(row, 'write');
    const read = readTextField(row, 'read');
    try {
      const permission = compilePermission({ user, vhost, configure, write, read });
      getOrInsert(this.permissions, vhost, () => []).push(permission);
    } catch (error) {
      // A row with an invalid pattern is skipped here, and appears in the scenario as a comment.
      if (!(error instanceof PatternError)) throw error;
    }
  }

  publisher(vhost: string, exchange: string, routingKeys: readonly string[]): User {
    return this.who(
      vhost,
      (permission) =>
        permission.mayPublish(exchange) &&
        routingKeys.every((key) => this.mayUseKey(vhost, permission.user, exchange, key)),
    );
  }

  /** `declares` has the arguments with which the consumer declares its queue; null if it does not. */
  consumer(vhost: string, queue: string, declares: DefinitionFields | null): User {
    return this.who(
      vhost,
      (permission) =>
        permission.mayConsume(queue) && (declares === null || permission.mayDeclare(queue, declares)),
    );
  }

  private who(vhost: string, suits: (permission: CompiledPermission) => boolean): User {
    const found = this.permissions
      .get(vhost)
      ?.find((permission) => !this.limited.has(permission.user) && suits(permission));
    if (found === undefined) this.inventedIn.add(vhost);
    const user = found?.user ?? this.inventedName;
    return user === GUEST ? {} : { user };
  }

  private mayUseKey(vhost: string, user: string, exchange: string, routingKey: string): boolean {
    const pattern = this.topicPatterns.get(toTopicKey(vhost, user, exchange));
    try {
      return pattern === undefined || compilePattern(pattern).matches(routingKey);
    } catch (error) {
      if (error instanceof PatternError) return false;
      throw error;
    }
  }

  /** Returns the added user with its permissions, after all clients have asked. */
  invented(): {
    readonly users: readonly DefinitionFields[];
    readonly permissions: readonly DefinitionFields[];
  } {
    const user = this.inventedName;
    return {
      users: this.inventedIn.size === 0 ? [] : [{ name: user }],
      permissions: [...this.inventedIn].map((vhost) => ({ user, vhost, ...everything })),
    };
  }
}

function toTopicKey(vhost: string, user: string, exchange: string): string {
  return JSON.stringify([vhost, user, exchange]);
}
