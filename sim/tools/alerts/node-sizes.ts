/** The metrics that depend on how much memory and disk the nodes have, which a scenario need not say. */
import { computeNodeSizes } from '../../scenario/predictions/node-sizes.ts';
import type { Scenario } from '../../scenario/model.ts';
import { formatConfiguredBytes } from '../../output/words/bytes.ts';
import { listSelectorNames } from './promql.ts';
import type { PrometheusRule } from './rule-file.ts';

const SIZE_METRICS = { memory: 'resident_memory_limit_bytes', disk: 'disk_space_available_bytes' } as const;

/** The metrics that some node reports from a default size. The operator's defaults are those of real pods. */
export function listAssumedMetrics(scenarios: readonly Scenario[]): readonly string[] {
  const assumed = scenarios
    .filter(({ statefulSet }) => statefulSet?.builtBy?.kind !== 'operator')
    .flatMap((scenario) =>
      scenario.nodes.flatMap((node) => {
        const { vmMemoryHighWatermark: watermark, totalMemoryOverrideBytes: overrideBytes } = node.config;
        const hasWatermark = watermark.kind === 'absolute' || overrideBytes !== undefined;
        return computeNodeSizes(scenario, node).assumed.filter(
          (resource) => resource === 'disk' || !hasWatermark,
        );
      }),
    );
  return [...new Set(assumed)].flatMap((resource) =>
    ['rabbitmq_', 'rabbitmq_detailed_'].map((prefix) => prefix + SIZE_METRICS[resource]),
  );
}

/** For the built-in incidents: names the sizes against which rules about memory and disk are judged. */
export function listSizeCaveats(
  rules: readonly PrometheusRule[],
  scenarios: readonly Scenario[],
): readonly string[] {
  const names = listSelectorNames(rules.map(({ expression }) => expression));
  const [scenario] = scenarios;
  if (scenario === undefined || !listAssumedMetrics(scenarios).some((name) => names?.has(name))) return [];
  const memory = formatConfiguredBytes(computeNodeSizes(scenario, scenario.nodes[0]!).memory_bytes);
  return [
    `The nodes of the built-in incidents have ${memory} of memory and 50 GB of free disk. To test your own sizes, pass a scenario with "memory" and "disk".`,
  ];
}
