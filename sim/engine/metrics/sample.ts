/** The samples that a scrape of a node gives, as Prometheus reads them. */

import type { ENDPOINTS } from './endpoints.ts';

/** The types of metrics that RabbitMQ has. */
export type MetricType = 'counter' | 'gauge' | 'histogram' | 'untyped';

export type Labels = Readonly<Record<string, string>>;

/** The value of one series in one scrape. */
export interface Sample {
  /** The full name of the series, such as `rabbitmq_queue_messages`. */
  readonly name: string;
  readonly type: MetricType;
  /** The labels that the node itself gives. `instance` and `job` come from Prometheus and are not here. */
  readonly labels: Labels;
  readonly value: number;
}

/** The endpoints of a node: `/metrics`, `/metrics/per-object` and `/metrics/detailed`. */
export type Endpoint = (typeof ENDPOINTS)[number];

/** A request of Prometheus to a node. */
export interface ScrapeRequest {
  readonly endpoint: Endpoint;
  /**
   * For `detailed`: the families that are asked for. Absent: those of queues, as `queue_coarse_metrics` and
   * `queue_metrics`.
   */
  readonly families?: readonly string[];
  /** For `detailed`: the virtual hosts whose objects are shown. Absent: all. */
  readonly vhosts?: readonly string[];
  /** For `detailed`: only queues whose names match. Absent: all. Only newer versions can do this. */
  readonly queues?: RegExp;
  /** The name of the cluster. Absent: the node's own name for the cluster. */
  readonly clusterName?: string;
}
