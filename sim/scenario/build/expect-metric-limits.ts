/** Builds the limits on counters and latencies in `under_faults`. */
import type { Checker } from '../checks/checker.ts';
import type { Bound, MetricLimit } from '../expect-model.ts';
import { isTimeMetric, serviceMeasures } from '../results.ts';
import type { WrittenBound, WrittenLimits } from '../schema/expect.ts';
import { buildBounds, buildByteBounds, buildTimeBounds } from './bounds.ts';

type WrittenMetricBounds = { readonly [metric: string]: WrittenBound | undefined };

/** The caller reports unknown names and lower limits. */
export function buildMetricLimits(block: Checker, written: WrittenLimits): readonly MetricLimit[] {
  const build = (section: MetricLimit['section'], name: string | null, own: WrittenMetricBounds = {}) =>
    Object.entries(own).flatMap(([metric, bound]): readonly MetricLimit[] => {
      // The service graph answers some keys of a workload, which are built apart.
      const isOfService = section === 'workloads' && serviceMeasures.some((measure) => measure === metric);
      if (bound === undefined || isOfService) return [];
      const at = name === null ? block.in(section, metric) : block.in(section, name, metric);
      return [{ section, name, metric, bounds: buildMetricBounds(at, metric, bound), line: at.line }];
    });
  return [
    ...(['messages', 'availability'] as const).flatMap((section) => build(section, null, written[section])),
    ...(['workloads', 'queues', 'resources'] as const).flatMap((section) =>
      Object.entries(written[section] ?? {}).flatMap(([name, own]) => build(section, name, own)),
    ),
  ];
}

function buildMetricBounds(at: Checker, metric: string, bound: WrittenBound): readonly Bound[] {
  if (bound === 'any') return [];
  if (metric.endsWith('_bytes')) return buildByteBounds(at, bound);
  return isTimeMetric(metric) ? buildTimeBounds(at, bound, []) : buildBounds(at, bound);
}
