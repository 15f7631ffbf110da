/** Protocols that have the same terms for confirms, channels and the like share a dialect. */
import type { ProtocolName } from '../../../model/world/records/protocols.ts';

/** Empty for AMQP 0-9-1. `common` is for clients of several protocols. */
export type Dialect = '' | 'common' | 'mqtt' | 'stomp' | 'amqp10';

/** Undefined stands for AMQP 0-9-1. */
export function findDialect(protocols: readonly (ProtocolName | undefined)[]): Dialect {
  return mergeDialects(protocols.map((protocol) => (protocol === 'mqtt5' ? 'mqtt' : (protocol ?? ''))));
}

export function mergeDialects(all: readonly Dialect[]): Dialect {
  const [only = '', other] = new Set(all);
  return other === undefined ? only : 'common';
}
