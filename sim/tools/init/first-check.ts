/** Completes a generated scenario with its expectations. They accept no damage that follows from a guess. */
import { predictFlows } from '../../commands/survival/predict-flows.ts';
import { listUnusedBindings, nameBinding } from '../../analysis/setup-notes/setup-coverage.ts';
import { formatFlowValue, formatKey } from '../../scenario/text/flow-text.ts';
import type { DataMap } from '../../scenario/text/document.ts';
import { BindingGraph } from '../../scenario/queries/binding-graph.ts';
import type { Scenario } from '../../scenario/model.ts';
import { groupBy } from '../../kernel/get-or-insert.ts';
import type { ClusterFacts } from '../readers/management/facts.ts';
import { formatScenarioData } from '../readers/management/format-scenario-data.ts';
import type { ModelledCluster } from '../rules/index.ts';
import { type CheckText, writeCheckText } from './check-text.ts';
import { addBacklog, WITHOUT_FAILOVER } from './single-node.ts';

interface FirstCheck extends Omit<CheckText, 'scenario'> {
  /** Further entries of `assumed`. */
  readonly unchecked: readonly string[];
}

export function writeFirstCheck(cluster: ModelledCluster, out: string | undefined): FirstCheck {
  const { model, runtime, deployment } = cluster;
  const isAlone = model.load().nodes.length === 1;
  const isKnownToBeAlone = isAlone && !model.assumptions.some(({ kind }) => kind === 'nodes');
  const hazards = isKnownToBeAlone ? [WITHOUT_FAILOVER.hazard] : [];
  const ofFailover = isKnownToBeAlone ? [WITHOUT_FAILOVER.entry] : [];
  const complete = (text: string, scenario: Scenario): string =>
    isAlone ? addBacklog(text, scenario) : text;
  if (runtime !== null)
    return {
      text:
        model.generated!.text +
        complete(writeFirstFault(runtime), model.load()) +
        writeFurtherChecks(model.load(), isKnownToBeAlone ? { accept: hazards } : {}),
      freshness: 'The scenario is a copy, and misses later changes of the cluster.',
      unchecked: ofFailover,
    };
  const { text, scenario, freshness } = writeCheckText(deployment!.scenario!, model.load(), out);
  const idle = new Set(listUnusedBindings(scenario, new BindingGraph(scenario)).map(nameBinding));
  const accept = [...hazards, ...(idle.size > 0 ? [{ idle_binding: [...idle] }] : [])];
  const waivers: DataMap = accept.length === 0 ? {} : { accept: accept.length === 1 ? accept[0]! : accept };
  return {
    text: complete(text, scenario) + writeFurtherChecks(scenario, waivers),
    freshness,
    unchecked: [
      ...ofFailover,
      ...(idle.size > 0 ? ['that the bindings under idle_binding work: they get no messages'] : []),
    ],
  };
}

/** More lines for `expect`, with which the text ends. */
function writeFurtherChecks(scenario: Scenario, waivers: DataMap = {}): string {
  const flows = Object.entries(predictFlows(scenario) ?? {});
  const waived = Object.entries(waivers).map(
    ([key, value]) => `${key}: ${formatFlowValue(value)} # see "assumed"`,
  );
  const receives = [
    'receives: # the routing keys of which each consumer must get every message',
    ...flows.map(([consumer, keys]) => `  ${formatKey(consumer)} ${formatFlowValue(keys)}`),
  ];
  const lines = [
    ...(flows.length === 0 ? [] : receives),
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
