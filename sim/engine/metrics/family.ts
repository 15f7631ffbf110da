/**
 * Families of metrics, as the plugin of a real node groups them. Each family has one row for each object, such as a
 * queue or a channel. `/metrics/per-object` shows every row with its labels, `/metrics` the sums over all rows.
 */
import type { MetricsFeature } from '../../catalog/versions/metrics-features.ts';
import { ENDPOINTS } from './endpoints.ts';
import type { Endpoint, Labels, MetricType, Sample } from './sample.ts';
import type { ScrapedNode } from './scraped-node.ts';

/** Where a metric is found, if not in all versions and at all endpoints of its family. */
export interface MetricAvailability {
  /** Only versions with this feature have the metric. */
  readonly in?: MetricsFeature;
  /** The endpoints that have the metric. */
  readonly at?: readonly Endpoint[];
}

/**
 * A metric: its name without the prefix, its type, and its value for a row. If the value is null, the row has no line
 * now. A metric whose value is missing altogether is not modelled.
 */
export type Metric<Row> = readonly [
  name: string,
  type: MetricType,
  metric: ((row: Row) => number | null) | null,
  place?: MetricAvailability,
];

/** Metrics of one type that the simulator has no values for. The names stand in lines, with blanks between them. */
export function notModelled(
  type: 'counter' | 'gauge',
  ...lines: readonly string[]
): [string, typeof type, null][] {
  return lines.flatMap((line) => line.split(' ')).map((name) => [name, type, null]);
}

interface FamilyTable<Row> extends MetricAvailability {
  /** The name by which `/metrics/detailed` knows the family. Absent: that endpoint does not have the family. */
  readonly name?: string;
  /** The beginning of all names. Absent: `rabbitmq_`, and `rabbitmq_detailed_` at `/metrics/detailed`. */
  readonly prefix?: string;
  readonly rows: (node: ScrapedNode) => readonly Row[];
  /** Absent: the family has a single row without labels. */
  readonly labels?: (row: Row) => Labels;
  /** True: `/metrics` has every row with its labels, too. */
  readonly isNeverSummed?: true;
  readonly metrics: readonly Metric<Row>[];
}

/** A metric with the name that rules and dashboards use. */
export interface MetricInfo {
  readonly name: string;
  readonly type: MetricType;
  readonly endpoint: Endpoint;
  readonly isModelled: boolean;
  readonly in: MetricsFeature | null;
}

export interface MetricFamily {
  readonly name: string | null;
  readonly metrics: readonly MetricInfo[];
  /** Adds the samples of the family at this endpoint. */
  write(node: ScrapedNode, endpoint: Endpoint, add: (sample: Sample) => void): void;
}

const NO_LABELS: Labels = {};
const NO_PLACE: MetricAvailability = {};

export function family<Row>(table: FamilyTable<Row>): MetricFamily {
  const { name = null, rows, labels = () => NO_LABELS, isNeverSummed, metrics } = table;
  const { at: endpoints = name === null ? ENDPOINTS.slice(0, 2) : ENDPOINTS } = table;
  const prefixAt = (endpoint: Endpoint): string =>
    table.prefix ?? (endpoint === 'detailed' ? 'rabbitmq_detailed_' : 'rabbitmq_');
  const isAt = (endpoint: Endpoint, { at = endpoints }: MetricAvailability): boolean =>
    endpoints.includes(endpoint) && at.includes(endpoint);
  return {
    name,
    metrics: metrics.flatMap(([bare, type, metric, place = NO_PLACE]) =>
      endpoints
        .filter((endpoint) => isAt(endpoint, place))
        .map((endpoint) => ({
          name: `${prefixAt(endpoint)}${bare}`,
          type,
          endpoint,
          isModelled: metric !== null,
          in: place.in ?? table.in ?? null,
        })),
    ),
    write(node, endpoint, add) {
      const features = node.node.settings.version.metrics;
      if (!endpoints.includes(endpoint) || (table.in !== undefined && !features.includes(table.in))) return;
      const found = rows(node);
      const isSummed = endpoint === 'aggregated' && isNeverSummed !== true;
      const labelled = isSummed ? [] : found.map(labels);
      for (const [bare, type, metric, place = NO_PLACE] of metrics) {
        if (metric === null || !isAt(endpoint, place)) continue;
        if (place.in !== undefined && !features.includes(place.in)) continue;
        const fullName = `${prefixAt(endpoint)}${bare}`;
        if (isSummed) {
          const value = found.reduce((sum, row) => sum + (metric(row) ?? 0), 0);
          add({ name: fullName, type, labels: NO_LABELS, value });
        } else
          for (const [index, row] of found.entries()) {
            const value = metric(row);
            if (value !== null) add({ name: fullName, type, labels: labelled[index]!, value });
          }
      }
    },
  };
}
