/** Clusters with more nodes than the user's own, made from the data of the scenario. */
import { inspectText } from '../../scenario/load.ts';
import { toScenarioData } from '../../fixes/edits/reread.ts';
import { formatDraft, setKeys } from '../../fixes/edits/draft.ts';
import { workloadKinds } from '../../scenario/schema/workloads/workload.ts';
import { type Data, type DataMap, isDataMap, toList, toMap } from '../../scenario/text/document.ts';
import type { Scenario } from '../../scenario/model.ts';
import { toText } from '../rules/index.ts';
import type { PlannedStep } from './steps.ts';

/** A cluster with additional nodes, and the steps that bring these nodes into service. */
export interface WiderCluster {
  readonly scenario: Scenario;
  readonly steps: readonly PlannedStep[];
}

/** Strategies that add nodes are rehearsed only up to this size. */
const nodesMax = 10;
const queuesMax = 100;

export function isTooWide({ nodes, topology }: Scenario): boolean {
  return (
    nodes.length > nodesMax ||
    topology.queues.length > queuesMax ||
    nodes.some(({ cluster }) => cluster !== undefined)
  );
}

/** The scenario as data, with its imports and the values of its matrix, and without its faults. */
export function toDraft(scenario: Scenario): DataMap {
  const without = ['chaos', 'expect', 'matrix', 'definitions', 'seeds', 'metadata_leader'];
  return setKeys(toScenarioData(scenario), Object.fromEntries(without.map((key) => [key, undefined])));
}

/** Loads the changed data; null if the loader refuses it. */
export function tryLoad(draft: DataMap): Scenario | null {
  const { scenarios, problems } = inspectText('upgrade.yaml', formatDraft(draft), { allowUnmodelled: true });
  return problems.length === 0 ? (scenarios[0] ?? null) : null;
}

/** Settings of the nodes by name, whichever form the file has. */
export function readNodes({ nodes }: DataMap): Readonly<Record<string, DataMap>> {
  if (isDataMap(nodes))
    return Object.fromEntries(Object.entries(nodes).map(([name, own]) => [name, toMap(own)]));
  return Object.fromEntries(
    toList(nodes).map((row) => {
      if (!isDataMap(row)) return [toText(row), {}];
      const { name, ...own } = row;
      return [toText(name), own];
    }),
  );
}

/** The rows of a list that are maps. */
export function listMapRows(draft: DataMap, list: string): readonly DataMap[] {
  return toList(draft[list]).filter(isDataMap);
}

/** The address of clients without `via`: the Service of the pods, or else the first node. */
export function findDefaultAddress({ nodes, statefulSet }: Scenario): string {
  return statefulSet?.name ?? nodes[0]?.name ?? '';
}

/** Changes the addresses in each client, and the servers of each proxy. Clients without an address have `usual`. */
export function changeAddresses(
  draft: DataMap,
  usual: string,
  change: (names: readonly string[]) => readonly string[],
): DataMap {
  const changed = (value: Data = usual): Data => change([value].flat().map(toText));
  const workloads = listMapRows(draft, 'workloads').map((row) =>
    Object.fromEntries(
      Object.entries(row).map(([key, spec]) => [
        key,
        workloadKinds.some((kind) => kind === key) && isDataMap(spec)
          ? { ...spec, via: changed(spec['via']) }
          : spec,
      ]),
    ),
  );
  const proxies = listMapRows(draft, 'proxies').map((row) => ({ ...row, servers: changed(row['servers']) }));
  return { ...draft, workloads, ...(proxies.length > 0 && { proxies }) };
}
