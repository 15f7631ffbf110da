/** The metrics that stored files of releases up to 2.9.0 have under other names. */
import type { MessageMetric } from '../../scenario/results.ts';

const RENAMED: ReadonlyMap<string, MessageMetric> = new Map([
  ['out_of_order', 'delivered_out_of_order'],
  ['ahead_of_urgent', 'delivered_ahead_of_urgent'],
  ['processed_out_of_order', 'out_of_order'],
  ['processed_ahead_of_urgent', 'ahead_of_urgent'],
]);

export function renameFormerMetric(name: string): string {
  return RENAMED.get(name) ?? name;
}

export function renameFormerMetrics<Metrics extends object>(metrics: Metrics): Metrics {
  const entries = Object.entries(metrics).map(([name, value]) => [renameFormerMetric(name), value]);
  return Object.fromEntries(entries) as Metrics;
}

/** Renames the former metrics of each queue or workload. */
export function renameFormerMetricsOfEach<Metrics extends object>(
  byName: Readonly<Record<string, Metrics>>,
): Record<string, Metrics> {
  return Object.fromEntries(Object.entries(byName).map(([name, own]) => [name, renameFormerMetrics(own)]));
}
