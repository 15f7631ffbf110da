/** What becomes of a classic queue's declaration as a quorum queue. Every command that advises one asks here. */
import type { Version } from '../../catalog/versions/versions.ts';
import type { DataMap } from '../text/document.ts';

interface ConversionCandidate {
  readonly autoDelete: boolean;
  readonly exclusive?: boolean;
  readonly arguments: DataMap;
}

/** What the application relies on, and quorum queues do not support. Null if the queue can be converted. */
export function findQuorumObstacle({
  autoDelete,
  exclusive,
  arguments: table,
}: ConversionCandidate): string | null {
  if (exclusive === true) return 'exclusive use';
  if (autoDelete) return 'auto-delete';
  if ('x-max-priority' in table) return 'x-max-priority';
  return table['x-overflow'] === 'reject-publish-dlx' ? 'reject-publish-dlx' : null;
}

/** The arguments of this classic queue that a quorum queue refuses. */
export function listRefusedArguments(table: DataMap, { defaults }: Version): readonly string[] {
  const { classic, quorum } = defaults.queueOptions;
  return classic.queueArguments.filter((key) => key in table && !quorum.queueArguments.includes(key));
}

export function toQuorumArguments(table: DataMap, version: Version): DataMap {
  const refused = listRefusedArguments(table, version);
  const kept = Object.entries(table).filter(([key]) => !refused.includes(key));
  return { ...Object.fromEntries(kept), 'x-queue-type': 'quorum' };
}
