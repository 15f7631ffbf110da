/** Limits that remove messages or queues only after more time or traffic than a run has. */
import type { StoredRisk } from '../../../runs/setup-risks.ts';
import { formatDisplayName } from '../../../world/records/resource-name.ts';
import { getWorkloadQueues } from '../../../scenario/workload-clients.ts';
import { isPublisher } from '../../../scenario/workload-roles.ts';
import { formatCounted, formatSeconds, quote } from '../../../text/phrases.ts';
import type { ClusterQueue } from '../cluster/cluster.ts';
import { createRisk, type RuleCheck } from '../rule.ts';

const LENGTH_UNITS = { 'max-length': 'message', 'max-length-bytes': 'byte' };

export const checkDistantLimits: RuleCheck = ({ scenario, queues, clients }) => {
  if (scenario === null) return [];
  const { workloads, source } = scenario;
  const consumed = new Set(
    workloads.flatMap((each) =>
      getWorkloadQueues(each).map((name) => formatDisplayName(each.vhost ?? '/', name)),
    ),
  );
  const ofQueues = queues.flatMap((queue) => {
    const name = formatDisplayName(queue.vhost, queue.name);
    return listLimits(queue, consumed.has(name)).map(({ effect, partOf, ...limit }) => {
      const title = `Queue ${quote(name)} ${effect}`;
      return createRisk({
        kind: 'queue_limit',
        key: limit.kind,
        title,
        message: `Only long downtime or a large backlog shows the effect of ${limit.kind}.`,
        location: queue.location,
        vhost: queue.vhost,
        queues: [queue.name],
        detail: { partOf, storedAs: [{ ...limit, queue: name, text: `${title} (${limit.kind})` }] },
      });
    });
  });
  const ofPublishers = workloads.filter(isPublisher).flatMap(({ name, line, expirationUs }) => {
    if (expirationUs === null) return [];
    const text = `Messages of publisher ${quote(name)} expire if they wait for ${formatSeconds(expirationUs / 1_000_000)}`;
    // Expiry is the purpose of a delay queue, and no loss in any queue that dead-letters.
    const targets = clients.find((client) => client.name === name)?.publishing?.queues ?? [];
    const isKept = targets.length > 0 && targets.every(({ settings }) => 'dead-letter-exchange' in settings);
    return createRisk({
      kind: 'expiration',
      ...(isKept && { severity: 'info', fix: { summary: 'Check that the TTL is meant to be this short.' } }),
      title: text,
      message: `If no consumer takes them in time, the broker ${isKept ? 'dead-letters' : 'discards'} them, even confirmed ones.`,
      hazard: 'HAZ-26',
      location: { file: source.file, line },
      clients: [name],
      detail: { storedAs: [{ kind: 'expiration', publisher: name, limit: expirationUs / 1_000, text }] },
    });
  });
  return [...ofQueues, ...ofPublishers];
};

/** `partOf` is the rule that reports the limit if it loses messages. */
type DistantLimit = Pick<StoredRisk, 'kind' | 'limit'> & {
  readonly effect: string;
  readonly partOf?: string;
};

function listLimits({ settings, autoDelete }: ClusterQueue, isConsumed: boolean): readonly DistantLimit[] {
  const limits: DistantLimit[] = [];
  const add = (kind: string, partOf: string, describe: (limit: number) => string): void => {
    const limit = settings[kind];
    if (typeof limit === 'number') limits.push({ kind, partOf, limit, effect: describe(limit) });
  };
  const deadLetters = settings['dead-letter-exchange'] !== undefined;
  const removes = deadLetters ? 'dead-letters' : 'discards';
  add('expires', 'queue_ttl', (ms) =>
    isConsumed
      ? `is deleted with its messages if its consumers are away for ${formatSeconds(ms / 1_000)}`
      : `has no consumer, so it is deleted with its messages ${formatSeconds(ms / 1_000)} after it was last declared`,
  );
  // Expiry is the purpose of a delay queue.
  if (isConsumed || !deadLetters)
    add(
      'message-ttl',
      'message_ttl',
      (ms) => `${removes} messages that wait for ${formatSeconds(ms / 1_000)}`,
    );
  // A queue that rejects publishes only until its consumers catch up applies back pressure.
  const rejects = settings['overflow'] === 'reject-publish' || settings['overflow'] === 'reject-publish-dlx';
  if (!rejects || !isConsumed)
    for (const [kind, unit] of Object.entries(LENGTH_UNITS))
      add(
        kind,
        'length_limit',
        (limit) => `${rejects ? 'rejects' : removes} messages once it holds ${formatCounted(limit, unit)}`,
      );
  const age = settings['max-age'];
  if (typeof age === 'string')
    limits.push({ kind: 'max-age', effect: `discards segments older than ${age}, read or not` });
  if (autoDelete)
    limits.push({
      kind: 'auto-delete',
      partOf: 'auto_delete_queue',
      effect: 'is deleted with its messages when its last consumer leaves',
    });
  return limits;
}
