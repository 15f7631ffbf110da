/**
 * The names of queues in the journal and in everything that is derived from it. Different clusters of a scenario may
 * have queues of the same name. Queues of the first cluster, which is the only one in most scenarios, have their plain
 * names. Queues of other clusters are called `NAME@CLUSTER`. Outside the default virtual host, NAME is `VHOST/NAME`.
 */
import { toDisplayName } from './resource-name.ts';

/**
 * The key of a queue. `queue` is either the broker's full name or the name that people see. `cluster` is empty for the
 * first cluster of the scenario.
 */
export function toQueueKey(cluster: string, queue: string): string {
  const shown = toDisplayName(queue);
  return cluster === '' ? shown : `${shown}@${cluster}`;
}

/** The queue's name for a key, or null if the key belongs to another cluster. */
export function parseQueueKey(cluster: string, key: string): string | null {
  if (cluster === '') return key;
  const end = `@${cluster}`;
  return key.endsWith(end) ? key.slice(0, -end.length) : null;
}

/** The name that a queue shares with its namesakes in other clusters. */
export function omitCluster(key: string): string {
  return key.replace(/@[^@]*$/, '');
}
