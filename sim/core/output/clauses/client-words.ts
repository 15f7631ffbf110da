/** The vocabulary for clients of a run, by the protocols that they connected with. */
import type { History } from '../../analysis/facts/cluster/history.ts';
import { CLIENT_HOST_PREFIX } from '../../analysis/facts/cluster/recipients.ts';
import { chooseVocabulary, type Vocabulary } from '../words/vocabulary.ts';

export function findClientWords({ protocols }: History, ...clients: readonly string[]): Vocabulary {
  return chooseVocabulary(clients.map((client) => protocols.of(client)?.name));
}

export function findConsumerWords({ protocols }: History, queue: string): Vocabulary {
  return chooseVocabulary(protocols.listConsumers(queue).map((protocol) => protocol?.name));
}

/** Names a node or proxy as it is, and a client's host by the client's name in quotes. */
export function nameHost(host: string): string {
  return host.startsWith(CLIENT_HOST_PREFIX) ? `"${host.slice(CLIENT_HOST_PREFIX.length)}"` : host;
}
