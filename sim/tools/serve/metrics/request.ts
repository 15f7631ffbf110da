/** Reads the address of a request for metrics, with the parameters that a real node takes. */
import type { ScrapeRequest } from '../../../engine/metrics/sample.ts';
import type { Version } from '../../../catalog/versions/versions.ts';

/** A reply without samples. */
interface FixedReply {
  readonly status: number;
  readonly text: string;
}

const PATHS = {
  '/metrics': 'aggregated',
  '/metrics/per-object': 'per-object',
  '/metrics/detailed': 'detailed',
} as const;

/** The longest pattern for the names of queues, as in RabbitMQ. */
const PATTERN_MAX = 2_000;

export function parseRequest(url: string, version: Version): ScrapeRequest | FixedReply {
  const { pathname, searchParams } = new URL(url, 'http://node');
  const path = pathname.replace(/\/$/, '');
  // An error status would set `up` to 0, and fire alerts about a healthy node.
  if (path === '/metrics/memory-breakdown' && version.metrics.includes('memory_breakdown'))
    return { status: 200, text: '# The memory breakdown of a node is not modelled.\n' };
  if (!Object.hasOwn(PATHS, path))
    return {
      status: 404,
      text: `not found: metrics are served at ${Object.keys(PATHS).join(', ')}`,
    };
  const endpoint = PATHS[path as keyof typeof PATHS];
  if (endpoint !== 'detailed') return { endpoint };
  const vhosts = searchParams.getAll('vhost');
  const asked: ScrapeRequest = {
    endpoint,
    families: searchParams.getAll('family'),
    ...(vhosts.length > 0 && { vhosts }),
  };
  const pattern = version.metrics.includes('queue_filter') ? (searchParams.get('queue') ?? '') : '';
  if (pattern === '') return asked;
  if (searchParams.getAll('queue').length > 1) return { status: 400, text: 'queue= takes a single pattern' };
  if (pattern.length > PATTERN_MAX)
    return { status: 400, text: `the pattern in queue= is longer than ${PATTERN_MAX} characters` };
  try {
    return { ...asked, queues: new RegExp(pattern, 'u') };
  } catch (error) {
    return { status: 400, text: `queue= is not a valid regular expression: ${(error as Error).message}` };
  }
}
