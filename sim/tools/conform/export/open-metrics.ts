/** Writes the scrapes of Prometheus during a run, as `promtool tsdb create-blocks-from openmetrics` reads them. */
import type { Labels, Sample } from '../../../engine/metrics/sample.ts';
import { METRICS_PORT } from '../../../engine/metrics/endpoints.ts';
import { openMetricsText } from '../../../engine/metrics/text.ts';
import { MonitoredRun } from '../../adapters/measurements/monitored-run.ts';
import { listClusters } from '../../../scenario/clusters.ts';
import type { Scenario } from '../../../scenario/model.ts';
import type { Write } from './exporter.ts';
import { SECOND_US } from '../../../time.ts';

const US_PER_MS = 1_000;

/** The jobs of a team's Prometheus: one asks for the sums of each node, the other for the metrics of each queue. */
const JOBS = ['rabbitmq', 'rabbitmq-queues'] as const;

interface OpenMetricsOptions {
  readonly seed: number;
  readonly intervalUs: number;
  /** The time of the run's beginning, in milliseconds since 1970. Null: the run ends at `nowMs`. */
  readonly startMs: number | null;
  readonly nowMs: number;
}

/** Writes each scrape at once, and pauses after each slice of the run. Returns the start of the run, like `startMs`. */
export function* writeOpenMetrics(
  scenario: Scenario,
  write: Write,
  { seed, intervalUs, startMs, nowMs }: OpenMetricsOptions,
): Generator<void, number> {
  const run = new MonitoredRun(scenario, { seed });
  const beginsMs = startMs ?? nowMs - Math.ceil(run.plannedEndUs / US_PER_MS);
  const beginsAt = Math.floor(beginsMs / 1_000);
  const nameOf = new Map(
    listClusters(scenario.nodes).flatMap(({ nodes, givenName, name }) =>
      nodes.map((node) => [node.name, givenName ?? name] as const),
    ),
  );
  yield* run.scrape({
    requests: [{ endpoint: 'aggregated' }, { endpoint: 'detailed' }],
    intervalUs,
    onScrape: ({ timeUs, node, answers, isGone }) => {
      if (isGone === true) return;
      const samples = JOBS.flatMap((job, index) => {
        const answer = answers[index];
        const up: Sample = { name: 'up', type: 'gauge', labels: {}, value: answer === undefined ? 0 : 1 };
        const target = { instance: `${node}:${METRICS_PORT}`, job };
        return [up, ...(answer ?? [])].map((sample) => addTargetLabels(sample, target, nameOf.get(node)!));
      });
      write(openMetricsText(samples, beginsAt + timeUs / SECOND_US));
    },
  });
  write('# EOF\n');
  return beginsAt * 1_000;
}

/**
 * The sample with the labels that Prometheus stores. All nodes have the same name for their cluster, so that dashboards
 * show them together.
 */
function addTargetLabels({ labels, ...sample }: Sample, target: Labels, cluster: string): Sample {
  const all: Record<string, string> = { ...labels, ...target };
  if (all['rabbitmq_cluster'] !== undefined) all['rabbitmq_cluster'] = cluster;
  return { ...sample, labels: all };
}
