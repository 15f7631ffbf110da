/** The two constant metrics, whose labels say which node, cluster and version answers. All endpoints have them. */
import { hashText } from '../../../kernel/digest.ts';
import { getPrometheusClientVersion } from '../../../catalog/versions/metrics-features.ts';
import type { MetricFamily } from '../family.ts';
import type { Endpoint, Labels } from '../sample.ts';
import type { ScrapedNode } from '../scraped-node.ts';
import { ENDPOINTS } from '../endpoints.ts';

const NAMES = ['rabbitmq_build_info', 'rabbitmq_identity_info'] as const;

function buildLabels(
  { node, clusterName }: ScrapedNode,
  endpoint: Endpoint,
): readonly [build: Labels, identity: Labels] {
  const { version, cluster, name } = node.settings;
  const { rabbitmq, erlang } = version.release;
  const build = {
    rabbitmq_version: rabbitmq,
    prometheus_plugin_version: rabbitmq,
    prometheus_client_version: getPrometheusClientVersion(version.metrics),
    erlang_version: erlang,
  };
  const digest = hashText(`cluster ${cluster}`);
  const identity = {
    rabbitmq_node: `rabbit@${name}`,
    rabbitmq_cluster: clusterName,
    rabbitmq_cluster_permanent_id: `rabbitmq-cluster-id-${digest.slice(0, 22)}`,
    ...(version.metrics.includes('endpoint_label') && { rabbitmq_endpoint: endpoint }),
  };
  return [build, identity];
}

export const identity: MetricFamily = {
  name: null,
  metrics: ENDPOINTS.flatMap((endpoint) =>
    NAMES.map((name) => ({ name, type: 'untyped', endpoint, isModelled: true, in: null })),
  ),
  write(node, endpoint, add) {
    for (const [index, labels] of buildLabels(node, endpoint).entries())
      add({ name: NAMES[index]!, type: 'untyped', labels, value: 1 });
  },
};
