/**
 * Permissions of users on the resources of a virtual host (`rabbit_access_control`). A permission is a pattern for the
 * names that a user may configure, write to or read from. An empty pattern allows no name.
 *
 * A changed permission applies to connections that are opened later. In RabbitMQ, open channels also notice the change,
 * for resources that they have not checked yet.
 */
import { compilePattern, type Pattern } from '../amqp/pattern.ts';
import type { ChannelMethodFromClient } from '../amqp/methods.ts';
import type { FieldTable } from '../amqp/basic-message.ts';
import { getOrInsert } from '../../../kernel/get-or-insert.ts';
import { toResourceName } from '../../../world/records/resource-name.ts';
import { accessRefused, formatExchange, formatQueue, type ChannelError } from '../errors.ts';
import { ALTERNATE_EXCHANGE, DEFAULT_EXCHANGE } from '../routing/exchange.ts';

/** What a user may do in a virtual host, as patterns for the names of queues and exchanges. */
export interface PermissionSpec {
  readonly user: string;
  readonly vhost: string;
  readonly configure: string;
  readonly write: string;
  readonly read: string;
}

type AccessKind = 'configure' | 'write' | 'read';

const EVERYTHING = '.*';
/** The name of the default exchange in permission patterns. Its real name is empty. */
const DEFAULT_EXCHANGE_ALIAS = 'amq.default';

export class Access {
  readonly user: string;
  private readonly vhost: string;
  private readonly patterns: Readonly<Record<AccessKind, Pattern | null>>;
  private readonly writable = new Map<string, boolean>();

  constructor({ user, vhost, configure, write, read }: PermissionSpec) {
    const pattern = (text: string): Pattern | null => (text === '' ? null : compilePattern(text));
    this.user = user;
    this.vhost = vhost;
    this.patterns = { configure: pattern(configure), write: pattern(write), read: pattern(read) };
  }

  private may(right: AccessKind, name: string): boolean {
    return this.patterns[right]?.matches(name) === true;
  }

  /** Returns whether the user may publish to the exchange. The answer is cached, because every message asks for it. */
  mayPublish(exchange: string): boolean {
    return getOrInsert(this.writable, exchange, () => this.onExchange('write', exchange) === null);
  }

  onExchange(right: AccessKind, exchange: string): ChannelError | null {
    const name = exchange === DEFAULT_EXCHANGE ? DEFAULT_EXCHANGE_ALIAS : exchange;
    return this.may(right, name) ? null : this.refuse(formatExchange(toResourceName(this.vhost, name)));
  }

  onQueue(right: AccessKind, queue: string): ChannelError | null {
    return this.may(right, queue) ? null : this.refuse(formatQueue(toResourceName(this.vhost, queue)));
  }

  private refuse(resource: string): ChannelError {
    return accessRefused(`access to ${resource} refused for user '${this.user}'`);
  }

  /** The error for a method that the user may not call, or null. `mayPublish` checks the permission to publish. */
  findRefusal(method: ChannelMethodFromClient, lastDeclared: string): ChannelError | null {
    const queue = (name: string): string => (name === '' ? lastDeclared : name);
    switch (method.type) {
      case 'basic.consume':
      case 'basic.get':
      case 'queue.purge':
        return this.onQueue('read', queue(method.queue));
      case 'queue.delete':
        return this.onQueue('configure', queue(method.queue));
      case 'queue.declare':
        if (method.passive) return null;
        return (
          this.onQueue('configure', method.queue === '' ? 'amq.gen' : method.queue) ??
          this.onward(method.arguments, 'x-dead-letter-exchange', () => this.onQueue('read', method.queue))
        );
      case 'exchange.declare':
        if (method.passive) return null;
        return (
          this.onExchange('configure', method.exchange) ??
          this.onward(method.arguments, ALTERNATE_EXCHANGE, () => this.onExchange('read', method.exchange))
        );
      case 'exchange.delete':
        return this.onExchange('configure', method.exchange);
      case 'queue.bind':
      case 'queue.unbind':
        return this.onQueue('write', queue(method.queue)) ?? this.onExchange('read', method.exchange);
      case 'exchange.bind':
      case 'exchange.unbind':
        return this.onExchange('write', method.destination) ?? this.onExchange('read', method.source);
      default:
        return null;
    }
  }

  /** Checks an argument that passes messages on: the user must read from the declared object and write to the other. */
  private onward(args: FieldTable, key: string, readable: () => ChannelError | null): ChannelError | null {
    const exchange = args[key];
    if (typeof exchange !== 'string') return null;
    return readable() ?? this.onExchange('write', exchange);
  }
}

/** The permissions as an `Access`, or null if they allow everything. */
export function toAccess(permission: PermissionSpec): Access | null {
  const { configure, write, read } = permission;
  return [configure, write, read].every((pattern) => pattern === EVERYTHING) ? null : new Access(permission);
}
