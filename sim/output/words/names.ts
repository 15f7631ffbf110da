/** Noun phrases for queues and links, in lower case. */
import type { QueueTypeName } from '../../world/records/queue-types.ts';

/** `queue "orders"` or `stream "events"`; `a queue` if the name is unknown. */
export function nameQueue(name: string, type?: QueueTypeName): string {
  if (name === '') return 'a queue';
  return `${type === 'stream' ? 'stream' : 'queue'} "${name}"`;
}

const FEDERATION_LINK = /^federation-link-(\S+) \((.+)\)/;

export function isFederationLink(link: string): boolean {
  return FEDERATION_LINK.test(link);
}

/** A shovel by its name, or a federation link by its upstream rather than by RabbitMQ's name for its connection. */
export function nameLink(link: string, { withTarget = true } = {}): string {
  if (link === '') return 'a shovel or federation link';
  const [, upstream, target] = FEDERATION_LINK.exec(link) ?? [];
  if (upstream === undefined) return `shovel "${link}"`;
  return `the federation link to upstream "${upstream}"${withTarget ? ` (${target})` : ''}`;
}
