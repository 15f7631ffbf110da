/** Scrapes a node: the samples that Prometheus would get from it at this moment. */
import { fail } from '../../kernel/invariant.ts';
import { RabbitNode } from '../../rabbitmq/node/rabbit-node.ts';
import type { WorldNode } from '../run/world.ts';
import { families } from './families/families.ts';
import type { Sample, ScrapeRequest } from './sample.ts';
import { ScrapedNode } from './scraped-node.ts';

/** Families of `/metrics/detailed` if nobody asks for others. */
const QUEUE_FAMILIES = ['queue_coarse_metrics', 'queue_metrics'];

/** The samples of a node. Null: the node does not answer, so `up` is 0. A scrape does not change the run. */
export function scrape({ host }: WorldNode, request: ScrapeRequest): Sample[] | null {
  const rabbit = host instanceof RabbitNode ? host : fail('only simulated nodes have metrics');
  const node = ScrapedNode.of(rabbit, request.clusterName);
  if (node === null) return null;
  const samples: Sample[] = [];
  for (const family of selectFamilies(request))
    family.write(node, request.endpoint, (sample) => samples.push(sample));
  return request.endpoint === 'detailed' ? samples.filter((sample) => isWanted(sample, request)) : samples;
}

/** The request to `/metrics/detailed` for these metrics and those of queues; null if that endpoint has none of them. */
export function planDetailedRequest(names: ReadonlySet<string>): ScrapeRequest | null {
  const needed = families.flatMap(({ name, metrics }) =>
    name !== null && metrics.some((each) => each.endpoint === 'detailed' && names.has(each.name))
      ? [name]
      : [],
  );
  return needed.length === 0 ? null : { endpoint: 'detailed', families: [...QUEUE_FAMILIES, ...needed] };
}

function selectFamilies({
  endpoint,
  families: asked = QUEUE_FAMILIES,
}: ScrapeRequest): readonly (typeof families)[number][] {
  if (endpoint !== 'detailed') return families;
  const isOfQueues = asked.some((name) => QUEUE_FAMILIES.includes(name) || name === 'queue_consumer_count');
  return families.filter(({ name }) => {
    if (name === null) return true;
    // Both families have the number of consumers, and the shorter one gives way.
    if (name === 'queue_consumer_count' && asked.includes('queue_metrics')) return false;
    return asked.includes(name) || (name === 'queue_info' && isOfQueues);
  });
}

function isWanted({ labels }: Sample, { vhosts, queues }: ScrapeRequest): boolean {
  const { vhost, queue } = labels;
  return (
    (vhosts === undefined || vhost === undefined || vhosts.includes(vhost)) &&
    (queues === undefined || queue === undefined || queues.test(queue))
  );
}
