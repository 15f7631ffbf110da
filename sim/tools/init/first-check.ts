/** Completes a generated scenario with its expectations. What only a guess could fail is left unchecked, and named. */
import { predictFlows } from '../../commands/survival/predict-flows.ts';
import { listUnusedBindings, nameBinding } from '../../analysis/setup-notes/setup-coverage.ts';
import { reread } from '../../fixes/edits/reread.ts';
import { tryIfValid } from '../../fixes/edits/change.ts';
import { formatFlowValue, formatKey } from '../../scenario/text/flow-text.ts';
import type { DataMap } from '../../scenario/text/document.ts';
import { BindingGraph } from '../../scenario/queries/binding-graph.ts';
import type { Scenario } from '../../scenario/model.ts';
import { groupBy } from '../../kernel/get-or-insert.ts';
import { getVersion } from '../../catalog/versions/versions.ts';
import { COLUMNS_OF_QUEUE_TYPE } from '../readers/cluster/write-scenario.ts';
import type { ClusterFacts } from '../readers/management/facts.ts';
import { formatScenarioData } from '../readers/management/format-scenario-data.ts';
import { findSetupRisks, knows, type ModelledCluster } from '../rules/index.ts';
import { type CheckText, writeCheckText } from './check-text.ts';
import { addBacklog, WITHOUT_FAILOVER } from './single-node.ts';

interface FirstCheck extends Omit<CheckText, 'scenario'> {
  /** Further entries of `assumed`. */
  readonly unchecked: readonly string[];
}

const MAY_STAY_PARTITIONED = { ends: ['healthy', 'partitioned'] };
/** A consumer's crash costs the same with every type of queue. */
const WITH_ANY_QUEUE_TYPE = {
  outage: 'any',
  not_recovered: 'any',
  consumer_crash: Object.fromEntries(
    [...COLUMNS_OF_QUEUE_TYPE, 'not_recovered'].map((column) => [column, 0]),
  ),
};

export function writeFirstCheck(cluster: ModelledCluster, out: string | undefined): FirstCheck {
  const { model, runtime, deployment } = cluster;
  const isAlone = model.load().nodes.length === 1;
  const hazards = isAlone ? [WITHOUT_FAILOVER.hazard] : [];
  const ofFailover = isAlone ? [WITHOUT_FAILOVER.entry] : [];
  const complete = (text: string, scenario: Scenario): string =>
    isAlone ? addBacklog(text, scenario) : text;
  if (runtime !== null)
    return {
      text:
        model.generated!.text +
        complete(writeFirstFault(runtime), model.load()) +
        writeFurtherChecks(model.load(), isAlone ? { accept: hazards } : {}),
      freshness: 'The scenario is a copy, and misses later changes of the cluster.',
      unchecked: ofFailover,
    };
  const files = deployment!.scenario!;
  const missing = findMissingFact(cluster);
  const isStrategyGuessed = missing !== null;
  const { text, scenario, freshness } = writeCheckText(files, model.load(), out, isStrategyGuessed);
  const idle = new Set(listUnusedBindings(scenario, new BindingGraph(scenario)).map(nameBinding));
  const risks = [
    ...new Set([
      ...(isStrategyGuessed ? ['partition_handling'] : []),
      ...(files.withholdsChecks ? listRisksOfQueueType(scenario) : []),
    ]),
  ];
  const underFaults = {
    ...(files.withholdsChecks && WITH_ANY_QUEUE_TYPE),
    ...(isStrategyGuessed && { freeze: MAY_STAY_PARTITIONED, isolate: MAY_STAY_PARTITIONED }),
  };
  const gaps = {
    ...(risks.length > 0 && { risk: risks.length === 1 ? risks[0]! : risks }),
    ...(idle.size > 0 && { idle_binding: [...idle] }),
  };
  const accept = [...hazards, ...(Object.keys(gaps).length > 0 ? [gaps] : [])];
  const waivers = {
    ...(Object.keys(underFaults).length > 0 && { under_faults: underFaults }),
    ...(accept.length > 0 && { accept: accept.length === 1 ? accept[0]! : accept }),
  };
  return {
    text: complete(text, scenario) + writeFurtherChecks(scenario, waivers, files.withholdsChecks),
    freshness,
    unchecked: [
      ...ofFailover,
      isStrategyGuessed &&
        `that the nodes rejoin after a partition: that check is off until the ${missing} is known`,
      idle.size > 0 && 'that the bindings under idle_binding work: they get no messages',
    ].filter((entry) => entry !== false),
  };
}

/** The risks that fail `survives`, but would not if the queues without a type were quorum queues. */
function listRisksOfQueueType(scenario: Scenario): readonly string[] {
  const listRisks = (each: Scenario): readonly string[] =>
    findSetupRisks(each)
      .risks.flatMap(({ failsSurvives, gaps }) => (failsSurvives ? gaps : []))
      .flatMap(({ kind, subject }) => (kind === 'risk' ? subject : []));
  const changes = scenario.topology.queues.flatMap((queue, nth) =>
    'x-queue-type' in queue.arguments ? [] : { path: `queues.${nth}.type`, value: 'quorum' },
  );
  const remaining = new Set(listRisks(tryIfValid(() => reread(scenario, changes)) ?? scenario));
  return listRisks(scenario).filter((risk) => !remaining.has(risk));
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
function writeFurtherChecks(scenario: Scenario, waivers: DataMap = {}, areTypesGuessed = false): string {
  const flows = Object.entries(predictFlows(scenario) ?? {});
  const waived = Object.entries(waivers).map(
    ([key, value]) => `${key}: ${formatFlowValue(value)} # see "assumed"`,
  );
  const receives = [
    'receives: # the routing keys of which each consumer must get every message',
    ...flows.map(([consumer, keys]) => `  ${formatKey(consumer)} ${formatFlowValue(keys)}`),
  ];
  const lines = [
    ...(flows.length === 0 ? [] : receives.map((line) => (areTypesGuessed ? `# ${line}` : line))),
    `# Also kills, powers off, freezes and isolates each node in turn. To run only the steps above, remove ${waived.length > 0 ? 'these lines' : 'this line'}:`,
    'survives: any_node',
    ...waived,
  ];
  return lines.map((line) => `  ${line}\n`).join('');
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
    expect: { guarantee: 'at_least_once', unconfirmed: 'any' },
  });
}
