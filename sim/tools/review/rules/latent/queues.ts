/** Limits that remove messages or queues only after more time or traffic than a run has. */
import type { LatentRisk } from '../../../../core/public/experiments.ts';
import { formatDisplayName } from '../../../../core/public/rabbitmq.ts';
import { getWorkloadQueues, isPublisher, type Scenario } from '../../../../core/public/scenario.ts';
import { formatCounted, formatSeconds, quote } from '../../../../core/public/wording.ts';
import type { ClusterQueue } from '../cluster/cluster.ts';

const LENGTH_UNITS = { 'max-length': 'message', 'max-length-bytes': 'byte' };

export function listLatentQueueRisks(
  { workloads }: Scenario,
  queues: readonly ClusterQueue[],
): readonly LatentRisk[] {
  const consumed = new Set(
    workloads.flatMap((each) =>
      getWorkloadQueues(each).map((name) => formatDisplayName(each.vhost ?? '/', name)),
    ),
  );
  const ofQueues = queues.flatMap((queue) => {
    const name = formatDisplayName(queue.vhost, queue.name);
    return listLimits(queue, consumed.has(name)).map(({ effect, ...risk }) => ({
      ...risk,
      queue: name,
      text: `Queue ${quote(name)} ${effect} (${risk.kind})`,
    }));
  });
  const ofPublishers = workloads.filter(isPublisher).flatMap(({ name, expirationUs }) => {
    if (expirationUs === null) return [];
    const text = `Messages of publisher ${quote(name)} expire if they wait for ${formatSeconds(expirationUs / 1_000_000)}`;
    return { kind: 'expiration', publisher: name, limit: expirationUs / 1_000, text };
  });
  return [...ofQueues, ...ofPublishers];
}

type LatentLimit = Pick<LatentRisk, 'kind' | 'limit'> & { readonly effect: string };

function listLimits({ settings, autoDelete }: ClusterQueue, isConsumed: boolean): readonly LatentLimit[] {
  const limits: LatentLimit[] = [];
  const add = (kind: string, describe: (limit: number) => string): void => {
    const limit = settings[kind];
    if (typeof limit === 'number') limits.push({ kind, limit, effect: describe(limit) });
  };
  const deadLetters = settings['dead-letter-exchange'] !== undefined;
  const removes = deadLetters ? 'dead-letters' : 'discards';
  add('expires', (ms) =>
    isConsumed
      ? `is deleted with its messages if its consumers are away for ${formatSeconds(ms / 1_000)}`
      : `has no consumer, so it is deleted with its messages ${formatSeconds(ms / 1_000)} after it was last declared`,
  );
  // Expiry is the purpose of a delay queue.
  if (isConsumed || !deadLetters)
    add('message-ttl', (ms) => `${removes} messages that wait for ${formatSeconds(ms / 1_000)}`);
  // A queue that rejects publishes only until its consumers catch up applies back pressure.
  const rejects = settings['overflow'] === 'reject-publish' || settings['overflow'] === 'reject-publish-dlx';
  if (!rejects || !isConsumed)
    for (const [kind, unit] of Object.entries(LENGTH_UNITS))
      add(
        kind,
        (limit) => `${rejects ? 'rejects' : removes} messages once it holds ${formatCounted(limit, unit)}`,
      );
  const age = settings['max-age'];
  if (typeof age === 'string')
    limits.push({ kind: 'max-age', effect: `discards segments older than ${age}, read or not` });
  if (autoDelete)
    limits.push({
      kind: 'auto-delete',
      effect: 'is deleted with its messages when its last consumer leaves',
    });
  return limits;
}
