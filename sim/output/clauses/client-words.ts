/** The vocabulary for clients of a run, by the protocols that they connected with. */
import type { History } from '../../analysis/facts/cluster/history.ts';
import { CLIENT_HOST_PREFIX } from '../../analysis/facts/cluster/recipients.ts';
import { type Vocabulary, getVocabulary } from '../words/vocabulary.ts';
import { findClientDialect } from '../../analysis/causes/evidence/client-dialects.ts';

export function findClientWords(history: History, ...clients: readonly string[]): Vocabulary {
  return getVocabulary(findClientDialect(history, ...clients));
}

/** Names a node or proxy as it is, and a client's host by the client's name in quotes. */
export function nameHost(host: string): string {
  return host.startsWith(CLIENT_HOST_PREFIX) ? `"${host.slice(CLIENT_HOST_PREFIX.length)}"` : host;
}
