/** Lines of `rabbitmq.conf` as the Erlang terms of `rabbitmq.config`, the only file that the oldest brokers read. */
import { parseInformationUnit } from '../settings/sizes.ts';

const PEERS = 'cluster_formation.classic_config.nodes.';
const PAUSE = 'cluster_partition_handling.pause_if_all_down.';

/** One term for each application, then the comments. A line without a known term becomes a comment, too. */
export function formatErlangTerms(
  lines: readonly string[],
  termsOfRabbit: readonly string[] = [],
): Record<'terms' | 'comments', readonly string[]> {
  const settings = new Map<string, string>();
  const comments: string[] = [];
  for (const line of lines) {
    const [, key, value = '', comment] = /^(?:(\S+) = (.*?))?\s*(?:#\s*(.*))?$/.exec(line) ?? [
      line,
      undefined,
      '',
      line,
    ];
    if (key !== undefined) settings.set(key, value);
    if (comment !== undefined) comments.push(`% ${key === undefined ? '' : `${key} `}${comment}`);
  }
  const byApplication = new Map<string, Set<string>>();
  if (termsOfRabbit.length > 0) byApplication.set('rabbit', new Set(termsOfRabbit));
  for (const [key, value] of settings) {
    if (key.startsWith(PAUSE) || value.endsWith('classic_config')) continue;
    const [term, application = 'rabbit'] = toTerm(key, value, settings);
    if (term === undefined)
      comments.push(`% not translated from the syntax of RabbitMQ 3.7: ${key} = ${value}`);
    else
      byApplication.set(application, (byApplication.get(application) ?? new Set<string>()).add(`{${term}}`));
  }
  return {
    terms: [...byApplication].map(([name, terms]) => `{${name}, [${[...terms].join(', ')}]}`),
    comments,
  };
}

function toTerm(
  key: string,
  value: string,
  all: ReadonlyMap<string, string>,
): readonly [term?: string, application?: string] {
  const listNodes = (prefix: string): string =>
    `[${[...all].flatMap(([each, node]) => (each.startsWith(prefix) ? `'${node}'` : [])).join(', ')}]`;
  const bytes = parseInformationUnit(value, 1_024) ?? value;
  if (key.startsWith(PEERS)) return [`cluster_nodes, {${listNodes(PEERS)}, disc}`];
  if (value === 'pause_if_all_down')
    return [`${key}, {${value}, ${listNodes(`${PAUSE}nodes.`)}, ${all.get(`${PAUSE}recover`) ?? 'ignore'}}`];
  switch (key) {
    case 'net_ticktime':
      return [`${key}, ${value}`, 'kernel'];
    case 'management.load_definitions':
      return [`load_definitions, "${value}"`, 'rabbitmq_management'];
    case 'vm_memory_high_watermark.relative':
      return [`vm_memory_high_watermark, ${value}`];
    case 'vm_memory_high_watermark.absolute':
      return [`vm_memory_high_watermark, {absolute, ${bytes}}`];
    case 'disk_free_limit.relative':
      return [`disk_free_limit, {mem_relative, ${value}}`];
    case 'disk_free_limit.absolute':
      return [`disk_free_limit, ${bytes}`];
    case 'queue_master_locator':
      return [`${key}, <<"${value}">>`];
    case 'cluster_partition_handling':
      return [`${key}, ${value}`];
    default:
      return !key.includes('.') && /^(?:[\d.]+|true|false)$/.test(String(bytes)) ? [`${key}, ${bytes}`] : [];
  }
}
