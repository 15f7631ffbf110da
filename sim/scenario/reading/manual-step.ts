/** Steps by hand, while a cluster runs. They are written like rows of `chaos`, but without a time. */
import * as z from 'zod';
import { Checker } from '../checks/checker.ts';
import { predeclaredExchanges, type ScenarioNames } from '../checks/names.ts';
import { listClusters } from '../clusters.ts';
import { toData } from '../text/document.ts';
import type { Scenario } from '../model.ts';
import type { FieldValue } from '../model-parts.ts';
import { formatDisplayName } from '../../world/records/resource-name.ts';
import { ScenarioError } from '../problem.ts';
import { getVersion } from '../../catalog/versions/versions.ts';
import { toShapeProblems } from '../checks/shape.ts';
import { chaosRow, checkRows } from '../chaos/row.ts';
import type { ChaosRow } from '../chaos/row-model.ts';
import { readScenarioDocument } from '../spelling/normalise.ts';
import { listZones } from '../zones.ts';
import { formatPodName } from '../../kubernetes/stateful-set.ts';

const schema = z.object({
  chaos: z.array(chaosRow.omit({ at: true, after: true, repeat: true, every: true })),
});

const NOWHERE = 'step';

/** Builds the row of a step such as `{ kill: 'rabbit1' }`. `queues` are named as in results. Throws ScenarioError. */
export function buildManualStep(
  scenario: Scenario,
  queues: readonly string[],
  written: { readonly [key: string]: FieldValue },
): ChaosRow {
  const names = collectNames(scenario, queues);
  // The names decide what `crash` and `restart` mean.
  const declared = { nodes: [...names.node], workloads: [...names.workload].map((name) => ({ name })) };
  const document = readScenarioDocument(NOWHERE, JSON.stringify({ chaos: [written], ...declared }));
  if (document.spelling.problems.length > 0) throw new ScenarioError(document.spelling.problems);
  const data = toData(document);
  const parsed = schema.safeParse(data, { jitless: true });
  const checker = Checker.of({
    document,
    names,
    version: getVersion(scenario.rabbitmq),
    zones: listZones(scenario),
    realClients: true,
  });
  if (!parsed.success) {
    for (const misfit of toShapeProblems(schema, data, parsed.error.issues)) checker.remove(misfit);
    throw new ScenarioError(checker.file.problems);
  }
  const rows = parsed.data.chaos.map((row) => ({ ...row, at: 0 }));
  const [row] = checkRows(checker, rows, scenario.nodes[0]!.name);
  if (row !== undefined) checkReplicas(checker.in('chaos', 0), row, scenario);
  if (row === undefined || checker.file.problems.length > 0) throw new ScenarioError(checker.file.problems);
  return { ...row, line: 0 };
}

/** The nodes of a run are fixed when it starts. */
function checkReplicas(at: Checker, { action }: ChaosRow, { statefulSet }: Scenario): void {
  const change = action.verb === 'kubectl' ? action.task : action.verb === 'apply' && action.change;
  const replicas = change && 'replicas' in change ? change.replicas : undefined;
  if (replicas && statefulSet && !at.file.names.node.has(formatPodName(statefulSet, replicas - 1)))
    at.problem(`this run cannot grow to ${replicas} pods`, 'put the step under "chaos" in the scenario');
}

function collectNames(scenario: Scenario, queues: readonly string[]): ScenarioNames {
  const { nodes, proxies, workloads, topology, statefulSet } = scenario;
  const names = (rows: readonly { readonly name: string }[]): readonly string[] =>
    rows.map(({ name }) => name);
  return {
    node: new Set(names(nodes)),
    proxy: new Set(names(proxies)),
    workload: new Set(names(workloads)),
    queue: new Set(queues),
    exchange: new Set([
      ...predeclaredExchanges,
      ...topology.exchanges.map(({ vhost, name }) => formatDisplayName(vhost, name)),
    ]),
    vhost: new Set(['/', ...names(topology.vhosts)]),
    user: new Set(['guest', ...names(topology.users)]),
    machine: new Set(statefulSet?.machines.map((machine) => machine.name)),
    service: statefulSet?.name ?? null,
    federates: true,
    clusters: new Map(listClusters(nodes).map(({ name, nodes: own }) => [name, names(own)])),
    counts: new Map(workloads.map(({ name, count }) => [name, count])),
    numbered: new Map(),
  };
}
