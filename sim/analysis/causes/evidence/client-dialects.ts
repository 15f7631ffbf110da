/** Finds the dialect of a client: the terms for confirms, channels and so on in the protocol that it connected with. */
import type { History } from '../../facts/cluster/history.ts';
import { type Dialect, findDialect } from '../../result/dialects.ts';

export function findClientDialect({ protocols }: History, ...clients: readonly string[]): Dialect {
  return findDialect(clients.map((client) => protocols.of(client)?.name));
}

export function findConsumerDialect({ protocols }: History, queue: string): Dialect {
  return findDialect(protocols.listConsumers(queue).map((protocol) => protocol?.name));
}
