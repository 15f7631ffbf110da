/** Asks the broker model what a permission allows a client to do. */
import { Access, type PermissionSpec } from '../../rabbitmq/broker/access/access.ts';
import type { DataMap } from '../text/document.ts';

/** What one user may do in one virtual host. Topic permissions are not considered. */
export interface CompiledPermission {
  readonly user: string;
  mayPublish(exchange: string): boolean;
  mayConsume(queue: string): boolean;
  /** A dead-letter exchange among the arguments needs permissions of its own. */
  mayDeclare(queue: string, queueArguments: DataMap): boolean;
}

const CONSUME = {
  type: 'basic.consume',
  channel: 1,
  consumerTag: '',
  noAck: false,
  exclusive: false,
  arguments: {},
} as const;

const DECLARE = {
  type: 'queue.declare',
  channel: 1,
  passive: false,
  durable: true,
  exclusive: false,
  autoDelete: false,
} as const;

/** Throws PatternError if one of the three patterns is not valid. */
export function compilePermission(permission: PermissionSpec): CompiledPermission {
  const access = new Access(permission);
  return {
    user: permission.user,
    mayPublish: (exchange) => access.mayPublish(exchange),
    mayConsume: (queue) => access.findRefusal({ ...CONSUME, queue }, '') === null,
    mayDeclare: (queue, queueArguments) =>
      access.findRefusal({ ...DECLARE, queue, arguments: queueArguments }, '') === null,
  };
}
