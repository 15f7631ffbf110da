/** Completes a generated scenario with its expectations. What only a guess could fail is left unchecked, and named. */
import { predictFlows } from '../../../core/public/experiments.ts';
import { listUnusedBindings, nameBinding } from '../../../core/public/files.ts';
import { formatFlowValue, formatKey } from '../../../core/public/language.ts';
import type { DataMap } from '../../../core/public/parsing.ts';
import { BindingGraph, type Scenario } from '../../../core/public/scenario.ts';
import { groupBy } from '../../../core/public/utilities.ts';
import { getVersion } from '../../../core/public/versions.ts';
import { formatCheck } from '../readers/cluster/write-scenario.ts';
import type { ClusterFacts } from '../readers/management/facts.ts';
import { formatScenarioData } from '../readers/management/format-scenario-data.ts';
import { knows, type ModelledCluster } from '../rules/index.ts';
import { type CheckText, writeCheckText } from './check-text.ts';

interface FirstCheck extends Omit<CheckText, 'scenario'> {
  /** Further entries of `assumed`. */
  readonly unchecked: readonly string[];
}

const MAY_STAY_PARTITIONED = { ends: ['healthy', 'partitioned'] };

export function writeFirstCheck(cluster: ModelledCluster, out: string | undefined): FirstCheck {
  const { model, runtime, deployment } = cluster;
  if (runtime !== null)
    return {
      text: model.generated!.text + writeFirstFault(runtime) + writeFurtherChecks(model.load()),
      freshness: 'The scenario is a copy, and misses later changes of the cluster.',
      unchecked: [],
    };
  const files = deployment!.scenario!;
  const missing = files.withholdsChecks ? null : findMissingFact(cluster);
  const isStrategyGuessed = missing !== null;
  const { text, scenario, freshness } = writeCheckText(files, model.load(), out, isStrategyGuessed);
  const idle = new Set(listUnusedBindings(scenario, new BindingGraph(scenario)).map(nameBinding));
  const allow = {
    ...(isStrategyGuessed && { risk: 'partition_handling' }),
    ...(idle.size > 0 && { idle_binding: [...idle] }),
  };
  const waivers = {
    ...(isStrategyGuessed && {
      under_faults: { freeze: MAY_STAY_PARTITIONED, isolate: MAY_STAY_PARTITIONED },
    }),
    ...(Object.keys(allow).length > 0 && { allow }),
  };
  return {
    text: text + writeFurtherChecks(scenario, waivers, files.withholdsChecks),
    freshness,
    unchecked: [
      isStrategyGuessed &&
        `that the nodes rejoin after a partition: that check is off until the ${missing} is known`,
      idle.size > 0 && 'that the bindings under allow.idle_binding work: they get no messages',
    ].filter((entry) => entry !== false),
  };
}

/** What has to be known before the strategy `ignore` gets a verdict; null if nothing, or if the cluster has another. */
function findMissingFact(cluster: ModelledCluster): 'strategy' | 'version' | null {
  if (cluster.partitionHandling !== 'ignore') return null;
  if (!knows(cluster, 'partitionHandling')) return 'strategy';
  // A cluster with Khepri has no reason to name a strategy.
  const mayHaveKhepri =
    cluster.origins.partitionHandling.kind === 'default' &&
    !knows(cluster, 'version') &&
    !cluster.deployment!.scenario!.asksForMirrors;
  const { nodes, rabbitmq } = cluster.model.load();
  return mayHaveKhepri && nodes.length > 1 && getVersion(rabbitmq).metadataStore === 'mnesia'
    ? 'version'
    : null;
}

/** More lines for `expect`, with which the text ends. */
function writeFurtherChecks(scenario: Scenario, waivers: DataMap = {}, areWithheld = false): string {
  const flows = Object.entries(predictFlows(scenario) ?? {});
  const waived = Object.entries(waivers).map(
    ([key, value]) => `${key}: ${formatFlowValue(value)} # see "assumed"`,
  );
  const lines = [
    ...(flows.length === 0
      ? []
      : ['receives: # the routing keys of which each consumer must get every message']),
    ...flows.map(([consumer, keys]) => `  ${formatKey(consumer)} ${formatFlowValue(keys)}`),
    `# Also kills, powers off, freezes and isolates each node in turn. To run only the steps above, remove ${waived.length > 0 ? 'these lines' : 'this line'}:`,
    'survives: any_node',
    ...waived,
  ];
  return lines.map((line) => `${formatCheck(line, areWithheld)}\n`).join('');
}

/** The first fault to try is the loss of the node that leads the most queues. */
function writeFirstFault({ nodes, queues }: ClusterFacts): string {
  const led = groupBy(queues, ({ leader }) => leader);
  const countOn = (node: string): number => led.get(node)?.length ?? 0;
  const busiest = nodes.map(({ name }) => name).toSorted((a, b) => countOn(b) - countOn(a))[0]!;
  return formatScenarioData({
    chaos: [
      { at: '10s', kill: busiest },
      { at: '40s', start: busiest },
    ],
    expect: {
      strict: true,
      guarantee: 'at_least_once',
      unconfirmed: 'any',
      refused: 'any',
      duplicates: 'any',
      outage: 'any',
    },
  });
}
