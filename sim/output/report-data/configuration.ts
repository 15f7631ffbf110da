/**
 * The configuration of a run: the scenario with every default filled in, as rows that a person can read and search.
 * Chaos, expectations and line numbers are left out, because the listing of the scenario file shows them.
 */
import type { Scenario } from '../../scenario/model.ts';
import type { ConfigurationRow } from './format/run-report.ts';
import { maskSetting } from '../../scenario/redaction/passwords.ts';
import { ReadHeaders } from '../../scenario/redaction/read-headers.ts';

/** Maximum number of rows. A scenario with many workloads would have more rows than anybody reads. */
const ROWS_MAX = 600;

type Value = unknown;

/** The rows in the order of the model. If all nodes have the same settings, they share one part. */
export function tabulateConfiguration(scenario: Scenario): ConfigurationRow[] {
  const { seed, netTicktimeUs, partitionHandling, settleUs, drain, limits, timings } = scenario;
  const rows: ConfigurationRow[] = [];
  const add = (part: string, value: Value): void => {
    for (const [key, text] of flattenValue(value, ''))
      rows.push({ part, key, value: maskSetting(key, text) });
  };
  add('run', { seed, settleUs, drain, limits });
  add('cluster', { netTicktimeUs, partitionHandling });
  const nodes = scenario.nodes.map(({ name, line: _line, ...node }) => ({ name, node }));
  const [first] = nodes;
  const alike = nodes.every(({ node }) => JSON.stringify(node) === JSON.stringify(first?.node));
  if (alike) add(`nodes ${nodes.map(({ name }) => name).join(', ')}`, first?.node);
  else for (const { name, node } of nodes) add(`node ${name}`, node);
  for (const { pairs, ...link } of scenario.links) add(`links ${pairs.length} of nodes`, link);
  for (const link of scenario.clientLinks) add('links of clients', link);
  for (const policy of scenario.topology.policies) add(`policy ${policy.name}`, policy);
  for (const policy of scenario.topology.operatorPolicies ?? [])
    add(`operator policy ${policy.name}`, policy);
  for (const queue of scenario.topology.queues) add(`queue ${queue.name}`, queue);
  for (const exchange of scenario.topology.exchanges) add(`exchange ${exchange.name}`, exchange);
  for (const proxy of scenario.proxies) add(`proxy ${proxy.name}`, proxy);
  const { isSecret } = new ReadHeaders(scenario.source);
  for (const [nth, workload] of scenario.workloads.entries())
    add(`workload ${workload.name}`, maskSetting(`workloads.${nth}`, workload, isSecret));
  add('timings', timings);
  return rows.slice(0, ROWS_MAX);
}

/** The single values with their paths. Null is written as `none`. Empty lists are left out. */
function flattenValue(value: Value, path: string): [string, string][] {
  if (value === null) return [[toScenarioKey(path), 'none']];
  if (typeof value !== 'object') return [[toScenarioKey(path), formatLeaf(path, value)]];
  if (isDuration(value)) return [[toScenarioKey(path), formatDuration(value)]];
  if (Array.isArray(value)) {
    if (value.length === 0) return [];
    if (value.every((item) => typeof item !== 'object')) return [[toScenarioKey(path), value.join(', ')]];
    return value.flatMap((item: Value, index) => flattenValue(item, `${path}.${index + 1}`));
  }
  return Object.entries(value).flatMap(([key, item]: [string, Value]) =>
    (path === '' && key === 'name') || key === 'line' || item === undefined
      ? []
      : flattenValue(item, path === '' ? key : `${path}.${key}`),
  );
}

interface FixedOrDrawn {
  readonly kind: 'fixed' | 'lognormal';
  readonly us?: number;
  readonly medianUs?: number;
  readonly p99Us?: number;
}

function isDuration(value: object): value is FixedOrDrawn {
  return 'us' in value || ('medianUs' in value && 'p99Us' in value);
}

function formatDuration({ us, medianUs = 0, p99Us = 0 }: FixedOrDrawn): string {
  return us === undefined
    ? `lognormal, median ${formatTime(medianUs)}, p99 ${formatTime(p99Us)}`
    : formatTime(us);
}

/** A value with its unit, which follows from the end of its path (`Us`, `bytes`). */
function formatLeaf(path: string, value: Value): string {
  if (value === Infinity) return 'unlimited';
  if (typeof value === 'number' && path.endsWith('Us')) return formatTime(value);
  if (typeof value === 'number' && /bytes$/i.test(path)) return `${value} B`;
  return String(value);
}

function formatTime(us: number): string {
  if (us === 0) return '0 s';
  if (us % 1_000_000 === 0) return `${us / 1_000_000} s`;
  return us % 1_000 === 0 ? `${us / 1_000} ms` : `${us} µs`;
}

/** A path in the words of the scenario language: `netTicktimeUs` becomes `net_ticktime`. */
function toScenarioKey(path: string): string {
  return path.replace(/Us$/, '').replace(/[A-Z]/g, (letter) => `_${letter.toLowerCase()}`);
}
